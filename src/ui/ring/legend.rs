//! The legend: the cards, messages and marks of the ring, as the ring draws them.

use yew::prelude::*;

use crate::base::tenths;
use crate::ring::Placement;
use crate::ui::widgets::drawing::element;
use ringscope_page::ring::draw::legend::{self, Key};
use ringscope_page::text;

#[derive(Properties, PartialEq)]
pub struct LegendProps {
    pub placement: Placement,
    /// Whether ownership has changed, or is changing.
    pub is_elastic: bool,
    #[prop_or_default]
    pub has_partitions: bool,
}

#[component]
pub fn MessageLegend(props: &LegendProps) -> Html {
    let section =
        |title: &'static str, body: Html| html! { <section><h3>{ title }</h3>{ body }</section> };
    let placement = match props.placement {
        _ if props.has_partitions => text!(
            "With leaders, the arcs are the partitions P1, P2 and so on, each in the colour of its leader."
        ),
        Placement::RandomTokens => text!("The tokens are random, so the ranges differ in size."),
        Placement::EvenTokens => {
            text!("The first tokens are evenly spaced. A new node halves the longest range.")
        }
        Placement::EqualRanges => text!("The ranges are equal, and assigned to the nodes in turn."),
    };
    html! {
        <div class="legend">
            { section(text!("Ring"), html! {
                <p>
                    { text!("Each arc is a token range in the colour of its node, and ends at a token. It is grey \
                       while its node is down. Each dot is an item; a hollow one is deleted or expired.") }
                    { " " }{ placement }
                    if props.is_elastic {
                        { " " }{ text!("The strip outside the band has the colour of the new replica, and fills as items arrive.") }
                    }
                </p>
            }) }
            { section(text!("Versions"), keys(legend::cards())) }
            { section(text!("Messages"), html! {
                <>
                    <p>{ text!("A message shows its value if it has one, and leaves a trail. Those of \
                        other requests are only a small shape, which is hollow for a response.") }</p>
                    { keys(legend::messages(props.is_elastic)) }
                </>
            }) }
            { section(text!("Votes"), keys(legend::votes())) }
            { section(text!("Node status"), keys(legend::badges())) }
        </div>
    }
}

/// A list of pictures with their meanings.
pub fn keys(keys: Vec<Key>) -> Html {
    let entry = |Key { element: picture, area, words }| {
        let area = area.grown(1.0);
        let ([width, height], [corner, _]) = (area.size.map(tenths), area.corners());
        html! {
            <li>
                <span><svg viewBox={format!("{corner} {width} {height}")} {width} {height} aria-hidden="true">{ element(picture) }</svg></span>
                { words }
            </li>
        }
    };
    html! { <ul class="unmarked legend-keys">{ for keys.into_iter().map(entry) }</ul> }
}
