//! A fix of the player's own: other settings for the cluster of a game.

use yew::prelude::*;

use super::on;
use crate::browser::driver::Handle;
use crate::browser::widgets::fields::{chosen_value, options};
use crate::lab::challenge::Remedy;
use crate::sim::ClusterConfig;
use ringscope_page::text;

#[derive(Properties, PartialEq)]
pub struct SettingsProps {
    pub config: ClusterConfig,
    pub driver: Handle,
}

#[component]
pub fn OwnSettings(props: &SettingsProps) -> Html {
    let config = use_state(|| props.config);
    let ClusterConfig { nodes, n, r, w, modes, .. } = *config;
    let up_to = |most: u16| (1..=most).map(|it| it.to_string()).collect::<Vec<_>>();
    let words = |all: &str| all.split(' ').map(str::to_owned).collect();
    let rows = [
        // A single replica would fix most challenges.
        ("N", "n", n.to_string(), up_to(nodes).split_off(usize::from(props.config.n) - 1)),
        ("R", "r", r.to_string(), up_to(n.into())),
        ("W", "w", w.to_string(), up_to(n.into())),
        (text!("Quorum"), "quorum", modes.quorum.to_string(), words("strict sloppy")),
        (text!("Hinted handoff"), "handoff", modes.handoff.to_string(), words("on off")),
        (text!("Read repair"), "repair", modes.repair.to_string(), words("off async blocking")),
        (text!("Timestamps"), "timestamps", modes.timestamps.to_string(), words("wall hlc quorum")),
        (
            text!("Anti-entropy"),
            "anti_entropy",
            modes.anti_entropy.to_string(),
            words("off 1s 10s"),
        ),
    ];
    let settings = rows.each_ref().map(|(_, name, value, _)| format!("{name}={value}")).join(" ");
    let fields = rows.map(|(label, name, value, mut values)| {
        values.extend((!values.contains(&value)).then(|| value.clone()));
        let config = config.clone();
        let onchange = move |event| config.set(changed(*config, name, &chosen_value(&event)));
        html! {
            <label>{ label }
                <select key={values.len()} id={format!("fix-{name}")} {onchange}>{ options(&value, values.iter().map(|it| (it.clone(), it.clone()))) }</select>
            </label>
        }
    });
    let onclick = on(&props.driver, move |it| it.defend(Remedy::Settings(settings.clone())));
    html! {
        <details id="own-fix">
            <summary>{ text!("Your own settings") }</summary>
            <div>{ for fields }</div>
            if let Err(error) = config.check() {
                <p class="problem" role="alert">{ error.message }</p>
            } else {
                <button type="button" id="test-settings" {onclick}>{ text!("Test these settings") }</button>
            }
        </details>
    }
}

fn changed(mut config: ClusterConfig, name: &str, value: &str) -> ClusterConfig {
    match (name, value.parse()) {
        ("n", Ok(n)) => (config.n, config.r, config.w) = (n, config.r.min(n), config.w.min(n)),
        ("r", Ok(r)) => config.r = r,
        ("w", Ok(w)) => config.w = w,
        // The lists have only valid values.
        _ => drop(config.modes.set(name, value)),
    }
    config
}
