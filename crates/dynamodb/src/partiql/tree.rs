//! Syntax trees of expressions.
//!
//! All nodes of a statement lie in one list, and refer to their operands by position. So no depth
//! of nesting needs a recursion to build a tree or to drop it.

use super::token::SourceSpan;
use super::types::Type;
use ringscope_engine::expression::Comparator;

/// The position of a node in the list.
pub(super) type NodeId = usize;

pub(super) struct Node {
    pub kind: Kind,
    /// The token at which errors point.
    pub place: SourceSpan,
    pub operands: Vec<NodeId>,
}

/// The kind of a node. Parentheses have none.
pub(super) enum Kind {
    Name(Box<str>),
    /// Operands: the root, and a component for each `.` or `[ ]`.
    Path,
    /// A `?`, and its position among all of them.
    Parameter(usize),
    Text(Box<str>),
    Number(Numeral),
    Bool(bool),
    Null,
    Missing,
    /// A literal in backticks, and its type in Amazon Ion.
    Ion(&'static str),
    List,
    /// `<< >>`
    Bag,
    /// `{ }`. Operands: names and values in turn.
    Tuple,
    /// A function, with its name in lower case.
    Call(Box<str>),
    /// `+` or `-` before anything but a number.
    Sign(&'static str),
    /// An infix operator that DynamoDB has only in SET, or not at all.
    Operator(&'static str),
    Compare(Comparator),
    Between,
    In,
    Is {
        tested: Type,
        is_negated: bool,
    },
    And,
    Or,
    Not,
}

/// A number literal, with the minus signs before it.
pub(super) struct Numeral {
    pub digits: Box<str>,
    pub minus_signs: usize,
}

impl Kind {
    /// Whether a node stands for a value that depends on no item.
    pub fn is_value(&self) -> bool {
        matches!(
            self,
            Self::Parameter(_)
                | Self::Text(_)
                | Self::Number(_)
                | Self::Bool(_)
                | Self::Null
                | Self::Ion(_)
                | Self::List
                | Self::Bag
                | Self::Tuple
        )
    }

    pub fn is_path(&self) -> bool {
        matches!(self, Self::Name(_) | Self::Path)
    }

    /// Returns the name that errors have for this kind; `None` for functions and operators.
    pub fn label(&self) -> Option<&'static str> {
        Some(match self {
            Self::Name(_) => "Id",
            Self::Path => "Path",
            Self::Parameter(_) => "Parameter",
            Self::Text(_) | Self::Number(_) | Self::Bool(_) | Self::Null | Self::Ion(_) => "Lit",
            Self::Missing => "Missing",
            Self::List => "List",
            Self::Bag => "Bag",
            Self::Tuple => "Struct",
            Self::Is { is_negated: false, .. } => "IsType",
            _ => return None,
        })
    }
}

impl Numeral {
    pub fn sign(&self) -> &'static str {
        if self.minus_signs % 2 == 1 { "-" } else { "" }
    }

    pub fn is_integer(&self) -> bool {
        self.digits.bytes().all(|digit| digit.is_ascii_digit())
    }
}
