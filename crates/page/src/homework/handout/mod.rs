//! The exercises of an assignment in forms that need no Ringscope: on paper, as pictures, and as a question bank.
//!
//! Paper takes its variants from the start of each pool, and a bank from the end. So a quiz for practice does
//! not show the exam, unless both together need more lines than the pool has.

mod moodle;
mod paper;

use std::rc::Rc;

pub use moodle::moodle;
pub use paper::paper;

use super::{Assignment, Pool, Task, package};
use crate::drawing::element::{Colours, Element};
use crate::drawing::geometry::Point;
use crate::drawing::{palette, svg};
use crate::practice::{Exercise, Step};
use crate::text;
use ringscope_engine::base::{Error, Result};

/// In CSS pixels. Beside a picture of this width, its table fits on A4.
const SIZE: [f64; 2] = [370.0, 300.0];
/// The most exercises in all variants together.
const MOST_EXERCISES: usize = 5_000;

struct Variant {
    /// A letter, or a number if the letters are too few.
    name: String,
    /// Each exercise with its points.
    exercises: Vec<(Rc<Exercise>, usize)>,
}

/// Returns the exercises of each task with their points. Those of the same size as the first come first.
fn pools(assignment: &Assignment, count: usize) -> Result<Vec<(Vec<Rc<Exercise>>, usize)>> {
    let tasks = assignment.exercises().count();
    if tasks == 0 {
        return Err(Error::invalid(text!("The assignment has no exercises.")));
    }
    let most = super::pool::MOST_LINES.min(MOST_EXERCISES / tasks);
    if !(1..=most).contains(&count) {
        return Err(Error::refused(text!("This assignment can have 1 to {most} variants.", most)));
    }
    let read = |(_, Pool { points, lines }): (_, &Pool)| {
        let all: Vec<_> =
            lines.iter().map(|it| Exercise::of(it).map(Rc::new)).collect::<Result<_>>()?;
        let first = all[0].size();
        let (alike, others): (Vec<_>, Vec<_>) = all.into_iter().partition(|it| it.size() == first);
        Ok(([alike, others].concat(), *points))
    };
    assignment.exercises().map(read).collect()
}

/// A pool with too few lines begins again. No variant has a line twice, if its pools allow that.
fn variants(assignment: &Assignment, count: usize) -> Result<Vec<Variant>> {
    let pools = pools(assignment, count)?;
    let variant = |at: usize| {
        let mut exercises: Vec<(Rc<Exercise>, usize)> = Vec::new();
        for (pool, points) in &pools {
            let is_new = |it: &&Rc<Exercise>| exercises.iter().all(|taken| taken.0.line != it.line);
            let found = pool.iter().cycle().skip(at).take(pool.len()).find(is_new);
            exercises.push((Rc::clone(found.unwrap_or(&pool[at % pool.len()])), *points));
        }
        let letter = ('A'..='Z').nth(at).filter(|_| count <= 26);
        Variant { name: letter.map_or((at + 1).to_string(), String::from), exercises }
    };
    Ok((0..count).map(variant).collect())
}

/// Says of each exercise with fewer lines than variants how many it has.
pub fn shortages(assignment: &Assignment, count: usize) -> Vec<String> {
    let short = assignment.exercises().filter(|(_, pool)| pool.lines.len() < count);
    let sentence = |(task, pool): (&Task, &Pool)| match pool.lines.len() {
        1 => text!("{task} is the same in all variants.", task = task.name),
        count => text!("{task} has only {count} different variants.", task = task.name, count),
    };
    short.map(sentence).collect()
}

/// Draws what is given, or a step of the solution.
fn drawing(exercise: &Exercise, step: Option<&Step>) -> Element {
    let picture = exercise.still(SIZE, step);
    svg::document(svg::elements(&picture.shapes), Point::new(SIZE[0], picture.height))
}

fn written(element: &Element, colours: Colours) -> String {
    let mut xml = String::new();
    element.write(&mut xml, colours);
    xml
}

/// Returns a zip file with the pictures of the paper. `B-3.svg` is that of exercise 3 in variant B.
///
/// # Errors
/// If the assignment has no exercises, or the variants are too many.
pub fn pictures(assignment: &Assignment, count: usize) -> Result<Vec<u8>> {
    let mut files = Vec::new();
    for Variant { name, exercises } in variants(assignment, count)? {
        for (number, (exercise, _)) in (1..).zip(&exercises) {
            let file = written(&drawing(exercise, None), &palette::in_black);
            files.push((format!("{name}-{number}.svg"), file));
        }
    }
    package::zip(&files).map_err(|error| Error::refused(error.to_string()))
}
