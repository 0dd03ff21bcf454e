//! The requests of a run. Each run first draws the habits of its clients, so that runs differ in
//! all that a program could tune itself to.

use super::Theme;
use crate::case::{Case, Request, Step};
use crate::dice::Dice;
use crate::level::{DELAY, LONG_WAIT, Level, Verb};
use crate::program::TIMEOUT;
use ringscope_engine::base::{Duration, NodeId};

/// Each sibling makes all later messages longer.
const MOST_SIBLING_WRITES: usize = 32;

/// Its chances are in percent.
struct Habits {
    requests: usize,
    /// The keys in use are the first ones of the level.
    keys: usize,
    vias: Vec<NodeId>,
    /// To be picked from, so that some come twice.
    verbs: Vec<Verb>,
    /// Whether a client reads before each put, and so replaces the stored values.
    reads_first: bool,
    /// Whether half of the writes are followed by two gets.
    reads_twice: bool,
    /// The number of values that are written again and again, if it is limited.
    few_values: Option<usize>,
    /// The chance that a client sends its write again.
    retry: usize,
    overlap: usize,
    /// The place of a request that all later ones overlap, until the last gets.
    lingering: Option<usize>,
    rest: usize,
    wait: usize,
    waits: Vec<Duration>,
    /// The step before which much time passes, and how much. There is only one, because it costs as much as a
    /// run if the program has timers.
    long_wait: Option<(usize, Duration)>,
    /// The number of rests before the last gets.
    last_rests: u16,
}

impl Habits {
    fn draw(dice: &mut Dice, level: &Level, theme: Theme, delay: Duration) -> Self {
        use Verb::{Get, Put, Remove};
        let requests = match theme {
            Theme::History => dice.pick(&[14, 24, 40, 64]),
            Theme::Scatter => 5 + dice.below(8),
            Theme::Mixed if dice.happens(15) => 7 + dice.below(6),
            _ => 1 + dice.below(6),
        };
        let verbs: &[&[Verb]] = &[&[Put], &[Put, Put, Get], &[Put, Get], &[Put, Get, Get]];
        let mut verbs = dice.pick(verbs).to_vec();
        verbs.extend(vec![Remove; if level.has_removes { dice.pick(&[0, 1, 1, 2]) } else { 0 }]);
        let may_repeat = level.repeats && theme != Theme::History;
        let nodes = if dice.happens(25) { level.replicas(0) } else { level.members().collect() };
        let vias = dice.pick(&[1, 2, 2, nodes.len(), nodes.len()]);
        let late = delay + Duration::from_ms(10);
        let short = dice.span(DELAY, LONG_WAIT);
        let long = [late, dice.span(LONG_WAIT, level.longest_wait), level.longest_wait];
        let long = dice.pick(&long[usize::from(late <= LONG_WAIT || theme == Theme::Outage)..]);
        let has_long_wait =
            theme == Theme::Outage || dice.happens(if late > LONG_WAIT { 70 } else { 10 });
        let step = if dice.happens(50) { requests } else { 1 + dice.below(requests) };
        let mut habits = Self {
            requests,
            keys: if dice.happens(25) || !level.overwrites { level.keys.len() } else { 1 },
            vias: dice.some(vias, nodes),
            verbs,
            reads_first: level.has_siblings() && dice.happens(40),
            reads_twice: false,
            few_values: dice
                .pick(&[None, None, None, Some(2), Some(2), Some(3)])
                .filter(|_| may_repeat),
            retry: if may_repeat { dice.pick(&[0, 0, 0, 40]) } else { 0 },
            overlap: if level.overlaps { dice.pick(&[0, 0, 30, 70]) } else { 0 },
            lingering: None,
            rest: if level.has_rests { dice.pick(&[0, 0, 10, 30]) } else { 0 },
            wait: dice.pick(&[0, 20, 20, 60]),
            waits: vec![short, if late <= LONG_WAIT { late } else { short }],
            long_wait: has_long_wait.then_some((step, long.min(level.longest_wait))),
            last_rests: if level.has_rests { dice.pick(&[0, 0, 1, 1, 2]) } else { 0 },
        };
        habits.follow(theme, dice, level);
        habits
    }

    fn follow(&mut self, theme: Theme, dice: &mut Dice, level: &Level) {
        if matches!(theme, Theme::Plain | Theme::Mixed) {
            return;
        }
        (self.keys, self.overlap) =
            (if level.overwrites { 1 } else { self.keys }, self.overlap / 4);
        // A coordinator that is no replica can be led to any quorum, and stays up in an outage.
        let others = Vec::from_iter(level.members().filter(|it| !level.replicas(0).contains(it)));
        if !others.is_empty() && dice.happens(70) {
            self.vias = others;
        }
        match theme {
            Theme::Scatter if level.overlaps && dice.happens(25) => {
                (self.requests, self.lingering) = (4 + dice.below(2), Some(1));
                (self.verbs, self.rest, self.long_wait) = (vec![Verb::Put, Verb::Get], 0, None);
            }
            Theme::Scatter => {
                self.verbs.retain(|it| *it != Verb::Get);
                (self.reads_twice, self.rest, self.long_wait) = (true, self.rest / 2, None);
            }
            Theme::History => {
                self.reads_first = level.has_siblings() && dice.happens(70);
                (self.overlap, self.rest, self.wait) = (0, self.rest / 10, self.wait / 10);
            }
            Theme::Wipes => self.last_rests = dice.pick(&[2, 3, level.nodes, level.nodes]),
            _ => {}
        }
    }
}

struct Clients<'a> {
    level: &'a Level,
    dice: Dice,
    habits: Habits,
    case: Case,
    /// The values that can still be written.
    values: Vec<usize>,
}

pub(super) fn draw(level: &Level, theme: Theme, seed: u64) -> Case {
    let mut dice = Dice::new(seed, "habits");
    let delay = match dice.below(10) {
        0..3 => DELAY,
        3 => Duration::from_ms(dice.pick(&[3, 5, 10])),
        4..8 => dice.span(DELAY, level.longest_delay.min(LONG_WAIT)),
        _ => dice.span(TIMEOUT, level.longest_delay),
    };
    let habits = Habits::draw(&mut dice, level, theme, delay);
    // The order of the values must not tell their age.
    let count = level.values.len().min(habits.requests.max(6));
    let values = dice.some(habits.few_values.unwrap_or(count), (0..count).collect());
    let case = Case { seed, delay: Some(delay).filter(|it| *it != DELAY), ..Case::default() };
    let mut clients = Clients { level, dice, habits, case, values };
    clients.work();
    clients.look();
    clients.case
}

impl Clients<'_> {
    fn work(&mut self) {
        for _ in 0..self.habits.requests {
            // The last steps need room too.
            let has_room = self.case.steps.len() < self.level.most_steps() / 3;
            if has_room && !self.case.steps.is_empty() && self.dice.happens(self.habits.rest) {
                self.case.push(Step::default());
            }
            let previous = self.case.steps.last().and_then(|it| it.request);
            match previous.filter(|it| it.verb != Verb::Get && self.level.overwrites) {
                Some(write) if self.dice.happens(self.habits.retry) => {
                    let via = self.dice.pick(&self.habits.vias);
                    self.push(Request { via, ..write }, false);
                }
                _ => self.any_request(previous),
            }
        }
    }

    fn any_request(&mut self, previous: Option<Request>) {
        let key = self.dice.below(self.habits.keys);
        let verb = self.verb(key, previous);
        let value = (verb == Verb::Put).then(|| self.value()).flatten();
        let verb = if verb == Verb::Put && value.is_none() { Verb::Get } else { verb };
        let Self { level, dice, habits, case, .. } = self;
        let lingering = habits.lingering.and_then(|at| case.requests().nth(at));
        let overlaps = previous.is_some() && (lingering.is_some() || dice.happens(habits.overlap));
        let other = |it: &Request| (it.client + 1) % level.clients.len();
        let client = match previous {
            _ if let Some(lingering) = lingering => other(lingering),
            Some(previous) if habits.reads_first && verb == Verb::Put => previous.client,
            Some(previous) if overlaps && dice.happens(67) => other(&previous),
            Some(previous) if overlaps || dice.happens(50) => previous.client,
            _ => dice.below(level.clients.len()),
        };
        let via = dice.pick(&habits.vias);
        self.push(Request { client, verb, key, value, via }, overlaps);
    }

    fn verb(&mut self, key: usize, previous: Option<Request>) -> Verb {
        let puts = self.case.requests().filter(|it| it.verb == Verb::Put).count();
        let (requests, latest) = (self.case.requests().count(), self.case.steps.iter().rev());
        let gets = latest.filter_map(|it| it.request).take_while(|it| it.verb == Verb::Get).count();
        let is_full = self.level.has_siblings() && puts >= MOST_SIBLING_WRITES;
        match (self.case.has_written(key), previous.map(|it| it.verb)) {
            (true, _) if !self.level.overwrites || is_full => Verb::Get,
            (false, _) if self.dice.happens(80) => Verb::Put,
            _ if self.habits.lingering == Some(requests) => Verb::Put,
            (_, Some(Verb::Put)) if self.habits.reads_first => Verb::Get,
            _ if self.habits.reads_first => Verb::Put,
            _ if self.habits.reads_twice && (gets == 1 || gets == 0 && self.dice.happens(45)) => {
                Verb::Get
            }
            _ => self.dice.pick(&self.habits.verbs),
        }
    }

    /// Returns `None` if all values were written, and the level allows none again.
    fn value(&mut self) -> Option<usize> {
        if self.habits.few_values.is_some() {
            return Some(self.dice.pick(&self.values));
        }
        let may_repeat = self.level.repeats && !self.level.has_siblings();
        self.values.pop().or_else(|| may_repeat.then(|| self.dice.below(self.level.values.len())))
    }

    /// Reads through each replica and a usual node, to show what they disagree about.
    fn look(&mut self) {
        let level = self.level;
        for _ in 0..self.habits.last_rests {
            let wait = self.long_wait();
            self.case.push(Step { wait, ..Step::default() });
        }
        let key = self.dice.below(self.habits.keys);
        let mut reads = Vec::from_iter(level.replicas(key).into_iter().map(|via| (key, via)));
        let other = self.dice.below(self.habits.keys);
        reads.extend(self.dice.happens(30).then(|| (other, self.dice.pick(&self.habits.vias))));
        // A run with many gets has had its look.
        let count = if self.habits.reads_twice { 2 } else { reads.len() };
        let overlap = self.dice.pick(&[0, self.habits.overlap]);
        self.habits.wait = self.habits.wait.max(20);
        for (key, via) in self.dice.some(count, reads) {
            let request =
                Request { client: level.clients.len() - 1, verb: Verb::Get, key, value: None, via };
            let overlaps = self.dice.happens(overlap);
            self.push(request, overlaps);
        }
    }

    /// Returns the long wait if it is due, or else zero.
    fn long_wait(&mut self) -> Duration {
        let requests = self.case.requests().count();
        self.habits.long_wait.take_if(|it| it.0 <= requests).map_or(Duration(0), |it| it.1)
    }

    fn push(&mut self, request: Request, may_overlap: bool) {
        let (long, previous) = (self.long_wait(), self.case.steps.last());
        let overlaps =
            may_overlap && long.0 == 0 && previous.is_some_and(|it| it.request.is_some());
        let wait = match () {
            () if overlaps => Duration::from_ms(self.dice.pick(&[0, 0, 1, 2, 3, 4, 4, 10])),
            () if previous.is_some() && self.dice.happens(self.habits.wait) => {
                long.max(self.dice.pick(&self.habits.waits))
            }
            () => long,
        };
        self.case.push(Step { request: Some(request), wait, overlaps, ..Step::default() });
    }
}
