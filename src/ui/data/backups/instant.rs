//! Point-in-time recovery: shows a table as of an earlier time, before anything is restored.

use std::rc::Rc;

use yew::prelude::*;

use super::slider::{Chosen, slider};
use super::{Restore, grouped, pitr, problem};
use crate::base::{Date, Duration};
use crate::data::TableSchema;
use crate::sim::TableHistory;
use crate::travel::{BranchId, Moment};
use crate::ui::driver::{Handle, Service, use_driver};
use crate::ui::platform;
use crate::ui::views::Views;
use crate::ui::widgets::fields::attempt;
use crate::ui::widgets::hooks::{use_carried, use_message};
use ringscope_page::data::backups::PastOf;
use ringscope_page::data::items::cluster_date;
use ringscope_page::data::recovery::{Fate, Preview, Row, free_name};
use ringscope_page::session::PageSession;
use ringscope_page::shell::view::View;
use ringscope_page::text;
use ringscope_page::text::counts;

/// At most this many items that differ are listed.
const MAX_LISTED: usize = 12;
/// While time passes, the table's past is read again at most this often, in milliseconds.
const READ_EVERY_MS: f64 = 300.0;

#[derive(Properties, PartialEq)]
pub struct InstantProps {
    pub view: Rc<View>,
    pub schema: TableSchema,
    pub restored: Callback<String>,
}

/// The table's past, with the time at which it was read.
struct CachedPast {
    schema: TableSchema,
    position: (BranchId, Moment),
    at_ms: f64,
    past: TableHistory,
}

impl CachedPast {
    fn is_fresh(&self, props: &InstantProps, driver: &Handle) -> bool {
        let is_young = || platform::clock_ms() - self.at_ms < READ_EVERY_MS;
        // A moving view is drawn again soon, so slightly old data is good enough.
        self.schema == props.schema
            && (self.position == driver.ask(position) || (props.view.moves && is_young()))
    }
}

fn position(session: &PageSession) -> (BranchId, Moment) {
    (session.history().branch().id, session.history().moment())
}

fn read(schema: &TableSchema, driver: &Handle) -> Option<Rc<CachedPast>> {
    let (past, position) = (driver.ask(PastOf(schema))?, driver.ask(position));
    Some(Rc::new(CachedPast {
        schema: schema.clone(),
        position,
        at_ms: platform::clock_ms(),
        past,
    }))
}

#[component]
pub fn Instant(props: &InstantProps) -> Html {
    let (InstantProps { view, schema, restored }, driver) = (props, &use_driver());
    let views = Views::of(driver);
    let cached = use_carried(|last: Option<Option<Rc<CachedPast>>>| {
        last.flatten().filter(|it| it.is_fresh(props, driver)).or_else(|| read(schema, driver))
    });
    let error = use_message();
    let Some(CachedPast { past, .. }) = cached.as_deref() else {
        return enable_form(driver, schema, &error);
    };
    let latest = driver.ask(cluster_date).max(past.earliest);
    let at = views.instant().unwrap_or(latest).clamp(past.earliest, latest);
    let preview = Preview::of(past, at, MAX_LISTED);
    let is_taken = |name: &str| view.tables.iter().any(|schema| schema.name.as_str() == name);
    let choose = Callback::from(move |at| views.choose_instant(Some(at).filter(|at| *at < latest)));
    let changes = past.changes();
    let slide = Chosen { changes: &changes, earliest: past.earliest, latest, at, choose };
    html! {
        <section class="column" aria-label={text!("Point-in-time recovery")}>
            <h3>{ text!("Point-in-time recovery") }</h3>
            { slider(&slide) }
            <p id="pitr-words" aria-live="polite">{ summary(&preview, at) }</p>
            if !preview.is_same() {
                <Restore id="pitr" source={schema.name.to_string()} at={Some(Duration(at.0))}
                    proposed={free_name(schema.name.as_str(), is_taken)} restored={restored.clone()} />
            }
            { rows(&preview) }
            <div class="buttons">
                <button type="button" id="pitr-off" class="quiet"
                    onclick={attempt(driver, Ok(pitr(schema, "off")), &error)}>{ text!("Disable point-in-time recovery") }</button>
            </div>
            { problem("pitr-problem", error.as_ref()) }
        </section>
    }
}

/// Offers to enable point-in-time recovery.
fn enable_form(
    driver: &Handle,
    schema: &TableSchema,
    error: &UseStateHandle<Option<String>>,
) -> Html {
    html! {
        <section class="column" aria-label={text!("Point-in-time recovery")}>
            <h3>{ text!("Point-in-time recovery") }</h3>
            <p class="hint">
                { text!("Once enabled, the table keeps overwritten and deleted items for 35 days. \
                   You can view or restore it as of any time in that period.") }
            </p>
            <div class="buttons">
                <button type="button" id="pitr-on" class="primary" onclick={attempt(driver, Ok(pitr(schema, "on")), error)}>
                    { text!("Enable point-in-time recovery for {table}", table = schema.name) }
                </button>
            </div>
            { problem("pitr-problem", error.as_ref()) }
        </section>
    }
}

/// Describes the preview.
fn summary(preview: &Preview, at: Date) -> String {
    if preview.is_same() {
        let items = counts::items(preview.items);
        return text!(
            "No changes between {at} and now ({items}). Choose an earlier time.",
            at,
            items
        );
    }
    let counts = Fate::ALL.iter().zip(preview.counts).filter(|(_, count)| *count > 0);
    let counts: Vec<String> =
        counts.map(|(fate, count)| format!("{} {}", grouped(count), fate.words())).collect();
    text!(
        "At {at}: {items}. Now: {items_now}. {counts}.",
        at,
        items = counts::items(preview.items),
        items_now = counts::items(preview.items_now),
        counts = counts.join(", ")
    )
}

/// Lists the items that differ from now.
fn rows(preview: &Preview) -> Html {
    if preview.is_same() {
        return Html::default();
    }
    let content = |when: &'static str, json: Option<&String>| {
        let value = match json {
            Some(json) => html! { <code translate="no" class="json">{ json.clone() }</code> },
            None => html! { <span class="none">{ text!("no item") }</span> },
        };
        html! { <><dt>{ when }</dt><dd title={json.cloned()}>{ value }</dd></> }
    };
    let row = |row: &Row| {
        html! {
            <li key={row.key.clone()}>
                <p><code translate="no"><b>{ row.key.clone() }</b></code>{ " " }
                    <span class="fate">{ row.fate.words() }</span></p>
                <dl>{ content(text!("then"), row.was.as_ref()) }{ content(text!("now"), row.is.as_ref()) }</dl>
            </li>
        }
    };
    let more = preview.counts.iter().sum::<usize>() - preview.rows.len();
    html! {
        <>
            <ol class="fates unmarked" id="pitr-rows">{ for preview.rows.iter().map(row) }</ol>
            if more > 0 {
                <p class="hint">{ text!("And {more} more.", more = grouped(more)) }</p>
            }
        </>
    }
}
