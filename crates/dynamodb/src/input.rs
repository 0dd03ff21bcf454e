//! Typed access to the fields of a request that has been checked.

use super::error::{ApiError, ErrorName, Result};
use super::scalars::{integer, microseconds, present, truth};
use super::value::{self, MessageStyle};
use ringscope_engine::base::ClientId;
use ringscope_engine::data::{AttributeValue, Item, Json, MAX_NESTING};

/// Maximum depth of a request's JSON. Each level of nesting in an item takes two. The limit is far
/// above that for items, so that other errors in a request can be reported before the depth of its
/// item.
pub const MAX_REQUEST_DEPTH: usize = 8 * (MAX_NESTING + 1);

/// An object of a request whose fields have the right types and satisfy their constraints.
#[derive(Clone, Copy)]
pub(super) struct Input<'a> {
    members: &'a [(Box<str>, Json<'a>)],
    /// The generation of error messages for its values.
    pub words: MessageStyle,
    /// The sender of the request. Objects inside it have the first client.
    pub client: ClientId,
}

/// Parses JSON text.
pub(super) fn read(body: &str) -> Result<Json<'_>> {
    Json::read_within(body, MAX_REQUEST_DEPTH).map_err(|_| {
        // JSON that is valid except for its depth is reported as an item that nests too deep.
        match Json::is_valid(body) {
            true => value::too_deep(),
            false => ApiError::new(ErrorName::Serialization, ""),
        }
    })
}

/// Returns the first element that equals an earlier one.
pub(super) fn first_duplicate<T: PartialEq>(all: &[T]) -> Option<&T> {
    (0..all.len()).find(|at| all[..*at].contains(&all[*at])).map(|at| &all[at])
}

impl<'a> Input<'a> {
    /// Returns a request that has been checked, or an object inside it.
    pub fn of(json: &'a Json<'a>, words: MessageStyle) -> Self {
        let members = match json {
            Json::Object(members) => &**members,
            _ => &[],
        };
        Self { members, words, client: ClientId(0) }
    }

    pub fn sent_by(self, client: ClientId) -> Self {
        Self { client, ..self }
    }

    fn get(self, name: &str) -> Option<&'a Json<'a>> {
        present(self.members, name)
    }

    pub fn has(self, name: &str) -> bool {
        self.get(name).is_some()
    }

    pub fn text(self, name: &str) -> Option<&'a str> {
        match self.get(name)? {
            Json::String(text) => Some(text),
            _ => None,
        }
    }

    /// Returns a text that the constraints require.
    pub fn required(self, name: &str) -> &'a str {
        self.text(name).unwrap_or_default()
    }

    pub fn flag(self, name: &str) -> Option<bool> {
        truth(self.get(name)?)
    }

    /// Returns a number as it was written.
    pub fn digits(self, name: &str) -> Option<&'a str> {
        match self.get(name)? {
            Json::Number(digits) => Some(digits),
            _ => None,
        }
    }

    pub fn integer(self, name: &str) -> Option<i64> {
        self.digits(name).map(integer)
    }

    /// Returns the time in a field, in microseconds since 1970, limited to the range of `u64`.
    pub fn instant(self, name: &str) -> Option<u64> {
        self.digits(name).map(microseconds)
    }

    /// Returns the structure in a field.
    pub fn inside(self, name: &str) -> Option<Self> {
        self.get(name).map(|json| Self::of(json, self.words))
    }

    /// Returns the structures in a list; none if there is no list.
    pub fn structures(self, name: &str) -> impl Iterator<Item = Self> + Clone {
        self.elements(name).iter().map(move |json| Self::of(json, self.words))
    }

    pub fn texts(self, name: &str) -> impl Iterator<Item = &'a str> + Clone {
        self.elements(name).iter().filter_map(|element| match element {
            Json::String(text) => Some(&**text),
            _ => None,
        })
    }

    pub fn elements(self, name: &str) -> &'a [Json<'a>] {
        match self.get(name) {
            Some(Json::Array(elements)) => elements,
            _ => &[],
        }
    }

    /// Returns the members of a map; none if there is no map. Of members with the same name, only
    /// the last counts.
    pub fn map(self, name: &str) -> Vec<(&'a str, &'a Json<'a>)> {
        match self.get(name) {
            Some(Json::Object(members)) => {
                let last = |name: &str| members.iter().rposition(|(other, _)| **other == *name);
                let kept = members.iter().enumerate();
                let kept = kept.filter(|(at, (name, _))| last(name) == Some(*at));
                kept.map(|(_, (name, value))| (&**name, value)).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Returns the members of a map whose values are structures.
    pub fn structures_by_name(self, name: &str) -> impl Iterator<Item = (&'a str, Self)> {
        self.map(name).into_iter().map(move |(name, value)| (name, Self::of(value, self.words)))
    }

    /// Returns all members of this object.
    pub fn members(self) -> &'a [(Box<str>, Json<'a>)] {
        self.members
    }

    /// Parses the attribute value in a field.
    pub fn value(self, name: &str) -> Result<Option<AttributeValue>> {
        self.get(name).map(|json| value::read(json, self.words)).transpose()
    }

    /// Parses a list of attribute values.
    pub fn values(self, name: &str) -> Result<Vec<AttributeValue>> {
        self.elements(name).iter().map(|json| value::read(json, self.words)).collect()
    }

    /// Parses a map of attribute values: an item or a key.
    pub fn item(self, name: &str) -> Result<Item> {
        match self.get(name) {
            Some(json) => value::read_item(json, self.words),
            None => Ok(Item::new()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_json_has_an_error_without_a_message() {
        for body in ["", "{", "{\"a\":}", "[1,]", "nul", "{\"a\":1}}", "\u{1}"] {
            let error = read(body).expect_err(body);
            assert_eq!(
                error.to_json(),
                r#"{"__type":"com.amazon.coral.service#SerializationException"}"#
            );
        }
        let deep = format!("{}{}", "[".repeat(100_000), "]".repeat(100_000));
        assert!(read(&deep).expect_err("deep").message.starts_with("Nesting Levels"));
    }
}
