//! What the exercises on a numbered ring share: reading it, drawing one at random, and its picture.

use crate::practice::dice::Dice;
use crate::practice::exercise::{Shown, table};
use crate::practice::line::check_count;
use crate::practice::{Field, Hotspot, Line, Target};
use ringscope_engine::base::{Error, NodeId, Result, joined};
use ringscope_engine::ring::{Positions, PreferenceLists, Ring, Token, Vnode};
use ringscope_page::drawing::geometry::{Point, Rect};
use ringscope_page::drawing::picture::{Facts, Ink, Sheet};
use ringscope_page::given_ring::keys::{self, placed_keys_in, position_of, positions_in};
use ringscope_page::given_ring::{Nodes, RingNames};
use ringscope_page::ring::textbook::{Dot, Textbook};
use ringscope_page::{later, text};

pub const POSITIONS: Field = Field::new("positions", later!("Number of positions"), "100");
pub const TOKENS: Field =
    Field::new("tokens", later!("Nodes and their positions"), "A:10 B:45 C:72 D:90");
pub const N: Field = Field::new("n", later!("Replicas (N)"), "2");
pub const KEYS: Field =
    Field::new("keys", later!("Keys: numbers, or names such as apple:17"), "5 30 50");
pub const LIMIT: &str = later!("Up to 16 nodes with 16 tokens in all, and 8 keys.");

pub const MOST_NODES: usize = 16;
pub const MOST_TOKENS: usize = 16;
const MOST_KEYS: usize = 8;
/// The least height of the picture, and that with zones, whose labels are wider.
const HEIGHTS: [f64; 2] = [290.0, 330.0];

pub struct OnRing {
    pub positions: Positions,
    pub nodes: Nodes,
    pub lists: PreferenceLists,
}

pub struct Key {
    pub name: String,
    pub position: u32,
    pub token: Token,
}

impl OnRing {
    pub fn read(line: &Line) -> Result<Self> {
        let (positions, nodes) = (positions_in(line.get("positions"))?, nodes_of(line)?);
        let (ring, n) = (nodes.ring(positions)?, line.number("n", 1..=nodes.count() as u32)?);
        Ok(Self { positions, nodes, lists: PreferenceLists::new(ring, n as usize) })
    }

    pub fn keys(&self, text: &str) -> Result<Vec<Key>> {
        let key = |key: keys::Key| {
            let position = position_of(&key, self.positions);
            let (name, _) = key;
            let position = position.ok_or_else(|| {
                Error::invalid(text!("The key {name} needs a position, as in {name}:17", name))
            })?;
            Ok(Key { name, position, token: self.positions.wrapping_token(position) })
        };
        let keys = placed_keys_in(text, self.positions)?;
        check_count(keys.len(), 1..=MOST_KEYS, text!("keys"))?;
        keys.into_iter().map(key).collect()
    }

    pub fn ring(&self) -> &Ring {
        self.lists.ring()
    }

    pub fn names(&self) -> &RingNames {
        &self.nodes.names
    }

    /// The names of all nodes, by their numbers.
    pub fn options(&self) -> Vec<String> {
        self.names().nodes(self.ring().members())
    }

    /// Whether a key is exactly on a token.
    pub fn is_on_token(&self, key: &Key) -> bool {
        self.ring().vnodes().iter().any(|it| it.token == key.token)
    }

    /// The first sentence of a question.
    pub fn introduction(&self) -> String {
        let last = self.positions.count() - 1;
        match self.lists.n() {
            1 => {
                text!("The ring has the positions 0 to {last}, and each key has one replica.", last)
            }
            n => text!(
                "The ring has the positions 0 to {last}, and each key has {n} replicas.",
                last,
                n
            ),
        }
    }

    /// Lists the tokens and the keys.
    pub fn facts(&self, keys: &[Key]) -> Facts {
        let token = |it: &Vnode| {
            let (node, zone) =
                (self.names().node(it.node), self.names().zone(self.ring().zone(it.node)));
            let words = match self.nodes.has_zones() {
                true => text!("Token of {node}, in {zone}", node, zone),
                false => text!("Token of {node}", node),
            };
            (self.positions.of(it.token), words)
        };
        let keys = keys.iter().map(|it| (it.position, it.title()));
        let mut rows = Vec::from_iter(keys.chain(self.ring().vnodes().iter().map(token)));
        rows.sort();
        table(
            &[text!("Position"), text!("On the ring")],
            rows.into_iter().map(|(position, words)| vec![position.to_string(), words]),
        )
    }

    /// The ring with its keys. A solution shows only the key of its step.
    pub fn textbook(&self, keys: &[Key], shown: &Shown) -> Textbook<'_> {
        let is_current = |at: usize| at == shown.part || keys.len() == 1;
        let dot = |(at, key): (usize, &Key)| Dot {
            name: key.name.clone(),
            position: key.position,
            ink: if is_current(at) { Ink::Accent } else { Ink::Strong },
            is_large: is_current(at),
        };
        Textbook {
            has_zones: self.nodes.has_zones(),
            is_coloured: shown.step.is_some(),
            keys: keys
                .iter()
                .enumerate()
                .filter(|(at, _)| shown.step.is_none() || is_current(*at))
                .map(dot)
                .collect(),
            ..Textbook::plain(self.ring(), self.positions, self.names())
        }
    }

    /// The command that creates the cluster, with some more settings.
    pub fn cluster(&self, settings: &str) -> String {
        format!(
            "cluster positions={}{} n={} {settings}",
            self.positions,
            self.nodes.arguments(),
            self.lists.n()
        )
    }

    /// The commands that create the table, and write the keys.
    pub fn puts(&self, keys: &[Key]) -> Vec<String> {
        let key =
            |it: &Key| (it.name.clone(), Some(it.position).filter(|at| it.name != at.to_string()));
        keys::commands(&Vec::from_iter(keys.iter().map(key)), self.positions)
    }
}

impl Key {
    pub fn title(&self) -> String {
        text!("Key {key}", key = self.name)
    }

    /// Its name, with its position if that is another one.
    pub fn label(&self) -> String {
        match self.name == self.position.to_string() {
            true => self.title(),
            false => text!("{key} at {position}", key = self.name, position = self.position),
        }
    }
}

pub fn places(nodes: &[NodeId]) -> Vec<usize> {
    nodes.iter().map(|it| it.index()).collect()
}

/// Draws a ring. A click chooses a node, or the part of a key if the picture has several.
pub fn draw(textbook: &Textbook, sheet: &mut Sheet) -> Vec<Hotspot> {
    let size = [sheet.width, sheet.height.max(HEIGHTS[usize::from(textbook.has_zones)])];
    let centre = Point::new(size[0] / 2.0, sheet.row(size[1]));
    let places = textbook.draw(sheet, Rect { centre, size });
    let nodes = places.nodes.iter().map(|(node, area)| Hotspot {
        area: *area,
        target: Target::Option(textbook.names.node(*node)),
    });
    let keys = places
        .keys
        .iter()
        .zip(0..)
        .map(|(area, part)| Hotspot { area: *area, target: Target::Part(part) });
    nodes.chain(keys.filter(|_| places.keys.len() > 1)).collect()
}

fn nodes_of(line: &Line) -> Result<Nodes> {
    let nodes = Nodes::read(line.get("tokens"), line.get("zones"))?;
    check_count(nodes.count(), 2..=MOST_NODES, text!("nodes"))?;
    check_count(nodes.tokens.len().max(2), 2..=MOST_TOKENS, text!("tokens"))?;
    Ok(nodes)
}

/// The size of a ring that is drawn at random.
pub struct Shape {
    pub nodes: usize,
    /// So many nodes have two tokens.
    pub doubles: usize,
    pub n: usize,
    /// Whether it has 100 positions, and its tokens are multiples of 5.
    pub is_round: bool,
}

/// Draws the positions, the tokens and N, as far as they are not given.
pub fn fill_ring(line: &mut Line, dice: &mut Dice, shape: Shape) -> Result<()> {
    let given = Nodes::read(line.get("tokens"), line.get("zones"))?;
    let is_open =
        line.lacks("tokens") && line.lacks("keys") && line.lacks("key") && !shape.is_round;
    let highest = highest_position(line, &given);
    line.fill(
        "positions",
        if is_open {
            dice.pick(&[64, 100, 100, 128])
        } else {
            10_usize.pow(highest.max(10).ilog10().min(5) + 1)
        },
    );
    let count = positions_in(line.get("positions"))?.count() as usize;
    let n = line.number("n", 1..=MOST_NODES as u32).map_or(0, |n| n as usize);
    // One position stays free for a key or a new node, if N allows that.
    let room = (count - 1).clamp(2, MOST_TOKENS).max(n);
    let nodes = if given.count() > 0 { given.count() } else { shape.nodes.max(n + 1).min(room) };
    if given.tokens.is_empty() {
        if nodes > count {
            return Err(Error::invalid(text!(
                "{nodes} nodes need more than {count} positions",
                nodes,
                count
            )));
        }
        let mut owners = dice.order(nodes);
        for node in dice.some(shape.doubles.min(room.saturating_sub(nodes)), nodes) {
            owners.insert(dice.below(owners.len()), node);
        }
        let step = if shape.is_round && count >= 100 { 5 } else { 1 };
        let tokens = Vec::from_iter(owners.iter().zip(spread(dice, owners.len(), count / step)));
        let written = |node: usize| {
            let own =
                tokens.iter().filter(|(owner, _)| **owner == node).map(|(_, place)| place * step);
            format!("{}:{}", given.names.node(NodeId(node as u16)), joined(own, ","))
        };
        line.set("tokens", &joined((0..nodes).map(written), " "));
    }
    line.fill("n", shape.n.min(nodes - 1).max(1));
    Ok(())
}

/// Returns the highest position that a line gives to a token, a key or a new node. A key that is a number
/// stands at its remainder, and so needs no larger ring.
fn highest_position(line: &Line, nodes: &Nodes) -> u32 {
    let keys = ["keys", "key"].map(|name| keys::given_positions(line.get(name)));
    let change = line.get("change").to_lowercase();
    let joining = change
        .strip_prefix("add")
        .into_iter()
        .flat_map(|rest| rest.split([' ', ',', '=', ':', '@']));
    let tokens = nodes.tokens.iter().map(|(_, position)| *position);
    tokens
        .chain(keys.concat())
        .chain(joining.filter_map(|word| word.parse().ok()))
        .max()
        .unwrap_or(0)
}

/// Returns `count` positions in ascending order, which are uneven, but far enough apart for their labels.
fn spread(dice: &mut Dice, count: usize, positions: usize) -> Vec<usize> {
    let (start, play) = (dice.below(positions), positions * 6 / 10 / count);
    let mut all = Vec::from_iter(
        (0..count).map(|at| (start + at * positions / count + dice.between(0, play)) % positions),
    );
    all.sort();
    all
}

/// Draws the keys of a value, unless it is given. At level 3, one of them is on a token.
pub fn fill_keys(
    line: &mut Line,
    name: &str,
    dice: &mut Dice,
    count: usize,
    more_tokens: &[u32],
) -> Result<()> {
    let ring = OnRing::read(line)?;
    let tokens = Vec::from_iter(
        ring.nodes.tokens.iter().map(|(_, position)| *position).chain(more_tokens.iter().copied()),
    );
    let positions = ring.positions.count();
    let is_far = |others: &[u32], key: u32, least: u32| {
        others
            .iter()
            .all(|it| it.abs_diff(key).min(positions.saturating_sub(it.abs_diff(key))) > least)
    };
    let mut keys = Vec::from_iter(
        (dice.level == 3 && (count > 1 || dice.below(2) == 0)).then(|| dice.pick(&tokens)),
    );
    for _ in 0..100 {
        let key = dice.below(positions as usize) as u32;
        if keys.len() < count
            && is_far(&keys, key, positions / 10)
            && is_far(&tokens, key, positions / 50)
        {
            keys.push(key);
        }
    }
    if keys.is_empty() {
        // Each position of a very small ring can have a token.
        keys.extend(dice.some(count, positions as usize).into_iter().map(|key| key as u32));
    }
    keys.sort();
    line.fill(name, joined(keys, " "));
    Ok(())
}
