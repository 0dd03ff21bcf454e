//! A task in which the player gives each version of an item its vector clock, and marks the siblings.

use ringscope_engine::base::{Error, NodeId, Result};
use ringscope_engine::sim::World;
use ringscope_engine::storage::{ItemKey, Version};

const MOST_VERSIONS: usize = 8;

#[derive(Clone, Default)]
pub struct Clocks {
    /// In the order in which they were written.
    versions: Vec<Version>,
    /// The player's answer for each. That for the first version is given.
    pub answers: Vec<Answer>,
    /// The answers at the last check.
    checked: Vec<Answer>,
    pub(super) checks: usize,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Answer {
    /// The counters of A, B and C.
    pub clock: [usize; Clocks::NODES],
    /// Whether no other version replaces it.
    pub is_sibling: bool,
}

impl Clocks {
    const NODES: usize = 3;

    /// Adds the item's new versions.
    pub(super) fn observe(&mut self, world: &World, key: &ItemKey) {
        let replicas = world.replicas(key);
        for version in replicas.iter().flat_map(|it| &it.held).flat_map(|it| it.versions()) {
            if version.context.is_some() && self.versions.iter().all(|it| it.stamp != version.stamp)
            {
                self.versions.push(version.clone());
            }
        }
    }

    pub(super) fn begin(mut self) -> Result<Self> {
        let count = self.versions.len();
        if !(2..=MOST_VERSIONS).contains(&count)
            || (0..count).any(|at| self.node(at).index() >= Self::NODES)
        {
            return Err(Error::invalid(format!(
                "the item needs 2 to {MOST_VERSIONS} writes via A, B or C, in a table with resolve=siblings"
            )));
        }
        self.answers = vec![Answer::default(); count];
        self.answers[0] = self.truth(0);
        Ok(self)
    }

    /// The coordinator of a version.
    pub fn node(&self, version: usize) -> NodeId {
        self.versions[version].dot().node
    }

    fn has_seen(&self, new: usize, old: usize) -> bool {
        self.versions[new].context.as_ref().is_some_and(|it| it.contains(self.versions[old].dot()))
    }

    /// Returns the versions that the writer of a version had read.
    pub fn parents(&self, version: usize) -> Vec<usize> {
        let seen = || (0..version).filter(move |old| self.has_seen(version, *old));
        seen().filter(|old| !seen().any(|new| self.has_seen(new, *old))).collect()
    }

    fn truth(&self, version: usize) -> Answer {
        let mut clock = [0; Self::NODES];
        for seen in (0..version).filter(|old| self.has_seen(version, *old)).chain([version]) {
            clock[self.node(seen).index()] += 1;
        }
        Answer {
            clock,
            is_sibling: !(0..self.versions.len()).any(|new| self.has_seen(new, version)),
        }
    }

    /// Whether the clock and the mark of a version are right. None unless they were checked.
    pub fn verdict(&self, version: usize) -> Option<[bool; 2]> {
        let answer = self.checked.get(version).filter(|it| **it == self.answers[version])?;
        let truth = self.truth(version);
        Some([answer.clock == truth.clock, answer.is_sibling == truth.is_sibling])
    }

    pub(super) fn is_solved(&self) -> bool {
        (0..self.versions.len()).all(|it| self.verdict(it) == Some([true; 2]))
    }

    pub(super) fn make(&mut self, words: &[&str]) -> Option<()> {
        if words == ["check"] {
            (self.checked, self.checks) = (self.answers.clone(), self.checks + 1);
            return Some(());
        }
        // A counter goes one beyond the highest that is right, and then back to 0.
        let highest = (0..self.versions.len()).flat_map(|it| self.truth(it).clock).max()?;
        let number: usize = words[0].strip_prefix('v')?.parse().ok().filter(|it| *it > 1)?;
        let answer = self.answers.get_mut(number - 1)?;
        for word in &words[1..] {
            if *word == "sibling" {
                answer.is_sibling ^= true;
            } else {
                let counter = answer.clock.get_mut(word.parse::<NodeId>().ok()?.index())?;
                *counter = (*counter + 1) % (highest + 2);
            }
        }
        Some(())
    }
}
