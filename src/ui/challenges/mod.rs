//! The challenges of the place Learn: their list, and the open one.

mod fix;
mod list;
mod open;
mod state;

use yew::prelude::*;

use super::driver::{Feature, Handle};
use super::platform::parts::{Later, part};
use super::widgets::{Draw, PanelProps};
use state::Challenges;

part!(pub PANEL: Draw = |props| html! { <Panel ..props.clone() /> }, in challenges);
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
    use_effect(move || focused.move_focus());
    let state = challenges.state.borrow();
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
