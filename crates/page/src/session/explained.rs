//! The traces of Why? in the session: the reader's question, and the marks of its answer in the view Item.
//! The explanation itself is in code that loads later.

use super::PageSession;
use ringscope_engine::base::{EventSeq, RequestId};
use ringscope_engine::protocol::Address;
use ringscope_engine::travel::{BranchId, History, Target};
use ringscope_scenario::account::Instant;

/// The characters of a change that leave room for a number in the name of a branch.
const LONGEST_CHANGE: usize = 30;

/// The request that the reader asks about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Question {
    About(RequestId),
    /// The latest one; in traffic, one that failed or was slow.
    Latest,
}

/// The steps of an open explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Marks {
    pub branch: BranchId,
    pub steps: Vec<(Address, Instant)>,
    /// The step under the pointer, or in focus.
    pub pointed: Option<usize>,
    /// The requests that the steps are about.
    pub requests: Vec<RequestId>,
}

/// A branch that replays another one with the change of a row of What if.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Replayed {
    pub branch: BranchId,
    /// The branch and the request whose explanation has the row.
    pub from: BranchId,
    pub request: RequestId,
    pub change: String,
}

#[derive(Default)]
pub(crate) struct Explained {
    /// A question that has no answer yet.
    pub question: Option<Question>,
    pub marks: Option<Marks>,
    pub replays: Vec<Replayed>,
}

impl PageSession {
    pub(crate) fn marks(&self) -> Option<&Marks> {
        self.explained.marks.as_ref().filter(|it| it.branch == self.history.branch().id)
    }

    /// The current branch, if it is a replay whose source still exists.
    pub(crate) fn replay(&self) -> Option<&Replayed> {
        let exists = |id| self.history.branches().iter().any(|it| it.id == id);
        self.explained
            .replays
            .iter()
            .find(|it| it.branch == self.history.branch().id && exists(it.from))
    }

    /// Returns from a replay to the end of the branch that it came from.
    pub(crate) fn leave_replay(&mut self) {
        if let Some(from) = self.replay().map(|it| it.from) {
            self.go_to_end(from);
            self.set_playing(true);
        }
    }

    /// Makes the current branch a replay, and names it by its change.
    pub(crate) fn mark_replay(&mut self, from: BranchId, request: RequestId, change: String) {
        let branch = self.history.branch().id;
        // A change that is too long for a name, or has been replayed before, keeps the branch's number.
        if self.history.rename(&change).is_err() {
            let short: String = change.chars().take(LONGEST_CHANGE).collect();
            drop(self.history.rename(&format!("{}: {short}", self.history.branch().name)));
        }
        self.explained.replays.push(Replayed { branch, from, request, change });
    }

    /// Goes to just after an event of a branch. The item in focus stays.
    pub(crate) fn look_at(&mut self, branch: BranchId, event: EventSeq) {
        let key = self.focused_item().cloned();
        if self.change_over_to(branch) && self.history.go(&Target::After(event)).is_ok() {
            self.pause_for_travel();
            key.into_iter().for_each(|key| self.focus(key));
            self.arrive();
        }
    }

    /// Lets a caller continue the history with a new branch, and shows that.
    pub(crate) fn branch_off<T>(&mut self, grow: impl FnOnce(&mut History) -> T) -> T {
        let result = grow(&mut self.history);
        self.change_over();
        self.arrive();
        self.set_playing(true);
        result
    }
}
