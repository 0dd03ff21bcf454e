//! Challenges: the player is the network, breaks a promise in few moves, and then chooses a fix, which
//! the adversary attacks. `docs/challenges.md` describes their files.
//!
//! | file | what it does |
//! |---|---|
//! | `format`, `notation` | read a [`Challenge`], and moves as text |
//! | `program`, `condition` | the steps of the clients, and conditions on what they saw |
//! | `arena` | a cluster with its clients, as the adversary's target |
//! | `game` | a run up to one of the player's turns |
//! | `defence` | the adversary's attempts against a fix |
//! | `review` | checks what a file claims |
//!
//! Player and adversary have the same turns and moves. So a systematic search can prove a par, and the
//! player can watch each run that the adversary finds.
//!
//! Must not depend on: threads, files, real time, the page.

mod arena;
mod condition;
mod defence;
mod format;
mod game;
mod notation;
mod program;
mod review;
#[cfg(test)]
mod tests;

pub use arena::Arena;
pub use condition::{Condition, Outcome};
pub use defence::{Defence, Verdict};
pub use game::{Game, StepState};
pub use notation::{attack_of, notation};
pub use program::Program;
pub use review::{Review, review};

use crate::adversary::{Attack, Rules};

#[derive(Clone, Debug, Default)]
pub struct Challenge {
    pub title: String,
    /// The text before the game, in Markdown.
    pub story: String,
    /// The text after it.
    pub debriefing: String,
    /// The name or address of the lesson that explains it.
    pub lesson: Option<String>,
    pub setup: Vec<String>,
    pub program: Program,
    pub rules: Rules,
    /// Faults under which a fix must let all requests succeed.
    pub tolerated: Attack,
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
