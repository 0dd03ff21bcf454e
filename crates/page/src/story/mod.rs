//! The story of one request: its [`Account`], in the reader's words.

mod status;
mod transactions;
mod verdict;
mod words;

use std::ops::{Deref, DerefMut};

pub use ringscope_scenario::account::{
    Arrow, Fallback, Fate, QuorumState, Repair, ReplicaVote, RoundPhase,
};
pub use status::sentence;
pub use status::{Status, Tone, tone_class};
pub(crate) use verdict::VerdictValues;

use crate::text;
use crate::text::protocol::message_name;
use crate::text::requests::decoded_page;
use ringscope_engine::protocol::{Action, PageRequest};
use ringscope_engine::sim::Event;
use ringscope_scenario::account::{Account, Quorum};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Story(Account);

impl Deref for Story {
    type Target = Account;

    fn deref(&self) -> &Account {
        &self.0
    }
}

impl DerefMut for Story {
    fn deref_mut(&mut self) -> &mut Account {
        &mut self.0
    }
}

impl Story {
    /// Begins a story with the event that begins a request; `None` for any other event.
    pub fn begin(event: &Event) -> Option<Self> {
        Account::begin(event).map(Self)
    }

    /// Returns the request as lists show it: without the token that continues a query.
    pub fn title(&self) -> String {
        match &self.client_request.action {
            Action::Page(page) if page.after.is_some() => {
                let first = PageRequest { after: None, ..decoded_page(page) };
                text!("{query}, next page", query = first)
            }
            Action::Page(page) => decoded_page(page).to_string(),
            _ => self.client_request.to_string(),
        }
    }

    /// The quorum that the request uses, as `W = 2`. None if it is neither R nor W.
    pub fn quorum_words(&self) -> Option<String> {
        let is_plain = matches!(self.quorum(), Quorum::Read | Quorum::Write | Quorum::Timestamps);
        (is_plain && self.needed > 0)
            .then(|| format!("{}\u{a0}=\u{a0}{}", self.quorum_name(), self.needed))
    }

    fn is_search(&self) -> bool {
        self.page().is_some_and(|page| page.search().is_some())
    }
}

/// Returns the short label of a message: `hint`, or its kind.
pub fn arrow_name(arrow: &Arrow) -> String {
    match arrow.hint {
        Some(_) => text!("hint").to_owned(),
        None => message_name(arrow.kind).to_owned(),
    }
}

/// Names the node that votes, and the owner that it replaces: `D`, or `D for B`.
pub fn voter_name(&ReplicaVote { owner, replica, .. }: &ReplicaVote) -> String {
    match owner == replica {
        true => text::name(replica),
        false => text!("{replica} for {owner}", replica, owner),
    }
}

#[cfg(test)]
mod tests;
