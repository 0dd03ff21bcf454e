//! The page of a server: how to reach its cluster from an application, and the latest requests.

use yew::prelude::*;

use crate::ui::platform;
use crate::ui::widgets::PanelContext;
use ringscope_page::session::selection::Selection;
use ringscope_page::session::transcript::{Entry, Outcome};
use ringscope_page::text;

/// Number of requests in the list.
const MAX_LISTED: usize = 12;

pub fn endpoint(panel: &PanelContext) -> Html {
    let requests = panel.view.transcript.iter().filter(|entry| entry.request.is_some());
    let listed: Vec<Html> = requests.take(MAX_LISTED).map(|entry| request(entry, panel)).collect();
    let address = platform::window().location().origin().unwrap_or_default();
    html! {
        <section id="endpoint" aria-label={text!("Requests of your application")}>
            <h3>{ text!("Requests of your application") }</h3>
            if listed.is_empty() {
                <p>{ text!("Point any AWS SDK or the AWS CLI to this server. Each request appears on the ring:") }</p>
                <pre translate="no"><code>{ format!("AWS_ENDPOINT_URL={address}") }</code></pre>
            } else {
                <ol class="transcript unmarked" reversed=true>{ for listed }</ol>
            }
        </section>
    }
}

fn request(entry: &Entry, panel: &PanelContext) -> Html {
    let (class, words) = match &entry.outcome {
        Outcome::Failed(words) => ("failed", words.clone()),
        // The last line says how the request went. The lines before it are the item.
        Outcome::Done(words) => ("done", words.lines().last().unwrap_or_default().to_owned()),
        _ => ("pending", text!("Waiting for the response…").to_owned()),
    };
    let request = entry.request;
    let look = panel.driver.on_click(move |driver| driver.select(request.map(Selection::Request)));
    html! {
        <li key={entry.number} {class}>
            <button type="button" class="quiet" onclick={look} title={text!("Show request details")}>
                <code translate="no">{ entry.line.clone() }</code>
            </button>
            <pre translate="no">{ words }</pre>
        </li>
    }
}
