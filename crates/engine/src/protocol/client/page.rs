//! Queries and scans: requests that return several items of a table or an index, in order.

use std::fmt;
use std::ops::Bound;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::base::{Date, Error, Result};
use crate::causality::{HybridTime, Stamp};
use crate::data::{AttributeValue, Item, Key, KeyAttribute, KeyValue, Number, TableName};
use crate::protocol::{Freshness, SortRange};
use crate::ring::Token;
use crate::storage::ItemKey;
use crate::vector::VectorSearch;

/// A request for one page of a query or scan, or for the results of a vector search.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PageRequest {
    /// The table, or the index as `TABLE/INDEX`.
    pub source: TableName,
    pub span: Span,
    /// Whether a query returns the greatest sort key first.
    pub reverse: bool,
    /// The page begins after this item, whether or not it exists.
    pub after: Option<ItemKey>,
    /// The most items that the page can have.
    pub limit: u32,
    /// The page ends with the item that takes its size beyond this, in bytes as DynamoDB counts
    /// them.
    pub bytes: u32,
    pub freshness: Freshness,
    /// The local secondary index through which the table is read.
    pub local: Option<LocalOrder>,
}

/// The items that a query or scan covers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Span {
    /// A query: the items with one partition key, in the order of their sort keys. They all have
    /// the same owners.
    Collection { partition: KeyValue, sort: SortRange },
    /// A scan: all items in one of so many equal arcs of the ring, clockwise from position 0.
    Segment { number: u32, of: u32 },
    /// A vector search: the nearest items, the nearest one first. It has only one page.
    Nearest(Arc<VectorSearch>),
}

/// A local secondary index. It orders a query, while a scan always follows the ring.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalOrder {
    /// The index's sort key. A query is ordered by it, then by the table's sort key, and its bounds
    /// are about it. Items without this attribute, or with another type there, are not in the
    /// index.
    pub attribute: KeyAttribute,
    /// The value of that attribute in the item after which a page of a query begins.
    pub after: Option<KeyValue>,
}

/// One page of a query's or scan's result.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Page {
    pub items: Vec<(ItemKey, Arc<Item>)>,
    /// The stamps of these items' versions.
    pub stamps: Vec<Stamp>,
    /// The item after which the next page begins; `None` if nothing can follow.
    pub last: Option<ItemKey>,
    /// The size of all items, as DynamoDB counts it.
    pub size: u64,
    /// In a history: the stamps of the deletions by TTL, each with its date.
    pub swept: Vec<(Stamp, Date)>,
}

impl PageRequest {
    /// Returns a request for all items of a table, in one page.
    pub fn of_table(table: TableName, freshness: Freshness) -> Self {
        Self {
            source: table,
            span: Span::Segment { number: 0, of: 1 },
            reverse: false,
            after: None,
            limit: u32::MAX,
            bytes: u32::MAX,
            freshness,
            local: None,
        }
    }

    /// Returns the request of a vector search.
    pub fn of_search(table: TableName, search: VectorSearch) -> Self {
        let span = Span::Nearest(Arc::new(search));
        Self { span, ..Self::of_table(table, Freshness::Eventual) }
    }

    pub fn search(&self) -> Option<&VectorSearch> {
        match &self.span {
            Span::Nearest(search) => Some(search),
            _ => None,
        }
    }

    /// Returns the first and the last position that a scan or a search covers; `None` for a query.
    pub fn arc(&self) -> Option<(Token, Token)> {
        match &self.span {
            Span::Collection { .. } => None,
            Span::Segment { number, of } => Some(Span::arc(*number, *of)),
            Span::Nearest(search) if search.partition.is_none() => Some(Span::arc(0, 1)),
            Span::Nearest(_) => self.key().ok().map(|key| (key.position, key.position)),
        }
    }

    /// Returns the table that is read, directly or through an index.
    pub fn table(&self) -> TableName {
        self.source.as_index().map_or_else(|| self.source.clone(), |(table, _)| table)
    }

    /// The size of a page in DynamoDB, which ends with the item that passes it (Developer Guide,
    /// "Querying tables", "Paginating").
    pub const MOST_BYTES: u32 = 1 << 20;

    /// Returns the key by which the request is routed. That of a query has the position of its
    /// items.
    ///
    /// # Errors
    /// If the value cannot be a partition key.
    pub fn key(&self) -> Result<ItemKey> {
        let partition = match &self.span {
            Span::Collection { partition, .. } => partition.clone(),
            Span::Segment { number, .. } => KeyValue::N(Number::from(i64::from(*number))),
            Span::Nearest(search) => search.partition.clone().unwrap_or(KeyValue::N(0.into())),
        };
        Ok(ItemKey::new(self.source.clone(), Key::new(partition.into(), None)?))
    }

    /// Rejects a request that cannot be valid in any table.
    pub fn check(&self) -> Result<()> {
        if self.limit == 0 || self.bytes == 0 {
            return Err(Error::invalid("the limit must be at least 1"));
        }
        match &self.span {
            Span::Nearest(search) => {
                let plain = Self::of_table(self.source.clone(), Freshness::Eventual);
                match *self == (Self { span: self.span.clone(), ..plain }) {
                    true => search.check(),
                    false => Err(Error::invalid("a search has one eventually consistent page")),
                }
            }
            Span::Segment { number, of } if number >= of => Err(Error::invalid(format!(
                "there is no segment {number} of {of}: segments are numbered from 0"
            ))),
            Span::Segment { .. } if self.reverse => {
                Err(Error::invalid("a scan cannot be reversed"))
            }
            _ if self.freshness.reaches_back_to().is_some()
                && (!self.is_scan() || self.source.as_index().is_some()) =>
            {
                Err(Error::invalid("only a scan of a whole table can read the past"))
            }
            _ if !self.goes_on_inside() => {
                Err(Error::invalid("the start key is outside the queried range"))
            }
            _ => Ok(()),
        }
    }

    /// Whether the item after which the page begins belongs to the span.
    fn goes_on_inside(&self) -> bool {
        let has_value = self.local.as_ref().and_then(|order| order.after.as_ref()).is_some();
        let Some(after) = &self.after else { return !has_value };
        let is_inside = match &self.span {
            Span::Collection { partition, .. } => after.key().partition() == partition,
            _ => self.arc().is_some_and(|(first, last)| (first..=last).contains(&after.position)),
        };
        is_inside && *after.table() == self.source && has_value == self.order().is_some()
    }

    /// Whether a page with these items has room for another one. In the order of a local index it
    /// always has: only the whole collection can be sorted, and the page is cut after that.
    pub fn has_room(&self, done: &Page) -> bool {
        let is_full = done.items.len() >= self.limit as usize || done.size > u64::from(self.bytes);
        self.order().is_some() || !is_full
    }

    /// Returns the keys between which a query has to look. They may enclose more than its sort
    /// range, so the caller filters again.
    pub(crate) fn bounds(
        &self,
        first: &ItemKey,
        sort: &SortRange,
        after: Option<&ItemKey>,
    ) -> (Bound<ItemKey>, Bound<ItemKey>) {
        let named = |value: &KeyValue| {
            let sort = AttributeValue::from(value.clone());
            let key = Key::new(first.key().partition().clone().into(), Some(sort)).ok()?;
            Some(first.with_key(key))
        };
        // A value that cannot be a key sets no bound.
        let bound = |bound: &Bound<KeyValue>| match bound {
            Bound::Included(value) => named(value).map_or(Bound::Unbounded, Bound::Included),
            Bound::Excluded(value) => named(value).map_or(Bound::Unbounded, Bound::Excluded),
            Bound::Unbounded => Bound::Unbounded,
        };
        let (mut from, mut to) = (bound(&sort.from), bound(&sort.to));
        if let Some(after) = after {
            // The page goes on after this item, unless its bound lies even further ahead.
            let end = if self.reverse { &mut to } else { &mut from };
            let is_inside = match &*end {
                Bound::Included(other) | Bound::Excluded(other) if self.reverse => after <= other,
                Bound::Included(other) | Bound::Excluded(other) => after >= other,
                Bound::Unbounded => true,
            };
            if is_inside {
                *end = Bound::Excluded(after.clone());
            }
        }
        (from, to)
    }

    /// Whether an item can follow after this one.
    pub fn goes_beyond(&self, last: &Key) -> bool {
        let Span::Collection { sort, .. } = &self.span else { return true };
        let end = if self.reverse { &sort.from } else { &sort.to };
        last.sort().is_some_and(|last| *end != Bound::Included(last.clone()))
    }

    /// Returns the local index that orders a query; `None` if the items follow their keys.
    pub fn order(&self) -> Option<&LocalOrder> {
        self.local.as_ref().filter(|_| !self.is_scan())
    }

    /// Whether an item counts. A scan through a local index skips those that are not in the index.
    pub fn has(&self, item: &Item) -> bool {
        let local = self.local.as_ref().filter(|_| self.is_scan());
        local.is_none_or(|LocalOrder { attribute, .. }| {
            let kind = |value: &AttributeValue| value.type_descriptor();
            item.get(&attribute.name).map(kind) == Some(attribute.kind.descriptor())
        })
    }

    pub fn is_consistent(&self) -> bool {
        self.freshness == Freshness::Consistent
    }

    /// The time in the past as of which a table is read; `None` for the present.
    pub fn as_of(&self) -> Option<HybridTime> {
        match self.freshness {
            Freshness::AsOf(at) => Some(at),
            _ => None,
        }
    }

    /// Whether this follows the ring, as a scan and a search do.
    pub fn is_scan(&self) -> bool {
        !matches!(self.span, Span::Collection { .. })
    }

    /// The operation's name in the scenario language and on the page.
    pub fn verb(&self) -> &'static str {
        match self.span {
            Span::Collection { .. } => "query",
            Span::Segment { .. } => "scan",
            Span::Nearest(_) => "search",
        }
    }
}

impl Span {
    /// Returns the first and the last position of a segment.
    pub fn arc(number: u32, of: u32) -> (Token, Token) {
        (Token::after_arcs(number, of), Token::after_arcs(number + 1, of).previous())
    }
}

impl fmt::Display for PageRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.verb(), self.source)?;
        match &self.span {
            Span::Collection { partition, sort } => {
                write!(f, "/{partition}")?;
                if let Some(LocalOrder { attribute, .. }) = &self.local {
                    write!(f, " by {}", attribute.name)?;
                }
                sort.fmt(f)?;
            }
            Span::Segment { number, of } => {
                if let Some(LocalOrder { attribute, .. }) = &self.local {
                    write!(f, " by {}", attribute.name)?;
                }
                if *of > 1 {
                    write!(f, " segment={number}/{of}")?;
                }
            }
            Span::Nearest(search) => {
                write!(f, " by {} top={}", search.field.attribute, search.top)?
            }
        }
        if self.limit < u32::MAX {
            write!(f, " limit={}", self.limit)?;
        }
        for (name, is_so) in [("reverse", self.reverse), ("consistent", self.is_consistent())] {
            if is_so {
                write!(f, " {name}=true")?;
            }
        }
        if let Some(at) = self.as_of() {
            write!(f, " at={}", Date(at.clock_us()))?;
        }
        if let Freshness::Since(since) | Freshness::Between(since, _) = self.freshness {
            write!(f, " since={}", Date(since.clock_us()))?;
        }
        if let Freshness::Between(_, until) = self.freshness {
            write!(f, " until={}", Date(until.clock_us()))?;
        }
        match &self.after {
            Some(after) => write!(f, " after={}", after.in_table()),
            None => Ok(()),
        }
    }
}

/// How many items of a page its text names.
const MOST_NAMED: usize = 8;

impl fmt::Display for Page {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.items.len() {
            0 => f.write_str("no items")?,
            1 => f.write_str("1 item")?,
            count => write!(f, "{count} items")?,
        }
        for (at, (key, _)) in self.items.iter().take(MOST_NAMED).enumerate() {
            write!(f, "{} {}", if at > 0 { "," } else { ":" }, key.in_table())?;
        }
        if self.items.len() > MOST_NAMED {
            f.write_str(", …")?;
        }
        match &self.last {
            Some(last) => write!(f, "; more may follow after {}", last.in_table()),
            None => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn segments_are_the_whole_ring_without_gaps() {
        for of in [1u32, 2, 3, 7, 1_000_000] {
            let arcs = [0, 1, of / 2, of.saturating_sub(2), of - 1];
            assert_eq!(Span::arc(0, of).0, Token(0));
            assert_eq!(Span::arc(of - 1, of).1, Token(u128::MAX));
            for number in arcs.into_iter().filter(|number| number + 1 < of) {
                let (first, last) = Span::arc(number, of);
                assert!(first <= last);
                assert_eq!(Span::arc(number + 1, of).0, Token(last.0 + 1), "{number} of {of}");
            }
        }
    }

    #[test]
    fn invalid_page_requests_are_refused() {
        let source = TableName::new("T").unwrap();
        let span = Span::Collection { partition: KeyValue::S("p".into()), sort: SortRange::ALL };
        let all = PageRequest::of_table(source.clone(), Freshness::Eventual);
        let page = PageRequest { span, reverse: true, limit: 1, bytes: 1, ..all };
        assert_eq!(page.check(), Ok(()));
        let key = |partition: &str| {
            ItemKey::new(source.clone(), Key::new(partition.into(), Some("s".into())).unwrap())
        };
        let segment = |number, of| Span::Segment { number, of };
        for wrong in [
            PageRequest { limit: 0, ..page.clone() },
            PageRequest { bytes: 0, ..page.clone() },
            PageRequest { after: Some(key("q")), ..page.clone() },
            PageRequest { span: segment(1, 1), reverse: false, ..page.clone() },
            PageRequest { span: segment(0, 0), reverse: false, ..page.clone() },
            PageRequest { span: segment(0, 1), ..page.clone() },
        ] {
            assert!(wrong.check().is_err(), "{wrong}");
        }
        assert_eq!(PageRequest { after: Some(key("p")), ..page }.check(), Ok(()));
    }
}
