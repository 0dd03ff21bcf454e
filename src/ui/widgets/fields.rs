//! Form fields whose values are kept in component state.

use gloo::file::{File, FileList};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::base::{NodeId, Result};
use crate::scenario::Line;
use crate::ui::driver::Handle;
use ringscope_page::given_ring::RingNames;

/// An error message, next to the field that caused it.
pub fn problem(id: &'static str, error: Option<&String>) -> Html {
    html! {
        <p {id} class="problem" role="alert" hidden={error.is_none()}>
            { error.cloned().unwrap_or_default() }
        </p>
    }
}

/// Returns an event handler that runs a command. If that is invalid or refused, `error` gets the reason.
pub fn attempt<E: 'static>(
    driver: &Handle,
    line: Result<Line>,
    error: &UseStateHandle<Option<String>>,
) -> Callback<E> {
    attempt_then(driver, line, error, |_| ())
}

/// As [`attempt`], and calls `done` if the command has run.
pub fn attempt_then<E: 'static>(
    driver: &Handle,
    line: Result<Line>,
    error: &UseStateHandle<Option<String>>,
    done: impl Fn(&Handle) + 'static,
) -> Callback<E> {
    let (driver, error) = (driver.clone(), error.setter());
    Callback::from(move |_| {
        let result = line.clone().and_then(|line| driver.run(&line));
        error.set(result.map(|()| done(&driver)).err().map(|it| it.message));
    })
}

/// Returns an event handler that changes a copy of a state's value, and stores the copy.
pub fn edit<T: Clone + 'static, E: 'static>(
    state: &UseStateHandle<T>,
    change: impl Fn(&mut T, E) + 'static,
) -> Callback<E> {
    let state = state.clone();
    Callback::from(move |event| {
        let mut value = (*state).clone();
        change(&mut value, event);
        state.set(value);
    })
}

/// Returns an event handler that switches a state on or off.
pub fn toggle<E: 'static>(state: &UseStateHandle<bool>) -> Callback<E> {
    edit(state, |is_on, _| *is_on ^= true)
}

/// Stores the value of a text field in a state.
pub fn typed(state: &UseStateHandle<String>) -> Callback<InputEvent> {
    edit(state, |text, event| *text = typed_value(&event))
}

/// Whether the key is Enter, and does not just confirm the text of an input method. Safari has ended the
/// composition by then, and marks the event only by its key code.
pub fn is_enter(event: &KeyboardEvent) -> bool {
    const IN_INPUT_METHOD: u32 = 229;
    event.key() == "Enter" && !event.is_composing() && event.key_code() != IN_INPUT_METHOD
}

/// Returns the text of an `input` or a `textarea`.
pub fn typed_value(event: &InputEvent) -> String {
    event.target_unchecked_into::<HtmlInputElement>().value()
}

/// Stores the selected option of a list in a state.
pub fn chosen(state: &UseStateHandle<String>) -> Callback<Event> {
    edit(state, |value, event| *value = chosen_value(&event))
}

/// Returns the selected option of a list.
pub fn chosen_value(event: &Event) -> String {
    event.target_unchecked_into::<HtmlSelectElement>().value()
}

/// Returns option elements for values and their labels.
pub fn options(
    selected: &str,
    choices: impl IntoIterator<Item = (impl Into<String>, impl Into<String>)>,
) -> Html {
    choices.into_iter().map(|(value, label)| option(selected, value.into(), label.into())).collect()
}

fn option(selected: &str, value: String, label: String) -> Html {
    // An option that the user has once chosen ignores `selected`. The key makes it a new element.
    match value == selected {
        true => html! { <option key="selected" {value} selected=true>{ label }</option> },
        false => html! { <option {value}>{ label }</option> },
    }
}

/// Returns choices that are their own labels.
pub fn unlabelled(values: impl IntoIterator<Item: ToString>) -> Vec<(String, String)> {
    values.into_iter().map(|value| (value.to_string(), value.to_string())).collect()
}

/// Returns nodes as choices. A value is the node's letter, and its label the reader's name for it.
pub fn node_choices(
    nodes: impl Iterator<Item = NodeId>,
    names: &RingNames,
) -> Vec<(String, String)> {
    nodes.map(|node| (node.to_string(), names.node(node))).collect()
}

/// A drop-down list with its label.
pub fn list(
    id: &'static str,
    label: &'static str,
    selected: &str,
    choices: impl IntoIterator<Item = (impl Into<String>, impl Into<String>)>,
    onchange: Callback<Event>,
) -> Html {
    html! { <label>{ label }<select {id} {onchange}>{ options(selected, choices) }</select></label> }
}

/// A checkbox whose value is kept in a state.
pub fn check(id: &'static str, state: &UseStateHandle<bool>, label: &'static str) -> Html {
    checkbox(id, **state, label, toggle(state))
}

/// A checkbox with its label. `set` gets the new value.
pub fn checkbox(id: &str, checked: bool, label: &str, set: Callback<bool>) -> Html {
    let onchange = set.reform(|it: Event| it.target_unchecked_into::<HtmlInputElement>().checked());
    html! { <label class="check"><input id={id.to_owned()} type="checkbox" {checked} {onchange} />{ label }</label> }
}

/// Returns the files of a file input. It clears the input, so that the same file can be chosen again.
pub fn chosen_files(event: &Event) -> Vec<File> {
    let input = event.target_unchecked_into::<HtmlInputElement>();
    let files = input.files().map(|files| FileList::from(files).to_vec());
    input.set_value("");
    files.unwrap_or_default()
}

/// Returns the path of a file from a chosen folder, or else its name.
pub fn path_of(file: &File) -> String {
    let raw: &web_sys::File = file.as_ref();
    let path = js_sys::Reflect::get(raw, &"webkitRelativePath".into()).ok();
    path.and_then(|it| it.as_string()).filter(|it| !it.is_empty()).unwrap_or_else(|| file.name())
}
