//! The different exercises of an assignment, and which of them go on paper or into a question bank.
//!
//! ```text
//!   the lines of a task    ├─ kept for paper ─┤ ··· ◀── a bank takes its questions from the end ─┤
//! ```
//!
//! Students see a bank's solutions, so a bank has no exercise of the paper. The two may be saved at different
//! times, so each task keeps its first lines for paper even if the bank knows of none.

use std::collections::BTreeSet;

use crate::homework::{Assignment, Pool, Task, pool};
use crate::practice::{Exercise, Kind, Look};
use ringscope_engine::base::{Error, Result};
use ringscope_page::text;

/// The variants A to Z. A task with few lines keeps half of them.
const KEPT_FOR_PAPER: usize = 26;
/// The most exercises in all variants together.
const MOST_EXERCISES: usize = 5_000;

/// The size of a question bank.
#[derive(Clone, Copy, Debug)]
pub struct BankSize {
    /// For each task.
    pub questions: usize,
    /// The variants on paper that the bank must leave out. 0 without an exam on paper.
    pub variants: usize,
}

impl BankSize {
    pub const USUAL_QUESTIONS: usize = 30;
}

#[derive(Clone, Default)]
pub struct Stock {
    pub(super) title: String,
    pub(super) shelves: Vec<Shelf>,
}

/// The exercises of one task.
#[derive(Clone)]
pub(super) struct Shelf {
    name: String,
    kind: Kind,
    pub pool: Pool,
    /// Each look once. Those of the same size as the first come first.
    entries: Vec<Entry>,
}

#[derive(Clone)]
pub(super) struct Entry {
    line: String,
    look: Look,
}

impl Entry {
    pub fn exercise(&self) -> Result<Exercise> {
        Exercise::of(&self.line)
    }
}

impl Shelf {
    fn read(task: &Task, pool: &Pool) -> Result<Self> {
        let all: Vec<_> =
            pool.lines.iter().map(|line| Exercise::of(line)).collect::<Result<_>>()?;
        let (kind, size) = (all[0].kind(), all[0].size());
        let (alike, others): (Vec<_>, Vec<_>) = all.iter().partition(|it| it.size() == size);
        let entry = |it: &Exercise| Entry { line: it.line.to_string(), look: it.look() };
        let (mut entries, mut looks) =
            (Vec::from_iter(alike.into_iter().chain(others).map(entry)), BTreeSet::new());
        entries.retain(|entry| looks.insert(entry.look));
        Ok(Self { name: task.name.clone(), kind, pool: pool.clone(), entries })
    }
}

/// Checks the number of variants, or of questions for each task, of an assignment with so many exercises.
///
/// # Errors
/// If the assignment has no exercises, or the variants are too many.
pub fn check_count(count: usize, exercises: usize) -> Result<()> {
    if exercises == 0 {
        return Err(Error::invalid(text!("The assignment has no exercises.")));
    }
    let most = pool::MOST_LINES.min(MOST_EXERCISES / exercises);
    if !(1..=most).contains(&count) {
        return Err(Error::refused(text!("This assignment can have 1 to {most} variants.", most)));
    }
    Ok(())
}

impl Stock {
    /// # Errors
    /// If a line of a pool is damaged.
    pub fn of(assignment: &Assignment) -> Result<Self> {
        let mut stock = Self::default();
        stock.follow(assignment).map(|()| stock)
    }

    /// Becomes the stock of a changed assignment. Only pools with other lines are read again.
    ///
    /// # Errors
    /// If a line of a pool is damaged. The stock is empty then.
    pub fn follow(&mut self, assignment: &Assignment) -> Result<()> {
        let mut known = std::mem::take(&mut self.shelves);
        let shelf = |(task, pool): (&Task, &Pool)| match known
            .iter()
            .position(|shelf| shelf.name == task.name && shelf.pool == *pool)
        {
            Some(at) => Ok(known.swap_remove(at)),
            None => Shelf::read(task, pool),
        };
        self.shelves = assignment.exercises().map(shelf).collect::<Result<_>>()?;
        self.title.clone_from(&assignment.title);
        Ok(())
    }

    /// Returns an exercise of each task. A task with too few begins again. No variant has an exercise twice,
    /// if its tasks allow that.
    pub(super) fn variant(&self, at: usize) -> Vec<&Entry> {
        let mut taken: Vec<&Entry> = Vec::new();
        for Shelf { entries, .. } in &self.shelves {
            let first = at % entries.len();
            let is_new = |entry: &&Entry| taken.iter().all(|other| other.look != entry.look);
            let found = entries[first..].iter().chain(&entries[..first]).find(is_new);
            taken.push(found.unwrap_or(&entries[first]));
        }
        taken
    }

    fn of_kind(&self, kind: Kind) -> usize {
        self.shelves.iter().filter(|shelf| shelf.kind == kind).count()
    }

    /// Returns the exercises of so many variants, and those that are kept for paper in any case.
    fn on_paper(&self, variants: usize) -> BTreeSet<Look> {
        // Tasks of one kind may have the same exercises, and then share that half.
        let kept = Vec::from_iter(self.shelves.iter().map(|shelf| {
            let rivals = self.of_kind(shelf.kind);
            let share = if shelf.entries.len() == pool::MOST_LINES { 2 } else { 2 * rivals };
            (shelf.entries.len() / share).min(KEPT_FOR_PAPER).max(variants)
        }));
        let mut looks = BTreeSet::new();
        for at in 0..variants.clamp(KEPT_FOR_PAPER, pool::MOST_LINES) {
            let entries = self.variant(at).into_iter().zip(&kept);
            looks.extend(entries.filter(|(_, kept)| at < **kept).map(|(entry, _)| entry.look));
        }
        looks
    }

    /// Returns the questions of each task. No two are equal, so the tasks choose in turn.
    pub(super) fn bank(&self, size: BankSize) -> Vec<Vec<&Entry>> {
        let mut taken = self.on_paper(size.variants);
        let mut left = Vec::from_iter(self.shelves.iter().map(|shelf| shelf.entries.iter().rev()));
        let mut bank = vec![Vec::new(); left.len()];
        for _ in 0..size.questions.min(pool::MOST_LINES) {
            for (questions, left) in bank.iter_mut().zip(&mut left) {
                questions.extend(left.find(|entry| taken.insert(entry.look)));
            }
        }
        bank
    }

    pub fn questions_in_all(&self, size: BankSize) -> usize {
        self.bank(size).iter().map(Vec::len).sum()
    }

    /// Says of each task with fewer exercises than variants how many it has.
    pub fn shortages_on_paper(&self, variants: usize) -> Vec<String> {
        let sentence = |shelf: &Shelf| match shelf.entries.len() {
            1 => text!("{task} is the same in all variants.", task = shelf.name),
            count => text!("{task} has only {count} different variants.", task = shelf.name, count),
        };
        self.shelves.iter().filter(|shelf| shelf.entries.len() < variants).map(sentence).collect()
    }

    /// Says of each task that gets fewer questions than wanted how many it gets.
    pub fn shortages_in_bank(&self, size: BankSize) -> Vec<String> {
        let sentence = |(shelf, questions): (&Shelf, Vec<&Entry>)| {
            let (task, count, all) = (&shelf.name, questions.len(), shelf.entries.len());
            let is_alone = self.of_kind(shelf.kind) == 1;
            (count < size.questions).then(|| match count {
                _ if count == all => text!("Questions for {task}: {count}. It has no other numbers.", task, count),
                0 if is_alone => text!("{task} is not in the bank, because the paper has all its numbers.", task),
                _ if is_alone => text!(
                    "Questions for {task}: {count} of its {all} sets of numbers. The others are kept for an exam on paper.",
                    task,
                    count,
                    all
                ),
                _ => text!(
                    "Questions for {task}: {count} of its {all} sets of numbers. The others are kept for an exam on paper, or go to another exercise of its kind.",
                    task,
                    count,
                    all
                ),
            })
        };
        self.shelves.iter().zip(self.bank(size)).filter_map(sentence).collect()
    }
}
