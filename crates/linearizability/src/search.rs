//! The search for an order of operations that explains the result of each.
//!
//! Wing and Gong (1993) try every operation that may come next: one that began before any remaining
//! operation ended. Lowe (2017) adds a linked list of the beginnings and ends, from which operations
//! are taken and to which they return, and a cache of the configurations that led nowhere: the
//! operations done and the state. This search also leaves out what cannot matter:
//!
//! - A read that fits the present state is placed at once, because it changes nothing.
//! - Of several operations with the same effect, only the one that ends first is tried.
//! - An operation with an unknown result is tried only if another one can observe its effect.
//! - A state that remaining reads need is not left unless another operation can restore it.
//! - The remaining operation that ends first must be possible after some others that may precede it.
//! - Once nothing needs the state that a write made, nor the one before it, the write is final
//!   (see [`Search::settle`]).
//!
//! With the last rule, a history of reads, writes and compare-and-sets takes polynomial time if each
//! value is written once. Deciding other histories is NP-complete (Gibbons and Korach 1997).
//!
//! ```text
//!   write 1  ├────┤
//!   write 2     ├──────…        no response: it may take effect at any later time, or never
//!   read 2          ├──┤
//!   read 1              ├──┤    no order: 2 had replaced 1 before this began
//! ```
//!
//! Caveat: the cache has hashes of 128 bits. Two configurations with the same hash could hide an
//! order, but that is less likely than a fault in the machine's memory.

use crate::operation::{Budget, Kind, Model, Operation, State};
use crate::seen::Seen;

/// The outcome of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The history is linearizable: this order of operations, given by their indices, explains all
    /// results. Operations that are missing in it never took effect.
    Order(Vec<usize>),
    /// The history is not linearizable.
    NoOrder,
    /// The search took too long.
    Undecided,
}

/// Searches for an order of the operations that begins in the state `start`, follows real time, and
/// explains the result of each.
pub fn find_order(
    operations: &[Operation],
    start: State,
    model: &mut dyn Model,
    budget: &mut Budget,
) -> Verdict {
    Search::new(operations, start, model).run(budget)
}

const HEAD: u32 = 0;
const NONE: u32 = u32::MAX;

/// An operation in the search.
struct SearchedOperation {
    kind: Kind,
    /// Its index in the history.
    origin: usize,
    began: u64,
    /// `u64::MAX` if the result is unknown.
    ended: u64,
    /// The node of its beginning; `HEAD` if the result is unknown. Such an operation is in no list,
    /// because it may come at any time.
    node: u32,
    /// The next one with an unknown result and the same effect, in the order of their beginnings.
    next: u32,
    is_placed: bool,
}

/// The beginning or end of an operation that is not placed yet.
#[derive(Clone, Copy)]
struct Node {
    prev: u32,
    next: u32,
    entry: u32,
    /// The node of the operation's end; `HEAD` if this is the end.
    end: u32,
}

/// The remaining operations that need or make a state, and what the present survey found.
#[derive(Clone, Copy)]
struct Cell {
    /// Operations with a known result that are possible only in this state.
    demand: u32,
    /// Compare-and-sets with an unknown result that could replace this state.
    maybe: u32,
    supply: u32,
    /// The first write and the first compare-and-set with unknown results that could make this state.
    writes: u32,
    swaps: u32,
    /// The last surveys in which a write of this state could come next, in which any operation could
    /// make it, and in which an operation wanted it.
    written_in: u64,
    made_in: u64,
    wanted_in: u64,
    /// The choice of that write.
    choice: usize,
}

impl Cell {
    const EMPTY: Self = Self {
        demand: 0,
        maybe: 0,
        supply: 0,
        writes: NONE,
        swaps: NONE,
        written_in: 0,
        made_in: 0,
        wanted_in: 0,
        choice: 0,
    };
}

/// An operation that may come next, and the state after it.
#[derive(Clone, Copy)]
struct Choice {
    entry: u32,
    state: State,
    /// Lower ranks are tried first.
    rank: u64,
}

/// A configuration with several choices.
struct Frame {
    state: State,
    /// The number of operations placed.
    placed: usize,
    /// Its choices: the first one, the next one to try, and the end.
    first: usize,
    next: usize,
    end: usize,
    /// The kind of the last choice.
    last: Option<Kind>,
}

enum Outlook {
    /// Every operation with a known result is placed.
    Done,
    /// There is something to try.
    Open,
    DeadEnd,
}

struct Search<'a> {
    model: &'a mut dyn Model,
    entries: Vec<SearchedOperation>,
    nodes: Vec<Node>,
    cells: Vec<Cell>,
    /// States that operations with unknown results could make.
    maybe_made: Vec<State>,
    /// Operations with unknown results that only the model knows, in the order of their beginnings.
    maybe_others: Vec<u32>,
    has_maybes: bool,
    /// Remaining operations that only the model knows, and those of them that can write.
    others: u32,
    writers: u32,
    state: State,
    /// The operations placed, in order, and a hash of their set.
    placed: Vec<u32>,
    hash: u128,
    frames: Vec<Frame>,
    choices: Vec<Choice>,
    /// Choices that are not tried yet, over all frames.
    untried: usize,
    /// Whether the last operation placed has an unknown result. Then the next one must observe it.
    must_observe: bool,
    /// Number of the present survey, and the states that its operations wait for.
    survey: u64,
    wanted: Vec<State>,
    wants_all: bool,
    tried: Seen,
}

impl<'a> Search<'a> {
    fn new(operations: &[Operation], start: State, model: &'a mut dyn Model) -> Self {
        let states = States::of(operations, start);
        let mut search = Self {
            model,
            entries: Vec::with_capacity(operations.len()),
            nodes: Vec::new(),
            cells: vec![Cell::EMPTY; states.count()],
            maybe_made: Vec::new(),
            maybe_others: Vec::new(),
            has_maybes: false,
            others: 0,
            writers: 0,
            state: states.seen(start),
            placed: Vec::new(),
            hash: 0,
            frames: Vec::new(),
            choices: Vec::new(),
            untried: 0,
            must_observe: false,
            survey: 0,
            wanted: Vec::new(),
            wants_all: false,
            tried: Seen::new(),
        };
        for (origin, operation) in operations.iter().enumerate() {
            if let Some(kind) = states.kind(operation) {
                let began = operation.began;
                let ended = operation.ended.map_or(u64::MAX, |ended| ended.max(began));
                let (node, next) = (HEAD, NONE);
                let entry =
                    SearchedOperation { kind, origin, began, ended, node, next, is_placed: false };
                search.entries.push(entry);
            }
        }
        search.entries.sort_by_key(|entry| entry.began);
        search.link();
        for entry in 0..search.entries.len() {
            search.count(entry, 1);
        }
        search.chain_maybes();
        search
    }

    /// Lists the beginnings and ends of operations with known results.
    fn link(&mut self) {
        let known = (0..).zip(&self.entries).filter(|(_, entry)| entry.ended < u64::MAX);
        let mut points: Vec<(u64, bool, u32)> = known
            .flat_map(|(number, entry)| [(entry.began, false, number), (entry.ended, true, number)])
            .collect();
        // If the times are equal, beginnings come first: the operations are concurrent.
        points.sort();
        let last = points.len() as u32;
        self.nodes.push(Node { prev: last, next: 1.min(last), entry: NONE, end: HEAD });
        for ((_, is_end, entry), node) in points.into_iter().zip(1..) {
            let next = if node == last { HEAD } else { node + 1 };
            self.nodes.push(Node { prev: node - 1, next, entry, end: HEAD });
            let begun = &mut self.entries[entry as usize].node;
            match is_end {
                true => self.nodes[*begun as usize].end = node,
                false => *begun = node,
            }
        }
    }

    /// Sorts operations with unknown results by their effect.
    fn chain_maybes(&mut self) {
        for number in (0..self.entries.len()).rev() {
            let entry = &mut self.entries[number];
            if entry.node != HEAD {
                continue;
            }
            self.has_maybes = true;
            let number = number as u32;
            let (Kind::Write(made) | Kind::Swap { to: made, .. }) = entry.kind else {
                self.maybe_others.push(number);
                continue;
            };
            let cell = &mut self.cells[made.0 as usize];
            if cell.writes == NONE && cell.swaps == NONE {
                self.maybe_made.push(made);
            }
            let first = match entry.kind {
                Kind::Write(_) => &mut cell.writes,
                _ => &mut cell.swaps,
            };
            entry.next = std::mem::replace(first, number);
        }
        self.maybe_others.reverse();
    }

    /// Counts an operation as remaining, or no longer.
    fn count(&mut self, entry: usize, by: i32) {
        let add = |count: &mut u32| *count = count.wrapping_add_signed(by);
        let SearchedOperation { kind, ended, .. } = self.entries[entry];
        match kind {
            Kind::Read(state) => add(&mut self.cells[state.0 as usize].demand),
            Kind::Write(state) => add(&mut self.cells[state.0 as usize].supply),
            Kind::Swap { from, to } => {
                let from = &mut self.cells[from.0 as usize];
                add(if ended < u64::MAX { &mut from.demand } else { &mut from.maybe });
                add(&mut self.cells[to.0 as usize].supply);
            }
            Kind::Other { writes } => {
                add(&mut self.others);
                if writes {
                    add(&mut self.writers);
                }
            }
        }
    }

    fn run(mut self, budget: &mut Budget) -> Verdict {
        let is_lost = |cell: &Cell| cell.demand > 0 && cell.supply == 0;
        let mut states = (0..).map(State).zip(&self.cells);
        if self.writers == 0 && states.any(|(state, cell)| state != self.state && is_lost(cell)) {
            return Verdict::NoOrder;
        }
        loop {
            if !budget.spend() || self.tried.is_full() {
                return Verdict::Undecided;
            }
            if let Outlook::Done = self.look() {
                let origin = |entry: &u32| self.entries[*entry as usize].origin;
                return Verdict::Order(self.placed.iter().map(origin).collect());
            }
            if !self.advance() {
                return Verdict::NoOrder;
            }
        }
    }

    /// Tries the next choice of the last configuration that has one. False if none is left.
    fn advance(&mut self) -> bool {
        while let Some(frame) = self.frames.last_mut() {
            let (placed, state, next) = (frame.placed, frame.state, frame.next);
            if next == frame.end {
                self.choices.truncate(frame.first);
                self.frames.pop();
                continue;
            }
            let choice = self.choices[next];
            let kind = self.entries[choice.entry as usize].kind;
            (frame.next, frame.last) = (next + 1, Some(kind));
            self.untried -= 1;
            while self.placed.len() > placed {
                self.take_back();
            }
            self.place(choice.entry);
            self.state = choice.state;
            self.must_observe = self.entries[choice.entry as usize].node == HEAD;
            if choice.state.0 as usize >= self.cells.len() {
                self.cells.resize(choice.state.0 as usize + 1, Cell::EMPTY);
            }
            let left = &self.cells[state.0 as usize];
            let is_lost = left.demand > 0 && left.supply == 0 && self.writers == 0;
            if choice.state == state || !is_lost {
                return true;
            }
        }
        false
    }

    fn place(&mut self, number: u32) {
        self.placed.push(number);
        self.hash ^= mark(number.into());
        self.count(number as usize, -1);
        let entry = &mut self.entries[number as usize];
        entry.is_placed = true;
        match (entry.node, entry.kind) {
            (HEAD, Kind::Write(state)) => self.cells[state.0 as usize].writes = entry.next,
            (HEAD, _) => {}
            (node, _) => {
                for node in [node, self.nodes[node as usize].end] {
                    let Node { prev, next, .. } = self.nodes[node as usize];
                    self.nodes[prev as usize].next = next;
                    self.nodes[next as usize].prev = prev;
                }
            }
        }
    }

    /// Returns the operation placed last to where it was.
    fn take_back(&mut self) {
        let Some(number) = self.placed.pop() else { return };
        self.hash ^= mark(number.into());
        self.count(number as usize, 1);
        let entry = &mut self.entries[number as usize];
        entry.is_placed = false;
        match (entry.node, entry.kind) {
            (HEAD, Kind::Write(state)) => self.cells[state.0 as usize].writes = number,
            (HEAD, _) => {}
            (node, _) => {
                for node in [self.nodes[node as usize].end, node] {
                    let Node { prev, next, .. } = self.nodes[node as usize];
                    self.nodes[prev as usize].next = node;
                    self.nodes[next as usize].prev = node;
                }
            }
        }
    }

    /// Places all reads that fit the present state, and collects the choices for the next operation.
    fn look(&mut self) -> Outlook {
        let (first, placed) = (self.choices.len(), self.placed.len());
        self.survey += 1;
        self.wanted.clear();
        self.wants_all = false;
        let mut at = self.nodes[HEAD as usize].next;
        let blocker = loop {
            let Node { prev, next, entry, end } = self.nodes[at as usize];
            match (at, end) {
                (HEAD, _) => return Outlook::Done,
                (_, HEAD) => break entry as usize,
                _ if self.consider(entry, first) => at = self.nodes[prev as usize].next,
                _ => at = next,
            }
        };
        if self.has_maybes {
            self.consider_maybes(self.entries[blocker].ended, first);
        }
        self.must_observe &= self.placed.len() == placed;
        if self.must_observe {
            let is_write =
                |it: &Choice| matches!(self.entries[it.entry as usize].kind, Kind::Write(_));
            let kept: Vec<Choice> =
                self.choices.drain(first..).filter(|it| !is_write(it)).collect();
            self.choices.extend(kept);
        }
        let needed = match self.entries[blocker].kind {
            Kind::Read(state) | Kind::Swap { from: state, .. } => Some(state),
            _ => None,
        };
        let is_possible = needed.is_none_or(|needed| self.may_reach(needed, first));
        if !is_possible || self.choices.len() == first {
            self.choices.truncate(first);
            return Outlook::DeadEnd;
        }
        self.open(first, needed)
    }

    /// Considers an operation that may come next. Returns whether it was a read, and is placed.
    fn consider(&mut self, number: u32, first: usize) -> bool {
        let SearchedOperation { kind, origin, ended, .. } = self.entries[number as usize];
        match kind {
            Kind::Read(state) if state == self.state => {
                self.place(number);
                return true;
            }
            Kind::Read(state) => self.wanted.push(state),
            Kind::Write(state) => {
                let cell = &mut self.cells[state.0 as usize];
                if cell.written_in == self.survey {
                    let choice = &mut self.choices[cell.choice];
                    if ended < self.entries[choice.entry as usize].ended {
                        choice.entry = number;
                    }
                } else {
                    (cell.written_in, cell.made_in) = (self.survey, self.survey);
                    cell.choice = self.choices.len();
                    self.choices.push(Choice { entry: number, state, rank: 0 });
                }
            }
            Kind::Swap { from, to } => {
                self.cells[to.0 as usize].made_in = self.survey;
                match from == self.state {
                    true => self.choose_swap(number, first),
                    false => self.wanted.push(from),
                }
            }
            Kind::Other { writes } => match self.model.apply(origin, true, self.state) {
                Some(_) if !writes => {
                    self.place(number);
                    return true;
                }
                after => {
                    self.wants_all = true;
                    let choice = after.map(|state| Choice { entry: number, state, rank: 0 });
                    self.choices.extend(choice);
                }
            },
        }
        false
    }

    /// Adds a compare-and-set that is possible now, unless another one with the same effect ends
    /// earlier.
    fn choose_swap(&mut self, entry: u32, first: usize) {
        let SearchedOperation { kind, ended, .. } = self.entries[entry as usize];
        let Kind::Swap { to: state, .. } = kind else { return };
        let mut others = self.choices[first..].iter_mut();
        match others.find(|other| self.entries[other.entry as usize].kind == kind) {
            Some(other) if ended < self.entries[other.entry as usize].ended => other.entry = entry,
            Some(_) => {}
            None => self.choices.push(Choice { entry, state, rank: 0 }),
        }
    }

    /// Considers operations with unknown results that began before `deadline`, if another one can
    /// observe their effect next.
    fn consider_maybes(&mut self, deadline: u64, first: usize) {
        let first_maybe = self.choices.len();
        for at in 0..self.maybe_others.len() {
            let number = self.maybe_others[at];
            let SearchedOperation { origin, began, is_placed, .. } = self.entries[number as usize];
            if began > deadline {
                break;
            }
            if !is_placed {
                self.wants_all = true;
                let after =
                    self.model.apply(origin, false, self.state).filter(|it| *it != self.state);
                // Of several with the same effect, the one that began first will do.
                let is_alike = |other: &Choice| {
                    Some(other.state) == after
                        && self.model.are_alike(origin, self.entries[other.entry as usize].origin)
                };
                let after = after.filter(|_| !self.choices[first_maybe..].iter().any(is_alike));
                let choice = after.map(|state| Choice { entry: number, state, rank: 0 });
                self.choices.extend(choice);
            }
        }
        if self.wants_all {
            self.wanted.extend(&self.maybe_made);
        }
        while let Some(state) = self.wanted.pop() {
            let cell = &mut self.cells[state.0 as usize];
            if std::mem::replace(&mut cell.wanted_in, self.survey) == self.survey {
                continue;
            }
            let (write, mut swap) = (cell.writes, cell.swaps);
            let is_there =
                |entry: u32| entry != NONE && self.entries[entry as usize].began <= deadline;
            if cell.written_in != self.survey && is_there(write) {
                cell.made_in = self.survey;
                self.choices.push(Choice { entry: write, state, rank: 0 });
            }
            while swap != NONE && self.entries[swap as usize].began <= deadline {
                let SearchedOperation { kind, next, is_placed, .. } = self.entries[swap as usize];
                if let (Kind::Swap { from, to }, false) = (kind, is_placed) {
                    self.cells[to.0 as usize].made_in = self.survey;
                    match from == self.state {
                        true => self.choose_swap(swap, first),
                        false => self.wanted.push(from),
                    }
                }
                swap = next;
            }
        }
    }

    /// Whether operations that may come next could lead to the state that the first one to end
    /// needs. Nothing else can precede it.
    fn may_reach(&self, needed: State, first: usize) -> bool {
        let leads = |from: State| self.model.leads(from, needed);
        needed == self.state
            || self.cells[needed.0 as usize].made_in == self.survey
            || self.writers > 0
                && (leads(self.state) || self.choices[first..].iter().any(|it| leads(it.state)))
    }

    /// Prepares to try the choices from `first` on, unless that was done before.
    fn open(&mut self, first: usize, needed: Option<State>) -> Outlook {
        self.settle();
        // Only choices that are left can lead to the same configuration again.
        let state = u64::from(self.state.0) << 1 | u64::from(self.must_observe) | 1 << 63;
        if self.untried > 0 && !self.tried.insert(self.hash ^ mark(state)) {
            self.choices.truncate(first);
            return Outlook::DeadEnd;
        }
        for choice in &mut self.choices[first..] {
            let leads = needed.is_none_or(|needed| {
                choice.state == needed || self.writers > 0 && self.model.leads(choice.state, needed)
            });
            let ended = self.entries[choice.entry as usize].ended;
            choice.rank = ended >> 1 | u64::from(!leads) << 63;
        }
        self.choices[first..].sort_by_key(|choice| choice.rank);
        let (state, placed, end) = (self.state, self.placed.len(), self.choices.len());
        self.untried += end - first;
        self.frames.push(Frame { state, placed, first, next: first, end, last: None });
        Outlook::Open
    }

    /// Gives up the alternatives to the last plain write, if no remaining operation needs a state
    /// since then, or the state before it.
    ///
    /// If the remaining operations have any order, they also have one that begins like this: the
    /// write and the operations that needed it can move to the front of that order, because what
    /// follows them there is a write too.
    fn settle(&mut self) {
        if self.others > 0 {
            return;
        }
        let is_needed = |state: State| {
            let cell = &self.cells[state.0 as usize];
            cell.demand > 0 || cell.maybe > 0
        };
        let mut state = self.state;
        for at in (0..self.frames.len()).rev() {
            let Frame { state: before, last, .. } = self.frames[at];
            match last {
                _ if is_needed(state) => return,
                Some(Kind::Swap { .. }) => state = before,
                Some(Kind::Write(_)) if !is_needed(before) => {
                    for frame in &mut self.frames[at..] {
                        self.untried -= frame.end - frame.next;
                        frame.next = frame.end;
                    }
                    return;
                }
                _ => return,
            }
        }
    }
}

/// Returns a hash of a number (SplitMix64, twice).
fn mark(number: u64) -> u128 {
    let half = |seed: u64| {
        let mut x = number.wrapping_add(seed).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        x = (x ^ x >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        x = (x ^ x >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        x ^ x >> 31
    };
    u128::from(half(1)) << 64 | u128::from(half(0x5851_f42d_4c95_7f2d))
}

/// The states that matter. All states that no operation needs count as one.
struct States {
    is_needed: Vec<bool>,
}

impl States {
    fn of(operations: &[Operation], start: State) -> Self {
        let mut last = start;
        let mut has_others = false;
        for operation in operations {
            match operation.kind {
                Kind::Read(state) | Kind::Write(state) => last = last.max(state),
                Kind::Swap { from, to } => last = last.max(from).max(to),
                Kind::Other { writes } => has_others |= writes || operation.ended.is_some(),
            }
        }
        // Operations of the kind `Other` may need any state.
        let mut is_needed = vec![has_others; last.0 as usize + 1];
        let mut maybe = Vec::new();
        for operation in operations {
            match (operation.kind, operation.ended) {
                (Kind::Read(from) | Kind::Swap { from, .. }, Some(_)) => {
                    is_needed[from.0 as usize] = true;
                }
                (Kind::Swap { from, to }, None) => maybe.push((from.0 as usize, to.0 as usize)),
                _ => {}
            }
        }
        // A compare-and-set with an unknown result matters only if its effect does.
        let mut is_new = true;
        while std::mem::take(&mut is_new) {
            maybe.retain(|(from, to)| {
                let matters = is_needed[*to];
                is_new |= matters && !is_needed[*from];
                is_needed[*from] |= matters;
                !matters
            });
        }
        Self { is_needed }
    }

    fn count(&self) -> usize {
        self.is_needed.len() + 1
    }

    fn seen(&self, state: State) -> State {
        match self.is_needed[state.0 as usize] {
            true => state,
            false => State(self.is_needed.len() as u32),
        }
    }

    /// Returns the kind of an operation, or `None` if it cannot matter.
    fn kind(&self, operation: &Operation) -> Option<Kind> {
        let is_known = operation.ended.is_some();
        let needs = |state: State| is_known || self.is_needed[state.0 as usize];
        match operation.kind {
            Kind::Read(state) => is_known.then_some(Kind::Read(state)),
            Kind::Write(state) => needs(state).then(|| Kind::Write(self.seen(state))),
            Kind::Swap { from, to } => needs(to).then(|| Kind::Swap { from, to: self.seen(to) }),
            Kind::Other { writes } => (is_known || writes).then_some(operation.kind),
        }
    }
}
