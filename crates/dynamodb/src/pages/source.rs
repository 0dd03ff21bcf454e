//! The source of a page: a table, or one of its indexes.

use super::super::error::{ApiError, Result};
use super::super::input::Input;
use super::super::items::key_item;
use super::super::vectors;
use super::limit;
use ringscope_engine::data::{
    AttributeValue, IndexSchema, Item, KeyAttribute, KeyValue, Projected, TableName, TableSchema,
};
use ringscope_engine::index::decode_key;
use ringscope_engine::protocol::{Freshness, LocalOrder, Page, PageRequest, Span};
use ringscope_engine::sim::World;
use ringscope_engine::storage::ItemKey;

/// A table, or one of its indexes.
pub(in super::super) struct Source(Option<IndexSchema>);

impl Source {
    /// Returns the table, or its index of this name if it has one.
    pub fn named(schema: &TableSchema, index: Option<&str>) -> Option<Self> {
        let Some(name) = index else { return Some(Self(None)) };
        let index = schema.indexes.iter().find(|index| index.name.as_str() == name);
        index.map(|index| Self(Some(index.clone())))
    }

    /// Returns the source that a request names. `operation`: `Query` or `Scan`.
    pub fn of(
        operation: &str,
        input: Input<'_>,
        schema: &TableSchema,
        world: &World,
    ) -> Result<Self> {
        let name = input.text("IndexName");
        if name.is_some_and(|name| vectors::has_index(&schema.settings, name)) {
            return Err(ApiError::validation(format!(
                "{operation} operation not supported on this index type."
            )));
        }
        let source = Self::named(schema, name).ok_or_else(|| {
            let name = name.unwrap_or_default();
            ApiError::validation(format!("The table does not have the specified index: {name}"))
        })?;
        if source.global().is_some() && input.flag("ConsistentRead") == Some(true) {
            return Err(ApiError::validation(
                "Consistent reads are not supported on global secondary indexes",
            ));
        }
        source.check_filled(schema, world)?;
        Ok(source)
    }

    /// Refuses an index that lacks items of its table.
    pub fn check_filled(&self, schema: &TableSchema, world: &World) -> Result<()> {
        match self.global().filter(|index| world.is_backfilling(&schema.name, &index.name)) {
            None => Ok(()),
            Some(index) => Err(ApiError::validation(format!(
                "Cannot read from backfilling global secondary index: {}",
                index.name
            ))),
        }
    }

    pub fn index(&self) -> Option<&IndexSchema> {
        self.0.as_ref()
    }

    /// Returns the index, if it is a global one.
    pub fn global(&self) -> Option<&IndexSchema> {
        self.index().filter(|index| index.is_global())
    }

    /// Returns the request for the first page of a span, with the `Limit` and the `ConsistentRead`
    /// of `input`.
    pub fn first_page(&self, input: Input<'_>, schema: &TableSchema, span: Span) -> PageRequest {
        PageRequest {
            source: match self.global() {
                Some(index) => TableName::of_index(&schema.name, &index.name),
                None => schema.name.clone(),
            },
            span,
            reverse: false,
            after: None,
            limit: limit(input),
            bytes: PageRequest::MOST_BYTES,
            freshness: Freshness::of(input.flag("ConsistentRead").unwrap_or_default()),
            local: self.local(None),
        }
    }

    /// Returns the attributes of the partition key and of the sort key.
    pub fn keys<'a>(&'a self, schema: &'a TableSchema) -> (&'a [KeyAttribute], &'a [KeyAttribute]) {
        match self.index() {
            Some(index) => (&index.partition, &index.sort),
            None => (std::slice::from_ref(&schema.partition_key), schema.sort_key.as_slice()),
        }
    }

    /// Returns the attributes of its own key and of the table's, each once.
    pub fn all_keys<'a>(&'a self, schema: &'a TableSchema) -> Vec<&'a KeyAttribute> {
        let mut attributes: Vec<&KeyAttribute> = schema.key_attributes().collect();
        for attribute in self.index().into_iter().flat_map(IndexSchema::key_attributes) {
            if attributes.iter().all(|other| other.name != attribute.name) {
                attributes.push(attribute);
            }
        }
        attributes
    }

    /// Returns the order of a local index, if it is one. The page is then read from the table, in
    /// this order. `after`: the value of the index's sort key in the item after which a query
    /// continues.
    pub fn local(&self, after: Option<KeyValue>) -> Option<LocalOrder> {
        let index = self.index().filter(|index| !index.is_global())?;
        index.sort.first().map(|attribute| LocalOrder { attribute: attribute.clone(), after })
    }

    /// Returns the attributes that the index projects; `None`: all.
    pub fn projected<'a>(&'a self, schema: &'a TableSchema) -> Option<Vec<&'a str>> {
        let included: &[Box<str>] = match &self.index()?.projection {
            Projected::All => return None,
            Projected::KeysOnly => &[],
            Projected::Include(names) => names,
        };
        let keys = self.all_keys(schema).into_iter().map(|key| &*key.name);
        Some(keys.chain(included.iter().map(|name| &**name)).collect())
    }

    /// Returns the `ExclusiveStartKey` that continues after an item of this page.
    pub fn start_key(&self, schema: &TableSchema, page: &Page, last: &ItemKey) -> Option<Item> {
        let Some(index) = self.index() else { return Some(key_item(schema, last.key())) };
        if !index.is_global() {
            let mut key = key_item(schema, last.key());
            let (_, item) = page.items.iter().rev().find(|(key, _)| key == last)?;
            for attribute in &index.sort {
                if let Some(value) = item.get(&attribute.name) {
                    key.insert(attribute.name.clone(), value.clone());
                }
            }
            return Some(key);
        }
        let entry = decode_key(schema, index, last.key())?;
        let mut key = key_item(schema, &entry.base);
        let values = entry.partition.into_iter().chain(entry.sort);
        for (attribute, value) in index.key_attributes().zip(values) {
            key.insert(attribute.name.clone(), AttributeValue::from(value));
        }
        Some(key)
    }
}
