//! The texts on the band and at its rim: the numbers of replicas, and the names of partitions and of a
//! few items. They are placed in the order of their importance. One that has no room is left out.

use std::f64::consts::TAU;

use super::items::{Dot, State};
use super::layout::Layout;
use super::numbers;
use super::scene::{Focus, Scene};
use super::touch::Span;
use crate::drawing::geometry::{CENTRE, Rect, at_turn, beside};
use crate::drawing::labels::shortened;
use crate::drawing::picture::{Ink, LINE, width_of};
use crate::text;
use ringscope_engine::base::NodeId;
use ringscope_engine::ring::{SearchStep, Token, Verdict};

/// The height of a replica's number.
const RANK: f64 = 17.0;
/// The lengths to which a name is cut, one after the other, until it fits.
const LENGTHS: [usize; 5] = [24, 18, 12, 8, 5];
/// How far a name may slide along the ring, in pixels. Only that of the item in focus tries all of these.
const SLIDES: [f64; 13] =
    [0.0, -6.0, 6.0, -13.0, 13.0, -22.0, 22.0, -34.0, 34.0, -50.0, 50.0, -70.0, 70.0];
/// The length of the rim for each item that is named without a reason, in pixels.
const RIM_PER_NAME: f64 = 150.0;
/// The least radius of the rim at which a numbered ring names items without a reason, in pixels. In a smaller
/// one, a name with its position ends beside the dots of other items.
const RIM_FOR_POSITIONS: f64 = 110.0;
/// Number of items that are named because they light up, or are in an unusual state.
const MOST_NOTABLE: usize = 8;
/// Number of items up to which a numbered ring names all.
const EXERCISE: usize = 12;

/// A replica that the clockwise search has found.
#[derive(Clone, Debug, PartialEq)]
pub struct Rank {
    pub node: NodeId,
    /// Its place in the preference list, and its name.
    pub text: String,
    pub rect: Rect,
    /// The angle of its number: at its token, or later where numbers would overlap.
    pub turn: f64,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Subject {
    Focus,
    Item(Token),
    /// An index entry of the item in focus.
    Entry,
    /// A partition, or the token range of a node.
    Arc,
    /// A position on the scale, that of a token, or why the search skips a token.
    Number,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Name {
    pub subject: Subject,
    pub text: String,
    pub ink: Ink,
    pub rect: Rect,
}

/// The angle of a vnode's token. It is larger than that of the item.
pub fn ahead(focus: &Focus, step: &SearchStep) -> f64 {
    focus.key.position.turn() + Token(focus.key.position.distance_to(step.vnode.token)).turn()
}

/// Adds the numbers and the names to a layout that has its nodes and clients.
pub(super) fn place(layout: &mut Layout, scene: &Scene, lit: &[Span]) {
    // In a figure about one item, the others need no names.
    let is_plain = scene.is_plain || scene.is_figure && !scene.client_names.is_empty();
    let dots = if is_plain { &[] } else { scene.items.dots() };
    let suffix = |dot: &Dot| if dot.state == State::Differs { " ≠" } else { "" };
    if let Some(focus @ Focus { key, .. }) = &scene.focus {
        let pin = at_turn(layout.turn_of_item(key.position), layout.band.rim());
        layout.taken.add(Rect::at(pin).grown(3.0));
        if scene.is_about_placement() {
            place_ranks(layout, focus, scene.names_replicas);
        }
        let suffix = dots.iter().find(|dot| dot.key.position == key.position).map_or("", suffix);
        let suffix = position_after(&key.in_table(), key.position, layout) + suffix;
        let turn = layout.turn_of_item(key.position);
        name(layout, Subject::Focus, [&key.in_table(), &suffix], Ink::Strong, turn);
    }
    numbers::place_tokens(layout, scene);
    numbers::place_scale(layout, scene);
    place_skips(layout, scene);
    place_arcs(layout, scene);
    for entry in scene.shown_entries() {
        let turn = layout.turn_of_item(entry.key.position);
        name(layout, Subject::Entry, [&entry.index, ""], Ink::Accent, turn);
    }
    let item = |layout: &mut Layout, position: Token, [key, suffix]: [&str; 2], ink: Ink| {
        let suffix = position_after(key, position, layout) + suffix;
        name_item(layout, scene, position, [key, &suffix], ink)
    };
    for key in scene.guide.iter().flat_map(|it| &it.items) {
        if dots.iter().any(|dot| dot.key == *key) {
            item(layout, key.position, [&key.in_table(), ""], Ink::Strong);
        }
    }
    for (key, share) in &scene.hot {
        let suffixes = [&format!(" {share}%"), ""];
        suffixes.into_iter().any(|it| {
            item(layout, key.position, [&crate::load::hottest::label(key), it], Ink::Bad)
        });
    }
    // The other names give way to the messages of a request, and to traffic.
    let has_messages = scene.story.as_ref().is_some_and(|it| !it.is_over());
    if scene.queues.is_some() || lit.is_empty() && (has_messages || !scene.is_about_placement()) {
        return;
    }
    let ink = |dot: &Dot| match lit.iter().find(|span| span.contains(dot.key.position)) {
        Some(span) => Some(Ink::Node(span.node)),
        None if !lit.is_empty() || dot.state == State::Stored => None,
        None => Some(if dot.state == State::Differs { Ink::Warn } else { Ink::Plain }),
    };
    let notable: Vec<(&Dot, Ink)> = dots.iter().filter_map(|it| Some((it, ink(it)?))).collect();
    let is_exercise = layout.positions.is_some() && dots.len() <= EXERCISE;
    let few = if is_exercise {
        EXERCISE
    } else {
        ((TAU * layout.band.rim() / RIM_PER_NAME) as usize).max(1)
    };
    let spaced = |count: usize, most: usize| count.div_ceil(most).max(1);
    let has_room = layout.positions.is_none() || layout.band.rim() >= RIM_FOR_POSITIONS;
    let names_others = is_exercise || lit.is_empty() && has_room;
    let others = dots.iter().step_by(spaced(dots.len(), few)).filter(|_| names_others);
    let notable = notable.iter().copied().step_by(spaced(notable.len(), MOST_NOTABLE));
    let chosen = Vec::from_iter(notable.chain(others.map(|dot| (dot, Ink::Plain))));
    let name_all = |layout: &mut Layout, has_positions: bool| {
        let is_left_out = |(dot, ink): &&(&Dot, Ink)| {
            let (key, at) = (dot.key.key().partition().to_string(), dot.key.position);
            let position =
                if has_positions { position_after(&key, at, layout) } else { String::new() };
            !name_item(layout, scene, at, [&key, &(position + suffix(dot))], *ink)
        };
        chosen.iter().filter(is_left_out).count() == 0
    };
    let before = is_exercise.then(|| (layout.taken.clone(), layout.names.clone()));
    // In an exercise, it matters more that each key has its name than its position.
    if let (false, Some(before)) = (name_all(layout, true), before) {
        (layout.taken, layout.names) = before;
        name_all(layout, false);
    }
}

/// Names an item, unless it has its name already. Returns false if it is left out.
fn name_item(
    layout: &mut Layout,
    scene: &Scene,
    position: Token,
    text: [&str; 2],
    ink: Ink,
) -> bool {
    let (subject, turn) = (Subject::Item(position), layout.turn_of_item(position));
    let is_named = scene.focus.as_ref().is_some_and(|it| it.key.position == position)
        || layout.names.iter().any(|it| it.subject == subject);
    is_named || name(layout, subject, text, ink, turn)
}

/// Returns the position that follows an item's name on a numbered ring, unless the name is that number.
fn position_after(name: &str, place: Token, layout: &Layout) -> String {
    let position = layout.positions.map(|it| it.of(place).to_string()).filter(|it| it != name);
    position.map_or(String::new(), |position| format!(" {}", text!("at {position}", position)))
}

/// Names the tokens that the search for replicas skips for their zone, if it is short.
fn place_skips(layout: &mut Layout, scene: &Scene) {
    let has_search = scene.names_zones && !layout.ranks.is_empty();
    let Some(focus) = scene.focus.as_ref().filter(|it| it.walk.len() <= 8 && has_search) else {
        return;
    };
    for step in focus.walk.iter().filter(|it| it.verdict == Verdict::SameZone) {
        name(layout, Subject::Number, [text!("same zone"), ""], Ink::Warn, ahead(focus, step));
    }
}

/// With vnodes, another box can be nearer to a replica's token, so its number comes with its letter.
fn place_ranks(layout: &mut Layout, focus: &Focus, has_numbers: bool) {
    let radius = layout.band.middle();
    for step in focus.walk.iter().filter(|_| focus.partition.is_none()) {
        let Verdict::Owner { place } = step.verdict else { continue };
        let (node, number) = (step.vnode.node, place + 1);
        let first = ahead(focus, step).max(layout.ranks.last().map_or(0.0, |it| it.turn));
        let name = text::name(node);
        let texts = [format!("{number} {name}"), number.to_string(), name];
        let texts = if has_numbers { &texts[..2] } else { &texts[2..] };
        let rank = texts.iter().find_map(|text| {
            let size = [(width_of(text, Ink::Strong) + 5.0).max(RANK), RANK];
            let turns = (0..40u8).map(|px| first + f64::from(px) / (TAU * radius));
            // Where a box is in the way, it moves inwards rather than along the band.
            let mut places = turns.flat_map(|turn| {
                [0.0, 6.0]
                    .map(|inwards| (turn, Rect { centre: at_turn(turn, radius - inwards), size }))
            });
            let (turn, rect) = places.find(|(_, rect)| layout.taken.claim(*rect))?;
            Some(Rank { node, text: text.clone(), turn, rect })
        });
        layout.ranks.extend(rank);
    }
}

/// Names the partitions. In a puzzle, which must not depend on colours, each arc has its node's letter.
fn place_arcs(layout: &mut Layout, scene: &Scene) {
    let ring = scene.lists.ring();
    for (at, vnode) in ring.vnodes().iter().enumerate() {
        let text = match scene.partitions.get(at) {
            Some(partition) if scene.has_ranges() => partition.to_string(),
            None if scene.has_secret() => text::name(vnode.node),
            _ => return,
        };
        let (subject, ink, arc) = (Subject::Arc, Ink::Strong, ring.width(at));
        let (turn, size) = (vnode.token.turn() - arc / 2.0, [width_of(&text, ink), LINE]);
        let rect = Rect { centre: at_turn(turn, layout.band.middle()), size };
        let is_wide = arc * TAU * layout.band.middle() > size[0] + 4.0;
        // A letter fits on the band, but the name of a partition reads better at the rim.
        if is_wide && !scene.has_secret() && name(layout, subject, [&text, ""], ink, turn) {
            continue;
        } else if is_wide && layout.taken.claim(rect) {
            layout.names.push(Name { subject, text, ink, rect });
        } else if scene.has_secret() {
            name(layout, subject, [&text, ""], ink, turn);
        }
    }
}

/// Places a name inside the rim, as close as possible to an angle. That of the item in focus goes outside
/// the band if it must, or is cut before its suffix. Returns false if it is left out.
pub(super) fn name(
    layout: &mut Layout,
    subject: Subject,
    [name, suffix]: [&str; 2],
    ink: Ink,
    turn: f64,
) -> bool {
    let (rim, is_needed) = (layout.band.rim(), subject == Subject::Focus);
    let (lengths, slides) = match ink {
        _ if is_needed => (LENGTHS.len(), SLIDES.len()),
        Ink::Bad => (1, 7),
        Ink::Plain if layout.positions.is_none() => (1, 3),
        _ => (1, 5),
    };
    let beyond = if layout.is_crowd() { layout.orbit() } else { layout.band.0 };
    for length in &LENGTHS[..lengths] {
        let text = shortened(name, *length) + suffix;
        let size = [width_of(&text, ink) + 4.0, LINE + 1.0];
        let inside = SLIDES[..slides].iter().map(|slide| (slide, rim, -1.0));
        let outside = SLIDES.iter().filter(|_| is_needed).map(|slide| (slide, beyond, 1.0));
        for (slide, radius, side) in inside.chain(outside) {
            let turn = turn + slide / (TAU * radius);
            let (dot, away) = (at_turn(turn, radius), at_turn(turn, side).minus(CENTRE));
            let rect = Rect { centre: beside(dot, 5.0, away, size[0] / 2.0, size[1] / 2.0), size };
            let fits = match side < 0.0 {
                true => rect.farthest(CENTRE) < layout.band.inner(),
                false => rect.within(layout.room) == rect,
            };
            if fits && layout.taken.claim(rect) {
                layout.names.push(Name { subject, text, ink, rect });
                return true;
            }
        }
    }
    false
}
