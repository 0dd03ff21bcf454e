//! Wording that all output shares.

use std::fmt::Display;

/// Formats a number with its noun: `1 entry`, `2 entries`.
pub(crate) fn counted(count: impl Display, one: &str, many: &str) -> String {
    let count = count.to_string();
    let noun = if count == "1" { one } else { many };
    format!("{count} {noun}")
}
