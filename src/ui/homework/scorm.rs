//! Finds the run-time API of SCORM 1.2 in the windows around the page.

use std::rc::Rc;

use gloo::events::EventListener;
use js_sys::{Array, Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};

use crate::ui::platform;
use ringscope_course::homework::Api;

/// The number of frames around the page in which the API is looked for.
const MOST_FRAMES: usize = 20;

/// Returns the API, whose session ends with the page. None outside of a course system.
pub fn find_api() -> Option<Api> {
    // Reading a property of another site's window fails, and the search goes on above it.
    let get =
        |of: &JsValue, name: &str| Reflect::get(of, &name.into()).ok().filter(JsValue::is_truthy);
    let window = JsValue::from(platform::window());
    let opener = get(&window, "top").and_then(|top| get(&top, "opener"));
    let around = |first| std::iter::successors(first, |it| get(it, "parent")).take(MOST_FRAMES);
    let mut apis = around(Some(window)).chain(around(opener)).filter_map(|it| get(&it, "API"));
    let api = apis.find(|api| get(api, "LMSInitialize").is_some())?;
    let ending = api.clone();
    let finish = move |_: &_| drop(call(&ending, "LMSFinish", &[""]));
    EventListener::once(&platform::window(), "pagehide", finish).forget();
    Some(Rc::new(move |name, arguments| call(&api, name, arguments)))
}

/// Returns the result as a text, which is empty after an exception. Some players return numbers.
fn call(api: &JsValue, name: &str, arguments: &[&str]) -> String {
    let arguments: Array = arguments.iter().copied().map(JsValue::from).collect();
    let function = Reflect::get(api, &name.into()).map(JsCast::unchecked_into::<Function>);
    let result = function.and_then(|it| it.apply(api, &arguments)).unwrap_or_default();
    Array::of1(&result).join("").into()
}
