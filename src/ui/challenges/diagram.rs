//! The diagram of a puzzle, in the place of the ring.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::state::{Challenges, Open};
use crate::browser::driver::{Feature, Handle};
use crate::browser::platform;
use crate::browser::ring::board::button;
use crate::browser::widgets::PanelProps;
use ringscope_page::challenges::Playing;
use ringscope_page::challenges::diagram::{Card, cards, middle};
use ringscope_page::story::Tone;

#[component]
pub fn Diagram(props: &PanelProps) -> Html {
    let (cards, is_on, moves) = match &Challenges::of(&props.driver).state.borrow().open {
        Some(Open { playing: Playing::Puzzle(it), .. }) => {
            (cards(&it.attempt.state), it.takes_moves(), it.attempt.moves.len())
        }
        _ => Default::default(),
    };
    let (rows, root) = (cards.iter().map(|it| it.row + 1).max().unwrap_or(0), use_node_ref());
    use_effect_with((root.clone(), rows), move |(root, _)| follow(root, moves > 0));
    use_effect_with((root.clone(), moves), keep_focus);
    let row = |row| {
        let own = || (0..cards.len()).filter(|at| cards[*at].row == row);
        let lines = own().flat_map(|at| cards[at].parents.iter().map(move |parent| [*parent, at]));
        let lines = lines.filter(|[parent, _]| cards[*parent].row + 1 == row).map(|ends| {
            let [x1, x2] = ends.map(|at| format!("{}%", middle(&cards, at)));
            html! { <line {x1} {x2} y1="0" y2="100%" /> }
        });
        html! {
            <div key={row}>
                if row > 0 { <svg aria-hidden="true">{ for lines }</svg> }
                <div>{ for own().map(|at| card(&cards[at], is_on, &props.driver)) }</div>
            </div>
        }
    };
    html! { <div ref={root} class="puzzle-diagram" tabindex="0">{ for (0..rows).map(row) }</div> }
}

fn card(card: &Card, is_on: bool, driver: &Handle) -> Html {
    let tone = match card.tone {
        Tone::Plain => None,
        Tone::Good => Some("is-good"),
        Tone::Warn => Some("is-warn"),
        Tone::Bad => Some("is-bad"),
    };
    let buttons = card.choices.iter().cloned().map(|(mut choice, is_pressed)| {
        choice.is_enabled &= is_on;
        button(&choice, is_pressed, driver)
    });
    html! {
        <div class={classes!("puzzle-card", tone)} role="group" aria-label={format!("{}, {}", card.title, card.detail)}>
            <p><b>{ card.title.clone() }</b><span>{ card.detail.clone() }</span></p>
            <div>{ for buttons }</div>
        </div>
    }
}

/// Scrolls to a row that a move has opened.
fn follow(root: &NodeRef, has_begun: bool) {
    if let Some(root) = root.cast::<Element>() {
        root.set_scroll_top(if has_begun { root.scroll_height() } else { 0 });
    }
}

/// If a move has removed its own button, the focus goes to the last row, or else below the diagram.
fn keep_focus((root, moves): &(NodeRef, usize)) {
    let is_lost = platform::document().active_element().is_none_or(|it| it.tag_name() == "BODY");
    let root = root.cast::<Element>().filter(|_| is_lost && *moves > 0);
    let button = root.and_then(|it| {
        let last = it.query_selector(":scope > :last-child button:last-child").ok()?;
        last.or_else(|| it.next_element_sibling()?.first_element_child())
    });
    // Without the focus, the pointer still works.
    let _ = button.map(|it| it.unchecked_into::<HtmlElement>().focus());
}
