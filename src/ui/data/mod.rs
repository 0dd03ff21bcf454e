//! The place Data.

mod backups;
mod code;
mod controls;
mod indexes;
mod items;
mod sample;
mod table;

use std::cell::Cell;
use std::rc::Rc;

use yew::prelude::*;

use super::driver::{Access, Feature, Handle};
use super::platform::parts::part;
use super::widgets::{Draw, PanelProps, PlacePanels, TabPanel};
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

part!(HEAD: Draw = |props| html! { <table::TableBar ..props.clone() /> }, in data);
part!(ITEM: Draw = |props| html! { <items::ItemsPanel ..props.clone() /> }, in data);
part!(INDEXES: Draw = |props| html! { <indexes::IndexesPanel ..props.clone() /> }, in data);
part!(BACKUPS: Draw = |props| html! { <backups::BackupsPanel ..props.clone() /> }, in data);
part!(CODE: Draw = |props| html! { <code::CodePanel ..props.clone() /> }, in data);

/// Draws the choice of the table. Its code is in the file of the tabs, which report a failure to load.
pub fn head(props: &PanelProps) -> Html {
    if PANELS.tabs.iter().any(|tab| tab.panel.get().is_some()) && !HEAD.has_failed() {
        super::widgets::fetch(&HEAD, &props.driver);
    }
    HEAD.get().map_or_else(|| html! { <div class="table-bar" /> }, |draw| draw(props))
}

/// What another part of Data wants the tab Items to show next.
enum Start {
    NewItem,
    /// Find, with a condition for each of these attributes.
    Find(Vec<String>),
}

struct NextStart(Cell<Option<(TableName, Start)>>);

impl Feature for NextStart {
    fn new(_: Access) -> Self {
        Self(Cell::default())
    }
}

impl Start {
    /// Opens the tab Items with the current table.
    fn open(self, driver: &Handle) {
        let table = driver.ask(current_table).map(|it| it.name);
        NextStart::of(driver).0.set(table.map(|table| (table, self)));
        driver.open(Destination::Tab(data::ITEM));
        driver.redraw();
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

fn no_tables(props: &PanelProps) -> Html {
    html! { if !props.is_hidden { <p class="hint">{ text!("This cluster has no tables yet.") }</p> } }
}

/// Returns the attributes of a table. They are read again when a request ends or playback stops.
#[hook]
fn use_attributes(
    props: &PanelProps,
    schema: Option<&TableSchema>,
) -> Rc<Vec<(String, Option<KeyKind>)>> {
    let PanelProps { view, driver, is_hidden } = props;
    let ended = view.stories.iter().find(|story| story.over).map(|story| story.request);
    let revision =
        (schema.filter(|_| !is_hidden).cloned(), ended, (!view.moves).then_some(view.events));
    use_memo(revision, |(schema, ..)| {
        schema.iter().flat_map(|it| driver.ask(Attributes(it))).collect()
    })
}

fn result(props: &PanelProps) -> Html {
    props.view.scene.story.as_ref().map_or_else(Html::default, |story| request(props, story))
}

fn request(props: &PanelProps, story: &Story) -> Html {
    let _names = props.view.scene.names.apply();
    let mut status = props.view.scene.status_of(story);
    status.title.push('.');
    let json = match &story.answer {
        Some((Answer::Read { item: Some(item), .. }, _)) => Some(item.to_json()),
        Some((Answer::Siblings { items, .. }, _)) if !items.is_empty() => {
            Some(items.iter().map(|(_, item)| item.to_json()).collect::<Vec<_>>().join("\n"))
        }
        _ => None,
    };
    let request = Selection::Request(story.request);
    let inspect = props.driver.on_click(move |driver| driver.select(Some(request.clone())));
    strip(
        &status,
        json,
        html! {
            <button type="button" class="link" id="inspect-result" onclick={inspect}>{ text!("Inspect") }</button>
        },
    )
}
