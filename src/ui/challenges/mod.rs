//! The challenges: their map, and the open one on a screen of its own or in the playground.

mod board;
mod choices;
mod diagram;
mod fix;
mod head;
mod map;
mod moves;
mod open;
mod overlap;
mod puzzle;
mod reward;
mod state;

use yew::prelude::*;

use super::driver::{Handle, Service};
use super::platform;
use super::platform::parts::{Later, part};
use super::widgets::frame::{self, Enter, Frame};
use super::widgets::goals::goal;
use super::widgets::hooks::reveal;
use super::widgets::{Draw, Fill, Handover, PanelContext, PanelProps, Slot, use_panel};
use ringscope_page::address::{Activity, Destination};
use ringscope_page::learn::CHALLENGES;
use ringscope_page::text;
pub use state::Challenges;
use state::{ChallengeState, Open};

pub static FRAME: Frame = Frame {
    activity: Activity::Challenge,
    tab: CHALLENGES,
    panel: &PANEL,
    slots: &SLOTS,
    opening: &ENTER,
};

part!(pub PANEL: Draw = |panel| html! { <Panel ..panel.props() /> }, in challenges);
part!(SLOTS: Fill = fill, in challenges);
part!(ENTER: Enter = |driver| Box::pin(Challenges::of(driver).follow_address()), in challenges);
part!(
    CHOOSE: fn(&Handle, String) -> Later<()> = |driver, name| Box::pin(Challenges::of(driver).open_in_course(name)),
    in challenges
);

/// Opens the challenge that the course has handed over. If its code cannot be fetched, its tab says so.
pub fn open_for_course(driver: &Handle) {
    let (driver, Some(name)) = (driver.clone(), Handover::change(driver, |it| it.of_course.take()))
    else {
        return;
    };
    wasm_bindgen_futures::spawn_local(async move {
        match PANEL.load().await.and(CHOOSE.load().await) {
            Ok(choose) => choose(&driver, name).await,
            Err(_) => driver.open(Destination::Tab(CHALLENGES)),
        }
    });
}

fn fill(slot: Slot, panel: &PanelContext) -> Html {
    let (state, driver) = (panel.driver.get::<ChallengeState>(), &panel.driver);
    match (slot, &state.open) {
        (Slot::Header, None) => head::of_map(&state),
        (Slot::Header, Some(open)) => head::of_challenge(open, state.is_in_course, driver),
        (Slot::Menu, Some(open)) => head::menu(open, driver),
        (Slot::Moves(room), Some(_)) => html! { <moves::Moves {room} panel={panel.props()} /> },
        (Slot::Board, Some(open)) => board::board(open, panel),
        (Slot::Strip | Slot::Drawer, _) | (_, None) => Html::default(),
    }
}

#[component]
fn Panel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let challenges = Challenges::of(&panel.driver);
    let (shown, focused) = (challenges.clone(), challenges);
    use_effect_with(panel.is_hidden, move |is_hidden| {
        if !is_hidden {
            wasm_bindgen_futures::spawn_local(shown.follow_address());
        }
    });
    use_effect(move || {
        focused.take_file();
        focused.move_focus();
    });
    let state = panel.driver.get::<ChallengeState>();
    // The map and all challenges share one element that scrolls.
    use_effect_with(state.open.as_ref().map(|it| (it.origin.name().to_owned(), it.phase)), |_| {
        platform::document()
            .get_element_by_id("panel-challenges")
            .inspect(|it| it.set_scroll_top(0));
    });
    match &state.open {
        _ if panel.is_hidden => Html::default(),
        Some(open) => open::challenge(open, &state, panel),
        None => map::map(&state, &panel.driver),
    }
}

/// Returns the click handler of a button.
fn on(driver: &Handle, act: impl Fn(&std::rc::Rc<Challenges>) + 'static) -> Callback<MouseEvent> {
    driver.on_click(move |driver| act(&Challenges::of(driver)))
}

fn problem(state: &ChallengeState) -> Html {
    frame::problem("challenge-problem", state.problem.as_ref())
}

fn tips(tips: &[String], task: usize, open: &Open, driver: &Handle) -> Html {
    let more = on(driver, move |challenges| {
        challenges.change(|open| {
            open.tips[task] += 1;
            Ok(())
        });
        reveal(".challenge-tips");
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
