//! The ring of an exercise: its scale, a label at each token, and a dot for each key.

use std::f64::consts::TAU;

use super::Content;
use crate::drawing::element::Element;
use crate::drawing::geometry::{CENTRE, Point, Rect, at_turn};
use crate::drawing::labels::{Placer, shortened};
use crate::drawing::paths::{arc, push_sector, push_tick, translate};
use crate::drawing::picture::{Anchor, Ink, LINE, Shape, Sheet, width_of};
use crate::ring::numbers::scale;
use crate::ring::zones;
use crate::text;
use ringscope_engine::base::NodeId;
use ringscope_engine::ring::{Token, Vnode};

/// The width of the band, and the distance of the keys from its inner edge.
const BAND: f64 = 13.0;
const RIM: f64 = 13.0;
/// The radius of a node's disc, and the height of a token's label.
const DISC: f64 = 9.5;
const LABEL: f64 = 26.0;
/// Number of tokens up to which they get labels.
const MOST_LABELS: usize = 48;

/// A ring while it is drawn. Its points lie around [`CENTRE`], and `offset` moves them into the room.
struct Circle<'a> {
    sheet: &'a mut Sheet,
    room: Rect,
    offset: Point,
    radius: f64,
    taken: Placer,
}

pub(super) fn draw(sheet: &mut Sheet, content: &Content, room: Rect) {
    let vnodes = [content.ring.vnodes(), &content.gone].concat();
    let widest = vnodes.iter().map(|it| label_width(content, it)).fold(0.0, f64::max);
    let radius = (room.size[1] / 2.0 - LABEL - 14.0).min(room.size[0] / 2.0 - widest - 10.0);
    // In a narrow room, labels at the sides slide towards the corners.
    let radius = radius.max(0.3 * room.size[0].min(room.size[1]));
    let offset = room.centre.minus(CENTRE);
    let room = Rect { centre: CENTRE, ..room };
    let mut circle = Circle { sheet, room, offset, radius, taken: Placer::default() };
    circle.band(content);
    vnodes.iter().filter(|_| vnodes.len() <= MOST_LABELS).for_each(|it| circle.token(content, it));
    circle.search(content);
    circle.keys(content);
    circle.scale(content);
}

/// Returns the texts beside the letter of a token's node: its position, and its zone.
fn label_texts(content: &Content, vnode: &Vnode) -> [String; 2] {
    let has_zones = !zones::of(content.scene).is_empty();
    let zone = has_zones.then(|| zones::name(content.ring.zone(vnode.node)));
    [vnode.token.to_string(), zone.unwrap_or_default()]
}

fn label_width(content: &Content, vnode: &Vnode) -> f64 {
    let [position, zone] = label_texts(content, vnode);
    let zone = if zone.is_empty() { 0.0 } else { width_of(&zone, Ink::Plain) + 5.0 };
    2.0 * DISC + 14.0 + width_of(&position, Ink::Strong) + zone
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

    fn band(&mut self, content: &Content) {
        let ring = &content.ring;
        if !content.shows_answer {
            let circle = Element::circle(CENTRE, self.radius - BAND / 2.0).set("fill", "none");
            return self.add(circle.stroke("line", BAND));
        }
        let mut band = Element::new("g").set("opacity", ".3");
        for (at, Vnode { node, .. }) in ring.vnodes().iter().enumerate() {
            let (from, to) = ring.range(at);
            let colour = if content.is_up(*node) { colour(*node) } else { "edge".into() };
            band.children.push(self.arc(from, to, &colour));
        }
        self.add(band);
        for it in &content.taken {
            self.add(self.arc(it.from, it.to, &colour(it.nodes[1])));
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

    fn token(&mut self, content: &Content, vnode: &Vnode) {
        let (node, turn) = (vnode.node, vnode.token.turn());
        let is_up = content.is_up(node) && !content.gone.contains(vnode);
        let own = if is_up { colour(node) } else { "edge".into() };
        let mut tick = String::new();
        push_tick(&mut tick, turn, self.radius - BAND - 4.0, self.radius + 3.0);
        self.add(Element::line(&tick, &own, 3.0).rounded());
        let size = [label_width(content, vnode), LABEL];
        let Some(rect) = self.place(turn, self.radius + 9.0, 1.0, size) else { return };
        let foot = at_turn(turn, self.radius);
        let stem = format!("M{foot}L{}", Rect::at(foot).within(rect.grown(-6.0)).centre);
        self.add(Element::line(&stem, &own, 1.4));
        let outline = if content.newcomer() == Some(node) { 2.4 } else { 1.2 };
        let card = Element::rect(rect.corners(), 7.0).fill("surface").stroke(&own, outline);
        self.add(card.dashed(!is_up));
        let disc = Point::new(rect.corners()[0].x + 4.0 + DISC, rect.centre.y);
        self.sheet.node(disc.plus(self.offset, 1.0), DISC, node, is_up);
        let [position, zone] = label_texts(content, vnode);
        let left = disc.x + DISC + 4.0;
        self.text(Point::new(left, disc.y), Anchor::Start, &position, Ink::Strong);
        if !zone.is_empty() {
            let left = left + width_of(&position, Ink::Strong) + 5.0;
            self.text(Point::new(left, disc.y), Anchor::Start, &zone, Ink::Plain);
        }
    }

    /// Draws an arrow from an only key, clockwise to the token of its last replica.
    fn search(&mut self, content: &Content) {
        let ([row], true) = (&content.rows[..], content.shows_answer) else { return };
        let walk = content.ring.walk_to_owners(row.key.position, row.now.len());
        let Some(last) = walk.last() else { return };
        let (rim, key) = (self.radius - BAND - RIM, content.positions.wrapping_token(row.position));
        let end = key.turn() + Token(key.distance_to(last.vnode.token)).turn();
        let [inner, outer] = [-4.0, 4.0].map(|side| at_turn(end - 1.1 / rim, rim + side));
        let arrow = format!("{}M{inner}L{}L{outer}", arc(key.turn(), end, rim), at_turn(end, rim));
        if key != last.vnode.token {
            self.add(Element::line(&arrow, "text", 1.2).rounded());
        }
    }

    fn keys(&mut self, content: &Content) {
        let (rim, count) = (self.radius - BAND - RIM, f64::from(content.positions.count()));
        for row in content.shown() {
            let at = at_turn(f64::from(row.position) / count, rim);
            let colour = if content.shows_answer { colour(row.now[0]) } else { "text".into() };
            let radius = if content.shows_answer && row.has_moved() { 5.5 } else { 4.0 };
            self.taken.add(Rect::at(at).grown(3.0));
            self.add(Element::circle(at, radius).fill(&colour));
        }
        let mut names = Vec::new();
        for row in content.shown() {
            let (turn, name) = (f64::from(row.position) / count, shortened(&row.name, 16));
            let size = [width_of(&name, Ink::Strong) + 2.0, LINE];
            let Some(rect) = self.place(turn, rim - 7.0, -1.0, size) else { continue };
            let dot = at_turn(turn, rim);
            if rect.nearest(dot) > 14.0 {
                self.add(Element::line(&format!("M{dot}L{}", rect.edge(dot)), "edge", 0.8));
            }
            names.push((rect.centre.plus(self.offset, 1.0), name));
        }
        // Where keys are close, a line has to pass another key's name, and then runs behind it.
        for (at, text) in names {
            let (ink, anchor) = (Ink::Strong, Anchor::Middle);
            self.sheet.add(Shape::Text { at, text, ink, anchor, has_halo: true });
        }
    }

    /// Draws the numbers of the scale, and that of the positions, where there is room.
    fn scale(&mut self, content: &Content) {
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
