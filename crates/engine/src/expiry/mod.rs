//! Expiry: which items have expired, and the tombstone that deletes exactly the expired version.
//!
//! A table may name a TTL attribute, which has the time from which on an item has expired, in
//! seconds since 1970 (DynamoDB Developer Guide, "Using time to live (TTL) in DynamoDB"). An item
//! never expires if it lacks this attribute, or has anything but a number there. Nor does it if
//! that time is more than five years ago: this is a mistake rather than an old item.
//!
//! ```text
//!   u  SEA {gone: 12:00}    ──── 12:00 ────▶  swept: a tombstone just above u
//!   v  SEA {gone: 13:00}    written meanwhile, elsewhere: above u, so above that tombstone
//! ```
//!
//! **The tombstone has the lowest stamp above that of the version.** So it deletes this version and
//! no other: every later write wins over it. And all nodes that sweep the same version make the
//! same tombstone. As its stamp does not say when the item was deleted, it has that date as well.
//!
//! A conditional delete, decided by a round of consensus, would be as exact. But it takes more messages,
//! and leaves ballots to be released. So quorums use a round only for an item that
//! had rounds before.
//!
//! **Such a stamp is always free**, because nodes number their writes with even counters as soon as
//! anything expires. Between the dots 4 and 6 there is 5, which only a sweep uses.
//!
//! Must not depend on: which node owns an item, when it is swept.
//!
//! Caveat: a version that was written before its table had a TTL attribute may have an odd counter.
//! Its tombstone is above everything that the same node has written about the item in the same
//! microsecond.

use crate::base::{Date, UNIX_EPOCH_S};
use crate::causality::Stamp;
use crate::data::{AttributeValue, Expiry, Item, Number, TableName};
use crate::storage::{ItemKey, Store};

/// An item that should have expired longer ago than this never expires: five years of 365 days.
const TOO_OLD_S: u64 = 5 * 365 * 86_400;

/// Added to odd counters. No node ever counts that far.
const FAR: u32 = 1 << 31;

/// Returns the present time in seconds since 1970.
pub fn unix_s(now: Date) -> u64 {
    UNIX_EPOCH_S + now.0 / 1_000_000
}

fn number(seconds: u64) -> Number {
    Number::from(seconds as i64)
}

pub fn is_expired(expiry: &Expiry, item: &Item, now: Date) -> bool {
    let Some(AttributeValue::N(at)) = item.get(&expiry.attribute) else { return false };
    let now = unix_s(now);
    *at <= number(now) && *at >= number(now - TOO_OLD_S)
}

/// Returns the keys of a table's expired items, the oldest first. The store must have the table in
/// [the order](Store::order_by) of its TTL attribute.
pub(crate) fn expired<'a>(
    store: &'a Store,
    table: &TableName,
    now: Date,
) -> impl Iterator<Item = &'a ItemKey> {
    let (oldest, newest) = (number(unix_s(now) - TOO_OLD_S), number(unix_s(now)));
    store.ordered(table, oldest).take_while(move |(at, _)| *at <= newest).map(|(_, key)| key)
}

/// Returns the date at which the first item of such a table expires, or has expired.
pub(crate) fn first_expiry(store: &Store, table: &TableName, now: Date) -> Option<Date> {
    date_of(&store.ordered(table, number(unix_s(now) - TOO_OLD_S)).next()?.0)
}

/// Returns the time at which an item expires; `None` if its attribute has no time that can come.
pub fn expires_at(expiry: &Expiry, item: &Item) -> Option<Date> {
    let Some(AttributeValue::N(at)) = item.get(&expiry.attribute) else { return None };
    date_of(at)
}

fn date_of(seconds: &Number) -> Option<Date> {
    let text = seconds.to_string();
    let (whole, fraction) = text.split_once('.').unwrap_or((&text, ""));
    // Time is compared in whole seconds, so a fraction counts as the next one.
    let second = whole.parse::<u64>().ok()?.checked_add(u64::from(!fraction.is_empty()))?;
    second.saturating_sub(UNIX_EPOCH_S).checked_mul(1_000_000).map(Date)
}

/// Returns the stamp of the tombstone that deletes the version with this stamp, and no later one.
pub fn just_above(mut stamp: Stamp) -> Stamp {
    let counter = &mut stamp.dot.counter;
    // The odd counter after an even one is free. An odd one is from before the table had a TTL
    // attribute, and needs a place of its own.
    *counter = if counter.is_multiple_of(2) { *counter + 1 } else { *counter | FAR };
    stamp
}

/// The reverse of [`just_above`]; `None` if no sweep makes a tombstone with this stamp.
pub(crate) fn swept_by(mut stamp: Stamp) -> Option<Stamp> {
    let counter = stamp.dot.counter;
    stamp.dot.counter = if counter < FAR { counter & !1 } else { counter & !FAR };
    (!counter.is_multiple_of(2)).then_some(stamp)
}

/// Returns the counter of the next write after this one, where anything expires.
pub fn next_even(counter: u32) -> u32 {
    (counter + 2) & !1
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{Incarnation, NodeId};
    use crate::causality::{Dot, HybridTime};

    #[test]
    fn items_expire_at_their_second_and_not_five_years_later() {
        let expiry = Expiry { attribute: "gone".into(), hides: false };
        let item = |text: &str| Item::parse(text).expect(text);
        let now = Date(10_500_000);
        for (text, expected) in [
            (format!(r#"{{"gone":{}}}"#, UNIX_EPOCH_S + 10), true),
            (format!(r#"{{"gone":{}.5}}"#, UNIX_EPOCH_S + 9), true),
            (format!(r#"{{"gone":{}}}"#, UNIX_EPOCH_S + 11), false),
            (format!(r#"{{"gone":"{}"}}"#, UNIX_EPOCH_S), false),
            (format!(r#"{{"gone":{}}}"#, UNIX_EPOCH_S - 5 * 365 * 86_400), false),
            (format!(r#"{{"gone":{}}}"#, UNIX_EPOCH_S - 364 * 86_400), true),
            ("{\"gone\":0}".to_owned(), false),
            ("{\"other\":1}".to_owned(), false),
        ] {
            assert_eq!(is_expired(&expiry, &item(&text), now), expected, "{text}");
        }
    }

    #[test]
    fn an_item_is_there_until_the_instant_at_which_it_expires() {
        let expiry = Expiry { attribute: "gone".into(), hides: false };
        for (text, expected) in [
            (format!("{}", UNIX_EPOCH_S + 10), Some(10_000_000)),
            (format!("{}.5", UNIX_EPOCH_S + 9), Some(10_000_000)),
            ("7".to_owned(), Some(0)),
            ("-7".to_owned(), None),
            ("1e30".to_owned(), None),
            (format!("{}.5", u64::MAX), None),
            ("\"soon\"".to_owned(), None),
        ] {
            let item = Item::parse(&format!("{{\"gone\":{text}}}")).expect("it is one");
            let at = expires_at(&expiry, &item);
            assert_eq!(at, expected.map(Date), "{text}");
            if let Some(Date(us @ 1..)) = at {
                assert!(is_expired(&expiry, &item, Date(us)));
                assert!(!is_expired(&expiry, &item, Date(us - 1)));
            }
        }
    }

    #[test]
    fn a_tombstone_is_stamped_between_its_version_and_the_next_write() {
        let stamp = |counter| Stamp {
            time: HybridTime::of_clock(7),
            dot: Dot { node: NodeId(3), incarnation: Incarnation(1), counter },
        };
        let mut counter = 0;
        for _ in 0..4 {
            let (present, next) = (next_even(counter), next_even(next_even(counter)));
            let swept = just_above(stamp(present));
            assert!(swept > stamp(present) && swept < stamp(next));
            assert!(swept.dot.counter % 2 == 1, "nobody writes with that number");
            assert_eq!([swept, stamp(present)].map(swept_by), [Some(stamp(present)), None]);
            counter = present;
        }
        assert_eq!(next_even(3), 4);
        assert!(just_above(stamp(3)) > stamp(3));
        assert_eq!(swept_by(just_above(stamp(3))), Some(stamp(3)));
    }
}
