//! Parses expressions into syntax trees.
//!
//! ```text
//! expression = expression operator expression | NOT expression | + expression | - expression
//!            | expression [NOT] BETWEEN expression AND expression | expression IS [NOT] type
//!            | expression . name | expression [ expression ] | function ( expression, … )
//!            | ( expression, … ) | [ expression, … ] | << expression, … >>
//!            | { expression: expression, … } | name | literal | ?
//! ```
//!
//! This is more than DynamoDB carries out. It reads a whole statement before it refuses a part.
//!
//! Operators and brackets wait in a list until their last operand is complete. So the nesting of a
//! statement takes memory, not stack.

use super::parser::{Parser, malformed};
use super::token::{Class, SourceSpan, Token};
use super::tree::{Kind, NodeId, Numeral};
use crate::error::Result;
use ringscope_engine::expression::Comparator;

/// The precedence of operators. Those with a higher number bind more tightly.
const OR: u8 = 1;
const AND: u8 = 2;
const NOT: u8 = 3;
const COMPARISON: u8 = 4;
const SUM: u8 = 5;
const PRODUCT: u8 = 6;
const SIGN: u8 = 7;

/// A construct that is not complete yet.
struct Open {
    kind: Kind,
    place: SourceSpan,
    /// The position of its first operand among those that wait.
    first: usize,
    until: Until,
}

/// The input that completes an open construct.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Until {
    /// Its last operand. It has this precedence.
    Operand(u8),
    /// The `AND` of a `BETWEEN`, and one more operand.
    And,
    Bracket(&'static str),
    /// A `)` that only groups, unless it ends a list of several operands.
    Group,
}

/// The continuation after an operand.
enum Next {
    /// Another operand must follow.
    Operand,
    /// A larger operand is complete, and more may follow it.
    Complete,
    End,
}

struct Machine<'a> {
    parser: &'a mut Parser,
    /// Whether the expression ends before its first operator.
    is_path: bool,
    /// The nodes that are not yet operands of another one.
    waiting: Vec<NodeId>,
    open: Vec<Open>,
}

impl Parser {
    pub fn expression(&mut self) -> Result<NodeId> {
        Machine { parser: self, is_path: false, waiting: Vec::new(), open: Vec::new() }.run()
    }

    /// Reads a name, and the steps into its value.
    pub fn path(&mut self) -> Result<NodeId> {
        if !self.is_name() {
            return malformed("Expected identifier for simple path");
        }
        Machine { parser: self, is_path: true, waiting: Vec::new(), open: Vec::new() }.run()
    }

    /// Reads a name, a literal without brackets, or a parameter.
    fn atom(&mut self) -> Result<NodeId> {
        let is_marked = self.took("@");
        if let Some(name) = self.name() {
            return Ok(name);
        }
        let kind = match self.token() {
            _ if is_marked => return malformed("Identifier must follow @-operator"),
            Token::Text(text) => Kind::Text(text.clone()),
            Token::Number(digits) => {
                Kind::Number(Numeral { digits: digits.clone(), minus_signs: 0 })
            }
            Token::Ion(ion_type) => Kind::Ion(ion_type),
            Token::Symbol("?") => Kind::Parameter(self.parameters),
            _ if self.is_word("TRUE") => Kind::Bool(true),
            _ if self.is_word("FALSE") => Kind::Bool(false),
            _ if self.is_word("NULL") => Kind::Null,
            _ if self.is_word("MISSING") => Kind::Missing,
            _ => return self.unexpected(),
        };
        self.parameters += usize::from(self.is("?"));
        let node = self.add(kind, self.place(), Vec::new());
        self.take();
        Ok(node)
    }

    /// Takes what opens a construct before an operand, if that comes next.
    fn opening(&mut self) -> Option<(Kind, Until)> {
        let opening = match self.token() {
            Token::Symbol("(") => (Kind::List, Until::Group),
            Token::Symbol("[") => (Kind::List, Until::Bracket("]")),
            Token::Symbol("<<") => (Kind::Bag, Until::Bracket(">>")),
            Token::Symbol("{") => (Kind::Tuple, Until::Bracket("}")),
            Token::Symbol(sign @ ("+" | "-")) => (Kind::Sign(sign), Until::Operand(SIGN)),
            _ if self.is_word("NOT") => (Kind::Not, Until::Operand(NOT)),
            Token::Word(name)
                if *self.ahead(1) == Token::Symbol("(") && Class::of(name) != Class::Operator =>
            {
                let name = name.to_ascii_lowercase();
                self.take();
                if name == "count" && *self.ahead(1) == Token::Symbol("*") {
                    self.take();
                }
                (Kind::Call(name.into()), Until::Bracket(")"))
            }
            _ => return None,
        };
        self.take();
        Some(opening)
    }

    /// Takes an infix operator, if one comes next.
    fn infix(&mut self) -> Option<(Kind, u8)> {
        let compare = |comparator| (Kind::Compare(comparator), COMPARISON);
        let infix = match self.token() {
            Token::Symbol("=") => compare(Comparator::Equal),
            Token::Symbol("<>" | "!=") => compare(Comparator::NotEqual),
            Token::Symbol("<") => compare(Comparator::Less),
            Token::Symbol("<=") => compare(Comparator::LessOrEqual),
            Token::Symbol(">") => compare(Comparator::Greater),
            Token::Symbol(">=") => compare(Comparator::GreaterOrEqual),
            Token::Symbol(symbol @ ("+" | "-" | "||")) => (Kind::Operator(symbol), SUM),
            Token::Symbol(symbol @ ("*" | "/" | "%")) => (Kind::Operator(symbol), PRODUCT),
            _ if self.is_word("OR") => (Kind::Or, OR),
            _ if self.is_word("AND") => (Kind::And, AND),
            _ if self.is_word("BETWEEN") => (Kind::Between, COMPARISON),
            _ if self.is_word("IN") => (Kind::In, COMPARISON),
            _ if self.is_word("LIKE") => (Kind::Operator("like"), COMPARISON),
            _ => return None,
        };
        self.take();
        Some(infix)
    }
}

impl Machine<'_> {
    fn run(mut self) -> Result<NodeId> {
        self.operand()?;
        loop {
            match self.next()? {
                Next::Operand => self.operand()?,
                Next::Complete => {}
                Next::End => return Ok(self.waiting[0]),
            }
        }
    }

    /// Reads an operand, with the brackets, functions and prefix operators that stand before it.
    fn operand(&mut self) -> Result<()> {
        loop {
            let place = self.parser.place();
            let Some((kind, mut until)) = self.parser.opening() else {
                self.waiting.push(self.parser.atom()?);
                return Ok(());
            };
            // The parentheses of an IN are a list even around one operand.
            if until == Until::Group
                && matches!(self.open.last(), Some(Open { kind: Kind::In, .. }))
            {
                until = Until::Bracket(")");
            }
            self.open.push(Open { kind, place, first: self.waiting.len(), until });
            if matches!(until, Until::Bracket(end) if self.parser.took(end)) {
                self.complete();
                return Ok(());
            }
        }
    }

    /// Reads what follows an operand.
    fn next(&mut self) -> Result<Next> {
        if self.parser.took(".") {
            self.wait(Kind::Path, Until::Bracket("]"));
            let Some(name) = self.parser.name() else {
                return malformed("Invalid path dot component");
            };
            self.waiting.push(name);
            self.complete();
            return Ok(Next::Complete);
        }
        if self.parser.took("[") {
            self.wait(Kind::Path, Until::Bracket("]"));
            return Ok(Next::Operand);
        }
        if self.is_path && self.open.is_empty() {
            return Ok(Next::End);
        }
        if self.parser.took_word("IS") {
            self.reduce(COMPARISON);
            let is_negated = self.parser.took_word("NOT");
            let tested = self.parser.type_name()?;
            self.wait(Kind::Is { tested, is_negated }, Until::Operand(COMPARISON));
            self.complete();
            return Ok(Next::Complete);
        }
        let can_be_negated = |token: &Token| ["BETWEEN", "IN", "LIKE"].map(|it| token.is_word(it));
        let is_negated =
            can_be_negated(self.parser.ahead(1)).contains(&true) && self.parser.took_word("NOT");
        match self.parser.infix() {
            Some((kind, precedence)) => self.operator(kind, precedence, is_negated),
            None => self.close(),
        }
    }

    /// Opens an infix operator, whose first operand is complete.
    fn operator(&mut self, kind: Kind, precedence: u8, is_negated: bool) -> Result<Next> {
        let breaks_off = *self.parser.token() == Token::End;
        self.reduce(precedence);
        if let (Kind::And, Some(between)) = (&kind, self.open.last_mut())
            && between.until == Until::And
        {
            between.until = Until::Operand(COMPARISON);
            return match breaks_off {
                true => malformed("Expected expression after AND"),
                false => Ok(Next::Operand),
            };
        }
        if breaks_off {
            return malformed("Missing right-hand side expression of infix operator");
        }
        if is_negated {
            self.wait(Kind::Not, Until::Operand(precedence));
        }
        match kind {
            Kind::Between => self.wait(kind, Until::And),
            _ => self.wait(kind, Until::Operand(precedence)),
        }
        Ok(Next::Operand)
    }

    /// Reads the separator or the closing bracket after an operand, if brackets are open.
    fn close(&mut self) -> Result<Next> {
        self.reduce(OR);
        let Some(open) = self.open.last() else { return Ok(Next::End) };
        let count = self.waiting.len() - open.first;
        let end = match open.until {
            Until::Bracket(end) => end,
            Until::Group => ")",
            Until::And | Until::Operand(_) => return malformed("Expected AND keyword"),
        };
        if matches!(open.kind, Kind::Tuple) && count % 2 == 1 {
            let has_colon = self.parser.took(":");
            return if has_colon { Ok(Next::Operand) } else { malformed("Expected COLON") };
        }
        if !matches!(open.kind, Kind::Path) && self.parser.took(",") {
            return Ok(Next::Operand);
        }
        if !self.parser.took(end) {
            return malformed(match end {
                ")" => "Expected RIGHT_PAREN",
                "]" => "Expected RIGHT_BRACKET",
                "}" => "Expected RIGHT_CURLY",
                _ => "Expected RIGHT_DOUBLE_ANGLE_BRACKET",
            });
        }
        self.complete();
        Ok(Next::Complete)
    }

    /// Opens a construct whose first operand is the last complete one.
    fn wait(&mut self, kind: Kind, until: Until) {
        let first = self.waiting.len() - 1;
        let place = self.parser.nodes[self.waiting[first]].place;
        self.open.push(Open { kind, place, first, until });
    }

    /// Completes the open operators that bind at least as tightly as this.
    fn reduce(&mut self, precedence: u8) {
        while let Some(Open { until: Until::Operand(open), .. }) = self.open.last()
            && *open >= precedence
        {
            self.complete();
        }
    }

    /// Replaces the operands of the innermost open construct with its node.
    fn complete(&mut self) {
        let Some(Open { kind, place, first, until }) = self.open.pop() else { return };
        let operands = self.waiting.split_off(first);
        let head = operands.first().map(|id| &mut self.parser.nodes[*id]);
        let node = match (&kind, head.map(|head| (&mut head.kind, &mut head.operands))) {
            _ if until == Until::Group && operands.len() == 1 => operands[0],
            (Kind::Sign(sign), Some((Kind::Number(numeral), _))) => {
                numeral.minus_signs += usize::from(*sign == "-");
                operands[0]
            }
            (Kind::Path, Some((Kind::Path, components))) => {
                components.push(operands[1]);
                operands[0]
            }
            _ => self.parser.add(kind, place, operands),
        };
        self.waiting.push(node);
    }
}
