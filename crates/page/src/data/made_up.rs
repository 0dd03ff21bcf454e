//! The form for made-up items: its first proposal for a table, and its command.

use std::str::FromStr;

use super::table::has_last_word;
use crate::session::PageSession;
use crate::{later, text};
use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::{KeyAttribute, Resolution, TableSchema};
use ringscope_engine::sim::{Command, Fill, Recipe, Values};
use ringscope_scenario::Line;

/// The kinds of values, and their labels.
pub const KINDS: [(&str, &str); 4] = [
    ("counter", later!("counter")),
    ("time", later!("time")),
    ("number", later!("number")),
    ("choice", later!("one of several")),
];

const USUAL_ITEMS: u32 = 1_000;
const USUAL_VALUES: u32 = 20;
/// The last words of names that stand for a time.
const TIMES: &str = "time timestamp date at sent created updated posted ts zeit datum";

/// The texts of the fields.
#[derive(Clone, Default)]
pub struct MadeUp {
    pub count: String,
    pub seed: String,
    pub rows: Vec<Row>,
    pub error: Option<String>,
}

#[derive(Clone)]
pub struct Row {
    pub name: String,
    /// One of [`KINDS`].
    pub kind: String,
    /// The greatest number, or the number of values to choose from.
    pub most: String,
    /// The share of the first of these values, in percent.
    pub popular: String,
}

impl Default for Row {
    fn default() -> Self {
        Self::of("", Values::Choice { count: USUAL_VALUES, popular: 0 })
    }
}

impl Row {
    fn of(name: &str, values: Values) -> Self {
        let (kind, most, popular) = match values {
            Values::Counter => ("counter", USUAL_VALUES, 0),
            Values::Time => ("time", USUAL_VALUES, 0),
            Values::Number(most) => ("number", most, 0),
            Values::Choice { count, popular } => ("choice", count, popular),
        };
        let popular = if popular > 0 { popular.to_string() } else { String::new() };
        Self { name: name.into(), kind: kind.into(), most: most.to_string(), popular }
    }

    pub fn is_choice(&self) -> bool {
        self.kind == "choice"
    }

    /// None if this kind of values has no such field.
    pub fn label_of_most(&self) -> Option<&'static str> {
        match &*self.kind {
            "number" => Some(text!("From 1 to")),
            "choice" => Some(text!("Values")),
            _ => None,
        }
    }

    fn values(&self) -> Result<Values> {
        let most = || number(&self.name, &self.most);
        Ok(match &*self.kind {
            "time" => Values::Time,
            "number" => Values::Number(most()?),
            "choice" => match self.popular.trim().trim_end_matches('%') {
                "" => Values::Choice { count: most()?, popular: 0 },
                share => Values::Choice { count: most()?, popular: number(&self.name, share)? },
            },
            _ => Values::Counter,
        })
    }
}

/// The puts of a table that keeps siblings need a context.
pub fn is_possible(schema: &TableSchema) -> bool {
    schema.resolution != Resolution::Siblings
}

impl MadeUp {
    /// Proposes values for the keys of a table and its indexes. The rest is as the last time, also if that was
    /// in another table: so two designs can get the same items.
    pub fn of(session: &PageSession, schema: &TableSchema) -> Self {
        let as_fill = |command| if let Command::Fill(fill) = command { Some(*fill) } else { None };
        let last = session.history().branch().lines().rev().find_map(|it| as_fill(it.command));
        let (count, seed, Recipe(known)) =
            last.map_or((USUAL_ITEMS, 1, Recipe::default()), |it| (it.count, it.seed, it.recipe));
        let keys =
            schema.key_attributes().chain(schema.indexes.iter().flat_map(|it| it.key_attributes()));
        let of_keys = keys.map(|key| {
            let before = known.iter().find(|it| it.0 == key.name).map(|it| it.1);
            let fits = |it: &Values| {
                !is_last_key(schema, key) || matches!(it, Values::Counter | Values::Time)
            };
            (&*key.name, before.filter(fits).unwrap_or_else(|| guess(schema, key)))
        });
        let mut rows: Vec<Row> = Vec::new();
        for (name, values) in of_keys.chain(known.iter().map(|it| (&*it.0, it.1))) {
            if rows.iter().all(|row| row.name != name) {
                rows.push(Row::of(name, values));
            }
        }
        Self { count: count.to_string(), seed: seed.to_string(), rows, error: None }
    }

    /// Returns the command. Rows without a name are ignored.
    ///
    /// # Errors
    /// If a field is not valid.
    pub fn line(&self, schema: &TableSchema) -> Result<Line> {
        let rows = self.rows.iter().filter(|it| !it.name.trim().is_empty());
        let attributes = rows.map(|it| Ok((it.name.trim().into(), it.values()?)));
        let fill = Fill {
            table: schema.name.clone(),
            count: number(text!("Items"), &self.count)?,
            recipe: Recipe(attributes.collect::<Result<_>>()?),
            seed: number(text!("Random seed"), &self.seed)?,
        };
        fill.check()?;
        let Fill { table, count, recipe, seed } = fill;
        let recipe = Some(recipe).filter(|it| !it.0.is_empty());
        Ok(Line::Fill { table: table.to_string(), count, recipe, seed: Some(seed), wait: None })
    }
}

/// Whether it is the key that tells apart the items of a partition key, or the table's only key.
fn is_last_key(schema: &TableSchema, key: &KeyAttribute) -> bool {
    schema.key_attributes().last() == Some(key)
}

fn guess(schema: &TableSchema, key: &KeyAttribute) -> Values {
    let sorts = schema.indexes.iter().any(|it| it.sort.contains(key));
    match () {
        () if has_last_word(&key.name, TIMES) => Values::Time,
        () if is_last_key(schema, key) || sorts => Values::Counter,
        () => Values::Choice { count: USUAL_VALUES, popular: 0 },
    }
}

/// Parses a whole number, which may have a separator before each group of three digits.
fn number<T: FromStr>(name: &str, text: &str) -> Result<T> {
    let groups = Vec::from_iter(text.trim().split([',', '.', ' ']));
    let is_grouped = groups[1..].iter().all(|it| it.len() == 3);
    groups.concat().parse().ok().filter(|_| is_grouped).ok_or_else(|| {
        Error::invalid(text!("{name}: enter a whole number in the allowed range", name))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::opening;

    fn proposal(session: &PageSession) -> (MadeUp, TableSchema) {
        let schema = session.current_table().unwrap().clone();
        (MadeUp::of(session, &schema), schema)
    }

    #[test]
    fn the_proposal_follows_the_keys_and_the_last_items_that_were_made_up() {
        let mut session = opening::flights();
        session.act("table Messages room sentAt").unwrap();
        let (mut form, schema) = proposal(&session);
        (form.count, form.rows[0].popular) = ("1,200".into(), "60 %".into());
        let line = form.line(&schema).unwrap().to_string();
        assert_eq!(line, "fill Messages 1200 'room=choice 20 60%, sentAt=time' seed=1");
        session.act_and_wait(&line).unwrap();
        assert_eq!(session.world().extent(&schema.name).items, 1_200);

        for (table, recipe) in [
            ("table ById id", "id=counter, room=choice 20 60%, sentAt=time"),
            ("table Rooms room", "room=counter, sentAt=time"),
        ] {
            session.act(table).unwrap();
            let (form, schema) = proposal(&session);
            assert!(form.line(&schema).unwrap().to_string().contains(recipe), "{table}");
        }
    }

    #[test]
    fn a_field_that_is_not_valid_is_named() {
        let (mut form, schema) = proposal(&opening::flights());
        for (count, complaint) in
            [("1.5", "Items: enter"), ("", "Items: enter"), ("10001", "10,000")]
        {
            form.count = count.into();
            assert!(form.line(&schema).unwrap_err().message.contains(complaint), "{count}");
        }
    }
}
