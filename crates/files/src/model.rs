//! Data models of NoSQL Workbench: tables with their indexes and sample data, as lines of a
//! scenario.
//!
//! ```text
//! {"ModelName": …, "DataModel": [{
//!   "TableName": …,
//!   "KeyAttributes": {"PartitionKey": {"AttributeName": …, "AttributeType": "S"}, "SortKey": …},
//!   "GlobalSecondaryIndexes": [{"IndexName": …, "KeyAttributes": …, "Projection": …}],
//!   "TableData": [ items in DynamoDB JSON ],
//!   "TableFacets": [{"FacetName": …, "KeyAttributeAlias": …, "TableData": [ more items ]}]
//! }, …]}
//! ```
//!
//! A facet is a view of a table. Its items belong to the table, and have the table's names for their
//! keys: the aliases are only labels.

use std::collections::BTreeMap;

use crate::description::{Keys, key_attribute, schema};
use crate::json::{Notation, member, text_of, unwrapped};
use crate::lines::{put_line, table_lines};
use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::{Item, Json, TableName, TableSchema};

/// Levels of JSON around an item, and those of an item.
const DEPTH: usize = 6 + 2 * 32 + 3;

/// A data model.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Model {
    /// The lines that create its tables and write their sample data.
    pub lines: Vec<String>,
    pub tables: Vec<TableName>,
    /// Number of items.
    pub items: usize,
    /// The items that were refused: which one of which table, and why.
    pub refused: Vec<String>,
    /// Each table with its items.
    pub contents: Vec<(TableSchema, Vec<Item>)>,
}

impl Model {
    /// Reads a data model; only one of its tables, if `wanted` names it.
    ///
    /// # Errors
    /// If the text is not a data model, or a table of it is not possible.
    pub fn read(text: &str, wanted: Option<&str>) -> Result<Self> {
        let mut json = Json::read_within(unwrapped(text), DEPTH)?;
        let (mut model, mut names) = (Self::default(), Vec::new());
        for mut table in take(&mut json, "DataModel") {
            let name = text_of(&table, "TableName").unwrap_or_default().to_owned();
            names.push(name.clone());
            if wanted.is_some_and(|wanted| wanted != name) {
                continue;
            }
            let schema = schema(&name, &table, &keys)
                .map_err(|error| Error::invalid(format!("table {name}: {}", error.message)))?;
            model.lines.extend(table_lines(&schema));
            model.add_items(&schema, &mut table);
            model.tables.push(schema.name);
        }
        match (model.tables.is_empty(), wanted) {
            (true, Some(wanted)) => Err(Error::not_found(format!(
                "the data model has no table {wanted}, but {}",
                names.join(", ")
            ))),
            (true, None) => Err(Error::invalid("the data model has no tables")),
            _ => Ok(model),
        }
    }

    /// Adds the items of a table and of its facets, each key once.
    fn add_items(&mut self, schema: &TableSchema, table: &mut Json<'_>) {
        let mut facets = take(table, "TableFacets");
        let facets = facets.iter_mut().enumerate().map(|(at, facet)| {
            let name =
                text_of(facet, "FacetName").map_or_else(|| (at + 1).to_string(), str::to_owned);
            (format!("{}, facet {name}", schema.name), take(facet, "TableData"))
        });
        // For each key: its item, its place in the model, and the index of its line.
        let mut kept: BTreeMap<String, (Item, String, usize)> = BTreeMap::new();
        // The table's own items come last, so that they replace those of facets.
        for (list, items) in facets.chain([(schema.name.to_string(), take(table, "TableData"))]) {
            for (at, item) in items.into_iter().enumerate() {
                let place = format!("{list}, item {}", at + 1);
                let read = Notation::DynamoDb.item(item, true).and_then(|item| {
                    Ok((schema.key_of(&item)?.to_string(), put_line(schema, &item)?, item))
                });
                let (key, line, item) = match read {
                    Ok(read) => read,
                    Err(error) => {
                        self.refused.push(format!("{place}: {error}"));
                        continue;
                    }
                };
                match kept.get_mut(&key) {
                    Some((earlier, ..)) if contains(earlier, &item) => {}
                    Some((earlier, earlier_place, index)) => {
                        if !contains(&item, earlier) {
                            self.refused.push(format!(
                                "{earlier_place}: replaced by {place}, which has the same key and other values"
                            ));
                        }
                        (*earlier, *earlier_place, self.lines[*index]) = (item, place, line);
                    }
                    None => {
                        kept.insert(key, (item, place, self.lines.len()));
                        self.lines.push(line);
                    }
                }
            }
        }
        self.items += kept.len();
        self.contents.push((schema.clone(), kept.into_values().map(|(item, ..)| item).collect()));
    }
}

/// Whether an item has all attributes of another one, with the same values.
fn contains(item: &Item, part: &Item) -> bool {
    part.iter().all(|(name, value)| item.get(name) == Some(value))
}

/// Returns the keys of a table or an index.
fn keys(json: &Json<'_>) -> Keys {
    let key = |name| key_attribute(member(member(json, "KeyAttributes")?, name)?);
    ["PartitionKey", "SortKey"].map(|name| key(name).into_iter().collect())
}

/// Removes an array from an object, and returns its elements. Any other value is one element.
fn take<'j>(json: &mut Json<'j>, name: &str) -> Vec<Json<'j>> {
    let Json::Object(members) = json else { return Vec::new() };
    let array = members.iter_mut().find(|(it, _)| **it == *name).map(|(_, value)| value);
    match array.map(|value| std::mem::replace(value, Json::Null)) {
        Some(Json::Array(elements)) => elements,
        Some(Json::Null) | None => Vec::new(),
        Some(Json::Object(members)) if members.is_empty() => Vec::new(),
        Some(other) => vec![other],
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringscope_scenario::Session;

    const MODEL: &str = r#"{"ModelName": "Shop", "ModelMetadata": {"Version": "3.0"}, "DataModel": [
      {"TableName": "Orders",
       "KeyAttributes": {"PartitionKey": {"AttributeName": "PK", "AttributeType": "S"},
                         "SortKey": {"AttributeName": "Date#No", "AttributeType": "N"}},
       "NonKeyAttributes": [{"AttributeName": "total", "AttributeType": "N"}],
       "GlobalSecondaryIndexes": [
         {"IndexName": "by-total", "Projection": {"ProjectionType": "INCLUDE", "NonKeyAttributes": ["note"]},
          "KeyAttributes": {"PartitionKey": {"AttributeName": "total", "AttributeType": "N"}}}],
       "TableData": [{"PK": {"S": "c#1"}, "Date#No": {"N": "7"}, "total": {"N": "12.5"}},
                     {"PK": {"S": "c#2"}}],
       "DataAccess": {"MySql": {}}},
      {"TableName": "Notes",
       "KeyAttributes": {"PartitionKey": {"AttributeName": "id", "AttributeType": "S"}}}]}"#;

    #[test]
    fn a_model_brings_its_tables_indexes_and_sample_data() {
        let model = Model::read(MODEL, None).expect("it is one");
        assert_eq!((model.tables.len(), model.items, model.refused.len()), (2, 1, 1));
        assert!(model.refused[0].starts_with("Orders, item 2: "), "{:?}", model.refused);
        let script = format!("cluster\n{}\nrun 1s\nindexes\n---\n", model.lines.join("\n"));
        let mut session = Session::default();
        let output =
            session.run_script(&script).unwrap_or_else(|error| panic!("{script}: {error}"));
        assert!(output.contains("Orders/by-total: 1 entry"), "{output}");
        let tables: Vec<String> =
            session.world().expect("a cluster").tables().map(|it| it.name.to_string()).collect();
        assert_eq!(tables, ["Notes", "Orders"]);
    }

    #[test]
    fn the_items_of_facets_belong_to_their_table() {
        let text = r#"{"DataModel": [{"TableName": "Books",
          "KeyAttributes": {"PartitionKey": {"AttributeName": "id", "AttributeType": "S"}},
          "TableData": [{"id": {"S": "same"}}, {"id": {"S": "more"}, "n": {"N": "1"}},
                        {"id": {"S": "less"}}, {"id": {"S": "other"}, "n": {"N": "2"}}, {"id": {"S": "own"}}],
          "TableFacets": [
            {"FacetName": "Novel", "KeyAttributeAlias": {"PartitionKeyAlias": "isbn"},
             "TableData": [{"id": {"S": "same"}}, {"id": {"S": "more"}}, {"id": {"S": "less"}, "n": {"N": "3"}}]},
            {"FacetName": "Empty"},
            {"FacetName": "Poem",
             "TableData": [{"id": {"S": "bad"}, "n": 4}, {"id": {"S": "other"}, "n": {"N": "5"}}, {"id": {"S": "poem"}}]}]}]}"#;
        let model = Model::read(text, None).expect("it is one");
        assert_eq!(
            model.lines,
            [
                "table Books id",
                r#"put Books same '{"id":{"S":"same"}}'"#,
                r#"put Books more '{"id":{"S":"more"},"n":{"N":"1"}}'"#,
                r#"put Books less '{"id":{"S":"less"},"n":{"N":"3"}}'"#,
                r#"put Books other '{"id":{"S":"other"},"n":{"N":"2"}}'"#,
                r#"put Books poem '{"id":{"S":"poem"}}'"#,
                r#"put Books own '{"id":{"S":"own"}}'"#,
            ]
        );
        assert_eq!(model.items, 6);
        let [bad, replaced] = &model.refused[..] else { panic!("{:?}", model.refused) };
        assert!(bad.starts_with("Books, facet Poem, item 1: attribute \"n\": a value in"), "{bad}");
        assert!(
            replaced.starts_with("Books, facet Poem, item 2: replaced by Books, item 4,"),
            "{replaced}"
        );
    }

    #[test]
    fn one_table_of_a_model_can_be_chosen() {
        let model = Model::read(MODEL, Some("Notes")).expect("it has this one");
        assert_eq!(model.lines, ["table Notes id"]);
        let error = Model::read(MODEL, Some("Music")).expect_err("it has none");
        assert!(error.message.contains("Orders, Notes"), "{error}");
        let copied = format!("```json\n// A shop\n{MODEL}\n```\n");
        assert_eq!(Model::read(&copied, Some("Notes")), Ok(model));
        assert!(Model::read("{\"DataModel\":[]}", None).is_err());
    }
}
