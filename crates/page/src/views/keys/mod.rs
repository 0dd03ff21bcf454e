//! The view Keys and nodes: a ring as a textbook draws it, and each key's nodes before and after the latest
//! change of the ring.

mod table;
#[cfg(test)]
mod tests;

use super::offer::Offer;
use super::{Frame, movement};
use crate::cluster::own_ring::OwnRing;
use crate::drawing::geometry::{Point, Rect};
use crate::drawing::picture::{Ink, Picture, Sheet};
use crate::given_ring::RingNames;
use crate::given_ring::keys::MOST_KEYS;
use crate::item::sort_by_position;
use crate::ring::items::{Items, State};
use crate::ring::scene::Scene;
use crate::ring::textbook::{Dot, Textbook};
use crate::ring::zones;
use crate::session::PageSession;
use crate::session::forecast::title;
use crate::text;
use crate::text::counts;
use ringscope_engine::base::NodeId;
use ringscope_engine::ring::{
    Change, Positions, PreferenceLists, Ring, Token, Vnode, Weight, Zone,
};
use ringscope_engine::sim::World;
use ringscope_engine::storage::ItemKey;

/// The least side of a room in which the ring is drawn, and the space between it and the table.
const LEAST_RING: f64 = 150.0;
/// The width from which the playground's card has the ring too.
const WIDE: f64 = 460.0;
const GAP: f64 = 16.0;
/// Number of token ranges whose new node a sentence names.
const MOST_NAMED: usize = 3;

/// A key with its replicas.
struct Row<'a> {
    key: &'a ItemKey,
    name: String,
    position: u32,
    /// Empty if the ring has not changed.
    before: Vec<NodeId>,
    now: Vec<NodeId>,
}

impl Row<'_> {
    fn has_moved(&self) -> bool {
        !self.before.is_empty() && self.now.iter().any(|it| !self.before.contains(it))
    }
}

/// All that the picture shows.
struct Content<'a> {
    scene: &'a Scene,
    positions: Positions,
    names: RingNames,
    /// The ring once all agreed changes are done.
    ring: Ring,
    /// The parts of the ring that the latest change has given to another node.
    taken: Vec<Taken>,
    /// The tokens of the node that the latest change has removed.
    gone: Vec<Vnode>,
    change: Option<Change>,
    rows: Vec<Row<'a>>,
    shows_answer: bool,
}

/// The positions after `from` and up to `to`, with their first replica before and now.
struct Taken {
    from: Token,
    to: Token,
    nodes: [NodeId; 2],
}

pub fn draw(session: &PageSession, frame: &Frame) -> Picture {
    // The playground has its own ring beside this view.
    let has_ring = !frame.scene.is_playground() || frame.size[0] >= WIDE;
    picture(session, frame, has_ring, !session.hides_answer)
}

/// Draws the whole exercise, for a slide or an exam.
pub fn for_print(session: &PageSession, size: [f64; 2], shows_answer: bool) -> Picture {
    picture(session, &Frame { scene: &Scene::of(session), size, instant: None }, true, shows_answer)
}

fn picture(session: &PageSession, frame: &Frame, has_ring: bool, shows_answer: bool) -> Picture {
    let _names = session.ring_names().apply();
    let Some(content) = Content::of(session, frame.scene, shows_answer) else {
        let mut picture = Picture::empty(
            text!("This ring has no numbers"),
            text!("On a numbered ring, you choose the positions of nodes and keys yourself."),
            OwnRing::example().offer(text!("Show an example")).expect("the example is valid"),
        );
        picture.offers.retain(|_| session.live().is_none());
        return picture;
    };
    let mut sheet = Sheet::new(frame.size, &table::columns(&content));
    let [width, height] = frame.size;
    let table_width = table::width(&content, height).min(width);
    let beside = (width - table_width - GAP).min(1.25 * height);
    let above = (height - table::height(&content, width)).min(width);
    let (ring, table) = match has_ring && beside.min(height).max(above) >= LEAST_RING {
        true if beside.min(height) >= above => {
            let left = (width - beside - GAP - table_width) / 2.0;
            (
                Some(area(left, 0.0, [beside, height])),
                area(left + beside + GAP, 0.0, [table_width, height]),
            )
        }
        true => (Some(area(0.0, 0.0, [width, above])), area(0.0, above, [width, height - above])),
        // A low figure keeps its ring, and scrolls to the table.
        false if has_ring => {
            let side = width.min(height).min(2.0 * LEAST_RING);
            (Some(area(0.0, 0.0, [width, side])), area(0.0, side, [width, 0.0]))
        }
        false => (None, area(0.0, 0.0, [width, height.min(1.5 * table::height(&content, width))])),
    };
    if let Some(room) = ring {
        content.textbook().draw(&mut sheet, room);
    }
    let bottom = table::draw(&mut sheet, &content, table);
    sheet.y = bottom.max(ring.map_or(0.0, |it| it.corners()[1].y));
    sheet.offers = offers(&content, session.world());
    let [title, sentence] = content.words();
    sheet.finish(title, sentence)
}

fn area(left: f64, top: f64, size: [f64; 2]) -> Rect {
    Rect { centre: Point::new(left + size[0] / 2.0, top + size[1] / 2.0), size }
}

/// Returns few buttons, which have room in one row. Each says all that it does.
fn offers(content: &Content, world: &World) -> Vec<Offer> {
    let (members, n) = (content.ring.members(), content.scene.lists.n());
    let last = members.last().filter(|_| members.len() > n);
    let remove = last.map(|it| {
        Offer::new(text!("Remove {node}", node = content.names.node(*it)), &format!("remove {it}"))
    });
    let node = NodeId(world.config().nodes);
    let forecast = world.forecast(&Change::Add { node, zone: Zone(0), weight: Weight::ONE }).ok();
    let add = forecast.and_then(|it| {
        let ring = it.ends()[1].ring();
        let at = ring.vnodes().iter().find(|it| it.node == node)?.token;
        let title = text!(
            "Add {node} at {at}",
            node = content.names.clone().completed(ring).node(node),
            at
        );
        Some(Offer::new(title, &format!("add {node} at={at}")))
    });
    let mut switches = zones::switches(content.scene).into_iter();
    let restart = switches.clone().find(|it| it.commands[0].starts_with("restart"));
    add.into_iter().chain(restart.or_else(|| switches.nth(1)).or(remove)).collect()
}

impl<'a> Content<'a> {
    fn of(session: &PageSession, scene: &'a Scene, shows_answer: bool) -> Option<Self> {
        let lists = session.world().preference_lists();
        let (ring, positions) = (lists.topology().final_ring().0, lists.ring().positions()?);
        let latest = movement::latest_change(session);
        let now = PreferenceLists::new(ring.clone(), lists.n());
        let before = latest.as_ref().map(|it| PreferenceLists::new(it.1.clone(), lists.n()));
        let stored = scene.items.dots().iter().filter(|it| it.state != State::Deleted);
        let mut keys = Vec::from_iter(stored.map(|it| &it.key));
        sort_by_position(&mut keys, positions);
        let row = |key: &'a ItemKey| Row {
            key,
            name: key.key().partition().to_string(),
            position: positions.of(key.position),
            before: before.as_ref().map_or(Vec::new(), |it| it.at(key.position).to_vec()),
            now: now.at(key.position).to_vec(),
        };
        Some(Self {
            scene,
            positions,
            names: session.ring_names().of_first(scene.nodes.len()),
            taken: latest.as_ref().map_or(Vec::new(), |it| taken(&it.1, &ring)),
            gone: match &latest {
                Some((Change::Remove { node }, before)) => {
                    before.vnodes().iter().filter(|it| it.node == *node).copied().collect()
                }
                _ => Vec::new(),
            },
            change: latest.map(|it| it.0),
            rows: keys.into_iter().map(row).collect(),
            ring,
            shows_answer,
        })
    }

    fn textbook(&self) -> Textbook<'_> {
        let dot = |row: &Row| Dot {
            name: row.name.clone(),
            position: row.position,
            ink: if self.shows_answer { Ink::Node(row.now[0]) } else { Ink::Strong },
            is_large: self.shows_answer && row.has_moved(),
        };
        // An only key gets an arrow to the token of its last replica.
        let only = self.rows.first().filter(|_| self.shows_answer && self.rows.len() == 1);
        let search = only.and_then(|row| {
            let last = self.ring.walk_to_owners(row.key.position, row.now.len()).pop()?;
            Some([self.positions.wrapping_token(row.position), last.vnode.token])
        });
        let taken = self.taken.iter().filter(|_| self.shows_answer);
        Textbook {
            has_zones: !zones::of(self.scene).is_empty(),
            gone: self.gone.clone(),
            down: self.down(),
            newcomer: self.newcomer(),
            is_coloured: self.shows_answer,
            lit: taken.map(|it| ([it.from, it.to], it.nodes[1])).collect(),
            keys: self.shown().iter().map(dot).collect(),
            search,
            ..Textbook::plain(&self.ring, self.positions, &self.names)
        }
    }

    fn down(&self) -> Vec<NodeId> {
        self.ring.members().iter().copied().filter(|it| !self.is_up(*it)).collect()
    }

    /// The rows that are drawn. The sentences count all.
    fn shown(&self) -> &[Row<'a>] {
        &self.rows[..self.rows.len().min(MOST_KEYS)]
    }

    fn has_changed(&self) -> bool {
        self.change.is_some()
    }

    fn newcomer(&self) -> Option<NodeId> {
        self.change.as_ref()?.added()
    }

    /// Says what the latest change is, as an exercise would.
    fn event(&self) -> String {
        match (&self.change, self.newcomer()) {
            (_, Some(node)) => {
                let own = self.ring.vnodes().iter().filter(|it| it.node == node).take(MOST_NAMED);
                let at = counts::list(&Vec::from_iter(own.map(|it| it.token.to_string())));
                text!("{node} joins at {at}.", node = self.names.node(node), at)
            }
            (Some(Change::Remove { node }), _) => {
                text!("{node} leaves.", node = self.names.node(*node))
            }
            (Some(Change::Shift { token, to }), _) => {
                text!("The token at {token} moves to {to}.", token, to)
            }
            (Some(change), _) => title(change) + ".",
            (None, _) => String::new(),
        }
    }

    fn is_up(&self, node: NodeId) -> bool {
        self.scene.nodes.get(node.index()).is_none_or(|it| it.up || it.standing.is_over())
    }

    /// Returns the title and the sentence.
    fn words(&self) -> [String; 2] {
        let (n, all) = (self.scene.lists.n(), self.rows.len());
        let rule = match (n, zones::of(self.scene).is_empty()) {
            (1, _) => text!("A key belongs to the first token at or after its position.").into(),
            (_, true) => text!("The first {n} different nodes clockwise store a key.", n),
            (_, false) => text!(
                "The next nodes clockwise store a key, but only one in each zone if possible."
            )
            .into(),
        };
        let down = self.down();
        let title = match () {
            () if matches!(self.scene.items, Items::Many(_)) => {
                text!("Too many keys to list").into()
            }
            () if all == 0 => text!("No keys yet").into(),
            () if !self.shows_answer && self.has_changed() => text!("Which keys move?").into(),
            () if !self.shows_answer && n == 1 => text!("Which node stores each key?").into(),
            () if !self.shows_answer => text!("Which nodes store each key?").into(),
            () if !down.is_empty() => return self.outage(&down),
            () if self.has_changed() => return self.movement(),
            () if all == 1 => {
                let Row { name, now, .. } = &self.rows[0];
                text!("{name} is on {nodes}", name, nodes = self.names.all(now))
            }
            () => text!(
                "{all} keys on {nodes}",
                all,
                nodes = counts::nodes(self.ring.members().len())
            ),
        };
        let given = || match n {
            1 => self.event(),
            _ => format!("N = {n}. {}", self.event()).trim_end().to_owned(),
        };
        [title, if self.shows_answer { rule } else { given() }]
    }

    fn movement(&self) -> [String; 2] {
        let (moved, all) = (self.rows.iter().filter(|it| it.has_moved()).count(), self.rows.len());
        let title = match (moved, self.scene.lists.n()) {
            (0, _) => text!("No key has moved").into(),
            _ if all == 1 => {
                let Row { name, now, .. } = &self.rows[0];
                text!("{name} is now on {nodes}", name, nodes = self.names.all(now))
            }
            (1, 1) => text!("1 of {all} keys has moved", all),
            (_, 1) => text!("{moved} of {all} keys have moved", moved, all),
            (1, _) => text!("1 of {all} keys has a new replica", all),
            _ => text!("{moved} of {all} keys have a new replica", moved, all),
        };
        let words = |Taken { from, to, nodes }: &Taken| {
            let [before, now] = nodes.map(|it| self.names.node(it));
            let (from, to) = (self.positions.wrapping_token(self.positions.of(*from) + 1), *to);
            match from == to {
                true => text!("{now} takes position {to} from {before}.", now, to, before),
                false => text!(
                    "{now} takes the positions {from} to {to} from {before}.",
                    now,
                    from,
                    to,
                    before
                ),
            }
        };
        let sentence = match self.taken.len() {
            _ if self.scene.lists.n() > 1 => String::new(),
            0..=MOST_NAMED => Vec::from_iter(self.taken.iter().map(words)).join(" "),
            count => text!("{count} token ranges have another node.", count),
        };
        [title, format!("{} {sentence}", self.event()).trim_end().to_owned()]
    }

    fn outage(&self, down: &[NodeId]) -> [String; 2] {
        let left = |row: &Row| row.now.iter().filter(|it| !down.contains(it)).count();
        let (lost, all) = (self.rows.iter().filter(|it| left(it) == 0).count(), self.rows.len());
        let (least, n) = (self.rows.iter().map(left).min().unwrap_or(0), self.scene.lists.n());
        let name = &self.rows[0].name;
        let sentence = match lost {
            0 if all == 1 => text!("{name} still has {least} of {n} replicas up.", name, least, n),
            _ if all == 1 => text!("All replicas of {name} are down.", name),
            0 => text!("For each key, at least {least} of {n} replicas are up.", least, n),
            _ => text!("Keys with no replica up: {lost} of {all}.", lost, all),
        };
        [text!("Down: {nodes}", nodes = self.names.all(down)), sentence]
    }
}

/// Returns the parts of the ring whose first replica differs between two rings.
fn taken(before: &Ring, now: &Ring) -> Vec<Taken> {
    let mut ends = Vec::from_iter(before.vnodes().iter().chain(now.vnodes()).map(|it| it.token));
    ends.sort();
    ends.dedup();
    let mut all: Vec<Taken> = Vec::new();
    for (from, to) in ends.iter().cycle().skip(ends.len() - 1).zip(&ends) {
        let nodes = [before, now].map(|ring| ring.vnodes()[ring.successor(*to)].node);
        match all.last_mut() {
            _ if nodes[0] == nodes[1] => {}
            Some(last) if (last.to, last.nodes) == (*from, nodes) => last.to = *to,
            _ => all.push(Taken { from: *from, to: *to, nodes }),
        }
    }
    all
}
