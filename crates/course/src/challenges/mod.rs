//! Challenges on the page: the player's turns, their words, and the stars.
//!
//! ```text
//!   a choice on the ring ──▶ Play: the moves and the turn ──▶ Game (lab) ──▶ Board ──▶ PageSession
//!                        └─▶ Solving: a puzzle's task ──▶ Attempt (lab) ──┘
//! ```
//!
//! Must not depend on: DOM elements, the network.

pub mod diagram;
mod next;
pub mod picture;
mod play;
mod prompt;
pub mod replay;
mod solving;
#[cfg(test)]
mod tests;
pub mod tree;
pub mod trial;
pub mod turns;
pub mod words;

pub use next::next_challenge;
pub use play::{Play, Source};
pub use solving::Solving;

use self::trial::Trial;
use ringscope_engine::base::Result;
use ringscope_lab::challenge::{File, Game};
use ringscope_page::session::PageSession;
use ringscope_page::storage::TextStorage;

/// Number of items up to which the nodes show all of them.
const MOST_ITEMS: usize = 3;

/// The open challenge, of either kind.
#[derive(Clone)]
pub enum Playing {
    Game(Box<Play>),
    Puzzle(Box<Solving>),
}

/// How far the run on the board has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd)]
pub enum Phase {
    Playing,
    /// The promise is broken, or the first task is solved.
    Won,
    /// The fix holds, or the second task is solved.
    Done,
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
            Self::Game(play) => play.attack_of(moves).map(|attack| play.watch(attack)),
            Self::Puzzle(solving) => solving.watch(moves),
        }
    }

    /// The player's best solution, for a link.
    pub fn solution(&self) -> Option<String> {
        match self {
            Self::Game(play) => Some(play.notation(play.best.as_ref()?)),
            Self::Puzzle(solving) => solving.solution_of(solving.at),
        }
    }

    /// The moves that win each star, as in a link. A game's third star is for a fix, and has none.
    pub fn proofs(&self) -> [Option<String>; 3] {
        let moves = |star: usize| match self {
            Self::Game(_) => self.solution(),
            Self::Puzzle(solving) => solving.solution_of(star / 2),
        };
        [0, 1, 2].map(|star| moves(star).filter(|_| self.record().stars()[star]))
    }

    /// The solution in the challenge's file, as in a link.
    pub fn known_solution(&self) -> String {
        match self {
            Self::Game(play) => play.notation(&play.challenge().solution),
            Self::Puzzle(solving) => solving::linked(solving.at, &solving.attempt.task.solution),
        }
    }

    /// Returns the stars that the moves of a link would win.
    ///
    /// # Errors
    /// If these are no moves of the challenge.
    pub fn stars_for(mut self, moves: &str) -> Result<Record> {
        match &mut self {
            Self::Game(play) => {
                let game = Game::to_end(&play.arena, &play.attack_of(moves)?);
                play.best = (game.is_won == Some(true)).then(|| game.attack().clone());
            }
            Self::Puzzle(solving) => solving.repeat(moves)?,
        }
        Ok(self.record())
    }

    /// The stars that the player's moves have won.
    pub fn record(&self) -> Record {
        match self {
            Self::Game(play) => play.record().unwrap_or_default(),
            Self::Puzzle(solving) => solving.record(),
        }
    }

    pub fn phase(&self) -> Phase {
        match self {
            Self::Game(play) => match play.judged().and_then(Trial::holds) {
                Some(true) => Phase::Done,
                _ if play.trial.is_some() || play.seen().is_won == Some(true) => Phase::Won,
                _ => Phase::Playing,
            },
            Self::Puzzle(it) if it.attempt.is_solved() => [Phase::Won, Phase::Done][it.at],
            Self::Puzzle(_) => Phase::Playing,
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
    /// As [`PageSession::show_on_board`].
    pub fn show(&self, session: &mut PageSession) -> Result<()> {
        match self {
            Self::Game(play) => {
                session.show_on_board(play.game.world(), play.board())?;
                match play.is_at_rest() {
                    true => _ = session.hop(&mut || true),
                    // A frame has to follow, also after a turn that took no time.
                    false => session.playing = true,
                }
            }
            Self::Puzzle(solving) => solving.show(session)?,
        }
        Ok(())
    }
}

const PREFIX: &str = "ringscope/challenge/";

/// Each field is a star. They are stored as the names of those that were won. In a puzzle, the first two
/// are for the first task, and the third is for the second one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Record {
    pub is_broken: bool,
    pub is_par: bool,
    pub is_fixed: bool,
}

impl Record {
    const NAMES: [&str; 3] = ["broken", "par", "fixed"];

    pub fn of(is_won: impl Fn(usize) -> bool) -> Self {
        Self { is_broken: is_won(0), is_par: is_won(1), is_fixed: is_won(2) }
    }

    pub fn read(storage: &dyn TextStorage, challenge: &str) -> Self {
        let text = storage.read(&format!("{PREFIX}{challenge}")).unwrap_or_default();
        Self::of(|star| text.split(' ').any(|it| it == Self::NAMES[star]))
    }

    /// Returns all stored stars, each with the name of its challenge.
    pub(crate) fn all(storage: &dyn TextStorage) -> Vec<(String, Self)> {
        let names =
            storage.keys().into_iter().filter_map(|it| Some(it.strip_prefix(PREFIX)?.into()));
        names.map(|name: String| (name.clone(), Self::read(storage, &name))).collect()
    }

    /// Adds these stars to the stored ones. Returns false if the storage has no room.
    pub fn add_to(self, storage: &mut dyn TextStorage, challenge: &str) -> bool {
        let stars = self.union(Self::read(storage, challenge)).stars();
        let names: Vec<&str> = (0..3).filter(|at| stars[*at]).map(|at| Self::NAMES[at]).collect();
        storage.write(&format!("{PREFIX}{challenge}"), &names.join(" ")).is_ok()
    }

    pub fn union(self, other: Self) -> Self {
        Self::of(|star| self.stars()[star] || other.stars()[star])
    }

    pub fn stars(self) -> [bool; 3] {
        [self.is_broken, self.is_par, self.is_fixed]
    }

    pub fn count(self) -> usize {
        self.stars().into_iter().map(usize::from).sum()
    }

    /// Returns the stars of the page's own challenges as CSV.
    pub fn table<'a>(
        storage: &dyn TextStorage,
        challenges: impl Iterator<Item = &'a str>,
    ) -> String {
        challenges.fold(format!("challenge,{}\n", Self::NAMES.join(",")), |table, name| {
            let [broken, par, fixed] = Self::read(storage, name).stars().map(u8::from);
            format!("{table}{name},{broken},{par},{fixed}\n")
        })
    }
}
