//! A cluster that takes requests and scenario commands. Its time passes only when its user lets it.

use crate::LoadObject;
use ringscope_dynamodb::{
    ApiError, Awaiting, Call, Output, Response, WorldAccess, awaits_any, exchange,
};
use ringscope_engine::base::{ClientId, Duration, Error, EventSeq, RequestId, Result, VirtualTime};
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::{ClusterConfig, Command, Event, EventKind, Limits, TraceMode, World};
use ringscope_engine::travel::{Budget, Goal, History, Keep, Timeline, Wait, Waited};
use ringscope_scenario::{Line, Session, cluster_config, parse};

/// The number of steps after which events are taken from the world, so that they do not pile up.
const SLICE: u32 = 4_096;

/// The client that sends all requests.
const CLIENT: ClientId = ClientId(0);

/// A cluster, with or without a record of its run.
pub struct Cluster {
    /// Carries out commands. It contains the world of a cluster with a record.
    session: Session,
    /// The world of a cluster without a record.
    bare: Option<World>,
    /// The events since the last call of [`Cluster::take_events`]; `None` if nothing listens.
    news: Option<Vec<Event>>,
    /// Memory for events, reused.
    taken: Vec<Event>,
}

impl Cluster {
    /// Creates a cluster.
    ///
    /// # Errors
    /// If the configuration is invalid.
    pub fn new(config: ClusterConfig, record: bool) -> Result<Self> {
        let (session, taken) = (Session::keeping(Keep::PAGE), Vec::new());
        let mut cluster = Self { session, bare: None, news: None, taken };
        match record {
            true => cluster.session.begin(World::new(config)?),
            false => cluster.bare = Some(World::with_trace(config, TraceMode::Answers)?),
        }
        Ok(cluster)
    }

    pub(super) fn world(&self) -> &World {
        let world = self.bare.as_ref().or_else(|| self.session.world());
        world.expect("a cluster always has a world")
    }

    pub fn now(&self) -> VirtualTime {
        self.world().now()
    }

    /// Sends requests that enter at the current instant, in this order. Lets time pass until each
    /// has its response.
    pub fn send(
        &mut self,
        requests: impl IntoIterator<Item = impl FnOnce(&World) -> std::result::Result<Call, ApiError>>,
    ) -> Vec<std::result::Result<Output, ApiError>> {
        let mut scene = self.scene();
        if let Ground::Recorded(history) = &mut scene.ground {
            history.begin_line();
        }
        exchange(&mut scene, CLIENT, requests)
    }

    /// Sends one request as an SDK sends it, with its input as JSON text. Returns the HTTP status
    /// and the body of the response, also for an error.
    pub fn request(&mut self, operation: &str, body: &str) -> (u16, String) {
        let results = self.send([|world: &World| Call::parse(operation, body, world)]);
        let Response { status, body } = Response::of(&results[0]);
        (status, body)
    }

    /// Lets time pass.
    ///
    /// # Errors
    /// If virtual time would end before: no time passes then. If it takes more work than one call
    /// may do: the error says up to when time has passed.
    pub fn advance(&mut self, span: Duration) -> Result<()> {
        let end = Limits::END.since(self.now());
        if span > end {
            return Err(Error::refused(format!(
                "cannot advance beyond {}, the end of virtual time",
                Limits::END
            )));
        }
        // Listeners get all events at once, so these have to fit into memory.
        let work = if self.news.is_some() { Limits::WORK } else { Limits::WORK_WITHOUT_EVENTS };
        let wait = Wait::new(Goal::Time(self.now() + span), self.world());
        let (mut wait, mut scene) = (wait.with_budget(Budget::of(work)), self.scene());
        loop {
            let seen = scene.ground.world().trace().end();
            let mut pauses = 1..SLICE / Wait::STEPS_AT_ONCE;
            let waited = wait.go_on(scene.ground.timeline(), &mut || pauses.next().is_some());
            scene.visit_events(seen, &mut |_| {});
            match waited {
                Waited::Done => return Ok(()),
                Waited::Paused => {}
                Waited::Stopped(report) => {
                    return Err(Error::refused(report.trim_end().to_owned()));
                }
            }
        }
    }

    /// Carries out commands of the scenario language, one for each line, and returns their output.
    /// Empty lines and comments are skipped.
    ///
    /// # Errors
    /// If a command is invalid. Those before it have been carried out.
    pub fn command(&mut self, text: &str) -> Result<String> {
        let is_comment = |line: &str| {
            line.is_empty() || line == "---" || line.starts_with('#') || line.starts_with("//")
        };
        let lines: Vec<(usize, &str)> =
            (1..).zip(text.lines().map(str::trim)).filter(|(_, line)| !is_comment(line)).collect();
        let mut shown = String::new();
        for (number, line) in &lines {
            let carried_out = parse(line).and_then(|(line, client)| self.execute(&line, client));
            shown += &carried_out.map_err(|error| match lines.len() {
                1 => error,
                _ => Error { message: format!("line {number}: {}", error.message), ..error },
            })?;
        }
        Ok(shown)
    }

    fn execute(&mut self, line: &Line, client: ClientId) -> Result<String> {
        // A test heals without knowing whether its rules are used up.
        if *line == Line::Heal && self.world().check(&Command::Heal).is_err() {
            return Ok(String::new());
        }
        // A session needs a record. This one begins here, and ends with the command.
        let is_bare = self.bare.is_some();
        if let Some(mut world) = self.bare.take() {
            world.trace_from_here(TraceMode::Full);
            self.session.begin(world);
        }
        let begins_anew = cluster_config(line).is_some();
        let from = if begins_anew { EventSeq(0) } else { self.world().trace().end() };
        let carried_out = self.session.execute(line, client);
        if let Some((news, history)) = self.news.as_mut().zip(self.session.history())
            && carried_out.is_ok()
            && !moves_in_time(line)
        {
            let end = history.moment().events;
            let new = history.events().since(from).take_while(|event| event.seq < end);
            news.extend(new.cloned());
        }
        if is_bare {
            self.bare = self.session.end();
            self.update_trace_mode();
        }
        carried_out
    }

    /// Returns the state of the queues and, with a record, the totals of the requests.
    pub fn load(&self) -> LoadObject {
        LoadObject::of(self.world(), self.session.history().map(|it| &**it.metrics()))
    }

    /// Returns a snapshot of the whole world.
    pub fn snapshot(&self) -> Vec<u8> {
        self.world().snapshot()
    }

    /// Replaces the world, and its record, by that of a snapshot. Returns a notice for the user if
    /// only the data could be restored.
    ///
    /// # Errors
    /// If the bytes are not a snapshot, or a damaged one. Nothing has changed then.
    pub fn restore(&mut self, bytes: &[u8]) -> Result<Option<String>> {
        let opened = World::open(bytes)?;
        let (notice, world) = (opened.notice(), opened.world);
        match &mut self.bare {
            Some(bare) => {
                *bare = world;
                self.update_trace_mode();
            }
            None => {
                self.session.end();
                self.session.begin(world);
            }
        }
        Ok(notice)
    }

    /// Starts or stops keeping events for [`Cluster::take_events`].
    pub fn listen(&mut self, listens: bool) {
        self.news = match listens {
            true => Some(self.news.take().unwrap_or_default()),
            false => None,
        };
        self.update_trace_mode();
    }

    /// Makes a world without a record trace only responses, unless there is a listener.
    fn update_trace_mode(&mut self) {
        let mode = if self.news.is_some() { TraceMode::Watched } else { TraceMode::Answers };
        self.bare.iter_mut().for_each(|world| world.trace_from_here(mode));
    }

    /// Returns the events since the last call, if it listens.
    pub fn take_events(&mut self) -> Vec<Event> {
        self.news.as_mut().map(std::mem::take).unwrap_or_default()
    }

    fn scene(&mut self) -> Exchange<'_> {
        let ground = match &mut self.bare {
            Some(world) => Ground::Bare(world, &mut self.taken),
            None => {
                let history = self.session.history_mut();
                Ground::Recorded(history.expect("a cluster always has a world"))
            }
        };
        Exchange { ground, news: self.news.as_mut(), immediate_answers: Vec::new() }
    }
}

/// Whether a command moves to another time of the run. The events there are not new.
fn moves_in_time(line: &Line) -> bool {
    matches!(
        line,
        Line::Back(_)
            | Line::Forward(_)
            | Line::Goto { .. }
            | Line::Undo
            | Line::Branch { .. }
            | Line::Discard(_)
            | Line::Restore { .. }
    )
}

/// The world, with its record or without.
enum Ground<'a> {
    Recorded(&'a mut History),
    /// With reused memory for its events.
    Bare(&'a mut World, &'a mut Vec<Event>),
}

impl Ground<'_> {
    fn world(&self) -> &World {
        match self {
            Ground::Recorded(history) => history.world(),
            Ground::Bare(world, _) => world,
        }
    }

    fn timeline(&mut self) -> &mut dyn Timeline {
        match self {
            Ground::Recorded(history) => *history,
            Ground::Bare(world, _) => *world,
        }
    }

    /// Passes the events since `from` to `see`.
    fn look(&mut self, from: EventSeq, see: &mut dyn FnMut(&Event)) {
        match self {
            Ground::Recorded(history) => {
                let end = history.moment().events;
                let events = history.events();
                // After going back in time, the history also has the events after the present one.
                events.since(from).take_while(|event| event.seq < end).for_each(see);
            }
            Ground::Bare(world, taken) => {
                **taken = world.take_events(std::mem::take(*taken));
                taken.iter().for_each(see);
            }
        }
    }
}

/// The world, and the list of events for listeners.
struct Exchange<'a> {
    ground: Ground<'a>,
    news: Option<&'a mut Vec<Event>>,
    /// Answers that arrived while a command was applied, before anything waited for them: a restore
    /// from a backup has its data at once.
    immediate_answers: Vec<(RequestId, Answer)>,
}

impl Exchange<'_> {
    /// Runs the world as long as `goes_on` is true. Passes each event to `take`, and to listeners.
    fn flow(&mut self, mut goes_on: impl FnMut(&Ground<'_>) -> bool, take: &mut dyn FnMut(&Event)) {
        let mut seen = self.ground.world().trace().end();
        let mut left = SLICE;
        while goes_on(&self.ground) && self.ground.timeline().step() {
            left -= 1;
            if left == 0 {
                left = SLICE;
                self.visit_events(seen, take);
                seen = self.ground.world().trace().end();
            }
        }
        self.visit_events(seen, take);
    }

    fn visit_events(&mut self, from: EventSeq, take: &mut dyn FnMut(&Event)) {
        let news = &mut self.news;
        self.ground.look(from, &mut |event| {
            take(event);
            if let Some(news) = news {
                news.push(event.clone());
            }
        });
    }
}

impl WorldAccess for Exchange<'_> {
    fn world(&self) -> &World {
        self.ground.world()
    }

    fn apply(&mut self, command: Command) -> Result<Option<RequestId>> {
        let from = self.ground.world().trace().end();
        let began = match &mut self.ground {
            Ground::Recorded(history) => history.apply(command)?,
            Ground::Bare(world, _) => world.apply(command)?,
        };
        let mut early = std::mem::take(&mut self.immediate_answers);
        self.visit_events(from, &mut |event| {
            if let EventKind::Answered { request, answer, .. } = &event.kind {
                early.push((*request, answer.clone()));
            }
        });
        self.immediate_answers = early;
        Ok(began)
    }
}

impl Awaiting for Exchange<'_> {
    fn await_answers(&mut self, requests: &[RequestId], take: &mut dyn FnMut(usize, &Answer)) {
        for (request, answer) in self.immediate_answers.drain(..) {
            if let Ok(at) = requests.binary_search(&request) {
                take(at, &answer);
            }
        }
        let (mut done, announced) = (0, self.world().announcements());
        self.flow(|ground| awaits_any(ground.world(), requests, &mut done), &mut |event| {
            if let EventKind::Answered { request, answer, .. } = &event.kind
                && let Ok(at) = requests.binary_search(request)
            {
                take(at, answer);
            }
        });
        if let Some(end) = self.world().indexed_by(announced) {
            self.flow(|ground| ground.world().next_at().is_some_and(|at| at <= end), &mut |_| {});
        }
    }
}
