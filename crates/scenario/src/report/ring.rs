//! Reports on the ring, as text.

use std::fmt::Write as _;

use crate::interpret::change_of;
use ringscope_engine::base::{Error, NodeId, Result, counted, hundredths, joined, tenths};
use ringscope_engine::ring::{
    Basis, Bound, Change, Forecast, OperatorRequest, PreferenceLists, Ring, figure8,
};
use ringscope_engine::sim::{Command, World};
use ringscope_engine::storage::ItemKey;
use ringscope_syntax::parse;

/// Reports every node's share of the ring, and how even the shares are.
pub fn ring(world: &World) -> String {
    let (lists, basis) = (world.preference_lists(), world.basis());
    let shares = lists.shares();
    let mut text = String::new();
    for status in world.node_statuses() {
        let (node, zone) = (status.node, status.zone);
        let _ = match shares.all_of(node) {
            0.0 => writeln!(text, "{node} in {zone}, owns nothing"),
            all => {
                let (first, all) = (percent(shares.first[node.index()]), percent(all));
                let tokens = tokens_of(lists.ring(), node);
                writeln!(
                    text,
                    "{node}{tokens} in {zone}, owns {first} as first replica, {all} in total"
                )
            }
        };
    }
    let efficiency = hundredths(shares.efficiency(&basis.weights));
    let ranges = lists.ring().vnodes().len();
    let placement = match lists.ring().positions() {
        Some(positions) => format!("positions 0 to {}", positions.count() - 1),
        None => format!("placement {}", basis.placement),
    };
    let _ = writeln!(
        text,
        "{ranges} token ranges, {placement}; efficiency {efficiency} (mean / maximum \
         load)"
    );
    text
}

/// Writes the positions of a node on a numbered ring.
fn tokens_of(ring: &Ring, node: NodeId) -> String {
    let own = ring.vnodes().iter().filter(|it| it.node == node).map(|it| it.token);
    ring.positions().map_or(String::new(), |_| format!(" at {}", joined(own, ", ")))
}

fn percent(share: f64) -> String {
    tenths(share * 100.0) + "%"
}

/// Forecasts a change of the topology: the number of steps, how much data moves, how much must move
/// at least, and how even the shares are afterwards.
///
/// # Errors
/// If the line does not change the topology, or the change is impossible.
pub fn plan(world: &World, line: &str) -> Result<String> {
    let wished = change_of(world, &parse(line)?.0)?;
    let Some(Command::ChangeTopology(OperatorRequest::Change(change))) = &wished else {
        return Err(Error::invalid(
            "plan needs a command that changes the ring, such as: plan 'add'",
        ));
    };
    let forecast = world.forecast(change)?;
    let steps = counted(forecast.lists.len() - 1, "step");
    let mut text = format!("{}: {steps}\n", forecast.change);
    let _ =
        writeln!(text, "moves {} of all replicas; {}", percent(forecast.moved), must(&forecast));
    let _ = writeln!(text, "{}", moved_items(world, &forecast));
    let [before, after] = forecast.ends();
    for node in (0..after.ring().node_count()).map(|number| NodeId(number as u16)) {
        let [before, after] = [before, after].map(|lists| lists.shares().all_of(node));
        if before > 0.0 || after > 0.0 {
            let [before, after] = [before, after].map(percent);
            let _ = writeln!(text, "{node} owns {before} in total, then {after}");
        }
    }
    let efficiency = |lists: &PreferenceLists, basis: &Basis| {
        hundredths(lists.shares().efficiency(&basis.weights))
    };
    let (now, then) = (efficiency(before, world.basis()), efficiency(after, &forecast.basis));
    let _ = writeln!(text, "efficiency {now}, then {then}");
    Ok(text)
}

/// Writes the lower bound on the data that must move.
fn must(forecast: &Forecast) -> String {
    let share = percent(forecast.bound.share());
    match forecast.bound {
        Bound::FairShare { node, .. } if forecast.change.added().is_some() => {
            format!("{node}'s fair share is {share}")
        }
        Bound::FairShare { node, .. } => format!("{node} is {share} below its fair share"),
        Bound::Held { node, .. } if matches!(forecast.change, Change::Weigh { .. }) => {
            format!("{node} is {share} above its fair share")
        }
        Bound::Held { node, .. } => format!("{node} stores {share}, which has to move"),
        Bound::Range { .. } => format!("the range itself is {share}"),
        Bound::Nothing => "no data has to move".to_owned(),
        Bound::Given => "the given tokens allow no other plan".to_owned(),
    }
}

/// Writes how many replicas of the stored items would move.
fn moved_items(world: &World, forecast: &Forecast) -> String {
    let live = world.stored().filter(|(_, _, held)| held.live().next().is_some());
    let mut items: Vec<&ItemKey> = live.map(|(_, key, _)| key).collect();
    items.sort();
    items.dedup();
    let moves: usize = items.iter().map(|key| forecast.moves_at(key.position)).sum();
    let replicas = items.len() * usize::from(world.basis().n);
    match items.len() {
        0 => "there are no items yet".to_owned(),
        count => format!("that is {moves} of the {replicas} replicas of {count} items"),
    }
}

/// Compares how evenly three placements share the load, with the same amount of metadata (Dynamo
/// paper, figure 8).
pub fn placements() -> String {
    let table = figure8::figure8(1);
    let (nodes, n, draws) = (figure8::S, figure8::N, figure8::DRAWS);
    let mut text = format!(
        "load-balance efficiency: mean / maximum load\n{nodes} nodes, N = {n}, mean of {draws} \
         random rings\nmetadata  strategy 1  strategy 2  strategy 3\n"
    );
    for row in &table {
        let strategy2 = row.strategy2.map_or("–".to_owned(), |(.., it)| hundredths(it));
        let (strategy1, strategy3) = (hundredths(row.strategy1.1), hundredths(row.strategy3.1));
        let metadata = format!("{} B", row.metadata);
        let _ = writeln!(text, "{metadata:>8}  {strategy1:<12}{strategy2:<12}{strategy3}");
    }
    let (least, most) = (&table[0], &table[table.len() - 1]);
    let _ = writeln!(
        text,
        "strategy 1: {} to {} random tokens per node; strategy 3: {} to {} equal ranges in total",
        least.strategy1.0, most.strategy1.0, least.strategy3.0, most.strategy3.0
    );
    let as_even = table.iter().find(|row| row.strategy1.1 >= least.strategy3.1);
    let (than, row) = as_even.map_or(("more than ", most), |row| ("", row));
    let _ = writeln!(
        text,
        "strategy 1 needs {than}{} B of metadata to be as even as strategy 3 with {} B: {} times as \
         much",
        row.metadata,
        least.metadata,
        row.metadata / least.metadata
    );
    text
}
