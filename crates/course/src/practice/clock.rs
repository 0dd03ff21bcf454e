//! Vector clocks as a textbook has them: a counter for each node, in a fixed order.

use super::line::place_of;
use super::{Diagnosis, Mistake};
use ringscope_engine::base::joined;
use ringscope_page::text;

pub fn written(clock: &[u32]) -> String {
    format!("[{}]", joined(clock, ","))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    // A sign or a decimal point stays in its word, which is then no counter.
    text.split(|it: char| !it.is_alphanumeric() && !"_-.".contains(it)).filter(|it| !it.is_empty())
}

/// Reads `[1,0,2]`, `1 0 2` or `(1, 0, 2)`. With names, as in `Sx:1, Sz:2` or `Sx1 Sz2`, an entry can be
/// left out for 0.
pub fn read(text: &str, names: &[String]) -> Option<Vec<u32>> {
    let plain: Option<Vec<u32>> = words(text).map(|it| it.parse().ok()).collect();
    if let Some(clock) = plain {
        return (clock.len() == names.len()).then_some(clock);
    }
    let (mut clock, mut words) = (vec![None; names.len()], words(text));
    while let Some(word) = words.next() {
        let (name, counter) = match place_of(names, word) {
            Some(_) => (word, words.next()?),
            None => word.split_at(word.trim_end_matches(|it: char| it.is_ascii_digit()).len()),
        };
        if clock[place_of(names, name)?].replace(counter.parse().ok()?).is_some() {
            return None;
        }
    }
    Some(clock.into_iter().map(Option::unwrap_or_default).collect())
}

/// Returns the names in a clock such as `[(Sx,2),(Sy,1)]`.
pub(super) fn names_in(text: &str) -> impl Iterator<Item = &str> {
    words(text).filter(|it| it.starts_with(char::is_alphabetic))
}

/// Returns the highest value of each entry. There must be at least one clock.
pub fn highest(clocks: &[&[u32]]) -> Vec<u32> {
    (0..clocks[0].len()).map(|entry| clocks.iter().map(|it| it[entry]).max().unwrap_or(0)).collect()
}

/// Returns the clock with 1 added to an entry.
pub fn ticked(clock: &[u32], entry: usize) -> Vec<u32> {
    (0..).zip(clock).map(|(at, count)| count + u32::from(at == entry)).collect()
}

/// Whether one clock happens before another.
pub fn is_before(one: &[u32], other: &[u32]) -> bool {
    one != other && one.iter().zip(other).all(|(one, other)| one <= other)
}

/// Names a typical mistake in the clock of a step at `node`, which has the entry `own` and starts from the
/// `known` clocks.
pub fn mistake(known: &[&[u32]], (own, node): (usize, &str), given: &[u32]) -> Option<Diagnosis> {
    let zero = vec![0; given.len()];
    let merged = highest(&[known, &[&zero]].concat());
    let sum = Vec::from_iter((0..given.len()).map(|entry| known.iter().map(|it| it[entry]).sum()));
    let is_from = |clock: &[u32]| given == ticked(clock, own);
    Some(match () {
        () if is_from(&merged) => return None,
        () if given == merged => Mistake::NoTick
            .with(text!("The tick is missing: {node} adds 1 to its own entry.", node)),
        () if is_from(&sum) || given == sum => Mistake::Sum
            .with(text!("You added the clocks. Take the highest value of each entry instead.")),
        () if is_from(&zero) => Mistake::IgnoredClock
            .with(text!("The other entries are kept. They do not start from 0 again.")),
        () if let Some(one) = known.iter().find(|it| is_from(it) || given == **it) => {
            Mistake::IgnoredClock.with(text!(
                "You used only {clock}. Take the highest value of each entry from all clocks.",
                clock = written(one)
            ))
        }
        () if (0..given.len()).any(|entry| entry != own && given[entry] > merged[entry]) => {
            Mistake::WrongTick.with(text!(
                "Only the entry of {node} gets 1 more, and that is entry {place}.",
                node,
                place = own + 1
            ))
        }
        () if given[own] > merged[own] + 1 => {
            Mistake::WrongTick.with(text!("The entry of {node} grows by exactly 1.", node))
        }
        () => {
            let low = (0..given.len()).find(|it| given[*it] < merged[*it])?;
            Mistake::IgnoredClock.with(text!(
                "Entry {place} is too low: an earlier clock has {count} there.",
                place = low + 1,
                count = merged[low]
            ))
        }
    })
}
