//! Which puts a get has returned, and so which puts each later put replaces.
//!
//! A value that was put once names its put. A repeated value can stand for any of its puts, or for several,
//! since a program may merge equal siblings. So this searches for an assignment that keeps the promises.

use std::iter::successors;
use std::ops::BitOr;

use super::Check;
use crate::history::Operation;
use crate::level::Promise;

/// A history that needs more choices counts as explained.
const MOST_CHOICES: u32 = 20_000;

/// A set of operations, by their places. A run has at most 100.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Places(u128);

impl Places {
    pub fn has(self, place: usize) -> bool {
        self.0 >> place & 1 == 1
    }

    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    pub fn count(self) -> u32 {
        self.0.count_ones()
    }

    pub fn iter(self) -> impl Iterator<Item = usize> {
        let rests = successors(Some(self.0), |it| Some(it & it.wrapping_sub(1)));
        rests.take_while(|it| *it != 0).map(|it| it.trailing_zeros() as usize)
    }

    fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// Returns all subsets but the empty one.
    fn subsets(self) -> impl Iterator<Item = Self> {
        let all = successors(Some(self.0), move |it| Some(it.wrapping_sub(1) & self.0));
        all.take_while(|it| *it != 0).map(Self)
    }
}

impl BitOr for Places {
    type Output = Self;

    fn bitor(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
}

impl FromIterator<usize> for Places {
    fn from_iter<I: IntoIterator<Item = usize>>(places: I) -> Self {
        Self(places.into_iter().fold(0, |all, place| all | 1 << place))
    }
}

/// Each list has an entry for each operation.
#[derive(Clone, Default)]
pub struct Causality {
    /// For a put, the get whose context it has.
    contexts: Vec<Option<usize>>,
    /// For a get, the puts that it has returned; and these with all that they replace. `None` if it is not
    /// judged, because an earlier get has no explanation.
    reads: Vec<Option<[Places; 2]>>,
}

impl Causality {
    pub(super) fn of(check: Check<'_>) -> Self {
        if !check.level.has_siblings() {
            return Self::default();
        }
        let context = |it: &Operation| Some(check.last_get(&it.request, it.began)?.0);
        let contexts = Vec::from_iter(check.history.operations.iter().map(context));
        let blank = Self { reads: vec![None; contexts.len()], contexts };
        let mut search = Search::new(check, blank.clone());
        match search.choose(0, 0, Places::default()) {
            _ if search.choices > MOST_CHOICES => blank,
            true => search.current,
            false => search.furthest.1,
        }
    }

    /// Returns the puts that a put replaces.
    pub fn seen_by(&self, put: usize) -> Places {
        self.contexts[put].and_then(|get| self.reads[get]).map_or_else(Places::default, |it| it[1])
    }

    /// Returns a put that is due, and that a get has neither returned nor replaced.
    pub fn lost_in(&self, get: usize, due: Places) -> Option<usize> {
        due.without(self.reads[get]?[1]).iter().next()
    }

    /// Returns two puts in the result of a get, of which the second replaces the first.
    pub fn unreplaced_in(&self, get: usize) -> Option<[usize; 2]> {
        let [returned, _] = self.reads[get]?;
        returned
            .iter()
            .find_map(|new| Some([returned.iter().find(|old| self.seen_by(new).has(*old))?, new]))
    }

    fn seen_by_any(&self, puts: Places) -> Places {
        puts.iter().map(|it| self.seen_by(it)).fold(Places::default(), BitOr::bitor)
    }
}

struct Get {
    place: usize,
    /// For each value, its puts, and the number of them that the get has returned at least.
    values: Vec<(Places, u32)>,
    due: Places,
}

struct Search {
    /// In the order of their ends, in which each depends only on those before it.
    gets: Vec<Get>,
    must_replace: bool,
    /// Without a repeated value there is one assignment, and all gets are judged by it.
    has_choice: bool,
    current: Causality,
    /// The first assignment that has come furthest, and its number of gets.
    furthest: (usize, Causality),
    choices: u32,
}

impl Search {
    fn new(check: Check<'_>, blank: Causality) -> Self {
        let promises = || check.level.promises.iter().map(|it| it.1);
        let counts = promises().any(|it| it == Promise::Once);
        let mut gets = Vec::from_iter(check.gets());
        gets.sort_by_key(|it| it.1.ended);
        let gets = Vec::from_iter(gets.into_iter().filter_map(|(place, get)| {
            let mut values = check.values_in((place, get)).ok()?;
            for (puts, count) in &mut values {
                *count = if counts { puts.count().min(*count) } else { 1 };
            }
            let due = promises().map(|promise| match promise {
                Promise::Kept { only_after_rest } => check.due(get, only_after_rest),
                _ => Places::default(),
            });
            Some(Get { place, values, due: due.fold(Places::default(), BitOr::bitor) })
        }));
        Self {
            has_choice: gets.iter().flat_map(|it| &it.values).any(|it| it.0.count() > 1),
            gets,
            must_replace: promises().any(|it| it == Promise::Replaced),
            furthest: (0, blank.clone()),
            current: blank,
            choices: 0,
        }
    }

    /// Chooses the puts for a value of a get, and for all that follow. Returns whether the search can end.
    fn choose(&mut self, get: usize, value: usize, chosen: Places) -> bool {
        let Some(Get { place, values, due }) = self.gets.get(get) else { return true };
        let Some(&(puts, count)) = values.get(value) else {
            let (place, current) = (*place, &mut self.current);
            current.reads[place] = Some([chosen, chosen | current.seen_by_any(chosen)]);
            let is_broken = current.lost_in(place, *due).is_some()
                || self.must_replace && current.unreplaced_in(place).is_some();
            if self.has_choice && get >= self.furthest.0 {
                self.furthest = (get + 1, current.clone());
            }
            return !(is_broken && self.has_choice) && self.choose(get + 1, 0, Places::default());
        };
        // A right program mostly returns those puts that no other one has replaced.
        let all = values.iter().fold(Places::default(), |all, it| all | it.0);
        let likely = puts.without(self.current.seen_by_any(all));
        let others = puts.subsets().filter(|it| *it != likely);
        [likely].into_iter().chain(others).any(|subset| {
            self.choices += 1;
            self.choices > MOST_CHOICES
                || subset.count() >= count && self.choose(get, value + 1, chosen | subset)
        })
    }
}
