//! The Faults tab: active faults with buttons that end them, and forms that cause faults of nodes,
//! clocks, the network, requests and regions, at once or later.

mod network;
mod node;
mod request;

use yew::prelude::*;

use crate::base::{Error, Result};
use crate::data::{TableName, TableSchema};
use crate::scenario::Line;
use crate::ui::driver::Handle;
use crate::ui::widgets::fields::{chosen, options, typed};
use crate::ui::widgets::hooks::use_text;
use crate::ui::widgets::links::letters;
use crate::ui::widgets::{PanelProps, use_panel, with_nodes};
use network::{LinkForm, RegionForm, SplitForm};
use node::NodeForm;
use request::RequestForm;
use ringscope_page::cluster::faults::ActiveFault;
use ringscope_page::drawing::seats::Seats;
use ringscope_page::shell::view::View;
use ringscope_page::text;
use ringscope_page::text::number;

#[component]
pub fn FaultsPanel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let after = use_text("");
    let span = after.clone();
    let act = panel.driver.on(move |driver, line: Result<Line>| {
        match line.and_then(|line| scheduled(line, &span)) {
            Ok(line) => driver.begin(&line),
            Err(error) => driver.refuse_field(&error),
        }
    });
    let view = &panel.view;
    let (nodes, names) = (view.scene.seats(), &view.scene.names);
    let _names = names.apply();
    let regions: Vec<_> = view.scene.trouble.regions.iter().map(|(region, _)| *region).collect();
    html! {
        <>
            if !panel.is_hidden { { in_force(view, &panel.driver) } }
            <NodeForm {nodes} names={names.clone()} act={act.clone()} />
            <SplitForm {nodes} names={names.clone()} act={act.clone()} />
            <LinkForm {nodes} names={names.clone()} act={act.clone()} />
            <RequestForm sources={sources(view)} act={act.clone()} />
            if !regions.is_empty() { <RegionForm {regions} {act} /> }
            <label class="after">{ text!("When") }
                <select id="fault-after" onchange={chosen(&after)}>
                    { options(&after, spans()) }
                </select>
            </label>
        </>
    }
}

/// Returns the names of the user's tables, each followed by those of its global indexes.
fn sources(view: &View) -> Vec<String> {
    let mut names = Vec::new();
    for TableSchema { name, indexes, .. } in &view.tables {
        if name.region().is_none() && name.as_str() != TableName::LEDGER {
            let global = indexes.iter().filter(|index| index.is_global());
            names.push(name.to_string());
            names.extend(global.map(|index| format!("{name}/{}", index.name)));
        }
    }
    names
}

/// Choices for the time at which a fault begins.
fn spans() -> impl Iterator<Item = (String, String)> {
    let spans = ["1ms", "50ms", "1s", "5s", "30s"];
    std::iter::once((String::new(), text!("now").to_owned()))
        .chain(spans.into_iter().map(|span| (span.to_owned(), text!("in {span}", span))))
}

/// Returns the command itself, or a command that schedules it.
fn scheduled(line: Line, after: &str) -> Result<Line> {
    match after {
        "" => Ok(line),
        span => Ok(Line::In { span: span.parse()?, line: line.to_string() }),
    }
}

/// Parses the text of a field.
fn value<T: std::str::FromStr<Err = Error>>(typed: &str) -> Result<T> {
    typed.trim().parse()
}

/// Lists active faults, each with a button that ends it, and scheduled commands.
fn in_force(view: &View, driver: &Handle) -> Html {
    let faults = view.scene.trouble.in_force(&view.scene.nodes);
    let scheduled = &view.scene.trouble.scheduled;
    let line = |ActiveFault { words, end }: &ActiveFault| {
        let button = end.as_ref().map(|end| {
            html! { <button type="button" class="end small" onclick={driver.begins(end.clone())}>{ end_label(end) }</button> }
        });
        html! { <li key={words.clone()}><span>{ words.clone() }</span>{ button }</li> }
    };
    if faults.is_empty() && scheduled.is_empty() {
        return Html::default();
    }
    html! {
        <section class="in-force stack" aria-label={text!("Active and scheduled faults")}>
            if !faults.is_empty() { <h3>{ text!("Active faults") }</h3> }
            <ul class="stack unmarked" id="in-force">{ for faults.iter().map(line) }</ul>
            if !scheduled.is_empty() {
                <h3>{ text!("Scheduled commands") }</h3>
                <ul class="stack unmarked" id="scheduled">
                    { for scheduled.iter().map(|(at, command)| html! {
                        <li><span>{ with_nodes(text!("At {at}: {command}"), &[
                            ("at", html! { number(at) }),
                            ("command", html! { <code translate="no">{ command.clone() }</code> }),
                        ]) }</span></li>
                    }) }
                </ul>
                { letters(&view.scene) }
            }
        </section>
    }
}

/// Returns the label of the button that ends a fault.
fn end_label(line: &Line) -> &'static str {
    match line {
        Line::Heal => text!("Heal"),
        Line::Link { .. } => text!("Reset link"),
        Line::Restart(_) => text!("Restart"),
        Line::Resume(_) => text!("Resume"),
        Line::Clock { .. } => text!("Reset clock"),
        _ => text!("Reset speed"),
    }
}

/// A field that holds a short text.
fn field(id: &'static str, label: &'static str, state: &UseStateHandle<String>) -> Html {
    html! {
        <label>{ label }
            <input {id} value={(**state).clone()} oninput={typed(state)} spellcheck="false" autocomplete="off" />
        </label>
    }
}

/// Returns a click handler that passes on a command, or the error in a field.
fn send(act: &Callback<Result<Line>>, line: Result<Line>) -> Callback<MouseEvent> {
    act.reform(move |_| line.clone())
}
