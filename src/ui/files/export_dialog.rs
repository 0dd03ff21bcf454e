//! Exports tables and the command history.

use yew::prelude::*;

use super::import_dialog::{MAX_LISTED, working};
use super::state::Exporting;
use crate::files::{Format, Loss, Program};
use crate::ui::driver::{Handle, Service};
use crate::ui::files::state::Files;
use crate::ui::widgets::fields::{check, chosen, list, problem, unlabelled};
use crate::ui::widgets::hooks::{use_flag, use_message, use_text};
use crate::ui::widgets::{PanelContext, PanelProps, use_panel, with_nodes};
use ringscope_page::text;
use ringscope_page::text::counts::grouped;
use ringscope_page::text::number;

/// The form that exports a table.
#[component]
pub fn SaveTable(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let (view, driver) = (&panel.view, &panel.driver);
    let table = use_text("");
    let format = use_text("json.gz");
    let losses = use_state(|| (Vec::<Loss>::new(), 0_usize));
    let marks = use_flag(true);
    let error = use_message();
    let is_there = view.tables.iter().any(|schema| schema.name.as_str() == *table);
    let first = view.tables.first().map(|schema| schema.name.to_string()).unwrap_or_default();
    let table_name = if is_there { (*table).clone() } else { first };
    let save = |agreed: bool| {
        let (losses, error) = (losses.clone(), error.clone());
        let (table, format) = (table_name.clone(), (*format).clone());
        let marks = *marks;
        driver.on(move |driver, ()| {
            let is_csv = format.starts_with("csv");
            let asks = is_csv && !agreed;
            let lost = if asks { Files::of(driver).csv_losses(&table) } else { (Vec::new(), 0) };
            if lost.0.is_empty() && lost.1 == 0 {
                let kind = if is_csv { Format::Csv } else { Format::Json };
                let saved = Files::of(driver).save_table(
                    &table,
                    kind,
                    format.ends_with("gz"),
                    marks && agreed,
                );
                error.set(saved.err().map(|error| error.message));
            }
            losses.set(lost);
        })
    };
    let tables = unlabelled(view.tables.iter().map(|schema| &schema.name));
    let formats = [
        ("json.gz", text!("DynamoDB JSON, gzip")),
        ("json", text!("DynamoDB JSON")),
        ("csv", "CSV"),
        ("csv.gz", text!("CSV, gzip")),
    ];
    let going =
        Files::of(driver).state(|files| files.going.as_ref().map(|going| saving(going, driver)));
    html! {
        <section class="details">
            <h3>{ text!("Export table") }</h3>
            <p class="hint">
                { text!("Exports the newest version of each item from all nodes, including nodes \
                   that are down. DynamoDB can import the file. This does not affect the \
                   simulation.") }
            </p>
            if view.tables.is_empty() {
                <p class="hint">{ text!("No tables yet. Create one under Data → New table.") }</p>
            } else {
                <form class="save-table pair" onsubmit={save(false).reform(drop)}>
                    { list("save-table-name", text!("Table"), &table_name, tables, chosen(&table)) }
                    { list("save-format", text!("Format"), &format, formats, chosen(&format)) }
                    <button id="save-table" type="submit" class="primary">{ text!("Export") }</button>
                </form>
            }
            { problem("save-problem", error.as_ref()) }
            if (!losses.0.is_empty() || losses.1 > 0) && format.starts_with("csv") {
                { lost(&losses, &marks, save(true).reform(drop)) }
            }
            { for going }
        </section>
    }
}

/// Lists the types that CSV cannot store, and offers to export them as strings. Also offers to mark
/// texts that a spreadsheet would take for formulas.
fn lost(
    (losses, formulas): &(Vec<Loss>, usize),
    marks: &UseStateHandle<bool>,
    agree: Callback<MouseEvent>,
) -> Html {
    let button = if losses.is_empty() { text!("Export") } else { text!("Export as strings") };
    html! {
        <div class="notice" id="csv-losses" role="alert">
            if !losses.is_empty() {
                <p>{ text!("CSV cannot store these types. On import, the values become strings:") }</p>
                <ul>{ for losses.iter().take(MAX_LISTED).map(loss) }</ul>
            }
            if *formulas > 0 {
                <p>
                    { text!("Texts that begin with =, +, - or @: {count}. Spreadsheets take them for \
                       formulas.", count = grouped(*formulas)) }
                </p>
                { check("save-marks", marks, text!("Mark them as text with an apostrophe")) }
            }
            <button id="save-anyway" onclick={agree}>{ button }</button>
        </div>
    }
}

fn loss(loss: &Loss) -> Html {
    let types = loss.types.join(", ");
    html! { <li>{ with_nodes(text!("{attribute}: {types} (items: {items})"), &[
        ("attribute", html! { <code translate="no">{ loss.attribute.to_string() }</code> }),
        ("types", html! { types }),
        ("items", html! { number(grouped(loss.items)) }),
    ]) }</li> }
}

fn saving(Exporting { file, progress }: &Exporting, driver: &Handle) -> Html {
    let (done, all) = (grouped(progress.0), grouped(progress.1));
    let words = text!("Exporting {file}: {done} of {all} items", file, done, all);
    let cancel = driver.on_click(|driver| Files::of(driver).cancel_export());
    working("exporting", words, *progress, cancel)
}

/// Buttons that export the command history.
pub fn save_session(driver: &Handle) -> Html {
    let button = |(id, label, program): (&'static str, &'static str, Option<Program>)| {
        html! { <button {id} onclick={driver.on_click(move |driver| Files::of(driver).save_session(program))}>{ label }</button> }
    };
    let all = [
        ("save-scenario", text!("Ringscope script"), None),
        ("save-cli", "AWS CLI", Some(Program::Cli)),
        ("save-python", "Python", Some(Program::Python)),
        ("save-javascript", "JavaScript", Some(Program::JavaScript)),
    ];
    html! {
        <section class="details">
            <h3>{ text!("Export command history") }</h3>
            <p class="hint">
                { text!("Exports all commands up to the current time. A Ringscope script replays \
                   them exactly. The AWS CLI, Python and JavaScript files run against any \
                   DynamoDB-compatible server; they include faults only as comments.") }
            </p>
            <div class="buttons">{ for all.into_iter().map(button) }</div>
        </section>
    }
}

/// Saves tables and the command history as files.
pub fn export(panel: &PanelContext) -> Html {
    html! {
        <>
            <SaveTable ..panel.props() />
            { save_session(&panel.driver) }
        </>
    }
}
