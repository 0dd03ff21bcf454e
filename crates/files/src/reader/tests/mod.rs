//! Rows of valid files, and errors for all others.

mod bad_rows;

use super::*;
use crate::gzip as packed;
use ringscope_engine::data::KeyKind;

/// Reads a file in pieces of `piece` bytes. Returns the line of each row, with its item or error.
fn read_in(file: &[u8], piece: usize) -> Result<Vec<(u64, String)>> {
    let mut reader = Reader::new(None, vec![KeyAttribute::new("n", KeyKind::N)]);
    let (mut pieces, mut found) = (file.chunks(piece), Vec::new());
    loop {
        let batch = reader.batch();
        let rows = batch.rows.into_iter().map(|row| {
            (row.line, row.item.map_or_else(|why| format!("! {why}"), |item| item.to_json()))
        });
        found.extend(rows);
        match batch.fault {
            Some(fault) => return Err(Error::invalid(fault)),
            None if batch.is_last => {
                assert_eq!(batch.read, file.len() as u64);
                return Ok(found);
            }
            None => {}
        }
        if reader.needs_input() {
            match pieces.next() {
                Some(piece) => reader.feed(piece),
                None => reader.end(),
            }
        }
    }
}

/// Reads a file in pieces of several sizes, which must all give the same rows.
fn read(file: impl AsRef<[u8]>) -> Result<Vec<(u64, String)>> {
    let file = file.as_ref();
    let whole = read_in(file, usize::MAX);
    for piece in [1, 7, 1000] {
        if file.len() / piece < 100_000 {
            assert_eq!(read_in(file, piece), whole, "in pieces of {piece}");
        }
    }
    whole
}

fn rows(file: impl AsRef<[u8]>) -> Vec<(u64, String)> {
    read(file).expect("a good file")
}

#[test]
fn lines_of_json_are_items() {
    let file = concat!(
        r#"{"Item":{"id":{"S":"a"},"n":{"N":"1.50"}}}"#,
        "\n\r\n  \n",
        r#"{"id":{"S":"b"}}"#,
        "\r\n",
        r#"{"id":"c","Item":{"x":1}}"#,
        "\nnot json\n",
        r#"{"Item":{"id":{"X":"a"}}}"#,
        "\n",
        r#"{"id":"d"}"#,
    );
    let found = rows(file);
    let lines: Vec<u64> = found.iter().map(|(line, _)| *line).collect();
    assert_eq!(lines, [1, 4, 5, 6, 7, 8]);
    assert_eq!(found[0].1, r#"{"id":"a","n":1.5}"#);
    assert_eq!(found[1].1, r#"{"id":"b"}"#);
    assert_eq!(found[2].1, r#"{"Item":{"x":1},"id":"c"}"#);
    assert!(found[3].1.starts_with("! this is not valid JSON"), "{}", found[3].1);
    assert!(found[4].1.contains("\"X\" is not a type"), "{}", found[4].1);
    assert_eq!(rows(packed(file.as_bytes())), found);
    assert_eq!(rows(format!("\u{FEFF}{file}")), found);
}

#[test]
fn lines_of_csv_are_items() {
    let file =
        "id,n,t\na,1,\"x\ny\"\n\nb,two,z\nc,3,\"\"\nd,4,\ne,5\nf\n\"g\",6,\"say \"\"hi\"\"\"";
    let found = rows(file);
    let lines: Vec<u64> = found.iter().map(|(line, _)| *line).collect();
    assert_eq!(lines, [2, 5, 6, 7, 8, 9, 10]);
    assert_eq!(found[0].1, r#"{"id":"a","n":1,"t":"x\ny"}"#);
    assert!(found[1].1.starts_with("! column \"n\": \"two\""));
    assert_eq!(found[2].1, r#"{"id":"c","n":3}"#);
    assert_eq!(found[3].1, r#"{"id":"d","n":4}"#);
    assert_eq!(found[4].1, r#"{"id":"e","n":5}"#);
    assert!(found[5].1.starts_with("! the first line names 3 columns"));
    assert_eq!(found[6].1, r#"{"id":"g","n":6,"t":"say \"hi\""}"#);
    assert_eq!(rows(packed(file.as_bytes())), found);
}

/// One table, as programs of all kinds save it.
#[test]
fn every_form_of_a_table_gives_the_same_items() {
    let clean = "id,name,n\na,Zo\u{eb},1.5\nb,\"x, y\",2\n";
    let items: Vec<String> = rows(clean).into_iter().map(|(_, item)| item).collect();
    assert_eq!(items, [r#"{"id":"a","n":1.5,"name":"Zoë"}"#, r#"{"id":"b","n":2,"name":"x, y"}"#]);
    let utf16 = |text: &str, mark: &[u8]| {
        mark.iter()
            .copied()
            .chain(text.encode_utf16().flat_map(u16::to_le_bytes))
            .collect::<Vec<u8>>()
    };
    let latin: Vec<u8> = clean.chars().map(|c| c as u8).collect();
    let zstd = ruzstd::encoding::compress_to_vec(
        clean.as_bytes(),
        ruzstd::encoding::CompressionLevel::Fastest,
    );
    let tabs = "id\tname\tn\r\na\tZoë\t1.5\r\nb\tx, y\t2\r\n";
    for (what, file) in [
        ("a mark", format!("\u{FEFF}{clean}").into_bytes()),
        ("Windows-1252", latin),
        ("UTF-16 with tabs", utf16(tabs, b"\xFF\xFE")),
        ("old Macs", clean.replace('\n', "\r").into_bytes()),
        ("gzip", packed(clean.as_bytes())),
        ("Zstandard", zstd),
        ("semicolons and decimal commas", "id;name;n\na;Zoë;1,5\nb;x, y;2\n".into()),
        ("pipes", "id|name|n\na|Zoë|1.5\nb|x, y|2\n".into()),
        ("sep=", "sep=;\nid;name;n\na;Zoë;1,5\nb;x, y;2\n".into()),
        ("a title", format!("Customers as of May\n\n{clean}").into_bytes()),
        ("a title of Excel", format!("Customers,,\n,,\n{clean}").into_bytes()),
        ("trailing commas", clean.replace('\n', ",,\n").into_bytes()),
        ("an index column", ",id,name,n\n0,a,Zoë,1.5\n1,b,\"x, y\",2\n".into()),
        ("empty rows", format!("{clean},,\n\n,,\n").into_bytes()),
        ("spaces after commas", "id, name, n\na, Zoë, 1.5\nb, \"x, y\", 2\n".into()),
        ("a block of Markdown", format!("```csv\n{clean}```\n").into_bytes()),
        ("a block of Markdown without a language", format!("```\n{clean}```\n").into_bytes()),
        (
            "JSON in a block of Markdown",
            format!("```json\n[{}, {}]\n```\n", items[0], items[1]).into(),
        ),
        (
            "JSON lines with commas and a comment",
            format!("// items\n{},\n{}", items[0], items[1]).into(),
        ),
        ("all quoted", "\"id\",\"name\",\"n\"\n\"a\",\"Zoë\",\"1.5\"\n\"b\",\"x, y\",\"2\"".into()),
        ("JSON lines", format!("{}\n{}", items[0], items[1]).into_bytes()),
        ("a JSON array", format!("[\n  {},\n  {}\n]\n", items[0], items[1]).into_bytes()),
        (
            "JSON objects",
            format!("{}\n{}", items[0], items[1])
                .replace(',', ",\n")
                .replace("x,\n", "x,")
                .into_bytes(),
        ),
        (
            "boto3",
            format!("{{\"Items\": [{}, {}], \"Count\": 2}}", items[0], items[1]).into_bytes(),
        ),
    ] {
        let found: Vec<String> = rows(&file).into_iter().map(|(_, item)| item).collect();
        assert_eq!(found, items, "{what}");
    }
}

#[test]
fn responses_and_requests_have_items() {
    let item = |id: &str| format!(r#"{{"id": {{"S": "{id}"}}}}"#);
    let (a, b) = (item("a"), item("b"));
    for (file, lines) in [
        (
            format!(
                "{{\n    \"Items\": [\n        {a},\n        {b}\n    ],\n    \"Count\": 2,\n    \"ScannedCount\": 2,\n    \"ConsumedCapacity\": null\n}}\n"
            ),
            [3, 4],
        ),
        (
            format!(
                "{{\"RequestItems\":{{\"T\":[{{\"PutRequest\":{{\"Item\":{a}}}}},\n{{\"PutRequest\":{{\"Item\":{b}}}}}]}}}}"
            ),
            [1, 2],
        ),
        (
            format!(
                "{{\"T\":[{{\"PutRequest\":{{\"Item\":{a}}}}},{{\"PutRequest\":{{\"Item\":{b}}}}}]}}"
            ),
            [1, 1],
        ),
        (format!("{{\"Item\":{a}}}\n{{\n\"Item\":{b}\n}}"), [1, 2]),
    ] {
        let wanted =
            vec![(lines[0], r#"{"id":"a"}"#.to_owned()), (lines[1], r#"{"id":"b"}"#.to_owned())];
        assert_eq!(rows(&file), wanted, "{file}");
    }
}

#[test]
fn one_of_several_tables_is_read_if_it_is_named() {
    let file = r#"{"Responses":{"A":[{"id":"a"}],"B":[{"id":"b"},{"id":"c"}]}}"#;
    let options = ReadOptions { table: Some("B".into()), ..ReadOptions::default() };
    let mut reader = Reader::with(options);
    reader.feed(file.as_bytes());
    reader.end();
    assert_eq!(reader.batch().rows.len(), 2);
    assert_eq!(reader.about().tables, [("A".into(), 1), ("B".into(), 2)]);
}

#[test]
fn incremental_exports_have_new_items_and_deleted_ones() {
    let file = concat!(
        r#"{"Metadata":{"WriteTimestampMicros":"1"},"Keys":{"id":{"S":"a"}},"NewImage":{"id":{"S":"a"},"n":{"N":"2"}}}"#,
        "\n",
        r#"{"Metadata":{"WriteTimestampMicros":"2"},"Keys":{"id":{"S":"b"}},"OldImage":{"id":{"S":"b"},"n":{"N":"2"}}}"#,
        "\n",
    );
    let mut reader = Reader::new(None, Vec::new());
    reader.feed(file.as_bytes());
    reader.end();
    let rows = reader.batch().rows;
    let found: Vec<_> = rows
        .iter()
        .map(|row| (row.is_deleted, row.item.as_ref().expect("an item").to_json()))
        .collect();
    assert_eq!(found, [(false, r#"{"id":"a","n":2}"#.into()), (true, r#"{"id":"b"}"#.into())]);
    assert_eq!(reader.about().keys, ["id".into()]);
}

#[test]
fn the_recognised_format_is_reported() {
    let describe = |file: &[u8]| {
        let mut reader = Reader::new(None, Vec::new());
        reader.feed(file);
        reader.end();
        while !reader.batch().is_last {}
        (reader.about().is_usual(), reader.about().to_string())
    };
    for (file, is_usual, words) in [
        (&b"{\"id\":1}\n"[..], true, "JSON lines in UTF-8"),
        (b"id,n\na,1\n", true, "CSV in UTF-8, separator comma, header in line 1"),
        (
            b"Title\n\nid;n\na;Orl\xE9ans\n;\n",
            false,
            "CSV in windows-1252, separator semicolon, header in line 3; skipped 1 row above the header, 1 \
             row without values",
        ),
        (b"1,x\n2,y\n", false, "CSV in UTF-8, separator comma, no header"),
        (b"[{\"id\":1}]", false, "JSON array in UTF-8"),
        (
            b"id,n,x\na,1\n",
            true,
            "CSV in UTF-8, separator comma, header in line 1; 1 row ends before the last column",
        ),
    ] {
        assert_eq!(describe(file), (is_usual, words.to_owned()));
    }
}

#[test]
fn files_without_rows_have_none() {
    for file in
        [&b""[..], b"\n\n", b"id,name\n", b"[]", b"{\"Items\":[],\"Count\":0}", &packed(b"")]
    {
        assert_eq!(rows(file), []);
    }
}

#[test]
fn unsupported_files_are_refused() {
    for (file, complaint) in [
        (&b"$ion_1_0 {Item:{}}"[..], "Amazon Ion"),
        (b"PK\x03\x04....xl/workbook.xml", "an Excel workbook (.xlsx): save it as CSV UTF-8"),
        (b"i\0d\0\n\0a\0", "UTF-16 without a byte order mark"),
        (b"id,id\n", "line 1: two columns are called \"id\""),
        (b"[\n{\"id\":1},\n{\"id\"", "line 3: the file ends within an array"),
        (b"{\"ModelName\":\"x\",\"DataModel\":[]}", "a data model"),
        (b"{\"itemCount\":8,\"dataFileS3Key\":\"x\"}", "the manifest of an export"),
        (&packed(b"id\na\n")[..20], "ends before its packed data"),
        (b"\x1f\x8b\x08\x00garbage of no kind at all", "not a gzip file"),
    ] {
        let error = read(file).expect_err(complaint).message;
        assert!(error.contains(complaint), "{error}");
    }
}

#[test]
fn a_compressed_file_is_read_up_to_its_damage() {
    // After a block that is stored as it is: the file's end, or a block of a type that does not exist.
    for rest in [&b""[..], b"\x07 and more"] {
        let mut reader = Reader::new(None, Vec::new());
        reader.feed(&[&packed(b"")[..10], b"\0\x08\0\xF7\xFFid\na\nb\nc", rest].concat());
        reader.end();
        let batch = reader.batch();
        assert_eq!(batch.rows.iter().map(|row| row.line).collect::<Vec<_>>(), [2, 3]);
        assert!(batch.fault.is_some());
    }
    assert_eq!(rows([packed(b"id\na\n"), packed(b"b\n")].concat()), rows("id\na\nb\n"));
}

#[test]
fn a_stray_quote_costs_only_its_row() {
    let found = rows(b"id,x\na,\"open\nb,c\n");
    assert!(found[0].1.starts_with("! a double quote opens a cell here"), "{}", found[0].1);
    assert_eq!((found[0].0, &found[1]), (2, &(3, r#"{"id":"b","x":"c"}"#.to_owned())));
}

#[test]
fn invalid_utf8_costs_only_its_line() {
    let file =
        [&b"\xEF\xBB\xBF{\"id\":\"\xC3\xA9\"}\n{\"id\":\"\xFF\"}\n"[..], b"{\"id\":\"b\"}\n"]
            .concat();
    let found = rows(file);
    assert_eq!(found.len(), 3);
    assert!(found[1].1.contains("UTF-8"));
}

#[test]
fn an_invalid_title_or_header_does_not_make_a_row_the_header() {
    let found = rows(b"\xEF\xBB\xBFAda\x92s list\nid,x\na,b\n");
    assert_eq!(found, [(3, r#"{"id":"a","x":"b"}"#.to_owned())]);
    let error = read(b"\xEF\xBB\xBFid,caf\xE9\na,b\nc,d\n").expect_err("no header");
    assert_eq!(error.message, "line 1: the header is not valid UTF-8");
}

#[test]
fn hostile_rows_are_refused_one_by_one() {
    let long = format!("{{\"id\":\"{}\"}}", "x".repeat(LONGEST_ROW + (1 << 20)));
    let big = format!("{{\"id\":\"{}\"}}", "x".repeat(410_000));
    let deep = format!("{{\"id\":{}{}}}", "[".repeat(100_000), "]".repeat(100_000));
    let twice = r#"{"id":"a","id":"b"}"#;
    let file = [&*long, &big, &deep, twice, r#"{"id":"good"}"#].join("\n");
    let found = read_in(file.as_bytes(), 50_000).expect("a good file");
    let lines: Vec<u64> = found.iter().map(|(line, _)| *line).collect();
    assert_eq!(lines, [1, 2, 3, 4, 5]);
    for (row, complaint) in found.iter().zip(["longer than any item", "409600", "", "twice"]) {
        assert!(row.1.starts_with('!') && row.1.contains(complaint), "{}", row.1);
    }
    assert_eq!(found[4].1, r#"{"id":"good"}"#);
}

#[test]
fn an_object_that_is_too_long_costs_only_its_row() {
    let file = format!("[\n{{\"id\":\"{}\"}},\n{{\"id\":1}}\n] end", "x".repeat(LONGEST_ROW));
    let found = read_in(file.as_bytes(), 50_000).expect("a good file");
    assert_eq!(found.iter().map(|(line, _)| *line).collect::<Vec<_>>(), [2, 3, 4]);
    assert!(found[0].1.contains("longer than any item"), "{}", found[0].1);
    assert_eq!(found[1].1, r#"{"id":1}"#);
    assert!(found[2].1.starts_with("! this is not valid JSON"), "{}", found[2].1);
}

#[test]
fn a_bomb_is_unpacked_a_little_at_a_time_and_not_to_the_end() {
    // One line without an end, compressed a thousand to one.
    let bomb = packed(&vec![b'{'; 64 << 20]);
    assert!(bomb.len() < 1 << 20);
    let mut reader = Reader::new(None, Vec::new());
    reader.feed(&bomb);
    reader.end();
    let mut rows = 0;
    loop {
        let batch = reader.batch();
        rows += batch.rows.len();
        assert!(reader.input.text().len() <= LONGEST_ROW + 3 * PIECE);
        if batch.is_last {
            break;
        }
    }
    assert_eq!(rows, 1, "the line that is longer than any item");
    let mut reader = Reader::new(None, Vec::new());
    reader.input.unpacked = input::LARGEST;
    reader.feed(&packed(b"more"));
    reader.end();
    assert!(reader.batch().fault.expect("too large").contains("1 GB"));
}

#[test]
fn batches_travel_as_bytes() {
    let mut reader = Reader::new(None, Vec::new());
    reader.feed(b"{\"Item\":{\"b\":{\"B\":\"AAH/\"},\"ns\":{\"NS\":[\"1\"]}}}\nno\n");
    reader.end();
    let batch = reader.batch();
    let again = Batch::from_bytes(&batch.to_bytes()).expect("a batch");
    assert_eq!((again.rows.len(), again.is_last, again.read), (2, true, batch.read));
    assert!(again.rows.iter().zip(&batch.rows).all(|(one, other)| one.item == other.item));
    assert!(Batch::from_bytes(b"nonsense").is_err());
}
