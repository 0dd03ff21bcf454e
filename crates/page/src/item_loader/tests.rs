//! Tests of loading sample data and files.

use super::*;
use ringscope_engine::base::NodeId;
use ringscope_engine::data::{AttributeValue, Item};
use ringscope_engine::sim::ClusterConfig;
use ringscope_engine::travel::Keep;

fn history(config: ClusterConfig) -> History {
    History::new(World::new(config).unwrap(), Keep::PAGE)
}

const SAMPLE: &str = r#"{"source": "a test", "table": "T", "key": "id", "columns": ["id", "n"],
    "rows": [["a", 1], ["b", 2.50], ["c", null]]}"#;

#[test]
fn each_row_is_written_by_a_quorum_put() {
    let mut history = history(ClusterConfig::default());
    let mut loader = Loader::parse(SAMPLE).unwrap();
    loader.pump(&mut history, &mut || true);
    assert_eq!(loader.progress(), (3, 0, 3));
    history.run_while(|world| !world.is_idle());
    let stored: usize = history.world().node_statuses().iter().map(|status| status.items).sum();
    assert_eq!(stored, 9);
}

#[test]
fn indexes_are_up_to_date_after_loading() {
    let indexed = SAMPLE.replace(r#""columns""#, r#""indexes": [["by-n", ["n"]]], "columns""#);
    let mut history = history(ClusterConfig::default());
    let key = KeyAttribute::new("id", KeyKind::S);
    let name = TableName::new("T").unwrap();
    let plain = TableSchema::new(name, key, None, Resolution::default());
    history.apply(Command::DefineTable(plain)).unwrap();
    for time in 0..2 {
        let mut loader = Loader::parse(&indexed.replace("[\"a\", 1]", "[\"a\", \"x\"]")).unwrap();
        loader.pump(&mut history, &mut || true);
        assert_eq!(loader.progress(), (3, 0, 3), "time {time}");
    }
    history.run_until(VirtualTime(2_000_000));
    let [status] = &history.world().index_statuses()[..] else { panic!("one index") };
    assert_eq!((status.entries, status.behind, status.queued), (1, 0, 0));
}

#[test]
fn rows_that_cannot_be_written_are_refused_after_all_attempts() {
    let mut history = history(ClusterConfig { nodes: 3, w: 3, ..Default::default() });
    history.apply(Command::Crash(NodeId(1))).unwrap();
    let mut loader = Loader::parse(SAMPLE).unwrap();
    loader.pump(&mut history, &mut || true);
    assert_eq!(loader.progress(), (0, 3, 3));
}

#[test]
fn throttled_rows_wait_and_are_repeated() {
    let load = |rule: Option<&'static str>| {
        let read = |line| ringscope_scenario::parse(line).unwrap().0;
        let config =
            ringscope_scenario::cluster_config(&read("cluster replication=leader throttling=on"));
        let mut history = history(config.unwrap());
        for line in ["table T id"].into_iter().chain(rule) {
            let commands = ringscope_scenario::commands(&history, &read(line), ClientId(0));
            commands.unwrap().into_iter().for_each(|it| _ = history.apply(it).unwrap());
        }
        let rows: Vec<String> = (0..5_000).map(|at| format!(r#"["k{at}"]"#)).collect();
        let sample =
            format!(r#"{{"table":"T","key":"id","columns":["id"],"rows":[{}]}}"#, rows.join(","));
        let mut loader = Loader::parse(&sample).unwrap();
        loader.pump(&mut history, &mut || true);
        loader.progress()
    };
    assert_eq!(load(None), (5_000, 0, 5_000));
    assert_eq!(
        load(Some("fail PutItem T as=throttle percent=100")),
        (0, 5_000, 5_000),
        "the wait has an end"
    );
}

#[test]
fn damaged_sample_data_is_refused() {
    for text in ["", "[]", r#"{"table":"T","key":"id","columns":["id"],"rows":[[""]]}"#] {
        assert!(Loader::parse(text).is_err(), "{text}");
    }
}

fn schema(name: &str) -> TableSchema {
    let name = TableName::new(name).unwrap();
    TableSchema::new(name, KeyAttribute::new("id", KeyKind::S), None, Resolution::default())
}

fn rows(lines: &[&str]) -> Vec<files::Row> {
    let row = |(at, line): (usize, &&str)| files::Row {
        line: at as u64 + 1,
        item: Item::parse(line).map_err(|error| error.message),
        is_deleted: false,
    };
    lines.iter().enumerate().map(row).collect()
}

#[test]
fn refused_rows_of_a_file_are_reported_by_line() {
    let mut history = history(ClusterConfig::default());
    let mut loader = Loader::import(schema("T"), false);
    loader.pump(&mut history, &mut || true);
    assert!(loader.wants_rows() && !loader.is_over(), "it waits for rows, and not for ever");
    loader.feed(rows(&[r#"{"id":"a"}"#, "no", r#"{"id":7}"#, r#"{"x":1}"#]));
    loader.pump(&mut history, &mut || true);
    loader.feed(rows(&[r#"{"id":"b"}"#]));
    loader.close();
    loader.pump(&mut history, &mut || true);
    assert_eq!((loader.progress(), loader.is_over()), ((2, 3, 5), true));
    let lines: Vec<u64> = loader.refusals().0.iter().map(|refusal| refusal.line).collect();
    assert_eq!((lines, loader.refusals().1), (vec![2, 3, 4], false));
}

#[test]
fn the_last_of_several_rows_with_one_key_wins() {
    let mut history = history(ClusterConfig { seed: 5, ..Default::default() });
    let mut loader = Loader::import(schema("T"), false);
    let lines: Vec<String> = (0..40).map(|n| format!(r#"{{"id":"a","n":{n}}}"#)).collect();
    loader.feed(rows(&lines.iter().map(String::as_str).collect::<Vec<_>>()));
    loader.close();
    loader.pump(&mut history, &mut || true);
    assert_eq!((loader.progress(), loader.replaced()), ((40, 0, 40), 39));
    let items = files::newest_items(history.world(), &schema("T").name);
    assert_eq!(items[0].get("n"), Some(&AttributeValue::from(39)));
}

#[test]
fn an_incremental_export_deletes_items() {
    let mut history = history(ClusterConfig::default());
    let mut loader = Loader::import(schema("T"), false);
    let mut rows =
        rows(&[r#"{"id":"a","n":1}"#, r#"{"id":"b"}"#, r#"{"id":"a"}"#, r#"{"id":"gone"}"#]);
    (rows[2].is_deleted, rows[3].is_deleted) = (true, true);
    loader.feed(rows);
    loader.close();
    loader.pump(&mut history, &mut || true);
    assert_eq!((loader.progress(), loader.replaced()), ((4, 0, 4), 0));
    let items = files::newest_items(history.world(), &schema("T").name);
    assert_eq!(items.iter().map(|item| item.to_json()).collect::<Vec<_>>(), [r#"{"id":"b"}"#]);
}

#[test]
fn refused_rows_of_several_files_name_their_file() {
    let mut history = history(ClusterConfig::default());
    let mut loader = Loader::import(schema("T"), true);
    loader.begin_file("a.json");
    loader.feed(rows(&[r#"{"id":"a"}"#, r#"{"id":"b"}"#, r#"{"id":"c"}"#]));
    loader.begin_file("b.json");
    loader.feed(rows(&[r#"{"id":"d"}"#, "no", r#"{"id":"e"}"#]));
    loader.pump(&mut history, &mut || true);
    let refusal = &loader.refusals().0[0];
    assert_eq!((&*refusal.file, refusal.line), ("b.json", 2));
    assert_eq!(loader.progress(), (4, 1, 5), "rows before the refused one are written");
}

#[test]
fn an_import_can_stop_at_the_first_refused_row() {
    let mut history = history(ClusterConfig::default());
    let mut loader = Loader::import(schema("T"), true);
    loader.feed(rows(&[r#"{"id":"a"}"#, "no", r#"{"id":"b"}"#]));
    loader.pump(&mut history, &mut || true);
    assert!(loader.is_over() && loader.refusals().1);
    assert_eq!(loader.progress(), (1, 1, 2));
}

#[test]
fn failed_puts_are_reported_by_line() {
    let mut history = history(ClusterConfig { nodes: 3, w: 3, ..Default::default() });
    history.apply(Command::Crash(NodeId(1))).unwrap();
    let mut loader = Loader::import(schema("T"), false);
    loader.feed(rows(&[r#"{"id":"a"}"#]));
    loader.close();
    loader.pump(&mut history, &mut || true);
    let (refusals, _) = loader.refusals();
    assert!(
        refusals[0].line == 1 && refusals[0].why.contains("failed after 3 attempts"),
        "{refusals:?}"
    );
}

#[test]
fn importing_into_a_table_with_other_keys_fails() {
    let mut history = history(ClusterConfig::default());
    let mut other = schema("T");
    other.partition_key = KeyAttribute::new("other", KeyKind::S);
    history.apply(Command::DefineTable(other)).unwrap();
    let mut loader = Loader::import(schema("T"), false);
    loader.feed(rows(&[r#"{"id":"a"}"#]));
    loader.pump(&mut history, &mut || true);
    assert!(loader.is_over());
    assert_eq!((loader.progress().0, loader.refusals().0[0].line), (0, 0));
}
