//! The ring's card in a challenge: a second picture, the turns so far, and the buttons.

use std::rc::Rc;

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::choices::buttons;
use super::diagram::Diagram;
use super::puzzle::settings;
use super::state::Open;
use crate::ui::driver::Handle;
use crate::ui::ring::{Mark, legend_keys};
use crate::ui::views;
use crate::ui::widgets::PanelContext;
use crate::ui::widgets::drawing::element;
use crate::ui::widgets::hooks::use_size;
use ringscope_course::challenges::picture::Still;
use ringscope_course::challenges::{Play, Playing, Source, turns};
use ringscope_page::ring::draw::legend;
use ringscope_page::ring::scene::Scene;
use ringscope_page::session::{Action, Shows};
use ringscope_page::text;
use ringscope_page::views::Kind;

pub fn board(open: &Open, panel: &PanelContext) -> Html {
    let Some(board) = &panel.view.scene.board else { return Html::default() };
    let pictures = match (&open.playing, Kind::named(open.playing.view())) {
        _ if board.shows == Shows::Diagram => html! { <Diagram ..panel.props() /> },
        _ if open.is_in_playground || board.has_secret() => Html::default(),
        (Playing::Game(play), _) => {
            html! { <>{ comparison(play) }{ votes(&panel.view.scene) }{ past(play, &panel.driver) }</> }
        }
        (Playing::Puzzle(_), Some(kind)) => html! { <views::Alone {kind} panel={panel.props()} /> },
        (Playing::Puzzle(_), None) => Html::default(),
    };
    html! {
        <>
            { pictures }
            if let Playing::Puzzle(solving) = &open.playing { { settings(solving, panel) } }
            <div class="steps is-game" role="group" aria-label={text!("Actions")}>
                { buttons(board, None, &panel.driver) }
            </div>
        </>
    }
}

/// The turns so far. A click goes back to one.
fn past(play: &Play, driver: &Handle) -> Html {
    let game = play.seen();
    let cards = (0..game.turns.len()).zip(1..).map(|(turn, number): (_, u16)| {
        html! {
            <button type="button" title={text!("Go back to this turn")} aria-current={(number == game.turn).then_some("step")}
                onclick={driver.performs(Action::Choose(number.to_string()))}>
                <i>{ number }</i>
                <span><b>{ turns::moves(game, Some(number)) }</b>{ turns::events(game, turn) }</span>
            </button>
        }
    });
    html! {
        <div class="challenge-turns" role="group" aria-label={text!("Turns")}>
            <div>
                { for cards }
                if game.is_won.is_some() && play.challenge().judges_replicas() {
                    <p>{ text!("All faults end, and the replicas have a minute for repairs") }</p>
                }
            </div>
        </div>
    }
}

/// The end of the attack without the fix, and the caption of the stage, which shows it with the fix.
fn comparison(play: &Play) -> Html {
    let Some(trial) = &play.trial else { return Html::default() };
    html! {
        <>
            if let Some(still) = trial.before.clone().filter(|_| play.source == Source::Repeat) {
                <p class="challenge-caption is-before">{ text!("Before: {harm}", harm = still.sentence) }</p>
                <Before {still} />
            }
            <p class="challenge-caption">{ text!("After the fix: {fix}", fix = trial.label()) }</p>
        </>
    }
}

#[autoprops]
#[component]
fn Before(still: &Rc<Still>) -> Html {
    let room = use_node_ref();
    let (view_box, drawing) = still.drawn(use_size(&room));
    html! {
        <div ref={room} class="challenge-before">
            <svg class="ring-layer" viewBox={view_box} role="img" aria-label={still.sentence.clone()} translate="no">
                { element(drawing) }
            </svg>
        </div>
    }
}

/// The key to the marks of votes in the picture. It keeps its line while there are none.
fn votes(scene: &Scene) -> Html {
    let marks: Vec<Mark> =
        scene.story.iter().flat_map(|it| &it.ballots).filter_map(Mark::on_box).collect();
    let keys = Mark::ALL.into_iter().filter(|it| marks.contains(it)).map(legend::vote);
    html! { <div class="challenge-votes">{ legend_keys(keys.collect()) }</div> }
}
