//! `SearchConditionExpression`: a filter on the attributes of a search schema (Developer Guide,
//! "SearchConditionExpression reference for vector indexes").
//!
//! It has the grammar of other conditions, but each of its terms compares one attribute with values.
//! DynamoDB checks it in three stages: the expression, the partition key, the other attributes.

use crate::error::{ApiError, Result};
use crate::expressions::parsed;
use crate::input::Input;
use crate::schema::VectorIndex;
use ringscope_engine::data::{AttributeValue, KeyKind};
use ringscope_engine::expression::{Comparator, Condition, Function, Placeholders, Step};
use ringscope_engine::vector::floats::rounded;

const PARAMETER: &str = "SearchConditionExpression";
/// Maximum number of terms in an expression.
const MAX_TERMS: usize = 50;

/// The condition of a search.
pub(super) struct SearchCondition {
    /// With its numbers rounded to doubles, as DynamoDB compares them.
    pub condition: Condition,
    /// In the order of the text.
    terms: Vec<Term>,
}

/// A comparison, a `BETWEEN`, an `IN` or a function.
struct Term {
    attribute: Box<str>,
    operator: Step,
    values: Vec<AttributeValue>,
    /// Whether every result must meet it: it is in no `OR` and no `NOT`.
    is_required: bool,
}

fn invalid(what: &str) -> ApiError {
    ApiError::validation(format!("Invalid {PARAMETER}: {what}"))
}

fn refuse<T>(what: &str) -> Result<T> {
    Err(ApiError::validation(format!("{PARAMETER} {what}")))
}

impl SearchCondition {
    /// Reads the condition of a request, if it has one.
    pub fn of(input: Input<'_>, placeholders: &mut Placeholders) -> Result<Option<Self>> {
        let Some(condition) = parsed(input, PARAMETER, placeholders, Condition::parse)? else {
            return Ok(None);
        };
        let terms = terms(condition.steps())?;
        if terms.len() > MAX_TERMS {
            return Err(invalid(&format!(
                "The expression contains too many conditions; number of conditions: {}, maximum: \
                 {MAX_TERMS}",
                terms.len()
            )));
        }
        let steps = condition.steps().iter().map(|step| match step {
            Step::Value(value) => Step::Value(rounded(value)),
            _ => step.clone(),
        });
        Ok(Some(Self { condition: steps.collect::<Box<[Step]>>().try_into()?, terms }))
    }

    /// Returns the value that this attribute has in every result, if the condition gives one.
    pub fn required_value(&self, attribute: &str) -> Option<&AttributeValue> {
        let term = self.terms.iter().find(|it| *it.attribute == *attribute && it.fixes_value())?;
        term.values.first()
    }
}

/// Refuses a condition, or the lack of one, that does not fit the search schema of an index.
pub(super) fn check(condition: Option<&SearchCondition>, index: &VectorIndex) -> Result<()> {
    let terms = condition.map_or(&[][..], |condition| &condition.terms);
    if let Some(key) = index.partition_key() {
        let on_key = || terms.iter().filter(|term| term.attribute == key.name);
        match on_key().count() {
            0 if condition.is_none() => refuse("must be provided when SearchSchema has a HASH key"),
            0 => refuse("must have all HASH attributes in configured SearchSchema"),
            _ if !on_key().all(Term::fixes_value) => refuse(&format!(
                "must use = on the HASH attribute, not inside OR or NOT; HASH attribute: {}",
                key.name
            )),
            1 => Ok(()),
            _ => refuse(
                "must contain only one condition on the HASH attribute; to search more than one HASH \
                 value, make one SearchVectors call for each value",
            ),
        }?;
    }
    terms.iter().try_for_each(|term| term.check(index))
}

/// Returns the terms of a program.
fn terms(steps: &[Step]) -> Result<Vec<Term>> {
    let (mut terms, mut operands_begin) = (Vec::<Term>::new(), 0);
    // For each boolean that no step has taken yet, the first of the terms that it depends on.
    let mut firsts = Vec::new();
    for (at, step) in steps.iter().enumerate() {
        match step {
            Step::Path(_) | Step::Value(_) => continue,
            Step::And | Step::Or => drop(firsts.pop()),
            Step::Not => {}
            operator => {
                firsts.push(terms.len());
                terms.push(Term::of(operator, &steps[operands_begin..at])?);
            }
        }
        if let (Step::Or | Step::Not, Some(first)) = (step, firsts.last()) {
            terms[*first..].iter_mut().for_each(|term| term.is_required = false);
        }
        operands_begin = at + 1;
    }
    Ok(terms)
}

impl Term {
    fn of(operator: &Step, operands: &[Step]) -> Result<Self> {
        let (mut paths, mut values) = (Vec::new(), Vec::new());
        for operand in operands {
            match operand {
                Step::Path(path) => paths.push(path),
                Step::Value(value) => values.push(value.clone()),
                _ => unreachable!("every other step ends a term"),
            }
        }
        let has_later_path = operands.iter().skip(1).any(|it| matches!(it, Step::Path(_)));
        let what = match (operator, &paths[..]) {
            (Step::Call(function), _)
                if !matches!(
                    function,
                    Function::AttributeExists | Function::AttributeNotExists
                ) =>
            {
                &format!(
                    "The function is not allowed in a search condition; function: {}",
                    function.name()
                )
            }
            (Step::In(_), _) if has_later_path => {
                "The IN operator list must contain only expression attribute values (:value), not \
                 attribute names"
            }
            (Step::Between, _) if has_later_path => {
                "The BETWEEN operator bounds must be expression attribute values (:value), not \
                 attribute names"
            }
            (_, [path]) if path.is_nested() => {
                "SearchConditionExpression cannot have conditions on nested attributes"
            }
            (_, [path]) => {
                let (attribute, operator) = (path.top().into(), operator.clone());
                return Ok(Self { attribute, operator, values, is_required: true });
            }
            (_, []) => "Invalid condition in SearchConditionExpression: No key attribute specified",
            _ => {
                "Invalid condition in SearchConditionExpression: Multiple attribute names used in one \
                 condition"
            }
        };
        Err(invalid(what))
    }

    fn fixes_value(&self) -> bool {
        self.is_required && self.operator == Step::Compare(Comparator::Equal)
    }

    /// Returns the operator, if it depends on the order of values.
    fn range_operator(&self) -> Option<&'static str> {
        match self.operator {
            Step::Compare(Comparator::Equal | Comparator::NotEqual) => None,
            Step::Compare(comparator) => Some(comparator.text()),
            Step::Between => Some("BETWEEN"),
            _ => None,
        }
    }

    fn check(&self, index: &VectorIndex) -> Result<()> {
        let name = &self.attribute;
        let Some(key) = index.keys().find(|key| key.name == *name) else {
            return refuse(&format!(
                "must not contain any attributes that is not in SearchSchema. Invalid attribute: {name}"
            ));
        };
        let kind = key.kind.descriptor();
        if let Some(operator) = self.range_operator().filter(|_| key.kind != KeyKind::N) {
            return refuse(&format!(
                "allows this operator only on Number (N) attributes; operator: {operator}, attribute: \
                 {name}, attribute type: {kind}"
            ));
        }
        match self.values.iter().map(AttributeValue::type_descriptor).find(|given| *given != kind) {
            Some(given) => Err(ApiError::validation(format!(
                "Type of '{name}' attribute in {PARAMETER} ({given}) does not match type in search \
                 schema ({kind})"
            ))),
            None => Ok(()),
        }
    }
}
