//! The selected node: its state, token ranges, items, hints and suspicions, and buttons for faults
//! and ownership changes.

use std::rc::Rc;

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::{facts, head};
use crate::base::{Duration, NodeId, tenths};
use crate::protocol::{Capability, Phi};
use crate::ring::{Token, Weight};
use crate::scenario::Line;
use crate::sim::{NodeRole, NodeStatus};
use crate::ui::cluster::node_tables;
use crate::ui::cluster::ownership::{Choice, Choices};
use crate::ui::driver::{Handle, use_driver};
use crate::ui::ring::state_words;
use crate::ui::widgets::fields::{attempt, problem, typed};
use crate::ui::widgets::hooks::{use_message, use_text};
use crate::ui::widgets::links::{item_link, node_link};
use ringscope_page::cluster::faults::suspects_words;
use ringscope_page::cluster::stored::{Stored, StoredOn};
use ringscope_page::drawing::palette;
use ringscope_page::inspector::{ItemsOf, NodeFacts};
use ringscope_page::ring::scene::Scene;
use ringscope_page::shell::view::View;
use ringscope_page::text;
use ringscope_page::text::counts::{self, grouped, names};
use ringscope_page::text::number;

const MAX_RANGES: usize = 64;

pub(super) fn details(node: NodeId, facts: &NodeFacts, view: &Rc<View>, driver: &Handle) -> Html {
    let scene = &view.scene;
    let status = &scene.nodes[node.index()];
    html! {
        <section key={node.0} class="details" aria-label={text!("Node {node}", node)}>
            <h3><i class="swatch large" style={palette::style(node)} />{ text!("Node {node}", node) }
                <span class="badge-word">{ state_words(status) }</span></h3>
            if !status.standing.is_over() {
                <Actions status={status.clone()} />
                <Choices choices={changes(scene, status)} />
            }
            { about(scene, status, driver.ask(StoredOn(node))) }
            if scene.has(Capability::Tokens) { { ranges(scene, node) } }
            <Items {node} view={Rc::clone(view)} />
            { hints(facts, driver) }
            { views(scene, facts, node, driver) }
        </section>
    }
}

/// Buttons that cause or end faults of the node.
#[autoprops]
#[component]
fn Actions(status: &NodeStatus) -> Html {
    let driver = &use_driver();
    let error = use_message();
    let node = status.node;
    let button = |line: Line, label: &'static str, class: &'static str| {
        html! { <button type="button" {class} onclick={attempt(driver, Ok(line), &error)}>{ label }</button> }
    };
    let slow = |ms: u64| Line::Slow { node, by: Duration::from_ms(ms) };
    html! {
        <>
            <div class="buttons">
                if status.up {
                    { button(Line::Crash(vec![node]), text!("Crash"), "danger") }
                    if status.paused {
                        { button(Line::Resume(vec![node]), text!("Resume"), "") }
                    } else {
                        { button(Line::Pause(vec![node]), text!("Pause"), "") }
                    }
                } else {
                    { button(Line::Restart(vec![node]), text!("Restart"), "primary") }
                }
                if status.slow_by == Duration::default() {
                    { button(slow(20), text!("Slow down"), "") }
                } else {
                    { button(slow(0), text!("Reset speed"), "") }
                }
                { button(Line::Wipe(vec![node]), text!("Wipe disk"), "danger") }
            </div>
            { problem("node-problem", error.as_ref()) }
        </>
    }
}

/// Returns the ownership changes that are possible for the node.
fn changes(scene: &Scene, status: &NodeStatus) -> Vec<Choice> {
    let node = status.node;
    let choice = |id, label, line: Line| Choice { id, label, line: Ok(line) };
    if status.standing != NodeRole::Member {
        return Vec::new();
    }
    let basis = &scene.lists.topology().basis;
    let weight = basis.weights.get(node.index()).copied().unwrap_or_default();
    let [half, twice] = [(weight.0 / 2).max(1), weight.0.saturating_mul(2)]
        .map(|it| Line::Weigh { node, weight: Weight(it) });
    let mut choices = vec![choice("remove-node", text!("Remove"), Line::Remove(node))];
    if scene.has(Capability::Tokens) {
        choices.extend([
            choice("weigh-half", text!("Halve weight"), half),
            choice("weigh-twice", text!("Double weight"), twice),
        ]);
    }
    if !status.up {
        choices.push(choice("replace-node", text!("Replace"), Line::Replace { node, by: None }));
    }
    choices
}

/// Shows the state of the node in figures.
fn about(scene: &Scene, status: &NodeStatus, stored: Stored) -> Html {
    let node = status.node;
    let total: u64 = scene.seated().map(|node| node.bytes).sum();
    let mean = (total / scene.seated().count().max(1) as u64).max(1);
    let load = status.bytes as f64 * 100.0 / mean as f64;
    let suspected = suspects_words(node, &scene.nodes);
    let suspected = suspected.unwrap_or_else(|| text!("no").to_owned());
    let speed = match status.slow_by {
        Duration(0) => text!("normal").to_owned(),
        by => text!("messages and disk writes take {by} longer", by),
    };
    let size = text!("{bytes} bytes", bytes = grouped(status.bytes as usize));
    facts([
        (text!("Stored"), html! { counts::items(stored.items) }),
        (text!("Index entries"), html! { number(grouped(stored.index_entries)) }),
        (text!("Size"), html! { size }),
        (text!("Load"), html! { text!("{load}% of the cluster average", load = tenths(load)) }),
        (text!("Tombstones"), html! { number(grouped(status.tombstones)) }),
        (
            text!("Unflushed"),
            html! {
                <span title={text!("Written to the commit log but not yet flushed to disk. A crash \
                   can lose these records.")}>
                    { text!("Log records: {count}", count = status.unsynced) }
                </span>
            },
        ),
        (text!("Pending"), html! { text!("Requests: {count}", count = status.requests) }),
        (text!("Clock"), html! { scene.trouble.clock_words(status) }),
        (text!("Speed"), html! { speed }),
        (text!("Suspected"), html! { suspected }),
        (text!("Process starts"), html! { status.incarnation.0 }),
        (text!("Location"), html! { ringscope_page::ring::zones::name(status.zone) }),
    ])
}

/// Lists the token ranges for which the node is replica 1.
fn ranges(scene: &Scene, node: NodeId) -> Html {
    let ring = scene.lists.ring();
    let share = scene.lists.shares().first.get(node.index()).copied().unwrap_or_default() * 100.0;
    let vnodes = (0..ring.vnodes().len()).filter(|at| ring.vnodes()[*at].node == node);
    let count = vnodes.clone().count();
    let row = |at: usize| {
        let (from, to) = ring.range(at);
        let width = (from.distance_to(to) >> 64) as f64 * 100.0 / 2f64.powi(64);
        let others = &scene.lists.of_range(at)[1..];
        html! {
            <tr>
                <td><code translate="no" title={from.to_string()}>{ short(from) }</code></td>
                <td><code translate="no" title={to.to_string()}>{ short(to) }</code></td>
                <td class="number">{ number(format!("{}%", tenths(width))) }</td>
                <td>{ names(others) }</td>
            </tr>
        }
    };
    html! {
        <details class="more">
            <summary>
                { text!("Vnodes: {count} ({share}% of the ring)", count, share = tenths(share)) }
            </summary>
            <p class="hint">
                { text!("A vnode is one of a node\u{2019}s positions on the ring. Many vnodes per \
                   node spread the data more evenly. Each vnode covers the token range that ends \
                   at its token. For items in that range, this node is replica 1, and the next \
                   distinct nodes clockwise are the other replicas.") }
            </p>
            <table>
                { head(&[text!("After"), text!("Up to"), text!("Ring share"), text!("Other replicas")]) }
                <tbody>{ for vnodes.take(MAX_RANGES).map(row) }</tbody>
            </table>
            if count > MAX_RANGES {
                <p class="hint">{ text!("and {more} more", more = count - MAX_RANGES) }</p>
            }
        </details>
    }
}

/// Returns the first digits of a token.
fn short(token: Token) -> String {
    token.to_string().chars().take(8).collect::<String>() + "…"
}

#[derive(Properties, PartialEq)]
struct ItemsProps {
    node: NodeId,
    view: Rc<View>,
}

/// Lists the first items that the node stores, or those that match the search.
#[component]
fn Items(props: &ItemsProps) -> Html {
    let (driver, text) = (use_driver(), use_text(""));
    let keys = driver.ask(ItemsOf { node: props.node, search: text.trim() });
    let title = if text.trim().is_empty() { text!("Items") } else { text!("Items found") };
    html! {
        <section class="held stack">
            <div class="row">
                <h4>{ title }</h4>
                <input id="item-search" type="search" aria-label={text!("Search keys on this node")}
                    placeholder={text!("Search keys")} value={(*text).clone()} oninput={typed(&text)} />
            </div>
            <div class="links">{ for keys.iter().map(|key| item_link(&driver, key)) }</div>
            if keys.is_empty() {
                <p class="hint">
                    { if text.trim().is_empty() { text!("No items stored yet") } else { text!("No \
                       matching keys") } }
                </p>
            }
        </section>
    }
}

fn hints(facts: &NodeFacts, driver: &Handle) -> Html {
    match facts.hints.1 {
        0 => html! { <p class="hint">{ text!("Stored hints: none") }</p> },
        _ => node_tables::hints("node-hints", &facts.hints, driver),
    }
}

/// Shows how strongly the node suspects each other node.
fn views(scene: &Scene, facts: &NodeFacts, node: NodeId, driver: &Handle) -> Html {
    let status = &scene.nodes[node.index()];
    if facts.phis.is_empty() {
        return html! { <p class="hint">{ text!("This node is down, so its failure detector is not \
        running.") }</p> };
    }
    let row = |(peer, phi): (NodeId, &Phi)| {
        let tenth = phi.hundredths().div_ceil(10);
        let is_suspected = status.suspects.contains(&peer);
        html! {
            <tr class={classes!(is_suspected.then_some("suspected"))}>
                <td>{ node_link(driver, peer) }</td>
                <td class="number">{ number(format!("{}.{}", tenth / 10, tenth % 10)) }</td>
                <td>{ if is_suspected { text!("suspected") } else { text!("trusted") } }</td>
            </tr>
        }
    };
    let seats = scene.seats();
    let peers = (0..).map(NodeId).zip(&facts.phis);
    let peers = peers.filter(|(peer, _)| *peer != node && seats.seat(*peer).is_some());
    // A node that has left the ring sends no gossip.
    let suspects = status.suspects.iter().filter(|peer| seats.seat(**peer).is_some());
    let summary = match suspects.count() {
        0 => text!("Failure detector: no nodes suspected").to_owned(),
        count => text!(
            "Failure detector: {count} of {all} nodes suspected",
            count,
            all = seats.count() - 1
        ),
    };
    html! {
        <details class="more">
            <summary>{ summary }</summary>
            <p class="hint">
                { text!("Phi is the failure detector\u{2019}s suspicion level for a node. It grows \
                   while no gossip from that node arrives. A node is suspected at phi 8.0 or \
                   higher.") }
            </p>
            <table>
                { head(&[text!("Node"), text!("Phi"), text!("Result")]) }
                <tbody>{ for peers.map(row) }</tbody>
            </table>
        </details>
    }
}
