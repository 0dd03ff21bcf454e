//! Offers: the buttons of a view. Each runs commands that show its mechanism at work.
//!
//! An example never overwrites a user's item: it creates a table of its own.

use crate::data::recovery::free_name;
pub use crate::drawing::picture::Offer;
use crate::item::is_running;
use crate::session::{Action, PageSession, pace::Speed};
use crate::text;
use crate::text::counts;
use ringscope_engine::base::{Duration, NodeId, Result};
use ringscope_engine::data::TableName;
use ringscope_engine::ring::Token;
use ringscope_engine::sim::World;

impl Offer {
    /// `script` has a command on each line.
    pub(crate) fn new(title: impl Into<String>, script: &str) -> Self {
        let commands = script.lines().map(str::trim).filter(|line| !line.is_empty());
        Self { title: title.into(), commands: commands.map(str::to_owned).collect() }
    }

    pub(super) fn to_wait(span: Duration) -> Self {
        Self::new(text!("Play {span}", span = counts::span(span)), &format!("run {span}"))
    }

    /// Restarts or resumes the first of these nodes that is not running, and plays what follows.
    pub(super) fn to_wake(world: &World, nodes: &[NodeId], then: &str) -> Option<Self> {
        let node = nodes.iter().find(|node| !is_running(world, **node))?;
        Some(match world.is_up(*node) {
            true => Self::new(text!("Resume {node}", node), &format!("resume {node}\n{then}")),
            false => Self::new(text!("Restart {node}", node), &format!("restart {node}\n{then}")),
        })
    }

    /// Whether it writes items or defines tables. On a server, these belong to an application.
    pub fn changes_data(&self) -> bool {
        const OTHERS: [&str; 17] = [
            "run",
            "crash",
            "restart",
            "pause",
            "resume",
            "split",
            "isolate",
            "heal",
            "add",
            "remove",
            "handover",
            "set",
            "get",
            "query",
            "scan",
            "restore",
            "workload stop",
        ];
        let begins = |line: &str, verb| {
            line.strip_prefix(verb).is_some_and(|it: &str| it.is_empty() || it.starts_with(' '))
        };
        !self.commands.iter().all(|line| OTHERS.into_iter().any(|verb| begins(line, verb)))
    }

    /// Runs the commands on a session that has its own cluster.
    ///
    /// # Errors
    /// That of the first command that fails.
    pub fn take(&self, session: &mut PageSession) -> Result<()> {
        let Some((played, first)) = self.commands.split_last() else { return Ok(()) };
        first.iter().try_for_each(|command| session.act_and_wait(command))?;
        let is_example = first.first().is_some_and(|it| it.starts_with("cluster "));
        if is_example {
            session.perform(Action::OfferUndo(true));
            // An earlier workload may have raised the speed.
            if session.pace.speed != Speed::Max {
                session.pace.speed = Speed::Normal;
            }
        }
        let result = match played.starts_with("run ") {
            true => session.begin_line(played),
            false => session.act(played).map(drop),
        };
        if is_example {
            session.mark_as_given();
        }
        result
    }
}

/// Returns this name for a new table, with a number if it is taken.
pub(super) fn new_table(world: &World, name: &str) -> String {
    // A table that is being restored does not exist yet.
    let is_taken = |name: &str| {
        TableName::new(name)
            .is_ok_and(|it| world.table(&it).is_some() || world.restore_into(&it).is_some())
    };
    if is_taken(name) { free_name(name, is_taken) } else { name.to_owned() }
}

/// Returns the running replicas that a key will have in a table, or in an index (`TABLE/INDEX`).
pub(super) fn running_replicas(world: &World, table: &str, key: &str) -> Vec<NodeId> {
    let position = Token::of_item(table, key.as_bytes());
    let partition = TableName::new(table).ok().and_then(|it| world.directory().at(&it, position));
    let replicas = partition.map_or(world.preference_lists().at(position), |it| &it.nodes);
    replicas.iter().copied().filter(|node| is_running(world, *node)).collect()
}

/// The argument that sends a request to a node, if there is one.
pub(super) fn via(node: Option<&NodeId>) -> String {
    node.map_or_else(String::new, |node| format!("via={node}"))
}
