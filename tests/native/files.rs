//! Files as people have them, through the command line: each form of a table gives the same lines, or
//! one message that names the cause.

use std::path::{Path, PathBuf};

/// A folder of its own for the files of one test.
pub struct Folder(pub PathBuf);

/// The exit code, the output and the error output of a command.
type Done = (i32, String, String);

impl Folder {
    pub fn new(name: &str) -> Self {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("files").join(name);
        let _ = std::fs::remove_dir_all(&path);
        std::fs::create_dir_all(&path).expect("the folder can be written");
        Self(path)
    }

    pub fn file(&self, name: &str, content: impl AsRef<[u8]>) -> &Self {
        let path = self.0.join(name);
        std::fs::create_dir_all(path.parent().expect("it has a folder"))
            .expect("it can be created");
        std::fs::write(path, content).expect("the folder can be written");
        self
    }

    /// Runs the command line in this folder.
    pub fn run(&self, arguments: &[&str]) -> Done {
        crate::program::run_in(&self.0, arguments)
    }

    /// Imports one file, and returns the lines.
    pub fn imported(&self, name: &str, content: impl AsRef<[u8]>, more: &[&str]) -> Vec<String> {
        self.file(name, content);
        let (code, lines, complaint) = self.run(&[&["import", name], more].concat());
        assert_eq!(code, 0, "{name}: {complaint}");
        lines.lines().map(str::to_owned).collect()
    }
}

const CLEAN: &str = "id,name,price\na,Zoë,1.5\nb,\"x, y\",2\n";
const LINES: [&str; 3] = [
    "table T id",
    r#"put T a '{"id":{"S":"a"},"name":{"S":"Zoë"},"price":{"N":"1.5"}}'"#,
    r#"put T b '{"id":{"S":"b"},"name":{"S":"x, y"},"price":{"N":"2"}}'"#,
];
const KEY: [&str; 5] = ["--table", "T", "--key", "id", "--numbers"];

pub fn utf16(text: &str) -> Vec<u8> {
    format!("\u{FEFF}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect()
}

fn latin(text: &str) -> Vec<u8> {
    text.chars().map(|c| c as u8).collect()
}

#[test]
fn every_form_of_a_csv_file_gives_the_same_items() {
    let folder = Folder::new("csv");
    let semicolons = "id;name;price\na;Zoë;1,5\nb;x, y;2\n";
    let zstd = ruzstd::encoding::compress_to_vec(
        CLEAN.as_bytes(),
        ruzstd::encoding::CompressionLevel::Fastest,
    );
    for (what, content) in [
        ("clean.csv", CLEAN.into()),
        ("semicolons.csv", semicolons.into()),
        ("noted.csv", format!("sep=;\r\n{}", semicolons.replace('\n', "\r\n")).into()),
        ("tabs.tsv", "id\tname\tprice\na\tZoë\t1.5\nb\tx, y\t2\n".into()),
        ("pipes.csv", "id|name|price\na|Zoë|1.5\nb|x, y|2\n".into()),
        ("mark.csv", format!("\u{FEFF}{CLEAN}").into_bytes()),
        ("Unicode Text.txt", utf16("id\tname\tprice\r\na\tZoë\t1.5\r\nb\tx, y\t2\r\n")),
        ("windows.csv", latin(semicolons)),
        ("mac.csv", latin(&CLEAN.replace('\n', "\r"))),
        ("title.csv", format!("Customers, as of May\n\n{CLEAN}").into_bytes()),
        ("trailing.csv", CLEAN.replace('\n', ",,\n").into_bytes()),
        ("empty-rows.csv", format!("{CLEAN},,\n,,\n").into_bytes()),
        ("pandas.csv", ",id,name,price\n0,a,Zoë,1.5\n1,b,\"x, y\",2\n".into()),
        ("customers.csv.txt", CLEAN.into()),
        ("no-ending", CLEAN.into()),
        ("packed.csv.zst", zstd),
    ] {
        assert_eq!(folder.imported(what, content, &KEY), LINES, "{what}");
    }
    let (code, output, complaint) =
        folder.run(&["import", "windows.csv", "--table", "T", "--key", "id"]);
    assert_eq!((code, output.lines().count()), (0, 3));
    let expected =
        "ringscope: windows.csv: CSV in windows-1252, separator semicolon, header in line 1\n";
    assert!(complaint.ends_with(expected), "{complaint}");
}

#[test]
fn a_guessed_encoding_is_named_with_the_first_value_that_depends_on_it() {
    let folder = Folder::new("guessed");
    let towns = b"id;town\n1;\xA3\xF3d\x9F\n2;Wroc\xB3aw\n3;Gda\xF1sk\n";
    let (code, output, complaint) = folder.file("t.csv", towns).run(&["import", "t.csv"]);
    assert!(code == 0 && output.contains("Łódź"), "{output}");
    let guess = "t.csv: line 2 is not UTF-8, so the encoding windows-1250 is a guess, which gives \
                 “Łódź”. If that is wrong, pass --encoding.";
    assert_eq!(complaint.matches(guess).count(), 1, "{complaint}");
    let (_, output, complaint) = folder.run(&["import", "t.csv", "--encoding", "latin1"]);
    assert!(output.contains("£ódŸ") && !complaint.contains("guess"), "{output}{complaint}");
}

#[test]
fn one_invalid_byte_is_named_with_its_line() {
    let folder = Folder::new("stray-byte");
    let file = ["id,city\n1,Zürich\n2,Köln\n3,Land".as_bytes(), b"\x92s End\n"].concat();
    let (_, _, complaint) = folder.file("t.csv", file).run(&["import", "t.csv"]);
    for words in ["line 4 is not UTF-8", "--encoding utf-8 reads the other lines"] {
        assert!(complaint.contains(words), "{complaint}");
    }
    let (code, output, complaint) = folder.run(&["import", "t.csv", "--encoding", "utf-8"]);
    assert!(code == 1 && output.contains("Zürich") && output.contains("Köln"), "{output}");
    assert!(complaint.contains("t.csv:4: the line is not valid UTF-8"), "{complaint}");
}

#[test]
fn rows_without_their_last_empty_cells_give_the_same_items() {
    let folder = Folder::new("short-rows");
    let short = "id,a,b,c,d\n1,p,q\n2,p,q\n3,p,q,r\n4,p,q,r\n5,p,q,r,s\n";
    let whole = short.replace("q\n", "q,,\n").replace("r\n", "r,\n");
    let lines = folder.imported("T.csv", short, &[]);
    assert_eq!(lines[0], "table T id");
    assert_eq!(lines, folder.imported("T.csv", whole, &[]));
}

#[test]
fn versions_and_codes_stay_text_unless_they_are_named() {
    let folder = Folder::new("versions");
    folder.file("T.csv", "id,part,price,runtime\na,4402,4.5,3.1\nb,12E12,4.10,3.10\n");
    let import = |more: &[&str]| folder.run(&[&["import", "T.csv"], more].concat());
    let (_, output, complaint) = import(&["--numbers"]);
    let item = r#""part":{"S":"12E12"},"price":{"N":"4.1"},"runtime":{"S":"3.10"}"#;
    assert!(output.contains(item), "{output}");
    for why in [
        r#"part is read as strings, because "12E12" has another notation than "4402""#,
        r#"runtime is read as strings, because "3.1" and "3.10" would be the same number"#,
    ] {
        assert!(complaint.contains(why), "{complaint}");
    }
    let (_, output, complaint) = import(&["--numbers=Runtime,size"]);
    assert!(output.contains(r#""price":{"S":"4.10"},"runtime":{"N":"3.1"}"#), "{output}");
    assert!(complaint.contains(r#""3.1" and "3.10" become the same value"#), "{complaint}");
    assert!(complaint.contains(r#"--numbers names "size", but no column"#), "{complaint}");
    let (_, _, complaint) = import(&["--key", "runtime:N"]);
    assert!(complaint.contains("1 of 2 items replace others"), "{complaint}");
}

#[test]
fn the_format_of_a_csv_file_can_be_given() {
    let folder = Folder::new("given");
    let columns = ["--columns", "id,name,price"];
    let without_header = CLEAN.split_once('\n').expect("it has lines").1;
    assert_eq!(folder.imported("a.csv", without_header, &[&KEY[..], &columns].concat()), LINES);
    let text = "id,n,x\na,\"1,234\",\"\"\n";
    let typed = ["--table", "T", "--key", "id", "--numbers", "--decimal"];
    let line = |n: &str| format!(r#"put T a '{{"id":{{"S":"a"}},"n":{{"N":"{n}"}}}}'"#);
    for (decimal, n) in [("comma", "1.234"), ("point", "1234")] {
        assert_eq!(folder.imported("n.csv", text, &[&typed[..], &[decimal]].concat())[1], line(n));
    }
    let (code, _, complaint) = folder.run(&["import", "n.csv", "--key", "id", "--numbers"]);
    assert_eq!(code, 1);
    assert!(
        complaint.contains("1234 with a decimal point, and 1.234 with a decimal comma"),
        "{complaint}"
    );
    let (_, _, complaint) =
        folder.file("p.csv", "id;n\na;1.990\n").run(&["import", "p.csv", "--numbers"]);
    assert!(complaint.contains("point separates thousands, pass --decimal comma"), "{complaint}");
    let lines = folder.imported("n.csv", text, &["--key", "id", "--empty-strings"]);
    assert!(lines[1].ends_with(r#""x":{"S":""}}'"#), "{lines:?}");
}

#[test]
fn every_form_of_json_gives_the_same_items() {
    let folder = Folder::new("json");
    let a = r#"{"id": {"S": "a"}, "name": {"S": "Zoë"}, "price": {"N": "1.5"}}"#;
    let b = r#"{"id": {"S": "b"}, "name": {"S": "x, y"}, "price": {"N": "2"}}"#;
    let plain = r#"{"id":"a","name":"Zoë","price":1.5}"#;
    for (what, content) in [
        ("export.json", format!("{{\"Item\":{a}}}\n{{\"Item\":{b}}}\n")),
        (
            "scan.json",
            format!(
                "{{\n    \"Items\": [\n        {a},\n        {b}\n    ],\n    \"Count\": 2,\n    \"ScannedCount\": 2,\n    \"ConsumedCapacity\": null\n}}\n"
            ),
        ),
        (
            "batch.json",
            format!(
                "{{\"T\": [{{\"PutRequest\": {{\"Item\": {a}}}}}, {{\"PutRequest\": {{\"Item\": {b}}}}}]}}"
            ),
        ),
        ("array.json", format!("[{plain}, {b}]")),
        ("pretty.json", format!("{a}\n{b}\n").replace(", ", ",\n  ").replace("x,\n  y", "x, y")),
        (
            "puts.json",
            format!("{{\"TableName\":\"T\",\"Item\":{a}}}\n{{\"TableName\":\"T\",\"Item\":{b}}}"),
        ),
    ] {
        let lines = folder.imported(what, &content, &["--table", "T", "--key", "id"]);
        assert_eq!(lines, LINES, "{what}");
    }
    let item = format!("{{\n    \"Item\": {a},\n    \"ConsumedCapacity\": null\n}}\n");
    assert_eq!(folder.imported("get.json", item, &["--table", "T"]), LINES[..2]);
    // The file names its table.
    let (code, output, complaint) = folder.run(&["import", "batch.json"]);
    assert_eq!((code, output.lines().next()), (0, Some("table T id")), "{complaint}");
    let two = format!("{{\"Responses\":{{\"A\":[{a}],\"B\":[{b}]}}}}");
    assert_eq!(folder.imported("two.json", &two, &[])[2], "table B id");
    assert_eq!(folder.imported("two.json", &two, &["--table", "B"]).len(), 2);
    let (code, _, complaint) = folder.run(&["import", "two.json", "--table", "C"]);
    assert!(code == 2 && complaint.contains("of the tables A, B"), "{complaint}");
}

#[test]
fn a_workbench_model_becomes_tables_with_indexes_and_items() {
    let folder = Folder::new("model");
    let model = r#"{"ModelName":"Shop","DataModel":[{"TableName":"Orders","KeyAttributes":{
        "PartitionKey":{"AttributeName":"PK","AttributeType":"S"}},"GlobalSecondaryIndexes":[{
        "IndexName":"by-day","KeyAttributes":{"PartitionKey":{"AttributeName":"day","AttributeType":"S"}},
        "Projection":{"ProjectionType":"ALL"}}],"TableData":[{"PK":{"S":"1"},"day":{"S":"Mo"}}]}]}"#;
    let lines = folder.imported("shop.json", model, &[]);
    folder.file("shop.scenario", format!("cluster\n{}\nrun 1s\nindexes\n", lines.join("\n")));
    let (code, output, complaint) = folder.run(&["run", "shop.scenario"]);
    assert!(code == 0 && output.contains("Orders/by-day: 1 entry"), "{output}{complaint}");
}

#[test]
fn an_export_to_s3_is_one_table() {
    let folder = Folder::new("s3");
    let item = |id: &str| format!("{{\"Item\":{{\"id\":{{\"S\":\"{id}\"}}}}}}\n");
    let listed =
        |name: &str| format!("{{\"itemCount\":1,\"dataFileS3Key\":\"AWSDynamoDB/{name}\"}}\n");
    folder
        .file("x/01-a/_started", "")
        .file("x/01-a/manifest-summary.json", "{\"tableArn\":\"arn:aws:dynamodb:eu:1:table/Music\",\"manifestFilesS3Key\":\"x\"}")
        .file("x/01-a/manifest-files.json", listed("01-a/data/q.json") + &listed("01-a/data/p.json"))
        .file("x/01-a/manifest-files.checksum", "x")
        .file("x/01-a/data/p.json", item("a") + &item("b"))
        .file("x/01-a/data/q.json", item("c"))
        .file("x/02-b/manifest-files.json", listed("data/r.json"))
        .file("x/data/r.json", concat!(
            r#"{"Metadata":{},"Keys":{"id":{"S":"a"}},"NewImage":{"id":{"S":"a"},"n":{"N":"1"}}}"#, "\n",
            r#"{"Metadata":{},"Keys":{"id":{"S":"b"}},"OldImage":{"id":{"S":"b"}}}"#, "\n",
        ))
        .file("x/data/other.json", item("z"));
    let (code, output, complaint) = folder.run(&["import", "x"]);
    assert_eq!(code, 0, "{complaint}");
    let lines: Vec<&str> = output.lines().collect();
    assert_eq!(
        lines,
        [
            "table Music id",
            r#"put Music c '{"id":{"S":"c"}}'"#,
            r#"put Music a '{"id":{"S":"a"}}'"#,
            r#"put Music b '{"id":{"S":"b"}}'"#,
            r#"put Music a '{"id":{"S":"a"},"n":{"N":"1"}}'"#,
            "delete Music b",
        ]
    );
    assert!(complaint.contains("skipped 1 files that no manifest lists"), "{complaint}");
    // Several files are one table without manifests too.
    let (_, output, _) =
        folder.run(&["import", "x/01-a/data/p.json", "x/01-a/data/q.json", "--table", "T"]);
    assert_eq!(output.lines().count(), 4);
}

#[test]
fn items_with_the_same_key_are_noticed() {
    let folder = Folder::new("keys");
    let films: String = (0..200)
        .map(|at| {
            format!(
                "{{\"title\":\"film {}\",\"year\":{},\"stars\":3}}\n",
                at % 100,
                1990 + at / 100
            )
        })
        .collect();
    folder.file("films.json", films);
    let (_, output, complaint) = folder.run(&["import", "films.json"]);
    assert!(output.starts_with("table films title 'year:N'\n"), "{output}");
    assert_eq!(complaint, "ringscope: table films, proposed key: title and year:N\n");
    let (code, _, complaint) = folder.run(&["import", "films.json", "--key", "title"]);
    let expected = "ringscope: 100 of 200 items replace others with the same key: name a sort key with --key and --sort\n";
    assert_eq!((code, &*complaint), (0, expected));
}

#[test]
fn one_bad_row_costs_one_line() {
    let folder = Folder::new("rows");
    let text = "id,size,note\na,1.5\" pipe,x\nb,\"2\" pipe,x\nc,\"3 pipe,x\nd,4,x\ne\n";
    folder.file("pipes.csv", text);
    let (code, output, complaint) =
        folder.run(&["import", "pipes.csv", "--key", "id", "--table", "T"]);
    assert_eq!((code, output.lines().count()), (1, 3), "{output}");
    let lines: Vec<&str> = complaint.lines().collect();
    assert!(
        lines[0].starts_with("ringscope: pipes.csv:3: a double quote opens a cell here"),
        "{lines:?}"
    );
    assert!(lines[1].starts_with("ringscope: pipes.csv:4: a double quote"), "{lines:?}");
    assert!(
        lines[2].starts_with("ringscope: pipes.csv:6: the first line names 3 columns"),
        "{lines:?}"
    );
    assert_eq!(lines[3..], ["ringscope: 3 items were refused"]);
}

#[test]
fn a_cause_that_concerns_all_items_is_reported_once() {
    let folder = Folder::new("causes");
    let rows: String = (0..20_000).map(|at| format!("k{at},x\n")).collect();
    folder.file("t.csv", format!("id,name\n{rows}")).file("t.zip", b"PK\x03\x04 a zip");
    folder
        .file("t.xlsx", b"PK\x03\x04 xl/workbook.xml")
        .file("t.md", "```setup\n")
        .file("t.scenario", "cluster\n");
    for (arguments, code, words) in [
        (
            &["t.csv", "--key", "idd"][..],
            1,
            "lacks the attribute \"idd\", the partition key of table t: add it. The other 19999 items were refused too. Attributes that could be keys: id",
        ),
        (&["t.zip"], 2, "t.zip: this is a zip archive: unpack it, and open the files in it"),
        (&["t.xlsx"], 2, "t.xlsx: this is an Excel workbook (.xlsx): save it as CSV UTF-8"),
        (&["t.md"], 2, "t.md is a lesson: ringscope lesson t.md"),
        (&["t.scenario"], 2, "t.scenario is a scenario: ringscope run t.scenario"),
        (&["none.csv"], 2, "cannot read none.csv"),
    ] {
        let (found, _, complaint) = folder.run(&[&["import"], arguments].concat());
        assert!(found == code && complaint.contains(words), "{arguments:?}: {found} {complaint}");
        assert_eq!(complaint.lines().count(), 1, "{complaint}");
    }
}

#[test]
fn a_slip_in_a_lesson_is_a_warning_and_a_missed_goal_names_its_line() {
    let folder = Folder::new("slips");
    let lesson = std::fs::read_to_string("tests/compatibility/lesson.md").expect("it is there");
    let lesson = lesson.replace(" owner ", " replica ");
    let line = lesson.lines().count() + 1;
    folder.file("a.md", format!("{lesson}Visit {{{{town}}}}.\n"));
    for command in ["lesson", "assign"] {
        let (code, _, complaint) = folder.run(&[command, "a.md"]);
        let warning = format!("a.md, line {line}: warning: {{{{town}}}} is not in a block vary");
        assert!(code == 0 && complaint.starts_with(&warning), "{command}: {complaint}");
    }
    let goal = "```goal\nCrash B.\nsee it => type=answered answer=page\nbecause: So.\n```\n";
    folder.file("b.md", format!("{lesson}{goal}"));
    for command in ["lesson", "assign"] {
        let (code, _, complaint) = folder.run(&[command, "b.md"]);
        let miss = format!("line {}: goal 2 is not reached: no event matches", line + 2);
        assert!(code == 1 && complaint.contains(&miss), "{command}: {complaint}");
    }
}

#[test]
fn scenarios_and_lessons_are_read_from_any_encoding() {
    let folder = Folder::new("texts");
    let script = "cluster\nput T a '{\"city\":\"Orléans\"}'\n";
    let expected = folder.file("a", script).run(&["run", "a"]);
    assert!(expected.0 == 0 && expected.1.contains("written as"), "{expected:?}");
    for (what, content) in [
        ("mark", format!("\u{FEFF}{script}").into_bytes()),
        ("utf-16", utf16(script)),
        ("mac", script.replace('\n', "\r").into_bytes()),
        ("no-break spaces", script.replace(' ', "\u{A0}").into_bytes()),
    ] {
        assert_eq!(folder.file(what, content).run(&["run", what]), expected, "{what}");
    }
    let (_, output, complaint) = folder.file("windows", latin(script)).run(&["run", "windows"]);
    assert_eq!(output, expected.1);
    assert!(complaint.contains("windows-1252 is a guess, which gives “Orléans”"), "{complaint}");
    let lesson =
        std::fs::read_to_string("tests/compatibility/0.6.0/lesson.md").expect("it is there");
    let expected = folder.file("lesson.md", &lesson).run(&["lesson", "lesson.md"]);
    assert_eq!(expected.0, 0, "{expected:?}");
    let typed =
        lesson.replace("why: ", "Why:\u{A0}").replace("(x)", "(X)").replace("because:", "Because:");
    assert_ne!(typed, lesson);
    for content in [utf16(&lesson), typed.into_bytes(), lesson.replace('\n', "\r").into_bytes()] {
        assert_eq!(folder.file("lesson.md", content).run(&["lesson", "lesson.md"]), expected);
    }
    let (code, _, complaint) =
        folder.file("customers.csv.txt", CLEAN).run(&["run", "customers.csv.txt"]);
    let advice = "this file seems to have items of a table: ringscope import customers.csv.txt";
    assert!(code == 1 && complaint.contains(advice), "{complaint}");
}

#[test]
fn json_keeps_its_escapes_in_a_command() {
    let folder = Folder::new("escapes");
    let script = "cluster\nput Airports AAA '{\"name\":\"Orl\\u00e9ans \\/ \\ud83d\\ude00\"}'\nget Airports AAA\n";
    let (code, output, complaint) = folder.file("a", script).run(&["run", "a"]);
    assert_eq!(code, 0, "{complaint}");
    assert!(output.starts_with(script) && output.contains("Orléans / 😀"), "{output}");
    let script = "cluster\nput T a '{\"x\":\"a\\nb\"}'\n";
    let (code, _, complaint) = folder.file("a", script).run(&["run", "a"]);
    assert!(code == 1 && complaint.contains(r"JSON's \n is written \\n"), "{complaint}");
}

#[test]
fn texts_like_formulas_are_mentioned_and_can_be_marked() {
    let folder = Folder::new("formulas");
    folder.file("a", "cluster\nput T a '{\"x\":\"=1+1\"}'\n");
    let (code, _, complaint) = folder.run(&["run", "a", "--export", "T=t.csv"]);
    assert!(code == 0 && complaint.contains("--mark-formulas marks them as text"), "{complaint}");
    let read = || std::fs::read_to_string(folder.0.join("t.csv")).expect("it was written");
    assert_eq!(read(), "id,x\na,=1+1\n");
    let (_, _, complaint) = folder.run(&["run", "a", "--export", "T=t.csv", "--mark-formulas"]);
    assert_eq!((&*complaint, &*read()), ("", "id,x\na,'=1+1\n"));
}

#[test]
fn a_file_without_items_says_so() {
    let folder = Folder::new("no-items");
    for content in ["", "id,name\n", "[]"] {
        let (code, lines, complaint) = folder.file("T.csv", content).run(&["import", "T.csv"]);
        assert_eq!((code, &*lines), (2, ""), "{content}");
        assert!(complaint.contains("there are no items for table T"), "{content}: {complaint}");
    }
}

#[test]
fn the_facets_of_a_workbench_model_have_items() {
    let model = r#"{"ModelName":"Library","DataModel":[{"TableName":"Books",
        "KeyAttributes":{"PartitionKey":{"AttributeName":"id","AttributeType":"S"}},
        "TableFacets":[{"FacetName":"Novel","KeyAttributeAlias":{"PartitionKeyAlias":"isbn"},
        "TableData":[{"id":{"S":"b1"}},{"id":{"S":"b2"}}]}]}]}"#;
    assert_eq!(
        Folder::new("facets").imported("library.json", model, &[]),
        [
            "table Books id",
            r#"put Books b1 '{"id":{"S":"b1"}}'"#,
            r#"put Books b2 '{"id":{"S":"b2"}}'"#
        ]
    );
}

#[test]
fn the_items_before_the_end_of_an_incomplete_file_are_imported() {
    let folder = Folder::new("incomplete");
    folder.file("a.json", "[\n{\"id\":\"a\"},\n{\"id\":").file("b.json", "{\"id\":\"b\"}");
    let (code, output, complaint) = folder.run(&["import", "a.json", "b.json"]);
    assert_eq!((code, output.lines().count()), (1, 3), "{output}");
    assert!(complaint.contains("a.json: line 3: the file ends within an array"), "{complaint}");
}

#[test]
fn a_named_file_is_never_skipped_in_silence() {
    let folder = Folder::new("aside");
    folder.file("a.json", "{\"id\":\"a\"}").file("_b.json", "{\"id\":\"b\"}");
    let (_, _, complaint) = folder.run(&["import", "a.json", "_b.json"]);
    assert!(complaint.contains("skipped: _b.json is named like a hidden"), "{complaint}");
}

#[test]
fn a_bad_row_of_dynamodb_json_is_reported_with_its_line_and_attribute() {
    let row = |id: &str, name: &str| {
        format!("{{\"Item\": {{\"id\": {{\"S\": \"{id}\"}}, \"name\": {name}}}}}\n")
    };
    let good = ["c2", "c3", "c4"].map(|id| row(id, r#"{"S": "x"}"#)).concat();
    let folder = Folder::new("bad-row");
    let (code, output, complaint) =
        folder.file("T.jsonl", row("c1", "{}") + &good).run(&["import", "T.jsonl"]);
    assert_eq!((code, output.lines().count()), (1, 4), "{complaint}");
    assert!(
        complaint.contains(
            "T.jsonl:1: attribute \"name\": a value in DynamoDB JSON names exactly one type"
        ),
        "{complaint}"
    );
    let (code, _, complaint) = folder.file("T.jsonl", row("c1", "{}")).run(&["import", "T.jsonl"]);
    assert!(
        code == 2 && complaint.contains("no row is a valid item of table T. Line 1"),
        "{complaint}"
    );
}
