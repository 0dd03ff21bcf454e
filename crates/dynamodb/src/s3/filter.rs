//! The items and attributes that an export has (Developer Guide, "Filtering a table export").

use std::sync::Arc;

use super::super::error::Result;
use super::super::expressions::{check_mixture, invalid, parsed, placeholders};
use super::super::input::Input;
use super::super::pages::check_filter;
use ringscope_engine::data::{Item, TableSchema};
use ringscope_engine::expression::{Condition, KeyCondition, Projection};

const KEY: &str = "KeyConditionExpression";

/// A `FilterSpecification`. The default one lets everything pass.
#[derive(Default)]
pub(super) struct Filter {
    key: Option<Condition>,
    filter: Option<Condition>,
    projection: Option<Projection>,
}

impl Filter {
    /// Parses the expressions, by the rules of Query if there is a key condition, else of Scan.
    pub fn of(request: Input<'_>, schema: &TableSchema) -> Result<Self> {
        let Some(input) = request.inside("FilterSpecification") else { return Ok(Self::default()) };
        check_mixture(input, &["ProjectionExpression", "FilterExpression", KEY], &[])?;
        let mut names = placeholders(input)?;
        let key = parsed(input, KEY, &mut names, Condition::parse)?;
        let filter = parsed(input, "FilterExpression", &mut names, Condition::parse)?;
        let projection = parsed(input, "ProjectionExpression", &mut names, Projection::parse)?;
        names.unused()?;
        if let Some(key) = &key {
            let partition = std::slice::from_ref(&schema.partition_key);
            let sort = schema.sort_key.as_slice();
            KeyCondition::of(key).map_err(|error| invalid(KEY, &error))?.on(partition, sort)?;
            check_filter("Filter Expression", filter.as_ref(), (partition, sort))?;
        }
        Ok(Self { key, filter, projection })
    }

    /// Whether the item is read, and so billed.
    pub fn reads(&self, item: &Item) -> bool {
        self.key.as_ref().is_none_or(|key| key.holds(Some(item)))
    }

    /// Whether an item that is read is exported.
    pub fn passes(&self, item: &Item) -> bool {
        self.filter.as_ref().is_none_or(|filter| filter.holds(Some(item)))
    }

    /// Returns the attributes that are exported.
    pub fn project(&self, item: &Arc<Item>) -> Arc<Item> {
        self.projection.as_ref().map_or_else(|| Arc::clone(item), |it| Arc::new(it.of(item)))
    }
}
