//! Forms that partition the network, cause faults on links, and isolate a region or let it lag.

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::node::FormProps;
use super::{field, send, value};
use crate::base::{Duration, Error, NodeId, Region, Result};
use crate::scenario::{Line, NodeNames};
use crate::ui::widgets::fields::{
    check, checkbox, chosen, edit, list, node_choices, typed, unlabelled,
};
use crate::ui::widgets::hooks::{use_flag, use_text};
use ringscope_page::text;

/// Up to this many nodes have checkboxes. In larger clusters the reader types their names.
const MAX_CHECKBOXES: usize = 16;

/// A network partition: the isolated nodes, and the nodes that they cannot reach.
#[component]
pub(super) fn SplitForm(props: &FormProps) -> Html {
    let isolated = use_text("");
    let peers = use_text("");
    let oneway = use_flag(false);
    let split = || {
        let (nodes, peers) = (props.names.read_nodes(&isolated)?, props.names.read_nodes(&peers)?);
        if nodes.is_empty() {
            return Err(Error::invalid(text!("Choose the nodes to isolate")));
        }
        let from = (!peers.is_empty()).then_some(NodeNames(peers));
        Ok(Line::Split { nodes, from, oneway: oneway.then_some(true) })
    };
    html! {
        <form class="fault-form">
            <fieldset class="triple">
                <legend>{ text!("Network partition") }</legend>
                <p class="hint wide">
                    { text!("Lost messages produce no error. The sender only sees a timeout.") }
                </p>
                { chosen_nodes("split", text!("Isolate nodes"), &isolated, props) }
                { chosen_nodes("from", text!("From (default: all other nodes)"), &peers, props) }
                { check("split-oneway", &oneway, text!("One-way: only messages sent by the isolated nodes \
                   are lost")) }
                <div class="buttons wide">
                    <button id="split" type="button" class="primary" onclick={send(&props.act, split())}>
                        { text!("Partition network") }
                    </button>
                    <button id="heal" type="button" onclick={send(&props.act, Ok(Line::Heal))}>
                        { text!("Heal network") }
                    </button>
                </div>
            </fieldset>
        </form>
    }
}

/// Chooses nodes. The state holds their names, separated by spaces or commas.
fn chosen_nodes(
    id: &'static str,
    label: &'static str,
    state: &UseStateHandle<String>,
    FormProps { nodes: seats, names, .. }: &FormProps,
) -> Html {
    if seats.count() > MAX_CHECKBOXES {
        return html! {
            <label class="wide">{ text!("{label}: names separated by spaces", label) }
                <input id={format!("{id}-nodes")} value={(**state).clone()} oninput={typed(state)} />
            </label>
        };
    }
    // The names may be those of an earlier cluster.
    let chosen = names.read_nodes(state).unwrap_or_default();
    let choice = |node: NodeId| {
        let mut toggled = Vec::from_iter(chosen.iter().copied().filter(|other| *other != node));
        toggled.extend((!chosen.contains(&node)).then_some(node));
        let toggled = names.nodes(&toggled).join(", ");
        let set = edit(state, move |text, _: bool| text.clone_from(&toggled));
        checkbox(&format!("{id}-{node}"), chosen.contains(&node), &names.node(node), set)
    };
    html! {
        <div class="node-choice wide" role="group" aria-label={label}>
            <span>{ label }</span>{ for seats.nodes().map(choice) }
        </div>
    }
}

/// Causes faults on one link or on all links.
#[component]
pub(super) fn LinkForm(props: &FormProps) -> Html {
    let ends = [use_text(""), use_text("B")];
    let latency = use_text("50ms");
    let loss = use_text("0");
    let duplicate = use_text("0");
    let oneway = use_flag(false);
    let is_single = !ends[0].is_empty();
    let percent = |typed: &str| {
        let share = typed.trim().parse::<u8>();
        share.map_err(|_| Error::invalid(text!("Enter a percentage from 0 to 100")))
    };
    let line = || {
        let end =
            |at: usize| if is_single { value::<NodeId>(&ends[at]).map(Some) } else { Ok(None) };
        let latency = value::<Duration>(&latency)?;
        Ok(Line::Link {
            one: end(0)?,
            other: end(1)?,
            latency: (latency > Duration::default()).then_some(latency),
            loss: Some(percent(&loss)?).filter(|it| *it > 0),
            duplicate: Some(percent(&duplicate)?).filter(|it| *it > 0),
            oneway: (is_single && *oneway).then_some(true),
        })
    };
    let nodes = node_choices(props.nodes.nodes(), &props.names);
    let any = std::iter::once((String::new(), text!("all").to_owned())).chain(nodes.clone());
    html! {
        <form class="fault-form">
            <fieldset class="triple">
                <legend>{ text!("Link faults") }</legend>
                { list("link-a", text!("Node"), &ends[0], any, chosen(&ends[0])) }
                if is_single { { list("link-b", text!("Peer"), &ends[1], nodes, chosen(&ends[1])) } }
                { field("link-latency", text!("Added delay"), &latency) }
                { field("link-loss", text!("Loss (%)"), &loss) }
                { field("link-duplicate", text!("Duplicates (%)"), &duplicate) }
                if is_single { { check("link-oneway", &oneway, text!("One-way: node to peer only")) } }
                <div class="buttons wide">
                    <button id="link" type="button" onclick={send(&props.act, line())}>{ text!("Apply link faults") }</button>
                </div>
            </fieldset>
        </form>
    }
}

#[autoprops]
#[component]
pub(super) fn RegionForm(
    /// The regions to choose from; never empty.
    regions: &Vec<Region>,
    /// Called with the command of a button, or with the error in a field.
    act: &Callback<Result<Line>>,
) -> Html {
    let name = use_text("");
    let lag = use_text("2s");
    // The chosen region may have been removed since.
    let mut known = regions.iter().copied();
    let region = known.find(|region| region.name() == name.as_str()).unwrap_or(regions[0]);
    html! {
        <form class="fault-form">
            <fieldset class="triple">
                <legend>{ text!("Region faults") }</legend>
                { list("region", text!("Region"), region.name(), unlabelled(regions), chosen(&name)) }
                { field("region-lag", text!("Added delay"), &lag) }
                <div class="buttons wide">
                    <button id="isolate" type="button" onclick={send(act, Ok(Line::Isolate(region)))}>
                        { text!("Isolate region") }
                    </button>
                    <button id="lag" type="button" onclick={send(act, value(&lag).map(|by| Line::Lag { region, by }))}>
                        { text!("Delay region") }
                    </button>
                </div>
            </fieldset>
        </form>
    }
}
