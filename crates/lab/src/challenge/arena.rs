//! The cluster and the clients of a challenge, with or without a fix.

use std::cell::RefCell;
use std::rc::Rc;

use super::condition::stored_value;
use super::program::{Position, response};
use super::{Challenge, Condition, Program};
use crate::adversary::{Label, Next, Run, Target};
use ringscope_engine::base::{ClientId, Duration, Error, NodeId, Result, SortedMap};
use ringscope_engine::sim::{Command, TraceMode, World};
use ringscope_engine::travel::{History, Keep};
use ringscope_scenario::{Line, cluster_commands, cluster_config, parse};

const MOST_NODES: u16 = 12;
/// A run ends after this many requests, whatever its program says.
const MOST_REQUESTS: usize = 60;
/// The same for simulation steps, and the limit on those of the setup.
const MOST_STEPS: u64 = 20_000;
const LONGEST_COMMAND: usize = 2_000;
/// The time between the end of all faults and the look at the replicas.
const REST: Duration = Duration::from_ms(60_000);

#[derive(Clone)]
pub struct Arena {
    pub challenge: Rc<Challenge>,
    pub fix: Option<usize>,
    /// The cluster after the setup.
    history: Rc<History>,
    /// Whether runs record all that a replay needs.
    is_recorded: bool,
    /// The requests that were parsed, by step and text. Parsing would take most of a run's time.
    requests: Rc<RefCell<SortedMap<(usize, String), Command>>>,
}

impl Arena {
    /// # Errors
    /// If the setup or a step has a command that is impossible, or has no place in a challenge.
    pub fn new(challenge: Rc<Challenge>, fix: Option<usize>) -> Result<Self> {
        let history =
            Rc::new(set_up(&challenge.setup, fix.map_or("", |at| &challenge.fixes[at].settings))?);
        let arena = Self { challenge, fix, history, is_recorded: false, requests: Rc::default() };
        for (at, step) in arena.program().steps.iter().enumerate() {
            let text = arena.program().command(at, &|_| Some("0".to_owned()));
            arena.request(at, text).map_err(|error| about(&step.command, &error))?;
        }
        Ok(arena)
    }

    pub fn program(&self) -> &Program {
        let fixed = self.fix.and_then(|at| self.challenge.fixes[at].program.as_ref());
        fixed.unwrap_or(&self.challenge.program)
    }

    pub(super) fn recorded(self) -> Self {
        Self { is_recorded: true, ..self }
    }

    pub(super) fn position(&self, run: &Run, client: usize) -> Position {
        self.program().position(run, client, self.history.world().now())
    }

    /// Whether a goal holds. Those about replicas can only when the run is over.
    pub(super) fn holds(&self, goal: &Condition, run: &Run, is_over: bool) -> bool {
        goal.holds(&|term| match term.contains('/') {
            true => stored_value(&run.world, term).filter(|_| is_over),
            false => self.program().value(run, term),
        })
    }

    fn request(&self, step: usize, text: String) -> Result<Command> {
        let key = (step, text);
        if let Some(known) = self.requests.borrow().get(&key) {
            return Ok(known.clone());
        }
        if key.1.len() > LONGEST_COMMAND {
            return Err(Error::invalid(format!("a step can have {LONGEST_COMMAND} bytes")));
        }
        let client = ClientId(self.program().steps[step].client as u16 + 1);
        match &cluster_commands(&self.history, &parse(&key.1)?.0, client)?[..] {
            [command] if command.request().is_some() => {
                self.requests.borrow_mut().insert(key, command.clone());
                Ok(command.clone())
            }
            _ => Err(Error::invalid("a step must be one request to a table of the setup")),
        }
    }
}

impl Target for Arena {
    const IN_TURNS: bool = true;

    fn start(&self) -> World {
        let mut world = self.history.world().clone();
        if !self.is_recorded {
            world.trace_from_here(TraceMode::Watched);
        }
        world
    }

    fn nodes(&self, world: &World) -> Vec<NodeId> {
        (0..world.config().nodes).map(NodeId).collect()
    }

    fn next(&self, run: &Run) -> Next {
        let Program { clients, steps } = self.program();
        let positions: Vec<Position> =
            (0..clients.len()).map(|it| self.position(run, it)).collect();
        let due = positions.iter().filter_map(|&(at, since)| {
            let (step, mut since) = (steps.get(at)?, since?);
            if let Some(other) = step.after {
                (positions[steps[other].client].0 > other).then_some(())?;
                since = response(run, other).map_or(since, |(ended, _)| since.max(ended));
            }
            Some((since + step.wait, at))
        });
        match due.min() {
            _ if run.requests.len() >= MOST_REQUESTS || run.world.happenings() > MOST_STEPS => {
                Next::End
            }
            Some((time, _)) if run.world.now() < time => Next::WaitUntil(time),
            Some((_, at)) => {
                let text = self.program().command(at, &|term| self.program().value(run, term));
                let request = self.request(at, text).ok().filter(|it| run.world.check(it).is_ok());
                request.map_or(Next::End, |request| Next::Send(at as Label, request.into()))
            }
            None if positions.iter().any(|(_, since)| since.is_none()) => Next::Wait,
            None => Next::End,
        }
    }

    fn is_broken(&self, run: &mut Run) -> bool {
        let mut goals = self.challenge.goals.iter().map(|(_, goal)| goal);
        if goals.clone().flat_map(Condition::subjects).any(|it| it.contains('/')) {
            run.settle(REST);
        }
        goals.all(|goal| self.holds(goal, run, true))
    }
}

/// Runs the setup. `settings` replace those of its `cluster` command.
fn set_up(setup: &[String], settings: &str) -> Result<History> {
    let (first, others) = setup.split_first().expect("a challenge has a setup");
    let name = |word: &str| word.split('=').next().map(str::to_owned);
    let stays = |word: &&str| settings.split_whitespace().all(|it| name(it) != name(word));
    let first: Vec<&str> = first.split_whitespace().filter(stays).chain([settings]).collect();
    let config =
        cluster_config(&parse(first.join(" ").trim())?.0).filter(|it| it.nodes <= MOST_NODES);
    let world = World::new(config.ok_or_else(|| {
        Error::invalid(format!("the setup must begin with a cluster of up to {MOST_NODES} nodes"))
    })?)?;
    if world.background_in(REST) > MOST_STEPS {
        return Err(Error::invalid("gossip and anti-entropy are too frequent for a challenge"));
    }
    let mut history = History::new(world, Keep::ALL_EVENTS);
    for text in others {
        prepare(&mut history, text).map_err(|error| about(text, &error))?;
    }
    Ok(history)
}

fn prepare(history: &mut History, text: &str) -> Result<()> {
    let (line, _) = parse(text)?;
    if !matches!(line, Line::Table { .. } | Line::Index { .. } | Line::Put { .. }) {
        return Err(Error::invalid("after cluster, a setup can have table, index and put"));
    }
    for command in cluster_commands(history, &line, ClientId(0))? {
        history.apply(command)?;
    }
    let is_busy = |world: &World| !world.is_idle() || world.flights().next().is_some();
    history.run_while(|world| is_busy(world) && world.happenings() < MOST_STEPS / 2);
    match is_busy(history.world()) {
        true => Err(Error::invalid("the setup is too long")),
        false => Ok(()),
    }
}

fn about(command: &str, error: &Error) -> Error {
    Error::invalid(format!("{command}: {}", error.message))
}
