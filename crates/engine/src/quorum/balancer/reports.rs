//! The load of all nodes, as far as one node knows it.

use serde::{Deserialize, Serialize};

use super::Picture;
use super::trial::Trial;
use crate::base::{Duration, NodeId, SortedMap, VirtualTime};
use crate::protocol::load::{Load, OfMean, Policy, RangeLoad, Report};
use crate::ring::Ring;

/// The newest report of every node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reports {
    nodes: SortedMap<NodeId, Report>,
}

impl Reports {
    /// Stores the report of `node`, unless a newer one is known.
    pub fn merge(&mut self, node: NodeId, report: Report) {
        if self.nodes.get(&node).is_none_or(|known| known.at <= report.at) {
            self.nodes.insert(node, report);
        }
    }

    /// Drops reports older than `span`: their nodes are down, unreachable, or removed.
    pub fn forget_older(&mut self, now: VirtualTime, span: Duration) {
        self.nodes.retain(|_, report| now.since(report.at) <= span);
    }

    /// The nodes with a report.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> {
        self.nodes.keys().copied()
    }

    /// Whether all reports could have been measured.
    pub fn is_sound(&self) -> bool {
        self.nodes.values().all(Report::is_sound)
    }

    /// Whether there is a report of `node` made after `time`.
    pub fn is_newer(&self, node: NodeId, time: VirtualTime) -> bool {
        self.nodes.get(&node).is_some_and(|report| report.at > time)
    }

    /// Returns the load of every token range, in the order of the ring's vnodes.
    ///
    /// All owners of a range carry the same load, since each request asks all of them. But an owner
    /// that was away, or has only just become one, has measured less. So the highest measurement
    /// counts.
    pub fn by_range(&self, ring: &Ring) -> Vec<RangeLoad> {
        let mut loads = vec![RangeLoad::default(); ring.vnodes().len()];
        for (to, load) in self.nodes.values().flat_map(|report| &report.ranges) {
            let range = ring.successor(*to);
            if ring.vnodes()[range].token == *to {
                loads[range].raise(load);
            }
        }
        loads
    }

    /// Returns the load that belongs to no token range, by node number.
    pub fn other_loads(&self, ring: &Ring) -> Vec<u64> {
        let of = |number| self.nodes.get(&NodeId(number)).map_or(0, |report| report.other);
        (0..ring.node_count() as u16).map(of).collect()
    }
}

/// Returns the load of every member, and its ratio to the member's fair share.
pub fn by_node(picture: &Picture) -> Vec<(NodeId, Load, OfMean)> {
    let &Picture { lists, loads, other_loads, weights, policy, .. } = picture;
    let trial = Trial::with_other_loads(lists, loads, other_loads, weights, policy);
    let load = |node: NodeId| {
        let ranges = loads.iter().enumerate();
        let owned = ranges.filter(move |(range, _)| lists.of_range(*range).contains(&node));
        let reads = other_loads.get(node.index()).copied().unwrap_or(0);
        owned.map(|(_, load)| load.total()).sum::<Load>() + Load { reads, ..Load::default() }
    };
    let against = |node| OfMean::of(trial.heat(node), trial.fair(node));
    trial.members().map(|node| (node, load(node), against(node))).collect()
}

impl RangeLoad {
    /// Takes the bytes and the rates of the other measurement where they are higher.
    fn raise(&mut self, other: &RangeLoad) {
        let higher =
            |policy| other.total().under_policy(policy) > self.total().under_policy(policy);
        let (bytes, rates) = (higher(Policy::Storage), higher(Policy::Throughput));
        for (own, others) in self.parts.iter_mut().zip(&other.parts) {
            if bytes {
                own.bytes = others.bytes;
            }
            if rates {
                (own.reads, own.writes) = (others.reads, others.writes);
            }
        }
        if rates {
            self.heaviest.clone_from(&other.heaviest);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::load::{Load, PARTS};
    use crate::ring::{Token, Zone};

    fn report(at: u64, token: Token, load: Load) -> Report {
        let range = RangeLoad { parts: [load; PARTS], heaviest: None };
        Report { at: VirtualTime(at), ranges: vec![(token, range)], other: 0 }
    }

    #[test]
    fn the_newest_report_of_each_node_and_the_highest_measurement_count() {
        let ring = Ring::with_random_tokens(vec![Zone(0); 3], 2);
        let token = ring.vnodes()[4].token;
        let mut reports = Reports::default();
        let many = Load { bytes: 9, reads: 100, writes: 100 };
        let few = Load { bytes: 80, reads: 3, writes: 1 };
        reports.merge(NodeId(0), report(20, token, few));
        reports.merge(NodeId(0), report(10, token, many));
        assert_eq!(reports.by_range(&ring)[4].total().under_policy(Policy::Throughput), 8 * 6);
        assert!(reports.is_newer(NodeId(0), VirtualTime(19)));
        assert!(!reports.is_newer(NodeId(0), VirtualTime(20)));
        // A new owner holds all items of the range, but has seen few requests.
        reports.merge(NodeId(1), report(15, token, many));
        let parts = reports.by_range(&ring)[4].parts;
        assert_eq!(parts, [Load { bytes: 80, reads: 100, writes: 100 }; PARTS]);
        // A report about a range that no longer exists is ignored.
        reports.merge(NodeId(2), report(15, Token(token.0 - 1), many));
        assert_eq!(
            reports.by_range(&ring).iter().filter(|it| **it != Default::default()).count(),
            1
        );
        reports.forget_older(VirtualTime(21), Duration(1));
        assert_eq!(reports.by_range(&ring)[4].total().reads, 8 * 3);
    }

    #[test]
    fn impossible_reports_are_detected() {
        let sound = report(1, Token(5), Load { bytes: 1 << 30, reads: 5, writes: 5 });
        assert!(sound.is_sound());
        let mut twice = sound.clone();
        twice.ranges.push(twice.ranges[0].clone());
        assert!(!twice.is_sound());
        let boast = Load { bytes: 0, reads: u64::MAX, writes: 0 };
        assert!(!report(1, Token(5), boast).is_sound());
    }
}
