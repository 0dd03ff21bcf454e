//! The place Data.

mod backups;
mod code;
mod controls;
mod indexes;
mod items;
mod sample;
mod table;

use std::rc::Rc;

use yew::prelude::*;
use yewdux::Store;

use super::driver::Handle;
use super::platform::parts::part;
use super::widgets::{Draw, PanelContext, PlacePanels, TabPanel};
use crate::data::{IndexSchema, KeyKind, TableName, TableSchema};
use crate::protocol::Answer;
use crate::ui::widgets::result_strip::strip;
use ringscope_page::address::Destination;
use ringscope_page::data::table::{Attributes, current_table};
use ringscope_page::session::selection::Selection;
use ringscope_page::story::Story;
use ringscope_page::{data, text};

pub static PANELS: PlacePanels = PlacePanels {
    tabs: &[
        TabPanel::new(data::ITEM, &ITEM),
        TabPanel::new(data::INDEXES, &INDEXES),
        TabPanel::new(data::BACKUPS, &BACKUPS),
        TabPanel::new(data::CODE, &CODE),
    ],
    result,
};

part!(HEAD: Draw = |panel| html! { <table::TableBar ..panel.props() /> }, in data);
part!(ITEM: Draw = |panel| html! { <items::ItemsPanel ..panel.props() /> }, in data);
part!(INDEXES: Draw = |panel| html! { <indexes::IndexesPanel ..panel.props() /> }, in data);
part!(BACKUPS: Draw = |panel| html! { <backups::BackupsPanel ..panel.props() /> }, in data);
part!(CODE: Draw = |panel| html! { <code::CodePanel ..panel.props() /> }, in data);

/// Draws the choice of the table. Its code is in the file of the tabs, which report a failure to load.
pub fn head(panel: &PanelContext) -> Html {
    if PANELS.tabs.iter().any(|tab| tab.panel.get().is_some()) && !HEAD.has_failed() {
        panel.driver.fetch(&HEAD);
    }
    HEAD.get().map_or_else(|| html! { <div class="table-bar" /> }, |draw| draw(panel))
}

/// What another part of Data wants the tab Items to show next.
#[derive(Clone, PartialEq)]
enum Start {
    NewItem,
    /// Find, with a condition for each of these attributes.
    Find(Vec<String>),
}

#[derive(Default, PartialEq, Store)]
struct NextStart(Option<(TableName, Start)>);

impl Start {
    /// Opens the tab Items with the current table.
    fn open(self, driver: &Handle) {
        let table = driver.ask(current_table).map(|it| it.name);
        driver.store().set(NextStart(table.map(|table| (table, self))));
        driver.open(Destination::Tab(data::ITEM));
    }

    /// Find for an index: by its keys, or else also by the table's sort key.
    fn of_index(schema: &TableSchema, index: &IndexSchema) -> Self {
        let second = schema
            .sort_key
            .iter()
            .filter(|key| index.sort.is_empty() && !index.partition.contains(key));
        let keys = index.partition.iter().chain(&index.sort).chain(second);
        Self::Find(keys.map(|key| key.name.to_string()).collect())
    }
}

fn no_tables(panel: &PanelContext) -> Html {
    html! { if !panel.is_hidden { <p class="hint">{ text!("This cluster has no tables yet.") }</p> } }
}

/// Returns the attributes of a table. They are read again when a request ends or playback stops.
#[hook]
fn use_attributes(
    panel: &PanelContext,
    schema: Option<&TableSchema>,
) -> Rc<Vec<(String, Option<KeyKind>)>> {
    let PanelContext { view, driver, is_hidden } = panel;
    let ended = view.stories.iter().find(|story| story.over).map(|story| story.request);
    let revision =
        (schema.filter(|_| !is_hidden).cloned(), ended, (!view.moves).then_some(view.events));
    use_memo(revision, |(schema, ..)| {
        schema.iter().flat_map(|it| driver.ask(Attributes(it))).collect()
    })
}

fn result(panel: &PanelContext) -> Html {
    panel.view.scene.story.as_ref().map_or_else(Html::default, |story| request(panel, story))
}

fn request(panel: &PanelContext, story: &Story) -> Html {
    let _names = panel.view.scene.names.apply();
    let mut status = panel.view.scene.status_of(story);
    status.title.push('.');
    let json = match &story.answer {
        Some((Answer::Read { item: Some(item), .. }, _)) => Some(item.to_json()),
        Some((Answer::Siblings { items, .. }, _)) if !items.is_empty() => {
            Some(items.iter().map(|(_, item)| item.to_json()).collect::<Vec<_>>().join("\n"))
        }
        _ => None,
    };
    let request = Selection::Request(story.request);
    let inspect = panel.driver.on_click(move |driver| driver.select(Some(request.clone())));
    strip(
        &status,
        json,
        html! {
            <button type="button" class="link" id="inspect-result" onclick={inspect}>{ text!("Inspect") }</button>
        },
    )
}
