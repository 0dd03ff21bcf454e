//! Key attributes in the conditions of statements.

use super::*;

const WRONG_TYPE: &str = "should match its data type in table's schema: Key";
const OVERLAP: &str = "Overlapping conditions with range keys are not supported in where clause";
const EAGLE: &str = "artist = 'Abba' AND song = 'Eagle'";

fn select(condition: &str) -> String {
    format!("SELECT song FROM Music WHERE {condition}")
}

#[test]
fn exact_alternatives_are_checked_like_queries() {
    let mut world = music();
    for (condition, end) in [
        ("artist = 7 AND song = 7", format!("{WRONG_TYPE} song")),
        ("artist = 'Can' AND 7 < song", format!("{WRONG_TYPE} song")),
        ("artist = 7 AND song BETWEEN 'A' AND 'B'", format!("{WRONG_TYPE} artist")),
        ("artist = 7 OR label = 'x'", format!("{WRONG_TYPE} artist")),
        ("artist = 'Can' AND (label = 'x' OR song = 7)", format!("{WRONG_TYPE} song")),
        ("artist IN ['Can', 'Can']", OVERLAP.into()),
        ("artist = 'Can' AND (song = label OR year = 7)", OVERLAP.into()),
        ("artist = 'Can' AND label = artist", "Primary key attribute: artist".into()),
        ("artist = 'Can' AND artist = song", "Primary key attribute: song".into()),
        ("artist = 'Can' AND NOT (song.a = 7 OR year = 7)", "Primary key attribute: song".into()),
        ("NOT (song.a = 7 OR year = 7)", "are not allowed: Key song".into()),
    ] {
        let message = message(&mut world, &select(condition));
        assert!(message.ends_with(&end), "{condition}: {message}");
    }
}

#[test]
fn other_alternatives_only_filter() {
    let mut world = music();
    for (condition, wanted) in [
        ("label = 'y' OR artist = 7", ""),
        ("artist = 'Can' AND (artist = 7 OR label = 'x')", "Halleluwah"),
        ("artist = 'Can' AND song > 7 AND song < 9", ""),
        ("artist = 'Can' AND song > 'Z' AND song < 'A'", ""),
        ("artist = 'Can' AND song = 7 AND size(song) > 2", ""),
        ("artist = 'Can' AND artist IN ['Abba', 'Can']", "Halleluwah"),
        // Two of these ranges overlap, and the third lies before them.
        (
            "artist = 'Abba' AND (song < 'F' OR song > 'S' OR song > 'T' AND song < 'U')",
            "Eagle Tiger",
        ),
    ] {
        assert_eq!(songs(&run(&mut world, &select(condition), "")), wanted, "{condition}");
    }
}

#[test]
fn a_key_value_that_is_too_long_is_refused_when_its_range_is_read() {
    let mut world = music();
    let long = "z".repeat(2_049);
    let range = message(&mut world, &select(&format!("artist = 'Can' AND song < '{long}'")));
    assert!(range.ends_with("range keys has exceeded the size limit of 1024 bytes"), "{range}");
    let both = select(&format!("artist IN ['{long}', 'Can']"));
    let first = run(&mut world, &both, "");
    assert_eq!(songs(&first), "Halleluwah");
    let (_, token) = first.split_once(r#""NextToken":"#).expect("a second page");
    let second =
        run(&mut world, &both, &format!(r#","NextToken":{}"#, token.trim_end_matches('}')));
    assert!(second.contains("Size of hashkey has exceeded"), "{second}");
}

#[test]
fn a_write_names_one_item_by_whole_key_values() {
    let mut world = music();
    for (condition, part) in [
        ("artist = 7 AND song = 7".into(), format!("{WRONG_TYPE} song")),
        ("artist = 7".into(), NO_KEY.into()),
        (format!("{EAGLE} AND 'Tiger' = song"), "Multiple conditions on same key song.".into()),
        ("artist[0] IN [7] AND song.a = 7".into(), "not allowed: Key artist".into()),
        (format!("{EAGLE} AND artist[0] = song.a"), "not allowed: Key: song".into()),
        (format!("{EAGLE} AND artist.a IS MISSING"), "not allowed: Key: artist".into()),
    ] {
        for verb in ["DELETE FROM Music", "UPDATE Music REMOVE label"] {
            let message = message(&mut world, &format!("{verb} WHERE {condition}"));
            assert!(message.contains(&part), "{verb} {condition}: {message}");
        }
    }
    let twice = format!("DELETE FROM Music WHERE {EAGLE} AND song = 'Eagle'");
    assert_eq!(run(&mut world, &twice, ""), r#"{"Items":[]}"#);
}

#[test]
fn a_batch_names_the_table_only_if_the_key_is_valid() {
    let mut world = music();
    let delete = |rest: &str| format!("DELETE FROM Music WHERE {EAGLE} AND {rest}");
    for (statement, end) in [
        (select("artist = 'Can' AND song = 7"), r#"schema: Key song"}}]}"#),
        (delete("song.a = 7"), r#"Key song"}}]}"#),
        (delete("NOT song.a = 7"), r#"Key: song"},"TableName":"Music"}]}"#),
    ] {
        let response = batch(&mut world, &[&statement]);
        assert!(response.ends_with(end), "{statement}: {response}");
    }
}

#[test]
fn a_path_into_a_key_ends_a_transaction() {
    let mut world = music();
    let delete = |rest: &str| format!("DELETE FROM Music WHERE {EAGLE} AND {rest}");
    let exists = |rest: &str| format!("EXISTS(SELECT * FROM Music WHERE {EAGLE} AND {rest})");
    for (statement, part) in [
        (delete("song.a = 7"), r#"The provided key element does not match the schema"}]"#),
        (delete("NOT song.a = 7"), r#"Key: song"}]"#),
        (exists("NOT song.a = 7"), r#"Key: song"}]"#),
        (exists("song.a = 7"), "TransactStatements[1]: Key attributes must be scalars"),
        (exists("song = 'Tiger'"), "[None, ConditionalCheckFailed]"),
    ] {
        let error = transact(&mut world, &["INSERT INTO Plain VALUE {'id': '1'}", &statement]);
        assert!(error.contains(part), "{statement}: {error}");
    }
}

#[test]
fn a_failed_exists_returns_no_item() {
    let body = format!(
        r#"{{"TransactStatements":[{{"ReturnValuesOnConditionCheckFailure":"ALL_OLD",
            "Statement":"EXISTS(SELECT * FROM Music WHERE {EAGLE} AND label = 'y')"}}]}}"#
    );
    let error = done(&mut music(), "ExecuteTransaction", &body);
    assert!(error.contains(r#""Message":"The conditional request failed"}]"#), "{error}");
}
