//! Properties of all files and all items.

use std::sync::Arc;

use proptest::prelude::*;

use crate::sweep::Sweep;
use crate::{Encoding, Export, Format, Header, ReadOptions, Reader, losses, typed_attributes};
use ringscope_engine::data::{
    AttributeValue, Item, KeyAttribute, KeyKind, Resolution, TableName, TableSchema,
};

fn schema() -> TableSchema {
    let key = |name: &str, kind| KeyAttribute::new(name, kind);
    let name = TableName::new("T").expect("letters");
    let sort = Some(key("n", KeyKind::N));
    TableSchema::new(name, key("id", KeyKind::S), sort, Resolution::default())
}

/// Text with all characters that could be misread in CSV or JSON.
fn text() -> impl Strategy<Value = String> {
    proptest::string::string_regex("[a-zü,\"\\\\\r\n\t \u{2028}\u{FEFF}\u{0}]{0,12}")
        .expect("it is one")
}

fn item() -> impl Strategy<Value = Item> {
    let value = prop_oneof![
        4 => text().prop_map(|text| AttributeValue::from(&*text)),
        1 => any::<i64>().prop_map(AttributeValue::from),
        1 => any::<bool>().prop_map(AttributeValue::from),
        1 => Just(AttributeValue::L(vec![AttributeValue::NULL].into())),
    ];
    let others = prop::collection::vec((text(), value), 0..4);
    ("[a-z]{1,3}", any::<i32>(), others).prop_map(|(id, n, others)| {
        let mut item = Item::new();
        for (name, value) in others {
            // The reader removes white space around a column's name.
            if !name.trim().is_empty() && name.trim() == name {
                item.insert(&*name, value);
            }
        }
        item.insert("id", AttributeValue::from(&*id));
        item.insert("n", AttributeValue::from(i64::from(n)));
        item
    })
}

/// Reads a file in pieces. Returns its items and its errors.
fn read(file: &[u8], piece: usize, format: Option<Format>) -> (Vec<Item>, Vec<String>) {
    // Only an export says that a quoted empty cell is an empty string. The other bytes of a file may
    // look like another dialect.
    let is_export = format == Some(Format::Csv);
    let mut reader = Reader::with(ReadOptions {
        format,
        typed: typed_attributes(&schema()),
        keeps_empty_strings: true,
        separator: is_export.then_some(','),
        header: if is_export { Header::First } else { Header::Found },
        encoding: is_export.then_some(Encoding::UTF_8),
        ..ReadOptions::default()
    });
    let mut pieces = file.chunks(piece);
    let (mut items, mut complaints) = (Vec::new(), Vec::new());
    loop {
        let batch = reader.batch();
        for row in batch.rows {
            match row.item {
                Ok(item) => items.push(item),
                Err(why) => complaints.push(format!("{}: {why}", row.line)),
            }
        }
        complaints.extend(batch.fault);
        if batch.is_last {
            return (items, complaints);
        }
        if reader.needs_input() {
            match pieces.next() {
                Some(piece) => reader.feed(piece),
                None => reader.end(),
            }
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(Sweep::Small.count(256)))]

    #[test]
    fn exported_items_are_imported(items in prop::collection::vec(item(), 0..12), packs: bool, piece in 1..200_usize) {
        let shared: Vec<Arc<Item>> = items.iter().cloned().map(Arc::new).collect();
        let file = Export::new(&schema(), shared.clone(), Format::Json, packs).whole();
        prop_assert_eq!(read(&file, piece, None), (items.clone(), Vec::new()));
        let file = Export::new(&schema(), shared.clone(), Format::Csv, packs).whole();
        let (again, complaints) = read(&file, piece, Some(Format::Csv));
        prop_assert_eq!(complaints, Vec::<String>::new());
        prop_assert_eq!(again.len(), items.len());
        let lost: Vec<Box<str>> =
            losses(&schema(), &shared).into_iter().map(|loss| loss.attribute).collect();
        for (one, other) in items.iter().zip(&again) {
            for (name, value) in one.iter() {
                let is_lost = lost.iter().any(|lost| **lost == *name);
                prop_assert!(is_lost || other.get(name) == Some(value), "{}", name);
            }
        }
    }

    #[test]
    fn any_bytes_give_the_same_rows_in_pieces(
        file in prop::collection::vec(any::<u8>(), 0..600),
        text in text(),
        piece in 1..200_usize,
    ) {
        let lines = format!("{text}\n{{\"id\":\"{text}\"}}\n{text}");
        for file in [&file[..], lines.as_bytes(), &[&[31, 139, 8, 0], &file[..]].concat()] {
            let whole = read(file, usize::MAX, None);
            prop_assert_eq!(read(file, piece, None), whole);
        }
    }

    #[test]
    fn broken_json_gives_the_same_rows_in_pieces(
        text in r#"([\[\]{},:"\\ \n/*é]|"a":|"Items":\[){0,30}"#,
        piece in 1..9_usize,
    ) {
        // Only after its beginning is a file read in pieces.
        let space = " ".repeat(super::HEAD);
        for first in ["[", "{\n}", "{\"Items\":["] {
            let file = format!("{first}{space}\n{text}");
            prop_assert_eq!(read(file.as_bytes(), piece, None), read(file.as_bytes(), usize::MAX, None));
        }
    }

    #[test]
    fn damage_to_a_compressed_file_is_reported(items in prop::collection::vec(item(), 1..9), at: usize, bit in 0..8_u8) {
        let shared: Vec<Arc<Item>> = items.iter().cloned().map(Arc::new).collect();
        let mut file = Export::new(&schema(), shared, Format::Json, true).whole();
        // After the header every bit matters, except those that fill up the last byte of the
        // deflated data.
        let place = 10 + at % (file.len() - 10);
        file[place] ^= 1 << bit;
        let (again, complaints) = read(&file, 7, None);
        prop_assert!(again == items || !complaints.is_empty());
    }
}
