//! Draws an exercise, and marks its own key.

use std::rc::Rc;

use ringscope_course::practice::{Attempt, Exercise, Line};
use ringscope_engine::base::Result;

fn main() -> Result<()> {
    let exercise = Rc::new(Exercise::completing(&Line::parse("quorums n=5")?, 0)?);
    println!("{}", exercise.question());
    let replies = Vec::from_iter(exercise.parts.iter().map(|part| part.key.clone()));
    assert!(Attempt::marked(exercise, &replies).is_all_right());
    Ok(())
}
