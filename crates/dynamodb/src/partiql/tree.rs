//! Syntax trees of expressions.
//!
//! All nodes of a statement lie in one list, and refer to their operands by position. So no depth
//! of nesting needs a recursion to build a tree or to drop it.

use super::parser::{Parser, malformed};
use super::token::{SourceSpan, Token};
use crate::error::Result;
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

#[derive(Clone, Copy)]
pub(super) enum Type {
    Missing,
    /// A type of attribute values, with its type descriptor.
    Stored(&'static str),
    /// A type that only PartiQL has, with its name in errors.
    Unsupported(&'static str),
}

const TYPES: [(&str, Type); 23] = [
    ("missing", Type::Missing),
    ("null", Type::Stored("NULL")),
    ("bool boolean", Type::Stored("BOOL")),
    ("blob", Type::Stored("B")),
    ("string", Type::Stored("S")),
    ("numeric", Type::Stored("N")),
    ("struct tuple", Type::Stored("M")),
    ("list", Type::Stored("L")),
    ("smallint int2 integer2", Type::Unsupported("Smallint")),
    ("int4 integer4", Type::Unsupported("Integer4")),
    ("bigint int8 integer8", Type::Unsupported("Integer8")),
    ("int integer", Type::Unsupported("Integer")),
    ("float", Type::Unsupported("Float")),
    ("real", Type::Unsupported("Real")),
    ("dec decimal", Type::Unsupported("Decimal")),
    ("timestamp", Type::Unsupported("Timestamp")),
    ("date", Type::Unsupported("Date")),
    ("varchar", Type::Unsupported("CharacterVarying")),
    ("symbol", Type::Unsupported("Symbol")),
    ("clob", Type::Unsupported("Clob")),
    ("sexp", Type::Unsupported("Sexp")),
    ("bag", Type::Unsupported("Bag")),
    ("any", Type::Unsupported("Any")),
];

impl Parser {
    /// Reads the name of a type, and its length or precision.
    pub fn type_name(&mut self) -> Result<Type> {
        if self.took_words(&["DOUBLE", "PRECISION"]) {
            return Ok(Type::Unsupported("DoublePrecision"));
        }
        if self.took_word("TIME") {
            self.type_parameters()?;
            let has_zone = self.took_words(&["WITH", "TIME", "ZONE"]);
            return Ok(Type::Unsupported(if has_zone { "TimeWithTimeZone" } else { "Time" }));
        }
        let found = if self.took_word("CHARACTER") || self.took_word("CHAR") {
            let varies = self.took_word("VARYING");
            Type::Unsupported(if varies { "CharacterVarying" } else { "Character" })
        } else {
            let mut types = TYPES.into_iter();
            match types.find(|(names, _)| names.split(' ').any(|name| self.took_word(name))) {
                Some((_, found)) => found,
                None => return malformed("Expected type name"),
            }
        };
        self.type_parameters()?;
        Ok(found)
    }

    /// Skips the numbers in `VARCHAR(10)` or `DECIMAL(5, 2)`.
    fn type_parameters(&mut self) -> Result<()> {
        if !self.took("(") {
            return Ok(());
        }
        while matches!(self.token(), Token::Number(_)) || self.is(",") {
            self.take();
        }
        if self.took(")") { Ok(()) } else { malformed("Expected RIGHT_PAREN") }
    }
}
