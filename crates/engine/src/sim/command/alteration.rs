//! Changes of a table that exists already.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::backup::window;
use crate::base::{Date, Duration, Error, Result};
use crate::data::{
    Expiry, IndexKind, IndexName, IndexSchema, KeyAttribute, KeyKind, Projected, Resolution,
    Stream, StreamView, TableSchema, TableSettings, VersionRetention,
};

/// A change of a table's schema.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Alteration {
    AddIndex(IndexSchema),
    DropIndex(IndexName),
    /// Sets the TTL attribute, or switches TTL off.
    TimeToLive(Option<Expiry>),
    /// Sets the table's description, and the provisioned throughput of each of its indexes.
    Describe(TableSettings, Vec<Option<(u64, u64)>>),
    /// Sets for how many days point-in-time recovery reaches back, or switches it off.
    PointInTimeRecovery(Option<u8>),
    /// Switches the stream of the table's changes on or off.
    Stream(Option<StreamView>),
    /// Closes the open shards of the stream. Each gets one child, or two if it is divided.
    CloseShards {
        divides: bool,
    },
}

impl Alteration {
    /// Returns the schema with this change.
    ///
    /// # Errors
    /// If the change is not valid for this table.
    pub fn of(&self, schema: &TableSchema) -> Result<TableSchema> {
        let refuse = |what: String| Err(Error::refused(format!("table {} {what}", schema.name)));
        let mut changed = schema.clone();
        match self {
            Self::AddIndex(_) if schema.resolution == Resolution::Siblings => {
                return refuse("keeps siblings: indexes are not available".into());
            }
            Self::AddIndex(index) if schema.index(&index.name).is_some() => {
                return refuse(format!("already has an index {}", index.name));
            }
            Self::AddIndex(index) => {
                check_index(schema, index)?;
                changed.indexes.push(index.clone());
            }
            Self::DropIndex(name) if schema.index(name).is_none() => {
                return refuse(format!("has no index {name}"));
            }
            Self::DropIndex(name) => changed.indexes.retain(|index| index.name != *name),
            Self::TimeToLive(Some(_)) if schema.resolution == Resolution::Siblings => {
                return refuse("keeps siblings: items cannot expire".into());
            }
            Self::TimeToLive(expiry) => changed.expiry = expiry.clone(),
            Self::PointInTimeRecovery(Some(_)) if schema.resolution == Resolution::Siblings => {
                return refuse("keeps siblings: point-in-time recovery is not available".into());
            }
            Self::PointInTimeRecovery(Some(days)) if !(1..=window::MOST_DAYS).contains(days) => {
                return refuse(format!(
                    "can keep old versions for 1 to {} days",
                    window::MOST_DAYS
                ));
            }
            Self::PointInTimeRecovery(days) => {
                let kept = schema.recording.unwrap_or_default();
                changed.recording = VersionRetention { days: *days, ..kept }.needed(Date::ZERO);
            }
            Self::Stream(Some(_)) if schema.resolution == Resolution::Siblings => {
                return refuse("keeps siblings: streams are not available".into());
            }
            Self::Stream(wanted) => match with_stream(schema.recording, *wanted) {
                Ok(recording) => changed.recording = Some(recording),
                Err(trouble) => return refuse(trouble.into()),
            },
            Self::CloseShards { divides } => {
                let Some(stream) = schema.recording.and_then(|it| it.stream).filter(Stream::is_on)
                else {
                    return refuse("has no stream".into());
                };
                let ends = &mut changed.settings.reshardings;
                ends.retain(|(at, _)| *at >= stream.created);
                let (at, open) = ends.last().copied().unwrap_or((stream.created, 1));
                if *divides && open >= Stream::MAX_SHARDS {
                    return refuse(format!("has {open} open shards, which is the limit"));
                }
                // The world moves this time up to the date (`World::altered`).
                ends.push((at + Duration(1), open << u8::from(*divides)));
            }
            Self::Describe(_, throughputs) if throughputs.len() != schema.indexes.len() => {
                return refuse("does not have exactly these indexes".into());
            }
            Self::Describe(settings, throughputs) => {
                changed.settings = settings.clone();
                for (index, throughput) in changed.indexes.iter_mut().zip(throughputs) {
                    index.throughput = *throughput;
                }
            }
        }
        Ok(changed)
    }
}

/// Returns the recording with the stream switched on or off. Its times are placeholders, which the
/// world replaces (`World::begin_or_end`).
fn with_stream(
    recording: Option<VersionRetention>,
    wanted: Option<StreamView>,
) -> std::result::Result<VersionRetention, &'static str> {
    let kept = recording.unwrap_or_default();
    let now = Date::ZERO;
    let stream = match (kept.stream.filter(Stream::is_on), wanted) {
        (None, Some(view)) => Stream { created: now, label: now, since: now, until: None, view },
        (Some(stream), None) => Stream { until: Some(now), ..stream },
        (Some(_), Some(_)) => return Err("already has a stream"),
        (None, None) => return Err("has no stream"),
    };
    Ok(VersionRetention { stream: Some(stream), ..kept })
}

fn check_index(schema: &TableSchema, index: &IndexSchema) -> Result<()> {
    let most = IndexSchema::MAX_KEY_ATTRIBUTES;
    let (partition, sort) = (index.partition.len(), index.sort.len());
    if !(1..=most).contains(&partition) || sort > most {
        return Err(Error::invalid(format!(
            "an index has one to {most} attributes in its partition key, and up to {most} in its sort \
             key"
        )));
    }
    let own = std::slice::from_ref(&schema.partition_key);
    if index.kind == IndexKind::Local && (index.partition != own || sort != 1) {
        return Err(Error::invalid(format!(
            "a local index has the partition key of its table, {}, and one attribute as its sort \
             key",
            schema.partition_key.name
        )));
    }
    let all: Vec<&KeyAttribute> = index.key_attributes().chain(schema.key_attributes()).collect();
    let differs =
        |one: &&KeyAttribute| all.iter().any(|it| it.name == one.name && it.kind != one.kind);
    match all.iter().find(|attribute| differs(attribute)) {
        Some(attribute) => Err(Error::invalid(format!(
            "{} cannot have two types as a key attribute",
            attribute.name
        ))),
        None => Ok(()),
    }
}

/// Key attributes in the scenario language: `state+city`, `height:N`.
struct Attributes<'a>(&'a [KeyAttribute]);

impl fmt::Display for Attributes<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (at, attribute) in self.0.iter().enumerate() {
            let kind = match attribute.kind {
                KeyKind::S => "",
                KeyKind::N => ":N",
                KeyKind::B => ":B",
            };
            write!(f, "{}{}{kind}", if at > 0 { "+" } else { "" }, attribute.name)?;
        }
        Ok(())
    }
}

/// Quotes an argument if it has characters that a bare one must not have.
fn argument(text: &str) -> String {
    let is_bare = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.');
    match text.chars().all(is_bare) && text.starts_with(|c: char| c.is_ascii_alphabetic()) {
        true => text.to_owned(),
        false => format!("'{}'", text.replace('\\', "\\\\").replace('\'', "\\'")),
    }
}

/// Returns the command that switches a stream on or off.
fn streamed(table: &str, view: Option<StreamView>) -> String {
    let view = view.map(|view| format!(",\"StreamViewType\":\"{}\"", view.name()));
    let (is_on, view) = (view.is_some(), view.unwrap_or_default());
    format!(
        "call UpdateTable '{{\"TableName\":\"{table}\",\"StreamSpecification\":\
         {{\"StreamEnabled\":{is_on}{view}}}}}'"
    )
}

/// Returns the command that makes this change, in the scenario language.
pub(in crate::sim) fn line(name: &str, change: &Alteration) -> String {
    let table = argument(name);
    match change {
        Alteration::AddIndex(index) => {
            let keys = |attributes| argument(&Attributes(attributes).to_string());
            let mut text = format!("index {table} {}", argument(index.name.as_str()));
            text += &format!(" {}", keys(&index.partition));
            if !index.sort.is_empty() {
                text += &format!(" {}", keys(&index.sort));
            }
            match &index.projection {
                Projected::All => {}
                Projected::KeysOnly => text += " project=keys",
                Projected::Include(names) => {
                    text += &format!(" project={}", argument(&names.join("+")));
                }
            }
            text + if index.kind == IndexKind::Local { " local=true" } else { "" }
        }
        Alteration::DropIndex(name) => format!("index drop {table} {}", argument(name.as_str())),
        Alteration::Describe(..) => format!("about {table}"),
        Alteration::CloseShards { divides: false } => format!("shard {table} close"),
        Alteration::CloseShards { divides: true } => format!("shard {table} divide"),
        Alteration::Stream(view) => streamed(name, *view),
        Alteration::PointInTimeRecovery(None) => format!("pitr {table} off"),
        Alteration::PointInTimeRecovery(Some(window::MOST_DAYS)) => format!("pitr {table} on"),
        Alteration::PointInTimeRecovery(Some(days)) => format!("pitr {table} on days={days}"),
        Alteration::TimeToLive(None) => format!("expire {table} off"),
        Alteration::TimeToLive(Some(Expiry { attribute, hides })) => {
            let hides = if *hides { " hide=true" } else { "" };
            format!("expire {table} {}{hides}", argument(attribute))
        }
    }
}
