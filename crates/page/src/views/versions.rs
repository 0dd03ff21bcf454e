//! The view Versions: which version of an item replaces which (Dynamo paper, figure 3).
//!
//! In a table that keeps siblings, vector clocks decide, and the graph can branch. Where the last writer
//! wins, timestamps decide, and it is a chain.

use super::Frame;
use super::offer::{Offer, new_table};
use crate::drawing::geometry::Point;
use crate::drawing::graph::Graph;
use crate::drawing::picture::{Anchor, Area, Ink, Picture, Sheet, width_of};
use crate::item::{ItemState, timestamp};
use crate::session::PageSession;
use crate::text;
use crate::text::counts;
use ringscope_engine::base::NodeId;
use ringscope_engine::data::Item;
use ringscope_engine::sim::{Replica, World};
use ringscope_engine::storage::{Held, Version};
use ringscope_scenario::quoted;

/// The height of a version's card, and the least height of its row.
const CARD: f64 = 52.0;
const ROW: f64 = 78.0;
const NARROWEST: f64 = 76.0;
/// Number of versions that are compared with each other.
const COMPARED: usize = 24;

/// Whether a replica that is offered both versions keeps only the first.
fn replaces(new: &Version, old: &Version) -> bool {
    match &new.context {
        Some(context) => context.contains(old.dot()),
        None => new.stamp > old.stamp,
    }
}

/// Arranges versions in rows, each below all those that it replaces.
fn rows<'a>(versions: &[&'a Version]) -> Vec<Vec<&'a Version>> {
    let (mut left, mut rows) = (versions.to_vec(), Vec::new());
    while !left.is_empty() {
        let (later, first): (Vec<&Version>, Vec<&Version>) =
            left.iter().partition(|new| left.iter().any(|old| replaces(new, old)));
        // Contexts that were typed by hand can contain each other.
        let (row, rest) = if first.is_empty() { (later, first) } else { (first, later) };
        rows.push(row);
        left = rest;
    }
    rows
}

/// A version's vector clock as `A 2 · B 1`, or its timestamp. A node gets a prime for each restart.
fn clock(version: &Version, world: &World) -> String {
    let Some(mut context) = version.context.as_deref().cloned() else {
        return text!(
            "timestamp {time}",
            time = timestamp(version.stamp, world.numbers_versions())
        );
    };
    context.insert(version.dot());
    let entries = context.spans().map(|(node, starts, first, last)| {
        let node = text::name(node);
        let primes = "′".repeat(starts.0.clamp(1, 5) as usize - 1);
        match first {
            1 => format!("{node}{primes} {last}"),
            _ => format!("{node}{primes} {first}-{last}"),
        }
    });
    entries.collect::<Vec<_>>().join(" · ")
}

pub fn draw(session: &PageSession, frame: &Frame) -> Picture {
    let world = session.world();
    let known = frame.scene.focus.as_ref().zip(frame.scene.item.as_deref());
    let Some((focus, item, newest)) =
        known.and_then(|(focus, item)| Some((focus, item, item.newest.as_ref()?)))
    else {
        return Picture::empty(
            text!("No stored item is selected"),
            text!(
                "Each write creates a version. Vector clocks show whether it replaces another one, or is concurrent with it."
            ),
            example(session),
        );
    };
    let item = &item.widened();
    let mut versions: Vec<&Version> = item.log.versions().take(COMPARED).collect();
    let number = |version: &Version| item.log.number(version.stamp);
    for held in newest.versions().iter().rev().take(COMPARED) {
        if number(held).is_none() || versions.iter().all(|it| number(it) != number(held)) {
            versions.push(held);
        }
    }
    versions.sort_by_key(|it| (number(it), it.stamp));
    let columns = [text!("Version"), text!("Value"), text!("Clock"), text!("Stored on")];
    let mut sheet = Sheet::new(frame.size, &columns);
    let mut rows = rows(&versions);
    rows.drain(..rows.len().saturating_sub(sheet.fitting_rows(ROW, CARD - ROW).max(3)));
    let last = versions.last().expect("the newest version is among them");
    let is_lost = |it: &Version| {
        it.context.is_none() && number(it) > number(newest.newest()) && item.is_old(it.stamp)
    };
    let most = (sheet.width / NARROWEST) as usize;
    let shown =
        Vec::from_iter(rows.iter().flat_map(|it| &it[it.len().saturating_sub(most)..]).copied());
    let parents = (0..shown.len()).map(|at| parents(shown[at], &shown[..at])).collect();
    let graph = Graph { parents, card: [190.0, CARD], gaps: [ROW - CARD, 60.0] };
    let areas = graph.draw(&mut sheet);
    for ((version, area), parents) in shown.iter().zip(&areas).zip(&graph.parents) {
        let ink = match item.is_old(version.stamp) {
            true if is_lost(version) => Ink::Bad,
            true => Ink::Plain,
            false if newest.versions().len() > 1 => Ink::Warn,
            false => Ink::Good,
        };
        let mut texts = describe(version, item, &focus.replicas, world);
        if width_of(&texts[..2].join(" "), Ink::Strong) > area[1].x - area[0].x - 3.0 {
            texts[1] = item.values.of_item(version.item.as_deref()).short;
        }
        let writer = item.log.requests.iter().find(|story| story.written() == Some(version.stamp));
        if let Some((story, from)) = writer.zip(parents.last()) {
            let client = frame.scene.client_name(story.client_request.client);
            name_writer(&mut sheet, client, [areas[*from], *area], parents.len() > 1);
        }
        card(&mut sheet, *area, &texts, ink);
    }
    let (key, count) = (focus.key.in_table(), newest.versions().len());
    sheet.offers.push(if count > 1 { merge(item, newest) } else { example(session) });
    let winner = item.name(newest.stamp());
    let (title, sentence) = match newest.keeps_siblings() {
        true if count > 1 => (
            text!("{key}: {count} siblings", key, count),
            text!("The writes are concurrent: no vector clock contains another. A client must merge them.").into(),
        ),
        true => (
            text!("{key}: one current version", key),
            text!("A version replaces those that its vector clock contains.").into(),
        ),
        false if is_lost(last) => (
            text!("{key}: the last write is lost", key),
            text!("{lost} was written after {winner}, but has a lower timestamp.", lost = item.name(last.stamp), winner),
        ),
        false => (
            text!("{key}: the last writer wins", key),
            text!("The version with the highest timestamp replaces all others.").into(),
        ),
    };
    sheet.finish(title, sentence)
}

/// A version's name, its value, its clock, and the nodes that store it.
fn describe(
    version: &Version,
    item: &ItemState,
    replicas: &[Replica],
    world: &World,
) -> [String; 4] {
    let is_it = |it: &Version| item.is_same(it.stamp, version.stamp);
    let holders = replicas.iter().filter(|it| it.held.iter().flat_map(Held::versions).any(is_it));
    let holders: Vec<NodeId> = holders.map(|it| it.node).collect();
    let value = item.values.of_item(version.item.as_deref()).long;
    [item.name(version.stamp), value, clock(version, world), counts::names(&holders)]
}

fn card(sheet: &mut Sheet, area: Area, texts: &[String; 4], ink: Ink) {
    let [name, value, clock, nodes] = texts;
    let state = match ink {
        _ if !nodes.is_empty() => text!("on {nodes}", nodes),
        Ink::Bad => text!("lost").into(),
        Ink::Plain => text!("replaced").into(),
        _ => text!("hint").into(),
    };
    let lines = [(&*format!("{name} {value}"), Ink::Strong), (clock, ink), (&state, Ink::Plain)];
    sheet.card_of(area, &lines, ink, true);
    sheet.spot(area, lines.map(|it| it.0).join("; "), None);
    sheet.facts.add(&[name, value, clock, nodes]);
}

/// Returns the places of the versions that a new one replaces directly.
fn parents(new: &Version, earlier: &[&Version]) -> Vec<usize> {
    let replaced = || (0..earlier.len()).filter(|old| replaces(new, earlier[*old]));
    replaced().filter(|old| !replaced().any(|it| replaces(earlier[it], earlier[*old]))).collect()
}

/// Names the client that wrote a version, beside the arrow between two cards.
fn name_writer(sheet: &mut Sheet, client: String, cards: [Area; 2], is_merge: bool) {
    let [from, to] = cards.map(|[one, other]| one.toward(other, 0.5));
    let words = if is_merge { text!("merged by {client}", client) } else { client };
    let (x, y) = (to.toward(from, 0.4).x, to.y - CARD / 2.0 - 12.0);
    let (x, anchor) = if to.x < from.x && !is_merge {
        (x - 14.0, Anchor::End)
    } else {
        (x + 14.0, Anchor::Start)
    };
    sheet.text(Point::new(x, y), anchor, &words, Ink::Plain, sheet.width);
}

/// Writes all attributes of all siblings, with their context. Of two values for one attribute, the later
/// one stays.
fn merge(item: &ItemState, siblings: &Held) -> Offer {
    let mut attributes: Vec<(Box<str>, _)> = Vec::new();
    for (name, value) in siblings.live().flat_map(|(_, item)| item.iter()) {
        attributes.retain(|(other, _)| **other != *name);
        attributes.push((name.into(), value.clone()));
    }
    let merged = Item::from_attributes(attributes).expect("no name comes twice").to_json();
    let (table, key) = crate::session::lines::names(&item.log.key);
    let [table, key, merged, context] =
        [table, key, merged, siblings.context().to_string()].map(|it| quoted(&it).to_string());
    Offer::new(
        text!("Merge the siblings"),
        &format!("put {table} {key} {merged} context={context}"),
    )
}

fn example(session: &PageSession) -> Offer {
    let table = new_table(session.world(), "Carts");
    // A server does not remember a client's last read. Then the first version stays a sibling.
    let context = if session.history().is_live() { "nothing" } else { "last" };
    let script = format!(
        r#"table {table} id resolve=siblings
        put {table} cart '{{"milk":1}}'
        get {table} cart
        client2: get {table} cart
        put {table} cart '{{"milk":1,"eggs":6}}' context={context} wait=false
        client2: put {table} cart '{{"milk":1,"tea":1}}' context={context}"#
    );
    Offer::new(text!("Show two concurrent writes"), &script)
}
