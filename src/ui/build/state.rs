//! The open level, its code, and the playback of its runs.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;
use yewdux::Dispatch;

use super::judge::Judge;
use crate::ui::driver::{Access, OpenActivity, Service, large_store};
use crate::ui::platform;
use crate::ui::widgets::draft;
use ringscope_course::build::playback::Playback;
use ringscope_course::build::results::Results;
use ringscope_course::build::stored::{draft_key, passed_key};
use ringscope_course::lessons::{Listed, Origin};
use ringscope_judge::LevelFile;
use ringscope_page::address::Tab;
use ringscope_page::learn::BUILD;
use ringscope_page::session::Cue;

/// The real time of a turn, and of a whole run at most, in milliseconds.
const TURN_MS: usize = 1_000;
const RUN_MS: usize = 30_000;

pub struct Build {
    pub driver: Access,
    pub store: Dispatch<State>,
    /// The address and the language that were followed last.
    pub followed: RefCell<Option<(String, &'static str)>>,
    pub judge: RefCell<Option<Rc<Judge>>>,
    /// Counts the work that was begun or stopped. Results of earlier work are ignored.
    pub generation: Cell<u32>,
    next_turn: Cell<Option<Timeout>>,
    _listener: EventListener,
}

#[derive(Clone, Default)]
pub struct State {
    pub listed: Vec<Listed>,
    pub open: Option<Open>,
    /// Why the last action has failed, line by line.
    pub problem: Option<String>,
}

large_store!(State);

#[derive(Clone)]
pub struct Open {
    /// Tells this opening from others, each of which has its own editor.
    pub number: u32,
    pub origin: Origin,
    /// The tab that it leads back to.
    pub home: Tab,
    pub text: String,
    pub file: LevelFile,
    pub author: Author,
    /// The name under which its code is stored.
    pub name: String,
    pub code: String,
    /// The code that was typed in this tab, if another tab has replaced it.
    pub replaced: Option<String>,
    pub results: Results,
    /// The number of tips that are shown. The lesson counts as one more.
    pub tips: usize,
    pub aside: Option<Aside>,
    pub shows_timeline: bool,
    pub shows_result: bool,
    /// From then on, the task is folded, and the code has its room.
    pub has_attacked: bool,
}

/// Whose code the editor has.
#[derive(Clone)]
pub enum Author {
    Reader,
    /// The reader's, for homework. The callback gets the code that has passed.
    Student(Callback<String>),
    /// That of a link or a submission. It wins no level for the reader.
    Other,
}

/// A text in the place of the run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Aside {
    Api,
    Solution,
    Share,
}

impl Open {
    pub fn set_code(&mut self, code: String) {
        if code != self.code {
            draft::keep(&draft_key(&self.name), Some(&code));
            (self.code, self.replaced) = (code, None);
        }
    }

    pub fn show(&mut self, aside: Aside) {
        (self.aside, self.shows_result) = (Some(aside), true);
        platform::focus_when_drawn("aside-title");
    }

    pub fn close_aside(&mut self) {
        if self.aside.take().is_some() {
            platform::focus("build-title");
        }
    }

    /// Records that the attacked code has passed.
    pub fn win(&self) {
        draft::keep(&draft_key(&self.name), Some(&self.code));
        match &self.author {
            Author::Reader => draft::keep(&passed_key(&self.name), Some(&self.results.code)),
            Author::Student(on_pass) => on_pass.emit(self.results.code.clone()),
            Author::Other => {}
        }
    }
}

impl State {
    /// Returns the place of a level among those of the page.
    pub fn place(&self, origin: &Origin) -> Option<usize> {
        let Origin::Own(name) = origin else { return None };
        self.listed.iter().position(|it| it.level().eq_ignore_ascii_case(name))
    }
}

impl Service for Build {
    fn new(driver: Access) -> Self {
        let handle = driver.clone();
        let follow = move |_: &_| spawn_local(Self::of(&handle).follow_address());
        let _listener = EventListener::new(&platform::window(), "popstate", follow);
        let (followed, judge, generation, next_turn) = Default::default();
        Self { store: driver.store(), driver, followed, judge, generation, next_turn, _listener }
    }

    fn as_activity(self: Rc<Self>) -> Option<Rc<dyn OpenActivity>> {
        Some(self)
    }
}

impl OpenActivity for Build {
    fn is_open_in(&self, tab: Tab) -> bool {
        tab == BUILD && self.store.get().open.is_some()
    }

    fn has_own_screen(&self) -> bool {
        true
    }

    fn title(&self) -> Option<String> {
        self.read(|open| open.file.texts.title.clone())
    }

    fn take_cue(self: Rc<Self>, cue: Cue) {
        self.change(|open| match (cue, open.results.shown_mut()) {
            (Cue::Next, Some(run)) => run.go_to(run.turn + 1),
            (Cue::Back, Some(run)) => run.go_to(run.turn.saturating_sub(1)),
            (Cue::Answer, _) if !open.origin.is_task() => open.show(Aside::Solution),
            _ => {}
        });
    }
}

impl Build {
    pub fn read<T>(&self, read: impl FnOnce(&Open) -> T) -> Option<T> {
        self.store.get().open.as_ref().map(read)
    }

    /// Changes the open level, and shows it.
    pub fn change<T>(self: &Rc<Self>, change: impl FnOnce(&mut Open) -> T) -> Option<T> {
        let result = self.store.reduce_mut(|state| state.open.as_mut().map(change));
        let turns =
            self.read(|it| it.results.shown().filter(|it| it.is_playing).map(|it| it.turns.len()));
        let (this, waiting) = (Rc::clone(self), self.next_turn.take());
        self.next_turn.set(turns.flatten().map(|turns| {
            let ms = (RUN_MS / turns.max(1)).clamp(TURN_MS / 5, TURN_MS);
            waiting.unwrap_or_else(|| Timeout::new(ms as u32, move || this.play_turn()))
        }));
        result
    }

    fn play_turn(self: &Rc<Self>) {
        self.next_turn.take();
        self.change(|open| open.results.shown_mut().map(Playback::play));
    }
}
