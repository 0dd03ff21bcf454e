//! `merkle`: the descent through two hash trees. They are binary, as in a textbook; those of the engine have
//! eight branches.
//!
//! The hashes are numbered as in a heap: the root is 1, and the children of `n` are `2n` and `2n + 1`.

use std::ops::Range;

use serde_json::{Value, json};

use super::stage::WITHOUT_REPAIR;
use crate::practice::dice::Dice;
use crate::practice::exercise::{Problem, Rules, Shown, table};
use crate::practice::line::checked_name;
use crate::practice::{Diagnosis, Field, Hotspot, Line, Mistake, Part, Reply, Step, Target};
use ringscope_engine::base::{Error, Result, joined};
use ringscope_page::drawing::picture::{Facts, Ink, Sheet};
use ringscope_page::drawing::tree::Branch;
use ringscope_page::text::counts;
use ringscope_page::{later, text};

pub(in crate::practice) static RULES: Rules = Rules {
    fields: &[
        Field::new("left", later!("Leaves of replica A"), "3 8 1 6 4 9 2 7"),
        Field::new("right", later!("Leaves of replica B"), "3 5 1 6 4 9 2 11"),
    ],
    rule: later!(
        "A hash differs if any leaf below it differs. Count 1 for the roots, and 2 for the children of each hash that differs. Only the leaves that differ are sent."
    ),
    limit: later!("2, 4, 8 or 16 leaves."),
    draw,
    read,
};

/// The parts of the answer.
const COMPARISONS: usize = 0;
const SENDS: usize = 1;

struct Merkle {
    leaves: Vec<[String; 2]>,
}

fn draw(line: &mut Line, dice: &mut Dice) -> Result<()> {
    let [given, open] = if line.lacks("left") && !line.lacks("right") {
        ["right", "left"]
    } else {
        ["left", "right"]
    };
    let count = 1 << dice.by_level([[2, 3], [3, 3], [4, 4]]);
    line.fill(given, joined((0..count).map(|_| dice.between(1, 9)), " "));
    let mut leaves = Vec::from_iter(line.list(given).into_iter().map(str::to_owned));
    let different = dice.by_level([[1, 2], [2, 3], [2, 4]]);
    for at in dice.some(different, leaves.len()) {
        leaves[at] =
            ((leaves[at].parse().unwrap_or(1) % 9 + dice.below(8)) % 9 + 1_usize).to_string();
    }
    line.fill(open, leaves.join(" "));
    Ok(())
}

fn read(line: &Line) -> Result<Box<dyn Problem>> {
    let (left, right) = (line.list("left"), line.list("right"));
    if left.len() != right.len() || ![2, 4, 8, 16].contains(&left.len()) {
        let (left, right) = (left.len(), right.len());
        return Err(Error::invalid(text!(
            "Both trees need 2, 4, 8 or 16 leaves, not {left} and {right}",
            left,
            right
        )));
    }
    let pair =
        |(left, right)| Ok([checked_name(left)?.to_owned(), checked_name(right)?.to_owned()]);
    Ok(Box::new(Merkle { leaves: left.into_iter().zip(right).map(pair).collect::<Result<_>>()? }))
}

impl Merkle {
    /// The places of the leaves below a hash.
    fn below(&self, hash: usize) -> Range<usize> {
        let (row, size) = (1 << hash.ilog2(), self.leaves.len() >> hash.ilog2());
        (hash - row) * size..(hash - row + 1) * size
    }

    fn differs(&self, hash: usize) -> bool {
        self.leaves[self.below(hash)].iter().any(|[left, right]| left != right)
    }

    fn is_compared(&self, hash: usize) -> bool {
        hash == 1 || self.differs(hash / 2)
    }

    /// The hashes that are compared, row by row. No row is empty.
    fn rows(&self) -> Vec<Vec<usize>> {
        let row = |depth: u32| {
            Vec::from_iter((1 << depth..2 << depth).filter(|it| self.is_compared(*it)))
        };
        (0..=self.leaves.len().ilog2()).map(row).filter(|it| !it.is_empty()).collect()
    }

    fn comparisons(&self) -> usize {
        self.rows().concat().len()
    }

    fn sends(&self) -> Vec<usize> {
        (0..self.leaves.len()).filter(|it| self.differs(self.leaves.len() + it)).collect()
    }

    fn branch(&self, hash: usize, shown: &Shown) -> Branch {
        let is_shown = |step: &Step| {
            self.is_compared(hash) && (step.part == SENDS || hash.ilog2() as usize <= step.stage)
        };
        let leaf = hash.checked_sub(self.leaves.len());
        let (ink, sign) = match shown.step {
            Some(step) if is_shown(step) && self.differs(hash) => (Ink::Warn, "≠"),
            Some(step) if is_shown(step) => (Ink::Good, "="),
            None if leaf.is_some_and(|it| shown.replies[SENDS].chosen().contains(&it)) => {
                (Ink::Accent, "")
            }
            _ => (Ink::Plain, ""),
        };
        let halves = [2 * hash, 2 * hash + 1]
            .into_iter()
            .filter(|_| leaf.is_none())
            .map(|it| self.branch(it, shown));
        let cells = leaf.map(|it| self.leaves[it].to_vec());
        Branch {
            ink,
            sign: Some(sign),
            weight: 1,
            number: leaf.map(|it| it + 1),
            halves: halves.collect(),
            cells: cells.unwrap_or_default(),
        }
    }
}

impl Problem for Merkle {
    fn suits(&self, _: &Dice) -> bool {
        !self.sends().is_empty() && self.comparisons() < 2 * self.leaves.len() - 1
    }

    fn question(&self) -> String {
        text!("The replicas A and B each have a binary hash tree over their leaves. They compare their roots, and then both children of each hash that differs. How many comparisons do they make in all, and which leaves are sent?").into()
    }

    fn facts(&self) -> Facts {
        let rows = (1..).zip(&self.leaves).map(|(number, [left, right]): (usize, _)| {
            vec![number.to_string(), left.clone(), right.clone()]
        });
        table(&[text!("Leaf"), "A", "B"], rows)
    }

    fn parts(&self) -> Vec<Part> {
        let numbers = (1..=self.leaves.len()).map(|it| it.to_string()).collect();
        vec![
            Part::number(text!("Comparisons"), self.comparisons() as f64),
            Part::set(text!("Leaves that are sent"), numbers, self.sends()),
        ]
    }

    fn answer(&self) -> Value {
        json!({ "comparisons": self.comparisons(), "sends": Vec::from_iter(self.sends().iter().map(|it| it + 1)) })
    }

    fn mistake(&self, part: usize, reply: &Reply) -> Option<Diagnosis> {
        if part == SENDS {
            let number = (0..self.leaves.len())
                .find(|it| reply.chosen().contains(it) != self.sends().contains(it))?
                + 1;
            return Some(Mistake::Leaves.with(match self.sends().contains(&(number - 1)) {
                true => text!("Leaf {number} differs too.", number),
                false => {
                    text!("Leaf {number} is equal on both replicas, so it is not sent.", number)
                }
            }));
        }
        let (all, is) = (self.rows().concat(), |count: usize| reply.is(count as f64));
        Some(Mistake::Comparisons.with(match () {
            () if is(all.len() - 1) => text!("The comparison of the roots counts too."),
            () if is(all.iter().filter(|it| self.differs(**it)).count()) => {
                text!("You counted only the hashes that differ. Each equal sibling takes a comparison too.")
            }
            () if is(2 * self.leaves.len() - 1) => text!("That is the whole tree. Below an equal hash, nothing is compared."),
            () if is(all.iter().filter(|it| **it < self.leaves.len()).count()) => text!("The comparisons of leaves count too."),
            () if is(self.leaves.len()) || is(self.sends().len()) => text!("You counted only leaves. The hashes above them are compared first."),
            () => return None,
        }))
    }

    fn solution(&self) -> Vec<Step> {
        let mut sum = 0;
        let sentence = |row: Vec<usize>| {
            let (count, different) =
                (row.len(), row.iter().filter(|it| self.differs(**it)).count());
            sum += count;
            match (count, different) {
                (1, 0) => text!("The roots are equal, so one comparison is enough.").into(),
                (1, _) => text!(
                    "The roots differ, because a leaf below them differs. That is comparison 1."
                )
                .into(),
                _ => text!(
                    "Both children of each hash that differs are compared. That makes {count} more comparisons, and {sum} in all.",
                    count,
                    sum
                ),
            }
        };
        let sent =
            match counts::list(&Vec::from_iter(self.sends().iter().map(|it| (it + 1).to_string())))
            {
                leaves if leaves.is_empty() => text!("No leaf differs, so none is sent.").into(),
                leaves => text!("Only what differs is sent: {leaves}.", leaves),
            };
        let descent = Step::all(
            COMPARISONS,
            text!("Comparisons"),
            self.rows().into_iter().map(sentence).collect(),
        );
        [descent, Step::all(SENDS, text!("Leaves that are sent"), vec![sent])].concat()
    }

    fn draw(&self, sheet: &mut Sheet, shown: &Shown) -> Vec<Hotspot> {
        let places = self.branch(1, shown).draw(sheet, &["A", "B"]);
        let leaves =
            places.into_iter().filter_map(|it| Some((it.item?, it.number + 1 - self.leaves.len())));
        leaves
            .map(|(area, number)| Hotspot { area, target: Target::Option(number.to_string()) })
            .collect()
    }

    fn commands(&self) -> Vec<String> {
        let put = |at: usize, side: usize| {
            format!(r#"put Leaves {} '{{"value":"{}"}}' via=A"#, at + 1, self.leaves[at][side])
        };
        let mut commands = vec![
            format!("cluster nodes=2 n=2 r=1 w=1 {WITHOUT_REPAIR}"),
            "table Leaves 'leaf:N'".into(),
        ];
        commands.extend(
            (0..self.leaves.len()).map(|at| put(at, 1)).chain(["run".into(), "crash B".into()]),
        );
        commands.extend(self.sends().into_iter().map(|at| put(at, 0)));
        commands.extend(["run", "restart B", "set anti_entropy=1s", "run 3s"].map(str::to_owned));
        commands
    }
}
