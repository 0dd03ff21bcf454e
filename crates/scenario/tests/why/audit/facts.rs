//! Each sentence of an explanation agrees with the trace. A sentence without a check here fails the audit.

use super::blame::{ends, is_at, is_disturbed};
use super::record::{Entry, Request, Value, value_of};
use super::{Case, nodes_of};
use ringscope_engine::base::{ClientId, NodeId};
use ringscope_engine::partition::News;
use ringscope_engine::protocol::{
    Action, Address, Answer, Cause, MessageKind, Note, QuorumMode, Transacted, Vote,
};
use ringscope_engine::sim::{Command, EventKind, Loss};
use ringscope_scenario::why::{Phrase, Step, Word};

/// The values of a sentence's placeholders.
pub struct Said<'a>(pub &'a Phrase);

impl Said<'_> {
    pub fn nodes(&self, name: &str) -> &[NodeId] {
        if let Some(Word::Nodes(nodes)) = self.0.word(name) { nodes } else { &[] }
    }

    pub fn node(&self, name: &str) -> NodeId {
        self.nodes(name)[0]
    }

    pub fn number(&self, name: &str) -> u8 {
        let Some(Word::Text(text)) = self.0.word(name) else { panic!("{name} in {:?}", self.0) };
        text.parse().unwrap()
    }

    pub fn span_us(&self, name: &str) -> u64 {
        let Some(Word::Span(span)) = self.0.word(name) else { panic!("{name} in {:?}", self.0) };
        span.0
    }

    pub fn values(&self, name: &str) -> Vec<Value> {
        let Some(Word::Content(all)) = self.0.word(name) else { return Vec::new() };
        all.iter().map(|it| value_of(it.as_deref())).collect()
    }

    /// Whether something holds for each of its `nodes`, of which it has at least one.
    fn each(&self, holds: impl Fn(NodeId) -> bool) -> bool {
        !self.nodes("nodes").is_empty() && self.nodes("nodes").iter().all(|it| holds(*it))
    }
}

pub fn found(answer: &Answer) -> Vec<Value> {
    let items: Vec<_> = match answer {
        Answer::Read { item, .. } | Answer::ConditionFailed { item, .. } => item.iter().collect(),
        Answer::Changed { before, .. } => before.iter().collect(),
        Answer::Siblings { items, .. } => items.iter().map(|(_, item)| item).collect(),
        Answer::Page(page) => page.items.iter().map(|(_, item)| item).collect(),
        _ => Vec::new(),
    };
    items.into_iter().map(|it| value_of(Some(it))).collect()
}

/// Whether the chain, or with `all` the whole run, has an event that matches a pattern.
macro_rules! has {
    ($case:expr, all, $($pattern:tt)+) => {
        $case.record.entries.iter().any(|it| matches!(&it.event.kind, $($pattern)+))
    };
    ($case:expr, $($pattern:tt)+) => {
        $case.chain.iter().any(|it| matches!(&it.event.kind, $($pattern)+))
    };
}

impl Case<'_> {
    /// Returns whether a sentence is true; `None` if the audit has no check for it.
    pub fn is_true(&self, phrase: &Phrase) -> Option<bool> {
        let (said, english) = (&Said(phrase), phrase.english());
        let is = |beginning: &str| english.starts_with(beginning);
        let has = |words: &str| english.contains(words);
        self.about_responses(said, &is)
            .or_else(|| self.about_messages(said, &is, &has))
            .or_else(|| self.about_copies(said, &is, &has))
            .or_else(|| self.about_writes(said, &is, &has))
            .or_else(|| self.about_leaders(said, &is, &has))
    }

    fn has_note(&self, request: &Request, is_it: impl Fn(NodeId, &Note) -> bool) -> bool {
        self.record
            .notes()
            .any(|(node, note)| note.request() == Some(request.id) && is_it(node, note))
    }

    fn has_voted(&self, request: &Request, node: NodeId) -> bool {
        self.has_note(request, |at, note| match *note {
            Note::Voted { replica, vote: Vote::Counted, .. } | Note::ToldPart { replica, .. } => {
                replica == node
            }
            Note::ReadsPart { .. } => at == node,
            _ => false,
        })
    }

    /// Whether a request of the chain has needed so many votes.
    fn has_needed(&self, count: u8) -> bool {
        has!(self, EventKind::Noted { note: Note::Voted { needed, .. } | Note::Coordinates { needed, .. } | Note::Prepares { needed, .. } | Note::Repairs { needed, .. }, .. } if *needed == count)
            || self
                .requests()
                .any(|it| format!("{:?}", it.answer).contains(&format!("needed: {count}")))
    }

    /// The writes of the chain that have one of these values.
    fn writers(&self, values: Vec<Value>) -> impl Iterator<Item = &Request> {
        let has_it = move |it: &Request| values.iter().all(|value| it.may_write(value));
        self.requests().filter(move |it| it.writes(&it.sent.key) && has_it(it))
    }

    fn about_responses(&self, said: &Said, is: &dyn Fn(&str) -> bool) -> Option<bool> {
        let (own, config) = (self.request, &self.request.state.config);
        let (answer, n) = (own.answer.as_ref()?, config.n);
        let is_round = self.has_note(own, |_, it| matches!(it, Note::Prepares { .. }));
        let have_voted = || said.each(|node| self.has_voted(own, node));
        let is_changing = || {
            let changes = |it: &Command| matches!(it, Command::ChangeTopology(_));
            self.has_leaders() && self.record.commands().any(changes)
        };
        // In a round of consensus, it shows in a vote that does not raise the count.
        let is_moving = || {
            let counts = self.record.notes().filter_map(|(_, note)| match *note {
                Note::Voted { request, vote: Vote::Counted, have, .. } if request == own.id => {
                    Some(have)
                }
                Note::Proposes { request, .. } if request == own.id => Some(0),
                _ => None,
            });
            let counts = Vec::from_iter(counts);
            self.has_note(own, |_, it| matches!(it, Note::InBothLists { .. }))
                || is_round && counts.array_windows().any(|[one, next]| one == next)
        };
        Some(match () {
            () if is("The read was strongly") => self.has_leaders() && own.is_consistent(),
            () if is("The read was eventually") => self.has_leaders() && !own.is_consistent(),
            () if is("The read took a round") => is_round,
            () if is("The read asked only one") => n == 1,
            () if is("The read waited for {r}") => {
                let r = own.sent.overrides.r.unwrap_or(config.r);
                own.sent.action == Action::Get && [said.number("r"), said.number("n")] == [r, n]
            }
            () if is("A strongly consistent read waits for {needed}") => {
                own.is_consistent() && said.number("needed") >= config.r.max(n + 1 - config.w)
            }
            () if is("The items came from") || is("The query read the index") => have_voted(),
            () if is("Response from") || is("Of the responses") || is("The responses from") => {
                have_voted() && said.values("value") == found(answer)
            }
            () if is("The table has no items yet") => {
                found(answer).is_empty() && self.has_leaders()
            }
            () if is("The write waited for {w}") => {
                let w = own.sent.overrides.w.unwrap_or(config.w);
                !is_round && [said.number("w"), said.number("n")] == [w, n]
            }
            () if is("The write waited for a majority of the replicas, which") => is_changing(),
            () if is("The write waited for a majority") => {
                let [needed, of] = ["needed", "n"].map(|it| said.number(it));
                (is_round || self.has_leaders()) && needed == of / 2 + 1 && self.has_needed(needed)
            }
            () if is("The write took a round") => {
                is_round && self.has_needed(said.number("needed"))
            }
            () if is("Its token range was moving") => is_moving(),
            () if is("Acknowledged by") => {
                let count = said.nodes("nodes").len() as u8;
                have_voted() && (self.has_needed(count) || is_moving() || is_changing())
            }
            () if is("{node} needed {needed} of {n}") || is("{node} gave up with") => {
                let has_missed = |it: &Request| {
                    self.has_note(it, |node, note| {
                        node == said.node("node") && matches!(note, Note::Missed { .. })
                    })
                };
                self.requests().any(has_missed) && self.has_needed(said.number("needed"))
            }
            () if is("The request failed") => own.has_failed(),
            () if is("It was asking for the timestamps") => {
                self.script.contains("timestamps=quorum")
                    && !self.has_note(own, |_, it| matches!(it, Note::Surpasses { .. }))
            }
            () if is("It was waiting for its read repair") => {
                self.has_note(own, |_, it| matches!(it, Note::Repairs { blocking: true, .. }))
            }
            () if is("Nothing was written") || is("Its condition was false") => {
                !self.has_stored_own(own)
            }
            () if is("The client cannot know") => own.has_failed(),
            () if is("Hints do not count") => config.modes.quorum == QuorumMode::Strict,
            () if is("The condition was false, because") => {
                found(answer).is_empty() || self.is_transaction()
            }
            () if is("The condition was false for") || is("The write was based on") => self
                .requests()
                .any(|it| it.answer.as_ref().is_some_and(|it| found(it) == said.values("value"))),
            () if is("The update does not fit") => {
                has!(self, EventKind::Answered { answer: Answer::Rejected { .. }, .. })
            }
            () if is("The rule") => has!(self, EventKind::RuleActed { .. }),
            () if is("The transaction could do") => {
                matches!(answer, Answer::Transacted(it) if !matches!(**it, Transacted::Cancelled(_)))
            }
            () if is("The transaction could not") || is("The transaction did not") => {
                self.is_transaction()
                    && !matches!(answer, Answer::Transacted(it) if matches!(**it, Transacted::Written { .. }))
            }
            () if is("A transaction of {client} had locked") => self
                .requests()
                .any(|it| it.id != own.id && matches!(it.sent.action, Action::Transact(_))),
            () if is("Ringscope cannot tell") => true,
            () => return None,
        })
    }

    fn is_transaction(&self) -> bool {
        matches!(self.request.sent.action, Action::Transact(_))
    }

    /// Whether any node has stored the version that a write has made itself.
    fn has_stored_own(&self, write: &Request) -> bool {
        self.has_note(write, |_, note| {
            match *note {
            Note::Applied { cause: Cause::Write, .. } | Note::KeepsHint { .. } => true,
            Note::Accepted { stamp, .. } => self.has_note(write, |_, it| {
                matches!(*it, Note::Proposes { ballot, found: None, .. } if ballot == stamp)
            }),
            _ => false,
        }
        })
    }

    /// Whether a message of the chain with these ends had not arrived at the explained response, or
    /// arrived after another one had been answered.
    fn was_late(&self, is_it: impl Fn([Address; 2]) -> bool) -> bool {
        self.chain.iter().any(|it| match it.event.kind {
            EventKind::Sent { from, to, arrives_at, .. } => {
                is_it([from, to]) && (arrives_at > it.event.at || is_disturbed(it))
            }
            _ => false,
        })
    }

    fn about_messages(
        &self,
        said: &Said,
        is: &dyn Fn(&str) -> bool,
        has: &dyn Fn(&str) -> bool,
    ) -> Option<bool> {
        let is_to = is("The message to") || is("The messages to");
        let is_vote = is("The vote of {nodes}") || is("The votes of {nodes}");
        let has_worked = |node| self.chain.iter().any(|it| is_at(&it.event.kind, node));
        let suspects = |by: NodeId, node: NodeId| {
            self.record.notes().any(|(at, note)| {
                at == by && matches!(*note, Note::Suspects { peer, .. } if peer == node)
            })
        };
        let at = |name| Address::from(said.node(name));
        let in_queue = |node| has!(self, EventKind::Queued { node: it, .. } | EventKind::Served { node: it, .. } | EventKind::Unserved { node: it, .. } if *it == node);
        Some(match () {
            () if is_to && has(" lost.") => said.each(|node| has!(self, EventKind::Lost { to, .. } if *to == node.into())),
            () if is_to && has("refused") => said.each(|node| {
                has!(self, EventKind::Refused { to, .. } | EventKind::Lost { to, why: Loss::NoWord, .. } if *to == node.into())
            }),
            () if is_to && has("left waiting") => said.each(|node| has!(self, EventKind::Held { to, .. } if *to == node.into())),
            () if is_to && has("still on") => said.each(|node| self.was_late(|[_, to]| to == node.into())),
            () if is_vote && has(" lost.") => said.each(|node| {
                has!(self, EventKind::Lost { from, .. } | EventKind::Refused { from, .. } if *from == node.into())
            }),
            () if is_vote && has("too late") || is("The response of {nodes} did not") => {
                said.each(|node| has!(self, EventKind::Sent { from, .. } if *from == node.into()))
            }
            () if is("Votes of {nodes} do not count") => said.each(|node| {
                has!(self, EventKind::Noted { note: Note::Voted { replica, vote: Vote::Rebuilding, .. }, .. } if *replica == node)
                    || has!(self, EventKind::Sent { from, kind: MessageKind::Rebuilding, .. } if *from == node.into())
            }),
            () if is("No vote came from") => said.each(|node| self.requests().any(|it| !self.has_voted(it, node) || it.has_failed())),
            () if is("The queue") || is("The request waited too long") => said.each(in_queue),
            () if is("The ring was changing. {nodes} did not") => said.each(|node| {
                has!(self, EventKind::Sent { from, kind: MessageKind::Behind, .. } if *from == node.into())
            }),
            () if is("The request reached {nodes}, but") => said.each(has_worked),
            () if is("The write had reached {nodes}, but was not on") => said.each(has_worked),
            () if is("The read waited on {nodes} until") => said.each(|node| {
                has!(self, EventKind::Noted { node: it, note: Note::AwaitsDecision { .. } } if *it == node)
            }),
            () if is("The request could not get") => said.each(|node| {
                let is_stopped = |it: &&Entry| {
                    let is_own = it.event.kind.request() == Some(self.request.id);
                    is_own && is_disturbed(it) && ends(&it.event.kind).is_some_and(|it| it.contains(&node.into()))
                };
                !self.has_voted(self.request, node) && self.chain.iter().any(is_stopped)
            }),
            () if is("{node} suspected {nodes}") => said.each(|node| suspects(said.node("node"), node)),
            () if is("{node} is no replica, and answered") || is("The vote of {node} was only a hint") => {
                has!(self, EventKind::Noted { note: Note::Substituted { owner, fallback, .. }, .. } if [*fallback, *owner] == [said.node("node"), said.node("owner")])
            }
            () if is("The message from {from} to {to} took") => {
                let is_end = |name, end: Address| said.nodes(name).is_empty() || at(name) == end;
                self.chain.iter().any(|it| match it.event.kind {
                    EventKind::Sent { from, to, arrives_at, .. } => {
                        is_end("from", from) && is_end("to", to)
                            && (arrives_at.since(it.event.at).0 == said.span_us("took") || has!(self, EventKind::Delayed { .. }))
                    }
                    EventKind::Duplicated { from, to, .. } => is_end("from", from) && is_end("to", to),
                    _ => false,
                })
            }
            () if is("It took {took} to learn") => has!(self, EventKind::Refused { to, .. } if *to == at("node")),
            () if is("The request waited {took} until {node} resumed") => has!(self, EventKind::Held { to, .. } if *to == at("node")),
            () if is("The request spent {took} in the queue") => in_queue(said.node("node")),
            () if is("{node} needed {took} to write") => {
                has!(self, all, EventKind::Synced { node, .. } if *node == said.node("node"))
                    && self.requests().any(|it| {
                        it.sent.action.is_write()
                            || self.has_note(it, |_, it| matches!(it, Note::Repairs { .. } | Note::Prepares { .. }))
                    })
            }
            () if is("{node} waited {took} for votes") => {
                has!(self, EventKind::Noted { node, note: Note::Missed { .. } | Note::Voted { vote: Vote::TimedOut, .. } } if *node == said.node("node"))
            }
            () if is("The request waited {took} on {node} for another") || is("A round of consensus for another") => {
                has!(self, EventKind::Noted { note: Note::Queued { .. } | Note::TriesAgain { .. } | Note::AwaitsDecision { .. } | Note::Voted { vote: Vote::Preempted, .. }, .. })
            }
            () if is("The request waited {took} on {node}.") => said.nodes("node").iter().all(|it| has_worked(*it)),
            () => return None,
        })
    }

    fn about_copies(
        &self,
        said: &Said,
        is: &dyn Fn(&str) -> bool,
        has: &dyn Fn(&str) -> bool,
    ) -> Option<bool> {
        let (config, stamps) = (&self.request.state.config, self.stamps());
        let has_stored = |node, by: &dyn Fn(Cause) -> bool| {
            self.record.notes().any(|(at, note)| match *note {
                Note::Applied { stamp, cause, .. } => {
                    at == node && stamps.contains(&stamp) && by(cause)
                }
                Note::KeepsHint { stamp, .. } | Note::Accepted { stamp, .. } => {
                    at == node && stamps.contains(&stamp) && by(Cause::Write)
                }
                _ => false,
            })
        };
        let has_hint = |node| has!(self, EventKind::Noted { note: Note::KeepsHint { owner, .. }, .. } if *owner == node);
        let has_lost_disk = |node: NodeId| {
            let is_it = |it: &Command| {
                [format!("wipe {node}"), format!("replace {node}")]
                    .iter()
                    .any(|text| it.to_string().starts_with(text))
            };
            self.record.commands().any(is_it)
        };
        let copied = [
            ("Read repair copied", Cause::Repair),
            ("Hinted handoff copied", Cause::Handoff),
            ("Anti-entropy copied", Cause::AntiEntropy),
            ("A change of the ring copied", Cause::Stream),
        ];
        if let Some((_, cause)) = copied.iter().find(|(words, _)| is(words)) {
            return Some(said.each(|node| {
                self.record.notes().any(|(at, note)| {
                    at == node && matches!(note, Note::Applied { cause: by, .. } if by == cause)
                })
            }));
        }
        Some(match () {
            () if is("The write had reached {nodes}, but was lost") => {
                said.each(|node| has_stored(node, &|_| true) && has_lost_disk(node))
            }
            () if is("No node has that write any more") => {
                let mut copies = self.world.stored().flat_map(|(.., held)| held.versions());
                let writes = Vec::from_iter(self.requests().filter_map(Request::acknowledged));
                self.request.sent.action.is_write() || copies.all(|it| !writes.contains(&it.stamp)) || writes.len() > 1
            }
            () if is("The write was stored on {nodes} nevertheless") => {
                self.requests().any(|it| it.has_failed() && self.has_stored_own(it))
                    && said.each(|node| has_stored(node, &|_| true))
            }
            () if is("The write was not sent to {nodes}") => said.each(|node| {
                self.requests().filter(|it| it.sent.action.is_write()).any(|write| {
                    !has!(self, EventKind::Sent { request, to, kind: MessageKind::Write, .. } if *request == Some(write.id) && *to == node.into())
                })
            }),
            () if is("{nodes} became a replica") => said.each(|node| {
                self.record.notes().any(|(at, note)| at == node && matches!(note, Note::Streams { .. }))
            }),
            () if is("The hint") && has("stored, but not delivered") => said.each(has_hint),
            () if is("The hint") && has("had not reached") => said.each(|node| {
                has!(self, EventKind::Noted { note: Note::Substituted { owner, .. }, .. } if *owner == node)
            }),
            () if is("The hint") && has("lost with") => said.each(has_hint) && has_lost_disk(said.node("node")),
            () if is("No hint was left") => self.script.contains("handoff=off"),
            () if is("No other node was available") || is("There was no hint") => {
                said.each(|node| {
                    let is_after = |it: &&Entry| Some(it.event.seq) > Some(self.request.began);
                    let mut before = self.chain.iter().filter(|it| !is_after(it));
                    !before.any(|it| matches!(it.event.kind, EventKind::Noted { note: Note::KeepsHint { owner, .. }, .. } if owner == node))
                })
            }
            () if is("Anti-entropy runs every") => config.modes.anti_entropy.0.is_some_and(|it| it.0 == said.span_us("span")),
            () if is("Anti-entropy was off") => config.modes.anti_entropy.0.is_none(),
            () if is("After the grace period") => said.each(|node| {
                self.record.notes().any(|(at, note)| at == node && matches!(note, Note::GraceEnded { .. }))
            }),
            () if is("The update of its index entry") => self.request.sent.key.is_entry(),
            () if is("Replication between the regions read an older") => self.requests().any(|it| {
                it.sent.client == ClientId::REPLICATION && self.record.is_surely_old(it, &it.sent.key)
            }),
            () if is("That write had not arrived in the region") || is("Replication between") => {
                self.script.contains("replicate")
            }
            () if is("A round of consensus wrote the older") => self.record.notes().any(|(node, note)| {
                node == said.node("node")
                    && matches!(note, Note::Proposes { found: Some(_), .. } | Note::ProposesAgain { .. })
            }),
            () if has("efore the snapshot") || is("The cluster was restored") => self.script.contains("restore"),
            () => return None,
        })
    }

    fn about_writes(
        &self,
        said: &Said,
        is: &dyn Fn(&str) -> bool,
        has: &dyn Fn(&str) -> bool,
    ) -> Option<bool> {
        let own = self.request;
        let key = self.explanation.item.as_ref().unwrap_or(&own.sent.key);
        let mut writers = self.writers(said.values("value"));
        // A read must lack a write that is called newer.
        let is_missed = |write: &Request| {
            let is_returned = self.record.returned(own, key).is_some_and(|it| write.may_write(&it));
            write.is_acknowledged_before(own.began) && !is_returned
        };
        let any_acknowledged =
            || self.record.writes(key).any(|it| it.is_acknowledged_before(own.began));
        Some(match () {
            () if is("The newer write ({value}) was acknowledged by") => writers.any(|write| {
                let w = write.sent.overrides.w.unwrap_or(write.state.config.w);
                is_missed(write)
                    && said.each(|node| self.has_voted(write, node))
                    && (!has("W =") || said.number("w") == w)
            }),
            () if is("The newer write ({value}) had succeeded in") => {
                writers.any(|it| is_missed(it) && it.sent.key != own.sent.key)
            }
            () if is("A newer write ({value}) had been") => {
                let values = said.values("value");
                self.record
                    .writes(key)
                    .any(|it| is_missed(it) && values.iter().all(|value| it.may_write(value)))
            }
            () if is("{client} had changed {item}") => writers.any(|write| {
                let page = own.answer.as_ref().map(found).unwrap_or_default();
                let is_later = |it: &Request| {
                    it.began > write.began
                        && it.is_acknowledged_before(own.began)
                        && it.acknowledged() > write.acknowledged()
                };
                write.is_acknowledged_before(own.began)
                    && !page.iter().any(|it| write.may_write(it))
                    && !self.record.writes(&write.sent.key).any(is_later)
            }),
            () if is("{client} had deleted") => self.requests().any(|it| {
                let is_own = it.writes(key) || it.sent.client.is_service() && it.sent.key == *key;
                is_own && it.may_write(&None)
            }),
            () if is("{client} had written that version") || is("{client} wrote") => {
                writers.next().is_some()
            }
            () if is("{client} had read from") => self
                .requests()
                .any(|it| it.id != own.id && said.each(|node| self.has_voted(it, node))),
            () if is("That write had failed") => {
                self.requests().any(|it| it.sent.action.is_write() && it.has_failed())
            }
            () if is("The write of that version had failed") || is("The delete had failed") => {
                self.requests().any(|it| it.writes(key) && it.has_failed())
            }
            () if is("{node} gave the later write") => writers.any(|later| {
                let beats = |it: &Request| {
                    it.is_acknowledged_before(later.began)
                        && it.acknowledged() > later.acknowledged()
                };
                later.acknowledged().is_some_and(|it| it.dot.node == said.node("node"))
                    && (self.record.writes(key).any(beats) || self.script.contains("restore"))
            }),
            () if is("{node} had given the earlier write") || is("The earlier write") => {
                let values = said.values("value");
                self.record.writes(key).any(|it| values.iter().all(|value| it.may_write(value)))
            }
            () if is("A replica acknowledges a write even") => true,
            () if is("A clock that is set back") => {
                self.stamps().iter().any(|it| it.time.clock_us() == 0)
            }
            () if is("The time in its attribute") => {
                self.record.writes(key).any(|it| format!("{:?}", it.sent).contains("until"))
            }
            () if is("No write of this item had succeeded") => !any_acknowledged(),
            () if is("Of the writes of this item, only deletes") => {
                let mut writes = self.record.writes(key);
                any_acknowledged()
                    && writes.all(|it| it.may_write(&None) || !it.is_acknowledged_before(own.began))
            }
            () => return None,
        })
    }

    fn about_leaders(
        &self,
        said: &Said,
        is: &dyn Fn(&str) -> bool,
        has: &dyn Fn(&str) -> bool,
    ) -> Option<bool> {
        let has_news = |is_it: &dyn Fn(&News) -> bool| {
            self.record.notes().any(|(node, note)| {
                node == said.node("node")
                    && matches!(note, Note::Partition { news, .. } if is_it(news))
            })
        };
        let is_true = match () {
            () if is("The request had to go to the leader") => {
                has!(self, EventKind::Sent { to, kind: MessageKind::Forward, .. } if *to == said.node("node").into())
            }
            () if has("was elected, and had to wait") => has_news(
                &|it| matches!(it, News::Elected { wait, .. } if wait.0 == said.span_us("span")),
            ),
            () if has("became the leader only") => {
                has_news(&|it| matches!(it, News::Serves { .. }))
            }
            () if has("stood for election") => has_news(&|it| matches!(it, News::Stands { .. })),
            () if has("no longer heard from a majority") => {
                let is_its = |it: &Entry| {
                    ends(&it.event.kind).is_some_and(|it| it.contains(&said.node("node").into()))
                };
                has_news(&|it| matches!(it, News::StepsDown { .. }))
                    && self.record.entries.iter().any(|it| is_its(it) && is_disturbed(it))
            }
            () if has("another node had begun an election") => {
                let has_stood = |after: u64| {
                    self.record.notes().any(|(node, note)| {
                    node != said.node("node")
                        && matches!(note, Note::Partition { news: News::Stands { term }, .. } if *term > after)
                })
                };
                has_news(&|it| matches!(it, News::StepsDown { term, .. } if has_stood(*term)))
            }
            () if has("so that another node could take over") => {
                has_news(&|it| matches!(it, News::HandsOver { .. }))
            }
            () if is("The request waited {took} until the leader") => {
                has_news(&|it| matches!(it, News::Holds { .. }))
            }
            () if is("No leader among") => self
                .requests()
                .any(|it| !self.has_note(it, |_, note| matches!(note, Note::Reached { .. }))),
            () if has("lacked earlier entries of the log") => said.each(|node| {
                self.record.entries.iter().any(|it| {
                    is_disturbed(it)
                        && ends(&it.event.kind).is_some_and(|it| it.contains(&node.into()))
                }) || self.script.contains("wipe")
                    || self.script.contains("crash")
            }),
            () if is("By its own clock") => {
                !self.script.contains("lease=off") && self.script.contains("drift")
            }
            () if is("Without a lease") => self.script.contains("lease=off"),
            () => return None,
        };
        Some(is_true && self.has_leaders())
    }

    /// Whether no fault has disturbed the messages of a step that says so.
    pub fn was_only_slower(&self, step: &Step) -> bool {
        let nodes = nodes_of(step);
        let is_to_node = |it: &Entry| {
            ends(&it.event.kind)
                .is_some_and(|[_, to]| nodes.iter().any(|node| to == (*node).into()))
        };
        let is_stopped =
            |it: &&Entry| is_disturbed(it) && !matches!(it.event.kind, EventKind::Sent { .. });
        // A write that has not reached a follower keeps it from applying all later ones.
        let is_gap = |it: &Entry| {
            let is_applied = |request| {
                self.record.entries.iter().any(|later| {
                    later.event.seq < self.request.ended.unwrap()
                        && matches!(&later.event.kind, EventKind::Noted { node, note: Note::Applied { request: of, .. } } if nodes.contains(node) && *of >= request)
                })
            };
            matches!(it.event.kind, EventKind::Lost { kind: MessageKind::Append, request, .. } if is_to_node(it) && request.is_some() && !is_applied(request))
        };
        let is_about_copy = step.sentences.iter().any(|it| it.english().contains("had not"));
        let is_write = |it: &&Entry| {
            let request = it.event.kind.request().map(|it| &self.record.requests[&it]);
            request.is_some_and(|it| {
                it.sent.action.is_write() || it.id == self.request.id && it.has_failed()
            })
        };
        let is_replication = |it: &&Entry| {
            let request = it.event.kind.request().and_then(|it| self.record.requests.get(&it));
            it.event.seq > self.chain[0].event.seq
                && request.is_some_and(|it| {
                    it.sent.client == ClientId::REPLICATION
                        && self.requests().any(|write| write.writes(&it.sent.key))
                        && it.acknowledged().is_none()
                        && it.answer.as_ref().is_none_or(|it| it.failure().is_some())
                })
        };
        if step.sentences.iter().any(|it| it.english().contains("region")) {
            return !self.record.entries.iter().filter(is_replication).any(|it| is_stopped(&it));
        }
        let until = self.request.ended.unwrap();
        // The update of an index is a message of its own, beside those of its write.
        if !self.has_leaders() && step.sentences[0].english().contains("its index entry") {
            let is_update = |it: &&Entry| {
                it.event.kind.message_kind() == Some(MessageKind::Index)
                    && (step.instant.event..until).contains(&it.event.seq)
            };
            let mut updates = self.record.entries.iter().filter(is_update);
            return !updates.any(|it| is_to_node(it) && is_disturbed(it));
        }
        let mut own = self.chain.iter().copied().filter(is_write).filter(|it| it.event.seq < until);
        let is_leg = step.sentences.iter().any(|it| it.english().contains("{took}"));
        if is_leg {
            return !self.chain.iter().any(is_stopped) || !self.request.has_failed();
        }
        let is_about_write = step.instant.event < self.request.began || self.request.has_failed();
        !(is_about_write
            && own.any(|it| {
                is_to_node(it)
                    && is_disturbed(it)
                    && it.event.seq >= step.instant.event
                    && it.event.at == step.instant.at
            }))
            && !(is_about_copy && self.has_leaders() && self.record.entries.iter().any(is_gap))
    }

    /// Whether a rule that promises something is one of the guarantees in `docs/model.md`, with the
    /// settings and the faults of this run.
    pub fn is_promised(&self, rule: &Phrase) -> bool {
        let (own, english, said) = (self.request, rule.english(), Said(rule));
        let (config, n) = (&own.state.config, own.state.config.n);
        let last = self
            .record
            .writes(&own.sent.key)
            .filter(|it| it.is_acknowledged_before(own.began))
            .max_by_key(|it| it.acknowledged());
        let write = if own.sent.action.is_write() { Some(own) } else { last };
        let w = write.map_or(config.w, |it| it.sent.overrides.w.unwrap_or(it.state.config.w));
        let r = own.sent.overrides.r.unwrap_or(config.r);
        let is_sound =
            !["sloppy", "lease=off", "collection=grace"].iter().any(|it| self.script.contains(it));
        let is_local = !self.script.contains("replicate") && !own.sent.key.is_entry();
        let is_page = matches!(own.sent.action, Action::Page(_));
        if english.contains("{sum}") && english.contains("not more than") {
            return !is_page && said.number("sum") <= n && said.number("n") == n;
        }
        match () {
            () if english.starts_with("The settings promise") => {
                is_sound
                    && is_local
                    && own.is_consistent()
                    && (self.has_leaders() || is_page || w >= config.w)
            }
            () if english.contains("every read quorum overlaps") => {
                let is_right = said.number("sum") <= r + w.max(config.w) && r + w > n;
                is_sound && is_local && !is_page && is_right
            }
            () if english.starts_with("This quorum needs the votes of all") => {
                said.number("n") == n && self.has_needed(n)
            }
            () if english.starts_with("A quorum of") => {
                said.number("n") <= n + 1
                    && said.number("needed") + said.number("spare") == said.number("n")
            }
            () if english.starts_with("A lease is only safe") => !self.script.contains("lease=off"),
            () => true,
        }
    }
}
