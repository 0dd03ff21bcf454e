//! The puts of `engine.put.native` in a browser. The page calls `prepare` and then `run`, and
//! measures the wall time itself (`tests/e2e/bench.mjs`).

#[path = "workload/mod.rs"]
mod workload;

use std::cell::RefCell;
use std::sync::Arc;

use ringscope::protocol::ClientRequest;
use ringscope::sim::Routing;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen::prelude::wasm_bindgen;

thread_local! {
    static PREPARED: RefCell<Vec<Arc<ClientRequest>>> = const { RefCell::new(Vec::new()) };
}

/// Creates `count` requests in advance, because that is the client's work and not measured.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen)]
pub fn prepare(count: usize) {
    PREPARED.set(workload::requests(count));
}

/// Puts the prepared items into a new cluster.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen)]
pub fn run() {
    let mut world = workload::world(Routing::RoundRobin);
    workload::put_all(&mut world, PREPARED.take());
}

fn main() {}
