//! Keys and indexes as requests define them.

use crate::error::{ApiError, Result};
use crate::input::{Input, first_duplicate};
use ringscope_engine::data::{IndexKind, IndexName, IndexSchema, KeyAttribute, KeyKind, Projected};

/// Maximum throughput that a request can ask for, in capacity units.
const MAX_UNITS: i64 = 1_000_000_000_000;

/// The attributes that keys can use, and their types.
pub(crate) struct Definitions(Vec<(Box<str>, KeyKind)>);

impl Definitions {
    pub fn of(input: Input<'_>) -> Self {
        let definitions = input.structures("AttributeDefinitions").map(|definition| {
            let kind = match definition.required("AttributeType") {
                "N" => KeyKind::N,
                "B" => KeyKind::B,
                _ => KeyKind::S,
            };
            (definition.required("AttributeName").into(), kind)
        });
        Self(definitions.collect())
    }

    pub fn of_keys(keys: Vec<KeyAttribute>) -> Self {
        Self(keys.into_iter().map(|key| (key.name, key.kind)).collect())
    }

    /// Refuses two definitions of one attribute.
    pub fn check_once(&self) -> Result<()> {
        let mut names = self.0.iter().enumerate();
        match names.find(|(at, (name, _))| self.0[..*at].iter().any(|(other, _)| other == name)) {
            Some((_, (name, _))) => Err(twice(name)),
            None => Ok(()),
        }
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn kind(&self, name: &str) -> Option<KeyKind> {
        self.0.iter().find(|(defined, _)| **defined == *name).map(|(_, kind)| *kind)
    }

    /// Formats the names of the attributes: `[a, b]`.
    pub fn listed(&self) -> String {
        listed(self.0.iter().map(|(name, _)| &**name))
    }
}

/// Formats names: `[a, b]`.
pub(crate) fn listed<'a>(names: impl Iterator<Item = &'a str>) -> String {
    format!("[{}]", names.collect::<Vec<_>>().join(", "))
}

/// A key schema: its partition key attributes and its sort key attributes.
pub(crate) struct Keys {
    pub partition: Vec<KeyAttribute>,
    pub sort: Vec<KeyAttribute>,
}

impl Keys {
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.partition.iter().chain(&self.sort).map(|attribute| &*attribute.name)
    }

    /// Reads `KeySchema`. `most`: how many attributes each of the two keys can have.
    pub fn of(input: Input<'_>, definitions: &Definitions, most: usize) -> Result<Self> {
        let keys = input.structures("KeySchema");
        let keys = keys.map(|key| (key.required("AttributeName"), key.required("KeyType")));
        let keys: Vec<(&str, &str)> = keys.collect();
        if keys.iter().any(|(name, _)| definitions.kind(name).is_none()) {
            return Err(ApiError::invalid(format!(
                "Some index key attributes are not defined in AttributeDefinitions. Keys: {}, \
                 AttributeDefinitions: {}",
                listed(keys.iter().map(|(name, _)| *name)),
                definitions.listed()
            )));
        }
        let is_global = most > 1;
        if is_global {
            check_first(&keys)?;
        }
        check_names(&keys, is_global)?;
        let hashes = check_roles(&keys, most)?;
        let attribute = |(name, _): &(&str, &str)| {
            KeyAttribute::new(*name, definitions.kind(name).unwrap_or(KeyKind::S))
        };
        let (partition, sort) = keys.split_at(hashes);
        let all = |keys: &[(&str, &str)]| keys.iter().map(attribute).collect();
        Ok(Self { partition: all(partition), sort: all(sort) })
    }
}

fn twice(name: &str) -> ApiError {
    ApiError::validation(format!("Attribute Name is duplicated: {name}"))
}

fn wrong_roles<T>(what: &str) -> Result<T> {
    Err(ApiError::validation(format!("Invalid KeySchema: {what}")))
}

/// Refuses a key schema that does not begin with a partition key attribute.
fn check_first(keys: &[(&str, &str)]) -> Result<()> {
    match keys.first() {
        Some((_, "HASH")) => Ok(()),
        _ => wrong_roles("The first KeySchemaElement is not a HASH key type"),
    }
}

/// Refuses a key schema that contains an attribute twice. Its elements are names and roles.
fn check_names(keys: &[(&str, &str)], is_global: bool) -> Result<()> {
    for (at, (name, role)) in keys.iter().enumerate() {
        match keys[..at].iter().find(|(other, _)| other == name) {
            None => {}
            Some((_, other)) if other == role && !is_global => return Err(twice(name)),
            Some((_, other)) if other != role && keys.len() == 2 => {
                return Err(ApiError::validation(
                    "Both the Hash Key and the Range Key element in the KeySchema have the same name",
                ));
            }
            Some(_) => {
                return Err(ApiError::validation(
                    "The KeySchema contains multiple key attributes with the same name",
                ));
            }
        }
    }
    Ok(())
}

/// Checks the roles in a key schema, and returns the number of partition key attributes, which come
/// first. `most`: how many attributes each of the two keys can have.
fn check_roles(keys: &[(&str, &str)], most: usize) -> Result<usize> {
    let hashes = keys.iter().take_while(|(_, role)| *role == "HASH").count();
    let is_mixed = keys[hashes..].iter().any(|(_, role)| *role != "RANGE");
    check_first(keys)?;
    let too_many = |role: &str| {
        Err(ApiError::invalid(format!(
            "The KeySchema exceeds the maximum allowed number of {role} key attributes"
        )))
    };
    match () {
        () if most == 1 && (hashes > 1 || is_mixed) => {
            wrong_roles("The second KeySchemaElement is not a RANGE key type")
        }
        () if is_mixed => Err(ApiError::invalid(
            "All HASH key attributes must precede RANGE key attributes in the KeySchema",
        )),
        () if hashes > most => too_many("HASH"),
        () if keys.len() - hashes > most => too_many("RANGE"),
        () => Ok(hashes),
    }
}

/// Reads a secondary index. The caller checks what its kind requires of the keys.
pub(crate) fn index(input: Input<'_>, kind: IndexKind, keys: Keys) -> Result<IndexSchema> {
    let name = IndexName::new(input.required("IndexName"))?;
    let projection = projected(input)?;
    let Keys { partition, sort } = keys;
    Ok(IndexSchema { name, kind, partition, sort, projection, throughput: None })
}

pub(crate) fn projected(input: Input<'_>) -> Result<Projected> {
    let Some(projection) = input.inside("Projection") else { return Ok(Projected::All) };
    let kind = projection.text("ProjectionType").unwrap_or("null");
    let names: Vec<Box<str>> = projection.texts("NonKeyAttributes").map(Box::from).collect();
    let refuse = |what: String| Err(ApiError::invalid(what));
    if let Some(name) = first_duplicate(&names) {
        return refuse(format!("Duplicate element in NonKeyAttributes: {name}"));
    }
    match (kind, names.is_empty()) {
        ("null", _) => refuse("Unknown ProjectionType: null".to_owned()),
        ("INCLUDE", true) => {
            refuse("ProjectionType is INCLUDE, but NonKeyAttributes is not specified".to_owned())
        }
        ("INCLUDE", false) => Ok(Projected::Include(names)),
        (kind, false) => {
            refuse(format!("ProjectionType is {kind}, but NonKeyAttributes is specified"))
        }
        ("KEYS_ONLY", true) => Ok(Projected::KeysOnly),
        _ => Ok(Projected::All),
    }
}

/// Reads `ProvisionedThroughput`: read and write units, within their bounds. `of` ends the message.
pub(crate) fn units(input: Input<'_>, of: &str) -> Result<Option<(u64, u64)>> {
    units_in(input.inside("ProvisionedThroughput"), of)
}

/// As [`units`], given the throughput itself.
pub(crate) fn units_in(throughput: Option<Input<'_>>, of: &str) -> Result<Option<(u64, u64)>> {
    let Some(throughput) = throughput else { return Ok(None) };
    let unit = |name: &str| match throughput.integer(name).unwrap_or(1) {
        given if given > MAX_UNITS => Err(ApiError::validation(format!(
            "Given value {given} for {name} is out of bounds{of}"
        ))),
        given => Ok(given.unsigned_abs()),
    };
    Ok(Some((unit("ReadCapacityUnits")?, unit("WriteCapacityUnits")?)))
}

pub(crate) const NO_UNITS_ALLOWED: &str = "Neither ReadCapacityUnits nor WriteCapacityUnits can \
    be specified when BillingMode is PAY_PER_REQUEST";
pub(crate) const UNITS_WANTED: &str = "ReadCapacityUnits and WriteCapacityUnits must both be \
    specified when BillingMode is PROVISIONED";

/// Returns the error for an index that the source does not have.
pub(crate) fn no_match(name: &str) -> ApiError {
    ApiError::validation(format!(
        "Index {name} does not match a secondary index that existed in the source table and cannot be \
         created during the restore operation"
    ))
}

/// Puts the names of projected attributes into one order, because theirs does not matter.
pub(crate) fn sorted(mut projection: Projected) -> Projected {
    if let Projected::Include(names) = &mut projection {
        names.sort();
    }
    projection
}
