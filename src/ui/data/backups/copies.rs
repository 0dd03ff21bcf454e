//! Backups by name: create, list, restore and delete.

use std::rc::Rc;

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::{Restore, problem};
use crate::backup::Backup;
use crate::data::TableSchema;
use crate::scenario::Line;
use crate::ui::driver::use_driver;
use crate::ui::widgets::fields::{attempt, attempt_then, typed};
use crate::ui::widgets::hooks::{reveal, use_message, use_text};
use ringscope_page::data::backups::{all_backups, backup_count};
use ringscope_page::data::recovery::free_name;
use ringscope_page::shell::view::View;
use ringscope_page::text;
use ringscope_page::text::counts::{self, grouped};

/// Backs up the current items of a table.
#[autoprops]
#[component]
pub fn BackUp(schema: &TableSchema) -> Html {
    let driver = &use_driver();
    let name = use_text("");
    let error = use_message();
    let count = driver.ask(backup_count);
    let proposed = format!("{}-{}", schema.name, count + 1);
    let chosen = if name.trim().is_empty() { &proposed } else { name.trim() };
    let line = Line::Backup {
        table: schema.name.to_string(),
        which: None,
        name: Some(chosen.to_owned()),
        wait: None,
    };
    let field = name.setter();
    let submit = attempt_then(driver, Ok(line), &error, move |_| {
        field.set(String::new());
        reveal("#backups > li");
    });
    html! {
        <form class="restore-form field-and-control" onsubmit={submit}>
            <h3>{ text!("Backups") }</h3>
            <label>{ text!("Name") }
                <input id="backup-name" value={(*name).clone()} placeholder={proposed}
                    oninput={typed(&name)} autocomplete="off" spellcheck="false"
                    aria-describedby="backup-problem" />
            </label>
            <button id="back-up" type="submit">{ text!("Back up {table}", table = schema.name) }</button>
            { problem("backup-problem", error.as_ref()) }
        </form>
    }
}

/// Lists all backups, newest first, including those of deleted tables.
#[autoprops]
#[component]
pub fn Copies(view: &Rc<View>, restored: &Callback<String>) -> Html {
    let driver = &use_driver();
    let error = use_message();
    let backups = driver.ask(all_backups);
    if backups.is_empty() {
        return html! {
            <p class="hint" id="no-backups">
                { text!("No backups yet. Backups are stored outside the cluster, so they survive \
                   table deletion and disk loss.") }
            </p>
        };
    }
    let is_taken = |name: &str| view.tables.iter().any(|schema| schema.name.as_str() == name);
    let row = |backup: &Backup| {
        let Backup { id, name, schema, created, content } = backup;
        let size = match content {
            Some(content) => format!(
                "{}, {} KB",
                counts::items(content.rows.len()),
                grouped(content.bytes.div_ceil(1024) as usize)
            ),
            None => text!("in progress").to_owned(),
        };
        let drop = Line::Backup {
            table: "drop".to_owned(),
            which: Some(id.to_string()),
            name: None,
            wait: None,
        };
        html! {
            <li key={id.0}>
                <p><b>{ name.to_string() }</b>{ format!(" ({id})") }<br />
                    <span class="hint">{ text!("{table} at {created} · {what}", table = schema.name, created, what = size) }</span>
                </p>
                if content.is_some() {
                    <details>
                        <summary>{ text!("Restore or delete") }</summary>
                        <Restore id={id.to_string()} source={id.to_string()}
                            proposed={free_name(schema.name.as_str(), is_taken)}
                            restored={restored.clone()} />
                        <div class="buttons"><button type="button" class="danger" onclick={attempt(driver, Ok(drop), &error)}>{ text!("Delete") }</button></div>
                    </details>
                }
            </li>
        }
    };
    html! {
        <>
            <ol class="copies unmarked" id="backups">{ for backups.iter().rev().map(row) }</ol>
            { problem("copies-problem", error.as_ref()) }
        </>
    }
}
