//! The view Replicated log: the replicas of one partition, each with its role and the end of its log.
//! During a failover, the election takes the place of the logs.

mod course;
mod election;

use ringscope_engine::base::Duration;
use ringscope_engine::data::Item;
use ringscope_engine::partition::{Content, Log, LogEntry, Partition, ReplicaRole, ReplicaStatus};
use ringscope_engine::protocol::Capability;
use ringscope_engine::sim::World;
use ringscope_engine::storage::{ItemKey, Version};

use super::offer::{Offer, new_table};
use super::{Frame, partitions};
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Anchor, Area, Ink, Picture, Sheet, band};
use crate::item::{Failover, Values, leader_among};
use crate::session::PageSession;
use crate::text;
use crate::text::counts;
use course::Course;

/// The room for an entry, and the margin of a replica's card.
const CELL: f64 = 80.0;
const MARGIN: f64 = 8.0;
const CELL_HEIGHT: f64 = 46.0;

/// Number of entries in which the previous version of an item is sought. By default, a log keeps more.
const COMPARED: usize = 8;

pub fn draw(session: &PageSession, frame: &Frame) -> Picture {
    let world = session.world();
    let Some(partition) = session.partition() else { return without_partitions(session) };
    let replicas = world.partition_replicas(partition.id);
    let mut picture = match Course::of(session, partition, &replicas) {
        Some(course) => {
            let mut sheet = sheet(frame.size);
            election::draw(&mut sheet, world, partition, &replicas, &course);
            let sentence = match world.config().modes.lease.is_on() {
                true => {
                    text!("Writes stop until a new leader is elected and the old lease has ended.")
                }
                false => text!("Writes stop until a new leader is elected."),
            };
            sheet.finish(summary(world, partition, &replicas).0, sentence)
        }
        None => {
            of_partition(world, partition, frame.scene.focus.as_ref().map(|it| &it.key), frame.size)
        }
    };
    let node = partition.leader;
    picture.offers = match Offer::to_wake(world, &partition.nodes, "run 1s") {
        Some(wake) => vec![Offer::to_wait(Duration::from_ms(1_000)), wake],
        None if session.failover().is_some() => vec![Offer::to_wait(Duration::from_ms(1_000))],
        None => vec![
            Offer::new(text!("Crash leader {node}", node), &format!("crash {node}\nrun 1400ms")),
            Offer::new(text!("Hand over"), &format!("handover {node}")),
        ],
    };
    picture
}

fn without_partitions(session: &PageSession) -> Picture {
    let world = session.world();
    let (cluster, title) = match world.has(Capability::Log) {
        true => ("", text!("Create a table with an item")),
        false => ("cluster replication=leader", text!("Create a cluster with leaders")),
    };
    let table = new_table(world, "Seats");
    let script = format!(
        r#"{cluster}
        table {table} seat
        put {table} 12A '{{"name":"Ann"}}'"#
    );
    let mut picture = Picture::empty(
        text!("No partition yet"),
        text!(
            "In DynamoDB, each partition of a table has a leader, which replicates its writes through a log."
        ),
        Offer::new(title, &script),
    );
    // The cluster of a server is not replaced.
    picture.offers.retain(|_| cluster.is_empty() || session.live().is_none());
    picture
}

fn sheet(size: [f64; 2]) -> Sheet {
    Sheet::new(
        size,
        &[
            text!("Node"),
            text!("Role"),
            text!("Term"),
            text!("Committed entries"),
            text!("All entries"),
        ],
    )
}

/// Returns the role of a replica, and adds its state to the facts.
fn role(
    sheet: &mut Sheet,
    world: &World,
    partition: &Partition,
    replica: &ReplicaStatus,
) -> (&'static str, Ink) {
    let ReplicaStatus { node, term, committed, log, .. } = replica;
    let (role, ink) = match replica.role {
        _ if !world.is_up(*node) => (text!("down"), Ink::Bad),
        ReplicaRole::Leader if *term < partition.term => (text!("old leader"), Ink::Warn),
        ReplicaRole::Leader => (text!("leader"), Ink::Accent),
        ReplicaRole::Candidate => (text!("candidate"), Ink::Warn),
        ReplicaRole::Follower => (text!("follower"), Ink::Strong),
    };
    sheet.facts.add(&[&text::name(node), &role, term, committed, &log.last().index]);
    (role, ink)
}

/// Draws the logs of a partition. The key of the item in `focus` is bold.
pub fn of_partition(
    world: &World,
    partition: &Partition,
    focus: Option<&ItemKey>,
    size: [f64; 2],
) -> Picture {
    let replicas = world.partition_replicas(partition.id);
    let mut sheet = sheet(size);
    partitions::key_ranges(&mut sheet, world, partition);
    let holds = replicas.iter().any(|replica| !replica.held.is_empty());
    let cells = (((sheet.width - 2.0 * MARGIN) / CELL) as u64).saturating_sub(holds.into()).max(1);
    let end = replicas.iter().map(|replica| replica.log.last().index).max().unwrap_or_default();
    let hidden = end.saturating_sub(cells).max(1);
    let lanes = Lanes { world, partition, focus, hidden, cells };
    let height = sheet.share(replicas.len(), 34.0, [84.0, 112.0]);
    replicas.iter().for_each(|replica| lanes.draw(&mut sheet, replica, height));
    sheet.paragraph(text!("Entry · term. Dashed: not known to be committed."), Ink::Plain);
    let (title, sentence) = summary(world, partition, &replicas);
    sheet.finish(title, sentence)
}

struct Lanes<'a> {
    world: &'a World,
    partition: &'a Partition,
    focus: Option<&'a ItemKey>,
    /// The last entry before those that are drawn, and the room for these.
    hidden: u64,
    cells: u64,
}

impl Lanes<'_> {
    fn draw(&self, sheet: &mut Sheet, replica: &ReplicaStatus, height: f64) {
        let (y, width) = (sheet.row(height), sheet.width);
        // In a low card, the role and the entries move closer together.
        let reach = (height / 2.0).min(46.0);
        let (head, row, last) = (y - reach + 17.0, y + reach - 29.0, replica.log.last().index);
        sheet.card(band(0.5, width - 0.5, y, height - 6.0), "", Ink::Plain, true);
        sheet.node(
            Point::new(MARGIN + 12.0, head),
            12.0,
            replica.node,
            self.world.is_up(replica.node),
        );
        let (role, ink) = role(sheet, self.world, self.partition, replica);
        let lease = self.lease(sheet, replica, head);
        sheet.on_card(
            Point::new(MARGIN + 30.0, head),
            Anchor::Start,
            &text!("{role}, term {term}", role, term = replica.term),
            ink,
            width - 46.0 - lease,
        );
        let cell = |index: u64| {
            let left = MARGIN + CELL * index.saturating_sub(self.hidden + 1).min(self.cells) as f64;
            band(left, left + CELL - 4.0, row, CELL_HEIGHT)
        };
        for (index, entry) in replica.log.since(self.hidden) {
            self.entry(sheet, cell(index), replica, index, entry);
        }
        if !replica.held.is_empty() {
            let lines =
                [(&*replica.held.len().to_string(), Ink::Warn), (text!("waiting"), Ink::Warn)];
            sheet.card_of(cell(last + 1), &lines, Ink::Warn, false);
        } else if replica.log.since(self.hidden).next().is_none() {
            let words = match last {
                0 => text!("waits for a copy of the partition").into(),
                1 => text!("no entries yet").into(),
                last => text!("its log ends at entry {last}", last),
            };
            sheet.on_card(
                Point::new(MARGIN, row),
                Anchor::Start,
                &words,
                Ink::Plain,
                width - 2.0 * MARGIN,
            );
        }
    }

    /// Draws the rest of a leader's lease, or of the one that it waits for. Returns the width of that.
    fn lease(&self, sheet: &mut Sheet, replica: &ReplicaStatus, y: f64) -> f64 {
        const WIDTH: f64 = 124.0;
        let whole = self.world.config().modes.lease.span();
        let (rest, words, ink) = match (replica.old_lease, replica.lease) {
            _ if replica.role != ReplicaRole::Leader || whole.0 == 0 => return 0.0,
            (Duration(0), Duration(0)) if replica.is_asleep => return 0.0,
            (Duration(0), rest @ Duration(0)) => (rest, text!("no lease").into(), Ink::Plain),
            (Duration(0), rest) => {
                (rest, text!("lease: {rest}", rest = counts::span(rest)), Ink::Accent)
            }
            (rest, _) => (rest, text!("old lease: {rest}", rest = counts::span(rest)), Ink::Warn),
        };
        let right = sheet.width - MARGIN;
        sheet.on_card(Point::new(right, y - 4.0), Anchor::End, &words, ink, WIDTH);
        if rest.0 > 0 {
            sheet.bar(
                band(
                    right - WIDTH * (rest.0 as f64 / whole.0 as f64).min(1.0),
                    right,
                    y + 8.0,
                    4.0,
                ),
                ink,
                true,
            );
        }
        WIDTH
    }

    fn entry(
        &self,
        sheet: &mut Sheet,
        area: Area,
        replica: &ReplicaStatus,
        index: u64,
        entry: &LogEntry,
    ) {
        let (first, is_committed) = (entry.content.versions().first(), index <= replica.committed);
        let ink = match first {
            _ if !is_committed => Ink::Warn,
            Some(_) => Ink::Good,
            None => Ink::Accent,
        };
        let words = match (&*entry.content, first) {
            (_, Some((_, version))) if version.lock().is_some() => text!("Lock").into(),
            (_, Some(write)) => self.value(replica.log, index, write),
            (Content::Split { .. }, _) => text!("split").into(),
            (Content::Voters(_), _) => text!("replicas").into(),
            (Content::Backfill(..), _) => text!("backfill").into(),
            _ => text!("new term").into(),
        };
        let (key, term) = (first.map(|(key, _)| key), entry.term);
        let name = key.map(ItemKey::in_table).unwrap_or_default();
        let of_key = if key == self.focus { Ink::Strong } else { Ink::Plain };
        let lines = [(&*format!("{index} · t{term}"), Ink::Plain), (&name, of_key), (&words, ink)];
        sheet.card_of(area, &lines, ink, is_committed);
        let words = format!("{name} {words}");
        sheet.spot(
            area,
            text!("Entry {index}, term {term}: {words}", index, term, words = words.trim()),
            key,
        );
    }

    /// Describes a write by what it has changed. Later writes have no part in that, so its label stays.
    fn value(&self, log: &Log, index: u64, (key, version): &(ItemKey, Version)) -> String {
        let earlier = (0..index).rev().take(COMPARED).map_while(|index| log.get(index));
        let before = earlier.flat_map(|it| it.content.versions()).find(|it| it.0 == *key);
        let versions = [version].into_iter().chain(before.map(|it| &it.1));
        let contents: Vec<&Item> = versions.filter_map(|it| it.item.as_deref()).collect();
        Values::of(self.world.table(key.table()), &contents).of_item(version.item.as_deref()).short
    }
}

fn summary(world: &World, it: &Partition, replicas: &[ReplicaStatus]) -> (String, String) {
    let (partition, count) = (it.id, it.nodes.len());
    let needed = count / 2 + 1;
    let Some(leader) = leader_among(replicas) else {
        let sentence = match replicas.iter().filter(|it| world.is_up(it.node)).count() {
            up if up < needed => {
                text!("An election needs {needed} of {count} replicas.", needed, count)
            }
            _ if replicas.iter().all(|it| it.is_asleep) => {
                text!("The partition is idle. Its next request starts an election.").into()
            }
            _ => Failover::of(world, it).unwrap_or(Failover::Silence).words(),
        };
        return (text!("{partition} has no leader", partition), sentence);
    };
    let node = leader.node;
    if leader.old_lease.0 > 0 {
        let title = text!("{node} is elected leader of {partition}", node, partition);
        return (title, Failover::Elected(node).words());
    }
    let old = replicas.iter().find(|other| other.role == ReplicaRole::Leader && other.node != node);
    let sentence = match old.map(|old| (old.node, old.lease)) {
        Some((node, Duration(0))) if world.config().modes.lease.is_on() => {
            text!("The lease of {node} has ended, so it answers no strongly consistent read.", node)
        }
        Some((node, _)) => {
            text!("{node} has not heard of the election, and still acts as leader.", node)
        }
        None => text!(
            "An entry is committed once {needed} of {count} replicas have it on disk.",
            needed,
            count
        ),
    };
    (text!("{node} leads {partition}", node, partition), sentence)
}
