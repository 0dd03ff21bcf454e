//! Lessons: opens them, runs their commands one by one, and checks their goals.

use std::cell::Cell;
use std::rc::Rc;

use gloo::events::EventListener;
use yewdux::{Dispatch, Store};

use super::identity::{id_of, open_task_id, task_id};
use super::{OpenTask, focus, place};
use crate::base::{Error, NodeId, Result};
use crate::lab::Anomaly;
use crate::lesson::Lesson;
use crate::ui::driver::{Access, Driver, OpenActivity, Routine, Service};
use crate::ui::views::Views;
use crate::ui::{host, platform, share};
use ringscope_course::lessons::progress::{Point, needs_playground};
use ringscope_course::lessons::{
    GoalNews, LessonError, LessonProgress, Origin, SavedPlace, StoredProgress,
};
use ringscope_page::address::{Destination, Tab, asks_for_tools};
use ringscope_page::learn::{COURSE, LESSONS};
use ringscope_page::session::on_demand::Code;
use ringscope_page::session::{Cue, PageSession};
use ringscope_page::text;
use ringscope_page::views::Kind;

/// The open lesson.
pub struct Lessons {
    pub(super) driver: Access,
    store: Dispatch<LessonsState>,
    /// The language in which the lesson of the address was opened.
    pub(super) opened_in: Cell<Option<&'static str>>,
    /// What the open lesson has asked the page to show.
    wanted: Cell<Option<Wanted>>,
    /// The cluster, the step and the next command when the place was last looked at.
    pub(super) followed: Cell<(u64, usize, u64)>,
    _listeners: [EventListener; 2],
}

impl Service for Lessons {
    fn new(driver: Access) -> Self {
        let listeners = place::listen(&driver);
        Self {
            store: driver.store(),
            driver,
            opened_in: Cell::new(None),
            wanted: Cell::new(None),
            followed: Cell::default(),
            _listeners: listeners,
        }
    }

    fn as_routine(self: Rc<Self>) -> Option<Rc<dyn Routine>> {
        Some(self)
    }

    fn as_activity(self: Rc<Self>) -> Option<Rc<dyn OpenActivity>> {
        Some(self)
    }
}

impl Routine for Lessons {
    fn proceed(self: Rc<Self>) {
        self.notice_turn();
        self.run_next_commands();
    }

    fn before_view(&self) {
        self.update_goals();
        self.follow_present_mode();
        self.follow_place();
        let mut session = self.driver.session_mut();
        (session.guide, session.client_names) = Default::default();
        self.state(|it| it.open.iter().for_each(|open| open.direct(&mut session)));
    }
}

impl OpenActivity for Lessons {
    fn is_open_in(&self, tab: Tab) -> bool {
        tab == LESSONS && self.state(|it| it.open.is_some() || it.trouble.is_some())
    }

    fn has_own_screen(&self) -> bool {
        self.state(|it| {
            it.trouble.is_none() && it.open.as_ref().is_some_and(|it| !it.is_in_playground)
        })
    }

    fn title(&self) -> Option<String> {
        self.state(|it| Some(it.open.as_ref()?.sheet.title.clone()))
    }

    fn source(&self) -> Option<(Origin, String)> {
        self.state(|it| {
            Some((it.open.as_ref()?.origin.clone(), it.open_text.as_deref()?.to_owned()))
        })
    }

    fn switch_screen(self: Rc<Self>) {
        self.driver.select(None);
        self.focus_next("lesson-title");
        self.change_open(&|open, session| {
            open.is_in_playground = !open.is_in_playground || needs_playground(&open.lesson);
            session.change_over_to(open.branch);
        });
    }

    fn take_cue(self: Rc<Self>, cue: Cue) {
        self.follow_cue(cue);
    }

    fn takes_click(self: Rc<Self>, node: NodeId) -> bool {
        if !self.pick_node(node) {
            // On its own screen, a node has a menu in place of the inspector.
            let clicked = self.has_own_screen().then_some(node);
            self.change(|lessons| lessons.clicked = clicked);
            return false;
        }
        true
    }
}

/// What a lesson has asked the page to show.
#[derive(Clone, Copy, PartialEq)]
struct Wanted {
    cluster: u64,
    step: usize,
    kind: Kind,
    needs_ring: bool,
}

/// A lesson with its source and its text.
pub(super) type Opened = (Origin, Rc<Lesson>, Rc<str>);

#[derive(Clone, Default)]
pub struct LessonsState {
    pub open: Option<LessonProgress>,
    /// Its connection with an assignment.
    pub(super) task: Option<OpenTask>,
    /// Why a lesson could not be opened.
    pub trouble: Option<LessonError>,
    /// The name or address of the lesson that is being fetched.
    pub fetching: Option<String>,
    /// The text of the lesson that was opened last, even if it has errors.
    pub text: Option<Rc<str>>,
    /// The error in the open lesson's solution.
    pub flaw: Option<String>,
    /// The goal of the open lesson that was reached or spoiled last. Screen readers announce it.
    pub news: Option<GoalNews>,
    /// The node whose menu is open.
    pub(super) clicked: Option<NodeId>,
    /// The step at which the open lesson has continued an earlier visit.
    pub(super) resumed_at: Option<usize>,
    /// Whether the open lesson starts again, because the saved place is in an earlier revision.
    pub(super) was_rewritten: bool,
    /// Whether the storage has refused the progress.
    pub(super) is_storage_full: bool,
    /// The reader's own cluster, which lessons have replaced: its branch.
    pub(super) own: Option<share::LeftCluster>,
    /// The numbers of the clusters of lessons.
    pub(super) clusters: Vec<u64>,
    /// The text of the open lesson.
    pub(super) open_text: Option<Rc<str>>,
    pub(super) left: Vec<Rc<place::Left>>,
    /// The lesson in the entry of the browser's history that the page shows.
    pub(super) entry: Option<String>,
    /// Why the run of the open lesson could not be restored.
    pub lost: Option<String>,
    /// The number of changes that the reader can see.
    revision: u32,
    /// The element that should receive the focus, because the focused one is no longer there.
    pub(super) focus: Option<String>,
}

impl Store for LessonsState {
    fn new(_: &yewdux::Context) -> Self {
        Self::default()
    }

    fn should_notify(&self, old: &Self) -> bool {
        self.revision != old.revision
    }
}

impl LessonsState {
    pub fn revision(&self) -> u32 {
        self.revision
    }

    /// Stores the goals and answers of the open lesson. `answered`: the question that has a new answer.
    pub(super) fn keep(&mut self, answered: Option<usize>) {
        if let Some(open) = self.open.as_ref().filter(|open| open.origin.is_kept()) {
            let stored = open.keep(&mut *platform::text_storage(), &id_of(open), answered);
            self.is_storage_full = stored.is_err();
        }
    }
}

impl Lessons {
    /// The saved progress of a lesson.
    pub(super) fn kept(&self, origin: &Origin, lesson: &Lesson) -> StoredProgress {
        if origin.is_kept() {
            let task = task_id(origin, &lesson.title);
            return StoredProgress::of(&*platform::text_storage(), task.name(), lesson);
        }
        // A draft keeps its answers only while it is restarted.
        self.state(|lessons| {
            let same = lessons.left.iter().find(|it| std::ptr::eq(&*it.progress.lesson, lesson));
            same.map(|it| it.progress.kept.clone()).unwrap_or_default()
        })
    }

    /// Whether a lesson is being fetched.
    pub fn is_loading(&self) -> bool {
        self.state(|lessons| lessons.fetching.is_some())
    }

    /// Reads the state of the lessons.
    pub fn state<T>(&self, look: impl FnOnce(&LessonsState) -> T) -> T {
        look(&self.store.get())
    }

    pub(super) fn change<T>(&self, change: impl FnOnce(&mut LessonsState) -> T) -> T {
        self.store.reduce_mut(|lessons| {
            lessons.revision += 1;
            change(lessons)
        })
    }

    /// Lets the open lesson follow the session, which it does in each frame. `follow` returns whether the
    /// reader can see a change.
    pub(super) fn follow(&self, follow: impl FnOnce(&mut LessonsState) -> bool) -> bool {
        self.store.get().open.is_some()
            && self.store.reduce_mut(|lessons| {
                let is_visible = follow(lessons);
                lessons.revision += u32::from(is_visible);
                is_visible
            })
    }

    /// Names the element that gets the focus with the next change.
    pub(super) fn focus_next(&self, id: &str) {
        self.store.reduce_mut(|lessons| lessons.focus = Some(id.to_owned()));
    }

    pub(super) fn change_open(&self, change: &dyn Fn(&mut LessonProgress, &mut PageSession)) {
        self.change(|lessons| {
            lessons.open.iter_mut().for_each(|open| change(open, &mut self.driver.session_mut()));
        });
    }

    /// Returns the element that should receive the focus, once, after the lesson was fetched.
    pub fn lesson_focus(&self) -> Option<String> {
        let is_due = self.state(|it| it.fetching.is_none() && it.focus.is_some());
        is_due.then(|| self.store.reduce_mut(|lessons| lessons.focus.take())).flatten()
    }

    /// Whether the page shows the cluster of the open lesson, or no lesson is open.
    pub fn is_here(&self) -> bool {
        self.state(|state| {
            state.open.as_ref().is_none_or(|open| open.is_here(&self.driver.session()))
        })
    }

    /// Opens the search for an anomaly. If the page shows the cluster of a lesson, the reader's own
    /// one comes back first.
    pub fn search_own_cluster(&self, anomaly: Anomaly) {
        self.return_to_own_cluster();
        self.driver.open(Destination::Find(anomaly));
    }

    pub(super) fn show_error(self: &Rc<Self>, error: LessonError) {
        self.change(|lessons| (lessons.trouble, lessons.fetching) = (Some(error), None));
    }

    /// Opens a lesson where an earlier visit has left it, or else at its first step.
    pub(super) async fn begin_lesson(self: &Rc<Self>, origin: Origin, text: &str) {
        self.opened_in.set(Some(text::language()));
        self.open_text(origin, text, None).await;
    }

    pub(super) async fn open_text(
        self: &Rc<Self>,
        origin: Origin,
        text: &str,
        place: Option<SavedPlace>,
    ) {
        let (text, name) = (Rc::<str>::from(text), origin.name().to_owned());
        self.store.reduce_mut(|lessons| {
            lessons.task.take_if(|_| !origin.is_task());
            lessons.text = Some(Rc::clone(&text));
        });
        let lesson = match Lesson::parse(&text) {
            Ok(lesson) => Rc::new(lesson),
            Err(mistakes) => return self.show_error(LessonError::mistakes(&name, &text, mistakes)),
        };
        let commands = lesson.setup.iter().chain(lesson.tries().flatten()).chain(&lesson.solution);
        Driver::fetch_code(&Code::missing(commands.map(String::as_str))).await;
        // It is in the same file as this code.
        let _ = super::SLOTS.load().await;
        let is_from_visit = place.is_none();
        let task = origin.is_kept().then(|| open_task_id(&origin, &lesson.title));
        let place = place.or_else(|| SavedPlace::read(&*platform::text_storage(), task?.name()));
        let was_rewritten = place.as_ref().is_some_and(|place| !place.is_in(&lesson));
        let place = place.filter(|_| !was_rewritten);
        // Tests check the solutions of the page's own lessons. A task was checked by the version that assigned it.
        let is_checked = matches!(origin, Origin::Own(_));
        let opened = (origin, Rc::clone(&lesson), text);
        let result = match &place {
            Some(place) => self.resume(opened, place, replayer(place).await),
            None => self.attend(opened, false),
        };
        let wants_tools = asks_for_tools(&platform::query(), &platform::fragment());
        self.change(|lessons| {
            let Some(open) = lessons.open.as_mut().filter(|_| result.is_ok()) else { return };
            open.is_in_playground =
                open.is_in_playground && !is_from_visit || wants_tools || needs_playground(&lesson);
            lessons.resumed_at = (is_from_visit && place.is_some()).then_some(open.step);
            lessons.was_rewritten = was_rewritten;
        });
        match result {
            Ok(()) if is_checked => {}
            Ok(()) => self.check_solution(&lesson),
            Err(error) => self.show_error(LessonError::new(&name, error.message)),
        }
    }

    /// Starts a lesson in a new cluster.
    fn attend(self: &Rc<Self>, (origin, lesson, text): Opened, is_solution: bool) -> Result<()> {
        self.put_aside();
        self.leave_own_cluster();
        let (progress, recorder) = self.state(|lessons| match &lessons.task {
            Some(task) => ((task.progress)(), Some(task.recorder)),
            None => (self.kept(&origin, &lesson), None),
        });
        let mut open =
            LessonProgress::begin(origin, lesson, progress, &mut self.driver.session_mut())?;
        (open.is_solution, open.recorder) = (is_solution, recorder);
        open.is_preview =
            self.state(|lessons| lessons.task.as_ref().is_some_and(|it| it.is_preview));
        self.show(open, text, None);
        Ok(())
    }

    /// Shows a lesson whose cluster is in the session. `lost` is why its earlier run is missing.
    pub(super) fn show(self: &Rc<Self>, open: LessonProgress, text: Rc<str>, lost: Option<String>) {
        self.add_entry(Some(&open.origin).filter(|origin| !origin.is_task()));
        self.change(|lessons| {
            lessons.clusters.push(self.driver.session().cluster());
            (lessons.trouble, lessons.fetching, lessons.flaw) = (None, None, None);
            (lessons.text, lessons.open_text) = (Some(Rc::clone(&text)), Some(text));
            (lessons.open, lessons.lost, lessons.resumed_at) = (Some(open), lost, None);
            lessons.was_rewritten = false;
        });
    }

    /// Restarts the open lesson. The progress is kept.
    pub fn begin_again(self: &Rc<Self>, is_solution: bool) {
        let opened = self.state(|lessons| {
            let open = lessons.open.as_ref()?;
            let opened = (open.origin.clone(), Rc::clone(&open.lesson), lessons.open_text.clone()?);
            Some((opened, open.is_in_playground))
        });
        let Some((opened, is_in_playground)) = opened else { return };
        let name = opened.0.name().to_owned();
        self.focus_next("lesson-title");
        match self.attend(opened, is_solution) {
            Ok(()) => self.change_open(&|open, _| open.is_in_playground = is_in_playground),
            Err(error) => self.show_error(LessonError::new(&name, error.message)),
        }
    }

    /// Restarts the open lesson with its questions, also for later visits.
    pub fn start_again(self: &Rc<Self>) {
        self.begin_again(false);
        self.change_open(&|open, _| {
            open.ask_again();
            SavedPlace::forget(&mut *platform::text_storage(), id_of(open).name());
        });
    }

    /// Restarts the lesson, and returns to the start of the current step.
    pub fn restart_step(self: &Rc<Self>) {
        let step = self.state(|lessons| lessons.open.as_ref().map_or(0, |open| open.step));
        self.begin_again(false);
        self.focus_next("lesson-step");
        self.change_open(&|open, session| open.skip_to(step, session));
    }

    /// Restarts the lesson, and runs its solution.
    pub fn show_solution(self: &Rc<Self>) {
        self.begin_again(true);
        let solution = self.state(|lessons| {
            let open = lessons.open.as_ref()?;
            Some((open.solution(), open.groups.last()?.len()))
        });
        if let Some((group, count)) = solution {
            self.carry_out(group, 0..count);
        }
    }

    /// Returns to the assignment, or to the course. In the playground, the lesson's cluster stays until it
    /// is replaced.
    pub fn leave_lesson(self: &Rc<Self>) {
        let card = |open: &LessonProgress| format!("lesson-{}", open.origin.name());
        let closed = self.state(|lessons| lessons.open.as_ref().map(card));
        let had_own_screen = self.has_own_screen();
        self.put_aside();
        self.add_entry(None);
        let task = self.change(|lessons| lessons.task.take());
        match task {
            Some(task) => self.driver.open(Destination::Tab(task.home)),
            None if had_own_screen => {
                self.return_to_own_cluster();
                self.driver.open(Destination::Tab(COURSE));
            }
            None => {}
        }
        self.change(|lessons| {
            lessons.trouble = None;
            lessons.focus = closed;
        });
    }

    /// Runs commands of the open lesson, one after the other.
    pub fn carry_out(self: &Rc<Self>, group: usize, lines: std::ops::Range<usize>) {
        self.change_open(&|open, session| open.queue(group, lines.clone(), session));
        self.show_commands();
    }

    /// Starts the commands that wait, and brings the picture into view if there are any.
    pub(super) fn show_commands(self: &Rc<Self>) {
        if self.state(|lessons| lessons.open.as_ref().is_some_and(LessonProgress::is_busy)) {
            focus::reveal_picture();
        }
        self.run_next_commands();
    }

    /// Finishes all running and waiting commands of the lesson at once.
    pub fn hurry_lesson(self: &Rc<Self>) {
        self.change_open(&LessonProgress::finish_all);
    }

    /// Checks whether the reader has taken a turn. If so, closes the inspector or the menu of a node.
    fn notice_turn(self: &Rc<Self>) {
        let notice = |open: &mut LessonProgress| open.notice_turn(&mut self.driver.session_mut());
        if self.follow(|lessons| lessons.open.as_mut().is_some_and(notice)) {
            let this = Rc::clone(self);
            // The click that gave the command may give more.
            platform::after(0, move || {
                this.driver.select(None);
                this.change(|lessons| lessons.focus = Some("step-next".to_owned()));
            });
        }
    }

    /// Runs the next commands of the lesson that are due.
    pub(super) fn run_next_commands(self: &Rc<Self>) {
        let start = |open: &mut LessonProgress| open.start_next(&mut self.driver.session_mut());
        while self.follow(|lessons| lessons.open.as_mut().is_some_and(start)) {}
    }

    /// Checks which goals were reached or spoiled, and reports them. Solutions that the page runs do
    /// not count.
    pub(super) fn update_goals(&self) {
        self.follow(|lessons| {
            let Some(open) = &mut lessons.open else { return false };
            let spoiled = open.spoiled();
            let reports = open.judge_goals(&self.driver.session());
            let is_counted = !open.is_solution;
            if reports.is_empty() && open.spoiled() == spoiled {
                return false;
            }
            for proof in std::mem::take(&mut open.proofs) {
                lessons.task.iter().for_each(|task| task.on_proof.emit(proof.clone()));
            }
            lessons.keep(None);
            for report in reports.into_iter().filter(|_| is_counted) {
                host::report_goal(&report);
                lessons.news = Some(report);
            }
            true
        });
    }

    /// Goes to another step of the open lesson.
    pub fn go_to_step(self: &Rc<Self>, step: usize) {
        self.focus_next("lesson-step");
        self.change_open(&|open, session| open.go_to_step(step, session));
    }

    /// Goes to just after an event. The lesson panel stays open.
    pub fn go_to(self: &Rc<Self>, point: &Point) {
        self.change_open(&|open, session| open.visit(point, session));
        focus::reveal_picture();
    }

    /// Chooses the view of a new step. Within a step, the reader can choose another.
    pub(super) fn show_step_view(&self) {
        let wanted = self.state(|lessons| {
            let session = self.driver.session();
            let open = lessons.open.as_ref().filter(|open| open.is_here(&session))?;
            let (cluster, needs_ring) = (session.cluster(), open.needs_ring());
            Some(Wanted { cluster, step: open.step, kind: open.view()?, needs_ring })
        });
        if self.wanted.replace(wanted) != wanted {
            Views::of(&self.driver).choose(wanted.map(|it| it.kind));
            self.driver.open(match wanted.is_none_or(|it| it.needs_ring) {
                true => Destination::Ring,
                false => Destination::Timeline,
            });
        }
    }

    /// Moves the open lesson into the playground, because another tab of that has opened.
    pub(super) fn give_way(self: &Rc<Self>) {
        if self.state(|lessons| lessons.open.is_some()) {
            self.change_open(&|open, _| open.is_in_playground = true);
        }
    }
}

/// Fetches all that the replay of a saved run needs.
async fn replayer(place: &SavedPlace) -> Result<share::Replayer> {
    share::replayer(place.run.clone().map_err(Error::refused)?).await
}
