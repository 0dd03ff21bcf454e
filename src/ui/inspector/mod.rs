//! The inspector: details of the selected node, item, message or request, with links to related
//! ones.

mod item;
mod message;
mod node;
mod request;

use yew::prelude::*;

use crate::ui::platform;
use crate::ui::platform::parts::part;
use crate::ui::widgets::hooks::reveal;
use crate::ui::widgets::links::{node_link, request_link};
use crate::ui::widgets::{Draw, PanelContext, PanelProps, use_panel};
use item::ItemDetails;
use ringscope_page::inspector::{Inspected, inspect};
use ringscope_page::session::selection::Selection;
use ringscope_page::text;

const PHONE: &str = "(max-width: 599.98px)";

part!(
    pub INSPECTOR: Draw =
        |panel| html! { <InspectPanel ..panel.props() /> }, in inspector
);

#[component]
fn InspectPanel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    // A link far down leads to another selection, which is read from its top.
    use_effect_with(panel.view.scene.selected.clone(), |selected| {
        reveal("#inspector .panel > *");
        // On a phone, only the heading is in view below the ring.
        if matches!(selected, Some(Selection::Node(_))) && platform::matches_media(PHONE) {
            platform::when_drawn(|| {
                platform::find("#inspector .buttons").inspect(platform::scroll_into_view).is_some()
            });
        }
    });
    if panel.is_hidden {
        return Html::default();
    }
    let scene = &panel.view.scene;
    let _names = scene.names.apply();
    let (view, driver) = (panel.view.clone(), panel.driver.clone());
    let selected = scene.selected.clone();
    match (&driver.ask(inspect), &selected) {
        (Some(Inspected::Node(facts)), Some(Selection::Node(node)))
            if node.index() < scene.nodes.len() =>
        {
            node::details(*node, facts, &view, &driver)
        }
        (Some(Inspected::Message(facts)), _) => {
            message::details(facts, scene.offers_why(), &driver)
        }
        (Some(Inspected::Request(facts)), _) => request::details(facts, &view, &driver),
        (Some(Inspected::OutOfReach), _) => html! {
            <p class="hint">
                { text!("This message or request is too far from the current time to be shown. \
                   Move the time slider closer to it, or select something else.") }
            </p>
        },
        (Some(Inspected::Item), _) => html! { <ItemDetails {view} /> },
        _ => html! {
            <>
                <ItemDetails {view} />
                { overview(panel) }
            </>
        },
    }
}

/// Lists nodes and requests to select, while nothing is selected.
fn overview(panel: &PanelContext) -> Html {
    let (view, driver) = (&panel.view, &panel.driver);
    let nodes = view.scene.seated().map(|status| status.node);
    html! {
        <section class="details" aria-label={text!("Nodes and requests")}>
            <p class="hint">
                { text::for_pointer(text!("Click a node, message or item in the diagram to see its details, or select one below.")) }
            </p>
            <h3>{ text!("Nodes") }</h3>
            <div class="links">{ for nodes.map(|node| node_link(driver, node)) }</div>
            if !view.stories.is_empty() {
                <h3>{ text!("Requests") }</h3>
                <ul class="plain">
                    { for view.stories.iter().map(|story| html! {
                        <li>{ request_link(driver, story.request, &story.title) }</li>
                    }) }
                </ul>
            }
        </section>
    }
}

/// A list of names and values.
fn facts<const COUNT: usize>(facts: [(&'static str, Html); COUNT]) -> Html {
    html! {
        <dl>
            { for facts.into_iter().map(|(name, value)| html! {
                <><dt>{ name }</dt><dd>{ value }</dd></>
            }) }
        </dl>
    }
}

fn head(names: &[&str]) -> Html {
    html! { <thead><tr>{ for names.iter().map(|name| html! { <th>{ *name }</th> }) }</tr></thead> }
}
