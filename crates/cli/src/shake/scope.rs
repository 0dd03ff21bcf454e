//! A part of a test suite.

use std::fmt;

use serde::{Deserialize, Serialize};

/// The whole command (the default), one of its files, or one test of a file: as a path of no, one or
/// two names. Of a command whose tests are not known, only the whole can be named.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Scope(Vec<String>);

impl Scope {
    pub const WHOLE: Self = Self(Vec::new());

    pub fn is_whole(&self) -> bool {
        self.0.is_empty()
    }

    pub fn is_test(&self) -> bool {
        self.0.len() > 1
    }

    pub fn contains(&self, other: &Self) -> bool {
        other.0.starts_with(&self.0)
    }

    pub fn overlaps(&self, other: &Self) -> bool {
        self.contains(other) || other.contains(self)
    }

    /// Whether a run of this scope sends the requests of another: a test needs its file's set-up.
    pub fn runs(&self, other: &Self) -> bool {
        self.contains(other) || *other == self.file()
    }

    /// Returns the file of a test, and any other scope itself.
    pub fn file(&self) -> Self {
        Self(self.0.iter().take(1).cloned().collect())
    }

    /// Returns the file of a test, or the whole command of a file.
    pub fn wider(&self) -> Option<Self> {
        self.0.split_last().map(|(_, rest)| Self(rest.to_vec()))
    }
}

/// As pytest and Vitest print it.
impl fmt::Display for Scope {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some(file) = self.0.first() else { return formatter.write_str("the command") };
        let name = self.0.join(if file.ends_with(".py") { "::" } else { " > " });
        formatter.write_str(&name.replace(char::is_control, " "))
    }
}
