//! The command bar. Its field is in the main file: keys that are typed before the rest has loaded would
//! otherwise act as shortcuts.

use yew::prelude::*;

use super::snapshots::Snapshots;
use crate::base::Result;
use crate::browser::driver::{Feature, Handle};
use crate::browser::platform;
use crate::browser::platform::parts::part;
use crate::browser::widgets::PanelProps;
use crate::browser::widgets::fields::{problem, typed};
use crate::browser::widgets::hooks::{use_message, use_text};
use ringscope_page::session::on_demand::Code;
use ringscope_page::text;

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
    let (line, error) = (use_text(""), use_message());
    // Focus the field: the reader opens the bar to type a command.
    use_effect_with((), |()| platform::focus("command"));
    let submit = {
        let (driver, line, error) = (props.driver.clone(), line.clone(), error.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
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
        <form class="command-bar" onsubmit={submit}>
            <label>{ text!("Command") }
                <input id="command" value={(*line).clone()} oninput={typed(&line)}
                    placeholder="crash B · run 5ms · help"
                    spellcheck="false" autocomplete="off" aria-describedby="command-problem" />
            </label>
            <button id="send" type="submit">{ text!("Run") }</button>
            { problem("command-problem", error.as_ref()) }
        </form>
    }
}
