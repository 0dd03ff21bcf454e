//! Ranges of sort keys.

use std::fmt;
use std::ops::{Bound, RangeBounds};

use serde::{Deserialize, Serialize};

use crate::data::{KeyValue, ordered};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SortRange {
    pub from: Bound<KeyValue>,
    pub to: Bound<KeyValue>,
}

impl SortRange {
    pub const ALL: Self = Self { from: Bound::Unbounded, to: Bound::Unbounded };

    /// Returns the range with this value alone.
    pub fn only(value: KeyValue) -> Self {
        Self { from: Bound::Included(value.clone()), to: Bound::Included(value) }
    }

    /// Returns the range of all strings or binaries with this prefix.
    pub fn beginning_with(prefix: KeyValue) -> Self {
        let to = match &prefix {
            KeyValue::S(text) => next_text(text).map(KeyValue::S),
            KeyValue::B(bytes) => ordered::after(bytes).map(KeyValue::B),
            KeyValue::N(_) => return Self::only(prefix),
        };
        Self { from: Bound::Included(prefix), to: to.map_or(Bound::Unbounded, Bound::Excluded) }
    }

    pub fn contains(&self, value: &KeyValue) -> bool {
        RangeBounds::<KeyValue>::contains(&(self.from.as_ref(), self.to.as_ref()), value)
    }
}

/// Returns the least string above all those with this prefix; `None` if there is none.
fn next_text(prefix: &str) -> Option<Box<str>> {
    let mut rest = prefix.chars();
    while let Some(last) = rest.next_back() {
        if let Some(next) = (last..=char::MAX).nth(1) {
            return Some(format!("{}{next}", rest.as_str()).into());
        }
    }
    None
}

impl fmt::Display for SortRange {
    /// Writes the bounds, each after a space.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.from {
            Bound::Unbounded => {}
            Bound::Included(from) if self.to == Bound::Included(from.clone()) => {
                return write!(f, " at {from}");
            }
            Bound::Included(from) => write!(f, " from {from}")?,
            Bound::Excluded(from) => write!(f, " above {from}")?,
        }
        match &self.to {
            Bound::Unbounded => Ok(()),
            Bound::Included(to) => write!(f, " up to {to}"),
            Bound::Excluded(to) => write!(f, " below {to}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text(text: &str) -> KeyValue {
        KeyValue::S(text.into())
    }

    #[test]
    fn prefixes_are_ranges() {
        let sea = SortRange::beginning_with(text("Sea"));
        for (value, is_in) in [
            ("Sea", true),
            ("Seattle", true),
            ("Sea\u{10ffff}x", true),
            ("Seb", false),
            ("Se", false),
        ] {
            assert_eq!(sea.contains(&text(value)), is_in, "{value}");
        }
        assert_eq!(SortRange::beginning_with(text("\u{10ffff}")).to, Bound::Unbounded);
        // The next character comes after the surrogates, which are no characters.
        let odd = SortRange::beginning_with(text("a\u{d7ff}"));
        assert_eq!(odd.to, Bound::Excluded(text("a\u{e000}")));
        let bytes = SortRange::beginning_with(KeyValue::B([1, 255].into()));
        assert_eq!(bytes.to, Bound::Excluded(KeyValue::B([2].into())));
    }
}
