//! The view Data movement: the items of each node before and after a change of the ring, the copies that
//! move, and the stages of the change.

use std::cell::OnceCell;

use super::Frame;
use super::offer::Offer;
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Ink, Picture, Progress, Sheet, band, overhang, width_of};
use crate::session::forecast::{moved_copies, positions, title};
use crate::session::{Journal, PageSession};
use crate::text;
use crate::text::counts::{self, grouped};
use ringscope_engine::base::{EventSeq, NodeId, tenths};
use ringscope_engine::protocol::{Cause, Note};
use ringscope_engine::ring::{Change, ChangeStage, Epoch, PreferenceLists, Ring, TopologyChange};
use ringscope_engine::sim::{Command, Event, EventKind, World};

/// The left end of the nodes' bars, and the lowest row with a name and a figure.
const LEFT: f64 = 32.0;
const NAMED_ROW: f64 = 19.0;

/// The latest change of the ring.
#[derive(Default)]
struct Changes {
    /// The change, and the event with which it began.
    latest: Option<(Change, EventSeq)>,
    is_done: bool,
    /// Several nodes can report the same epoch, one of them late.
    epoch: Epoch,
    before: OnceCell<Option<Ring>>,
    /// Kept until the items or the ring change.
    copies: OnceCell<Copies>,
}

impl Changes {
    fn begin(&mut self, latest: Option<(Change, EventSeq)>) {
        *self = Self { latest, epoch: self.epoch, ..Self::default() };
    }
}

impl Journal for Changes {
    fn add(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Noted { note: Note::Agreed { epoch, turn }, .. } if *epoch > self.epoch => {
                self.epoch = *epoch;
                match turn {
                    TopologyChange::Staged {
                        change, stage: ChangeStage::Prepare, step: 1, ..
                    } => {
                        self.begin(Some((change.clone(), event.seq)));
                    }
                    TopologyChange::Done(_) => self.is_done = true,
                    TopologyChange::Cancelled(_) => self.begin(None),
                    _ => {}
                }
            }
            // A finished change gives way to the next subject.
            EventKind::Commanded(command) if self.is_done => match **command {
                Command::DefineTable(_) | Command::DropTable(_) | Command::ChangeTopology(_) => {
                    self.begin(None);
                }
                _ => return,
            },
            EventKind::Noted { note: Note::Follows { .. } | Note::Discarded { .. }, .. } => {}
            EventKind::Noted { note: Note::Applied { cause, .. }, .. }
                if *cause != Cause::Stream => {}
            _ => return,
        }
        self.copies.take();
    }
}

/// The copies of all items on two rings.
#[derive(Clone)]
struct Copies {
    /// Those of each node before and after, by node number.
    of_nodes: Vec<[usize; 2]>,
    all: usize,
    moved: usize,
    /// Those that would move if an item's first replica were its hash modulo the number of nodes.
    moved_by_modulo: usize,
    members: [usize; 2],
    /// The ring share of each node, before and after.
    shares: [Vec<f64>; 2],
}

impl Copies {
    /// Compares a ring with the one after all changes that are agreed on.
    fn since(before: Ring, world: &World) -> Self {
        let (n, after) =
            (world.preference_lists().n(), world.preference_lists().topology().final_ring().0);
        let lists = [before, after].map(|ring| PreferenceLists::new(ring, n));
        let items = positions(world);
        let [moved, all] = moved_copies(&items, &lists);
        let (mut of_nodes, mut moved_by_modulo) = (vec![[0; 2]; world.standings().count()], 0);
        for position in &items {
            let [old, new] = lists.each_ref().map(|lists| lists.at(*position));
            old.iter().for_each(|node| of_nodes[node.index()][0] += 1);
            new.iter().for_each(|node| of_nodes[node.index()][1] += 1);
            let [old, new] = lists.each_ref().map(|lists| {
                let first = position.0 % lists.members().len() as u128;
                lists.members().iter().cycle().skip(first as usize).take(n)
            });
            moved_by_modulo += new.filter(|node| old.clone().all(|it| it != *node)).count();
        }
        let shares = lists.each_ref().map(|lists| lists.shares().first.clone());
        let members = lists.map(|lists| lists.members().len());
        Self { of_nodes, all, moved, moved_by_modulo, members, shares }
    }
}

/// Returns the change of the ring that is in progress or was the last one, and the ring before it.
pub(super) fn latest_change(session: &PageSession) -> Option<(Change, Ring)> {
    let (world, changes) = (session.world(), session.journal::<Changes>());
    let ring_of = |world: &World| world.preference_lists().topology().ring();
    let underway = world.preference_lists().topology().underway.as_ref();
    let latest = changes.latest.as_ref();
    let change = underway.map(|it| &it.change).or(latest.map(|it| &it.0))?;
    let before = changes.before.get_or_init(|| match underway {
        Some(underway) if underway.steps_done == 0 => Some(ring_of(world)),
        _ => Some(ring_of(&session.history().world_after(latest?.1)?)),
    });
    Some((change.clone(), before.clone().unwrap_or_else(|| ring_of(world))))
}

pub fn draw(session: &PageSession, frame: &Frame) -> Picture {
    let Some((change, before)) = &latest_change(session) else { return at_rest(session, frame) };
    let (world, changes) = (session.world(), session.journal::<Changes>());
    let underway = world.preference_lists().topology().underway.as_ref();
    let copies = changes.copies.get_or_init(|| Copies::since(before.clone(), world));
    let mut sheet = Sheet::new(
        frame.size,
        &[text!("Node"), text!("Before"), text!("Now"), text!("Afterwards")],
    );
    let mut rows = Vec::new();
    for (status, &[before, after]) in frame.scene.nodes.iter().zip(&copies.of_nodes) {
        let (node, is_over) = (status.node, status.standing.is_over());
        let now = if is_over { 0 } else { frame.scene.item_counts[node.index()] };
        if !is_over || before > 0 {
            let [from, held, to] = [before, now, after].map(|it| text::number(grouped(it)));
            sheet.facts.add(&[&text::name(node), &from, &held, &to]);
            // Each figure has the count that the ring and the table of nodes show now.
            let figure = match underway {
                None if now > after => {
                    text!(
                        "{held} ({old} to delete)",
                        held = grouped(now),
                        old = grouped(now - after)
                    )
                }
                _ if now != after => format!("{held} → {to}"),
                _ if before != after => format!("{from} → {held}"),
                _ => held,
            };
            rows.push(Row {
                node,
                kept: now.min(after) as f64,
                most: now.max(after) as f64,
                figure,
            });
        }
    }
    let has_old_copies = rows.iter().any(|it| it.most > copies.of_nodes[it.node.index()][1] as f64);
    if copies.all > 0 {
        sheet.heading(text!("Items on each node"));
        bars(&mut sheet, world, &rows, copies.all as f64 / copies.members[1] as f64, 250.0);
    }
    match copies.all == 0 || matches!(change, Change::Vnodes { .. } | Change::Weigh { .. }) {
        true => shares(&mut sheet, world, &rows, copies),
        false => comparison(&mut sheet, copies, frame.scene.names_replicas),
    }
    let current = match underway {
        Some(underway) => underway.stage as usize,
        None if !changes.is_done => 0,
        None => ChangeStage::ALL.len() + usize::from(!has_old_copies),
    };
    if frame.scene.names_replicas && (!session.is_figure || current <= ChangeStage::ALL.len()) {
        stages(&mut sheet, current, underway.map(|it| (it.steps_done + 1, it.steps())));
    }
    sheet.offers = match (world.is_changing(), has_old_copies) {
        (true, _) => underway.iter().map(|_| Offer::new(text!("Cancel"), "cancel")).collect(),
        (false, true) => vec![Offer::new(text!("Skip 1 minute"), "run 1m")],
        (false, false) => offers(world),
    };
    let [moved, all] = [copies.moved, copies.all].map(grouped);
    let sentence = obstacle(session, frame, &mut sheet).unwrap_or_else(|| match copies.all {
        0 => text!("The cluster has no items, so only token ranges move.").into(),
        _ if !frame.scene.names_replicas => {
            text!("Items that go to another node: {moved} of {all}. The rest stay.", moved, all)
        }
        _ => text!("Copies that go to another node: {moved} of {all}. The rest stay.", moved, all),
    });
    match underway.is_none() && changes.is_done {
        true => sheet.finish(text!("{change}: complete", change = title(change)), sentence),
        false => sheet.finish(title(change), sentence),
    }
}

/// Says what a change waits for, if it does, and offers to end that.
fn obstacle(session: &PageSession, frame: &Frame, sheet: &mut Sheet) -> Option<String> {
    let world =
        Some(session.world()).filter(|world| world.is_changing() && session.change_waits())?;
    let down: Vec<NodeId> =
        frame.scene.seated().filter(|it| !it.up || it.paused).map(|it| it.node).collect();
    sheet.offers.push(
        Offer::to_wake(world, &down, "").unwrap_or_else(|| Offer::new(text!("Heal"), "heal")),
    );
    Some(match down.is_empty() {
        true => text!("The change waits until the network is healed.").into(),
        false => text!("The change waits. Down or paused: {nodes}.", nodes = counts::names(&down)),
    })
}

/// The items and the ring share of each node.
fn at_rest(session: &PageSession, frame: &Frame) -> Picture {
    let world = session.world();
    let mut sheet = Sheet::new(frame.size, &[text!("Node"), text!("Items"), text!("Ring share")]);
    let (mut items, mut shares) = (Vec::new(), Vec::new());
    let lists = world.preference_lists();
    for &node in lists.members() {
        let (count, share) =
            (frame.scene.item_counts[node.index()], lists.shares().first[node.index()]);
        let [figure, percent] = [text::number(grouped(count)), percent(share)];
        sheet.facts.add(&[&text::name(node), &figure, &percent]);
        items.push(Row { node, kept: count as f64, most: count as f64, figure });
        shares.push(Row { node, kept: share, most: share, figure: percent });
    }
    let (count, all) = (items.len() as f64, items.iter().map(|it| it.kept).sum::<f64>());
    let has_room_for_both = sheet.fitting_rows(NAMED_ROW, 90.0) >= 2 * items.len();
    if all > 0.0 {
        sheet.heading(text!("Items on each node"));
        let kept = if has_room_for_both { sheet.height / 2.0 } else { 0.0 };
        bars(&mut sheet, world, &items, all / count, kept);
    }
    if all == 0.0 || has_room_for_both {
        sheet.heading(share_heading(world));
        bars(&mut sheet, world, &shares, 1.0 / count, 0.0);
    }
    if world.is_changing() {
        let sentence = obstacle(session, frame, &mut sheet)
            .unwrap_or_else(|| text!("Nodes are agreeing on the new ring.").into());
        return sheet.finish(text!("The ring is changing"), sentence);
    }
    sheet.offers = offers(world);
    sheet.finish(
        text!("Data on {nodes}", nodes = counts::nodes(items.len())),
        match frame.scene.names_replicas {
            true => text!("When a node joins or leaves, only the items of its token ranges move."),
            false => text!("Each node stores the items of its part of the ring."),
        },
    )
}

fn offers(world: &World) -> Vec<Offer> {
    let lists = world.preference_lists();
    let last = lists.members().last().filter(|_| lists.members().len() > lists.n());
    let remove =
        last.map(|node| Offer::new(text!("Remove {node}", node), &format!("remove {node}")));
    [Offer::new(text!("Add node"), "add")].into_iter().chain(remove).collect()
}

/// A node's bar: solid for the copies that stay, and dashed for those still to get or to delete.
struct Row {
    node: NodeId,
    kept: f64,
    most: f64,
    figure: String,
}

/// Draws a bar for each node, and a line at the `even` value. Leaves `kept` pixels free.
fn bars(sheet: &mut Sheet, world: &World, rows: &[Row], even: f64, kept: f64) {
    let lowest = if rows.len() <= 12 { NAMED_ROW } else { 120.0 / rows.len() as f64 };
    let (top, height) = (sheet.y, sheet.share(rows.len(), kept + 16.0, [lowest, 34.0]));
    let figures = rows.iter().map(|it| width_of(&it.figure, Ink::Plain)).fold(0.0, f64::max);
    let longest = rows.iter().map(|it| it.most).fold(even.max(f64::EPSILON), f64::max);
    let left = LEFT + overhang();
    let unit = (sheet.width - left - figures - 10.0) / longest;
    for Row { node, kept, most, figure } in rows {
        let y = sheet.row(height);
        let area = |value: f64| band(left, left + value * unit, y, height * 0.6);
        if most > kept {
            sheet.bar(
                band(left + kept * unit, left + most * unit, y, height * 0.6 - 1.0),
                Ink::Node(*node),
                false,
            );
        }
        sheet.bar(area(*kept), Ink::Node(*node), true);
        sheet.spot(area(*most), format!("{}: {figure}", text::name(node)), None);
        if height >= NAMED_ROW {
            sheet.node(Point::new(14.0, y), (height * 0.46).min(13.0), *node, world.is_up(*node));
            sheet.right(y, figure, Ink::Plain);
        }
    }
    sheet.threshold(left + even * unit, top, text!("even share"));
}

/// Draws the ring share of these nodes before and after.
fn shares(sheet: &mut Sheet, world: &World, nodes: &[Row], copies: &Copies) {
    let row = |&Row { node, .. }: &Row| {
        let [before, after] =
            copies.shares.each_ref().map(|it| it.get(node.index()).copied().unwrap_or(0.0));
        let figure = [before, after].map(percent).join(" → ");
        Row { node, kept: after, most: before.max(after), figure }
    };
    let rows: Vec<Row> = nodes.iter().map(row).collect();
    for Row { node, figure, .. } in &rows {
        sheet.facts.add(&[&format!("{} {}", text!("Ring share"), text::name(node)), figure]);
    }
    sheet.heading(share_heading(world));
    bars(sheet, world, &rows, 1.0 / copies.members[1] as f64, 120.0);
}

/// With several replicas, a node also stores the items of the arcs before its own.
fn share_heading(world: &World) -> &'static str {
    if world.config().n > 1 { text!("Ring share as replica 1") } else { text!("Ring share") }
}

fn percent(share: f64) -> String {
    text::number(tenths(100.0 * share) + "%")
}

/// Compares the copies that move with two other placements, if the number of nodes changes.
fn comparison(sheet: &mut Sheet, copies: &Copies, names_replicas: bool) {
    let [before, after] = copies.members;
    let even =
        ((copies.all * before.abs_diff(after)) as f64 / before.max(after) as f64).round() as usize;
    let modulo = text!("Hash mod {count}", count = after);
    let rows = [
        (text!("Consistent hashing"), copies.moved, Ink::Accent),
        (text!("Even share"), even, Ink::Plain),
        (&modulo, copies.moved_by_modulo, Ink::Strong),
    ];
    let rows = &rows[..if before == after { 1 } else { 3 }];
    let figure =
        |count| text!("{count} of {all}", count = grouped(count), all = grouped(copies.all));
    let most = rows.iter().map(|it| it.1).max().filter(|_| before != after).unwrap_or(copies.all);
    let left = rows.iter().map(|it| width_of(it.0, Ink::Plain)).fold(0.0, f64::max) + 6.0;
    let unit =
        (sheet.width - left - width_of(&figure(most), Ink::Plain) - 6.0) / most.max(1) as f64;
    sheet.heading(if names_replicas {
        text!("Copies that move")
    } else {
        text!("Items that move")
    });
    let height = sheet.share(rows.len(), 140.0, [20.0, 28.0]);
    for &(name, count, ink) in rows {
        sheet.bar_row([name, &figure(count)], [left, left + count as f64 * unit], ink, height);
        sheet.facts.add(&[&name, &figure(count)]);
    }
}

fn stages(sheet: &mut Sheet, current: usize, step: Option<(u32, u32)>) {
    let heading = match step.filter(|(_, steps)| *steps > 1) {
        Some((step, steps)) => text!("Stages of step {step} of {steps}", step, steps),
        None => text!("Stages").into(),
    };
    let names = [
        text!("Agree on the new ring"),
        text!("Write to old and new replicas"),
        text!("Copy the token ranges"),
        text!("Read from the new replicas"),
        text!("Delete the old copies"),
    ];
    sheet.steps(
        &heading,
        &std::array::from_fn::<_, 5, _>(|at| (names[at], Progress::of(at, current))),
    );
    sheet.facts.add(&[&text!("Stage"), names.get(current).unwrap_or(&text!("complete"))]);
}
