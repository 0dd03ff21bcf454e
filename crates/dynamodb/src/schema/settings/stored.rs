//! The encoding of settings in snapshots, state files, recordings and session logs.
//!
//! A setting is stored among the table's tags, under the prefix `aws:`, which a user's tags cannot have.
//! Every later version reads these texts. The engine reads `warm` and `on-demand`, to throttle requests.
//!
//! ```text
//!  aws:warm                  13000 -                    of the table; `-` is no value
//!  aws:warm/by-year          13000 5000                 of an index
//!  aws:eu-west-1.key         arn:aws:kms:…              of a region
//!  aws:policy                1767225600000 {"Version"…  fields, separated by spaces
//!  aws:kinesis               on - arn:aws:kinesis:…     a line for each element of a list
//!  aws:stream-tag/LABEL/KEY  VALUE                      a tag of a stream
//! ```

use super::{
    Class, Decrease, Destination, Insights, Policy, ReadOverrides, Setting, StreamPolicy, Subject,
    Units,
};
use crate::Output;
use crate::input::Input;
use crate::output::object;
use crate::schema::{Definitions, VectorIndex, definition};
use crate::value::MessageStyle;
use ringscope_engine::base::Region;
use ringscope_engine::data::{Json, TableSettings};

const RESERVED: &str = "aws:";
const OF_STREAM: &str = "aws:stream-tag/";

/// Keys and values of tags, in the order of the keys.
pub(crate) type Tags = Vec<(Box<str>, Box<str>)>;

impl<T: Stored> Setting<'_, T> {
    pub fn get(&self, settings: &TableSettings) -> Option<T> {
        let wanted = self.key();
        T::decode(&settings.tags.iter().find(|(key, _)| **key == *wanted)?.1)
    }

    /// Changes the setting, or removes it.
    pub fn set(&self, settings: &mut TableSettings, value: Option<T>) {
        let wanted = self.key();
        settings.tags.retain(|(key, _)| **key != *wanted);
        if let Some(value) = value {
            let at = settings.tags.partition_point(|(key, _)| **key < *wanted);
            settings.tags.insert(at, (wanted.into(), value.encode().into()));
        }
    }

    /// Returns its values for all indexes that have one, in the order of their names.
    pub fn of_indexes(self, settings: &TableSettings) -> impl Iterator<Item = T> {
        settings.tags.iter().filter_map(move |(key, value)| {
            key.strip_prefix(RESERVED)?.strip_prefix(self.name)?.strip_prefix('/')?;
            T::decode(value)
        })
    }

    fn key(&self) -> String {
        let start = self.region.map_or(RESERVED.to_owned(), prefix_of) + self.name;
        match self.subject {
            Subject::Table => start,
            Subject::Index(name) => start + "/" + name,
        }
    }
}

fn prefix_of(region: Region) -> String {
    format!("{RESERVED}{region}.")
}

/// Removes all settings of an index.
pub(crate) fn forget_index(settings: &mut TableSettings, index: &str) {
    let is_of_index = |key: &str| key.split_once('/').is_some_and(|(_, name)| name == index);
    settings.tags.retain(|(key, _)| !(is_reserved(key) && is_of_index(key)));
}

/// Removes all settings of a region.
pub(crate) fn forget_region(settings: &mut TableSettings, region: Region) {
    let prefix = prefix_of(region);
    settings.tags.retain(|(key, _)| !key.starts_with(&prefix));
}

/// Whether no request may give a tag this key.
pub(crate) fn is_reserved(key: &str) -> bool {
    key.starts_with(RESERVED)
}

/// Returns the tags of the user.
pub fn tags_of(settings: &TableSettings) -> impl Iterator<Item = &(Box<str>, Box<str>)> {
    settings.tags.iter().filter(|(key, _)| !is_reserved(key))
}

/// A resource that has tags.
pub(crate) enum Tagged {
    Table,
    Stream { label: String },
}

impl Tagged {
    pub fn get(&self, settings: &TableSettings) -> Tags {
        let prefix = self.prefix();
        let own = settings.tags.iter().filter(|(key, _)| self.is_of_kind(key));
        own.filter_map(|(key, value)| Some((key.strip_prefix(&prefix)?.into(), value.clone())))
            .collect()
    }

    /// Replaces its tags. Those of a stream also replace the tags of earlier streams.
    pub fn set(&self, settings: &mut TableSettings, tags: Tags) {
        let prefix = self.prefix();
        settings.tags.retain(|(key, _)| !self.is_of_kind(key));
        let stored = tags.into_iter().map(|(key, value)| (format!("{prefix}{key}").into(), value));
        settings.tags.extend(stored);
        settings.tags.sort_by(|(one, _), (other, _)| one.cmp(other));
    }

    fn is_of_kind(&self, key: &str) -> bool {
        match self {
            Self::Table => !is_reserved(key),
            Self::Stream { .. } => key.starts_with(OF_STREAM),
        }
    }

    fn prefix(&self) -> String {
        match self {
            Self::Table => String::new(),
            Self::Stream { label } => format!("{OF_STREAM}{label}/"),
        }
    }
}

/// The value of a setting, or one of its fields.
pub(crate) trait Stored: Sized {
    fn encode(&self) -> String;
    fn decode(text: &str) -> Option<Self>;
}

/// Stores a structure as its fields, separated by spaces. Only the last field may contain one.
macro_rules! fields {
    ($name:ident { $($field:ident),+ }) => {
        impl Stored for $name {
            fn encode(&self) -> String {
                [$(self.$field.encode()),+].join(" ")
            }

            fn decode(text: &str) -> Option<Self> {
                let mut words = text.splitn([$(stringify!($field)),+].len(), ' ');
                Some(Self { $($field: Stored::decode(words.next()?)?),+ })
            }
        }
    };
}

fields!(Units { read, write });
fields!(ReadOverrides { provisioned, on_demand });
fields!(Decrease { at, count_that_day });
fields!(Policy { revision, text });
fields!(StreamPolicy { label, policy });
fields!(Insights { is_on, mode, enabled, changed });
fields!(Destination { is_active, precision, arn });

impl Stored for String {
    fn encode(&self) -> String {
        self.clone()
    }

    fn decode(text: &str) -> Option<Self> {
        Some(text.to_owned())
    }
}

impl Stored for u64 {
    fn encode(&self) -> String {
        self.to_string()
    }

    fn decode(text: &str) -> Option<Self> {
        text.parse().ok()
    }
}

impl Stored for bool {
    fn encode(&self) -> String {
        if *self { "on" } else { "off" }.to_owned()
    }

    fn decode(text: &str) -> Option<Self> {
        Some(text == "on")
    }
}

impl<T: Stored> Stored for Option<T> {
    fn encode(&self) -> String {
        self.as_ref().map_or("-".to_owned(), T::encode)
    }

    fn decode(text: &str) -> Option<Self> {
        if text == "-" { Some(None) } else { T::decode(text).map(Some) }
    }
}

impl<T: Stored> Stored for Vec<T> {
    fn encode(&self) -> String {
        self.iter().map(|it| it.encode().replace(['\r', '\n'], "")).collect::<Vec<_>>().join("\n")
    }

    fn decode(text: &str) -> Option<Self> {
        Some(text.lines().filter_map(T::decode).collect())
    }
}

impl Stored for Class {
    fn encode(&self) -> String {
        self.changed.map_or(self.name.clone(), |changed| format!("{} {changed}", self.name))
    }

    fn decode(text: &str) -> Option<Self> {
        let (name, changed) = text.split_once(' ').unwrap_or((text, ""));
        Some(Self { name: name.to_owned(), changed: changed.parse().ok() })
    }
}

/// The JSON of the request that creates it, with the `AttributeDefinitions` of its search schema.
impl Stored for VectorIndex {
    fn encode(&self) -> String {
        let definitions = Some(Output::List(self.keys().map(definition).collect()));
        object(self.members().into_iter().chain([("AttributeDefinitions", definitions)])).to_json()
    }

    fn decode(text: &str) -> Option<Self> {
        let json = Json::read(text).ok()?;
        let stored = Input::of(&json, MessageStyle::Old);
        Self::read(stored, &Definitions::of(stored)).ok()
    }
}

impl Stored for Output {
    fn encode(&self) -> String {
        self.to_json()
    }

    fn decode(text: &str) -> Option<Self> {
        Some(with_decimals(&Json::read(text).ok()?))
    }
}

/// Copies stored JSON, whose numbers need not be integers.
fn with_decimals(json: &Json<'_>) -> Output {
    match json {
        Json::Number(digits) => Output::Decimal((**digits).into()),
        Json::Array(values) => Output::List(values.iter().map(with_decimals).collect()),
        Json::Object(members) => {
            let members =
                members.iter().map(|(name, it)| (name.to_string().into(), with_decimals(it)));
            Output::Object(members.collect())
        }
        other => Output::of(other),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::schema::settings::{
        CLASS, INSIGHTS, KINESIS, LOWERED, PROTECTION, READ_OVERRIDES, STREAM_POLICY, WARM,
    };

    /// Reads a tag, and checks that its value is written in the same way.
    fn read<T: Stored>(setting: Setting<'_, T>, key: &str, text: &str) -> T {
        let stored = TableSettings { tags: vec![(key.into(), text.into())], ..Default::default() };
        let mut written = TableSettings::default();
        setting.set(&mut written, setting.get(&stored));
        assert_eq!(written, stored);
        setting.get(&stored).unwrap()
    }

    #[test]
    fn the_texts_of_earlier_versions_are_read_and_written_unchanged() {
        let (index, region) = (Subject::Index("by-year"), Region::named("eu-west-1").unwrap());
        assert_eq!(read(CLASS, "aws:class", "STANDARD").changed, None);
        assert_eq!(read(CLASS, "aws:class", "STANDARD 17").changed, Some(17));
        assert_eq!(read(WARM.of(index), "aws:warm/by-year", "- 5").write, Some(5));
        assert_eq!(read(LOWERED, "aws:lowered", "17 2").count_that_day, 2);
        assert_eq!(read(INSIGHTS, "aws:insights", "off THROTTLED_KEYS 17 18").changed, 18);
        assert_eq!(read(STREAM_POLICY, "aws:stream-policy", "2026 17 {a b}").policy.text, "{a b}");
        let destinations = read(KINESIS, "aws:kinesis", "on MICROSECOND arn:a\noff - arn:b");
        assert!(destinations[0].is_active && destinations[1].precision.is_none());
        let reads = READ_OVERRIDES.in_region(region).of(index);
        assert_eq!(read(reads, "aws:eu-west-1.reads/by-year", "10 -").provisioned, Some(10));
        let key = "aws:eu-west-1.disassociation-protection";
        assert!(!read(PROTECTION.in_region(region), key, "off"));
    }
}
