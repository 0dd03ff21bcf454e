//! The items outside the band: dots with their names, or their density. Redrawn only when they change.

use std::rc::Rc;
use std::sync::Arc;

use yew::prelude::*;

use super::Layout;
use crate::base::{NodeId, tenths};
use crate::browser::driver::Handle;
use crate::ring::PreferenceLists;
use crate::storage::ItemKey;
use ringscope_page::drawing::geometry::{
    BAND_INNER, BAND_MIDDLE, BAND_OUTER, ITEM_RADIUS, NAME_RADIUS, at_turn,
};
use ringscope_page::drawing::palette::{self, COLOURS};
use ringscope_page::drawing::paths::{font_size, push_sector};
use ringscope_page::ring::items::{Density, Dot, Items, SECTORS, State};
use ringscope_page::ring::names::{Name, Names};
use ringscope_page::ring::scene::EntryMark;
use ringscope_page::ring::touch::{Span, token_at};
use ringscope_page::session::Action;
use ringscope_page::session::selection::Selection;
use ringscope_page::text;
use ringscope_page::text::counts;

#[derive(Properties, PartialEq)]
pub(super) struct ItemsProps {
    pub items: Items,
    pub hot: Vec<(ItemKey, u8)>,
    pub focus: Option<ItemKey>,
    /// The names of the indexes, at the entries of the item in focus.
    pub entries: Vec<(String, f64)>,
    /// The parts of the ring whose items light up.
    pub lit: Vec<Span>,
    pub layout: Layout,
    pub driver: Handle,
}

#[component]
pub(super) fn ItemMarks(props: &ItemsProps) -> Html {
    let ItemsProps { layout, driver, .. } = props;
    let dots = props.items.dots();
    let mut names = Names::new(*layout);
    let focus = props.focus.as_ref().map(|key| {
        let dot = dots.iter().find(|dot| dot.key.position == key.position);
        marker(
            key,
            dot,
            names.place_first(&key.in_table(), dot.map_or("", suffix), key.position.turn()),
            props,
        )
    });
    let is_other =
        |key: &ItemKey| props.focus.as_ref().is_none_or(|it| it.position != key.position);
    let hot = props.hot.iter().map(|(key, share)| {
        let name = is_other(key).then(|| {
            let suffixes = [format!(" {share}%"), String::new()];
            suffixes.iter().find_map(|it| names.place(&key.in_table(), it, key.position.turn()))
        });
        glow(key, *share, name.flatten(), driver)
    });
    let hot: Html = hot.collect();
    let entries = props.entries.iter().filter_map(|(index, turn)| names.place(index, "", *turn));
    let entries: Html = entries.map(|name| words(Some(name))).collect();
    let lit =
        |dot: &Dot| props.lit.iter().find(|span| span.contains(dot.key.position)).map(|it| it.node);
    let mut placed: Vec<Option<Name>> = vec![None; dots.len()];
    // Items that light up get their names first, and then those in an unusual state.
    let urgency =
        |dot: &Dot| if lit(dot).is_some() { 2 } else { u8::from(dot.state != State::Stored) };
    for turn in [2, 1, 0] {
        for (dot, name) in dots.iter().zip(&mut placed) {
            let is_named = is_other(&dot.key) && props.hot.iter().all(|(key, _)| *key != dot.key);
            if is_named && urgency(dot) == turn {
                *name = names.place(
                    &dot.key.key().partition().to_string(),
                    suffix(dot),
                    dot.key.position.turn(),
                );
            }
        }
    }
    let marks = dots.iter().zip(placed).map(|(it, name)| dot(it, lit(it), name, props));
    html! {
        <g class={classes!("items", (!props.lit.is_empty()).then_some("has-lit"))} style={font_size(layout.font)}
           aria-hidden="true" translate="no">
            <g>{ for marks }</g>
            <g>{ hot }</g>
            <g class="entry-names">{ entries }</g>
            { for focus }
        </g>
    }
}

fn suffix(dot: &Dot) -> &'static str {
    if dot.state == State::Differs { "≠" } else { "" }
}

fn words(name: Option<Name>) -> Html {
    let Some(Name { text, at }) = name else { return Html::default() };
    html! { <text x={tenths(at.x)} y={tenths(at.y)} dy=".35em">{ text }</text> }
}

fn disc(class: &'static str, key: &ItemKey, radius: f64) -> Html {
    let at = at_turn(key.position.turn(), ITEM_RADIUS);
    html! { <circle {class} cx={tenths(at.x)} cy={tenths(at.y)} r={tenths(radius)} /> }
}

fn state_class(state: State) -> Option<&'static str> {
    match state {
        State::Stored => None,
        State::Differs => Some("is-differing"),
        State::Expired => Some("is-expired"),
        State::Deleted => Some("is-deleted"),
    }
}

fn on_click(key: &ItemKey, driver: &Handle) -> Callback<MouseEvent> {
    let (key, driver) = (key.clone(), driver.clone());
    Callback::from(move |_| driver.perform(Action::Focus(key.clone())))
}

/// `lit`: the node in whose colour it lights up.
fn dot(dot: &Dot, lit: Option<NodeId>, name: Option<Name>, props: &ItemsProps) -> Html {
    let state = match dot.state {
        State::Stored if dot.count > 1 => counts::items(dot.count),
        State::Stored => text!("Click to select it").to_owned(),
        State::Differs => text!("Its replicas differ").to_owned(),
        State::Expired => text!("expired").to_owned(),
        State::Deleted => text!("deleted").to_owned(),
    };
    let radius = props.layout.font * if lit.is_some() { 0.3 } else { 0.21 };
    html! {
        <g class={classes!("item", state_class(dot.state), lit.map(|_| "is-lit"))}
           style={palette::style(lit.unwrap_or(dot.node))} onclick={on_click(&dot.key, &props.driver)}>
            <title>{ format!("{}: {state}", dot.key) }</title>
            { disc("item-dot", &dot.key, radius.min(10.0)) }
            { words(name) }
        </g>
    }
}

fn glow(key: &ItemKey, share: u8, name: Option<Name>, driver: &Handle) -> Html {
    html! {
        <g class="item is-hot" onclick={on_click(key, driver)}>
            <title>{ text!("{key}: {share}% of the requests", key, share) }</title>
            { disc("item-glow", key, 15.0 + f64::from(share.min(40)) * 0.5) }
            { disc("item-dot", key, 7.0) }
            { words(name) }
        </g>
    }
}

/// The item in focus. A click opens it in the inspector.
fn marker(key: &ItemKey, dot: Option<&Dot>, name: Name, props: &ItemsProps) -> Html {
    let onclick = {
        let (driver, key) = (props.driver.clone(), key.clone());
        move |_: MouseEvent| driver.select(Some(Selection::Item(key.clone())))
    };
    html! {
        <g class={classes!("walk-key", dot.and_then(|dot| state_class(dot.state)))} {onclick}>
            <title>{ text!("{key}: click to inspect it", key) }</title>
            { disc("walk-pin", key, 9.5) }
            { words(Some(name)) }
        </g>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct DensityProps {
    /// It changes when the density has to be counted again.
    pub revision: (u64, usize),
    pub lists: Arc<PreferenceLists>,
    pub driver: Handle,
}

/// A bar for the items of each sector, in the colour of replica 1 in its middle.
#[component]
pub(super) fn DensityBand(props: &DensityProps) -> Html {
    let sectors: Rc<Vec<u32>> = use_memo(props.revision, |_| props.driver.ask(Density));
    let (inner, most) = (BAND_OUTER + 3.0, sectors.iter().copied().max().unwrap_or(0).max(1));
    let mut paths = vec![String::new(); COLOURS];
    for (at, count) in sectors.iter().enumerate().filter(|(_, count)| **count > 0) {
        let [from, middle, to] = [0.1, 0.5, 0.9].map(|share| (at as f64 + share) / SECTORS as f64);
        let outer = inner + 2.0 + (NAME_RADIUS - inner - 3.0) * f64::from(*count) / f64::from(most);
        let node = props.lists.at(token_at(middle))[0];
        push_sector(&mut paths[palette::colour(node)], from, to, inner, outer);
    }
    let bars = paths
        .into_iter()
        .zip(0..)
        .map(|(d, colour)| html! { <path {d} style={palette::style(NodeId(colour))} /> });
    html! {
        <g class="item-density">
            <title>{ text!("Items: the higher a bar, the more. Click to select one.") }</title>
            { for bars }
        </g>
    }
}

// The index entries of the item in focus. Each has its own key, and so its own place on the ring. Its
// diamond is hollow while some of its replicas are behind.

/// Half the width of a diamond, in turns.
const HALF: f64 = 0.006;

pub(super) fn mark(entry: &EntryMark, driver: &Handle) -> Html {
    let turn = entry.key.position.turn();
    let [a, b, c, d] = [
        at_turn(turn, BAND_OUTER + 7.0),
        at_turn(turn + HALF, BAND_MIDDLE),
        at_turn(turn, BAND_INNER - 7.0),
        at_turn(turn - HALF, BAND_MIDDLE),
    ];
    let onclick = {
        let (driver, key) = (driver.clone(), entry.key.clone());
        move |_: MouseEvent| driver.perform(Action::Focus(key.clone()))
    };
    let class = classes!("entry-mark", (entry.in_step < entry.owners).then_some("is-behind"));
    html! {
        <g {class} {onclick}>
            <title>{ entry.words() }</title>
            <path d={format!("M{a}L{b}L{c}L{d}Z")} />
        </g>
    }
}
