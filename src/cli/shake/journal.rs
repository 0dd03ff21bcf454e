//! The requests of one run. The planned ones get their faults as they arrive.
//!
//! Keys and values differ between runs, so a request is known by its number among those with the same
//! operation and table. A table with a random name stands for the first one of the first run that is
//! still unused. Retries and further pages have no number: a fault must not renumber the
//! requests after it, and a retry must get no second fault.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::api::{ErrorName, Output};
use crate::cli::serve::{Arrival, Response, Watcher};
use crate::data::TableName;
use crate::protocol::{Action, ClientRequest};
use crate::sim::{Operation, RequestFault, Rule, World};
use crate::storage::ItemKey;

/// The members by which two places in an application differ.
const EXPRESSIONS: [&str; 5] = [
    "UpdateExpression",
    "ConditionExpression",
    "KeyConditionExpression",
    "FilterExpression",
    "ProjectionExpression",
];

/// A request in any run: its cluster, operation and table in one text, and its number among these.
pub type RequestName = (String, u32);

/// A fault of one request.
#[derive(Clone, Debug, PartialEq)]
pub struct Fault {
    pub request: RequestName,
    pub kind: RequestFault,
    /// One of the request's tables, by its name in the first run.
    pub table: String,
    /// Whether the last item of a batch is unprocessed, and not all the others.
    pub is_of_last_item: bool,
}

/// A request that has arrived.
pub struct ArrivedRequest {
    pub name: Option<RequestName>,
    /// Its cluster, and the number of resets and restores of that before it.
    pub period: (String, u32),
    pub operation: Operation,
    pub parts: Vec<Arc<ClientRequest>>,
    pub expressions: String,
    pub error: Option<ErrorName>,
    /// The number of items that a query or scan has read.
    pub scanned: u64,
    /// The number of stale copies when it arrived, and whether it has used one up.
    copies: usize,
    pub was_stale: bool,
}

/// A fault that has acted.
pub struct Hit {
    pub fault: Fault,
    pub rule: Rule,
    /// The places of its request and of the retry among the entries.
    pub entry: usize,
    pub retry: Option<usize>,
}

#[derive(Default)]
pub struct Journal {
    planned: Vec<Fault>,
    /// The tables of the first run that have not been used yet, in the order of their first use.
    unused: Vec<String>,
    /// The tables of this run in that order, each with its name in the first run.
    pub tables: Vec<(String, String)>,
    counts: BTreeMap<String, u32>,
    resets: BTreeMap<String, u32>,
    pub entries: Vec<ArrivedRequest>,
    pub hits: Vec<Hit>,
    pub recording: Option<Vec<u8>>,
}

impl ArrivedRequest {
    pub fn keys(&self) -> impl Iterator<Item = &ItemKey> {
        self.parts.iter().flat_map(|part| part.keys())
    }

    /// Its first table, or an index as `TABLE/INDEX`.
    pub fn source(&self) -> &TableName {
        self.parts[0].key.table()
    }

    fn is_further_page(&self) -> bool {
        matches!(&self.parts[0].action, Action::Page(page) if page.after.is_some())
    }

    /// Whether this is how an application goes on after an earlier request with this fault.
    fn repeats(&self, earlier: &ArrivedRequest, fault: RequestFault) -> bool {
        !matches!(fault, RequestFault::StaleRead | RequestFault::StaleIndex)
            && (self.operation, &self.period) == (earlier.operation, &earlier.period)
            && self.is_further_page() == (fault == RequestFault::ShortPage)
            && self.keys().all(|key| earlier.keys().any(|other| other == key))
    }
}

impl Journal {
    pub fn new(planned: &[Fault], first_tables: &[String]) -> Self {
        Self { planned: planned.to_vec(), unused: first_tables.to_vec(), ..Self::default() }
    }

    /// Returns the name that a table had in the first run.
    fn first_name(&mut self, table: &str) -> String {
        if let Some((_, first)) = self.tables.iter().rfind(|(name, _)| name == table) {
            return first.clone();
        }
        let at = self.unused.iter().position(|name| name == table).unwrap_or(0);
        let first = if self.unused.is_empty() { table.to_owned() } else { self.unused.remove(at) };
        self.tables.push((table.to_owned(), first.clone()));
        first
    }

    /// Returns the planned fault of a request.
    fn hit(&self, entry: &ArrivedRequest) -> Option<Hit> {
        let fault = self.planned.iter().find(|it| Some(&it.request) == entry.name.as_ref())?;
        let (table, _) = self.tables.iter().find(|(_, first)| *first == fault.table)?;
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
        fits.then(|| Hit { fault: fault.clone(), rule, entry: self.entries.len(), retry: None })
    }

    /// Returns the rule that repeats a fault, if it is given after the last reset or restore.
    pub fn rule_of(&self, hit: &Hit) -> Rule {
        let is_stable =
            self.tables.iter().any(|(name, first)| name == first && *first == hit.fault.table);
        let table = hit.rule.table.clone().filter(|_| is_stable);
        let (rule, entry) = (Rule { table, ..hit.rule.clone() }, hit.entry);
        let is_counted = |it: &&ArrivedRequest| {
            it.period == self.entries[entry].period
                && it.parts.iter().any(|part| rule.matches(it.operation, part))
        };
        Rule { after: self.entries[..entry].iter().filter(is_counted).count() as u32, ..rule }
    }
}

impl Watcher for Journal {
    fn enter(&mut self, arrival: Arrival<'_>, world: &World) -> (usize, Option<Rule>) {
        let Arrival { cluster, operation, body, parts } = arrival;
        let body: serde_json::Value = serde_json::from_str(body).unwrap_or_default();
        let expressions: Vec<&str> =
            EXPRESSIONS.iter().filter_map(|it| body[it].as_str()).collect();
        let mut entry = ArrivedRequest {
            name: None,
            period: (cluster.to_owned(), self.resets.get(cluster).copied().unwrap_or(0)),
            operation,
            parts,
            expressions: with_names(&expressions.join("; "), &body["ExpressionAttributeNames"]),
            error: None,
            scanned: 0,
            copies: world.gateway().stale().len(),
            was_stale: false,
        };
        let number = self.entries.len();
        let tables: Vec<String> =
            entry.keys().map(|key| self.first_name(key.table().home())).collect();
        let repeated = self.hits.iter_mut().find(|hit| {
            hit.retry.is_none() && entry.repeats(&self.entries[hit.entry], hit.rule.fault)
        });
        if let Some(hit) = repeated {
            hit.retry = Some(number);
        } else if !entry.is_further_page() {
            let kind = format!("{cluster} {operation} {}", tables[0]);
            let count = self.counts.entry(kind.clone()).or_default();
            *count += 1;
            entry.name = Some((kind, *count));
        }
        let hit = self.hit(&entry);
        let rule = hit.as_ref().map(|hit| hit.rule.clone());
        self.hits.extend(hit);
        self.entries.push(entry);
        (number, rule)
    }

    fn respond(&mut self, number: usize, response: &Response, world: &World) {
        let entry = &mut self.entries[number];
        entry.was_stale = world.gateway().stale().len() < entry.copies;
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

/// Replaces the placeholders of attribute names, which SDKs generate.
fn with_names(expression: &str, names: &serde_json::Value) -> String {
    let is_sign = |c: char| !(c.is_alphanumeric() || "#_".contains(c));
    let pieces = expression.split_inclusive(is_sign).flat_map(|piece| {
        let word = piece.trim_end_matches(is_sign);
        [names[word].as_str().unwrap_or(word), &piece[word.len()..]]
    });
    pieces.collect()
}
