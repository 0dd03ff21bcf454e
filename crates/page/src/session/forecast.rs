//! The forecast for a change of ownership, and the words for its beginning and its end.

use crate::item::stored_items;
use crate::text;
use crate::text::counts;
use ringscope_engine::base::{Result, tenths};
use ringscope_engine::ring::{Bound, Change, Forecast, OperatorRequest, PreferenceLists, Token};
use ringscope_engine::sim::{Command, World};

/// The forecast for a change.
#[derive(Clone, Debug, PartialEq)]
pub struct Plan {
    /// The share of the ring that moves. It is shown only while there are no items.
    pub moved: f64,
    /// The copies of items that go to another node, and all copies.
    pub copies: [usize; 2],
    /// Number of token ranges with a new owner.
    pub ranges: usize,
    pub steps: usize,
    pub bound: Bound,
}

impl Plan {
    /// Returns the forecast for a change after those that are queued, and the rings before and after it.
    pub(crate) fn in_world(world: &World, change: &Change) -> Result<(Self, [PreferenceLists; 2])> {
        let (ring, basis) = world.preference_lists().topology().final_ring();
        let forecast = Forecast::of(&ring, &basis, change)?;
        let rings = forecast.ends().map(Clone::clone);
        Ok((Self { copies: moved_copies(&positions(world), &rings), ..Self::of(&forecast) }, rings))
    }

    pub fn of(forecast: &Forecast) -> Self {
        let (moved, bound) = (forecast.moved, forecast.bound);
        let tokens = forecast.ends().map(|lists| lists.ring().vnodes());
        let mut tokens: Vec<Token> = tokens.into_iter().flatten().map(|it| it.token).collect();
        tokens.sort();
        tokens.dedup();
        let ranges = tokens.iter().filter(|token| forecast.moves_at(**token) > 0).count();
        Self { moved, copies: [0; 2], ranges, steps: forecast.lists.len() - 1, bound }
    }

    /// Compares the forecast with its bound.
    pub fn words(&self) -> String {
        let amount = self.amount();
        let words = match self.steps {
            0 => return text!("This would not move any data.").to_owned(),
            1 => text!("Would move {amount}", amount),
            steps => text!("Would move {amount} in {steps} steps", amount, steps),
        };
        self.with_bound(words, self.copies[1])
    }

    fn amount(&self) -> String {
        match self.copies {
            [_, 0] => text!("{share}% of the data", share = tenths(self.moved * 100.0)),
            copies => copies_words(copies),
        }
    }

    /// Ends a sentence with what a plan would have to move of `all` copies: at least, or for an even share.
    /// Random tokens can give a node less than that.
    fn with_bound(&self, words: String, all: usize) -> String {
        let share = match all {
            0 => tenths(self.bound.share() * 100.0) + "%",
            _ => counts::grouped((self.bound.share() * all as f64).round() as usize),
        };
        match self.bound {
            Bound::FairShare { .. } => {
                text!("{words}; an even share would be {share}.", words, share)
            }
            _ if all == 0 => text!("{words}; the minimum is {share}.", words, share),
            // The minimum is a share of the ring, which says little about a few items.
            _ => words + ".",
        }
    }
}

/// Returns the position of each item of the user's tables. Index entries and tombstones are no items.
pub(crate) fn positions(world: &World) -> Vec<Token> {
    let live = stored_items(world).filter(|(.., held)| held.live().next().is_some());
    let mut items: Vec<(Token, u64)> =
        live.map(|(_, key, _)| (key.position, key.sort_hash())).collect();
    items.sort();
    items.dedup();
    items.iter().map(|(position, _)| *position).collect()
}

/// The one figure of a change between two rings: the copies of items that go to another node, and all
/// copies.
pub(crate) fn moved_copies(items: &[Token], [old, new]: &[PreferenceLists; 2]) -> [usize; 2] {
    let moved = |at: &Token| new.at(*at).iter().filter(|node| !old.at(*at).contains(node)).count();
    [items.iter().map(moved).sum(), items.len() * new.n()]
}

fn copies_words(copies: [usize; 2]) -> String {
    let [moved, all] = copies.map(counts::grouped);
    text!("{moved} of {all} copies", moved, all)
}

/// Names a change.
pub fn title(change: &Change) -> String {
    match change {
        Change::Add { node, .. } | Change::Join { node, .. } => text!("Adding node {node}", node),
        Change::Shift { token, to } => text!("Moving the token at {token} to {to}", token, to),
        Change::Remove { node } => text!("Removing node {node}", node),
        Change::Replace { node, by, .. } => text!("Replacing node {node} with {by}", by, node),
        Change::Weigh { node, weight } => {
            text!("Changing the weight of node {node} to {weight}", node, weight)
        }
        Change::Vnodes { count } => text!("Changing vnodes per node to {count}", count),
        Change::Move { to, .. } => text!("Moving a token range to node {to}", to),
        Change::Split { to, .. } => text!("Moving part of a token range to node {to}", to),
    }
}

/// Describes a change that begins, with the data that it moves.
pub fn begin_words(change: &Change, plan: Option<&Plan>) -> String {
    let title = title(change);
    match plan {
        Some(plan) => {
            let (ranges, amount) = (counts::token_ranges(plan.ranges), plan.amount());
            text!("{title}: moving {ranges} ({amount}).", title, ranges, amount)
        }
        None => format!("{title}."),
    }
}

/// Describes a finished change. `moved` and `all` count copies of items.
pub fn done_words(change: &Change, moved: Option<u32>, all: usize, plan: Option<&Plan>) -> String {
    let change = title(change);
    let words = match moved.filter(|_| all > 0) {
        Some(moved) => {
            text!(
                "{change}: complete. Moved {amount}",
                change,
                amount = copies_words([moved as usize, all])
            )
        }
        None => text!("{change}: complete", change),
    };
    match plan {
        Some(plan) => plan.with_bound(words, all),
        None => words + ".",
    }
}

/// Returns the change that a command asks for, if any.
pub(crate) fn requested_change(command: &Command) -> Option<&Change> {
    match command {
        Command::ChangeTopology(OperatorRequest::Change(change)) => Some(change),
        _ => None,
    }
}
