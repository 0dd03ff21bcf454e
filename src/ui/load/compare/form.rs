//! The workload, the faults, and the settings of each configuration.

use yew::prelude::*;

use super::running::Runs;
use crate::lab::compare::MOST_CONFIGURATIONS;
use crate::protocol::{Capability, Coordinators, QuorumMode, ReadRepair, ReplicationMode};
use crate::sim::{ClusterConfig, NetworkPreset};
use crate::ui::widgets::fields::{chosen_value, edit, list, options, toggle, typed_value};
use ringscope_page::load::comparison::{self, Draft, FAULTS, Preset, WORKLOADS};
use ringscope_page::{later, text};

/// A setting: its name in the scenario language, its label, its value in a cluster, and the values
/// to choose from.
type Setting =
    (&'static str, &'static str, fn(&ClusterConfig) -> String, fn(&ClusterConfig) -> Vec<String>);

fn names(all: impl IntoIterator<Item: ToString>) -> Vec<String> {
    all.into_iter().map(|it| it.to_string()).collect()
}

const SETTINGS: [Setting; 9] = [
    (
        "replication",
        later!("Replication"),
        |it| it.modes.replication.to_string(),
        |_| names(ReplicationMode::ALL),
    ),
    (
        "nodes",
        later!("Nodes"),
        |it| it.nodes.to_string(),
        |it| {
            let mut counts = vec![3, 5, 7, 10, 15];
            if !counts.contains(&it.nodes) {
                counts.insert(0, it.nodes);
            }
            names(counts)
        },
    ),
    (
        "n",
        later!("Replicas (N)"),
        |it| it.n.to_string(),
        |it| names(1..=it.nodes.min(7).max(it.n.into())),
    ),
    ("r", later!("Read quorum (R)"), |it| it.r.to_string(), |it| names(1..=it.n)),
    ("w", later!("Write quorum (W)"), |it| it.w.to_string(), |it| names(1..=it.n)),
    ("network", later!("Network"), |it| it.network.to_string(), |_| names(NetworkPreset::ALL)),
    ("quorum", later!("Quorum"), |it| it.modes.quorum.to_string(), |_| names(QuorumMode::ALL)),
    ("repair", later!("Read repair"), |it| it.modes.repair.to_string(), |_| names(ReadRepair::ALL)),
    (
        "coordinator",
        later!("Coordinator"),
        |it| it.coordinator.to_string(),
        |_| names(Coordinators::ALL),
    ),
];

/// Number of settings that are always shown.
const USUAL: usize = 6;

/// Draws the form. `shows_all`: whether all settings are shown. `action`: the button that starts
/// the comparison, or its progress. `problem` stands right below it.
pub fn form(
    draft: &UseStateHandle<Draft>,
    shows_all: &UseStateHandle<bool>,
    runs: &Runs,
    action: Html,
    problem: Html,
) -> Html {
    let on_lines = edit(draft, |draft, event| draft.lines = typed_value(&event));
    let add = edit(draft, |draft, _| draft.columns.extend(draft.columns.last().cloned()));
    let count = draft.columns.len();
    let settings = if **shows_all { &SETTINGS[..] } else { &SETTINGS[..USUAL] };
    html! {
        <>
            <div class="triple">
                { preset("compare-workload", text!("Workload"), &WORKLOADS, draft) }
                { preset("compare-faults", text!("Faults"), &FAULTS, draft) }
                { action }
            </div>
            { problem }
            <div class="sideways" tabindex="0" role="group" aria-label={text!("Configurations")}>
                <table class="settings-table">
                    <thead><tr>
                        <td></td>{ for (0..count).map(|at| heading(at, draft)) }
                    </tr></thead>
                    <tbody>{ for settings.iter().map(|setting| row(setting, draft, runs)) }</tbody>
                </table>
            </div>
            <div class="row">
                if count < MOST_CONFIGURATIONS {
                    <button type="button" id="compare-add" class="small" onclick={add}>
                        { text!("Add configuration") }
                    </button>
                }
                <button type="button" id="compare-all" class="small" onclick={toggle(shows_all)}
                    aria-expanded={shows_all.to_string()}>
                    { if **shows_all { text!("Fewer settings") } else { text!("More settings") } }
                </button>
            </div>
            <details>
                <summary>{ text!("Commands for all configurations") }</summary>
                <textarea id="compare-lines" rows="4" spellcheck="false" value={draft.lines.clone()}
                    oninput={on_lines} aria-label={text!("Commands for all configurations")} />
            </details>
        </>
    }
}

/// A list of presets. It names none if the commands are the reader's own.
fn preset(
    id: &'static str,
    label: &'static str,
    presets: &'static [Preset],
    draft: &UseStateHandle<Draft>,
) -> Html {
    let chosen = draft.chosen(presets);
    let onchange = edit(draft, move |draft, event| {
        if let Ok(which) = chosen_value(&event).parse() {
            draft.choose(presets, which);
        }
    });
    let own = chosen.is_none().then(|| (String::new(), text!("custom")));
    let choices = presets.iter().enumerate();
    let choices = choices.map(|(at, preset)| (at.to_string(), text::of(preset.name)));
    let selected = chosen.map_or_else(String::new, |at| at.to_string());
    list(id, label, &selected, own.into_iter().chain(choices), onchange)
}

/// The number of a configuration, its own commands, and a button that removes it.
fn heading(at: usize, draft: &UseStateHandle<Draft>) -> Html {
    let remove = edit(draft, move |draft, _| drop(draft.columns.remove(at)));
    let (_, own) = &draft.columns[at];
    html! {
        <th scope="col">
            <span class="row">
                <i class={format!("series is-{}", at + 1)} />{ (at + 1).to_string() }
                if draft.columns.len() > 2 {
                    <button type="button" class="ghost" onclick={remove}
                        aria-label={text!("Remove configuration {number}", number = at + 1)}>{ "✕" }</button>
                }
            </span>
            { for own.iter().map(|line| html! { <code translate="no">{ line }</code> }) }
        </th>
    }
}

fn row(
    (name, label, value, choices): &Setting,
    draft: &UseStateHandle<Draft>,
    runs: &Runs,
) -> Html {
    let label = text::of(label);
    let cell = |(at, (cluster, _)): (usize, &(ClusterConfig, Vec<String>))| {
        if !cluster.modes.has(Capability::Quorums)
            && !matches!(*name, "replication" | "nodes" | "n" | "network")
        {
            return html! { <td>{ "–" }</td> };
        }
        let (draft, runs, name) = (draft.clone(), runs.clone(), *name);
        let onchange = move |event: Event| {
            let mut changed = (*draft).clone();
            match changed.set(at, name, &chosen_value(&event)) {
                Ok(()) => draft.set(changed),
                Err(error) => {
                    runs.refuse(error.message);
                    // Shows the former value again.
                    draft.set((*draft).clone());
                }
            }
        };
        let words = choices(cluster);
        let choices = words.iter().map(|word| (word, comparison::label(word)));
        html! {
            <td>
                <select id={format!("compare-{name}-{}", at + 1)} {onchange}
                    aria-label={text!("{label} of configuration {number}", label, number = at + 1)}>
                    { options(&value(cluster), choices) }
                </select>
            </td>
        }
    };
    html! {
        <tr><th scope="row">{ label }</th>{ for draft.columns.iter().enumerate().map(cell) }</tr>
    }
}
