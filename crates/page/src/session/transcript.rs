//! The command history: the commands run on this page, with their results.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::story::Story;
use ringscope_engine::base::{Error, RequestId};
use ringscope_engine::protocol::Answer;
use ringscope_engine::travel::BranchId;

/// Largest number of entries.
const MAX_ENTRIES: usize = 100;
/// Largest number of background events in one entry. The others are only counted.
const EVENTS_SHOWN: usize = 12;
/// Largest number of characters shown of an API response.
const RESPONSE_SHOWN: usize = 400;

/// A command and its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub number: u64,
    pub line: String,
    pub outcome: Outcome,
    pub request: Option<RequestId>,
    /// DynamoDB's response in JSON, or its error.
    pub response: Option<Rc<str>>,
    /// The branch on which it ran. Request ids are valid only there.
    branch: BranchId,
}

/// The result of a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// A request that was not answered yet.
    Pending,
    Done(String),
    Failed(String),
    /// Background events that no command caused directly, and the number of further ones.
    Happened(Vec<String>, usize),
}

/// The last commands run on this page.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Transcript {
    entries: VecDeque<Entry>,
    count: u64,
}

impl Transcript {
    pub fn enter(
        &mut self,
        line: &str,
        output: String,
        request: Option<RequestId>,
        branch: BranchId,
    ) {
        let outcome = match request {
            Some(_) => Outcome::Pending,
            None => Outcome::Done(output.trim_end().to_owned()),
        };
        self.push(line, outcome, request, branch);
    }

    pub fn refuse(&mut self, line: &str, error: &Error) {
        self.push(line, Outcome::Failed(error.message.clone()), None, BranchId(0));
    }

    /// Changes the last command's result into an error.
    pub fn refuse_newest(&mut self, error: &Error) {
        if let Some(entry) = self.entries.back_mut() {
            entry.outcome = Outcome::Failed(error.message.clone());
        }
    }

    fn push(&mut self, line: &str, outcome: Outcome, request: Option<RequestId>, branch: BranchId) {
        self.count += 1;
        let (number, line) = (self.count, line.trim().to_owned());
        self.entries.push_back(Entry { number, line, outcome, request, response: None, branch });
        if self.entries.len() > MAX_ENTRIES {
            self.entries.pop_front();
        }
    }

    /// Adds a background event. Events between two commands share one entry.
    pub fn happened(&mut self, event: String) {
        if !matches!(self.entries.back(), Some(Entry { outcome: Outcome::Happened(..), .. })) {
            self.push("", Outcome::Happened(Vec::new(), 0), None, BranchId(0));
        }
        let Some(Entry { outcome: Outcome::Happened(events, more), .. }) = self.entries.back_mut()
        else {
            return;
        };
        match events.len() < EVENTS_SHOWN {
            true => events.push(event),
            false => *more += 1,
        }
    }

    /// Sets the result of a command whose request was answered.
    pub fn answer(&mut self, branch: BranchId, request: RequestId, story: &Story) {
        let Some((answer, _)) = &story.answer else { return };
        let outcome = match answer {
            Answer::Failed(_) => Outcome::Failed(story.words()),
            Answer::Read { item: Some(item), .. }
            | Answer::ConditionFailed { item: Some(item), .. } => {
                Outcome::Done(format!("{}\n{}", item.to_json(), story.words()))
            }
            Answer::Siblings { items, context } => {
                let mut text = String::new();
                for (stamp, item) in items {
                    text += &format!("{} ({stamp})\n", item.to_json());
                }
                Outcome::Done(format!("{text}context {context}\n{}", story.words()))
            }
            _ => Outcome::Done(story.words()),
        };
        self.settle(branch, request, outcome);
    }

    /// Sets the result of a request's command, or updates it. An API response is not replaced.
    pub fn settle(&mut self, branch: BranchId, request: RequestId, outcome: Outcome) {
        let mut entries = self.entries.iter_mut().rev();
        let entry = entries.find(|entry| entry.request == Some(request) && entry.branch == branch);
        if let Some(entry) = entry.filter(|entry| entry.response.is_none()) {
            entry.outcome = outcome;
        }
    }

    /// Returns the command that has sent a request.
    pub(crate) fn line_of(&self, branch: BranchId, request: RequestId) -> Option<&str> {
        let entry = self.entries().find(|it| it.request == Some(request) && it.branch == branch);
        entry.map(|it| it.line.as_str())
    }

    /// The number of the next entry.
    pub fn next_number(&self) -> u64 {
        self.count + 1
    }

    /// Sets the response of a DynamoDB API request, or its error.
    pub fn respond(&mut self, number: u64, response: Result<String, String>) {
        let Some(entry) = self.entries.iter_mut().find(|entry| entry.number == number) else {
            return;
        };
        let (Ok(json) | Err(json)) = &response;
        entry.response = Some(Rc::from(json.as_str()));
        let excerpt: String = json.chars().take(RESPONSE_SHOWN).collect();
        let more = if excerpt.len() < json.len() { " …" } else { "" };
        entry.outcome = match response {
            Ok(_) => Outcome::Done(excerpt + more),
            Err(_) => Outcome::Failed(excerpt + more),
        };
    }

    /// Returns the entry with this number, if it is still kept.
    pub fn entry(&self, number: u64) -> Option<&Entry> {
        self.entries().find(|entry| entry.number == number)
    }

    /// The entries, newest first.
    pub fn entries(&self) -> impl Iterator<Item = &Entry> {
        self.entries.iter().rev()
    }
}
