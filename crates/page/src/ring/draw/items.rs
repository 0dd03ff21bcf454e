//! The items at the rim: their dots or their density, their names, and the item in focus with its index
//! entries.

use super::colour;
use crate::drawing::element::Element;
use crate::drawing::geometry::{Point, at_turn};
use crate::drawing::paths::push_sector;
use crate::drawing::picture::{Anchor, Ink};
use crate::drawing::svg;
use crate::ring::items::{Dot, Items, SECTORS, State};
use crate::ring::layout::{Band, Layout};
use crate::ring::names::{Name, Subject};
use crate::ring::numbers::turn_of_item;
use crate::ring::scene::{Focus, Scene};
use crate::ring::touch::Span;
use crate::text;
use crate::text::counts;
use ringscope_engine::ring::{Positions, Token};

#[derive(Clone, PartialEq)]
pub struct Dots {
    cluster: u64,
    pub items: Items,
    /// The parts of the ring whose items light up.
    lit: Vec<Span>,
    /// Whether each item has the colour of its replica 1.
    has_colours: bool,
    band: Band,
    positions: Option<Positions>,
}

impl Dots {
    pub fn of(scene: &Scene, layout: &Layout, lit: &[Span]) -> Option<Self> {
        let (cluster, items, band) = (scene.cluster, scene.items.clone(), layout.band);
        // The density does not light up, so it need not be counted again under the pointer.
        let lit = if items.dots().is_empty() { Vec::new() } else { lit.to_vec() };
        (!layout.is_stage).then_some(Self {
            cluster,
            items,
            lit,
            has_colours: scene.is_about_placement(),
            band,
            positions: layout.positions,
        })
    }

    /// `density` is needed only for many items.
    pub fn element(&self, density: &[u32]) -> Element {
        let all = Element::group("item-dots").set("aria-hidden", "true");
        match &self.items {
            Items::Dots(dots) => {
                // An unseen, larger dot below each one makes it easier to hit.
                let places =
                    dots.iter().map(|it| place_of(it.key.position, self.band, self.positions));
                let reach: String = places.map(|at| format!("M{at}h.1")).collect();
                let reach = Element::new("path").class("item-reach").set("d", &reach).rounded();
                let all = all.child(reach.set("stroke-width", "14"));
                dots.iter().map(|dot| self.dot(dot)).fold(all, Element::child)
            }
            Items::Many(_) => all.child(self.bars(density)),
        }
    }

    fn dot(&self, dot: &Dot) -> Element {
        let lit = self.lit.iter().find(|span| span.contains(dot.key.position)).map(|it| it.node);
        let radius = if self.band.0 < 100.0 || !self.has_colours { 2.2 } else { 2.8 };
        let radius = radius * lit.map_or(1.0, |_| 1.6);
        let disc =
            disc(dot.key.position, place_of(dot.key.position, self.band, self.positions), radius);
        let disc = disc.class(if lit.is_some() { "item is-lit" } else { "item" });
        let disc =
            if lit.is_some() || self.lit.is_empty() { disc } else { disc.set("opacity", ".3") };
        let own = lit.or(self.has_colours.then_some(dot.node)).map_or("edge".to_owned(), colour);
        let state = match dot.state {
            State::Stored if dot.count > 1 => &counts::items(dot.count),
            State::Stored => text!("Click to select it"),
            State::Differs => text!("Its replicas differ"),
            State::Expired => text!("expired"),
            State::Deleted => text!("deleted"),
        };
        let disc = match dot.state {
            State::Stored => disc.fill(&own),
            State::Differs => disc.fill(&own).stroke("amber", 2.2),
            State::Expired | State::Deleted => disc.fill("surface").stroke("edge", 1.3),
        };
        disc.title(&format!("{}: {state}", dot.key))
    }

    /// A bar for the items of each sector.
    fn bars(&self, sectors: &[u32]) -> Element {
        let (outer, most) = (self.band.inner() - 3.0, sectors.iter().copied().max().unwrap_or(1));
        let mut path = String::new();
        for (at, count) in sectors.iter().enumerate().filter(|(_, count)| **count > 0) {
            let [from, to] = [0.15, 0.85].map(|share| (at as f64 + share) / SECTORS as f64);
            let inner = outer - 1.0 - 10.0 * f64::from(*count) / f64::from(most);
            push_sector(&mut path, from, to, inner, outer);
        }
        let bars = Element::area(&path, "edge").class("item-density").set("opacity", ".6");
        bars.set("stroke-width", "4")
            .title(text!("Items: the higher a bar, the more. Click to select one."))
    }
}

/// A click on it selects the item at this position.
fn of_item(element: Element, position: Token) -> Element {
    element.set("data-item", &(position.0 >> 64).to_string())
}

fn place_of(position: Token, band: Band, positions: Option<Positions>) -> Point {
    at_turn(turn_of_item(position, positions), band.rim())
}

fn disc(position: Token, at: Point, radius: f64) -> Element {
    of_item(Element::circle(at, radius), position)
}

/// Hot items, index entries, the item in focus with the numbers of its replicas, and all names.
pub(super) fn names(scene: &Scene, layout: &Layout) -> Element {
    let (mut all, place) = (Element::new("g"), |it| place_of(it, layout.band, layout.positions));
    let state = |position: Token| {
        let dot = scene.items.dots().iter().find(|dot| dot.key.position == position);
        dot.map_or(State::Stored, |dot| dot.state)
    };
    let words = |name: &Name, position: Option<Token>| {
        let (colour, is_bold) = (&name.ink.variables()[0], name.ink != Ink::Plain);
        let words = svg::text(name.rect.centre, &name.text, Anchor::Middle, colour, is_bold);
        match position.map(state) {
            Some(State::Deleted) => words.set("text-decoration", "line-through"),
            Some(State::Expired) => words.set("font-style", "italic"),
            _ => words.halo(),
        }
    };
    all.children.extend(layout.ranks.iter().map(|rank| {
        let pill = Element::rect(rank.rect.corners(), rank.rect.size[1] / 2.0);
        Element::group("walk-owner")
            .child(pill.fill(&colour(rank.node)).stroke("surface", 1.2))
            .child(svg::text(rank.rect.centre, &rank.text, Anchor::Middle, "on-fill", true))
    }));
    if let Some(Focus { key, walk, .. }) = &scene.focus {
        let fill = match (state(key.position), walk.first()) {
            (State::Deleted | State::Expired, _) => "surface",
            // Without a search, a puzzle asks for its node.
            (_, Some(_)) if scene.is_about_placement() => &colour(scene.lists.at(key.position)[0]),
            _ => "text",
        };
        let pin = Element::circle(place(key.position), 4.5);
        let pin = pin.fill(fill).stroke("text", 1.5);
        let mut group = Element::group("walk-key").title(&match scene.guide {
            Some(_) => key.to_string(),
            None => text!("{key}: click to inspect it", key),
        });
        let name = layout.names.iter().find(|name| name.subject == Subject::Focus);
        group.children.extend(name.map(|name| words(name, Some(key.position))));
        all.children.push(group.child(pin));
    }
    for (key, share) in &scene.hot {
        let dot = disc(key.position, place(key.position), 3.5).class("is-hot").fill("bad");
        let glow = dot.stroke("bad", 7.0 + f64::from(*share.min(&40)) * 0.3);
        let words = text!("{key}: {share}% of the requests", key, share);
        all.children.push(glow.set("stroke-opacity", ".25").title(&words));
    }
    // An index entry has its own key, and so its own place. It is hollow while a replica is behind.
    for (number, entry) in scene.shown_entries().iter().enumerate() {
        let at = place(entry.key.position);
        let fill = if entry.in_step < entry.owners { "surface" } else { "accent" };
        let mark = Element::area(&format!("M{at}m0 -6l6 6l-6 6l-6 -6Z"), fill).class("entry-mark");
        let mark = mark.stroke("accent", 1.3).set("data-entry", &number.to_string());
        all.children.push(mark.title(&entry.words()));
    }
    all.children.extend(layout.names.iter().filter_map(|name| match name.subject {
        Subject::Focus => None,
        Subject::Item(at) => Some(of_item(words(name, Some(at)), at).class("item-name")),
        Subject::Entry | Subject::Number => Some(words(name, None)),
        Subject::Arc => Some(words(name, None).class("arc-letter")),
    }));
    all
}
