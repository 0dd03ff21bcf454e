//! The text of the item form: typed, or taken from a stored item.

use super::row::{merged, without_key};
use crate::later;
use ringscope_engine::base::Date;
use ringscope_engine::causality::Stamp;
use ringscope_engine::data::{AttributeValue, Item, TableSchema};
use ringscope_engine::expiry::unix_s;
use ringscope_engine::sim::World;
use ringscope_engine::storage::ItemKey;
use ringscope_scenario::item_key;

/// The TTL attribute that the form gives to a table without one.
pub const TTL_ATTRIBUTE: &str = "expires_at";

/// The choices for a TTL: seconds from the put, and the label.
pub const EXPIRIES: [(&str, &str); 7] = [
    ("", later!("Set TTL…")),
    ("5", later!("Expires in 5 s")),
    ("30", later!("Expires in 30 s")),
    ("300", later!("Expires in 5 min")),
    ("3600", later!("Expires in 1 h")),
    ("86400", later!("Expires in 1 day")),
    ("never", later!("Never expires")),
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Draft {
    table: String,
    key: String,
    item: String,
    /// One of [`EXPIRIES`].
    expiry: String,
    source: Source,
    has_unsent_key: bool,
    has_unsent_item: bool,
}

/// Where the text comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Source {
    Example,
    /// A stored item, with the version that is shown. The text follows its newest version.
    Stored(ItemKey, Option<Stamp>),
    User,
}

impl Default for Draft {
    fn default() -> Self {
        Self::new("Airports".to_owned(), "DEN".to_owned(), r#"{"city": "Denver", "runways": 6}"#)
    }
}

impl Draft {
    fn new(table: String, key: String, item: &str) -> Self {
        let (item, expiry, source) = (item.to_owned(), String::new(), Source::Example);
        Self { table, key, item, expiry, source, has_unsent_key: false, has_unsent_item: false }
    }

    pub fn key(&self) -> &str {
        &self.key
    }

    pub fn item(&self) -> &str {
        &self.item
    }

    pub fn expiry(&self) -> &str {
        &self.expiry
    }

    /// Returns the chosen table, or the first one if that does not exist.
    pub fn table_among<'a>(
        &self,
        tables: impl Iterator<Item = &'a TableSchema>,
    ) -> Option<&'a TableSchema> {
        tables.reduce(|first, other| if other.name.as_str() == self.table { other } else { first })
    }

    pub(super) fn schema<'a>(&self, world: &'a World) -> Option<&'a TableSchema> {
        self.table_among(world.tables())
    }

    pub(super) fn item_key(&self, world: &World) -> Option<ItemKey> {
        item_key(world, self.schema(world)?.name.as_str(), &self.key).ok()
    }

    pub(super) fn choose_table(&mut self, table: String) {
        (self.table, self.source) = (table, Source::User);
        self.expiry.clear();
    }

    pub fn type_key(&mut self, key: String) {
        (self.key, self.source, self.has_unsent_key) = (key, Source::User, true);
    }

    /// Takes the text of the item. A TTL that is typed by hand replaces the chosen one.
    pub fn type_item(&mut self, item: String, schema: &TableSchema) {
        if let Some(expiry) = schema.expiry.as_ref().filter(|_| !self.expiry.is_empty()) {
            let ttl = |text: &str| Item::parse(text).ok()?.remove(&expiry.attribute);
            let (old, new) = (ttl(&self.item), ttl(&item));
            if new.is_some() && new != old && (old.is_some() || self.expiry == "never") {
                self.expiry.clear();
            }
        }
        (self.item, self.source, self.has_unsent_item) = (item, Source::User, true);
    }

    /// Takes one of [`EXPIRIES`], and writes it into the item.
    pub fn choose_expiry(&mut self, expiry: String, schema: &TableSchema, date: Date) {
        (self.expiry, self.source, self.has_unsent_item) = (expiry, Source::User, true);
        self.renew_expiry(schema, date);
    }

    /// Sets the TTL attribute to the chosen span after `date`. Invalid JSON stays as it is: the put
    /// reports the error.
    pub fn renew_expiry(&mut self, schema: &TableSchema, date: Date) {
        let Some(expiry) = schema.expiry.as_ref().filter(|_| !self.expiry.is_empty()) else {
            return;
        };
        let Ok(mut item) = Item::parse(&self.item) else { return };
        item.remove(&expiry.attribute);
        if let Ok(seconds) = self.expiry.parse::<u64>() {
            let at = AttributeValue::from((unix_s(date) + seconds) as i64);
            item.insert(expiry.attribute.clone(), at);
        }
        self.item = text_of(&item);
    }

    /// Notes that the key was sent, and with a put the item too.
    pub fn note_sent(&mut self, is_put: bool) {
        self.has_unsent_key = false;
        if is_put {
            (self.source, self.has_unsent_item) = (Source::User, false);
        }
    }

    pub fn clear(&mut self) {
        *self = Self::new(std::mem::take(&mut self.table), String::new(), "{}");
    }

    /// Replaces the text with a stored item. Its attributes follow at the next refresh.
    pub fn fill(&mut self, key: ItemKey) {
        *self = Self::new(key.table().to_string(), key.key().to_string(), "{}");
        self.source = Source::Stored(key, None);
    }

    /// Whether an item that has come into focus may replace the text. It may not if the form itself
    /// has put it there.
    pub(super) fn accepts(&self, world: &World, key: &ItemKey) -> bool {
        let is_own = self.source == Source::User && self.item_key(world).as_ref() == Some(key);
        !(self.has_unsent_key || self.has_unsent_item || is_own)
    }

    /// Shows the newest version of the stored item. After a delete the text stays, for a new put.
    pub(super) fn follow_item(&mut self, world: &World, schema: &TableSchema) {
        let Source::Stored(key, shown) = &mut self.source else { return };
        let held = merged(&world.replicas(key));
        let Some((version, item)) = held.as_ref().and_then(|held| held.live().last()) else {
            return;
        };
        if shown.replace(version.stamp) != Some(version.stamp) {
            self.item = text_of(&without_key(item, schema));
        }
    }
}

/// Writes an item as plain JSON, or as DynamoDB JSON if that would lose a type, such as a set.
fn text_of(item: &Item) -> String {
    let plain = item.to_json();
    let is_exact = Item::parse(&plain).is_ok_and(|parsed| parsed == *item);
    spaced(&if is_exact { plain } else { item.to_dynamodb_json() })
}

/// Adds a space after each colon and comma of compact JSON, so that long lines wrap there.
fn spaced(json: &str) -> String {
    let (mut text, mut is_in_string, mut is_escaped) = (String::new(), false, false);
    for c in json.chars() {
        text.push(c);
        is_in_string ^= c == '"' && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        if !is_in_string && matches!(c, ':' | ',') {
            text.push(' ');
        }
    }
    text
}
