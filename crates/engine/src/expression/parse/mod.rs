//! Parses tokens into nodes in postfix order. Only the [`grammar`] is checked here.
//!
//! Open constructs are kept in a list, so that deep nesting costs memory, not call stack.

mod grammar;

use grammar::Open;

use super::token::{Kind, Token, tokens};
use crate::base::{Error, Result};

/// The maximum size of an expression in bytes (Developer Guide, "Quotas", "Expression parameters").
const MAX_BYTES: usize = 4096;

/// A part of an expression. Its operands are the nodes before it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Node {
    pub what: What,
    /// The index of its token: the operator, the function's name, the value, or the first one of
    /// the path.
    pub token: u16,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum What {
    /// A path that ends before this token.
    Path(u16),
    Value,
    /// A function call; `nested` if it is an operand of something else.
    Call {
        operands: u16,
        nested: bool,
    },
    /// A comparator, `+` or `-`, of two operands.
    Binary,
    Between,
    /// An `IN` with this many operands in parentheses.
    In(u16),
    And,
    Or,
    Not,
}

/// The state of parsing: the text, its tokens, and the nodes so far.
pub(super) struct Parser<'a> {
    text: &'a str,
    tokens: Vec<Token>,
    at: usize,
    /// In postfix order.
    pub nodes: Vec<Node>,
    /// The paths and the functions in the order of the text. The number of a function's operands is
    /// complete when its call ends.
    pub mentioned: Vec<Node>,
    open: Vec<Open>,
}

impl<'a> Parser<'a> {
    /// Reads the tokens of an expression.
    pub fn new(text: &'a str) -> Result<Self> {
        if text.is_empty() {
            return Err(Error::invalid("The expression can not be empty;"));
        }
        if text.len() > MAX_BYTES {
            return Err(Error::invalid("Expression size has exceeded the maximum allowed size;"));
        }
        let (nodes, mentioned, open) = (Vec::new(), Vec::new(), Vec::new());
        Ok(Self { text, tokens: tokens(text), at: 0, nodes, mentioned, open })
    }

    pub fn text_of(&self, token: u16) -> &'a str {
        let Token { start, end, .. } = self.tokens[usize::from(token)];
        &self.text[usize::from(start)..usize::from(end)]
    }

    pub fn kind_of(&self, token: u16) -> Kind {
        self.tokens[usize::from(token)].kind
    }

    /// The kind of the next token.
    pub fn kind(&self) -> Kind {
        self.tokens[self.at].kind
    }

    /// The index of the next token.
    pub fn here(&self) -> u16 {
        self.at as u16
    }

    /// Takes the next token, which must not be the end.
    pub fn take(&mut self) -> u16 {
        self.at += 1;
        (self.at - 1) as u16
    }

    /// Takes the next token if it is of this kind.
    pub fn took(&mut self, kind: Kind) -> bool {
        let is_next = self.kind() == kind;
        if is_next {
            self.at += 1;
        }
        is_next
    }

    /// Takes the next token, which must be of this kind.
    pub fn expect(&mut self, kind: Kind) -> Result<u16> {
        if self.kind() == kind { Ok(self.take()) } else { Err(self.syntax_error()) }
    }

    /// The error for an unexpected token, with the tokens around it.
    pub fn syntax_error(&self) -> Error {
        let Token { kind, start, end } = self.tokens[self.at];
        let token = &self.text[usize::from(start)..usize::from(end)];
        let token = if kind == Kind::End { "<EOF>" } else { token };
        let from = self.tokens[self.at.saturating_sub(1)].start;
        let to = self.tokens.get(self.at + 1).map_or(end, |next| next.end);
        let near = &self.text[usize::from(from)..usize::from(to)];
        Error::invalid(format!("Syntax error; token: \"{token}\", near: \"{near}\""))
    }

    fn emit(&mut self, what: What, token: u16) {
        self.nodes.push(Node { what, token });
    }
}
