//! Snapshots: one that the JavaScript API returned, and those that a browser stores for the page.

use std::collections::BTreeMap;

use ringscope::base::Result;
use ringscope::scenario::{Session, parse};
use ringscope::sim::World;
use ringscope_course::lessons::StoredProgress;
use ringscope_page::history::snapshots::{SnapshotStore, TextStore};
use ringscope_page::storage::TextStorage;

use super::{kept, read};

/// The `localStorage` of a browser in which the page was open.
pub struct Browser(BTreeMap<String, String>);

impl Browser {
    pub fn open(name: &str) -> Self {
        Self(serde_json::from_str(&read(name)).expect("texts by their keys"))
    }
}

impl TextStorage for Browser {
    fn keys(&self) -> Vec<String> {
        self.0.keys().cloned().collect()
    }

    fn read(&self, key: &str) -> Option<String> {
        self.0.get(key).cloned()
    }

    fn units(&self, key: &str) -> usize {
        self.read(key).map_or(0, |text| text.encode_utf16().count())
    }

    fn write(&mut self, key: &str, text: &str) -> Result<()> {
        self.0.insert(key.to_owned(), text.to_owned());
        Ok(())
    }

    fn remove(&mut self, key: &str) {
        self.0.remove(key);
    }
}

/// Returns the output of lines in a cluster that is restored from a snapshot.
fn shown(snapshot: &[u8], lines: &[&str]) -> String {
    let opened = World::open(snapshot).expect("a snapshot");
    let mut session = Session::default();
    session.begin(opened.world);
    let execute = |line: &&str| {
        let (line, client) = parse(line).expect("a line");
        session.execute(&line, client).expect("a cluster that works")
    };
    lines.iter().map(execute).collect()
}

#[test]
fn a_snapshot_of_the_javascript_api_has_every_item() {
    let snapshot = std::fs::read(kept("api.snapshot")).expect("it is there");
    let scan = r#"call Scan '{"TableName":"Music","ConsistentRead":true}'"#;
    let query = "query Music 'year = 2001' index=by-year";
    let shown = shown(&snapshot, &["restart B", "run 10s", scan, query, "get Carts c", "backups"]);
    for song in ["A1", "B1", "C1"] {
        assert!(shown.contains(song), "{song}: {shown}");
    }
    assert!(shown.contains(r#""cover":{"B":"AAH/"}"#), "{shown}");
    assert!(shown.contains("milk") && shown.contains("bread"), "both siblings: {shown}");
    assert!(shown.contains("before"), "the backup: {shown}");
}

#[test]
fn what_the_page_keeps_in_a_browser_is_found_again() {
    let store = TextStore::new(Browser::open("storage.json"));
    let listed = store.list();
    assert!(listed.strangers.is_empty(), "{:?}", listed.strangers);
    let names: Vec<_> =
        listed.entries.iter().map(|it| (it.name.as_str(), it.by_schedule)).collect();
    assert_eq!(names.len(), 2);
    assert!(names.contains(&("before the lecture", false)) && names.contains(&("every 10s", true)));
    let snapshot = std::fs::read(kept("api.snapshot")).expect("it is there");
    for entry in &listed.entries {
        assert_eq!(store.get(&entry.id).expect("its bytes"), snapshot, "{}", entry.name);
        assert_eq!(entry.about.quorum, [3, 2, 2]);
    }
    let lesson = StoredProgress::read(&Browser::open("storage.json"), "05-stale-read");
    assert_eq!((lesson.goals, lesson.answers), (vec![true], vec![Some(1), None]));
}
