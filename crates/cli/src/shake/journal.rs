//! The requests of one run. The planned ones get their faults as they arrive.
//!
//! Keys and values differ between runs, so a request is known by its number among those with the same
//! test, caller, operation and table. Retries and further pages have no number: a fault must not
//! renumber the requests after it, and a retry must get no second fault.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::hooks::{Sender, Senders};
use super::scope::Scope;
use crate::serve::{Arrival, Response, Watcher};
use ringscope_dynamodb::{ErrorName, Output};
use ringscope_engine::data::TableName;
use ringscope_engine::protocol::{Action, ClientRequest};
use ringscope_engine::sim::{Operation, RequestFault, Rule, World};
use ringscope_engine::storage::ItemKey;

/// The members by which two places in an application differ, the most telling one first.
const EXPRESSIONS: [&str; 4] =
    ["UpdateExpression", "ConditionExpression", "KeyConditionExpression", "FilterExpression"];

/// A request in any run: its test, the rest of its description in one text, and its number.
pub type RequestName = (Scope, String, u32);

/// A fault of one request.
#[derive(Clone, Debug, PartialEq)]
pub struct Fault {
    pub request: RequestName,
    pub kind: RequestFault,
    /// The place, among the request's keys, of one in the table that gets the fault.
    pub key: usize,
    /// Whether the last item of a batch is unprocessed, and not all the others.
    pub is_of_last_item: bool,
}

/// The facts from the two runs without faults.
#[derive(Clone, Default)]
pub struct Baseline {
    /// The tables of the first run. Any other name is taken for a random one.
    pub tables: BTreeSet<String>,
    /// The files whose results the hooks report, and the tests that were in each of these runs.
    pub files: BTreeSet<Scope>,
    pub tests: BTreeSet<Scope>,
    /// Whether the tests send all requests themselves. Then they are the application.
    pub has_only_tests: bool,
    /// The functions that only read, and that other functions of the application call.
    getters: BTreeSet<String>,
    /// The tests that have passed only in a further attempt.
    pub retried: BTreeSet<Scope>,
}

impl Baseline {
    /// Takes the requests of the first run.
    pub fn learn(&mut self, entries: &[ArrivedRequest]) {
        self.tables = entries
            .iter()
            .flat_map(|it| it.keys())
            .map(|key| key.table().home().to_owned())
            .collect();
        self.has_only_tests = entries.iter().all(|it| it.sender.is_test);
        let inner = entries.iter().flat_map(|it| it.sender.callers().iter().rev().skip(1));
        self.getters = inner.map(|it| it.function.clone()).collect();
        for writer in entries.iter().filter(|it| it.is_write()).flat_map(|it| it.sender.callers()) {
            self.getters.remove(&writer.function);
        }
    }

    /// Whether a test reads to check a result: by itself, or by a getter of the application.
    pub fn is_check(&self, Sender { is_test, stack, .. }: &Sender) -> bool {
        *is_test
            || stack.iter().flatten().last().is_some_and(|it| self.getters.contains(&it.function))
    }
}

/// A request that has arrived.
pub struct ArrivedRequest {
    pub name: Option<RequestName>,
    pub sender: Sender,
    /// Its cluster, and the number of resets and restores of that before it.
    pub period: (String, u32),
    pub operation: Operation,
    pub parts: Vec<Arc<ClientRequest>>,
    /// In the order of [`EXPRESSIONS`].
    pub expressions: [Option<String>; 4],
    /// Whether it has neither a limit nor the whole key of one item.
    pub is_unbounded: bool,
    pub error: Option<ErrorName>,
    /// The number of items that a query or scan has read.
    pub scanned: u64,
    /// The number of stale copies of its tables when it arrived.
    copies: usize,
}

/// A fault that has acted.
pub struct Hit {
    pub fault: Fault,
    pub rule: Rule,
    /// The places among the entries: of its request, of the retry, and of the read that was stale.
    pub entry: usize,
    pub retry: Option<usize>,
    pub stale_read: Option<usize>,
}

/// A fault's effect on the application. Later variants are likelier to fail a test.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub enum Effect {
    /// No read was stale, or a retry has made up for it.
    None,
    /// An update or a deletion was applied twice.
    Repetition,
    /// The application has got an error, a part of the data, or stale data.
    Visible,
}

#[derive(Default)]
pub struct Journal {
    planned: BTreeMap<RequestName, Fault>,
    pub baseline: Baseline,
    senders: Senders,
    /// By cluster and request name without a number.
    counts: BTreeMap<(String, Scope, String), u32>,
    resets: BTreeMap<String, u32>,
    pub entries: Vec<ArrivedRequest>,
    pub hits: Vec<Hit>,
    pub recording: Option<Vec<u8>>,
}

impl Fault {
    pub fn scope(&self) -> &Scope {
        &self.request.0
    }

    /// Whether a later read notices it, and not its own request.
    pub fn is_stale(&self) -> bool {
        matches!(self.kind, RequestFault::StaleRead | RequestFault::StaleIndex)
    }
}

impl ArrivedRequest {
    pub fn keys(&self) -> impl Iterator<Item = &ItemKey> {
        self.parts.iter().flat_map(|part| part.keys())
    }

    /// Its first table, or an index as `TABLE/INDEX`.
    pub fn source(&self) -> &TableName {
        self.parts[0].key.table()
    }

    pub fn is_write(&self) -> bool {
        self.parts.iter().any(|part| part.action.is_write())
    }

    fn is_further_page(&self) -> bool {
        matches!(&self.parts[0].action, Action::Page(page) if page.after.is_some())
    }

    fn copies(&self, world: &World) -> usize {
        let copies = world.gateway().stale().iter();
        copies.filter(|it| self.keys().any(|key| key.table().home() == it.table.as_str())).count()
    }

    /// Whether this is how an application goes on after an earlier request with this fault.
    fn repeats(&self, earlier: &ArrivedRequest, fault: &Fault) -> bool {
        !fault.is_stale()
            && (self.operation, &self.period) == (earlier.operation, &earlier.period)
            && self.sender.scope == earlier.sender.scope
            && self.is_further_page() == (fault.kind == RequestFault::ShortPage)
            && self.keys().all(|key| earlier.keys().any(|other| other == key))
    }
}

impl Journal {
    pub fn new(planned: &[Fault], baseline: Baseline, senders: Senders) -> Self {
        let planned = planned.iter().map(|it| (it.request.clone(), it.clone())).collect();
        Self { planned, baseline, senders, ..Self::default() }
    }

    /// Returns the request that notices a fault.
    pub fn victim(&self, hit: &Hit) -> &ArrivedRequest {
        &self.entries[hit.stale_read.unwrap_or(hit.entry)]
    }

    /// Returns the table or index in which it notices the fault.
    pub fn source(&self, hit: &Hit) -> &TableName {
        let (victim, table) = (self.victim(hit), hit.rule.table.as_ref().map(TableName::as_str));
        victim
            .keys()
            .map(|key| key.table())
            .find(|it| Some(it.home()) == table)
            .unwrap_or(victim.source())
    }

    /// Whether a test's own read was stale, and not the application's read for which that was planned.
    pub fn has_misled_test(&self, hit: &Hit) -> bool {
        hit.stale_read.is_some_and(|at| self.baseline.is_check(&self.entries[at].sender))
    }

    pub fn effect(&self, hit: &Hit) -> Effect {
        let was_applied =
            matches!(hit.fault.kind, RequestFault::LostResponse | RequestFault::ErrorAfterWrite);
        match hit.retry.map(|at| &self.entries[at]) {
            None if hit.fault.is_stale() && hit.stale_read.is_none() => Effect::None,
            None | Some(ArrivedRequest { error: Some(_), .. }) => Effect::Visible,
            Some(retry) if was_applied && retry.operation != Operation::PutItem => {
                Effect::Repetition
            }
            Some(_) => Effect::None,
        }
    }

    fn name(&mut self, entry: &ArrivedRequest) -> RequestName {
        let (scope, cluster) = (&entry.sender.scope, &entry.period.0);
        // Names with a counter change if fewer tests run.
        let table = self.baseline.tables.get(entry.source().home());
        let table = table.map(|name| name.replace(char::is_numeric, ""));
        // A known test can be in another worker's cluster in each run.
        let place = (
            scope.is_whole().then_some(cluster),
            entry.sender.callers().first().map(|it| &it.function),
        );
        let text = format!("{place:?} {} {table:?}", entry.operation);
        let count = self.counts.entry((cluster.clone(), scope.clone(), text.clone())).or_default();
        *count += 1;
        (scope.clone(), text, *count)
    }

    /// Returns the planned fault of a request.
    fn hit(&self, entry: &ArrivedRequest) -> Option<Hit> {
        let fault = self.planned.get(entry.name.as_ref()?)?;
        let table = entry.keys().nth(fault.key)?.table().home();
        let mut rule = Rule::once(entry.operation, table.parse().ok(), fault.kind);
        if fault.kind == RequestFault::Unprocessed {
            let keys: Vec<&ItemKey> =
                entry.keys().filter(|key| key.table().as_str() == table).collect();
            match fault.is_of_last_item {
                true => rule.key = keys.last().map(|key| key.key().to_string()),
                false => rule.unprocessed = keys.len().saturating_sub(1).max(1) as u8,
            }
        }
        let fits = entry.parts.iter().any(|part| rule.matches(entry.operation, part));
        let entry = self.entries.len();
        fits.then(|| Hit { fault: fault.clone(), rule, entry, retry: None, stale_read: None })
    }

    /// Returns the rule that repeats a fault, if it is given before the run, or else when its test
    /// begins after a reset or restore.
    pub fn rule_of(&self, hit: &Hit) -> Rule {
        let table = hit.rule.table.clone().filter(|it| self.baseline.tables.contains(it.as_str()));
        let (rule, entry) = (Rule { table, ..hit.rule.clone() }, hit.entry);
        let is_counted = |it: &&ArrivedRequest| {
            it.period == self.entries[entry].period
                && (it.period.1 == 0 || it.sender.scope == *hit.fault.scope())
                && it.parts.iter().any(|part| rule.matches(it.operation, part))
        };
        Rule { after: self.entries[..entry].iter().filter(is_counted).count() as u32, ..rule }
    }
}

impl Watcher for Journal {
    fn enter(&mut self, arrival: Arrival<'_>, world: &World) -> (usize, Option<Rule>) {
        let Arrival { cluster, operation, body, label, parts } = arrival;
        let body: serde_json::Value = serde_json::from_str(body).unwrap_or_default();
        let expressions = EXPRESSIONS
            .map(|it| Some(with_names(body[it].as_str()?, &body["ExpressionAttributeNames"])));
        let fixed = expressions[2]
            .as_ref()
            .map(|it| it.replace("<=", "").replace(">=", "").matches('=').count());
        let keys = world
            .table(parts[0].key.table())
            .filter(|_| !parts[0].key.is_entry())
            .map(|it| it.key_attributes().count());
        let is_unbounded = body["Limit"].is_null() && (fixed.is_none() || fixed != keys);
        let mut sender = self.senders.of(label);
        if !self.baseline.files.contains(&sender.scope.file()) {
            sender.scope = Scope::WHOLE;
        }
        sender.is_test = sender.is_teardown || sender.is_test && !self.baseline.has_only_tests;
        let mut entry = ArrivedRequest {
            name: None,
            sender,
            period: (cluster.to_owned(), self.resets.get(cluster).copied().unwrap_or(0)),
            operation,
            parts,
            expressions,
            is_unbounded,
            error: None,
            scanned: 0,
            copies: 0,
        };
        entry.copies = entry.copies(world);
        let number = self.entries.len();
        // The latest one, since an earlier request may never be continued.
        let repeated = self.hits.iter_mut().rfind(|hit| {
            hit.retry.is_none() && entry.repeats(&self.entries[hit.entry], &hit.fault)
        });
        if let Some(hit) = repeated {
            hit.retry = Some(number);
        } else if !entry.is_further_page() {
            entry.name = Some(self.name(&entry));
        }
        let hit = self.hit(&entry);
        let rule = hit.as_ref().map(|hit| hit.rule.clone());
        self.hits.extend(hit);
        self.entries.push(entry);
        (number, rule)
    }

    fn respond(&mut self, number: usize, response: &Response, world: &World) {
        let read = &self.entries[number];
        if read.copies(world) < read.copies && read.parts.iter().any(|part| is_eventual(part)) {
            let is_cause = |hit: &&mut Hit| {
                let is_source = |key: &ItemKey| {
                    hit.rule.table.as_ref().is_some_and(|it| it.as_str() == key.table().home())
                        && key.is_entry() == (hit.fault.kind == RequestFault::StaleIndex)
                };
                (hit.fault.is_stale() && hit.stale_read.is_none() && hit.entry < number)
                    && self.entries[hit.entry].period == read.period
                    && read.keys().any(is_source)
            };
            self.hits
                .iter_mut()
                .rfind(is_cause)
                .into_iter()
                .for_each(|hit| hit.stale_read = Some(number));
        }
        let entry = &mut self.entries[number];
        match response.as_ref().map(|it| it.get("ScannedCount").or(it.get("Items"))) {
            Ok(Some(Output::Integer(count))) => entry.scanned = *count,
            Ok(Some(Output::List(items))) => entry.scanned = items.len() as u64,
            Ok(_) => {}
            Err(error) => entry.error = Some(error.name),
        }
    }

    fn begin_anew(&mut self, cluster: &str) {
        *self.resets.entry(cluster.to_owned()).or_default() += 1;
    }

    fn keep_recording(&mut self, bytes: Vec<u8>) {
        self.recording = Some(bytes);
    }
}

pub fn is_eventual(request: &ClientRequest) -> bool {
    match &request.action {
        Action::Page(page) => !page.is_consistent(),
        action => *action == Action::Get,
    }
}

/// Replaces the placeholders of attribute names, which SDKs generate.
fn with_names(expression: &str, names: &serde_json::Value) -> String {
    let is_sign = |c: char| !(c.is_alphanumeric() || "#_".contains(c));
    let pieces = expression.split_inclusive(is_sign).flat_map(|piece| {
        let word = piece.trim_end_matches(is_sign);
        [names[word].as_str().unwrap_or(word), &piece[word.len()..]]
    });
    pieces.collect()
}
