//! The places of the texts inside the ring. No label covers another one, a node or the band.
//!
//! Labels are placed in the order of their importance. Each takes the nearest free place around its node,
//! with its long texts or else its short ones. A card that finds none moves further away, and gets a line
//! to its node. Other labels are left out then.

use std::convert::identity;
use std::f64::consts::TAU;

use super::counts::Load;
use super::layout::Layout;
use super::names::LINE;
use super::ranks::{self, ranks};
use super::rows::{self, Kind, Row};
use super::scene::Scene;
use crate::drawing::clients::is_load;
use crate::drawing::geometry::{
    BAND_INNER, BAND_MIDDLE, CENTRE, Point, at_turn, beside, client_point,
};
use crate::drawing::labels::{Placer, text_width};
use crate::story::Tone;
use crate::text;
use ringscope_engine::base::{NodeId, heap_sort};
use ringscope_engine::ring::Vnode;

/// The space between two labels, and between a label and its node.
const GAP: f64 = 4.0;
/// How far a label may be from its node without a line to it, and with one.
const NEAR: f64 = 20.0;
const FAR: f64 = 420.0;
/// Number of vnodes up to which arcs have the letter of their node.
const LETTERED_VNODES: usize = 200;

/// Rows of text, one above the other.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    /// The node that it is about.
    pub node: Option<NodeId>,
    pub rows: Vec<Row>,
    /// Which of the rows' texts are shown: 0 for the long ones, 1 for the short ones.
    pub length: usize,
    pub centre: Point,
    pub size: [f64; 2],
    /// The point from which a line leads to the label, if it is far from there.
    pub anchor: Option<Point>,
}

/// The width and the height of a row.
pub fn row_size(row: &Row, length: usize, font: f64) -> [f64; 2] {
    let words = [&row.tag, &row.texts[length]].map(|it| text_width(it, font));
    let space = if row.tag.is_empty() { 0.0 } else { 0.4 };
    let icon = if row.kind.has_icon() { 1.15 } else { 0.0 };
    let (padding, height) = match row.kind {
        Kind::Client => (1.3, 1.75),
        kind if kind.has_frame() => (0.6, 1.55),
        _ => (0.1, LINE + if row.bar.is_some() { 0.45 } else { 0.0 }),
    };
    [words[0] + words[1] + (space + icon + padding) * font, height * font]
}

/// The space between the rows of a label.
pub const ROW_GAP: f64 = 2.0;

/// All texts inside the ring and on its band.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Labels {
    pub labels: Vec<Label>,
    /// The letters on the arcs, and the names of partitions beside them.
    pub letters: Vec<(String, Point)>,
}

impl Labels {
    pub fn of(scene: &Scene, layout: Layout) -> Self {
        let mut room = Room::new(layout);
        room.reserve_marks(scene);
        room.place_clients(scene);
        // The notes of the clients come first, unless a card then has no room.
        let with_notes = [identity as Form, rows::last_note].into_iter().find_map(|form| {
            let mut room = room.clone();
            room.place_notes(scene, form);
            room.place_cards(scene).then_some(room)
        });
        if let Some(with_notes) = with_notes {
            room = with_notes;
        } else {
            room.place_cards(scene);
            room.place_notes(scene, identity);
        }
        let story = scene.story.as_deref();
        if let Some((node, row)) = story.and_then(|it| it.coordinator.zip(rows::votes(it))) {
            room.place_at(node, vec![row], 8.0 * NEAR);
        }
        if let Some((node, row)) = rows::leader(scene) {
            room.place_at(node, vec![row], 8.0 * NEAR);
        }
        room.place_details(scene);
        let mut letters = room.place_letters(scene);
        letters.extend(room.place_partitions(scene));
        Self { labels: room.labels, letters }
    }
}

/// The inside of the ring, with what is placed so far.
#[derive(Clone)]
struct Room {
    layout: Layout,
    discs: Vec<Point>,
    placer: Placer,
    labels: Vec<Label>,
}

/// Chooses the rows of a card, or the notes of a client, that are shown.
type Form = fn(Vec<Row>) -> Vec<Row>;

/// The box around which a label is placed: its centre and half its size.
type Anchor = (Point, [f64; 2]);

impl Room {
    fn new(layout: Layout) -> Self {
        let discs = layout.seats.nodes().map(|node| layout.centre_of(node)).collect();
        Self { layout, discs, placer: Placer::default(), labels: Vec::new() }
    }

    /// Keeps the votes, the numbers of the replicas and the index entries free.
    fn reserve_marks(&mut self, scene: &Scene) {
        let (offset, radius) = self.layout.vote();
        for disc in self.discs.iter().filter(|_| self.layout.is_detailed()) {
            self.placer.reserve(disc.x + offset.x, disc.y + offset.y, 2.0 * radius, 2.0 * radius);
        }
        let Some(focus) = &scene.focus else { return };
        let side = 2.0 * ranks::radius(self.layout);
        let ranks =
            ranks(focus, self.layout).into_iter().map(|it| focus.key.position.turn() + it.badge);
        for turn in ranks.chain(scene.shown_entries().iter().map(|it| it.key.position.turn())) {
            let at = at_turn(turn, BAND_MIDDLE);
            self.placer.reserve(at.x, at.y, side, side);
        }
    }

    fn place_clients(&mut self, scene: &Scene) {
        let clients = scene.clients.all();
        for (index, client) in clients.iter().enumerate() {
            let name = match *client {
                it if is_load(it) => text!("workload").to_owned(),
                it if it.0 == 0 => text!("client").to_owned(),
                it => scene.client_name(it),
            };
            let rows = vec![Row::new(Kind::Client, Tone::Plain, name)];
            let (centre, size) = (client_point(index, clients.len()), self.size(&rows, 0));
            self.placer.reserve(centre.x, centre.y, size[0], size[1]);
            self.labels.push(Label { node: None, rows, length: 0, centre, size, anchor: None });
        }
    }

    fn place_notes(&mut self, scene: &Scene, form: Form) {
        // A game lists what its clients do, and needs the room for its messages.
        let (Some(item), None) = (&scene.item, &scene.board) else { return };
        // Among several clients, a distant note would seem to be another one's.
        let reach = if scene.clients.all().len() > 1 { NEAR } else { 4.0 * NEAR };
        for (index, client) in scene.clients.all().iter().enumerate() {
            let (rows, Label { centre, size, .. }) =
                (rows::notes(scene, item, *client), &self.labels[index]);
            let anchor = (*centre, size.map(|side| side / 2.0));
            if !self.place(None, anchor, &form(rows.clone()), 0, reach) {
                self.place(None, anchor, &rows::last_note(rows), 0, reach);
            }
        }
    }

    /// Places the cards of all replicas in one form: the fullest that has room near their nodes, or else
    /// anywhere. Returns false if one of them is left out.
    fn place_cards(&mut self, scene: &Scene) -> bool {
        let (Some(focus), Some(item)) = (&scene.focus, &scene.item) else { return true };
        let near = if self.layout.count > 7 { FAR } else { NEAR };
        let forms: [(Form, usize, f64); 5] = [
            (identity, 0, near),
            (identity, 1, 3.0 * NEAR),
            (rows::values_only, 1, 3.0 * NEAR),
            (rows::values_only, 1, FAR),
            (rows::one_row, 1, FAR),
        ];
        let before = self.clone();
        forms.into_iter().any(|(form, length, reach)| {
            self.clone_from(&before);
            let mut has_room = true;
            for replica in &focus.replicas {
                let (node, card) = (replica.node, rows::card(item, replica));
                if replica.place.is_some() {
                    let rows = self.named(node, form(card));
                    has_room &= self.place(Some(node), self.disc(node), &rows, length, reach);
                } else {
                    self.place_at(node, self.named(node, card), 5.0 * NEAR);
                }
            }
            has_room
        })
    }

    /// Puts a node's name before its rows, if its disc is too small for it.
    fn named(&self, node: NodeId, mut rows: Vec<Row>) -> Vec<Row> {
        match rows.first_mut() {
            _ if self.layout.letter(node).is_some() => {}
            Some(first) => first.tag = format!("{node}: {}", first.tag).trim_end().to_owned(),
            None => rows.push(Row::new(Kind::Note, Tone::Plain, node.to_string())),
        }
        rows
    }

    /// Places badges, loads, and the names of nodes that matter in a crowd.
    fn place_details(&mut self, scene: &Scene) {
        let replicas = scene.focus.as_ref().map_or(&[][..], |focus| &focus.replicas);
        let replica = |node: NodeId| replicas.iter().find(|replica| replica.node == node);
        for status in scene.seated() {
            let (node, hints) = (status.node, replica(status.node).map_or(0, |it| it.hints.len()));
            let is_notable = !status.up || status.paused || scene.is_selected(node);
            if self.layout.is_detailed() {
                self.place_at(node, rows::badges(status, scene, hints), 5.0 * NEAR);
            }
            if replica(node).is_none()
                && (is_notable || self.layout.is_detailed() || node.0.is_multiple_of(10))
            {
                self.place_at(node, self.named(node, Vec::new()), NEAR);
            }
        }
        let has_zones = scene.nodes.iter().any(|node| node.zone != scene.nodes[0].zone);
        let load = Load::of(scene);
        for status in scene.seated().filter(|_| scene.shows_load()) {
            if self.layout.is_detailed() {
                let row = rows::load(
                    load(status),
                    has_zones.then_some(status.zone.0),
                    self.layout.compact,
                );
                self.place_at(status.node, vec![row], 2.0 * NEAR);
            }
        }
    }

    /// Places the letter of its node on each arc that has room for it.
    fn place_letters(&mut self, scene: &Scene) -> Vec<(String, Point)> {
        let (ring, font) = (scene.lists.ring(), self.layout.font);
        // A puzzle must not depend on colours.
        let is_needed = scene.has_secret();
        if ring.vnodes().len() > LETTERED_VNODES
            || !scene.has_ranges()
            || self.layout.compact && !is_needed
        {
            return Vec::new();
        }
        let walk = scene.focus.as_ref().map_or(&[][..], |focus| &focus.walk);
        let letter = |(at, vnode): (usize, &Vnode)| {
            let width = text_width(&vnode.node.to_string(), font);
            let centre = at_turn(vnode.token.turn() - ring.width(at) / 2.0, BAND_MIDDLE);
            let has_room = ring.width(at) * TAU * BAND_MIDDLE
                > if is_needed { width } else { 2.0 * font.max(width) }
                && width < 1.3 * font
                && walk.iter().all(|step| step.vnode != *vnode);
            (has_room && self.placer.take(centre.x, centre.y, width, font * LINE))
                .then(|| (vnode.node.to_string(), centre))
        };
        ring.vnodes().iter().enumerate().filter_map(letter).collect()
    }

    /// Places the name of each partition inside its arc, where there is room.
    fn place_partitions(&mut self, scene: &Scene) -> Vec<(String, Point)> {
        let (ring, font) = (scene.lists.ring(), self.layout.font);
        let arcs = ring.vnodes().iter().zip(&scene.partitions).filter(|_| scene.has_ranges());
        let names = arcs.enumerate().filter_map(|(at, (vnode, partition))| {
            let name = partition.to_string();
            let (width, arc) = (text_width(&name, font), ring.width(at));
            let radius = width.max(font * LINE) * 0.7;
            let places = [0.5, 0.3, 0.7]
                .map(|part| at_turn(vnode.token.turn() - arc * part, BAND_INNER - radius));
            let centre =
                places.into_iter().filter(|_| arc * TAU * BAND_INNER > width).find(|it| {
                    self.discs
                        .iter()
                        .all(|disc| disc.distance_to(*it) > self.layout.disc() + radius)
                        && self.placer.take(it.x, it.y, width, font * LINE)
                })?;
            Some((name, centre))
        });
        names.collect()
    }

    fn disc(&self, node: NodeId) -> Anchor {
        (self.layout.centre_of(node), [self.layout.disc(); 2])
    }

    fn size(&self, rows: &[Row], length: usize) -> [f64; 2] {
        let sizes = rows.iter().map(|row| row_size(row, length, self.layout.font));
        sizes.fold([0.0, -ROW_GAP], |all: [f64; 2], [width, height]| {
            [all[0].max(width), all[1] + height + ROW_GAP]
        })
    }

    fn place_at(&mut self, node: NodeId, rows: Vec<Row>, reach: f64) {
        let (node, disc) = (Some(node), self.disc(node));
        let tries = [(0, NEAR), (1, NEAR), (1, reach)];
        tries.into_iter().any(|(length, reach)| self.place(node, disc, &rows, length, reach));
    }

    /// Places a label at most `reach` away from its anchor. Returns false if there is no room.
    fn place(
        &mut self,
        node: Option<NodeId>,
        anchor: Anchor,
        rows: &[Row],
        length: usize,
        reach: f64,
    ) -> bool {
        if rows.is_empty() {
            return true;
        }
        let size = self.size(rows, length);
        let distances = (0..).map(|step: u8| f64::from(step) * 10.0).take_while(|it| *it <= reach);
        for distance in distances {
            if let Some(centre) =
                around(anchor, size, GAP + distance).find(|at| self.take(*at, size))
            {
                let anchor = (distance > NEAR).then_some(anchor.0);
                self.labels.push(Label { node, rows: rows.to_vec(), length, centre, size, anchor });
                return true;
            }
        }
        let Some(centre) = (reach == FAR).then(|| self.take_anywhere(anchor.0, size)).flatten()
        else {
            return false;
        };
        let (rows, anchor) = (rows.to_vec(), Some(anchor.0));
        self.labels.push(Label { node, rows, length, centre, size, anchor });
        true
    }

    /// Takes the free point of a grid that is nearest to a point.
    fn take_anywhere(&mut self, near: Point, size: [f64; 2]) -> Option<Point> {
        let steps = || (-18..=18).map(|step: i8| f64::from(step) * 18.0);
        let grid =
            steps().flat_map(|x| steps().map(move |y| Point::new(CENTRE.x + x, CENTRE.y + y)));
        let mut points: Vec<(f64, Point)> = grid.map(|at| (at.distance_to(near), at)).collect();
        heap_sort(&mut points, |a, b| a.0.total_cmp(&b.0));
        points.into_iter().map(|(_, at)| at).find(|at| self.take(*at, size))
    }

    fn take(&mut self, at: Point, [width, height]: [f64; 2]) -> bool {
        // The squared distance of a point from the box, or with `side` 1, from its farthest corner.
        let distance = |to: Point, side: f64| {
            let x = ((at.x - to.x).abs() + side * width / 2.0).max(0.0);
            let y = ((at.y - to.y).abs() + side * height / 2.0).max(0.0);
            x * x + y * y
        };
        let [inner, disc] = [BAND_INNER - GAP, self.layout.disc() + GAP / 2.0];
        distance(CENTRE, 1.0) <= inner * inner
            && self.discs.iter().all(|centre| distance(*centre, -1.0) >= disc * disc)
            && self.placer.take(at.x, at.y, width + GAP / 2.0, height + GAP / 2.0)
    }
}

/// Returns the centres of a box at a distance from an anchor: below, above and beside it. Those off the
/// middle are nearer to the centre of the ring.
fn around(
    (at, half): Anchor,
    [width, height]: [f64; 2],
    distance: f64,
) -> impl Iterator<Item = Point> {
    let [x, y] = [half[0] + distance + width / 2.0, half[1] + distance + height / 2.0];
    let [in_x, in_y] = [CENTRE.x - at.x, CENTRE.y - at.y].map(f64::signum);
    let (step, corner) = (in_x * width * 0.17, [in_x * x * 0.85, y * 0.75]);
    let direction = CENTRE.minus(at).unit();
    let inward =
        beside(Point::new(0.0, 0.0), half[0] + distance, direction, width / 2.0, height / 2.0);
    let offsets = [
        (0.0, y),
        (step, y),
        (0.0, -y),
        (step, -y),
        (2.0 * step, y),
        (2.0 * step, -y),
        (in_x * x, 0.0),
        (inward.x, inward.y),
        (-in_x * x, 0.0),
        (in_x * x, in_y * y * 0.4),
        (corner[0], in_y * corner[1]),
        (corner[0], -in_y * corner[1]),
        (-corner[0], in_y * corner[1]),
    ];
    // A client in the centre has no inward side.
    offsets
        .into_iter()
        .filter(|offset| *offset != (0.0, 0.0))
        .map(move |(x, y)| Point::new(at.x + x, at.y + y))
}
