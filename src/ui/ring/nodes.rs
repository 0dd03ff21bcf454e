//! The nodes on the ring. Each is a button, and shows its vote for the request in focus. A node is
//! redrawn only when something about it has changed.

use std::rc::Rc;

use yew::prelude::*;

use super::Layout;
use super::marks::{Mark, mark};
use crate::base::{Duration, NodeId, tenths};
use crate::ring::Change;
use crate::sim::{NodeRole, NodeStatus, Replica};
use ringscope_page::cluster::faults::suspicion_words;
use ringscope_page::drawing::geometry::{self, WALK_RADIUS};
use ringscope_page::drawing::palette;
use ringscope_page::drawing::paths::{font_size, translate};
use ringscope_page::ring::counts::Load;
use ringscope_page::ring::rows::card;
use ringscope_page::ring::scene::Scene;
use ringscope_page::story::Story;
use ringscope_page::text;

#[derive(Properties, PartialEq)]
pub(super) struct NodesProps {
    pub scene: Rc<Scene>,
    pub layout: Layout,
    /// The position that the keyboard has selected.
    pub current: usize,
    pub on_click: Callback<NodeId>,
}

#[component]
pub(super) fn Nodes(props: &NodesProps) -> Html {
    let scene = &props.scene;
    let replicas: &[Replica] = scene.focus.as_ref().map_or(&[], |focus| &focus.replicas);
    let load = Load::of(scene);
    let has_bars = scene.shows_load() && !props.layout.is_detailed();
    let has_zones = scene.nodes.iter().any(|node| node.zone != scene.nodes[0].zone);
    let discs = scene.seated().map(|status| {
        let node = status.node;
        let replica = replicas.iter().find(|replica| replica.node == node);
        let is_suspected = scene.nodes.iter().any(|other| other.suspects.contains(&node));
        html! {
            <Disc key={node.0} {node} layout={props.layout} up={status.up} paused={status.paused}
                role={role_of(status, scene)} {is_suspected} load={has_bars.then(|| load(status))}
                is_replica={replica.is_some_and(|replica| replica.place.is_some())}
                vote={scene.story.as_ref().and_then(|story| vote(story, node))}
                is_selected={scene.is_selected(node)}
                is_current={props.layout.seat(node) == props.current}
                description={describe(status, load(status), replica, has_zones, scene)} on_click={props.on_click.clone()} />
        }
    });
    html! {
        <g class="ring-nodes">
            if has_bars { { mean_of_all(props.layout) } }
            // A separate list with keys, so that each node keeps its element when others are added
            // or removed.
            { discs.collect::<Html>() }
        </g>
    }
}

/// The vote of a node, for itself or as a fallback, or a mark for a hint that does not count.
fn vote(story: &Story, node: NodeId) -> Option<Mark> {
    let ballot = story.ballots.iter().find(|ballot| ballot.replica == node);
    let hint = story
        .fallbacks
        .iter()
        .any(|fallback| fallback.fallback == node && fallback.kept && !fallback.counts);
    ballot.and_then(Mark::of).or(hint.then_some(Mark::OnlyHint))
}

fn describe(
    status: &NodeStatus,
    load: Load,
    replica: Option<&Replica>,
    has_zones: bool,
    scene: &Scene,
) -> String {
    let mut description = text!(
        "Node {node}, {state}, {load}",
        node = status.node,
        state = state_words(status),
        load = load.words()
    );
    if has_zones {
        description += &format!(", {}", status.zone);
    }
    if let Some((replica, item)) = replica.zip(scene.item.as_ref()) {
        let rows = card(item, replica).into_iter().map(|it| format!("{} {}", it.tag, it.texts[0]));
        let rows: Vec<String> = rows.map(|row| row.trim_start().to_owned()).collect();
        if !rows.is_empty() {
            description += &format!(", {}", text!("selected item: {rows}", rows = rows.join(", ")));
        }
        if replica.stale {
            description += &format!(", {}", text!("stale"));
        }
    }
    if let Some(suspicion) = suspicion_words(status.node, &scene.nodes) {
        description += &format!(", {suspicion}");
    }
    if status.hints > 0 {
        for (owner, hints) in scene.hints_of(status.node) {
            description += &format!(", {}", text!("hints for {owner}: {hints}", hints, owner));
        }
    }
    if !status.clock.is_right() {
        description +=
            &format!(", {}", text!("clock: {error}", error = scene.trouble.clock_words(status)));
    }
    if status.slow_by > Duration::default() {
        description += &format!(", {}", text!("slowed down by {span}", span = status.slow_by));
    }
    description
}

/// Whether the node is up, and whether it votes.
pub fn state_words(status: &NodeStatus) -> &'static str {
    match (status.standing, status.up) {
        (NodeRole::Gone, _) => return text!("removed"),
        (NodeRole::Replaced, _) => return text!("replaced"),
        (NodeRole::Joining, true) => return text!("joining"),
        (NodeRole::Leaving, true) => return text!("leaving"),
        _ => {}
    }
    match (status.up, status.paused, status.whole) {
        (true, true, _) => text!("paused"),
        (true, false, true) => text!("up"),
        (true, false, false) => text!("rebuilding after disk loss"),
        (false, _, true) => text!("down"),
        (false, _, false) => text!("down, disk lost"),
    }
}

#[derive(Properties, PartialEq)]
struct DiscProps {
    node: NodeId,
    layout: Layout,
    up: bool,
    paused: bool,
    role: NodeRole,
    is_suspected: bool,
    load: Option<Load>,
    /// Whether the node is a replica of the item in focus.
    is_replica: bool,
    vote: Option<Mark>,
    is_selected: bool,
    is_current: bool,
    description: String,
    on_click: Callback<NodeId>,
}

#[component]
fn Disc(props: &DiscProps) -> Html {
    let DiscProps { node, layout, up, .. } = props;
    let radius = layout.disc();
    let centre = geometry::node_point(layout.seat(*node), layout.count);
    let onclick = {
        let (node, on_click) = (*node, props.on_click.clone());
        move |_: MouseEvent| on_click.emit(node)
    };
    let class = classes!(
        "node",
        if *up { "node-up" } else { "node-down" },
        props.is_replica.then_some("node-stores"),
        props.paused.then_some("node-paused"),
        role_class(props.role),
        props.is_selected.then_some("node-selected"),
    );
    let reach = (radius + 8.0).max(if layout.is_detailed() { 36.0 } else { radius });
    html! {
        <g {class} style={palette::style(*node)} role="button"
            transform={translate(centre.x, centre.y)}
            tabindex={if props.is_current { "0" } else { "-1" }} data-node={node.0.to_string()}
            aria-label={props.description.clone()} aria-pressed={props.is_selected.to_string()} {onclick}>
            <title>{ &props.description }</title>
            <circle class="node-reach" r={tenths(reach)} />
            <circle class="node-halo" r={tenths(radius * 1.08 + 4.0)} />
            { body(*node, radius, *up) }
            if props.is_suspected {
                <circle class="node-suspected" r={tenths(radius + 2.0)} />
            }
            if let Some(size) = layout.letter(*node) {
                <text class="node-letter" dy=".35em" style={font_size(size)}>{ node.to_string() }</text>
            }
            if let Some(load) = props.load { { outwards(load, layout.seat(*node), *layout, radius) } }
            if let Some(vote) = props.vote { { vote_sign(vote, *layout) } }
        </g>
    }
}

/// The status of a node. A node that is being removed counts as leaving from the start, before it
/// has transferred anything, and one that is being added as joining until the end.
fn role_of(status: &NodeStatus, scene: &Scene) -> NodeRole {
    match scene.moving().map(|it| &it.change) {
        Some(Change::Add { node, .. }) if *node == status.node => NodeRole::Joining,
        Some(Change::Remove { node }) if *node == status.node => NodeRole::Leaving,
        _ => status.standing,
    }
}

fn role_class(role: NodeRole) -> Option<&'static str> {
    match role {
        NodeRole::Joining => Some("node-joining"),
        NodeRole::Leaving => Some("node-leaving"),
        _ => None,
    }
}

/// Draws the body of a node: a rim around its core, or a cross if the node is down.
fn body(node: NodeId, radius: f64, up: bool) -> Html {
    let r = tenths(radius);
    if up {
        let core = tenths(radius * 0.7);
        return html! {
            <>
                <circle class="node-rim" {r} fill={format!("url(#rs-look-{})", node.index())} />
                <circle class="node-core" r={core} />
            </>
        };
    }
    let arm = tenths(radius * 0.64);
    let cross = format!("M-{arm} -{arm}L{arm} {arm}M{arm} -{arm}L-{arm} {arm}");
    html! {
        <>
            <circle class="node-hollow" {r} />
            <path class="node-cross" d={cross} />
            <circle class="node-plate" r={tenths(radius * 0.48)} />
        </>
    }
}

/// The node's vote, at its upper right.
fn vote_sign(vote: Mark, layout: Layout) -> Html {
    let (at, r) = layout.vote();
    html! {
        <g class={classes!("vote", vote.class())} transform={translate(at.x, at.y)}>
            <title>{ vote.words() }</title>
            <circle r={tenths(r)} />
            { mark(vote, 0.0, 0.0, r * 0.5) }
        </g>
    }
}

/// The length that stands for the mean, for bars that point outwards from small nodes.
fn mean_length(layout: Layout) -> f64 {
    let free = WALK_RADIUS - 6.0 - geometry::node_radius(layout.count) - layout.disc();
    (free / 2.0).clamp(5.0, 15.0)
}

/// Draws a bar that points outwards from a small node.
pub(super) fn outwards(load: Load, node: usize, layout: Layout, radius: f64) -> Html {
    let width = (radius * 0.7).min(9.0);
    let length = 2.0 * mean_length(layout) * load.share();
    let degrees = geometry::node_turn(node, layout.count) * 360.0;
    html! {
        <rect class="load-bar" x={tenths(-width / 2.0)} y={tenths(-radius - 5.0 - length)}
            width={tenths(width)} height={tenths(length)}
            transform={format!("rotate({})", tenths(degrees))} />
    }
}

/// Draws a circle for the mean of the bars that point outwards.
pub(super) fn mean_of_all(layout: Layout) -> Html {
    let radius = geometry::node_radius(layout.count) + layout.disc() + 5.0 + mean_length(layout);
    html! {
        <circle class="load-mean-of-all" cx="500" cy="500" r={tenths(radius)}>
            <title>{ text!("Bars: data stored by each node, or its load while a workload is \
               running. Dotted line: the mean.") }</title>
        </circle>
    }
}
