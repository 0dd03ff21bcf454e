//! Words of the scenario language: the names of enumerations, and quoted arguments.

/// Defines an enumeration whose values are displayed as words, and parsed from them.
macro_rules! words {
    ($(#[$doc:meta])* $name:ident, $what:literal: $($(#[$word_doc:meta])* $variant:ident = $word:literal),+) => {
        $(#[$doc])*
        #[derive(
            Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize,
        )]
        pub enum $name {
            $($(#[$word_doc])* $variant,)+
        }

        impl $name {
            pub const ALL: &'static [Self] = &[$(Self::$variant),+];
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.pad(match self {
                    $(Self::$variant => $word,)+
                })
            }
        }

        impl std::str::FromStr for $name {
            type Err = $crate::base::Error;

            fn from_str(text: &str) -> $crate::base::Result<Self> {
                match text {
                    $($word => Ok(Self::$variant),)+
                    _ => Err($crate::base::Error::invalid(format!(
                        concat!("unknown ", $what, " {:?}: choose {}"),
                        text,
                        [$($word),+].join(", ")
                    ))),
                }
            }
        }
    };
}

pub(crate) use words;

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
