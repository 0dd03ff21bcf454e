//! Challenges: the player is the network, breaks a promise in few moves, and then chooses a fix, which
//! the adversary attacks. `docs/challenges.md` describes their files.
//!
//! | file | what it does |
//! |---|---|
//! | `file` | what all files have: texts, blocks, and their kind |
//! | `format`, `notation` | read a [`Challenge`], and moves as text |
//! | `program`, `condition` | the steps of the clients, and conditions on what they saw |
//! | `arena` | a cluster with its clients, as the adversary's target |
//! | `game` | a run up to one of the player's turns |
//! | `defence` | the adversary's attempts against a fix |
//! | [`puzzle`] | challenges without an adversary |
//! | `review` | checks what a file claims |
//!
//! Player and adversary have the same turns and moves. So a systematic search can prove a par, and the
//! player can watch each run that the adversary finds.
//!
//! Must not depend on: threads, files, real time, the page.

mod arena;
mod condition;
mod defence;
mod file;
mod format;
mod game;
mod notation;
mod program;
pub mod puzzle;
mod review;
#[cfg(test)]
mod tests;

pub use arena::Arena;
pub use condition::{Condition, Outcome};
pub use defence::{Defence, Verdict};
pub use file::{File, Texts, arrow, field, has_block};
pub use game::{Game, Miss, StepState, Turn};
pub use notation::{attack_of, name_of, notation};
pub use program::Program;
pub use review::{Claim, Review, review};

use serde::{Deserialize, Serialize};

use crate::adversary::{Attack, Rules};
use ringscope_engine::base::{Duration, Error, Result, VirtualTime};
use ringscope_engine::sim::{ClusterConfig, ProtocolCode, World};
use ringscope_engine::travel::{Budget, Goal, History, Keep, Wait};
use ringscope_scenario::{Line, cluster_commands, cluster_config, parse};

#[derive(Clone, Debug, Default)]
pub struct Challenge {
    pub texts: Texts,
    pub setup: Vec<String>,
    pub program: Program,
    pub rules: Rules,
    /// Faults under which a fix must let all requests succeed.
    pub tolerated: Attack,
    /// The longest time that each of these requests may take.
    pub within: Option<Duration>,
    /// The conditions that must all hold in the end, each with its words.
    pub goals: Vec<(String, Condition)>,
    pub tips: Vec<String>,
    /// Its length is the par.
    pub solution: Attack,
    pub fixes: Vec<Fix>,
}

/// Other settings, another program, or both.
#[derive(Clone, Debug, Default)]
pub struct Fix {
    pub label: String,
    /// Arguments of a `cluster` command.
    pub settings: String,
    pub program: Option<Program>,
    /// Whether it holds in theory, and why.
    pub holds: bool,
    pub why: String,
    /// A known run that breaks it.
    pub attack: Attack,
}

/// The fix that a player tries.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Remedy {
    /// The place of one of the challenge's fixes.
    Listed(usize),
    /// Arguments of a `cluster` command.
    Settings(String),
}

impl Challenge {
    /// Whether a goal is about what the replicas store once all faults have ended.
    pub fn judges_replicas(&self) -> bool {
        self.goals.iter().flat_map(|(_, goal)| goal.subjects()).any(|it| it.contains('/'))
    }

    /// Returns the listed fix that a remedy is, or that has the same settings.
    pub fn listed(&self, remedy: &Remedy) -> Option<&Fix> {
        let config = |settings: &str| config(&self.setup[0], settings).ok();
        match remedy {
            Remedy::Listed(at) => self.fixes.get(*at),
            Remedy::Settings(own) => self
                .fixes
                .iter()
                .find(|fix| fix.program.is_none() && config(&fix.settings) == config(own)),
        }
    }
}

const MOST_NODES: u16 = 12;

/// Reads the first command. `settings` replace its arguments.
fn config(first: &str, settings: &str) -> Result<ClusterConfig> {
    ProtocolCode::install();
    let name = |word: &str| word.split('=').next().map(str::to_owned);
    let stays = |word: &&str| settings.split_whitespace().all(|it| name(it) != name(word));
    let words: Vec<&str> = first.split_whitespace().filter(stays).chain([settings]).collect();
    let config = cluster_config(&parse(&words.join(" "))?.0);
    config.filter(|it| it.nodes <= MOST_NODES).ok_or_else(|| {
        Error::invalid(format!("the setup must begin with a cluster of up to {MOST_NODES} nodes"))
    })
}

/// A cluster that runs commands, for a number of simulation steps in all.
/// Their work is limited, because the page runs them after each move.
struct Setup {
    pub history: History,
    most_steps: u64,
}

impl Setup {
    pub fn new(config: ClusterConfig, most_steps: u64) -> Result<Self> {
        Ok(Self { history: History::new(World::new(config)?, Keep::ALL_EVENTS), most_steps })
    }

    /// Runs a command. Unless a workload is running, this waits until all its messages have arrived.
    pub fn run(&mut self, text: &str) -> Result<()> {
        let ((line, client), most) = (parse(text)?, self.most_steps);
        let history = &mut self.history;
        if let Line::Run { span, until, .. } = line {
            let now = history.world().now();
            let span = span.or(until.map(|it| VirtualTime(it.0).max(now).since(now)));
            let goal = span.map_or(Goal::Idle, |span| Goal::Time(now + span));
            let stopped =
                Wait::new(goal, history.world()).with_budget(Budget::of(most)).finish(history);
            stopped.map_or(Ok(()), |why| Err(Error::refused(why)))?;
        } else {
            for command in cluster_commands(history, &line, client)? {
                history.apply(command)?;
            }
            let is_busy = |world: &World| !world.is_idle() || world.flights().next().is_some();
            history.run_while(|it| !it.has_workload() && is_busy(it) && it.happenings() < most);
        }
        match history.world().happenings() < most {
            true => Ok(()),
            false => Err(Error::refused(format!("this takes more than {most} simulation steps"))),
        }
    }
}
