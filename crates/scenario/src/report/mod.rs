//! Reports on the state of a cluster, as text.

mod backups;
mod balancer;
mod indexes;
mod nodes;
mod partitions;
mod regions;
mod replicas;
mod ring;

use crate::check::check_run;
use crate::interpret::filter_and_projection;
use crate::keys::item_key;
use backups::backups;
use balancer::{balancer, workloads};
use indexes::indexes;
use nodes::{messages, network, nodes, topology, traffic, views};
use regions::regions;
use replicas::{hints, locate, replicas};
use ring::{placements, plan, ring};
use ringscope_engine::base::Result;
use ringscope_engine::protocol::{Capability, Page};
use ringscope_engine::travel::History;
use ringscope_syntax::{Line, LineKind, help, search_of};
use std::fmt::Write as _;

/// Whether a line asks for a [`report`]. A page asks this before it loads the code of the reports.
pub fn is_report(line: &Line) -> bool {
    line.kind() == LineKind::Report
}

/// Returns the report that a line asks for, or `None` if the line does more than read the cluster's
/// state.
///
/// # Errors
/// If the line names an item that cannot exist.
pub fn report(history: &History, line: &Line) -> Result<Option<String>> {
    let world = history.world();
    let protocol = world.config().modes.replication;
    Ok(Some(match line {
        Line::Partitions(table) => partitions::partitions(world, table.as_deref())?,
        Line::Log { table, key } => partitions::logs(world, &item_key(world, table, key)?)?,
        Line::Locate { table, key } if protocol.has(Capability::Partitions) => {
            partitions::locate(world, &item_key(world, table, key)?)?
        }
        Line::Ring if protocol.has(Capability::Partitions) => partitions::partitions(world, None)?,
        Line::Plan(_) | Line::Balancer if !protocol.has(Capability::Tokens) => {
            return Err(protocol.refusal("this report"));
        }
        Line::Views | Line::Hints if !protocol.has(Capability::Gossip) => {
            return Err(protocol.refusal("this report"));
        }
        Line::Replicas { table, key } => replicas(world, &item_key(world, table, key)?),
        Line::Locate { table, key } => locate(world, &item_key(world, table, key)?),
        Line::Check { table, key } => {
            check_run(history, table.as_deref(), key.as_deref())?.to_string()
        }
        Line::Nodes => nodes(world),
        Line::Network => network(world),
        Line::Messages => or_no("messages", messages(world)),
        Line::Ring => ring(world),
        Line::Topology => topology(world),
        Line::Balancer => balancer(world),
        Line::Indexes => or_no("indexes", indexes(world)),
        Line::Backups => or_no("backups", backups(world)),
        Line::Plan(line) => plan(world, line)?,
        Line::Placements => placements(),
        Line::Regions { table, key } => regions(world, table.as_deref(), key.as_deref())?,
        Line::Hints => or_no("hints", hints(world)),
        Line::Views => views(world),
        Line::Traffic => traffic(world),
        Line::Digest => {
            format!("trace {}\nstate {}\n", world.trace().digest(), world.state_digest())
        }
        Line::Help(name) => help(name.as_deref())?,
        Line::Workloads => workloads(history),
        _ => return Ok(None),
    }))
}

/// Returns a list, or says that there are no such things.
fn or_no(things: &str, list: String) -> String {
    if list.is_empty() { format!("no {things}\n") } else { list }
}

/// Writes the items that a `query`, `scan` or `search` returned, one per line. The items of a search
/// follow their scores.
///
/// # Errors
/// If the filter or the projection is invalid.
pub(crate) fn results(line: &Line, page: &Page) -> Result<String> {
    let ((filter, project), search) = (filter_and_projection(line)?, search_of(line));
    let mut text = String::new();
    for (_, item) in &page.items {
        if filter.as_ref().is_none_or(|filter| filter.holds(Some(item))) {
            if let Some(search) = &search {
                let _ = write!(text, "{:.3} ", search.score(item).unwrap_or_default());
            }
            let item = project.as_ref().map_or_else(|| item.to_json(), |it| it.of(item).to_json());
            let _ = writeln!(text, "{item}");
        }
    }
    Ok(text)
}
