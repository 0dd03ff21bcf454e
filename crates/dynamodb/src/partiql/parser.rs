//! The parts that the whole grammar uses: tokens, names, nodes and syntax errors.

use super::token::{Class, SourceSpan, Token, tokens};
use super::tree::{Kind, Node, NodeId};
use crate::error::{ApiError, Result};

pub(super) struct Parser {
    tokens: Vec<(Token, SourceSpan)>,
    at: usize,
    /// The nodes of all expressions that have been read.
    pub nodes: Vec<Node>,
    /// How many `?` have been read.
    pub parameters: usize,
}

/// Returns a syntax error.
pub(super) fn malformed<T>(why: &str) -> Result<T> {
    refuse(format!("Statement wasn't well formed, can't be processed: {why}"))
}

/// Returns a validation error.
pub(super) fn refuse<T>(why: impl Into<String>) -> Result<T> {
    Err(ApiError::validation(why))
}

impl Parser {
    pub fn new(text: &str) -> Result<Self> {
        match tokens(text) {
            Some(tokens) => Ok(Self { tokens, at: 0, nodes: Vec::new(), parameters: 0 }),
            None => malformed(""),
        }
    }

    /// Returns the next token.
    pub fn token(&self) -> &Token {
        self.ahead(0)
    }

    /// Returns the token that follows this many others.
    pub fn ahead(&self, count: usize) -> &Token {
        self.tokens.get(self.at + count).map_or(&Token::End, |(token, _)| token)
    }

    /// Returns the place of the next token.
    pub fn place(&self) -> SourceSpan {
        self.tokens[self.at].1
    }

    /// Takes the next token. The last one, the end, can be taken again and again.
    pub fn take(&mut self) -> Token {
        let token = self.token().clone();
        if token != Token::End {
            self.at += 1;
        }
        token
    }

    pub fn is(&self, symbol: &str) -> bool {
        matches!(self.token(), Token::Symbol(next) if *next == symbol)
    }

    /// Takes the next token if it is this symbol.
    pub fn took(&mut self, symbol: &str) -> bool {
        let is_next = self.is(symbol);
        if is_next {
            self.at += 1;
        }
        is_next
    }

    pub fn is_word(&self, word: &str) -> bool {
        self.token().is_word(word)
    }

    /// Takes the next token if it is this word, in any case.
    pub fn took_word(&mut self, word: &str) -> bool {
        self.took_words(&[word])
    }

    /// Takes the next tokens if they are all these words.
    pub fn took_words(&mut self, words: &[&str]) -> bool {
        let are_next = words.iter().enumerate().all(|(at, word)| self.ahead(at).is_word(word));
        if are_next {
            self.at += words.len();
        }
        are_next
    }

    /// Reads the end of the statement.
    pub fn end(&mut self) -> Result<()> {
        let is_second = self.took(";");
        match self.token() {
            Token::End => Ok(()),
            _ if is_second => {
                malformed("Unexpected token after semicolon. (Only one query is allowed.)")
            }
            _ => malformed("Unexpected token after expression"),
        }
    }

    /// Returns the error for a token with which no operand begins.
    pub fn unexpected<T>(&self) -> Result<T> {
        // In PartiQL a statement can be an operand, so SELECT and FROM begin one.
        let begins_statement = self.is_word("SELECT") || self.is_word("FROM");
        let breaks_off =
            matches!(self.ahead(1), Token::End | Token::Symbol(")" | "]" | "}" | "," | ";"));
        malformed(match self.token() {
            _ if begins_statement && breaks_off => "Unexpected term",
            _ if self.is_word("FROM") => "Expected data manipulation",
            _ if self.is_word("VALUES") => "Expected LEFT_PAREN for row value constructor",
            Token::Word(word) if Class::of(word) == Class::Keyword => "Unexpected keyword",
            Token::Word(word) if Class::of(word) == Class::Operator => "Unexpected operator",
            Token::Symbol("=" | "<>" | "!=" | "<" | "<=" | ">" | ">=" | "*" | "/" | "%" | "||") => {
                "Unexpected operator"
            }
            _ => "Unexpected term",
        })
    }

    /// Whether a name comes next: a quoted one, or a word that is not reserved.
    pub fn is_name(&self) -> bool {
        match self.token() {
            Token::Name(_) => true,
            Token::Word(word) => Class::of(word) == Class::Name,
            _ => false,
        }
    }

    /// Takes a name, if one comes next.
    pub fn name(&mut self) -> Option<NodeId> {
        let place = self.place();
        match self.is_name().then(|| self.take())? {
            Token::Name(name) | Token::Word(name) => {
                Some(self.add(Kind::Name(name), place, Vec::new()))
            }
            _ => None,
        }
    }

    pub fn add(&mut self, kind: Kind, place: SourceSpan, operands: Vec<NodeId>) -> NodeId {
        self.nodes.push(Node { kind, place, operands });
        self.nodes.len() - 1
    }
}
