//! Active faults in words, each with the command that ends it.

use crate::drawing::seats::Seats;
use crate::session::lines;
use crate::text;
use crate::text::counts::names;
use crate::text::protocol::rule_words;
use ringscope_engine::base::{Duration, NodeId, Region, VirtualTime};
use ringscope_engine::global::{RegionFault, Replication};
use ringscope_engine::sim::{LinkFault, NodeStatus, Skew, Split, World};
use ringscope_scenario::Line;

/// A faulty link. Without nodes, the fault applies to all links that have no fault of their own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultyLink {
    pub between: Option<(NodeId, NodeId)>,
    pub fault: LinkFault,
    pub oneway: bool,
}

impl FaultyLink {
    pub fn words(&self) -> String {
        let link = match (self.between, self.oneway) {
            (Some((a, b)), true) => text!("Link from {a} to {b}", a, b),
            (Some((a, b)), false) => text!("Link between {a} and {b}", a, b),
            (None, _) => text!("All links").to_owned(),
        };
        let LinkFault { latency, loss, duplicate } = self.fault;
        let mut faults = Vec::new();
        if latency > Duration::default() {
            faults.push(text!("+{latency} latency", latency));
        }
        if loss > 0 {
            faults.push(text!("{loss}% message loss", loss));
        }
        if duplicate > 0 {
            faults.push(text!("{duplicate}% duplicated messages", duplicate));
        }
        let faults = faults.into_iter().reduce(|one, other| text!("{one}, {other}", one, other));
        text!("{link}: {faults}", link, faults = faults.unwrap_or_default())
    }

    /// The command that ends the fault.
    fn end(&self) -> Line {
        let (one, other) = self.between.unzip();
        let oneway = self.oneway.then_some(true);
        Line::Link { one, other, latency: None, loss: None, duplicate: None, oneway }
    }
}

/// Faults of the network, of requests and of clocks, and scheduled commands.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Faults {
    pub splits: Vec<Split>,
    pub links: Vec<FaultyLink>,
    /// The regions of all global tables, each with its fault.
    pub regions: Vec<(Region, Option<RegionFault>)>,
    /// The faults of requests, as commands.
    pub rules: Vec<String>,
    /// Scheduled commands with their times, earliest first.
    pub scheduled: Vec<(VirtualTime, String)>,
    /// The error of each node's clock.
    pub ahead: Vec<Skew>,
}

/// An active fault in words, and the command that ends it, if there is one.
#[derive(Clone, Debug, PartialEq)]
pub struct ActiveFault {
    pub words: String,
    pub end: Option<Line>,
}

impl Faults {
    pub fn of(world: &World) -> Self {
        let faults = world.faults();
        let link_faults: Vec<(NodeId, NodeId, LinkFault)> = faults.links().collect();
        let mut links = Vec::new();
        for (a, b, fault) in &link_faults {
            let same_back = link_faults.contains(&(*b, *a, *fault));
            if !same_back || a < b {
                let between = Some((*a, *b));
                links.push(FaultyLink { between, fault: *fault, oneway: !same_back });
            }
        }
        let everywhere = faults.everywhere();
        if !everywhere.is_none() {
            links.push(FaultyLink { between: None, fault: everywhere, oneway: false });
        }
        let nodes = (0..world.config().nodes).map(NodeId);
        let (rules, stale) = (world.gateway().rules().iter(), world.gateway().stale().iter());
        Self {
            rules: rules.map(ToString::to_string).chain(stale.map(|it| it.cause.clone())).collect(),
            splits: faults.splits().to_vec(),
            links,
            regions: world.replication().map(regions).unwrap_or_default(),
            scheduled: world.scheduled().into_iter().map(|(at, c)| (at, c.to_string())).collect(),
            ahead: nodes.map(|node| faults.clock(node).ahead(world.now())).collect(),
        }
    }

    /// Lists all active faults.
    pub fn in_force(&self, nodes: &[NodeStatus]) -> Vec<ActiveFault> {
        let mut all = Vec::new();
        let mut add = |words: String, end: Option<Line>| all.push(ActiveFault { words, end });
        for split in &self.splits {
            let seats = Seats::of(nodes.iter().map(|status| status.standing));
            add(split_words(split, seats), Some(Line::Heal));
        }
        self.links.iter().for_each(|link| add(link.words(), Some(link.end())));
        for (number, rule) in (1_usize..).zip(&self.rules) {
            add(text!("Rule {number}: {rule}", number, rule = rule_words(rule)), Some(Line::Heal));
        }
        for &(region, fault) in &self.regions {
            match fault {
                Some(RegionFault::Isolated) => add(
                    text!("{region} is isolated from the other regions", region),
                    Some(Line::Heal),
                ),
                Some(RegionFault::Lag(span)) => add(
                    text!("Messages from and to {region} take {span} longer", region, span),
                    Some(Line::Lag { region, by: Duration::default() }),
                ),
                None => {}
            }
        }
        for status in nodes.iter().filter(|status| !status.standing.is_over()) {
            let NodeStatus { node, waiting, slow_by: span, .. } = *status;
            let restart = || Some(lines::restart(&[node]));
            match (status.up, status.whole) {
                (false, true) => add(text!("{node} is down", node), restart()),
                (false, false) => {
                    add(text!("{node} is down and has lost its disk", node), restart())
                }
                (true, false) => add(text!("{node} is rebuilding after disk loss", node), None),
                (true, true) => {}
            }
            if status.paused {
                add(
                    text!(
                        "{node} is paused (messages and timers waiting: {waiting})",
                        node,
                        waiting
                    ),
                    Some(Line::Resume(vec![node])),
                );
            }
            if span > Duration::default() {
                add(
                    text!(
                        "{node} is slow: messages and disk writes take {span} longer",
                        node,
                        span
                    ),
                    Some(Line::Slow { node, by: Duration::default() }),
                );
            }
            if !status.clock.is_right() {
                add(
                    text!("Clock of {node}: {error}", node, error = self.clock_words(status)),
                    Some(Line::Clock { node, skew: Some(Skew::default()), drift: Some(0) }),
                );
            }
        }
        all
    }

    /// Describes the error of a node's clock.
    pub fn clock_words(&self, status: &NodeStatus) -> String {
        let ahead = self.ahead.get(status.node.index()).copied().unwrap_or_default();
        let shown = match ahead.0 {
            0 => text!("correct").to_owned(),
            1.. => text!("{ahead} ahead", ahead),
            _ => text!("{behind} behind", behind = Skew(-ahead.0)),
        };
        match status.clock.drift_ppm {
            0 => shown,
            ppm @ 1.. => text!("{shown}, gains {drift} µs per second", shown, drift = ppm),
            ppm => text!("{shown}, loses {drift} µs per second", shown, drift = ppm.unsigned_abs()),
        }
    }
}

fn regions(replication: &Replication) -> Vec<(Region, Option<RegionFault>)> {
    let used = Region::all().filter(|region| replication.uses(*region));
    used.map(|region| (region, replication.links().fault_of(region))).collect()
}

/// Describes which nodes a partition separates.
pub fn split_words(split: &Split, seats: Seats) -> String {
    let all = || seats.nodes();
    let is_here = |node: &NodeId| split.nodes.contains(node);
    let is_there = |node: &NodeId| match split.from.is_empty() {
        true => !is_here(node),
        false => split.from.contains(node),
    };
    let named = |nodes: Vec<NodeId>| names(&nodes);
    let here = named(all().filter(is_here).collect());
    let there = named(all().filter(is_there).collect());
    match split.oneway {
        true => {
            text!(
                "One-way network partition: messages from {here} to {there} are lost",
                here,
                there
            )
        }
        false => text!("Network partition: {here} cannot communicate with {there}", here, there),
    }
}

/// Describes which nodes suspect a node. None if there are none.
pub fn suspicion_words(node: NodeId, nodes: &[NodeStatus]) -> Option<String> {
    suspects_words(node, nodes).map(|by| text!("suspected {by}", by))
}

/// Names the nodes that suspect a node: `by 2 of 4 (A, B)`.
pub fn suspects_words(node: NodeId, nodes: &[NodeStatus]) -> Option<String> {
    let suspecting: Vec<NodeId> = nodes
        .iter()
        .filter(|other| other.suspects.contains(&node))
        .map(|other| other.node)
        .collect();
    let judges = judges(node, nodes);
    (!suspecting.is_empty()).then(|| {
        text!(
            "by {count} of {judges} nodes ({names})",
            count = suspecting.len(),
            judges,
            names = names(&suspecting)
        )
    })
}

/// Number of nodes that could suspect a node: all that are up, except itself.
pub fn judges(node: NodeId, nodes: &[NodeStatus]) -> usize {
    nodes.iter().filter(|other| other.up && other.node != node).count()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::{PageSession, tests::session};
    use ringscope_engine::base::ClientId;

    #[test]
    fn every_fault_is_listed_with_the_command_that_ends_it() {
        let mut session = session();
        for line in [
            "split A B oneway=true",
            "link A C loss=10 oneway=true",
            "link D E latency=5ms",
            "link duplicate=3",
            "crash C",
            "pause D",
            "slow B 20ms",
            "clock E skew='-5s' drift=20",
            "in 5s 'crash A'",
        ] {
            session.act(line).unwrap_or_else(|error| panic!("{line}: {error}"));
        }
        let in_force = |session: &PageSession| {
            let world = session.world();
            Faults::of(world).in_force(&world.node_statuses())
        };
        assert_eq!(Faults::of(session.world()).scheduled.len(), 1);
        let faults = in_force(&session);
        assert_eq!(faults.len(), 8, "{faults:?}");
        for fault in faults.iter().rev() {
            let end = fault.end.as_ref().expect("it can be ended");
            session.run(end, ClientId(0)).unwrap_or_else(|error| panic!("{end}: {error}"));
        }
        assert_eq!(in_force(&session), []);
    }
}
