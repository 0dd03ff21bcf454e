//! Made-up items: a recipe for each attribute, and a seed.
//!
//! ```text
//!   fill Messages 5000 'room=choice 20 60%, sent=time, likes=number 100'
//!
//!   {"room": "room-1", "sent": "2025-12-31T22:36:41Z", "likes": 37}
//! ```
//!
//! An item follows from the recipe and its number, so a run records only the command. The items are
//! written by ordinary puts, which `world/fill.rs` sends.

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use time::UtcDateTime;

use crate::base::{Error, RandomStream, Result, VirtualTime, joined, quoted};
use crate::data::{AttributeValue, Item, KeyKind, Resolution, TableName, TableSchema};
use crate::protocol::ClientRequest;

/// Adds made-up items to a table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fill {
    pub table: TableName,
    pub count: u32,
    pub recipe: Recipe,
    pub seed: u64,
}

/// The attributes of made-up items. A key of the table that is not among them is a counter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recipe(pub Vec<(Box<str>, Values)>);

/// The values of one attribute. In a key of the table or of an index, they have that key's type.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Values {
    /// 1, 2, 3, and so on.
    Counter,
    /// One second after the other, up to the present: a date in ISO 8601, or else seconds since 1970.
    Time,
    /// A whole number from 1 to this one.
    Number(u32),
    /// One of so many values. The first one is in `popular` percent of the items, unless that is 0.
    Choice { count: u32, popular: u8 },
}

/// A `fill` in progress. It lies in the world's queue as its next action.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Filling {
    pub fill: Fill,
    /// The time before the first item, in seconds since 1970.
    pub start_s: u64,
    /// The number of the last item that was made.
    pub number: u32,
    /// Number of items whose put has been sent, and of those that are known to be written.
    pub sent: u32,
    pub written: u32,
    pub last_success: VirtualTime,
    pub failed: Vec<Arc<ClientRequest>>,
}

impl Filling {
    /// Whether this state is valid. A loaded snapshot may contain anything.
    pub fn is_sound(&self) -> bool {
        self.fill.check().is_ok()
            && self.sent <= self.fill.count
            && self.number < u32::MAX / 2
            && self.start_s < u64::MAX / 4
    }
}

impl Fill {
    pub const MAX_ITEMS: u32 = 10_000;
    pub const MAX_ATTRIBUTES: usize = 20;
    const MAX_NAME_BYTES: usize = 255;

    /// Refuses numbers that are out of range, and names that no recipe can have.
    pub fn check(&self) -> Result<()> {
        let attributes = &self.recipe.0;
        if !(1..=Self::MAX_ITEMS).contains(&self.count) || attributes.len() > Self::MAX_ATTRIBUTES {
            return Err(Error::invalid(
                "fill makes up 1 to 10,000 items, with at most 20 attributes",
            ));
        }
        attributes.iter().enumerate().try_for_each(|(at, (name, values))| {
            let is_name = (1..=Self::MAX_NAME_BYTES).contains(&name.len())
                && **name == *name.trim()
                && !name.contains(|it: char| it == ',' || it.is_control());
            Err(Error::invalid(match values {
                _ if !is_name => format!("{name:?} cannot be the name of a made-up attribute"),
                _ if attributes[..at].iter().any(|it| it.0 == *name) => {
                    format!("{name} is named twice")
                }
                Values::Number(0) | Values::Choice { count: 0, .. } => {
                    format!("{name} needs at least 1 value")
                }
                Values::Choice { popular: 101.., .. } => {
                    format!("a value of {name} can be in at most 100% of the items")
                }
                _ => return Ok(()),
            }))
        })
    }

    /// Refuses a table in which the items would replace each other, or that takes no plain puts.
    pub(super) fn check_table(&self, schema: &TableSchema) -> Result<()> {
        let is_unique = |name| matches!(self.recipe.of(name), Values::Counter | Values::Time);
        if !schema.key_attributes().any(|key| is_unique(&key.name)) {
            let keys = joined(schema.key_attributes().map(|key| &key.name), " or ");
            return Err(Error::invalid(format!(
                "each item needs its own key: make {keys} a counter or a time"
            )));
        }
        if schema.resolution == Resolution::Siblings {
            let table = &schema.name;
            return Err(Error::refused(format!(
                "table {table} keeps siblings, so its puts need a context"
            )));
        }
        Ok(())
    }

    /// Returns the item with this number, from 1. `start_s` is the time before the first item, in seconds since 1970.
    pub(super) fn item(&self, schema: &TableSchema, number: u32, start_s: u64) -> Item {
        let keys = || {
            schema.key_attributes().chain(schema.indexes.iter().flat_map(|it| it.key_attributes()))
        };
        let named = self.recipe.0.iter().map(|(name, _)| &**name);
        let names = named.chain(schema.key_attributes().map(|key| &*key.name));
        let attribute = |name| {
            // So another attribute in the recipe changes no value of this one.
            let mut stream = RandomStream::new(self.seed, &format!("fill {name} {number}"));
            let (values, kind) = (self.recipe.of(name), keys().find(|key| *key.name == *name));
            let value = values.draw(number, start_s, &mut stream);
            let text = || values.text(name, value);
            let value = match (kind.map(|key| key.kind), values) {
                (Some(KeyKind::N), _) | (None, Values::Counter | Values::Number(_)) => {
                    AttributeValue::N((value as i64).into())
                }
                (Some(KeyKind::B), _) => AttributeValue::B(text().into_bytes().into()),
                _ => AttributeValue::string(text()),
            };
            (name, value)
        };
        names.map(attribute).collect()
    }
}

impl Recipe {
    fn of(&self, name: &str) -> Values {
        self.0.iter().find(|it| *it.0 == *name).map_or(Values::Counter, |it| it.1)
    }
}

impl Values {
    fn draw(self, number: u32, start_s: u64, stream: &mut RandomStream) -> u64 {
        match self {
            Self::Counter => number.into(),
            Self::Time => start_s + u64::from(number),
            Self::Number(count)
            | Self::Choice { count: count @ 1, .. }
            | Self::Choice { count, popular: 0 } => 1 + stream.below(count.into()),
            Self::Choice { popular, .. } if stream.below(100) < popular.into() => 1,
            Self::Choice { count, .. } => 2 + stream.below(u64::from(count) - 1),
        }
    }

    /// Writes a value as a string. Counters and times then sort as their numbers do.
    fn text(self, name: &str, value: u64) -> String {
        match (self, UtcDateTime::from_unix_timestamp(value as i64)) {
            (Self::Time, Ok(at)) => {
                let ((year, month, day), (hour, minute, second)) =
                    (at.to_calendar_date(), at.as_hms());
                format!("{year}-{:02}-{day:02}T{hour:02}:{minute:02}:{second:02}Z", month as u8)
            }
            (Self::Choice { .. }, _) => format!("{name}-{value}"),
            (Self::Counter, _) => format!("{value:06}"),
            _ => value.to_string(),
        }
    }
}

impl fmt::Display for Fill {
    /// The arguments of the command.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {} ", quoted(self.table.as_str()), self.count)?;
        if !self.recipe.0.is_empty() {
            write!(f, "{} ", quoted(&self.recipe.to_string()))?;
        }
        write!(f, "seed={}", self.seed)
    }
}

impl fmt::Display for Recipe {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&joined(self.0.iter().map(|(name, values)| format!("{name}={values}")), ", "))
    }
}

impl fmt::Display for Values {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Counter => f.write_str("counter"),
            Self::Time => f.write_str("time"),
            Self::Number(most) => write!(f, "number {most}"),
            Self::Choice { count, popular: 0 } => write!(f, "choice {count}"),
            Self::Choice { count, popular } => write!(f, "choice {count} {popular}%"),
        }
    }
}

impl FromStr for Recipe {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        let attribute = |text: &str| {
            let parsed = text
                .rsplit_once('=')
                .and_then(|(name, it)| Some((name.trim().into(), values(it)?)));
            parsed.ok_or_else(|| {
                Error::invalid(format!(
                    "{:?} is not a made-up attribute: write id=counter, sent=time, likes=number 100, \
                     room=choice 20, or room=choice 20 60% for a popular value",
                    text.trim()
                ))
            })
        };
        text.split(',').map(attribute).collect::<Result<_>>().map(Self)
    }
}

fn values(text: &str) -> Option<Values> {
    Some(match text.to_ascii_lowercase().split_whitespace().collect::<Vec<_>>()[..] {
        ["counter"] => Values::Counter,
        ["time"] => Values::Time,
        ["number", most] => Values::Number(most.parse().ok()?),
        ["choice", count] => Values::Choice { count: count.parse().ok()?, popular: 0 },
        ["choice", count, share] => Values::Choice {
            count: count.parse().ok()?,
            popular: share.strip_suffix('%')?.parse().ok()?,
        },
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::UNIX_EPOCH_S;
    use crate::data::KeyAttribute;

    fn fill(recipe: &str) -> Result<Fill> {
        let fill = Fill { table: "T".parse()?, count: 1, recipe: recipe.parse()?, seed: 1 };
        fill.check().map(|()| fill)
    }

    fn schema(keys: [(&str, KeyKind); 2]) -> TableSchema {
        let [partition, sort] = keys.map(|(name, kind)| KeyAttribute::new(name, kind));
        TableSchema::new("T".parse().unwrap(), partition, Some(sort), Resolution::default())
    }

    #[test]
    fn values_have_the_types_of_keys() {
        let fill = fill("room=choice 1, sent=time, n=counter, likes=number 1").unwrap();
        let item = |keys| fill.item(&schema(keys), 7, UNIX_EPOCH_S).to_json();
        assert_eq!(
            item([("id", KeyKind::S), ("n", KeyKind::N)]),
            r#"{"id":"000007","likes":1,"n":7,"room":"room-1","sent":"2026-01-01T00:00:07Z"}"#
        );
        assert_eq!(
            item([("room", KeyKind::N), ("sent", KeyKind::N)]),
            r#"{"likes":1,"n":7,"room":1,"sent":1767225607}"#
        );
    }

    #[test]
    fn a_popular_value_has_its_share_and_the_others_the_rest() {
        let (values, mut counts) = (Values::Choice { count: 5, popular: 60 }, [0_u32; 5]);
        let mut stream = RandomStream::new(1, "test");
        (0..10_000).for_each(|_| counts[values.draw(1, 0, &mut stream) as usize - 1] += 1);
        let mut pairs = counts.into_iter().zip([6_000, 1_000, 1_000, 1_000, 1_000]);
        assert!(pairs.all(|(count, mean)| count.abs_diff(mean) < 150), "{counts:?}");
    }

    #[test]
    fn recipes_are_written_as_they_are_read_and_mistakes_are_named() {
        let text = "a b=counter, x=y=time, c=number 5, d=choice 3, e=choice 3 50%";
        assert_eq!(fill(text).unwrap().recipe.to_string(), text);
        for (recipe, complaint) in [
            ("a", "not a made-up attribute"),
            ("a=choice 3 50", "not a made-up attribute"),
            ("=time", "cannot be the name"),
            ("a=time, a=counter", "named twice"),
            ("a=number 0", "at least 1"),
            ("a=choice 2 101%", "at most 100%"),
        ] {
            assert!(fill(recipe).unwrap_err().message.contains(complaint), "{recipe}");
        }
        let keys = schema([("a", KeyKind::S), ("b", KeyKind::S)]);
        let error = fill("a=choice 9, b=number 9").unwrap().check_table(&keys).unwrap_err();
        assert_eq!(error.message, "each item needs its own key: make a or b a counter or a time");
    }
}
