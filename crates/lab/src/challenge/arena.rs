//! The cluster and the clients of a challenge, with or without a fix.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use super::condition::{NOTHING, stored_value};
use super::program::{Position, response};
use super::{Challenge, Program, Remedy, Setup, config};
use crate::adversary::{Label, Next, Run, Target};
use ringscope_engine::base::{ClientId, Duration, Error, NodeId, Result};
use ringscope_engine::protocol::{Action, Change, ClientRequest, Guard, Part, Transaction};
use ringscope_engine::sim::{ClusterConfig, Command, TraceMode, World};
use ringscope_engine::travel::History;
use ringscope_scenario::{Line, cluster_commands, parse};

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
    /// The listed fix that it has.
    fix: Option<usize>,
    /// The cluster after the setup.
    history: Rc<History>,
    /// Whether runs record all that a replay needs.
    is_recorded: bool,
    /// The requests that were parsed, by step and text. Parsing would take most of a run's time.
    requests: Rc<RefCell<BTreeMap<(usize, String), Command>>>,
}

impl Arena {
    /// # Errors
    /// If the setup or a step has a command that is impossible, or has no place in a challenge.
    pub fn new(challenge: Rc<Challenge>, remedy: Option<&Remedy>) -> Result<Self> {
        let (fix, settings) = match remedy {
            Some(Remedy::Listed(at)) => (Some(*at), challenge.fixes[*at].settings.as_str()),
            Some(Remedy::Settings(settings)) => (None, settings.as_str()),
            None => (None, ""),
        };
        let history = Rc::new(set_up(&challenge.setup, settings)?);
        let arena = Self { challenge, fix, history, is_recorded: false, requests: Rc::default() };
        for (at, step) in arena.program().steps.iter().enumerate() {
            let sample = |term: &str| {
                Some(if term.ends_with(".context") { NOTHING } else { "0" }.to_owned())
            };
            let text = arena.program().command(at, &sample);
            arena.request(at, text).map_err(|error| error.about(&step.command))?;
        }
        Ok(arena)
    }

    pub fn program(&self) -> &Program {
        let fixed = self.fix.and_then(|at| self.challenge.fixes[at].program.as_ref());
        fixed.unwrap_or(&self.challenge.program)
    }

    pub fn config(&self) -> &ClusterConfig {
        self.history.world().config()
    }

    pub(super) fn recorded(self) -> Self {
        Self { is_recorded: true, ..self }
    }

    pub(super) fn position(&self, run: &Run, client: usize) -> Position {
        self.program().position(run, client, self.history.world().now())
    }

    /// Returns the value of a goal's term. Those about replicas have one when the run is over.
    pub(super) fn value(&self, term: &str, run: &Run, is_over: bool) -> Option<String> {
        match term.contains('/') {
            true => stored_value(&run.world, term).filter(|_| is_over),
            false => self.program().value(run, term),
        }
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
        if let Ok((Line::Query { filter: Some(_), .. } | Line::Scan { filter: Some(_), .. }, _)) =
            parse(&key.1)
        {
            return Err(Error::invalid("a step takes no filter=: give the next step an if:"));
        }
        let request = |line| match &cluster_commands(&self.history, &parse(line)?.0, client)?[..] {
            [command] if command.request().is_some() => Ok(command.clone()),
            _ => Err(Error::invalid("a step must be one request to a table of the setup")),
        };
        let command = match &key.1.split('\n').map(request).collect::<Result<Vec<_>>>()?[..] {
            [one] => one.clone(),
            writes => transaction(writes).ok_or_else(|| {
                Error::invalid("and: joins writes, with conditions on their attributes")
            })?,
        };
        self.history.world().check(&command)?;
        self.requests.borrow_mut().insert(key, command.clone());
        Ok(command)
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
        if self.challenge.judges_replicas() {
            run.settle(REST);
        }
        goals.all(|goal| goal.holds(&|term| self.value(term, run, true)))
    }
}

/// Runs the setup. `settings` replace those of its `cluster` command.
fn set_up(setup: &[String], settings: &str) -> Result<History> {
    let mut cluster = Setup::new(config(&setup[0], settings)?, MOST_STEPS / 2)?;
    if cluster.history.world().background_in(REST) > MOST_STEPS {
        return Err(Error::invalid("gossip and anti-entropy are too frequent for a challenge"));
    }
    for text in &setup[1..] {
        let result = match parse(text)?.0 {
            Line::Table { .. } | Line::Index { .. } | Line::Expire { .. } | Line::Put { .. } => {
                cluster.run(text)
            }
            _ => {
                Err(Error::invalid("after cluster, a setup can have table, index, expire and put"))
            }
        };
        result.map_err(|error| error.about(text))?;
    }
    Ok(cluster.history)
}

/// Joins writes into one transaction.
fn transaction(writes: &[Command]) -> Option<Command> {
    let part = |command: &Command| {
        let request = command.request()?;
        let Action::Write(write, guard) = request.action.clone() else { return None };
        let condition = match guard {
            Some(Guard::Attributes(condition)) => Some(condition),
            Some(Guard::Version(_)) => return None,
            _ => None,
        };
        Some(Part { key: request.key.clone(), change: Change { condition, write } })
    };
    let parts = writes.iter().map(part).collect::<Option<_>>()?;
    let action = Action::Transact(Transaction { parts, token: None }.into());
    Some(Command::Request(
        ClientRequest { action, ..ClientRequest::clone(writes[0].request()?) }.into(),
    ))
}
