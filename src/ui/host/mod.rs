//! The page in a frame: messages to and from the host page, and behaviour in a frame.
//!
//! ```text
//!   to the host page      { ringscope: 1, type: "ready",  version: "0.1.0" }
//!                         { ringscope: 1, type: "resize", height: 734, least: 600 }
//!                         { ringscope: 1, type: "state",  now: 12.5, playing: true, running: 1,
//!                                                         up: ["A", "C"], down: ["B"], answer: "Write succeeded …" }
//!                         { ringscope: 1, type: "goal",   lesson: "05-stale-read", goal: 1, goals: 3, reached: true }
//!                         { ringscope: 1, type: "key",    key: "PageDown" }
//!                         { ringscope: 1, type: "answer", id: 7, outcome: "done", text: "Write succeeded …" }
//!                         { ringscope: 1, type: "response", id: 8, status: 200, body: "{\"Item\":…}" }
//!   from the host page    { ringscope: 1, type: "command", id: 7, text: "crash B" }
//!                         { ringscope: 1, type: "request", id: 8, operation: "GetItem", body: "{…}" }
//! ```
//!
//! `ringscope` is the version of this format. New fields may be added; existing ones keep their
//! meaning and are never removed. Other messages are ignored.
//!
//! Messages are accepted only from the parent window, whatever its origin. A command can do no more
//! than the user could do to the simulated cluster, and has no access to snapshots or other data
//! stored by the browser. A request is a DynamoDB API request. Its response has the HTTP status, or
//! 0 if the page switched to another branch before the request completed. Answers go to the origin
//! that asked. Other messages go to any page that embeds this one, and describe only the
//! simulation.
//!
//! In a frame, the page moves only while it is visible, and never takes the focus. It leaves the
//! mouse wheel to the host page until the reader clicks into it.

pub mod controls;
mod height;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::events::EventListener;
use js_sys::Reflect;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{IntersectionObserver, KeyboardEvent, MessageEvent, Window};

use crate::base::Error;
use crate::ui::driver::{Clients, Handle, Service};
use crate::ui::platform;
use crate::ui::platform::parts::part;
use js_sys::{Array, Function};
use ringscope_course::lessons::GoalNews;
use ringscope_page::host::{Message, VERSION};
use wasm_bindgen::closure::Closure;

pub use height::NEW_CONTENT;

/// Delay between a change and the state message, in milliseconds. Changes in between share one
/// message.
const STATE_AFTER_MS: u32 = 250;

part!(ANSWER: fn(&Handle, HostRequest) = HostRequest::answer, in run);

/// The host page.
pub struct Host {
    window: Window,
    driver: Handle,
    /// Whether a state message is already scheduled.
    is_due: Cell<bool>,
    /// The last state message sent.
    state: RefCell<Option<Message>>,
}

/// A message from the host page.
enum HostCall {
    /// A command of the scenario language.
    Command(String),
    /// A DynamoDB API operation and its input.
    Request(String, String),
}

impl Host {
    /// Connects to the host page and starts to listen. Returns none if the page is not in a frame.
    pub fn begin(driver: &Handle) -> Option<Rc<Self>> {
        let host = Rc::new(Self {
            window: platform::parent()?,
            driver: driver.clone(),
            is_due: Cell::new(false),
            state: RefCell::default(),
        });
        let receiver = Rc::clone(&host);
        EventListener::new(&platform::window(), "message", move |event| {
            if let Some(event) = event.dyn_ref::<MessageEvent>() {
                receiver.receive(event);
            }
        })
        .forget();
        driver.set_seen(false);
        let handle = driver.clone();
        on_change(move |is_seen| handle.set_seen(is_seen));
        leave_wheel_to_others();
        hand_on_clicker();
        if controls::is_embedded() {
            height::watch(|height, least| post(&Message::Resize { height, least }));
        }
        post(&Message::READY);
        Some(host)
    }

    /// Schedules a state message after a change.
    pub fn follow(self: &Rc<Self>) {
        if !self.is_due.replace(true) {
            let host = Rc::clone(self);
            platform::after(STATE_AFTER_MS, move || host.send_state());
        }
    }

    fn send_state(&self) {
        self.is_due.set(false);
        let state = self.driver.ask(Message::state);
        if self.state.borrow().as_ref() != Some(&state) {
            post(&state);
            self.state.replace(Some(state));
        }
    }

    fn receive(&self, event: &MessageEvent) {
        let host_window: &JsValue = self.window.as_ref();
        let is_host = event.source().is_some_and(|it| JsValue::from(it) == *host_window);
        let Some((id, call)) = parse_call(&event.data()).filter(|_| is_host) else { return };
        let request = HostRequest { call, id, window: self.window.clone(), origin: event.origin() };
        if let Some(answer) = ANSWER.get() {
            return answer(&self.driver, request);
        }
        let driver = self.driver.clone();
        wasm_bindgen_futures::spawn_local(async move {
            match ANSWER.load().await {
                Ok(answer) => answer(&driver, request),
                Err(error) => request.refuse(error),
            }
        });
    }
}

/// A message from the host page, and where to send the answer.
pub struct HostRequest {
    call: HostCall,
    id: JsValue,
    window: Window,
    origin: String,
}

impl HostRequest {
    fn refuse(self, error: Error) {
        let answer = match self.call {
            HostCall::Command(_) => Message::answer(Err(error)),
            HostCall::Request(..) => Message::Response { status: 0, body: error.message },
        };
        reply(&self.window, &self.origin, &self.id, &answer);
    }

    fn answer(driver: &Handle, request: Self) {
        let Self { call, id, window, origin } = request;
        let reply = move |answer: Message| reply(&window, &origin, &id, &answer);
        match call {
            HostCall::Command(line) => {
                Clients::of(driver).command(&line, move |outcome| reply(Message::answer(outcome)))
            }
            HostCall::Request(operation, body) => {
                let respond = move |response| reply(Message::response(response));
                Clients::of(driver).request(operation, body, respond);
            }
        }
    }
}

/// Tells the host page, if there is one, about a goal. A course system may record it.
pub fn report_goal(goal: &GoalNews) {
    let &GoalNews { ref lesson, goal, goals, is_reached } = goal;
    post(&Message::Goal { lesson: lesson.clone(), goal, goals, reached: is_reached });
}

fn to_object(message: &Message) -> JsValue {
    let object =
        message.serialize(&Serializer::json_compatible()).expect("a message is plain data");
    let _ = Reflect::set(&object, &"ringscope".into(), &VERSION.into());
    object
}

/// Sends an answer to the origin of the question.
fn reply(window: &Window, origin: &str, id: &JsValue, answer: &Message) {
    let answer = to_object(answer);
    // Sandboxed frames and local files have the origin "null", which is not a valid target.
    let target = if origin == "null" { "*" } else { origin };
    let _ = Reflect::set(&answer, &"id".into(), id);
    // The host page may be gone, and then needs no answer.
    let _ = window.post_message(&answer, target);
}

/// Reads a message's id and content. Returns none if it is not in this format.
fn parse_call(data: &JsValue) -> Option<(JsValue, HostCall)> {
    let field = |name: &str| Reflect::get(data, &name.into()).ok();
    let text = |name: &str| field(name)?.as_string();
    if field("ringscope")?.as_f64() != Some(f64::from(VERSION)) {
        return None;
    }
    let call = match text("type")?.as_str() {
        "command" => HostCall::Command(text("text")?),
        "request" => HostCall::Request(text("operation")?, text("body")?),
        _ => return None,
    };
    Some((field("id")?, call))
}

/// Sends a message to the host page, whatever its origin.
fn post(message: &Message) {
    if let Some(parent) = platform::parent() {
        let _ = parent.post_message(&to_object(message), "*");
    }
}

/// Calls back with whether the page is visible: shortly after the start, and whenever the frame is
/// scrolled into or out of view, or its tab is shown or hidden.
fn on_change(callback: impl Fn(bool) + 'static) {
    let callback = Rc::new(callback);
    let is_in_view = Rc::new(Cell::new(false));
    let report = move |is_in_view: bool| callback(is_in_view && !platform::document().hidden());
    {
        let (report, is_in_view) = (report.clone(), Rc::clone(&is_in_view));
        EventListener::new(&platform::document(), "visibilitychange", move |_| {
            report(is_in_view.get());
        })
        .forget();
    }
    let closure = Closure::<dyn Fn(Array)>::new(move |entries: Array| {
        // The last entry is the current state.
        let entry = entries.get(entries.length().saturating_sub(1));
        let is_seen = Reflect::get(&entry, &"isIntersecting".into());
        is_in_view.set(is_seen.is_ok_and(|it| it.is_truthy()));
        report(is_in_view.get());
    });
    let callback: Function = closure.into_js_value().into();
    let observer = IntersectionObserver::new(&callback);
    if let (Ok(observer), Some(root)) = (observer, platform::document().document_element()) {
        observer.observe(&root);
    }
}

/// Sets a mark on the page while the frame does not have the focus. The style sheet then disables
/// scrolling in the page, so that the mouse wheel scrolls the host page.
fn leave_wheel_to_others() {
    let mark = |is_left: bool| platform::mark_root("data-left", is_left);
    mark(!platform::document().has_focus().unwrap_or(true));
    EventListener::new(&platform::window(), "focus", move |_| mark(false)).forget();
    EventListener::new(&platform::window(), "blur", move |_| mark(true)).forget();
}

/// Tells the host page about the keys that turn its slides, unless Present mode steps by them.
fn hand_on_clicker() {
    EventListener::new(&platform::window(), "keydown", |event| {
        let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key).unwrap_or_default();
        if key.starts_with("Page") && !platform::is_root_marked("data-projector") {
            post(&Message::Key { key });
        }
    })
    .forget();
}
