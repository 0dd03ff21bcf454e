//! Exercises as tasks. Each is a line with open values, and a pool of lines that complete it.
//!
//! Students, paper and question banks get only the lines of the pool. So a stored assignment does not change
//! when a later version draws other numbers from a seed.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::{Assignment, Task};
use crate::practice::{Exercise, Kind, Line, MOST_DRAWS};
use ringscope_engine::base::{Error, Result, joined};
use ringscope_page::text;

pub const MOST_LINES: usize = 200;
pub const MOST_POINTS: usize = 100;
const POINTS: usize = 4;
/// After so many lines in a row that the pool has already, the open values allow hardly any other.
const MOST_REPEATS: usize = 50;
/// After so many exercises that have not reached their level, the given values hardly allow that level. Each
/// further exercise then gets only a few draws.
const MOST_MISSES: usize = 3;
const FEW_DRAWS: usize = 20;
/// The distances between the first seeds of two tasks, and of two assignments. Closer ones would share variants.
const SEEDS_PER_TASK: u32 = 10_000;
const SEEDS_PER_ASSIGNMENT: u32 = 1_000_000;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pool {
    /// For a wholly right answer.
    pub points: usize,
    /// They differ from each other, and there is at least one. In a stored pool, two lines can have one look.
    pub lines: Vec<String>,
}

impl Pool {
    /// Completes a line from its seed and the following ones.
    fn draw(line: &Line, points: usize) -> Result<Self> {
        let (mut lines, mut looks, mut repeats, mut misses) = (Vec::new(), BTreeSet::new(), 0, 0);
        for number in 0.. {
            let most_draws = if misses < MOST_MISSES { MOST_DRAWS } else { FEW_DRAWS };
            let drawn = match Exercise::completing_within(line, number, most_draws) {
                Err(error) if lines.is_empty() => return Err(error),
                drawn => drawn.ok(),
            };
            misses += usize::from(drawn.as_ref().is_none_or(|it| it.draws == MOST_DRAWS));
            let new = drawn.filter(|it| looks.insert(it.look())).map(|it| it.line.to_string());
            repeats = if new.is_some() { 0 } else { repeats + 1 };
            lines.extend(new);
            if lines.len() == MOST_LINES || repeats == MOST_REPEATS {
                break;
            }
        }
        Ok(Self { points, lines })
    }

    /// Returns the points for so many right parts of all. Only a wholly right answer gets all points.
    pub(super) fn points_for(&self, [right, all]: [usize; 2]) -> usize {
        ((2 * self.points * right + all) / (2 * all)).min(self.points - usize::from(right < all))
    }

    pub(super) fn check(&self) -> Result<()> {
        if !(1..=MOST_LINES).contains(&self.lines.len()) {
            return Err(super::damaged());
        }
        points(&self.points.to_string()).map(drop)
    }
}

/// Reads the points of an exercise.
///
/// # Errors
/// If they are no whole number, or too many.
pub fn points(text: &str) -> Result<usize> {
    text.trim().parse().ok().filter(|it| (1..=MOST_POINTS).contains(it)).ok_or_else(|| {
        Error::invalid(text!("An exercise can have 1 to {most} points", most = MOST_POINTS))
    })
}

/// Reads the line in a text for [`Assignment::add_exercise`], without the time that its pool takes.
///
/// # Errors
/// If the line is wrong.
pub fn checked_line(text: &str) -> Result<Line> {
    let (line, _) = line_and_points(text)?;
    Exercise::completing(&line, 0).map(|_| line)
}

fn line_and_points(text: &str) -> Result<(Line, usize)> {
    let (given, rest): (Vec<_>, Vec<_>) =
        text.split_whitespace().partition(|it| it.to_lowercase().starts_with("points="));
    let given = given.last().and_then(|it| it.split_once('='));
    let points = given.map_or(Ok(POINTS), |(_, value)| points(value))?;
    Ok((Line::parse(&joined(rest, " "))?, points))
}

impl Task {
    /// The line of an exercise, with its open values. None for another task.
    pub fn line(&self) -> Option<Line> {
        self.pool.as_ref().and_then(|_| Line::parse(&self.text).ok())
    }

    /// Makes it the exercise of this line, with a new pool.
    ///
    /// # Errors
    /// If the line's values are impossible, or too many.
    pub fn set_line(&mut self, line: &Line) -> Result<()> {
        self.pool = Some(Pool::draw(line, self.pool.as_ref().map_or(POINTS, |it| it.points))?);
        self.text = line.to_string();
        Ok(())
    }
}

impl Assignment {
    /// Adds the exercise of a line, which can also have `points=`. Without a seed of its own, it gets one
    /// from `seed`. With the seed 1, the first variants of a kind are those of `ringscope exercise`.
    ///
    /// # Errors
    /// If the line is wrong, or the assignment is full.
    pub fn add_exercise(&mut self, text: &str, seed: u32) -> Result<()> {
        self.check_room(1)?;
        let (mut line, points) = line_and_points(text)?;
        let (earlier, name) = self.free_name(line.kind);
        let own = seed
            .wrapping_sub(1)
            .wrapping_mul(SEEDS_PER_ASSIGNMENT)
            .wrapping_add(earlier * SEEDS_PER_TASK + 1);
        line.seed.get_or_insert(own.into());
        let pool = Some(Pool::draw(&line, points)?);
        self.add(Task { name, text: line.to_string(), images: Vec::new(), pool })
    }

    /// Returns the first free one of `clocks`, `clocks-2` and so on, with the number of those before it.
    fn free_name(&self, kind: Kind) -> (u32, String) {
        let name = |earlier: u32| match earlier {
            0 => (earlier, kind.name().to_owned()),
            _ => (earlier, format!("{}-{}", kind.name(), earlier + 1)),
        };
        let is_free = |(_, name): &(u32, String)| self.tasks.iter().all(|task| task.name != *name);
        (0..).map(name).find(is_free).expect("there are more names than tasks")
    }

    pub fn exercises(&self) -> impl Iterator<Item = (&Task, &Pool)> {
        self.tasks.iter().filter_map(|it| Some((it, it.pool.as_ref()?)))
    }
}
