//! The view Load: a heat map of each node's load over the last minute, the hottest keys, and the
//! balancer's decisions.

use super::Frame;
use super::offer::{Offer, new_table};
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Ink, Picture, Shape, Sheet, band, overhang, width_of};
use crate::load::activity::{self, capacity_of, load_of, per_second};
use crate::load::balancer::{Moves, Verdict, latest_verdict, times};
use crate::load::hottest;
use crate::load::traffic::{self, controls::overload_a_node};
use crate::session::PageSession;
use crate::text;
use crate::text::counts;
use ringscope_engine::base::{Duration, NodeId, VirtualTime, tenths};
use ringscope_engine::protocol::Capability;
use ringscope_engine::protocol::load::{Balancing, Change, OfMean, Policy, Step};
use ringscope_engine::sim::{Keys, Workload, World};
use ringscope_engine::travel::{Activity, Measured};

const COLUMNS: usize = 24;
/// Of a larger cluster, the busiest nodes are drawn: as many as fit, within these limits.
const FEWEST_NODES: usize = 5;
const MOST_NODES: usize = 12;
/// Number of keys, and of the balancer's moves, that are listed.
const LISTED: usize = 3;
/// The room beside the heat map.
const LEFT: f64 = 32.0;
const RIGHT: f64 = 48.0;
/// The room above it, for the label of the balancer's moves.
const MOVES_LABEL: f64 = 16.0;

/// Reads and writes per second or, with capacities, the operations that reach each node in percent of its own.
struct Rates {
    are_percent: bool,
    /// Each node with a rate for each column that has begun.
    rows: Vec<(NodeId, Vec<f64>)>,
    start: VirtualTime,
    column: Duration,
}

impl Rates {
    /// None if no node has served a request of a workload in the last minute.
    fn of(activity: &Activity, world: &World) -> Option<Self> {
        let mut points = activity.minute(world.now());
        let slot = Activity::SLOT.0;
        let start =
            VirtualTime((world.now().0 / slot + 1).checked_sub(points.len() as u64)? * slot);
        if !world.has_workload() {
            // Each point covers the second before it, so the last ones are partly idle.
            let busy = points.iter().rposition(|it| it.counts.asked > 0)? + 1;
            points.truncate(if busy < points.len() { busy.saturating_sub(4).max(1) } else { busy });
        }
        let step = points.len().div_ceil(COLUMNS).max(2);
        let are_percent = traffic::has_capacity(world);
        let row = |&node: &NodeId| {
            let unit = if are_percent { capacity_of(node, world) / 100.0 } else { 1.0 };
            let rate = |points: &[Measured]| {
                let load = points.iter().map(|it| load_of(node, &it.counts, are_percent)).sum();
                per_second(load, Duration(points.iter().map(|it| it.span.0).sum())) / unit
            };
            (node, points.chunks(step).map(rate).collect())
        };
        let rows = world.preference_lists().members().iter().map(row).collect();
        Some(Self { are_percent, rows, start, column: Duration(step as u64 * slot) })
    }

    /// The columns between the start of the latest workload and the first move, if there are any.
    fn before(&self, moves: &Moves) -> Option<std::ops::Range<usize>> {
        let column = |at: u64| (at.saturating_sub(self.start.0) / self.column.0) as usize;
        let columns =
            column(moves.since.0 + self.column.0 * 3 / 4)..column(moves.latest().first()?.0.0);
        Some(columns).filter(|it| !it.is_empty() && it.end <= self.rows[0].1.len())
    }
}

/// The mean of the last columns. One alone varies too much by chance.
fn latest(rates: &[f64]) -> f64 {
    let last = &rates[rates.len().saturating_sub(4)..];
    last.iter().sum::<f64>() / last.len().max(1) as f64
}

/// The rate of a node. `served` has the rates on the ring, while a workload is running.
fn rate_now((node, rates): &(NodeId, Vec<f64>), served: &[u32]) -> f64 {
    served.get(node.index()).map_or_else(|| latest(rates), |it| f64::from(*it))
}

pub fn draw(session: &PageSession, frame: &Frame) -> Picture {
    if frame.scene.has(Capability::Partitions) {
        return super::partitions::draw(session, frame);
    }
    let (world, activity) = (session.world(), session.history().metrics().activity());
    let has_begun = activity.has_begun() || world.has_workload();
    let Some(mut rates) = has_begun.then(|| Rates::of(activity, world)).flatten() else {
        let mut picture = Picture::empty(
            text!("No workload in the last minute"),
            text!(
                "Popular keys load some nodes more than others. The balancer moves token ranges away from the busiest node."
            ),
            start_workload(world),
        );
        picture.offers.extend([switch(world)].into_iter().chain(overload_a_node(session)));
        return picture;
    };
    let count = rates.rows.len();
    // A challenge judges the load of its whole run.
    let is_challenge = frame.scene.board.is_some();
    let served: &[u32] = if rates.are_percent { &[] } else { &frame.scene.served };
    let now = |row| rate_now(row, if is_challenge { &[] } else { served });
    let mean = rates.rows.iter().map(now).sum::<f64>() / count as f64;
    let most = rates.rows.iter().map(now).fold(0.0, f64::max);
    rates.rows.sort_by(|a, b| latest(&b.1).total_cmp(&latest(&a.1)).then(a.0.cmp(&b.0)));
    let (mut sheet, balancing) =
        (Sheet::new(frame.size, &[text!("Node or key"), text!("Load")]), world.balancing());
    let shown = sheet.fitting_rows(20.0, 34.0).clamp(FEWEST_NODES, MOST_NODES);
    rates.rows.truncate(shown);
    rates.rows.sort_by_key(|it| it.0);
    let (verdict, moves) = (latest_verdict(session), || session.journal::<Moves>());
    let shows_balancer = !is_challenge || world.config().modes.balancer != Policy::Off;
    if shows_balancer {
        sheet.row(MOVES_LABEL);
    }
    heat_map(&mut sheet, world, &rates, served, &moves());
    hottest(&mut sheet, session, balancing.as_ref());
    if shows_balancer {
        balancer(&mut sheet, &verdict, &moves());
    }
    let time = match world.has_workload() {
        true => Offer::to_wait(Duration::from_ms(30_000)),
        false => start_workload(world),
    };
    sheet.offers = vec![switch(world), time];
    let hot = world
        .workloads()
        .pop()
        .filter(|it| verdict.ink == Ink::Bad && it.workload.keys != Keys::Stored);
    let stop = world.has_workload().then(|| Offer::new(text!("Stop"), "workload stop"));
    sheet.offers.extend(hot.map(|it| spread(&it.workload)).or(stop));
    let measured = (mean > 0.0).then(|| OfMean((1_000.0 * most / mean) as u64));
    let title = match measured {
        _ if traffic::is_flowing(world) => traffic::status::of(session).title,
        Some(load) => text!("Busiest node: {times} × the mean", times = times(load)),
        None => activity::title(session.playing).into(),
    };
    let sentence = match count > shown {
        true if rates.are_percent => {
            text!(
                "Work for the {count} busiest nodes, in percent of their capacity.",
                count = shown
            )
        }
        true => text!("Requests/s on the {count} busiest nodes.", count = shown),
        _ if rates.are_percent && rates.before(&moves()).is_some() => {
            text!("Work in percent of the capacity, before the moves → now.").into()
        }
        _ if rates.are_percent => text!(
            "Work that each node gets, in percent of its capacity. Above 100%, it is overloaded."
        )
        .into(),
        _ if rates.before(&moves()).is_some() => text!("Requests/s before the moves → now.").into(),
        _ => text!("Requests/s on each node. A stronger colour is a higher load.").into(),
    };
    sheet.finish(title, sentence)
}

/// The same requests on many keys. The balancer starts again, to forget its measurements.
fn spread(Workload { rate, reads, size, table, .. }: &Workload) -> Offer {
    let script = format!(
        "workload stop\nset balancer=off\nset balancer=throughput
        workload rate={rate} reads={reads} items=1000 keys=uniform size={size} table={table}\nrun 30s"
    );
    Offer::new(text!("Use more keys"), &script)
}

fn start_workload(world: &World) -> Offer {
    let table = new_table(world, "Popular");
    let script =
        format!("workload 3m rate=150 reads=90 items=300 keys=zipf size=20 table={table}\nrun 10s");
    Offer::new(text!("Start workload"), &script)
}

fn switch(world: &World) -> Offer {
    match world.config().modes.balancer {
        Policy::Off => Offer::new(text!("Turn balancer on"), "set balancer=throughput"),
        _ => Offer::new(text!("Turn balancer off"), "set balancer=off"),
    }
}

fn heat_map(sheet: &mut Sheet, world: &World, rates: &Rates, served: &[u32], moves: &Moves) {
    let (before, left) = (rates.before(moves), LEFT + overhang());
    let cell =
        (sheet.width - left - if before.is_some() { 2.0 * RIGHT } else { RIGHT }) / COLUMNS as f64;
    let peak = rates.rows.iter().flat_map(|(_, it)| it).fold(1.0, |peak, it| it.max(peak));
    let peak = if rates.are_percent { 100.0 } else { peak };
    let (label_y, top) = (sheet.y - MOVES_LABEL / 2.0, sheet.y);
    let height = sheet.share(rates.rows.len(), 230.0, [20.0, 36.0]);
    for whole @ (node, row) in &rates.rows {
        let y = sheet.row(height);
        sheet.node(Point::new(14.0, y), (height * 0.46).min(13.0), *node, world.is_up(*node));
        for (at, rate) in row.iter().enumerate() {
            let (x, share) = (left + at as f64 * cell, (rate / peak).min(1.0));
            // Squared, so that a node with a third more load than the others stands out.
            sheet.add(Shape::Heat {
                area: band(x, x + cell - 1.0, y, height - 4.0),
                share: share * share,
            });
        }
        let rate = counts::short(rate_now(whole, served).round() as usize);
        let rate = match rates.are_percent {
            true => text!("{percent}%", percent = rate),
            false => text::number(rate) + "/s",
        };
        let old = before.clone().map(|it| counts::short(latest(&row[it]).round() as usize));
        let rate = old.map_or_else(String::new, |it| text::number(it) + " → ") + &rate;
        sheet.right(y, &rate, Ink::Strong);
        sheet.facts.add(&[&text::name(node), &rate]);
    }
    let end = rates.start + Duration(rates.column.0 * COLUMNS as u64);
    let x = |at: VirtualTime| left + at.since(rates.start).0 as f64 / rates.column.0 as f64 * cell;
    for (at, _) in moves.steps.iter().filter(|it| (rates.start..end).contains(&it.0)) {
        sheet.marker(x(*at), [top, sheet.y], Ink::Accent);
        sheet.centred(x(*at), label_y, text!("range moves"), Ink::Accent);
    }
    let y = sheet.row(18.0);
    for at in [rates.start, VirtualTime(rates.start.0.midpoint(end.0)), end] {
        sheet.centred(x(at), y, &seconds(at), Ink::Plain);
    }
}

fn seconds(at: VirtualTime) -> String {
    format!("{} s", (at.0 + 500_000) / 1_000_000)
}

fn hottest(sheet: &mut Sheet, session: &PageSession, balancing: Option<&Balancing>) {
    let of_indexes =
        Vec::from_iter(hottest::of(session).into_iter().filter(|it| it.key.is_entry()));
    let of_tables = session.history().metrics().activity().hottest();
    let listed = sheet.fitting_rows(18.0, 122.0).min(LISTED.max(of_indexes.len() + 1));
    let of_tables = of_tables.into_iter().take(listed.saturating_sub(of_indexes.len()).max(1));
    let all = of_tables.chain(of_indexes.iter().map(|it| (&it.key, it.percent)));
    let keys = Vec::from_iter(all.take(listed));
    let Some(most) = keys.iter().map(|it| it.1).reduce(f64::max) else { return };
    sheet.heading(text!("Hottest keys"));
    let names = keys.iter().map(|it| width_of(&hottest::label(it.0), Ink::Plain) + 4.0);
    let (left, height) = (
        names.fold(sheet.width * 0.3, f64::max).min(sheet.width * 0.7),
        sheet.share(listed.max(LISTED), 130.0, [18.0, 26.0]),
    );
    for (key, percent) in keys {
        let share = text::number(tenths(percent) + "%");
        let is_hot = balancing.is_some_and(|it| it.hot.iter().any(|hot| hot.key.is_beside(key)));
        let end = left + (sheet.width - RIGHT - left) * percent / most.max(25.0);
        let ink = if is_hot { Ink::Bad } else { Ink::Plain };
        let area = sheet.bar_row([&hottest::label(key), &share], [left, end], ink, height);
        let name = format!("{}/{}", key.table(), key.partition_text());
        sheet.spot(area, format!("{name}: {share}"), Some(key).filter(|it| !it.is_entry()));
        sheet.facts.add(&[&name, &share]);
    }
}

fn balancer(sheet: &mut Sheet, verdict: &Verdict, moves: &Moves) {
    sheet.heading(text!("Balancer"));
    sheet.paragraph(&verdict.words, verdict.ink);
    sheet.facts.add(&[&text!("Balancer"), &verdict.words]);
    for (at, Step { change, from, .. }) in moves.latest().iter().rev().take(LISTED) {
        let (Change::Move { to, .. } | Change::Split { to, .. }) = change;
        let words = text!("token range moved to {to}, to relieve {from}", to, from);
        sheet.facts.add(&[&seconds(*at), &words]);
        sheet.paragraph(&format!("{}: {words}", seconds(*at)), Ink::Plain);
        if sheet.fitting_rows(34.0, 0.0) == 0 {
            break;
        }
    }
}
