//! A numbered ring as a textbook draws it: its scale, a label at each token, and a dot for each key. The view
//! Keys and nodes shows it, and so do exercises.

use std::f64::consts::TAU;

use super::numbers::scale;
use crate::drawing::element::Element;
use crate::drawing::geometry::{CENTRE, Point, Rect, at_turn};
use crate::drawing::labels::{Placer, shortened};
use crate::drawing::paths::{arc, push_sector, push_tick, translate};
use crate::drawing::picture::{
    Anchor, Area, Ink, LINE, PILL, Shape, Sheet, around, badge_width, pill_width, width_of,
};
use crate::given_ring::RingNames;
use crate::text;
use ringscope_engine::base::NodeId;
use ringscope_engine::ring::{Positions, Ring, Token, Vnode};

/// The width of the band, and the distance of the keys from its inner edge.
const BAND: f64 = 6.0;
const RIM: f64 = 16.0;
/// The radius of a node's disc, and the height of a token's label.
const DISC: f64 = 9.5;
const LABEL: f64 = 26.0;
/// Number of tokens up to which they get labels.
const MOST_LABELS: usize = 48;

/// What the picture shows.
pub struct Textbook<'a> {
    pub ring: &'a Ring,
    pub positions: Positions,
    pub names: &'a RingNames,
    pub has_zones: bool,
    /// The tokens of a node that has left.
    pub gone: Vec<Vnode>,
    pub down: Vec<NodeId>,
    pub newcomer: Option<NodeId>,
    /// Whether each token range has the colour of its node, which gives answers away.
    pub is_coloured: bool,
    /// Ranges that stand out: after one token and up to another, in the colour of a node.
    pub lit: Vec<([Token; 2], NodeId)>,
    pub keys: Vec<Dot>,
    /// An arrow, clockwise from one token to another.
    pub search: Option<[Token; 2]>,
    /// Short texts inside the ring, each at an angle in turns.
    pub marks: Vec<(f64, String, Ink)>,
}

/// A key on the ring.
pub struct Dot {
    pub name: String,
    pub position: u32,
    pub ink: Ink,
    pub is_large: bool,
}

/// The areas of the tokens' labels, and of the keys.
#[derive(Default)]
pub struct Places {
    pub nodes: Vec<(NodeId, Area)>,
    pub keys: Vec<Area>,
}

/// A ring while it is drawn. Its points lie around [`CENTRE`], and `offset` moves them into the room.
struct Circle<'a> {
    sheet: &'a mut Sheet,
    room: Rect,
    offset: Point,
    radius: f64,
    taken: Placer,
    places: Places,
}

impl<'a> Textbook<'a> {
    /// A ring without keys, on which nothing stands out.
    pub fn plain(ring: &'a Ring, positions: Positions, names: &'a RingNames) -> Self {
        let (has_zones, gone, down, newcomer, is_coloured, lit, keys, search, marks) =
            Default::default();
        Self {
            ring,
            positions,
            names,
            has_zones,
            gone,
            down,
            newcomer,
            is_coloured,
            lit,
            keys,
            search,
            marks,
        }
    }

    pub fn draw(&self, sheet: &mut Sheet, room: Rect) -> Places {
        let vnodes = [self.ring.vnodes(), &self.gone].concat();
        let widest = vnodes.iter().map(|it| self.label_width(it)).fold(0.0, f64::max);
        let radius = (room.size[1] / 2.0 - LABEL - 14.0).min(room.size[0] / 2.0 - widest - 10.0);
        // In a narrow room, labels at the sides slide towards the corners.
        let radius = radius.max(0.3 * room.size[0].min(room.size[1]));
        let offset = room.centre.minus(CENTRE);
        let (room, (taken, places)) = (Rect { centre: CENTRE, ..room }, Default::default());
        let mut circle = Circle { sheet, room, offset, radius, taken, places };
        circle.band(self);
        vnodes.iter().filter(|_| vnodes.len() <= MOST_LABELS).for_each(|it| circle.token(self, it));
        self.search.into_iter().for_each(|it| circle.search(it));
        circle.keys(self);
        circle.marks(self);
        circle.scale(self);
        circle.places
    }

    /// Returns the texts of a token's label: the name of its node, its position, and its zone.
    fn label(&self, vnode: &Vnode) -> [String; 3] {
        let (name, position) = (self.names.node(vnode.node), vnode.token.to_string());
        let zone = self.has_zones.then(|| self.names.zone(self.ring.zone(vnode.node)));
        let is_in_name = name.rsplit(' ').next() == Some(&position);
        let position = if is_in_name { String::new() } else { position };
        [name, position, zone.unwrap_or_default()]
    }

    fn label_width(&self, vnode: &Vnode) -> f64 {
        let [name, position, zone] = self.label(vnode);
        let width = |text: &str, ink| if text.is_empty() { 0.0 } else { width_of(text, ink) + 5.0 };
        badge_width(&name, DISC) + 9.0 + width(&position, Ink::Strong) + width(&zone, Ink::Plain)
    }
}

fn colour(node: NodeId) -> String {
    let [own, ..] = Ink::Node(node).variables();
    own
}

impl Circle<'_> {
    fn add(&mut self, element: Element) {
        let moved = Element::new("g").set("transform", &translate(self.offset.x, self.offset.y));
        self.sheet.add(Shape::Element(moved.child(element)));
    }

    fn text(&mut self, at: Point, anchor: Anchor, text: &str, ink: Ink) {
        let (at, text) = (at.plus(self.offset, 1.0), text.to_owned());
        self.sheet.add(Shape::Text { at, text, ink, anchor, has_halo: false });
    }

    fn arc(&self, from: Token, to: Token, colour: &str) -> Element {
        let length = if from == to { 1.0 } else { Token(from.distance_to(to)).turn() };
        let mut path = String::new();
        push_sector(&mut path, to.turn() - length, to.turn(), self.radius - BAND, self.radius);
        Element::area(&path, colour)
    }

    fn band(&mut self, content: &Textbook) {
        let ring = content.ring;
        if !content.is_coloured {
            let circle = Element::circle(CENTRE, self.radius - BAND / 2.0).set("fill", "none");
            self.add(circle.stroke("edge", BAND).set("stroke-opacity", ".4"));
        }
        let mut band = Element::new("g").set("opacity", ".45");
        for (at, Vnode { node, .. }) in
            ring.vnodes().iter().enumerate().filter(|_| content.is_coloured)
        {
            let (from, to) = ring.range(at);
            let colour = if content.down.contains(node) { "edge".into() } else { colour(*node) };
            band.children.push(self.arc(from, to, &colour));
        }
        self.add(band);
        for ([from, to], node) in &content.lit {
            self.add(self.arc(*from, *to, &colour(*node)));
        }
    }

    /// Finds a free place of a size outside or inside a radius, as near as possible to an angle.
    fn place(&mut self, turn: f64, radius: f64, side: f64, size: [f64; 2]) -> Option<Rect> {
        let steps = (0..24_u8).flat_map(|it| [f64::from(it), -f64::from(it)]).skip(1);
        let layers = [0.0, size[1] + 2.0, 2.0 * size[1] + 4.0];
        let mut tries = steps.flat_map(|step| layers.map(|layer| (6.0 * step, layer)));
        let (room, inner) = (self.room, self.radius - BAND - 2.0);
        let fits = |rect: &Rect| match side > 0.0 {
            true => rect.within(room) == *rect,
            false => rect.farthest(CENTRE) < inner,
        };
        tries.find_map(|(slide, layer)| {
            let (turn, radius) = (turn + slide / (TAU * self.radius), radius + side * layer);
            let away = at_turn(turn, 1.0).minus(CENTRE);
            let reach = (away.x * size[0]).abs() / 2.0 + (away.y * size[1]).abs() / 2.0;
            let rect = Rect { centre: at_turn(turn, radius + side * reach), size };
            (fits(&rect) && self.taken.claim(rect.grown(1.0))).then_some(rect)
        })
    }

    fn token(&mut self, content: &Textbook, vnode: &Vnode) {
        let (node, turn) = (vnode.node, vnode.token.turn());
        let is_up = !content.down.contains(&node) && !content.gone.contains(vnode);
        let own = if is_up { colour(node) } else { "edge".into() };
        let mark = Element::circle(at_turn(turn, self.radius - BAND / 2.0), 4.2);
        self.add(mark.fill("surface").stroke(&own, 2.4));
        let size = [content.label_width(vnode), LABEL];
        let Some(rect) = self.place(turn, self.radius + 9.0, 1.0, size) else { return };
        let foot = at_turn(turn, self.radius + 2.0);
        let stem = format!("M{foot}L{}", Rect::at(foot).within(rect.grown(-6.0)).centre);
        self.add(Element::line(&stem, &own, 1.4));
        let outline = if content.newcomer == Some(node) { 2.4 } else { 1.0 };
        let card =
            Element::rect(rect.corners(), LABEL / 2.0).fill("surface").stroke("edge", outline);
        self.add(card.dashed(!is_up));
        let ([name, position, zone], y) = (content.label(vnode), rect.centre.y);
        let (mut left, width) = (rect.corners()[0].x + 4.0, badge_width(&name, DISC));
        let disc = Point::new(left + width / 2.0, y).plus(self.offset, 1.0);
        self.sheet.named_node(disc, DISC, node, &name, is_up);
        left += width + 4.0;
        for (text, ink) in
            [(position, Ink::Strong), (zone, Ink::Plain)].iter().filter(|it| !it.0.is_empty())
        {
            self.text(Point::new(left, y), Anchor::Start, text, *ink);
            left += width_of(text, *ink) + 5.0;
        }
        self.places.nodes.push((node, rect.corners().map(|it| it.plus(self.offset, 1.0))));
    }

    fn search(&mut self, [from, to]: [Token; 2]) {
        let rim = self.radius - BAND - RIM;
        let end = from.turn() + Token(from.distance_to(to)).turn();
        let [inner, outer] = [-4.0, 4.0].map(|side| at_turn(end - 1.1 / rim, rim + side));
        let arrow = format!("{}M{inner}L{}L{outer}", arc(from.turn(), end, rim), at_turn(end, rim));
        if from != to {
            self.add(Element::line(&arrow, "text", 1.2).rounded());
        }
    }

    fn keys(&mut self, content: &Textbook) {
        let (rim, count) = (self.radius - BAND - RIM, f64::from(content.positions.count()));
        for key in &content.keys {
            let (at, [colour, ..]) =
                (at_turn(f64::from(key.position) / count, rim), key.ink.variables());
            self.taken.add(Rect::at(at).grown(3.0));
            self.add(Element::circle(at, if key.is_large { 5.5 } else { 4.0 }).fill(&colour));
        }
        let mut names = Vec::new();
        for key in &content.keys {
            let (turn, name) = (f64::from(key.position) / count, shortened(&key.name, 16));
            let (dot, size) = (at_turn(turn, rim), [width_of(&name, Ink::Strong) + 2.0, LINE]);
            let place = self.place(turn, rim - 7.0, -1.0, size);
            let middle = place.map_or(dot, |it| it.centre.toward(dot, 0.3));
            self.places.keys.push(around(middle.plus(self.offset, 1.0), size[0] + 14.0, 30.0));
            let Some(rect) = place else { continue };
            self.lead(dot, rect);
            names.push((rect.centre.plus(self.offset, 1.0), name, key.ink));
        }
        // Where keys are close, a line has to pass another key's name, and then runs behind it.
        for (at, text, ink) in names {
            let (ink, anchor) =
                (if ink == Ink::Accent { ink } else { Ink::Strong }, Anchor::Middle);
            self.sheet.add(Shape::Text { at, text, ink, anchor, has_halo: true });
        }
    }

    fn marks(&mut self, content: &Textbook) {
        let rim = self.radius - BAND - RIM;
        for (turn, text, ink) in content.marks.iter().cloned() {
            let Some(rect) = self.place(turn, rim - 6.0, -1.0, [pill_width(&text), PILL]) else {
                continue;
            };
            self.lead(at_turn(turn, rim), rect);
            self.sheet.add_on_top(Shape::Pill {
                at: rect.centre.plus(self.offset, 1.0),
                text,
                ink,
            });
        }
    }

    /// Draws a line from a point to its label, if that had to move away.
    fn lead(&mut self, from: Point, label: Rect) {
        if label.nearest(from) > 14.0 {
            self.add(Element::line(&format!("M{from}L{}", label.edge(from)), "edge", 0.8));
        }
    }

    /// Draws the numbers of the scale, and that of the positions, where there is room.
    fn scale(&mut self, content: &Textbook) {
        let mut ticks = String::new();
        for token in scale(content.positions) {
            push_tick(&mut ticks, token.turn(), self.radius, self.radius + 3.0);
            let text = token.to_string();
            let size = [width_of(&text, Ink::Plain) + 4.0, LINE];
            let away = at_turn(token.turn(), 1.0).minus(CENTRE);
            let rect = Rect::outside(self.radius + 5.0, away, size);
            let mut tokens = content.ring.vnodes().iter().chain(&content.gone).map(|it| it.token);
            let is_near =
                |it: Token| at_turn(it.turn(), self.radius).distance_to(rect.centre) < 20.0;
            if !tokens.any(is_near) && self.taken.claim(rect) {
                self.text(rect.centre, Anchor::Middle, &text, Ink::Plain);
            }
        }
        self.add(Element::line(&ticks, "edge", 1.0));
        let words = text!("positions 0 to {last}", last = content.positions.count() - 1);
        let rect = Rect { centre: CENTRE, size: [width_of(&words, Ink::Plain) + 4.0, LINE] };
        if rect.farthest(CENTRE) < self.radius - BAND - RIM && self.taken.claim(rect.grown(6.0)) {
            self.text(CENTRE, Anchor::Middle, &words, Ink::Plain);
        }
    }
}
