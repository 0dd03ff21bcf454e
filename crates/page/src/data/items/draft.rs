//! The text of the item form: typed, or taken from a stored item.

use std::collections::BTreeSet;

use super::attribute::{Attribute, guess, in_lines};
use super::row::{merged, without_key};
use crate::data::tables::{literal, spaced};
use crate::{later, text};
use ringscope_engine::base::{Date, Error, Result};
use ringscope_engine::causality::Stamp;
use ringscope_engine::data::{AttributeValue, Item, Key, KeyAttribute, KeyKind, TableSchema};
use ringscope_engine::expiry::unix_s;
use ringscope_engine::sim::World;
use ringscope_engine::storage::ItemKey;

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

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Draft {
    /// The partition key and the sort key.
    key: [String; 2],
    rows: Vec<Attribute>,
    /// The attributes as JSON, which then replaces the rows.
    json: Option<String>,
    /// One of [`EXPIRIES`].
    expiry: String,
    /// The stored item that the text follows, with the version that is shown. None for the user's text.
    stored: Option<(ItemKey, Option<Stamp>)>,
    /// The stored item on which the text is based, without its key, and the last version that was seen.
    base: Option<(ItemKey, Item, Stamp)>,
    /// The attributes that another client has changed, and the user too.
    contested: Vec<String>,
    has_unsent_key: bool,
    has_unsent_item: bool,
}

impl Draft {
    pub fn key(&self) -> &[String; 2] {
        &self.key
    }

    pub fn rows(&self) -> &[Attribute] {
        &self.rows
    }

    pub fn json(&self) -> Option<&str> {
        self.json.as_deref()
    }

    /// Whether a key was typed, and has not been sent.
    pub fn has_unsent_key(&self) -> bool {
        self.has_unsent_key
    }

    pub fn expiry(&self) -> &str {
        &self.expiry
    }

    /// # Errors
    /// If a key field is empty, or its text is not of the key's type.
    pub fn item_key(&self, schema: &TableSchema) -> Result<ItemKey> {
        let value = |key: &KeyAttribute, text: &str| match text {
            "" => Err(Error::invalid(text!("the key {name} must not be empty", name = key.name))),
            _ => literal(&key.name, text, Some(key.kind)),
        };
        let partition = value(&schema.partition_key, &self.key[0])?;
        let sort = schema.sort_key.as_ref().map(|key| value(key, &self.key[1])).transpose()?;
        Ok(schema.item_key(Key::new(partition, sort)?))
    }

    /// Returns a key with the type that its text needs: a number key refuses other text, and a string
    /// key sorts 10 before 9.
    pub fn retyped_key(&self, schema: &TableSchema) -> Option<KeyAttribute> {
        schema.key_attributes().zip(&self.key).find_map(|(key, text)| {
            let kind = match key.kind {
                KeyKind::S if *key != schema.partition_key && guess(text) == "N" => KeyKind::N,
                KeyKind::N if !text.is_empty() && guess(text) != "N" => KeyKind::S,
                _ => return None,
            };
            Some(KeyAttribute::new(&*key.name, kind))
        })
    }

    /// # Errors
    /// If the JSON or a row is invalid, or two rows have the same name.
    pub fn item(&self, schema: &TableSchema) -> Result<Item> {
        if let Some(json) = &self.json {
            return Item::parse(json);
        }
        let rows = self.rows.iter().filter(|row| !row.is_blank());
        let attributes = rows.map(|row| Ok((row.name.as_str().into(), row.value(schema)?)));
        Item::from_attributes(attributes.collect::<Result<_>>()?)
    }

    /// The rows that the form already has keep their order, so that a value is not typed into the wrong one.
    fn show(&mut self, item: &Item) {
        let place = |name: &str| self.rows.iter().position(|it| it.name == name);
        let mut all: Vec<_> = item.iter().collect();
        all.sort_by(|a, b| {
            let [a, b] = [a, b].map(|it| (place(it.0).unwrap_or(usize::MAX), it.0));
            a.cmp(&b)
        });
        self.rows = all.into_iter().map(|(name, value)| Attribute::of(name, value)).collect();
        self.json = self.json.as_ref().map(|_| in_lines(text_of(item)));
    }

    /// Switches between rows and JSON.
    ///
    /// # Errors
    /// As [`Self::item`].
    pub fn switch(&mut self, schema: &TableSchema) -> Result<()> {
        let item = self.item(schema)?;
        self.json = self.json.is_none().then(String::new);
        self.show(&item);
        Ok(())
    }

    pub fn type_key(&mut self, at: usize, text: String) {
        (self.key[at], self.stored, self.has_unsent_key) = (text, None, true);
        (self.base, self.contested) = (None, Vec::new());
    }

    pub fn type_json(&mut self, json: String, schema: &TableSchema) {
        self.edit(schema, |draft| draft.json = Some(json));
    }

    pub fn edit_rows(&mut self, schema: &TableSchema, change: impl FnOnce(&mut Vec<Attribute>)) {
        self.edit(schema, |draft| change(&mut draft.rows));
    }

    /// Changes the attributes. A TTL that is typed by hand replaces the chosen one.
    fn edit(&mut self, schema: &TableSchema, change: impl FnOnce(&mut Self)) {
        let ttl =
            |draft: &Self| draft.item(schema).ok()?.remove(&schema.expiry.as_ref()?.attribute);
        let old = ttl(self);
        change(self);
        let new = ttl(self);
        if new.is_some() && new != old && (old.is_some() || self.expiry == "never") {
            self.expiry.clear();
        }
        (self.stored, self.has_unsent_item) = (None, true);
    }

    /// Takes one of [`EXPIRIES`], and writes it into the item.
    pub fn choose_expiry(&mut self, expiry: String, schema: &TableSchema, date: Date) {
        (self.expiry, self.stored, self.has_unsent_item) = (expiry, None, true);
        self.renew_expiry(schema, date);
    }

    /// Sets the TTL attribute to the chosen span after `date`. An invalid item stays as it is: the put
    /// reports the error.
    pub fn renew_expiry(&mut self, schema: &TableSchema, date: Date) {
        let Some(expiry) = schema.expiry.as_ref().filter(|_| !self.expiry.is_empty()) else {
            return;
        };
        let Ok(mut item) = self.item(schema) else { return };
        item.remove(&expiry.attribute);
        if let Ok(seconds) = self.expiry.parse::<u64>() {
            let at = AttributeValue::from((unix_s(date) + seconds) as i64);
            item.insert(expiry.attribute.clone(), at);
        }
        self.show(&item);
    }

    /// Shows the stored item after a get, so that a put keeps its other attributes. Attributes that were
    /// typed for this key stay.
    pub fn note_get(&mut self, world: &World, schema: &TableSchema) -> Option<()> {
        let key = self.item_key(schema).ok()?;
        if !self.has_unsent_item {
            self.stored.get_or_insert((key, None));
        } else if self.base.is_none() {
            let held = merged(&world.replicas(&key))?;
            let (version, theirs) = held.live().last()?;
            let theirs = without_key(theirs, schema);
            self.show(&joined(&Item::default(), &self.item(schema).ok()?, &theirs).0);
            self.base = Some((key, theirs, version.stamp));
        }
        Some(())
    }

    /// Returns the key, if the form has attributes that the stored item lacks, or that differ from it.
    pub fn unwritten_key(&self, world: &World, schema: &TableSchema) -> Option<ItemKey> {
        let (key, own) = (self.item_key(schema).ok()?, self.item(schema));
        let held = merged(&world.replicas(&key));
        let stored =
            held.as_ref().and_then(|it| it.live().last()).map(|it| without_key(it.1, schema));
        (!own.is_ok_and(|own| own.is_empty() || Some(own) == stored)).then_some(key)
    }

    /// Whether nothing was typed since the form was cleared or sent.
    pub(super) fn is_untouched(&self) -> bool {
        !self.has_unsent_key && !self.has_unsent_item
    }

    /// Returns the text as it was before it was sent.
    pub(super) fn unsent(self) -> Self {
        Self { has_unsent_key: true, has_unsent_item: true, ..self }
    }

    /// Notes that the key was sent, and with a put the item too.
    pub fn note_sent(&mut self, is_put: bool) {
        self.has_unsent_key = false;
        if is_put {
            (self.stored, self.has_unsent_item) = (None, false);
            self.contested.clear();
        }
    }

    /// Begins a new item, with an empty row for each of these attributes.
    pub fn clear(&mut self, names: &[String]) {
        let row = |name: &String| Attribute { name: name.clone(), ..Attribute::default() };
        let json = self.json.as_ref().map(|_| "{}".to_owned());
        *self = Self { rows: names.iter().map(row).collect(), json, ..Self::default() };
        self.rows.resize_with(names.len().max(1), Attribute::default);
    }

    /// Replaces the text with a stored item. Its attributes follow at the next refresh.
    pub fn fill(&mut self, key: ItemKey) {
        self.clear(&[]);
        let parts = [Some(key.key().partition()), key.key().sort()];
        self.key = parts.map(|part| part.map(ToString::to_string).unwrap_or_default());
        self.stored = Some((key, None));
    }

    /// Whether an item that has come into focus may replace the text. It may not if the form itself
    /// has put it there.
    pub(super) fn accepts(&self, schema: &TableSchema, key: &ItemKey) -> bool {
        let is_own = self.stored.is_none() && self.item_key(schema).as_ref() == Ok(key);
        !(self.has_unsent_key || self.has_unsent_item || is_own)
    }

    /// Shows the newest version of the stored item. After a delete the text stays, for a new put.
    pub(super) fn follow_item(&mut self, world: &World, schema: &TableSchema) {
        let Some((key, shown)) = &mut self.stored else { return };
        let held = merged(&world.replicas(key));
        let Some((version, item)) = held.as_ref().and_then(|held| held.live().last()) else {
            return;
        };
        if shown.replace(version.stamp) != Some(version.stamp) {
            let item = without_key(item, schema);
            self.base = Some((key.clone(), item.clone(), version.stamp));
            self.expiry.clear();
            self.show(&item);
        }
    }

    /// Once the text that was put is stored, it follows that item like one that was clicked.
    pub(super) fn follow_own_put(&mut self, world: &World, schema: &TableSchema) -> Option<()> {
        if self.stored.is_some() || self.has_unsent_key || self.has_unsent_item {
            return None;
        }
        let key = self.item_key(schema).ok()?;
        let held = merged(&world.replicas(&key))?;
        let (version, item) = held.live().last()?;
        let is_stored = without_key(item, schema) == self.item(schema).ok()?;
        self.stored = is_stored.then_some((key, Some(version.stamp)));
        Some(())
    }

    /// Puts what another client has written into the user's text, so that a put does not undo it. An
    /// attribute that both have changed keeps the user's value, and is named by [`Self::warning`].
    pub(super) fn take_in_changes(&mut self, world: &World, schema: &TableSchema) -> Option<()> {
        let key = self.item_key(schema).ok()?;
        let held = merged(&world.replicas(&key))?;
        let (version, theirs) = held.live().last()?;
        let base = self.base.as_ref().filter(|it| it.0 == key);
        if base.is_some_and(|it| it.2 == version.stamp) {
            return None;
        }
        let (theirs, mine) = (without_key(theirs, schema), self.item(schema).ok()?);
        if let Some((_, base, _)) = base {
            let (joined, contested) = joined(base, &mine, &theirs);
            self.contested.extend(contested);
            if joined != mine {
                self.show(&joined);
            }
        }
        self.base = Some((key, theirs, version.stamp));
        Some(())
    }

    pub fn warning(&self) -> Option<String> {
        let names = self.contested.iter().map(String::as_str).collect::<BTreeSet<_>>();
        let names = names.into_iter().collect::<Vec<_>>().join(", ");
        (!names.is_empty()).then(|| {
            text!(
                "Another client has changed {names} meanwhile. Put replaces that by your value.",
                names
            )
        })
    }
}

/// Returns `mine` with the changes from `base` to `theirs`, and the attributes that both have changed.
fn joined(base: &Item, mine: &Item, theirs: &Item) -> (Item, Vec<String>) {
    let (mut joined, mut contested) = (mine.clone(), Vec::new());
    for (name, _) in base.iter().chain(theirs.iter()) {
        let [base, mine, theirs] = [base, mine, theirs].map(|item| item.get(name));
        match theirs {
            _ if theirs == base || theirs == mine => {}
            _ if mine != base => contested.push(name.to_owned()),
            Some(value) => drop(joined.insert(name, value.clone())),
            None => drop(joined.remove(name)),
        }
    }
    (joined, contested)
}

/// Writes an item as plain JSON, or as DynamoDB JSON if that would lose a type, such as a set.
pub fn text_of(item: &Item) -> String {
    let plain = item.to_json();
    let is_exact = Item::parse(&plain).is_ok_and(|parsed| parsed == *item);
    spaced(&if is_exact { plain } else { item.to_dynamodb_json() })
}
