//! Goes from one ring to another in steps, each of which changes every preference list by one
//! member at most.
//!
//! Why one: the new owner takes the place of the displaced one in every quorum (see `epoch`). If
//! two owners changed at once, a write could have the votes of just these two, and a later quorum
//! could consist of their replacements alone.
//!
//! Each step gives as many tokens as possible to their new nodes. Three facts bound the number of
//! steps:
//!
//! - All tokens of *one node* can be added or removed at once. This only changes when the search
//!   first passes the node: it enters the list and the last owner drops out, or the other way
//!   round. With zones: if the node becomes the first of its zone, the former first one either
//!   stays in the list or is the one that drops out.
//! - One node can take *all tokens of another* in the same zone at once: one name replaces the
//!   other in every list, and nothing else changes.
//! - One token that goes to a node of another zone may change two members: one that enters with its
//!   zone, and one that drops out with its zone. Then the token is removed from the ring for one
//!   step.
//!
//! The lists are those of `Ring::walk_to_owners`, but computed on a table of tokens in which a
//! single owner can be changed and the effect on the nearby lists checked.

use super::{Ring, Token, Vnode, Zone, find_owners};
use crate::base::NodeId;

/// The rings to go through, the last being `target`; empty if both are the same ring.
///
/// # Panics
/// If either ring has fewer than `n` members.
pub(super) fn steps(ring: &Ring, target: &Ring, n: usize) -> Vec<Ring> {
    assert!(ring.members().len() >= n && target.members().len() >= n, "every item has N owners");
    let mut table = Table::new(ring, target, n);
    let mut rings = Vec::new();
    while table.now != table.goal {
        table.step();
        rings.push(table.ring());
    }
    rings
}

/// All tokens of both rings, and their nodes. A token without a node is not on the ring.
struct Table<'a> {
    zones: &'a [Zone],
    n: usize,
    tokens: Vec<Token>,
    /// The nodes before the current step.
    base: Vec<Option<NodeId>>,
    /// The nodes after the current step, as far as it is computed.
    now: Vec<Option<NodeId>>,
    goal: Vec<Option<NodeId>>,
    /// The number of tokens of each zone now.
    of_zone: Vec<usize>,
    /// The number of distinct zones in every preference list before the step.
    base_zones: usize,
}

/// A preference list, and the number of tokens that the search passed to complete it.
struct Found {
    owners: Vec<NodeId>,
    passed: usize,
}

impl<'a> Table<'a> {
    fn new(ring: &Ring, target: &'a Ring, n: usize) -> Self {
        let both = ring.vnodes().iter().chain(target.vnodes());
        let mut tokens: Vec<Token> = both.map(|vnode| vnode.token).collect();
        tokens.sort();
        tokens.dedup();
        let owner = |of: &Ring, token: Token| {
            let vnode = of.vnodes()[of.successor(token)];
            (vnode.token == token).then_some(vnode.node)
        };
        let owners = |of: &Ring| tokens.iter().map(|token| owner(of, *token)).collect::<Vec<_>>();
        let (base, goal) = (owners(ring), owners(target));
        let zones = target.zones().iter().map(|zone| usize::from(zone.0) + 1).max();
        let mut of_zone = vec![0; zones.unwrap_or(0)];
        for node in base.iter().flatten() {
            of_zone[usize::from(target.zone(*node).0)] += 1;
        }
        let now = base.clone();
        Self { zones: target.zones(), n, tokens, base, now, goal, of_zone, base_zones: 0 }
    }

    /// Gives a token to another node, or removes it from the ring.
    fn give(&mut self, at: usize, to: Option<NodeId>) {
        let zone = |node: NodeId| usize::from(self.zones[node.index()].0);
        if let Some(node) = self.now[at] {
            self.of_zone[zone(node)] -= 1;
        }
        if let Some(node) = to {
            self.of_zone[zone(node)] += 1;
        }
        self.now[at] = to;
    }

    /// The number of distinct zones in every preference list now.
    fn first_zones(&self) -> usize {
        self.n.min(self.of_zone.iter().filter(|tokens| **tokens > 0).count())
    }

    /// Gives as many tokens as possible to their new nodes.
    fn step(&mut self) {
        self.base.clone_from(&self.now);
        self.base_zones = self.first_zones();
        let pending = self.pending();
        // First tries all tokens at once.
        pending.iter().for_each(|at| self.give(*at, self.goal[*at]));
        if self.fits_everywhere() {
            return;
        }
        pending.iter().for_each(|at| self.give(*at, self.base[*at]));
        // Otherwise one token after another, each only if the lists still change by one member at
        // most.
        let mut has_moved = false;
        for at in &pending {
            // If the number of zones changes, it changes lists anywhere on the ring.
            self.give(*at, self.goal[*at]);
            let fits = match self.first_zones() == self.base_zones {
                true => self.fits_before(*at),
                false => self.fits_everywhere(),
            };
            has_moved |= fits;
            if !fits {
                self.give(*at, self.base[*at]);
            }
        }
        if !has_moved {
            // No token can go directly: removes the first one from the ring for one step.
            self.give(pending[0], None);
            assert!(self.fits_everywhere(), "a token that nobody has changes one member at most");
        }
    }

    /// The tokens that have not reached their new node yet, grouped by node.
    fn pending(&self) -> Vec<usize> {
        let is_pending = |at: &usize| self.now[*at] != self.goal[*at];
        let mut pending: Vec<usize> = (0..self.tokens.len()).filter(is_pending).collect();
        let node = |at: usize| self.goal[at].or(self.base[at]);
        pending.sort_by_key(|it| (node(*it), *it));
        pending
    }

    /// The preference lists of the range that ends at token number `at`, before the step and now.
    fn lists(&self, at: usize) -> [Found; 2] {
        [(&self.base, self.base_zones), (&self.now, self.first_zones())].map(|(of, in_zones)| {
            let clockwise = of[at..].iter().chain(&of[..at]).copied();
            let mut owners = Vec::with_capacity(self.n);
            let passed = find_owners(clockwise, self.zones, (in_zones, self.n), &mut owners);
            Found { owners, passed }
        })
    }

    fn fits_everywhere(&self) -> bool {
        (0..self.tokens.len()).all(|at| differ_by_one(&self.lists(at)))
    }

    /// Whether the lists that token number `at` can affect change by one member at most. These are
    /// the lists whose search passes it. A search that begins further back ends no later, so the
    /// first one that does not come this far is the last to look at.
    fn fits_before(&self, at: usize) -> bool {
        let count = self.tokens.len();
        for back in 0..count {
            let lists = self.lists((at + count - back) % count);
            if lists.iter().all(|found| found.passed <= back) {
                return true;
            }
            if !differ_by_one(&lists) {
                return false;
            }
        }
        true
    }

    fn ring(&self) -> Ring {
        let vnode = |(token, node): (&Token, &Option<NodeId>)| {
            Some(Vnode { token: *token, node: (*node)? })
        };
        let vnodes = self.tokens.iter().zip(&self.now).filter_map(vnode).collect();
        Ring::new(vnodes, self.zones.to_vec())
    }
}

fn differ_by_one([old, new]: &[Found; 2]) -> bool {
    let stays = |node: &&NodeId| old.owners.contains(node);
    old.owners.len() == new.owners.len()
        && new.owners.iter().filter(stays).count() + 1 >= new.owners.len()
}
