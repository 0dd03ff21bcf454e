//! The form that fails requests, or makes the reads of a table stale.

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::{field, send};
use crate::base::{Error, Result};
use crate::scenario::Line;
use crate::sim::{Operation, RequestFault};
use crate::ui::widgets::fields::{chosen, options};
use crate::ui::widgets::hooks::use_text;
use ringscope_page::text;
use ringscope_page::text::protocol::fault_name;

const ANY: &str = "any";

#[autoprops]
#[component]
pub(super) fn RequestForm(
    /// The tables, each followed by its global indexes as `TABLE/INDEX`.
    sources: &Vec<String>,
    /// Called with the command of a button, or with the error in a field.
    act: &Callback<Result<Line>>,
) -> Html {
    let (kind, operation_name) = (use_text("throttle"), use_text(ANY));
    let (table, times, source) = (use_text(ANY), use_text("1"), use_text(""));
    let fault: RequestFault = kind.parse().unwrap_or_default();
    let operation = operation_name.parse().ok().filter(|it| fault.fits(*it)).unwrap_or_default();
    // The chosen table may have been deleted since.
    let known = |name: &str| sources.iter().find(|it| *it == name);
    let count = times.trim().parse().ok().filter(|count| *count > 0);
    let count = count.ok_or_else(|| Error::invalid(text!("Enter a number of requests, such as 2")));
    let fail = count.map(|count| Line::Fail {
        operation,
        table: known(&table).map_or(ANY, String::as_str).to_owned(),
        fault: Some(fault),
        unprocessed: None,
        key: None,
        after: None,
        times: (count > 1).then_some(count),
        percent: None,
    });
    let first = known(&source).or(sources.first());
    let stale = first.map(|name| match name.split_once('/') {
        Some((table, index)) => Line::Stale { table: table.into(), index: Some(index.into()) },
        None => Line::Stale { table: name.clone(), index: None },
    });
    let faults = RequestFault::ALL.iter().map(|it| (it.to_string(), fault_name(*it).to_owned()));
    let operations = Operation::ALL.iter().filter(|it| fault.fits(**it));
    let operations = operations.map(|it| choice(&it.to_string()));
    let sources = sources.iter().map(String::as_str);
    let tables = [ANY].into_iter().chain(sources.clone().filter(|it| !it.contains('/')));
    html! {
        <form class="fault-form">
            <fieldset class="triple">
                <legend>{ text!("Request faults") }</legend>
                { select("fail-as", text!("Fault"), &kind, faults.collect()) }
                { select("fail-operation", text!("Operation"), &operation_name, operations.collect()) }
                { select("fail-table", text!("Table"), &table, tables.map(choice).collect()) }
                { field("fail-times", text!("Requests"), &times) }
                <div class="buttons wide">
                    <button id="fail" type="button" onclick={send(act, fail)}>{ text!("Fail next requests") }</button>
                </div>
                if let Some(stale) = stale {
                    { select("stale-source", text!("Table or index"), &source, sources.map(choice).collect()) }
                    <div class="buttons wide">
                        <button id="stale" type="button" onclick={send(act, Ok(stale))}>{ text!("Make reads stale") }</button>
                    </div>
                }
            </fieldset>
        </form>
    }
}

fn choice(name: &str) -> (String, String) {
    (name.to_owned(), if name == ANY { text!("Any") } else { name }.to_owned())
}

fn select(
    id: &'static str,
    label: &'static str,
    state: &UseStateHandle<String>,
    choices: Vec<(String, String)>,
) -> Html {
    let shown = choices.iter().find(|(value, _)| *value == **state).or(choices.first());
    let shown = shown.map(|(value, _)| value.clone()).unwrap_or_default();
    // With other choices, a browser would keep the position that was selected.
    let key = choices.iter().map(|(value, _)| value.as_str()).collect::<String>();
    html! {
        <label class="wide">{ label }<select {id} {key} onchange={chosen(state)}>{ options(&shown, choices) }</select></label>
    }
}
