//! A ring that its author has laid out: its positions, the tokens of its nodes, and their zones.

use std::fmt;
use std::str::FromStr;
use std::sync::{Mutex, PoisonError};

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::numbered::halved;
use super::{Basis, MOST_NODES, MOST_TOKENS, Positions, Ring, Vnode, Zone};
use crate::base::{Error, NodeId, Result, SortedMap, joined};

/// Limit of the zones in a cluster.
pub const MOST_ZONES: u8 = 16;

/// The settings `positions=`, `tokens=` and `zones=` of a cluster.
///
/// A configuration is `Copy` and part of an event, so this is a reference. Each distinct layout is stored
/// once, for the life of the process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Layout(Option<&'static Given>);

type Given = (Option<Positions>, NodeTokens, Zones);

impl Layout {
    pub fn new(positions: Option<Positions>, tokens: NodeTokens, zones: Zones) -> Self {
        static KNOWN: Mutex<Option<SortedMap<&'static Given, ()>>> = Mutex::new(None);
        let given = (positions, tokens, zones);
        if given == Given::default() {
            return Self(None);
        }
        let mut known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
        let known = known.get_or_insert_default();
        let same = known.iter_from(&given).next().map(|it| it.0).filter(|it| **it == given);
        let stored = same.unwrap_or_else(|| Box::leak(Box::new(given)));
        known.insert(stored, ());
        Self(Some(stored))
    }

    pub fn positions(self) -> Option<Positions> {
        self.0?.0
    }

    pub fn tokens(self) -> NodeTokens {
        self.0.map(|it| it.1.clone()).unwrap_or_default()
    }

    pub fn zones(self) -> Zones {
        self.0.map(|it| it.2.clone()).unwrap_or_default()
    }

    /// The number of nodes that its lists name.
    pub fn nodes(self) -> u16 {
        self.0.map_or(0, |(_, tokens, zones)| tokens.nodes().max(zones.of.len() as u16))
    }

    /// Refuses a layout that does not fit so many nodes. One without given tokens gets `vnodes`.
    pub(crate) fn check(self, nodes: u16, vnodes: u16) -> Result<()> {
        let tokens = self.tokens();
        if nodes < self.nodes() {
            return Err(Error::invalid(format!(
                "tokens= or zones= name {} nodes, but nodes={nodes}: leave nodes= out",
                self.nodes()
            )));
        }
        if (1..self.nodes()).contains(&tokens.nodes()) {
            return Err(missing(NodeId(tokens.nodes()), "token"));
        }
        let Some(positions) = self.positions() else {
            return match tokens.0.is_empty() {
                true => Ok(()),
                false => {
                    Err(Error::invalid("tokens= needs a number of positions: add positions=100"))
                }
            };
        };
        tokens.0.iter().try_for_each(|it| positions.token(it.1).map(drop))?;
        let others = usize::from(nodes - tokens.nodes()) * usize::from(vnodes);
        match tokens.0.len() + others {
            all @ ..=MOST_TOKENS => positions.check_room(all),
            all => Err(Error::invalid(format!(
                "a ring can have at most {MOST_TOKENS} tokens, not {all}"
            ))),
        }
    }

    /// Refuses tokens that were probably written with separators of thousands, as in `A:1,250 B:4,500` on
    /// 10,000 positions. Only a typed layout is checked, because a stored one has to open as it is.
    ///
    /// # Errors
    /// If the tokens are all below 1,000, and also give one position for each node in that way.
    pub fn check_commas(self) -> Result<()> {
        let Some((Some(positions), NodeTokens(all), _)) = self.0 else { return Ok(()) };
        let is_one_number = |own: &[(NodeId, u32)]| match *own {
            [(_, ..1_000)] => true,
            [(_, high @ 1..1_000), (_, low @ 100..1_000)] => high * 1_000 + low < positions.count(),
            _ => false,
        };
        let mut by_node = all.chunk_by(|one, next| one.0 == next.0);
        match by_node.clone().all(is_one_number).then(|| by_node.find(|it| it.len() == 2)) {
            Some(Some([(_, high), (_, low)])) => {
                Err(thousands(&high.to_string(), &low.to_string()))
            }
            _ => Ok(()),
        }
    }

    /// Returns the first ring of a cluster. Nodes without given tokens halve the longest ranges.
    ///
    /// # Panics
    /// If the layout does not fit the basis.
    pub fn ring(self, basis: &Basis) -> Ring {
        let (Some(positions), tokens) = (self.positions(), self.tokens()) else {
            return basis.first_ring();
        };
        let mut vnodes = match tokens.0.is_empty() {
            true => basis.first_ring().vnodes().to_vec(),
            false => tokens.vnodes(positions),
        };
        positions.settle(&mut vnodes);
        let ring = Ring::new(vnodes, basis.zones.clone());
        let others = (ring.members().len() as u16..basis.zones.len() as u16).map(NodeId);
        others.fold(ring, |ring, node| halved(ring, node, basis.vnodes.into()))
    }
}

impl fmt::Display for Layout {
    /// The settings, each after a space. With `{:#}`, their values have neither spaces nor quotes.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some((positions, tokens, zones)) = self.0 else { return Ok(()) };
        positions.iter().try_for_each(|it| write!(f, " positions={it}"))?;
        for (name, value) in [("tokens", tokens.to_string()), ("zones", zones.to_string())] {
            match () {
                () if value.is_empty() => {}
                () if f.alternate() => write!(f, " {name}={}", value.replace(' ', ";"))?,
                () => write!(f, " {name}={}", crate::base::quoted(&value))?,
            }
        }
        Ok(())
    }
}

impl Serialize for Layout {
    fn serialize<S: Serializer>(&self, serializer: S) -> std::result::Result<S::Ok, S::Error> {
        self.0.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Layout {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> std::result::Result<Self, D::Error> {
        let (positions, tokens, zones) = Option::deserialize(deserializer)?.unwrap_or_default();
        Ok(Self::new(positions, tokens, zones))
    }
}

/// The positions of the nodes' tokens, by node: `A:10 B:45,80 C:72`.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct NodeTokens(Vec<(NodeId, u32)>);

impl NodeTokens {
    /// The tokens of a numbered ring; none for another one.
    pub fn of(ring: &Ring) -> Self {
        let numbered = |it: &Vnode| Some((it.node, it.token.numbered()?.0));
        let mut all = Vec::from_iter(ring.vnodes().iter().filter_map(numbered));
        all.sort();
        Self(all)
    }

    fn nodes(&self) -> u16 {
        self.0.last().map_or(0, |it| it.0.0 + 1)
    }

    pub(crate) fn vnodes(&self, positions: Positions) -> Vec<Vnode> {
        let vnode =
            |&(node, at): &(NodeId, u32)| Vnode { token: positions.wrapping_token(at), node };
        self.0.iter().map(vnode).collect()
    }

    /// Parses a list in which nodes may be missing, as after their removal.
    pub(crate) fn with_gaps(text: &str) -> Result<Self> {
        let unreadable = |why: String| {
            Error::invalid(format!("{why}: write nodes and positions like A:10 B:45,80 C:72"))
        };
        let is_between = |it: char| it.is_whitespace() || ":=,;".contains(it);
        let mut words = text.split(is_between).filter(|it| !it.is_empty()).peekable();
        let mut all: Vec<(u32, NodeId)> = Vec::new();
        while let Some(name) = words.next() {
            let node = node_named(name).ok_or_else(|| unreadable(unknown(name)))?;
            let before = all.len();
            while let Some(word) = words.next_if(|it| !it.starts_with(char::is_alphabetic)) {
                if let Some((high @ 1..1_000, _)) = all[before..].last()
                    && is_group_of_thousands(word)
                {
                    return Err(thousands(&high.to_string(), word));
                }
                let position = word.parse().map_err(|_| format!("{word:?} is not a position"));
                all.push((position.map_err(unreadable)?, node));
            }
            if all.len() == before {
                return Err(unreadable(format!("{node} has no position")));
            }
        }
        all.sort();
        if let Some([(position, one), (_, other)]) = all.windows(2).find(|it| it[0].0 == it[1].0) {
            return Err(Error::invalid(format!(
                "position {position} is taken twice, by {one} and by {other}"
            )));
        }
        let mut all = Vec::from_iter(all.into_iter().map(|(position, node)| (node, position)));
        all.sort();
        Ok(Self(all))
    }
}

/// Whether digits such as `000` or `050` make sense only after a separator of thousands.
fn is_group_of_thousands(word: &str) -> bool {
    matches!(word.as_bytes(), [b'0', b'0'..=b'9', b'0'..=b'9'])
}

/// The error for a number with a separator of thousands.
fn thousands(high: &str, low: &str) -> Error {
    Error::invalid(format!(
        "a comma or a space separates two numbers here: write {high}{low} instead of {high},{low}"
    ))
}

fn node_named(name: &str) -> Option<NodeId> {
    name.to_ascii_uppercase().parse().ok().filter(|it: &NodeId| it.0 < MOST_NODES)
}

fn unknown(name: &str) -> String {
    format!("{name:?} is not a node, because nodes are named A, B, C and so on")
}

fn missing(node: NodeId, what: &str) -> Error {
    Error::invalid(format!("{node} has no {what}: name the nodes A, B, C and so on, without a gap"))
}

impl FromStr for NodeTokens {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        let tokens = Self::with_gaps(text)?;
        let named = tokens.0.chunk_by(|one, next| one.0 == next.0).map(|it| it[0].0);
        match (0..).map(NodeId).zip(named).find(|(next, node)| next != node) {
            Some((node, _)) => Err(missing(node, "token")),
            None => Ok(tokens),
        }
    }
}

impl fmt::Display for NodeTokens {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let of_node = |own: &[(NodeId, u32)]| {
            format!("{}:{}", own[0].0, joined(own.iter().map(|it| it.1), ","))
        };
        f.write_str(&joined(self.0.chunk_by(|one, next| one.0 == next.0).map(of_node), " "))
    }
}

/// The zones of the nodes: a number such as `3`, or the nodes of each zone, as in `A,B C,D E,F`.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Zones {
    /// 0 if the network decides.
    count: u8,
    /// The zones of the first nodes.
    of: Vec<Zone>,
}

impl Zones {
    pub fn is_given(&self) -> bool {
        self.count > 0
    }

    /// Returns the zones of so many nodes; none if the network decides.
    pub(crate) fn of_nodes(&self, nodes: u16) -> Vec<Zone> {
        let mut all = self.of.clone();
        while self.is_given() && all.len() < nodes.into() {
            all.push(self.emptiest(&all));
        }
        all
    }

    /// Returns the zone for a node that names none: the first one with the fewest of these nodes.
    pub(crate) fn emptiest(&self, taken: &[Zone]) -> Zone {
        let nodes_in = |zone: &Zone| taken.iter().filter(|it| *it == zone).count();
        (0..self.count).map(Zone).min_by_key(nodes_in).unwrap_or_default()
    }
}

impl Zone {
    /// Returns the zone that people call by this number, from 1 on.
    ///
    /// # Errors
    /// If a cluster cannot have so many zones.
    pub fn numbered(number: usize) -> Result<Self> {
        match (1..=MOST_ZONES.into()).contains(&number) {
            true => Ok(Self(number as u8 - 1)),
            false => Err(Error::invalid(format!(
                "zones have the numbers 1 to {MOST_ZONES}, not {number}"
            ))),
        }
    }

    pub fn number(self) -> u16 {
        u16::from(self.0) + 1
    }
}

impl FromStr for Zones {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        if let Ok(count) = text.trim().parse() {
            return Ok(Self { count: Zone::numbered(count)?.0 + 1, of: Vec::new() });
        }
        let has_semicolons = text.contains(';');
        if !has_semicolons && (text.contains(", ") || text.contains(" ,")) {
            return Err(Error::invalid(
                "both spaces and commas could separate these zones: write A,B C,D or A B; C D",
            ));
        }
        let groups = text.split(|it: char| it == ';' || it.is_whitespace() && !has_semicolons);
        // A zone's own name, as in `rack1: A B`, is left out.
        let groups = groups.map(|it| it.rsplit(':').next().unwrap_or_default().trim());
        let (mut count, mut of) = (0, Vec::new());
        for (group, number) in groups.filter(|it| !it.is_empty()).zip(1..) {
            let zone = Zone::numbered(number)?;
            count = zone.0 + 1;
            for name in group.split([',', ' ']).filter(|it| !it.is_empty()) {
                let node = node_named(name).ok_or_else(|| {
                    Error::invalid(format!("{}: write the zones like A,B C,D E,F", unknown(name)))
                })?;
                of.resize(of.len().max(node.index() + 1), None);
                if of[node.index()].replace(zone).is_some() {
                    return Err(Error::invalid(format!(
                        "{node} is named twice: a node has one zone"
                    )));
                }
            }
        }
        let known = |(node, zone): (u16, Option<Zone>)| zone.ok_or(missing(NodeId(node), "zone"));
        Ok(Self { count, of: (0..).zip(of).map(known).collect::<Result<_>>()? })
    }
}

impl fmt::Display for Zones {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.of.is_empty() && self.is_given() {
            return self.count.fmt(f);
        }
        let nodes_in = |zone: u8| {
            let all = (0..).map(NodeId).zip(&self.of);
            joined(all.filter(|it| it.1.0 == zone).map(|it| it.0), ",")
        };
        f.write_str(&joined((0..self.count).map(nodes_in), " "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_are_read_as_people_write_them() {
        for text in ["A:10 B:45,80 C:72", " c=72; b: 80, 45, a 10", "B:80 A:10\nC:72 B:45"] {
            assert_eq!(text.parse::<NodeTokens>().unwrap().to_string(), "A:10 B:45,80 C:72");
        }
        for text in ["A,D B C,E", " rack 1: a, d;b;  E C "] {
            assert_eq!(text.parse::<Zones>().unwrap().to_string(), "A,D B C,E");
        }
    }

    #[test]
    fn a_wrong_list_is_refused_with_its_cause() {
        for (text, cause) in [
            ("10 45", "\"10\" is not a node"),
            ("A:10 B", "B has no position"),
            ("A:-1", "\"-1\" is not a position"),
            ("A:1.5", "\"1.5\" is not a position"),
            ("A:10 B:10", "position 10 is taken twice, by A and by B"),
            ("A:10 C:20", "B has no token"),
            ("A:1,000 B:4,500", "a comma or a space separates two numbers here: write 1000 "),
            ("A:12 050", "write 12050 "),
        ] {
            let error = text.parse::<NodeTokens>().unwrap_err().to_string();
            assert!(error.contains(cause), "{text}: {error}");
        }
        for (text, cause) in [
            ("A B, C D", "could separate"),
            ("A,B B", "twice"),
            ("A C", "B has no zone"),
            ("17", "1 to 16"),
        ] {
            let error = text.parse::<Zones>().unwrap_err().to_string();
            assert!(error.contains(cause), "{text}: {error}");
        }
    }

    fn layout(positions: &str, tokens: &str) -> Layout {
        Layout::new(positions.parse().ok(), tokens.parse().unwrap(), Zones::default())
    }

    #[test]
    fn commas_are_doubted_only_where_they_can_separate_thousands() {
        let error = layout("10000", "A:500 B:4,250 C:7,200").check_commas().unwrap_err();
        assert!(error.message.contains("write 4250 "), "{error}");
        for (positions, tokens) in [
            ("1000", "A:1,250 B:4,500"),
            ("10000", "A:1,250 B:4500"),
            ("10000", "A:100,250"),
            ("10000", "A:005 B:045"),
        ] {
            assert_eq!(layout(positions, tokens).check_commas(), Ok(()), "{tokens}");
        }
    }

    #[test]
    fn given_tokens_have_the_limit_of_vnodes() {
        let of = |count| layout("1000000", &format!("A:{}", joined(0..count, ","))).check(1, 1);
        assert_eq!(of(MOST_TOKENS), Ok(()));
        assert!(of(MOST_TOKENS + 1).unwrap_err().message.contains("at most 65536 tokens"));
    }

    #[test]
    fn further_nodes_go_to_the_emptiest_zone() {
        let of = |text: &str| text.parse::<Zones>().unwrap().of_nodes(5);
        assert_eq!(of("3"), [0, 1, 2, 0, 1].map(Zone));
        assert_eq!(of("A,B C"), [0, 0, 1, 1, 0].map(Zone));
    }

    #[test]
    fn equal_layouts_are_stored_once() {
        let new = || Layout::new(None, NodeTokens::default(), "A B".parse().unwrap()).0.unwrap();
        assert!(std::ptr::eq(new(), new()));
    }
}
