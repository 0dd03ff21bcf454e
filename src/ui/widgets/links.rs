//! Buttons that select the node, item or request that they name, and the versions of an item.

use yew::prelude::*;

use super::with_nodes;
use crate::base::{NodeId, RequestId};
use crate::protocol::Address;
use crate::storage::{Held, ItemKey, Version};
use crate::ui::driver::Handle;
use ringscope_page::address::Destination;
use ringscope_page::drawing::palette;
use ringscope_page::inspector::VersionName;
use ringscope_page::ring::scene::Scene;
use ringscope_page::session::selection::Selection;
use ringscope_page::text;

/// A button that selects something.
pub fn link(driver: &Handle, to: Selection, content: Html) -> Html {
    let onclick = driver.on_click(move |driver| driver.select(Some(to.clone())));
    html! { <button type="button" class="link" {onclick}>{ content }</button> }
}

/// The logo, which leads to the door.
pub fn logo(driver: &Handle) -> Html {
    let onclick = driver.on_click(|driver| driver.open(Destination::Door));
    html! { <button type="button" class="brand quiet" id="logo" title={text!("Start page")} {onclick}>{ "Ringscope" }</button> }
}

/// A node's name with its colour.
pub fn named(node: NodeId) -> Html {
    html! { <><i class="swatch" style={palette::style(node)} />{ text::name(node) }</> }
}

/// Says which node each letter stands for, beside commands or events.
pub fn letters(scene: &Scene) -> Html {
    html! { if let Some(words) = scene.letters() { <p class="hint node-letters">{ words }</p> } }
}

pub fn node_link(driver: &Handle, node: NodeId) -> Html {
    link(driver, Selection::Node(node), named(node))
}

pub fn item_link(driver: &Handle, key: &ItemKey) -> Html {
    link(
        driver,
        Selection::Item(key.clone()),
        html! { <code translate="no">{ key.to_string() }</code> },
    )
}

pub fn request_link(driver: &Handle, request: RequestId, operation: &str) -> Html {
    let content = html! { <><b>{ request.to_string() }</b>{ " " }<code translate="no">{ operation.to_owned() }</code></> };
    link(driver, Selection::Request(request), content)
}

/// Names a sender or receiver. Only nodes can be selected, not clients.
pub fn address_link(driver: &Handle, address: Address) -> Html {
    match address {
        Address::Node(node) => node_link(driver, node),
        Address::Client(client) => html! { client.to_string() },
    }
}

/// Shows all versions that a node holds, and the context of siblings.
pub fn held_html(held: &Held, driver: &Handle) -> Html {
    let version = |version: &Version| {
        let item = version.item.as_ref().map(|item| item.to_json());
        let title = text!("Version ID and timestamp: {stamp}", stamp = version.stamp);
        html! {
            <div class="version">
                <code translate="no" {title}>{ driver.ask(VersionName(version.stamp)) }</code>
                <div class="json" title={item.clone()}>
                    { item.unwrap_or_else(|| text!("deleted (tombstone)").to_owned()) }
                </div>
                if let Some(lock) = version.lock() {
                    <b class="stale-mark">{ text!("locked by transaction {request}", request = lock.by) }</b>
                }
            </div>
        }
    };
    html! {
        <>
            { for held.versions().iter().map(version) }
            if held.keeps_siblings() {
                <div class="context">{ with_nodes(text!("context {context}"), &[("context", html! { <code translate="no">{ held.context().to_string() }</code> })]) }</div>
            }
        </>
    }
}
