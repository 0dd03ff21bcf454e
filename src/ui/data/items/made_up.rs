//! The form that fills a table with made-up items.

use yew::prelude::*;

use super::super::controls::{button, input, remove, select};
use super::{Context, Mode};
use crate::ui::platform;
use crate::ui::widgets::fields::problem;
use ringscope_page::data::made_up::{KINDS, MadeUp, Row, is_possible};
use ringscope_page::session::opening::is_untouched;
use ringscope_page::session::{Action, PageSession};
use ringscope_page::text;

pub fn opener(context: &Context) -> Html {
    let open = context.on(|context, _| {
        let form = context.driver.ask(|it: &PageSession| MadeUp::of(it, &context.schema));
        context.change(|state| state.made_up = form);
        context.open(Mode::MakeUp, "made-up-count");
    });
    let is_offered = is_possible(&context.schema) && !context.driver.ask(is_untouched);
    html! { if is_offered { { button("make-up", "link", text!("Make up items"), open) } } }
}

pub fn form(context: &Context) -> Html {
    let submit = context.on(|context, _| fill(context));
    let add = context.set(|state, _| {
        state.made_up.rows.push(Row::default());
        platform::focus_when_drawn(&format!("made-up-name-{}", state.made_up.rows.len()));
    });
    let set = |field: fn(&mut MadeUp) -> &mut String| {
        context.set(move |state, text| *field(&mut state.made_up) = text)
    };
    let close = context.on(|context, _| context.open(Mode::List, "make-up"));
    let state = context.read();
    let MadeUp { count, seed, rows, error } = &state.made_up;
    html! {
        <form class="field-rows made-up" onsubmit={submit}>
            <h3>{ text!("Make up items") }</h3>
            <div class="pair">
                <label>{ text!("Items (at most 10,000)") }{ input("made-up-count", [text!("Items (at most 10,000)"), ""], count, None, set(|it| &mut it.count)) }</label>
                <label>{ text!("Random seed") }{ input("made-up-seed", [text!("Random seed"), ""], seed, None, set(|it| &mut it.seed)) }</label>
            </div>
            { for rows.iter().enumerate().map(|(at, it)| row(context, at, it)) }
            <div class="buttons">{ button("add-made-up", "link", text!("+ Attribute"), add) }</div>
            <div class="buttons pinned">
                { problem("made-up-problem", error.as_ref()) }
                <button id="fill" type="submit" class="primary">{ text!("Add items") }</button>
                { button("close-form", "link", text!("Close"), close) }
            </div>
        </form>
    }
}

fn row(context: &Context, at: usize, row: &Row) -> Html {
    let number = at + 1;
    let id = |name| format!("made-up-{name}-{number}");
    let set = |field: fn(&mut Row) -> &mut String| {
        context.set(move |state, text| *field(&mut state.made_up.rows[at]) = text)
    };
    let kinds = KINDS.map(|(word, label)| (word, text::of(label)));
    let is_key = context.schema.key_attributes().any(|key| *key.name == *row.name);
    let field = |name, label: &str, hint, value: &str, set| {
        html! { <label class="check">{ label }{ input(&id(name), [label, hint], value, None, set) }</label> }
    };
    html! {
        <div class="made-up-row" role="group" aria-label={text!("Attribute {number}", number)}>
            <div class="field-row">
                { input(&id("name"), [&text!("Attribute {number}", number), text!("attribute")], &row.name, None, set(|it| &mut it.name)) }
                { select(&id("kind"), &text!("Values of attribute {number}", number), &row.kind, &kinds, set(|it| &mut it.kind)) }
                if !is_key {
                    { remove(text!("Remove attribute {number}", number), context.set(move |state, _| drop(state.made_up.rows.remove(at)))) }
                }
            </div>
            if let Some(label) = row.label_of_most() {
                <div class="field-row">
                    { field("most", label, "", &row.most, set(|it| &mut it.most)) }
                    if row.is_choice() {
                        { field("popular", &text!("In {name}-1 (%)", name = row.name.trim()), text!("even"), &row.popular, set(|it| &mut it.popular)) }
                    }
                </div>
            }
        </div>
    }
}

fn fill(context: &Context) {
    let line = context.read().made_up.line(&context.schema);
    let result = line.and_then(|line| context.driver.run(&line));
    context
        .change(|state| state.made_up.error = result.as_ref().err().map(|it| it.message.clone()));
    if result.is_ok() {
        context.change(|state| state.found = None);
        context.open(Mode::List, "open-find");
        context.driver.perform(Action::SetPlaying(true));
    }
}
