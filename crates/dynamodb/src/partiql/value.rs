//! Values in statements.
//!
//! ```text
//! value = 'text' | 1.5e3 | true | false | null | [ value, … ] | { 'name': value, … } | << member, … >>
//! ```
//!
//! A set (`<< >>`) contains strings or numbers. Binary values, and sets of them, can only be passed
//! as parameters. A `?` is a whole value, never a part of one.

use std::fmt;

use super::parser::refuse;
use super::token::SourceSpan;
use super::translator::Translator;
use super::tree::{Kind, Node, NodeId, Numeral};
use crate::error::{ApiError, Result};
use crate::value::number;
use ringscope_engine::data::{AttributeValue, Item, MAX_NESTING, Number, Set};
use ringscope_engine::expression::{Part, Rejection};

/// The path to a value inside another one, as errors show it: `root.a[1]`.
#[derive(Default)]
struct Route(Vec<Part>);

impl fmt::Display for Route {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("root")?;
        self.0.iter().try_for_each(|part| match part {
            Part::Name(name) => write!(f, ".{name}"),
            Part::Index(index) => write!(f, "[{index}]"),
        })
    }
}

impl Translator<'_> {
    /// Returns a literal, or the value of a parameter.
    pub fn value(&self, id: NodeId) -> Result<AttributeValue> {
        self.value_at(id, &mut Route::default())
    }

    /// Returns the item of an INSERT. Each of its attributes is a value of its own, so it can be a
    /// parameter.
    pub fn item(&self, id: NodeId) -> Result<Item> {
        let mut item = Item::new();
        for member in self.nodes[id].operands.chunks(2) {
            let place = self.nodes[member[0]].place;
            let name = self.member_name(member[0], &item, &Route::default(), place)?;
            item.insert(name, self.value(member[1])?);
        }
        Ok(item)
    }

    fn value_at(&self, id: NodeId, route: &mut Route) -> Result<AttributeValue> {
        let Node { kind, place, operands } = &self.nodes[id];
        let is_root = route.0.is_empty();
        let label = match kind {
            Kind::Parameter(at) if is_root => {
                return self.parameters.get(*at).cloned().ok_or_else(|| {
                    ApiError::validation(
                        "Number of parameters in request and statement don't match.",
                    )
                });
            }
            Kind::Text(text) => return Ok(AttributeValue::S(text.clone())),
            Kind::Number(numeral) => return number_of(numeral, route, *place).map(Into::into),
            Kind::Bool(value) => return Ok((*value).into()),
            Kind::Null => return Ok(AttributeValue::NULL),
            Kind::List | Kind::Tuple if route.0.len() >= MAX_NESTING => {
                return refuse(Rejection::TooDeep.message());
            }
            Kind::List => return self.list(operands, route),
            Kind::Tuple => return self.map(operands, route, *place),
            Kind::Bag => return self.set(operands, route),
            Kind::Ion(ion_type) => {
                return refuse(format!(
                    "Ion Literals are not supported: {ion_type} under key {route} at {place}"
                ));
            }
            Kind::Name(name) if is_root => name,
            Kind::Call(name) => name,
            _ => kind.label().unwrap_or("Operator"),
        };
        refuse(format!("Unsupported data type: {label} under key {route} at {place}"))
    }

    /// Returns a value inside another one.
    fn element(&self, id: NodeId, route: &mut Route, part: Part) -> Result<AttributeValue> {
        route.0.push(part);
        let value = self.value_at(id, route);
        route.0.pop();
        value
    }

    fn list(&self, elements: &[NodeId], route: &mut Route) -> Result<AttributeValue> {
        let elements = elements.iter().zip(0..);
        let elements = elements.map(|(id, index)| self.element(*id, route, Part::Index(index)));
        elements.collect::<Result<_>>().map(AttributeValue::L)
    }

    fn map(
        &self,
        operands: &[NodeId],
        route: &mut Route,
        place: SourceSpan,
    ) -> Result<AttributeValue> {
        let mut map = Item::new();
        for member in operands.chunks(2) {
            let name = self.member_name(member[0], &map, route, place)?;
            map.insert(name.clone(), self.element(member[1], route, Part::Name(name))?);
        }
        Ok(AttributeValue::M(map))
    }

    /// Returns the name of a map's next member. `of_duplicate`: the place in the error if the map
    /// has this name already.
    fn member_name(
        &self,
        id: NodeId,
        map: &Item,
        route: &Route,
        of_duplicate: SourceSpan,
    ) -> Result<Box<str>> {
        let Node { kind, place, .. } = &self.nodes[id];
        match kind {
            Kind::Text(name) if map.get(name).is_none() => Ok(name.clone()),
            Kind::Text(name) => refuse(format!(
                "Duplicate keys in tuple. Key: {name} under {route} at {of_duplicate}"
            )),
            _ => refuse(format!(
                "Tuple keys must be of type String. Actual type: {} under {route} at {place}",
                kind.label().unwrap_or("Operator")
            )),
        }
    }

    fn set(&self, members: &[NodeId], route: &Route) -> Result<AttributeValue> {
        let (mut texts, mut numbers) = (Vec::new(), Vec::new());
        for Node { kind, place, .. } in members.iter().map(|id| &self.nodes[*id]) {
            match kind {
                Kind::Text(text) => texts.push(text.clone()),
                Kind::Number(numeral) => numbers.push(number_of(numeral, route, *place)?),
                _ => return refuse(format!("{NO_MEMBER} at {place}")),
            }
        }
        let members = texts.join(", ");
        match (texts.is_empty(), numbers.is_empty()) {
            (true, true) => Err(ApiError::validation("Empty bags are not supported")),
            (false, false) => Err(ApiError::validation(NO_MEMBER)),
            (false, true) => Set::new(texts).map(AttributeValue::SS).map_err(|_| {
                ApiError::invalid(format!("Input collection [{members}] contains duplicates."))
            }),
            (true, false) => Set::new(numbers)
                .map(AttributeValue::NS)
                .map_err(|_| ApiError::validation("Input collection contains duplicates")),
        }
    }
}

fn number_of(numeral: &Numeral, route: &Route, place: SourceSpan) -> Result<Number> {
    let value = number(&format!("{}{}", numeral.sign(), numeral.digits))
        .or_else(|error| refuse(format!("{} under {route}", error.message)))?;
    match numeral.minus_signs > 0 && !numeral.is_integer() && value == Number::from(0) {
        true => {
            refuse(format!("Negative zero decimal is not supported under key {route} at {place}"))
        }
        false => Ok(value),
    }
}

const NO_MEMBER: &str =
    "Unsupported data type in Bag. DynamoDB only supports either numbers or strings in bags";
