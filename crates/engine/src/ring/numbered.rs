//! Changes of a numbered ring. A node that joins or grows halves the longest ranges, and one that shrinks
//! gives up its last tokens.

use super::{Basis, Change, Placement, Positions, Ring, Vnode, plan};
use crate::base::NodeId;

/// The ring after a change; `after` is the basis after it.
pub(super) fn target(ring: &Ring, after: &Basis, change: &Change, positions: Positions) -> Ring {
    match *change {
        _ if after.placement == Placement::EqualRanges => plan::target(ring, after, change),
        Change::Add { node, .. } | Change::Weigh { node, .. } => resized(ring, after, &[node]),
        Change::Vnodes { count } if count > 1 => resized(ring, after, ring.members()),
        _ => {
            let mut vnodes = plan::target(ring, after, change).vnodes().to_vec();
            positions.settle(&mut vnodes);
            Ring::new(vnodes, after.zones.clone())
        }
    }
}

/// Gives these nodes as many tokens as their weights say.
fn resized(ring: &Ring, after: &Basis, nodes: &[NodeId]) -> Ring {
    let wanted = |node: NodeId| after.weights[node.index()].vnodes(after.vnodes);
    let (mut vnodes, mut counts) = (ring.vnodes().to_vec(), vec![0; after.zones.len()]);
    vnodes.retain(|Vnode { node, .. }| {
        counts[node.index()] += 1;
        !nodes.contains(node) || counts[node.index()] <= wanted(*node)
    });
    let grow = |ring, node: &NodeId| {
        halved(ring, *node, wanted(*node).saturating_sub(counts[node.index()]))
    };
    nodes.iter().fold(Ring::new(vnodes, after.zones.clone()), grow)
}

/// Gives a node so many more tokens, in the middles of the longest ranges.
///
/// # Panics
/// If the ring has no numbers, or too few free positions.
pub(super) fn halved(mut ring: Ring, node: NodeId, mut count: usize) -> Ring {
    let positions = ring.positions().expect("a numbered ring");
    while count > 0 {
        let length = |at: usize| {
            let (from, to) = ring.range(at);
            let (from, to, all) = (positions.of(from), positions.of(to), positions.count());
            ((to + all - from - 1) % all + 1, from)
        };
        let mut ranges = Vec::from_iter((0..ring.vnodes().len()).map(length));
        ranges.sort_by(|one, other| other.0.cmp(&one.0).then(one.1.cmp(&other.1)));
        // The halves of the longest range come before any range that is shorter than they are.
        let longest = ranges[0].0;
        assert!(longest > 1, "the ring has a free position");
        let taken = ranges.iter().take_while(|it| 2 * it.0 > longest && it.0 > 1).take(count);
        let middles = taken.map(|(length, from)| positions.wrapping_token(from + length / 2));
        let mut vnodes = Vec::from_iter(middles.map(|token| Vnode { token, node }));
        count -= vnodes.len();
        vnodes.extend(ring.vnodes());
        ring = Ring::new(vnodes, ring.zones().to_vec());
    }
    ring
}
