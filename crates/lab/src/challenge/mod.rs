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
//! | `setup` | runs the commands that prepare a cluster |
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
mod setup;
#[cfg(test)]
mod tests;

pub use arena::Arena;
pub use condition::{Condition, Outcome};
pub use defence::{Defence, Verdict};
pub use file::{File, Texts};
pub use game::{Game, StepState};
pub use notation::{attack_of, name_of, notation};
pub use program::Program;
pub use review::{Claim, Review, review};

use serde::{Deserialize, Serialize};

use crate::adversary::{Attack, Rules};
use ringscope_engine::base::Duration;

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
    /// Returns the listed fix that a remedy is, or that has the same settings.
    pub fn listed(&self, remedy: &Remedy) -> Option<&Fix> {
        let config = |settings: &str| setup::config(&self.setup[0], settings).ok();
        match remedy {
            Remedy::Listed(at) => self.fixes.get(*at),
            Remedy::Settings(own) => self
                .fixes
                .iter()
                .find(|fix| fix.program.is_none() && config(&fix.settings) == config(own)),
        }
    }
}
