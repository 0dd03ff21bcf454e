//! Reads YAML as JSON. A short tag such as `!Ref Stage` becomes `{"Ref": "Stage"}`.
//!
//! Scalars stay strings: CloudFormation converts each to the type of its property. The parser is a
//! port of LibYAML, because templates have indentation that strict parsers of YAML 1.2 refuse.

use std::collections::BTreeMap;

use libyaml_safer::{EventData, Parser, ScalarStyle};
use serde_json::{Map, Value};

use super::budget::Budget;
use ringscope_engine::base::{Error, Result};

/// Reads the first document of a text.
pub fn read(text: &str) -> Result<Value> {
    let (text, mut parser) = (made_safe(text), Parser::new());
    parser.set_input(text.as_bytes());
    let mut reader =
        Reader { parser, budget: Budget::default(), anchors: BTreeMap::new(), line: 0 };
    let value = reader.value(0).map(Option::unwrap_or_default);
    value.map_err(|error| Error::invalid(format!("line {}: {error}", reader.line + 1)))
}

/// Avoids what the parser panics at: a comma directly after a tag, and a last line without an end.
fn made_safe(text: &str) -> String {
    let (mut safe, mut is_in_tag) = (String::new(), false);
    for c in text.chars().chain(['\n']) {
        if is_in_tag && c == ',' {
            safe.push(' ');
        }
        is_in_tag = match is_in_tag {
            true => c != ',' && !c.is_whitespace(),
            false => c == '!' && !safe.ends_with(char::is_alphanumeric),
        };
        safe.push(c);
    }
    safe
}

struct Reader<'a> {
    parser: Parser<&'a [u8]>,
    budget: Budget,
    anchors: BTreeMap<String, Value>,
    /// Counts from 0.
    line: u64,
}

impl Reader<'_> {
    /// Reads the next value. Returns `None` at the end of a sequence or a mapping.
    fn value(&mut self, depth: usize) -> Result<Option<Value>> {
        let event = self.parser.parse().map_err(|error| {
            self.line = error.problem_mark().map_or(self.line, |it| it.line);
            Error::invalid(format!("this is neither valid YAML nor JSON: {}", error.problem()))
        })?;
        self.line = event.start_mark.line;
        self.budget.spend(0, depth)?;
        let (value, anchor, tag) = match event.data {
            EventData::StreamStart { .. } | EventData::DocumentStart { .. } => {
                return self.value(depth);
            }
            EventData::Alias { anchor } => {
                let missing =
                    || Error::invalid(format!("no anchor &{anchor} ends before this alias"));
                return self
                    .budget
                    .copy(self.anchors.get(&anchor).ok_or_else(missing)?, depth)
                    .map(Some);
            }
            EventData::Scalar { value, style, anchor, tag, .. } => match (&*value, style) {
                ("" | "~" | "null", ScalarStyle::Plain) => (Value::Null, anchor, tag),
                ("True" | "TRUE" | "False" | "FALSE", ScalarStyle::Plain) => {
                    (value.to_lowercase().into(), anchor, tag)
                }
                _ => (value.into(), anchor, tag),
            },
            EventData::SequenceStart { anchor, tag, .. } => {
                (self.values(depth)?.into(), anchor, tag)
            }
            EventData::MappingStart { anchor, tag, .. } => {
                (mapping(self.values(depth)?), anchor, tag)
            }
            _ => return Ok(None),
        };
        let value = match tag.as_ref().and_then(|it| it.strip_prefix('!')) {
            Some(name @ ("Ref" | "Condition")) => Map::from_iter([(name.into(), value)]).into(),
            Some(name) => Map::from_iter([(format!("Fn::{name}"), value)]).into(),
            None => value,
        };
        if let Some(anchor) = anchor {
            self.anchors.insert(anchor, self.budget.copy(&value, depth)?);
        }
        Ok(Some(value))
    }

    fn values(&mut self, depth: usize) -> Result<Vec<Value>> {
        std::iter::from_fn(|| self.value(depth + 1).transpose()).collect()
    }
}

/// Makes an object of keys and values that alternate. The key `<<` merges other mappings into it.
fn mapping(parts: Vec<Value>) -> Value {
    let (mut parts, mut members) = (parts.into_iter(), Map::new());
    while let (Some(key), Some(value)) = (parts.next(), parts.next()) {
        members.insert(key.as_str().unwrap_or_default().to_owned(), value);
    }
    let merged = match members.remove("<<") {
        Some(Value::Array(several)) => several,
        one => Vec::from_iter(one),
    };
    for (key, value) in merged.iter().filter_map(Value::as_object).flatten() {
        members.entry(key).or_insert_with(|| value.clone());
    }
    members.into()
}
