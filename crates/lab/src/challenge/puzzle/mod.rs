//! Puzzles: challenges without an adversary. Each has two tasks, and a real cluster decides both.
//!
//! | file | the player |
//! |---|---|
//! | `design`, `measures` | sets controls or takes actions, until the cluster meets the goals |
//! | `hashes` | searches two Merkle trees for the items that differ |
//! | `clocks` | gives the versions of an item their vector clocks |
//!
//! Here, the player names the replicas of an item.
//! `format` reads the files, and `review` checks them. A move is a few words, so a solution is a text.

mod clocks;
mod design;
mod format;
mod hashes;
mod measures;
mod review;

pub use clocks::Clocks;
pub use design::{Action, Control, Design, Value};
pub use hashes::Hashes;
pub use measures::pauses_us;

use std::rc::Rc;

use super::condition::evaluate;
use super::{Condition, Texts};
use ringscope_engine::base::{Error, NodeId, Result};
use ringscope_engine::sim::World;
use ringscope_engine::storage::ItemKey;
use ringscope_engine::travel::History;
use ringscope_scenario::item_key;

#[derive(Clone, Debug, Default)]
pub struct Puzzle {
    pub texts: Texts,
    pub tasks: Vec<Rc<Task>>,
}

#[derive(Clone, Debug, Default)]
pub struct Task {
    pub words: String,
    /// The explanation of its answer, in Markdown. It is shown once the task is solved.
    pub because: String,
    pub kind: Kind,
    /// The name of the view beside the ring.
    pub view: String,
    /// The table and the key of the item that it is about.
    pub item: Option<(String, String)>,
    /// Commands, in which `{name}` stands for the value of a control.
    pub setup: Vec<String>,
    pub controls: Vec<Control>,
    pub actions: Vec<Action>,
    pub goals: Vec<(String, Condition)>,
    /// The words and the term of the figure to keep low. Without them, that is the number of moves.
    pub score: Option<(String, String)>,
    pub tips: Vec<String>,
    /// Its score is the par.
    pub solution: String,
    /// Tempting answers that do not win.
    pub wrong: Vec<String>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Kind {
    #[default]
    Design,
    Replicas,
    Hashes,
    Clocks,
}

/// A task after some moves.
#[derive(Clone)]
pub struct Attempt {
    pub task: Rc<Task>,
    pub state: State,
    pub moves: Vec<String>,
    pub history: Rc<History>,
}

#[derive(Clone)]
pub enum State {
    Design(Design),
    Replicas(Replicas),
    Hashes(Hashes),
    Clocks(Clocks),
}

impl Attempt {
    /// Begins a task, and makes moves, which commas separate.
    ///
    /// # Errors
    /// If a command or a move is impossible.
    pub fn new(task: &Rc<Task>, moves: &str) -> Result<Self> {
        let (design, mut clocks) = (Design::new(task), Clocks::default());
        let history = Rc::new(design.run(task, &mut |world| {
            task.item_in(world).iter().for_each(|key| clocks.observe(world, key));
        })?);
        let world = history.world();
        let state = match task.kind {
            Kind::Design => State::Design(design),
            Kind::Replicas => State::Replicas(Replicas::new(world, &task.item_in(world)?)),
            Kind::Hashes => State::Hashes(Hashes::new(world)?),
            Kind::Clocks => State::Clocks(clocks.begin()?),
        };
        let start = Self { task: Rc::clone(task), state, moves: Vec::new(), history };
        if moves.is_empty() { Ok(start) } else { start.after(moves) }
    }

    /// # Errors
    /// As [`Attempt::new`].
    pub fn after(&self, moves: &str) -> Result<Self> {
        let mut next = self.clone();
        for made in moves.split(',').map(str::trim).filter(|it| !it.is_empty()) {
            let words: Vec<&str> = made.split_whitespace().collect();
            let done = match &mut next.state {
                State::Design(it) => it.make(&self.task, &words),
                State::Replicas(it) => it.make(&words),
                State::Hashes(it) => it.make(&words),
                State::Clocks(it) => it.make(&words),
            };
            done.ok_or_else(|| Error::invalid(format!("{made:?} is not a possible move")))?;
            next.moves.push(made.to_owned());
        }
        if let State::Design(design) = &next.state {
            next.history = Rc::new(design.run(&self.task, &mut |_| ())?);
        }
        Ok(next)
    }

    pub fn world(&self) -> &World {
        self.history.world()
    }

    /// Returns the words of each goal, and whether it holds.
    pub fn goals(&self) -> impl Iterator<Item = (String, bool)> {
        self.task
            .goals
            .iter()
            .map(|(words, goal)| goal.judge(words, &|term| self.value(term, &self.history)))
    }

    /// Returns the value of a goal at the cursor of a replay, and whether the goal holds. It is the value
    /// for the `{}` in its words, or else that of the term that fails.
    pub fn judge_at(&self, words: &str, goal: &Condition, replay: &History) -> (String, bool) {
        let values = |term: &str| self.value(term, replay);
        match goal.failing_term(&values).filter(|_| !words.contains("{}")) {
            Some(term) => (evaluate(term, &values).unwrap_or("–".to_owned()), false),
            None => goal.judge("{}", &values),
        }
    }

    pub fn is_solved(&self) -> bool {
        match &self.state {
            State::Design(_) => self.goals().all(|(_, holds)| holds),
            State::Replicas(it) => it.found == it.all.len(),
            State::Hashes(it) => it.left() == 0,
            State::Clocks(it) => it.is_solved(),
        }
    }

    /// The lower, the better. None while its term has no value.
    pub fn score(&self) -> Option<usize> {
        match (&self.state, &self.task.score) {
            (State::Hashes(it), _) => Some(it.messages()),
            (State::Clocks(it), _) => Some(it.checks),
            (State::Design(_), Some((_, term))) => self.value(term, &self.history)?.parse().ok(),
            _ => Some(self.moves.len()),
        }
    }

    fn value(&self, term: &str, at: &History) -> Option<String> {
        let State::Design(design) = &self.state else { return None };
        let chosen = design.chosen(&self.task).find(|(control, _)| control.name == term);
        match chosen {
            Some((_, value)) => Some(value?.text.clone()),
            None => measures::value(at, &self.history, term),
        }
    }
}

impl Task {
    /// Returns the items that the goals are about, as far as their tables exist.
    pub fn judged_items(&self, world: &World) -> Vec<ItemKey> {
        let names = self.goals.iter().flat_map(|(_, goal)| goal.subjects());
        let names = names.filter_map(|it| it.split_once('/'));
        names.filter_map(|(table, key)| item_key(world, table, key).ok()).collect()
    }

    /// Whether a goal is about this term.
    pub fn measures(&self, term: &str) -> bool {
        self.goals.iter().flat_map(|(_, goal)| goal.subjects()).any(|it| it == term)
    }

    /// # Errors
    /// If it names no item, or one that cannot be in this cluster.
    pub fn item_in(&self, world: &World) -> Result<ItemKey> {
        let (table, key) =
            self.item.as_ref().ok_or_else(|| Error::invalid("the task needs an item:"))?;
        item_key(world, table, key)
    }
}

#[derive(Clone)]
pub struct Replicas {
    pub all: Vec<NodeId>,
    /// The number of those that were named.
    pub found: usize,
    /// The node of the last move, if that was wrong.
    pub mistake: Option<NodeId>,
}

impl Replicas {
    fn new(world: &World, key: &ItemKey) -> Self {
        Self { all: world.owners(key).to_vec(), found: 0, mistake: None }
    }

    fn make(&mut self, words: &[&str]) -> Option<()> {
        let [node] = words else { return None };
        let (node, next) = (node.parse().ok()?, *self.all.get(self.found)?);
        self.mistake = (node != next).then_some(node);
        self.found += usize::from(node == next);
        Some(())
    }
}
