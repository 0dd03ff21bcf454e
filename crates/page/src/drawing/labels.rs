//! Text in pictures: its width, and places where it overlaps no other text.

use super::geometry::{Point, Rect};
use super::widths::WIDTHS;

/// Leaves room for Arial, which stands in while the typeface loads, and in a file on a machine that lacks it.
const SPARE: f64 = 1.04;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Weight {
    Regular,
    Bold,
}

impl Weight {
    /// Its value in a style sheet.
    pub fn number(self) -> &'static str {
        match self {
            Self::Regular => "400",
            Self::Bold => "700",
        }
    }
}

/// Returns the width of a text, in the unit of its font size.
pub fn text_width(text: &str, font: f64, weight: Weight) -> f64 {
    let hundredths = |letter: char| {
        let letter = if letter.is_whitespace() { ' ' } else { letter };
        match WIDTHS.binary_search_by_key(&letter, |it| it.0) {
            Ok(at) => WIDTHS[at].1[weight as usize],
            // Other scripts have a font of the system. These figures are those of DejaVu Sans, a wide one.
            Err(_) if letter < '\u{1100}' => 80,
            Err(_) => 102,
        }
    };
    let sum: u32 = text.chars().map(hundredths).map(u32::from).sum();
    f64::from(sum) / 100.0 * font * SPARE
}

/// Returns a text of at most `most` characters. One that is cut ends with an ellipsis.
pub fn shortened(text: &str, most: usize) -> String {
    match text.chars().nth(most) {
        None => text.to_owned(),
        Some(_) => text.chars().take(most.saturating_sub(1)).chain(['…']).collect(),
    }
}

/// The areas taken by labels. No two of them overlap.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Placer {
    taken: Vec<Rect>,
}

impl Placer {
    pub fn is_free(&self, rect: Rect) -> bool {
        // Boxes that only touch must not overlap by a rounding error.
        let rect = rect.grown(-1e-6);
        !self.taken.iter().any(|other| other.overlaps(rect))
    }

    /// Takes a box, whether it is free or not.
    pub fn add(&mut self, rect: Rect) {
        self.taken.push(rect);
    }

    /// Takes a box, if it is free.
    pub fn claim(&mut self, rect: Rect) -> bool {
        let is_free = self.is_free(rect);
        self.taken.extend(is_free.then_some(rect));
        is_free
    }

    /// As [`Placer::claim`], for the box around a centre.
    pub fn take(&mut self, x: f64, y: f64, width: f64, height: f64) -> bool {
        self.claim(Rect { centre: Point::new(x, y), size: [width, height] })
    }

    /// As [`Placer::add`], for the box around a centre.
    pub fn reserve(&mut self, x: f64, y: f64, width: f64, height: f64) {
        self.add(Rect { centre: Point::new(x, y), size: [width, height] });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_letter_has_its_own_width_and_all_digits_have_one() {
        let width = |text| text_width(text, 100.0, Weight::Bold);
        assert!(WIDTHS.is_sorted_by_key(|it| it.0));
        assert!(width("i") < width("n") && width("n") < width("m") && width("m") < width("语"));
        assert_eq!([width("111"), width("a\u{a0}b")], [width("808"), width("a b")]);
        assert!(text_width("replica", 100.0, Weight::Regular) < width("replica"));
    }
}
