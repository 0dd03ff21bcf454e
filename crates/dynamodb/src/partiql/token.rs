//! The tokens of a statement, their places, and the reserved words.

use std::fmt;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Token {
    /// A name or a keyword, without quotes.
    Word(Box<str>),
    /// `"a name"`
    Name(Box<str>),
    /// `'a string'`
    Text(Box<str>),
    /// Digits as they were written, without a sign.
    Number(Box<str>),
    /// A literal in backticks, and its type in Amazon Ion.
    Ion(&'static str),
    Symbol(&'static str),
    End,
}

impl Token {
    /// Whether this is this word, in any case.
    pub fn is_word(&self, word: &str) -> bool {
        matches!(self, Self::Word(own) if own.eq_ignore_ascii_case(word))
    }
}

/// The place of a token, as errors show it: line and column from 1, and length in characters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct SourceSpan {
    line: usize,
    column: usize,
    length: usize,
}

impl fmt::Display for SourceSpan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}:{}", self.line, self.column, self.length)
    }
}

/// Longer symbols come first, so that `<=` is not read as `<`.
const SYMBOLS: [&str; 27] = [
    "<<", ">>", "<>", "<=", ">=", "!=", "||", "<", ">", "=", "(", ")", "[", "]", "{", "}", ",",
    ".", ":", ";", "?", "+", "-", "*", "/", "%", "@",
];

/// Returns all tokens, with the end as the last one. `None` if some text is not a token.
pub(super) fn tokens(text: &str) -> Option<Vec<(Token, SourceSpan)>> {
    let mut scanner = Scanner { rest: text, line: 1, column: 1 };
    let mut tokens = Vec::new();
    loop {
        scanner.skip_blanks()?;
        let Scanner { rest, line, column } = scanner;
        let (token, end) = token(rest)?;
        scanner.skip(end);
        let length = rest[..end].chars().count();
        let is_last = token == Token::End;
        tokens.push((token, SourceSpan { line, column, length }));
        if is_last {
            return Some(tokens);
        }
    }
}

#[derive(Clone, Copy)]
struct Scanner<'a> {
    rest: &'a str,
    line: usize,
    column: usize,
}

impl Scanner<'_> {
    fn skip(&mut self, bytes: usize) {
        let (skipped, rest) = self.rest.split_at(bytes);
        self.rest = rest;
        self.line += skipped.matches('\n').count();
        match skipped.rsplit_once('\n') {
            Some((_, last)) => self.column = 1 + last.chars().count(),
            None => self.column += skipped.chars().count(),
        }
    }

    /// Skips white space and comments. `None` if a comment is not closed.
    fn skip_blanks(&mut self) -> Option<()> {
        loop {
            let blanks = self.rest.len() - self.rest.trim_start().len();
            self.skip(blanks);
            if self.rest.starts_with("--") {
                self.skip(self.rest.find('\n').unwrap_or(self.rest.len()));
            } else if self.rest.starts_with("/*") {
                self.skip(self.rest[2..].find("*/")? + 4);
            } else {
                return Some(());
            }
        }
    }
}

/// Returns the first token of a text, and where it ends.
fn token(text: &str) -> Option<(Token, usize)> {
    let Some(first) = text.chars().next() else { return Some((Token::End, 0)) };
    let in_word = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '$');
    let begins_number = |text: &str| text.starts_with(|c: char| c.is_ascii_digit());
    match first {
        '"' => quoted(text, '"').map(|(name, end)| (Token::Name(name), end)),
        '\'' => quoted(text, '\'').map(|(string, end)| (Token::Text(string), end)),
        '`' => text[1..].split_once('`').map(|(ion, _)| (Token::Ion(ion_type(ion)), ion.len() + 2)),
        _ if begins_number(text.strip_prefix('.').unwrap_or(text)) => {
            number(text).map(|end| (Token::Number(text[..end].into()), end))
        }
        _ if in_word(first) => {
            let end = text.find(|c| !in_word(c)).unwrap_or(text.len());
            Some((Token::Word(text[..end].into()), end))
        }
        _ => {
            let symbol = SYMBOLS.into_iter().find(|symbol| text.starts_with(symbol))?;
            Some((Token::Symbol(symbol), symbol.len()))
        }
    }
}

/// Returns the type of a value in Amazon Ion. DynamoDB refuses all of them, so the value is not
/// checked.
fn ion_type(text: &str) -> &'static str {
    const OPENINGS: [(&str, &str); 5] =
        [("\"", "STRING"), ("{{", "BLOB"), ("{", "STRUCT"), ("[", "LIST"), ("(", "SEXP")];
    let text = text.trim();
    if let Some((_, name)) = OPENINGS.iter().find(|(opening, _)| text.starts_with(opening)) {
        return name;
    }
    match text.trim_start_matches('-') {
        "true" | "false" => "BOOL",
        "null" => "NULL",
        word if !word.starts_with(|c: char| c.is_ascii_digit()) => "SYMBOL",
        number if number.contains(['e', 'E']) => "FLOAT",
        date if date.contains('T') || date.matches('-').count() == 2 => "TIMESTAMP",
        number if number.contains(['.', 'd', 'D']) => "DECIMAL",
        _ => "INT",
    }
}

/// Returns the content of a quoted text, and where it ends. Two quotes in it mean one.
fn quoted(text: &str, quote: char) -> Option<(Box<str>, usize)> {
    let mut content = String::new();
    let mut at = 1;
    loop {
        let length = text[at..].find(quote)?;
        content.push_str(&text[at..at + length]);
        at += length + 1;
        if !text[at..].starts_with(quote) {
            return Some((content.into(), at));
        }
        content.push(quote);
        at += 1;
    }
}

/// Returns the end of the number with which a text begins.
fn number(text: &str) -> Option<usize> {
    let digits = |from: usize| {
        let rest = &text[from..];
        rest.len() - rest.trim_start_matches(|c: char| c.is_ascii_digit()).len()
    };
    let mut end = digits(0);
    let mut decimals = 0;
    if text[end..].starts_with('.') {
        decimals = digits(end + 1);
        end += 1 + decimals;
        if decimals == 0 && text[end..].starts_with('.') {
            return None;
        }
    }
    if !text[end..].starts_with(['e', 'E']) {
        return Some(end);
    }
    let from = end + 1;
    let sign = usize::from(text[from..].starts_with(['+', '-']));
    let to = from + sign + digits(from + sign);
    // DynamoDB keeps the exponent in 32 bits, and also the number of decimals minus the exponent.
    let exponent: i32 = text[from..to].parse().ok()?;
    i32::try_from(decimals as i64 - i64::from(exponent)).ok()?;
    Some(to)
}

/// The class of a word without quotes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Class {
    Name,
    Keyword,
    Operator,
    /// A literal, or a word that belongs to a clause, such as `AS`.
    Other,
}

const OPERATORS: &str = "and between except in intersect is like not or union";
const OTHERS: &str = "as asc at by desc false first for last missing null nulls true";

/// The keywords of SQL-92, without those above, and PartiQL's own. DynamoDB accepts none of them as
/// a name.
const KEYWORDS: &str = "absolute action add all allocate alter any are assertion authorization avg \
    bag begin bigint bit bit_length blob bool boolean can_cast can_lossless_cast cascade cascaded \
    case cast catalog char char_length character character_length check clob close coalesce collate \
    collation column commit conflict connect connection constraint constraints continue convert \
    corresponding count create cross current current_date current_time current_timestamp \
    current_user cursor date date_add date_diff deallocate dec decimal declare default deferrable \
    deferred delete describe descriptor diagnostics disconnect distinct do domain double drop else \
    end escape exception exec execute exists external extract fetch float foreign found from full \
    get global go goto grant group having identity immediate index indicator initially inner input \
    insensitive insert int int2 int4 int8 integer integer2 integer4 integer8 interval into isolation \
    join key language left let level limit list local lower match max min modified module names \
    national natural nchar new next no nothing nullif numeric octet_length of offset old on only \
    open option order outer output overlaps pad partial pivot position precision prepare preserve \
    primary prior privileges procedure public read real references relative remove restrict \
    returning revoke right rollback rows schema scroll section select session session_user set sexp \
    size smallint some space sql sqlcode sqlerror sqlstate string struct substring sum symbol \
    system_user table temporary then time timestamp to transaction translate translation trim tuple \
    unique unknown unpivot update upper usage user using value values varchar varying view when \
    whenever where with work write zone";

impl Class {
    pub fn of(word: &str) -> Self {
        let is_in = |words: &str| words.split(' ').any(|entry| entry.eq_ignore_ascii_case(word));
        match () {
            () if is_in(OPERATORS) => Self::Operator,
            () if is_in(OTHERS) => Self::Other,
            () if is_in(KEYWORDS) => Self::Keyword,
            () => Self::Name,
        }
    }
}
