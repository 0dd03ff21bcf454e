//! The positions and the keys of a numbered ring, as people write them.

use super::DEGREES;
use crate::text;
use ringscope_engine::base::{Error, Result, joined, quoted};
use ringscope_engine::ring::Positions;

/// The table that holds the keys.
pub const TABLE: &str = "Keys";
/// More keys would have no room in one picture.
pub const MOST_KEYS: usize = 40;

/// Parses `100`, `360°`, or the first and the last position: `0-99`.
pub fn positions_in(text: &str) -> Result<Positions> {
    let text = text.replace(DEGREES, "");
    let last = text.strip_prefix('0').map(|it| it.trim_start_matches(|it: char| !it.is_numeric()));
    match last.filter(|it| it.len() + 1 < text.len()).and_then(|it| it.parse::<u32>().ok()) {
        Some(last) => last.saturating_add(1).try_into(),
        None => text.parse(),
    }
}

/// A key, with its position if it has been given one.
pub type Key = (String, Option<u32>);

/// Parses keys such as `5 30 50`, `apple:17 pear:80` or `New York: 3, Rome`.
pub fn keys_in(text: &str, positions: Positions) -> Result<Vec<Key>> {
    if let Some(number) = text.split_whitespace().find(|it| has_thousands(it)) {
        return Err(Error::invalid(text!(
            "A comma separates two keys: write {number} without separators of thousands",
            number = number.trim_end_matches([',', ';'])
        )));
    }
    let text = with_colons(text).unwrap_or(text.replace(DEGREES, ""));
    let text = joined(text.split([':', '=']).map(str::trim), ":");
    let has_commas = text.contains([',', ';']);
    let mut keys: Vec<Key> = Vec::new();
    for piece in text.split([',', ';', '\n']).map(str::trim).filter(|it| !it.is_empty()) {
        let is_complete = |word: &str| word.contains(':') || whole(word).is_some();
        let is_one_name = has_commas && !piece.split_whitespace().all(is_complete);
        let words = if is_one_name { vec![piece] } else { piece.split_whitespace().collect() };
        for word in words {
            let (name, position) =
                word.split_once(':').map_or((word, None), |it| (it.0, Some(it.1)));
            let position = position.map(|it| it.parse().ok().filter(|_| !name.is_empty()));
            let unreadable = || {
                Error::invalid(text!("{word} is not a key with a position, such as apple:17", word))
            };
            let position = position.map(|it| it.ok_or_else(unreadable)).transpose()?;
            position.iter().try_for_each(|it| positions.token(*it).map(drop))?;
            if keys.iter().any(|it| it.0 == name) {
                return Err(Error::invalid(text!("The key {name} is given twice", name)));
            } else if keys.len() == MOST_KEYS {
                let most = MOST_KEYS;
                return Err(Error::invalid(text!("A picture has room for {most} keys", most)));
            }
            keys.push((name.to_owned(), position));
        }
    }
    Ok(keys)
}

/// Parses the keys of an exercise, of which each needs a position. So in `K1 30 K2 45`, a number is the
/// position of the name before it. `Key 5` is the key 5.
pub fn placed_keys_in(text: &str, positions: Positions) -> Result<Vec<Key>> {
    keys_in(&placed(text), positions)
}

/// Returns the positions that the keys of an exercise are given, before the size of the ring is known.
pub fn given_positions(text: &str) -> Vec<u32> {
    let position = |rest: &str| {
        rest.trim_start().split(|sign: char| !sign.is_ascii_digit()).next()?.parse().ok()
    };
    placed(text).split([':', '=']).skip(1).filter_map(position).collect()
}

/// Puts a colon between each name and the number after it.
fn placed(text: &str) -> String {
    let is_word_for_key = |word: &str| ["key", "schlüssel"].contains(&&*word.to_lowercase());
    let is_unclear = text.split_whitespace().any(has_thousands);
    if is_unclear || text.contains([':', '=']) || !text.contains(char::is_alphabetic) {
        return text.to_owned();
    }
    let (mut keys, mut name) = (Vec::new(), Vec::new());
    for word in
        text.split([' ', ',', ';', DEGREES]).filter(|word| !["", "at", "bei"].contains(word))
    {
        match (whole(word), &name[..]) {
            (None, _) => name.push(word),
            (Some(_), []) => keys.push(word.to_owned()),
            (Some(_), [first]) if is_word_for_key(first) => {
                name.clear();
                keys.push(word.to_owned());
            }
            (Some(_), _) => keys.push(format!("{}:{word}", joined(name.drain(..), " "))),
        }
    }
    // The comma at the end keeps a name of several words together.
    if name.is_empty() { keys.join(", ") + "," } else { text.to_owned() }
}

/// Whether a word has digits such as `1,000` or `12,050`, whose zeros show that they are one number.
fn has_thousands(word: &str) -> bool {
    let digits = |text: &str| text.bytes().all(|it| it.is_ascii_digit());
    let groups: Vec<&str> = word.split([',', ';', ':', '=']).collect();
    groups.windows(2).any(|it| {
        let [high, low] = [it[0], it[1]];
        let is_high = (1..=3).contains(&high.len()) && !high.starts_with('0') && digits(high);
        is_high && low.len() == 3 && low.starts_with('0') && digits(low) && word.contains(',')
    })
}

/// Reads `apple 17, pear 80` or `K1 30, K2 45` as names with positions. In `Flight 47, Flight 48`, the numbers tell the keys
/// apart, and so belong to their names.
fn with_colons(text: &str) -> Option<String> {
    let pair = |piece| {
        let (name, position) = str::trim(piece).trim_end_matches(DEGREES).rsplit_once(' ')?;
        let is_one_word = name.starts_with(char::is_alphabetic) && !name.contains(' ');
        let is_name =
            (is_one_word || name.ends_with(char::is_alphabetic)) && !name.contains([':', '=']);
        (is_name && whole(position).is_some()).then_some((name, position))
    };
    let pairs: Vec<(&str, &str)> =
        text.split([',', ';']).take(MOST_KEYS + 1).map(pair).collect::<Option<_>>()?;
    let is_repeated = |at: usize| pairs[..at].iter().any(|it| it.0 == pairs[at].0);
    let written = pairs.iter().map(|(name, position)| format!("{name}:{position}"));
    (pairs.len() > 1 && !(0..pairs.len()).any(is_repeated)).then(|| joined(written, ", "))
}

fn whole(text: &str) -> Option<i64> {
    text.parse().ok()
}

pub fn are_numbers(keys: &[Key]) -> bool {
    keys.iter().all(|(name, position)| position.is_none() && whole(name).is_some())
}

/// Returns the position of a key, unless it is hashed. Numbers stand at their remainders, also among names.
pub fn position_of((name, position): &Key, positions: Positions) -> Option<u32> {
    position.or_else(|| Some(whole(name)?.rem_euclid(positions.count().into()) as u32))
}

/// Returns the command that creates the table, and one put for each key.
pub fn commands(keys: &[Key], positions: Positions) -> Vec<String> {
    let placed =
        keys.iter().filter_map(|it| Some(format!("{}:{}", it.0, position_of(it, positions)?)));
    let table = match joined(placed, " ") {
        _ if are_numbers(keys) => format!("table {TABLE} 'key:N' hash=mod"),
        placed if placed.is_empty() => format!("table {TABLE} key"),
        placed => format!("table {TABLE} key at={}", quoted(&placed)),
    };
    let puts = keys.iter().map(|(key, _)| format!("put {TABLE} {}", quoted(key)));
    [table].into_iter().chain(puts).collect()
}
