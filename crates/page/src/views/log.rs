//! The view Replicated log: the replicas of one partition, each with its role and the end of its log.

use ringscope_engine::base::Duration;
use ringscope_engine::data::Item;
use ringscope_engine::partition::{Content, LogEntry, Partition, ReplicaRole, ReplicaStatus};
use ringscope_engine::protocol::Capability;
use ringscope_engine::sim::World;
use ringscope_engine::storage::ItemKey;

use super::offer::{Offer, new_table};
use super::{Frame, partitions};
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Anchor, Ink, Picture, Shape, Sheet, band};
use crate::item::{Values, leader_among};
use crate::session::PageSession;
use crate::text;
use crate::text::counts;

/// The room for an entry, and the margin of a replica's card.
const CELL: f64 = 80.0;
const MARGIN: f64 = 8.0;

pub fn draw(session: &PageSession, frame: &Frame) -> Picture {
    let (world, focus) = (session.world(), frame.scene.focus.as_ref().map(|it| &it.key));
    let Some(partition) = session.partition() else { return without_partitions(session) };
    let mut picture = of_partition(world, partition, focus, frame.size);
    let node = partition.leader;
    picture.offers = match Offer::to_wake(world, &partition.nodes, "run 1s") {
        Some(wake) => vec![Offer::to_wait(Duration::from_ms(1_000)), wake],
        None => vec![
            Offer::new(text!("Crash leader {node}", node), &format!("crash {node}\nrun 1400ms")),
            Offer::new(text!("Hand over"), &format!("handover {node}")),
        ],
    };
    picture
}

fn without_partitions(session: &PageSession) -> Picture {
    let world = session.world();
    let (cluster, title) = match world.config().modes.has(Capability::Log) {
        true => ("", text!("Write an item")),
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

/// Draws a partition. The writes of the item in `focus` show their values, all others their keys.
pub fn of_partition(
    world: &World,
    partition: &Partition,
    focus: Option<&ItemKey>,
    size: [f64; 2],
) -> Picture {
    let replicas = world.partition_replicas(partition.id);
    let mut sheet = Sheet::new(
        size,
        &[
            text!("Node"),
            text!("Role"),
            text!("Term"),
            text!("Committed entries"),
            text!("All entries"),
        ],
    );
    partitions::key_ranges(&mut sheet, world, partition);
    let holds = replicas.iter().any(|replica| !replica.held.is_empty());
    let cells = (((sheet.width - 2.0 * MARGIN) / CELL) as u64).saturating_sub(holds.into()).max(1);
    let end = replicas.iter().map(|replica| replica.log.last().index).max().unwrap_or_default();
    let hidden = end.saturating_sub(cells).max(1);
    let versions = replicas
        .iter()
        .flat_map(|it| it.log.since(hidden))
        .flat_map(|(_, it)| it.content.versions());
    let contents: Vec<&Item> = versions
        .filter(|(key, _)| Some(key) == focus)
        .filter_map(|(_, it)| it.item.as_deref())
        .collect();
    let lanes = Lanes {
        world,
        partition,
        focus,
        values: Values::of(world.table(&partition.table), &contents),
        hidden,
        cells,
    };
    let height = sheet.share(replicas.len(), 20.0, [68.0, 112.0]);
    replicas.iter().for_each(|replica| lanes.draw(&mut sheet, replica, height));
    sheet.paragraph(text!("Entry · term. Dashed: not known to be committed."), Ink::Plain);
    let (title, sentence) = summary(world, partition, &replicas);
    sheet.finish(title, sentence)
}

struct Lanes<'a> {
    world: &'a World,
    partition: &'a Partition,
    focus: Option<&'a ItemKey>,
    values: Values,
    /// The last entry before those that are drawn, and the room for these.
    hidden: u64,
    cells: u64,
}

impl Lanes<'_> {
    fn draw(&self, sheet: &mut Sheet, replica: &ReplicaStatus, height: f64) {
        let (y, width) = (sheet.row(height), sheet.width);
        // In a low card, the role and the entries move closer together.
        let reach = (height / 2.0).min(38.0);
        let (head, row, last) = (y - reach + 17.0, y + reach - 22.0, replica.log.last().index);
        sheet.add(Shape::Card {
            area: band(0.5, width - 0.5, y, height - 6.0),
            ink: Ink::Plain,
            is_solid: true,
        });
        sheet.node(
            Point::new(MARGIN + 12.0, head),
            12.0,
            replica.node,
            self.world.is_up(replica.node),
        );
        let (role, ink) = self.role(replica);
        let lease = self.lease(sheet, replica, head);
        sheet.on_card(
            Point::new(MARGIN + 30.0, head),
            Anchor::Start,
            &text!("{role}, term {term}", role, term = replica.term),
            ink,
            width - 46.0 - lease,
        );
        let left = |index: u64| {
            MARGIN + CELL * (index.saturating_sub(self.hidden + 1)).min(self.cells) as f64
        };
        for (index, entry) in replica.log.since(self.hidden) {
            self.entry(
                sheet,
                Point::new(left(index), row),
                (index, entry),
                index <= replica.committed,
            );
        }
        if !replica.held.is_empty() {
            let (from, count) = (left(last + 1), replica.held.len().to_string());
            let area = band(from, from + CELL - 4.0, row, 34.0);
            sheet.add(Shape::Card { area, ink: Ink::Warn, is_solid: false });
            for (y, words) in [(row - 8.0, &*count), (row + 7.0, text!("waiting"))] {
                sheet.on_card(
                    Point::new(from + CELL / 2.0 - 2.0, y),
                    Anchor::Middle,
                    words,
                    Ink::Warn,
                    CELL - 7.0,
                );
            }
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
        sheet.facts.add(&[&replica.node, &role, &replica.term, &replica.committed, &last]);
    }

    fn role(&self, replica: &ReplicaStatus) -> (&'static str, Ink) {
        match replica.role {
            _ if !self.world.is_up(replica.node) => (text!("down"), Ink::Bad),
            ReplicaRole::Leader if replica.term < self.partition.term => {
                (text!("old leader"), Ink::Warn)
            }
            ReplicaRole::Leader => (text!("leader"), Ink::Accent),
            ReplicaRole::Candidate => (text!("candidate"), Ink::Warn),
            ReplicaRole::Follower => (text!("follower"), Ink::Strong),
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
        at: Point,
        (index, entry): (u64, &LogEntry),
        is_committed: bool,
    ) {
        let first = entry.content.versions().first();
        let ink = match first {
            _ if !is_committed => Ink::Warn,
            Some(_) => Ink::Good,
            None => Ink::Accent,
        };
        let words = match (&*entry.content, first) {
            (_, Some((_, version))) if version.lock().is_some() => text!("Lock").into(),
            (_, Some((key, version))) if Some(key) == self.focus => {
                self.values.of_item(version.item.as_deref()).short
            }
            (_, Some((key, _))) => key.in_table(),
            (Content::Split { .. }, _) => text!("split").into(),
            (Content::Voters(_), _) => text!("replicas").into(),
            (Content::Backfill(..), _) => text!("backfill").into(),
            _ => text!("new term").into(),
        };
        let (area, middle, term) =
            (band(at.x, at.x + CELL - 4.0, at.y, 34.0), at.x + CELL / 2.0 - 2.0, entry.term);
        sheet.add(Shape::Card { area, ink, is_solid: is_committed });
        sheet.on_card(
            Point::new(middle, at.y - 8.0),
            Anchor::Middle,
            &format!("{index} · t{term}"),
            Ink::Plain,
            CELL - 8.0,
        );
        sheet.on_card(Point::new(middle, at.y + 7.0), Anchor::Middle, &words, ink, CELL - 7.0);
        sheet.spot(
            area,
            text!("Entry {index}, term {term}: {words}", index, term, words),
            first.map(|(key, _)| key),
        );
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
            _ => text!("The followers miss its heartbeats, and then elect a new one.").into(),
        };
        return (text!("{partition} has no leader", partition), sentence);
    };
    let node = leader.node;
    match replicas.iter().find(|other| other.role == ReplicaRole::Leader && other.node != node) {
        _ if leader.old_lease.0 > 0 => (
            text!("{node} is elected leader of {partition}", node, partition),
            text!("It cannot serve until the old lease has ended.").into(),
        ),
        Some(old) if old.lease.0 == 0 && world.config().modes.lease.is_on() => (
            text!("{node} leads {partition}", node, partition),
            text!(
                "The lease of {node} has ended, so it answers no strongly consistent read.",
                node = old.node
            ),
        ),
        Some(old) => (
            text!("{node} leads {partition}", node, partition),
            text!(
                "{node} has not heard of the election, and still acts as leader.",
                node = old.node
            ),
        ),
        None => (
            text!("{node} leads {partition}", node, partition),
            text!(
                "An entry is committed once {needed} of {count} replicas have it on disk.",
                needed,
                count
            ),
        ),
    }
}
