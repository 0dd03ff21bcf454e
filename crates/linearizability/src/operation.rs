//! The input of the search: operations on one object, in terms of its states, and its limits.

/// A state of the object. The caller numbers the states, best from 0 without large gaps.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State(pub u32);

/// An operation. It precedes another one if it ended before that one began; if the times are equal,
/// the two are concurrent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Operation {
    pub began: u64,
    /// None if the result is unknown. The operation may then take effect at any time after it
    /// began, or never.
    pub ended: Option<u64>,
    pub kind: Kind,
}

/// The effect of an operation, and the states in which its result is possible.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// It returned this state, and changed nothing.
    Read(State),
    /// It replaced any state by this one.
    Write(State),
    /// It replaced one state by another, as a successful compare-and-set does.
    Swap { from: State, to: State },
    /// Only the [`Model`] knows. `writes`: whether it can change the state.
    Other { writes: bool },
}

/// The meaning of operations of the kind [`Kind::Other`].
pub trait Model {
    /// Returns the state after an operation, given by its index in the history. `None` if its
    /// result is impossible in this state, or if the result is not known and the effect would not
    /// matter.
    fn apply(&mut self, operation: usize, is_known: bool, state: State) -> Option<State>;

    /// Whether operations of this kind may lead from one state to another. The search asks only to
    /// save time, so `true` is always right.
    fn leads(&self, _from: State, _to: State) -> bool {
        true
    }

    /// Whether two operations with unknown results have the same effect in every state. The search
    /// asks only to save time, so `false` is always right.
    fn are_alike(&self, _one: usize, _other: usize) -> bool {
        false
    }
}

/// The model of a history without such operations.
pub struct Plain;

impl Model for Plain {
    fn apply(&mut self, operation: usize, _: bool, _: State) -> Option<State> {
        unreachable!("operation {operation} needs a model")
    }
}

/// How much work the searches for one verdict may do. The worst case takes exponential time.
pub struct Budget<'a> {
    steps: u64,
    is_over: &'a dyn Fn() -> bool,
}

/// Number of steps after which the clock is read.
const BETWEEN_LOOKS: u64 = 1 << 10;

impl<'a> Budget<'a> {
    /// A number of steps, which takes the same time in every run.
    pub fn steps(steps: u64) -> Self {
        Self { steps, is_over: &|| false }
    }

    /// Any number of steps until `is_over`, which is asked every few thousand operations.
    pub fn until(is_over: &'a dyn Fn() -> bool) -> Self {
        Self { steps: u64::MAX, is_over }
    }

    /// Uses one step. False if none is left.
    pub(crate) fn spend(&mut self) -> bool {
        if self.steps.is_multiple_of(BETWEEN_LOOKS) && (self.is_over)() {
            self.steps = 0;
        }
        let is_left = self.steps > 0;
        self.steps = self.steps.saturating_sub(1);
        is_left
    }
}
