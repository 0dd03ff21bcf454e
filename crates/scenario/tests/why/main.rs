//! Explanations: the causes of chosen runs, checks that hold in the golden scenarios, and the audit of random runs.
#![cfg(not(target_arch = "wasm32"))]

mod audit;
mod chosen;
mod golden;
mod messes;
#[path = "../../../../tests/sweep/mod.rs"]
mod sweep;

use ringscope_scenario::{Session, parse};

/// Runs commands, and returns the output of the last one.
fn run(session: &mut Session, script: &str) -> Result<String, String> {
    let mut lines = script.split([';', '\n']).map(str::trim).filter(|it| !it.is_empty());
    lines.try_fold(String::new(), |_, text| {
        let (line, client) = parse(text).map_err(|error| format!("{text}: {error}"))?;
        session.execute(&line, client).map_err(|error| format!("{text}: {error}"))
    })
}
