//! The diagram of a puzzle, in the place of the ring.

use web_sys::Element;
use yew::prelude::*;

use super::choices::button;
use super::state::{ChallengeState, Open};
use crate::lab::challenge::puzzle::State;
use crate::ui::driver::Handle;
use crate::ui::platform;
use crate::ui::widgets::board::{Board, Drawn};
use crate::ui::widgets::drawing::facts;
use crate::ui::widgets::{PanelProps, use_panel};
use ringscope_course::challenges::Playing;
use ringscope_course::challenges::diagram::{self, Buttons};
use ringscope_course::challenges::tree::Part;
use ringscope_page::drawing::picture::{Area, Picture};
use ringscope_page::session::{Action, Choice};

#[component]
pub fn Diagram(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let (driver, root) = (panel.driver.clone(), use_node_ref());
    let (state, is_on, moves) = match &driver.get::<ChallengeState>().open {
        Some(Open { playing: Playing::Puzzle(it), .. }) => {
            (Some(it.attempt.state.clone()), it.takes_moves(), it.attempt.moves.len())
        }
        _ => Default::default(),
    };
    use_effect_with((root.clone(), moves), keep_focus);
    let answers = match &state {
        Some(State::Hashes(hashes)) => {
            Some(Part::root(hashes).draw([320.0, 0.0]).0.facts).filter(|it| !it.rows.is_empty())
        }
        _ => None,
    };
    let draw = Callback::from(move |size| match &state {
        Some(State::Hashes(hashes)) => tree(Part::root(hashes).draw(size), is_on, &driver),
        Some(State::Clocks(clocks)) => versions(diagram::draw(clocks, size), is_on, &driver),
        _ => Drawn { picture: Picture::default(), controls: Vec::new() },
    });
    html! {
        <div ref={root} class="puzzle-diagram" tabindex="0">
            <Board {draw} />
            if let Some(answers) = answers { <div class="aloud">{ facts(&answers) }</div> }
        </div>
    }
}

fn tree(
    (picture, buttons): (Picture, Vec<(Area, Choice, String)>),
    is_on: bool,
    driver: &Handle,
) -> Drawn {
    let control = |(area, Choice { id, label, .. }, face): (Area, Choice, String)| {
        let onclick = driver.performs(Action::Choose(id.clone()));
        let button = html! {
            <button type="button" class="primary tree-button" data-choice={id} title={label.clone()} aria-label={label.clone()} {onclick}>{ face }</button>
        };
        (label, area, button)
    };
    Drawn { picture, controls: buttons.into_iter().filter(|_| is_on).map(control).collect() }
}

fn versions((picture, cards): (Picture, Vec<Buttons>), is_on: bool, driver: &Handle) -> Drawn {
    let control = |(at, Buttons { area, label, choices }): (usize, Buttons)| {
        let buttons = choices.into_iter().map(|(mut choice, is_pressed)| {
            choice.is_enabled &= is_on;
            button(&choice, is_pressed, driver)
        });
        (
            at.to_string(),
            area,
            html! { <div class="puzzle-card" role="group" aria-label={label}>{ for buttons }</div> },
        )
    };
    Drawn { picture, controls: cards.into_iter().enumerate().map(control).collect() }
}

/// If a move has removed its own button, the focus goes to where the search goes on, which has the first one.
fn keep_focus((root, moves): &(NodeRef, usize)) {
    let root = root.cast::<Element>().filter(|_| platform::is_nothing_focused() && *moves > 0);
    platform::focus_on(
        root.map(|it| it.query_selector(".tree-button").ok().flatten().unwrap_or(it)),
    );
}
