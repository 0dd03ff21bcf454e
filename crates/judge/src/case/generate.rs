//! The requests of a plain run: a few, with short waits. The grades of old levels depend on each draw.

use super::{Case, Request, Step};
use crate::dice::Dice;
use crate::level::{Level, Verb};
use ringscope_engine::base::{Duration, NodeId};

impl Case {
    /// Returns the level's plainest run, in which each get follows a write via another node.
    pub fn example(level: &Level) -> Self {
        let second_key = (!level.overwrites).into();
        let mut writes = vec![(Verb::Put, 0, Some(0))];
        if level.values.len() > 1 && second_key < level.keys.len() {
            writes.push((Verb::Put, second_key, Some(1)));
        }
        writes.extend((level.has_removes && level.overwrites).then_some((Verb::Remove, 0, None)));
        let mut case = Self::default();
        for (round, (verb, key, value)) in writes.into_iter().enumerate() {
            for (turn, (verb, value)) in (round..).zip([(verb, value), (Verb::Get, None)]) {
                let client = turn % level.clients.len();
                let via = NodeId((1 + client as u16) % level.nodes);
                let request = Some(Request { client, verb, key, value, via });
                case.push(Step { request, ..Step::default() });
            }
        }
        case
    }

    /// Draws some requests. The last ones read through each replica, to show what these disagree about.
    pub(crate) fn random(level: &Level, seed: u64) -> Self {
        let mut draw = Draw {
            level,
            dice: Dice::new(seed, "clients"),
            case: Self { seed, ..Self::default() },
            values: (0..level.values.len()).collect(),
        };
        let keys = if draw.one_in(4) || !level.overwrites { level.keys.len() } else { 1 };
        let overlaps = level.overlaps && !draw.one_in(3);
        for _ in 0..=draw.below(if level.has_siblings() { 7 } else { 5 }) {
            if level.has_rests && !draw.case.steps.is_empty() && draw.one_in(10) {
                draw.case.push(Step::default());
            }
            let key = draw.below(keys);
            draw.any_request(key, overlaps);
        }
        if level.has_rests && draw.one_in(4) {
            draw.case.push(Step::default());
        }
        let key = draw.below(keys);
        let mut replicas = level.replicas(key);
        let overlaps = overlaps && draw.one_in(2);
        while !replicas.is_empty() {
            let via = replicas.remove(draw.below(replicas.len()));
            let client = level.clients.len() - 1;
            draw.push(Request { client, verb: Verb::Get, key, value: None, via }, overlaps);
        }
        draw.case
    }
}

struct Draw<'a> {
    level: &'a Level,
    dice: Dice,
    case: Case,
    /// Those that were not written yet. They come in any order, so that none tells its age.
    values: Vec<usize>,
}

impl Draw<'_> {
    fn below(&mut self, bound: usize) -> usize {
        self.dice.below(bound)
    }

    fn one_in(&mut self, count: usize) -> bool {
        self.below(count) == 0
    }

    fn any_request(&mut self, key: usize, may_overlap: bool) {
        let (level, previous) = (self.level, self.case.steps.last().and_then(|it| it.request));
        let is_new = !self.case.has_written(key);
        let verb = match self.below(10) {
            _ if !is_new && !level.overwrites => Verb::Get,
            0..2 if level.has_removes && !is_new => Verb::Remove,
            roll if !self.values.is_empty() && roll < if is_new { 9 } else { 6 } => Verb::Put,
            _ => Verb::Get,
        };
        let value = (verb == Verb::Put).then(|| {
            let at = self.below(self.values.len());
            self.values.remove(at)
        });
        let overlaps = may_overlap && previous.is_some() && self.one_in(2);
        let client = match previous {
            // The same client goes on, while another one's request may still hang.
            Some(previous) if overlaps && self.one_in(3) => previous.client,
            Some(previous) if overlaps => (previous.client + 1) % level.clients.len(),
            Some(previous) if level.has_siblings() && self.one_in(2) => previous.client,
            _ if level.has_siblings() => self.below(level.clients.len()),
            _ if verb == Verb::Get => level.clients.len() - 1,
            _ => 0,
        };
        let via = match previous {
            Some(previous) if self.one_in(4) => previous.via,
            _ => NodeId(self.below(level.nodes.into()) as u16),
        };
        self.push(Request { client, verb, key, value, via }, overlaps);
    }

    fn push(&mut self, request: Request, overlaps: bool) {
        let ms = match self.below(12) {
            roll if overlaps => [0, 0, 1, 2, 3, 4][roll / 2],
            // Long enough for delayed messages to arrive; or for timeouts and background work.
            0..3 => 60,
            3 => 10 * self.below(60) as u64,
            _ => 0,
        };
        let (request, wait) = (Some(request), Duration::from_ms(ms));
        self.case.push(Step { request, wait, overlaps, ..Step::default() });
    }
}
