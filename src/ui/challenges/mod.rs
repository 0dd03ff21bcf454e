//! The challenges of the place Learn: their list, the open one, and the parts that games and puzzles
//! share.

mod diagram;
mod fix;
mod list;
mod open;
mod puzzle;
mod state;

use yew::prelude::*;

use super::driver::{Feature, Handle};
use super::platform;
use super::platform::parts::{Later, part};
use super::widgets::{Draw, PanelProps};
use crate::browser::ring::board::buttons;
use ringscope_page::address::Destination;
use ringscope_page::text;
pub use state::Challenges;
use state::Open;

part!(pub PANEL: Draw = |props| html! { <Panel ..props.clone() /> }, in challenges);
part!(pub DIAGRAM: Draw = |props| html! { <diagram::Diagram ..props.clone() /> }, in challenges);
part!(
    ENTER: fn(&Handle) -> Later<()> = |driver| Box::pin(Challenges::of(driver).follow_address()),
    in challenges
);

/// Opens the challenge that the address names, before the page is drawn. If the code cannot be fetched,
/// the tab says so.
pub async fn enter(driver: &Handle) {
    if PANEL.load().await.is_ok()
        && let Ok(enter) = ENTER.load().await
    {
        enter(driver).await;
    }
}

#[component]
fn Panel(props: &PanelProps) -> Html {
    let challenges = Challenges::of(&props.driver);
    let (shown, focused) = (challenges.clone(), challenges.clone());
    use_effect_with(props.is_hidden, move |is_hidden| {
        if !is_hidden {
            wasm_bindgen_futures::spawn_local(shown.follow_address());
        }
    });
    use_effect(move || {
        focused.take_file();
        focused.move_focus();
    });
    let (state, driver) = (challenges.state.borrow(), props.driver.clone());
    // Where ring and view share a card. A table's history cannot be read from the ring.
    let needs_view = state.open.as_ref().map(|it| it.playing.view() == "history");
    use_effect_with(needs_view, move |needs_view| {
        if let Some(shown) =
            needs_view.map(|it| if it { Destination::Timeline } else { Destination::Ring })
        {
            // After a link, the driver starts later than this effect.
            platform::after(0, move || driver.open(shown));
        }
    });
    match &state.open {
        _ if props.is_hidden => Html::default(),
        Some(open) => open::challenge(open, &state, props),
        None => list::list(&state, &props.driver),
    }
}

/// Returns the click handler of a button.
fn on(driver: &Handle, act: impl Fn(&std::rc::Rc<Challenges>) + 'static) -> Callback<MouseEvent> {
    let driver = driver.clone();
    Callback::from(move |_| act(&Challenges::of(&driver)))
}

/// `is_judged`: whether a goal that does not hold is missed.
fn goal(words: &str, holds: bool, is_judged: bool) -> Html {
    html! {
        <li class={holds.then_some("is-reached")}>
            <span aria-hidden="true">{ if holds { "✓" } else if is_judged { "✗" } else { "○" } }</span>
            { words.to_owned() }
            if holds { <span class="aloud">{ text!("done") }</span> }
        </li>
    }
}

/// The moves of the ring's menus as a list, for keyboards and small screens.
fn moves(PanelProps { view, driver, .. }: &PanelProps) -> Html {
    let Some(board) = &view.scene.board else {
        return html! {
            <button type="button" class="primary" id="continue-challenge" onclick={on(driver, |it| it.change(|_| Ok(())))}>
                { text!("Show the challenge on the ring") }
            </button>
        };
    };
    let rows = board.titles.iter().map(|(subject, title)| {
        html! {
            <div class="challenge-move" role="group" aria-label={title.clone()}>
                <span>{ title.clone() }</span>{ buttons(board, Some(subject), driver) }
            </div>
        }
    });
    rows.collect()
}

fn tips(tips: &[String], task: usize, open: &Open, driver: &Handle) -> Html {
    let more = on(driver, move |challenges| {
        challenges.change(|open| {
            open.tips[task] += 1;
            Ok(())
        });
    });
    // The last tip gives the solution away.
    let offered = tips.len().saturating_sub(open.origin.is_task().into());
    html! {
        <div class="challenge-tips" aria-live="polite">
            { for tips.iter().take(open.tips[task]).map(|tip| html! { <p class="hint">{ tip.clone() }</p> }) }
            if open.tips[task] < offered {
                <button type="button" class="link" id="challenge-tip" onclick={more}>{ text!("Show a tip") }</button>
            }
        </div>
    }
}
