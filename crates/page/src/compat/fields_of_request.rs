//! Reads an edited request back into the fields of the form.
//!
//! A request is read completely or not at all: if the fields cannot express a part of it, the form
//! does not change.

use serde::Deserialize;
use serde_json::value::RawValue;

use crate::data::tables::{Clause, Form, Source, Verb};
use ringscope_engine::base::heap_sort;
use ringscope_engine::data::{AttributeValue, Item, Json, TableSchema};

/// The names and values that placeholders stand for.
struct Placeholders {
    names: Item,
    values: Item,
}

impl Placeholders {
    /// Replaces the placeholders in a path by names; `None` if one is unknown.
    fn path(&self, text: &str) -> Option<String> {
        let part = |part: &str| {
            let (name, rest) = part.split_at(part.find('[').unwrap_or(part.len()));
            if !name.starts_with('#') {
                return Some(part.to_owned());
            }
            let AttributeValue::S(attribute) = self.names.get(name)? else { return None };
            Some(format!("{attribute}{rest}"))
        };
        let parts: Option<Vec<String>> = text.trim().split('.').map(part).collect();
        parts.map(|parts| parts.join("."))
    }

    fn value(&self, text: &str) -> Option<String> {
        self.values.get(text.trim()).map(field_text)
    }
}

/// Formats a value for a text field, from which `literal` reads the same value again.
fn field_text(value: &AttributeValue) -> String {
    match value {
        AttributeValue::S(text) if AttributeValue::from_json(text.trim()).is_err() => {
            text.to_string()
        }
        AttributeValue::SS(_)
        | AttributeValue::NS(_)
        | AttributeValue::BS(_)
        | AttributeValue::B(_) => value.to_dynamodb_json(),
        other => other.to_json(),
    }
}

/// Formats the value of a key attribute, whose type the schema gives.
fn key_text(value: &AttributeValue) -> String {
    match value {
        AttributeValue::S(text) => text.to_string(),
        AttributeValue::B(_) => value.to_json().trim_matches('"').to_owned(),
        other => other.to_json(),
    }
}

impl Form {
    /// Returns the form that describes a request; `None` if the fields cannot express it.
    pub fn from_request(&self, body: &str, schema: Option<&TableSchema>) -> Option<Self> {
        let Json::Object(members) = Json::read(body).ok()? else { return None };
        let raw: Raw = serde_json::from_str(body).ok()?;
        let placeholders = raw.placeholders()?;
        let mut form = Self { table: String::new(), index: String::new(), ..self.clone() };
        form.clear();
        for (name, value) in &members {
            form.take(name, value, &raw, &placeholders, schema)?;
        }
        // A text field can lose the type of a value: compare with the request that this form
        // writes.
        let rewritten = form.requests(schema).ok()?;
        let rewritten: Raw = serde_json::from_str(&rewritten.first()?.body).ok()?;
        (rewritten.typed() == raw.typed()).then_some(form)
    }

    /// Clears the fields whose members a request can leave out.
    fn clear(&mut self) {
        (self.reverse, self.consistent, self.any) = (false, false, false);
        for field in [&mut self.attributes, &mut self.limit, &mut self.start] {
            field.clear();
        }
        self.clauses.clear();
        self.changes.clear();
        self.partition.iter_mut().for_each(String::clear);
        self.sort
            .iter_mut()
            .for_each(|test| *test = Clause { test: "=".to_owned(), ..Clause::default() });
    }

    fn take(
        &mut self,
        name: &str,
        value: &Json<'_>,
        raw: &Raw<'_>,
        placeholders: &Placeholders,
        schema: Option<&TableSchema>,
    ) -> Option<()> {
        match (name, value) {
            ("TableName", Json::String(name)) => self.table = name.to_string(),
            ("IndexName", Json::String(name)) => self.index = name.to_string(),
            ("Limit", Json::Number(digits)) => self.limit = (*digits).to_owned(),
            ("ScanIndexForward", Json::Bool(forward)) => self.reverse = !forward,
            ("ConsistentRead", Json::Bool(value)) => self.consistent = *value,
            ("ExclusiveStartKey", _) => self.start = raw.start?.get().to_owned(),
            ("Item", _) if self.verb == Verb::Put => self.item = raw.item?.get().to_owned(),
            ("Key", _) => {
                self.take_key(&Item::from_dynamodb_json(raw.key?.get()).ok()?, schema?)?
            }
            ("KeyConditionExpression", Json::String(text)) => {
                let index = raw.index.as_deref().unwrap_or_default();
                self.take_key_condition(text, placeholders, &Source::of(schema?, index))?;
            }
            ("FilterExpression" | "ConditionExpression", Json::String(text)) => {
                (self.clauses, self.any) = clauses(text, placeholders)?;
            }
            ("ProjectionExpression", Json::String(text)) => {
                let paths: Option<Vec<String>> =
                    text.split(',').map(|path| placeholders.path(path)).collect();
                self.attributes = paths?.join(", ");
            }
            ("UpdateExpression", Json::String(text)) => self.changes = changes(text, placeholders)?,
            ("ReturnValues", Json::String(what)) if **what == *"ALL_NEW" => {}
            ("ReturnValuesOnConditionCheckFailure", Json::String(_)) => {}
            ("ExpressionAttributeNames" | "ExpressionAttributeValues", _) => {}
            _ => return None,
        }
        Some(())
    }

    fn take_key(&mut self, key: &Item, schema: &TableSchema) -> Option<()> {
        self.partition[0] = key_text(key.get(&schema.partition_key.name)?);
        if let Some(sort) = &schema.sort_key {
            self.sort[0].value = key_text(key.get(&sort.name)?);
        }
        Some(())
    }

    fn take_key_condition(
        &mut self,
        text: &str,
        placeholders: &Placeholders,
        source: &Source,
    ) -> Option<()> {
        let (tests, any) = clauses(text, placeholders)?;
        for test in tests {
            let is_tested = |it: &ringscope_engine::data::KeyAttribute| *it.name == *test.attribute;
            if let Some(at) = source.partition.iter().position(is_tested) {
                (test.test == "=").then_some(())?;
                self.partition[at] = test.value;
            } else {
                let at = source.sort.iter().position(is_tested)?;
                self.sort[at] = Clause { attribute: String::new(), ..test };
            }
        }
        (!any).then_some(())
    }
}

/// Splits a condition into rows, and returns whether `OR` joins them.
fn clauses(text: &str, placeholders: &Placeholders) -> Option<(Vec<Clause>, bool)> {
    let (mut rows, mut words): (Vec<Clause>, Vec<&str>) = (Vec::new(), Vec::new());
    let mut joins: Vec<&str> = Vec::new();
    for word in text.split_whitespace().chain(["AND"]) {
        // The `AND` within `BETWEEN` does not end a row.
        let is_between = words.get(1) == Some(&"BETWEEN") && words.len() < 4;
        if !matches!(word, "AND" | "OR") || is_between {
            words.push(word);
            continue;
        }
        rows.push(clause(&words.join(" "), placeholders)?);
        joins.push(word);
        words.clear();
    }
    joins.pop();
    // The form has one operator for all rows, so a mix of `AND` and `OR` is not understood.
    let any = joins.first() == Some(&"OR");
    joins.iter().all(|join| (*join == "OR") == any).then_some((rows, any))
}

fn clause(text: &str, placeholders: &Placeholders) -> Option<Clause> {
    let row = |path: &str, test: &str, value: String, other: String| {
        Some(Clause { attribute: placeholders.path(path)?, test: test.to_owned(), value, other })
    };
    if let Some((function, rest)) = text.split_once('(').filter(|(word, _)| !word.contains(' ')) {
        let inside = rest.strip_suffix(')')?;
        return match (function, inside.split_once(',')) {
            (test @ ("attribute_exists" | "attribute_not_exists"), None) => {
                row(inside, test, String::new(), String::new())
            }
            (test @ ("begins_with" | "contains"), Some((path, value))) => {
                row(path, test, placeholders.value(value)?, String::new())
            }
            _ => None,
        };
    }
    let (path, rest) = text.split_once(' ')?;
    let (test, rest) = rest.split_once(' ')?;
    match test {
        "BETWEEN" => {
            let (from, to) = rest.split_once(" AND ")?;
            row(path, "between", placeholders.value(from)?, placeholders.value(to)?)
        }
        "IN" => {
            let inside = rest.strip_prefix('(')?.strip_suffix(')')?;
            let values: Option<Vec<String>> =
                inside.split(',').map(|value| placeholders.value(value)).collect();
            row(path, "in", values?.join(", "), String::new())
        }
        "=" | "<>" | "<" | "<=" | ">" | ">=" => {
            row(path, test, placeholders.value(rest)?, String::new())
        }
        _ => None,
    }
}

/// Splits an update expression into rows: action, path, and value.
fn changes(text: &str, placeholders: &Placeholders) -> Option<Vec<[String; 3]>> {
    let mut rows = Vec::new();
    let mut action = "";
    let mut terms: Vec<(&str, String)> = Vec::new();
    let (mut depth, mut is_new) = (0usize, true);
    for word in text.split_whitespace() {
        if depth == 0 && matches!(word, "SET" | "REMOVE" | "ADD" | "DELETE") {
            (action, is_new) = (word, true);
            continue;
        }
        if std::mem::take(&mut is_new) {
            terms.push((action, String::new()));
        }
        depth = (depth + word.matches('(').count()).checked_sub(word.matches(')').count())?;
        // A comma inside parentheses separates arguments, not changes.
        let ends = depth == 0 && word.ends_with(',');
        let term = &mut terms.last_mut()?.1;
        *term += if ends { &word[..word.len() - 1] } else { word };
        term.push(' ');
        is_new = ends;
    }
    for (action, term) in terms {
        let term = term.trim();
        let (path, value) = match action {
            "SET" => term.split_once(" = ")?,
            "REMOVE" => (term, ""),
            "ADD" | "DELETE" => term.split_once(' ')?,
            _ => return None,
        };
        let value = match value {
            "" => String::new(),
            operand => {
                placeholders.value(operand).map_or_else(|| computed(operand, placeholders), Some)?
            }
        };
        rows.push([action.to_owned(), placeholders.path(path)?, value]);
    }
    Some(rows)
}

/// Returns an expression with names and values in place of placeholders. As in the field, it begins
/// with `=`.
fn computed(text: &str, placeholders: &Placeholders) -> Option<String> {
    let mut written = String::from("=");
    for part in text.split_inclusive([' ', '(', ')', ',']) {
        let word = part.trim_end_matches([' ', '(', ')', ',']);
        written += &match word.chars().next() {
            Some('#') => placeholders.path(word)?,
            Some(':') => placeholders.value(word)?,
            _ => word.to_owned(),
        };
        written += &part[word.len()..];
    }
    Some(written)
}

/// Members of a request that are read as JSON text.
#[derive(Deserialize)]
struct Raw<'a> {
    #[serde(rename = "IndexName")]
    index: Option<String>,
    #[serde(rename = "ExclusiveStartKey", borrow)]
    start: Option<&'a RawValue>,
    #[serde(rename = "Item", borrow)]
    item: Option<&'a RawValue>,
    #[serde(rename = "Key", borrow)]
    key: Option<&'a RawValue>,
    #[serde(rename = "ExpressionAttributeNames", borrow)]
    names: Option<&'a RawValue>,
    #[serde(rename = "ExpressionAttributeValues", borrow)]
    values: Option<&'a RawValue>,
}

impl Raw<'_> {
    /// Returns the key, and the values of all placeholders in sorted order, since requests can
    /// number them differently.
    fn typed(&self) -> (Option<Item>, Vec<String>) {
        let item =
            |raw: Option<&RawValue>| raw.and_then(|raw| Item::from_dynamodb_json(raw.get()).ok());
        let values = item(self.values);
        let values = values.iter().flat_map(Item::iter);
        let mut values: Vec<String> = values.map(|(_, value)| value.to_dynamodb_json()).collect();
        heap_sort(&mut values, String::cmp);
        (item(self.key), values)
    }

    fn placeholders(&self) -> Option<Placeholders> {
        let names = self.names.and_then(|raw| Item::from_json(raw.get()).ok());
        let values = self.values.map(|raw| Item::from_dynamodb_json(raw.get())).transpose().ok()?;
        Some(Placeholders { names: names.unwrap_or_default(), values: values.unwrap_or_default() })
    }
}
