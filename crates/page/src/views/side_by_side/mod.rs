//! Side by side: two configurations of a comparison, at the same time of their runs.
//!
//! | file | draws |
//! |---|---|
//! | `replicas` | the replicas of an item under quorums; with leaders, the view Replicated log does |
//! | `strip` | the results of all requests over time |

mod replicas;
mod strip;

use ringscope_engine::base::{Duration, VirtualTime};
use ringscope_engine::storage::ItemKey;
use ringscope_lab::compare::{Configuration, Fate, Film, Results, Trial};

use self::strip::Strip;
use crate::text;
use crate::text::counts;
use crate::views::log;
use crate::views::picture::Picture;

pub struct SideBySide {
    pub sides: [Side; 2],
    pub end: VirtualTime,
    /// The time between two frames.
    pub interval: Duration,
    /// The item whose requests have suffered most.
    item: Option<ItemKey>,
    strips: [Strip; 2],
}

pub struct Side {
    pub name: String,
    film: Film,
    results: Results,
}

impl Side {
    /// `None` unless the trial was filmed.
    pub fn of(configuration: &Configuration, mut trial: Trial) -> Option<Self> {
        let name = match &*configuration.name {
            "replication=quorum" => text!("Dynamo (2007): no leader"),
            "replication=leader" => text!("DynamoDB (2022): a leader for each partition"),
            name => name,
        };
        Some(Self { name: name.to_owned(), film: trial.take_film()?, results: trial.finish() })
    }

    /// Returns the figures of the whole run, each with its name.
    pub fn figures(&self) -> [(&'static str, String); 4] {
        let Results { reads, writes, stale, .. } = &self.results;
        let count = |count: u64| counts::grouped(count as usize);
        [
            (text!("Failed writes"), count(writes.failed)),
            (text!("Failed reads"), count(reads.failed)),
            (text!("Stale reads"), count(*stale)),
            (text!("Write p99"), writes.latency.permille(990).map_or("–".into(), counts::span)),
        ]
    }
}

impl SideBySide {
    pub fn new(sides: [Side; 2]) -> Self {
        let [one, other] = &sides;
        let (end, interval) = (
            VirtualTime(one.results.took.max(other.results.took).0.max(1)),
            one.film.interval.max(other.film.interval),
        );
        let item = sides
            .iter()
            .flat_map(|side| &side.film.items)
            .max_by_key(|(_, counts)| **counts)
            .map(|(key, _)| key.clone());
        let strips = [one, other].map(|side| Strip::of(&side.film, end));
        Self { sides, end, interval, item, strips }
    }

    /// Returns the time to show first: in the middle of the requests that waited, or else of those that
    /// failed or were stale.
    pub fn first_look(&self) -> VirtualTime {
        let middle = |fate: Fate| {
            self.sides.iter().find_map(|side| {
                let mut those = side.film.requests.iter().filter(|it| it.fate == fate);
                those.nth(those.clone().count() / 2).map(|request| request.at)
            })
        };
        [Fate::Waited, Fate::Failed, Fate::Stale]
            .into_iter()
            .find_map(middle)
            .unwrap_or(VirtualTime(self.end.0 / 2))
    }

    pub fn cluster(&self, side: usize, at: VirtualTime, size: [f64; 2]) -> Picture {
        let (world, Some(key)) = (self.sides[side].film.frame(at), &self.item) else {
            return Picture::default();
        };
        match world.directory().of_item(key) {
            Some(partition) => log::of_partition(world, partition, Some(key), size),
            None => replicas::draw(world, key, size),
        }
    }

    pub fn strip(&self, side: usize, at: VirtualTime, width: f64) -> Picture {
        self.strips[side].draw(&self.sides[side].film.commands, at, width)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::load::comparison::Draft;

    #[test]
    fn after_the_same_crash_one_side_writes_and_the_other_waits_for_a_lease() {
        let configurations = Draft::of_protocols().configurations().unwrap();
        let both = SideBySide::new([0, 1].map(|at| {
            let mut trial = Trial::new(&configurations[at]).unwrap().filmed();
            while trial.advance(10_000).unwrap() {}
            Side::of(&configurations[at], trial).unwrap()
        }));
        let sent = |side: &Side| {
            let mut all: Vec<_> =
                side.film.requests.iter().map(|it| (it.at, it.is_write)).collect();
            all.sort();
            all
        };
        assert_eq!(sent(&both.sides[0]), sent(&both.sides[1]));
        let [left, right] =
            [0, 1].map(|side| both.cluster(side, both.first_look(), [600.0, 400.0]));
        assert!(left.title.ends_with("2 of 3 replicas are up"), "{}", left.title);
        assert_eq!(right.sentence, "It cannot serve until the old lease has ended.");
        assert!(right.texts().any(|it| it == "waiting"));
        let newest = |picture: &Picture, start: &str| {
            let numbers = picture.texts().filter_map(|it| it.strip_prefix(start));
            numbers.map(|it| it.parse::<u32>().unwrap()).max().unwrap()
        };
        assert!(newest(&left, "write ") > newest(&right, "write ") + 100);
        assert!(newest(&left, "stale: write ").abs_diff(newest(&right, "write ")) <= 1);
        assert!(both.sides[0].film.requests.iter().all(|it| it.fate == Fate::Succeeded));
        assert!(both.sides[1].results.writes.failed > 0);
    }
}
