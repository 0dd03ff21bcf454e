//! The choice of the current table above Data's tabs, and the ways to create, import and delete one.

use yew::prelude::*;

use super::controls::{button, input, offer, select, types};
use super::{Start, sample};
use crate::base::{Error, Result};
use crate::data::{KeyAttribute, KeyKind, TableName};
use crate::scenario::Line;
use crate::ui::driver::Handle;
use crate::ui::platform;
use crate::ui::views::picture::take_offer;
use crate::ui::widgets::fields::{edit, problem};
use crate::ui::widgets::{PanelContext, PanelProps, use_panel};
use ringscope_page::address::{Address, Destination, Panel};
use ringscope_page::data::table::{
    KEY_KINDS, create_table, current_table, delete_table, guess_key_kind, songs,
};
use ringscope_page::data::tables::Reply;
use ringscope_page::drawing::picture::Offer;
use ringscope_page::session::Action;
use ringscope_page::session::opening::is_untouched;
use ringscope_page::{data, text};

const BIN: &str = "M4 6h12M8 6V3.5h4V6M5.5 6l.8 10.5h7.4l.8-10.5M8.5 9v4.5M11.5 9v4.5";

#[derive(Clone, Default)]
struct NewTable {
    is_open: bool,
    /// The table whose deletion the reader is asked to confirm.
    doomed: Option<TableName>,
    name: String,
    /// The partition key and the sort key, each with its type if one was chosen.
    keys: [(String, Option<KeyKind>); 2],
    error: Option<String>,
}

impl NewTable {
    fn key(&self, at: usize) -> KeyAttribute {
        let (name, kind) = &self.keys[at];
        KeyAttribute::new(name.trim(), kind.unwrap_or_else(|| guess_key_kind(name)))
    }

    /// Returns the command, or moves the focus to a field that is missing.
    fn line(&self) -> Result<Line> {
        let (name, keys) = (self.name.trim(), [self.key(0), self.key(1)]);
        let refuse = |field: &str, message: &str| {
            platform::focus(field);
            Err(Error::invalid(message))
        };
        if name.len() < 3 {
            return refuse("table-name", text!("A table needs a name of at least 3 characters."));
        }
        if keys[0].name.is_empty() {
            return refuse("table-partition", text!("A table needs a partition key."));
        }
        let name = &name.replace(' ', "-");
        Ok(create_table(name, if keys[1].name.is_empty() { &keys[..1] } else { &keys }))
    }
}

#[component]
pub fn TableBar(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let form = use_state(NewTable::default);
    let current = panel.driver.ask(current_table).map(|it| it.name.to_string()).unwrap_or_default();
    let tables: Vec<_> =
        panel.view.tables.iter().map(|it| it.name.as_str()).map(|it| (it, it)).collect();
    let choose = panel.driver.on(|driver, name: String| {
        if let Ok(name) = TableName::new(&name) {
            // The view lacks the current table, so an action would leave it equal.
            driver.change(|session| session.perform(Action::ChooseTable(name)));
        }
    });
    let toggle = edit(&form, |form, _| {
        (form.is_open, form.doomed, form.error) = (!form.is_open, None, None);
        platform::focus_when_drawn("table-name");
    });
    let import = panel.driver.on_click(|driver| driver.open(Destination::Files));
    let has_files =
        *use_memo((), |()| Address::of_query(&platform::query()).panels.contains(&Panel::Files));
    let name = TableName::new(&current).ok();
    let doomed = form.doomed.clone().filter(|it| Some(it) == name.as_ref());
    let ask = edit(&form, move |form, _| {
        (form.doomed, form.error) = (name.clone(), None);
        platform::focus_when_drawn("keep-table");
    });
    let is_open = form.is_open;
    // Explore opens with few controls.
    let is_calm = panel.driver.ask(is_untouched);
    html! {
        <>
            <div class="table-bar">
                if is_open {
                    <h2>{ text!("New table") }</h2>
                } else if !tables.is_empty() {
                    { select("table", text!("Table"), &current, &tables, choose) }
                }
                { button("new-table", "", if is_open { text!("Close") } else { text!("New table") }, toggle) }
                if has_files && (is_open || !is_calm) { { button("import-items", "", text!("Import"), import) } }
                if !is_open && !is_calm && !tables.is_empty() {
                    <button type="button" id="delete-table" class="icon" title={text!("Delete table")} aria-label={text!("Delete table")} onclick={ask}>
                        <svg viewBox="0 0 20 20" aria-hidden="true"><path d={BIN} /></svg>
                    </button>
                }
            </div>
            if let Some(table) = doomed { { deletion(table, &form, &panel.driver) } }
            if is_open { { new_table(&form, panel) } }
        </>
    }
}

/// Asks before a table is deleted, because on a server that cannot be undone.
fn deletion(table: TableName, form: &UseStateHandle<NewTable>, driver: &Handle) -> Html {
    let question = text!("Delete the table {table} with all its items?", table);
    let end = edit(form, |form, result: Result<()>| match result {
        Ok(()) => {
            form.doomed = None;
            platform::focus_when_drawn("new-table");
        }
        Err(Error { message, .. }) => {
            form.error = Some(Reply::of(&message).error.map_or(message, |it| it.1))
        }
    });
    let keep = end.reform(|_| Ok(()));
    let delete = driver.on_click(move |driver| {
        let (offer, end) =
            (Offer { title: String::new(), commands: vec![delete_table(&table)] }, end.clone());
        driver.spawn(async move |driver| {
            end.emit(take_offer(driver.clone(), offer).await);
            Ok(())
        });
    });
    html! {
        <div class="notice table-deletion" role="group" aria-label={question.clone()}>
            <p>{ question }</p>
            { problem("delete-problem", form.error.as_ref()) }
            <div class="buttons">
                { button("really-delete-table", "", text!("Delete table"), delete) }
                { button("keep-table", "", text!("Cancel"), keep) }
            </div>
        </div>
    }
}

fn new_table(form: &UseStateHandle<NewTable>, panel: &PanelContext) -> Html {
    let finish = finish(form, &panel.driver);
    let (driver, fields) = (panel.driver.clone(), form.clone());
    let create = finish.reform(move |_| {
        let line = fields.line()?;
        driver.run(&line).inspect(|()| Start::NewItem.open(&driver))
    });
    let added = finish.reform(|()| {
        platform::focus_in_place_when_drawn("open-find");
        Ok(())
    });
    let key = |at: usize, id: &str, label: &str, hint: &str| {
        let set_kind = edit(form, move |form, kind: String| {
            form.keys[at].1 = KEY_KINDS.into_iter().find(|it| it.descriptor() == kind);
        });
        html! {
            <div class="key-row field-and-control">
                <label>{ label }
                    { input(id, [label, hint], &form.keys[at].0, None, edit(form, move |form, name| form.keys[at].0 = name)) }
                </label>
                { select(&format!("{id}-type"), &text!("Type of {name}", name = label),
                    form.key(at).kind.descriptor(), &types()[..KEY_KINDS.len()], set_kind) }
            </div>
        }
    };
    html! {
        <div class="panel new-table">
            <form onsubmit={create}>
                <label>{ text!("Name") }
                    { input("table-name", [text!("Name"), ""], &form.name, None, edit(form, |form, name| form.name = name)) }
                </label>
                { key(0, "table-partition", text!("Partition key"), text!("such as artist")) }
                { key(1, "table-sort", text!("Sort key (optional)"), text!("such as title")) }
                <p class="hint">{ text!("The partition key decides which nodes store an item. The sort key orders the items that share it.") }</p>
                <div class="buttons pinned">
                    { problem("table-problem", form.error.as_ref()) }
                    <button id="create-table" type="submit" class="primary">{ text!("Create table") }</button>
                    { offer("add-songs", "", &songs(&panel.view.tables), &panel.driver, added) }
                </div>
            </form>
            { sample::airports(panel) }
        </div>
    }
}

/// Returns a handler that shows the items of the new table, or why there is no such table.
fn finish(form: &UseStateHandle<NewTable>, driver: &Handle) -> Callback<Result<()>> {
    let driver = driver.clone();
    let show = edit(form, |form, result: Result<()>| match result {
        Ok(()) => *form = NewTable::default(),
        Err(error) => form.error = Some(error.message),
    });
    show.reform(move |result: Result<()>| {
        result.inspect(|()| driver.open(Destination::Tab(data::ITEM)))
    })
}
