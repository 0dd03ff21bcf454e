//! Requests of DynamoDB's API: sends one and keeps its response, and edits any request as JSON.

use ringscope_page::shell::view::View;
use std::rc::Rc;

use yew::prelude::*;

use super::super::controls::{button, select, typed};
use super::{Context, State};
use crate::base::{ClientId, Error};
use crate::ui::widgets::hooks::reveal;
use crate::ui::{live, platform};
use ringscope_page::data::tables::{Reply, Request, VERBS, Verb, pretty};
use ringscope_page::session::on_demand::Code;
use ringscope_page::session::{Live, cursor};
use ringscope_page::text;

/// At most this much of a response is shown as JSON, in characters.
const MAX_SHOWN: usize = 20_000;

#[derive(Clone, Default)]
pub struct Call {
    /// Tells it from a later call in the same place.
    id: Rc<()>,
    /// Its number in the command history, once it is sent.
    number: Option<u64>,
    /// The response, and its JSON. It is kept here, because the command history drops old entries.
    reply: Option<Rc<(Reply, String)>>,
}

/// Where the state has a call.
type Place = fn(&mut State) -> Option<&mut Call>;

impl Call {
    /// Sends the request of a new call: to the server that the page follows, or to its own cluster once the
    /// API has loaded.
    pub fn send(context: &Context, place: Place, request: &Request) {
        let id = context.change(|state| place(state).map(|call| Rc::clone(&call.id)));
        let (owner, driver, line) = (context.clone(), context.driver.clone(), request.command());
        let change = move |change: &dyn Fn(&mut Self)| {
            let is_sent = |call: &&mut Self| id.as_ref().is_some_and(|id| Rc::ptr_eq(id, &call.id));
            owner.change(|state| place(state).filter(is_sent).map(change));
        };
        if context.view.live == Some(Live::Here) {
            return wasm_bindgen_futures::spawn_local(async move {
                match live::send(&line.to_string()).await {
                    // Events come before the response.
                    Ok(output) => {
                        change(&|it| it.receive(output.lines().last().unwrap_or_default()))
                    }
                    Err(error) => change(&|it| it.refuse(&error)),
                }
            });
        }
        context.driver.with_code(vec![Code::Api], move || {
            change(&|it| it.number = Some(driver.ask(cursor).next_command));
            if let Err(error) = driver.run_now(&line, ClientId(0)) {
                change(&|it| it.refuse(&error));
            }
        });
    }

    fn receive(&mut self, json: &str) {
        let shown: String = json.chars().take(MAX_SHOWN).collect();
        self.reply = Some(Rc::new((Reply::of(json), pretty(&shown))));
        reveal(".response > *");
    }

    fn refuse(&mut self, Error { message, .. }: &Error) {
        let error = Reply::of(message).error;
        let error = error.or_else(|| Some((text!("Error").to_owned(), message.clone())));
        self.reply = Some(Rc::new((Reply { error, ..Reply::default() }, String::new())));
        reveal(".response > *");
    }

    /// Takes the response from the command history, if it has arrived there.
    pub fn follow(&mut self, view: &View) {
        let entry = view.transcript.iter().find(|it| Some(it.number) == self.number);
        if let Some(json) =
            entry.and_then(|it| it.response.as_ref()).filter(|_| self.reply.is_none())
        {
            self.receive(json);
        }
    }

    pub fn reply(&self) -> Option<&Reply> {
        self.reply.as_deref().map(|(reply, _)| reply)
    }

    /// Shows the response with `draw`, or its error, or that it has not arrived.
    pub fn show(&self, draw: &dyn Fn(&Reply, &str) -> Html) -> Html {
        let content = match self.reply.as_deref() {
            Some((Reply { error: Some((name, message)), .. }, _)) => {
                // DynamoDB sends this one error without a message.
                let is_no_json = name == "SerializationException" && message.is_empty();
                let message =
                    if is_no_json { text!("The request is not valid JSON.") } else { message };
                html! { <p class="problem" role="alert" id="call-problem">{ format!("{name}: {message}") }</p> }
            }
            Some((reply, json)) => draw(reply, json),
            None if self.number.is_none() => {
                html! { <p class="hint">{ text!("Loading …") }</p> }
            }
            None => html! { <p class="hint">{ text!("Waiting for the response…") }</p> },
        };
        html! { <section class="response column" aria-label={text!("Response")}>{ content }</section> }
    }
}

#[derive(Clone, Default)]
pub struct Editor {
    /// An index into [`VERBS`].
    verb: usize,
    body: String,
    call: Option<Call>,
}

impl Editor {
    pub fn of(request: &Request) -> Self {
        let verb = VERBS.iter().position(|it| it.1 == request.operation).unwrap_or(0);
        Self { verb, body: pretty(&request.body), call: None }
    }

    pub fn follow(&mut self, view: &View) {
        self.call.iter_mut().for_each(|call| call.follow(view));
    }

    fn request(&self) -> Request {
        Request { operation: VERBS[self.verb].1.to_owned(), body: self.body.clone() }
    }
}

pub fn editor(context: &Context) -> Html {
    let choose = context.on(|context, label: String| {
        let verb = VERBS.iter().find(|it| it.2 == label).map_or(Verb::Scan, |it| it.0);
        if let Some(request) =
            Request::example(verb, &context.schema, context.read().tab.draft.key())
        {
            context.change(|it| it.editor = Editor { verb: verb as usize, ..Editor::of(&request) });
        }
    });
    let run = context.on(|context, _| {
        context.change(|state| state.editor.call = Some(Call::default()));
        Call::send(context, |state| state.editor.call.as_mut(), &context.read().editor.request());
    });
    // If the browser denies access to the clipboard, the reader can still select the text.
    let copy =
        context.on(|context, _| platform::copy(&context.read().editor.request().line(), drop));
    let edit = context.set(|state, body| state.editor.body = body);
    let Editor { verb, body, call } = &context.read().editor;
    let json = |_: &Reply, json: &str| html! { <pre translate="no" id="call-response" tabindex="0">{ json }</pre> };
    html! {
        <>
            { select("call-verb", text!("Operation"), VERBS[*verb].2, &VERBS.map(|it| (it.2, text::of(it.2))), choose) }
            <textarea id="call-request" class="code" aria-label={text!("Request as JSON")} spellcheck="false"
                rows={body.lines().count().clamp(3, 12).to_string()} value={body.clone()} oninput={typed(&edit)} />
            if let Some(call) = call { { call.show(&json) } }
            <div class="buttons pinned">
                { button("call-run", "primary", text!("Run"), run) }
                { button("copy-command", "", text!("Copy command"), copy) }
                { super::close(context) }
            </div>
        </>
    }
}
