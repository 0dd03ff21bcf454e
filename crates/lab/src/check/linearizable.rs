//! Checks whether the history of one register is linearizable: whether its operations have an order
//! that follows real time and explains the result of each (Herlihy and Wing 1990).
//!
//! `ringscope-linearizability` has the search. This module says what each operation does to a
//! register whose versions are known.
//!
//! ```text
//!   put 1  ├────┤
//!   put 2     ├──────…        no response: it may take effect at any later time, or never
//!   get 2          ├──┤
//!   get 1              ├──┤   not linearizable: 2 had replaced 1 before this began
//! ```
//!
//! Only the order put 1 · get 1 · put 2 · get 2 explains both reads, but get 2 ended before get 1
//! began.

use std::collections::BTreeMap;

use crate::serial::States;
use ringscope_linearizability::{
    self as linearizability, Budget, Kind, Model, Verdict, find_order,
};

/// Maximum number of steps in a search. Few need many: those with dozens of overlapping writes.
const MAX_STEPS: u64 = 5_000_000;

/// A version by the number of the request that wrote it.
pub(super) type Writer = u64;

/// Stands for every version that no operation has found.
const UNSEEN: Writer = Writer::MAX - 1;

/// The item in the register, if there is one: the write that put it (none if only updates made it),
/// and how often one was added to it since.
pub(super) type Content = Option<(Option<Writer>, u32)>;

/// One operation on the register.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Operation {
    pub began: u64,
    /// None if the result is unknown. The operation may then take effect even later.
    pub ended: Option<u64>,
    pub what: What,
    /// The content that the response returned, if it did.
    pub content: Option<Content>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum What {
    /// It read this, and wrote nothing.
    Saw(Seen),
    /// It wrote its version, on the condition that it found `found`.
    Wrote { version: Writer, makes: Makes, found: Seen },
}

/// The effect of a write on the register.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Makes {
    Item,
    Nothing,
    /// Adds one to the counter in the item, or creates an item with the counter.
    OneMore,
}

/// The state that an operation found, or that its condition demands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Seen {
    /// No item: never written, or deleted by any request.
    Absent,
    /// This version, which may be a tombstone.
    Version(Writer),
    /// Any state.
    Anything,
}

/// The state of the register: the version written last, and its content.
type RegisterState = Option<(Writer, Content)>;

impl Seen {
    fn fits(self, state: RegisterState) -> bool {
        match self {
            Seen::Absent => content(state).is_none(),
            Seen::Version(writer) => state.is_some_and(|(version, _)| version == writer),
            Seen::Anything => true,
        }
    }
}

fn content(state: RegisterState) -> Content {
    state.and_then(|(_, content)| content)
}

impl Operation {
    /// Whether the operation is possible in this state.
    fn fits(&self, state: RegisterState) -> bool {
        let (What::Saw(found) | What::Wrote { found, .. }) = self.what;
        found.fits(state) && self.content.is_none_or(|expected| expected == content(state))
    }

    /// Whether it is possible only without an item, or with one that updates have made from none.
    fn needs_absence(&self) -> bool {
        let (What::Saw(found) | What::Wrote { found, .. }) = self.what;
        found == Seen::Absent || matches!(self.content, Some(None | Some((None, _))))
    }
}

impl Makes {
    fn of(self, version: Writer, before: Content) -> Content {
        match (self, before) {
            (Makes::Item, _) => Some((Some(version), 0)),
            (Makes::Nothing, _) => None,
            (Makes::OneMore, None) => Some((None, 1)),
            (Makes::OneMore, Some((put, count))) => Some((put, count + 1)),
        }
    }
}

/// Returns whether a history is linearizable; none if the search took too long.
pub(super) fn is_linearizable(mut history: Vec<Operation>) -> Option<bool> {
    narrow(&mut history);
    let mut counts = BTreeMap::new();
    for (put, count) in history.iter().filter_map(|operation| operation.content?) {
        counts.insert(put, counts.get(&put).map_or(count, |other| count.max(*other)));
    }
    let mut register = Register { history: &history, counts, states: States::default() };
    let start = register.states.number(None);
    let operations = history.iter().map(|operation| {
        let kind = match operation.what {
            // The search takes shortcuts for writes whose effect it knows.
            What::Wrote { version, makes, found: Seen::Anything } if makes != Makes::OneMore => {
                Kind::Write(register.states.number(Some((version, makes.of(version, None)))))
            }
            what => Kind::Other { writes: matches!(what, What::Wrote { .. }) },
        };
        linearizability::Operation { began: operation.began, ended: operation.ended, kind }
    });
    let operations: Vec<_> = operations.collect();
    match find_order(&operations, start, &mut register, &mut Budget::steps(MAX_STEPS)) {
        Verdict::Order(_) => Some(true),
        Verdict::NoOrder => Some(false),
        Verdict::Undecided => None,
    }
}

struct Register<'a> {
    history: &'a [Operation],
    /// The highest counter that was found on top of each put.
    counts: BTreeMap<Option<Writer>, u32>,
    states: States<RegisterState>,
}

impl Model for Register<'_> {
    fn apply(
        &mut self,
        operation: usize,
        is_known: bool,
        state: linearizability::State,
    ) -> Option<linearizability::State> {
        let (operation, before) = (&self.history[operation], self.states.get(state));
        if !operation.fits(before) {
            return None;
        }
        let What::Wrote { version, makes, .. } = operation.what else { return Some(state) };
        let after = makes.of(version, content(before));
        let is_found = |(put, count)| self.counts.get(&put).is_some_and(|most| count <= *most);
        // Such an update explains nothing: it only makes a counter that no operation has found.
        let is_idle = !is_known && version == UNSEEN && after.is_some_and(|after| !is_found(after));
        (!is_idle).then(|| self.states.number(Some((version, after))))
    }

    fn are_alike(&self, one: usize, other: usize) -> bool {
        self.history[one].what == self.history[other].what
    }
}

/// Makes the search short. Writes whose version no operation found all make the same one, so that
/// their order does not matter.
///
/// A write with an unknown result whose version was found took effect before that response. Such a
/// put that was not found can count as never done, and so can a delete that nothing later depends on.
fn narrow(history: &mut Vec<Operation>) {
    let found_by = first_finds(history);
    let unseen = |operation: &Operation| match operation.what {
        What::Wrote { version, makes, .. } if operation.ended.is_none() => {
            (!found_by.contains_key(&version)).then_some(makes)
        }
        _ => None,
    };
    let others = history.iter().filter(|it| unseen(it) != Some(Makes::Nothing));
    let needed_until =
        others.filter(|it| it.needs_absence()).map(|it| it.ended.unwrap_or(u64::MAX)).max();
    history.retain(|operation| match unseen(operation) {
        Some(Makes::Item) => false,
        Some(Makes::Nothing) => needed_until >= Some(operation.began),
        _ => true,
    });
    // Some versions were found only by the conditions of those writes.
    let found_by = first_finds(history);
    for operation in history {
        let What::Wrote { version, .. } = &mut operation.what else { continue };
        match (found_by.get(version), operation.ended) {
            (Some(_), Some(_)) => {}
            (Some(first), None) => operation.ended = Some(*first).filter(|it| *it < u64::MAX),
            (None, _) => *version = UNSEEN,
        }
    }
}

/// Returns each version that an operation found or demanded, with the first end of such an operation.
fn first_finds(history: &[Operation]) -> BTreeMap<Writer, u64> {
    let mut found_by = BTreeMap::new();
    for operation in history {
        let (What::Saw(found) | What::Wrote { found, .. }) = operation.what;
        let version = if let Seen::Version(writer) = found { Some(writer) } else { None };
        let put = operation.content.and_then(|content| content?.0);
        for writer in version.into_iter().chain(put) {
            let first = found_by.entry(writer).or_insert(u64::MAX);
            *first = operation.ended.unwrap_or(u64::MAX).min(*first);
        }
    }
    found_by
}

#[cfg(test)]
mod tests {
    use super::*;

    fn wrote(
        version: Writer,
        makes: Makes,
        found: Seen,
        began: u64,
        ended: Option<u64>,
    ) -> Operation {
        Operation { began, ended, what: What::Wrote { version, makes, found }, content: None }
    }

    /// An update whose response says that one had been added this often before.
    fn counted(version: Writer, before: u32, began: u64, ended: u64) -> Operation {
        let content = Some((before > 0).then_some((None, before)));
        let operation = wrote(version, Makes::OneMore, Seen::Anything, began, Some(ended));
        Operation { content, ..operation }
    }

    fn put(version: Writer, found: Seen, began: u64, ended: Option<u64>) -> Operation {
        wrote(version, Makes::Item, found, began, ended)
    }

    fn delete(version: Writer, found: Seen, began: u64, ended: Option<u64>) -> Operation {
        wrote(version, Makes::Nothing, found, began, ended)
    }

    fn saw(seen: Seen, began: u64, ended: u64) -> Operation {
        Operation { began, ended: Some(ended), what: What::Saw(seen), content: None }
    }

    use Seen::{Absent, Version};

    #[test]
    fn sequential_operations_are_linearizable() {
        let history = vec![
            saw(Absent, 0, 1),
            put(1, Absent, 2, Some(3)),
            saw(Version(1), 4, 5),
            put(2, Version(1), 6, Some(7)),
            delete(3, Version(2), 8, Some(9)),
            saw(Absent, 10, 11),
            put(4, Absent, 12, Some(13)),
        ];
        assert_eq!(is_linearizable(history), Some(true));
    }

    #[test]
    fn overlapping_operations_may_take_effect_in_any_order() {
        let history = vec![
            put(1, Absent, 0, Some(10)),
            saw(Absent, 1, 9),
            saw(Version(1), 2, 8),
            put(2, Version(1), 3, Some(7)),
        ];
        assert_eq!(is_linearizable(history), Some(true));
    }

    #[test]
    fn two_writes_that_replace_the_same_state_are_not_linearizable() {
        let history = vec![put(1, Absent, 0, Some(5)), put(2, Absent, 1, Some(6))];
        assert_eq!(is_linearizable(history), Some(false));
    }

    #[test]
    fn a_read_that_goes_back_is_not_linearizable() {
        let history = vec![
            put(1, Absent, 0, Some(1)),
            put(2, Version(1), 2, None),
            saw(Version(2), 3, 4),
            saw(Version(1), 5, 6),
        ];
        assert_eq!(is_linearizable(history), Some(false));
    }

    #[test]
    fn an_unknown_write_may_take_effect_late_or_never() {
        let late = vec![
            put(1, Absent, 0, Some(1)),
            put(2, Version(1), 2, None),
            saw(Version(1), 3, 4),
            saw(Version(2), 5, 6),
        ];
        assert_eq!(is_linearizable(late), Some(true));
        let never = vec![put(1, Absent, 0, None), saw(Absent, 1, 2), put(3, Absent, 3, Some(4))];
        assert_eq!(is_linearizable(never), Some(true));
        // Only the delete with the unknown result explains the second put.
        let needed = vec![
            put(1, Absent, 0, Some(1)),
            delete(2, Version(1), 2, None),
            put(3, Absent, 4, Some(5)),
        ];
        assert_eq!(is_linearizable(needed), Some(true));
    }

    #[test]
    fn updates_are_neither_lost_nor_doubled() {
        let counts = |befores: [u32; 3]| {
            let updates = befores.into_iter().zip([1, 2, 3]);
            let updates = updates.map(|(before, version)| counted(version, before, 0, 9));
            is_linearizable(updates.collect())
        };
        assert_eq!(counts([1, 0, 2]), Some(true));
        assert_eq!(counts([0, 1, 1]), Some(false), "one was lost");
        assert_eq!(counts([0, 1, 3]), Some(false), "one was done twice");
        let unknown = wrote(4, Makes::OneMore, Seen::Anything, 0, None);
        let once = vec![counted(1, 0, 0, 1), unknown, counted(2, 2, 4, 5)];
        assert_eq!(is_linearizable(once), Some(true));
        let twice = vec![counted(1, 0, 0, 1), unknown, counted(2, 3, 4, 5)];
        assert_eq!(is_linearizable(twice), Some(false));
    }

    /// Seed 21435 of the campaign with backups had such a history.
    #[test]
    fn many_unknown_updates_are_decided_although_unknown_deletes_name_their_versions() {
        let ending_with = |count: u32| {
            let mut history = vec![put(1, Absent, 0, Some(1))];
            for at in 2..60 {
                history.push(wrote(at, Makes::OneMore, Seen::Anything, at, None));
                history.push(delete(100 + at, Version(at), at, None));
            }
            let content = Some(Some((Some(1), count)));
            history.push(Operation { content, ..saw(Seen::Anything, 90, 91) });
            is_linearizable(history)
        };
        assert_eq!([30, 58, 59].map(ending_with), [Some(true), Some(true), Some(false)]);
    }

    #[test]
    fn a_write_takes_effect_at_most_once() {
        let history = vec![
            put(1, Absent, 0, Some(20)),
            saw(Version(1), 1, 2),
            delete(2, Version(1), 3, Some(4)),
            saw(Absent, 5, 6),
            saw(Version(1), 7, 8),
        ];
        assert_eq!(is_linearizable(history), Some(false));
    }
}
