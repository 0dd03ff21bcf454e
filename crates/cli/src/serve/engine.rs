//! Runs the cluster. Requests that are waiting together enter at the same virtual
//! time.

use std::collections::VecDeque;
use std::path::PathBuf;
use std::sync::Mutex;
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::Duration as RealDuration;

use tokio::sync::oneshot::Sender;

use super::followers::{Feed, Followers};
use super::insights::Insights;
use super::kinesis::Kinesis;
use super::lifecycle::{Lifecycle, Stages};
use super::lines::Script;
use super::pace::{Pace, Time};
use super::requests::{Client, Waiting};
use super::s3::S3Jobs;
use super::state::StateFile;
use super::watch::Watch;
use crate::import::Tables;
use ringscope_dynamodb::{ApiError, Output, WorldAccess};
use ringscope_engine::base::{Region, RequestId, Result, VirtualTime};
use ringscope_engine::sim::{ClusterConfig, Command, Event, World};
use ringscope_engine::travel::Keep;
use ringscope_scenario::Session;

/// How often virtual time follows the date while no request arrives.
const IDLE: RealDuration = RealDuration::from_millis(100);
/// Limit on the requests that enter at the same virtual time.
const MAX_BATCH: usize = 1_024;
/// Limits on the simulation steps between two looks for new requests: while virtual time follows
/// real time, and while requests wait in fast mode. A workload may need more than the computer can
/// do. Virtual time falls behind then.
const MAX_STEPS_IN_PACE: u64 = 50_000;
const MAX_STEPS_FOR_REQUESTS: u64 = 1_000_000;

/// A message from a connection to the engine.
pub enum Ask {
    /// `title` describes the request to pages that follow the cluster, if there are any.
    Request {
        operation: String,
        body: String,
        region: Region,
        title: Option<String>,
        /// The header by which a watcher finds the request's test.
        label: Option<String>,
        reply: Sender<Response>,
    },
    Lines {
        text: String,
        reply: Sender<Result<String>>,
    },
    Follow {
        reply: Sender<Feed>,
    },
}

/// The response to a client.
pub type Response = std::result::Result<Output, ApiError>;

pub struct Engine {
    /// `None` only while a line of the scenario language runs.
    pub(super) world: Option<World>,
    pub(super) session: Session,
    pub(super) pace: Pace,
    pub(super) state: Option<StateFile>,
    pub(super) followers: Followers,
    /// The configuration of the cluster that `reset` creates.
    pub(super) fresh: ClusterConfig,
    /// The tables of that cluster.
    pub(super) tables: Tables,
    /// The statuses of tables.
    pub(super) stages: Stages,
    /// Exports and imports; `None` without a folder for buckets.
    pub(super) s3_jobs: Option<S3Jobs>,
    pub(super) kinesis: Kinesis,
    pub(super) insights: Insights,
    pub(super) watch: Option<Watch>,
    /// Whether a table may have changed since `watch_tables` was last called.
    pub(super) has_altered: bool,
    /// The scripts that wait for their next turn.
    pub(super) scripts: VecDeque<Script>,
    /// In the order in which they began.
    pub(super) waiting: Vec<Waiting>,
    /// Simulation steps before the present world began to count its own.
    pub(super) happened: u64,
    /// Buffer for events, which is reused.
    taken: Vec<Event>,
}

impl Engine {
    /// `state` must contain exactly this world.
    pub fn new(world: World, state: Option<StateFile>, time: Time) -> Self {
        Self {
            stages: Stages::new(Lifecycle::Instant),
            s3_jobs: None,
            kinesis: Kinesis::default(),
            insights: Insights::default(),
            watch: None,
            has_altered: true,
            happened: 0,
            fresh: *world.config(),
            tables: Tables::default(),
            pace: Pace::new(time, world.date()),
            world: Some(world),
            session: Session::keeping(Keep::PAGE),
            state,
            followers: Followers::default(),
            scripts: VecDeque::new(),
            waiting: Vec::new(),
            taken: Vec::new(),
        }
    }

    /// Keeps what happens, so that the command `record` can write it into this folder.
    pub fn with_recordings(mut self, folder: Option<PathBuf>) -> Self {
        let count = self.count();
        if let (Some(folder), Some(world)) = (folder, &mut self.world) {
            self.followers.keep_tape(folder);
            self.followers.keep_tape_short(world, count);
        }
        self
    }

    /// Answers requests until the last connection is closed, and then saves the state.
    ///
    /// # Errors
    /// If the state cannot be saved.
    pub fn run(engine: &Mutex<Self>, asks: &Receiver<Ask>) -> Result<()> {
        let lock = || engine.lock().expect("no request has crashed the engine");
        lock().watch_tables();
        loop {
            let time_to_wait = lock().time_to_wait();
            let first = asks.recv_timeout(time_to_wait);
            let is_over = matches!(first, Err(RecvTimeoutError::Disconnected));
            let mut engine = lock();
            engine.take(first.into_iter().chain(asks.try_iter().take(MAX_BATCH)));
            if is_over {
                return engine.end();
            }
            engine.go_on();
        }
    }

    /// Whether a turn has little to do besides its requests: no waiting, no files, no workload.
    pub(super) fn answers_at_once(&self) -> bool {
        self.pace.time == Time::Fast
            && self.state.is_none()
            && self.s3_jobs.is_none()
            && !self.kinesis.is_active()
            && self.scripts.is_empty()
            && !self.world().has_workload()
    }

    /// Begins a turn: lets these messages enter.
    pub(super) fn take(&mut self, asks: impl IntoIterator<Item = Ask>) {
        let mut asks = asks.into_iter().peekable();
        self.pass_time(asks.peek().is_some());
        for ask in asks {
            match ask {
                Ask::Request { operation, body, region, title, label, reply } => {
                    let watched = self.show_request(&operation, &body, region, label.as_deref());
                    if let Some(title) = title {
                        let (count, now) = (self.count(), self.world().now());
                        self.followers.title(count, now, &title);
                    }
                    let client = Client::new(&operation, reply, watched);
                    self.begin(&operation, &body, region, client);
                    self.watch_tables();
                }
                Ask::Follow { reply } => {
                    let count = self.count();
                    if let Some(world) = &mut self.world {
                        let _ = reply.send(self.followers.add(world, count));
                    }
                }
                Ask::Lines { text, reply } => self.take_turn(Script::new(&text, reply)),
            }
        }
    }

    /// Ends a turn: continues all that is in progress.
    pub(super) fn go_on(&mut self) {
        if self.pace.time == Time::Fast {
            let announced = self.world().announcements();
            self.settle_briefly();
            if let Some(end) = self.world().indexed_by(announced) {
                self.run_until(end);
                self.collect();
            }
            self.hasten_collection();
        }
        self.go_on_with_s3_jobs();
        self.go_on_with_deliveries();
        self.go_on_with_scripts();
        self.keep_small();
        let count = self.count();
        if let Some(world) = &mut self.world {
            self.followers.send_if_due(world, count);
            self.followers.keep_tape_short(world, count);
        }
    }

    /// Lets the time pass in which tombstones are collected, if they slow down reads. The date stands still
    /// meanwhile. A page that follows the cluster would see the jump.
    fn hasten_collection(&mut self) {
        let is_free =
            self.waiting.is_empty() && self.scripts.is_empty() && self.followers.is_empty();
        let Some(world) = self.world.as_mut().filter(|_| is_free) else { return };
        if let Some(span) = world.take_time_to_collect() {
            self.set_date(true);
            self.run_until(self.world().now() + span);
            self.collect();
        }
    }

    fn end(&mut self) -> Result<()> {
        self.settle_briefly();
        self.go_on_with_s3_jobs();
        self.go_on_with_deliveries();
        self.deliver_all();
        self.show_recording();
        let count = self.count();
        let kept = self.state.as_mut().zip(self.world.as_mut());
        kept.map_or(Ok(()), |(state, world)| state.replace(world, count))
    }

    /// Follows the settings of tables that the server itself acts on.
    pub(super) fn watch_tables(&mut self) {
        if self.has_altered {
            self.watch_destinations();
            self.world.iter().for_each(|world| self.insights.watch(world));
            self.has_altered = false;
        }
    }

    /// Returns how long to wait for the next request.
    fn time_to_wait(&self) -> RealDuration {
        let world = self.world();
        let is_ready = |s3_jobs: &S3Jobs| s3_jobs.is_ready(world.date());
        if !self.scripts.is_empty() || self.s3_jobs.as_ref().is_some_and(is_ready) {
            return RealDuration::ZERO;
        }
        match world.next_at() {
            Some(next) if !self.waiting.is_empty() => {
                RealDuration::from_micros(next.since(world.now()).0).min(IDLE)
            }
            _ => IDLE,
        }
    }

    /// Lets as much virtual time pass as real time has passed, and sets the date if necessary.
    fn pass_time(&mut self, is_busy: bool) {
        let passed = self.pace.passed();
        // A line that waits lets the time pass itself, and shows what happens in it.
        if !self.scripts.iter().any(Script::is_waiting) {
            self.run_until(self.world().now() + passed);
        }
        self.set_date(is_busy);
        self.collect();
    }

    /// Lets virtual time pass, for a limited number of steps.
    fn run_until(&mut self, end: VirtualTime) {
        let Some(world) = &mut self.world else { return };
        let is_due = |world: &World| world.next_at().is_some_and(|at| at <= end);
        if !(0..MAX_STEPS_IN_PACE).all(|_| is_due(world) && world.step()) {
            world.run_until(end);
        }
    }

    pub(super) fn set_date(&mut self, is_busy: bool) {
        let shown = self.world().date();
        if let Some(command) = self.pace.set_date(shown, is_busy) {
            self.apply(command).expect("the date can always be set");
        }
    }

    /// In fast mode, lets virtual time pass until all requests are answered.
    pub(super) fn let_requests_end(&mut self) {
        if self.pace.time == Time::Fast {
            self.settle();
        }
    }

    /// Lets virtual time pass until all requests are answered.
    pub(super) fn settle(&mut self) {
        while !self.waiting.is_empty() {
            self.settle_briefly();
        }
    }

    /// Does the same, but for a limited number of steps.
    pub(super) fn settle_briefly(&mut self) {
        let end = self.world().happenings() + MAX_STEPS_FOR_REQUESTS;
        while !self.waiting.is_empty() && self.world().happenings() < end {
            if let Some(world) = &mut self.world {
                while world.trace().events().is_empty() && world.happenings() < end {
                    assert!(world.step(), "every request is answered, be it by a failure");
                }
            }
            self.collect();
        }
    }

    /// Takes the answers since the last call, and responds to the clients whose requests are
    /// complete.
    fn collect(&mut self) {
        let Some(world) = &mut self.world else { return };
        if world.trace().events().is_empty() {
            return;
        }
        let taken = world.take_events(std::mem::take(&mut self.taken));
        taken.iter().for_each(|event| self.note(event));
        self.taken = taken;
        self.answer();
    }

    /// Adds the results so far to the state file's log. They must come before a command that changes
    /// their table.
    pub(super) fn note_results(&mut self) {
        let count = self.count();
        if let Some((state, world)) = self.state.as_mut().zip(self.world.as_mut()) {
            state.note_acknowledged(count, world);
        }
    }

    /// Writes commands and acknowledged writes to the state file.
    ///
    /// # Errors
    /// If the file cannot be written.
    pub(super) fn keep(&mut self) -> Result<()> {
        let count = self.count();
        let Some((state, world)) = self.state.as_mut().zip(self.world.as_mut()) else {
            return Ok(());
        };
        state.note_acknowledged(count, world);
        state.flush(world, count)
    }

    /// Replaces the state file if its log has become long, because a restart replays it.
    fn keep_small(&mut self) {
        let count = self.count();
        let Some((state, world)) = self.state.as_mut().zip(self.world.as_mut()) else { return };
        // Writes of workloads have no response that would add them to the log.
        state.note_acknowledged(count, world);
        match state.keep_short(world, count) {
            Ok(true) => self.pace.begin_anew(),
            Ok(false) => {}
            Err(error) => notice!("{error}. The old state file stays in use"),
        }
    }

    /// Returns the number of simulation steps since the engine began.
    pub(super) fn count(&self) -> u64 {
        self.happened + self.world().happenings()
    }
}

impl WorldAccess for Engine {
    fn world(&self) -> &World {
        self.world.as_ref().expect("the world is only away while a line is carried out")
    }

    fn apply(&mut self, command: Command) -> Result<Option<RequestId>> {
        let (count, now) = (self.count(), self.world().now());
        self.note_results();
        if let Some(state) = &mut self.state {
            state.note(count, now, Some(&command));
        }
        self.followers.command(count, now, &command);
        self.has_altered |=
            command.request().is_none() && !matches!(command, Command::SetDate { .. });
        self.world.as_mut().map_or(Ok(None), |world| world.apply(command))
    }
}
