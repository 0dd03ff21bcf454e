//! The nodes of a numbered ring with their tokens and zones, as people write them.

use super::names::join_names;
use super::{DEGREES, RingNames};
use crate::text;
use ringscope_engine::base::{Error, NodeId, Result, joined, quoted};
use ringscope_engine::ring::{MOST_NODES, NodeTokens, Positions, Ring, Vnode, Zone};

/// In characters. A longer name would have no room in a picture.
pub(super) const LONGEST_NAME: usize = 12;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Nodes {
    pub names: RingNames,
    /// Empty if the nodes are to be evenly spaced.
    pub tokens: Vec<(NodeId, u32)>,
    /// The zone of each node that has one.
    zones: Vec<Zone>,
    /// The number of zones, if only that is given. The nodes are in them in turn.
    zone_count: Option<u8>,
}

/// A node's name, and the words for its positions.
type Written = (String, Vec<String>);

impl Nodes {
    /// Reads tokens such as `A:10 B:45,80`, `N1 at 10°`, `4 21 38`, `Node 4, Node 21`, `Sx Sy` or just `7` nodes,
    /// and zones such as `r1:A,B r2:C`, `A B; C` or just `3`.
    ///
    /// # Errors
    /// If one of the texts cannot be read, or if they contradict each other.
    pub fn read(tokens: &str, zones: &str) -> Result<Self> {
        let (written, are_positions) = written_nodes(tokens)?;
        let nodes = written.iter().map(|it| it.0.clone()).collect();
        let names = RingNames { nodes, zones: Vec::new(), are_positions };
        let mut read = Self { names, tokens: tokens_of(&written)?, ..Self::default() };
        read.read_zones(zones)?;
        let is_long = |it: &&String| it.chars().count() > LONGEST_NAME;
        match read.names.nodes.iter().chain(&read.names.zones).find(is_long) {
            Some(name) => Err(Error::invalid(text!(
                "The name {name} is too long: a name can have up to {most} characters",
                name,
                most = LONGEST_NAME
            ))),
            None => Ok(read),
        }
    }

    /// The nodes of a ring that began with these names.
    pub fn of(ring: &Ring, names: RingNames, has_zones: bool) -> Self {
        let numbered = |it: &Vnode| Some((it.node, it.token.numbered()?.0));
        let mut tokens = Vec::from_iter(ring.vnodes().iter().filter_map(numbered));
        tokens.sort();
        let zones = if has_zones { ring.zones().to_vec() } else { Vec::new() };
        Self { names, tokens, zones, zone_count: None }
    }

    fn read_zones(&mut self, text: &str) -> Result<()> {
        if let Ok(count) = text.trim().parse::<usize>() {
            self.zone_count = Some(Zone::numbered(count)?.0 + 1);
            return Ok(());
        }
        let (text, has_semicolons) =
            (joined(text.split(':').map(str::trim), ":"), text.contains(';'));
        if !has_semicolons && (text.contains(", ") || text.contains(" ,")) {
            return Err(Error::invalid(text!(
                "Both spaces and commas could separate these zones: write A,B C,D or A B; C D"
            )));
        }
        let groups = text.split(|it: char| it == ';' || it.is_whitespace() && !has_semicolons);
        let mut members: Vec<(String, Zone)> = Vec::new();
        for (group, number) in groups.map(str::trim).filter(|it| !it.is_empty()).zip(1..) {
            let ((name, nodes), zone) =
                (group.split_once(':').unwrap_or(("", group)), Zone::numbered(number)?);
            self.names.zones.push(name.to_owned());
            for piece in nodes.split(',').map(str::trim) {
                let is_one = self.names.find(piece).is_some();
                let names = if is_one { vec![piece] } else { piece.split_whitespace().collect() };
                members.extend(names.into_iter().map(|it| (it.to_owned(), zone)));
            }
        }
        if self.names.nodes.is_empty() {
            let mut named = Vec::from_iter(members.iter().map(|it| (it.0.clone(), Vec::new())));
            sort_letters(&mut named);
            self.names.nodes = named.into_iter().map(|it| it.0).collect();
        }
        self.assign_zones(&members)
    }

    /// The last nodes may have no zone. They then join the emptiest one.
    fn assign_zones(&mut self, members: &[(String, Zone)]) -> Result<()> {
        let mut zones = Vec::new();
        for (name, zone) in members {
            let unknown = || {
                Error::invalid(text!(
                    "A zone has the node {name}, which is not on the ring: change the zones, or leave them out",
                    name
                ))
            };
            let node = self.names.find(name).ok_or_else(unknown)?.index();
            zones.resize(zones.len().max(node + 1), None);
            if zones[node].replace(*zone).is_some() {
                return Err(Error::invalid(text!(
                    "{name} is named twice: a node has one zone",
                    name
                )));
            }
        }
        let known = |(zone, name): (Option<Zone>, &String)| {
            zone.ok_or_else(|| Error::invalid(text!("{name} has no zone", name)))
        };
        self.zones = zones.into_iter().zip(&self.names.nodes).map(known).collect::<Result<_>>()?;
        Ok(())
    }

    /// Finds a node by its name. `12` also finds `Node 12`, and `node 12` finds `12`.
    ///
    /// # Errors
    /// If no node has this name.
    pub fn find(&self, name: &str) -> Result<NodeId> {
        let short = name.split_once(' ').filter(|(first, _)| is_word_for_node(first));
        let short = short.map_or(name, |(_, rest)| rest);
        let by_position = || self.names.find(&self.name_at(short.parse().ok()?)?);
        self.names.find(name).or_else(|| self.names.find(short)).or_else(by_position).ok_or_else(
            || {
                let names = self.names.nodes.join(", ");
                Error::invalid(text!("There is no node {name}: choose among {names}", name, names))
            },
        )
    }

    /// Finds the nodes of a list of words, in which a name can have several.
    ///
    /// # Errors
    /// If a word belongs to no name.
    pub fn find_all(&self, words: &[&str]) -> Result<Vec<NodeId>> {
        join_names(words, |it| self.find(it).is_ok()).iter().map(|it| self.find(it)).collect()
    }

    /// Returns the name for a position, if all nodes have one word and their position as their name: `Node 12`.
    pub fn name_at(&self, position: u32) -> Option<String> {
        let (word, _) = self.names.nodes.first()?.rsplit_once(' ')?;
        let fits = |(node, at): &(NodeId, u32)| self.names.node(*node) == format!("{word} {at}");
        self.tokens.iter().all(fits).then(|| format!("{word} {position}"))
    }

    pub fn count(&self) -> usize {
        self.names.nodes.len()
    }

    pub fn has_zones(&self) -> bool {
        !self.zones.is_empty() || self.zone_count.is_some()
    }

    /// Returns the ring of these tokens.
    ///
    /// # Errors
    /// Without tokens, if a position does not exist, or if only some nodes have a zone.
    pub fn ring(&self, positions: Positions) -> Result<Ring> {
        if self.tokens.is_empty() {
            return Err(Error::invalid(text!("Give each node a position, as in A:10 B:45,80")));
        }
        let vnode = |&(node, at): &(NodeId, u32)| Ok(Vnode { node, token: positions.token(at)? });
        let zone = |(at, name): (usize, &String)| match self.zones.get(at) {
            Some(zone) => Ok(*zone),
            None if self.zones.is_empty() => Ok(Zone(at as u8 % self.zone_count.unwrap_or(1))),
            None => Err(Error::invalid(text!("{name} has no zone", name))),
        };
        let zones = self.names.nodes.iter().enumerate().map(zone).collect::<Result<_>>()?;
        Ok(Ring::new(self.tokens.iter().map(vnode).collect::<Result<_>>()?, zones))
    }

    /// Returns the tokens and the zones as [`Self::read`] takes them.
    pub fn written(&self) -> [String; 2] {
        let names = &self.names;
        let of_node = |own: &[(NodeId, u32)]| match (
            names.node(own[0].0),
            joined(own.iter().map(|it| it.1), ","),
        ) {
            (name, positions) if name == positions && self.tokens.len() > 1 => name,
            (name, positions) => format!("{name}:{positions}"),
        };
        let tokens = joined(self.tokens.chunk_by(|one, next| one.0 == next.0).map(of_node), " ");
        let of_zone = |zone: Zone| {
            let members = (0..).map(NodeId).zip(&self.zones).filter(|it| *it.1 == zone);
            let name = names.given_zone(zone).map_or(String::new(), |it| format!("{it}:"));
            name + &joined(members.map(|it| names.node(it.0)), ",")
        };
        let count = self.zones.iter().map(|it| it.0 + 1).max().unwrap_or(0);
        let zones = Vec::from_iter((0..count).map(Zone).map(of_zone));
        let zones = zones.join(if zones.iter().any(|it| it.contains(' ')) { "; " } else { " " });
        [tokens, self.zone_count.map_or(zones, |it| it.to_string())]
    }

    /// Returns the arguments for the command `cluster`, each after a space.
    pub fn arguments(&self) -> String {
        let [tokens, zones] = Self { names: RingNames::default(), ..self.clone() }.written();
        let mut arguments = match self.count() {
            0 => String::new(),
            count if tokens.is_empty() => format!(" nodes={count}"),
            _ => format!(" tokens={}", quoted(&tokens)),
        };
        if !zones.is_empty() {
            arguments += &format!(" zones={}", quoted(&zones));
        }
        arguments
    }
}

/// Whether a word says "node", as in `add node 12`.
pub fn is_word_for_node(word: &str) -> bool {
    ["node", "server", "knoten"].iter().any(|known| word.eq_ignore_ascii_case(known))
}

/// Reads `Node 4, Node 12`: each node has the same word, and a number that is also its position.
fn numbered_nodes(text: &str) -> Option<Vec<Written>> {
    let words = Vec::from_iter(text.split([' ', ',', ';', '\n']).filter(|word| !word.is_empty()));
    let (pairs @ [[first, _], _, ..], []) = words.as_chunks() else { return None };
    let node = |[word, number]: &[&str; 2]| {
        let fits = word.eq_ignore_ascii_case(first) && number.parse::<u32>().is_ok();
        fits.then(|| (format!("{first} {number}"), vec![(*number).to_owned()]))
    };
    let is_word = first.chars().all(char::is_alphabetic) && pairs.len() <= MOST_NODES.into();
    pairs.iter().map(node).collect::<Option<_>>().filter(|_| is_word)
}

/// Returns the nodes of a text, and whether their positions are their names.
fn written_nodes(text: &str) -> Result<(Vec<Written>, bool)> {
    if let Ok(count @ ..=MOST_NODES) = text.trim().parse::<u16>() {
        return Ok(((0..count).map(|it| (NodeId(it).to_string(), Vec::new())).collect(), false));
    }
    if let Some(nodes) = numbered_nodes(text) {
        return Ok((nodes, false));
    }
    let text = joined(text.replace([DEGREES, '@'], " ").split([':', '=']).map(str::trim), ": ");
    let words = text.split(|it: char| it.is_whitespace() || ",;".contains(it));
    let (mut all, mut are_positions) = (Vec::<Written>::new(), false);
    for word in words.filter(|it| !["", ":", "at", "bei"].contains(it)) {
        let (name, is_number) =
            (word.trim_end_matches(':'), !word.starts_with(char::is_alphabetic));
        match all.last_mut() {
            // As in `Node 1: 10`.
            Some((first, positions)) if is_number && name != word && positions.is_empty() => {
                *first += &format!(" {name}")
            }
            Some((_, positions)) if is_number && name == word && !are_positions => {
                positions.push(word.to_owned())
            }
            _ if is_number && name == word => {
                are_positions = true;
                all.push((word.to_owned(), vec![word.to_owned()]));
            }
            _ if are_positions => {
                return Err(Error::invalid(text!(
                    "Name all nodes, as in A:10 B:45, or none, as in 10 45"
                )));
            }
            _ => all.push((name.to_owned(), Vec::new())),
        }
        if all.len() > MOST_NODES.into() {
            return Err(Error::refused(text!(
                "A ring can have up to {most} nodes",
                most = MOST_NODES
            )));
        }
    }
    let mut distinct = Vec::<Written>::new();
    for (name, positions) in all {
        match distinct.iter_mut().find(|it| it.0.eq_ignore_ascii_case(&name)) {
            Some(same) => same.1.extend(positions),
            None => distinct.push((name, positions)),
        }
    }
    sort_letters(&mut distinct);
    Ok((distinct, are_positions))
}

/// Lets nodes that are named by letters keep these in commands.
fn sort_letters(nodes: &mut [Written]) {
    let letter = |it: &Written| {
        it.0.to_ascii_uppercase()
            .parse::<NodeId>()
            .ok()
            .filter(|it| usize::from(it.0) < 26.max(nodes.len()))
    };
    if nodes.iter().all(|it| letter(it).is_some()) {
        nodes.iter_mut().for_each(|it| it.0.make_ascii_uppercase());
        nodes.sort_by(|one, other| (one.0.len(), &one.0).cmp(&(other.0.len(), &other.0)));
    }
}

fn tokens_of(nodes: &[Written]) -> Result<Vec<(NodeId, u32)>> {
    if nodes.iter().all(|it| it.1.is_empty()) {
        return Ok(Vec::new());
    }
    let mut tokens: Vec<(NodeId, u32)> = Vec::new();
    for (node, (name, words)) in (0..).map(NodeId).zip(nodes) {
        if words.is_empty() {
            return Err(Error::invalid(text!(
                "{name} has no position: write nodes and positions like A:10 B:45,80",
                name
            )));
        }
        for word in words {
            let position =
                word.parse().map_err(|_| Error::invalid(text!("{word} is not a position", word)));
            tokens.push((node, position?));
        }
        // The engine recognises a separator of thousands, as in `1,000`.
        format!("A:{}", words.join(",")).parse::<NodeTokens>()?;
    }
    tokens.sort_by_key(|it| (it.1, it.0));
    if let Some([(one, position), (other, _)]) = tokens.windows(2).find(|it| it[0].1 == it[1].1) {
        let [one, other] = [one, other].map(|it| &nodes[it.index()].0);
        return Err(Error::invalid(text!(
            "The position {position} is taken twice, by {one} and by {other}",
            position,
            one,
            other
        )));
    }
    tokens.sort();
    Ok(tokens)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_engine_gets_letters_for_any_names() {
        for (tokens, zones, arguments, first) in [
            ("A at 8°, B@30", "", " tokens='A:8 B:30'", "A"),
            (" c=72; b: 80, 45, a 10", "", " tokens='A:10 B:45,80 C:72'", "A"),
            ("Sy:4 Sx:21,50", "r1: Sx r2:Sy", " tokens='A:4 B:21,50' zones='B A'", "Sy"),
            (
                "Node 1: 10, Node 2: 45",
                "rack 1: Node 1; Node 2",
                " tokens='A:10 B:45' zones='A B'",
                "Node 1",
            ),
            ("Node 4, node 12", "", " tokens='A:4 B:12'", "Node 4"),
            ("K1 30, K2 45", "", " tokens='A:30 B:45'", "K1"),
            ("4 21 38", "2", " tokens='A:4 B:21 C:38' zones=2", "4"),
            ("a, b, C", "", " nodes=3", "A"),
            ("7", "", " nodes=7", "A"),
            ("", "Sx,Sy Sz", " nodes=3 zones='A,B C'", "Sx"),
            ("", "", "", "A"),
        ] {
            let nodes = Nodes::read(tokens, zones).unwrap();
            assert_eq!((&*nodes.arguments(), &*nodes.names.node(NodeId(0))), (arguments, first));
            let [tokens, zones] = nodes.written();
            assert!(
                nodes.tokens.is_empty() || Nodes::read(&tokens, &zones).unwrap() == nodes,
                "{tokens}"
            );
        }
    }

    #[test]
    fn a_mistake_is_told_in_the_given_names() {
        for (tokens, zones, cause) in [
            ("N1:10 N2:10", "", "10 is taken twice, by N1 and by N2"),
            ("N1:10 N2", "", "N2 has no position"),
            ("N1:1.5", "", "1.5 is not a position"),
            ("N1:1,000 N2:2,000", "", "write 1000 "),
            ("4 N2:9", "", "Name all nodes"),
            ("N1:1 N2:2", "r1:N2", "N1 has no zone"),
            ("N1:1 N2:2", "N1 N3", "A zone has the node N3"),
            ("N1:1 N2:2", "N1,N2 N2", "N2 is named twice"),
        ] {
            let error = Nodes::read(tokens, zones).unwrap_err().message;
            assert!(error.contains(cause), "{tokens}: {error}");
        }
    }

    #[test]
    fn a_change_has_letters_for_the_engine_and_names_for_the_reader() {
        let mut names = Nodes::read("N1:4 N2:21", "r1:N1 r2:N2").unwrap().names;
        let changes = ["add N7 at=55 zone=r2", "add at=60", "crash n2 N8", "shift 4 to=5"];
        let lettered = changes.map(|it| names.with_letters(it));
        assert_eq!(lettered, ["add C at=55 zone=2", "add at=60", "crash B D", "shift 4 to=5"]);
        assert_eq!(names.with_names("crash B D"), "crash N2 N8");
        assert_eq!(Nodes::read("4 21", "").unwrap().names.with_letters("remove 21"), "remove B");
        let mut names = Nodes::read("Node 4, Node 21", "").unwrap().names;
        let changes = ["add Node 9 at=9", "crash node 21 Node 9", "move 4 to=Node 21", "remove B"];
        let lettered = changes.map(|it| names.with_letters(it));
        assert_eq!(lettered, ["add C at=9", "crash B C", "move 4 to=B", "remove B"]);
        assert_eq!(names.with_names("crash B C"), "crash Node 21 Node 9");
    }
}
