//! Plays the page's first write frame by frame, without a browser, and goes one event back.
//!
//! ```sh
//! cargo run -p ringscope-page --example play_frames
//! ```

use ringscope_page::session::{Action, opening};
use ringscope_page::shell::view::View;

/// The length of an animation frame, in milliseconds.
const FRAME_MS: f64 = 16.0;

fn main() {
    let mut stage = opening::stage();
    while stage.is_animating() {
        stage.frame(FRAME_MS, &mut || true);
    }
    let view = View::of(&stage);
    println!("{}", view.stories[0].words);
    assert!(view.stories[0].words.starts_with("Write succeeded"));

    stage.perform(Action::StepBack);
    assert!(!View::of(&stage).history_bar.is_at_end);
}

#[test]
fn runs() {
    main();
}
