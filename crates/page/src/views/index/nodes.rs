//! The drawing of the view Index: a row for each node, with its items at the left and its entries at the
//! right. So an update crosses only the gap between them. Each is drawn on one of its replicas, and an entry
//! that lacks an update on all those that lack it.

use super::{FocusedEntry, Index, Lack, Shown};
use crate::drawing::element::Element;
use crate::drawing::geometry::Point;
use crate::drawing::labels::shortened;
use crate::drawing::picture::{Anchor, Area, End, Ink, Shape, Sheet, band};
use crate::drawing::sheet::{entry_height, wrapped};
use crate::item::{Values, keys_of, newest};
use crate::ring::scene::Scene;
use crate::text;
use crate::text::counts;
use ringscope_engine::base::NodeId;
use ringscope_engine::index::base_of;
use ringscope_engine::storage::ItemKey;

/// Number of nodes up to which those without a shown item have a row too, if there is room.
const FEW_NODES: usize = 6;
/// Number of items that an answer names.
const NAMED: usize = 3;
/// The space around the cards of a node, and between two nodes.
const PADDING: f64 = 3.0;
const GAP: f64 = 4.0;
/// The height of a heading's line, and of the line below the nodes.
const HEADING: f64 = 15.0;
const BELOW: f64 = 24.0;
const EMPTY_ROW: f64 = 24.0;
const TALLEST_CARD: f64 = 34.0;
/// The width from which a row has room for the word "asked".
const WIDE: f64 = 480.0;

/// Draws the answer of the query or scan in focus.
pub(super) fn answer(sheet: &mut Sheet, index: &Index, is_stale: bool) {
    let Some((request, page)) = index.read else { return };
    let item =
        |key: &ItemKey| base_of(index.table, key).filter(|_| key.is_entry()).unwrap_or(key.clone());
    let is_raw = request.is_scan() && index.kept.is_none();
    let keys = index.kept.clone().unwrap_or_else(|| page.items.iter().map(|it| &it.0).collect());
    let names = keys.iter().map(|key| shortened(&item(key).in_table(), 14));
    let items = match keys.len() {
        1..=NAMED if !is_raw && keys.len() as f64 * 110.0 < sheet.width - 90.0 => {
            Vec::from_iter(names).join(", ")
        }
        count => counts::items(count),
    };
    let (words, ink) = match () {
        () if is_raw => (text!("The scan has read {items}", items), Ink::Accent),
        () if is_stale => (text!("Stale answer: {items}", items), Ink::Warn),
        () => (text!("Answer: {items}", items), Ink::Good),
    };
    let at = Point::new(sheet.width / 2.0, sheet.row(26.0));
    sheet.pill(at, &words, ink, sheet.width);
}

/// The room of the rows.
pub(super) struct Room<'a> {
    index: &'a Index<'a>,
    scene: &'a Scene,
    width: f64,
    height: f64,
    /// The left and right edges of the items' cards, and of the entries'.
    columns: [[f64; 2]; 2],
}

/// A node with the shown items and entries that belong on it.
struct Row<'a> {
    node: NodeId,
    items: Vec<&'a ItemKey>,
    entries: Vec<&'a FocusedEntry>,
}

impl Row<'_> {
    fn lines(&self) -> usize {
        self.items.len().max(self.entries.len())
    }

    fn height(&self, line: f64) -> f64 {
        (self.lines() as f64 * line + PADDING).max(EMPTY_ROW)
    }
}

/// A line above a column, with its row and its left edge.
type Heading = (usize, f64, String, Ink);

fn height_of(headings: &[Heading]) -> f64 {
    headings.iter().map(|it| it.0 + 1).max().unwrap_or(0) as f64 * HEADING + 2.0
}

impl<'a> Room<'a> {
    pub fn of(sheet: &Sheet, index: &'a Index<'a>, scene: &'a Scene) -> Self {
        let (left, right) = (if sheet.width < WIDE { 28.0 } else { 84.0 }, sheet.width - 5.0);
        let card = (right - left) * if sheet.width < WIDE { 0.39 } else { 0.36 };
        let columns = match index.schema {
            Some(_) => [[left, left + card], [right - card, right]],
            None => [[left, right.min(left + 260.0)]; 2],
        };
        let mut room = Self { index, scene, width: sheet.width, height: 0.0, columns };
        let below = if index.queued().next().is_some() { BELOW } else { GAP };
        room.height = sheet.height - sheet.y - height_of(&room.headings(false)) - below;
        room
    }

    fn rows<'s>(&self, shown: &'s Shown) -> Vec<Row<'s>> {
        let is_on = |key: &ItemKey, node| self.index.replica(key) == node;
        let has_entry = |entry: &FocusedEntry, node| match entry.lack {
            Some(_) => entry.behind.contains(&node),
            None => is_on(&entry.key, node),
        };
        let row = |node| Row {
            node,
            items: shown.items.iter().filter(|it| is_on(it, node)).collect(),
            entries: shown.entries.iter().filter(|it| has_entry(it, node)).collect(),
        };
        let mut rows = Vec::from_iter(self.scene.seated().map(|it| row(it.node)));
        // An empty row must mean an empty node.
        if rows.len() > FEW_NODES
            || self.line(&rows) < self.least_line(shown)
            || !self.is_whole(shown)
        {
            rows.retain(|it| it.lines() > 0);
        }
        rows
    }

    fn is_whole(&self, shown: &Shown) -> bool {
        keys_of(self.index.world, &self.index.table.name).all(|it| shown.items.contains(it))
    }

    /// The height of a line in which no card is cut.
    fn least_line(&self, shown: &Shown) -> f64 {
        let [left, right] = self.columns[0];
        let items = shown.items.iter().map(|it| (it, self.value_of(it, shown)));
        let cards = items.chain(shown.entries.iter().map(|it| (&it.item, it.value.clone())));
        let heights =
            cards.map(|(item, value)| entry_height([&item.in_table(), &value], right - left - 1.0));
        heights.fold(0.0, f64::max).clamp(21.0, 96.0) + PADDING
    }

    /// The height that is left for each line.
    fn line(&self, rows: &[Row]) -> f64 {
        let lines: usize = rows.iter().map(Row::lines).sum();
        let others = rows.iter().map(|it| GAP + if it.lines() > 0 { PADDING } else { EMPTY_ROW });
        (self.height - others.sum::<f64>()) / lines.max(1) as f64
    }

    pub fn fits(&self, shown: &Shown) -> bool {
        self.line(&self.rows(shown)) >= self.least_line(shown)
    }

    /// Returns the value that an item is indexed by. Without an index, it is the item's attributes.
    fn value_of(&self, item: &ItemKey, shown: &Shown) -> String {
        let content = newest(self.index.world, item).and_then(|it| it.item.as_deref());
        let mut own = shown.entries.iter().filter(|it| it.item == *item);
        match (own.find(|it| it.lack != Some(Lack::Remove)), content) {
            (Some(entry), _) => entry.value.clone(),
            (None, None) => text!("deleted").into(),
            (None, Some(_)) if self.index.schema.is_some() => text!("no entry").into(),
            (None, Some(own)) => Values::of(Some(self.index.table), &[]).of_all(own),
        }
    }

    pub fn draw(&self, sheet: &mut Sheet, shown: &Shown) {
        let headings = self.headings(self.is_whole(shown));
        for (row, x, line, ink) in &headings {
            let at = Point::new(*x, sheet.y + (*row as f64 + 0.5) * HEADING);
            sheet.text(at, Anchor::Start, line, *ink, self.width - x);
        }
        sheet.row(height_of(&headings));
        let (rows, least) = (self.rows(shown), self.least_line(shown));
        let line = self.line(&rows).min(TALLEST_CARD + PADDING).max(least);
        // Spare height makes the rows of the nodes taller.
        let lines: usize = rows.iter().map(Row::lines).sum();
        let spare = (self.line(&rows) - line).max(0.0) * lines as f64 / rows.len() as f64;
        let mut cards: Vec<(NodeId, &ItemKey, Area)> = Vec::new();
        for row in &rows {
            let height = row.height(line) + spare.min(24.0);
            let y = sheet.row(height + GAP);
            self.frame(sheet, row.node, band(1.0, self.width - 1.0, y, height));
            let area = |[left, right]: [f64; 2], at: usize, count: usize| {
                band(left, right, y + (at as f64 - (count - 1) as f64 / 2.0) * line, line - PADDING)
            };
            for (at, item) in row.items.iter().enumerate() {
                let area = area(self.columns[0], at, row.items.len());
                self.item(sheet, shown, (row.node, item), area);
                cards.push((row.node, item, area));
            }
            for (at, entry) in row.entries.iter().enumerate() {
                let area = area(self.columns[1], at, row.entries.len());
                self.entry(sheet, (row.node, entry), area);
                cards.push((row.node, &entry.key, area));
            }
        }
        for entry in &shown.entries {
            sheet.facts.add(&[&entry.value, &entry.item.in_table(), &state(entry)]);
            self.lines(sheet, entry, &cards);
        }
    }

    /// Returns the lines above the columns.
    fn headings(&self, is_whole: bool) -> Vec<Heading> {
        let Index { world, table, schema, .. } = *self.index;
        let name = match is_whole {
            true => table.name.to_string(),
            false => text!("{table} (some items)", table = table.name),
        };
        let index = schema.map(|it| (it.name.to_string(), &it.partition[0].name));
        let [[left, _], [middle, _]] = self.columns;
        let room = if index.is_some() { middle - left - 6.0 } else { self.width - left };
        let places = [(left, room), (middle, self.width - middle)];
        let columns = [(name, &table.partition_key.name)].into_iter().chain(index).zip(places);
        let mut all = Vec::new();
        for ((name, key), (x, room)) in columns {
            let placed = match world.config().n {
                1 => text!("placed by {key}", key),
                n => text!("placed by {key}, 1 of {n} replicas", key, n),
            };
            let lines = [(&name, Ink::Strong), (&placed, Ink::Plain)].into_iter().flat_map(
                |(text, ink)| wrapped(text, ink, room, 3).into_iter().map(move |it| (it, ink)),
            );
            all.extend(lines.enumerate().map(|(row, (line, ink))| (row, x, line.to_owned(), ink)));
        }
        all
    }

    fn is_cut_off(&self, node: NodeId) -> bool {
        let splits = &self.scene.trouble.splits;
        let mut others = self.scene.seated().filter(|it| it.node != node);
        !splits.is_empty() && others.all(|other| splits.iter().any(|it| it.cuts(node, other.node)))
    }

    fn frame(&self, sheet: &mut Sheet, node: NodeId, area: Area) {
        let (is_asked, y) = (self.index.asked.contains(&node), area[0].y.midpoint(area[1].y));
        let is_up = self.index.world.is_up(node);
        let frame =
            Element::rect(area, 8.0).set("fill", "none").dashed(!is_up || self.is_cut_off(node));
        sheet.add(Shape::Element(
            frame
                .stroke(if is_asked { "accent" } else { "edge" }, if is_asked { 2.6 } else { 0.9 }),
        ));
        sheet.node_within(self.columns[0][0] - 4.0, Point::new(14.5, y), 10.0, node, is_up);
        if is_asked && self.width >= WIDE {
            sheet.left(29.0, y, text!("asked"), Ink::Accent);
        } else if self.is_cut_off(node) && self.width >= WIDE {
            sheet.left(29.0, y, text!("isolated"), Ink::Bad);
        }
    }

    fn item(&self, sheet: &mut Sheet, shown: &Shown, (node, item): (NodeId, &ItemKey), area: Area) {
        let world = self.index.world;
        let is_marked = self.index.focus == Some(item)
            || shown.entries.iter().any(|it| it.item == *item && it.lack.is_some());
        let stored = world.store(node).and_then(|it| it.get(item)).map(|it| it.stamp());
        let (has_it, value) =
            (stored == newest(world, item).map(|it| it.stamp), self.value_of(item, shown));
        let ink = if has_it { self.index.ink(node, item, is_marked) } else { Ink::Plain };
        sheet.entry(area, [&item.in_table(), &value], ink, has_it);
        sheet.spot(area, format!("{item}: {value}"), Some(item));
    }

    fn entry(&self, sheet: &mut Sheet, (node, entry): (NodeId, &FocusedEntry), area: Area) {
        let FocusedEntry { key, item, value, lack, .. } = entry;
        let (ink, is_stored) = match lack {
            Some(Lack::Add) => (Ink::Accent, false),
            Some(_) => (Ink::Warn, true),
            None => (self.index.ink(node, key, self.index.focus == Some(item)), true),
        };
        sheet.entry(area, [value, &item.in_table()], ink, is_stored);
        sheet.spot(area, format!("{value} → {}: {}", item.in_table(), state(entry)), Some(item));
    }

    /// Draws an arrow for each update that is on its way, and joins an item in focus to its entry.
    fn lines(&self, sheet: &mut Sheet, entry: &FocusedEntry, cards: &[(NodeId, &ItemKey, Area)]) {
        let edge = |key: &ItemKey, node: NodeId, side: usize| {
            let (.., area) = cards.iter().find(|it| it.0 == node && it.1 == key)?;
            Some(Point::new(area[side].x, area[0].y.midpoint(area[1].y)))
        };
        let first = |key: &ItemKey| self.index.replica(key);
        let Some(from) = edge(&entry.item, first(&entry.item), 1) else { return };
        let (verb, ink) = match entry.lack {
            Some(Lack::Add) => (text!("add"), Ink::Accent),
            Some(Lack::Remove) => (text!("remove"), Ink::Warn),
            Some(Lack::Change) => (text!("update"), Ink::Warn),
            None => {
                let is_read = self.index.keys_read().any(|it| *it == entry.key);
                let is_marked = is_read || self.index.focus == Some(&entry.item);
                let to = edge(&entry.key, first(&entry.key), 0).filter(|_| is_marked);
                return to.into_iter().for_each(|to| sheet.line([from, to], Ink::Plain, true));
            }
        };
        let ends = Vec::from_iter(entry.behind.iter().filter_map(|it| edge(&entry.key, *it, 0)));
        ends.iter().for_each(|to| sheet.arrow([from, *to], ink, End::UnderWay));
        let gap = self.columns[1][0] - self.columns[0][1];
        let mut places =
            ends.iter().flat_map(|to| [0.6, 0.85, 0.35].map(|it| from.toward(*to, it).y));
        places.any(|y| sheet.pill(Point::new(from.x + gap / 2.0, y), verb, ink, gap + 24.0));
    }
}

fn state(FocusedEntry { lack, behind, .. }: &FocusedEntry) -> String {
    let nodes = counts::names(behind);
    match lack {
        None => text!("Up to date").into(),
        Some(Lack::Add) => text!("Missing on {nodes}", nodes),
        Some(Lack::Remove) => text!("Not yet removed on {nodes}", nodes),
        Some(Lack::Change) => text!("Old version on {nodes}", nodes),
    }
}
