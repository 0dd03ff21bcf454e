//! Finds the tries at exercises that a student has handed in from the file of another.
//!
//! A copy under another name earns nothing anyway: `tries`. An unchanged one is found here, if a course system
//! names the sender of each file.

use super::names::{may_be_typed, share_group};
use super::{Gradebook, Mark, Point, Record, Row, Sender};
use ringscope_page::text;

impl Row {
    /// Whether its tries were made under the name of its sender.
    fn is_senders_own(&self) -> bool {
        self.sender.as_ref().is_some_and(|it| may_be_typed(&it.name, &self.submission.student))
    }

    /// Both must have tries with the same random number.
    fn is_copy_of(&self, original: &Self) -> bool {
        let are_rivals = |(own, other): (&Sender, &Sender)| !share_group(&own.name, &other.name);
        self.submission.identity() == original.submission.identity()
            && self.key != original.key
            && self.sender.as_ref().zip(original.sender.as_ref()).is_some_and(are_rivals)
            && original.is_senders_own()
            && !self.is_senders_own()
    }

    fn draws(&self) -> impl Iterator<Item = u32> {
        self.submission.tasks.iter().filter_map(|it| Some(it.tries.first()?.draw))
    }

    fn lose_exercises(&mut self, author: &str) {
        let note =
            text!("The exercises earn nothing, because they are the work of {author}.", author);
        self.notes.extend((!self.notes.contains(&note)).then_some(note));
        self.records.fill(Record::default());
        let shares = self.tasks.iter_mut().flatten().filter(|it| it.point == Point::Share);
        shares.for_each(|it| it.mark = Mark::Wrong);
    }
}

impl Gradebook {
    /// Compares a new row with the others. Either one can be the copy.
    pub(super) fn find_copies(&mut self, new: &mut Row) {
        let Some(draw) = new.draws().next().filter(|_| new.sender.is_some()) else { return };
        for row in self.rows.iter_mut().filter(|row| row.draws().any(|it| it == draw)) {
            if new.is_copy_of(row) {
                new.lose_exercises(&row.student);
            } else if row.is_copy_of(new) {
                row.lose_exercises(&new.student);
            }
        }
    }
}
