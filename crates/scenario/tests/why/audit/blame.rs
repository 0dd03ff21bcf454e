//! Each blamed command has touched the chain, and each blamed setting has the value of the scenario.

use super::record::{Entry, Request};
use super::{Case, nodes_of};
use ringscope_engine::base::NodeId;
use ringscope_engine::protocol::{Address, MessageKind, Note, Vote};
use ringscope_engine::ring::{Change, OperatorRequest};
use ringscope_engine::sim::{Command, EventKind, Loss};
use ringscope_scenario::why::Step;

/// Words of the steps that are about messages of no request, or of other requests: of hints, gossip,
/// elections, a leader's log, an index, a round in the background.
const ABOUT_BACKGROUND: [&str; 9] = [
    "was stored, but not delivered",
    "were stored, but not delivered",
    "suspected",
    "lead",
    "elect",
    "log",
    "index entry",
    "decided",
    "round of consensus wrote",
];
/// The longest time for which a fault can show in such a step after its last effect on a message.
const MEMORY_US: u64 = 30_000_000;

/// The sender and the receiver of the message that an event is about.
pub fn ends(kind: &EventKind) -> Option<[Address; 2]> {
    match *kind {
        EventKind::Sent { from, to, .. }
        | EventKind::Delivered { from, to, .. }
        | EventKind::Refused { from, to, .. }
        | EventKind::Held { from, to, .. }
        | EventKind::Delayed { from, to, .. }
        | EventKind::Lost { from, to, .. } => Some([from, to]),
        _ => None,
    }
}

fn link_of(kind: &EventKind) -> Option<[NodeId; 2]> {
    let [Address::Node(from), Address::Node(to)] = ends(kind)? else { return None };
    // The notice of a refusal travels back.
    Some(if matches!(kind, EventKind::Lost { why: Loss::NoWord, .. }) {
        [to, from]
    } else {
        [from, to]
    })
}

/// Whether an event shows a node at work.
pub fn is_at(kind: &EventKind, node: NodeId) -> bool {
    match *kind {
        EventKind::Delivered { to, .. } => to == node.into(),
        EventKind::Noted { node: it, .. } | EventKind::Served { node: it, .. } => it == node,
        _ => false,
    }
}

/// Whether any fault has stopped or delayed the message of an event.
pub fn is_disturbed(Entry { event, state }: &Entry) -> bool {
    match event.kind {
        EventKind::Sent { from: Address::Node(from), .. } => {
            state.slow.contains_key(&from)
                || link_of(&event.kind).is_some_and(|[from, to]| state.link(from, to).latency.0 > 0)
        }
        EventKind::Lost { .. }
        | EventKind::Refused { .. }
        | EventKind::Held { .. }
        | EventKind::Delayed { .. } => true,
        _ => false,
    }
}

/// Whether a command was in force at an event, and has acted on it.
fn touches(command: &Command, Entry { event, state }: &Entry) -> bool {
    let kind = &event.kind;
    let is_to = |node: NodeId| ends(kind).is_some_and(|[_, to]| to == node.into());
    let is_lost = matches!(kind, EventKind::Lost { .. });
    let is_turned_away =
        |node| is_to(node) && (is_lost || matches!(kind, EventKind::Refused { .. }));
    match *command {
        Command::Crash(node) => state.down.contains(&node) && is_turned_away(node),
        Command::Wipe(node) => {
            state.down.contains(&node) && is_turned_away(node)
                || matches!(kind, EventKind::Noted { note: Note::Voted { replica, vote: Vote::Rebuilding, .. }, .. } if *replica == node)
                || kind.message_kind() == Some(MessageKind::Rebuilding)
                    && ends(kind).is_some_and(|[from, _]| from == node.into())
        }
        Command::ChangeTopology(OperatorRequest::Change(
            Change::Remove { node } | Change::Replace { node, .. } | Change::Add { node, .. },
        )) => is_turned_away(node) || kind.message_kind() == Some(MessageKind::Behind),
        Command::Pause(node) => {
            is_to(node)
                && (matches!(
                    kind,
                    EventKind::Held { .. } | EventKind::Lost { why: Loss::Expired, .. }
                ) || is_lost && state.paused.contains(&node))
        }
        Command::Slow { node, by } => {
            state.slow.get(&node) == Some(&by)
                && (is_at(kind, node)
                    || matches!(kind, EventKind::Sent { from, .. } if *from == node.into()))
        }
        Command::Split(ref split) => {
            is_lost
                && state.splits.contains(split)
                && link_of(kind).is_some_and(|[from, to]| split.cuts(from, to))
        }
        Command::SetLink { between, fault, .. } => link_of(kind).is_some_and(|[from, to]| {
            let has_acted = match kind {
                EventKind::Lost { why, .. } => {
                    fault.loss == 100 || fault.loss > 0 && matches!(why, Loss::Link | Loss::NoWord)
                }
                EventKind::Sent { .. } => fault.latency.0 > 0,
                _ => false,
            };
            let is_its = between.is_none_or(|it| it == (from, to) || it == (to, from));
            has_acted && is_its && state.link(from, to) == fault
        }),
        Command::Drop(id) | Command::Delay { message: id, .. } => {
            matches!(kind, EventKind::Lost { message, .. } | EventKind::Delayed { message, .. } if *message == id)
        }
        Command::SetClock { node, .. } => state.wrong_clocks.contains(&node) && is_at(kind, node),
        Command::SetRegionFault(region, fault) => state.regions.contains(&(region, fault)),
        Command::Fail(_) | Command::Stale(..) => matches!(kind, EventKind::RuleActed { .. }),
        _ => false,
    }
}

impl Case<'_> {
    pub fn has_touched(&self, command: &Command, step: &Step) -> bool {
        let has_words = |words: &&str| step.sentences.iter().any(|it| it.english().contains(words));
        let nodes = nodes_of(step);
        let since = self.chain[0].event.at.0.saturating_sub(MEMORY_US);
        let is_near = |entry: &&Entry| {
            let is_there = |node: &NodeId| {
                is_at(&entry.event.kind, *node)
                    || ends(&entry.event.kind).is_some_and(|it| it.contains(&(*node).into()))
            };
            entry.event.at.0 >= since && (self.has_leaders() || nodes.iter().any(is_there))
        };
        let background = ABOUT_BACKGROUND.iter().any(has_words).then_some(&self.record.entries);
        let mut entries =
            self.chain.iter().copied().chain(background.into_iter().flatten().filter(is_near));
        entries.any(|it| touches(command, it))
            || self.has_interrupted(command, ["disk", "came too late"].iter().any(has_words))
    }

    /// Whether a command was given after the chain had reached what it acts on.
    fn has_interrupted(&self, command: &Command, waits_for_sync: bool) -> bool {
        let is_it = |it: &&Entry| matches!(&it.event.kind, EventKind::Commanded(given) if **given == *command);
        let mut given = self.record.entries.iter().filter(is_it).map(|it| it.event.seq);
        let stamps = self.stamps();
        let has_reached = |node: NodeId, by| {
            let stores = |it: &Entry| matches!(it.event.kind, EventKind::Noted { node: at, note: Note::Applied { stamp, .. } | Note::KeepsHint { stamp, .. } } if at == node && stamps.contains(&stamp));
            self.chain.iter().any(|it| it.event.seq < by && is_at(&it.event.kind, node))
                || self.record.entries.iter().any(|it| it.event.seq < by && stores(it))
        };
        match *command {
            // A partition can lose its majority long before a request.
            Command::Wipe(_) if self.has_leaders() => given.next().is_some(),
            Command::Crash(node)
            | Command::Wipe(node)
            | Command::Pause(node)
            | Command::ChangeTopology(OperatorRequest::Change(
                Change::Replace { node, .. } | Change::Remove { node },
            )) if given.clone().any(|by| has_reached(node, by)) => true,
            Command::ChangeTopology(_) => self.record.entries.iter().any(|it| {
                it.event.seq > self.chain[0].event.seq
                    && matches!(it.event.kind, EventKind::Noted { note: Note::Follows { .. }, .. })
            }),
            // Hybrid clocks and ballots pass a wrong time on to other nodes.
            Command::SetClock { skew, .. } => {
                let last = self.chain.last().map_or(0, |it| it.event.at.0);
                let is_ahead = self.chain.iter().any(|it| {
                    matches!(it.event.kind, EventKind::Noted { note: Note::Applied { stamp, .. }, .. } if stamp.time.clock_us() > it.event.at.0)
                });
                is_ahead && skew.is_some_and(|it| it.0 > 0) && last > 0
            }
            // A slow sync goes on after its fault has ended, and later records wait for it.
            Command::Slow { node, by } => {
                self.record.entries.iter().any(|it| {
                    it.state.slow.get(&node) == Some(&by)
                        && is_at(&it.event.kind, node)
                        && self.chain.iter().any(|own| {
                            is_at(&own.event.kind, node)
                                && own.event.seq > it.event.seq
                                && own.event.at <= it.event.at + by + by
                        })
                }) && waits_for_sync
            }
            Command::SetRegionFault(..) | Command::CrashCoordinators => {
                given.any(|it| it > self.chain[0].event.seq)
            }
            Command::HandOver(_) => self.has_leaders() && given.next().is_some(),
            _ => false,
        }
    }

    /// Whether a request of the chain has a setting, such as `r=1`.
    pub fn has_setting(&self, setting: &str) -> bool {
        self.requests().any(|request| settings_of(request).split(' ').any(|it| it == setting))
            || self.script.contains(setting) && !setting.starts_with(['r', 'w'])
            || setting == "resolve=siblings" && self.script.contains(setting)
    }
}

fn settings_of(request: &Request) -> String {
    let (config, own) = (&request.state.config, request.sent.overrides);
    format!(
        "r={} w={} consistent={} replication={} {:#}",
        own.r.unwrap_or(config.r),
        own.w.unwrap_or(config.w),
        request.is_consistent(),
        config.modes.replication,
        config.modes
    )
}
