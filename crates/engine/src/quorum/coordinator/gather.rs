//! Merges the responses of several replicas for a part of a table.

use std::cmp::Ordering;

use crate::base::NodeId;
use crate::protocol::{PageResponse, ReplicaItem, in_order};
use crate::storage::{Held, ItemKey, retain_history};

/// The merged state of one item.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MergedItem {
    pub key: ItemKey,
    pub held: Held,
    /// The replicas that have all of it.
    pub replicas: Vec<NodeId>,
    pub in_rounds: bool,
    /// The number of replicas whose last vote was for the newest version.
    pub votes: u8,
}

/// Merges responses by key, in the order of the page. The result ends where the shortest response
/// ends, and that key is returned, too. Up to there all responses are complete: a replica that did
/// not report an item does not have it.
pub fn gather(
    parts: &[(NodeId, PageResponse)],
    reverse: bool,
) -> (Vec<MergedItem>, Option<ItemKey>) {
    gathered(parts, reverse, &|_, _| Ordering::Equal)
}

/// Like [`gather`], but returns the history of each item, oldest version first, and not only the
/// newest one.
pub fn gather_versions(parts: &[(NodeId, PageResponse)]) -> (Vec<MergedItem>, Option<ItemKey>) {
    let (mut found, end) = gather_all(parts);
    retain_history(&mut found, |found| (&found.key, found.held.newest()));
    (found, end)
}

/// The same with the versions that are not part of their item's history.
pub(crate) fn gather_all(parts: &[(NodeId, PageResponse)]) -> (Vec<MergedItem>, Option<ItemKey>) {
    gathered(parts, false, &|one, other| one.held.stamp().cmp(&other.held.stamp()))
}

/// Merges entries of the same item if `apart` calls them equal. Otherwise it gives their order.
fn gathered(
    parts: &[(NodeId, PageResponse)],
    reverse: bool,
    apart: &dyn Fn(&ReplicaItem, &ReplicaItem) -> Ordering,
) -> (Vec<MergedItem>, Option<ItemKey>) {
    let order = |one: &ItemKey, other: &ItemKey| in_order(one, other, reverse);
    let ends = parts.iter().filter_map(|(_, part)| part.last.as_ref());
    let end = ends.min_by(|one, other| order(one, other)).cloned();
    let is_told = |replica_item: &&ReplicaItem| {
        end.as_ref().is_none_or(|end| order(&replica_item.key, end).is_le())
    };
    let of_part = |at: usize| parts[at].1.entries.iter().take_while(is_told);
    let all =
        (0..parts.len()).flat_map(|at| of_part(at).map(move |replica_item| (replica_item, at)));
    let mut all: Vec<(&ReplicaItem, usize)> = all.collect();
    if parts.len() > 1 {
        all.sort_by(|(one, a), (other, b)| {
            order(&one.key, &other.key).then_with(|| apart(one, other)).then(a.cmp(b))
        });
    }
    let same = all.chunk_by(|(one, _), (next, _)| one.key == next.key && apart(one, next).is_eq());
    (same.map(|same| merge(same, parts)).collect(), end)
}

fn merge(same: &[(&ReplicaItem, usize)], parts: &[(NodeId, PageResponse)]) -> MergedItem {
    let (first, _) = same[0];
    let mut held = first.held.clone();
    same[1..].iter().for_each(|(replica_item, _)| held.join(&replica_item.held));
    let newest = Some(held.stamp());
    let having = same
        .iter()
        .filter(|(replica_item, _)| replica_item.held == held)
        .map(|(_, at)| parts[*at].0);
    MergedItem {
        key: first.key.clone(),
        replicas: having.collect(),
        in_rounds: same.iter().any(|(replica_item, _)| replica_item.in_rounds),
        votes: same.iter().filter(|(replica_item, _)| replica_item.voted == newest).count() as u8,
        held,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::causality::Stamp;
    use crate::data::{Key, TableName};
    use crate::storage::Version;

    fn key(sort: &str) -> ItemKey {
        let key = Key::new("p".into(), Some(sort.into())).unwrap();
        ItemKey::new(TableName::new("T").unwrap(), key)
    }

    fn part(entries: &[(&str, u64)], last: Option<&str>) -> PageResponse {
        let replica_item = |(sort, clock_us): &(&str, u64)| {
            let held = Version::new(Stamp::at(*clock_us), None).into();
            ReplicaItem { key: key(sort), held, in_rounds: false, voted: None }
        };
        PageResponse { entries: entries.iter().map(replica_item).collect(), last: last.map(key) }
    }

    fn names(found: &[MergedItem]) -> Vec<(String, u64, usize)> {
        let name = |it: &MergedItem| {
            let time = it.held.stamp().time.clock_us();
            (it.key.key().sort().unwrap().to_string(), time, it.replicas.len())
        };
        found.iter().map(name).collect()
    }

    #[test]
    fn the_newest_version_wins_up_to_the_end_of_the_shortest_response() {
        let parts = [
            (NodeId(0), part(&[("a", 1), ("b", 5), ("c", 1)], Some("c"))),
            (NodeId(1), part(&[("b", 2), ("c", 1), ("d", 1)], None)),
        ];
        let (found, end) = gather(&parts, false);
        assert_eq!(end, Some(key("c")));
        assert_eq!(names(&found), [("a".into(), 1, 1), ("b".into(), 5, 1), ("c".into(), 1, 2)]);
        let parts = [
            (NodeId(0), part(&[("d", 1), ("b", 1)], Some("b"))),
            (NodeId(1), part(&[("d", 2), ("c", 1)], Some("c"))),
        ];
        let (found, end) = gather(&parts, true);
        assert_eq!(end, Some(key("c")));
        assert_eq!(names(&found), [("d".into(), 2, 1), ("c".into(), 1, 1)]);
    }

    #[test]
    fn each_version_is_returned_once() {
        let parts = [
            (NodeId(0), part(&[("a", 1), ("a", 3), ("b", 1)], None)),
            (NodeId(1), part(&[("a", 2), ("a", 3)], None)),
        ];
        let (found, end) = gather_versions(&parts);
        let a = |at, having| ("a".to_owned(), at, having);
        assert_eq!(
            (names(&found), end),
            (vec![a(1, 1), a(2, 1), a(3, 2), ("b".into(), 1, 1)], None)
        );
    }
}
