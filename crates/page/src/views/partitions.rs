//! The view Load in a cluster with leaders: the partitions of one table, each against its limit.

use ringscope_engine::base::Duration;
use ringscope_engine::partition::{Load, Partition};
use ringscope_engine::sim::World;

use super::Frame;
use super::offer::{Offer, new_table};
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Anchor, Ink, Picture, Sheet, band};
use crate::load::hottest::{self, Hottest};
use crate::ring::touch::partition_words;
use crate::session::PageSession;
use crate::text;
use crate::text::counts;

/// The room for a partition's name and its leader.
const NAMES: f64 = 66.0;

pub fn draw(session: &PageSession, frame: &Frame) -> Picture {
    let world = session.world();
    let Some(chosen) = session.partition() else {
        return Picture::empty(
            text!("No partition yet"),
            text!("A partition serves only so many requests, whatever capacity its table has."),
            example(world),
        );
    };
    let (table, limit) = (&chosen.table, world.config().modes.partition_writes);
    let all: Vec<&Partition> = world.directory().of_table(table).collect();
    let mut sheet = Sheet::new(
        frame.size,
        &[text!("Key range"), text!("Replicas"), "RCU", "WCU", text!("Throttled")],
    );
    key_ranges(&mut sheet, world, chosen);
    let (y, hot) = (sheet.row(20.0), hottest::of(session));
    sheet.right(y, text!("limit"), Ink::Plain);
    sheet.left(NAMES, y, text!("Last second"), Ink::Plain);
    let (top, height) = (sheet.y, sheet.share(all.len(), 40.0 * hot.len() as f64, [30.0, 46.0]));
    all.iter().for_each(|partition| row(&mut sheet, world, partition, height));
    sheet.marker(sheet.width - 1.0, [top, sheet.y], Ink::Plain);
    for words in hot.iter().map(Hottest::words) {
        if sheet.fitting_rows(40.0, 0.0) > 0 {
            sheet.row(4.0);
            sheet.paragraph(&words, Ink::Plain);
        }
    }
    sheet.offers.push(if world.has_workload() {
        Offer::to_wait(Duration::from_ms(5_000))
    } else {
        example(world)
    });
    let title = match all.iter().find(|it| it.load.last_second(world.date()).throttled > 0) {
        Some(hot) => text!("{table}: {partition} is throttled", table, partition = hot.id),
        None => text!("Partitions of {table}: {count}", table, count = all.len()),
    };
    let [reads, writes] = [false, true].map(|it| counts::grouped(Load::limit(limit, it) as usize));
    sheet.finish(title, text!("Each serves {reads} read units (RCU) and {writes} write units (WCU) a second. One that stays hot is split.", reads, writes))
}

fn row(sheet: &mut Sheet, world: &World, partition: &Partition, height: f64) {
    let (y, usage) = (sheet.row(height), partition.load.last_second(world.date()));
    let limit =
        |of_writes| f64::from(Load::limit(world.config().modes.partition_writes, of_writes));
    let [reads, writes] = [false, true].map(|it| usage.units(it));
    let share = (f64::from(reads) / limit(false)).max(f64::from(writes) / limit(true)).min(1.0);
    let ink = match usage.throttled {
        0 if share < 0.8 => Ink::Good,
        0 => Ink::Warn,
        _ => Ink::Bad,
    };
    sheet.left(0.0, y, &partition.id.to_string(), Ink::Strong);
    sheet.node(Point::new(NAMES - 18.0, y), 11.0, partition.leader, world.is_up(partition.leader));
    sheet.rule(NAMES, y + 7.0);
    if share > 0.0 {
        sheet.bar(
            band(NAMES, NAMES + share * (sheet.width - 1.0 - NAMES), y + 7.0, 9.0),
            ink,
            true,
        );
    }
    let nodes = counts::names(&partition.nodes);
    let (words, ink) = match usage.throttled {
        0 => (nodes.clone(), Ink::Plain),
        count => (text!("{count} throttled", count), Ink::Bad),
    };
    sheet.text(Point::new(sheet.width - 5.0, y - 7.0), Anchor::End, &words, ink, sheet.width);
    sheet.left(NAMES, y - 7.0, &format!("{reads} RCU · {writes} WCU"), Ink::Plain);
    sheet.facts.add(&[&partition.id, &nodes, &reads, &writes, &usage.throttled]);
}

/// Draws the partitions of a table side by side, each as wide as its range. A click selects an item of it.
pub(super) fn key_ranges(sheet: &mut Sheet, world: &World, chosen: &Partition) {
    let (y, width) = (sheet.row(30.0) - 2.0, sheet.width);
    for partition in world.directory().of_table(&chosen.table) {
        let Partition { id, table, range, leader, .. } = partition;
        let left = range.first.turn() * (width - 2.0) + 0.5;
        let area = band(left, (range.last.turn() * (width - 2.0) - 1.5).max(left + 1.0), y, 22.0);
        sheet.card(
            area,
            &id.to_string(),
            if *id == chosen.id { Ink::Accent } else { Ink::Plain },
            true,
        );
        let first = world
            .store(*leader)
            .and_then(|it| it.range_of(table, range.before(), range.last).next());
        sheet.spot(area, partition_words(partition, *leader), first.map(|(key, _)| key));
    }
}

/// Items of 10 KB reach the limit with a tenth of the requests.
fn example(world: &World) -> Offer {
    let (table, rate) =
        (new_table(world, "Votes"), (world.config().modes.partition_writes / 4).max(1));
    let script = format!(
        "workload 30s rate={rate} reads=0 items=30 keys=zipf size=10000 table={table}\nrun 3s"
    );
    Offer::new(text!("Overload a partition"), &script)
}
