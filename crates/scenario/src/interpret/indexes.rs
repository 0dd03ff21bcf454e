//! The lines about secondary indexes and expiry.

use crate::schema::{name_and_type, schema_of};
use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::{
    Expiry, IndexKind, IndexName, IndexSchema, KeyAttribute, KeyKind, Projected, TableName,
    TableSchema,
};
use ringscope_engine::sim::{Alteration, Command, World};
use ringscope_syntax::Line;

/// Returns the engine's commands for an `expire` or `index` line.
pub(super) fn alterations(world: &World, line: &Line) -> Result<Vec<Command>> {
    if let Line::Expire { table, attribute, hide } = line {
        let hides = hide.unwrap_or_default();
        let expiry =
            (attribute != "off").then(|| Expiry { attribute: (**attribute).into(), hides });
        return Ok(vec![Command::Alter(TableName::new(table)?, Alteration::TimeToLive(expiry))]);
    }
    let Line::Index { table, name, partition, sort, project, local } = line else {
        return Ok(Vec::new());
    };
    if table == "drop" {
        let index = partition.as_deref().ok_or_else(|| {
            Error::invalid("name the table and the index, such as: index drop Airports by-state")
        })?;
        let change = Alteration::DropIndex(IndexName::new(index)?);
        return Ok(vec![Command::Alter(TableName::new(name)?, change)]);
    }
    let (schema, is_new) = schema_of(world, table)?;
    let local = local.unwrap_or_default();
    let first = partition.as_deref().ok_or_else(|| {
        Error::invalid(
            "name the key attributes of the index, such as: index Airports by-state state city",
        )
    })?;
    // A local index has the partition key of its table, so a single argument is its sort key.
    let (partition, sort) = match sort {
        None if local => (vec![schema.partition_key.clone()], attributes(&schema, first)?),
        None => (attributes(&schema, first)?, Vec::new()),
        Some(sort) => (attributes(&schema, first)?, attributes(&schema, sort)?),
    };
    let projection = match project.as_deref() {
        None | Some("all") => Projected::All,
        Some("keys") => Projected::KeysOnly,
        Some(names) => Projected::Include(names.split([',', '+']).map(Box::from).collect()),
    };
    let kind = if local { IndexKind::Local } else { IndexKind::Global };
    let name = IndexName::new(name)?;
    let index = IndexSchema { name, kind, partition, sort, projection, throughput: None };
    let change = Alteration::AddIndex(index);
    change.of(&schema)?;
    let alter = Command::Alter(schema.name.clone(), change);
    Ok(is_new.then_some(Command::DefineTable(schema)).into_iter().chain([alter]).collect())
}

/// Parses key attributes, such as `state+city` or `height:N`. Without a type, an attribute of the
/// table's key has its type there, and any other is a string.
fn attributes(schema: &TableSchema, text: &str) -> Result<Vec<KeyAttribute>> {
    let attribute = |text: &str| {
        let (name, kind) = name_and_type(text);
        if name.is_empty() || name.len() > 255 {
            return Err(Error::invalid("the name of a key attribute must have 1 to 255 bytes"));
        }
        let known = schema.key_attributes().find(|attribute| *attribute.name == *name);
        let kind = kind.or(known.map(|it| it.kind)).unwrap_or(KeyKind::S);
        Ok(KeyAttribute::new(name, kind))
    };
    text.split('+').map(attribute).collect()
}
