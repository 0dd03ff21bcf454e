//! `quorums`: what N, R and W promise.

use std::ops::Range;

use serde_json::{Value, json};

use super::on_ring::N;
use super::stage::{self, Message, Replica, WITHOUT_REPAIR};
use crate::practice::dice::Dice;
use crate::practice::exercise::{Problem, Rules, Shown, table};
use crate::practice::{Diagnosis, Field, Hotspot, Line, Mistake, Part, Reply, Step};
use ringscope_engine::base::{NodeId, Result, joined};
use ringscope_page::drawing::picture::{Facts, Ink, Sheet};
use ringscope_page::{later, text};

pub(in crate::practice) static RULES: Rules = Rules {
    fields: &[
        Field { example: "5", ..N },
        Field::new("r", later!("Read quorum (R)"), "2"),
        Field::new("w", later!("Write quorum (W)"), "3"),
    ],
    rule: later!(
        "A read overlaps the latest write for sure only if R + W > N. A read needs R replicas that are up, and a write needs W."
    ),
    limit: later!("Up to 16 replicas."),
    draw,
    read,
};

const MOST: u32 = stage::MOST_REPLICAS as u32;
/// The parts of the answer.
const STALE: usize = 0;
const READS: usize = 1;
const WRITES: usize = 2;
const LEAST_R: usize = 3;

struct Quorums {
    n: u32,
    r: u32,
    w: u32,
}

fn draw(line: &mut Line, dice: &mut Dice) -> Result<()> {
    let least = ["r", "w"].map(|it| line.number(it, 1..=MOST).unwrap_or(1) as usize);
    line.fill("n", dice.by_level([[3, 4], [4, 6], [5, 9]]).max(least[0]).max(least[1]));
    let n = line.number("n", 1..=MOST)? as usize;
    line.fill("r", dice.between(1, n));
    line.fill("w", dice.between(1, n));
    Ok(())
}

fn read(line: &Line) -> Result<Box<dyn Problem>> {
    let n = line.number("n", 1..=MOST)?;
    Ok(Box::new(Quorums { n, r: line.number("r", 1..=n)?, w: line.number("w", 1..=n)? }))
}

fn names(nodes: Range<u32>) -> String {
    joined(nodes.map(|it| NodeId(it as u16)), " ")
}

impl Quorums {
    fn can_be_stale(&self) -> bool {
        self.r + self.w <= self.n
    }

    fn least_r(&self) -> u32 {
        self.n - self.w + 1
    }

    fn mistake_in_failures(
        &self,
        reply: &Reply,
        (name, quorum): (&str, u32),
        other: u32,
    ) -> Option<Diagnosis> {
        let n = self.n;
        Some(match () {
            () if reply.is(quorum.into()) => Mistake::UpForDown.with(text!(
                "That is how many replicas must be up. The question is how many of the {n} may be down.",
                n
            )),
            () if reply.is((n - other).into()) => {
                Mistake::OtherQuorum.with(text!("You took the other quorum. Here {name} = {quorum} counts.", name, quorum))
            }
            () if reply.is((n - quorum + 1).into()) => {
                Mistake::OffByOne.with(text!("Then too few replicas would be left for {name} = {quorum}.", name, quorum))
            }
            () if reply.is(f64::from(n - quorum) - 1.0) => {
                Mistake::OffByOne.with(text!(
                    "One more may be down: the quorum needs only {name} = {quorum}.",
                    name,
                    quorum
                ))
            }
            () => return None,
        })
    }

    /// The replica at a place, in a step of the solution. Writes begin at the left, and reads at the right.
    fn replica(&self, at: u32, step: Option<&Step>) -> Replica {
        let &Self { n, r, w } = self;
        let (name, lines) = (NodeId(at as u16).to_string(), Default::default());
        let plain = Replica { name, lines, ink: Ink::Strong, is_up: true, message: None };
        let Some(step) = step else { return plain };
        let reads = |r| (at >= n - r).then_some(Message::Response);
        let message = match (step.part, step.stage) {
            (STALE, 0) => (at < w).then_some(Message::Write),
            (STALE, _) => reads(r),
            (LEAST_R, _) => reads(self.least_r()),
            (READS, _) if at < r => return Replica { message: Some(Message::Response), ..plain },
            (WRITES, _) if at < w => return Replica { message: Some(Message::Write), ..plain },
            _ => {
                let lines = ["✕".into(), String::new()];
                return Replica { lines, ink: Ink::Plain, is_up: false, ..plain };
            }
        };
        let (value, ink) =
            if at < w { (text!("new"), Ink::Good) } else { (text!("old"), Ink::Warn) };
        Replica { lines: [value.into(), String::new()], ink, message, ..plain }
    }
}

impl Problem for Quorums {
    fn suits(&self, dice: &Dice) -> bool {
        let is_close = (self.n..=self.n + 1).contains(&(self.r + self.w));
        self.can_be_stale() == dice.says_yes()
            && (dice.level < 3 || is_close)
            && (dice.level == 1 || self.r != self.w)
    }

    fn question(&self) -> String {
        let Self { n, r, w } = self;
        text!(
            "An item has N = {n} replicas. A write waits for W = {w} of them, and a read for R = {r}. The quorums are strict. What do they promise?",
            n,
            r,
            w
        )
    }

    fn facts(&self) -> Facts {
        table(
            &["N", "R", "W"],
            [[self.n, self.r, self.w].map(|it| it.to_string()).into()].into_iter(),
        )
    }

    fn parts(&self) -> Vec<Part> {
        vec![
            Part::yes_or_no(text!("A read can miss an acknowledged write"), self.can_be_stale()),
            Part::number(text!("Replicas that may be down for a read"), (self.n - self.r).into()),
            Part::number(text!("Replicas that may be down for a write"), (self.n - self.w).into()),
            Part::number(text!("Least R that overlaps every write"), self.least_r().into()),
        ]
    }

    fn answer(&self) -> Value {
        json!({
            "can_be_stale": self.can_be_stale(),
            "reads_survive": self.n - self.r,
            "writes_survive": self.n - self.w,
            "least_r": self.least_r(),
        })
    }

    fn mistake(&self, part: usize, reply: &Reply) -> Option<Diagnosis> {
        let &Self { n, r, w } = self;
        let not_enough = || {
            Mistake::EqualSum.with(text!(
                "R + W = N is not enough: the two quorums need not overlap. It takes R + W > N."
            ))
        };
        Some(match part {
            READS => return self.mistake_in_failures(reply, ("R", r), w),
            WRITES => return self.mistake_in_failures(reply, ("W", w), r),
            STALE if r + w == n => not_enough(),
            STALE if r + w < n => Mistake::Overlap.with(text!(
                "R + W = {sum} is less than N, so a read can avoid all replicas of the write.",
                sum = r + w
            )),
            STALE => Mistake::Overlap.with(text!(
                "R + W = {sum} is more than N, so at least one replica is in both quorums.",
                sum = r + w
            )),
            _ if reply.is((n - w).into()) => not_enough(),
            _ if reply.is((n / 2 + 1).into()) => {
                Mistake::Majority.with(text!("That is a majority. But the least R depends on W."))
            }
            _ if reply.is((n - r + 1).into()) => Mistake::OtherQuorum
                .with(text!("That is the least W for this R. The question keeps W = {w}.", w)),
            _ => return None,
        })
    }

    fn solution(&self) -> Vec<Step> {
        let (&Self { n, r, w }, parts) = (self, self.parts());
        let read = match self.can_be_stale() {
            true => text!(
                "{r} + {w} ≤ {n}, so all responses can come from replicas with the old value. That read is stale.",
                r,
                w,
                n
            ),
            false => text!(
                "{r} + {w} > {n}, so even this read, which avoids the write as far as it can, gets the new value.",
                r,
                w,
                n
            ),
        };
        let failures = |name: &str, quorum: u32| {
            text!(
                "The quorum needs {name} = {quorum} of the {n} replicas, so {n} − {quorum} = {rest} may be down.",
                name,
                quorum,
                n,
                rest = n - quorum
            )
        };
        let sentences = [
            vec![
                text!(
                    "A write is acknowledged when it is on {w} of the {n} replicas. Any others can still have the old value.",
                    w,
                    n
                ),
                read,
            ],
            vec![failures("R", r)],
            vec![failures("W", w)],
            vec![text!(
                "The old value can be on {n} − {w} = {old} of the replicas. A read needs one more than that: R = {least}.",
                n,
                w,
                old = n - w,
                least = self.least_r()
            )],
        ];
        (0..)
            .zip(sentences)
            .flat_map(|(part, it)| Step::all(part, &parts[part].label, it))
            .collect()
    }

    fn draw(&self, sheet: &mut Sheet, shown: &Shown) -> Vec<Hotspot> {
        let replica = |at| self.replica(at, shown.step);
        let (note, ink) = match shown.step.map(|it| (it.part, it.stage)) {
            None => (format!("R = {}, W = {}", self.r, self.w), Ink::Plain),
            Some((STALE, 0) | (WRITES, _)) => (text!("writes with W = {w}", w = self.w), Ink::Good),
            Some((STALE, _)) if self.can_be_stale() => {
                (text!("returns the old value").into(), Ink::Warn)
            }
            Some((STALE, _)) => (text!("returns the new value").into(), Ink::Good),
            Some((part, _)) => (
                text!(
                    "reads with R = {r}",
                    r = if part == READS { self.r } else { self.least_r() }
                ),
                Ink::Accent,
            ),
        };
        stage::draw(sheet, (&note, ink), &Vec::from_iter((0..self.n).map(replica)));
        Vec::new()
    }

    fn commands(&self) -> Vec<String> {
        let &Self { n, r, w } = self;
        let on = |verb: &str, nodes: Range<u32>| {
            if nodes.is_empty() { String::new() } else { format!("{verb} {}", names(nodes)) }
        };
        let commands = [
            format!("cluster nodes={n} n={n} r={r} w={w} {WITHOUT_REPAIR}"),
            "table Items id".into(),
            r#"put Items x '{"value":"old"}' w=all"#.into(),
            on("crash", w..n),
            r#"put Items x '{"value":"new"}' via=A"#.into(),
            "run".into(),
            on("restart", w..n),
            on("crash", 0..n - r),
            format!("get Items x via={}", names(n - 1..n)),
        ];
        commands.into_iter().filter(|it| !it.is_empty()).collect()
    }
}
