//! The encoding of items, keys and versions in part 1 of a snapshot.
//!
//! ```text
//!   item       list of attributes by name: text, value
//!   value      0 S text   1 N text   2 B bytes   3 BOOL flag   4 NULL   5 M item
//!              6 L list of values    7 SS list of texts   8 NS list of texts   9 BS list of bytes
//!   key        value (S, N or B), then maybe another one
//!   stamp      microseconds of the clock, logical counter, node, incarnation, counter: numbers
//!   version    stamp; its parts: a number with one bit for each; these parts, in the order of their
//!              bits; maybe a context: text, such as A1:2,B1:4-6
//!   parts      1 item (a tombstone has none), 2 mark, 4 origin, 8 list of withdrawn stamps, 16 lineage,
//!              32 the date of a deletion by TTL: instant, 64 a transaction whose lock was replaced: request,
//!              microseconds and logical counter of its commit; 128 its round has a raised W: no bytes
//!   mark       0 locked by a transaction that deletes the item: request;
//!              1 locked by a transaction that writes an item: request, item;
//!              2 committed: microseconds of the clock, logical counter
//!   origin     maybe the stamp of the version that this one was made from; the ancestors that it
//!              carries: list of versions without contexts, ancestors and lineages
//!   lineage    list of stamps; maybe the stamp up to which that is incomplete; maybe that of the
//!              plain version before the first round
//! ```
//!
//! Numbers are texts in DynamoDB's form: digits, maybe a sign and a point.

use std::sync::Arc;

use super::pool::empty_stamp;
use crate::base::{Date, Incarnation, NodeId, RequestId};
use crate::causality::{Dot, HybridTime, Stamp};
use crate::consensus::{Lineage, LineageParts};
use crate::data::{AttributeValue, Item, Key, KeyValue, MAX_NESTING, Number, Set};
use crate::sim::wire::bytes::{Reader, Writer};
use crate::storage::{Ancestor, Lock, Origin, RoundMark, TransactionMark, Version};

/// Limit on each part of an index entry's key, in bytes.
const MOST_OF_ENTRY: usize = 1 << 15;

/// The bits of a version's optional parts. A new part gets the next bit, and is stored last.
mod part {
    pub const ITEM: u32 = 1;
    pub const MARK: u32 = 1 << 1;
    pub const ORIGIN: u32 = 1 << 2;
    pub const WITHDRAWN: u32 = 1 << 3;
    pub const LINEAGE: u32 = 1 << 4;
    pub const SWEPT: u32 = 1 << 5;
    pub const OVERWRITTEN: u32 = 1 << 6;
    pub const RAISED_QUORUM: u32 = 1 << 7;
    /// A version with any other bit is from a later engine.
    pub const KNOWN: u32 =
        ITEM | MARK | ORIGIN | WITHDRAWN | LINEAGE | SWEPT | OVERWRITTEN | RAISED_QUORUM;
}

/// The parts of a version that it loses as an ancestor.
struct OfProposal {
    lineage: Option<Lineage<Stamp>>,
    has_raised_quorum: bool,
}

pub(super) fn write_item(item: &Item, w: &mut Writer) {
    w.list(item.iter(), |(name, value), w| {
        w.text(name);
        write_value(value, w);
    });
}

fn write_value(value: &AttributeValue, w: &mut Writer) {
    let tag = |w: &mut Writer, tag: u8| w.bytes.push(tag);
    match value {
        AttributeValue::S(text) => {
            tag(w, 0);
            w.text(text);
        }
        AttributeValue::N(number) => {
            tag(w, 1);
            w.text(&number.to_string());
        }
        AttributeValue::B(bytes) => {
            tag(w, 2);
            w.blob(bytes);
        }
        AttributeValue::BOOL(flag) => {
            tag(w, 3);
            w.flag(*flag);
        }
        AttributeValue::NULL => tag(w, 4),
        AttributeValue::M(map) => {
            tag(w, 5);
            write_item(map, w);
        }
        AttributeValue::L(list) => {
            tag(w, 6);
            w.list(list.iter(), write_value);
        }
        AttributeValue::SS(set) => {
            tag(w, 7);
            w.list(set.iter(), |text, w| w.text(text));
        }
        AttributeValue::NS(set) => {
            tag(w, 8);
            w.list(set.iter(), |number, w| w.text(&number.to_string()));
        }
        AttributeValue::BS(set) => {
            tag(w, 9);
            w.list(set.iter(), |bytes, w| w.blob(bytes));
        }
    }
}

/// Reads an item, if it is within DynamoDB's limits.
pub(super) fn read_item(r: &mut Reader<'_>) -> Option<Item> {
    let item = read_map(r, MAX_NESTING)?;
    item.check_limits().is_ok().then_some(item)
}

/// Reads a map with at most `levels` levels of lists and maps in it.
fn read_map(r: &mut Reader<'_>, levels: usize) -> Option<Item> {
    let attributes = r.list(|r| Some((r.text()?.into(), read_value(r, levels)?)))?;
    Item::from_attributes(attributes).ok()
}

fn read_value(r: &mut Reader<'_>, levels: usize) -> Option<AttributeValue> {
    Some(match r.number::<u8>()? {
        0 => AttributeValue::S(r.text()?.into()),
        1 => AttributeValue::N(r.word()?),
        2 => AttributeValue::B(r.blob()?.into()),
        3 => AttributeValue::BOOL(r.flag()?),
        4 => AttributeValue::NULL,
        5 => AttributeValue::M(read_map(r, levels.checked_sub(1)?)?),
        6 => {
            let levels = levels.checked_sub(1)?;
            AttributeValue::L(r.list(|r| read_value(r, levels))?.into_boxed_slice())
        }
        7 => AttributeValue::SS(Set::new(r.list(|r| Some(r.text()?.into()))?).ok()?),
        8 => AttributeValue::NS(Set::new(r.list(Reader::word::<Number>)?).ok()?),
        9 => AttributeValue::BS(Set::new(r.list(|r| Some(r.blob()?.into()))?).ok()?),
        _ => return None,
    })
}

pub(in crate::sim) fn write_key(key: &Key, w: &mut Writer) {
    write_key_value(key.partition(), w);
    w.maybe(key.sort(), write_key_value);
}

fn write_key_value(value: &KeyValue, w: &mut Writer) {
    w.bytes.push(value.kind() as u8);
    w.blob(&value.bytes());
}

/// Reads the key of an item, or of an index entry.
pub(in crate::sim) fn read_key(r: &mut Reader<'_>, is_entry: bool) -> Option<Key> {
    let partition = read_value(r, 0)?;
    let sort = r.maybe(|r| read_value(r, 0))?;
    if !is_entry {
        return Key::new(partition, sort).ok();
    }
    let partition = KeyValue::try_from(partition).ok()?;
    let fits = (1..=MOST_OF_ENTRY).contains(&partition.bytes().len());
    match sort {
        Some(AttributeValue::B(sort)) if fits && sort.len() <= MOST_OF_ENTRY => {
            Some(Key::of_entry(partition, sort))
        }
        _ => None,
    }
}

fn write_time(time: HybridTime, w: &mut Writer) {
    w.number(time.clock_us());
    w.number(time.logical());
}

fn read_time(r: &mut Reader<'_>) -> Option<HybridTime> {
    Some(HybridTime::new(r.number()?, r.number()?))
}

fn write_stamp(Stamp { time, dot }: Stamp, w: &mut Writer) {
    write_time(time, w);
    w.number(dot.node.0);
    w.number(dot.incarnation.0);
    w.number(dot.counter);
}

fn read_stamp(r: &mut Reader<'_>) -> Option<Stamp> {
    let time = read_time(r)?;
    let (node, incarnation) = (NodeId(r.number()?), Incarnation(r.number()?));
    Some(Stamp { time, dot: Dot { node, incarnation, counter: r.number()? } })
}

pub(super) fn write_version(version: &Version, w: &mut Writer) {
    write_ancestor(&version.into(), Some(version), w, |w| {
        w.list(version.ancestors(), |ancestor, w| write_ancestor(ancestor, None, w, |_| {}));
    });
    w.maybe(version.context.as_ref(), |context, w| w.text(&context.to_string()));
}

pub(super) fn read_version(r: &mut Reader<'_>) -> Option<Version> {
    let mut ancestors = Vec::new();
    let (ancestor, OfProposal { lineage, has_raised_quorum }) = read_ancestor(r, |r| {
        ancestors = r.list(|r| Some(read_ancestor(r, |_| Some(()))?.0))?;
        Some(())
    })?;
    let Ancestor { stamp, item, transaction, origin, withdrawn, swept, overwritten } = ancestor;
    let context = r.maybe(Reader::word)?.map(Arc::new);
    let is_older = |older: &Ancestor| older.stamp < stamp && older.stamp != empty_stamp();
    let mark = RoundMark {
        transaction,
        origin,
        ancestors,
        withdrawn,
        lineage,
        swept,
        overwritten,
        has_raised_quorum,
    };
    let is_possible = mark.ancestors.is_sorted_by(|one, next| one.stamp < next.stamp)
        && mark.ancestors.iter().all(is_older)
        && (context.is_none() || stamp != empty_stamp());
    is_possible.then(|| Version { stamp, item, context, mark: mark.stored() })
}

/// Writes a version without its context. `whole` is the version itself, unless it is only carried by
/// another one. `write_carried` writes the ancestors in its origin.
fn write_ancestor(
    version: &Ancestor,
    whole: Option<&Version>,
    w: &mut Writer,
    write_carried: impl FnOnce(&mut Writer),
) {
    let Ancestor { stamp, item, transaction, origin, withdrawn, swept, overwritten } = version;
    let lineage = whole.and_then(Version::lineage);
    write_stamp(*stamp, w);
    let bit = |part: u32, is_there: bool| if is_there { part } else { 0 };
    w.number(
        bit(part::ITEM, item.is_some())
            | bit(part::MARK, transaction.is_some())
            | bit(part::ORIGIN, origin.is_some())
            | bit(part::WITHDRAWN, !withdrawn.is_empty())
            | bit(part::LINEAGE, lineage.is_some())
            | bit(part::SWEPT, swept.is_some())
            | bit(part::OVERWRITTEN, overwritten.is_some())
            | bit(part::RAISED_QUORUM, whole.is_some_and(Version::has_raised_quorum)),
    );
    item.iter().for_each(|item| write_item(item, w));
    transaction.iter().for_each(|mark| write_mark(mark, w));
    if let Some(origin) = origin {
        w.flag(*origin != Origin::Nothing);
        if let Origin::Version(stamp) = origin {
            write_stamp(*stamp, w);
        }
        write_carried(w);
    }
    if !withdrawn.is_empty() {
        w.list(withdrawn.iter().copied(), write_stamp);
    }
    if let Some(LineageParts { writes, forgotten, beginning }) = lineage.map(Lineage::parts) {
        w.list(writes.iter().copied(), write_stamp);
        w.maybe(*forgotten, write_stamp);
        w.maybe(*beginning, write_stamp);
    }
    swept.iter().for_each(|date| w.number(date.0));
    if let Some((by, committed)) = overwritten {
        w.number(by.0);
        write_time(*committed, w);
    }
}

fn read_ancestor(
    r: &mut Reader<'_>,
    read_carried: impl FnOnce(&mut Reader<'_>) -> Option<()>,
) -> Option<(Ancestor, OfProposal)> {
    let stamp = read_stamp(r)?;
    let parts = r.number::<u32>().filter(|parts| parts & !part::KNOWN == 0)?;
    let has = |part: u32| parts & part != 0;
    let item = if has(part::ITEM) { Some(Arc::new(read_item(r)?)) } else { None };
    let transaction = if has(part::MARK) { Some(read_mark(r)?) } else { None };
    let origin = match has(part::ORIGIN) {
        true => Some(r.maybe(read_stamp)?.map_or(Origin::Nothing, Origin::Version)),
        false => None,
    };
    if origin.is_some() {
        read_carried(r)?;
    }
    let withdrawn = if has(part::WITHDRAWN) { r.list(read_stamp)? } else { Vec::new() };
    let lineage = if has(part::LINEAGE) { Some(read_lineage(r, stamp)?) } else { None };
    let swept = if has(part::SWEPT) { Some(Date(r.number()?)) } else { None };
    let overwritten = match has(part::OVERWRITTEN) {
        true => Some((RequestId(r.number()?), read_time(r)?)),
        false => None,
    };
    let is_possible = match stamp == empty_stamp() {
        true => parts == part::ITEM,
        false => {
            let (clock_us, incarnation) = (stamp.time.clock_us(), stamp.dot.incarnation.0);
            !matches!(origin, Some(Origin::Version(older)) if older >= stamp)
                && clock_us < u64::MAX / 2
                && incarnation < u32::MAX / 2
                && stamp.dot.counter > 0
                && swept.is_none_or(|date| item.is_none() && date.0 < u64::MAX / 2)
        }
    };
    is_possible.then_some((
        Ancestor { stamp, item, transaction, origin, withdrawn, swept, overwritten },
        OfProposal { lineage, has_raised_quorum: has(part::RAISED_QUORUM) },
    ))
}

/// Reads the lineage of the version with this stamp.
fn read_lineage(r: &mut Reader<'_>, stamp: Stamp) -> Option<Lineage<Stamp>> {
    let writes = r.list(|r| read_stamp(r).filter(|write| *write <= stamp))?;
    let (forgotten, beginning) = (r.maybe(read_stamp)?, r.maybe(read_stamp)?);
    Lineage::from_parts(LineageParts { writes, forgotten, beginning })
}

/// Writes the mark that a transaction left on a version.
fn write_mark(mark: &TransactionMark, w: &mut Writer) {
    match mark {
        TransactionMark::Locked(Lock { by, after }) => {
            w.number(u8::from(after.is_some()));
            w.number(by.0);
            after.iter().for_each(|item| write_item(item, w));
        }
        TransactionMark::Committed(when) => {
            w.number(2_u8);
            write_time(*when, w);
        }
    }
}

fn read_mark(r: &mut Reader<'_>) -> Option<TransactionMark> {
    match r.number::<u8>()? {
        2 => Some(TransactionMark::Committed(read_time(r)?)),
        what @ (0 | 1) => {
            let by = RequestId(r.number()?);
            let after = if what == 1 { Some(Arc::new(read_item(r)?)) } else { None };
            Some(TransactionMark::Locked(Lock { by, after }))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read_back(json: &str) {
        let item = Item::from_dynamodb_json(json).expect(json);
        let mut writer = Writer::default();
        write_item(&item, &mut writer);
        let mut reader = Reader::new(&writer.bytes);
        assert_eq!(read_item(&mut reader), Some(item), "{json}");
        assert!(reader.is_at_end());
        for end in 0..writer.bytes.len() {
            assert_eq!(read_item(&mut Reader::new(&writer.bytes[..end])), None, "{json}");
        }
    }

    #[test]
    fn every_type_is_read_back() {
        read_back(
            r#"{"a":{"S":"Zürich"},"b":{"N":"-12.5e-3"},"c":{"B":"AAEC"},"d":{"BOOL":true}}"#,
        );
        read_back(r#"{"a":{"NULL":true},"b":{"M":{"c":{"L":[{"S":""},{"L":[]}]}}}}"#);
        read_back(r#"{"a":{"SS":["b","a"]},"b":{"NS":["3","1e100"]},"c":{"BS":["AA==","AQ=="]}}"#);
    }

    #[test]
    fn lists_nest_as_deep_as_dynamodb_allows_and_no_deeper() {
        let nested = |levels: usize| [&[1, 1, b'a'][..], &[6, 1].repeat(levels), &[4]].concat();
        assert!(read_item(&mut Reader::new(&nested(MAX_NESTING))).is_some());
        assert!(read_item(&mut Reader::new(&nested(MAX_NESTING + 1))).is_none());
        assert!(read_item(&mut Reader::new(&nested(1 << 20))).is_none());
    }

    #[test]
    fn keys_are_read_back_and_checked() {
        let of = |value: AttributeValue| Key::new(value, Some(7.into())).expect("short");
        for key in [of("SEA".into()), of((-3).into()), of(AttributeValue::B([0, 255].into()))] {
            let mut writer = Writer::default();
            write_key(&key, &mut writer);
            assert_eq!(read_key(&mut Reader::new(&writer.bytes), false), Some(key));
        }
        assert_eq!(read_key(&mut Reader::new(&[0, 0, 0]), false), None, "an empty key");
        assert_eq!(read_key(&mut Reader::new(&[4, 0]), false), None, "NULL is no key");
        assert_eq!(read_key(&mut Reader::new(&[0, 1, b'a', 0]), true), None, "entries are sorted");
    }
}
