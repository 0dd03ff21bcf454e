//! Finds items by conditions: chooses GetItem, a Query on the table or an index, or a Scan.
//!
//! Each choice returns the items that a Scan with all conditions as its filter would. So an index is
//! passed over if it is backfilling, lacks attributes, or lacks an item that may match.
//!
//! Caveat: a global index is eventually consistent. If updates are pending, the plan says so.

#[cfg(test)]
mod tests;
mod words;

use std::num::NonZeroU32;

use super::table::{Attributes, stored};
use super::tables::{Clause, Object, PlaceholderWriter, Request, Source, TESTS, literal};
use crate::session::{PageSession, Query};
use crate::text;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::{
    AttributeValue, IndexSchema, Item, KeyAttribute, KeyFault, KeyKind, KeyValue,
    MAX_SORT_KEY_BYTES, Projected, TableName, TableSchema,
};
use ringscope_engine::sim::{LATEST, World};

/// The number of [`TESTS`] that a key condition allows.
const KEY_TESTS: usize = 7;

/// The order and the number of the items that are wanted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Order {
    /// Whether the greatest sort key comes first.
    pub is_newest_first: bool,
    /// The text of the field. If it is empty, there is no limit.
    pub limit: String,
}

impl Order {
    /// Who wants the newest items rarely wants all. So this fills in an empty limit.
    pub fn set_newest_first(&mut self, is_on: bool) {
        self.is_newest_first = is_on;
        if is_on && self.limit.trim().is_empty() {
            self.limit = LATEST.to_string();
        }
    }

    fn limit(&self) -> Result<Option<NonZeroU32>> {
        let limit = Some(self.limit.trim()).filter(|it| !it.is_empty()).map(str::parse).transpose();
        limit.map_err(|_| Error::invalid(text!("Limit: enter a whole number from 1, or nothing.")))
    }
}

pub struct Plan {
    /// The operation and what it reads, such as "Query on by-genre".
    pub title: String,
    pub reason: String,
    /// The keys of a new index that would make a Query of this Scan.
    pub wanted_index: Option<Vec<KeyAttribute>>,
    /// Whether a later search may do better, because an index is backfilling or has pending updates.
    pub is_early: bool,
    pub awaits_backfill: bool,
    operation: &'static str,
    body: Object,
}

impl Plan {
    /// Returns the request for the page after a `LastEvaluatedKey`, or for the first page.
    pub fn request(&self, start: Option<&str>) -> Request {
        let mut body = self.body.clone();
        if let Some(start) = start {
            body.member("ExclusiveStartKey", start);
        }
        Request { operation: self.operation.to_owned(), body: body.end() }
    }
}

/// A condition with the type of its values: the attribute's own if they can have it, or else none, and
/// then each is guessed.
#[derive(PartialEq)]
struct Term {
    clause: Clause,
    kind: Option<KeyKind>,
    /// The attribute's own type, if no item can match because the values cannot have it.
    mismatch: Option<KeyKind>,
}

impl Term {
    fn of(clause: &Clause, attributes: &[(String, Option<KeyKind>)]) -> Self {
        let named = |name: &str| attributes.iter().find(|(other, _)| other == name);
        let known = named(&clause.attribute).or_else(|| named(clause.attribute.trim()));
        let attribute = known.map_or(clause.attribute.trim(), |it| &it.0).to_owned();
        let own = known.and_then(|it| it.1);
        let kind = own.filter(|_| clause.expression(&mut Default::default(), own).is_ok());
        let is_text = clause.test == "begins_with" && kind != Some(KeyKind::B);
        let kind = if is_text { Some(KeyKind::S) } else { kind };
        let is_in_number = clause.test == "contains" && own == Some(KeyKind::N);
        let mismatch = own.filter(|_| kind != own || is_in_number);
        Self { clause: Clause { attribute, ..clause.clone() }, kind, mismatch }
    }

    fn value(&self) -> Option<AttributeValue> {
        literal("", &self.clause.value, self.kind).ok()
    }

    fn is_equality(&self) -> bool {
        self.clause.test == "="
    }

    /// Whether DynamoDB accepts this as the condition on a key.
    fn suits(&self, key: &KeyAttribute) -> bool {
        let Clause { test, value, other, .. } = &self.clause;
        let fits = |text| {
            literal("", text, self.kind)
                .is_ok_and(|value| KeyFault::of(key, &value, MAX_SORT_KEY_BYTES).is_none())
        };
        let is_allowed = TESTS[..KEY_TESTS].iter().any(|(word, _)| word == test);
        is_allowed && fits(value) && (test != "between" || fits(other))
    }
}

/// Joins `≥` and `≤` on one attribute into `between`, because a key takes only one condition.
fn join_bounds(terms: &mut Vec<Term>) -> Option<()> {
    let bound = |term: &Term| KeyValue::try_from(term.value()?).ok();
    let is_range = |from: &Term, to: &Term| {
        [&*from.clause.test, &*to.clause.test] == [">=", "<="]
            && (&from.clause.attribute, from.kind) == (&to.clause.attribute, to.kind)
            && bound(from).zip(bound(to)).is_some_and(|(a, b)| a.kind() == b.kind() && a <= b)
    };
    let upper = |from: usize| terms.iter().position(|to| is_range(&terms[from], to));
    let (from, to) = (0..terms.len()).find_map(|from| Some((from, upper(from)?)))?;
    terms[from].clause.other = terms[to].clause.value.clone();
    terms[from].clause.test = "between".to_owned();
    terms.remove(to);
    join_bounds(terms)
}

/// Returns the key condition of a Query, or why there can be none. `None` if the conditions do not
/// give the partition key.
fn key_terms<'a>(
    source: &Source,
    terms: &'a [Term],
) -> Option<std::result::Result<Vec<&'a Term>, String>> {
    let on = |key: &KeyAttribute| -> Vec<&Term> {
        terms.iter().filter(|term| *term.clause.attribute == *key.name).collect()
    };
    source.partition.iter().all(|key| on(key).into_iter().any(Term::is_equality)).then_some(())?;
    let mut used: Vec<&Term> = Vec::new();
    for (at, key) in source.partition.iter().chain(&source.sort).enumerate() {
        let follows_equalities = used.len() == at && used.iter().all(|term| term.is_equality());
        match on(key)[..] {
            [] => {}
            [term] if follows_equalities && term.suits(key) => used.push(term),
            // The filter of a Query must not name a key.
            _ => {
                let name = &key.name;
                return Some(Err(text!("A Query cannot test its key {name} in this way.", name)));
            }
        }
    }
    Some(Ok(used))
}

/// Returns why a Query on an index would return other items than a Scan.
fn flaw(
    world: &World,
    schema: &TableSchema,
    index: &IndexSchema,
    keys: &[&Term],
) -> Option<String> {
    let may_match = |item: &Item| {
        keys.iter().all(|term| match item.get(&term.clause.attribute) {
            Some(value) => !term.is_equality() || term.value().as_ref() == Some(value),
            None => false,
        })
    };
    let name = &index.name;
    if index.projection != Projected::All {
        Some(text!("The index {name} does not store all attributes.", name))
    } else if index.is_global() && world.is_backfilling(&schema.name, name) {
        Some(text!("The index {name} is still backfilling.", name))
    } else {
        let lacks =
            stored(world, schema).any(|it| index.entry(schema, it).is_none() && may_match(it));
        lacks.then(|| text!("The index {name} lacks the items without its sort key.", name))
    }
}

/// Returns the keys of a new index for these conditions: an equality, and another comparison if any.
fn wanted_index(schema: &TableSchema, terms: &[Term]) -> Option<Vec<KeyAttribute>> {
    let key = |term: &Term| {
        let key = KeyAttribute::new(&*term.clause.attribute, term.kind?);
        let is_alone = terms.iter().filter(|it| *it.clause.attribute == *key.name).count() == 1;
        (is_alone && term.suits(&key) && !key.name.contains(['.', '[', '+'])).then_some(key)
    };
    let partition = terms.iter().filter(|term| term.is_equality()).find_map(key)?;
    let sort = terms.iter().filter_map(key).find(|key| *key != partition);
    let keys: Vec<_> = [partition].into_iter().chain(sort).collect();
    let mut whole = schema.indexes.iter().filter(|it| it.projection == Projected::All);
    let exists = keys[0] == schema.partition_key || whole.any(|it| it.key_attributes().eq(&keys));
    (!exists).then_some(keys)
}

/// How the items are read: by which key of the table or of an index, and with which filter.
struct Access<'a> {
    schema: &'a TableSchema,
    index: Option<&'a IndexSchema>,
    /// The key condition, which a Scan lacks.
    keys: Vec<&'a Term>,
    filter: Vec<&'a Term>,
    /// Why a longer key condition cannot be used.
    obstacle: Option<String>,
}

impl<'a> Access<'a> {
    /// Chooses the longest key condition. Among equals, it prefers one with the wanted order, and then that of
    /// the table.
    fn choose(world: &World, schema: &'a TableSchema, terms: &'a [Term], order: &Order) -> Self {
        let mut best = Self { schema, index: None, keys: vec![], filter: vec![], obstacle: None };
        for index in [None].into_iter().chain(schema.indexes.iter().map(Some)) {
            let source = Source::of(schema, index.map_or("", |it| it.name.as_str()));
            let orders = order.is_newest_first && !source.sort.is_empty() && !best.has_order();
            match key_terms(&source, terms) {
                _ if best.has_primary_key() => break,
                Some(Ok(keys)) if (keys.len(), orders) > (best.keys.len(), false) => {
                    match index.and_then(|it| flaw(world, schema, it, &keys)) {
                        None => (best.index, best.keys) = (index, keys),
                        flaw => best.obstacle = flaw,
                    }
                }
                Some(Err(why)) => best.obstacle = best.obstacle.or(Some(why)),
                _ => {}
            }
        }
        best.filter = terms.iter().filter(|term| !best.keys.contains(term)).collect();
        best
    }

    fn has_primary_key(&self) -> bool {
        self.index.is_none()
            && self.keys.len() == self.schema.key_attributes().count()
            && self.keys.iter().all(|term| term.is_equality())
    }

    /// Whether the items come in the order of a sort key.
    fn has_order(&self) -> bool {
        !self.is_scan()
            && self.index.map_or(self.schema.sort_key.is_some(), |it| !it.sort.is_empty())
    }

    fn is_get(&self) -> bool {
        self.has_primary_key() && self.filter.is_empty()
    }

    fn is_scan(&self) -> bool {
        self.keys.is_empty()
    }

    fn operation(&self) -> &'static str {
        match self {
            it if it.is_get() => "GetItem",
            it if it.is_scan() => "Scan",
            _ => "Query",
        }
    }

    /// Whether updates of the chosen index are pending.
    fn lags(&self, world: &World) -> bool {
        let entries = self.index.map(|index| TableName::of_index(&self.schema.name, &index.name));
        world.index_updates().any(|(.., key, _)| Some(key.table()) == entries.as_ref())
    }

    /// Whether a backfill may turn this Scan into a Query.
    fn awaits_backfill(&self, world: &World) -> bool {
        let is_filling = |index: &IndexSchema| world.is_backfilling(&self.schema.name, &index.name);
        self.is_scan() && self.obstacle.is_some() && self.schema.indexes.iter().any(is_filling)
    }

    /// Returns the request's body. `attributes` are the names that the table is known to have.
    fn body(&self, attributes: impl Iterator<Item = String>, order: &Order) -> Result<Object> {
        let mut body = Object::new();
        body.text("TableName", self.schema.name.as_str());
        body.some_text("IndexName", self.index.map_or("", |it| it.name.as_str()));
        if self.is_get() {
            let key = self.keys.iter().filter_map(|it| Some((&*it.clause.attribute, it.value()?)));
            body.member("Key", &key.collect::<Item>().to_dynamodb_json());
        } else {
            let mut writer = PlaceholderWriter::knowing(attributes);
            for (name, terms) in
                [("KeyConditionExpression", &self.keys), ("FilterExpression", &self.filter)]
            {
                let terms = terms.iter().map(|it| it.clause.expression(&mut writer, it.kind));
                body.some_text(name, &terms.collect::<Result<Vec<_>>>()?.join(" AND "));
            }
            writer.write(&mut body);
            if order.is_newest_first && self.has_order() {
                body.member("ScanIndexForward", "false");
            }
            // Without an order, the first items would be any, and not the newest.
            if let Some(limit) =
                order.limit()?.filter(|_| self.has_order() || !order.is_newest_first)
            {
                body.member("Limit", &limit.to_string());
            }
        }
        body.text("ReturnConsumedCapacity", "TOTAL");
        Ok(body)
    }
}

/// Plans the search for the items that meet all conditions. Rows without an attribute are ignored.
pub struct Find<'a>(pub &'a TableSchema, pub &'a [Clause], pub &'a Order);

impl Query for Find<'_> {
    type View = Result<Plan>;

    fn view(self, session: &PageSession) -> Result<Plan> {
        let (Self(schema, clauses, order), world) = (self, session.world());
        let attributes = Attributes(schema).view(session);
        let clauses = clauses.iter().filter(|it| !it.attribute.trim().is_empty());
        let mut terms: Vec<Term> = clauses.map(|it| Term::of(it, &attributes)).collect();
        join_bounds(&mut terms);
        let access = Access::choose(world, schema, &terms, order);
        let lags = access.lags(world);
        Ok(Plan {
            title: words::title(&access),
            reason: words::reason(&access, lags)
                + &words::order(&access, order)
                + &words::warnings(&terms),
            wanted_index: wanted_index(schema, &terms).filter(|_| access.is_scan()),
            is_early: lags || access.awaits_backfill(world),
            awaits_backfill: access.awaits_backfill(world),
            operation: access.operation(),
            body: access.body(attributes.into_iter().map(|(name, _)| name), order)?,
        })
    }
}
