//! Contributor insights: the most accessed and the most throttled keys of tables and global
//! indexes. The command `insights` shows them, where AWS has graphs in CloudWatch.
//!
//! Only requests of clients count: neither commands of the scenario language nor imports and bulk
//! operations do.
//!
//! Caveat: the counts are sums since the insights were enabled, or since the server started. The
//! state file does not contain them.

mod top;

use std::collections::BTreeMap;

use ringscope_dynamodb::{Access, InsightsMode};
use ringscope_engine::base::{Error, Result, joined};
use ringscope_engine::data::{KeyValue, TableName};
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::{Command, World};
use top::{Counter, Top};

/// Number of keys that a report shows.
const SHOWN: usize = 10;

/// The counts of all tables and indexes with insights.
#[derive(Default)]
pub struct Insights(BTreeMap<TableName, Counts>);

struct Counts {
    mode: InsightsMode,
    /// In half units.
    accessed: Keys,
    throttled: Keys,
}

/// Counts by partition key, and by partition and sort key.
#[derive(Default)]
struct Keys {
    partitions: Top<Vec<KeyValue>>,
    items: Top<Vec<KeyValue>>,
}

impl Insights {
    pub fn is_active(&self) -> bool {
        !self.0.is_empty()
    }

    /// Begins and ends counting, as the tables require it. A new mode begins at zero.
    pub fn watch(&mut self, world: &World) {
        let mut before = std::mem::take(&mut self.0);
        for (source, mode) in world.tables().flat_map(InsightsMode::all_of) {
            let counts = before.remove(&source).filter(|counts| counts.mode == mode);
            let new = || Counts { mode, accessed: Keys::default(), throttled: Keys::default() };
            self.0.insert(source, counts.unwrap_or_else(new));
        }
    }

    /// Counts the requests among these commands, which have these answers.
    pub fn count(&mut self, commands: &[Command], answers: &[Answer], world: &World) {
        let requests = commands.iter().filter_map(|command| match command {
            Command::Request(request) => Some(request),
            _ => None,
        });
        for (request, answer) in requests.zip(answers) {
            for Access { source, partition, sort, units } in Access::all_of(request, answer, world)
            {
                let Some(counts) = self.0.get_mut(&source) else { continue };
                let (keys, weight) = match units {
                    Some(_) if !counts.mode.counts_accesses => continue,
                    Some(units) => (&mut counts.accessed, units),
                    None => (&mut counts.throttled, 1),
                };
                if !sort.is_empty() {
                    keys.items.add([&partition[..], &sort].concat(), weight);
                }
                keys.partitions.add(partition, weight);
            }
        }
    }

    /// Returns the report on a table or on an index (`TABLE/INDEX`); on all if `name` is empty.
    ///
    /// # Errors
    /// If none of them has insights.
    pub fn report(&self, name: &str) -> Result<String> {
        let named = self.0.iter().filter(|(source, _)| name.is_empty() || source.as_str() == name);
        let report: String = named.map(|(source, counts)| counts.report(source)).collect();
        let subject = if name.is_empty() { "any table" } else { name };
        match report.is_empty() {
            false => Ok(report),
            true => Err(Error::not_found(format!(
                "contributor insights are not enabled for {subject}: enable them with \
                 UpdateContributorInsights"
            ))),
        }
    }
}

impl Counts {
    fn report(&self, source: &TableName) -> String {
        let units = |halves: u64| (halves as f64 / 2.0).to_string();
        let accessed = self.mode.counts_accesses.then(|| {
            self.accessed.report(&format!("{source}: most accessed"), "throughput units", units)
        });
        let title = format!("{source}: most throttled");
        let throttled = self.throttled.report(&title, "requests", |count| count.to_string());
        accessed.unwrap_or_default() + &throttled
    }
}

impl Keys {
    fn report(&self, title: &str, unit: &str, number: fn(u64) -> String) -> String {
        let line = |(key, Counter { seen, missed }): (&Vec<KeyValue>, Counter)| {
            let weight = match missed {
                0 => number(seen),
                _ => format!("{} to {}", number(seen), number(seen + missed)),
            };
            format!("{weight:>10}  {}\n", joined(key.iter().map(shown), ", "))
        };
        let lines = |top: &Top<_>| top.heaviest(SHOWN).into_iter().map(line).collect::<String>();
        match (lines(&self.partitions), lines(&self.items)) {
            (partitions, _) if partitions.is_empty() => format!("{title} partition keys: none\n"),
            (partitions, items) => {
                let heading = format!("{title} partition and sort keys, in {unit}\n");
                let items = if items.is_empty() { items } else { heading + &items };
                format!("{title} partition keys, in {unit}\n{partitions}{items}")
            }
        }
    }
}

/// Writes a value as JSON does, so that no key can look like a line of the report.
fn shown(value: &KeyValue) -> String {
    match value {
        KeyValue::N(number) => number.to_string(),
        text => serde_json::Value::String(text.to_string()).to_string(),
    }
}
