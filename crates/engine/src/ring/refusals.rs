//! Checks whether a change is possible, and gives the reason if not.

use super::plan::{Basis, Change, MOST_NODES, MOST_TOKENS, MOST_VNODES};
use super::{Placement, Ring, Token, Weight};
use crate::base::{Error, NodeId, Result};

/// Refuses a change that is impossible for this ring. `after` is the basis after the change.
pub(super) fn check(ring: &Ring, after: &Basis, change: &Change) -> Result<()> {
    let is_equal = after.placement == Placement::EqualRanges;
    match *change {
        Change::Add { node, weight, .. } => {
            check_newcomer(ring, node)?;
            check_weight(weight)?;
            let (ranges, members) = (ring.vnodes().len(), ring.members().len());
            if is_equal && ranges <= members {
                return Err(Error::refused(format!(
                    "there are only {ranges} token ranges for {members} nodes, and with \
                     placement=equal their number is fixed: none is left for {node}"
                )));
            }
        }
        Change::Join { node, weight, ref tokens, .. } => {
            check_newcomer(ring, node)?;
            check_weight(weight)?;
            tokens.iter().try_for_each(|token| check_free(ring, *token))?;
            let mut sorted = tokens.clone();
            sorted.sort();
            if let Some(pair) = sorted.windows(2).find(|it| it[0] == it[1]) {
                return Err(Error::invalid(format!("position {} is given twice", pair[0])));
            }
        }
        Change::Shift { token, to } => {
            vnode_at(ring, token)?;
            check_free(ring, to)?;
        }
        Change::Remove { node } => {
            check_member(ring, node)?;
            check_rest(ring, after, node)?;
        }
        Change::Replace { node, by, .. } => {
            check_member(ring, node)?;
            check_newcomer(ring, by)?;
        }
        Change::Weigh { node, weight } => {
            check_member(ring, node)?;
            check_weight(weight)?;
        }
        Change::Vnodes { count } => {
            if !(1..=MOST_VNODES).contains(&count) {
                return Err(Error::invalid(format!(
                    "a node can have 1 to {MOST_VNODES} vnodes, not {count}"
                )));
            }
            if is_equal {
                return Err(Error::refused(
                    "with placement=equal, the number of token ranges cannot change",
                ));
            }
        }
        Change::Move { token, to } => {
            check_member(ring, to)?;
            check_move(ring, after, token, to)?;
        }
        Change::Split { token, at, to } => {
            check_member(ring, to)?;
            let (from, end) = ring.range(vnode_at(ring, token)?);
            // Both ends are equal only where one range is the whole ring.
            let is_within = from == end || from.distance_to(at) < from.distance_to(end);
            if !is_within || at == from || at == end {
                return Err(Error::invalid(format!(
                    "{at} is not within the token range from {from} to {end}"
                )));
            }
            check_free(ring, at)?;
        }
    }
    check_tokens(ring, after, change)
}

fn check_member(ring: &Ring, node: NodeId) -> Result<()> {
    if node.index() >= ring.node_count() {
        return Err(Error::not_found(format!("there is no node {node}")));
    }
    match ring.members().contains(&node) {
        true => Ok(()),
        false => Err(Error::refused(format!("{node} is not a member of the cluster"))),
    }
}

fn check_newcomer(ring: &Ring, node: NodeId) -> Result<()> {
    if ring.members().contains(&node) {
        return Err(Error::refused(format!("{node} is already a member")));
    }
    match node.0 < MOST_NODES {
        true => Ok(()),
        false => Err(Error::refused(format!(
            "a cluster can have at most {MOST_NODES} nodes, the last one is {}",
            NodeId(MOST_NODES - 1)
        ))),
    }
}

/// Refuses to remove a node if the others are too few for N replicas.
fn check_rest(ring: &Ring, after: &Basis, node: NodeId) -> Result<()> {
    let rest = ring.members().len() - 1;
    match (rest, after.n) {
        (0, _) => Err(Error::refused(format!("cannot remove {node}: it is the only node"))),
        (rest, n) if rest < n.into() => Err(Error::refused(format!(
            "N = {n} needs {n} nodes, but only {rest} would remain without {node}: add a node first"
        ))),
        _ => Ok(()),
    }
}

fn check_weight(weight: Weight) -> Result<()> {
    match (Weight::LEAST..=Weight::MOST).contains(&weight) {
        true => Ok(()),
        false => Err(Error::invalid(format!(
            "the weight of a node must be from {} to {}, not {weight}",
            Weight::LEAST,
            Weight::MOST
        ))),
    }
}

fn check_move(ring: &Ring, after: &Basis, token: Token, to: NodeId) -> Result<()> {
    let owner = ring.vnodes()[vnode_at(ring, token)?].node;
    if owner == to {
        return Err(Error::refused(format!(
            "{to} already owns the token range that ends at {token}"
        )));
    }
    match ring.vnodes().iter().filter(|vnode| vnode.node == owner).count() {
        1 => check_rest(ring, after, owner),
        _ => Ok(()),
    }
}

/// Refuses a place for a new token that is taken, or lies between two positions.
fn check_free(ring: &Ring, token: Token) -> Result<()> {
    if let Ok(at) = vnode_at(ring, token) {
        let node = ring.vnodes()[at].node;
        return Err(Error::refused(format!(
            "position {token} is taken by {node}: choose a free one"
        )));
    }
    match token.numbered().map(|it| it.1) == ring.positions() {
        true => Ok(()),
        false => Err(Error::invalid(format!("{token} is no position of this ring"))),
    }
}

/// The index of the vnode with this token.
fn vnode_at(ring: &Ring, token: Token) -> Result<usize> {
    let at = ring.successor(token);
    match ring.vnodes()[at].token == token {
        true => Ok(at),
        false => Err(Error::not_found(format!("no vnode has the token {token}"))),
    }
}

/// Refuses a ring with too many tokens.
fn check_tokens(ring: &Ring, after: &Basis, change: &Change) -> Result<()> {
    let all = ring.vnodes().len();
    let of = |node: &NodeId| after.weights[node.index()].vnodes(after.vnodes);
    let has = |node: NodeId| ring.vnodes().iter().filter(|vnode| vnode.node == node).count();
    let tokens = match change {
        Change::Split { .. } => all + 1,
        Change::Join { tokens, .. } => all + tokens.len(),
        Change::Vnodes { .. } => ring.members().iter().map(of).sum(),
        Change::Add { node, .. } | Change::Weigh { node, .. }
            if after.placement != Placement::EqualRanges =>
        {
            all - has(*node) + of(node)
        }
        _ => all,
    };
    ring.positions().map_or(Ok(()), |positions| positions.check_room(tokens))?;
    match tokens <= MOST_TOKENS {
        true => Ok(()),
        false => Err(Error::refused(format!(
            "a ring can have at most {MOST_TOKENS} tokens, not {tokens}"
        ))),
    }
}
