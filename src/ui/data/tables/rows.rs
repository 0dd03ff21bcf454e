//! Fields of the form, and rows of fields that can be added and removed.

use std::rc::Rc;

use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::{Edit, PanelContext};
use crate::browser::widgets::fields::options;
use ringscope_page::data::tables::{Clause, Form, IndexRow, TESTS};
use ringscope_page::text;

/// Returns the place of a field's value in the form. Behind a pointer, so that the functions that
/// take it are compiled once, and not for each field.
type Target<T> = Rc<dyn Fn(&mut Form) -> &mut T>;

/// A text field.
pub fn field(
    id: &str,
    label: &str,
    value: &str,
    edit: &Edit,
    target: impl Fn(&mut Form) -> &mut String + 'static,
) -> Html {
    labelled(label, text_input(id, None, value, edit, Rc::new(target)))
}

fn labelled(label: &str, input: Html) -> Html {
    html! { <label>{ label }{ input }</label> }
}

/// A text field whose label is for screen readers only.
pub fn input(
    id: &str,
    aria_label: &str,
    value: &str,
    edit: &Edit,
    target: impl Fn(&mut Form) -> &mut String + 'static,
) -> Html {
    text_input(id, Some(aria_label), value, edit, Rc::new(target))
}

fn text_input(
    id: &str,
    aria_label: Option<&str>,
    value: &str,
    edit: &Edit,
    target: Target<String>,
) -> Html {
    let oninput = edit.on(move |form: &mut Form, event: InputEvent| {
        *target(form) = event.target_unchecked_into::<HtmlInputElement>().value();
        form.start = String::new();
    });
    html! {
        <input id={id.to_owned()} aria-label={aria_label.map(str::to_owned)} value={value.to_owned()}
            {oninput} autocomplete="off" spellcheck="false" aria-describedby="tables-problem" />
    }
}

/// A checkbox.
pub fn check(
    id: &str,
    label: &str,
    checked: bool,
    edit: &Edit,
    target: impl Fn(&mut Form) -> &mut bool + 'static,
) -> Html {
    checkbox(id, label, checked, edit, Rc::new(target))
}

fn checkbox(id: &str, label: &str, checked: bool, edit: &Edit, target: Target<bool>) -> Html {
    let onchange = edit.on(move |form: &mut Form, _: Event| {
        let value = target(form);
        *value = !*value;
        form.start = String::new();
    });
    html! {
        <label class="check">
            <input id={id.to_owned()} type="checkbox" {checked} {onchange} />{ label }
        </label>
    }
}

/// A drop-down list.
pub fn choose(
    id: &str,
    aria_label: &str,
    value: &str,
    choices: impl IntoIterator<Item = (String, String)>,
    edit: &Edit,
    target: impl Fn(&mut Form) -> &mut String + 'static,
) -> Html {
    select(id, aria_label, options(value, choices), edit, Rc::new(target))
}

fn select(id: &str, aria_label: &str, options: Html, edit: &Edit, target: Target<String>) -> Html {
    let onchange = edit.on(move |form: &mut Form, event: Event| {
        *target(form) = event.target_unchecked_into::<HtmlSelectElement>().value();
        form.start = String::new();
    });
    html! {
        <select id={id.to_owned()} aria-label={aria_label.to_owned()} {onchange}>{ options }</select>
    }
}

/// A button that changes the form.
pub fn button(id: &str, label: &str, edit: &Edit, change: fn(&mut Form)) -> Html {
    let onclick = edit.on(move |form: &mut Form, _: MouseEvent| change(form));
    html! { <button type="button" id={id.to_owned()} {onclick}>{ label }</button> }
}

/// A button that removes a row.
fn remove(label: String, edit: &Edit, at: usize, change: fn(&mut Form, usize)) -> Html {
    let onclick = edit.on(move |form: &mut Form, _: MouseEvent| change(form, at));
    html! { <button type="button" class="icon" aria-label={label} {onclick}>{ "✕" }</button> }
}

/// Returns the operators for a row: those that a sort key allows, or all.
pub fn tests(of_key: bool) -> impl Iterator<Item = (String, String)> {
    let count = if of_key { 7 } else { TESTS.len() };
    TESTS[..count].iter().map(|(word, label)| ((*word).to_owned(), text::of(label).to_owned()))
}

/// Filters of a read, or the condition of a write.
pub fn clauses(context: &PanelContext, title: &str, add: &str) -> Html {
    let PanelContext { form, edit, .. } = context;
    let row = |(at, clause): (usize, &Clause)| {
        let number = at + 1;
        html! {
            <li key={at}>
                { input(&format!("clause-name-{number}"), &text!("Attribute {number}", number),
                    &clause.attribute, edit, move |form| &mut form.clauses[at].attribute) }
                { choose(&format!("clause-test-{number}"), &text!("Operator {number}", number), &clause.test,
                    tests(false), edit, move |form| &mut form.clauses[at].test) }
                { remove(text!("Remove condition {number}", number), edit, at, |form, at| drop(form.clauses.remove(at))) }
                if !clause.takes_no_value() {
                    { input(&format!("clause-value-{number}"), &text!("Value {number}", number),
                        &clause.value, edit, move |form| &mut form.clauses[at].value) }
                }
                if clause.test == "between" {
                    { input(&format!("clause-other-{number}"), &text!("Upper bound {number}", number),
                        &clause.other, edit, move |form| &mut form.clauses[at].other) }
                }
            </li>
        }
    };
    let add_row = |form: &mut Form| {
        form.clauses.push(Clause { test: "=".to_owned(), ..Clause::default() });
    };
    html! {
        <fieldset class="rows">
            <legend>{ title }</legend>
            <ul>{ for form.clauses.iter().enumerate().map(row) }</ul>
            <div class="buttons">
                { button("add-clause", add, edit, add_row) }
                if form.clauses.len() > 1 {
                    { check("any-clause", text!("Match any (OR)"), form.any, edit, |form| &mut form.any) }
                }
            </div>
        </fieldset>
    }
}

/// The changes of an update.
pub fn changes(context: &PanelContext) -> Html {
    let PanelContext { form, edit, .. } = context;
    let actions =
        || ["SET", "REMOVE", "ADD", "DELETE"].map(|word| (word.to_owned(), word.to_owned()));
    let row = |(at, [action, path, value]): (usize, &[String; 3])| {
        let number = at + 1;
        html! {
            <li key={at}>
                { choose(&format!("change-action-{number}"), &text!("Action {number}", number), action,
                    actions(), edit, move |form| &mut form.changes[at][0]) }
                { input(&format!("change-path-{number}"), &text!("Path {number}", number), path, edit,
                    move |form| &mut form.changes[at][1]) }
                { remove(text!("Remove change {number}", number), edit, at, |form, at| drop(form.changes.remove(at))) }
                if action != "REMOVE" {
                    { input(&format!("change-value-{number}"), &text!("New value {number}", number),
                        value, edit, move |form| &mut form.changes[at][2]) }
                }
            </li>
        }
    };
    let add_row =
        |form: &mut Form| form.changes.push(["SET".to_owned(), String::new(), String::new()]);
    html! {
        <fieldset class="rows">
            <legend>{ text!("Changes") }</legend>
            <ul>{ for form.changes.iter().enumerate().map(row) }</ul>
            <p class="hint">{ text!("Values are JSON or text. Start with = to enter an expression, \
               for example: =visits + 1") }</p>
            <div class="buttons">{ button("add-change", text!("Add change"), edit, add_row) }</div>
        </fieldset>
    }
}

/// Fields for new indexes.
pub fn indexes(context: &PanelContext, is_many: bool) -> Html {
    let PanelContext { form, edit, .. } = context;
    let row = |(at, index): (usize, &IndexRow)| {
        let number = at + 1;
        let id = |name: &str| format!("index-{name}-{number}");
        html! {
            <fieldset class="index-row" key={at}>
                <legend>{ text!("Index {number}", number) }</legend>
                { field(&id("name"), text!("Name"), &index.name, edit, move |form| &mut form.indexes[at].name) }
                if !index.is_local {
                    { field(&id("partition"), text!("Partition key"), &index.partition, edit,
                        move |form| &mut form.indexes[at].partition) }
                }
                { field(&id("sort"), text!("Sort key"), &index.sort, edit, move |form| &mut form.indexes[at].sort) }
                { field(&id("projection"), text!("Projection"), &index.projection, edit,
                    move |form| &mut form.indexes[at].projection) }
                if is_many {
                    <div class="buttons">
                        { check(&id("local"), text!("Local index (same partition key)"), index.is_local, edit,
                            move |form| &mut form.indexes[at].is_local) }
                        { remove(text!("Remove index {number}", number), edit, at, |form, at| drop(form.indexes.remove(at))) }
                    </div>
                }
            </fieldset>
        }
    };
    let add_row = |form: &mut Form| form.indexes.push(IndexRow::default());
    html! {
        <div class="rows">
            { for form.indexes.iter().enumerate().take(if is_many { usize::MAX } else { 1 }).map(row) }
            <p class="hint">
                { text!("Keys: up to four attributes each, for example: state, elevation N. \
                   Projection: ALL, KEYS_ONLY or a list of attributes.") }
            </p>
            if is_many {
                <div class="buttons">{ button("add-index", text!("Add index"), edit, add_row) }</div>
            }
        </div>
    }
}
