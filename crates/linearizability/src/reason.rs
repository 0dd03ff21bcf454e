//! Why operations contradict each other, if it can be said in a sentence.

use crate::conflict::Conflict;
use crate::operation::{Kind, Operation, State};

/// The pattern of a conflict. Operations are given by their indices.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// It found a state that no operation had made.
    Invented { operation: usize },
    /// It found a state before the operation that made it had begun.
    TooEarly { operation: usize, maker: usize },
    /// It found an old state after another operation had found or made a newer one.
    Stale { operation: usize, after: usize },
    /// Both replaced the same state.
    ReplacedTwice { one: usize, other: usize },
    /// None of these.
    Other,
}

impl Reason {
    /// Finds the pattern of a conflict in a history that began in the state `start`.
    pub fn of(conflict: &Conflict, operations: &[Operation], start: State) -> Self {
        let Conflict { culprit, operations: ref set } = *conflict;
        let last = operations[culprit];
        let Some(state) = needs(last.kind) else { return Reason::Other };
        let others = || set.iter().copied().filter(|at| *at != culprit);
        if set.len() == 1 && state != start {
            let maker = operations.iter().position(|it| makes(it.kind) == Some(state));
            return match maker {
                Some(maker) => Reason::TooEarly { operation: culprit, maker },
                None => Reason::Invented { operation: culprit },
            };
        }
        let is_swap =
            |at: usize| matches!(operations[at].kind, Kind::Swap { from, .. } if from == state);
        if is_swap(culprit)
            && set.len() <= 3
            && let Some(other) = others().find(|at| is_swap(*at))
        {
            return Reason::ReplacedTwice { one: other, other: culprit };
        }
        let shows = |at: usize| makes(operations[at].kind).or(needs(operations[at].kind));
        let newer = others().filter(|at| {
            operations[*at].ended.is_some_and(|ended| ended < last.began)
                && shows(*at).is_some_and(|shown| shown != state)
        });
        let Some(after) = newer.max_by_key(|at| operations[*at].ended) else {
            return Reason::Other;
        };
        // The state is old if it was there before the newer one.
        let had = |at: usize| {
            let kind = operations[at].kind;
            needs(kind) == Some(state) || makes(kind) == Some(state)
        };
        let is_before = |at: usize| operations[at].ended <= operations[after].ended;
        // Two operations alone contradict each other only if the first one shows that it was.
        let is_old =
            state == start || set.len() == 2 || others().any(|at| had(at) && is_before(at));
        match is_old && set.len() <= 4 {
            true => Reason::Stale { operation: culprit, after },
            false => Reason::Other,
        }
    }

    /// Returns this reason with other numbers for its operations.
    pub fn renumbered(self, number: impl Fn(usize) -> usize) -> Self {
        match self {
            Reason::Invented { operation } => Reason::Invented { operation: number(operation) },
            Reason::TooEarly { operation, maker } => {
                Reason::TooEarly { operation: number(operation), maker: number(maker) }
            }
            Reason::Stale { operation, after } => {
                Reason::Stale { operation: number(operation), after: number(after) }
            }
            Reason::ReplacedTwice { one, other } => {
                Reason::ReplacedTwice { one: number(one), other: number(other) }
            }
            Reason::Other => Reason::Other,
        }
    }

    /// Says it in English. `name` gives an operation's name, such as "read 12".
    pub fn sentence(
        self,
        name: impl Fn(usize) -> String,
        is_read: impl Fn(usize) -> bool,
    ) -> String {
        let found = |at: usize| if is_read(at) { "returned" } else { "found" };
        let text = match self {
            Reason::Invented { operation: it } => {
                format!("{} {} a value that no operation had written.", name(it), found(it))
            }
            Reason::TooEarly { operation: it, maker } => format!(
                "{} {} the value of {}, which had not begun yet.",
                name(it),
                found(it),
                name(maker)
            ),
            Reason::Stale { operation: it, after } => {
                let did = if is_read(after) { "returned the new one" } else { "replaced it" };
                format!("{} {} the old value after {} had {did}.", name(it), found(it), name(after))
            }
            Reason::ReplacedTwice { one, other } => format!(
                "{} and {} replaced the same value, but only one of them can.",
                name(one),
                name(other)
            ),
            Reason::Other => "No order of these operations explains all their results.".to_owned(),
        };
        let mut letters = text.chars();
        letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
    }
}

/// The state that an operation found.
fn needs(kind: Kind) -> Option<State> {
    match kind {
        Kind::Read(state) | Kind::Swap { from: state, .. } => Some(state),
        Kind::Write(_) | Kind::Other { .. } => None,
    }
}

/// The state that an operation made.
fn makes(kind: Kind) -> Option<State> {
    match kind {
        Kind::Write(state) | Kind::Swap { to: state, .. } => Some(state),
        Kind::Read(_) | Kind::Other { .. } => None,
    }
}
