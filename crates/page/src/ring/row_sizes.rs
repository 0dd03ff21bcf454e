//! The fonts and the sizes of rows, in each form of their box.

use super::boxes::{Form, PADDING, ROW_GAP};
use super::queues;
use super::rows::{Kind, Row};
use crate::drawing::labels::{Weight, text_width};
use crate::drawing::picture::{FONT, Ink, width_of};

/// Number of letters up to which a value is large. A longer one would crowd out the other boxes.
const LARGE_LETTERS: usize = 12;
/// The distance between the blocks of a queue.
pub const BLOCK: f64 = 7.5;

impl Row {
    pub fn text(&self, form: Form) -> &str {
        &self.texts[usize::from(form != Form::Full)]
    }

    /// Without the name of its attribute, a value needs a sign before it: `v1 3` would read as `v13`.
    pub fn tag(&self, form: Form) -> String {
        let is_bare = self.kind == Kind::Version
            && !self.tag.is_empty()
            && self.text(form).starts_with(|first: char| !first.is_alphabetic());
        [&*self.tag, if is_bare { ":" } else { "" }].concat()
    }

    pub fn weight(&self) -> Weight {
        match self.kind {
            Kind::Load | Kind::Suspected | Kind::Key(_) | Kind::Queue(_) => Weight::Regular,
            kind if kind.icon().is_some() => Weight::Regular,
            _ => Weight::Bold,
        }
    }

    /// The size of its text. A tag has the usual size.
    pub fn font(&self, form: Form) -> f64 {
        match form {
            Form::Full | Form::Short
                if self.is_alone && self.text(form).chars().count() > LARGE_LETTERS =>
            {
                13.0
            }
            Form::Full if self.is_alone => 17.0,
            Form::Short if self.is_alone => 15.0,
            Form::Full if matches!(self.kind, Kind::Client | Kind::Work) => 13.0,
            _ => FONT,
        }
    }

    /// Values that share a box differ by the colours of their frames.
    pub fn has_frame(&self) -> bool {
        self.kind.is_value() && !self.is_alone
    }

    /// The widths of its icon, its tag and its text, each with the space after it.
    pub fn widths(&self, form: Form) -> [f64; 3] {
        let text = text_width(self.text(form), self.font(form), self.weight());
        let spaced = |width: f64| if width > 0.0 { width + PADDING } else { 0.0 };
        match self.kind {
            // A box keeps its size, however long its queue is.
            Kind::Queue(_) => [0.0, spaced(text), BLOCK * f64::from(form.blocks())],
            kind => {
                let has_icon = kind.icon().is_some() || matches!(kind, Kind::Key(_));
                [
                    if has_icon { 14.0 } else { 0.0 },
                    spaced(width_of(&self.tag(form), Ink::Plain)),
                    text,
                ]
            }
        }
    }

    /// The width that its box keeps for it, with its margins.
    pub(super) fn room(&self, form: Form) -> f64 {
        if !matches!(self.kind, Kind::Work | Kind::Queue(_)) {
            return self.width(form);
        }
        let alike = queues::widest_rows()
            .into_iter()
            .filter(|it| (it.kind == Kind::Work) == (self.kind == Kind::Work));
        alike.map(|it| it.width(form)).fold(self.width(form), f64::max)
    }

    fn width(&self, form: Form) -> f64 {
        let margins = match form {
            Form::Full if self.is_alone => 12.0,
            _ if self.kind.is_value() => 6.0,
            Form::Least => 2.0,
            _ => 4.0,
        };
        self.widths(form).iter().sum::<f64>() + margins
    }

    pub fn height(&self, form: Form) -> f64 {
        match self.kind {
            Kind::Figure => 28.0,
            _ if self.has_frame() || self.bar.is_some() => 19.0,
            _ => self.font(form) + 2.0,
        }
    }
}

/// The size of rows, one above the other.
pub(super) fn size_of(rows: &[Row], form: Form) -> [f64; 2] {
    rows.iter().fold([0.0, -ROW_GAP], |[width, height]: [f64; 2], row| {
        [width.max(row.room(form)), height + ROW_GAP + row.height(form)]
    })
}
