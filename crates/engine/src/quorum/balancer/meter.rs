//! Measures the load that one node carries for each token range that it owns.
//!
//! Each count loses an eighth of its value at the end of every second, so it covers about the last
//! eight seconds, and recent requests weigh most. Every range also keeps its *weight*: the value
//! that a count would have at one unit per second. A count divided by the weight is a rate, which
//! is correct from the first second on, and also between two seconds. All counts are integers, so
//! that all platforms agree.

use serde::{Deserialize, Serialize};

use super::heavy::Heaviest;
use crate::base::{SortedMap, VirtualTime};
use crate::data::{read_units, write_units};
use crate::protocol::load::{Load, PARTS, RangeLoad, Report};
use crate::ring::Token;
use crate::storage::ItemKey;

/// How often counts decay, in microseconds.
const TICK_US: u64 = 1_000_000;
/// The share of a count that is left after a tick: 7 of 8.
const KEEPS: (u32, u32) = (7, 8);
/// One unit is counted as this many, so that decay does not round small counts to zero.
const UNIT: u32 = 256;
/// The weight of one tick.
const WHOLE_TICK: u64 = 1 << 16;
/// After this many ticks nothing is left of any count.
const FORGOTTEN: u64 = 400;

/// The counts of an eighth of a token range.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct SliceCounts {
    bytes: u64,
    reads: u32,
    writes: u32,
}

/// The time that some counts stand for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Period {
    /// The number of ticks counted, decayed like the counts. Unit: [`WHOLE_TICK`].
    weight: u64,
    /// The part of the current tick that had passed when counting began.
    missed: u64,
}

/// The counts of a token range.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Counts {
    from: Token,
    period: Period,
    parts: [SliceCounts; PARTS],
    heaviest: Heaviest,
}

/// The load of one node, by token range.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Meter {
    /// Number of ticks of virtual time that have ended.
    tick: u64,
    /// By the end of each range.
    ranges: SortedMap<Token, Counts>,
    /// The operations that belong to no token range, and their period.
    other: u32,
    period: Period,
}

/// A token range (from, to], and an item in it.
#[derive(Clone, Copy, Debug)]
pub struct Place<'a> {
    pub range: (Token, Token),
    pub key: &'a ItemKey,
}

impl Meter {
    /// A meter that begins to count at `now`.
    pub fn new(now: VirtualTime) -> Self {
        Self { tick: now.0 / TICK_US, period: Period::new(now), ..Self::default() }
    }

    /// Sets the token ranges to measure. Returns those that are new here or have another start than
    /// before: the caller must report their stored bytes with [`Meter::stored`].
    pub fn own(
        &mut self,
        now: VirtualTime,
        ranges: impl Iterator<Item = (Token, Token)>,
    ) -> Vec<(Token, Token)> {
        self.advance(now);
        let mut before = std::mem::take(&mut self.ranges);
        let mut new = Vec::new();
        for (from, to) in ranges {
            let known = before.remove(&to).filter(|counts| counts.from == from);
            if known.is_none() {
                new.push((from, to));
            }
            self.ranges.insert(to, known.unwrap_or_else(|| Counts::new(from, now)));
        }
        new
    }

    /// Counts a replica's response to a read: half a read unit for each started 4 KB. A strongly
    /// consistent read asks two replicas, which makes one unit. A read from one replica makes half
    /// a unit, as in DynamoDB.
    pub fn read(&mut self, now: VirtualTime, place: Place, bytes: u64) {
        let units = read_units(bytes as usize, false).min(1_000) as u32 * (UNIT / 2);
        let Some((counts, part)) = self.counts(now, place) else { return };
        counts.parts[part].reads = counts.parts[part].reads.saturating_add(units);
        counts.heaviest.add(place.key, units);
    }

    /// Counts a write: one write unit for each started kilobyte.
    pub fn write(&mut self, now: VirtualTime, place: Place, bytes: u64) {
        let units = write_units(bytes as usize).min(2_000) as u32 * (UNIT / 2);
        let Some((counts, part)) = self.counts(now, place) else { return };
        counts.parts[part].writes = counts.parts[part].writes.saturating_add(units);
        counts.heaviest.add(place.key, units * Load::WRITE_COST as u32);
    }

    /// Counts operations, whatever their kind, like read units. Without a place, they stay with this node.
    pub(crate) fn operations(&mut self, now: VirtualTime, place: Option<Place>, count: u32) {
        let units = UNIT.saturating_mul(count);
        let Some(place) = place else {
            self.advance(now);
            self.other = self.other.saturating_add(units);
            return;
        };
        let Some((counts, part)) = self.counts(now, place) else { return };
        counts.parts[part].reads = counts.parts[part].reads.saturating_add(units);
        counts.heaviest.add(place.key, units);
    }

    /// Records that the size of an item changed from `before` to `after` bytes.
    pub fn stored(&mut self, now: VirtualTime, place: Place, before: u64, after: u64) {
        let Some((counts, part)) = self.counts(now, place) else { return };
        let bytes = &mut counts.parts[part].bytes;
        *bytes = (*bytes + after).saturating_sub(before);
    }

    /// Returns the load of every range that has any, and the other load.
    pub fn report(&mut self, now: VirtualTime) -> Report {
        self.advance(now);
        let loads = self.ranges.iter().map(|(to, counts)| (*to, counts.load(now)));
        let ranges = loads.filter(|(_, load)| load.total() != Load::default()).collect();
        Report { at: now, ranges, other: self.period.rate(self.other, now) }
    }

    /// Whether this state is possible, so that adding to it cannot overflow. It comes from a
    /// snapshot, which may be damaged.
    pub fn is_sound(&self) -> bool {
        self.period.is_sound()
            && self.ranges.values().all(|counts| {
                counts.period.is_sound()
                    && counts.heaviest.is_sound()
                    && counts.parts.iter().all(|part| part.bytes <= Load::MOST)
            })
    }

    /// Returns the counts for a place, and the part of the range that it is in.
    fn counts(&mut self, now: VirtualTime, place: Place) -> Option<(&mut Counts, usize)> {
        self.advance(now);
        let counts = self.ranges.get_mut(&place.range.1)?;
        Some((counts, part_of(place.range, place.key.position)))
    }

    /// Applies the decay for the ticks that have ended since the last call.
    fn advance(&mut self, now: VirtualTime) {
        let tick = now.0 / TICK_US;
        for _ in 0..tick.saturating_sub(self.tick).min(FORGOTTEN) {
            self.ranges.iter_mut().for_each(|(_, counts)| counts.decay());
            self.other = decayed(self.other);
            self.period.decay();
        }
        self.tick = self.tick.max(tick);
    }
}

/// The part of a tick that has passed at `now`, in units of [`WHOLE_TICK`].
fn part_of_tick(now: VirtualTime) -> u64 {
    now.0 % TICK_US * WHOLE_TICK / TICK_US
}

/// Returns what is left of a count after a tick.
pub(super) fn decayed(count: u32) -> u32 {
    let (keeps, of) = KEEPS;
    count / of * keeps + count % of * keeps / of
}

impl Period {
    fn new(now: VirtualTime) -> Self {
        Self { weight: 0, missed: part_of_tick(now) }
    }

    fn decay(&mut self) {
        let (keeps, of) = KEEPS;
        self.weight = (self.weight + WHOLE_TICK - self.missed) * u64::from(keeps) / u64::from(of);
        self.missed = 0;
    }

    /// Returns a count as thousandths of units per second. A tick is one second.
    fn rate(self, count: u32, now: VirtualTime) -> u64 {
        // At least half a tick: a few requests right after the start would look like a high rate.
        let ticks =
            (self.weight + part_of_tick(now)).saturating_sub(self.missed).max(WHOLE_TICK / 2);
        u64::from(count) * 1_000 / u64::from(UNIT) * WHOLE_TICK / ticks
    }

    fn is_sound(self) -> bool {
        self.weight <= 8 * WHOLE_TICK && self.missed <= WHOLE_TICK
    }
}

impl Counts {
    fn new(from: Token, now: VirtualTime) -> Self {
        let (parts, heaviest) = (Default::default(), Heaviest::default());
        Self { from, period: Period::new(now), parts, heaviest }
    }

    fn decay(&mut self) {
        self.period.decay();
        for part in &mut self.parts {
            (part.reads, part.writes) = (decayed(part.reads), decayed(part.writes));
        }
        self.heaviest.decay();
    }

    fn load(&self, now: VirtualTime) -> RangeLoad {
        let rate = |count: u32| self.period.rate(count, now);
        RangeLoad {
            parts: self.parts.map(|SliceCounts { bytes, reads, writes }| Load {
                bytes,
                reads: rate(reads),
                writes: rate(writes),
            }),
            heaviest: self.heaviest.first().map(|(key, count)| (key.clone(), rate(count))),
        }
    }
}

/// The length of a part of the token range (from, to]; the last part may be shorter.
fn part_length((from, to): (Token, Token)) -> u128 {
    // A range that ends where it begins is the whole ring, of length 2^128.
    from.distance_to(to).wrapping_sub(1) / PARTS as u128 + 1
}

/// Returns the number of the part in which a position lies.
pub(super) fn part_of(range: (Token, Token), position: Token) -> usize {
    let (length, along) = (part_length(range), range.0.distance_to(position).wrapping_sub(1));
    match range.1.numbered() {
        Some(_) => (1..PARTS).take_while(|part| along >= length_of_parts(range, *part)).count(),
        None => (1..PARTS).take_while(|part| along >= *part as u128 * length).count(),
    }
}

fn length_of_parts(range: (Token, Token), parts: usize) -> u128 {
    let along = part_length(range) * parts as u128;
    let Some((_, positions)) = range.1.numbered() else { return along };
    range.0.distance_to(positions.snapped(Token(range.0.0.wrapping_add(along))))
}

/// Returns the token at which the first `parts` parts of a range end, if that is inside the range. On a
/// numbered ring, a part ends with a whole position.
pub(super) fn end_of_parts(range: (Token, Token), parts: usize) -> Option<Token> {
    let along = length_of_parts(range, parts);
    let is_inside = along.wrapping_sub(1) < range.0.distance_to(range.1).wrapping_sub(1);
    is_inside.then(|| Token(range.0.0.wrapping_add(along)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::data::Key;

    const WHOLE: (Token, Token) = (Token(7), Token(7));

    fn key(name: &str) -> ItemKey {
        ItemKey::new("Load".parse().unwrap(), Key::from_text(name).unwrap())
    }

    fn at(us: u64) -> VirtualTime {
        VirtualTime(us)
    }

    /// The load measured by a meter that starts in the middle of a second and then gets 40 reads of
    /// 5,000 bytes and 10 writes of 1,500 bytes per second, spread evenly.
    fn measured(seconds: u64) -> RangeLoad {
        let begin = 123_400_000;
        let mut meter = Meter::new(at(begin));
        assert_eq!(meter.own(at(begin), [WHOLE].into_iter()), [WHOLE]);
        let (reads, writes) = (key("read"), key("written"));
        for number in 0..50 * seconds {
            let now = at(begin + number * 20_000);
            match number % 5 {
                0 => meter.write(now, Place { range: WHOLE, key: &writes }, 1_500),
                _ => meter.read(now, Place { range: WHOLE, key: &reads }, 5_000),
            }
        }
        meter.report(at(begin + seconds * 1_000_000)).ranges.remove(0).1
    }

    #[test]
    fn rates_are_right_from_the_first_second_on() {
        for seconds in [1, 2, 3, 10, 60] {
            let Load { reads, writes, .. } = measured(seconds).total();
            assert!(reads.abs_diff(40_000) < 600, "{reads} thousandths after {seconds} s");
            assert!(writes.abs_diff(20_000) < 400, "{writes} thousandths after {seconds} s");
            let (heaviest, heat) = measured(seconds).heaviest.unwrap();
            assert_eq!(heaviest, key("written"), "a write costs as much as three reads");
            assert!(heat.abs_diff(60_000) < 1_000, "{heat} thousandths after {seconds} s");
        }
    }

    #[test]
    fn counts_decay_to_nothing() {
        let (mut meter, key) = (Meter::new(at(0)), key("k"));
        let place = Place { range: WHOLE, key: &key };
        meter.own(at(0), [WHOLE].into_iter());
        (0..1_000).for_each(|number| meter.read(at(number * 1_000), place, 1));
        let rate = |meter: &mut Meter, second: u64| {
            let report = meter.report(at(second * 1_000_000));
            report.ranges.first().map_or(0, |(_, load)| load.total().reads)
        };
        let rates: Vec<u64> = [1, 5, 20, 60].map(|second| rate(&mut meter, second)).to_vec();
        assert!(rates.is_sorted_by(|earlier, later| earlier > later), "{rates:?}");
        assert_eq!(rate(&mut meter, 1_000_000), 0);
        meter.stored(at(u64::MAX), place, 0, 300);
        meter.stored(at(u64::MAX), place, 300, 100);
        assert_eq!(
            meter.report(at(u64::MAX)).ranges[0].1.total(),
            Load { bytes: 100, reads: 0, writes: 0 }
        );
    }

    #[test]
    fn only_owned_ranges_are_counted() {
        let (mut meter, key) = (Meter::new(at(0)), key("k"));
        let other = (Token(7), Token(9));
        meter.own(at(0), [WHOLE].into_iter());
        meter.read(at(0), Place { range: WHOLE, key: &key }, 1);
        meter.read(at(0), Place { range: other, key: &key }, 1);
        assert_eq!(meter.report(at(1)).ranges.len(), 1);
        // The range that ends at 7 has another start now.
        let shorter = (Token(9), Token(7));
        assert_eq!(meter.own(at(1), [other, shorter].into_iter()), [other, shorter]);
        assert_eq!(meter.own(at(1), [other, shorter].into_iter()), []);
        assert_eq!(meter.report(at(1)).ranges, []);
    }

    #[test]
    fn parts_cover_their_range_and_end_where_they_are_cut() {
        let last = Token(u128::MAX);
        let ranges = [WHOLE, (Token(0), last), (last, Token(0)), (Token(5), Token(25))];
        for range in ranges.into_iter().chain([(Token(u128::MAX - 9), Token(80))]) {
            assert_eq!(part_of(range, Token(range.0.0.wrapping_add(1))), 0);
            for parts in 1..PARTS {
                let Some(cut) = end_of_parts(range, parts) else { continue };
                assert_eq!(part_of(range, cut), parts - 1, "{range:?}");
                assert_eq!(part_of(range, Token(cut.0.wrapping_add(1))), parts, "{range:?}");
            }
        }
        assert_eq!(end_of_parts(WHOLE, 4), Some(Token(7 + (1 << 127))));
        assert_eq!((1..PARTS).find_map(|parts| end_of_parts((Token(4), Token(5)), parts)), None);
    }
}
