//! The settings of the running cluster: quorums, network, routing and replication.

use yew::prelude::*;

use super::modes::modes;
use crate::protocol::{Capability, Coordinators, ReplicationMode};
use crate::scenario::parse;
use crate::sim::{ClusterConfig, NetworkPreset, Routing};
use crate::ui::driver::Handle;
use crate::ui::platform;
use crate::ui::widgets::fields::{chosen_value, options, unlabelled};
use crate::ui::widgets::{PanelContext, popovers};
use ringscope_page::session::{Action, lines};
use ringscope_page::text;

pub fn settings(panel: &PanelContext) -> Html {
    let PanelContext { view, driver, .. } = panel;
    let ClusterConfig { routing, coordinator, .. } = view.config;
    let routings = unlabelled([Routing::RoundRobin, Routing::TokenAware, Routing::Healthy]);
    let coordinators = text!(
        "Replica: only a node that stores the item coordinates its requests. \
        Any: the node that receives the request does, as in Cassandra."
    );
    html! {
        <form class="settings">
            { replication(panel) }
            { quorum(&view.config, view.network, driver, "set") }
            if view.live.is_none() { { replicas(view.config.n) } }
            { setting("set", (text!("Routing"), "routing", ""), &routing, routings, driver) }
            if view.config.modes.has(Capability::Quorums) {
                { setting("set", (text!("Coordinator"), "coordinator", coordinators), &coordinator, unlabelled(Coordinators::ALL), driver) }
            }
            { modes(&view.config.modes, driver) }
        </form>
    }
}

pub fn protocol_name(protocol: ReplicationMode) -> &'static str {
    match protocol.has(Capability::Log) {
        true => text!("DynamoDB (2022): a leader for each partition"),
        false => text!("Dynamo (2007): no leader"),
    }
}

/// Names the protocol, and offers a new cluster with the other one. That of a server is not replaced.
fn replication(PanelContext { view, driver, .. }: &PanelContext) -> Html {
    let protocol = view.config.modes.replication;
    let offer = |other: &ReplicationMode| {
        let (line, _) = parse(&format!("cluster replication={other} data=airports")).ok()?;
        let onclick = driver.on_click(move |driver| {
            driver.begin(&line);
            driver.perform(Action::OfferUndo(true));
        });
        let label = match other.has(Capability::Log) {
            true => text!("Create a cluster with leaders"),
            false => text!("Create a cluster without leaders"),
        };
        Some(
            html! { <button type="button" class="link" id="other-protocol" {onclick}>{ label }</button> },
        )
    };
    let others = ReplicationMode::ALL.iter().filter(|it| **it != protocol && view.live.is_none());
    html! { <p><b>{ protocol_name(protocol) }</b><br />{ for others.filter_map(offer) }</p> }
}

/// Says that N is fixed, and opens the form for a new cluster.
fn replicas(n: u8) -> Html {
    let onclick = |_| {
        popovers::open_by_id("cluster-chip");
        platform::focus_when_drawn("new-n");
    };
    html! {
        <p>
            { text!("N = {n} is fixed for a cluster.", n) }<br />
            <button type="button" class="link" id="other-n" {onclick}>{ text!("Create a cluster with another N") }</button>
        </p>
    }
}

/// Fields for R, W and the network. `id` is the prefix of their ids.
pub fn quorum(config: &ClusterConfig, network: NetworkPreset, driver: &Handle, id: &str) -> Html {
    let votes = |name, now: u8| setting(id, name, &now, unlabelled(1..=config.n), driver);
    let overlap = match config.r + config.w > config.n {
        _ if !config.modes.has(Capability::Quorums) => {
            text!("A majority commits each write, so there is no R or W.")
        }
        true => text!("R + W > N: strict read and write quorums always overlap."),
        false => text!("R + W ≤ N: quorums may not overlap, so reads can miss the latest write."),
    };
    html! {
        <>
            <div class="triple">
                if config.modes.has(Capability::Quorums) {
                    { votes(("R", "r", text!("Read quorum: replicas that must respond to a read")), config.r) }
                    { votes(("W", "w", text!("Write quorum: replicas that must acknowledge a write")), config.w) }
                }
                { setting(id, (text!("Network"), "network", ""), &network, unlabelled(NetworkPreset::ALL), driver) }
            </div>
            <p class="hint">{ overlap }</p>
        </>
    }
}

/// A setting: its label, its name in the command, and its explanation, which may be empty.
pub type Setting = (&'static str, &'static str, &'static str);

/// The list for a setting. A choice takes effect at once. `id` is the prefix of its id.
pub fn setting(
    id: &str,
    (label, name, title): Setting,
    now: &dyn ToString,
    choices: Vec<(String, String)>,
    driver: &Handle,
) -> Html {
    let onchange = driver.on(move |driver, event| match lines::set(name, &chosen_value(&event)) {
        Ok(line) => driver.begin(&line),
        Err(error) => driver.refuse_field(&error),
    });
    html! {
        <label title={(!title.is_empty()).then_some(title)}>{ label }
            <select id={format!("{id}-{name}")} {onchange}>{ options(&now.to_string(), choices) }</select>
        </label>
    }
}
