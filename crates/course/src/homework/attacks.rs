//! The judge's verdicts on the code of submissions. The judge runs in a worker or in Node, so the caller
//! fetches the verdicts that a submission needs, and then lets the gradebook add it.

use std::collections::BTreeMap;

use super::{Assignment, Code, Mark, Point, Submission, Task, code_in, damaged};
use crate::build::words;
use ringscope_engine::base::{Digest, Result};
use ringscope_judge::{self as judge, Job, LevelFile, Verdict};
use ringscope_page::text;

/// Why each program has not passed. Many students hand in the same one.
#[derive(Clone, Default)]
pub struct Attacks(BTreeMap<[u8; 16], Option<String>>);

/// A job whose verdict a submission still needs.
pub struct DueAttack {
    /// The name of its task.
    pub task: String,
    pub job: Job,
}

fn key(job: &Job) -> [u8; 16] {
    Digest::of_parts(&[&Digest::of(job.level.as_bytes()).0, job.code.as_bytes()]).0
}

/// Returns the version in which the code for a level has passed, and the job that attacks it again.
fn job<'a>(task: &Task, submission: &'a Submission) -> Result<(&'a str, Job)> {
    let proof = submission.given(&task.name, Point::Proof(0));
    let Code { version, text } = proof.and_then(code_in).ok_or_else(damaged)?;
    Ok((version, Job::new(&task.text_for(&submission.student)?, text, judge::Task::FULL)?))
}

impl Task {
    pub fn is_level(&self) -> bool {
        LevelFile::is_in(&self.text)
    }
}

impl Attacks {
    pub fn due(&self, assignment: &Assignment, submission: &Submission) -> Option<DueAttack> {
        let levels = assignment
            .tasks
            .iter()
            .filter(|it| it.is_level() && submission.assignment == assignment.title);
        let mut attacks = levels.filter_map(|task| {
            let (_, job) = job(task, submission).ok()?;
            Some(DueAttack { task: task.name.clone(), job })
        });
        attacks.find(|it| !self.0.contains_key(&key(&it.job)))
    }

    pub fn record(&mut self, job: &Job, verdict: &Verdict) {
        let level = LevelFile::parse(&job.level).unwrap_or_default().level;
        let failure = (!matches!(verdict, Verdict::Passed { .. }))
            .then(|| words::verdict(verdict, &level, &job.code).join(". "));
        self.0.insert(key(job), failure);
    }

    /// Returns the mark for the code of a level, or `None` if its verdict is still due.
    pub(super) fn mark(&self, task: &Task, submission: &Submission) -> Option<Mark> {
        let (version, job) = match job(task, submission) {
            Ok(found) => found,
            Err(error) => return Some(Mark::Invalid(error.message)),
        };
        let Some(why) = self.0.get(&key(&job))? else { return Some(Mark::Earned) };
        let why = why.trim_end_matches('.');
        Some(Mark::Invalid(match version {
            env!("CARGO_PKG_VERSION") => why.to_owned(),
            _ => text!(
                "{why}. The student used version {version}",
                why,
                version = ringscope_page::drawing::labels::shortened(version, 20)
            ),
        }))
    }
}
