//! The command bar. Its field is in the main file: keys that are typed before the rest has loaded would
//! otherwise act as shortcuts.

use yew::prelude::*;

use super::snapshots::Snapshots;
use crate::base::{RequestId, Result};
use crate::ui::driver::{Handle, Service};
use crate::ui::platform;
use crate::ui::platform::parts::part;
use crate::ui::widgets::fields::{problem, typed};
use crate::ui::widgets::hooks::{use_message, use_text};
use crate::ui::widgets::links::letters;
use crate::ui::widgets::{PanelContext, PanelProps, use_panel};
use ringscope_page::history::commands::readable_line;
use ringscope_page::session::on_demand::Code;
use ringscope_page::session::selection::Selection;
use ringscope_page::session::transcript::{Entry, Outcome};
use ringscope_page::shell::view::View;
use ringscope_page::text;
use ringscope_page::text::counts::grouped;

/// Receives the result of a command.
type Report = Box<dyn FnOnce(Result<()>)>;

part!(RUN: fn(Handle, String, Report) = run, in history);

fn run(driver: Handle, text: String, report: Report) {
    // Commands can take and restore snapshots.
    Snapshots::of(&driver);
    let code = Code::missing([text.as_str()]);
    driver.clone().with_code(code, move || report(driver.act(&text)));
}

/// Runs any command of the scenario language.
#[component]
pub fn CommandBar(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let (line, error) = (use_text(""), use_message());
    // Focus the field: the reader opens the bar to type a command.
    use_effect_with((), |()| platform::focus("command"));
    let submit = {
        let (driver, line, error) = (panel.driver.clone(), line.clone(), error.clone());
        Callback::from(move |_: SubmitEvent| {
            let (driver, line, error) = (driver.clone(), line.clone(), error.clone());
            let (text, sent) = ((*line).clone(), (*line).clone());
            let report = Box::new(move |result: Result<()>| {
                // While its code was loading, the user may have begun to type the next command.
                if result.is_ok() && *line == sent {
                    line.set(String::new());
                }
                error.set(result.err().map(|refused| refused.message));
            });
            wasm_bindgen_futures::spawn_local(async move {
                match RUN.load().await {
                    Ok(run) => run(driver, text, report),
                    Err(error) => report(Err(error)),
                }
            });
        })
    };
    html! {
        <form class="command-bar field-and-control" onsubmit={submit}>
            <label>{ text!("Command") }
                <input id="command" value={(*line).clone()} oninput={typed(&line)}
                    placeholder="crash B · run 5ms · help"
                    spellcheck="false" autocomplete="off" aria-describedby="command-problem" />
            </label>
            <button id="send" type="submit">{ text!("Run") }</button>
            { problem("command-problem", error.as_ref()) }
            { letters(&panel.view.scene) }
        </form>
    }
}

pub fn transcript(panel: &PanelContext) -> Html {
    let PanelContext { view, driver, .. } = panel;
    html! {
        <ol class="transcript unmarked" reversed=true aria-label={text!("Command history")}>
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
        _ => html! { <code translate="no">{ readable_line(&entry.line) }</code> },
    };
    let is_listed =
        |request: &RequestId| view.stories.iter().any(|story| story.request == *request);
    let line = match entry.request.filter(is_listed) {
        Some(request) => {
            let look = driver.on_click(move |it| it.select(Some(Selection::Request(request))));
            html! { <button type="button" class="quiet" onclick={look} title={text!("Show request details")}>{ line }</button> }
        }
        None => line,
    };
    html! {
        <li key={entry.number} class={class}>
            { line }
            if !text.is_empty() { <pre translate="no">{ text }</pre> }
        </li>
    }
}
