//! Decides whether a column of CSV has numbers, or texts that look like numbers.
//!
//! A number forgets how it was written. That does no harm to the prices 4.10 and 4.5, but it makes
//! the versions 4.1 and 4.10 equal, and turns the part 12E12 into twelve trillion. So a column stays
//! text if two of its cells would become equal, or if one needs a notation that another one lacks.
//!
//! Caveats: the versions 4.9 and 4.10 look like prices, and become numbers. While a column looks
//! numeric, its cells are kept, which takes as much memory as they take in the file.

use std::collections::BTreeMap;
use std::fmt;

use super::number::{Notation, decimal_of, is_ambiguous, is_plain, number};
use crate::options::Decimal;

/// The reason why a column of CSV is not proposed as numbers, with the cells that show it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WhyText {
    NotANumber(Box<str>),
    /// A postal code such as 01234, or a phone number such as +4930123456.
    Code(Box<str>),
    SameNumber(SameNumber),
    Notation {
        cell: Box<str>,
        other: Box<str>,
    },
}

/// Two different cells with the same value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SameNumber {
    pub cell: Box<str>,
    pub other: Box<str>,
}

impl fmt::Display for WhyText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotANumber(cell) => write!(f, "{cell:?} is not a number"),
            Self::Code(cell) => write!(f, "{cell:?} looks like a code"),
            Self::SameNumber(SameNumber { cell, other }) => {
                write!(f, "{cell:?} and {other:?} would be the same number")
            }
            Self::Notation { cell, other } => {
                write!(f, "{cell:?} has another notation than {other:?}")
            }
        }
    }
}

/// What the cells of a column say about its type.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ColumnFacts {
    pub name: Box<str>,
    /// `None` if the column is proposed as numbers.
    pub why_text: Option<WhyText>,
    /// Whether at least two thirds of the cells look like numbers, so that a user expects this type.
    pub looks_numeric: bool,
}

impl ColumnFacts {
    /// Returns the names of the columns that are proposed as numbers.
    pub fn numbers(columns: &[Self]) -> Vec<Box<str>> {
        columns.iter().filter(|it| it.why_text.is_none()).map(|it| it.name.clone()).collect()
    }
}

/// The cells of a column so far. Empty cells do not count.
#[derive(Clone, Debug, Default)]
pub struct NumberColumn {
    numbers: u64,
    codes: u64,
    texts: u64,
    first_code: Option<Box<str>>,
    /// The first cell that cannot be read as a number.
    pub first_text: Option<Box<str>>,
    /// The first number whose comma can be a decimal sign, or separate thousands.
    pub unclear: Option<Box<str>>,
    /// The first number whose point can be a decimal sign, or separate thousands.
    pub unclear_point: Option<Box<str>>,
    /// The numbers and codes, one per line. They are compared at the end, when the decimal sign is known.
    cells: String,
}

impl NumberColumn {
    /// Adds a cell. Returns its decimal sign, if it is a number that shows one.
    pub fn add(&mut self, text: &str) -> Option<Decimal> {
        if self.texts > self.numbers + self.codes + 9 {
            return None;
        }
        let (cell, decimal) = (text.trim(), decimal_of(text));
        if decimal.is_none() && !is_ambiguous(cell) {
            self.texts += 1;
            self.first_text.get_or_insert_with(|| text.into());
            return None;
        }
        self.cells.extend([cell, "\n"]);
        if is_code(cell) {
            self.codes += 1;
            self.first_code.get_or_insert_with(|| cell.into());
            return None;
        }
        self.numbers += 1;
        if decimal.is_none() && cell.contains(',') {
            self.unclear.get_or_insert_with(|| cell.into());
        }
        if decimal.is_none() && cell.contains('.') {
            self.unclear_point.get_or_insert_with(|| cell.into());
        }
        decimal
    }

    pub fn facts(&self, name: &str, decimal: Option<Decimal>) -> ColumnFacts {
        let why_text = (self.first_text.clone().map(WhyText::NotANumber))
            .or_else(|| self.first_code.clone().map(WhyText::Code))
            .or_else(|| self.same_number(decimal).map(WhyText::SameNumber))
            .or_else(|| self.odd_notation(decimal));
        let looks_numeric = self.numbers >= 2 * (self.codes + self.texts);
        ColumnFacts { name: name.into(), why_text, looks_numeric }
    }

    pub fn same_number(&self, decimal: Option<Decimal>) -> Option<SameNumber> {
        let sign = decimal.unwrap_or(Decimal::Point);
        let same = |cell: &str, other: &str| SameNumber { cell: cell.into(), other: other.into() };
        // Each value has one plain text, so only the other cells need to be parsed.
        let mut by_plain_text = BTreeMap::new();
        for cell in self.cells.lines().filter(|cell| !is_plain(cell, sign)) {
            let Ok(number) = number(cell, decimal) else { continue };
            let plain = number.to_string().replace('.', sign.mark().encode_utf8(&mut [0]));
            let first = *by_plain_text.entry(plain).or_insert(cell);
            if first != cell {
                return Some(same(first, cell));
            }
        }
        self.cells.lines().find_map(|cell| Some(same(cell, by_plain_text.get(cell)?)))
    }

    /// Finds a cell with a notation that another cell would have too, if one program had written both.
    fn odd_notation(&self, decimal: Option<Decimal>) -> Option<WhyText> {
        let cells = || self.cells.lines().map(|cell| Notation::of(cell, decimal));
        let (mut exponent, mut plus, mut groups, mut comma) = (None, None, None, None);
        for cell in cells() {
            exponent = exponent.or(cell.has_bare_exponent().then_some(cell));
            plus = plus.or(cell.has_plus().then_some(cell));
            groups = groups.or(cell.has_groups().then_some(cell));
            comma = comma.or(cell.has_decimal(Decimal::Comma).then_some(cell));
        }
        exponent.or(plus).or(groups).or(comma.filter(|_| decimal.is_none()))?;
        cells().find_map(|other| {
            // Some countries separate thousands only from five digits on.
            let is_as_long = |cell: &Notation<'_>| other.whole_digits() >= cell.whole_digits();
            let cell = (exponent.filter(|_| !other.has_exponent()))
                .or(plus.filter(|_| other.is_unsigned()))
                .or(groups.filter(|cell| !other.has_groups() && is_as_long(cell)))
                .or(comma.filter(|_| other.has_decimal(Decimal::Point)))?;
            Some(WhyText::Notation { cell: cell.text.into(), other: other.text.into() })
        })
    }
}

fn is_code(cell: &str) -> bool {
    let digits = cell.trim_start_matches(['-', '+']);
    let is_phone = cell.starts_with('+') && digits.len() > 7 && !digits.contains(['.', ',']);
    is_phone || digits.len() > 1 && digits.starts_with('0') && !digits[1..].starts_with(['.', ','])
}

#[cfg(test)]
mod tests {
    use super::*;
    use Decimal::{Comma, Point};

    fn why_text(cells: &str, decimal: Option<Decimal>) -> Option<String> {
        let mut column = NumberColumn::default();
        for cell in cells.split('|') {
            column.add(cell);
        }
        column.facts("n", decimal).why_text.map(|why| why.to_string())
    }

    #[test]
    fn ordinary_columns_are_numbers() {
        for (cells, decimal) in [
            ("4.10|4.5|4.10| 4.10 |12", Some(Point)),
            ("4,10|4,5|1.234,00|999", Some(Comma)),
            ("47.44898194|-122.3093131|0|-0.50", Some(Point)),
            ("9.5|1,200.00|100.75", Some(Point)),
            ("1234|12 345|1 234 567", None),
            ("0.5|1e-05|6.02E23|3", Some(Point)),
            ("99999|1e+05", None),
            ("1E3|2E4", None),
            ("+1.5|-2|0|+3", Some(Point)),
            ("1.234|5678.9|1500", Some(Point)),
        ] {
            assert_eq!(why_text(cells, decimal), None, "{cells}");
        }
    }

    #[test]
    fn cells_that_would_become_equal_stay_text() {
        for (cells, decimal, cell, other) in [
            ("3.1|3.9|3.10", Some(Point), "3.1", "3.10"),
            ("3.10|3.9|3.1", None, "3.1", "3.10"),
            ("3.10|3.100", Some(Point), "3.10", "3.100"),
            ("3,1|3,10", Some(Comma), "3,1", "3,10"),
            ("1.200|1200", Some(Comma), "1200", "1.200"),
            ("2|2.0", Some(Point), "2", "2.0"),
            ("0|-0", None, "0", "-0"),
            ("0.5|.5", Some(Point), "0.5", ".5"),
            ("1E3|10E2", None, "1E3", "10E2"),
        ] {
            let why = format!("{cell:?} and {other:?} would be the same number");
            assert_eq!(why_text(cells, decimal), Some(why));
        }
    }

    #[test]
    fn a_notation_that_other_cells_lack_stays_text() {
        for (cells, decimal, cell, other) in [
            ("4402|12E12|7315", None, "12E12", "4402"),
            ("7e5|1.5", Some(Point), "7e5", "1.5"),
            ("0|-1|+44|49", None, "+44", "49"),
            ("12|555 123|555124", None, "555 123", "555124"),
            ("1.100|2024", Some(Comma), "1.100", "2024"),
            ("3.5|7|1,2", None, "1,2", "3.5"),
        ] {
            let why = format!("{cell:?} has another notation than {other:?}");
            assert_eq!(why_text(cells, decimal), Some(why));
        }
    }

    #[test]
    fn a_text_is_found_after_many_codes() {
        let codes = "01067|".repeat(50);
        assert_eq!(why_text(&format!("{codes}1"), None).unwrap(), "\"01067\" looks like a code");
        assert_eq!(why_text(&format!("{codes}x"), None).unwrap(), "\"x\" is not a number");
    }
}
