//! The current status, in two lines above the ring. Their height is fixed, so that the layout does
//! not move.

use yew::prelude::*;

use crate::browser::widgets::tone_class;
use ringscope_page::load::activity;
use ringscope_page::session::forecast::title;
use ringscope_page::shell::view::View;
use ringscope_page::story::{Status, Tone};
use ringscope_page::text;
use ringscope_page::text::counts;

/// `switch` is shown beside it.
pub fn status(view: &View, switch: Html) -> Html {
    let (status, full_text) = latest(view);
    html! {
        <div class={classes!("status", tone_class(status.tone))} id="status">
            <span class="sign" aria-hidden="true">{ sign(status.tone) }</span>
            <div class="told" title={full_text}>
                <b>{ status.title }</b>
                <span>{ status.detail }</span>
            </div>
            { switch }
        </div>
    }
}

/// Returns the most important status, and its full text for the tooltip.
fn latest(view: &View) -> (Status, String) {
    let scene = &view.scene;
    if !view.workloads.is_empty() {
        let summary = activity::words(view.metrics.activity(), view.now);
        let title = text!("Workload is running").to_owned();
        return (Status::new(Tone::Plain, title, summary.clone()), summary);
    }
    if let Some(elastic) = &scene.elastic {
        let change = elastic.moving.as_ref().map(|moving| title(&moving.change));
        let change = change.unwrap_or_else(|| text!("The ring is changing").to_owned());
        return (Status::new(Tone::Plain, change, elastic.words()), elastic.words());
    }
    match &scene.story {
        Some(story) => (story.status(view.metrics.is_stale(story.request)), story.words()),
        None => {
            let nodes = counts::nodes(scene.seats().count());
            let hint =
                text!("Write or read an item to see how the request is processed.").to_owned();
            (Status::new(Tone::Plain, text!("Cluster of {nodes}", nodes), hint.clone()), hint)
        }
    }
}

fn sign(tone: Tone) -> &'static str {
    match tone {
        Tone::Plain => "…",
        Tone::Good => "✓",
        Tone::Warn => "!",
        Tone::Bad => "✗",
    }
}
