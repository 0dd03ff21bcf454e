//! The selected message: its content, its outcome, and buttons that act on it while it is under
//! way.

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::facts;
use crate::base::{MessageId, Result};
use crate::scenario::Line;
use crate::ui::driver::{Handle, use_driver};
use crate::ui::why;
use crate::ui::widgets::fields::{attempt, problem, typed};
use crate::ui::widgets::hooks::{use_message, use_text};
use crate::ui::widgets::links::{address_link, request_link};
use ringscope_page::inspector::{MessageFacts, meaning};
use ringscope_page::session::{PageSession, Question};
use ringscope_page::text;
use ringscope_page::text::number;
use ringscope_page::text::protocol::message_name;
use ringscope_page::text::requests::decoded;

pub(super) fn details(about: &MessageFacts, offers_why: bool, driver: &Handle) -> Html {
    let MessageFacts { message, kind, .. } = about;
    let (arrives, span) = (about.arrives_at, about.took());
    let arrival = match about.is_under_way {
        true => text!("{arrives}, takes {span}", arrives, span),
        false => text!("{arrives}, took {span}", arrives, span),
    };
    let state = match (about.is_to_come, about.is_under_way) {
        (true, _) => text!("not sent yet"),
        (_, true) => text!("in progress"),
        (_, false) => text!("finished"),
    };
    let has_ended = |request| {
        offers_why
            && !about.is_to_come
            && !driver.ask(|it: &PageSession| it.world().awaits(request))
    };
    let request = about.request.map(|request| {
        let operation = about.client_request.as_ref().map(|it| decoded(it).to_string());
        request_link(driver, request, &operation.unwrap_or_default())
    });
    html! {
        <section key="message" class="details" aria-label={text!("Message {message}", message)}>
            <h3>{ text!("Message {message}: {kind}", message, kind = message_name(*kind)) }<span class="badge-word">{ state }</span></h3>
            <p class="hint">{ meaning(*kind) }</p>
            if about.is_under_way {
                <Actions message={*message} />
            }
            { facts([
                (text!("From"), address_link(driver, about.from)),
                (text!("To"), address_link(driver, about.to)),
                (text!("Sent at"), html! { number(about.sent_at) }),
                (text!("Arrival"), html! { arrival }),
                (text!("Request"), request.unwrap_or_else(|| html! { text!("none (background traffic)") })),
            ]) }
            if let Some(original) = about.copy_of {
                <p>{ text!("This is a duplicate of message {original}.", original) }</p>
            }
            if let Some(content) = &about.carries {
                <div><b>{ text!("Content") }</b><pre translate="no" class="says">{ content.clone() }</pre></div>
            }
            <p>{ about.fate.clone() }</p>
            if let Some(request) = about.request.filter(|it| has_ended(*it)) {
                <p>{ why::button("why-request", Question::About(request), driver) }</p>
            }
        </section>
    }
}

/// Buttons that drop, duplicate or delay the message.
#[autoprops]
#[component]
fn Actions(message: &MessageId) -> Html {
    let driver = &use_driver();
    let span = use_text("50ms");
    let error = use_message();
    let message = *message;
    let button = |line: Result<Line>, label: &'static str, class: &'static str| {
        html! { <button type="button" {class} onclick={attempt(driver, line, &error)}>{ label }</button> }
    };
    let delay = span.trim().parse().map(|by| Line::Delay { message, by });
    html! {
        <>
            <div class="buttons">
                { button(Ok(Line::Drop(message)), text!("Drop"), "danger") }
                { button(Ok(Line::Duplicate(message)), text!("Duplicate"), "") }
                { button(delay, text!("Delay by"), "") }
                <input id="delay-by" class="brief" aria-label={text!("Delay by")} value={(*span).clone()}
                    oninput={typed(&span)} aria-describedby="message-problem" />
            </div>
            { problem("message-problem", error.as_ref()) }
        </>
    }
}
