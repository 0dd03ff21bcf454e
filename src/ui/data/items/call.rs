//! Requests of DynamoDB's API: sends one and keeps its response, and edits any request as JSON.

use std::cell::OnceCell;
use std::rc::Rc;

use yew::prelude::*;

use super::super::controls::{button, select, typed};
use super::Context;
use crate::base::{ClientId, Error};
use crate::ui::widgets::hooks::reveal;
use crate::ui::{live, platform};
use ringscope_page::data::tables::{Reply, Request, VERBS, Verb, pretty};
use ringscope_page::session::on_demand::Code;
use ringscope_page::session::{Live, cursor};
use ringscope_page::text;

/// At most this much of a response is shown as JSON, in characters.
const MAX_SHOWN: usize = 20_000;

#[derive(Default)]
pub struct Call {
    /// Its number in the command history, once it is sent.
    number: OnceCell<u64>,
    /// The response, and its JSON. It is kept here, because the command history drops old entries.
    reply: OnceCell<(Reply, String)>,
}

impl Call {
    /// Sends a request to the server that the page follows, or to its own cluster once the API has loaded.
    pub fn send(context: &Context, request: &Request) -> Rc<Self> {
        let call = Rc::new(Self::default());
        let (sent, owner, line) = (Rc::clone(&call), context.clone(), request.command());
        if context.view.live == Some(Live::Here) {
            wasm_bindgen_futures::spawn_local(async move {
                match live::send(&line.to_string()).await {
                    // Events come before the response.
                    Ok(output) => sent.receive(output.lines().last().unwrap_or_default()),
                    Err(error) => sent.refuse(error),
                }
                owner.driver.redraw();
            });
            return call;
        }
        context.driver.with_code(vec![Code::Api], move || {
            sent.number.get_or_init(|| owner.driver.ask(cursor).next_command);
            if let Err(error) = owner.driver.run_now(&line, ClientId(0)) {
                sent.refuse(error);
                owner.driver.redraw();
            }
        });
        call
    }

    fn receive(&self, json: &str) {
        self.reply.get_or_init(|| {
            reveal(".response > *");
            let shown: String = json.chars().take(MAX_SHOWN).collect();
            (Reply::of(json), pretty(&shown))
        });
    }

    fn refuse(&self, Error { message, .. }: Error) {
        let error = Reply::of(&message).error;
        let error = error.or(Some((text!("Error").to_owned(), message)));
        self.reply.get_or_init(|| (Reply { error, ..Reply::default() }, String::new()));
        reveal(".response > *");
    }

    /// Returns the response and its JSON, if it has arrived.
    pub fn reply(&self, context: &Context) -> Option<&(Reply, String)> {
        let entry = context.view.transcript.iter().find(|it| Some(&it.number) == self.number.get());
        if let Some(json) = entry.and_then(|entry| entry.response.as_ref()) {
            self.receive(json);
        }
        self.reply.get()
    }

    /// Shows the response with `draw`, or its error, or that it has not arrived.
    pub fn show(&self, context: &Context, draw: &dyn Fn(&Reply, &str) -> Html) -> Html {
        let content = match self.reply(context) {
            Some((Reply { error: Some((name, message)), .. }, _)) => {
                // DynamoDB sends this one error without a message.
                let is_no_json = name == "SerializationException" && message.is_empty();
                let message =
                    if is_no_json { text!("The request is not valid JSON.") } else { message };
                html! { <p class="problem" role="alert" id="call-problem">{ format!("{name}: {message}") }</p> }
            }
            Some((reply, json)) => draw(reply, json),
            None if self.number.get().is_none() => {
                html! { <p class="hint">{ text!("Loading …") }</p> }
            }
            None => html! { <p class="hint">{ text!("Waiting for the response…") }</p> },
        };
        html! { <section class="response column" aria-label={text!("Response")}>{ content }</section> }
    }
}

#[derive(Default)]
pub struct Editor {
    /// An index into [`VERBS`].
    verb: usize,
    body: String,
    call: Option<Rc<Call>>,
}

impl Editor {
    pub fn of(request: &Request) -> Self {
        let verb = VERBS.iter().position(|it| it.1 == request.operation).unwrap_or(0);
        Self { verb, body: pretty(&request.body), call: None }
    }

    fn request(&self) -> Request {
        Request { operation: VERBS[self.verb].1.to_owned(), body: self.body.clone() }
    }
}

pub fn editor(context: &Context) -> Html {
    let choose = context.on(|context, label: String| {
        let verb = VERBS.iter().find(|it| it.2 == label).map_or(Verb::Scan, |it| it.0);
        let mut state = context.state();
        if let Some(request) = Request::example(verb, &context.schema, state.tab.draft.key()) {
            state.editor = Editor { verb: verb as usize, ..Editor::of(&request) };
        }
    });
    let run = context.on(|context, _| {
        let request = context.state().editor.request();
        context.state().editor.call = Some(Call::send(context, &request));
    });
    // If the browser denies access to the clipboard, the reader can still select the text.
    let copy = context.shared.set(|state, _| platform::copy(&state.editor.request().line(), drop));
    let edit = context.shared.set(|state, body| state.editor.body = body);
    let Editor { verb, body, call } = &context.read().editor;
    let json = |_: &Reply, json: &str| html! { <pre translate="no" id="call-response" tabindex="0">{ json }</pre> };
    html! {
        <>
            { select("call-verb", text!("Operation"), VERBS[*verb].2, &VERBS.map(|it| (it.2, text::of(it.2))), choose) }
            <textarea id="call-request" class="code" aria-label={text!("Request as JSON")} spellcheck="false"
                rows={body.lines().count().clamp(3, 12).to_string()} value={body.clone()} oninput={typed(&edit)} />
            if let Some(call) = call { { call.show(context, &json) } }
            <div class="buttons pinned">
                { button("call-run", "primary", text!("Run"), run) }
                { button("copy-command", "", text!("Copy command"), copy) }
                { super::close(context) }
            </div>
        </>
    }
}
