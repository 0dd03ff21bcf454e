//! The place Data.

mod backups;
mod code;
mod items;
mod sample;
mod tables;

use yew::prelude::*;

use super::platform::parts::part;
use super::widgets::{Draw, PanelProps, PlacePanels, TabPanel};
use crate::browser::widgets::result_strip::strip;
use crate::protocol::Answer;
use ringscope_page::session::selection::Selection;
use ringscope_page::story::Story;
use ringscope_page::{data, text};
use tables::TablesPanel;

pub static PANELS: PlacePanels = PlacePanels {
    tabs: &[
        TabPanel::new(data::ITEM, &ITEM),
        TabPanel::new(data::QUERY, &QUERY),
        TabPanel::new(data::CODE, &CODE),
        TabPanel::new(data::TABLES, &TABLES),
    ],
    result,
};

part!(ITEM: Draw = |props| html! { <items::ItemsPanel ..props.clone() /> });
part!(QUERY: Draw = |props| requests(props, false), in data);
part!(CODE: Draw = |props| html! { <code::CodePanel ..props.clone() /> }, in data);
part!(TABLES: Draw = tables, in data);

fn requests(props: &PanelProps, is_structure: bool) -> Html {
    let PanelProps { view, driver, is_hidden } = props.clone();
    html! { <TablesPanel {view} {driver} {is_hidden} {is_structure} /> }
}

fn tables(props: &PanelProps) -> Html {
    html! {
        <>
            { requests(props, true) }
            <backups::BackupsPanel ..props.clone() />
            if !props.is_hidden { { sample::airports(props) } }
        </>
    }
}

fn result(props: &PanelProps) -> Html {
    props.view.scene.story.as_ref().map_or_else(Html::default, |story| request(props, story))
}

fn request(props: &PanelProps, story: &Story) -> Html {
    let mut status = story.status(props.view.metrics.is_stale(story.request));
    status.title.push('.');
    let json = match &story.answer {
        Some((Answer::Read { item: Some(item), .. }, _)) => Some(item.to_json()),
        Some((Answer::Siblings { items, .. }, _)) if !items.is_empty() => {
            Some(items.iter().map(|(_, item)| item.to_json()).collect::<Vec<_>>().join("\n"))
        }
        _ => None,
    };
    let (driver, request) = (props.driver.clone(), story.request);
    let inspect = move |_: MouseEvent| driver.select(Some(Selection::Request(request)));
    strip(
        &status,
        json,
        html! {
            <button type="button" class="link" id="inspect-result" onclick={inspect}>{ text!("Inspect") }</button>
        },
    )
}
