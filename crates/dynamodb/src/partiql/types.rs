//! The names of types after `IS`.

use super::parser::{Parser, malformed};
use super::token::Token;
use crate::error::Result;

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
