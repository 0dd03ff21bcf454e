//! Reads what a level's text states, before the level is parsed.

use ringscope_lab::challenge::field;
use ringscope_scenario::lesson::{Numbered, pieces};

/// What the rules of a level say about its search.
pub(crate) struct Stated {
    pub is_wide: Option<bool>,
    has_values: bool,
}

impl Stated {
    pub fn of(text: &str) -> Self {
        let rules = lines_of(text, &["rules"]);
        let values_of = |wanted: &'static str| {
            let fields = rules.iter().map(|(_, line)| field(line.trim()));
            fields.filter(move |it| it.0.trim() == wanted).map(|it| it.1)
        };
        let is_wide = values_of("search").map(|it| it.eq_ignore_ascii_case("wide")).max();
        Self { is_wide, has_values: values_of("values").next().is_some() }
    }

    /// Returns the text with a block of the rules that it leaves to these defaults.
    pub fn completed(text: &str, is_wide: bool, values: &[&str]) -> String {
        let (stated, mut rules) = (Self::of(text), String::new());
        if stated.is_wide.is_none() {
            rules += if is_wide { "search: wide\n" } else { "search: plain\n" };
        }
        if stated.is_wide.unwrap_or(is_wide) && !stated.has_values {
            rules += &format!("values: {}\n", values.join(", "));
        }
        if rules.is_empty() { text.to_owned() } else { format!("{text}\n```rules\n{rules}```\n") }
    }
}

/// Returns the lines of all blocks of these kinds.
pub(crate) fn lines_of<'a>(text: &'a str, kinds: &[&str]) -> Vec<Numbered<'a>> {
    let blocks = pieces(text).unwrap_or_default().into_iter();
    let wanted =
        blocks.filter(|((_, head), _)| kinds.iter().any(|it| it.eq_ignore_ascii_case(head)));
    wanted.flat_map(|(_, body)| body.unwrap_or_default()).collect()
}
