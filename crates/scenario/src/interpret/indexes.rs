//! The lines about secondary indexes and expiry.

use crate::schema::undeclared;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::{
    Expiry, IndexKind, IndexName, IndexSchema, KeyAttribute, KeyKind, Projected, TableName,
    TableSchema,
};
use ringscope_engine::sim::{Alteration, Command, World};
use ringscope_syntax::Line;

/// Returns the engine's commands for a line about indexes or expiry, or `None` for any other line.
pub(super) fn alterations(world: &World, line: &Line) -> Result<Option<Vec<Command>>> {
    if let Line::Expire { table, attribute, hide } = line {
        let hides = hide.unwrap_or_default();
        let expiry =
            (attribute != "off").then(|| Expiry { attribute: (**attribute).into(), hides });
        let table = TableName::new(table)?;
        return Ok(Some(vec![Command::Alter(table, Alteration::TimeToLive(expiry))]));
    }
    let Line::Index { table, name, partition, sort, project, local } = line else {
        return Ok(None);
    };
    if table == "drop" {
        let index = partition.as_deref().ok_or_else(|| {
            Error::invalid("name the table and the index, such as: index drop Airports by-state")
        })?;
        let change = Alteration::DropIndex(IndexName::new(index)?);
        return Ok(Some(vec![Command::Alter(TableName::new(name)?, change)]));
    }
    let table = TableName::new(table)?;
    let mut commands = Vec::new();
    let schema = match world.table(&table) {
        Some(schema) => schema.clone(),
        None => undeclared(table.as_str())?,
    };
    if world.table(&table).is_none() {
        commands.push(Command::DefineTable(schema.clone()));
    }
    let local = local.unwrap_or_default();
    let first = partition.as_deref().ok_or_else(|| {
        Error::invalid(
            "name the key attributes of the index, such as: index Airports by-state state city",
        )
    })?;
    // A local index has the partition key of its table, so a single argument is its sort key.
    let (partition, sort) = match (local, sort) {
        (true, None) => (vec![schema.partition_key.clone()], attributes(&schema, first)?),
        (true, Some(_)) => (attributes(&schema, first)?, sort_of(&schema, sort.as_deref())?),
        (false, _) => (attributes(&schema, first)?, sort_of(&schema, sort.as_deref())?),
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
    commands.push(Command::Alter(table, change));
    Ok(Some(commands))
}

fn sort_of(schema: &TableSchema, text: Option<&str>) -> Result<Vec<KeyAttribute>> {
    text.map_or(Ok(Vec::new()), |text| attributes(schema, text))
}

/// Parses key attributes, such as `state+city` or `height:N`. Without a type, an attribute of the
/// table's key has its type there, and any other is a string.
fn attributes(schema: &TableSchema, text: &str) -> Result<Vec<KeyAttribute>> {
    let attribute = |text: &str| {
        let (name, kind) = match text.rsplit_once(':') {
            Some((name, "S")) => (name, Some(KeyKind::S)),
            Some((name, "N")) => (name, Some(KeyKind::N)),
            Some((name, "B")) => (name, Some(KeyKind::B)),
            _ => (text, None),
        };
        if name.is_empty() || name.len() > 255 {
            return Err(Error::invalid("the name of a key attribute must have 1 to 255 bytes"));
        }
        let known = schema.key_attributes().find(|attribute| *attribute.name == *name);
        let kind = kind.or(known.map(|it| it.kind)).unwrap_or(KeyKind::S);
        Ok(KeyAttribute::new(name, kind))
    };
    text.split('+').map(attribute).collect()
}
