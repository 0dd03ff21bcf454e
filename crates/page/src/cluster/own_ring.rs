//! A lecturer's own ring: a numbered ring with its nodes and keys, as a form or the attributes of a figure
//! give them.

use serde::{Deserialize, Serialize};

use crate::drawing::picture::Offer;
use crate::given_ring::keys::{self, MOST_KEYS, TABLE, are_numbers, keys_in, positions_in};
use crate::given_ring::{Nodes, RingNames};
use crate::item::{keys_of, sort_by_position};
use crate::session::PageSession;
use crate::text;
use ringscope_engine::base::{Error, Result, joined};
use ringscope_engine::data::KeyKind;
use ringscope_engine::ring::Layout;
use ringscope_engine::sim::{Command, Origin, World};
use ringscope_scenario::{cluster_config, parse};

/// The texts of the fields. An empty one has its default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnRing {
    pub positions: String,
    /// The tokens, or just the number of nodes.
    pub tokens: String,
    pub keys: String,
    pub n: String,
    pub zones: String,
}

impl OwnRing {
    /// The ring of the manual.
    pub fn example() -> Self {
        let fields = ["100", "A:10 B:45 C:72", "5 30 50 60 80", "1", ""];
        let [positions, tokens, keys, n, zones] = fields.map(str::to_owned);
        Self { positions, tokens, keys, n, zones }
    }

    /// Reads the attributes of a figure. None if it has none of them.
    pub fn of_attributes(value: &dyn Fn(&str) -> String) -> Option<Self> {
        let names = Self::default().attributes().map(|it| it.0);
        let [positions, tokens, keys, n, zones] = names.map(value);
        Some(Self { positions, tokens, keys, n, zones }).filter(|it| *it != Self::default())
    }

    pub fn attributes(&self) -> [(&'static str, String); 5] {
        let Self { positions, tokens, keys, n, zones } = self.clone();
        [("positions", positions), ("tokens", tokens), ("keys", keys), ("n", n), ("zones", zones)]
    }

    /// Returns the commands that create the ring, and write its keys.
    ///
    /// # Errors
    /// If a field is wrong.
    pub fn commands(&self) -> Result<Vec<String>> {
        let or = |text: &str, default: &str| match text.trim() {
            "" => default.to_owned(),
            text => text.to_owned(),
        };
        let positions = positions_in(&or(&self.positions, "100"))?;
        let nodes = Nodes::read(&self.tokens, &self.zones)?.arguments();
        let n: u8 = or(&self.n, "1").parse().map_err(|_| {
            Error::invalid(text!("N is the number of replicas: enter a whole number"))
        })?;
        let cluster = format!("cluster positions={positions}{nodes} n={n} r=quorum w=quorum");
        if let Some(config) = cluster_config(&parse(&cluster)?.0) {
            config.layout.check_commas().and(config.check())?;
        }
        Ok([vec![cluster], keys::commands(&keys_in(&self.keys, positions)?, positions)].concat())
    }

    /// Returns the names of the nodes and zones, with the layout of the cluster that they belong to. None if
    /// a field is wrong.
    pub fn names(&self) -> Option<(Layout, RingNames)> {
        let config = cluster_config(&parse(&self.commands().ok()?[0]).ok()?.0)?;
        Some((config.layout, Nodes::read(&self.tokens, &self.zones).ok()?.names))
    }

    /// Returns a button that creates the ring.
    ///
    /// # Errors
    /// If a field is wrong.
    pub fn offer(&self, title: &str) -> Result<Offer> {
        let commands = self.commands()?.into_iter().chain(["run".to_owned()]).collect();
        Ok(Offer { title: title.to_owned(), commands })
    }

    /// Returns the commands that create the ring in this session, which then gives the ring its names.
    ///
    /// # Errors
    /// If a field is wrong.
    pub fn prepare(&self, session: &mut PageSession) -> Result<Offer> {
        if let Some((layout, names)) = self.names() {
            session.name_next_cluster(layout, names);
        }
        self.offer("")
    }

    /// Gives its names to a cluster with its layout that has none, such as one that version 0.7 has saved.
    pub fn lend_names(&self, session: &mut PageSession) {
        if let Some((layout, names)) = self.names()
            && layout == session.world().initial_config().layout
            && !session.ring_names().are_own()
        {
            session.give_names(names);
        }
    }

    /// Returns the ring that a run began with, and its later commands. None if the run has more than
    /// changes of the ring and crashes.
    pub fn of_run(session: &PageSession) -> Option<(Self, Vec<String>)> {
        let world = session.world();
        let config = world.initial_config();
        let positions = config.layout.positions().filter(|_| world.origin() == Origin::Fresh)?;
        let (mut changes, mut last_at) = (Vec::<String>::new(), None);
        for step in world.run().iter() {
            match &step.command {
                Command::DefineTable(schema) if schema.name.as_str() == TABLE => {}
                Command::Request(request) if request.action.is_write() && changes.is_empty() => {}
                Command::ChangeTopology(_) => changes.push(step.command.to_string()),
                Command::Crash(node) | Command::Restart(node) => {
                    let command = step.command.to_string();
                    let verb = command.split(' ').next();
                    // The nodes of a zone fail at the same time, and share a button.
                    match changes
                        .last_mut()
                        .filter(|it| last_at == Some(step.at) && it.split(' ').next() == verb)
                    {
                        Some(last) => *last += &format!(" {node}"),
                        None => changes.push(command),
                    }
                    last_at = Some(step.at);
                }
                _ => return None,
            }
        }
        let names = session.ring_names().of_first(usize::from(world.config().nodes));
        let changes = changes.into_iter().map(|it| names.with_names(&by_zone(it, world))).collect();
        let (ring, has_zones) =
            (config.layout.ring(&config.basis()), config.layout.zones().is_given());
        let [tokens, zones] = Nodes::of(&ring, names, has_zones).written();
        let schema = world.tables().next().filter(|it| it.sort_key.is_none())?;
        let mut keys = Vec::from_iter(keys_of(world, &schema.name).take(16 * MOST_KEYS));
        sort_by_position(&mut keys, positions);
        keys.dedup();
        let is_numeric = schema.partition_key.kind == KeyKind::N;
        let written = keys.iter().map(|key| {
            let name = key.key().partition();
            match schema.key_positions.as_ref().and_then(|rule| rule.of(name)) {
                Some(position) if !is_numeric => format!("{name}:{position}"),
                _ => name.to_string(),
            }
        });
        let written = Vec::from_iter(written);
        let own = Self {
            positions: positions.to_string(),
            tokens,
            keys: written.join(if written.iter().any(|it| it.contains(' ')) { ", " } else { " " }),
            n: Some(config.n).filter(|n| *n > 1).map(|n| n.to_string()).unwrap_or_default(),
            zones,
        };
        let same = keys_in(&own.keys, positions).ok().filter(|it| it.len() == keys.len())?;
        let rule = schema.key_positions.as_ref();
        let is_modulo = rule.is_some_and(|it| it.is_modulo && it.named.is_empty());
        (is_modulo == are_numbers(&same) && is_modulo == is_numeric).then_some((own, changes))
    }
}

/// Writes a crash or a restart of just the nodes of one zone as that of the zone.
fn by_zone(command: String, world: &World) -> String {
    let (ring, (verb, names)) =
        (world.preference_lists().ring(), command.split_once(' ').unwrap_or_default());
    let nodes_in = |zone| ring.members().iter().filter(move |it| ring.zone(**it) == zone);
    let mut zones =
        ring.zones().iter().filter(|_| matches!(verb, "crash" | "restart") && names.contains(' '));
    let zone = zones.find(|it| {
        joined(nodes_in(**it), " ") == names && nodes_in(**it).count() < ring.members().len()
    });
    zone.map_or(command.clone(), |zone| format!("{verb} zone={}", zone.number()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::opening;

    fn with_keys(keys: &str) -> Result<String> {
        Ok(OwnRing { keys: keys.into(), ..OwnRing::example() }.commands()?[1..].join("; "))
    }

    #[test]
    fn keys_are_read_as_people_write_them() {
        for keys in ["5 130 -2", "5, 130, -2", " 5;130\n-2 ", "5, 130 -2"] {
            let commands = "table Keys 'key:N' hash=mod; put Keys 5; put Keys 130; put Keys '-2'";
            assert_eq!(with_keys(keys).unwrap(), commands);
        }
        assert_eq!(
            with_keys("New York = 3, it's, 130").unwrap(),
            r"table Keys key at='New York:3 130:30'; put Keys 'New York'; put Keys 'it\'s'; put Keys 130"
        );
        assert_eq!(with_keys("apple 17°, pear 80"), with_keys("apple:17 pear:80"));
        assert!(with_keys("Flight 47, Flight 48").unwrap().starts_with("table Keys key; "));
        for (keys, cause) in [
            ("a:100", "0 to 99"),
            ("a:b", "a:b is not a key"),
            ("5 5", "twice"),
            ("1,000 2,500", "write 1,000 without separators"),
        ] {
            assert!(with_keys(keys).unwrap_err().message.contains(cause), "{keys}");
        }
    }

    #[test]
    fn positions_can_be_a_range_or_degrees() {
        let counts =
            ["100", "0-99", "0..359", "0 to 7", "360°"].map(|it| positions_in(it).unwrap().count());
        assert_eq!(counts, [100, 100, 360, 8, 360]);
    }

    #[test]
    fn a_run_gives_its_ring_back() {
        for keys in ["5 30 50", "apple:17 pear:80", "New York:3, Rome:50"] {
            let [keys, n, zones] = [keys, "2", "A,B C"].map(str::to_owned);
            let own = OwnRing { keys, n, zones, ..OwnRing::example() };
            let mut session = opening::session();
            let changes = ["add D at=55 zone=2".to_owned(), "crash zone=1".to_owned()];
            for command in own.commands().unwrap().iter().chain(&changes) {
                session.act_and_wait(command).unwrap();
            }
            assert_eq!(OwnRing::of_run(&session), Some((own, changes.to_vec())));
            session.act_and_wait("set r=1").unwrap();
            assert_eq!(OwnRing::of_run(&session), None);
        }
    }

    #[test]
    fn a_run_gives_its_names_back() {
        for (tokens, zones, removal) in
            [("N1:4 N2:21,50 N3:38", "r1:N1,N2 r2:N3", "remove N2"), ("4 21 38", "", "remove 21")]
        {
            let own = OwnRing {
                tokens: tokens.into(),
                zones: zones.into(),
                n: String::new(),
                ..OwnRing::example()
            };
            let mut session = opening::session();
            own.prepare(&mut session).unwrap().take(&mut session).unwrap();
            session.act_and_wait("remove B").unwrap();
            assert_eq!(OwnRing::of_run(&session), Some((own, vec![removal.to_owned()])));
        }
    }
}
