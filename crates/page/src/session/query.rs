//! Views that are made on request, and the journals of events that they use.

use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;

use super::PageSession;
use super::pace::Pace;
use ringscope_engine::base::{EventSeq, VirtualTime};
use ringscope_engine::sim::{ClusterConfig, Event};
use ringscope_engine::travel::BranchId;

/// A request for a view that only one feature shows. Components read the session in no other way.
pub trait Query {
    type View;

    fn view(self, session: &PageSession) -> Self::View;
}

/// A query without parameters is a function.
impl<T, F: FnOnce(&PageSession) -> T> Query for F {
    type View = T;

    fn view(self, session: &PageSession) -> T {
        self(session)
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Position {
    /// The number of the cluster: see [`PageSession::cluster`].
    pub cluster: u64,
    pub config: ClusterConfig,
    pub branch: BranchId,
    /// The time of the simulation.
    pub now: VirtualTime,
    /// The time that is shown, in microseconds.
    pub shown_us: f64,
    pub is_playing: bool,
    pub pace: Pace,
    /// Whether the loader has work to do here.
    pub is_loading: bool,
    /// The number that the next command gets in the command history.
    pub next_command: u64,
}

/// The position of the cursor in this frame. The view of the components may be some frames older.
pub fn cursor(session: &PageSession) -> Position {
    Position {
        cluster: session.cluster(),
        config: *session.world().config(),
        branch: session.history.branch().id,
        now: session.world().now(),
        shown_us: session.cursor_us,
        is_playing: session.playing,
        pace: session.pace,
        is_loading: session.loads(),
        next_command: session.transcript.next_number(),
    }
}

/// What a view remembers of the events up to the cursor.
///
/// A journal costs nothing until a view asks for it. Then it gets the events since it was last used, or
/// begins again if the cursor has gone back. Of a long run, it sees only the events that the history keeps.
pub(crate) trait Journal: Any {
    fn add(&mut self, event: &Event);
}

/// Each journal with its branch, and the first event that it lacks.
pub(super) type Journals = RefCell<Vec<(Rc<dyn Journal>, BranchId, EventSeq)>>;

impl PageSession {
    /// Returns a journal of the events up to the cursor. The caller must not keep it.
    pub(crate) fn journal<J: Journal + Default>(&self) -> Rc<J> {
        let journal: Rc<dyn Any> = self.updated(|it| it.is::<J>(), || Rc::new(J::default()));
        journal.downcast().expect("it was chosen by its type")
    }

    fn updated(
        &self,
        is_it: fn(&dyn Any) -> bool,
        new: fn() -> Rc<dyn Journal>,
    ) -> Rc<dyn Journal> {
        let (branch, end) = (self.history.branch().id, self.history.moment().events);
        let mut journals = self.journals.borrow_mut();
        // A journal that has missed events would show work as unfinished for ever.
        let continues = |next| {
            next == end || (next < end && self.history.events_since(next).get(next).is_some())
        };
        journals.retain(|(_, of, next)| *of == branch && continues(*next));
        let known = journals.iter().position(|(journal, ..)| is_it(&**journal));
        let (mut journal, _, next) =
            known.map_or_else(|| (new(), branch, EventSeq(0)), |at| journals.swap_remove(at));
        let open = Rc::get_mut(&mut journal).expect("no caller keeps a journal");
        let events = self.history.events_since(next).since(next);
        events.take_while(|event| event.seq < end).for_each(|event| open.add(event));
        journals.push((Rc::clone(&journal), branch, end));
        journal
    }
}
