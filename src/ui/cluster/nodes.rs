//! A table of the nodes, with the same data as the ring, and controls that add or remove nodes.

use yew::prelude::*;

use super::node_tables::{hints, views};
use super::ownership::ElasticSection;
use crate::base::{Duration, tenths};
use crate::protocol::Capability;
use crate::ring::Placement;
use crate::scenario::{Line, parse};
use crate::sim::NodeStatus;
use crate::ui::driver::Handle;
use crate::ui::platform;
use crate::ui::ring::{PARTITION, state_words};
use crate::ui::widgets::links::node_link;
use crate::ui::widgets::{PanelContext, PanelProps, use_panel};
use ringscope_page::cluster::faults::suspicion_words;
use ringscope_page::cluster::stored::{Stored, StoredOn};
use ringscope_page::drawing::picture::Offer;
use ringscope_page::ring::scene::Scene;
use ringscope_page::ring::zones;
use ringscope_page::shell::view::View;
use ringscope_page::text;
use ringscope_page::text::counts::grouped;
use ringscope_page::text::number;

#[component]
pub fn NodesPanel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let PanelContext { view, driver, .. } = panel;
    let _names = view.scene.names.apply();
    let partition = |_: MouseEvent| platform::tell(PARTITION);
    html! {
        <>
            { nodes(view, driver) }
            <ElasticSection view={view.clone()}>
                <button type="button" id="partition" onclick={partition}
                    title={text!("Drag a line across the ring. The Faults tab has a form for the same.")}>
                    { text!("Partition network") }
                </button>
            </ElasticSection>
            { zone_buttons(view, driver) }
            { for why_items_differ(view) }
            <details class="more" id="more-of-nodes">
                <summary>{ text!("Token ranges, hints and failure detector") }</summary>
                <div>
                    <p class="hint" id="ring-facts">{ ring_facts(&view.scene) }</p>
                    { hints("hints", &view.hints, driver) }
                    { views(view, driver) }
                </div>
            </details>
        </>
    }
}

fn zone_buttons(view: &View, driver: &Handle) -> Html {
    let button = |(number, Offer { title, commands }): (usize, Offer)| {
        let onclick = parse(&commands[0]).ok().map(|(line, _)| driver.begins(line));
        html! { <button type="button" id={format!("zone-{}", number + 1)} {onclick}>{ title }</button> }
    };
    let switches = zones::switches(&view.scene);
    html! { if !switches.is_empty() { <div class="buttons">{ for switches.into_iter().enumerate().map(button) }</div> } }
}

/// Explains why a node's items do not follow its ring share, by the node with the smallest one.
fn why_items_differ(view: &View) -> Option<Html> {
    let shares = view.scene.lists.shares();
    let owners =
        view.scene.seated().filter_map(|it| Some((it.node, *shares.first.get(it.node.index())?)));
    let (node, first) = owners.filter(|it| it.1 > 0.0).min_by(|a, b| a.1.total_cmp(&b.1))?;
    let [first, all] =
        [first, shares.all_of(node)].map(|share| number(tenths(share * 100.0) + "%"));
    (view.config.n > 1).then(|| html! {
        <p class="hint" id="share-and-items">
            { text!("Ring share counts only replica 1, and Items counts all copies. {node} is replica 1 for \
               {first} of the ring, but stores copies for {all}. With few items, chance matters too.", node, first, all) }
        </p>
    })
}

/// Shows all nodes in a table, with the same data as the ring.
fn nodes(view: &View, driver: &Handle) -> Html {
    let nodes = &view.scene.nodes;
    let shares = view.scene.lists.shares();
    let stored: Vec<Stored> = nodes.iter().map(|it| driver.ask(StoredOn(it.node))).collect();
    let fullest = stored.iter().map(|it| it.items).max().unwrap_or(0).max(1);
    let has_entries = stored.iter().any(|it| it.index_entries > 0);
    let row = |(status, stored): (&NodeStatus, &Stored)| {
        let part = stored.items as f64 * 100.0 / fullest as f64;
        let suspicion = suspicion_words(status.node, nodes);
        let percent = |share: f64| tenths(share * 100.0) + "%";
        let first =
            shares.first.get(status.node.index()).copied().map_or_else(String::new, percent);
        let replica_share =
            text!("Replica for {share} of the ring", share = percent(shares.all_of(status.node)));
        html! {
            <tr key={status.node.to_string()} class={if status.up { "up" } else { "down" }}>
                <th scope="row">{ node_link(driver, status.node) }</th>
                <td>{ state_words(status) }{ for remarks(status, &view.scene).into_iter().chain(suspicion)
                    .map(|aside| html! { <small>{ aside }</small> }) }</td>
                <td class="number" title={replica_share}>
                    { number(first) }<small>{ number(percent(shares.all_of(status.node))) }</small>
                </td>
                <td class="number filled" style={format!("--part:{}", tenths(part))}>
                    <span>{ number(grouped(stored.items)) }</span>
                    if has_entries {
                        <small title={text!("Index entries")}>{ number(grouped(stored.index_entries)) }</small>
                    }
                </td>
                <td>{ verb_button(status, driver) }</td>
            </tr>
        }
    };
    html! {
        <div class="sideways">
                <table class="nodes" id="nodes">
                    <thead>
                        <tr>
                            <th>{ text!("Node") }</th><th>{ text!("State") }</th>
                            <th class="number" title={text!("Share of the ring for which the node is replica 1")}>{ text!("Ring \
                               share") }<small>{ text!("all copies") }</small></th>
                            <th class="number">{ text!("Items") }
                                if has_entries { <small title={text!("Index entries")}>{ text!("Index") }</small> }
                            </th>
                            <th><span class="aloud">{ text!("Action") }</span></th>
                        </tr>
                    </thead>
                    <tbody>{ for nodes.iter().zip(&stored).map(row) }</tbody>
                </table>
        </div>
    }
}

/// Describes how the ring is divided, and how evenly the nodes share it.
fn ring_facts(scene: &Scene) -> String {
    let (lists, basis) = (&scene.lists, &scene.lists.topology().basis);
    let ranges = grouped(lists.ring().vnodes().len());
    let efficiency = tenths(lists.shares().efficiency(&basis.weights) * 100.0);
    match basis.placement {
        _ if scene.has(Capability::Partitions) => {
            text!("The ring shows the partitions of one table, each in the colour of its leader.")
                .into()
        }
        Placement::RandomTokens => text!(
            "Random tokens (token ranges: {ranges}). Load-balance efficiency: {efficiency}% (mean \
             load / maximum load).",
            ranges,
            efficiency
        ),
        Placement::EvenTokens => text!(
            "Token ranges: {ranges}. Load-balance efficiency: {efficiency}% (mean load / maximum load).",
            ranges,
            efficiency
        ),
        Placement::EqualRanges => text!(
            "Token ranges of equal size ({ranges}). Load-balance efficiency: {efficiency}% (mean \
             load / maximum load).",
            ranges,
            efficiency
        ),
    }
}

/// Lists what is unusual about a node: hints, a wrong clock, a slowdown, another zone.
fn remarks(status: &NodeStatus, scene: &Scene) -> Vec<String> {
    let mut remarks = Vec::new();
    if status.hints > 0 {
        remarks.push(text!("hints stored: {hints}", hints = grouped(status.hints)));
    }
    if !status.clock.is_right() {
        remarks.push(text!("clock: {error}", error = scene.trouble.clock_words(status)));
    }
    if status.slow_by > Duration::default() {
        remarks.push(text!("slowed down by {span}", span = status.slow_by));
    }
    if scene.nodes.iter().any(|node| node.zone != status.zone) {
        remarks.push(zones::name(status.zone));
    }
    remarks
}

fn verb_button(status: &NodeStatus, driver: &Handle) -> Html {
    if status.standing.is_over() {
        return Html::default();
    }
    let nodes = vec![status.node];
    let (line, verb, label) = match (status.up, status.paused) {
        (true, false) => (Line::Crash(nodes), "crash", text!("Crash")),
        (true, true) => (Line::Resume(nodes), "resume", text!("Resume")),
        (false, _) => (Line::Restart(nodes), "restart", text!("Restart")),
    };
    html! {
        <button type="button" class="small" id={format!("{verb}-{}", status.node)}
            onclick={driver.begins(line)}
            aria-label={text!("{action} node {node}", action = label, node = status.node)}>{ label }</button>
    }
}
