//! `replicas`: the nodes that store each key, in order. The key is the engine's own clockwise search.

use serde_json::{Map, Value, json};

use super::on_ring::{self, KEYS, Key, LIMIT, N, OnRing, POSITIONS, Shape, TOKENS, places};
use crate::practice::dice::Dice;
use crate::practice::exercise::{Problem, Rules, Shown};
use crate::practice::{Diagnosis, Field, Hotspot, Line, Mistake, Part, Reply, Step};
use ringscope_engine::base::{NodeId, Result, joined};
use ringscope_engine::ring::{PreferenceLists, SearchStep, Token, Verdict};
use ringscope_page::drawing::picture::{Facts, Ink, Sheet};
use ringscope_page::given_ring::RingNames;
use ringscope_page::{later, text};

pub(in crate::practice) static RULES: Rules = Rules {
    fields: &[
        POSITIONS,
        TOKENS,
        Field::new("zones", later!("Nodes of each zone (optional)"), "r1:A,B r2:C,D"),
        N,
        KEYS,
    ],
    rule: later!(
        "A key belongs to the first token at or after its position. The next different nodes clockwise have the other replicas."
    ),
    limit: LIMIT,
    draw,
    read,
};

struct Replicas {
    on: OnRing,
    keys: Vec<Key>,
}

fn draw(line: &mut Line, dice: &mut Dice) -> Result<()> {
    let has_zones = dice.level == 3 && dice.says_yes() && line.lacks("tokens") && line.lacks("n");
    let shape = Shape {
        nodes: if has_zones { 5 } else { dice.by_level([[3, 4], [4, 5], [4, 4]]) },
        doubles: if dice.level == 3 { 2 - usize::from(has_zones) } else { 0 },
        n: dice.by_level([[1, 1], [2, 3], [3, 3]]),
        is_round: dice.level == 1,
    };
    if has_zones {
        line.fill("zones", "r1:A,B r2:C,D r3:E");
    }
    on_ring::fill_ring(line, dice, shape)?;
    let count = dice.by_level([[3, 3], [4, 4], [4, 4]]);
    on_ring::fill_keys(line, "keys", dice, count, &[])
}

fn read(line: &Line) -> Result<Box<dyn Problem>> {
    let on = OnRing::read(line)?;
    Ok(Box::new(Replicas { keys: on.keys(line.get("keys"))?, on }))
}

impl Replicas {
    fn search(&self, key: &Key) -> Vec<SearchStep> {
        self.on.ring().walk_to_owners(key.token, self.on.lists.n())
    }

    /// Says how the search comes to a token, and what it does there.
    fn sentence(&self, key: &Key, search: &[SearchStep], at: usize) -> String {
        let (SearchStep { vnode, verdict }, names) = (search[at], self.on.names());
        let (node, token, position) = (names.node(vnode.node), vnode.token, key.position);
        let way = match at.checked_sub(1).map_or(key.token, |it| search[it].vnode.token) {
            from if from == token => {
                text!("The token of {node} is exactly at {position}.", node, position)
            }
            from if from > token => text!(
                "Clockwise from {from}, the search passes 0, and comes to {node} at {token}.",
                from,
                node,
                token
            ),
            from => text!("Clockwise from {from} comes {node} at {token}.", from, node, token),
        };
        let (zone, taken) = (
            names.zone(self.on.ring().zone(vnode.node)),
            search[..at].iter().filter_map(place).count(),
        );
        let result = match verdict {
            Verdict::Owner { place }
                if search[at..].iter().filter_map(self::place).any(|it| it < place)
                    || place > taken =>
            {
                text!(
                    "{zone} has a replica already, so {node} waits until each zone has one. Then it is replica {place}.",
                    zone,
                    node,
                    place = place + 1
                )
            }
            Verdict::Owner { place } => {
                text!("{node} is replica {place}.", node, place = place + 1)
            }
            Verdict::SameNode => text!("{node} has a replica already, and is skipped.", node),
            Verdict::SameZone => {
                text!("It is skipped, because {zone} has a replica already.", zone)
            }
        };
        format!("{way} {result}")
    }
}

fn place(step: &SearchStep) -> Option<usize> {
    if let Verdict::Owner { place } = step.verdict { Some(place) } else { None }
}

/// Returns the marks that number the replicas of a search, and cross out the tokens that it skips.
pub(super) fn marks(search: &[SearchStep], names: &RingNames) -> Vec<(f64, String, Ink)> {
    let mark = |step: &SearchStep| match place(step) {
        Some(place) => (
            step.vnode.token.turn(),
            format!("{}: {}", place + 1, names.node(step.vnode.node)),
            Ink::Accent,
        ),
        None => (step.vnode.token.turn(), "✕".to_owned(), Ink::Plain),
    };
    search.iter().map(mark).collect()
}

/// Names the first mistake in the beginning of a key's preference list.
pub fn mistake(
    lists: &PreferenceLists,
    names: &RingNames,
    (key, position): (&str, Token),
    given: &[NodeId],
) -> Option<Diagnosis> {
    let (ring, right) = (lists.ring(), lists.at(position));
    let at = given.iter().zip(right).position(|(given, right)| given != right)?;
    let (earlier, [node, next]) = (&given[..at], [given[at], right[at]].map(|it| names.node(it)));
    let (after, before) = (ring.walk(position).next()?, ring.walk(position).last()?);
    let shares_zone = |node: NodeId| earlier.iter().find(|it| ring.zone(**it) == ring.zone(node));
    Some(match shares_zone(given[at]) {
        _ if earlier.contains(&given[at]) => Mistake::NodeTwice.with(text!(
            "{node} has a replica already. A further token of the same node is skipped.",
            node
        )),
        _ if at == 0 && after.token == position => Mistake::OnToken.with(text!(
            "A token at the very position of {key} counts, so {next} is replica 1.",
            key,
            next
        )),
        _ if at == 0 && given[0] == before.node => {
            match before.token.distance_to(position) < position.distance_to(after.token) {
                true => Mistake::NearestToken.with(text!("{node} is the nearest node, but it comes before {key}.", node, key)),
                false => Mistake::CounterClockwise.with(text!("{node} comes before {key}: you went counter-clockwise.", node, key)),
            }
        }
        Some(other) if shares_zone(right[at]).is_none() => {
            Mistake::SameZone.with(text!(
                "{node} is in the same zone as {other}. It is skipped while another zone has no replica.",
                node,
                other = names.node(*other)
            ))
        }
        _ => Mistake::WrongNode.with(text!("Clockwise from {key}, {next} comes before {node}.", key, next, node)),
    })
}

impl Problem for Replicas {
    fn suits(&self, dice: &Dice) -> bool {
        let searches = Vec::from_iter(self.keys.iter().map(|it| self.search(it)));
        let passes_zero = |(key, search): (&Key, &Vec<SearchStep>)| {
            search.iter().any(|it| it.vnode.token < key.token)
        };
        let trap = if self.on.nodes.has_zones() { Verdict::SameZone } else { Verdict::SameNode };
        let is_varied = (1..searches.len())
            .all(|at| searches[..at].iter().all(|it| it[0].vnode != searches[at][0].vnode));
        is_varied
            && self.keys.iter().zip(&searches).any(passes_zero) == (dice.level > 1)
            && (dice.level < 3 || searches.iter().flatten().any(|it| it.verdict == trap))
    }

    fn question(&self) -> String {
        let zones = self
            .on
            .nodes
            .has_zones()
            .then_some(text!("Each zone gets one replica before any zone gets a second."));
        let question = match self.on.lists.n() {
            1 => text!("Which node stores each key?"),
            _ => text!("Which nodes store each key, in order?"),
        };
        joined([&*self.on.introduction()].into_iter().chain(zones).chain([question]), " ")
    }

    fn facts(&self) -> Facts {
        self.on.facts(&self.keys)
    }

    fn parts(&self) -> Vec<Part> {
        self.keys
            .iter()
            .map(|it| Part::list(it.label(), self.on.options(), places(self.on.lists.at(it.token))))
            .collect()
    }

    fn answer(&self) -> Value {
        let nodes = self
            .keys
            .iter()
            .map(|it| (it.name.clone(), json!(self.on.names().nodes(self.on.lists.at(it.token)))));
        json!({ "nodes": Map::from_iter(nodes) })
    }

    fn mistake(&self, part: usize, reply: &Reply) -> Option<Diagnosis> {
        let (key, given) =
            (&self.keys[part], Vec::from_iter(reply.chosen().iter().map(|it| NodeId(*it as u16))));
        mistake(&self.on.lists, self.on.names(), (&key.name, key.token), &given)
    }

    fn solution(&self) -> Vec<Step> {
        let steps = |(part, key): (usize, &Key)| {
            let search = self.search(key);
            Step::all(
                part,
                &key.title(),
                (0..search.len()).map(|at| self.sentence(key, &search, at)).collect(),
            )
        };
        self.keys.iter().enumerate().flat_map(steps).collect()
    }

    fn draw(&self, sheet: &mut Sheet, shown: &Shown) -> Vec<Hotspot> {
        let mut textbook = self.on.textbook(&self.keys, shown);
        if let Some(step) = shown.step {
            let key = &self.keys[step.part];
            let search = &self.search(key)[..=step.stage];
            textbook.search = Some([key.token, search[step.stage].vnode.token]);
            textbook.marks = marks(search, self.on.names());
        }
        on_ring::draw(&textbook, sheet)
    }

    fn commands(&self) -> Vec<String> {
        [vec![self.on.cluster("r=quorum w=quorum")], self.on.puts(&self.keys), vec!["run".into()]]
            .concat()
    }
}
