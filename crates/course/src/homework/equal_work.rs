//! Finds students whose work is equal, so that the lecturer can look at it.
//!
//! Right answers are often equal, and so are the runs that a lesson's buttons make. Such work is named only
//! if it also has the same typed name.

use std::collections::{BTreeMap, BTreeSet};

use super::{Content, Gradebook, Mark, MarkedPoint, Marks, Point, Row, code_in};
use crate::lessons::progress::needs_playground;
use ringscope_engine::base::{Digest, joined};
use ringscope_page::share::Run;
use ringscope_page::text;
use ringscope_scenario::lesson::Lesson;
use ringscope_scenario::parse;

/// The number of students that a note names.
const NAMED: usize = 3;

/// Whether the work on a task has anything that differs from student to student.
pub(super) fn is_personal<'a>(
    content: &Content,
    marks: &Marks,
    given: &dyn Fn(Point) -> Option<&'a str>,
) -> bool {
    let squeezed = |code: &str| code.replace(char::is_whitespace, "");
    marks.iter().any(|MarkedPoint { point, mark }| {
        let proof = given(*point).unwrap_or_default();
        match (mark, point, content) {
            (Mark::Missing | Mark::Omitted, ..) | (Mark::Earned, Point::Question(_), _) => false,
            (Mark::Wrong | Mark::Attempted | Mark::Invalid(_), ..) => true,
            (_, _, Content::Level(level)) => {
                code_in(proof).is_some_and(|it| squeezed(it.text) != squeezed(&level.solution))
            }
            (_, _, Content::Lesson(lesson)) => has_own_commands(lesson, proof),
            // The first star was won with more moves than par.
            (_, Point::Proof(0), Content::Challenge(_)) => given(Point::Proof(1)) != Some(proof),
            (_, _, Content::Challenge(_)) => false,
        }
    })
}

/// Whether a run has a command that is neither on a button of the lesson nor in its solution.
fn has_own_commands(lesson: &Lesson, proof: &str) -> bool {
    let read = |line: &str| parse(line).ok().map(|(line, client)| (line.to_string(), client));
    let known: Vec<_> =
        lesson.tries().flatten().chain(&lesson.solution).map(|it| read(it)).collect();
    let is_own = |line: &str| !line.starts_with("run") && !known.contains(&read(line));
    needs_playground(lesson) && Run::parse(proof).is_ok_and(|run| run.lines().any(is_own))
}

impl Gradebook {
    /// Returns the groups of students with equal work. Each student has the index of a row in it.
    pub(super) fn equal_work(&self) -> Vec<Vec<usize>> {
        let digests: Vec<_> = self.rows.iter().map(|row| self.digest_of_work(row)).collect();
        let personal = digests.iter().zip(&self.rows).filter(|(_, row)| row.is_personal);
        let personal = BTreeSet::from_iter(personal.map(|(digest, _)| *digest));
        let mut groups = BTreeMap::<_, Vec<usize>>::new();
        for (at, (row, digest)) in self.rows.iter().zip(digests).enumerate() {
            let name = (!personal.contains(&digest)).then(|| row.submission.identity());
            let group = groups.entry((digest, name)).or_default();
            // The rows of one student follow each other.
            if group.last().is_none_or(|last| self.rows[*last].key != row.key) {
                group.push(at);
            }
        }
        groups.values().filter(|it| it.len() > 1).cloned().collect()
    }

    fn digest_of_work(&self, row: &Row) -> [u8; 16] {
        let tasks = self.assignment.tasks.iter().zip(&row.tasks);
        let given = tasks.flat_map(|(task, marks)| {
            marks.iter().map(|it| row.submission.given(&task.name, it.point).unwrap_or_default())
        });
        let tries = row.submission.tasks.iter().flat_map(|it| &it.tries).map(|it| &*it.digest);
        Digest::of(joined(given.chain(tries), "\0").as_bytes()).0
    }

    /// Returns all notes on each row.
    pub fn notes(&self) -> Vec<Vec<String>> {
        let mut notes: Vec<_> = self.rows.iter().map(|row| row.notes.clone()).collect();
        for group in self.equal_work() {
            for &own in &group {
                let others = group.iter().filter(|it| **it != own).take(NAMED);
                let students = joined(others.map(|it| &self.rows[*it].student), "; ");
                notes[own].push(match (group.len() - 1).saturating_sub(NAMED) {
                    0 => text!("Same work as {students}.", students),
                    more => text!("Same work as {students}, and {more} more.", students, more),
                });
            }
        }
        notes
    }
}
