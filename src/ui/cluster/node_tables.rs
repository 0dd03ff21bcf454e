//! Tables of the hints that nodes store, and of their suspicions about each other.

use yew::prelude::*;

use crate::base::NodeId;
use crate::protocol::Phi;
use crate::ui::driver::Handle;
use crate::ui::widgets::links::{held_html, item_link, node_link};
use ringscope_page::cluster::node_state::HintLine;
use ringscope_page::shell::view::View;
use ringscope_page::text;
use ringscope_page::text::counts::grouped;
use ringscope_page::text::number;

/// Lists the writes that fallback nodes store for unavailable replicas.
pub fn hints(id: &'static str, (shown, count): &(Vec<HintLine>, usize), driver: &Handle) -> Html {
    if shown.is_empty() {
        return Html::default();
    }
    let row = |hint: &HintLine| {
        html! {
            <tr>
                <th scope="row">{ node_link(driver, hint.node) }</th>
                <td>{ node_link(driver, hint.owner) }</td>
                <td>{ item_link(driver, &hint.key) }{ held_html(&hint.held, driver) }</td>
            </tr>
        }
    };
    html! {
        <section class="details">
            <h3>{ text!("Stored hints: {count}", count = grouped(*count)) }</h3>
            <p class="hint">
                { text!("A hint is a write that a fallback node stores for an unavailable replica \
                   and delivers when the replica is back.") }
            </p>
            <table {id} class="replicas">
                <thead><tr><th>{ text!("Stored by") }</th><th>{ text!("For") }</th><th>{ text!("Item") }</th></tr></thead>
                <tbody>{ for shown.iter().map(row) }</tbody>
            </table>
            if shown.len() < *count {
                <p class="hint">{ text!("and {more} more", more = grouped(count - shown.len())) }</p>
            }
        </section>
    }
}

/// Shows how strongly each node suspects every other node.
pub fn views(view: &View, driver: &Handle) -> Html {
    if view.phis.is_empty() {
        return Html::default();
    }
    let nodes = &view.scene.nodes;
    let cell = |judge: NodeId, peer: NodeId, phi: Option<&Phi>| {
        let suspects = nodes[judge.index()].suspects.contains(&peer);
        let Some(phi) = phi.filter(|_| judge != peer) else {
            return html! { <td class="none">{ if judge == peer { "" } else { "–" } }</td> };
        };
        let tenths = phi.hundredths().div_ceil(10);
        let text = number(format!("{}.{}", tenths / 10, tenths % 10));
        match suspects {
            true => html! { <td class="suspects"><b>{ "? " }</b>{ text }</td> },
            false => html! { <td>{ text }</td> },
        }
    };
    let is_seated = |(judge, _): &(usize, &Vec<Phi>)| !nodes[*judge].standing.is_over();
    let row = |(judge, phis): (usize, &Vec<Phi>)| {
        let judge = NodeId(judge as u16);
        html! {
            <tr>
                <th scope="row">{ node_link(driver, judge) }</th>
                { for view.scene.seated().map(|peer| cell(judge, peer.node, phis.get(peer.node.index()))) }
            </tr>
        }
    };
    html! {
        <section class="details">
            <h3>{ text!("Failure detector") }</h3>
            <p class="hint">
                { text!("Each row shows how strongly one node suspects the others (phi). A node is \
                   suspected (?) at phi 8.0 or higher, or after a refused connection.") }
            </p>
            <div class="sideways">
                <table id="views" class="views">
                    <thead>
                        <tr><td></td>{ for view.scene.seated().map(|node| html! {
                            <th scope="col">{ text::name(node.node) }</th>
                        }) }</tr>
                    </thead>
                    <tbody>{ for view.phis.iter().enumerate().filter(is_seated).map(row) }</tbody>
                </table>
            </div>
        </section>
    }
}
