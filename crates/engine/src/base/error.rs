//! The error type for mistakes of users and callers.
//!
//! A broken invariant of our own code is not an [`Error`]: it panics.

/// The kind of an [`Error`], for callers that branch on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErrorKind {
    /// The input is not valid: an unknown command, invalid JSON, a number out of range.
    Invalid,
    /// The input is valid, but it names something that does not exist.
    NotFound,
    /// The input is valid, but the operation is impossible in the present state.
    Refused,
    /// Stored bytes are damaged, of another format, or of another version.
    Damaged,
}

/// A mistake, with a message for the user: what happened, why, and what to do.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct Error {
    pub kind: ErrorKind,
    pub message: String,
}

/// A result whose error is written for users.
pub type Result<T> = std::result::Result<T, Error>;

impl Error {
    pub fn invalid(message: impl Into<String>) -> Self {
        Self { kind: ErrorKind::Invalid, message: message.into() }
    }

    /// Returns this error as that of an invalid command or file, which it names first.
    pub fn about(&self, subject: impl std::fmt::Display) -> Self {
        Self::invalid(format!("{subject}: {}", self.message))
    }

    pub fn not_found(message: impl Into<String>) -> Self {
        Self { kind: ErrorKind::NotFound, message: message.into() }
    }

    pub fn refused(message: impl Into<String>) -> Self {
        Self { kind: ErrorKind::Refused, message: message.into() }
    }

    pub fn damaged(message: impl Into<String>) -> Self {
        Self { kind: ErrorKind::Damaged, message: message.into() }
    }
}
