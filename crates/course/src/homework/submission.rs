//! A student's work on an assignment: as a file, as a link, and as a course system stores it.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;
use serde::{Deserialize, Serialize};

use super::assignment::identity;
use super::{IN_LINK, Kind, Point, Try, damaged};
use crate::lessons::StoredProgress;
use ringscope_engine::base::Result;

/// The largest submission in a link, in bytes after decompression.
const LARGEST_UNPACKED: usize = 4 << 20;
/// Stands for a proof that was accepted, and then left out for lack of room.
pub(super) const OMITTED: &str = "-";

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Submission {
    /// The title of the assignment.
    pub assignment: String,
    pub student: String,
    /// The points that the student's page has shown. Grading only compares them with its own.
    pub score: usize,
    pub tasks: Vec<Work>,
    /// The random number that chooses the lines of the next tries at exercises, in the browser that has drawn it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub draw: Option<u32>,
    /// The attempt in a course system, once that is known to have this work.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub attempt: Option<u64>,
    /// Whether the student has completed that attempt. Not every course system returns the status.
    #[serde(default, rename = "handed_in", skip_serializing_if = "std::ops::Not::not")]
    pub is_handed_in: bool,
}

/// The work on one task. A text is empty where the student has given nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Work {
    pub name: String,
    pub answers: Vec<String>,
    pub proofs: Vec<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tries: Vec<Try>,
}

impl Work {
    /// The tries that still have their replies, except the best one.
    fn beaten_tries(&mut self) -> impl Iterator<Item = &mut Try> {
        let best = (0..self.tries.len()).max_by_key(|at| self.tries[*at].points);
        let others = self.tries.iter_mut().enumerate().filter(move |(at, _)| Some(*at) != best);
        others.map(|(_, made)| made).filter(|it| !it.is_omitted())
    }
}

impl Submission {
    pub fn new(title: &str, student: &str) -> Self {
        Self { assignment: title.to_owned(), student: student.trim().to_owned(), ..Self::default() }
    }

    /// Reads the submission of a file, or those of all links in a text.
    pub fn all_in(text: &str) -> Vec<Result<Self>> {
        let is_beyond = |it: char| !(it.is_ascii_alphanumeric() || "-_".contains(it));
        let mut links: Vec<&str> =
            text.split(IN_LINK).skip(1).filter_map(|it| it.split(is_beyond).next()).collect();
        // In HTML, a link is often its own text.
        links.dedup();
        match Kind::Submission.read(text) {
            Err(_) if !links.is_empty() => links.into_iter().map(Self::unpack).collect(),
            read => vec![read],
        }
    }

    pub fn to_text(&self) -> String {
        Kind::Submission.write(self)
    }

    /// `page` is the address of the page, with its query.
    pub fn to_link(&self, page: &str) -> String {
        format!("{page}{IN_LINK}{}&panel=grade", self.pack())
    }

    pub fn pack(&self) -> String {
        BASE64.encode(compress_to_vec_zlib(self.to_text().as_bytes(), 9))
    }

    /// Packs it into so many characters, if necessary without some of its work. None if that is not enough.
    pub fn pack_within(&self, most: usize) -> Option<String> {
        let mut shorter = self.clone();
        loop {
            let packed = shorter.pack();
            if packed.len() <= most {
                return Some(packed);
            }
            shorter.shorten()?;
        }
    }

    /// Omits the tries that another one has beaten. Otherwise it omits the longest proof, or else one more try.
    fn shorten(&mut self) -> Option<()> {
        let mut beaten = self.tasks.iter_mut().flat_map(Work::beaten_tries).peekable();
        if beaten.peek().is_some() {
            beaten.for_each(Try::omit);
            return Some(());
        }
        drop(beaten);
        let proofs = self.tasks.iter_mut().flat_map(|work| &mut work.proofs);
        match proofs.filter(|it| it.len() > OMITTED.len()).max_by_key(|it| it.len()) {
            Some(proof) => OMITTED.clone_into(proof),
            None => {
                let tries = self.tasks.iter_mut().flat_map(|work| &mut work.tries);
                tries.filter(|it| !it.is_omitted()).max_by_key(|it| it.replies.len())?.omit();
            }
        }
        Some(())
    }

    /// # Errors
    /// If the text is not that of [`Submission::pack`].
    pub fn unpack(packed: &str) -> Result<Self> {
        let bytes = BASE64.decode(packed).map_err(|_| damaged())?;
        let bytes =
            decompress_to_vec_zlib_with_limit(&bytes, LARGEST_UNPACKED).map_err(|_| damaged())?;
        Kind::Submission.read(str::from_utf8(&bytes).map_err(|_| damaged())?)
    }

    /// The student's name without case and spacing, for comparisons.
    pub fn identity(&self) -> String {
        identity(&self.student)
    }

    pub fn given(&self, task: &str, point: Point) -> Option<&str> {
        let work = self.tasks.iter().find(|work| work.name == task)?;
        let given = match point {
            Point::Question(at) => work.answers.get(at),
            Point::Proof(at) => work.proofs.get(at),
            Point::Share => None,
        };
        given.map(String::as_str).filter(|it| !it.is_empty())
    }

    /// Adds an answer or a proof. The first one stays.
    pub fn give(&mut self, task: &str, point: Point, given: &str) {
        if self.given(task, point).is_some_and(|it| it != OMITTED) || given.is_empty() {
            return;
        }
        let (texts, at) = match point {
            Point::Question(question) => (&mut self.work_on(task).answers, question),
            Point::Proof(goal) => (&mut self.work_on(task).proofs, goal),
            Point::Share => return,
        };
        texts.resize(texts.len().max(at + 1), String::new());
        given.clone_into(&mut texts[at]);
    }

    pub fn tries(&self, task: &str) -> &[Try] {
        self.tasks.iter().find(|work| work.name == task).map_or(&[], |it| &it.tries)
    }

    pub(super) fn work_on(&mut self, task: &str) -> &mut Work {
        let at = self.tasks.iter().position(|work| work.name == task).unwrap_or_else(|| {
            self.tasks.push(Work { name: task.to_owned(), ..Work::default() });
            self.tasks.len() - 1
        });
        &mut self.tasks[at]
    }

    /// Adds the work of another copy, where this one has none.
    pub(super) fn take_from(&mut self, other: &Self) {
        for Work { name, answers, proofs, tries } in &other.tasks {
            for (at, made) in tries.iter().enumerate() {
                let own = &mut self.work_on(name).tries;
                match own.get_mut(at) {
                    Some(own) if own.stands_for(made) => own.clone_from(made),
                    Some(_) => {}
                    None => own.push(made.clone()),
                }
            }
            for (point, given) in
                (0..).map(Point::Question).zip(answers).chain((0..).map(Point::Proof).zip(proofs))
            {
                self.give(name, point, given);
            }
        }
    }

    pub fn progress_in(&self, task: &str) -> StoredProgress {
        let mut progress = StoredProgress::default();
        if let Some(work) = self.tasks.iter().find(|work| work.name == task) {
            progress.goals = work.proofs.iter().map(|proof| !proof.is_empty()).collect();
            work.answers
                .iter()
                .enumerate()
                .for_each(|(at, answer)| progress.set_answer(at, answer));
        }
        progress
    }
}
