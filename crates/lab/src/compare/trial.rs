//! The run of one configuration, and what became of its requests while nodes were out of reach.

use std::collections::VecDeque;

use super::difference::DifferenceWatch;
use super::{Configuration, Film, Results};
use ringscope_engine::base::{ClientId, Duration, Error, NodeId, RequestId, Result, VirtualTime};
use ringscope_engine::protocol::{Answer, MessageKind};
use ringscope_engine::sim::{
    Command, Count, Event, EventKind, Limits, ProtocolCode, QueueStatus, TraceMode, Verdict, World,
};
use ringscope_engine::travel::{History, Keep, Metrics};
use ringscope_scenario::{Line, commands, parse};
use std::collections::{BTreeMap, BTreeSet};

/// How long a workload without a duration runs.
const USUAL_SPAN: Duration = Duration::from_ms(10_000);
/// How long replicas get after the last request until they must agree.
const REST: Duration = Duration::from_ms(60_000);
/// Maximum number of requests in a workload.
const MAX_REQUESTS: u64 = 1_000_000;
/// Maximum number of simulation steps in one run, which is enough for `MAX_REQUESTS`.
const MAX_STEPS: u64 = 32 * Limits::BACKGROUND;
/// Number of steps after which new events are evaluated.
const STEPS: u64 = 512;

/// The run of one configuration, in progress.
pub struct Trial {
    world: World,
    lines: VecDeque<(Line, ClientId)>,
    phase: Phase,
    steps: u64,
    metrics: Metrics,
    first_stale: Option<(RequestId, VirtualTime)>,
    reads_of_earlier: u64,
    outages: OutageWatch,
    differences: DifferenceWatch,
    /// The messages of requests and of background work, up to the end of the last request.
    traffic: [Count; 2],
    took: Duration,
    queues: Vec<(NodeId, QueueStatus)>,
    film: Option<Film>,
    /// A buffer that is used again.
    events: Vec<Event>,
}

/// What the run is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// Nothing: the next line is due.
    Line,
    /// A line waits until this time.
    Until(VirtualTime),
    /// A line, or the end of the script, waits until nothing but background work is left.
    Idle,
    /// The last request has ended. The replicas have until this time to agree.
    Rest(VirtualTime),
    Done,
}

impl Trial {
    /// # Errors
    /// If the configuration is not valid, or a line cannot be understood.
    pub fn new(configuration: &Configuration) -> Result<Self> {
        ProtocolCode::install();
        let lines = configuration.lines().map(parse);
        Ok(Self {
            world: World::with_trace(configuration.cluster, TraceMode::Watched)?,
            lines: lines.collect::<Result<_>>()?,
            phase: Phase::Line,
            steps: 0,
            metrics: Metrics::default(),
            first_stale: None,
            reads_of_earlier: 0,
            outages: OutageWatch::default(),
            differences: DifferenceWatch::default(),
            traffic: [Count::default(); 2],
            took: Duration::default(),
            queues: Vec::new(),
            film: None,
            events: Vec::new(),
        })
    }

    /// Continues for about this many steps of the simulation. Returns whether anything is left.
    ///
    /// # Errors
    /// If a line is impossible at its time, or the run is too long.
    pub fn advance(&mut self, steps: u64) -> Result<bool> {
        let end = self.steps + steps;
        while self.phase != Phase::Done && self.steps < end {
            self.go_on()?;
        }
        Ok(self.phase != Phase::Done)
    }

    /// The finished part, from 0 to 1.
    pub fn progress(&self) -> f64 {
        let now = self.world.now().0 as f64;
        match (self.phase, self.world.workloads_end()) {
            (Phase::Done, _) => 1.0,
            (Phase::Rest(_), _) => 0.95,
            (_, Some(end)) => (now / end.0.max(1) as f64).min(1.0) * 0.9,
            (_, None) => 0.0,
        }
    }

    fn go_on(&mut self) -> Result<()> {
        let phase = self.phase;
        self.phase = match phase {
            Phase::Line => match self.lines.pop_front() {
                Some((line, client)) => self.carry_out(&line, client)?,
                None => {
                    self.end_endless_workloads();
                    Phase::Idle
                }
            },
            Phase::Until(end) if !self.pass(|world| world.next_at().is_none_or(|at| at > end)) => {
                Phase::Until(end)
            }
            Phase::Until(end) => {
                self.film_until(end);
                self.world.run_until(end);
                Phase::Line
            }
            Phase::Idle if !self.pass(World::is_idle) => Phase::Idle,
            Phase::Idle if !self.lines.is_empty() => Phase::Line,
            Phase::Idle => {
                self.film_until(self.world.now() + Duration(1));
                self.traffic = traffic(&self.world);
                self.took = self.world.now().since(VirtualTime::ZERO);
                let nodes = (0..self.world.config().nodes).map(NodeId);
                self.queues = nodes.filter_map(|it| Some((it, self.world.queue(it)?))).collect();
                Phase::Rest(self.world.now() + REST)
            }
            Phase::Rest(_) if self.differences.differing() == 0 => Phase::Done,
            Phase::Rest(end) => {
                match self.pass(|world| world.next_at().is_none_or(|at| at > end)) {
                    true => Phase::Done,
                    false => Phase::Rest(end),
                }
            }
            Phase::Done => Phase::Done,
        };
        self.observe();
        match self.steps > MAX_STEPS {
            true => Err(Error::refused(format!(
                "this run is too long: after {MAX_STEPS} steps of the simulation it is only at {}. \
                 Use a shorter or slower workload",
                self.world.now()
            ))),
            false => Ok(()),
        }
    }

    fn step(&mut self) -> bool {
        if self.film.is_some() && !matches!(self.phase, Phase::Rest(_)) {
            self.film_until(self.world.next_at().unwrap_or_default());
        }
        self.world.step()
    }

    fn film_until(&mut self, end: VirtualTime) {
        self.film.iter_mut().for_each(|film| film.record_until(end, &mut self.world));
    }

    /// Records a film of the run, from now on.
    pub fn filmed(self) -> Self {
        Self { film: Some(Film::new()), ..self }
    }

    pub fn take_film(&mut self) -> Option<Film> {
        self.film.take()
    }

    /// Lets some time pass. Returns whether the condition holds.
    fn pass(&mut self, is_over: impl Fn(&World) -> bool) -> bool {
        for _ in 0..STEPS {
            if is_over(&self.world) || !self.step() {
                return true;
            }
            self.steps += 1;
        }
        false
    }

    fn carry_out(&mut self, line: &Line, client: ClientId) -> Result<Phase> {
        let now = self.world.now();
        match line {
            Line::Run { span: Some(span), .. } => return Ok(Phase::Until(now + *span)),
            Line::Run { until: Some(until), .. } => {
                return Ok(Phase::Until(VirtualTime(until.0).max(now)));
            }
            // The end of the script lets time pass as well.
            Line::Run { .. } if self.lines.is_empty() => return Ok(Phase::Line),
            Line::Run { .. } => return Ok(Phase::Idle),
            _ => {}
        }
        for command in self.commands(line, client)? {
            if let Some(workload) = command.workload() {
                let requests = workload.requests_in(workload.span.unwrap_or(USUAL_SPAN));
                if requests > MAX_REQUESTS {
                    return Err(Error::refused(format!(
                        "{line} makes about {requests} requests, and a comparison can have at most \
                         {MAX_REQUESTS}: use a shorter or slower workload"
                    )));
                }
            }
            let request = self.world.apply(command)?;
            while request.is_some_and(|it| self.world.awaits(it)) && self.step() {
                self.steps += 1;
            }
        }
        Ok(Phase::Line)
    }

    /// Translates a line. Lines refer to the history of a run, which has a full trace.
    fn commands(&self, line: &Line, client: ClientId) -> Result<Vec<Command>> {
        let mut copy = self.world.clone();
        copy.trace_from_here(TraceMode::Full);
        commands(&History::new(copy, Keep::PAGE), line, client)
    }

    /// Gives workloads without an end the usual duration, from now on.
    fn end_endless_workloads(&mut self) {
        if self.world.workloads().iter().any(|running| running.ends().is_none()) {
            let at = self.world.now() + USUAL_SPAN;
            let command = Box::new(Command::StopWorkload(None));
            let stop = self.world.apply(Command::Schedule { at, command });
            stop.expect("a running workload can be stopped");
        }
    }

    /// Takes the new events into account.
    fn observe(&mut self) {
        self.events = self.world.take_events(std::mem::take(&mut self.events));
        for event in &self.events {
            self.metrics.observe(event);
            if let Some(film) = &mut self.film {
                film.observe(event, &self.world);
            }
            if self.metrics.stale == 1 && self.first_stale.is_none() {
                self.first_stale = event.kind.request().map(|request| (request, event.at));
            }
            if let EventKind::Answered { is_write: false, client, .. } = event.kind
                && matches!(event.verdict(), Verdict::Outranked { .. })
            {
                self.reads_of_earlier += u64::from(!client.is_service());
            }
            self.outages.observe(event);
            self.differences.observe(event, &self.world);
        }
    }

    /// Returns the results, once [`Self::advance`] has returned false.
    pub fn finish(self) -> Results {
        let still_differing = self.differences.differing();
        let [requested, background] = self.traffic;
        Results {
            reads: self.metrics.reads,
            writes: self.metrics.writes,
            stale: self.metrics.stale,
            first_stale: self.first_stale,
            lost_writes: self.metrics.lost_writes,
            reads_of_earlier: self.reads_of_earlier,
            outage: self.outages.outage,
            requested,
            background,
            differing: self.differences.spans,
            still_differing,
            took: self.took,
            retries: self.metrics.retries,
            failed_attempts: self.metrics.failed_attempts,
            queues: self.queues,
        }
    }
}

/// Returns the messages of requests, and those of background work.
fn traffic(world: &World) -> [Count; 2] {
    let mut all = [Count::default(); 2];
    for kind in MessageKind::all() {
        let (sum, count) = (&mut all[usize::from(kind.is_background())], world.traffic().of(kind));
        sum.messages += count.messages;
        sum.bytes += count.bytes;
    }
    all
}

/// The requests that began or ended while a node was down, paused or partitioned off.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Outage {
    pub requests: u64,
    pub failed: u64,
}

/// Follows the faults of a run, and counts the requests during them.
#[derive(Default)]
pub struct OutageWatch {
    down: BTreeSet<NodeId>,
    is_partitioned: bool,
    /// For each request without a response, whether a fault was active when it began.
    open: BTreeMap<RequestId, bool>,
    /// Whether the last response was counted as a failure.
    has_counted_failure: bool,
    pub outage: Outage,
}

impl OutageWatch {
    fn is_active(&self) -> bool {
        self.is_partitioned || !self.down.is_empty()
    }

    pub fn observe(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Crashed { node, .. } => {
                self.down.insert(*node);
            }
            EventKind::Restarted { node, .. } | EventKind::Resumed { node, .. } => {
                self.down.remove(node);
            }
            EventKind::Commanded(command) => match **command {
                Command::Pause(node) => {
                    self.down.insert(node);
                }
                Command::Split(_) => self.is_partitioned = true,
                Command::Heal => self.is_partitioned = false,
                _ => {}
            },
            EventKind::Asked { request, .. } => {
                self.open.insert(*request, self.is_active());
            }
            EventKind::Answered { request, answer, .. } => {
                let is_during = self.open.remove(request) == Some(true) || self.is_active();
                let has_failed = matches!(answer, Answer::Failed(_));
                self.has_counted_failure = is_during && has_failed;
                self.outage.requests += u64::from(is_during);
                self.outage.failed += u64::from(self.has_counted_failure);
            }
            // Only the last attempt of a request counts.
            EventKind::BacksOff { .. } if self.has_counted_failure => {
                self.outage.requests -= 1;
                self.outage.failed -= 1;
            }
            _ => {}
        }
    }
}
