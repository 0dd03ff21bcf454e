//! The view Index: a table's items and the entries of its global secondary index on their nodes, the updates
//! between them, and the nodes that a query or scan has asked.
//!
//! Only a few items have room: those whose entries are out of date, the one in focus, those that
//! a query has read, and others.

mod nodes;

use super::Frame;
use super::offer::{Offer, new_table, running_replicas, via};
use crate::drawing::picture::{Ink, Picture, Sheet};
use crate::item::{keep_last, keys_of, newest};
use crate::ring::rows;
use crate::session::{Journal, PageSession};
use crate::text;
use crate::text::counts;
use ringscope_engine::base::{Duration, NodeId, RequestId};
use ringscope_engine::data::{IndexSchema, KeyValue, TableName, TableSchema};
use ringscope_engine::index::{base_of, decode_key, entry};
use ringscope_engine::protocol::{Answer, Note, Page, PageRequest};
use ringscope_engine::sim::{Event, EventKind, World};
use ringscope_engine::storage::ItemKey;
use ringscope_scenario::{Line, filter_and_projection, parse};

/// The most items that are drawn, and the most entries of one.
const MOST_ITEMS: usize = 16;
const MOST_OF_ITEM: usize = 3;
/// Number of stored entries, and of queued updates, that are searched for outdated ones.
const SEARCHED: usize = 200;

/// The entries that were updated last, and the index that was used last.
#[derive(Default)]
struct Updates {
    entries: Vec<ItemKey>,
    index: Option<TableName>,
}

impl Journal for Updates {
    fn add(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Noted { note: Note::Queues { entry, .. }, .. } => {
                self.entries.retain(|it| it != entry);
                self.entries.push(entry.clone());
                keep_last(&mut self.entries, 8);
            }
            EventKind::Noted { note: Note::Fills { index }, .. } => {
                self.index = Some(index.clone())
            }
            EventKind::Asked { client_request, .. } if client_request.key.is_entry() => {
                self.index = Some(client_request.key.table().clone());
            }
            _ => {}
        }
    }
}

/// The update that an entry lacks.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Lack {
    Add,
    Remove,
    Change,
}

struct FocusedEntry {
    key: ItemKey,
    item: ItemKey,
    /// The values of the index's key.
    value: String,
    lack: Option<Lack>,
    /// The replicas of the entry that lack the update.
    behind: Vec<NodeId>,
}

#[derive(Clone)]
struct Index<'a> {
    world: &'a World,
    table: &'a TableSchema,
    /// None if only the table is drawn. Without a global index, `name` is that of the table.
    schema: Option<&'a IndexSchema>,
    name: TableName,
    /// The query or scan in focus with its response, if it has read this table or one of its indexes.
    read: Option<(&'a PageRequest, &'a Page)>,
    /// The items that its filter has kept, if it has one.
    kept: Option<Vec<&'a ItemKey>>,
    /// The nodes that it has asked.
    asked: Vec<NodeId>,
    focus: Option<&'a ItemKey>,
}

impl Index<'_> {
    fn keys_read(&self) -> impl Iterator<Item = &ItemKey> {
        self.read.iter().flat_map(|(_, page)| &page.items).map(|(key, _)| key)
    }

    /// The replica on which an item or an entry is drawn: one that was asked for it, or else the first that runs.
    fn replica(&self, key: &ItemKey) -> NodeId {
        let (owners, is_read) = (self.world.owners(key), self.keys_read().any(|it| it == key));
        let asked = owners.iter().find(|it| is_read && self.asked.contains(it));
        *asked.or(owners.iter().find(|it| self.world.is_up(**it))).unwrap_or(&owners[0])
    }

    /// The colour of an item or an entry that is up to date on a node.
    fn ink(&self, node: NodeId, key: &ItemKey, is_marked: bool) -> Ink {
        let unread = if is_marked { Ink::Good } else { Ink::Plain };
        let is_read = self.asked.contains(&node) && self.keys_read().any(|it| it == key);
        match &self.kept {
            _ if !is_read => unread,
            Some(kept) if !kept.contains(&key) => Ink::Plain,
            _ => Ink::Accent,
        }
    }

    /// The entry that the newest version of an item requires.
    fn wanted(&self, item: &ItemKey) -> Option<ringscope_engine::index::Update> {
        entry(self.table, self.schema?, item, newest(self.world, item)?)
    }

    /// Compares an entry on its replicas with its item. None if it is rightly absent everywhere.
    fn entry(&self, key: &ItemKey) -> Option<FocusedEntry> {
        let (schema, item) = (self.schema?, base_of(self.table, key)?);
        let wanted = self.wanted(&item).filter(|it| it.key == *key).and_then(|it| it.version.item);
        let stored = |node: NodeId| self.world.store(node)?.get(key)?.newest().item.as_ref();
        let replicas = self.world.owners(key).iter().copied();
        let behind: Vec<NodeId> =
            replicas.filter(|node| stored(*node) != wanted.as_ref()).collect();
        let lack = match (&wanted, behind.first()) {
            (None, None) => return None,
            (None, Some(_)) => Some(Lack::Remove),
            (Some(_), None) => None,
            (Some(_), Some(node)) => Some(stored(*node).map_or(Lack::Add, |_| Lack::Change)),
        };
        let decoded = decode_key(self.table, schema, key.key())?;
        let values = schema.key_attributes().zip(decoded.partition.iter().chain(&decoded.sort));
        // A number says nothing without its name.
        let values = Vec::from_iter(values.map(|(attribute, value)| match value {
            KeyValue::N(_) => format!("{} {value}", attribute.name),
            _ => value.to_string(),
        }));
        Some(FocusedEntry { key: key.clone(), item, value: values.join(", "), lack, behind })
    }

    fn queued(&self) -> impl Iterator<Item = &ItemKey> {
        self.world.index_updates().map(|(_, _, key, _)| key).filter(|key| *key.table() == self.name)
    }

    /// Chooses the items and their entries, each in the order of their keys. `fits` says whether they
    /// have room. The first item is always taken.
    fn choose(&self, updated: &[ItemKey], fits: &dyn Fn(&Shown) -> bool) -> Shown {
        let updated = updated.iter().rev().filter(|key| *key.table() == self.name);
        let searched =
            self.queued().take(SEARCHED).chain(keys_of(self.world, &self.name).take(SEARCHED));
        let outdated = updated.clone().chain(searched).filter_map(|key| self.entry(key));
        let outdated: Vec<FocusedEntry> = outdated.filter(|it| it.lack.is_some()).collect();
        let focus = self
            .focus
            .filter(|key| *key.table() == self.table.name && newest(self.world, key).is_some());
        let candidates = focus.into_iter().chain(outdated.iter().map(|it| &it.item)).cloned();
        let item_of = |key: &ItemKey| {
            if key.is_entry() { base_of(self.table, key) } else { Some(key.clone()) }
        };
        // The other entries of a partition key show what a query has skipped, or an update has left.
        let own = focus.and_then(|it| self.wanted(it)).map(|it| it.key.position);
        let positions =
            self.keys_read().take(1).chain(updated.clone().take(2)).map(|it| it.position);
        let positions = Vec::from_iter(positions.chain(own));
        let neighbours = keys_of(self.world, &self.name)
            .take(SEARCHED)
            .filter(|it| positions.contains(&it.position));
        let candidates =
            candidates.chain(self.keys_read().chain(neighbours).chain(updated).filter_map(item_of));
        let mut shown = Shown::default();
        for item in candidates.chain(keys_of(self.world, &self.table.name).cloned()) {
            if shown.items.contains(&item) {
                continue;
            }
            let before = shown.entries.len();
            let old = outdated.iter().filter(|it| it.item == item).map(|it| it.key.clone());
            for key in self.wanted(&item).map(|it| it.key).into_iter().chain(old).take(MOST_OF_ITEM)
            {
                if shown.entries.iter().all(|it| it.key != key) {
                    shown.entries.extend(self.entry(&key));
                }
            }
            shown.items.push(item);
            if shown.items.len() > 1 && (shown.items.len() > MOST_ITEMS || !fits(&shown)) {
                shown.items.pop();
                shown.entries.truncate(before);
                break;
            }
        }
        shown.items.sort_by(|a, b| a.key().cmp(b.key()));
        shown.entries.sort_by(|a, b| a.key.key().cmp(b.key.key()));
        shown
    }
}

/// The items and the entries that have room.
#[derive(Default)]
struct Shown {
    items: Vec<ItemKey>,
    entries: Vec<FocusedEntry>,
}

pub fn draw<'a>(session: &'a PageSession, frame: &'a Frame) -> Picture {
    let (world, updates) = (session.world(), session.journal::<Updates>());
    let focus = frame.scene.focus.as_ref().map(|it| &it.key);
    let story = frame.scene.story.as_deref();
    let request = story.and_then(|it| it.page()).filter(|it| it.search().is_none());
    let read = match story.and_then(|it| it.answer.as_ref()) {
        Some((Answer::Page(page), _)) => request.zip(Some(&**page)),
        _ => None,
    };
    let is_asked = |node: &NodeId| story.is_some_and(|it| rows::asked(it, *node).is_some());
    let asked = Vec::from_iter(frame.scene.seated().map(|it| it.node).filter(is_asked));
    let command = story.filter(|_| read.is_some()).and_then(|it| command(session, it.request));
    let of = |table: &'a TableSchema, schema: Option<&'a IndexSchema>| {
        let read = read.filter(|(request, _)| request.source.belongs_to(&table.name));
        let name =
            schema.map_or(table.name.clone(), |it| TableName::of_index(&table.name, &it.name));
        let asked = read.map_or(Vec::new(), |_| asked.clone());
        let kept = read.zip(command.as_ref()).and_then(|((_, page), command)| kept(command, page));
        Index { world, table, schema, name, read, kept, asked, focus }
    };
    // Among equals, the last one is chosen: the first index of a table.
    let indexes = session.current_table().into_iter().flat_map(|table| {
        table.indexes.iter().rev().filter(|it| it.is_global()).map(|it| of(table, Some(it)))
    });
    let chosen = indexes.max_by_key(|it| {
        (request.map(|page| page.source == it.name), updates.index.as_ref() == Some(&it.name))
    });
    // Without an index, the scattered items show why one is needed.
    let filled = session.current_table().filter(|it| keys_of(world, &it.name).next().is_some());
    let Some(index) = chosen.or_else(|| Some(of(filled?, None))) else {
        return Picture::empty(
            text!("No global secondary index"),
            text!(
                "An index finds items by another attribute. Its entries have their own replicas, and are updated after the write."
            ),
            example(world),
        );
    };
    let mut sheet = Sheet::new(frame.size, &[text!("Entry"), text!("Item"), text!("State")]);
    nodes::answer(&mut sheet, &index, story.is_some_and(|it| it.is_stale()));
    // A read of the table itself leaves the room to the items, unless the index has something to show.
    let is_unused = index.read.is_some_and(|it| it.0.source == index.table.name);
    let is_idle = is_unused && index.queued().next().is_none();
    let drawn = Index { schema: index.schema.filter(|_| !is_idle), ..index.clone() };
    let room = nodes::Room::of(&sheet, &drawn, frame.scene);
    let shown = drawn.choose(&updates.entries, &|it| room.fits(it));
    room.draw(&mut sheet, &shown);
    sheet.row(4.0);
    let cost = cost(&index);
    let Some(schema) = index.schema else {
        sheet.offers.push(example(world));
        let title = match command {
            Some(Line::Scan { filter: Some(filter), .. }) => {
                text!("Scan with the filter {filter}", filter)
            }
            _ => text!("{table} has no index", table = index.table.name),
        };
        let placed = || text!("Only the partition key tells which node has an item.").into();
        return sheet.finish(title, cost.unwrap_or_else(placed));
    };
    let (name, queued, entries) = (&schema.name, index.queued().count(), &shown.entries);
    let outdated = [Lack::Remove, Lack::Add, Lack::Change].map(Some);
    let outdated = outdated.into_iter().find_map(|lack| entries.iter().find(|it| it.lack == lack));
    // An update stays queued until its acknowledgement arrives, although the entry has it.
    let is_behind = outdated.is_some() || queued > SEARCHED;
    if let Some(since) = world.oldest_update_of(&index.name).filter(|_| queued > 0 && is_behind) {
        let (queued, lag) = (counts::grouped(queued), counts::span(world.now().since(since)));
        sheet.paragraph(&text!("Queued updates: {queued} · lag {lag}", queued, lag), Ink::Warn);
    }
    let is_filling = world.filling(index.table, schema).next().is_some();
    sheet.offers.push(match is_filling || is_behind {
        true => outdated
            .and_then(|it| Offer::to_wake(world, &it.behind, "run 2s"))
            .unwrap_or_else(|| Offer::to_wait(Duration::from_ms(1_000))),
        false => example(world),
    });
    let is_frozen = world.gateway().stale().iter().any(|copy| copy.stands_for(&index.name));
    let title = match (is_filling, is_behind) {
        _ if is_frozen => text!("Index {name}: a rule makes reads stale", name),
        (true, _) => text!("Index {name}: backfilling", name),
        (false, true) => text!("Index {name} is out of date", name),
        _ if index.read.is_some_and(|it| it.0.source != index.name) => {
            text!("Index {name} was not used", name)
        }
        _ if let Some(Line::Query { condition, .. }) = &command => {
            text!("Query for {condition}", condition)
        }
        (false, false) => text!("Index {name} is up to date", name),
    };
    let sentence = match outdated.map(|it| (it.lack, &it.value, it.item.in_table())) {
        Some((Some(Lack::Remove), value, key)) => {
            text!("A query for {value} can still return {key}.", value, key)
        }
        Some((Some(Lack::Add), value, key)) => {
            text!("A query for {value} can miss {key}.", value, key)
        }
        Some((_, value, key)) => {
            text!("A query for {value} can return an old version of {key}.", value, key)
        }
        None if let Some(cost) = cost => cost,
        None => text!("An entry is placed by the index's key, and can lag behind its item.").into(),
    };
    sheet.finish(title, sentence)
}

/// Returns the command of a request. The trace has neither its filter nor the text of its condition.
fn command(session: &PageSession, request: RequestId) -> Option<Line> {
    let text = session.transcript.line_of(session.history().branch().id, request)?;
    Some(parse(text).ok()?.0)
}

fn kept<'a>(command: &Line, page: &'a Page) -> Option<Vec<&'a ItemKey>> {
    let filter = filter_and_projection(command).ok()?.0?;
    Some(page.items.iter().filter(|(_, item)| filter.holds(Some(item))).map(|it| &it.0).collect())
}

/// Says what the query or scan in focus has cost, compared with a scan of the whole table.
fn cost(index: &Index) -> Option<String> {
    let (request, read) = index.read.map(|(request, page)| (request, page.items.len()))?;
    let total = counts::items(index.world.extent_of(&index.table.name, |_| true).items as usize);
    let (items, nodes) = (counts::items(read), counts::nodes(index.asked.len()));
    Some(match request.is_scan() {
        true if let Some(kept) = &index.kept => text!(
            "This scan has read {items} on {nodes}. Its filter has kept {count}.",
            items,
            nodes,
            count = kept.len()
        ),
        true => text!("This scan has read {items} on {nodes}, before any filter.", items, nodes),
        false => text!(
            "This query has read {items} on {nodes}. A scan reads all {total}.",
            items,
            nodes,
            total
        ),
    })
}

fn example(world: &World) -> Offer {
    let table = new_table(world, "People");
    // A paused replica of the old entry keeps the lag on the screen. The write must not need it.
    let of_item = running_replicas(world, &table, "Ann");
    let of_entry = running_replicas(world, &format!("{table}/by-city"), "Rome");
    let has_spare = of_item.len() > usize::from(world.config().w);
    let paused =
        of_entry.iter().find(|it| !of_item.contains(it)).or(of_entry.first().filter(|_| has_spare));
    let pause = paused.map_or_else(String::new, |node| format!("pause {node}"));
    let via = via(of_item.iter().find(|it| Some(*it) != paused));
    let script = format!(
        r#"table {table} name
        index {table} by-city city
        put {table} Ann '{{"city":"Rome"}}'
        put {table} Bob '{{"city":"Lima"}}'
        put {table} Eve '{{"city":"Rome"}}'
        run 1s
        {pause}
        put {table} Ann '{{"city":"Oslo"}}' {via}"#
    );
    Offer::new(text!("Show an index that lags"), &script)
}
