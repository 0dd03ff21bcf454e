//! The items that changed in a span of time, for incremental exports.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use ringscope_engine::base::Date;
use ringscope_engine::causality::Stamp;
use ringscope_engine::data::Item;
use ringscope_engine::protocol::Page;
use ringscope_engine::storage::{ItemKey, Version};
use ringscope_engine::stream::{Change, changes_between};

/// All changes of an item in a span, as one change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct NetChange {
    pub before: Option<Arc<Item>>,
    pub after: Option<Arc<Item>>,
    /// The time of the last change.
    pub at: Date,
}

/// Returns each item that changed in a span of a history, in the order of the ring. An item that was
/// both created and deleted in it is left out.
pub(super) fn net_changes(history: &Page, span: &Range<Date>) -> BTreeMap<ItemKey, NetChange> {
    let mut found: BTreeMap<ItemKey, NetChange> = BTreeMap::new();
    let swept: BTreeMap<Stamp, Date> = history.swept.iter().copied().collect();
    let version = |((key, item), stamp): (&(ItemKey, Arc<Item>), &Stamp)| {
        let version = match swept.get(stamp) {
            Some(date) => Version::of_sweep(*stamp, *date),
            None => Version::new(*stamp, Some(Arc::clone(item)).filter(|item| !item.is_empty())),
        };
        (key.clone(), version)
    };
    let versions: Vec<_> = history.items.iter().zip(&history.stamps).map(version).collect();
    for Change { key, before, after, position, .. } in changes_between(&versions, None) {
        let at = position.date;
        if span.contains(&at) {
            let before = found.remove(&key).map_or(before, |earlier| earlier.before);
            found.insert(key, NetChange { before, after, at });
        }
    }
    found.retain(|_, change| change.before.is_some() || change.after.is_some());
    found
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringscope_engine::base::{Incarnation, NodeId, UNIX_EPOCH_S};
    use ringscope_engine::causality::{Dot, HybridTime};
    use ringscope_engine::data::{Key, TableName};
    use ringscope_engine::expiry::just_above;

    fn stamp(us: u64) -> Stamp {
        let dot = Dot { node: NodeId(0), incarnation: Incarnation(1), counter: 2 };
        Stamp { time: HybridTime::of_clock(us), dot }
    }

    /// Returns a history. Each version has the name of an item, its stamp, and the second of
    /// virtual time at which it expires; `None`: a delete.
    fn history(versions: &[(&str, Stamp, Option<u64>)]) -> Page {
        let mut page = Page::default();
        for (name, stamp, gone) in versions {
            let key = Key::from_text(name).expect("short");
            let text = gone.map(|gone| format!("{{\"gone\":{}}}", UNIX_EPOCH_S + gone));
            let item = Item::parse(&text.unwrap_or("{}".to_owned())).expect("valid");
            let key = ItemKey::new(TableName::new("Tab").expect("letters"), key);
            page.items.push((key, Arc::new(item)));
            page.stamps.push(*stamp);
        }
        page
    }

    #[test]
    fn the_changes_of_a_span_come_to_one_for_each_item() {
        let versions = [
            ("a", stamp(5), Some(90)),
            ("a", stamp(7), Some(91)),
            ("a", stamp(8), Some(92)),
            ("a", stamp(12), None),
            ("b", stamp(6), Some(90)),
            ("b", stamp(9), None),
            ("c", stamp(3), Some(90)),
            ("c", stamp(10), None),
        ];
        let net = |from: u64, to: u64| {
            let span = Date(from)..Date(to);
            let found = net_changes(&history(&versions), &span).into_iter();
            let word = |(key, change): (ItemKey, NetChange)| {
                let images = [change.before.is_some(), change.after.is_some()].map(u8::from);
                format!("{}{}{}@{}", key.key(), images[0], images[1], change.at.0)
            };
            let mut found: Vec<String> = found.map(word).collect();
            found.sort();
            found
        };
        assert_eq!(net(6, 10), ["a11@8"], "b was created and deleted");
        assert_eq!(net(0, 8), ["a01@7", "b01@6", "c01@3"]);
        assert_eq!(net(9, 13), ["a10@12", "b10@9", "c10@10"]);
        assert_eq!(net(13, 20), [""; 0]);
    }

    #[test]
    fn an_item_counts_as_deleted_from_its_sweep_on_unless_its_ttl_was_extended() {
        let second = 1_000_000;
        let net = |versions: &[_]| {
            let span = Date(10)..Date(3 * second);
            let swept = vec![(just_above(stamp(5)), Date(2 * second))];
            let found = net_changes(&Page { swept, ..history(versions) }, &span).into_values();
            found.map(|change| (change.after.is_some(), change.at.0)).collect::<Vec<_>>()
        };
        let swept = [("a", stamp(5), Some(1)), ("a", just_above(stamp(5)), None)];
        assert_eq!(net(&swept), [(false, 2 * second)]);
        // The sweep did not know of the extension.
        assert_eq!(net(&[swept[0], swept[1], ("a", stamp(12), Some(8))]), [(true, 12)]);
    }
}
