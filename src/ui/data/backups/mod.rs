//! Point-in-time recovery of tables, and backups that are stored outside the cluster.
//!
//! ```text
//!   instant    a slider over its past, and its items at that time    ─▶ restore to a new table
//!   copies     backups by name                                       ─▶ restore to a new table
//! ```
//!
//! Looking at the past sends no request to the cluster, and changes nothing.

mod copies;
mod instant;
mod slider;

use std::rc::Rc;

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::controls::button;
use crate::backup::{Job, Task};
use crate::base::Duration;
use crate::data::{Resolution, TableSchema};
use crate::scenario::Line;
use crate::ui::driver::{Handle, use_driver};
use crate::ui::platform;
use crate::ui::widgets::fields::{attempt_then, edit, problem, typed};
use crate::ui::widgets::hooks::{use_carried, use_message, use_text};
use crate::ui::widgets::{PanelContext, PanelProps, use_panel};
use ringscope_page::address::Destination;
use ringscope_page::data::backups::{restore_failure, running_jobs};
use ringscope_page::data::table::current_table;
use ringscope_page::session::Action;
use ringscope_page::shell::view::View;
use ringscope_page::text::counts::grouped;
use ringscope_page::{data, text};

#[component]
pub fn BackupsPanel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let PanelContext { driver, is_hidden, .. } = panel;
    // A hidden panel is not updated, but keeps what was typed and chosen.
    let shown =
        use_carried(|last| if *is_hidden { last.flatten() } else { Some(Rc::clone(&panel.view)) });
    let restored_name = use_message();
    let jobs = driver.ask(running_jobs);
    // The outcome of a restore says nothing about another cluster, or about a table that is deleted later.
    let forget = restored_name.setter();
    use_effect_with(panel.view.scene.cluster, move |_| forget.set(None));
    let (forget, has_ended) = (restored_name.setter(), jobs.is_empty());
    use_effect_with(*is_hidden, move |is_hidden| {
        if *is_hidden && has_ended {
            forget.set(None);
        }
    });
    let Some(view) = &shown else { return Html::default() };
    let schema = driver.ask(current_table);
    let restored = edit(&restored_name, |last, name| *last = Some(name));
    html! {
        <section id="recovery">
            if let Some(schema) = &schema { { past(schema, view, &restored) } }
            if let Some(schema) = schema.filter(|it| it.resolution != Resolution::Siblings) {
                <copies::BackUp {schema} />
            }
            <copies::Copies view={Rc::clone(view)} {restored} />
            <ul class="plain jobs pinned" id="backups-told" role="status">
                { for jobs.iter().map(job_progress) }
                { for restored_name.iter().filter(|_| jobs.is_empty()).map(|name| restore_outcome(name, view, driver)) }
            </ul>
        </section>
    }
}

/// Shows the past of a table, or why there is none.
fn past(schema: &TableSchema, view: &Rc<View>, restored: &Callback<String>) -> Html {
    if schema.resolution == Resolution::Siblings {
        return html! {
            <p class="hint">
                { text!("Backups and point-in-time recovery are not available for this table, \
                   because it keeps siblings. They require a table with last write wins.") }
            </p>
        };
    }
    html! {
        <instant::Instant view={Rc::clone(view)} schema={schema.clone()}
            restored={restored.clone()} />
    }
}

/// Shows the progress of a backup or a restore.
fn job_progress(job: &Job) -> Html {
    let status = match &job.task {
        Task::Backup(id) => text!("Creating backup {id}.", id),
        Task::Restore(schema) => text!("Restoring {table}.", table = schema.name),
    };
    html! {
        <li>
            { status }
            if let Some((written, all)) = job.progress() {
                <label>
                    { " " }{ text!("{written} of {all} items written", written = grouped(written as usize), all = grouped(all as usize)) }
                    <progress value={written.to_string()} max={all.to_string()} />
                </label>
            } else if job.is_indexing() {
                { " " }{ text!("All items are restored. Indexes are backfilling.") }
            }
        </li>
    }
}

/// Shows the outcome of the last restore that this panel began.
fn restore_outcome(name: &str, view: &View, driver: &Handle) -> Html {
    let table = view.tables.iter().map(|it| &it.name).find(|it| it.as_str() == name).cloned();
    let message = match table.is_some() {
        true => text!("Table {name} is restored and ready to use.", name),
        false => {
            let reason = driver.ask(restore_failure).unwrap_or_default();
            text!("Table {name} was not restored. {reason}", name, reason)
        }
    };
    let show = table.map(|table| {
        driver.on_click(move |driver| {
            driver.perform(Action::ChooseTable(table.clone()));
            driver.open(Destination::Tab(data::ITEM));
            platform::focus_in_place_when_drawn("new-item");
        })
    });
    html! {
        <li>
            { message }
            if let Some(show) = show { { " " }{ button("show-restored", "small", text!("Show its items"), show) } }
        </li>
    }
}

/// Restores a table or a backup to a new table.
#[autoprops]
#[component]
fn Restore(
    /// Distinguishes the fields of several forms.
    id: &AttrValue,
    /// The table or the backup that is restored.
    source: &AttrValue,
    /// The time as of which a table is restored.
    #[prop_or_default]
    at: &Option<Duration>,
    /// A name for the new table.
    proposed: &AttrValue,
    /// Called with the name of the new table when a restore begins.
    restored: &Callback<String>,
) -> Html {
    let driver = &use_driver();
    let name = use_text("");
    let error = use_message();
    let chosen = if name.trim().is_empty() { proposed.as_str() } else { name.trim() };
    let line = Line::Restore {
        name: source.to_string(),
        table: Some(chosen.to_owned()),
        at: *at,
        wait: None,
    };
    let (new_table, restored, field) = (chosen.to_owned(), restored.clone(), name.setter());
    let submit = attempt_then(driver, Ok(line), &error, move |_| {
        restored.emit(new_table.clone());
        field.set(String::new());
    });
    html! {
        <form class="restore-form field-and-control" onsubmit={submit}>
            <label>{ text!("New table name") }
                <input id={format!("{id}-name")} value={(*name).clone()}
                    placeholder={proposed.clone()} oninput={typed(&name)}
                    autocomplete="off" spellcheck="false" />
            </label>
            <button id={format!("{id}-restore")} type="submit" class="primary">{ text!("Restore") }</button>
            <p class="problem" role="alert" hidden={error.is_none()}>
                { (*error).clone().unwrap_or_default() }
            </p>
        </form>
    }
}

/// Returns the command that enables or disables point-in-time recovery.
fn pitr(schema: &TableSchema, switch: &str) -> Line {
    Line::Pitr { table: schema.name.to_string(), switch: switch.to_owned(), days: None }
}
