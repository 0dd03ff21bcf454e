//! A program and the steps of a case, as the adversary's target.

use std::rc::Rc;
use std::sync::Arc;

use crate::case::{Case, Request, Step};
use crate::history::History;
use crate::level::{LONG_WAIT, Level, REST, Verb};
use crate::program::{Detail, Interpreter, ProgramNode, Setup, requests};
use crate::promises::Check;
use ringscope_engine::base::{Date, Duration, NodeId, VirtualTime};
use ringscope_engine::sim::{ClusterConfig, Command, EventKind, NetworkPreset, TraceMode, World};
use ringscope_lab::adversary::{Attack, Move, Next, Run, Target};

/// A client waits twice as long.
const TIMEOUT: Duration = Duration::from_ms(500);
/// The first reading of a correct clock. One that is behind must not be negative.
const FIRST_DATE: Date = Date(10_000_000);
/// In a wide search, the nodes pause after this many events of a wait, until shortly before its end.
const EVENTS_OF_WAIT: usize = 150;
/// The time that a message takes without a delay.
const LATENCY: Duration = Duration::from_ms(1);

#[derive(Clone)]
pub struct Trial {
    pub level: Rc<Level>,
    pub interpreter: Arc<dyn Interpreter>,
    pub detail: Detail,
    pub case: Case,
}

impl Trial {
    pub fn new(level: Rc<Level>, interpreter: Arc<dyn Interpreter>) -> Self {
        let detail = if level.counts_copies() { Detail::Disks } else { Detail::Stops };
        Self { level, interpreter, detail, case: Case::default() }
    }

    pub fn with(&self, case: Case) -> Self {
        Self { case, ..self.clone() }
    }

    /// Makes the moves of the case. Returns the run if it breaks a promise.
    pub fn play(&self) -> Option<Run> {
        let start = Run::new(self, &self.level.rules);
        start.play(self, &mut |run, point| run.follow(point, &self.case.attack))
    }

    /// Returns when a step begins, or `None` while it waits for a response.
    fn beginning(&self, step: &Step, run: &Run) -> Option<VirtualTime> {
        let client = step.request.filter(|_| step.overlaps).map(|it| it.client);
        let mut open = self.case.requests().zip(&run.requests).filter(|(_, it)| it.ended.is_none());
        if open.any(|(it, _)| client.is_none_or(|client| client == it.client)) {
            return None;
        }
        let previous = run.world.trace().events().iter().rfind(|event| match event.kind {
            EventKind::Answered { .. } => !step.overlaps,
            ref kind => matches!(kind, EventKind::Asked { .. }),
        });
        let since = previous.map(|it| it.at).max(run.rests.last().map(|(_, end)| *end));
        let at = since.unwrap_or_default() + step.wait;
        if !self.level.is_wide || step.request.is_some() {
            return Some(at);
        }
        let late = run.world.flights().filter(|it| it.arrives_at.since(it.sent_at) > LATENCY);
        late.map(|it| it.arrives_at).chain([at]).max()
    }

    fn next_step(&self, run: &Run) -> Option<&Step> {
        self.case.steps.get(run.requests.len() + run.rests.len())
    }

    fn command(&self, request: &Request, run: &Run) -> Command {
        let (level, Request { client, verb, key, value, via }) = (&*self.level, *request);
        let value = value.and_then(|at| requests::string(&level.values[at]));
        let context = (verb == Verb::Put && level.has_siblings())
            .then(|| Check { level, history: &History::of(&self.case, run) }.context_for(request));
        let request = requests::request(client, verb, &level.keys[key], [value, context.flatten()]);
        Command::RequestVia(via, request.into())
    }
}

impl Target for Trial {
    const VARIANTS: usize = 3;
    const RESTARTS_AFTER_WIPE: bool = true;

    fn start(&self) -> World {
        let config = ClusterConfig {
            nodes: self.level.nodes,
            vnodes: 1,
            n: 1,
            r: 1,
            w: 1,
            seed: self.case.seed,
            network: NetworkPreset::Ideal,
            timeout: TIMEOUT,
            ..ClusterConfig::default()
        };
        let (interpreter, counts_by_second) = (Arc::clone(&self.interpreter), self.level.is_wide);
        let setup = Setup { interpreter, detail: self.detail, counts_by_second };
        let mut world =
            World::with_setup::<ProgramNode>(config, setup).expect("the level was checked");
        let date = Command::SetDate { date: FIRST_DATE, stands: false };
        for command in [Command::DefineTable(requests::TABLE.clone()), date] {
            world.apply(command).expect("a new cluster takes both");
        }
        world.trace_from_here(if self.detail < Detail::All {
            TraceMode::Watched
        } else {
            TraceMode::Full
        });
        world.run_until(VirtualTime::ZERO);
        world
    }

    fn nodes(&self, _: &World) -> Vec<NodeId> {
        self.level.replicas(self.case.requests().last().map_or(0, |it| it.key))
    }

    fn next(&self, run: &Run) -> Next {
        if run.world.failure().is_some() {
            return Next::End;
        }
        let Some(step) = self.next_step(run) else {
            return if run.world.outstanding_count() > 0 { Next::Wait } else { Next::End };
        };
        let is_busy = self.level.is_wide && run.steps_waited >= EVENTS_OF_WAIT && !step.overlaps;
        match (self.beginning(step, run), &step.request) {
            (None, _) => Next::Wait,
            (Some(at), _) if is_busy && run.world.now() + LONG_WAIT < at => {
                Next::Skip(VirtualTime(at.0 - LONG_WAIT.0))
            }
            (Some(at), _) if run.world.now() < at => Next::WaitUntil(at),
            (_, Some(request)) => Next::Send(step.label, self.command(request, run).into()),
            (_, None) => Next::RestAs(step.label, run.world.now() + REST),
        }
    }

    fn is_broken(&self, run: &mut Run) -> bool {
        Check { level: &self.level, history: &History::of(&self.case, run) }.breach().is_some()
    }

    fn simpler(&self) -> Vec<Self> {
        self.case.simpler(&self.level).into_iter().map(|case| self.with(case)).collect()
    }

    fn adapt(&self, attack: &Attack) -> Attack {
        self.case.adapt(attack)
    }

    fn detail(&self, _: &Run) -> usize {
        self.case.detail(&self.level)
    }

    fn delay(&self) -> Option<Duration> {
        self.case.delay
    }

    fn allows(&self, run: &Run, made: Move) -> bool {
        match made {
            Move::Wipe(_) => History::of(&self.case, run).wiped.is_none(),
            // Each would put off a rest that is due.
            Move::Delay(_) | Move::Duplicate(_) if self.level.is_wide => {
                run.world.outstanding_count() > 0
                    || self.next_step(run).is_none_or(|it| it.request.is_some())
            }
            _ => true,
        }
    }

    /// All latencies are the same here, but a removed request changes the random numbers of the others.
    fn variant(&self, number: u64) -> Self {
        self.with(Case { seed: self.case.seed.wrapping_add(number), ..self.case.clone() })
    }
}
