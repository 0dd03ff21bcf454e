//! The partition keys with the most recent requests, counted in little memory.
//!
//! This is the Space-Saving algorithm (Metwally, Agrawal and El Abbadi 2005). Only some keys have
//! a counter. A key without one takes over the counter with the lowest count, and keeps that
//! count. So no count is too low, and it is known by how much it may be too high. Every second all
//! counts are halved.

use crate::storage::ItemKey;

/// Number of items reported.
const REPORTED: usize = 8;
/// An item is reported from this share of all requests on, in percent, and from this number of
/// requests on.
const LEAST: f64 = 0.5;
const FEWEST: u32 = 4;

#[derive(Clone, Debug)]
struct Counter {
    /// Any item with this partition key.
    key: ItemKey,
    count: u32,
    /// The inherited part of the count, which may belong to other items.
    doubtful: u32,
}

/// `COUNTED` is the number of counters.
#[derive(Clone, Debug, Default)]
pub(super) struct Hottest<const COUNTED: usize = 64> {
    counters: Vec<Counter>,
    /// Some bits of the position of each counter's item, which are quick to search.
    tags: Vec<u16>,
    all: u32,
    /// No count is below `least`, and those before `next` are above it.
    least: u32,
    next: usize,
}

impl<const COUNTED: usize> Hottest<COUNTED> {
    /// Counts so many requests or operations. Without a key, they only lower the shares of the others.
    pub fn count(&mut self, key: Option<&ItemKey>, count: u32) {
        self.all += count;
        let Some(key) = key else { return };
        let tag = key.position.0 as u16;
        if self.tags.contains(&tag)
            && let Some(counter) =
                self.counters.iter_mut().find(|counter| counter.key.is_beside(key))
        {
            counter.count += count;
        } else if self.counters.len() < COUNTED {
            self.counters.push(Counter { key: key.clone(), count, doubtful: 0 });
            self.tags.push(tag);
        } else {
            let (at, doubtful) = self.lowest();
            self.counters[at] = Counter { key: key.clone(), count: doubtful + count, doubtful };
            self.tags[at] = tag;
        }
    }

    /// Returns a counter with the lowest count, and that count. Counts only grow, so the search goes
    /// on where it has ended.
    fn lowest(&mut self) -> (usize, u32) {
        while self.counters[self.next].count > self.least {
            self.next = (self.next + 1) % COUNTED;
            self.least += u32::from(self.next == 0);
        }
        (self.next, self.least)
    }

    /// Halves all counts `times` times.
    pub fn fade(&mut self, times: u32) {
        let half = |count: &mut u32| *count = count.checked_shr(times).unwrap_or(0);
        self.counters.iter_mut().for_each(|counter| {
            half(&mut counter.count);
            half(&mut counter.doubtful);
        });
        self.counters.retain(|counter| counter.count > 0);
        self.tags = self.counters.iter().map(|counter| counter.key.position.0 as u16).collect();
        (self.least, self.next) = (0, 0);
        half(&mut self.all);
    }

    /// Returns an item of each partition key that certainly had the most requests, and their shares of all
    /// requests in percent.
    pub fn shares(&self) -> Vec<(&ItemKey, f64)> {
        let sure = |counter: &Counter| counter.count - counter.doubtful;
        let often = self.counters.iter().filter(|counter| sure(counter) >= FEWEST);
        let mut counters: Vec<&Counter> = often.collect();
        counters.sort_by(|a, b| (sure(b), &a.key).cmp(&(sure(a), &b.key)));
        let share =
            |counter: &Counter| f64::from(sure(counter)) * 100.0 / f64::from(self.all.max(1));
        let most_used = counters.into_iter().take(REPORTED).map(|one| (&one.key, share(one)));
        most_used.filter(|(_, share)| *share >= LEAST).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::RandomStream;
    use crate::data::Key;

    #[test]
    fn the_items_with_the_most_requests_are_found_among_thousands() {
        let mut stream = RandomStream::new(1, "test");
        let key = |number: u64| {
            let key = Key::from_text(&format!("k{number}")).expect("a key");
            ItemKey::new("T".parse().expect("a name"), key)
        };
        let mut hottest: Hottest = Hottest::default();
        for _ in 0..10_000 {
            let number = match stream.below(10) {
                0..2 => 1,
                2 => 2,
                _ => 3 + stream.below(5_000),
            };
            hottest.count(Some(&key(number)), 1);
        }
        let shares = hottest.shares();
        assert_eq!((shares[0].0, shares[1].0), (&key(1), &key(2)));
        assert!((shares[0].1 - 20.0).abs() < 2.0 && (shares[1].1 - 10.0).abs() < 2.0, "{shares:?}");
        assert_eq!(shares.len(), 2, "nothing else stands out: {shares:?}");
        hottest.fade(20);
        assert!(hottest.shares().is_empty());
    }
}
