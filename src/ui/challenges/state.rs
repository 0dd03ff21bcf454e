//! Fetches challenges, keeps the open one in the session, and stores the stars. The address says which
//! one is open, except in a frame, whose history belongs to its host.

use std::cell::Cell;
use std::rc::Rc;

use gloo::events::EventListener;
use gloo::file::File;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;
use yewdux::Dispatch;

use super::FRAME;
use crate::base::{Error, Result, joined};
use crate::lab::challenge::{self, Remedy, Texts};
use crate::ui::driver::{Access, OpenActivity, Routine, Service, large_store};
use crate::ui::lessons::course::Index;
use crate::ui::lessons::{OpenTask, open_task_id};
use crate::ui::platform::background::Background;
use crate::ui::views::Views;
use crate::ui::widgets::{Handover, frame};
use crate::ui::{platform, share};
use ringscope_course::challenges::{Phase, Playing, Record};
use ringscope_course::chapters::progress;
use ringscope_course::homework::proof_of_fix;
use ringscope_course::lessons::{Listed, Origin, TaskId, origin};
use ringscope_page::address::{Destination, Tab, moves_of_query};
use ringscope_page::learn::{CHALLENGES, COURSE, GRADE};
use ringscope_page::load::background::Task;
use ringscope_page::load::defence::Report;
use ringscope_page::session::{Action, Cue};
use ringscope_page::share::own_text;
use ringscope_page::text;
use ringscope_page::views::Kind;

/// How long a watched run stays at a move.
const HALT_MS: f64 = 1_200.0;

pub struct Challenges {
    driver: Access,
    store: Dispatch<ChallengeState>,
    /// The adversary, while it attacks a fix.
    background: Cell<Option<Background>>,
    /// The query and the language that were followed last.
    followed: Cell<Option<(String, &'static str)>>,
    /// The element that gets the focus once it is drawn.
    focus: Cell<Option<&'static str>>,
    _listener: EventListener,
}

#[derive(Clone, Default)]
pub struct ChallengeState {
    pub listed: Vec<Listed>,
    pub open: Option<Open>,
    /// Whether the open challenge leads back to the course, and not to the map of challenges.
    pub is_in_course: bool,
    /// Why the last action has failed, line by line.
    pub problem: Option<String>,
    /// Whether a watched run stays at a move.
    halts: bool,
    /// The branch of the player's own cluster.
    own: Option<share::LeftCluster>,
}

large_store!(ChallengeState);

#[derive(Clone)]
pub struct Open {
    pub origin: Origin,
    /// The name under which its stars are stored, if they are.
    id: Option<TaskId>,
    pub task: Option<OpenTask>,
    pub text: String,
    pub texts: Texts,
    pub playing: Playing,
    /// The number of tips that are shown, for each task.
    pub tips: [usize; 2],
    pub is_in_playground: bool,
    /// The stars and the phase as far as the picture has shown their cause.
    pub stars: Record,
    pub phase: Phase,
    /// The fixes that have a verdict, and whether each has held.
    pub tried: Vec<(Remedy, bool)>,
    awaits_verdict: bool,
}

impl Open {
    /// Whether a lecturer watches a student's run.
    pub fn is_graded(&self) -> bool {
        self.task.as_ref().is_some_and(|task| task.home == GRADE)
    }

    /// The query of an address that opens it.
    pub fn query(&self) -> String {
        match &self.origin {
            Origin::Own(name) | Origin::Address(name) => FRAME.query(Some(name)),
            _ => platform::query(),
        }
    }

    /// A solution that was only watched also leads on to the fixes, except in homework.
    pub fn may_fix(&self) -> bool {
        self.stars.is_broken || self.phase != Phase::Playing && !self.origin.is_task()
    }
}

impl Service for Challenges {
    fn new(driver: Access) -> Self {
        let handle = driver.clone();
        let listener = EventListener::new(&platform::window(), "popstate", move |_| {
            spawn_local(Self::of(&handle).follow_address());
        });
        let (background, followed, focus) = Default::default();
        Self { store: driver.store(), driver, background, followed, focus, _listener: listener }
    }

    fn as_routine(self: Rc<Self>) -> Option<Rc<dyn Routine>> {
        Some(self)
    }

    fn as_activity(self: Rc<Self>) -> Option<Rc<dyn OpenActivity>> {
        Some(self)
    }
}

impl Routine for Challenges {
    fn before_view(&self) {
        if self.store.get().open.is_some() {
            self.store.reduce_mut(|state| {
                self.play_on(state);
                self.reward(state);
            });
        }
    }
}

impl OpenActivity for Challenges {
    fn is_open_in(&self, tab: Tab) -> bool {
        tab == CHALLENGES && self.store.get().open.is_some()
    }

    fn has_own_screen(&self) -> bool {
        self.store.get().open.as_ref().is_some_and(|it| !it.is_in_playground)
    }

    fn title(&self) -> Option<String> {
        Some(self.store.get().open.as_ref()?.texts.title.clone())
    }

    fn source(&self) -> Option<(Origin, String)> {
        self.store.get().open.as_ref().map(|it| (it.origin.clone(), it.text.clone()))
    }

    fn switch_screen(self: Rc<Self>) {
        self.focus.set(Some("challenge-title"));
        self.change(|open| {
            open.is_in_playground ^= true;
            Ok(())
        });
    }

    fn take_cue(self: Rc<Self>, cue: Cue) {
        let fix = self.store.get().open.as_ref().and_then(|open| match &open.playing {
            Playing::Game(play) if open.task.is_none() => play.fix_on(cue),
            _ => None,
        });
        match cue {
            _ if let Some(at) = fix => self.defend(Remedy::Listed(at)),
            Cue::Next => self.driver.perform(Action::Step),
            Cue::Back => self.driver.perform(Action::Choose("undo".to_owned())),
            Cue::Answer => self.change(|open| match open.task {
                Some(_) => Ok(()),
                None => open.playing.watch(&open.playing.known_solution()),
            }),
        }
    }
}

impl ChallengeState {
    pub fn record(&self, name: &str) -> Record {
        let Some(Open { task: Some(task), .. }) = &self.open else {
            return Record::read(&*platform::text_storage(), name);
        };
        let stars = (task.progress)().goals;
        Record::of(|star| stars.get(star) == Some(&true))
    }

    /// The goal of a challenge that comes with the page, in one sentence.
    pub fn goal_of(&self, open: &Open) -> Option<&str> {
        let Origin::Own(name) = &open.origin else { return None };
        self.listed.iter().find(|it| it.name() == name).map(|it| &*it.about)
    }

    /// Returns the stars that an opened challenge has won before.
    fn record_of(&self, id: Option<&TaskId>) -> Record {
        self.record(id.map_or("", TaskId::name))
    }

    fn add(&mut self, record: Record) {
        if let Some(Open { task: Some(task), playing, .. }) = &self.open {
            let [goal, par, second] = playing.proofs();
            let fix = match playing {
                Playing::Game(play) if record.is_fixed => {
                    play.trial.as_ref().map(|it| proof_of_fix(&it.remedy))
                }
                _ => None,
            };
            for (star, proof) in [goal, par, second.or(fix)].into_iter().enumerate() {
                proof.into_iter().for_each(|proof| task.on_proof.emit((star, Ok(proof))));
            }
        } else if let Some(open) = &self.open
            && let Some(id) = &open.id
            && !record.add_to(&mut *platform::text_storage(), id.name())
        {
            self.problem =
                Some(text!("Your stars were not saved: the browser's storage is full.").into());
        }
    }
}

impl Challenges {
    /// Whether the picture has reached the end of the challenge's run so far.
    fn is_shown(&self) -> bool {
        self.driver.session().board().is_some() && self.driver.session().history().is_at_end()
    }

    /// Takes the player's choice, or goes on once the last turn has been played.
    fn play_on(&self, state: &mut ChallengeState) {
        let Some(Open { playing, .. }) = &mut state.open else { return };
        let choice = self.driver.session_mut().take_choice();
        let (proofs, view) = (playing.proofs(), Kind::named(playing.view()));
        let may_proceed = self.is_shown() && !state.halts;
        match (&mut *playing, &choice) {
            (playing, Some(choice)) => playing.choose(choice),
            (Playing::Game(play), None) if may_proceed && !play.is_at_rest() => {
                if play.proceed() {
                    let (store, ms) =
                        (self.store.clone(), HALT_MS / self.driver.session().pace.speed.factor());
                    state.halts = true;
                    platform::after(ms as u32, move || store.reduce_mut(|it| it.halts = false));
                }
            }
            _ => return,
        }
        let (record, new_view) = (playing.record(), Kind::named(playing.view()));
        if new_view != view {
            let views = Views::of(&self.driver);
            spawn_local(async move { views.choose(new_view) });
        }
        if matches!(choice.as_deref(), Some("first" | "second")) {
            self.focus.set(Some("challenge-task"));
        }
        if playing.proofs() != proofs {
            state.add(record);
        }
        // A menu that was opened while the messages were moving stays open.
        let selected = self.driver.session().selected().filter(|_| choice.is_none()).cloned();
        self.show(state);
        if selected.is_some() {
            self.driver.session_mut().perform(Action::Select(selected));
        }
    }

    /// Shows new stars and verdicts, once the picture has shown their cause.
    fn reward(&self, state: &mut ChallengeState) {
        let stored = state.open.as_ref().map(|it| state.record_of(it.id.as_ref()));
        let Some((open, stored)) = state.open.as_mut().zip(stored) else { return };
        let (phase, mut is_settled) = (open.playing.phase(), self.is_shown());
        if let Playing::Game(play) = &open.playing {
            is_settled &= play.trial.is_some() == play.judged().is_some();
            if let Some(trial) = play.judged().filter(|_| std::mem::take(&mut open.awaits_verdict))
            {
                open.tried.push((trial.remedy.clone(), phase == Phase::Done));
                self.focus.set(Some("challenge-verdict"));
            }
        }
        if is_settled {
            // The storage may be full.
            open.stars = stored.union(open.playing.record());
        }
        if (self.is_shown() || phase < open.phase)
            && std::mem::replace(&mut open.phase, phase) < phase
            && open.stars.is_broken
        {
            self.focus.set(Some("challenge-reward"));
        }
    }

    fn show(&self, state: &mut ChallengeState) {
        let Some(Open { playing, .. }) = &state.open else { return };
        if self.driver.session().board().is_none() {
            state.own = Some(share::LeftCluster::leave(&self.driver));
            share::reset_speed(&mut self.driver.session_mut());
        }
        if let Err(error) = playing.show(&mut self.driver.session_mut()) {
            state.problem = Some(error.message);
        }
    }

    /// Changes the open challenge, and shows it.
    pub fn change(&self, change: impl FnOnce(&mut Open) -> Result<()>) {
        self.store.reduce_mut(|state| {
            state.problem =
                state.open.as_mut().and_then(|open| change(open).err()).map(|it| it.message);
            self.show(state);
        });
    }

    pub fn move_focus(&self) {
        let Some(id) = self.focus.take() else { return };
        platform::focus_when_drawn(id);
    }

    /// Opens what the address names, unless that was done in the current language.
    pub async fn follow_address(self: Rc<Self>) {
        let now = Some((platform::query(), text::language()));
        if self.followed.replace(now.clone()) == now {
            return;
        }
        // It is in the same file as this code.
        let _ = super::SLOTS.load().await;
        match Index::fetch(&self.driver).await {
            Ok(course) => {
                self.store.reduce_mut(|it| it.listed = course.challenges().cloned().collect())
            }
            Err(error) => {
                self.followed.take();
                return self.leave(Some(error));
            }
        }
        match FRAME.named() {
            Some(name) => {
                let last = progress::last(&*platform::text_storage());
                self.store.reduce_mut(|it| it.is_in_course = last.as_ref() == Some(&name));
                self.fetch(&name, moves_of_query(&platform::query())).await;
            }
            None => self.leave(None),
        }
    }

    /// Opens a task of an assignment. With moves, it plays these.
    ///
    /// # Errors
    /// If the challenge has a mistake.
    pub async fn open_task(
        self: Rc<Self>,
        task: OpenTask,
        text: String,
        moves: Option<String>,
    ) -> Result<()> {
        // Otherwise the panel would do this when it is first shown, and close the task.
        Rc::clone(&self).follow_address().await;
        self.begin(task.origin.clone(), text, moves)?;
        self.focus.set(Some("challenge-title"));
        self.change(|open| {
            open.task = Some(task);
            Ok(())
        });
        Ok(())
    }

    pub async fn open_in_course(self: Rc<Self>, name: String) {
        // Otherwise the panel would do this when it is first shown, and close the challenge.
        Rc::clone(&self).follow_address().await;
        self.store.reduce_mut(|it| it.is_in_course = true);
        self.choose(Some(name));
    }

    /// Returns to the list, to the course, or to the assignment.
    pub fn close(self: &Rc<Self>) {
        let home = self.store.get().open.as_ref().and_then(|open| Some(open.task.as_ref()?.home));
        let is_in_course = self.store.reduce_mut(|it| std::mem::take(&mut it.is_in_course));
        let Some(home) = home.or(is_in_course.then_some(COURSE)) else { return self.choose(None) };
        if home == COURSE {
            self.add_entry(None);
        }
        self.leave(None);
        self.driver.open(Destination::Tab(home));
    }

    /// Opens a challenge by its name, or the list.
    pub fn choose(self: &Rc<Self>, name: Option<String>) {
        self.add_entry(name.as_deref());
        let this = Rc::clone(self);
        spawn_local(async move {
            match name {
                Some(name) => this.fetch(&name, None).await,
                None => this.leave(None),
            }
            this.focus.set(Some("challenge-title"));
        });
    }

    /// Adds an entry to the browser's history for a challenge, or for none.
    fn add_entry(&self, name: Option<&str>) {
        if FRAME.add_entry(name, None) {
            self.followed.replace(Some((platform::query(), text::language())));
        }
    }

    async fn fetch(&self, name: &str, moves: Option<String>) {
        let opened = async {
            if own_text::is_name(name) {
                return self.begin(
                    Origin::Address(name.to_owned()),
                    share::text_of_link().await?,
                    moves,
                );
            }
            let origin = Origin::of(name)?;
            let listed = self.store.get().listed.iter().find(|it| it.name() == name).cloned();
            let address = match (&origin, listed) {
                (_, Some(listed)) => listed.address(),
                (Origin::Own(_), _) => {
                    return Err(Error::not_found(text!("There is no challenge “{name}”.", name)));
                }
                _ => name.to_owned(),
            };
            self.begin(origin, platform::fetch_text(&address).await?, moves)
        };
        opened.await.unwrap_or_else(|error| self.leave(Some(error)));
    }

    /// Opens a file that was dropped onto the page, or written in the editor. It waits for the list.
    pub fn take_file(self: &Rc<Self>) {
        if !self.store.get().listed.is_empty()
            && let Some((origin, text)) = Handover::change(&self.driver, |it| it.challenge.take())
        {
            let this = Rc::clone(self);
            spawn_local(async move {
                this.begin(origin, text, None).unwrap_or_else(|error| this.leave(Some(error)))
            });
        }
    }

    pub async fn open_file(self: Rc<Self>, file: File) {
        let text = frame::text_of(&file).await;
        let opened = text.and_then(|text| self.begin(Origin::File(file.name()), text, None));
        opened.unwrap_or_else(|error| self.leave(Some(error)));
    }

    fn begin(&self, origin: Origin, text: String, moves: Option<String>) -> Result<()> {
        if text.len() > origin::LONGEST || !challenge::File::is_in(&text) {
            return Err(Error::invalid(text!(
                "This is not a challenge. A challenge is a text file of up to 200 KB with a block “clients” or “task”."
            )));
        }
        let file =
            challenge::File::parse(&text).map_err(|all| Error::invalid(joined(all, "\n")))?;
        let (texts, mut playing) = (file.texts().clone(), Playing::new(file)?);
        let id = origin.is_kept().then(|| open_task_id(&origin, &texts.title));
        let stars = self.store.get().record_of(id.as_ref());
        if matches!(playing, Playing::Puzzle(_)) && stars.is_par && !stars.is_fixed {
            playing.choose("second");
            platform::when_drawn(|| {
                platform::find("#challenge-task").inspect(platform::scroll_into_view).is_some()
            });
        }
        let watched = moves.map_or(Ok(()), |moves| playing.watch(&moves));
        let view = Kind::named(playing.view());
        let open = Open {
            origin,
            id,
            task: None,
            text,
            texts,
            playing,
            tips: [0; 2],
            is_in_playground: false,
            stars: Record::default(),
            phase: Phase::Playing,
            tried: Vec::new(),
            awaits_verdict: false,
        };
        self.background.take();
        self.store.reduce_mut(|state| state.open = Some(open));
        self.change(|_| watched);
        Views::of(&self.driver).choose(view);
        self.driver.open(Destination::Tab(CHALLENGES));
        Ok(())
    }

    /// Returns to the list, and to the player's own cluster.
    fn leave(&self, problem: Option<Error>) {
        let own = self.store.reduce_mut(|state| {
            (state.open, state.problem) = (None, problem.map(|error| error.message));
            state.own.take()
        });
        self.background.take();
        let mut session = self.driver.session_mut();
        if let Some(own) = own.filter(|_| session.board().is_some()) {
            own.show(&mut session);
            Views::of(&self.driver).choose(None);
        }
        session.clear_board();
    }

    /// Lets the adversary attack a fix.
    pub fn defend(self: &Rc<Self>, remedy: Remedy) {
        let this = Rc::clone(self);
        let on_report = Callback::from(move |bytes: Result<Vec<u8>>| {
            let read = |bytes: Vec<u8>| {
                postcard::from_bytes(&bytes).map_err(|it| Error::invalid(it.to_string()))
            };
            this.store.reduce_mut(|state| this.report(state, bytes.and_then(read)));
        });
        self.change(|open| {
            let Playing::Game(play) = &mut open.playing else { return Ok(()) };
            if play.winning.is_none() && open.stars.is_par {
                // The moves of an earlier visit are not stored, but they were as few as these.
                play.winning = Some(play.challenge().solution.clone());
            }
            let task = Task::Defend { challenge: open.text.clone(), remedy: remedy.clone() };
            play.try_fix(remedy)?;
            let is_open = play.trial.as_ref().is_some_and(|it| it.verdict.is_none());
            self.background.set(is_open.then(|| Background::start(&task, on_report)));
            open.awaits_verdict = true;
            Ok(())
        });
    }

    fn report(&self, state: &mut ChallengeState, report: Result<Report>) {
        state.problem = report.as_ref().err().map(|error| error.message.clone());
        if let Some(Open { playing: Playing::Game(play), stars, .. }) = &mut state.open
            && let (Some(trial), Ok(report)) = (&mut play.trial, report)
        {
            (trial.runs, trial.verdict) = report;
            let is_fixed = stars.is_broken && trial.holds() == Some(true);
            // Otherwise the status changes with the next turn.
            if trial.verdict.is_some() && play.is_at_rest() && self.is_shown() {
                self.show(state);
            }
            // The player may leave before the repeated attack has ended.
            if is_fixed {
                state.add(Record { is_fixed, ..Record::default() });
            }
        }
    }
}
