//! The fields of the form "Other workloads", its presets, and the command that they give.

use std::str::FromStr;

use crate::{later, text};
use ringscope_engine::base::{Error, Result};
use ringscope_engine::sim::KeyPattern;
use ringscope_scenario::{Line, Term};

/// A field. Its texts are translated by [`text::of`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Knob {
    pub id: &'static str,
    pub label: &'static str,
    pub meaning: &'static str,
    /// Its value in a preset that gives it no other.
    usual: &'static str,
}

/// Empty if the workload runs until it is stopped.
pub const SPAN: Knob = Knob {
    id: "load-span",
    label: later!("Duration"),
    meaning: later!("Duration in cluster time"),
    usual: "",
};
pub const RATE: Knob = Knob {
    id: "load-rate",
    label: later!("Requests/s"),
    meaning: later!("Average number of requests per second of cluster time, 1 to 100,000"),
    usual: "200",
};
const READS: Knob = Knob {
    id: "load-reads",
    label: later!("Reads (%)"),
    meaning: later!("Percentage of reads. All other requests are writes."),
    usual: "90",
};
pub const KEYS: Knob = Knob {
    id: "load-keys",
    label: later!("Distribution"),
    meaning: later!("How requests are distributed over the items"),
    usual: "uniform",
};
const EXPONENT: Knob = Knob {
    id: "load-exponent",
    label: later!("Exponent"),
    meaning: later!("Zipf exponent: item k is requested in proportion to 1 / k^exponent"),
    usual: "0.99",
};
const HOT: Knob = Knob {
    id: "load-hot",
    label: later!("Hot set (%)"),
    meaning: later!(
        "Percentage of requests / percentage of items. 80/20 sends 80% of the requests to 20% of the items."
    ),
    usual: "80/20",
};
const ITEMS: Knob = Knob {
    id: "load-items",
    label: later!("Items"),
    meaning: later!("Number of different items, 1 to 1,000,000"),
    usual: "1000",
};
const SIZE: Knob = Knob {
    id: "load-size",
    label: later!("Bytes"),
    meaning: later!("Size of each written value"),
    usual: "100",
};
const CLIENTS: Knob = Knob {
    id: "load-clients",
    label: later!("Clients"),
    meaning: later!("Number of clients, 1 to 64"),
    usual: "4",
};
const TABLE: Knob = Knob {
    id: "load-table",
    label: later!("Table"),
    meaning: later!("Table for the items. It is created if it does not exist."),
    usual: "Load",
};

pub const MAIN: &[Knob] = &[SPAN, RATE, READS, KEYS, EXPONENT, HOT];
/// The fields under "More options". Their usual values suit most workloads.
pub const MORE: &[Knob] = &[ITEMS, SIZE, CLIENTS, TABLE];

pub struct Preset {
    pub name: &'static str,
    pub meaning: &'static str,
    unusual: &'static [(Knob, &'static str)],
}

const SKEWED: Preset = Preset {
    name: later!("Skewed"),
    meaning: later!("A few popular items get most of the requests, 90% reads"),
    // The table's name is hashed too. With this one, the popular keys overload a node.
    unusual: &[(RATE, "500"), (KEYS, "zipf"), (TABLE, "Products")],
};

pub const PRESETS: [Preset; 4] = [
    Preset {
        name: later!("Uniform"),
        meaning: later!("Requests spread evenly over all items, 90% reads"),
        unusual: &[],
    },
    SKEWED,
    Preset {
        name: later!("Hot key"),
        meaning: later!("One item gets 80% of the requests"),
        unusual: &[(RATE, "500"), (KEYS, "hot-set"), (HOT, "80/0")],
    },
    Preset {
        name: later!("Write-heavy"),
        meaning: later!("90% writes, larger items"),
        unusual: &[(READS, "10"), (SIZE, "1000")],
    },
];

/// The texts of the fields that do not have their usual one.
#[derive(Clone, Debug)]
pub struct Values(Vec<(Knob, String)>);

impl Default for Values {
    fn default() -> Self {
        Self::of(&SKEWED)
    }
}

impl PartialEq for Values {
    fn eq(&self, other: &Self) -> bool {
        MAIN.iter().chain(MORE).all(|knob| self.get(*knob) == other.get(*knob))
    }
}

impl Values {
    pub fn of(preset: &Preset) -> Self {
        Self(preset.unusual.iter().map(|(knob, text)| (*knob, (*text).to_owned())).collect())
    }

    pub fn get(&self, knob: Knob) -> &str {
        self.0.iter().find(|(other, _)| *other == knob).map_or(knob.usual, |(_, text)| text)
    }

    pub fn set(&mut self, knob: Knob, text: String) {
        self.0.retain(|(other, _)| *other != knob);
        self.0.push((knob, text));
    }

    /// Whether a field applies to the chosen distribution of requests.
    pub fn has(&self, knob: Knob) -> bool {
        let is = |pattern: KeyPattern| self.get(KEYS) == pattern.to_string();
        match knob {
            EXPONENT => is(KeyPattern::Zipf),
            ITEMS | SIZE => !is(KeyPattern::Stored),
            HOT => is(KeyPattern::HotSet),
            _ => true,
        }
    }

    /// Returns the command that starts the workload.
    ///
    /// # Errors
    /// If a field is invalid.
    pub fn line(&self) -> Result<Line> {
        let span = self.get(SPAN);
        Ok(Line::Workload {
            term: if span.is_empty() { None } else { Some(Term::For(span.parse()?)) },
            which: None,
            rate: self.argument(RATE)?,
            reads: self.argument(READS)?,
            keys: self.argument(KEYS)?,
            exponent: self.argument(EXPONENT)?,
            hot: self.argument(HOT)?,
            items: self.argument(ITEMS)?,
            size: self.argument(SIZE)?,
            clients: self.argument(CLIENTS)?,
            retries: None,
            backoff: None,
            budget: None,
            table: self.argument(TABLE)?,
        })
    }

    /// Returns none if the field does not apply.
    fn argument<T: FromStr>(&self, knob: Knob) -> Result<Option<T>> {
        let value = self.get(knob).trim();
        let invalid = |_| {
            Error::invalid(text!(
                "{name}: {value} is not valid. {meaning}",
                name = text::of(knob.label),
                meaning = text::of(knob.meaning),
                value = format_args!("{value:?}")
            ))
        };
        self.has(knob).then(|| value.parse().map_err(invalid)).transpose()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_preset_gives_a_command_of_its_own() {
        let lines = PRESETS.map(|it| Values::of(&it).line().unwrap().to_string());
        assert_eq!(std::collections::BTreeSet::from(lines).len(), PRESETS.len());
    }

    #[test]
    fn only_a_field_that_applies_can_be_invalid() {
        let mut values = Values::default();
        values.set(EXPONENT, "steep".to_owned());
        assert!(values.line().unwrap_err().message.starts_with("Exponent: \"steep\" is not valid"));
        values.set(KEYS, "uniform".to_owned());
        assert!(!values.line().unwrap().to_string().contains("exponent"));
    }
}
