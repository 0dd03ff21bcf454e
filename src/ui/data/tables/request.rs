//! The request as DynamoDB's JSON, and as a command to copy.

use yew::prelude::*;

use crate::base::Result;
use crate::browser::platform;
use ringscope_page::data::tables::{Request, pretty};
use ringscope_page::text;

/// Shows the request. An edited request is sent instead of the form's, and the form follows if it
/// can.
pub fn request(
    requests: &Result<Vec<Request>>,
    (edited, matches_form): (UseStateHandle<Option<Request>>, bool),
    take: Callback<String>,
) -> Html {
    let requests = match requests {
        Ok(requests) => &requests[..],
        Err(refused) => {
            return html! { <p class="hint">{ refused.message.clone() }</p> };
        }
    };
    let is_edited = edited.is_some();
    let first = requests[0].clone();
    let shown = if is_edited { first.body.clone() } else { pretty(&first.body) };
    let rows = shown.lines().count().clamp(3, 14).to_string();
    let oninput = move |event: InputEvent| {
        take.emit(event.target_unchecked_into::<web_sys::HtmlTextAreaElement>().value());
    };
    let copy = {
        let lines: Vec<String> = requests.iter().map(Request::line).collect();
        // If the browser denies access to the clipboard, the reader can still select the text.
        move |_: MouseEvent| {
            platform::copy_text(&lines.join("\n"));
        }
    };
    let back = move |_: MouseEvent| edited.set(None);
    html! {
        <>
            <details class="more" open={!matches_form}>
                <summary>{ text!("Request as JSON") }</summary>
                <div>
                    <label>{ text!("Request: {operation}", operation = first.operation) }
                        <textarea id="tables-request" class="code" {rows} spellcheck="false" value={shown} {oninput}
                            aria-describedby="tables-problem" />
                    </label>
                    if !matches_form {
                        <p class="hint">{ text!("This request was edited and no longer matches the form above.") }</p>
                    }
                    <div class="buttons">
                        if !matches_form {
                            <button id="tables-form" type="button" class="small" onclick={back}>
                                { text!("Reset to form") }
                            </button>
                        }
                        <button type="button" class="small" id="copy-command" onclick={copy}>{ text!("Copy command") }</button>
                    </div>
                </div>
            </details>
        </>
    }
}
