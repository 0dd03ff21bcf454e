//! The operations of clients on registers and texts.

/// The value of a register; `None` if it has none.
pub type Value = Option<String>;

/// An operation of a client, with its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// It returned this value.
    Read(Value),
    Write(Value),
    /// It replaced one value by another.
    CompareAndSet {
        from: Value,
        to: Value,
    },
    /// It changed nothing, because the value was not `from`.
    Mismatch {
        from: Value,
        to: Value,
    },
    /// It added this to the end of the value.
    Append(String),
}

/// An operation with its client, its key and its times.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call {
    pub process: String,
    /// None if the history has only one object.
    pub key: Option<String>,
    pub action: Action,
    pub began: u64,
    /// None if the result is unknown.
    pub ended: Option<u64>,
    /// The line of the file on which it begins.
    pub line: usize,
}

impl Action {
    /// The operation's name.
    pub fn noun(&self) -> &'static str {
        match self {
            Action::Read(_) => "read",
            Action::Write(_) => "write",
            Action::CompareAndSet { .. } | Action::Mismatch { .. } => "compare-and-set",
            Action::Append(_) => "append",
        }
    }
}

impl std::fmt::Display for Action {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let text = |value: &Value| short(value.as_deref().unwrap_or("nothing"));
        match self {
            Action::Read(value) => write!(f, "read {}", text(value)),
            Action::Write(value) => write!(f, "write {}", text(value)),
            Action::CompareAndSet { from, to } => write!(f, "cas {} → {}", text(from), text(to)),
            Action::Mismatch { from, to } => {
                write!(f, "cas {} → {}, mismatch", text(from), text(to))
            }
            Action::Append(value) => write!(f, "append {}", short(value)),
        }
    }
}

/// Maximum length of a value in messages, in characters.
const MAX_SHOWN: usize = 32;

/// Returns a value, or its beginning and its end.
pub(crate) fn short(text: &str) -> String {
    let length = text.chars().count();
    if length <= MAX_SHOWN {
        return if text.is_empty() { "\"\"".to_owned() } else { text.to_owned() };
    }
    let begin: String = text.chars().take(MAX_SHOWN / 4).collect();
    let end: String = text.chars().skip(length - MAX_SHOWN * 3 / 4).collect();
    format!("{begin}…{end}")
}
