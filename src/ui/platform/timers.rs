//! Slices of work, and timers: after a delay, or when the browser is idle.
//!
//! These timers have no owner, and free their callback when it has run. A timer that can be cancelled is
//! `gloo::timers`. Its `forget` would leak a callback at each call, and its futures need the feature
//! `futures` of `gloo`, which brings in `gloo-worker`.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use wasm_bindgen_futures::JsFuture;
use web_sys::IdleRequestOptions;

use super::{clock_ms, window};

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
pub async fn pause(ms: i32) {
    let wait = js_sys::Promise::new(&mut |done, _| {
        // If the timer cannot be set, the promise never resolves.
        let _ = window().set_timeout_with_callback_and_timeout_and_arguments_0(&done, ms);
    });
    let _ = JsFuture::from(wait).await;
}

/// Calls back once, after `ms` milliseconds.
pub fn after(ms: i32, callback: impl FnOnce() + 'static) {
    let callback = Closure::once_into_js(callback);
    let callback = callback.unchecked_ref();
    let _ = window().set_timeout_with_callback_and_timeout_and_arguments_0(callback, ms);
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
    let callback = Closure::once_into_js(callback);
    let callback = callback.unchecked_ref();
    let options = IdleRequestOptions::new();
    options.set_timeout(2_000);
    // Safari does not support `requestIdleCallback`.
    if window().request_idle_callback_with_options(callback, &options).is_err() {
        let _ = window().set_timeout_with_callback_and_timeout_and_arguments_0(callback, 200);
    }
}
