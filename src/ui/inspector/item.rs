//! The selected item: the versions on its replicas, and how these replicas were chosen.

use yew::prelude::*;

use super::head;
use crate::base::NodeId;
use crate::data::KeyValue;
use crate::ring::{SearchStep, Verdict};
use crate::scenario::Line;
use crate::sim::Replica;
use crate::storage::{Applied, Version};
use crate::ui::driver::Handle;
use crate::ui::widgets::links::{held_html, named, node_link};
use crate::ui::widgets::terms::Terms;
use crate::ui::widgets::{PanelProps, use_panel, with_nodes};
use ringscope_page::drawing::labels::shortened;
use ringscope_page::inspector::VersionName;
use ringscope_page::item::copies;
use ringscope_page::ring::reason::why;
use ringscope_page::ring::scene::{EntryMark, Focus, Scene};
use ringscope_page::session::{Action, lines};
use ringscope_page::text;
use ringscope_page::text::counts::names;

#[component]
pub(super) fn ItemDetails(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let scene = &panel.view.scene;
    let _names = scene.names.apply();
    let Some(focus) = &scene.focus else {
        return html! { <p class="hint">{ text!("Put or get an item to see its replicas here.") }</p> };
    };
    let (table, key) = lines::names(&focus.key);
    let line = |line: Line, label: &'static str| {
        // If the command is refused, the command history has the reason.
        let onclick = panel.driver.on_click(move |driver| drop(driver.run(&line)));
        html! { <button type="button" class="small" {onclick}>{ label }</button> }
    };
    html! {
        <section class="details" aria-label={text!("Item {key}", key = focus.key)}>
            <div class="row">
                <h3>{ with_nodes(text!("Item {key}"), &[("key", html! { <code translate="no">{ focus.key.to_string() }</code> })]) }</h3>
                // Index entries are read and written through their table only.
                if focus.key.table().as_index().is_none() {
                    { line(lines::get(&table, &key, None), text!("Get")) }
                    { line(lines::delete(&table, &key), text!("Delete")) }
                }
            </div>
            { replicas(focus, &panel.driver) }
            { ring_position(scene, focus, &panel.driver) }
            { entries(focus, &panel.driver) }
        </section>
    }
}

/// Lists the versions on all replicas, and describes what stale replicas are missing.
pub(super) fn replicas(focus: &Focus, driver: &Handle) -> Html {
    html! {
        <>
            <div class="sideways">
                <table class="replicas">
                    { head(&[text!("Node"), text!("Version")]) }
                    <tbody>{ for focus.replicas.iter().map(|replica| replica_row(replica, driver)) }</tbody>
                </table>
            </div>
            { for lack_words(focus, driver).into_iter().map(|sentence| html! {
                <p class="hint stale-words">{ sentence }</p>
            }) }
        </>
    }
}

fn replica_row(replica: &Replica, driver: &Handle) -> Html {
    let place = match replica.place {
        Some(place) => text!("replica {place}", place = place + 1),
        None => text!("fallback").to_owned(),
    };
    let class = classes!(replica.stale.then_some("stale"), (!replica.up).then_some("down"));
    html! {
        <tr {class}>
            <th scope="row">
                { node_link(driver, replica.node) }
                if !replica.up { { " (" }{ text!("down") }{ ")" } }
                { " " }<small class="replica-place">{ place }</small>
            </th>
            <td>
                { replica.held.as_ref().map_or_else(|| html! { <code translate="no">{ text!("not stored") }</code> }, |held| held_html(held, driver)) }
                if replica.stale { <b class="stale-mark">{ text!("stale") }</b> }
                { for replica.hints.iter().map(|(owner, held)| html! {
                    <div class="kept">
                        { with_nodes(text!("hint for {owner}"), &[("owner", named(*owner))]) }
                        { held_html(held, driver) }
                    </div>
                }) }
            </td>
        </tr>
    }
}

/// Describes what stale replicas are missing, with one sentence for each version.
fn lack_words(focus: &Focus, driver: &Handle) -> Vec<String> {
    let mut missed: Vec<(&Version, NodeId, Vec<NodeId>)> = Vec::new();
    for replica in focus.replicas.iter().filter(|replica| replica.stale) {
        let Some((holder, version)) = missing_version(replica, focus) else { continue };
        match missed.iter_mut().find(|(other, ..)| other.dot() == version.dot()) {
            Some((_, _, nodes)) => nodes.push(replica.node),
            None => missed.push((version, holder, vec![replica.node])),
        }
    }
    let sentence = |(version, holder, nodes): (&Version, NodeId, Vec<NodeId>)| {
        let (name, nodes) = (driver.ask(VersionName(version.stamp)), names(&nodes));
        match version.is_tombstone() {
            true => {
                text!("Tombstone {name} is on {holder}, but not on {nodes}.", name, holder, nodes)
            }
            false => {
                text!("Version {name} is on {holder}, but not on {nodes}.", name, holder, nodes)
            }
        }
    };
    missed.into_iter().map(sentence).collect()
}

/// Returns a version that a stale replica is missing, and a node that has it.
fn missing_version<'a>(replica: &Replica, focus: &'a Focus) -> Option<(NodeId, &'a Version)> {
    let others = focus.replicas.iter().filter(|other| other.node != replica.node);
    let mut held =
        others.flat_map(|other| copies(std::slice::from_ref(other)).map(|it| (other.node, it)));
    let is_missing = |version: &Version| match &replica.held {
        Some(stored) => stored.outcome_of(version) == Applied::Stored,
        None => true,
    };
    held.find(|(_, version)| is_missing(version))
}

/// Lists the item's index entries. Each has a position of its own on the ring.
fn entries(focus: &Focus, driver: &Handle) -> Html {
    if focus.entries.is_empty() {
        return Html::default();
    }
    let entry = |entry: &EntryMark| {
        html! {
            <li>
                <button type="button" class="link" onclick={driver.performs(Action::Focus(entry.key.clone()))}
                    title={text!("Show this index entry on the ring")}>{ entry.words() }</button>
            </li>
        }
    };
    html! {
        <section class="details" aria-label={text!("Index entries")}>
            <h3>{ text!("Index entries") }</h3>
            <ul id="item-entries">{ for focus.entries.iter().map(entry) }</ul>
        </section>
    }
}

/// Shows the item's position on the ring, and how its replicas were chosen.
fn ring_position(scene: &Scene, focus: &Focus, driver: &Handle) -> Html {
    let owners = scene.lists.at(focus.key.position);
    let fallbacks = scene.lists.fallbacks(focus.key.position);
    let nodes = |nodes: &[NodeId]| -> Html {
        nodes.iter().take(8).map(|node| node_link(driver, *node)).collect()
    };
    let [question, answer] = why(focus);
    let reason = html! {
        <p class="reason"><b>{ question }</b>{ " " }{ Terms::new(driver).find_in(&answer) }</p>
    };
    let hash = html! {
        <>
            <dl><dt>{ text!("Position") }</dt><dd><code translate="no" class="whole">{ scene.lists.ring().positions().map_or(focus.key.position, |it| it.snapped(focus.key.position)).to_string() }</code></dd></dl>
            if scene.lists.ring().positions().is_none() { { check(focus) } }
        </>
    };
    if let Some((partition, _)) = focus.partition {
        let leader = scene.item.as_ref().and_then(|item| item.leader);
        let leader = leader.map_or_else(|| text!("no leader").into(), |node| nodes(&[node]));
        return html! {
            <>
                { reason }
                <dl><dt>{ text!("Leader of {partition}", partition) }</dt><dd class="links">{ leader }</dd></dl>
                <details class="more"><summary>{ text!("Hash") }</summary><div>{ hash }</div></details>
            </>
        };
    }
    let step = |(at, step): (usize, &SearchStep)| {
        let (class, words) = match step.verdict {
            Verdict::Owner { place } => ("", text!("replica {place}", place = place + 1)),
            Verdict::SameNode => {
                ("skipped", text!("skipped: {node} is already a replica", node = step.vnode.node))
            }
            Verdict::SameZone => {
                ("skipped", text!("skipped: its zone already has a replica").to_owned())
            }
        };
        let token = step.vnode.token.to_string();
        html! {
            <tr {class}>
                <td class="number">{ at + 1 }</td>
                <td>{ named(step.vnode.node) }</td>
                <td><code translate="no" title={token.clone()}>{ shortened(&token, 9) }</code></td>
                <td>{ words }</td>
            </tr>
        }
    };
    html! {
        <>
            { reason }
            <dl>
                <dt>{ text!("Preference list") }</dt><dd class="links">{ nodes(owners) }</dd>
                if !fallbacks.is_empty() {
                    <dt>{ text!("Fallback nodes") }</dt><dd class="links">{ nodes(&fallbacks) }</dd>
                }
            </dl>
            <details class="more" id="replica-search">
                <summary>{ text!("Hash and tokens") }</summary>
                <div>{ hash }</div>
                <table>
                    { head(&[text!("Step"), text!("Node"), text!("Token"), text!("Result")]) }
                    <tbody>{ for focus.walk.iter().enumerate().map(step) }</tbody>
                </table>
            </details>
        </>
    }
}

/// Shows a shell command that computes the position. There is none for binary keys, keys with a
/// quotation mark, and keys with a sort key.
fn check(focus: &Focus) -> Html {
    let text = focus.key.to_string();
    let is_plain = !matches!(focus.key.key().partition(), KeyValue::B(_)) && !text.contains('\'');
    if !is_plain || focus.key.key().sort().is_some() {
        return Html::default();
    }
    html! {
        <p class="hint">
            { with_nodes(text!("The position is the MD5 hash of the table name and key. To check \
               it, run: {command}"), &[
                ("command", html! { <code translate="no" class="whole">{ format!("printf %s '{text}' | md5sum") }</code> }),
            ]) }
        </p>
    }
}
