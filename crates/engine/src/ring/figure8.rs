//! Figure 8 of the Dynamo paper (section 6.2): how evenly three placements share the load, if every
//! node stores the same amount of placement metadata.
//!
//! | strategy | owners of a key | metadata |
//! |---|---|---|
//! | 1 | the next N nodes of random tokens, T per node | each token (16 bytes) and its node |
//! | 2 | likewise, but found once for each of Q equal ranges | the tokens, and an owner per range |
//! | 3 | the next N nodes of Q equal ranges, Q / S per node | an owner per range |
//!
//! Ranges of equal size need no stored ends: these follow from Q.
//!
//! Equal metadata is the paper's "one fair way to compare" the three; T and Q follow from it. A
//! node number takes two bytes. Q is a power of two; in strategy 2 there are at least four ranges
//! per token. Load is defined as in `facts`: the share of the ring of which a node is one of the N
//! owners. Efficiency is the mean load over the greatest. In strategies 1 and 2 each draw has new
//! tokens. In strategy 3 the ring has a history: some random nodes leave and others join, by the
//! rules of `plan`.
//!
//! Caveats: the paper measured requests of its own services, so compare the shape of the curves,
//! not the figures. A hot key is equally hot in all three.

use super::equal::RangeAssignment;
use super::placement::equal_ring;
use super::{Basis, Placement, PreferenceLists, Ring, Shares, Token, Vnode, Zone};
use crate::base::{NodeId, RandomStream};

/// The number of nodes (S) and of owners of each key (N).
pub const S: usize = 30;
pub const N: usize = 3;
/// The number of draws that each efficiency is the mean of.
pub const DRAWS: u64 = 8;

/// Bytes of metadata per node number, and per token with its node.
const OF_NODE: usize = 2;
const OF_TOKEN: usize = 16 + OF_NODE;
/// The metadata of strategy 1 with one token per node.
const LEAST_METADATA: usize = S * OF_TOKEN;
const DOUBLINGS: u32 = 8;

/// The three strategies with the same amount of metadata.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Figure8 {
    /// Bytes of metadata that each node stores.
    pub metadata: usize,
    /// Tokens per node, and efficiency.
    pub strategy1: (usize, f64),
    /// Tokens per node, ranges, and efficiency; `None` if the metadata has no room for both.
    pub strategy2: Option<(usize, usize, f64)>,
    /// Ranges, and efficiency.
    pub strategy3: (usize, f64),
}

/// The table, from little metadata to much: each row has twice as much as the one before.
pub fn figure8(seed: u64) -> Vec<Figure8> {
    (0..DOUBLINGS).map(|doubling| row(seed, LEAST_METADATA << doubling)).collect()
}

fn row(seed: u64, metadata: usize) -> Figure8 {
    let tokens = metadata / LEAST_METADATA;
    let ranges = 1 << (metadata / OF_NODE).ilog2();
    let ranges2 = |tokens: usize| (4 * S * tokens).next_power_of_two();
    let fits2 = |tokens: &usize| tokens * LEAST_METADATA + ranges2(*tokens) * OF_NODE <= metadata;
    let tokens2 = (1..=tokens).rev().find(fits2);
    Figure8 {
        metadata,
        strategy1: (tokens, mean(seed, |stream| random_tokens(stream, tokens).shares().clone())),
        strategy2: tokens2.map(|tokens| {
            let ranges = ranges2(tokens);
            (tokens, ranges, mean(seed, |stream| ranges_of_tokens(stream, tokens, ranges)))
        }),
        strategy3: (ranges, mean(seed, |stream| equal_ranges(stream, ranges))),
    }
}

/// The mean efficiency of all draws.
fn mean(seed: u64, draw: impl Fn(&mut RandomStream) -> Shares) -> f64 {
    let efficiency = |number| {
        draw(&mut RandomStream::new(seed.wrapping_mul(DRAWS) + number, "placements"))
            .efficiency(&[])
    };
    (0..DRAWS).map(efficiency).sum::<f64>() / DRAWS as f64
}

/// Strategy 1.
fn random_tokens(stream: &mut RandomStream, tokens: usize) -> PreferenceLists {
    let mut token = || Token(u128::from(stream.next_u64()) << 64 | u128::from(stream.next_u64()));
    let vnode = |at: usize| Vnode { token: token(), node: NodeId((at % S) as u16) };
    let vnodes = (0..S * tokens).map(vnode).collect();
    PreferenceLists::new(Ring::new(vnodes, vec![Zone::default(); S]), N)
}

/// Strategy 2: all keys of a range belong to the owners of its end.
fn ranges_of_tokens(stream: &mut RandomStream, tokens: usize, ranges: usize) -> Shares {
    let lists = random_tokens(stream, tokens);
    let mut shares = Shares { first: vec![0.0; S], any: vec![0.0; S] };
    for vnode in equal_ring(&[NodeId(0)], ranges, vec![Zone::default()]).vnodes() {
        let owners = lists.at(vnode.token);
        owners.iter().for_each(|owner| shares.any[owner.index()] += 1.0 / ranges as f64);
    }
    shares
}

/// Strategy 3: from a cluster of equal ranges, five nodes leave one after another, and after each
/// of them a new node joins.
fn equal_ranges(stream: &mut RandomStream, ranges: usize) -> Shares {
    const COME_AND_GO: usize = 5;
    let zones = vec![Zone::default(); S + COME_AND_GO];
    let basis = Basis::new(N as u8, Placement::EqualRanges, 1, zones.clone());
    let first: Vec<NodeId> = (0..S as u16).map(NodeId).collect();
    let mut deal = RangeAssignment::new(&equal_ring(&first, ranges, zones), &basis);
    for (gone, joins) in (S..S + COME_AND_GO).enumerate() {
        let mut members = (0..(S + gone) as u16).map(NodeId).filter(|node| deal.has(*node) > 0);
        let leaves = members.nth(stream.below(S as u64) as usize).expect("S are members");
        drop(members);
        deal.bring_to(leaves, 0);
        let joins = NodeId(joins as u16);
        deal.bring_to(joins, deal.fair_count(joins));
    }
    PreferenceLists::new(deal.into_ring(), N).shares().clone()
}
