//! Translates the syntax of a statement, and refuses what DynamoDB does not support.
//!
//! Clauses are checked in DynamoDB's order: aliases, LIMIT, the table's name, the columns, WHERE,
//! and then SET.

use super::parser::{malformed, refuse};
use super::statement::{Column, ONLY_IN_TRANSACTIONS, Order, Statement, Verb};
use super::syntax::{Clauses, Form, Selection, Syntax};
use super::tree::{Kind, Node, NodeId};
use crate::error::{ApiError, Result};
use ringscope_engine::data::AttributeValue;
use ringscope_engine::expression::{Condition, Part, Path, Projection};

pub(super) struct Translator<'a> {
    pub nodes: &'a [Node],
    pub parameters: &'a [AttributeValue],
    /// The first of the errors that are reported after those in all values of the statement.
    pub late_error: Option<ApiError>,
}

const ONE_ITEM: &str = "Unsupported operation: Inserting multiple items in a single statement is not \
    supported, use \"INSERT INTO tableName VALUE item\" instead";

impl Syntax {
    /// Returns the statement with its parameters filled in. Unused parameters are not an error.
    pub fn translate(&self, parameters: &[AttributeValue]) -> Result<Statement> {
        let mut translator = Translator { nodes: &self.nodes, parameters, late_error: None };
        let statement = translator.statement(&self.clauses)?;
        translator.late_error.map_or(Ok(statement), Err)
    }

    /// Returns the table and the index of a SELECT that names both.
    pub fn selected_index(&self) -> Option<(Box<str>, Box<str>)> {
        let Form::Select(_) = self.clauses.form else { return None };
        let translator = Translator { nodes: &self.nodes, parameters: &[], late_error: None };
        let (table, index) = translator.target(self.clauses.target).ok()?;
        Some((table, index?))
    }
}

impl Translator<'_> {
    fn statement(&mut self, clauses: &Clauses) -> Result<Statement> {
        if clauses.has_alias {
            return refuse("Aliasing is not supported");
        }
        let selection = match &clauses.form {
            Form::Select(selection) | Form::Exists(selection) => Some(selection),
            Form::Insert(item) => return self.insert(clauses.target, *item),
            Form::Update(..) | Form::Delete(_) => None,
            Form::Expression => {
                return match self.nodes[clauses.target].kind.label() {
                    Some(label) => refuse(format!("Unsupported operation: {label}")),
                    None => refuse(ONLY_IN_TRANSACTIONS),
                };
            }
        };
        if let Some(Selection { limit: Some(limit), .. }) = selection {
            return refuse(format!("Unsupported clause: LIMIT at {}", self.nodes[*limit].place));
        }
        let (table, index) = self.target(clauses.target)?;
        let columns = self.columns(selection.map_or(&[], |selection| &selection.columns))?;
        let condition = match clauses.condition {
            Some(condition) => Some(Condition::new(self.condition(condition)?)?),
            None => None,
        };
        let verb = match &clauses.form {
            Form::Select(selection) => Verb::Select { columns, order: self.order(selection)? },
            Form::Update(assignments, returning) => {
                Verb::Update(self.update(assignments)?, *returning)
            }
            Form::Delete(returning) => Verb::Delete(*returning),
            _ => Verb::Exists,
        };
        Ok(Statement { table, index, verb, condition })
    }

    fn insert(&self, target: NodeId, item: Option<NodeId>) -> Result<Statement> {
        let Some(item) = item else { return refuse(ONE_ITEM) };
        let Node { kind, place, .. } = &self.nodes[target];
        let Kind::Name(table) = kind else {
            return refuse(format!(
                "FROM clause may only contain a single table name in data manipulation statements at {place}"
            ));
        };
        check_name(table)?;
        let Kind::Tuple = self.nodes[item].kind else { return malformed("Unexpected term") };
        let verb = Verb::Insert(self.item(item)?);
        Ok(Statement { table: table.clone(), index: None, verb, condition: None })
    }

    /// Returns the name of a table, and of an index if one follows.
    fn target(&self, id: NodeId) -> Result<(Box<str>, Option<Box<str>>)> {
        let path = self.nodes[id].kind.is_path().then(|| self.path(id)).transpose()?;
        let (table, index) = match path.as_ref().map(Path::parts) {
            Some([Part::Name(table)]) => (table, None),
            Some([Part::Name(table), Part::Name(index)]) => (table, Some(index)),
            Some([_, _, _, ..]) => {
                return refuse("A path may contain at most 2 components in the FROM clause");
            }
            _ => return refuse("Unexpected from source"),
        };
        check_name(table)?;
        index.into_iter().try_for_each(|index| check_name(index))?;
        Ok((table.clone(), index.cloned()))
    }

    fn columns(&self, ids: &[NodeId]) -> Result<Vec<Column>> {
        let mut columns: Vec<Column> = Vec::new();
        for id in ids {
            let column = Column::of(self.path(*id)?);
            if columns.iter().any(|other| other.name == column.name) {
                return refuse(format!("Duplicate identifiers in select clause: {}", column.name));
            }
            columns.push(column);
        }
        // DynamoDB names the later path first.
        Projection::new(columns.iter().rev().map(|column| column.path.clone()).collect())?;
        Ok(columns)
    }

    fn order(&self, selection: &Selection) -> Result<Vec<Order>> {
        let order = |&(id, descends): &(NodeId, bool)| {
            Ok(Order { path: self.path(id)?, place: self.nodes[id].place, descends })
        };
        selection.order.iter().map(order).collect()
    }

    pub fn path(&self, id: NodeId) -> Result<Path> {
        let components = match &self.nodes[id] {
            Node { kind: Kind::Path, operands, .. } => &operands[..],
            _ => std::slice::from_ref(&id),
        };
        let parts = components.iter().enumerate().map(|(at, id)| part(&self.nodes[*id], at == 0));
        Path::try_from(parts.collect::<Result<Box<[Part]>>>()?).map_err(|_| {
            ApiError::validation(format!(
                "The document path has too many nesting levels; nesting levels: {}",
                components.len()
            ))
        })
    }
}

/// Returns a component of a path: a name, or after the root also a string or an index in a list.
fn part(Node { kind, place, .. }: &Node, is_root: bool) -> Result<Part> {
    let name = match kind {
        Kind::Name(name) => name,
        Kind::Text(name) if !is_root => name,
        Kind::Number(numeral) if !is_root && numeral.is_integer() => {
            let index = format!("{}{}", numeral.sign(), numeral.digits);
            return match index.parse::<i32>().map(u32::try_from) {
                Ok(Ok(index)) => Ok(Part::Index(index)),
                _ => refuse(format!(
                    "List index is not within the allowable range; index: [{index}] at {place}"
                )),
            };
        }
        _ => return refuse(format!("Unexpected path component at {place}")),
    };
    match name.is_empty() {
        true => refuse("Path component cannot be an empty string"),
        false => Ok(Part::Name(name.clone())),
    }
}

/// Refuses a name that no table or index can have.
fn check_name(name: &str) -> Result<()> {
    let allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.');
    match (3..=255).contains(&name.len()) && name.chars().all(allowed) {
        true => Ok(()),
        false => refuse(
            "Table name should be within the length [3, 255] and only contain 'a-z', 'A-Z', '0-9', \
             '-', '_', '.'.",
        ),
    }
}
