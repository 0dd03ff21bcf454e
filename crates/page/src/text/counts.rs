//! Formats counts with their noun (`1 item`, `2,013 items`), durations (`1.73 ms`), and lists of
//! names (`A, B and C`).

use super::number;
use crate::text;
use ringscope_engine::base::{Duration, NodeId};

pub fn items(count: usize) -> String {
    match count {
        1 => text!("1 item").to_owned(),
        _ => text!("{items} items", items = grouped(count)),
    }
}

pub fn nodes(count: usize) -> String {
    match count {
        1 => text!("{count} node", count),
        _ => text!("{count} nodes", count = grouped(count)),
    }
}

pub fn token_ranges(count: usize) -> String {
    match count {
        1 => text!("1 token range").to_owned(),
        _ => text!("{count} token ranges", count = grouped(count)),
    }
}

/// Formats a duration with at most three significant digits: `330 µs`, `1.73 ms`, `12 s`.
pub fn span(span: Duration) -> String {
    let text = span.readable();
    let (figure, unit) = text.split_once(' ').unwrap_or((&text, ""));
    format!("{}\u{a0}{unit}", number(figure))
}

/// Joins names as in a sentence: `A`, `A and B`, `A, B and C`.
pub fn list(names: &[String]) -> String {
    match names {
        [] => String::new(),
        [one] => one.clone(),
        [others @ .., last] => text!("{others} and {last}", others = others.join(", "), last),
    }
}

/// Joins the names of nodes as in a sentence.
pub fn all(nodes: &[NodeId]) -> String {
    list(&nodes.iter().map(text::name).collect::<Vec<_>>())
}

/// Writes a count with thousands separators: 2,013.
pub fn grouped(count: usize) -> String {
    let digits = count.to_string();
    let mut text = String::with_capacity(digits.len() + digits.len() / 3);
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// Writes a count in at most four characters: 734, 2.0k, 31k, 1.2M.
pub fn short(count: usize) -> String {
    let (unit, letter) = match count {
        0..1_000 => return count.to_string(),
        1_000..999_500 => (1_000, 'k'),
        _ => (1_000_000, 'M'),
    };
    match (count * 10 + unit / 2) / unit {
        tenths @ 0..100 => format!("{}.{}{letter}", tenths / 10, tenths % 10),
        _ => format!("{}{letter}", (count + unit / 2) / unit),
    }
}

/// Lists nodes as `A, B, C`. Long lists are shortened.
pub fn names(nodes: &[NodeId]) -> String {
    const MAX_SHOWN: usize = 12;
    let shown: Vec<String> = nodes.iter().take(MAX_SHOWN).map(text::name).collect();
    match nodes.len() {
        0..=MAX_SHOWN => shown.join(", "),
        more => text!("{names} and {more} more", names = shown.join(", "), more = more - MAX_SHOWN),
    }
}

/// Formats virtual time with microseconds, which are the digits that change at normal speed.
pub fn time_text(now_us: f64) -> String {
    let us = now_us as u64;
    match us {
        0..1_000_000 => format!("{}.{:03} ms", us / 1_000, us % 1_000),
        _ => format!("{}.{:06} s", us / 1_000_000, us % 1_000_000),
    }
}

/// Formats virtual time for a glance: with three decimals, also in seconds.
pub fn clock_text(now_us: f64) -> String {
    match now_us as u64 / 1_000 {
        0..1_000 => time_text(now_us),
        ms => format!("{}.{:03} s", ms / 1_000, ms % 1_000),
    }
}

/// The first digits of a hash, and its share of the way around the ring: `24f33d47…` and `14%`.
pub(crate) fn hash(position: ringscope_engine::ring::Token) -> [String; 2] {
    let percent = (position.turn() * 100.0) as u32;
    [format!("{:08x}…", (position.0 >> 96) as u32), text!("{percent}%", percent)]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_is_singular() {
        assert_eq!([0, 1, 2_013].map(items), ["0 items", "1 item", "2,013 items"]);
        assert_eq!([1, 5].map(nodes), ["1 node", "5 nodes"]);
        assert_eq!([1, 5].map(token_ranges), ["1 token range", "5 token ranges"]);
    }

    #[test]
    fn a_figure_is_not_separated_from_its_unit() {
        assert_eq!(span(Duration(330)), "330\u{a0}µs");
        assert_eq!(span(Duration(1_734)), "1.73\u{a0}ms");
    }

    #[test]
    fn names_are_listed_as_in_a_sentence() {
        let names = ["A", "B", "C"].map(str::to_owned);
        assert_eq!(
            [0, 1, 2, 3].map(|count| list(&names[..count])),
            ["", "A", "A and B", "A, B and C"]
        );
    }

    #[test]
    fn counts_are_written_for_people() {
        for (count, long, brief) in [
            (0, "0", "0"),
            (734, "734", "734"),
            (2_013, "2,013", "2.0k"),
            (31_400, "31,400", "31k"),
        ] {
            assert_eq!((grouped(count).as_str(), short(count).as_str()), (long, brief));
        }
        assert_eq!(grouped(1_234_567), "1,234,567");
        assert_eq!(short(1_234_567), "1.2M");
    }

    #[test]
    fn time_keeps_its_microseconds() {
        assert_eq!(time_text(1_234.9), "1.234 ms");
        assert_eq!(time_text(2_000_001.0), "2.000001 s");
        assert_eq!([1_234.9, 2_030_999.0].map(clock_text), ["1.234 ms", "2.030 s"]);
    }
}
