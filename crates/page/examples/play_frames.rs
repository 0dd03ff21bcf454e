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
    let mut session = opening::session();
    while session.is_animating() {
        session.frame(FRAME_MS, &mut || true);
    }
    let view = View::of(&session);
    println!("{}", view.stories[0].words);
    assert!(view.stories[0].words.starts_with("Write succeeded"));

    session.perform(Action::StepBack);
    assert!(!View::of(&session).history_bar.is_at_end);
}

#[test]
fn runs() {
    main();
}
