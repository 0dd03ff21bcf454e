//! Side by side: two configurations of a comparison, at the same time of their runs.
//!
//! `strip` draws the results of all requests over time. With leaders, the view Replicated log draws
//! the replicas of the item.

mod strip;

use ringscope_engine::base::{Duration, VirtualTime};
use ringscope_engine::storage::ItemKey;
use ringscope_lab::compare::{Configuration, Fate, Film, Results, Trial};

use self::strip::Strip;
pub use self::strip::legend;
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Ink, Picture, Shape, Sheet};
use crate::item::Values;
use crate::text;
use crate::text::counts;
use crate::views::log;
use ringscope_engine::sim::{Replica, World};
use ringscope_engine::storage::Version;
use std::f64::consts::TAU;

/// The address of words in a lesson that open Dynamo beside DynamoDB.
pub const PROTOCOLS_LINK: &str = "compare:protocols";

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
            "Dynamo" => text!("Dynamo (2007): no leader"),
            "DynamoDB" => text!("DynamoDB (2022): a leader for each partition"),
            name => name,
        };
        Some(Self { name: name.to_owned(), film: trial.take_film()?, results: trial.finish() })
    }

    /// Returns the figures of the whole run, each with its name and with a time that shows it.
    pub fn figures(&self) -> [(&'static str, String, Option<VirtualTime>); 6] {
        let count = |name, fate, is_write| {
            let times = self.times(fate, is_write);
            (name, counts::grouped(times.len()), times.get(times.len() / 2).copied())
        };
        let p99 = self.results.writes.latency.permille(990).map_or("–".into(), counts::span);
        [
            count(text!("Lost writes"), Fate::Lost, true),
            count(text!("Failed writes"), Fate::Failed, true),
            count(text!("Writes that waited"), Fate::Waited, true),
            count(text!("Failed reads"), Fate::Failed, false),
            count(text!("Stale reads"), Fate::Stale, false),
            (text!("Write p99"), p99, None),
        ]
    }

    /// Returns when the writes, or the reads, with this result were sent.
    fn times(&self, fate: Fate, is_write: bool) -> Vec<VirtualTime> {
        let those =
            self.film.requests.iter().filter(|it| (it.fate, it.is_write) == (fate, is_write));
        those.map(|it| it.at).collect()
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

    /// Returns the time to show first: that of the first figure that has one.
    pub fn first_look(&self) -> VirtualTime {
        let [left, right] = self.sides.each_ref().map(Side::figures);
        let first = left.iter().zip(&right).find_map(|(left, right)| left.2.or(right.2));
        first.unwrap_or(VirtualTime(self.end.0 / 2))
    }

    pub fn cluster(&self, side: usize, at: VirtualTime, size: [f64; 2]) -> Picture {
        let side = &self.sides[side];
        let (world, Some(key)) = (side.film.frame(at), &self.item) else {
            return Picture::default();
        };
        let mut picture = match world.directory().of_item(key) {
            Some(partition) => log::of_partition(world, partition, Some(key), size),
            None => draw(world, key, size),
        };
        if side.times(Fate::Lost, true).iter().any(|it| it.0.abs_diff(at.0) <= self.interval.0) {
            picture.title = text!("Acknowledged writes are lost").into();
            picture.sentence = text!(
                "The highest timestamp wins, and a clock that was ahead gave it to an earlier write."
            )
            .into();
        }
        picture
    }

    pub fn strip(&self, side: usize, at: VirtualTime, width: f64) -> Picture {
        self.strips[side].draw(&self.sides[side].film.commands, at, width)
    }
}

/// With more token ranges, the arcs would be thinner than a pixel.
const MOST_ARCS: usize = 400;

fn draw(world: &World, key: &ItemKey, size: [f64; 2]) -> Picture {
    let mut sheet = Sheet::new(size, &[]);
    let side = sheet.width.min(sheet.height.max(260.0));
    let (centre, radius) = (Point::new(sheet.width / 2.0, sheet.row(side)), side / 2.0 - 16.0);
    let at = |turn: f64, radius: f64| {
        Point::new(centre.x + radius * (turn * TAU).sin(), centre.y - radius * (turn * TAU).cos())
    };
    let (lists, replicas) = (world.preference_lists(), world.replicas(key));
    let (ring, members) = (lists.ring(), lists.members());
    for (number, vnode) in
        ring.vnodes().iter().enumerate().filter(|_| ring.vnodes().len() <= MOST_ARCS)
    {
        let end = vnode.token.turn();
        sheet.add(Shape::Arc {
            centre,
            radius,
            turns: [end - ring.width(number), end],
            node: vnode.node,
        });
    }
    sheet.dot(at(key.position.turn(), radius + 11.0), Ink::Accent, true);
    let contents: Vec<_> = replicas.iter().filter_map(|it| stored(it)?.item.as_deref()).collect();
    let values = Values::of(world.table(key.table()), &contents);
    let disc = (1.6 * radius / members.len() as f64).min(18.0);
    for (seat, node) in members.iter().enumerate() {
        let place = at(seat as f64 / members.len() as f64, 0.58 * radius);
        sheet.node(place, disc, *node, world.is_up(*node));
        if let Some(replica) = replicas.iter().find(|replica| replica.node == *node) {
            let (words, ink) = label(replica, &values);
            sheet.pill(Point::new(place.x, place.y + disc + 13.0), &words, ink, radius);
        }
    }
    let (config, up) =
        (world.config(), replicas.iter().filter(|it| it.place.is_some() && it.up).count());
    sheet.finish(
        text!("{key}: {up} of {count} replicas are up", key = key.in_table(), up, count = config.n),
        text!("A write needs any {w} of them, and a read any {r}.", w = config.w, r = config.r),
    )
}

/// Returns the newest version that a node stores, as a replica or else as a hint.
fn stored(replica: &Replica) -> Option<&Version> {
    let hint = replica.hints.first().map(|(_, held)| held);
    replica.held.as_ref().or(hint).map(|held| held.newest())
}

fn label(replica: &Replica, values: &Values) -> (String, Ink) {
    let value = match stored(replica) {
        Some(version) => values.of_item(version.item.as_deref()).short,
        None => text!("none").to_owned(),
    };
    if replica.held.is_none() && !replica.hints.is_empty() {
        (format!("{}: {value}", text!("hint")), Ink::Plain)
    } else if replica.stale {
        (format!("{}: {value}", text!("stale")), Ink::Warn)
    } else {
        (value, Ink::Good)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::load::comparison::Draft;

    fn filmed(draft: &Draft) -> SideBySide {
        let configurations = draft.configurations().unwrap();
        SideBySide::new([0, 1].map(|at| {
            let mut trial = Trial::new(&configurations[at]).unwrap().filmed();
            while trial.advance(10_000).unwrap() {}
            Side::of(&configurations[at], trial).unwrap()
        }))
    }

    #[test]
    fn a_wrong_clock_loses_writes_on_one_side_and_a_crash_lets_them_wait_on_the_other() {
        let both = filmed(&Draft::of_protocols());
        let sent = |side: &Side| {
            let mut all: Vec<_> =
                side.film.requests.iter().map(|it| (it.at, it.is_write)).collect();
            all.sort();
            all
        };
        assert_eq!(sent(&both.sides[0]), sent(&both.sides[1]));
        let harmed = both.sides.each_ref().map(|side| side.figures().map(|it| it.2.is_some()));
        assert_eq!(
            harmed.map(|it| [it[0], it[1], it[2]]),
            [[true, false, false], [false, true, true]]
        );
        let pictures = |at| [0, 1].map(|side| both.cluster(side, at, [600.0, 400.0]));

        let [left, right] = pictures(both.first_look());
        assert_eq!(left.title, "Acknowledged writes are lost");
        assert!(right.title.starts_with("B leads"), "{}", right.title);

        let [left, right] = pictures(both.sides[1].figures()[2].2.unwrap());
        assert!(left.title.ends_with("2 of 3 replicas are up"), "{}", left.title);
        let waits = "is elected. Writes wait: the old leader may serve until its lease ends.";
        assert!(right.sentence.ends_with(waits), "{}", right.sentence);
        assert!(right.texts().any(|it| it == "waiting"));
        let newest = |picture: &Picture, start: &str| {
            let numbers = picture.texts().filter_map(|it| it.strip_prefix(start));
            numbers.map(|it| it.parse::<u32>().unwrap()).max().unwrap()
        };
        assert!(newest(&left, "write ") > newest(&right, "write ") + 50);
        assert!(newest(&left, "stale: write ").abs_diff(newest(&right, "write ")) <= 1);
        let mut later = both.sides[0].film.requests.iter().filter(|it| it.at.0 > 4_600_000);
        assert!(later.all(|it| it.fate == Fate::Succeeded));
    }

    #[test]
    fn a_write_is_not_lost_if_it_is_concurrent_or_becomes_a_sibling() {
        let text = "table Carts id resolve=siblings\nclock A skew=1s\nput Carts c '{}' via=A\n\
            put Carts c '{}' via=B\nclock A skew=0s\nworkload 200ms rate=5000 reads=0 items=1\n\
            cluster nodes=3\ncluster nodes=3 w=1";
        for side in filmed(&Draft::of_text(text).unwrap()).sides {
            assert!(side.film.requests.len() > 500 && side.times(Fate::Lost, true).is_empty());
        }
    }
}
