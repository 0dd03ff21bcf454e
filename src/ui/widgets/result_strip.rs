//! The result strip of the open place, with the outcome of the last action there. It stays in view
//! while the tab above it scrolls.

use yew::prelude::*;

use super::PanelContext;
use ringscope_page::address::Place;
use ringscope_page::session::transcript::{Entry, Outcome};
use ringscope_page::story::{Status, Tone, tone_class};
use ringscope_page::{data, text};

/// `json` is the item that was read.
pub fn strip(status: &Status, json: Option<String>, button: Html) -> Html {
    let role = (status.tone == Tone::Bad).then_some("alert");
    html! {
        <div class={classes!("outcome", tone_class(status.tone))} id="result" {role}>
            <p title={status.detail.clone()}><b>{ &status.title }</b>{ " " }<span>{ &status.detail }</span></p>
            { button }
            if let Some(json) = json { <pre translate="no" id="result-item" tabindex="0">{ json }</pre> }
        </div>
    }
}

/// Returns the outcome of the place's last command, if the command sent no request and is the
/// latest one.
pub fn command_status(panel: &PanelContext, place: Place) -> Option<Status> {
    let number = panel.driver.begun_in(place)?;
    let mut commands =
        panel.view.transcript.iter().filter(|it| !matches!(it.outcome, Outcome::Happened(..)));
    let Entry { outcome, request, .. } = commands.next().filter(|entry| entry.number == number)?;
    match outcome {
        Outcome::Failed(why) if request.is_none() => {
            Some(Status::new(Tone::Bad, text!("Failed:"), why.clone()))
        }
        Outcome::Done(_) if request.is_none() && place == data::PLACE => {
            let status = panel.view.headline.status.clone();
            Some(Status { title: status.title + ".", ..status })
        }
        _ => None,
    }
}
