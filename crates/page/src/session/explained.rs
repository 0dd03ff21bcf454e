//! The traces of Why? in the session: the reader's question, and the marks of its answer in the view Item.
//! The explanation itself is in code that loads later.

use super::PageSession;
use ringscope_engine::base::{EventSeq, RequestId};
use ringscope_engine::protocol::Address;
use ringscope_engine::travel::{BranchId, History, Target};
use ringscope_scenario::why::Instant;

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

#[derive(Default)]
pub(crate) struct Explained {
    /// A question that has no answer yet.
    pub question: Option<Question>,
    pub marks: Option<Marks>,
}

impl PageSession {
    pub(crate) fn marks(&self) -> Option<&Marks> {
        self.explained.marks.as_ref().filter(|it| it.branch == self.history.branch().id)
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
