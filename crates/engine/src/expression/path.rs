//! Document paths: the position of a value in an item.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::base::{Error, Result};
use crate::data::{AttributeValue, Item};

/// The maximum number of parts in a path (Developer Guide, "Quotas", "Nested attribute depth").
pub(super) const MAX_PARTS: usize = 32;

/// A part of a path: the name of an attribute or a map member, or an index into a list.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Part {
    Name(Box<str>),
    Index(u32),
}

/// A document path, such as `address.lines[0]`: the name of an attribute, and the parts that lead
/// to a value inside it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "Box<[Part]>")]
pub struct Path(Box<[Part]>);

impl Path {
    /// The path of a whole attribute.
    pub fn attribute(name: impl Into<Box<str>>) -> Self {
        Self([Part::Name(name.into())].into())
    }

    /// The name of the top-level attribute.
    pub fn top(&self) -> &str {
        match self.0.first() {
            Some(Part::Name(name)) => name,
            _ => unreachable!("a path begins with a name"),
        }
    }

    pub fn parts(&self) -> &[Part] {
        &self.0
    }

    /// Whether this path leads inside an attribute.
    pub fn is_nested(&self) -> bool {
        self.0.len() > 1
    }

    /// The value at this path.
    pub fn find<'a>(&self, item: &'a Item) -> Option<&'a AttributeValue> {
        find(&self.0, item)
    }
}

/// The value at the end of these parts.
pub(super) fn find<'a>(parts: &[Part], item: &'a Item) -> Option<&'a AttributeValue> {
    let (Part::Name(top), inside) = parts.split_first()? else { return None };
    inside.iter().try_fold(item.get(top)?, |value, part| match (part, value) {
        (Part::Name(name), AttributeValue::M(map)) => map.get(name),
        (Part::Index(index), AttributeValue::L(list)) => list.get(*index as usize),
        _ => None,
    })
}

/// Like [`find`], but mutable.
pub(super) fn find_mut<'a>(parts: &[Part], item: &'a mut Item) -> Option<&'a mut AttributeValue> {
    let (Part::Name(top), inside) = parts.split_first()? else { return None };
    inside.iter().try_fold(item.get_mut(top)?, |value, part| match (part, value) {
        (Part::Name(name), AttributeValue::M(map)) => map.get_mut(name),
        (Part::Index(index), AttributeValue::L(list)) => list.get_mut(*index as usize),
        _ => None,
    })
}

impl TryFrom<Box<[Part]>> for Path {
    type Error = Error;

    fn try_from(parts: Box<[Part]>) -> Result<Self> {
        match parts.first() {
            Some(Part::Name(_)) if parts.len() <= MAX_PARTS => Ok(Self(parts)),
            _ => Err(Error::damaged("a stored path has no name, or too many parts")),
        }
    }
}

impl fmt::Display for Path {
    /// The notation of expressions, except that names are not escaped.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (at, part) in self.0.iter().enumerate() {
            match part {
                Part::Name(name) if at == 0 => f.write_str(name)?,
                Part::Name(name) => write!(f, ".{name}")?,
                Part::Index(index) => write!(f, "[{index}]")?,
            }
        }
        Ok(())
    }
}

/// A path in the notation of DynamoDB's error messages: `[address, lines, [0]]`.
pub(super) fn listed(path: &Path) -> String {
    let parts = path.0.iter().map(|part| match part {
        Part::Name(name) => name.to_string(),
        Part::Index(index) => format!("[{index}]"),
    });
    format!("[{}]", parts.collect::<Vec<_>>().join(", "))
}

/// Refuses paths that overlap, as one leads inside the other, and paths that conflict, as they use
/// the same value as a list and as a map.
pub(super) fn check_apart(paths: &[&Path]) -> Result<()> {
    for (word, clash) in [("overlap", overlap as fn(&Path, &Path) -> bool), ("conflict", conflict)]
    {
        for (at, second) in paths.iter().enumerate() {
            if let Some(first) = paths[..at].iter().find(|first| clash(first, second)) {
                return Err(Error::invalid(format!(
                    "Two document paths {word} with each other; must remove or rewrite one of \
                     these paths; path one: {}, path two: {}",
                    listed(first),
                    listed(second)
                )));
            }
        }
    }
    Ok(())
}

fn overlap(a: &Path, b: &Path) -> bool {
    a.0.iter().zip(&b.0).all(|(a, b)| a == b)
}

fn conflict(a: &Path, b: &Path) -> bool {
    let differing = a.0.iter().zip(&b.0).find(|(a, b)| a != b);
    matches!(differing, Some((Part::Name(_), Part::Index(_)) | (Part::Index(_), Part::Name(_))))
}
