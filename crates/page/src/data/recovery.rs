//! Compares a table at an earlier time with its current contents: what a restore would bring back,
//! remove or change.
//!
//! ```text
//!   earliest          ▁▂ ▁▅▁        ▁  now      changes over time
//!      ├───────────────┃────────────────┤       the selected time
//!   JFK   {"gates":130}   →  gone               a restore brings this item back
//! ```
//!
//! Must not depend on: DOM elements, browser events.

use std::sync::Arc;

use crate::text;
use ringscope_engine::base::Date;
use ringscope_engine::data::Item;
use ringscope_engine::sim::{ItemHistory, TableHistory};

/// The difference of an item between the selected time and now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// It existed then, and has been deleted since.
    Deleted,
    /// It did not exist yet.
    Created,
    Changed,
}

impl Fate {
    pub const ALL: [Self; 3] = [Self::Deleted, Self::Created, Self::Changed];

    /// The name on the page.
    pub fn words(self) -> &'static str {
        match self {
            Self::Deleted => text!("deleted since"),
            Self::Created => text!("created since"),
            Self::Changed => text!("changed since"),
        }
    }

    fn of(history: &ItemHistory, at: Date) -> Option<Self> {
        match (history.at(at), history.now()) {
            (Some(was), Some(is)) => (was != is).then_some(Self::Changed),
            (Some(_), None) => Some(Self::Deleted),
            (None, Some(_)) => Some(Self::Created),
            (None, None) => None,
        }
    }
}

/// An item that has changed since the selected time.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub key: String,
    pub fate: Fate,
    /// The item then. If it was changed, only the attributes that differ.
    pub was: Option<String>,
    /// The item now, likewise.
    pub is: Option<String>,
}

/// A table at the selected time.
#[derive(Clone, Debug, PartialEq)]
pub struct Preview {
    pub items: usize,
    pub items_now: usize,
    /// Number of items with each difference, in the order of [`Fate::ALL`].
    pub counts: [usize; 3],
    /// The first changed items.
    pub rows: Vec<Row>,
}

impl Preview {
    /// Returns the table at a time, with at most `most` rows.
    pub fn of(past: &TableHistory, at: Date, most: usize) -> Self {
        let mut counts = [0; 3];
        let mut rows = Vec::new();
        for history in &past.lives {
            let Some(fate) = Fate::of(history, at) else { continue };
            counts[fate as usize] += 1;
            if rows.len() < most {
                let [was, is] = contents(history.at(at), history.now());
                rows.push(Row { key: history.key.to_string(), fate, was, is });
            }
        }
        let items_now =
            past.steady + past.lives.iter().filter(|history| history.now().is_some()).count();
        Self { items: past.items_at(at), items_now, counts, rows }
    }

    /// Whether the table has the same contents now.
    pub fn is_same(&self) -> bool {
        self.counts == [0; 3]
    }
}

/// An item then and now, as JSON. If it exists at both times, only the attributes that differ, or
/// else those that it lacks.
fn contents(was: Option<&Arc<Item>>, is: Option<&Arc<Item>>) -> [Option<String>; 2] {
    let differing_attributes = |item: &Item, other: Option<&Arc<Item>>| {
        let differing =
            item.iter().filter(|(name, value)| other.and_then(|it| it.get(name)) != Some(value));
        let differing: Item = differing.map(|(name, value)| (name, value.clone())).collect();
        match other.filter(|_| differing.is_empty()) {
            // `{}` would read as an empty item.
            Some(other) => {
                let added = other.iter().map(|(name, _)| name).filter(|it| item.get(it).is_none());
                text!("without {attributes}", attributes = Vec::from_iter(added).join(", "))
            }
            None => differing.to_json(),
        }
    };
    [was.map(|item| differing_attributes(item, is)), is.map(|item| differing_attributes(item, was))]
}

/// Counts the changes in each of `parts` equal parts of a time window.
pub fn density(changes: &[Date], window: (Date, Date), parts: usize) -> Vec<u32> {
    let (earliest, latest) = window;
    let span = latest.since(earliest).0.max(1);
    let mut counts = vec![0; parts];
    for at in changes.iter().filter(|at| (earliest..=latest).contains(at)) {
        let part = at.since(earliest).0 as f64 / span as f64 * parts as f64;
        counts[(part as usize).min(parts - 1)] += 1;
    }
    counts
}

/// Returns the last time before the latest change up to `at`, or none if there was no change.
pub fn before_change(changes: &[Date], at: Date) -> Option<Date> {
    let count = changes.partition_point(|change| *change <= at);
    Some(Date(changes[count.checked_sub(1)?].0 - 1))
}

/// Returns the time of the first change after `at`.
pub fn next_change(changes: &[Date], at: Date) -> Option<Date> {
    changes.get(changes.partition_point(|change| *change <= at)).copied()
}

/// Returns an unused name for the restored table.
pub fn free_name(table: &str, is_taken: impl Fn(&str) -> bool) -> String {
    let mut names = (2..).map(|number| format!("{table}{number}"));
    names.find(|name| !is_taken(name)).expect("not every number is taken")
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringscope_scenario::Session;

    const STORY: &str = r#"
cluster nodes=5 n=3 r=2 w=2 seed=11
table Music id
put Music early '{"n": 0}'
run 1s
pitr Music on
run 1s
put Music a '{"n": 1, "title": "Help"}'
put Music b '{"n": 1}'
run 100ms
put Music a '{"n": 2, "title": "Help"}'
expire Music gone
put Music c '{"gone": 1767225605}'
run 1s
delete Music b
put Music b '{"n": 3}'
delete Music b
run 10s
---
"#;

    fn recorded() -> (Session, TableHistory) {
        let mut session = Session::default();
        session.run_script(STORY).expect("the story is sound");
        let world = session.world().expect("it has a cluster");
        let schema = world.tables().find(|schema| schema.name.as_str() == "Music");
        let past = world.past_of(schema.expect("it was declared")).expect("it keeps its past");
        (session, past)
    }

    #[test]
    fn the_past_matches_a_scan_at_every_time() {
        let (mut session, past) = recorded();
        assert_eq!((past.steady, past.earliest), (1, Date(past.earliest.0)));
        let changes = past.changes();
        assert!(changes.len() >= 7, "{changes:?}");
        let around = changes.iter().flat_map(|at| [at.0 - 1, at.0, at.0 + 1]);
        for at in around.chain([past.earliest.0, 5_999_999]).map(Date) {
            let answer = session.run_script(&format!("scan Music at={}us\n---\n", at.0)).unwrap();
            let mut scanned: Vec<&str> =
                answer.lines().filter(|line| line.starts_with('{')).collect();
            scanned.sort();
            let lives = past.lives.iter().filter_map(|history| history.at(at));
            let mut recorded_items: Vec<String> = lives.map(|item| item.to_json()).collect();
            recorded_items.push(r#"{"id":"early","n":0}"#.to_owned());
            recorded_items.sort();
            assert_eq!(recorded_items, scanned, "as of {at}");
            assert_eq!(past.items_at(at), scanned.len());
        }
    }

    #[test]
    fn an_item_that_only_lacks_attributes_is_not_shown_as_empty() {
        let [fewer, more] = [r#"{"id":"a"}"#, r#"{"id":"a","gate":1,"to":"Oslo"}"#]
            .map(|it| Arc::new(Item::from_json(it).unwrap()));
        let shown = contents(Some(&fewer), Some(&more)).map(Option::unwrap);
        assert_eq!(shown, ["without gate, to", r#"{"gate":1,"to":"Oslo"}"#]);
    }

    #[test]
    fn a_preview_shows_what_a_restore_would_change() {
        let (_, past) = recorded();
        let changes = past.changes();
        let start = Preview::of(&past, past.earliest, 9);
        assert_eq!((start.items, start.items_now, start.counts), (1, 2, [0, 1, 0]));
        let with_b = Preview::of(&past, changes[1], 9);
        assert_eq!((with_b.items, with_b.counts), (3, [1, 0, 1]));
        let row = with_b.rows.iter().find(|row| row.fate == Fate::Changed).expect("a has changed");
        assert_eq!(
            (&*row.key, row.was.as_deref(), row.is.as_deref()),
            ("a", Some(r#"{"n":1}"#), Some(r#"{"n":2}"#))
        );
        assert!(Preview::of(&past, *changes.last().unwrap(), 9).is_same());
    }

    #[test]
    fn changes_can_be_visited_in_order() {
        let (_, past) = recorded();
        let changes = past.changes();
        let (mut at, mut back) = (Date(u64::MAX), Vec::new());
        while let Some(before) = before_change(&changes, at) {
            back.push(before);
            at = before;
        }
        assert_eq!(back.len(), changes.len());
        assert_eq!(next_change(&changes, at), Some(changes[0]));
        let window = (past.earliest, Date(13_000_000));
        assert_eq!(density(&changes, window, 40).iter().sum::<u32>() as usize, changes.len());
        assert_eq!(free_name("Music", |name| name == "Music2"), "Music3");
    }
}
