//! Reads the items of a CSV file that arrives in pieces. Its separator is recognised.
//!
//! ```sh
//! cargo run -p ringscope-files --example read_csv
//! ```

use ringscope_engine::data::{KeyAttribute, KeyKind};
use ringscope_files::Reader;

fn main() -> Result<(), String> {
    let file = "iata;runways\nSEA;3\nDEN;6\n";
    let mut pieces = file.as_bytes().chunks(8);
    // Columns that are not named here are strings.
    let mut reader = Reader::new(None, vec![KeyAttribute::new("runways", KeyKind::N)]);
    let mut items = Vec::new();
    loop {
        let batch = reader.batch();
        for row in batch.rows {
            items.push(row.item?.to_json());
        }
        if let Some(fault) = batch.fault {
            return Err(fault);
        }
        if batch.is_last {
            break;
        }
        if reader.needs_input() {
            match pieces.next() {
                Some(piece) => reader.feed(piece),
                None => reader.end(),
            }
        }
    }
    println!("{}", items.join("\n"));
    assert_eq!(items, [r#"{"iata":"SEA","runways":3}"#, r#"{"iata":"DEN","runways":6}"#]);
    Ok(())
}

#[test]
fn runs() -> Result<(), String> {
    main()
}
