//! Suggested next steps: the buttons below the ring. In present mode they are actions for a
//! lecture, each with a key.

use std::rc::Rc;

use yew::prelude::*;

use crate::ui::driver::{Access, Routine, Service};
use crate::ui::platform;
use crate::ui::widgets::PanelContext;
use ringscope_page::ring::suggestions::{Suggestion, actions, steps};
use ringscope_page::session::Action;
use ringscope_page::session::opening::is_untouched;
use ringscope_page::text;

/// Plays the suggested steps.
pub struct Suggestions {
    driver: Access,
}

impl Service for Suggestions {
    fn new(driver: Access) -> Self {
        Self { driver }
    }

    fn as_routine(self: Rc<Self>) -> Option<Rc<dyn Routine>> {
        Some(self)
    }
}

impl Routine for Suggestions {
    fn proceed(self: Rc<Self>) {
        self.run_due_lines();
    }
}

impl Suggestions {
    /// Runs the commands of a step, or begins to play them. They end with the first that fails.
    pub fn follow(&self, step: &Suggestion) {
        if step.submits_form {
            platform::click("put");
        } else if step.acts.is_empty() {
            let _ = step.lines.iter().try_for_each(|line| self.driver.run(line));
        } else {
            self.driver.session_mut().begin_demo(step.acts.clone());
            self.run_due_lines();
        }
    }

    fn run_due_lines(&self) {
        let lines = self.driver.session_mut().take_due_lines();
        if lines.iter().try_for_each(|line| self.driver.run(line)).is_err() {
            self.driver.session_mut().end_demo();
        }
    }
}

/// `last` is a further button, after those for the item.
pub fn next_steps(panel: &PanelContext, last: Html) -> Html {
    let _names = panel.view.scene.names.apply();
    let mut all = steps(&panel.view.scene);
    if panel.driver.ask(is_untouched) {
        // Like the door, Explore begins with three buttons.
        all.truncate(2);
    }
    let is_stale = panel.view.scene.story.as_ref().is_some_and(|it| it.is_stale());
    let is_any_down = panel.view.scene.focus.iter().flat_map(|it| &it.replicas).any(|it| !it.up);
    // The third button ends a fault, or its effects.
    let has_fault = is_any_down || all.iter().any(|it| it.key == "h");
    let read = all.iter().rposition(|it| is_stale && it.key.starts_with('r'));
    let next = read.unwrap_or(if has_fault { all.len().min(3).saturating_sub(1) } else { 0 });
    let next = (!panel.view.is_demonstrating).then_some(next);
    let buttons = all
        .into_iter()
        .enumerate()
        .map(|(at, suggestion)| button(panel, suggestion, Some(at) == next, false));
    html! {
        <div class="steps" role="group" aria-label={text!("Next steps")}>{ for buttons }{ last }</div>
    }
}

/// The actions for a lecture, with their keys. Reading is always among them.
pub fn present_steps(panel: &PanelContext, last: Html) -> Html {
    let _names = panel.view.scene.names.apply();
    let buttons = actions(&panel.view.scene)
        .into_iter()
        .map(|suggestion| button(panel, suggestion, false, true));
    let step = panel.driver.performs(Action::Step);
    html! {
        <div class="steps is-presented" role="group" aria-label={text!("Actions")}>
            { for buttons }
            <button type="button" onclick={step}>{ text!("Step") }{ " " }<kbd translate="no">{ "." }</kbd></button>
            { last }
        </div>
    }
}

fn button(panel: &PanelContext, suggestion: Suggestion, is_next: bool, has_key: bool) -> Html {
    let (title, key) = (suggestion.title.clone(), suggestion.key);
    let onclick = panel.driver.on_click(move |driver| Suggestions::of(driver).follow(&suggestion));
    html! {
        <button type="button" class={classes!("next", is_next.then_some("primary"))} data-step={key} {onclick}>
            { title }if has_key { { " " }<kbd translate="no">{ key }</kbd> }
        </button>
    }
}
