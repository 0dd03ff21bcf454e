//! Requests to tables and indexes, with their responses.
//!
//! ```text
//!   about      the tables, with their keys and indexes
//!   fields     the form, with the fields of the operation      ─┐ two views
//!   request    DynamoDB's own JSON, to read and to edit        ─┘ of one request
//!   response   as a table, and as JSON
//! ```

mod about;
mod fields;
mod request;
mod response;
mod rows;

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

use crate::base::{ClientId, Result};
use crate::browser::driver::{API, Handle};
use crate::browser::widgets;
use crate::browser::widgets::fields::{options, problem};
use crate::browser::widgets::hooks::{reveal, use_flag, use_message};
use crate::data::TableSchema;
use ringscope_page::data::tables::{Form, Reply, Request, VERBS, Verb};
use ringscope_page::session::Cursor;
use ringscope_page::session::on_demand::{Code, not_loaded};
use ringscope_page::shell::view::View;
use ringscope_page::text;

/// One change of the form.
type Change = Box<dyn FnOnce(&mut Form)>;

/// Applies changes to the form.
#[derive(Clone, PartialEq)]
pub struct Edit(Callback<Change>);

impl Edit {
    /// Returns an event handler that changes the form.
    fn on<E: 'static>(&self, set: impl Fn(&mut Form, E) + 'static) -> Callback<E> {
        let (edit, set) = (self.0.clone(), Rc::new(set));
        Callback::from(move |event: E| {
            let set = Rc::clone(&set);
            edit.emit(Box::new(move |form| set(form, event)));
        })
    }
}

/// Data that the parts of the panel share.
#[derive(Clone)]
struct PanelContext {
    view: Rc<View>,
    form: Form,
    schema: Option<TableSchema>,
    edit: Edit,
}

/// The last request and its result.
#[derive(Clone)]
struct Outcome {
    /// Its number in the command history.
    line: UseStateHandle<Option<u64>>,
    error: UseStateHandle<Option<String>>,
    /// Whether it waits for the code of the API.
    is_waiting: UseStateHandle<bool>,
    /// The response. It is kept here, because the command history drops old entries.
    response: Rc<RefCell<Option<Rc<str>>>>,
}

impl Outcome {
    /// Keeps the response once it has arrived.
    fn take(&self, view: &View) {
        let entry = view.transcript.iter().find(|entry| Some(entry.number) == *self.line);
        if let Some(response) = entry.and_then(|entry| entry.response.clone()) {
            self.response.replace(Some(response));
        }
    }

    /// The last response, once it has arrived.
    fn reply(&self) -> Option<Reply> {
        self.response.borrow().as_ref().map(|json| Reply::of(json, None, None))
    }

    /// Sends requests once DynamoDB's API has loaded.
    fn send(&self, driver: &Handle, requests: &[Request]) {
        let (outcome, handle, requests) = (self.clone(), driver.clone(), requests.to_vec());
        self.is_waiting.set(true);
        driver.with_code(vec![Code::Api], move || {
            outcome.is_waiting.set(false);
            match Code::Api.is_installed() {
                true => outcome.send_now(&handle, &requests),
                false => handle.refuse_field(&not_loaded()),
            }
        });
    }

    /// Sends requests one after the other, until one is refused.
    fn send_now(&self, driver: &Handle, requests: &[Request]) {
        self.response.replace(None);
        for request in requests {
            let number = driver.ask(Cursor).next_command;
            if let Err(refused) = driver.run_now(&request.command(), ClientId(0)) {
                let error = Reply::of(&refused.message, None, None).error;
                self.error.set(Some(error.map_or(refused.message, error_text)));
                self.line.set(None);
                return;
            }
            self.error.set(None);
            self.line.set(Some(number));
        }
    }
}

/// The form, and the request if its JSON was edited.
#[derive(Clone)]
struct FormState {
    form: UseStateHandle<Form>,
    edited: UseStateHandle<Option<Request>>,
    schema: Option<TableSchema>,
}

impl FormState {
    fn edit(&self) -> Edit {
        let state = self.clone();
        Edit(Callback::from(move |change: Change| {
            let mut changed = (*state.form).clone();
            change(&mut changed);
            state.edited.set(None);
            state.form.set(changed);
        }))
    }

    /// Returns the requests that would be sent now.
    fn requests(&self) -> Result<Vec<Request>> {
        match &*self.edited {
            Some(request) => Ok(vec![request.clone()]),
            None => self.form.requests(self.schema.as_ref()),
        }
    }

    /// Whether the form matches the request.
    fn matches_form(&self) -> bool {
        self.edited.as_ref().is_none_or(|request| {
            let understood = self.form.from_request(&request.body, self.schema.as_ref());
            understood.as_ref() == Some(&*self.form)
        })
    }

    /// Returns the handler of an edited request. The form follows if its fields can express the
    /// request.
    fn take(&self) -> Callback<String> {
        let Self { form, edited, schema } = self.clone();
        Callback::from(move |body: String| {
            if let Some(new_form) = form.from_request(&body, schema.as_ref()) {
                form.set(new_form);
            }
            edited.set(Some(Request { operation: form.verb.operation().to_owned(), body }));
        })
    }

    /// Returns a handler that requests the page after a given key.
    fn next(&self, driver: &Handle, outcome: &Outcome) -> Callback<String> {
        let (state, driver, outcome) = (self.clone(), driver.clone(), outcome.clone());
        Callback::from(move |start: String| {
            let next_page = Form { start, ..(*state.form).clone() };
            if let Ok(requests) = next_page.requests(state.schema.as_ref()) {
                outcome.send(&driver, &requests);
            }
            state.edited.set(None);
            state.form.set(next_page);
        })
    }
}

/// Brings a new response into view. The fields close to make room for items, and for the table that
/// `changed` names. The reader can show them again.
#[hook]
fn use_fields_shown(outcome: &Outcome, changed: Option<&str>) -> UseStateHandle<bool> {
    let shows_fields = use_flag(true);
    let (hidden, outcome) = (shows_fields.clone(), outcome.clone());
    let changed = changed.map(|name| format!(".about-table[data-table=\"{}\"]", name.trim()));
    // Read only a new response, because it may be long.
    let has_come = outcome.response.borrow().is_some();
    use_effect_with((*outcome.line, has_come), move |_| {
        let Some(reply) = outcome.reply() else { return };
        let changed = changed.filter(|_| reply.error.is_none());
        if changed.is_some() || !reply.items.is_empty() {
            hidden.set(false);
        }
        reveal(changed.as_deref().unwrap_or(".response"));
    });
    shows_fields
}

#[derive(Properties, PartialEq)]
pub struct TablesProps {
    pub view: Rc<View>,
    pub driver: Handle,
    pub is_hidden: bool,
    /// Whether the panel is for tables and indexes, and not for items.
    #[prop_or_default]
    pub is_structure: bool,
}

#[component]
pub fn TablesPanel(props: &TablesProps) -> Html {
    let TablesProps { view, driver, is_hidden, is_structure } = props;
    let is_structure = *is_structure;
    let form = use_state(|| match is_structure {
        true => Form { verb: Verb::CreateTable, ..Form::default() },
        false => Form::default(),
    });
    let edited = use_state(|| None::<Request>);
    let outcome = Outcome {
        line: use_state(|| None),
        error: use_message(),
        is_waiting: use_flag(false),
        response: use_mut_ref(|| None),
    };
    let schema = view.tables.iter().find(|it| it.name.as_str() == form.table).cloned();
    let state = FormState { form: form.clone(), edited: edited.clone(), schema: schema.clone() };
    let (requests, matches_form) = (state.requests(), state.matches_form());
    let run = {
        let (driver, outcome, requests) = (driver.clone(), outcome.clone(), requests.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            match &requests {
                Ok(requests) => outcome.send(&driver, requests),
                Err(refused) => outcome.error.set(Some(refused.message.clone())),
            }
        })
    };
    use_effect_with((*is_hidden, driver.clone()), |(is_hidden, driver)| {
        // The API loads while the user fills in the form.
        if !is_hidden {
            widgets::fetch(&API, driver);
        }
    });
    outcome.take(view);
    let shows_fields = use_fields_shown(&outcome, is_structure.then(|| table_of(&form)));
    if *is_hidden {
        // Two tabs have this panel, and ids must be unique: only the visible one has elements. The
        // form's state keeps what was typed.
        return Html::default();
    }
    let next = matches_form.then(|| state.next(driver, &outcome));
    let toggle = {
        let shows_fields = shows_fields.clone();
        move |event: MouseEvent| {
            event.prevent_default();
            shows_fields.set(!*shows_fields);
        }
    };
    let context =
        PanelContext { view: Rc::clone(view), form: (*form).clone(), schema, edit: state.edit() };
    html! {
        <>
            if API.has_failed() { { widgets::missing(&API, driver) } }
            if is_structure { { about::about(view, driver) } }
            <form class="tables-form" onsubmit={run}>
                { choice(&context, is_structure) }
                <details class="more" open={*shows_fields}>
                    <summary onclick={toggle}>{ text!("Parameters") }</summary>
                    <div>
                        { fields::fields(&context) }
                        { request::request(&requests, (edited, matches_form), state.take()) }
                    </div>
                </details>
                <div class="buttons pinned">
                    <button id="tables-run" type="submit" class="primary">{ text!("Run") }</button>
                    if *outcome.is_waiting { <span class="hint" role="status">{ text!("Loading …") }</span> }
                    { problem("tables-problem", outcome.error.as_ref()) }
                </div>
            </form>
            { response::response(&outcome, &context, driver, next) }
        </>
    }
}

/// The table that a form creates or changes.
fn table_of(form: &Form) -> &str {
    if form.verb == Verb::CreateTable { &form.new_table } else { &form.table }
}

/// Formats an error of DynamoDB.
fn error_text((name, message): (String, String)) -> String {
    if message.is_empty() { name } else { format!("{name}: {message}") }
}

/// Choice of the table and the operation.
fn choice(context: &PanelContext, is_structure: bool) -> Html {
    let PanelContext { view, form, edit, .. } = context;
    let tables = view.tables.iter().map(|schema| schema.name.to_string());
    let tables: Vec<(String, String)> = tables.map(|name| (name.clone(), name)).collect();
    let set_table = edit.on(|form: &mut Form, event: Event| {
        form.table = event.target_unchecked_into::<web_sys::HtmlSelectElement>().value();
        (form.index, form.start) = (String::new(), String::new());
    });
    let set_verb = edit.on(|form: &mut Form, event: Event| {
        let chosen = event.target_unchecked_into::<web_sys::HtmlSelectElement>().value();
        let at = chosen.parse::<usize>().ok();
        form.verb = at.and_then(|at| VERBS.get(at)).map_or(Verb::Scan, |it| it.0);
        form.start = String::new();
        if form.verb == Verb::AddIndex && form.indexes.is_empty() {
            form.indexes.push(Default::default());
        }
    });
    let verbs = VERBS
        .iter()
        .enumerate()
        .filter(|(_, (verb, ..))| (*verb as usize >= Verb::CreateTable as usize) == is_structure)
        .map(|(at, (_, _, label))| (at.to_string(), text::of(label).to_owned()));
    let prefix = if is_structure { "tables" } else { "query" };
    html! {
        <div class="pair">
            if form.verb != Verb::CreateTable {
                <label>{ text!("Table") }
                    <select id={format!("{prefix}-table")} onchange={set_table}>{ options(&form.table, tables) }</select>
                </label>
            }
            <label>{ text!("Operation") }
                <select id={format!("{prefix}-verb")} onchange={set_verb}>
                    { options(&(form.verb as usize).to_string(), verbs) }
                </select>
            </label>
        </div>
    }
}
