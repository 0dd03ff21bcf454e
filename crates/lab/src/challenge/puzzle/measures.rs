//! The terms of a puzzle's goals: figures of a cluster and of its run.

use crate::challenge::condition::{parts, stored_value};
use ringscope_engine::base::{NodeId, VirtualTime, joined};
use ringscope_engine::partition::News;
use ringscope_engine::protocol::{Answer, FailureCause, Note, Pending};
use ringscope_engine::sim::{Event, EventKind, World};
use ringscope_engine::storage::ItemKey;
use ringscope_engine::travel::History;
use ringscope_scenario::item_key;

/// Returns the value at the cursor of `history`. `whole` is the same run with all its events.
pub fn value(history: &History, whole: &History, term: &str) -> Option<String> {
    let world = history.world();
    if let Some(item) = term.strip_prefix("replicas of ") {
        let (table, key) = item.split_once('/')?;
        let nodes = world.owners(&item_key(world, table, key).ok()?);
        return Some(joined(nodes, ", "));
    }
    match (term.split_once('/'), parts(term)) {
        (Some((table, _)), _) => {
            stored_value(world, term).filter(|_| world.tables().any(|it| it.name.as_str() == table))
        }
        (_, (node, Some("items"))) => Some(items_on(world, node.parse().ok()?).to_string()),
        (_, (node, Some("state"))) => Some(state(world, node.parse().ok()?).to_owned()),
        (_, (node, Some("queue"))) => Some(world.queue(node.parse().ok()?)?.waiting.to_string()),
        (_, (node, Some("busy"))) => {
            Some(world.queue(node.parse().ok()?)?.busy_percent.to_string())
        }
        (_, ("attempts", Some(cause))) => {
            Some(history.metrics().failed_attempts.of(FailureCause::named(cause)?).to_string())
        }
        _ => figure(history, whole, term).map(|it| it.to_string()),
    }
}

fn figure(history: &History, whole: &History, name: &str) -> Option<u64> {
    let (world, metrics) = (history.world(), history.metrics());
    let lists = world.preference_lists();
    let events = whole.events().iter().take_while(|event| event.at <= world.now());
    let queues = || lists.members().iter().filter_map(|node| world.queue(*node));
    match name {
        "share" => lists.shares().first.iter().map(|it| (it * 100.0).round() as u64).max(),
        "tokens" => Some(lists.ring().vnodes().len() as u64),
        "fullest" => lists.members().iter().map(|node| items_on(world, *node)).max(),
        "copies" => world.stored().map(|(_, key, _)| copies(world, key)).min(),
        "failed" => Some(metrics.reads.failed + metrics.writes.failed),
        "attempts" => Some(metrics.reads.total() + metrics.writes.total() + metrics.retries),
        "queue" => queues().map(|it| it.waiting.into()).max(),
        "busy" => queues().map(|it| it.busy_percent.into()).max(),
        "stale" => Some(metrics.stale_gets),
        "latency" => mean_latency_us(events),
        "outage" => {
            pauses_us(whole, world.now()).iter().map(|[from, to]| (to - from) / 1_000).max()
        }
        "elections" => Some(elections(events)),
        "load" => highest_load(history),
        "success" => recent_success(history),
        _ => None,
    }
}

fn items_on(world: &World, node: NodeId) -> u64 {
    let items = world.stored().filter(|(on, key, _)| *on == node && !key.is_entry());
    items.filter(|(.., held)| held.live().next().is_some()).count() as u64
}

fn state(world: &World, node: NodeId) -> &'static str {
    match world.preference_lists().members().contains(&node) {
        true if world.is_up(node) => "up",
        true => "down",
        false => "gone",
    }
}

/// Counts the running replicas that store an item.
fn copies(world: &World, key: &ItemKey) -> u64 {
    let running = world.owners(key).iter().filter(|it| world.is_up(**it));
    running.filter_map(|node| world.store(*node)?.get(key)).count() as u64
}

fn mean_latency_us<'a>(events: impl Iterator<Item = &'a Event>) -> Option<u64> {
    let (mut sum, mut count, mut retried) = (0, 0, Pending::default());
    for event in events {
        match &event.kind {
            EventKind::Retried { request, since_first, .. } => {
                retried.insert(*request, since_first.0)
            }
            EventKind::Answered { request, took, answer, .. } => {
                let earlier = retried.remove(*request).unwrap_or(0);
                if answer.failure().is_none() {
                    (sum, count) = (sum + earlier + took.0, count + 1);
                }
            }
            _ => {}
        }
    }
    sum.checked_div(count)
}

/// The share of the requests that have succeeded, of those that ended in the last second, in percent.
fn recent_success(history: &History) -> Option<u64> {
    let slot = history.metrics().activity().of_late(history.world().now()).counts;
    (100 * slot.latency.total()).checked_div(slot.latency.total() + u64::from(slot.failed))
}

/// The recent reads and writes of the busiest node, in percent of the mean.
fn highest_load(history: &History) -> Option<u64> {
    // As many as the view Load averages.
    const POINTS: usize = 8;
    let points = history.metrics().activity().minute(history.world().now());
    let served = |node: &NodeId| {
        let counts =
            points.iter().rev().take(POINTS).filter_map(|it| it.counts.served.get(node.index()));
        u64::from(counts.sum::<u32>())
    };
    let served: Vec<u64> =
        history.world().preference_lists().members().iter().map(served).collect();
    (100 * served.len() as u64 * served.iter().max()?).checked_div(served.iter().sum())
}

/// Returns the start and the end of each period without an acknowledged write, up to a time.
pub fn pauses_us(history: &History, until: VirtualTime) -> Vec<[u64; 2]> {
    let is_written = |event: &&Event| {
        matches!(
            event.kind,
            EventKind::Answered { answer: Answer::Written { .. } | Answer::Changed { .. }, .. }
        )
    };
    let times = history.events().iter().filter(is_written).map(|event| event.at);
    let ends = times.take_while(|at| *at <= until).chain([until]);
    ends.scan(0, |last, at| Some([std::mem::replace(last, at.0), at.0])).collect()
}

fn elections<'a>(events: impl Iterator<Item = &'a Event>) -> u64 {
    let is_won = |kind: &EventKind| {
        matches!(
            kind,
            EventKind::Noted { note: Note::Partition { news: News::Elected { .. }, .. }, .. }
        )
    };
    events.filter(|event| is_won(&event.kind)).count() as u64
}
