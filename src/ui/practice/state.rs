//! The open round of exercises. The address has its line, except in a frame, whose history belongs to its
//! host. The storage of the tab has the reader's place in it, for Reload, Back and Forward.

use crate::ui::widgets::Handover;
use std::cell::Cell;
use std::rc::Rc;

use gloo::events::EventListener;
use yewdux::Dispatch;

use super::card::Act;
use super::{FRAME, seed};
use crate::ui::driver::{Access, OpenActivity, Service, large_store};
use crate::ui::views::picture::take_offer;
use crate::ui::{platform, saving};
use ringscope_course::practice::{Line, Move, Round};
use ringscope_page::address::{Destination, Tab};
use ringscope_page::learn::{ASSIGN, COURSE, PRACTICE};
use ringscope_page::session::{Action, Cue};
use ringscope_page::{data, text};

/// The prefix of the storage keys, before the page's path and the line.
const PLACE: &str = "ringscope/exercise";

pub struct Practice {
    driver: Access,
    store: Dispatch<State>,
    followed: Cell<Option<Followed>>,
    _listener: EventListener,
}

/// The line of the address that was followed last, and the language of the round's texts.
#[derive(Clone, PartialEq)]
struct Followed {
    line: Option<String>,
    language: &'static str,
}

impl Followed {
    fn now() -> Self {
        Self { line: FRAME.named(), language: text::language() }
    }
}

#[derive(Clone, Default)]
pub struct State {
    pub round: Option<Rc<Round>>,
    /// The text that has opened it.
    pub line: String,
    /// The values with which the form Own numbers opens, while it is shown.
    pub own: Option<Line>,
    pub problem: Option<String>,
}

large_store!(State);

impl Service for Practice {
    fn new(driver: Access) -> Self {
        let handle = driver.clone();
        let listener = EventListener::new(&platform::window(), "popstate", move |_| {
            // Back may lead to another tab. Chromium has no event for that if the query changes too.
            if Self::of(&handle).follow_address() {
                platform::tell("hashchange");
            }
        });
        Self { store: driver.store(), driver, followed: Cell::default(), _listener: listener }
    }

    fn as_activity(self: Rc<Self>) -> Option<Rc<dyn OpenActivity>> {
        Some(self)
    }
}

impl OpenActivity for Practice {
    fn is_open_in(&self, tab: Tab) -> bool {
        tab == PRACTICE && self.store.get().round.is_some()
    }

    fn has_own_screen(&self) -> bool {
        true
    }

    fn title(&self) -> Option<String> {
        let round = self.store.get().round.clone()?;
        Some(round.line.as_ref().map_or(text!("Ten mixed exercises"), |it| it.kind.title()).into())
    }

    fn switch_screen(self: Rc<Self>) {
        let line = self.store.get().line.clone();
        self.add_entry(Some(&line));
        platform::focus_when_drawn("practice-title");
    }

    fn take_cue(self: Rc<Self>, cue: Cue) {
        let step = self.store.get().round.as_ref().and_then(|it| it.attempt()?.step);
        self.act(match (cue, step) {
            (Cue::Next, Some(step)) => Act::Make(Move::GoTo(step + 1)),
            (Cue::Back, Some(step)) => Act::Make(Move::GoTo(step.saturating_sub(1))),
            (Cue::Answer, None) => Act::GiveUp,
            _ => return,
        });
    }
}

impl Practice {
    pub async fn enter(self: Rc<Self>) {
        // It is in the same file as this code.
        let _ = FRAME.slots.load().await;
        self.follow_address();
    }

    /// Opens what the address names, in the current language. Returns false if that is open already.
    fn follow_address(&self) -> bool {
        let (state, now) = (self.store.get(), Followed::now());
        let (line, place) = match self.followed.replace(Some(now.clone())) {
            Some(before) if before == now => return false,
            Some(before) if before.line == now.line => (
                state.round.as_ref().map(|_| state.line.clone()),
                state.round.as_ref().map(|it| it.save()),
            ),
            _ => (now.line.clone(), now.line.as_deref().and_then(saved_place)),
        };
        self.open(line.as_deref(), place);
        true
    }

    /// Opens the exercises of a line, or else the map.
    pub fn choose(&self, line: Option<&str>) {
        self.add_entry(line);
        self.open(line, None);
        self.driver.open(Destination::Tab(PRACTICE));
        platform::focus_when_drawn("practice-title");
    }

    pub fn leave_for_course(&self) {
        self.add_entry(None);
        self.open(None, None);
        self.driver.open(Destination::Tab(COURSE));
        platform::focus_when_drawn("course-title");
    }

    /// Opens the form for an assignment. It gets the open exercise, if there is one.
    pub fn make_sheet(&self) {
        let line = self.store.get().round.as_ref().and_then(|it| it.line_at_level());
        let exercise = line.map(|it| it.to_string());
        Handover::change(&self.driver, |it| it.exercise = exercise);
        self.add_entry(None);
        self.open(None, None);
        self.driver.open(Destination::Tab(ASSIGN));
        platform::focus_when_drawn("assignment-title");
    }

    fn add_entry(&self, line: Option<&str>) {
        FRAME.add_entry(line, None);
        self.followed.set(Some(Followed::now()));
    }

    fn open(&self, line: Option<&str>, place: Option<String>) {
        let line = line.filter(|it| !it.trim().is_empty());
        let opened = line.map(|it| Round::open(it, &*platform::text_storage(), seed())).transpose();
        self.store.set(State {
            line: line.unwrap_or_default().to_owned(),
            own: None,
            problem: opened.as_ref().err().map(|it| it.message.clone()),
            round: opened.ok().flatten().map(Rc::new),
        });
        self.change(|round| place.iter().for_each(|it| round.resume(it)));
    }

    /// Changes the open round, and saves the reader's place in it.
    pub fn change(&self, change: impl FnOnce(&mut Round)) {
        self.store.reduce_mut(|state| {
            let Some(round) = &mut state.round else { return };
            change(Rc::make_mut(round));
            let entry = platform::tab_entry(PLACE, &format!("?{}", state.line));
            // Without room, a reload brings other numbers.
            let _ = entry.map(|(storage, key)| storage.set_item(&key, &round.save()));
        });
    }

    pub fn act(self: &Rc<Self>, act: Act) {
        match act {
            Act::OpenPlayground => {
                wasm_bindgen_futures::spawn_local(Rc::clone(self).open_playground())
            }
            act => self.change(|round| act.apply(round)),
        }
        self.leave_whole_line();
    }

    /// After an exercise whose line gave all values, the address has only the kind. Back leads to that exercise.
    pub fn leave_whole_line(&self) {
        let state = self.store.get();
        let kind = state
            .round
            .as_ref()
            .and_then(|it| it.line.as_ref())
            .filter(|it| it.gives_nothing())
            .map(|it| it.kind.name());
        if let Some(kind) =
            kind.filter(|_| Line::parse(&state.line).is_ok_and(|it| !it.gives_nothing()))
        {
            platform::tab_entry(PLACE, &format!("?{}", state.line))
                .inspect(|(storage, key)| drop(storage.remove_item(key)));
            self.store.reduce_mut(|state| kind.clone_into(&mut state.line));
            self.add_entry(Some(kind));
            self.change(|_| {});
        }
    }

    /// Shows the form Own numbers, or the exercise again.
    pub fn edit(&self, is_edited: bool) {
        self.store.reduce_mut(|state| {
            let attempt = state.round.as_ref().and_then(|it| it.attempt());
            state.own = attempt.filter(|_| is_edited).map(|it| it.exercise.line.clone());
        });
        platform::focus_when_drawn(if is_edited { "own-numbers-title" } else { "practice-title" });
    }

    async fn open_playground(self: Rc<Self>) {
        let Some(offer) =
            self.store.get().round.as_ref().and_then(|it| it.attempt()?.exercise.offer())
        else {
            return;
        };
        let has_work = saving::has_work(&self.driver);
        if let Err(error) = take_offer(self.driver.clone(), offer).await {
            return self.change(|round| round.news = Some(error.message));
        }
        // A newcomer has no cluster to go back to.
        self.driver.perform(Action::OfferUndo(has_work));
        self.add_entry(None);
        self.driver.open(Destination::Tab(data::ITEM));
        platform::focus_when_drawn("to-exercise");
    }
}

fn saved_place(line: &str) -> Option<String> {
    let (storage, key) = platform::tab_entry(PLACE, &format!("?{line}"))?;
    storage.get_item(&key).ok()?
}
