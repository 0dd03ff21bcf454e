//! Versions of an item with their vector clocks (Dynamo paper, section 4.4), for `clocks` and `order`.

use super::stage::WITHOUT_REPAIR;
use crate::practice::dice::Dice;
use crate::practice::{Diagnosis, Mistake, Part, Reply, Step, clock};
use ringscope_engine::base::{NodeId, joined};
use ringscope_page::drawing::graph::Graph;
use ringscope_page::drawing::picture::{Area, Ink, Sheet};
use ringscope_page::text;
use ringscope_page::text::counts;

pub const MOST_VERSIONS: usize = 8;
pub const MOST_NODES: usize = 4;

pub struct Version {
    pub name: String,
    /// The entry of its coordinator.
    pub via: usize,
    /// The places of the versions that its writer has read.
    pub parents: Vec<usize>,
    pub clock: Vec<u32>,
}

pub struct Lineage {
    /// The names of the entries of a clock.
    pub nodes: Vec<String>,
    pub versions: Vec<Version>,
}

impl Lineage {
    /// Draws writes in rows, each of which has read only versions of the row above it.
    pub fn random(dice: &mut Dice, count: usize) -> Self {
        let nodes = ["Sx", "Sy", "Sz"][..if dice.level == 1 { 2 } else { 3 }]
            .iter()
            .map(|it| (*it).to_owned());
        let (mut lineage, mut above) =
            (Self { nodes: nodes.collect(), versions: Vec::new() }, 0..0);
        for _ in 0..4 * count {
            let (first, width) =
                (lineage.versions.len(), if above.is_empty() { 1 } else { dice.pick(&[1, 2, 2]) });
            for _ in 0..width.min(count - first) {
                let read = dice.between(1, 2);
                let parents = Vec::from_iter(
                    dice.some(read, above.len()).into_iter().map(|it| above.start + it),
                );
                let mut nodes = dice.order(lineage.nodes.len()).into_iter();
                if let Some(via) = nodes.find(|via| lineage.unseen_write(*via, &parents).is_none())
                {
                    lineage.write(format!("D{}", lineage.versions.len() + 1), via, parents);
                }
            }
            if lineage.versions.len() > first {
                above = first..lineage.versions.len();
            }
        }
        lineage
    }

    pub fn clocks(&self, versions: &[usize]) -> Vec<&[u32]> {
        versions.iter().map(|it| &*self.versions[*it].clock).collect()
    }

    /// The highest value of each entry among some versions.
    pub fn merged(&self, versions: &[usize]) -> Vec<u32> {
        clock::highest(&[self.clocks(versions), vec![&vec![0; self.nodes.len()]]].concat())
    }

    /// Returns an earlier write via a node that is not among the ancestors of these versions.
    pub fn unseen_write(&self, via: usize, parents: &[usize]) -> Option<&Version> {
        self.versions.iter().find(|it| it.via == via && it.clock[via] > self.merged(parents)[via])
    }

    pub fn write(&mut self, name: String, via: usize, parents: Vec<usize>) {
        let clock = clock::ticked(&self.merged(&parents), via);
        self.versions.push(Version { name, via, parents, clock });
    }

    pub fn is_before(&self, one: usize, other: usize) -> bool {
        clock::is_before(&self.versions[one].clock, &self.versions[other].clock)
    }

    /// The versions that no other one replaces.
    pub fn siblings(&self) -> Vec<usize> {
        let all = 0..self.versions.len();
        all.clone().filter(|old| !all.clone().any(|new| self.is_before(*old, new))).collect()
    }

    pub fn names(&self, versions: impl IntoIterator<Item = usize>) -> Vec<String> {
        versions.into_iter().map(|it| self.versions[it].name.clone()).collect()
    }

    /// A version's name with its clock.
    pub fn label(&self, version: usize) -> String {
        format!(
            "{}\u{a0}{}",
            self.versions[version].name,
            clock::written(&self.versions[version].clock)
        )
    }

    /// Whether it has branches from level 2 on, a merge at level 3, and siblings if the dice want them.
    pub fn suits(&self, dice: &Dice) -> bool {
        let count = self.versions.len();
        let has_branch = (0..count).any(|one| {
            (0..one).any(|other| !self.is_before(one, other) && !self.is_before(other, one))
        });
        (self.siblings().len() > 1) == dice.says_yes()
            && (dice.level == 1 || has_branch)
            && (dice.level < 3 || self.versions.iter().any(|it| it.parents.len() > 1))
    }

    /// The last part of both answers.
    pub fn siblings_part(&self) -> Part {
        Part::set(
            text!("Versions that a read returns"),
            self.names(0..self.versions.len()),
            self.siblings(),
        )
    }

    pub fn mistake_in_siblings(&self, reply: &Reply) -> Option<Diagnosis> {
        let (count, siblings) = (self.versions.len(), self.siblings());
        let wrong = (0..count).find(|it| reply.chosen().contains(it) != siblings.contains(it))?;
        let old = self.label(wrong);
        Some(match siblings.iter().find(|new| self.is_before(wrong, **new)) {
            Some(new) => Mistake::Siblings.with(text!(
                "{old} is replaced by {new}, which is at least as high in each entry.",
                old,
                new = self.label(*new)
            )),
            None => Mistake::Siblings.with(text!(
                "{old} is missing. No other clock is at least as high in each entry, so it stays.",
                old
            )),
        })
    }

    pub fn siblings_step(&self) -> Vec<Step> {
        let sentence = match &Vec::from_iter(self.siblings().into_iter().map(|it| self.label(it)))[..]
        {
            [one] => text!(
                "{one} is at least as high as all others in each entry, so a read returns only that version.",
                one
            ),
            all => text!(
                "No version replaces {all}. They are concurrent, so a read returns them as siblings.",
                all = counts::list(all)
            ),
        };
        Step::all(self.versions.len(), text!("Versions that a read returns"), vec![sentence])
    }

    /// The colour of a version while a part is answered or explained.
    pub fn ink(&self, version: usize, part: usize, is_explained: bool) -> Ink {
        match () {
            () if version == part => Ink::Accent,
            () if is_explained
                && part == self.versions.len()
                && self.siblings().contains(&version) =>
            {
                Ink::Good
            }
            () => Ink::Strong,
        }
    }

    /// Draws the arrows of the graph of versions, and returns the areas of its cards.
    pub fn graph(&self, sheet: &mut Sheet) -> Vec<Area> {
        let parents = self.versions.iter().map(|it| it.parents.clone()).collect();
        Graph { parents, card: [150.0, 44.0], gaps: [16.0, 80.0] }.draw(sheet)
    }

    /// Returns the commands that make these writes. Empty if a version between them is not given.
    pub fn commands(&self) -> Vec<String> {
        if self
            .versions
            .iter()
            .any(|it| it.clock != clock::ticked(&self.merged(&it.parents), it.via))
        {
            return Vec::new();
        }
        let put = |it: &Version| {
            let seen =
                (0..).map(NodeId).zip(self.merged(&it.parents)).filter(|(_, count)| *count > 0);
            let context = joined(seen.map(|(node, count)| format!("{node}1:{count}")), ",");
            let context = if context.is_empty() { "nothing" } else { &context };
            format!(
                r#"put Items x '{{"version":"{}"}}' context='{context}' via={}"#,
                it.name,
                NodeId(it.via as u16)
            )
        };
        let sum = |it: &Version| it.clock.iter().sum::<u32>();
        let in_order = (1..=self.versions.len() as u32)
            .flat_map(|count| self.versions.iter().filter(move |it| sum(it) == count));
        let nodes = self.nodes.len();
        let table = [
            format!("cluster nodes={nodes} n={nodes} r=all w=all {WITHOUT_REPAIR}"),
            "table Items id resolve=siblings".into(),
        ];
        table.into_iter().chain(in_order.map(put)).chain(["get Items x".into()]).collect()
    }
}
