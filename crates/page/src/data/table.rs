//! The current table: its attributes, the cost of a write, and the commands for tables and indexes.

use super::recovery::free_name;
use crate::drawing::picture::Offer;
use crate::item::newest;
use crate::session::{PageSession, Query};
use crate::text;
use ringscope_engine::data::{Item, KeyAttribute, KeyKind, TableName, TableSchema, write_units};
use ringscope_engine::sim::{Command, World};
use ringscope_engine::storage::ItemKey;
use ringscope_scenario::Line;

/// The attributes of a table are collected from this many copies of items.
const SURVEYED: usize = 12_000;
const MAX_ATTRIBUTES: usize = 200;
pub const KEY_KINDS: [KeyKind; 3] = [KeyKind::S, KeyKind::N, KeyKind::B];

pub fn current_table(session: &PageSession) -> Option<TableSchema> {
    session.current_table().cloned()
}

/// Returns the items of a table, once for each copy.
pub(crate) fn stored<'a>(world: &'a World, of: &'a TableSchema) -> impl Iterator<Item = &'a Item> {
    let stores = world.preference_lists().members().iter().filter_map(|node| world.store(*node));
    let copies = stores.flat_map(|store| store.of_table(&of.name));
    copies.flat_map(|(_, held)| held.live()).map(|(_, item)| &**item)
}

/// The names of a table's attributes, keys first. Each has a key type if all its values are of that type.
pub struct Attributes<'a>(pub &'a TableSchema);

impl Query for Attributes<'_> {
    type View = Vec<(String, Option<KeyKind>)>;

    fn view(self, session: &PageSession) -> Self::View {
        let keys = self.0.key_attributes().map(|key| (key.name.to_string(), Some(key.kind)));
        let mut all: Self::View = keys.collect();
        for (name, value) in stored(session.world(), self.0).take(SURVEYED).flat_map(Item::iter) {
            let kind = KEY_KINDS.into_iter().find(|it| it.descriptor() == value.type_descriptor());
            match all.iter().position(|(other, _)| other == name) {
                Some(at) if all[at].1 != kind => all[at].1 = None,
                None if all.len() < MAX_ATTRIBUTES => all.push((name.to_owned(), kind)),
                _ => {}
            }
        }
        all
    }
}

/// The write units of replacing an item now, or of deleting it, in words.
pub struct WriteCost<'a>(pub &'a TableSchema, pub &'a ItemKey, pub Option<Item>);

impl Query for WriteCost<'_> {
    type View = String;

    fn view(self, session: &PageSession) -> String {
        let Self(schema, key, item) = self;
        let before = newest(session.world(), key).and_then(|version| version.item.as_deref());
        let after = item.and_then(|item| schema.with_key(item, key.key()).ok());
        let size = before.into_iter().chain(&after).map(Item::size).max().unwrap_or(0);
        let mut total = write_units(size) / 2;
        let mut parts = vec![text!("table {total}", total)];
        for index in &schema.indexes {
            let units = index.write_units(schema, before, after.as_ref()) / 2;
            parts.push(format!("{} {units}", index.name));
            total += units;
        }
        let total = match total {
            1 => text!("1 write unit").to_owned(),
            _ => text!("{total} write units", total),
        };
        if parts.len() == 1 { total } else { format!("{total}: {}", parts.join(", ")) }
    }
}

/// Guesses the type of a key from the last word of its name, as in `year` or `releaseYear`.
pub fn guess_key_kind(name: &str) -> KeyKind {
    const NUMBERS: &str = "year age count price amount score rank rating seq sequence number \
        version timestamp jahr alter anzahl preis nummer";
    if has_last_word(name, NUMBERS) { KeyKind::N } else { KeyKind::S }
}

/// Whether a name ends in one of these words, which have spaces between them.
pub(super) fn has_last_word(name: &str, words: &str) -> bool {
    let name = name.trim().rsplit(['_', '-', ' ']).next().unwrap_or_default();
    let last = &name[name.rfind(char::is_uppercase).unwrap_or(0)..];
    words.split(' ').any(|word| word.eq_ignore_ascii_case(last) || word.eq_ignore_ascii_case(name))
}

fn declared(key: &KeyAttribute) -> String {
    format!("{}:{}", key.name, key.kind.descriptor())
}

/// Returns the command that creates a table. `keys` has the partition key, and a sort key or none.
pub fn create_table(name: &str, keys: &[KeyAttribute]) -> Line {
    let [partition_key, sort_key] = [0, 1].map(|at| keys.get(at).map(declared));
    Line::Table {
        name: name.to_owned(),
        partition_key,
        sort_key,
        resolve: None,
        hash: None,
        at: None,
    }
}

/// Returns the commands that create an empty table again, with another type for one key. None if that
/// would lose an index or a setting.
pub fn retype(schema: &TableSchema, key: &KeyAttribute) -> Option<Offer> {
    let TableSchema { name, partition_key, sort_key, .. } = schema.clone();
    (*schema == TableSchema::new(name, partition_key, sort_key, Default::default()))
        .then_some(())?;
    let keys = schema.key_attributes().map(|it| if it.name == key.name { key } else { it });
    let (table, name) = (schema.name.as_str(), &key.name);
    let create = create_table(table, &keys.cloned().collect::<Vec<_>>());
    let title = match key.kind {
        KeyKind::N => text!("Make {name} a number, so that 9 sorts before 10", name),
        _ => text!("Make {name} a string", name),
    };
    Some(Offer::new(title, &format!("{}\n{create}", delete_table(&schema.name))))
}

/// Returns a free name for an index with this partition key, such as `by-genre`.
fn index_name(schema: &TableSchema, partition: &str) -> String {
    let letters = partition.chars().filter(|c| c.is_ascii_alphanumeric() || "_-.".contains(*c));
    let name = format!("by-{}", letters.take(40).collect::<String>());
    let is_taken = |name: &str| schema.indexes.iter().any(|it| it.name.as_str() == name);
    if is_taken(&name) { free_name(&name, is_taken) } else { name }
}

/// Adds a global index with all attributes, and plays the first second of its backfill.
pub fn add_index(schema: &TableSchema, keys: &[KeyAttribute]) -> Offer {
    let (table, name) = (schema.name.to_string(), index_name(schema, &keys[0].name));
    let [partition, sort] = [0, 1].map(|at| keys.get(at).map(declared));
    let title = text!("Add index {name}", name);
    let add = Line::Index { table, name, partition, sort, project: None, local: None };
    Offer { title, commands: vec![add.to_string(), "run 1s".to_owned()] }
}

pub fn delete_table(table: &TableName) -> String {
    Command::DropTable(table.clone()).to_string()
}

pub fn delete_index(table: &str, index: &str) -> Line {
    let (name, partition) = (table.to_owned(), Some(index.to_owned()));
    Line::Index { table: "drop".into(), name, partition, sort: None, project: None, local: None }
}

/// A small table with a sort key and an index, under a name that is free.
pub fn songs(tables: &[TableSchema]) -> Offer {
    let is_taken = |name: &str| tables.iter().any(|it| it.name.as_str() == name);
    let table = if is_taken("Songs") { free_name("Songs", is_taken) } else { "Songs".to_owned() };
    let script = format!(
        r#"table {table} artist 'year:N'
        index {table} by-genre genre 'year:N'
        put {table} Queen/1975 '{{"genre":"rock","title":"Bohemian Rhapsody"}}'
        put {table} Muse/2006 '{{"genre":"rock","title":"Starlight"}}'
        put {table} Muse/2009 '{{"genre":"rock","title":"Uprising"}}'
        put {table} Adele/2011 '{{"genre":"pop","title":"Someone Like You"}}'
        run 1s"#
    );
    Offer::new(text!("Add sample table Songs"), &script)
}
