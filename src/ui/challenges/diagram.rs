//! The diagram of a puzzle, in the place of the ring.

use web_sys::Element;
use yew::prelude::*;

use super::choices::button;
use super::state::{Challenges, Open};
use crate::lab::challenge::puzzle::State;
use crate::ui::driver::{Feature, Handle};
use crate::ui::platform;
use crate::ui::widgets::PanelProps;
use ringscope_page::challenges::Playing;
use ringscope_page::challenges::diagram::{Card, cards, middle};
use ringscope_page::challenges::tree::{Finding, Part};
use ringscope_page::session::{Action, Choice};
use ringscope_page::story::Tone;

#[component]
pub fn Diagram(props: &PanelProps) -> Html {
    let (driver, root) = (&props.driver, use_node_ref());
    let (diagram, moves) = match &Challenges::of(driver).state.borrow().open {
        Some(Open { playing: Playing::Puzzle(it), .. }) => {
            let diagram = match &it.attempt.state {
                State::Hashes(hashes) => tree(&Part::root(hashes), it.takes_moves(), driver),
                State::Clocks(clocks) => versions(&cards(clocks), it.takes_moves(), driver),
                State::Design(_) | State::Replicas(_) => Html::default(),
            };
            (diagram, it.attempt.moves.len())
        }
        _ => Default::default(),
    };
    use_effect_with((root.clone(), moves), keep_focus);
    html! { <div ref={root} class="puzzle-diagram" tabindex="0">{ diagram }</div> }
}

fn tree(part: &Part, is_on: bool, driver: &Handle) -> Html {
    let finding = match part.finding {
        Finding::Unknown => None,
        Finding::Differs => Some("differs"),
        Finding::Equal => Some("is-equal"),
        Finding::Suspect => Some("is-suspect"),
        Finding::Repaired => Some("is-repaired"),
    };
    let target = |choice: &Option<Choice>, face: &str| {
        let Choice { id, label, .. } = choice.clone().filter(|_| is_on)?;
        let onclick = driver.performs(Action::Choose(id.clone()));
        Some(html! {
            <button type="button" data-choice={id} title={label.clone()} aria-label={label}
                {onclick}>{ face.to_owned() }</button>
        })
    };
    let answer = part.answer.clone().map(|(sign, words)| {
        html! { <b role="img" title={words.clone()} aria-label={words}>{ sign }</b> }
    });
    let (path, below) = match &part.halves[..] {
        [left, right] => {
            let x = 500 * left.width / (left.width + right.width);
            let halves = [left, right].map(|half| tree(half, is_on, driver));
            (format!("M{x} 1L500 0L{} 1", x + 500), html! { <div>{ for halves }</div> })
        }
        _ => {
            let sign = if part.finding == Finding::Repaired { "✓ " } else { "" };
            let name = html! { <span>{ sign }{ part.keys.clone() }</span> };
            (
                "M500 0v1".to_owned(),
                html! { <p>{ target(&part.send, &part.keys).unwrap_or(name) }</p> },
            )
        }
    };
    html! {
        <div class={classes!("tree-part", finding)} style={format!("flex-grow:{}", part.width)}>
            { answer.or_else(|| target(&part.ask, "?")).unwrap_or_default() }
            <svg viewBox="0 0 1000 1" preserveAspectRatio="none" aria-hidden="true"><path d={path} /></svg>
            { below }
        </div>
    }
}

fn versions(cards: &[Card], is_on: bool, driver: &Handle) -> Html {
    let row = |row| {
        let own = || (0..cards.len()).filter(|at| cards[*at].row == row);
        let lines = own().flat_map(|at| cards[at].parents.iter().map(move |parent| [*parent, at]));
        let lines = lines.filter(|[parent, _]| cards[*parent].row + 1 == row).map(|ends| {
            let [x1, x2] = ends.map(|at| format!("{}%", middle(cards, at)));
            html! { <line {x1} {x2} y1="0" y2="100%" /> }
        });
        html! {
            <div key={row} class="puzzle-row">
                if row > 0 { <svg aria-hidden="true">{ for lines }</svg> }
                <div>{ for own().map(|at| card(&cards[at], is_on, driver)) }</div>
            </div>
        }
    };
    (0..cards.iter().map(|it| it.row + 1).max().unwrap_or(0)).map(row).collect()
}

fn card(card: &Card, is_on: bool, driver: &Handle) -> Html {
    let tone = match card.tone {
        Tone::Plain | Tone::Warn => None,
        Tone::Good => Some("is-good"),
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

/// If a move has removed its own button, the focus goes to where the search goes on.
fn keep_focus((root, moves): &(NodeRef, usize)) {
    let root = root.cast::<Element>().filter(|_| platform::is_nothing_focused() && *moves > 0);
    let button =
        root.map(|it| it.query_selector(".is-suspect > * button").ok().flatten().unwrap_or(it));
    platform::focus_on(button);
}
