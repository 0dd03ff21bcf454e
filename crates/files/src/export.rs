//! Writes a table as a file, in pieces.

use std::io::Write;
use std::sync::Arc;

use flate2::Compression;
use flate2::write::GzEncoder;

use crate::csv::{is_formula, text_of, write_field};
use crate::options::Format;
use ringscope_engine::data::{
    AttributeValue, IndexSchema, Item, KeyAttribute, TableName, TableSchema,
};
use ringscope_engine::sim::World;
use ringscope_engine::storage::{Held, ItemKey};

/// An attribute whose type CSV does not keep.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loss {
    pub attribute: Box<str>,
    /// Types that become strings, by DynamoDB's names.
    pub types: Vec<&'static str>,
    /// Number of items that have the attribute with such a type.
    pub items: usize,
}

/// Returns the newest version of each item of a table on any node, hints included, in the order of
/// the ring. Changes nothing.
pub fn newest_items(world: &World, table: &TableName) -> Vec<Arc<Item>> {
    let stores = (0..world.config().nodes)
        .filter_map(|node| world.store(ringscope_engine::base::NodeId(node)));
    // Nodes that have left or were replaced do not count.
    let in_use: Vec<_> = stores
        .zip(world.standings())
        .filter(|(_, standing)| !standing.is_over())
        .map(|(store, _)| store)
        .collect();
    let mut hinted: Vec<(&ItemKey, &Held)> =
        world.hints().map(|(_, _, key, held)| (key, held)).collect();
    hinted.sort_by(|a, b| a.0.cmp(b.0));
    // All sources are in the order of the ring, so they are merged like sorted lists.
    let stored = in_use.iter().map(|store| Box::new(store.iter()) as Source<'_>);
    let sources = stored.chain([Box::new(hinted.into_iter()) as Source<'_>]);
    let mut sources: Vec<_> = sources.map(Iterator::peekable).collect();
    let mut found = Vec::new();
    while let Some(key) = sources.iter_mut().filter_map(|source| Some(source.peek()?.0)).min() {
        let mut newest: Option<&Held> = None;
        for source in &mut sources {
            while let Some((_, held)) = source.next_if(|(next, _)| (*next).cmp(key).is_eq()) {
                if newest.is_none_or(|newest| held.stamp() > newest.stamp()) {
                    newest = Some(held);
                }
            }
        }
        let item = newest.and_then(|held| held.newest().item.as_ref());
        found.extend(item.filter(|_| key.table() == table).cloned());
    }
    found
}

/// The versions on one node, or all hints, in the order of the ring.
type Source<'w> = Box<dyn Iterator<Item = (&'w ItemKey, &'w Held)> + 'w>;

/// Returns the attributes whose types the schema defines: the keys of the table and of its indexes.
pub fn typed_attributes(schema: &TableSchema) -> Vec<KeyAttribute> {
    let indexes = schema.indexes.iter().flat_map(IndexSchema::key_attributes);
    schema.key_attributes().chain(indexes).cloned().collect()
}

/// Returns the attributes of these items whose types CSV does not keep.
pub fn losses(schema: &TableSchema, items: &[Arc<Item>]) -> Vec<Loss> {
    let typed = typed_attributes(schema);
    let mut losses: Vec<Loss> = Vec::new();
    for (name, value) in items.iter().flat_map(|item| item.iter()) {
        let kind = value.type_descriptor();
        let as_read = typed.iter().find(|key| *key.name == *name);
        if as_read.map_or("S", |key| key.kind.descriptor()) == kind {
            continue;
        }
        let at = losses.iter().position(|loss| *loss.attribute == *name).unwrap_or_else(|| {
            losses.push(Loss { attribute: name.into(), types: Vec::new(), items: 0 });
            losses.len() - 1
        });
        losses[at].items += 1;
        if !losses[at].types.contains(&kind) {
            losses[at].types.push(kind);
        }
    }
    losses
}

/// Returns the number of strings in these items that a spreadsheet would take for formulas: they
/// begin with `=`, `+`, `-` or `@`, and are not numbers.
pub fn formulas(items: &[Arc<Item>]) -> usize {
    let values = items.iter().flat_map(|item| item.iter());
    values.filter(|(_, value)| matches!(value, AttributeValue::S(text) if is_formula(text))).count()
}

/// Writes items in slices, so that the caller can do other work in between.
pub struct Export {
    items: Vec<Arc<Item>>,
    done: usize,
    /// The columns of a CSV file; `None` for JSON.
    columns: Option<Vec<Box<str>>>,
    /// Whether CSV marks texts that a spreadsheet would take for formulas.
    marks_formulas: bool,
    gzip: Option<GzEncoder<Vec<u8>>>,
    out: Vec<u8>,
    is_over: bool,
}

impl Export {
    pub fn new(schema: &TableSchema, items: Vec<Arc<Item>>, format: Format, packs: bool) -> Self {
        let mut out = Vec::new();
        let mut gzip = packs.then(|| GzEncoder::new(Vec::new(), Compression::default()));
        let columns = (format == Format::Csv).then(|| columns(schema, &items));
        if let Some(columns) = &columns {
            let mut header = String::new();
            write_fields(columns.iter().map(|name| Some(name.to_string())), &mut header);
            write(header.as_bytes(), &mut gzip, &mut out);
        }
        Self { items, done: 0, columns, marks_formulas: false, gzip, out, is_over: false }
    }

    /// Writes an apostrophe before each text that a spreadsheet would take for a formula
    /// ([`formulas`]), which marks it as text there. The apostrophe remains if the file is imported
    /// again.
    pub fn marking_formulas(mut self) -> Self {
        self.marks_formulas = true;
        self
    }

    /// Writes at most this many more items. [`Export::take`] returns the bytes.
    pub fn go_on(&mut self, items: usize) {
        let mut text = String::new();
        let end = self.items.len().min(self.done + items);
        for item in &self.items[self.done..end] {
            match &self.columns {
                None => {
                    text.push_str("{\"Item\":");
                    text.push_str(&item.to_dynamodb_json());
                    text.push_str("}\n");
                }
                Some(columns) => {
                    let field = |name: &str| match item.get(name)? {
                        AttributeValue::S(it) if self.marks_formulas && is_formula(it) => {
                            Some(format!("'{it}"))
                        }
                        value => Some(text_of(value)),
                    };
                    write_fields(columns.iter().map(|name| field(name)), &mut text);
                }
            }
        }
        self.done = end;
        write(text.as_bytes(), &mut self.gzip, &mut self.out);
        self.is_over = end == self.items.len();
        if let Some(gzip) = self.gzip.take_if(|_| end == self.items.len()) {
            self.out.extend(gzip.finish().expect("memory suffices"));
        }
    }

    /// Returns the bytes written since the last call.
    pub fn take(&mut self) -> Vec<u8> {
        std::mem::take(&mut self.out)
    }

    pub fn is_over(&self) -> bool {
        self.is_over
    }

    /// Returns the number of items written, and of all items.
    pub fn progress(&self) -> (usize, usize) {
        (self.done, self.items.len())
    }

    /// Writes all items and returns the whole file.
    pub fn whole(mut self) -> Vec<u8> {
        self.go_on(usize::MAX);
        self.out
    }
}

fn write(bytes: &[u8], gzip: &mut Option<GzEncoder<Vec<u8>>>, out: &mut Vec<u8>) {
    match gzip {
        Some(gzip) => {
            gzip.write_all(bytes).expect("memory suffices");
            out.append(gzip.get_mut());
        }
        None => out.extend_from_slice(bytes),
    }
}

/// Writes a line of CSV. A missing attribute is an empty field.
fn write_fields(fields: impl Iterator<Item = Option<String>>, out: &mut String) {
    for (at, field) in fields.enumerate() {
        out.push_str(if at > 0 { "," } else { "" });
        if let Some(text) = field {
            write_field(&text, out);
        }
    }
    out.push('\n');
}

/// Writes a row of CSV in which no text is a formula, also for a spreadsheet that divides at semicolons.
pub fn write_for_spreadsheet(cells: &[String], out: &mut String) {
    let marked = |part: &str| match is_formula(part.trim_start_matches([' ', '"'])) {
        true => format!("'{part}"),
        false => part.to_owned(),
    };
    let field = |cell: &String| {
        let parts: Vec<_> =
            cell.replace(char::is_control, " ").trim().split(';').map(marked).collect();
        (!cell.is_empty()).then(|| parts.join(";"))
    };
    write_fields(cells.iter().map(field), out);
}

/// Returns the names of the columns: the keys first, then all other attributes by name.
fn columns(schema: &TableSchema, items: &[Arc<Item>]) -> Vec<Box<str>> {
    let keys: Vec<Box<str>> = schema.key_attributes().map(|key| key.name.clone()).collect();
    let mut others: Vec<Box<str>> = Vec::new();
    for (name, _) in items.iter().flat_map(|item| item.iter()) {
        if keys.iter().any(|key| **key == *name) {
            continue;
        }
        if let Err(at) = others.binary_search_by(|other| (**other).cmp(name)) {
            others.insert(at, name.into());
        }
    }
    keys.into_iter().chain(others).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Reader;
    use ringscope_engine::data::{KeyKind, Resolution};
    use ringscope_scenario::Session;

    const LINES: &str = r#"cluster nodes=5 n=3 w=2 seed=1
table T 'id:N'
put T 1 '{"s":"a,b","n":2}'
put T 2 '{"s":"","l":[1]}'
put T 3 '{"s":"x"}'
crash B
put T 3 '{"s":"newer"}'
crash C
put T 3 '{"s":"newest"}' w=1
delete T 2
put T 4 '{"flag":true}' w=1
---
"#;

    fn world_of(lines: &str) -> Session {
        let mut session = Session::default();
        session.run_script(lines).expect("a good scenario");
        session
    }

    /// Returns the first table of a session, and its items.
    fn table_of(session: &Session) -> (&TableSchema, Vec<Arc<Item>>) {
        let world = session.world().expect("a cluster");
        let schema = world.tables().next().expect("a table");
        (schema, newest_items(world, &schema.name))
    }

    fn exported(session: &Session, format: Format, packs: bool) -> Vec<u8> {
        let (schema, items) = table_of(session);
        Export::new(schema, items, format, packs).whole()
    }

    fn items_in(file: &[u8], schema: &TableSchema) -> Vec<String> {
        let mut reader = Reader::new(None, typed_attributes(schema));
        reader.feed(file);
        reader.end();
        let mut found: Vec<String> = Vec::new();
        loop {
            let batch = reader.batch();
            assert_eq!(batch.fault, None);
            let rows = batch.rows.into_iter().map(|row| row.item.expect("an item").to_json());
            found.extend(rows);
            if batch.is_last {
                found.sort();
                return found;
            }
        }
    }

    #[test]
    fn the_newest_version_of_each_item_is_exported_and_nothing_changes() {
        let session = world_of(LINES);
        let before = session.world().expect("a cluster").state_digest();
        let text = String::from_utf8(exported(&session, Format::Json, false)).expect("text");
        let mut lines: Vec<&str> = text.lines().collect();
        lines.sort();
        assert_eq!(
            lines,
            [
                r#"{"Item":{"flag":{"BOOL":true},"id":{"N":"4"}}}"#,
                r#"{"Item":{"id":{"N":"1"},"n":{"N":"2"},"s":{"S":"a,b"}}}"#,
                r#"{"Item":{"id":{"N":"3"},"s":{"S":"newest"}}}"#,
            ]
        );
        assert_eq!(session.world().expect("a cluster").state_digest(), before);
    }

    #[test]
    fn exported_items_are_read_back() {
        let session = world_of(LINES);
        let schema = session.world().and_then(|world| world.tables().next()).expect("a table");
        let plain = items_in(&exported(&session, Format::Json, false), schema);
        assert_eq!(plain.len(), 3);
        assert_eq!(items_in(&exported(&session, Format::Json, true), schema), plain);
        let text = String::from_utf8(exported(&session, Format::Csv, false)).expect("text");
        assert!(text.starts_with("id,flag,n,s\n"), "{text}");
        assert!(text.contains("1,,2,\"a,b\"\n"), "{text}");
        assert_eq!(
            items_in(&exported(&session, Format::Csv, true), schema),
            [
                r#"{"flag":"true","id":4}"#,
                r#"{"id":1,"n":"2","s":"a,b"}"#,
                r#"{"id":3,"s":"newest"}"#,
            ]
        );
    }

    #[test]
    fn texts_like_formulas_can_be_marked() {
        let session = world_of("cluster\nput T a '{\"x\":\"=1+1\",\"n\":-5,\"y\":\"-5\"}'\n---\n");
        let (schema, items) = table_of(&session);
        assert_eq!(formulas(&items), 1);
        let export = Export::new(schema, items, Format::Csv, false).marking_formulas();
        assert_eq!(String::from_utf8(export.whole()).expect("text"), "id,n,x,y\na,-5,'=1+1,-5\n");
    }

    #[test]
    fn attributes_that_csv_does_not_keep_are_listed() {
        let session = world_of(LINES);
        let (schema, items) = table_of(&session);
        let lost = |schema: &TableSchema| {
            let mut found = losses(schema, &items);
            found.sort_by(|a, b| a.attribute.cmp(&b.attribute));
            found.into_iter().map(|it| (it.attribute.to_string(), it.types)).collect::<Vec<_>>()
        };
        assert_eq!(lost(schema), [("flag".to_owned(), vec!["BOOL"]), ("n".to_owned(), vec!["N"])]);
        let mut indexed = schema.clone();
        indexed.indexes.push(IndexSchema {
            name: ringscope_engine::data::IndexName::new("by-n").expect("letters"),
            kind: ringscope_engine::data::IndexKind::Global,
            partition: vec![KeyAttribute::new("n", KeyKind::N)],
            sort: Vec::new(),
            projection: ringscope_engine::data::Projected::All,
            throughput: None,
        });
        assert_eq!(lost(&indexed), [("flag".to_owned(), vec!["BOOL"])]);
        let text = TableSchema::new(
            schema.name.clone(),
            KeyAttribute::new("id", KeyKind::S),
            None,
            Resolution::default(),
        );
        assert_eq!(lost(&text).len(), 3);
    }

    #[test]
    fn an_export_in_slices_gives_the_same_bytes() {
        let session = world_of(LINES);
        let (schema, items) = table_of(&session);
        let mut export = Export::new(schema, items, Format::Json, true);
        let mut file = Vec::new();
        while !export.is_over() {
            export.go_on(1);
            file.extend(export.take());
        }
        assert_eq!(export.progress(), (3, 3));
        assert_eq!(file, exported(&session, Format::Json, true));
    }
}
