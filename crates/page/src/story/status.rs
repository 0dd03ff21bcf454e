//! The status of a request in two short lines: the result, and its figures.

use super::{QuorumState, Story, VerdictValues, transactions, voter_name};
use crate::text;
use crate::text::counts;
use crate::text::protocol::{reason, rule_words};
use ringscope_engine::protocol::{Action, Answer, Failure, Vote};

/// Whether a status reports a success, a warning or an error.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    #[default]
    Plain,
    Good,
    /// The request completed, but returned stale data or siblings, or wrote nothing.
    Warn,
    Bad,
}

/// The CSS class with the tone's colour.
pub fn tone_class(tone: Tone) -> &'static str {
    match tone {
        Tone::Plain => "is-plain",
        Tone::Good => "is-good",
        Tone::Warn => "is-warning",
        Tone::Bad => "is-bad",
    }
}

/// The status of a request: a title and a line of details.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Status {
    pub tone: Tone,
    pub title: String,
    pub detail: String,
}

impl Status {
    /// See [`text::for_pointer`].
    pub fn for_pointer(self) -> Self {
        Self {
            title: text::for_pointer(&self.title),
            detail: text::for_pointer(&self.detail),
            ..self
        }
    }

    pub fn new(tone: Tone, title: impl Into<String>, detail: impl Into<String>) -> Self {
        Self { tone, title: title.into(), detail: detail.into() }
    }
}

impl Story {
    /// Returns the status, without the values of its item.
    pub fn status(&self) -> Status {
        self.status_with(VerdictValues::default())
    }

    pub(crate) fn status_with(&self, values: VerdictValues) -> Status {
        let usual = self.result_status();
        let status = self.anomaly_status(values, &usual).unwrap_or(usual);
        match self.rule_words().filter(|_| self.answer.is_some()) {
            Some(detail) => Status { detail, ..status },
            None => status,
        }
    }

    pub(crate) fn rule_words(&self) -> Option<String> {
        self.rule.as_ref().map(|rule| text!("Rule applied: {rule}", rule = rule_words(rule)))
    }

    fn result_status(&self) -> Status {
        let Some((answer, took)) = &self.answer else { return self.open_status() };
        let took = counts::span(*took);
        let votes = self.votes_detail();
        let good = |title: String| Status::new(Tone::Good, title, votes.clone());
        let warn = |title: &str| Status::new(Tone::Warn, title, votes.clone());
        match answer {
            Answer::Written { .. } | Answer::Changed { .. } if self.is_delete() => {
                good(text!("Delete succeeded in {took}", took))
            }
            Answer::Written { .. } | Answer::Changed { .. } => {
                good(text!("Write succeeded in {took}", took))
            }
            Answer::Read { item: Some(_), .. } => good(text!("Read succeeded in {took}", took)),
            Answer::Siblings { items, .. } if items.len() == 1 => {
                good(text!("Read succeeded in {took}", took))
            }
            Answer::Siblings { items, .. } if items.len() > 1 => {
                warn(&text!("Read returned {count} siblings in {took}", count = items.len(), took))
            }
            Answer::Read { .. } | Answer::Siblings { .. } => {
                good(text!("Item not found ({took})", took))
            }
            Answer::Page(page) => {
                let (items, source) = (counts::items(page.items.len()), self.source());
                // The client applies a filter, so it may keep fewer items than were read.
                good(text!("Read {items} from {source} in {took}", items, source, took))
            }
            Answer::ConditionFailed { .. } => warn(text!("Condition failed: nothing was written")),
            Answer::Rejected { rejection, .. } => {
                Status::new(Tone::Warn, text!("Write rejected"), rejection.message())
            }
            Answer::Transacted(outcome) => transactions::status_of(outcome, &took),
            Answer::Failed(failure) => {
                let title = match self.is_write() {
                    _ if *failure == Failure::ConnectionClosed => {
                        text!("Response lost after {took}", took)
                    }
                    true if self.is_delete() => text!("Delete failed after {took}", took),
                    true => text!("Write failed after {took}", took),
                    false => text!("Read failed after {took}", took),
                };
                Status::new(Tone::Bad, title, sentence(&reason(self.with_late_votes(*failure))))
            }
        }
    }

    /// Names the table or the global index that is read.
    fn source(&self) -> String {
        let table = self.client_request.key.table();
        table.as_index().map_or_else(|| table.to_string(), |(_, name)| text!("index {name}", name))
    }

    /// The status while the client waits for the answer.
    fn open_status(&self) -> Status {
        let (item, table) = (self.client_request.key.to_string(), self.source());
        let title = match &self.client_request.action {
            Action::Page(page) if page.search().is_some() => text!("Searching {table}", table),
            Action::Page(page) if page.is_scan() => text!("Scanning {table}", table),
            Action::Page(_) => text!("Querying {table}", table),
            Action::Transact(_) => return self.step_status(),
            _ if self.is_delete() => text!("Deleting {item}", item),
            _ if self.is_write() => text!("Writing {item}", item),
            _ => text!("Reading {item}", item),
        };
        let (have, needed) = (self.have.min(self.needed), self.needed);
        let detail = match (&self.standing, self.coordinator) {
            (_, None) if self.has_log => {
                text!("A node routes the request to its partition.").to_owned()
            }
            (QuorumState::Open, Some(node)) if self.has_log => text!(
                "Leader {node} has appended it: {have} of {needed} acknowledgements",
                node,
                have,
                needed
            ),
            (QuorumState::Reached { .. }, Some(node)) if self.has_log => {
                text!("{node} responds.", node)
            }
            (_, None) => text!("The client sends the request to a node.").to_owned(),
            (QuorumState::Open, Some(node)) if self.is_write() => {
                text!("{node} coordinates: {have} of {needed} acknowledgements", node, have, needed)
            }
            (QuorumState::Open, Some(node)) => {
                text!("{node} coordinates: {have} of {needed} responses", node, have, needed)
            }
            (QuorumState::Reached { .. }, Some(node)) => {
                text!("Quorum reached. {node} replies to the client.", node)
            }
            (QuorumState::Missed { failure, .. }, Some(_)) => {
                sentence(&reason(self.with_late_votes(*failure)))
            }
        };
        Status::new(Tone::Plain, title, detail)
    }

    /// Names the replicas whose votes counted, those that answered later, and repairs and hints.
    fn votes_detail(&self) -> String {
        let voters = |vote| Vec::from_iter(self.ballots_with(vote).map(voter_name));
        let (counted, late) = (voters(Vote::Counted), voters(Vote::Late));
        if counted.is_empty() {
            return String::new();
        }
        let names = counts::list(&counted);
        let mut sentences = Vec::from_iter(self.quorum_words().map(|quorum| quorum + "."));
        sentences.push(match self.is_write() && !self.is_condition_false {
            true => text!("Acknowledged by {names}.", names),
            false if self.is_search() && counted.len() > 1 => {
                text!("Merged from the nearest items of {names}.", names)
            }
            false if counted.len() == 1 => text!("Response from {names}.", names),
            false => text!("Responses from {names}.", names),
        });
        if !late.is_empty() {
            sentences.push(text!("Later: {names}.", names = counts::list(&late)));
        }
        if let Some(repair) = self.repair.as_ref().filter(|repair| !repair.done.is_empty()) {
            sentences
                .push(text!("Read repair updated {nodes}.", nodes = counts::all(&repair.done)));
        }
        sentences.extend(self.fallbacks.iter().filter(|hint| hint.kept).map(|hint| {
            text!("{node} stores a hint for {owner}.", node = hint.fallback, owner = hint.owner)
        }));
        sentences.join(" ")
    }
}

/// Writes a text of the engine as a sentence.
pub fn sentence(text: &impl ToString) -> String {
    let text = text.to_string();
    let mut rest = text.chars();
    let first = rest.next().map(char::to_uppercase);
    format!("{}{}.", first.into_iter().flatten().collect::<String>(), rest.as_str())
}
