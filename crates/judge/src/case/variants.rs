//! Cases that are like a given one: for other programs with the same mistake, and simpler ones.

use super::{Case, Request, Step};
use crate::level::{Level, Verb};
use ringscope_engine::base::{Duration, NodeId};
use ringscope_engine::protocol::Address;
use ringscope_lab::adversary::{Attack, Hop, Label, Point, without_parts};

/// The orders in which a program may ask the replicas.
const ORDERS: [[u16; 3]; 6] = [[0, 1, 2], [2, 1, 0], [1, 0, 2], [0, 2, 1], [1, 2, 0], [2, 0, 1]];
/// The extra rounds with which it may begin a write, and a get.
const SHIFTS: [[usize; 2]; 4] = [[0, 0], [1, 0], [0, 1], [1, 1]];
/// The time of a round without faults.
const ROUND: Duration = Duration::from_ms(2);
/// Each variant adds this much to the waits of a case that moves background messages. The period of
/// a program's background work is unknown, and a delay keeps each exchange open for longer than this.
const SWEEP: Duration = Duration::from_ms(40);

/// A longer case first loses whole parts.
const FEW_STEPS: usize = 14;
/// The waits that are easiest to follow, in milliseconds.
const PLAIN_WAITS: [u64; 6] = [60, 1_000, 10_000, 60_000, 600_000, 3_600_000];

impl Case {
    /// Returns this case, and the same for programs that differ in their order, their rounds or their timers.
    pub(crate) fn variants(&self, level: &Level) -> Vec<Self> {
        let orders = &ORDERS[..if level.nodes < 3 { 1 } else { ORDERS.len() }];
        let is_background = |point: &Point| matches!(point, Point::Sent { request: None, .. });
        let has_background = self.attack.iter().any(|(point, _)| is_background(point));
        let mut all: Vec<Self> = Vec::new();
        for shifted in SHIFTS.map(|shift| self.shifted(shift)) {
            let later = (1..50).filter(|_| has_background).map(|it| shifted.later(it));
            for variant in orders.iter().map(|order| shifted.renamed(order)).chain(later) {
                if !all.contains(&variant) {
                    all.push(variant);
                }
            }
        }
        (0..).zip(&mut all).for_each(|(number, it)| it.seed = it.seed.wrapping_add(number));
        all
    }

    fn renamed(&self, order: &[u16; 3]) -> Self {
        let node = |it: NodeId| order.get(it.index()).map_or(it, |other| NodeId(*other));
        let address = |it| if let Address::Node(it) = it { Address::Node(node(it)) } else { it };
        let mut case = self.clone();
        case.steps.iter_mut().flat_map(|it| &mut it.request).for_each(|it| it.via = node(it.via));
        for (point, made) in &mut case.attack {
            *made = made.node().map_or(*made, |it| made.on_node(node(it)));
            if let Point::Sent { hop, .. } = point {
                *hop = Hop { from: address(hop.from), to: address(hop.to), ..*hop };
                *made = made.on_message(*hop);
            }
        }
        case
    }

    fn shifted(&self, shift: [usize; 2]) -> Self {
        let of =
            |step: &Step| step.request.map_or(0, |it| shift[usize::from(it.verb == Verb::Get)]);
        let mut case = self.clone();
        for (point, _) in &mut case.attack {
            if let Point::Sent { request: Some(label), repeat, .. } = point {
                *repeat += self.step(*label).map_or(0, of);
            }
        }
        for (previous, step) in self.steps.iter().zip(&mut case.steps[1..]) {
            if step.overlaps && of(previous) > of(step) {
                step.wait = step.wait + ROUND;
            }
        }
        case
    }

    fn later(&self, sweeps: u64) -> Self {
        let mut case = self.clone();
        let waits = case.steps.iter_mut().map(|step| &mut step.wait).filter(|it| it.0 > 0);
        waits.take(1).for_each(|wait| wait.0 += sweeps * SWEEP.0);
        case
    }

    /// Returns this case with fewer steps, or with a plainer one.
    pub(crate) fn simpler(&self, level: &Level) -> Vec<Self> {
        let with = |steps: Vec<Step>| Self { steps, ..self.clone() };
        let mut all = Vec::from_iter(without_parts(&self.steps, FEW_STEPS).map(with));
        all.push(Self { delay: None, ..self.clone() });
        let unused =
            (0..level.values.len()).find(|at| self.requests().all(|it| it.value != Some(*at)));
        for (at, step) in self.steps.iter().enumerate().rev() {
            let (before, after) = (&self.steps[..at], &self.steps[at + 1..]);
            all.push(with([before, after].concat()));
            // The removed step may have served only to let time pass, or to be overlapped.
            if let Some((next, rest)) = after.split_first() {
                let (wait, overlaps) = (step.wait + next.wait, step.overlaps && next.overlaps);
                let wait = wait.min(level.longest_wait);
                all.push(with([before, &[Step { wait, overlaps, ..*next }], rest].concat()));
            }
            let waits = PLAIN_WAITS.map(Duration::from_ms).into_iter();
            let waits = waits.filter(|it| level.is_wide && *it < step.wait);
            let waits = [Duration(0)].into_iter().chain(waits).map(|wait| Step { wait, ..*step });
            let renewed = step.request.filter(|it| unused.is_some() && self.is_repeated(it));
            let renewed =
                renewed.map(|it| Step { request: Some(Request { value: unused, ..it }), ..*step });
            for plainer in waits.chain([Step { overlaps: false, ..*step }]).chain(renewed) {
                all.push(with([before, &[plainer], after].concat()));
            }
        }
        all.retain(|it| it != self && !it.steps.is_empty());
        all.dedup();
        all
    }

    /// Measures how hard the case is to follow, apart from the number of its requests and moves.
    pub(crate) fn detail(&self, level: &Level) -> usize {
        let of = |step: &Step| {
            let longer = PLAIN_WAITS
                .iter()
                .filter(|it| level.is_wide && Duration::from_ms(**it) < step.wait);
            let is_repeated = step.request.is_some_and(|it| self.is_repeated(&it));
            let flaws = [step.overlaps, step.wait.0 > 0, is_repeated];
            2 + longer.count() + flaws.into_iter().filter(|it| *it).count()
        };
        self.steps.iter().map(of).sum::<usize>() + usize::from(self.delay.is_some())
    }

    fn is_repeated(&self, put: &Request) -> bool {
        put.value.is_some() && self.requests().filter(|it| it.value == put.value).count() > 1
    }

    /// Gives the moves on nodes at removed steps to the steps that follow them.
    pub(crate) fn adapt(&self, attack: &Attack) -> Attack {
        let from = |label: Label| self.steps.iter().map(|it| it.label).find(|it| *it >= label);
        let adapted = attack.iter().filter_map(|&(point, made)| match point {
            Point::Before(label) | Point::Sent { request: Some(label), .. }
                if made.hop().is_none() && from(label) != Some(label) =>
            {
                Some((Point::Before(from(label)?), made))
            }
            _ => Some((point, made)),
        });
        adapted.collect()
    }
}
