//! Proposes a name and keys for a table, from its files and all their items.
//!
//! A partition key should have a typical name, and a different value in every item. If there is no
//! such attribute, the proposal also has a sort key: the one that leaves the fewest items with the
//! same key. Items with the same key replace each other, and [`KeySearch::replaced`] counts them.
//!
//! One bad row, which lacks the key or has it with another type, does not change the proposal if the
//! key has a typical name, or if any other key would lose more items.
//!
//! Only hashes of values are kept, and only for attributes that could be keys.

use std::cmp::Reverse;

use ringscope_engine::data::{
    AttributeValue, Item, KeyAttribute, KeyKind, MAX_PARTITION_KEY_BYTES, MAX_SORT_KEY_BYTES,
    Number,
};

use crate::csv::{decimal_of, is_ambiguous};

/// Proposed keys for a table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Proposal {
    /// Attributes that nearly every item has, with the same type.
    pub candidates: Vec<KeyAttribute>,
    /// Index in `candidates` of the most likely partition key.
    pub partition: usize,
    /// Index of the most likely sort key, if the partition key alone does not distinguish the
    /// items.
    pub sort: Option<usize>,
}

impl Proposal {
    /// Returns the key that the user names, maybe with its type: `id`, `id:N`. Without a type, it has
    /// the one that it has in JSON; in CSV, it is a string.
    pub fn named(&self, text: &str) -> KeyAttribute {
        let key = attribute(text);
        let is_typed = *key.name != *text;
        let same = self.candidates.iter().find(|it| it.name == key.name);
        let alike = same
            .or_else(|| self.candidates.iter().find(|it| it.name.eq_ignore_ascii_case(&key.name)));
        match alike {
            Some(alike) if !is_typed => alike.clone(),
            Some(alike) => KeyAttribute { name: alike.name.clone(), ..key },
            None => key,
        }
    }
}

/// Parses `name`, `name:N` or `name:B`.
fn attribute(text: &str) -> KeyAttribute {
    match text.rsplit_once(':') {
        Some((name, "N")) => KeyAttribute::new(name, KeyKind::N),
        Some((name, "B")) => KeyAttribute::new(name, KeyKind::B),
        Some((name, "S")) => KeyAttribute::new(name, KeyKind::S),
        _ => KeyAttribute::new(text, KeyKind::S),
    }
}

/// Derives a table's name from a file's path.
pub fn table_name(file: &str) -> String {
    let file = file.rsplit(['/', '\\']).next().unwrap_or(file);
    let stem = file.split('.').next().unwrap_or_default();
    let allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-');
    let name: String = stem.chars().map(|c| if allowed(c) { c } else { '-' }).take(255).collect();
    if name.is_empty() { "Imported".to_owned() } else { name }
}

/// Usual names of partition keys and of sort keys, the most likely first, and usual endings.
const PARTITION_NAMES: [&str; 5] = ["pk", "id", "key", "partitionkey", "partition_key"];
const SORT_NAMES: [&str; 14] = [
    "sk",
    "sort",
    "range",
    "sortkey",
    "sort_key",
    "timestamp",
    "datetime",
    "date",
    "time",
    "created_at",
    "createdat",
    "year",
    "version",
    "position",
];
/// The first of them name nothing but a sort key.
const CERTAIN_SORT_NAMES: usize = 5;
const ENDINGS: [&str; 9] = ["id", "key", "code", "iata", "uuid", "sku", "isbn", "email", "number"];

/// Number of attributes whose values are compared in all items. The most likely keys are chosen
/// after this many comparisons.
const CANDIDATES: usize = 8;
const CHOSEN_AFTER: usize = 100_000;
/// Number of items in which new attributes count. The first ones may be incomplete.
const FIRST_ITEMS: usize = 20;
/// Items after these are counted, but not compared. Their hashes would take more than 64 MB.
const MAX_COMPARED_ITEMS: usize = 1 << 20;

/// Proposes keys for these items. With `is_text`, all values are strings, as in CSV; then those
/// that are numbers throughout make a less likely key.
pub fn propose(items: &[&Item], is_text: bool) -> Proposal {
    let mut search = KeySearch::new(is_text);
    items.iter().for_each(|item| search.add(item));
    search.proposal()
}

/// Looks for keys in items that arrive one after the other.
#[derive(Clone, Debug, Default)]
pub struct KeySearch {
    is_text: bool,
    items: usize,
    /// Sorted by name and type.
    attributes: Vec<Attribute>,
    /// The names of the key attributes, if the files have keys by themselves.
    known: Vec<Box<str>>,
}

/// An attribute that could be a key.
#[derive(Clone, Debug)]
struct Attribute {
    key: KeyAttribute,
    /// Whether its values are compared. Then this has the hash of its value in each item, and 0 for
    /// items without a possible value.
    is_compared: bool,
    hashes: Vec<u64>,
    /// Number of these items, and the last of them.
    missing: usize,
    last_missing: usize,
    longest: usize,
    /// Whether all values are numbers, or texts of numbers; and whether one has a fraction.
    is_number: bool,
    is_fraction: bool,
    /// Whether all values are numbers as a spreadsheet may write them, such as `1.512.491`.
    is_figure: bool,
}

impl KeySearch {
    pub fn new(is_text: bool) -> Self {
        Self { is_text, ..Self::default() }
    }

    /// Restricts the search to these attributes: the files name them as the key.
    pub fn know(&mut self, names: &[Box<str>]) {
        if self.known.is_empty() {
            self.known = names.to_vec();
        }
    }

    pub fn add(&mut self, item: &Item) {
        let at = self.items;
        for (name, value) in item.iter().filter(|_| at < FIRST_ITEMS) {
            let Some(kind) = kind(value) else { continue };
            let place = self.attributes.binary_search_by(|it| {
                (&*it.key.name, it.key.kind.descriptor()).cmp(&(name, kind.descriptor()))
            });
            if let Err(place) = place {
                self.attributes.insert(place, Attribute::new(KeyAttribute::new(name, kind), at));
            }
        }
        self.items += 1;
        if at >= MAX_COMPARED_ITEMS {
            return;
        }
        self.attributes.iter_mut().for_each(|attribute| attribute.add(item, at));
        let compared = self.compared().count();
        if compared > CANDIDATES && self.items * compared >= CHOSEN_AFTER {
            self.narrow();
        }
    }

    /// The indexes of the attributes whose values are compared.
    fn compared(&self) -> impl Iterator<Item = usize> {
        (0..self.attributes.len()).filter(|at| self.attributes[*at].is_compared)
    }

    /// From now on, compares only the most likely partition keys and sort keys.
    fn narrow(&mut self) {
        let rank = |at: usize| {
            let is_sort = names(&self.attributes[at].key, &SORT_NAMES).is_some();
            (self.likeliness(at), is_sort, Reverse(at))
        };
        let mut ranks: Vec<_> = self.compared().map(rank).collect();
        ranks.sort_by(|a, b| b.cmp(a));
        // Half of them are the best partition keys. Typical sort keys come first among the others.
        ranks[CANDIDATES / 2..].sort_by_key(|it| Reverse((it.1, it.0, it.2)));
        for (_, _, Reverse(at)) in ranks.drain(CANDIDATES..) {
            (self.attributes[at].is_compared, self.attributes[at].hashes) = (false, Vec::new());
        }
    }

    /// Returns the attributes that at most this many items lack: those that the files name as the key,
    /// if there are any.
    fn candidates(&self, missing: usize) -> Vec<usize> {
        let all = (0..self.attributes.len()).filter(|at| self.attributes[*at].missing <= missing);
        let is_known = |at: &usize| self.known.contains(&self.attributes[*at].key.name);
        let known: Vec<usize> = all.clone().filter(is_known).collect();
        if known.is_empty() { all.collect() } else { known }
    }

    pub fn proposal(&self) -> Proposal {
        let compared = self.items.min(MAX_COMPARED_ITEMS);
        let mut places = self.candidates((compared / 20).max(usize::from(compared > 2)));
        if places.is_empty() {
            places = self.candidates(compared / 2);
        }
        // These are proposed even if another key fits more items. The last item may be incomplete.
        let is_preferred = |at: &usize| {
            let attribute @ Attribute { missing, last_missing, key, .. } = &self.attributes[*at];
            let is_last = *missing == 1 && last_missing + 1 == compared && compared > 3;
            let is_named = names(key, &PARTITION_NAMES).is_some() || attribute.is_sort_key();
            let has_ending = ENDINGS.iter().any(|it| key.name.to_ascii_lowercase().ends_with(it));
            *missing == 0 || has_ending && *missing <= compared / 20 || is_last || is_named
        };
        let preferred: Vec<usize> = places.iter().copied().filter(is_preferred).collect();
        let mut keys = self.best_keys(&preferred);
        if preferred.len() < places.len() {
            let other = self.best_keys(&places);
            if self.kept(&other) > self.kept(&keys) {
                keys = other;
            }
        }
        let mut indexes = keys.iter().filter_map(|key| places.iter().position(|at| at == key));
        let (partition, sort) = (indexes.next().unwrap_or(0), indexes.next());
        let candidates = places.iter().map(|at| self.attributes[*at].key.clone()).collect();
        Proposal { candidates, partition, sort }
    }

    /// Returns the number of items in a table with these keys.
    fn kept(&self, keys: &[usize]) -> usize {
        distinct(&keys.iter().map(|at| &self.attributes[*at]).collect::<Vec<_>>())
    }

    /// Chooses a partition key among these attributes, and a sort key if one is needed.
    fn best_keys(&self, places: &[usize]) -> Vec<usize> {
        let best = places.iter().copied().max_by_key(|at| (self.likeliness(*at), Reverse(*at)));
        let Some(partition) = best else { return Vec::new() };
        let first = &self.attributes[partition];
        let alone = distinct(&[first]);
        if alone + first.missing >= self.items.min(MAX_COMPARED_ITEMS) {
            return vec![partition];
        }
        let others = places.iter().copied().filter(|at| *at != partition).filter_map(|at| {
            let attribute = &self.attributes[at];
            let lacks_one = attribute.is_sort_key() && attribute.missing == 1;
            let told_apart = distinct(&[first, attribute]) + usize::from(lacks_one);
            let is_named = names(&attribute.key, &SORT_NAMES).map(Reverse);
            let is_possible = attribute.longest <= MAX_SORT_KEY_BYTES && told_apart > alone;
            is_possible.then_some((told_apart, is_named, Reverse(at)))
        });
        [partition].into_iter().chain(others.max().map(|(_, _, Reverse(at))| at)).collect()
    }

    /// Returns how likely an attribute is a partition key.
    fn likeliness(&self, at: usize) -> (bool, usize, usize) {
        let attribute = &self.attributes[at];
        let key = &attribute.key;
        let name = key.name.to_ascii_lowercase();
        let named = names(key, &PARTITION_NAMES).map(|at| 20 - at);
        let ending = ENDINGS.iter().any(|ending| name.ends_with(ending)).then_some(10);
        let is_text = key.kind == KeyKind::S && !(self.is_text && attribute.is_figure);
        let is_sort = names(key, &SORT_NAMES).is_some();
        let points = named.or(ending).unwrap_or(0) + usize::from(is_text);
        let distinct = distinct(&[attribute]);
        let is_unique = distinct + attribute.missing == self.items.min(MAX_COMPARED_ITEMS);
        // A typical name counts more than values that may be distinct only by chance.
        let is_likely = named.is_some() || is_unique && !attribute.is_fraction;
        let is_possible = attribute.longest <= MAX_PARTITION_KEY_BYTES;
        (is_likely && !is_sort && is_possible, points, distinct)
    }

    /// Returns how many items another one with the same key replaces. Attributes that could not be
    /// a key are not compared: then there is no answer.
    pub fn replaced(&self, partition: &str, sort: Option<&str>) -> Option<usize> {
        let attributes = || self.attributes.iter().filter(|attribute| attribute.is_compared);
        let named = |name: &str| {
            attributes().filter(|it| *it.key.name == *name).min_by_key(|it| it.missing)
        };
        let keys: Vec<&Attribute> = [partition].into_iter().chain(sort).filter_map(named).collect();
        let is_whole = keys.len() == 1 + usize::from(sort.is_some());
        let has_key = |at: usize| keys.iter().all(|key| key.hashes[at] != 0);
        let items = || (0..self.items.min(MAX_COMPARED_ITEMS)).filter(|at| has_key(*at)).count();
        is_whole.then(|| items() - distinct(&keys))
    }

    /// Returns the attributes of CSV that are texts of numbers, and so could also be keys of type
    /// number.
    pub fn numbers(&self) -> impl Iterator<Item = &str> {
        let numbers = self.attributes.iter().filter(|it| it.is_number && it.key.kind == KeyKind::S);
        numbers.map(|attribute| &*attribute.key.name)
    }
}

impl Attribute {
    /// An attribute that the first `missing` items lack.
    fn new(key: KeyAttribute, missing: usize) -> Self {
        Self {
            key,
            is_compared: true,
            hashes: vec![0; missing],
            missing,
            last_missing: missing.saturating_sub(1),
            longest: 0,
            is_number: true,
            is_fraction: false,
            is_figure: true,
        }
    }

    fn is_sort_key(&self) -> bool {
        names(&self.key, &SORT_NAMES[..CERTAIN_SORT_NAMES]).is_some()
    }

    fn add(&mut self, item: &Item, at: usize) {
        let value = item.get(&self.key.name).filter(|value| kind(value) == Some(self.key.kind));
        let Some(value) = value else {
            (self.missing, self.last_missing) = (self.missing + 1, at);
            return self.hashes.extend(self.is_compared.then_some(0));
        };
        let hash = match value {
            AttributeValue::S(text) => {
                if self.is_number {
                    self.is_number = text.trim().parse::<Number>().is_ok();
                    self.is_fraction |= text.contains(['.', ',']) && self.is_number;
                }
                self.is_figure = self.is_figure
                    && (self.is_number || decimal_of(text).is_some() || is_ambiguous(text));
                self.longest = self.longest.max(text.len());
                hash(text.as_bytes())
            }
            AttributeValue::N(number) => {
                let text = number.to_string();
                self.is_fraction |= text.contains('.');
                hash(text.as_bytes())
            }
            AttributeValue::B(bytes) => {
                (self.is_number, self.longest) = (false, self.longest.max(bytes.len()));
                hash(bytes)
            }
            _ => 0,
        };
        self.hashes.extend(self.is_compared.then_some(hash));
    }
}

/// Returns the number of different values that these attributes have together, in items that have
/// all of them.
fn distinct(attributes: &[&Attribute]) -> usize {
    let items = attributes.iter().map(|it| it.hashes.len()).min().unwrap_or(0);
    let mut values: Vec<u64> = Vec::with_capacity(items);
    for at in 0..items {
        let each = attributes.iter().map(|attribute| attribute.hashes[at]);
        let together = each.reduce(|a, b| match (a, b) {
            (0, _) | (_, 0) => 0,
            (a, b) => a.rotate_left(23).wrapping_mul(PRIME) ^ b,
        });
        values.extend(together.filter(|value| *value != 0));
    }
    // There may be a million, too many for a heap sort.
    values.sort();
    values.dedup();
    values.len()
}

const PRIME: u64 = 0x0000_0100_0000_01B3;

/// The FNV-1a hash of these bytes; never 0, which stands for no value.
fn hash(bytes: &[u8]) -> u64 {
    let hash = bytes.iter().fold(0xCBF2_9CE4_8422_2325, |hash: u64, byte| {
        (hash ^ u64::from(*byte)).wrapping_mul(PRIME)
    });
    hash.max(1)
}

/// Returns the type that a value has as a key, or `None` if it cannot be one.
fn kind(value: &AttributeValue) -> Option<KeyKind> {
    match value {
        AttributeValue::S(text) => (!text.is_empty()).then_some(KeyKind::S),
        AttributeValue::N(_) => Some(KeyKind::N),
        AttributeValue::B(bytes) => (!bytes.is_empty()).then_some(KeyKind::B),
        _ => None,
    }
}

/// Returns the index of a key's name in a list, ignoring case.
fn names(key: &KeyAttribute, known: &[&str]) -> Option<usize> {
    known.iter().position(|name| name.eq_ignore_ascii_case(&key.name))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn proposed(lines: &[&str]) -> (String, Option<String>) {
        let items: Vec<Item> = lines.iter().map(|line| Item::parse(line).expect(line)).collect();
        let proposal = propose(&items.iter().collect::<Vec<_>>(), false);
        let name = |at: usize| proposal.candidates[at].to_string();
        (name(proposal.partition), proposal.sort.map(name))
    }

    #[test]
    fn tables_are_named_after_their_files() {
        assert_eq!(table_name("a/My airports (2).json.gz"), "My-airports--2-");
        assert_eq!(table_name(".csv"), "Imported");
    }

    #[test]
    fn keys_have_the_type_that_the_user_gives() {
        // A column of numbers in CSV may be a key of either type.
        let candidates = ["id", "id:N"].map(attribute).to_vec();
        let proposal = Proposal { candidates, ..Proposal::default() };
        for (given, key) in
            [("id", "id"), ("ID", "id"), ("id:N", "id:N"), ("id:S", "id"), ("x:B", "x:B")]
        {
            assert_eq!(proposal.named(given).to_string(), key, "{given}");
        }
    }

    #[test]
    fn distinct_values_and_typical_names_are_proposed_as_keys() {
        assert_eq!(
            proposed(&[
                r#"{"city":"Rome","iata":"FCO","n":1}"#,
                r#"{"city":"Rome","iata":"CIA","n":2}"#
            ]),
            ("iata".into(), None)
        );
        assert_eq!(
            proposed(&[r#"{"pk":"a","sk":"1"}"#, r#"{"pk":"a","sk":"2"}"#]),
            ("pk".into(), Some("sk".into()))
        );
        assert_eq!(
            proposed(&[
                r#"{"artist":"x","song":"1","year":1}"#,
                r#"{"artist":"x","song":"2","year":1}"#,
                r#"{"artist":"y","song":"2","year":2}"#,
            ]),
            ("artist".into(), Some("song".into()))
        );
        assert_eq!(proposed(&[r#"{"Id":7,"name":"x"}"#]), ("Id:N".into(), None));
    }

    #[test]
    fn a_column_of_figures_is_a_less_likely_key_than_one_of_names() {
        let rows = [("1.512.491", "München"), ("94.146", "Gießen")];
        let mut search = KeySearch::new(true);
        for (people, town) in rows {
            let item = format!(r#"{{"Einwohner":"{people}","Stadt":"{town}"}}"#);
            search.add(&Item::parse(&item).expect("an item"));
        }
        let proposal = search.proposal();
        assert_eq!(&*proposal.candidates[proposal.partition].name, "Stadt");
    }

    #[test]
    fn all_items_decide_on_a_sort_key() {
        // The first hundred titles are distinct, and then there are remakes.
        let film = |title: usize, year: usize| {
            format!(
                r#"{{"title":"film {title}","year":{year},"director":"d{}","stars":{}}}"#,
                title % 7,
                title % 5
            )
        };
        let films = (0..100).map(|at| film(at, 1990)).chain((0..100).map(|at| film(at, 2020)));
        let films: Vec<String> = films.collect();
        let lines: Vec<&str> = films.iter().map(String::as_str).collect();
        assert_eq!(proposed(&lines), ("title".into(), Some("year:N".into())));
        assert_eq!(proposed(&lines[..100]).0, "title");
        let mut search = KeySearch::new(false);
        lines.iter().for_each(|line| search.add(&Item::parse(line).expect(line)));
        assert_eq!(search.replaced("title", None), Some(100));
        assert_eq!(search.replaced("title", Some("year")), Some(0));
        assert_eq!(search.replaced("other", None), None);
    }

    #[test]
    fn an_incomplete_last_item_does_not_matter() {
        let mut lines =
            vec![r#"{"id":"a","n":"x"}"#, r#"{"id":"b","n":"x"}"#, r#"{"id":"c","n":"x"}"#];
        lines.push(r#"{"n":"3 rows"}"#);
        assert_eq!(proposed(&lines), ("id".into(), None));
    }

    #[test]
    fn one_bad_row_does_not_change_the_proposal() {
        let sorted = [
            r#"{"pk":"a","sk":1,"x":"p"}"#,
            r#"{"pk":"a","sk":2,"x":"q"}"#,
            r#"{"pk":"b","sk":1,"x":"r"}"#,
        ];
        let coded = [r#"{"code":7,"x":"p"}"#, r#"{"code":8,"x":"p"}"#, r#"{"code":9,"x":"q"}"#];
        for (good, bad) in [
            (sorted, r#"{"sk":3,"x":"s"}"#),
            (sorted, r#"{"pk":"a","x":"s"}"#),
            (sorted, r#"{"pk":7,"sk":"3","x":"s"}"#),
            (coded, r#"{"x":"p"}"#),
            (coded, "{}"),
        ] {
            for at in 0..=good.len() {
                let mut lines = good.to_vec();
                lines.insert(at, bad);
                assert_eq!(proposed(&lines), proposed(&good), "{lines:?}");
            }
        }
        // An optional attribute does not replace keys that fit all items.
        let songs = [
            r#"{"artist":"x","song":"1"}"#,
            r#"{"artist":"x","song":"2","isbn":"a"}"#,
            r#"{"artist":"y","song":"1","isbn":"b"}"#,
            r#"{"artist":"y","song":"2","isbn":"c"}"#,
        ];
        assert_eq!(proposed(&songs), ("artist".into(), Some("song".into())));
    }

    #[test]
    fn keys_that_a_file_names_are_the_only_candidates() {
        let mut search = KeySearch::new(false);
        search.know(&["name".into()]);
        search.add(&Item::parse(r#"{"id":"a","name":"x"}"#).expect("valid"));
        let proposal = search.proposal();
        assert_eq!(proposal.candidates, [KeyAttribute::new("name", KeyKind::S)]);
    }

    #[test]
    fn attributes_that_cannot_be_keys_are_not_candidates() {
        let item = Item::parse(r#"{"a":"","b":[1],"c":true,"d":"x"}"#).expect("valid");
        let other = Item::parse(r#"{"d":"y","e":"z"}"#).expect("valid");
        let names: Vec<String> =
            propose(&[&item, &other], false).candidates.iter().map(ToString::to_string).collect();
        assert_eq!(names, ["d"]);
        assert_eq!(propose(&[], false), Proposal::default());
        let none = Item::parse(r#"{"c":true}"#).expect("valid");
        assert_eq!(propose(&[&none], false), Proposal::default());
    }
}
