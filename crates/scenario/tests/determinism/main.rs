//! The same run gives the same digests, natively and in wasm32. `cargo xtask test --only wasm` runs the
//! first test in a browser.

mod runs;

use ringscope_engine::base::Digest;
use ringscope_engine::sim::EXACT_TAG;

#[cfg(target_arch = "wasm32")]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);

#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
#[cfg_attr(not(target_arch = "wasm32"), test)]
fn runs_have_their_digests() {
    let all = |digests: fn(&runs::Run) -> (String, String)| {
        runs::RUNS.iter().map(|run| (run.name, digests(run))).collect::<Vec<_>>()
    };
    assert_eq!(all(runs::Run::digests), all(runs::Run::expected), "digests of traces and states");
}

/// The engine's behaviour under each exact tag: a digest of the digests of all runs. Rows are only
/// ever added.
const BEHAVIOURS: [(u32, &str); 21] = [
    (5, "795b8da6"),
    (6, "3e013c55"),
    (7, "0522af42"),
    (8, "98fd043b"),
    (9, "e5ee38a8"),
    (10, "28559e8a"),
    (11, "75f47bfe"),
    (12, "3f6de574"),
    (13, "3f6de574"),
    (14, "bd0e3bfa"),
    (15, "df8e9404"),
    (16, "df8e9404"),
    (17, "c0e43d97"),
    (18, "daaf5a6e"),
    (19, "daaf5a6e"),
    (20, "a1c995df"),
    (21, "fd0ae094"),
    (22, "36b00db6"),
    (23, "5358c620"),
    (24, "c212005e"),
    (25, "de747a9b"),
];

/// An engine that behaves differently must not continue the snapshots of this one bit for bit.
#[test]
fn the_exact_tag_rises_with_each_change_of_behaviour() {
    let digests: String = runs::RUNS.iter().flat_map(|run| [run.trace, run.state]).collect();
    let behaviour = Digest::of(digests.as_bytes()).short();
    assert!(BEHAVIOURS.is_sorted_by(|(tag, _), (next, _)| tag < next), "each tag is used once");
    assert_eq!(
        BEHAVIOURS.last(),
        Some(&(EXACT_TAG, &*behaviour)),
        "the runs have other digests: raise EXACT_TAG, and add a row"
    );
}

#[test]
fn runs_repeat() {
    for run in &runs::RUNS {
        assert_eq!(run.digests(), run.digests(), "{}", run.name);
    }
}
