//! A request that has ended: its account, and the events behind that.

use std::sync::Arc;

use super::phrase::Content;
use crate::account::{Account, Arrow, Instant};
use ringscope_engine::base::{Duration, EventSeq, NodeId, RequestId};
use ringscope_engine::protocol::{Action, Address, Answer, ClientRequest, MessageKind, Note};
use ringscope_engine::sim::{Event, EventKind};

pub(super) struct Course<'a> {
    pub request: RequestId,
    pub sent: &'a Arc<ClientRequest>,
    pub answer: &'a Answer,
    pub began: Instant,
    pub ended: Instant,
    /// Also those after its end.
    pub events: Vec<&'a Event>,
    /// With the votes at its end, and with all messages.
    pub account: Account,
}

impl<'a> Course<'a> {
    /// `None` unless the events have the beginning and the end of their request.
    pub fn of(events: impl Iterator<Item = &'a Event>, has_log: bool) -> Option<Self> {
        let events: Vec<&Event> =
            events.skip_while(|it| !matches!(it.kind, EventKind::Asked { .. })).collect();
        let first = *events.first()?;
        let EventKind::Asked { request, client_request: sent } = &first.kind else { return None };
        let (ended, answer) = events.iter().find_map(|event| match &event.kind {
            EventKind::Answered { answer, .. } => Some((Instant::of(event), answer)),
            _ => None,
        })?;
        let mut account = account_until(&events, ended)?;
        (account.arrows, account.has_log) = (account_until(&events, Instant::END)?.arrows, has_log);
        Some(Self {
            request: *request,
            sent,
            answer,
            began: Instant::of(first),
            ended,
            events,
            account,
        })
    }

    /// Returns the account with the votes from which it has taken its version. In a round of consensus,
    /// these are the promises.
    pub fn reading(&self) -> Account {
        let is_over = |note: &Note| match note {
            Note::Proposes { .. } | Note::FoundChosen { .. } => self.account.page().is_none(),
            Note::Reached { .. } => self.account.round.is_none() && self.account.page().is_none(),
            _ => false,
        };
        let end = self.notes().rfind(|(at, _, note)| *at <= self.ended && is_over(note));
        let mut reading = end.and_then(|(at, ..)| {
            let before = Instant { event: EventSeq(at.event.0 - 1), ..at };
            account_until(&self.events, before)
        });
        if let Some(reading) = &mut reading {
            (reading.arrows, reading.has_log) = (self.account.arrows.clone(), self.account.has_log);
        }
        reading.unwrap_or_else(|| self.account.clone())
    }

    pub fn span(&self) -> [Instant; 2] {
        [self.began, self.ended]
    }

    pub fn took(&self) -> Duration {
        self.ended.at.since(self.began.at)
    }

    pub fn client(&self) -> Address {
        Address::Client(self.sent.client)
    }

    pub fn is_write(&self) -> bool {
        self.sent.action.is_write()
    }

    pub fn is_consistent(&self) -> bool {
        match &self.sent.action {
            Action::Page(page) => page.is_consistent(),
            action => *action == Action::GetConsistent,
        }
    }

    pub fn arrows(&self) -> impl DoubleEndedIterator<Item = &Arrow> + Clone {
        self.account.arrows.iter()
    }

    pub fn notes(&self) -> impl DoubleEndedIterator<Item = (Instant, NodeId, &'a Note)> {
        notes(&self.events)
    }

    /// When its coordinator took it on.
    pub fn coordinated(&self) -> Instant {
        let first = self.notes().find(|(_, node, _)| Some(*node) == self.account.coordinator);
        first.map_or(self.began, |(at, ..)| at)
    }

    /// Returns when a replica read its copy.
    pub fn read_at(&self, replica: NodeId) -> Instant {
        use MessageKind::{Page, Promise, ReadResult};
        let is_result = |it: &&Arrow| {
            it.from == replica.into()
                && matches!(it.kind, ReadResult | Page | Promise)
                && it.sent < self.ended
        };
        let own = self.notes().find(|(_, node, note)| match note {
            Note::Voted { replica: it, .. } | Note::ToldPart { replica: it, .. } => {
                [*node, *it] == [replica; 2]
            }
            note => *node == replica && matches!(note, Note::ReadsPart { .. }),
        });
        let sent = self.arrows().find(is_result).map(|it| it.sent);
        sent.or(own.map(|(at, ..)| at)).unwrap_or(self.ended)
    }
}

fn account_until(events: &[&Event], end: Instant) -> Option<Account> {
    let mut account = Account::begin(events.first()?)?;
    events.iter().take_while(|it| Instant::of(it) <= end).for_each(|it| account.add_event(it));
    Some(account)
}

/// Returns the versions that a response has found.
pub(super) fn found(answer: &Answer) -> Content {
    let items: Vec<_> = match answer {
        Answer::Read { item, .. }
        | Answer::ConditionFailed { item, .. }
        | Answer::Changed { before: item, .. } => item.iter().collect(),
        Answer::Siblings { items, .. } => items.iter().map(|(_, item)| item).collect(),
        Answer::Page(page) => page.items.iter().map(|(_, item)| item).collect(),
        _ => Vec::new(),
    };
    items.into_iter().map(|item| Some(Arc::clone(item))).collect()
}

pub(super) fn notes<'a>(
    events: &[&'a Event],
) -> impl DoubleEndedIterator<Item = (Instant, NodeId, &'a Note)> {
    events.iter().filter_map(|event| match &event.kind {
        EventKind::Noted { node, note } => Some((Instant::of(event), *node, note)),
        _ => None,
    })
}
