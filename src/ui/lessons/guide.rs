//! The guide for a first visit: three steps that use the buttons below the ring, and the two things to
//! do on the ring itself. It is shown until it is finished or skipped.

use yew::prelude::*;

use super::GUIDE_SEEN;
use crate::browser::driver::Feature;
use crate::browser::platform;
use crate::browser::ring::PARTITION;
use crate::browser::ring::suggestions::Suggestions;
use crate::browser::widgets::PanelProps;
use crate::protocol::Capability;
use crate::sim::ClusterConfig;
use ringscope_page::address::{Address, run_of_fragment};
use ringscope_page::ring::suggestions::{TOUR, tour};
use ringscope_page::text;

/// Returns the title and the explanation of a step, or of the end.
fn step(at: usize, config: &ClusterConfig) -> (&'static str, String) {
    let ClusterConfig { n, r, w, .. } = config;
    match at {
        0 => (
            text!("A simulated database cluster"),
            text!(
                "Each dot is an item. The next ticks clockwise name its N = {n} nodes. A write waits for \
                 W = {w} of them, a read for R = {r}.",
                n, w, r
            ),
        ),
        1 => (
            text!("Crash a replica"),
            text!("One of the {n} replicas goes down. A read still succeeds if R = {r} of them respond.", n, r),
        ),
        2 => (
            text!("Cause a stale read"),
            text!(
                "A read can also ask a single replica. That is faster, but this replica may have missed the \
                 latest write."
            ).to_owned(),
        ),
        _ => (
            text!("This is what quorums are about"),
            text!("The lessons below explain it step by step. Or try anything you like: Reset starts again.").to_owned(),
        ),
    }
}

/// Whether the guide was finished before, or the address has a run of its own to show.
fn is_unwanted() -> bool {
    platform::text_storage().read(GUIDE_SEEN).is_some()
        || run_of_fragment(&platform::fragment()).is_some()
        || Address::of_query(&platform::query()).run_options.scenario.is_some()
}

#[component]
pub fn Guide(props: &PanelProps) -> Html {
    let is_seen = use_state_eq(is_unwanted);
    // Its steps are about quorums.
    if *is_seen || !props.view.config.modes.has(Capability::Quorums) {
        return Html::default();
    }
    let (view, driver) = (&props.view, &props.driver);
    // A step stays until it has been played.
    let at = Suggestions::of(driver).followed().saturating_sub(usize::from(view.is_demonstrating));
    let (title, about) = step(at, &view.config);
    let is_over = at == TOUR.len();
    let action = tour(&view.scene).into_iter().nth(at).flatten().map(|step| {
        let (driver, title, is_playing) = (driver.clone(), step.title.clone(), view.is_demonstrating);
        let onclick = move |_: MouseEvent| {
            if !is_playing {
                Suggestions::of(&driver).follow(&step);
            }
        };
        html! { <button type="button" class="primary" id="guide-step" aria-disabled={is_playing.to_string()} {onclick}>{ title }</button> }
    });
    let catch = driver.on_click(|driver| Suggestions::of(driver).catch_message());
    let close = {
        let is_seen = is_seen.clone();
        move |_: MouseEvent| {
            platform::keep(GUIDE_SEEN, "seen");
            is_seen.set(true);
        }
    };
    html! {
        <section class="guide" id="guide" aria-label={text!("First steps")}>
            <div class="lesson-steps" aria-hidden="true">
                { for (0..TOUR.len()).map(|step| html! { <i class={(step < at).then_some("on")} /> }) }
            </div>
            <h3>{ title }</h3>
            <p>{ about }</p>
            <div class="buttons">
                { for action }
                <button type="button" id="skip-guide" class="ghost" onclick={close}>
                    { if is_over { text!("Close") } else { text!("Skip") } }
                </button>
            </div>
            <div class="guide-tools">
                <button type="button" id="guide-catch" onclick={catch}>
                    <b>{ text!("Catch a message") }</b>{ text!("Click any message to drop or delay it.") }
                </button>
                <button type="button" id="guide-partition" onclick={|_| platform::tell(PARTITION)}>
                    <b>{ text!("Partition the network") }</b>{ text!("Drag a line across the ring.") }
                </button>
            </div>
        </section>
    }
}
