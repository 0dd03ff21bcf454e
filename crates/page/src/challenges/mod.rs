//! Challenges on the page: the player's turns, their words, and the stars.
//!
//! ```text
//!   a choice on the ring ──▶ Play: the moves and the turn ──▶ Game (lab) ──▶ Board ──▶ Stage
//!                        └─▶ Solving: a puzzle's task ──▶ Attempt (lab) ──┘
//! ```
//!
//! Must not depend on: DOM elements, the network.

pub mod diagram;
mod play;
mod prompt;
mod record;
mod solving;
#[cfg(test)]
mod tests;
pub mod words;

pub use play::{Play, Source};
pub use record::Record;
pub use solving::Solving;

use crate::session::Stage;
use ringscope_engine::base::Result;
use ringscope_lab::challenge::{File, attack_of, notation};

/// The open challenge, of either kind.
pub enum Playing {
    Game(Box<Play>),
    Puzzle(Box<Solving>),
}

impl Playing {
    /// # Errors
    /// If a command of the challenge is impossible.
    pub fn new(file: File) -> Result<Self> {
        Ok(match file {
            File::Game(challenge) => Self::Game(Play::new(challenge)?.into()),
            File::Puzzle(puzzle) => Self::Puzzle(Solving::new(puzzle)?.into()),
        })
    }

    /// Carries out one of the board's choices.
    pub fn choose(&mut self, id: &str) {
        match self {
            Self::Game(play) => play.choose(id),
            Self::Puzzle(solving) => solving.choose(id),
        }
    }

    /// Shows the solution of a link.
    ///
    /// # Errors
    /// If these are no moves of the challenge.
    pub fn watch(&mut self, moves: &str) -> Result<()> {
        match self {
            Self::Game(play) => {
                play.watch(attack_of(moves, &play.challenge().program.clients)?, None)
            }
            Self::Puzzle(solving) => solving.watch(moves),
        }
    }

    /// The player's best solution, for a link.
    pub fn solution(&self) -> Option<String> {
        match self {
            Self::Game(play) => {
                Some(notation(play.best.as_ref()?, &play.challenge().program.clients))
            }
            Self::Puzzle(solving) => solving.solution(),
        }
    }

    /// The stars that the player's moves have won.
    pub fn record(&self) -> Record {
        match self {
            Self::Game(play) => play.record().unwrap_or_default(),
            Self::Puzzle(solving) => solving.record(),
        }
    }

    /// The name of the view beside the ring.
    pub fn view(&self) -> &str {
        match self {
            Self::Game(_) => "item",
            Self::Puzzle(solving) => &solving.attempt.task.view,
        }
    }

    /// # Errors
    /// As [`Stage::show_on_board`].
    pub fn show(&self, stage: &mut Stage) -> Result<()> {
        match self {
            Self::Game(play) => {
                stage.show_on_board(play.game.world(), play.board())?;
                // A frame has to follow, also after a turn that took no time.
                stage.playing |= play.is_running;
            }
            Self::Puzzle(solving) => {
                let world = solving.attempt.world();
                stage.show_on_board(world, solving.board())?;
                stage.focus_on_board(solving.attempt.task.item_in(world).ok());
            }
        }
        Ok(())
    }
}
