//! Own numbers: a form for the values of an exercise, with its line and its link.

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::state::Practice;
use super::{on, seed};
use crate::ui::driver::{Service, use_driver};
use crate::ui::platform;
use crate::ui::share::CopyBlock;
use crate::ui::widgets::fields::{edit, problem, typed_value};
use crate::ui::widgets::hooks::use_flag;
use ringscope_course::practice::{Exercise, Field, Line};
use ringscope_page::address::Activity;
use ringscope_page::text;

#[autoprops]
#[component]
pub fn OwnNumbers(line: &Line) -> Html {
    let driver = &use_driver();
    let (fields, mut own) = (line.kind.fields(), Line::new(line.kind));
    let typed = use_state(|| Vec::from_iter(fields.iter().map(|it| line.get(it.name).to_owned())));
    let (seed, was_sent) = (use_state(seed), use_flag(false));
    fields.iter().zip(&*typed).for_each(|(field, value)| own.set_typed(field.name, value));
    let completed =
        Exercise::draw(&own, 2, *seed).map(|it| it.line.to_string()).map_err(|it| it.message);
    let (chosen, sent) = (completed.clone(), was_sent.setter());
    let onsubmit = driver.on(move |driver, event: SubmitEvent| {
        event.prevent_default();
        sent.set(true);
        chosen.iter().for_each(|line| Practice::of(driver).choose(Some(line)));
    });
    let field = |(at, field): (usize, &Field)| {
        let oninput = edit(&typed, move |it, event| it[at] = typed_value(&event));
        html! {
            <label>{ text::of(field.label) }
                <input name={field.name} value={typed[at].clone()} placeholder={field.example} dir="ltr" spellcheck="false"
                    autocomplete="off" autocapitalize="off" aria-describedby="own-numbers-problem" {oninput} />
            </label>
        }
    };
    html! {
        <form class="card own-numbers" {onsubmit}>
            <h3 id="own-numbers-title" tabindex="-1">{ text!("Own numbers") }</h3>
            <p class="hint">{ text!("Enter the exercise from your own sheet. An empty field gets a random value.") }{ " " }{ line.kind.limit() }</p>
            { for fields.iter().enumerate().map(field) }
            { problem("own-numbers-problem", completed.as_ref().err().filter(|_| *was_sent)) }
            <div class="buttons">
                <button type="submit" class="primary">{ text!("Show exercise") }</button>
                <button type="button" onclick={on(driver, |it| it.edit(false))}>{ text!("Cancel") }</button>
            </div>
            if let Ok(line) = completed {
                <CopyBlock id="exercise-link" name={text!("Link to this exercise")} rows="2"
                    text={platform::page_address() + &Activity::Exercise.query("", Some(&line))} />
                <CopyBlock id="exercise-line" name={text!("Line for a lesson or a course page")} rows="2" text={line} />
            }
        </form>
    }
}
