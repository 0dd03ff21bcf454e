//! Slices of work, and timers: after a delay, or when the browser is idle.

use gloo::timers::callback::Timeout;
use gloo_timers::future::TimeoutFuture;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::IdleRequestOptions;

use super::window;

/// Begins a slice of work of `ms` milliseconds. Returns a function that says whether time is left.
pub fn slice(ms: f64) -> impl Fn() -> bool {
    let began_ms = clock_ms();
    move || clock_ms() - began_ms < ms
}

/// Waits until the browser has painted and handled input.
pub async fn breathe() {
    pause(0).await;
}

/// Waits for `ms` milliseconds.
pub async fn pause(ms: u32) {
    TimeoutFuture::new(ms).await;
}

/// Calls back once, after `ms` milliseconds.
pub fn after(ms: u32, callback: impl FnOnce() + 'static) {
    Timeout::new(ms, callback).forget();
}

/// Acts on an element that the current event makes Yew draw. `attempt` returns whether it was there.
///
/// On a slow device Yew takes several tasks to draw, so one timer may come too early.
pub fn when_drawn(attempt: impl Fn() -> bool + 'static) {
    const MOST_ATTEMPTS: u8 = 8;
    fn repeat(attempt: Box<dyn Fn() -> bool>, left: u8) {
        after(0, move || {
            if !attempt() && left > 1 {
                repeat(attempt, left - 1);
            }
        });
    }
    repeat(Box::new(attempt), MOST_ATTEMPTS);
}

/// Calls back once, when the browser is idle, after two seconds at the latest.
pub fn when_idle(callback: impl FnOnce() + 'static) {
    // Safari does not support `requestIdleCallback`.
    if !js_sys::Reflect::has(&window(), &"requestIdleCallback".into()).unwrap_or(false) {
        return after(200, callback);
    }
    let (callback, options) = (Closure::once_into_js(callback), IdleRequestOptions::new());
    options.set_timeout(2_000);
    let _ = window().request_idle_callback_with_options(callback.unchecked_ref(), &options);
}

#[wasm_bindgen]
extern "C" {
    /// Milliseconds since the page was loaded. For frames and time slices, never for the engine.
    ///
    /// An import reads it before each simulation step. Finding the window and its clock anew each
    /// time would take a tenth of the import.
    #[wasm_bindgen(js_namespace = performance, js_name = now)]
    pub fn clock_ms() -> f64;
}
