//! Names of tables and of index entries.

use std::borrow::Borrow;
use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::IndexName;
use crate::base::{Error, Region, Result, SortedMap};

/// The name of a table: 1 to 255 of the characters a–z, A–Z, 0–9, `_`, `-` and `.`, as in DynamoDB
/// (Developer Guide, "Supported data types and naming rules in Amazon DynamoDB"), which requires at
/// least three. Cheap to clone.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub struct TableName(Arc<str>);

impl TableName {
    /// The internal table of transaction records, stored and replicated like any other.
    pub const LEDGER: &str = "ringscope.transactions";

    pub fn new(name: &str) -> Result<Self> {
        if name.is_empty() {
            return Err(Error::invalid("a table needs a name, such as Airports"));
        }
        if name.len() > 255 {
            return Err(Error::invalid("a table's name may have at most 255 characters"));
        }
        let allowed = |c: &char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.');
        match name.chars().find(|c| !allowed(c)) {
            Some(c) => Err(Error::invalid(format!(
                "{name:?} cannot name a table because of the character {c:?}: use only a–z, A–Z, \
                 0–9, _, - and ."
            ))),
            None => Ok(Self(name.into())),
        }
    }

    /// The name under which the entries of an index are stored: `TABLE/INDEX`. No user's table can
    /// have it, as names contain no slash.
    pub fn of_index(table: &TableName, index: &IndexName) -> Self {
        Self([table.as_str(), "/", index.as_str()].concat().into())
    }

    /// The table and the index, if this is the name of an index's entries.
    pub fn as_index(&self) -> Option<(TableName, IndexName)> {
        let (table, index) = self.parts()?;
        Some((Self(table.into()), IndexName::new(index).ok()?))
    }

    /// Like [`TableName::as_index`], for look-ups.
    pub(crate) fn parts(&self) -> Option<(&str, &str)> {
        self.0.split_once('/')
    }

    /// Whether this is the name of the table or of one of its indexes.
    pub fn belongs_to(&self, table: &TableName) -> bool {
        self.0.strip_prefix(&*table.0).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    }

    /// Returns the names of this table's indexes in a map.
    pub(crate) fn indexes_in<V>(&self, map: &SortedMap<TableName, V>) -> Vec<TableName> {
        let names = map.iter_from(&*[self.as_str(), "/"].concat()).map(|(name, _)| name);
        names.take_while(|name| name.belongs_to(self)).cloned().collect()
    }

    /// The name of this table or index in the replica table of a region, such as `Orders@eu-west-1`
    /// or `Orders@eu-west-1/by-date`. `None`: in the home's table, which has no region in its name.
    pub fn in_region(&self, region: Option<Region>) -> Self {
        let index = self.0.find('/').map_or("", |at| &self.0[at..]);
        let region = region.map_or(["", ""], |region| ["@", region.name()]);
        Self([self.home(), region[0], region[1], index].concat().into())
    }

    /// The region in the name of a replica table, or of one of its indexes.
    pub fn region(&self) -> Option<Region> {
        let (_, rest) = self.0.split_once('@')?;
        Region::named(rest.split_once('/').map_or(rest, |(region, _)| region))
    }

    /// The name of the table alone, without a region and without an index.
    pub fn home(&self) -> &str {
        self.0.find(['@', '/']).map_or(&*self.0, |at| &self.0[..at])
    }

    /// Reads the name of a table, or of a replica table.
    pub(crate) fn of_any_region(name: &str) -> Result<Self> {
        match name.split_once('@') {
            Some((table, region)) => Ok(Self::new(table)?.in_region(Some(region.parse()?))),
            None => Self::new(name),
        }
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }
}

/// Finds a table by a part of the name of its index's entries.
impl Borrow<str> for TableName {
    fn borrow(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for TableName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.0)
    }
}

impl std::str::FromStr for TableName {
    type Err = Error;

    fn from_str(name: &str) -> Result<Self> {
        Self::new(name)
    }
}

impl TryFrom<String> for TableName {
    type Error = Error;

    /// Accepts the names of tables, of replica tables and of index entries.
    fn try_from(name: String) -> Result<Self> {
        match name.split_once('/') {
            Some((table, index)) => {
                Ok(Self::of_index(&Self::of_any_region(table)?, &IndexName::new(index)?))
            }
            None => Self::of_any_region(&name),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn table_names_have_dynamodbs_characters() {
        let longest = "x".repeat(255);
        for name in ["a", "Airports", "my_table-1.old", &longest] {
            assert_eq!(TableName::new(name).expect(name).as_str(), name);
        }
        for name in ["", "two words", "a/b", "Flüge", &"x".repeat(256)] {
            assert!(TableName::new(name).is_err(), "{name}");
        }
        for stored in ["a/b", "a/bcd/e", "/bcd", "a b"] {
            let bytes = postcard::to_vec(stored).expect("memory suffices");
            assert!(postcard::from_bytes::<TableName>(&bytes).is_err(), "{stored}");
        }
    }
}
