//! Budgets for the copies of a value, which is searched for as text on the disks.
//!
//! A doubt goes to the program: a value inside a longer word counts towards a lower limit, but not
//! against an upper one.

use std::collections::BTreeSet;

use super::{Breach, Causality, Check};
use crate::history::Operation;
use crate::level::Verb;
use crate::program::Remark;
use ringscope_engine::base::NodeId;

impl<'a> Check<'a> {
    fn puts(self) -> impl Iterator<Item = (usize, &'a Operation, &'a str)> {
        self.operations()
            .filter_map(move |(at, it)| Some((at, it, &*self.level.values[it.request.value?])))
    }

    /// Counts each disk that has ever had a value, because a handoff hides copies.
    pub(super) fn too_many(self, most: usize, only_without_faults: bool) -> Option<Breach> {
        let end = self.history.first_move.filter(|_| only_without_faults).unwrap_or(u64::MAX);
        self.puts().find_map(|(put, _, value)| {
            let has =
                |text: &str| text.split(|it: char| !it.is_alphanumeric()).any(|it| it == value);
            let writes = self.history.remarks.iter().filter(|(time, _, remark, _)| {
                *time < end
                    && matches!(remark, Remark::Wrote(key, Some(json)) if has(key) || has(json))
            });
            let nodes = distinct(writes.map(|it| it.1));
            (nodes.len() > most).then_some(Breach::TooManyCopies { put, nodes })
        })
    }

    /// Counts the disks with a value from its acknowledgement on, until a write begins that may replace it.
    pub(super) fn too_few(self, least: usize, causality: &Causality) -> Option<Breach> {
        self.puts().filter(|it| it.1.has_succeeded()).find_map(|(put, operation, value)| {
            let end = self.replaced_at(put, operation, causality);
            let has = |key: &str, json: &str| key.contains(value) || json.contains(value);
            let mut places: BTreeSet<(NodeId, &str)> = BTreeSet::new();
            let mut remarks = self.history.remarks.iter().take_while(|it| it.0 < end).peekable();
            while let Some((time, node, remark, _)) = remarks.next() {
                match remark {
                    Remark::Started(disk) => {
                        places.retain(|(other, _)| other != node);
                        let keys = disk.iter().filter(|(key, json)| has(key, json));
                        places.extend(keys.map(|(key, _)| (*node, key.as_str())));
                    }
                    Remark::Wrote(key, Some(json)) if has(key, json) => {
                        _ = places.insert((*node, key))
                    }
                    Remark::Wrote(key, _) => _ = places.remove(&(*node, key)),
                    _ => {}
                }
                // The writes of one step are one record, so it may delete a value before it stores it anew.
                let next = remarks.peek().map(|it| (it.0, it.1));
                if next != Some((time + 1, *node)) && operation.ended < next.map_or(end, |it| it.0)
                {
                    let nodes = distinct(places.iter().map(|it| it.0));
                    if nodes.len() < least {
                        return Some(Breach::TooFewCopies {
                            put,
                            nodes,
                            event: operation.ended.max(*time),
                        });
                    }
                }
            }
            None
        })
    }

    fn replaced_at(self, at: usize, put: &Operation, causality: &Causality) -> u64 {
        let mut writes = self.operations().filter(|(other, it)| {
            *other != at && it.request.verb != Verb::Get && it.request.key == put.request.key
        });
        let successor = writes.find(|(other, it)| match self.level.has_siblings() {
            true => causality.seen_by(*other).has(at),
            false => !it.precedes(put.began),
        });
        successor.map_or(u64::MAX, |(_, it)| it.began)
    }
}

fn distinct(nodes: impl Iterator<Item = NodeId>) -> Vec<NodeId> {
    nodes.collect::<BTreeSet<_>>().into_iter().collect()
}
