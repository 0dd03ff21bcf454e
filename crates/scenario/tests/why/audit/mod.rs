//! The audit: runs random scenarios, and checks all that Why? says about each result against the raw trace.
//!
//! It shares no code with the explanations, and derives the faults in force from the commands.
//! `SEEDS=5000..5100 cargo test --test why audit -- --nocapture` runs other seeds, and prints the rates.

mod blame;
mod facts;
mod record;
mod rows;
mod scripts;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use crate::run;
use crate::sweep::Sweep;
use record::{Entry, Record, Request};
use ringscope_engine::base::{EventSeq, Mutation, NodeId, VirtualTime, with_mutation};
use ringscope_engine::causality::Stamp;
use ringscope_engine::protocol::{Address, Note};
use ringscope_engine::sim::{Command, EventKind, World};
use ringscope_engine::travel::History;
use ringscope_scenario::why::{Cause, Explanation, Finding, Step, Word, explain};
use ringscope_scenario::{Session, parse};
use scripts::Script;

/// The number of times that a scenario chooses its next lines.
const TURNS: usize = 28;
/// The most steps of an explanation.
const MOST_STEPS: usize = 8;

/// A line that the cluster has accepted.
struct Line {
    text: String,
    /// Its time, and the number of simulation steps before it.
    moment: (VirtualTime, u64),
    first: EventSeq,
}

/// One explanation, with all that it is checked against.
struct Case<'a> {
    explanation: &'a Explanation,
    request: &'a Request,
    /// The events of the requests that it is about.
    chain: Vec<&'a Entry>,
    record: &'a Record,
    world: &'a World,
    lines: &'a [Line],
    script: String,
}

/// Returns the commands that a step blames, each with its event.
fn blamed(step: &Step) -> impl Iterator<Item = (&Command, Option<EventSeq>)> {
    step.causes.iter().filter_map(|cause| match cause {
        Cause::Command(given) => Some((&given.command, given.event)),
        _ => None,
    })
}

/// Returns the nodes that a step names, and its place.
fn nodes_of(step: &Step) -> Vec<NodeId> {
    let words = step.sentences.iter().flat_map(|it| &it.words);
    let named = words
        .filter_map(|(_, word)| if let Word::Nodes(nodes) = word { Some(nodes) } else { None });
    let place = if let Address::Node(node) = step.place { Some(node) } else { None };
    named.flatten().copied().chain(place).collect()
}

fn says(step: &Step, beginning: &str) -> bool {
    step.blame().iter().any(|it| it.english().starts_with(beginning))
}

impl Case<'_> {
    fn has_leaders(&self) -> bool {
        self.script.contains("replication=leader")
    }

    fn requests(&self) -> impl Iterator<Item = &Request> {
        self.explanation.requests.iter().map(|it| &self.record.requests[it])
    }

    /// The versions that the chain has stored.
    fn stamps(&self) -> Vec<Stamp> {
        let stamp = |it: &&Entry| match it.event.kind {
            EventKind::Noted {
                note:
                    Note::Applied { stamp, .. }
                    | Note::KeepsHint { stamp, .. }
                    | Note::Accepted { stamp, .. },
                ..
            } => Some(stamp),
            _ => None,
        };
        self.chain.iter().filter_map(stamp).collect()
    }

    /// Returns all that is false in the explanation, without its rows.
    fn complaints(&self) -> Vec<String> {
        let Explanation { steps, rule, finding, .. } = self.explanation;
        let mut all = Vec::new();
        for step in steps {
            for sentence in step.sentences.iter().chain(&step.remark) {
                match self.is_true(sentence) {
                    Some(true) => {}
                    Some(false) => all.push(format!("false: {}", sentence.english())),
                    None => all.push(format!("no check: {}", sentence.english())),
                }
            }
            let first = step.sentences[0].english();
            for (command, _) in blamed(step).filter(|(command, _)| !self.has_touched(command, step))
            {
                let text = command.to_string();
                all.push(format!("untouched by {}: {first}", text.split(' ').next().unwrap()));
            }
            let is_wrong = |it: &&Cause| matches!(it, Cause::Setting(it) if !self.has_setting(it));
            all.extend(
                step.causes.iter().filter(is_wrong).map(|it| format!("another value: {it:?}")),
            );
            if says(step, "No fault") && !self.was_only_slower(step) {
                all.push(format!("not only slower: {first}"));
            }
        }
        let rule = rule.iter().map(|it| &it.sentence).filter(|it| !self.is_promised(it));
        all.extend(rule.map(|it| format!("no guarantee: {}", it.english())));
        let is_plain = matches!(
            finding,
            Finding::Success | Finding::Slow | Finding::NotFound | Finding::Refused
        );
        let admits = steps
            .iter()
            .flat_map(|it| &it.sentences)
            .any(|it| it.english().starts_with("Ringscope cannot tell"));
        let writes = self.record.requests.values().filter(|it| it.writes(&it.sent.key));
        let keys = BTreeSet::from_iter(writes.map(|it| &it.sent.key));
        if is_plain
            && !admits
            && keys.into_iter().any(|key| self.record.is_surely_old(self.request, key))
        {
            all.push("an old value passes as fresh".to_owned());
        }
        all.extend((steps.len() > MOST_STEPS).then(|| "too many steps".to_owned()));
        all
    }

    /// Whether a chain ends without a cause.
    fn lacks_cause(&self) -> bool {
        let steps = &self.explanation.steps;
        steps.iter().any(|it| says(it, "Ringscope found no cause"))
            || steps.iter().all(|it| it.causes.is_empty())
    }
}

/// An example of a complaint, and its number.
#[derive(Default)]
struct Tally {
    count: usize,
    shortest: Option<String>,
}

#[derive(Default)]
struct Audit {
    findings: BTreeMap<String, usize>,
    explanations: usize,
    with_complaints: usize,
    /// The results that are no plain successes.
    surprises: usize,
    without_cause: usize,
    rows: usize,
    complaints: BTreeMap<String, Tally>,
    unexplained: BTreeMap<String, Tally>,
}

impl Tally {
    fn add(&mut self, example: impl FnOnce() -> String) {
        self.count += 1;
        if self.count <= 40 {
            let examples = self.shortest.take().into_iter().chain([example()]);
            self.shortest = examples.min_by_key(String::len);
        }
    }
}

impl Audit {
    fn of(seeds: Range<u64>) -> Self {
        let mut audit = Self::default();
        seeds.for_each(|seed| audit.run(seed));
        audit
    }

    fn run(&mut self, seed: u64) {
        let (mut script, mut session) = (Script::new(seed), Session::default());
        let (mut record, mut lines, mut has_rows) = (Record::default(), Vec::new(), false);
        run(&mut session, "trace off").unwrap();
        let mut next = script.opening(seed);
        for turn in 0..TURNS {
            for text in next {
                let moment = session.history().map(History::moment).unwrap_or_default();
                parse(&text).unwrap_or_else(|error| panic!("{text}: {error}"));
                let is_accepted = run(&mut session, &text).is_ok();
                assert!(is_accepted || turn > 0, "seed {seed}: {text}");
                let history = session.history().unwrap();
                // A call that returns an error has run nevertheless.
                if !is_accepted && history.moment() == moment {
                    continue;
                }
                let is_awaited = !text.contains("wait=false");
                lines.push(Line {
                    text,
                    moment: (moment.at, moment.happenings),
                    first: moment.events,
                });
                record.follow(history);
                let is_new =
                    |it: &&Request| it.began >= moment.events && !it.sent.client.is_service();
                let request = record.requests.values().rfind(is_new);
                if let Some(request) = request.filter(|it| is_awaited && it.answer.is_some()) {
                    // Replays take most of the time, so one result of each scenario has them.
                    let wants_rows = !has_rows && turn as u64 >= seed % TURNS as u64;
                    has_rows |= self.check(history, &record, &lines, request, wants_rows);
                }
            }
            next = script.next(session.history().unwrap().world());
        }
    }

    /// Checks the explanation of a request. Returns whether it has checked rows.
    fn check(
        &mut self,
        history: &History,
        record: &Record,
        lines: &[Line],
        request: &Request,
        wants_rows: bool,
    ) -> bool {
        let explanation = &explain(history, Some(request.id)).unwrap();
        let is_in_chain = |it: &&Entry| {
            it.event.kind.request().is_some_and(|it| explanation.requests.contains(&it))
        };
        let chain = record.entries.iter().filter(is_in_chain).collect();
        let script = Vec::from_iter(lines.iter().map(|it| it.text.as_str())).join("\n");
        let case =
            Case { explanation, request, chain, record, world: history.world(), lines, script };
        let mut complaints = case.complaints();
        let rows = if wants_rows { &explanation.what_ifs[..] } else { &[] };
        for row in rows {
            let outcome = row.replay(history).unwrap().finish().sentence;
            let agrees = case.agrees(row, &outcome);
            self.rows += usize::from(agrees.is_some());
            if agrees == Some(false) {
                complaints.push(format!(
                    "another run: {}: {}",
                    row.title.english(),
                    outcome.english()
                ));
            }
        }
        let example = || format!("{}\n{}", case.script, explanation.report(history));
        self.explanations += 1;
        self.with_complaints += usize::from(!complaints.is_empty());
        complaints.into_iter().for_each(|it| self.complaints.entry(it).or_default().add(example));
        *self.findings.entry(format!("{:?}", explanation.finding)).or_default() += 1;
        if explanation.finding != Finding::Success {
            self.surprises += 1;
            if case.lacks_cause() {
                self.without_cause += 1;
                let step = explanation
                    .steps
                    .iter()
                    .find(|it| says(it, "Ringscope found"))
                    .or(explanation.steps.first());
                self.unexplained
                    .entry(step.unwrap().sentences[0].english().to_owned())
                    .or_default()
                    .add(example);
            }
        }
        !rows.is_empty()
    }

    fn print(&self) {
        for (heading, all) in [("No cause", &self.unexplained), ("Complaint", &self.complaints)] {
            for (what, Tally { count, shortest }) in all {
                println!("=== {heading}, {count} times: {what}\n{}", shortest.as_ref().unwrap());
            }
        }
        let Self {
            findings, explanations, with_complaints, surprises, without_cause, rows, ..
        } = self;
        println!("=== {findings:?}, {rows} rows");
        println!("=== {with_complaints} of {explanations} explanations have a false statement");
        println!(
            "=== {without_cause} of {surprises} results that are no plain successes have no cause"
        );
    }
}

#[test]
fn all_that_is_said_agrees_with_the_trace() {
    let chosen = std::env::var("SEEDS").ok().map(|it| {
        let (from, to) = it.split_once("..").expect("SEEDS=FROM..TO");
        from.parse().unwrap()..to.parse().unwrap()
    });
    let audit = Audit::of(chosen.unwrap_or(0..Sweep::Small.count(600) as u64));
    audit.print();
    assert_eq!(audit.with_complaints, 0);
    assert!(50 * audit.without_cause <= audit.surprises, "more than 2% have no cause");
    for finding in ["Success", "Slow", "Failed", "Stale", "LostWrite", "Siblings", "NotFound"] {
        assert!(audit.findings.contains_key(finding), "no result is {finding}");
    }
    assert!(audit.rows > 0);
}

#[test]
fn the_audit_catches_deliberate_mistakes() {
    for mutation in [Mutation::DefaultCause, Mutation::EndedFaultBlamed] {
        let has_complaint = |seed| {
            Audit::of(seed..seed + 1).complaints.keys().any(|it| it.starts_with("untouched"))
        };
        assert!(with_mutation(mutation, || (0..200).any(has_complaint)), "{mutation:?}");
    }
}
