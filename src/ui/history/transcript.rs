//! The latest commands with their results, below the command bar.

use yew::prelude::*;

use crate::base::RequestId;
use crate::browser::driver::Handle;
use crate::browser::widgets::PanelProps;
use ringscope_page::session::selection::Selection;
use ringscope_page::session::transcript::{Entry, Outcome};
use ringscope_page::shell::view::View;
use ringscope_page::text;
use ringscope_page::text::counts::grouped;

pub fn transcript(props: &PanelProps) -> Html {
    let PanelProps { view, driver, .. } = props;
    html! {
        <ol class="transcript" reversed=true aria-label={text!("Command history")}>
            { for view.transcript.iter().map(|entry| entry_html(entry, view, driver)) }
        </ol>
    }
}

fn happened(events: &[String], more: usize) -> String {
    match more {
        0 => events.join("\n"),
        more => {
            format!("{}\n{}", events.join("\n"), text!("and {more} more", more = grouped(more)))
        }
    }
}

fn entry_html(entry: &Entry, view: &View, driver: &Handle) -> Html {
    let (class, text) = match &entry.outcome {
        Outcome::Pending => ("pending", text!("Waiting for the response…").to_owned()),
        Outcome::Done(text) => ("done", text.clone()),
        Outcome::Failed(text) => ("failed", text.clone()),
        Outcome::Happened(events, more) => ("happened", happened(events, *more)),
    };
    let line = match &entry.outcome {
        Outcome::Happened(..) => html! { <b>{ text!("Cluster events") }</b> },
        _ => html! { <code>{ entry.line.clone() }</code> },
    };
    let is_listed =
        |request: &RequestId| view.stories.iter().any(|story| story.request == *request);
    let line = match entry.request.filter(is_listed) {
        Some(request) => {
            let driver = driver.clone();
            let look = move |_| driver.select(Some(Selection::Request(request)));
            html! { <button type="button" class="quiet" onclick={look} title={text!("Show request details")}>{ line }</button> }
        }
        None => line,
    };
    html! {
        <li key={entry.number} class={class}>
            { line }
            if !text.is_empty() { <pre>{ text }</pre> }
        </li>
    }
}
