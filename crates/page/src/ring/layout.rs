//! The place of everything on the ring or the stage. Nothing covers anything, because each kind has its
//! own room:
//!
//! ```text
//!   ring    outside the band: nodes    on it: tokens    at its rim: items    inside: clients, messages
//!   stage   at the edge: nodes and clients                                   inside: messages
//! ```
//!
//! A node takes the free place that is nearest to its own angle. If one of them finds none, all take a
//! smaller [`Form`], or the ring shrinks.

use std::f64::consts::TAU;

use super::boxes::{self, DISC, Form, Label, NodeBox};
use super::names::{self, Name, Rank};
use super::numbers::turn_of_item;
use super::scene::Scene;
use super::stands;
use super::touch::Span;
use super::track::{GAP, Track};
use crate::drawing::clients::Clients;
use crate::drawing::geometry::{
    CENTRE, DETAILED_NODES, FlightPath, Point, Rect, at_turn, node_turn, turn_of,
};
use crate::drawing::labels::Placer;
use crate::drawing::seats::Seats;
use ringscope_engine::base::{ClientId, NodeId};
use ringscope_engine::protocol::{Address, Capability};
use ringscope_engine::ring::{Positions, Token};

/// The side of a room whose size is not known.
const UNKNOWN_SIDE: f64 = 480.0;
/// The room above which the whole picture grows, with its text.
const USUAL_ROOM: [f64; 2] = [540.0, 420.0];
/// The same for the stage of a game or a lesson, whose messages are clicked.
const GAME_ROOM: [f64; 2] = [520.0, 340.0];
/// On a larger stage, the eye would have to travel too far.
const LARGEST_STAGE: [f64; 2] = [620.0, 400.0];
/// Number of nodes up to which they stand at the edge of the stage. More of them stand in a circle.
const STAGED_NODES: usize = 8;
/// The angles of a client, B, another client, C and A, which leave the most room for their messages.
const TRIANGLE: [f64; 5] = [0.82, 1.0, 1.18, 1.385, 1.615];
/// The forms of the boxes and the scales of the ring that are tried, one after the other.
const TRIES: [(Form, f64); 7] = [
    (Form::Full, 1.0),
    (Form::Full, 0.86),
    (Form::Short, 1.0),
    (Form::Short, 0.88),
    (Form::Least, 1.0),
    (Form::Short, 0.72),
    (Form::Least, 0.72),
];

/// The radii at which boxes shrink before the ring does again, in CSS pixels. The ring of the playground
/// and of a game begins at the second.
const LEAST_RADII: [f64; 3] = [95.0, 80.0, 0.0];
/// The least radius of a lesson's ring, as shares of its room's width and height.
const LEAST_IN_LESSON: [f64; 2] = [0.28, 0.355];

/// Number of nodes up to which the playground's ring keeps [`LARGE_IN_PLAYGROUND`].
const FEW_NODES: usize = 6;
/// A least radius, after the room that it needs.
const LARGE_IN_PLAYGROUND: ([f64; 2], f64) = ([640.0, 420.0], 168.0);
/// The same for more nodes, and for smaller rooms.
const LEAST_IN_PLAYGROUND: [([f64; 2], f64); 5] = [
    ([640.0, 420.0], 143.0),
    ([500.0, 400.0], 140.0),
    ([340.0, 520.0], 140.0),
    ([340.0, 220.0], 95.0),
    ([300.0, 340.0], 95.0),
];
/// How much further out boxes stand where there is room, so that the stems to close tokens can be seen.
const STEM: f64 = 22.0;

/// The band of the ring, by its outer radius.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Band(pub f64);

impl Band {
    pub fn inner(self) -> f64 {
        self.0 - (self.0 / 24.0).clamp(4.5, 6.0)
    }

    pub fn middle(self) -> f64 {
        self.0.midpoint(self.inner())
    }

    /// The distance of the items from the centre.
    pub fn rim(self) -> f64 {
        self.inner() - 12.0
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    pub room: Rect,
    /// CSS pixels for each unit of the picture.
    zoom: f64,
    pub band: Band,
    /// Those of a numbered ring.
    pub positions: Option<Positions>,
    /// Whether the band and the items are left out.
    pub is_stage: bool,
    /// In a puzzle whose nodes stand at their tokens: the angles of these.
    pub(super) stands: Vec<(NodeId, f64)>,
    pub seats: Seats,
    /// In the order of their seats.
    pub nodes: Vec<NodeBox>,
    pub clients: Clients,
    /// One for each client, and then the caption and the legend of the queues, if there are any.
    pub labels: Vec<Label>,
    pub ranks: Vec<Rank>,
    pub names: Vec<Name>,
    /// The areas that messages avoid.
    pub taken: Placer,
}

impl Layout {
    /// Nodes as discs around an empty ring. `size` is that of the room in CSS pixels, or 0 if it is not known.
    pub fn bare(seats: Seats, size: [u32; 2]) -> Self {
        let [width, height] = size.map(|px| if px == 0 { UNKNOWN_SIDE } else { f64::from(px) });
        let zoom = (width / USUAL_ROOM[0]).min(height / USUAL_ROOM[1]).max(1.0);
        let size @ [width, height] = [width, height.min(width)].map(|side| (side / zoom).round());
        let mut layout = Self {
            room: Rect { centre: CENTRE, size },
            zoom,
            // A box has room beside the band, or else in a corner.
            band: Band((width / 2.0 - 102.0).max(width * 0.245).min(height * 0.4)),
            positions: None,
            is_stage: false,
            stands: Vec::new(),
            seats,
            nodes: seats.nodes().map(NodeBox::new).collect(),
            clients: Clients::default(),
            labels: Vec::new(),
            ranks: Vec::new(),
            names: Vec::new(),
            taken: Placer::default(),
        };
        layout.space_evenly(0.0);
        layout
    }

    /// `lit`: the parts of the ring whose items get their names first.
    pub fn of(scene: &Scene, size: [u32; 2], lit: &[Span]) -> Self {
        let _names = scene.names.apply();
        let zoom = match scene.is_stage && scene.is_played() {
            true => (f64::from(size[0]) / GAME_ROOM[0]).min(f64::from(size[1]) / GAME_ROOM[1]),
            false => 1.0,
        };
        let bare = Self::bare(scene.seats(), size.map(|px| (f64::from(px) / zoom.max(1.0)) as u32));
        let (nodes, is_stage) = (boxes::nodes(scene), scene.is_stage);
        // An idle client leaves the centre to the count of a join.
        let is_idle = scene.story.is_none() && scene.served.is_empty() && !is_stage;
        let clients =
            if is_idle && scene.newcomer.is_some() { Clients::NONE } else { scene.clients };
        let mut layout =
            Self { nodes, is_stage, clients, positions: scene.lists.ring().positions(), ..bare };
        layout.zoom *= zoom.max(1.0);
        if (scene.guide.is_some() || scene.is_playground()) && size[0] < size[1] {
            // In a narrow room, boxes can stand above and below the ring.
            layout.room.size[1] *= f64::from(size[1]) / f64::from(size[0].max(1));
        }
        layout.space_evenly(0.0);
        if !(is_stage && layout.nodes.len() <= STAGED_NODES && layout.set_stage(scene)) {
            let stem = layout.stand_at_tokens(scene);
            let least = layout.least_radius(scene);
            let first = layout.radius_in_playground(scene).unwrap_or(least);
            let mut radii =
                [first].into_iter().chain(LEAST_RADII.into_iter().filter(|it| *it < first));
            if layout.nodes.len() > DETAILED_NODES
                || !radii.any(|it| layout.surround_band(it, stem))
            {
                layout.place_crowd(least);
            }
            layout.place_in_centre(scene);
            layout.place_legend(scene);
        }
        if !is_stage {
            names::place(&mut layout, scene, lit);
        }
        layout
    }

    /// The angle at which an item is drawn.
    pub fn turn_of_item(&self, place: Token) -> f64 {
        turn_of_item(place, self.positions)
    }

    /// Whether there is no room for a menu beside a message.
    pub fn is_compact(&self) -> bool {
        self.zoom * self.room.size[0].min(self.room.size[1]) < 400.0
    }

    /// Whether some nodes are only discs.
    pub(super) fn is_crowd(&self) -> bool {
        self.nodes.iter().any(|it| it.form.is_none())
    }

    pub fn view_box(&self) -> String {
        format!("{} {}", self.room.corners()[0], Point::new(self.room.size[0], self.room.size[1]))
    }

    /// The factor by which the picture grows to fit an element of this size, in whose centre it is.
    pub fn scale_in(&self, [width, height]: [f64; 2]) -> f64 {
        (width / self.room.size[0]).min(height / self.room.size[1]).max(f64::EPSILON)
    }

    /// None if the node has left.
    pub fn node(&self, node: NodeId) -> Option<&NodeBox> {
        // Until a node leaves, seats are numbers. Each message of each frame asks for two of them.
        let by_number = self.nodes.get(node.index()).filter(|it| it.node == node);
        by_number.or_else(|| self.nodes.get(self.seats.seat(node)?))
    }

    /// The seats in the order of their angles.
    pub fn clockwise(&self) -> Vec<usize> {
        let mut seats: Vec<usize> = (0..self.nodes.len()).collect();
        let key = |seat: &usize| (self.nodes[*seat].turn.to_bits(), *seat);
        seats.sort_by_key(key);
        seats
    }

    /// The nodes to the left and to the right of a line, seen along its direction.
    pub fn sides(&self, [from, to]: [Point; 2]) -> [Vec<NodeId>; 2] {
        let (along, mut sides) = (to.minus(from), [Vec::new(), Vec::new()]);
        for it in &self.nodes {
            let offset = it.rect.centre.minus(from);
            sides[usize::from(along.x * offset.y >= along.y * offset.x)].push(it.node);
        }
        sides
    }

    /// The path of a message. It bends to the left, so a request and its response take different sides.
    /// None if one of its nodes has left.
    pub fn path(&self, from: Address, to: Address) -> Option<FlightPath> {
        let end = |address| match address {
            Address::Node(node) => self.node(node).map(|it| it.port.map_or(it.rect, Rect::at)),
            Address::Client(client) => {
                let label = self.clients.index_of(client).and_then(|at| self.labels.get(at));
                Some(label.map_or(Rect::at(CENTRE), |it| it.rect))
            }
        };
        let (start, end) = (end(from)?, end(to)?);
        let along = end.centre.minus(start.centre).unit();
        let (left, middle) = (Point::new(along.y, -along.x), start.centre.toward(end.centre, 0.5));
        let apex = match (from, to) {
            _ if self.nodes.first()?.port.is_none() => middle.toward(CENTRE, 0.2),
            // Between the clients and the items.
            (Address::Node(_), Address::Node(_)) => {
                let (far, rim) = (middle.distance_to(CENTRE), self.band.rim());
                let outward = if far < 1.0 { left } else { middle.minus(CENTRE).unit() };
                CENTRE.plus(outward, far.max(rim * 0.52).min(rim * 0.72))
            }
            _ => middle,
        };
        // A quadratic curve passes half way between its chord and its control point.
        let control = middle.toward(apex.plus(left, 6.0), 2.0);
        Some(FlightPath { start: start.edge(control), control, end: end.edge(control) })
    }

    /// The radius of nodes that stand side by side as discs.
    fn disc(&self) -> f64 {
        (0.42 * TAU * (self.band.0 + 2.0 * GAP) / self.nodes.len() as f64).min(DISC)
    }

    /// The distance from the centre at which those discs end.
    pub fn orbit(&self) -> f64 {
        self.band.0 + GAP + 2.0 * self.disc()
    }

    /// `start`: the angle of the first node.
    fn space_evenly(&mut self, start: f64) {
        let (count, disc, orbit) = (self.nodes.len(), self.disc(), self.orbit());
        for (place, seat) in self.clockwise().into_iter().enumerate() {
            let (it, turn) = (&mut self.nodes[seat], (start + node_turn(place, count)).fract());
            it.rect = Rect { centre: at_turn(turn, orbit - disc), size: [2.0 * disc; 2] };
            (it.turn, it.port, it.stem) = (turn, Some(at_turn(turn, self.band.inner())), None);
        }
    }

    /// Gives each node the angle of one of its tokens. Returns the length that the stems should have.
    fn stand_at_tokens(&mut self, scene: &Scene) -> f64 {
        if self.is_stage || !scene.has(Capability::Tokens) || self.stand_at_only_tokens(scene) {
            return 0.0;
        }
        for (it, stand) in self.nodes.iter_mut().zip(stands::choose(scene, self.seats)) {
            (it.turn, it.stem) = (stand.turn, stand.token.map(|turn| at_turn(turn, self.band.0)));
        }
        STEM
    }

    /// Returns false if a node has several tokens. A puzzle may have cut off two more token ranges, and a
    /// node then stands at its longest one.
    fn stand_at_only_tokens(&mut self, scene: &Scene) -> bool {
        let vnodes = scene.lists.ring().vnodes();
        let mut tokens = vec![None; self.nodes.len()];
        // A token that was dragged leaves a vnode behind, inside the range of its node.
        let ends: Vec<_> = stands::ends(vnodes).collect();
        let (mut longest, mut spare_ranges) =
            (vec![0; tokens.len()], 2 * usize::from(scene.board.is_some()));
        for (end, start) in ends.iter().zip(ends.iter().cycle().skip(ends.len().saturating_sub(1)))
        {
            let Some(seat) = self.seats.seat(end.node) else { continue };
            if tokens[seat].is_some() {
                let Some(left) = spare_ranges.checked_sub(1) else { return false };
                spare_ranges = left;
            }
            let length = start.token.distance_to(end.token);
            if length >= longest[seat] {
                (tokens[seat], longest[seat]) = (Some(end.token.turn()), length);
            }
        }
        // Here a box also needs room at the very left and right.
        self.band.0 = self.band.0.min((self.room.size[0] / 2.0 - 116.0).max(self.band.0 * 0.9));
        // The door has few boxes, which fit into the corners. Its joining node will get the spare token.
        let mut spare = None;
        if scene.is_plain {
            self.band.0 = self.band.0.max(self.room.size[1] * 0.3);
            spare =
                vnodes.windows(2).find(|it| it[0].node == it[1].node).map(|it| it[0].token.turn());
        }
        for ((it, token), length) in self.nodes.iter_mut().zip(tokens).zip(longest) {
            it.turn = token.or(spare).unwrap_or(it.turn);
            // A puzzle gives a range of one position to a node that is to have no token yet.
            let token = token.filter(|_| length != 1);
            it.stem = token.map(|turn| at_turn(turn, self.band.0));
            self.stands.extend(token.filter(|_| scene.board.is_some()).map(|turn| (it.node, turn)));
        }
        true
    }

    /// The radius below which boxes shrink rather than the ring. The door and figures have none.
    fn least_radius(&self, scene: &Scene) -> f64 {
        let [width, height] = [0, 1].map(|side| self.room.size[side] * LEAST_IN_LESSON[side]);
        match scene.guide {
            _ if scene.is_plain || scene.is_figure => 0.0,
            Some(_) => width.min(height),
            // A disc needs room beside the band.
            None => LEAST_RADII[1].min(width).min(self.room.size[1] / 2.0 - 30.0),
        }
    }

    /// The least radius of a playground without a crowd, whose discs need room all around the band.
    fn radius_in_playground(&self, scene: &Scene) -> Option<f64> {
        let fits = |room: [f64; 2]| room[0] <= self.room.size[0] && room[1] <= self.room.size[1];
        let large = (self.nodes.len() <= FEW_NODES).then_some(LARGE_IN_PLAYGROUND);
        let least = large.into_iter().chain(LEAST_IN_PLAYGROUND).find(|it| fits(it.0));
        least.filter(|_| scene.is_playground()).map(|it| it.1)
    }

    /// Places all nodes as boxes outside the band. Returns false if they have no room.
    fn surround_band(&mut self, least_radius: f64, stem: f64) -> bool {
        let order = self.clockwise();
        let placed = TRIES.into_iter().find_map(|(form, scale)| {
            let scale = scale.max(least_radius / self.band.0);
            let wish = |seat: &usize| (self.nodes[*seat].turn, self.nodes[*seat].size_in(form));
            let track = Track::Around { room: self.room, radius: self.band.0 * scale + GAP, stem };
            Some((form, scale, track.place_all(order.iter().map(wish).collect(), form)?))
        });
        let Some((form, scale, rects)) = placed else { return false };
        self.band.0 *= scale;
        for (seat, rect) in order.into_iter().zip(rects) {
            self.put(seat, form, rect);
            let turn = turn_of(rect.centre);
            let it = &mut self.nodes[seat];
            (it.turn, it.port) = (turn, Some(at_turn(turn, self.band.inner())));
            it.stem = it.stem.map(|token| CENTRE.toward(token, scale));
        }
        true
    }

    /// Places the nodes as discs. Those that matter get a box further out, as long as there is room.
    fn place_crowd(&mut self, least_radius: f64) {
        let [width, height] = self.room.size;
        let widest = (width / 2.0 - 86.0).max(width / 4.0).min(height / 2.0);
        self.band.0 = self.band.0.min(widest - GAP - 2.0 * self.disc()).max(self.band.0 / 2.0);
        self.band.0 = self.band.0.max(least_radius);
        let tokens: Vec<Option<f64>> = self.nodes.iter().map(|it| it.stem.map(turn_of)).collect();
        // The circle of discs turns until a replica is at its token.
        let mut order = self.clockwise().into_iter().enumerate();
        let start = order.find_map(|(place, seat)| {
            let token = tokens[seat].filter(|_| self.nodes[seat].is_replica)?;
            Some(1.0 + token - node_turn(place, tokens.len()))
        });
        self.space_evenly(start.unwrap_or(0.0));
        let track = Track::Around { room: self.room, radius: self.orbit() + GAP / 2.0, stem: 0.0 };
        let seats = || 0..self.nodes.len();
        let replicas = seats().filter(|seat| self.nodes[*seat].is_replica);
        let others = seats().filter(|at| self.nodes[*at].is_notable && !self.nodes[*at].is_replica);
        for seat in replicas.chain(others).take(STAGED_NODES).collect::<Vec<_>>() {
            let it = &self.nodes[seat];
            let free =
                |form| Some((form, track.free((it.turn, it.size_in(form)), form, &self.taken)?));
            if let Some((form, rect)) = Form::ALL.into_iter().find_map(free) {
                let token = tokens[seat].map(|turn| at_turn(turn, self.band.0));
                self.nodes[seat].stem = token.or(Some(it.rect.centre));
                self.put(seat, form, rect);
            }
        }
        for it in self.nodes.iter().filter(|it| it.form.is_none()) {
            self.taken.add(it.rect);
        }
    }

    /// Places the first two clients at the left and the right edge, and all others in a row above and a row
    /// below. Returns false if they have no room.
    fn set_stage(&mut self, scene: &Scene) -> bool {
        let (nodes, clients) = (self.nodes.len(), self.clients.all().len());
        // The coordinator of a transaction, which joins a game later, leaves the nodes their places.
        let is_late = |it: &ClientId| it.is_service() && scene.is_played();
        let has_right = self.clients.all().get(1).is_some_and(|it| !is_late(it));
        // Nodes by their seats, and clients after them.
        let others = nodes + 1 + usize::from(has_right)..nodes + clients;
        let mut order: Vec<usize> = [nodes].into_iter().chain(others).collect();
        // So the first node is beside the first client, and the third one beside the second.
        order
            .extend((0..nodes).map(|seat| (seat + usize::from(has_right && clients == 2)) % nodes));
        let right = order.len().div_ceil(2);
        if has_right {
            order.insert(right, nodes + 1);
        }
        let turn = |at: usize| match at.checked_sub(right) {
            _ if !has_right => 0.75 + node_turn(at, order.len()),
            _ if (nodes, clients) == (3, 2) => TRIANGLE[at],
            None => 0.75 + node_turn(at, right) / 2.0,
            Some(below) => 1.25 + node_turn(below, order.len() - right) / 2.0,
        };
        let margin = if self.is_compact() { 0.0 } else { 2.0 * GAP };
        let size = [0, 1].map(|side| (self.room.size[side] - margin).min(LARGEST_STAGE[side]));
        // Two boxes that have no room side by side would push each other out of their order.
        let is_narrow = self.nodes.iter().any(|it| it.size_in(Form::Full)[0] > 0.44 * size[0]);
        for form in Form::ALL.into_iter().skip(is_narrow.into()) {
            let mut labels = boxes::clients(scene, self.clients, form, form != Form::Least);
            let wish = |(at, who): (usize, &usize)| match self.nodes.get(*who) {
                Some(node) => (turn(at), node.size_in(form)),
                None => (turn(at), labels[who - nodes].rect.size),
            };
            let wishes = order.iter().enumerate().map(wish).collect();
            let Some(rects) = Track::Edge(Rect { size, ..self.room }).place_all(wishes, form)
            else {
                continue;
            };
            for (who, rect) in order.iter().copied().zip(rects) {
                if who < nodes {
                    self.put(who, form, rect);
                    (self.nodes[who].turn, self.nodes[who].port) = (turn_of(rect.centre), None);
                } else {
                    self.taken.add(rect);
                    labels[who - nodes].rect = rect;
                }
            }
            labels.extend(boxes::caption(scene, form).filter(|it| self.taken.claim(it.rect)));
            self.labels = labels;
            return true;
        }
        false
    }

    /// Places the clients and the caption in a column, in the fullest form that stays clear of the items.
    fn place_in_centre(&mut self, scene: &Scene) {
        let has_figure = self.clients.all().len() == 1 && self.band.rim() > 90.0;
        let gap = self.band.rim() / 12.0;
        for form in Form::ALL {
            self.labels = boxes::clients(scene, self.clients, form, has_figure);
            self.labels.extend(boxes::caption(scene, form));
            let height: f64 = self.labels.iter().map(|it| it.rect.size[1] + gap).sum();
            let mut top = CENTRE.y - (height - gap) / 2.0;
            for Label { rect, .. } in &mut self.labels {
                rect.centre.y = top + rect.size[1] / 2.0;
                top += rect.size[1] + gap;
            }
            if self.labels.iter().all(|it| it.rect.farthest(CENTRE) <= self.band.rim() + 4.0) {
                break;
            }
        }
        for it in &mut self.labels {
            if it.rect.farthest(CENTRE) > self.band.inner() {
                *it = Label { rows: Vec::new(), rect: Rect::at(CENTRE) };
            }
            self.taken.add(it.rect);
        }
    }

    /// Places the legend of the queues in a corner, if one is free.
    fn place_legend(&mut self, scene: &Scene) {
        let Some(legend) = scene.queues.as_ref().map(|it| Label::of(it.legend())) else { return };
        let ([from, to], orbit) = (self.room.corners(), self.band.0 + GAP);
        let corners = [from, Point::new(to.x, from.y), Point::new(from.x, to.y), to];
        let places =
            corners.map(|centre| Rect { centre, ..legend.rect }.within(self.room.grown(-GAP)));
        let rect =
            places.into_iter().find(|it| it.nearest(CENTRE) > orbit && self.taken.claim(*it));
        self.labels.extend(rect.map(|rect| Label { rect, ..legend }));
    }

    fn put(&mut self, seat: usize, form: Form, rect: Rect) {
        (self.nodes[seat].form, self.nodes[seat].rect) = (Some(form), rect);
        self.taken.add(rect);
    }
}
