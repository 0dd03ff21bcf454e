//! The result strip of the place Data: the request in focus.

use yew::prelude::*;

use crate::browser::widgets::PanelProps;
use crate::browser::widgets::result_strip::strip;
use crate::protocol::Answer;
use ringscope_page::session::selection::Selection;
use ringscope_page::story::Story;
use ringscope_page::text;

pub fn result(props: &PanelProps) -> Html {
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
