//! Suggested next steps: three buttons below the ring. In present mode they are actions for a
//! lecture, each with a key.

use std::cell::Cell;

use yew::prelude::*;

use crate::browser::driver::{Access, Feature};
use crate::browser::widgets::PanelProps;
use ringscope_page::ring::suggestions::{Suggestion, actions, suggestions};
use ringscope_page::session::Action;
use ringscope_page::text;

/// The user's way through the suggested steps.
pub struct Suggestions {
    driver: Access,
    followed: Cell<usize>,
}

impl Feature for Suggestions {
    fn new(driver: Access) -> Self {
        Self { driver, followed: Cell::new(0) }
    }
}

impl Suggestions {
    /// How many steps were used.
    pub fn followed(&self) -> usize {
        self.followed.get()
    }

    /// Runs the commands of a step, up to the first that fails.
    pub fn follow(&self, step: &Suggestion) {
        self.followed.update(|followed| followed + 1);
        let _ = step.lines.iter().try_for_each(|line| self.driver.run(line));
        self.driver.redraw();
    }

    /// Begins with the first step again.
    pub fn restart(&self) {
        self.followed.set(0);
        self.driver.redraw();
    }
}

pub fn next_steps(props: &PanelProps) -> Html {
    let all = suggestions(&props.view.scene);
    let next = Suggestions::of(&props.driver).followed() % all.len().max(1);
    let buttons = all
        .into_iter()
        .enumerate()
        .map(|(at, suggestion)| button(props, suggestion, at == next, false));
    html! {
        <div class="steps" role="group" aria-label={text!("Next steps")}>{ for buttons }</div>
    }
}

/// The actions for a lecture, with their keys. Reading is always among them.
pub fn present_steps(props: &PanelProps) -> Html {
    let buttons = actions(&props.view.scene)
        .into_iter()
        .map(|suggestion| button(props, suggestion, false, true));
    let step = props.driver.on_click(|driver| driver.perform(Action::Step));
    html! {
        <div class="steps is-presented" role="group" aria-label={text!("Actions")}>
            { for buttons }
            <button type="button" onclick={step}>{ text!("Step") }{ " " }<kbd>{ "." }</kbd></button>
        </div>
    }
}

fn button(props: &PanelProps, suggestion: Suggestion, is_next: bool, has_key: bool) -> Html {
    let Suggestion { title, key, .. } = suggestion.clone();
    let driver = props.driver.clone();
    let onclick = move |_: MouseEvent| Suggestions::of(&driver).follow(&suggestion);
    html! {
        <button type="button" class={classes!("next", is_next.then_some("primary"))} data-step={key} {onclick}>
            { title }if has_key { { " " }<kbd>{ key }</kbd> }
        </button>
    }
}
