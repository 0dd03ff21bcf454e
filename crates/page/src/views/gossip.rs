//! The view Gossip: what each node believes about each other one, and how the suspicion of one node rises
//! towards the threshold of the failure detector.

use super::Frame;
use super::offer::Offer;
use crate::cluster::node_state::phis;
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Ink, Picture, Sheet, around, band, overhang, width_of};
use crate::session::PageSession;
use crate::text;
use ringscope_engine::base::{Duration, NodeId, tenths};
use ringscope_engine::protocol::{Phi, THRESHOLD};
use ringscope_engine::sim::NodeStatus;

/// The room for the names of the nodes, and the least size of a cell.
const HEAD: f64 = 30.0;
const CELL: f64 = 22.0;
/// The suspicion from which a silence is marked, in hundredths: one in a hundred is as long by chance.
const UNUSUAL: u32 = 200;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Belief {
    Up,
    /// Not suspected yet, but silent for unusually long.
    Silent,
    Down,
}

struct Beliefs {
    /// By the numbers of both nodes. Empty in a large cluster.
    phis: Vec<Vec<Phi>>,
}

impl Beliefs {
    fn phi(&self, judge: &NodeStatus, peer: NodeId) -> u32 {
        let phi = self.phis.get(judge.node.index()).and_then(|it| it.get(peer.index()));
        phi.map_or(0, |phi| phi.hundredths())
    }

    /// None for a node itself, and for one that is not running.
    fn of(&self, judge: &NodeStatus, peer: NodeId) -> Option<Belief> {
        (is_running(judge) && judge.node != peer).then(|| match judge.suspects.contains(&peer) {
            true => Belief::Down,
            false if self.phi(judge, peer) >= UNUSUAL => Belief::Silent,
            false => Belief::Up,
        })
    }
}

impl Belief {
    /// Its word, a sign for small cells, and its colour.
    fn look(self) -> (&'static str, &'static str, Ink) {
        match self {
            Self::Up => (text!("up"), "✓", Ink::Good),
            Self::Silent => (text!("silent"), "?", Ink::Warn),
            Self::Down => (text!("down"), "✗", Ink::Plain),
        }
    }
}

fn is_running(node: &NodeStatus) -> bool {
    node.up && !node.paused
}

pub fn draw(session: &PageSession, frame: &Frame) -> Picture {
    let (world, mut nodes) = (session.world(), frame.scene.seated().collect::<Vec<_>>());
    let about = text!(
        "Nodes pass on each other's heartbeats. A node whose heartbeat stops is suspected after a while."
    );
    let Some(interval) = world.config().modes.gossip.0 else {
        return Picture::empty(
            text!("Gossip is off"),
            about,
            Offer::new(text!("Turn gossip on"), "set gossip=1s"),
        );
    };
    if nodes.len() < 2 {
        return Picture::empty(
            text!("Gossip needs two nodes"),
            about,
            Offer::new(text!("Add node"), "add"),
        );
    }
    let (beliefs, mut accusers) = (Beliefs { phis: phis(world) }, vec![0; frame.scene.nodes.len()]);
    let judges = nodes.iter().filter(|it| is_running(it));
    judges.clone().flat_map(|it| &it.suspects).for_each(|peer| accusers[peer.index()] += 1);
    let silences =
        |peer| judges.clone().filter(|it| beliefs.of(it, peer) == Some(Belief::Silent)).count();
    let doubts = |it: &NodeStatus| (!is_running(it), accusers[it.node.index()] + silences(it.node));
    let subject = *nodes
        .iter()
        .max_by_key(|it| (frame.scene.is_selected(it.node), doubts(it)))
        .expect("there are nodes");
    let (node, all) = (subject.node, judges.clone().count() - usize::from(is_running(subject)));
    let title = match accusers[node.index()] {
        0 if accusers.iter().all(|it| *it == 0) && is_running(subject) => {
            text!("No node is suspected").into()
        }
        count => text!("{node} is suspected by {count} of {all}", node, count, all),
    };

    let mut sheet = Sheet::new(frame.size, &[text!("Node")]);
    let (count, most) = (nodes.len(), (((sheet.width - HEAD) / CELL) as usize).min(14));
    let rank = |it: &NodeStatus| (it.node != node, accusers[it.node.index()] == 0, it.node);
    nodes.sort_by_key(|it| rank(it));
    nodes.truncate(most);
    nodes.sort_by_key(|it| it.node);
    matrix(&mut sheet, &nodes, &beliefs);
    if !beliefs.phis.is_empty() {
        suspicion(&mut sheet, &nodes, &beliefs, node);
    }
    let wait = format!("run {}", Duration(12 * interval.0));
    let pause = || Offer::new(text!("Pause {node}", node), &format!("pause {node}\n{wait}"));
    sheet.offers = vec![
        Offer::to_wake(world, &[node], &wait).unwrap_or_else(pause),
        Offer::to_wait(Duration(5 * interval.0)),
    ];
    let sentence = match count > most {
        true => text!(
            "Each row is what one node believes. Drawn: {most} of {count} nodes.",
            most,
            count
        ),
        false => {
            text!("Each row is what one node believes. It judges by heartbeats, and can be wrong.")
                .into()
        }
    };
    sheet.finish(title, sentence)
}

fn matrix(sheet: &mut Sheet, nodes: &[&NodeStatus], beliefs: &Beliefs) {
    let left = HEAD + overhang();
    let width = ((sheet.width - left) / nodes.len() as f64).min(84.0);
    let (head, kept) = (sheet.row(HEAD), 44.0 + 20.0 * (nodes.len() - 1).min(5) as f64);
    let height = sheet.share(nodes.len(), kept, [CELL, 44.0]);
    let (x, radius) =
        (|at: usize| left + (at as f64 + 0.5) * width, (width.min(height) / 2.0 - 0.5).min(13.0));
    for (row, judge) in nodes.iter().enumerate() {
        let y = sheet.row(height);
        sheet.node_within(width, Point::new(x(row), head), radius, judge.node, is_running(judge));
        sheet.node(Point::new(14.0, y), radius, judge.node, is_running(judge));
        sheet.facts.columns.push(text::name(judge.node));
        let mut facts = vec![text::name(judge.node)];
        if !is_running(judge) {
            let state = if judge.up { text!("paused") } else { text!("crashed") };
            sheet.card(
                band(left + 2.0, left + nodes.len() as f64 * width - 2.0, y, height - 4.0),
                state,
                Ink::Plain,
                false,
            );
            facts.push(state.to_owned());
        }
        for (column, peer) in nodes.iter().enumerate().filter(|_| is_running(judge)) {
            let area = around(Point::new(x(column), y), width - 4.0, height - 4.0);
            let look = beliefs.of(judge, peer.node).map(Belief::look);
            if let Some((word, sign, ink)) = look {
                let fits = width_of(word, ink) < width - 7.0;
                sheet.card(area, if fits { word } else { sign }, ink, true);
                sheet.spot(
                    area,
                    text!(
                        "{judge} about {peer}: {word}",
                        judge = judge.node,
                        peer = peer.node,
                        word
                    ),
                    None,
                );
            }
            facts.push(look.map_or("", |it| it.0).to_owned());
        }
        sheet.facts.rows.push(facts);
    }
}

/// Draws a bar for each node's suspicion of the subject.
fn suspicion(sheet: &mut Sheet, nodes: &[&NodeStatus], beliefs: &Beliefs, subject: NodeId) {
    sheet.heading(&text!("Suspicion of {node} (phi)", node = subject));
    let judges = nodes.iter().filter_map(|judge| Some((*judge, beliefs.of(judge, subject)?)));
    let judges: Vec<_> = judges.take(sheet.fitting_rows(15.0, 16.0).max(4)).collect();
    let (top, height) = (sheet.y, sheet.share(judges.len(), 16.0, [15.0, 26.0]));
    let left = HEAD + overhang();
    let (threshold, length) = (THRESHOLD.hundredths(), (sheet.width - left) * 0.66);
    let x = |phi: u32| left + 2.0 + length * (f64::from(phi) / f64::from(threshold)).min(1.25);
    for (judge, belief) in judges {
        let (y, phi) = (sheet.row(height), beliefs.phi(judge, subject));
        sheet.centred(14.0 + overhang() / 2.0, y, &text::name(judge.node), Ink::Strong);
        if belief == Belief::Down && phi < threshold {
            sheet.left(left, y, text!("connection refused"), Ink::Bad);
        } else {
            sheet.bar(band(left, x(phi), y, height * 0.6), belief.look().2, true);
            sheet.right(y, &text::number(tenths(f64::from(phi) / 100.0)), Ink::Plain);
        }
    }
    sheet.threshold(x(threshold), top, &text!("threshold {phi}", phi = threshold / 100));
}
