//! The token at which each node stands, if nodes have several.
//!
//! The replicas of the item in focus stand at the tokens that make them replicas. Every other node takes
//! the one nearest to its place in an even circle, among those with room. A puzzle's search ends before the
//! replica that it asks for, so that node stands as any other does.
//!
//! In traffic with a balancer, nodes stand in an even circle, so that their queues stay in place while their
//! tokens move. Each is joined to its nearest token.

use super::scene::Scene;
use crate::drawing::geometry::{DETAILED_NODES, node_turn};
use crate::drawing::seats::Seats;
use ringscope_engine::ring::{Verdict, Vnode};

/// How far the box of a replica can be pushed from its token, in turns.
const FAN: f64 = 0.07;
/// The angle that a node would like to have free on both sides, as a share of that in an even circle.
const ROOM: f64 = 0.6;
/// Number of angles that a node without a token chooses from.
const ANGLES: usize = 24;

/// The angle of a node, in turns.
#[derive(Clone, Copy)]
pub(super) struct Stand {
    pub turn: f64,
    /// The angle of the token that it is joined to. None for a node that is joining, and has no token yet.
    pub token: Option<f64>,
}

/// Returns the stand of each seat.
pub(super) fn choose(scene: &Scene, seats: Seats) -> Vec<Stand> {
    let (mut choices, count) = (tokens(scene, seats), seats.count());
    if scene.queues.as_ref().is_some_and(|it| it.has_balancer) {
        let stand = |(seat, own): (usize, Vec<f64>)| {
            let turn = node_turn(seat, count);
            let token = own.into_iter().min_by(|a, b| apart(*a, turn).total_cmp(&apart(*b, turn)));
            Stand { turn, token }
        };
        return choices.into_iter().enumerate().map(stand).collect();
    }
    let mut taken = Vec::new();
    for step in scene.focus.iter().flat_map(|focus| &focus.walk) {
        if let (Verdict::Owner { .. }, Some(seat)) = (step.verdict, seats.seat(step.vnode.node)) {
            let turn = step.vnode.token.turn();
            choices[seat] = vec![turn];
            taken.extend([turn - FAN, turn + FAN]);
        }
    }
    // Nodes with few tokens choose first, and those without any last.
    let mut order: Vec<usize> = (0..count).collect();
    let key = |seat: &usize| (choices[*seat].len().wrapping_sub(1), *seat);
    order.sort_by_key(key);
    let anywhere: Vec<f64> = (0..ANGLES).map(|at| node_turn(at, ANGLES)).collect();
    let mut stands = vec![Stand { turn: 0.0, token: None }; count];
    for seat in order {
        let is_token = !choices[seat].is_empty();
        // The discs of a crowd are spaced out afterwards.
        let others = if count <= DETAILED_NODES { &taken[..] } else { &[] };
        let merit = |turn: f64| {
            let room = others.iter().map(|it| apart(*it, turn)).fold(ROOM / count as f64, f64::min);
            (room, -apart(turn, node_turn(seat, count)))
        };
        let turns = if is_token { &choices[seat] } else { &anywhere };
        let rated = turns.iter().map(|turn| (merit(*turn), *turn));
        let turn =
            rated.reduce(|best, it| if it > best { it } else { best }).map_or(0.0, |it| it.1);
        stands[seat] = Stand { turn, token: is_token.then_some(turn) };
        taken.push(turn);
    }
    stands
}

/// Returns the angles of the tokens that end an arc of each seat's node.
fn tokens(scene: &Scene, seats: Seats) -> Vec<Vec<f64>> {
    let mut all = vec![Vec::new(); seats.count()];
    for end in ends(scene.lists.ring().vnodes()) {
        if let Some(seat) = seats.seat(end.node) {
            all[seat].push(end.token.turn());
        }
    }
    all
}

/// Returns the vnodes after which the colour of the band changes, or all if it has only one colour, or
/// numbers.
pub(super) fn ends(vnodes: &[Vnode]) -> impl Iterator<Item = &Vnode> {
    let pairs = vnodes.iter().zip(vnodes.iter().cycle().skip(1));
    let is_plain = pairs.clone().all(|(it, next)| it.node == next.node)
        || vnodes[0].token.numbered().is_some();
    pairs.filter(move |(it, next)| is_plain || it.node != next.node).map(|(it, _)| it)
}

/// The smaller angle between two others.
fn apart(one: f64, other: f64) -> f64 {
    ((one - other + 2.5).fract() - 0.5).abs()
}
