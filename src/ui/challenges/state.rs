//! Fetches challenges, keeps the open one on the stage, and stores the stars. The address says which
//! one is open, except in a frame, whose history belongs to its host.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::events::EventListener;
use gloo::file::File;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

use crate::base::{Error, Result};
use crate::browser::driver::{Access, Feature};
use crate::browser::load::background::Background;
use crate::browser::views::Views;
use crate::browser::{platform, share};
use crate::files::text_of;
use crate::lab::challenge::{Arena, Challenge, Verdict, attack_of};
use crate::travel::BranchId;
use ringscope_page::address::{Destination, challenge_of_query, with_challenge};
use ringscope_page::challenges::{Play, Record};
use ringscope_page::lessons::{CHALLENGES, Listed, Origin, index, origin};
use ringscope_page::load::background::Task;
use ringscope_page::load::defence::Report;
use ringscope_page::storage::TextStorage;
use ringscope_page::text;
use ringscope_page::views::Kind;

const FOLDER: &str = "lessons/challenges";

pub struct Challenges {
    driver: Access,
    pub state: RefCell<State>,
    /// The query and the language that were followed last.
    followed: RefCell<Option<(String, &'static str)>>,
    /// The element that gets the focus once it is drawn.
    focus: Cell<Option<&'static str>>,
    _listener: EventListener,
}

pub struct State {
    pub listed: Vec<Listed>,
    pub open: Option<Open>,
    /// Why the last action has failed, line by line.
    pub problem: Option<String>,
    pub storage: Box<dyn TextStorage>,
    /// The branch of the player's own cluster.
    own: Option<BranchId>,
}

pub struct Open {
    pub origin: Origin,
    text: String,
    pub play: Play,
    /// The number of tips that are shown.
    pub tips: usize,
    /// The fix that was tried last, and how it fares.
    pub defence: Option<(usize, Report)>,
    /// The fixes that have a verdict, and whether each has held.
    pub tried: Vec<(usize, bool)>,
    background: Option<Background>,
}

impl Feature for Challenges {
    fn new(driver: Access) -> Self {
        let handle = driver.clone();
        let listener = EventListener::new(&platform::window(), "popstate", move |_| {
            spawn_local(Self::of(&handle).follow_address());
        });
        let (listed, open, problem, own, followed, focus) = Default::default();
        let state =
            RefCell::new(State { listed, open, problem, storage: platform::text_storage(), own });
        Self { driver, state, followed, focus, _listener: listener }
    }

    /// Takes the player's choice, or the next turn once the last one has been played.
    fn before_view(&self) {
        let mut state = self.state.borrow_mut();
        let Some(Open { play, .. }) = &mut state.open else { return };
        let choice = self.driver.stage_mut().take_choice();
        let is_shown =
            self.driver.stage().board().is_some() && self.driver.stage().history().is_at_end();
        let best = play.best.clone();
        choice.iter().for_each(|choice| play.choose(choice));
        if play.is_running && is_shown {
            play.next_turn();
        } else if choice.is_none() {
            return;
        }
        if let Some(record) = play.record().filter(|_| play.best != best) {
            state.add(record);
            self.focus.set(Some("challenge-fix"));
        }
        self.show(&mut state);
    }
}

impl State {
    pub fn record(&self, name: &str) -> Record {
        Record::read(&*self.storage, name)
    }

    fn add(&mut self, record: Record) {
        if self.open.as_ref().is_some_and(|it| !record.add_to(&mut *self.storage, it.origin.name()))
        {
            self.problem =
                Some(text!("Your stars were not saved: the browser's storage is full.").into());
        }
    }
}

impl Challenges {
    fn show(&self, state: &mut State) {
        let Some(Open { play, .. }) = &state.open else { return };
        if self.driver.stage().board().is_none() {
            state.own = Some(self.driver.stage().history().branch().id);
            share::RUNS.get().into_iter().for_each(|work| (work.keep)(&self.driver));
        }
        let mut stage = self.driver.stage_mut();
        if let Err(error) = stage.show_on_board(play.game.world(), play.board()) {
            state.problem = Some(error.message);
        }
        // A frame has to follow, also after a turn that took no time.
        stage.playing |= play.is_running;
    }

    /// Changes the open challenge, and shows it.
    pub fn change(&self, change: impl FnOnce(&mut Open) -> Result<()>) {
        let mut state = self.state.borrow_mut();
        state.problem =
            state.open.as_mut().and_then(|open| change(open).err()).map(|it| it.message);
        self.show(&mut state);
        drop(state);
        self.driver.redraw();
    }

    pub fn move_focus(&self) {
        let Some(id) = self.focus.take() else { return };
        platform::after(0, move || platform::focus(id));
    }

    /// Opens what the address names, unless that was done in the current language.
    pub async fn follow_address(self: Rc<Self>) {
        let now = Some((platform::query(), text::language()));
        if self.followed.replace(now.clone()) == now {
            return;
        }
        let folder = if text::language() == "de" { "/de" } else { "" };
        match platform::fetch_text(&format!("{FOLDER}{folder}/list.txt")).await {
            Ok(list) => self.state.borrow_mut().listed = index::read(&list),
            Err(error) => {
                self.followed.take();
                return self.leave(Some(error));
            }
        }
        match challenge_of_query(&platform::query()) {
            Some((name, moves)) => self.fetch(&name, moves).await,
            None => self.leave(None),
        }
    }

    /// Opens a challenge by its name, or the list.
    pub fn choose(self: &Rc<Self>, name: Option<String>) {
        if platform::parent().is_none() {
            platform::push_entry(&with_challenge(&platform::query(), name.as_deref(), None), None);
            self.followed.replace(Some((platform::query(), text::language())));
        }
        let this = Rc::clone(self);
        spawn_local(async move {
            match name {
                Some(name) => this.fetch(&name, None).await,
                None => this.leave(None),
            }
            this.focus.set(Some("challenge-title"));
        });
    }

    async fn fetch(&self, name: &str, moves: Option<String>) {
        let opened = async {
            let origin = Origin::of(name)?;
            let path = self
                .state
                .borrow()
                .listed
                .iter()
                .find(|it| it.name() == name)
                .map(|it| it.path.clone());
            let address = match (&origin, path) {
                (_, Some(path)) => format!("{FOLDER}/{path}"),
                (Origin::Own(_), _) => {
                    return Err(Error::not_found(text!("There is no challenge “{name}”.", name)));
                }
                _ => name.to_owned(),
            };
            self.begin(origin, platform::fetch_text(&address).await?, moves)
        };
        opened.await.unwrap_or_else(|error| self.leave(Some(error)));
    }

    pub async fn open_file(self: Rc<Self>, file: File) {
        // One byte more than the limit is enough to refuse it.
        let start = file.slice(0, origin::LONGEST as u64 + 1);
        let bytes = platform::bytes_of(start.as_ref()).await.unwrap_or_default();
        let opened =
            text_of(&bytes).and_then(|text| self.begin(Origin::File(file.name()), text, None));
        opened.unwrap_or_else(|error| self.leave(Some(error)));
    }

    fn begin(&self, origin: Origin, text: String, moves: Option<String>) -> Result<()> {
        if text.len() > origin::LONGEST || !Challenge::is_in(&text) {
            return Err(Error::invalid(text!(
                "This is not a challenge. A challenge is a text file of up to 200 KB with a block “clients”."
            )));
        }
        let play = Play::new(Challenge::parse(&text).map_err(|mistakes| {
            Error::invalid(mistakes.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n"))
        })?)?;
        self.state.borrow_mut().open = Some(Open {
            origin,
            text,
            play,
            tips: 0,
            defence: None,
            tried: Vec::new(),
            background: None,
        });
        self.change(|Open { play, .. }| match moves {
            Some(moves) => play.watch(attack_of(&moves, &play.challenge().program.clients)?, None),
            None => Ok(()),
        });
        Views::of(&self.driver).choose(Some(Kind::Item));
        self.driver.open(Destination::Tab(CHALLENGES));
        Ok(())
    }

    /// Returns to the list, and to the player's own cluster.
    fn leave(&self, problem: Option<Error>) {
        let (mut state, mut stage) = (self.state.borrow_mut(), self.driver.stage_mut());
        let own = state.own.take().filter(|_| stage.board().is_some());
        (state.open, state.problem) = (None, problem.map(|error| error.message));
        own.iter().for_each(|own| _ = stage.change_over_to(*own));
        stage.clear_board();
        if own.is_some() {
            stage.set_playback(false);
        }
        drop((state, stage));
        match own {
            Some(_) => Views::of(&self.driver).choose(None),
            None => self.driver.redraw(),
        }
    }

    /// Lets the adversary attack a fix.
    pub fn defend(self: &Rc<Self>, fix: usize) {
        let this = Rc::clone(self);
        let on_report = Callback::from(move |bytes: Result<Vec<u8>>| {
            let read = |bytes: Vec<u8>| {
                postcard::from_bytes(&bytes).map_err(|it| Error::invalid(it.to_string()))
            };
            this.report(fix, bytes.and_then(read));
        });
        self.change(|open| {
            // A mistake in the fix is named here, not in the worker.
            Arena::new(Rc::clone(open.play.challenge()), Some(fix))?;
            let task = Task::Defend { challenge: open.text.clone(), fix };
            (open.defence, open.background) =
                (Some((fix, (0, None))), Some(Background::start(&task, on_report)));
            Ok(())
        });
    }

    fn report(&self, fix: usize, report: Result<Report>) {
        let mut state = self.state.borrow_mut();
        state.problem = report.as_ref().err().map(|error| error.message.clone());
        let Some(open) = &mut state.open else { return };
        open.defence = report.ok().map(|report| (fix, report));
        if let Some((_, (_, Some(verdict)))) = &open.defence {
            let is_fixed = *verdict == Verdict::Survived && open.play.challenge().fixes[fix].holds;
            open.tried.push((fix, is_fixed));
            state.add(Record { is_fixed, ..Record::default() });
            self.focus.set(Some("challenge-verdict"));
        }
        drop(state);
        self.driver.redraw();
    }
}
