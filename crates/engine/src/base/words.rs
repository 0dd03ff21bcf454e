//! Words in commands and messages: the names of enumerations, plurals, lists and quoted arguments.

use std::fmt::Display;

/// Defines an enumeration whose values have names, with the array `ALL` of its values.
#[macro_export]
macro_rules! named {
    ($(#[$doc:meta])* $name:ident: $($(#[$word_doc:meta])* $variant:ident = $word:literal),+) => {
        $crate::base::named! {
            @all: [Self; [$($word),+].len()] = [$(Self::$variant),+];
            $(#[$doc])* $name: $($(#[$word_doc])* $variant = $word),+
        }
    };
    (
        @all: $list:ty = $all:expr;
        $(#[$doc:meta])* $name:ident: $($(#[$word_doc:meta])* $variant:ident = $word:literal),+
    ) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        pub enum $name {
            $($(#[$word_doc])* $variant,)+
        }

        impl $name {
            pub const ALL: $list = $all;

            pub fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $word,)+
                }
            }

            /// Returns the value with exactly this name.
            pub fn named(name: &str) -> Option<Self> {
                Self::ALL.iter().copied().find(|value| value.name() == name)
            }
        }
    };
}

/// Displays a value as its name. With the words for an error message, also parses it.
macro_rules! written_by_name {
    ($name:ident $(, $what:literal, $choices:expr)?) => {
        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.pad(self.name())
            }
        }

        $(impl std::str::FromStr for $name {
            type Err = $crate::base::Error;

            fn from_str(text: &str) -> $crate::base::Result<Self> {
                let unknown = || format!("unknown {} {text:?}: choose {}", $what, $choices);
                Self::named(text).ok_or_else(|| $crate::base::Error::invalid(unknown()))
            }
        })?
    };
}

/// Defines an enumeration with a default, whose values are displayed as words and parsed from them.
/// `ALL` is a slice, so that its type stays when a value is added.
macro_rules! words {
    (
        $(#[$doc:meta])* $name:ident, $what:literal:
        $($(#[$word_doc:meta])* $variant:ident = $word:literal),+
    ) => {
        $crate::base::named! {
            @all: &'static [Self] = &[$(Self::$variant),+];
            $(#[$doc])* #[derive(Default)] $name: $($(#[$word_doc])* $variant = $word),+
        }
        $crate::base::written_by_name!($name, $what, [$($word),+].join(", "));
    };
}

pub use named;
pub(crate) use {words, written_by_name};

/// Formats a number with a noun whose plural is regular: `1 vote`, `2 votes`.
pub fn counted(count: impl Display, noun: &str) -> String {
    let count = count.to_string();
    format!("{count} {noun}{}", if count == "1" { "" } else { "s" })
}

/// Formats values with a separator between them.
pub fn joined(values: impl IntoIterator<Item: Display>, separator: &str) -> String {
    values.into_iter().map(|value| value.to_string()).collect::<Vec<_>>().join(separator)
}

/// Writes an argument so that it is read back unchanged: bare if possible, else in single quotes.
pub fn quoted(text: &str) -> String {
    let bare = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.' | '/' | '@');
    let starts = |c: char| c.is_ascii_alphanumeric() || c == '_';
    if text.chars().next().is_some_and(starts) && text.chars().all(bare) {
        return text.to_owned();
    }
    let mut written = String::with_capacity(text.len() + 2);
    written.push('\'');
    for c in text.chars() {
        match c {
            '\'' | '\\' => written.extend(['\\', c]),
            '\n' => written.push_str("\\n"),
            '\r' => written.push_str("\\r"),
            '\t' => written.push_str("\\t"),
            '\0' => written.push_str("\\0"),
            c => written.push(c),
        }
    }
    written.push('\'');
    written
}

/// A value with one decimal: `-12.5`. Unlike with `{:.1}` alone, a half is rounded up, and zero has no sign.
pub fn tenths(value: f64) -> String {
    format!("{:.1}", (value * 10.0).round() / 10.0 + 0.0)
}

/// The same with two decimals: `0.05`.
pub fn hundredths(value: f64) -> String {
    format!("{:.2}", (value * 100.0).round() / 100.0 + 0.0)
}
