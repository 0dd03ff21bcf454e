//! The view Index: items beside their entries in a global secondary index, and the updates between them.
//!
//! Only a few items have room: those whose entries are out of date, the one in focus, those that
//! a query has read, and others.

use super::Frame;
use super::offer::{Offer, new_table, running_replicas, via};
use crate::drawing::geometry::Point;
use crate::drawing::picture::{End, Ink, Picture, Sheet, band, width_of};
use crate::drawing::sheet::entry_height;
use crate::item::{keep_last, keys_of, newest};
use crate::session::{Journal, PageSession};
use crate::text;
use crate::text::counts;
use ringscope_engine::base::{Duration, NodeId, heap_sort};
use ringscope_engine::data::{IndexSchema, TableName, TableSchema};
use ringscope_engine::index::{base_of, decode_key, entry};
use ringscope_engine::protocol::{Answer, Note, Page, PageRequest};
use ringscope_engine::sim::{Event, EventKind, World};
use ringscope_engine::storage::ItemKey;

const ROW: f64 = 32.0;
/// The share of a card in the picture's width.
const CARD: f64 = 0.39;
const BESIDE_BAR: f64 = 96.0;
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

struct Index<'a> {
    world: &'a World,
    table: &'a TableSchema,
    schema: &'a IndexSchema,
    name: TableName,
    /// The query or scan in focus with its response, if it has read this table or one of its indexes.
    read: Option<(&'a PageRequest, &'a Page)>,
}

impl Index<'_> {
    fn keys_read(&self) -> impl Iterator<Item = &ItemKey> {
        self.read.iter().flat_map(|(_, page)| &page.items).map(|(key, _)| key)
    }

    /// The colour of an item or an entry that is up to date.
    fn ink(&self, key: &ItemKey, is_marked: bool) -> Ink {
        let unread = if is_marked { Ink::Good } else { Ink::Plain };
        if self.keys_read().any(|it| it == key) { Ink::Accent } else { unread }
    }

    /// The entry that the newest version of an item requires.
    fn wanted(&self, item: &ItemKey) -> Option<ringscope_engine::index::Update> {
        entry(self.table, self.schema, item, newest(self.world, item)?)
    }

    /// Compares an entry on its replicas with its item. None if it is rightly absent everywhere.
    fn entry(&self, key: &ItemKey) -> Option<FocusedEntry> {
        let item = base_of(self.table, key)?;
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
        let decoded = decode_key(self.table, self.schema, key.key())?;
        let values: Vec<_> =
            decoded.partition.iter().chain(&decoded.sort).map(ToString::to_string).collect();
        Some(FocusedEntry { key: key.clone(), item, value: values.join("/"), lack, behind })
    }

    fn queued(&self) -> impl Iterator<Item = &ItemKey> {
        self.world.index_updates().map(|(_, _, key, _)| key).filter(|key| *key.table() == self.name)
    }

    /// Chooses the items and the entries for so many rows, each in the order of their keys.
    fn rows(
        &self,
        focus: Option<&ItemKey>,
        updated: &[ItemKey],
        most: usize,
    ) -> (Vec<ItemKey>, Vec<FocusedEntry>) {
        let updated = updated.iter().rev().filter(|key| *key.table() == self.name);
        let searched =
            self.queued().take(SEARCHED).chain(keys_of(self.world, &self.name).take(SEARCHED));
        let outdated = updated.clone().chain(searched).filter_map(|key| self.entry(key));
        let outdated: Vec<FocusedEntry> = outdated.filter(|it| it.lack.is_some()).collect();
        let focus = focus
            .filter(|key| *key.table() == self.table.name && newest(self.world, key).is_some());
        let candidates = focus.into_iter().chain(outdated.iter().map(|it| &it.item)).cloned();
        let item_of = |key: &ItemKey| {
            if key.is_entry() { base_of(self.table, key) } else { Some(key.clone()) }
        };
        let candidates = candidates.chain(self.keys_read().chain(updated).filter_map(item_of));
        let (mut items, mut entries) = (Vec::<ItemKey>::new(), Vec::<FocusedEntry>::new());
        for item in candidates.chain(keys_of(self.world, &self.table.name).cloned()) {
            if items.len() + 1 >= most || entries.len() + 1 >= most {
                break;
            }
            let old = outdated.iter().filter(|it| it.item == item).map(|it| it.key.clone());
            for key in self.wanted(&item).map(|it| it.key).into_iter().chain(old) {
                if entries.len() < most && entries.iter().all(|it| it.key != key) {
                    entries.extend(self.entry(&key));
                }
            }
            if !items.contains(&item) {
                items.push(item);
            }
        }
        heap_sort(&mut items, |a, b| a.key().cmp(b.key()));
        heap_sort(&mut entries, |a, b| a.key.key().cmp(b.key.key()));
        (items, entries)
    }
}

pub fn draw(session: &PageSession, frame: &Frame) -> Picture {
    let (world, updates) = (session.world(), session.journal::<Updates>());
    let focus = frame.scene.focus.as_ref().map(|it| &it.key);
    let story = frame.scene.story.as_deref();
    let request = story.and_then(|it| it.page()).filter(|it| it.search().is_none());
    let read = match story.and_then(|it| it.answer.as_ref()) {
        Some((Answer::Page(page), _)) => request.zip(Some(&**page)),
        _ => None,
    };
    // Among equals, the last one is chosen: the first index of a table.
    let indexes = session.current_table().into_iter().flat_map(|table| {
        let global = table.indexes.iter().rev().filter(|it| it.is_global());
        global.map(move |schema| Index {
            world,
            table,
            schema,
            name: TableName::of_index(&table.name, &schema.name),
            read: read.filter(|(request, _)| request.source.belongs_to(&table.name)),
        })
    });
    let Some(index) = indexes.max_by_key(|it| {
        (request.map(|page| page.source == it.name), updates.index.as_ref() == Some(&it.name))
    }) else {
        return Picture::empty(
            text!("No global secondary index"),
            text!(
                "An index finds items by another attribute. Its entries have their own replicas, and are updated after the write."
            ),
            example(world),
        );
    };
    let mut sheet = Sheet::new(frame.size, &[text!("Entry"), text!("Item"), text!("State")]);
    let cost = cost(&mut sheet, &index);
    let below = if cost.is_some() { 34.0 } else { 70.0 };
    let rows = |height| {
        index.rows(focus, &updates.entries, sheet.fitting_rows(height, below).clamp(4, 10))
    };
    let (mut items, mut entries) = rows(ROW);
    // Long keys need higher rows, of which fewer have room.
    let needed = needed_height(sheet.width, &items, &entries);
    if needed > ROW {
        (items, entries) = rows(needed);
    }
    columns(&mut sheet, &index, &items, &entries, focus);
    let (name, queued) = (&index.schema.name, index.queued().count());
    let outdated = [Lack::Remove, Lack::Add, Lack::Change].map(Some);
    let outdated = outdated.into_iter().find_map(|lack| entries.iter().find(|it| it.lack == lack));
    // An update stays queued until its acknowledgement arrives, although the entry has it.
    let is_behind = outdated.is_some() || queued > SEARCHED;
    sheet.row(10.0);
    if let Some(since) = world.oldest_update_of(&index.name).filter(|_| queued > 0 && is_behind) {
        let (queued, lag) = (counts::grouped(queued), counts::span(world.now().since(since)));
        sheet.paragraph(&text!("Queued updates: {queued} · lag {lag}", queued, lag), Ink::Warn);
    }
    if let Some(FocusedEntry { value, behind, .. }) = outdated {
        let nodes = counts::names(behind);
        sheet.paragraph(
            &text!("The entry {value} is out of date on {nodes}.", value, nodes),
            Ink::Plain,
        );
    }
    let is_filling = world.filling(index.table, index.schema).next().is_some();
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
        None if let Some(cost) = cost => cost.into(),
        None => {
            text!("Entries are sorted by the index's key, and can lag behind their items.").into()
        }
    };
    sheet.finish(title, sentence)
}

/// Compares what a request has read with a scan of the whole table: draws two bars, and returns a sentence.
fn cost(sheet: &mut Sheet, index: &Index) -> Option<&'static str> {
    let (request, read) = index.read.map(|(request, page)| (request, page.items.len()))?;
    let total = index.world.extent_of(&index.table.name, |_| true).items as usize;
    let (name, sentence) = match request.is_scan() {
        true => (text!("This scan"), text!("A scan also reads the items that its filter drops.")),
        false => (text!("This query"), text!("A query reads one range of one partition key.")),
    };
    for (name, count, ink) in [(name, read, Ink::Accent), (text!("Full scan"), total, Ink::Plain)] {
        let share = count as f64 / total.max(read).max(1) as f64;
        let ends = [BESIDE_BAR, BESIDE_BAR + share * (sheet.width - 2.0 * BESIDE_BAR)];
        sheet.bar_row([name, &counts::items(count)], ends, ink, 18.0);
    }
    sheet.row(8.0);
    Some(sentence)
}

/// The entry that an item should have.
fn entry_of<'a>(item: &ItemKey, entries: &'a [FocusedEntry]) -> Option<&'a FocusedEntry> {
    entries.iter().find(|it| it.item == *item && it.lack != Some(Lack::Remove))
}

/// The height of a row at which no card is cut.
fn needed_height(width: f64, items: &[ItemKey], entries: &[FocusedEntry]) -> f64 {
    let bare = items.iter().filter(|it| entry_of(it, entries).is_none());
    let bare = bare.map(|it| (it, text!("no entry")));
    let cards = bare.chain(entries.iter().map(|it| (&it.item, &*it.value)));
    let heights =
        cards.map(|(item, value)| entry_height([&item.in_table(), value], width * CARD - 1.0));
    heights.fold(0.0, f64::max) + 7.0
}

/// Draws the items at the left, the entries at the right, and a line from each item to its entries.
fn columns(
    sheet: &mut Sheet,
    index: &Index,
    items: &[ItemKey],
    entries: &[FocusedEntry],
    focus: Option<&ItemKey>,
) {
    let card = sheet.width * CARD;
    let (right, y) = (sheet.width - card, sheet.row(22.0));
    let (table, name) = (index.table.name.as_str(), index.schema.name.as_str());
    let is_whole = keys_of(index.world, &index.table.name).all(|it| items.contains(it));
    let table = if is_whole { table.to_owned() } else { text!("{table} (some items)", table) };
    sheet.left(0.0, y, &table, Ink::Strong);
    let is_beside = width_of(&format!("{table}  {name}"), Ink::Strong) <= sheet.width;
    let y = if is_beside { y } else { sheet.row(18.0) };
    sheet.right(y, name, Ink::Strong);
    let value_of = |item: &ItemKey| match entry_of(item, entries) {
        Some(entry) => &entry.value,
        None if newest(index.world, item).is_none_or(|it| it.is_tombstone()) => text!("deleted"),
        None => text!("no entry"),
    };
    let needed = needed_height(sheet.width, items, entries);
    let (top, count) = (sheet.y, items.len().max(entries.len()));
    let height = sheet.share(count, 48.0, [needed.min(3.0 * ROW), needed.max(42.0)]);
    let y_of = |row: usize| top + (row as f64 + 0.5) * height;
    sheet.row(count as f64 * height);
    for (row, item) in items.iter().enumerate() {
        let is_marked =
            focus == Some(item) || entries.iter().any(|it| it.item == *item && it.lack.is_some());
        let value = value_of(item);
        let area = band(1.0, card, y_of(row), height - 7.0);
        sheet.entry(area, [&item.in_table(), value], index.ink(item, is_marked), true);
        sheet.spot(area, format!("{item}: {value}"), Some(item));
    }
    let mut arrows = Vec::new();
    for (row, FocusedEntry { key, item, value, lack, behind }) in entries.iter().enumerate() {
        let nodes = counts::names(behind);
        let (ink, verb, state) = match lack {
            None => (index.ink(key, focus == Some(item)), "", text!("Up to date").into()),
            Some(Lack::Add) => (Ink::Accent, text!("add"), text!("Missing on {nodes}", nodes)),
            Some(Lack::Remove) => {
                (Ink::Warn, text!("remove"), text!("Not yet removed on {nodes}", nodes))
            }
            Some(Lack::Change) => {
                (Ink::Warn, text!("update"), text!("Old version on {nodes}", nodes))
            }
        };
        let area = band(right, sheet.width - 1.0, y_of(row), height - 7.0);
        sheet.entry(area, [value, &item.in_table()], ink, *lack != Some(Lack::Add));
        sheet.spot(area, format!("{value} → {}: {state}", item.in_table()), Some(item));
        sheet.facts.add(&[value, &item.in_table(), &state]);
        let from = items.iter().position(|it| it == item).expect("each entry has its item");
        let ends = [Point::new(card, y_of(from)), Point::new(right, y_of(row))];
        match lack {
            None => sheet.line(ends, ink, true),
            Some(_) => arrows.push((ends, verb)),
        }
    }
    for ([from, to], verb) in arrows {
        sheet.arrow([from, to], Ink::Accent, End::UnderWay);
        let mut places = [0.5, 0.8, 1.0]
            .map(|it| Point::new(sheet.width / 2.0, from.toward(to, it).y))
            .into_iter();
        places.any(|at| sheet.pill(at, verb, Ink::Accent, right - card));
    }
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
