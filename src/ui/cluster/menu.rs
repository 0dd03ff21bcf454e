//! The popover of the cluster in the header: its quorums and network, and a form for a new cluster.

use std::str::FromStr;

use yew::prelude::*;

use super::settings::{protocol_name, quorum};
use crate::base::{Error, Result};
use crate::ring::Placement;
use crate::scenario::{Line, parse};
use crate::sim::{ClusterConfig, NetworkPreset, SampleData};
use crate::ui::widgets::fields::{
    attempt_then, chosen, edit, list, problem, typed_value, unlabelled,
};
use crate::ui::widgets::hooks::{use_message, use_text};
use crate::ui::widgets::{PanelContext, PanelProps, popovers, use_panel};
use ringscope_engine::protocol::{Capability, ReplicationMode};
use ringscope_page::session::{Action, PageSession, cursor};
use ringscope_page::{later, text};

/// The number fields: their labels and ids.
const FIELDS: [(&str, &str); 7] = [
    (later!("Nodes"), "new-nodes"),
    (later!("Replicas (N)"), "new-n"),
    (later!("Vnodes per node"), "new-vnodes"),
    (later!("Read quorum (R)"), "new-r"),
    (later!("Write quorum (W)"), "new-w"),
    (later!("Random seed"), "new-seed"),
    (later!("Zones"), "new-zones"),
];

/// The text in each of these fields.
type Values = [String; FIELDS.len()];

/// With its key, the form begins again with the settings of each new cluster.
pub fn of_running_cluster(panel: &PanelContext) -> Html {
    html! { <ClusterMenu key={panel.driver.ask(cursor).cluster} ..panel.props() /> }
}

#[component]
fn ClusterMenu(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let (view, driver) = (&panel.view, &panel.driver);
    let default = view.config;
    let values = use_state(|| {
        let ClusterConfig { nodes, vnodes, n, r, w, seed, .. } = default;
        let zones = driver.ask(zone_count);
        [u64::from(nodes), n.into(), u64::from(vnodes), r.into(), w.into(), seed, zones as u64]
            .map(|it| it.to_string())
    });
    let network = use_text(&default.network.to_string());
    let placement = use_text(&default.placement.to_string());
    let data = use_text(&SampleData::Airports.to_string());
    let replication = use_text(&default.modes.replication.to_string());
    let protocol: ReplicationMode = replication.parse().unwrap_or_default();
    let has_quorums = protocol.has(Capability::Quorums);
    let error = use_message();
    let line = cluster_line(&values, [&network, &placement, &data], protocol);
    let submit = attempt_then(driver, line, &error, |driver| {
        popovers::close_all();
        driver.perform(Action::OfferUndo(true));
    });
    let fields =
        |range: std::ops::Range<usize>| range.map(|at| field(at, &values)).collect::<Html>();
    html! {
        <>
            <h2>{ text!("Running cluster") }</h2>
            { quorum(&view.config, view.network, driver, "now") }
            <form class="new-cluster" onsubmit={submit}>
                <h2>{ text!("New cluster") }</h2>
                { protocol_choice(&replication) }
                <div class="triple">{ fields(0..2) }{ sample_choice(&data) }</div>
                <details class="more">
                    <summary>{ text!("More options") }</summary>
                    <div>
                        <div class="triple">
                            { fields(if has_quorums { 2..FIELDS.len() } else { 5..FIELDS.len() }) }
                            { list("new-network", text!("Network"), &network, unlabelled(NetworkPreset::ALL), chosen(&network)) }
                            if has_quorums {
                                { list("new-placement", text!("Token placement"), &placement, unlabelled(Placement::ALL), chosen(&placement)) }
                            }
                        </div>
                        if has_quorums {
                            <p class="hint">{ text!("Token placement: random gives each node tokens at random \
                               positions; equal gives ranges of equal size, assigned to the nodes in turn; even begins \
                                with equal ranges, which new nodes halve.") }</p>
                        }
                    </div>
                </details>
                <div class="buttons">
                    <button id="new-cluster" type="submit" class="primary">{ text!("Create cluster") }</button>
                </div>
                { problem("new-problem", error.as_ref()) }
            </form>
        </>
    }
}

/// Returns the number of zones that the running cluster was given: 1 if none.
fn zone_count(session: &PageSession) -> usize {
    let world = session.world();
    let zones = world.preference_lists().ring().zones().iter().map(|it| it.number());
    zones.max().filter(|_| world.config().layout.zones().is_given()).map_or(1, usize::from)
}

fn protocol_choice(replication: &UseStateHandle<String>) -> Html {
    let choices = ReplicationMode::ALL.iter().map(|it| (it.to_string(), protocol_name(*it)));
    list("new-replication", text!("Replication"), replication, choices, chosen(replication))
}

fn sample_choice(data: &UseStateHandle<String>) -> Html {
    let none = (SampleData::None.to_string(), text!("none"));
    let airports = (SampleData::Airports.to_string(), text!("40 airports"));
    list("new-data", text!("Sample data"), data, [none, airports], chosen(data))
}

/// Returns the command that creates the cluster.
fn cluster_line(
    values: &Values,
    [network, placement, data]: [&str; 3],
    protocol: ReplicationMode,
) -> Result<Line> {
    let [nodes, n, vnodes, r, w, seed, zones] = values;
    let (nodes, n, seed): (u16, u8, u64) = (number(0, nodes)?, number(1, n)?, number(5, seed)?);
    let mut line = format!("cluster nodes={nodes} n={n} seed={seed} network={network} data={data}");
    if let zones @ (0 | 2..) = number::<u16>(6, zones)? {
        line += &format!(" zones={zones}");
    }
    if protocol.has(Capability::Tokens) {
        line += &format!(" vnodes={} placement={placement}", number::<u16>(2, vnodes)?);
    }
    if protocol.has(Capability::Quorums) {
        line += &format!(" r={} w={}", number::<u8>(3, r)?, number::<u8>(4, w)?);
    }
    Ok(parse(&format!("{line} replication={protocol}"))?.0)
}

/// Parses the number in a field.
fn number<T: FromStr>(at: usize, typed: &str) -> Result<T> {
    typed.trim().parse().map_err(|_| {
        let name = text::of(FIELDS[at].0);
        Error::invalid(text!("{name}: enter a whole number in the allowed range", name))
    })
}

fn field(at: usize, values: &UseStateHandle<Values>) -> Html {
    let (label, id) = FIELDS[at];
    let oninput = edit(values, move |values, event| values[at] = typed_value(&event));
    html! {
        <label>{ text::of(label) }
            <input {id} inputmode="numeric" value={values[at].clone()} {oninput} aria-describedby="new-problem" />
        </label>
    }
}
