//! The operations on one key, as operations on the states of a register or of a text.
//!
//! Only values that an operation returned or compared matter. All others count as one state. Of a
//! text to which clients append, the beginnings of these values are states too:
//!
//! ```text
//!   returned: "ab", "abc"      "" ─append a→ "a" ─append b→ "ab" ─append c→ "abc"
//!                               └─append b→ (never returned)
//! ```

use std::collections::BTreeMap;

use crate::call::{Action, Call};
use crate::{Kind, Model, Operation, State};

/// The operations on one key.
pub struct Object<'a> {
    pub operations: Vec<Operation>,
    pub start: State,
    pub model: Values<'a>,
}

/// The values of a register or text, and the operations that depend on more than one state.
pub struct Values<'a> {
    states: States<'a>,
    others: BTreeMap<usize, Dependent<'a>>,
}

enum Dependent<'a> {
    /// A compare-and-set that did not find this state.
    Mismatch(State),
    Append(&'a str),
}

impl<'a> Object<'a> {
    /// Returns the operations on one key, given by their indices in a history.
    pub fn of(calls: &'a [Call], own: &[usize]) -> Self {
        let own = || own.iter().map(|at| &calls[*at]);
        let is_text = own().any(|call| matches!(call.action, Action::Append(_)));
        let seen = own().filter_map(|call| match &call.action {
            Action::Read(value) => Some(value),
            Action::CompareAndSet { from, .. } | Action::Mismatch { from, .. } => Some(from),
            _ => None,
        });
        let mut states = States::of(seen.filter_map(|value| value.as_deref()).collect(), is_text);
        let mut others = BTreeMap::new();
        let mut operations = Vec::new();
        for (at, call) in own().enumerate() {
            let mut state = |value: &'a Option<String>| states.find(value.as_deref());
            let kind = match &call.action {
                Action::Read(value) => Kind::Read(state(value)),
                Action::Write(value) => match state(value) {
                    // It may never have taken effect, and nothing shows that it did.
                    UNSEEN if call.ended.is_none() => Kind::Read(UNSEEN),
                    state => Kind::Write(state),
                },
                Action::CompareAndSet { from, to } => {
                    Kind::Swap { from: state(from), to: state(to) }
                }
                Action::Mismatch { from, .. } => {
                    others.insert(at, Dependent::Mismatch(state(from)));
                    Kind::Other { writes: false }
                }
                Action::Append(suffix) => {
                    others.insert(at, Dependent::Append(suffix));
                    Kind::Other { writes: true }
                }
            };
            operations.push(Operation { began: call.began, ended: call.ended, kind });
        }
        let start = states.find(None);
        Self { operations, start, model: Values { states, others } }
    }
}

impl Model for Values<'_> {
    fn apply(&mut self, operation: usize, is_known: bool, state: State) -> Option<State> {
        match self.others[&operation] {
            Dependent::Mismatch(from) => (state != from).then_some(state),
            Dependent::Append(suffix) => {
                let after = self.states.append(state, suffix);
                (is_known || after != UNSEEN).then_some(after)
            }
        }
    }

    fn leads(&self, from: State, to: State) -> bool {
        let [from, to] = [from, to].map(|state| self.states.all[state.0 as usize]);
        from.length <= to.length && (from.first..from.end).contains(&to.first)
    }
}

/// A value that no operation returned, and that is not the beginning of one.
const UNSEEN: State = State(0);
/// No value.
const ABSENT: State = State(1);

/// The values that matter.
struct States<'a> {
    /// Sorted, each once.
    seen: Vec<&'a str>,
    all: Vec<Beginning>,
    numbers: BTreeMap<(usize, usize), State>,
    is_text: bool,
}

/// A value as the beginning of those that were seen: of which, and its length.
#[derive(Clone, Copy)]
struct Beginning {
    first: usize,
    end: usize,
    length: usize,
}

impl<'a> States<'a> {
    fn of(mut seen: Vec<&'a str>, is_text: bool) -> Self {
        seen.sort();
        seen.dedup();
        let nothing = Beginning { first: 0, end: 0, length: usize::MAX };
        Self { seen, all: vec![nothing; 2], numbers: BTreeMap::new(), is_text }
    }

    /// Returns the state with this value. A text without a value is empty.
    fn find(&mut self, value: Option<&str>) -> State {
        match value {
            None if !self.is_text => ABSENT,
            None | Some("") if self.is_text => {
                let (first, end, length) = (0, self.seen.len(), 0);
                self.number(Beginning { first, end, length })
            }
            value if self.is_text => {
                let start = self.find(None);
                self.append(start, value.unwrap_or_default())
            }
            value => match self.seen.binary_search(&value.unwrap_or_default()) {
                Ok(at) => State(at as u32 + 2),
                Err(_) => UNSEEN,
            },
        }
    }

    /// Returns the state with another text at the end.
    fn append(&mut self, state: State, suffix: &str) -> State {
        let Beginning { first, end, length } = self.all[state.0 as usize];
        if state == UNSEEN {
            return UNSEEN;
        }
        let (with, suffix) = (&self.seen[first..end], suffix.as_bytes());
        let below = with.partition_point(|text| &text.as_bytes()[length..] < suffix);
        let goes_on = |text: &&str| text.as_bytes()[length..].starts_with(suffix);
        let count = with[below..].partition_point(goes_on);
        let first = first + below;
        self.number(Beginning { first, end: first + count, length: length + suffix.len() })
    }

    fn number(&mut self, beginning: Beginning) -> State {
        if beginning.first == beginning.end {
            return UNSEEN;
        }
        let next = State(self.all.len() as u32);
        let number = *self.numbers.entry((beginning.first, beginning.length)).or_insert(next);
        if number == next {
            self.all.push(beginning);
        }
        number
    }
}
