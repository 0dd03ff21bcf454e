//! Values that differ from student to student: a block `vary` lists them, and `{{name}}` stands for one.
//!
//! The choice depends on the student and on the names alone. It must never change, or a submission
//! would be graded against another task.

use std::collections::BTreeMap;

use super::pieces::{Mistake, pieces};
use ringscope_engine::base::Digest;

/// The longest value in bytes. It bounds how much a text can grow.
const LONGEST: usize = 100;
/// The most combinations of values that [`Variation::all`] lists completely.
const MOST_COMBINATIONS: u64 = 1_000;
/// The most values of one line that it lists.
const MOST_VALUES: u32 = 5_000;

/// Returns a lesson or challenge with the values of a student, or else with the first ones. Its lines keep
/// their numbers.
///
/// # Errors
/// As [`Variation::read`].
pub fn varied(text: &str, student: Option<&str>) -> Result<String, Vec<Mistake>> {
    let variation = Variation::read(text)?;
    let draw = |line: &Choices| {
        let seed = format!("{}:{}", line.names.join(" "), student?);
        let Digest([a, b, c, d, ..]) = Digest::of(seed.as_bytes());
        Some(u32::from_be_bytes([a, b, c, d]))
    };
    let values = variation.lines.iter().flat_map(|line| line.values(draw(line).unwrap_or(0)));
    Ok(variation.text_with(&values.collect::<Vec<_>>()))
}

/// A text, and the values that its names can have.
pub struct Variation<'a> {
    /// Its blocks `vary` are empty lines.
    text: String,
    lines: Vec<Choices<'a>>,
}

/// Names with their values.
pub type Values<'a> = Vec<(&'a str, String)>;

impl<'a> Variation<'a> {
    /// # Errors
    /// If a block is not closed, or a line of a block `vary` is wrong.
    pub fn read(text: &'a str) -> Result<Self, Vec<Mistake>> {
        let (mut kept, mut lines) = (text.lines().collect::<Vec<_>>(), Vec::new());
        for ((first, kind), body) in pieces(text)? {
            let Some(body) = body.filter(|_| kind.eq_ignore_ascii_case("vary")) else { continue };
            kept.iter_mut().skip(first - 1).take(body.len() + 2).for_each(|line| *line = "");
            for (line, text) in body.into_iter().filter(|(_, text)| !text.trim().is_empty()) {
                let what = "write names and their short values, as in city: rome, oslo or seed: 1..99 or n w: 3 2, 5 3";
                lines.push(
                    Choices::read(text).ok_or_else(|| vec![Mistake { line, what: what.into() }])?,
                );
            }
        }
        Ok(Self { text: kept.join("\n"), lines })
    }

    /// Returns all combinations of values, beginning with the first values. Of over 1,000 combinations, it
    /// returns enough to have each value once, or 5,000 values from all over a longer range.
    pub fn all(&self) -> impl Iterator<Item = Values<'a>> {
        let counts = || self.lines.iter().map(Choices::count);
        let combinations = counts().fold(1_u64, |all, it| all.saturating_mul(it.into()));
        let is_complete = combinations <= MOST_COMBINATIONS;
        let listed = match is_complete {
            true => combinations,
            false => u64::from(counts().max().unwrap_or(1).min(MOST_VALUES)).max(MOST_COMBINATIONS),
        };
        (0..listed).map(move |number| {
            let (mut rest, mut values) = (number, Vec::new());
            for (line, shift) in self.lines.iter().zip(0..) {
                let count = u64::from(line.count());
                let place = match is_complete {
                    true => rest,
                    false if count > listed => number * (count - 1) / (listed - 1),
                    // Each round through a line's values pairs them with others.
                    false => number + number / count * shift,
                };
                values.extend(line.values((place % count) as u32));
                rest /= count;
            }
            values
        })
    }

    pub fn text_with(&self, values: &Values) -> String {
        let mut by_name = BTreeMap::new();
        values.iter().for_each(|(name, value)| _ = by_name.insert(*name, value));
        let mut parts = self.text.split("{{");
        let mut filled = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            // In a formula, a brace can stand directly before a name's own.
            let (brace, inner) = part.split_at(usize::from(part.starts_with('{')));
            match inner.split_once("}}").and_then(|(name, rest)| Some((by_name.get(name)?, rest))) {
                Some((value, rest)) => filled.extend([brace, value, rest]),
                None => filled.extend(["{{", part]),
            }
        }
        filled
    }
}

/// A line of a block `vary`.
struct Choices<'a> {
    names: Vec<&'a str>,
    among: Among<'a>,
}

enum Among<'a> {
    Range {
        from: u32,
        count: u32,
    },
    /// Each row has a value for each name.
    Rows(Vec<Vec<&'a str>>),
}

impl<'a> Choices<'a> {
    fn read(line: &'a str) -> Option<Self> {
        let (names, values) = line.split_once(':')?;
        let names: Vec<&str> = names.split_whitespace().collect();
        if let (Some((from, to)), [_]) = (values.split_once(".."), &names[..]) {
            let [from, to] = [from, to].map(|it| it.trim().parse::<u32>().ok());
            let count = to?.checked_sub(from?)?.checked_add(1)?;
            return Some(Self { names, among: Among::Range { from: from?, count } });
        }
        let row = |row: &'a str| match names.len() {
            1 => vec![row.trim()],
            _ => row.split_whitespace().collect(),
        };
        let rows: Vec<Vec<&str>> = values.split(',').map(row).collect();
        let fits = |row: &Vec<&str>| {
            row.len() == names.len() && row.iter().all(|it| (1..=LONGEST).contains(&it.len()))
        };
        rows.iter().all(fits).then_some(Self { names, among: Among::Rows(rows) })
    }

    fn count(&self) -> u32 {
        match &self.among {
            Among::Range { count, .. } => *count,
            Among::Rows(rows) => rows.len() as u32,
        }
    }

    fn values(&self, draw: u32) -> Values<'a> {
        let (place, names) = (draw % self.count(), self.names.iter().copied());
        match &self.among {
            Among::Range { from, .. } => names.zip([(from + place).to_string()]).collect(),
            Among::Rows(rows) => {
                names.zip(rows[place as usize].iter().map(|it| (*it).to_owned())).collect()
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "```vary\ncity: new york, oslo\nseed: 10..99\nn w: 3 2, 5 3\n```\n{{city}} {{seed}} \\frac{{{n}}}{{{w}}} {{x}}";

    #[test]
    fn without_a_student_the_first_values_hold() {
        assert_eq!(varied(TEXT, None).unwrap(), "\n\n\n\n\nnew york 10 \\frac{3}{2} {{x}}");
    }

    #[test]
    fn a_student_always_gets_the_same_values() {
        assert_eq!(varied(TEXT, Some("ada")).unwrap().trim(), "new york 10 \\frac{3}{2} {{x}}");
    }

    #[test]
    fn all_combinations_are_listed_or_else_each_value() {
        let distinct = |text: &str, part: std::ops::Range<usize>| {
            let variation = Variation::read(text).unwrap();
            let all = variation.all().map(|values| values[part.clone()].to_vec());
            all.collect::<std::collections::BTreeSet<_>>().len()
        };
        assert_eq!(distinct(TEXT, 0..4), 2 * 90 * 2);
        let wide = TEXT.replace("10..99", "1..3000");
        assert_eq!([distinct(&wide, 1..2), distinct(&wide, 0..4)], [3_000; 2]);
        let endless = TEXT.replace("10..99", "0..4000000000");
        let last = Variation::read(&endless).unwrap().all().enumerate().last().unwrap();
        assert_eq!((last.0, &*last.1[1].1), (4_999, "4000000000"));
    }

    #[test]
    fn a_wrong_line_is_named() {
        for wrong in ["seed 10", "seed: 9..1", "seed:", "a b: 1 2, 3"] {
            assert_eq!(varied(&TEXT.replace("seed: 10..99", wrong), None).unwrap_err()[0].line, 3);
        }
    }
}
