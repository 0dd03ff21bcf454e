//! The exercises of an assignment in forms that need no Ringscope: on paper, as pictures, and as a question bank.

mod moodle;
mod paper;
mod stock;

pub use moodle::moodle;
pub use paper::paper;
pub use stock::{BankSize, Stock, check_count};

use super::package;
use crate::practice::{Exercise, Step};
use ringscope_engine::base::{Error, Result};
use ringscope_page::drawing::element::{Colours, Element};
use ringscope_page::drawing::geometry::Point;
use ringscope_page::drawing::{palette, svg};

/// In CSS pixels. Beside a picture of this width, its table fits on A4.
const SIZE: [f64; 2] = [370.0, 300.0];

struct Variant {
    /// A letter, or a number if the letters are too few.
    name: String,
    exercises: Vec<Weighted>,
}

struct Weighted {
    exercise: Exercise,
    worth: usize,
}

fn variants(stock: &Stock, count: usize) -> Result<Vec<Variant>> {
    check_count(count, stock.shelves.len())?;
    let variant = |at: usize| {
        let entries = stock.variant(at).into_iter().zip(&stock.shelves);
        let exercises = entries.map(|(entry, shelf)| {
            Ok(Weighted { exercise: entry.exercise()?, worth: shelf.pool.points })
        });
        let letter = ('A'..='Z').nth(at).filter(|_| count <= 26);
        let name = letter.map_or((at + 1).to_string(), String::from);
        Ok(Variant { name, exercises: exercises.collect::<Result<_>>()? })
    };
    (0..count).map(variant).collect()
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
pub fn pictures(stock: &Stock, count: usize) -> Result<Vec<u8>> {
    let mut files = Vec::new();
    for Variant { name, exercises } in variants(stock, count)? {
        for (number, Weighted { exercise, .. }) in (1..).zip(&exercises) {
            let file = written(&drawing(exercise, None), &palette::in_black);
            files.push((format!("{name}-{number}.svg"), file));
        }
    }
    package::zip(&files).map_err(|error| Error::refused(error.to_string()))
}
