//! The changes in an UPDATE, and what writes return.
//!
//! ```text
//! SET path = value, path = set_add(path, << member, … >>), path = set_delete(path, …) REMOVE path
//! RETURNING ALL|MODIFIED OLD|NEW *
//! ```

use std::fmt;

use super::parser::refuse;
use super::syntax::Assignment;
use super::translator::Translator;
use super::tree::{Kind, Node, NodeId};
use crate::error::Result;
use ringscope_engine::data::AttributeValue;
use ringscope_engine::expression::{Action, Change, Path, SetValue, Update};

/// The attributes that a write returns: all or only the changed ones, before or after the write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Returning {
    pub modified: bool,
    pub new: bool,
}

impl Translator<'_> {
    pub fn update(&mut self, assignments: &[Assignment]) -> Result<Update> {
        let mut actions: Vec<Action> = Vec::new();
        for Assignment { path, value } in assignments {
            let path = self.path(*path)?;
            let change = value.map_or(Ok(Change::Remove), |value| self.change(&path, value))?;
            actions.push(Action { path, change });
        }
        // An update expression groups its actions by kind, so they are ordered in the same way.
        let of_section = |section: &'static str| {
            actions.iter().filter(move |action| action.change.section() == section).cloned()
        };
        let sections = ["SET", "REMOVE", "ADD", "DELETE"];
        Ok(Update::new(sections.into_iter().flat_map(of_section).collect())?)
    }

    /// Returns the change that a SET of this value makes at a path.
    fn change(&mut self, path: &Path, value: NodeId) -> Result<Change> {
        let node = &self.nodes[value];
        match &node.kind {
            Kind::Call(name) if &**name == "set_add" => {
                self.members("SET_ADD", node, path).map(Change::Add)
            }
            Kind::Call(name) if &**name == "set_delete" => {
                self.members("SET_DELETE", node, path).map(Change::Delete)
            }
            _ => Ok(Change::Set(SetValue::new(self.set_value(value)?)?)),
        }
    }

    /// Returns the members that a function adds to the set at this path, or removes from it.
    fn members(&self, function: &str, call: &Node, path: &Path) -> Result<AttributeValue> {
        let place = call.place;
        let [first, second] = call.operands[..] else {
            return refuse(format!("{function} must have exactly two arguments at {place}"));
        };
        if !self.nodes[first].kind.is_path() || self.path(first)? != *path {
            return refuse(format!(
                "The first argument to {function} must equal the assignment value at {place}"
            ));
        }
        match self.nodes[second].kind.is_value().then(|| self.value(second)).transpose()? {
            Some(set @ (AttributeValue::SS(_) | AttributeValue::NS(_) | AttributeValue::BS(_))) => {
                Ok(set)
            }
            _ => refuse(format!(
                "The second argument to {function} must be a value with type SET at {}",
                self.nodes[first].place
            )),
        }
    }
}

impl Returning {
    /// Returns the equivalent value of `ReturnValues`.
    pub fn values(self) -> &'static str {
        match (self.modified, self.new) {
            (false, false) => "ALL_OLD",
            (false, true) => "ALL_NEW",
            (true, false) => "UPDATED_OLD",
            (true, true) => "UPDATED_NEW",
        }
    }
}

impl fmt::Display for Returning {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (extent, state) =
            (if self.modified { "MODIFIED" } else { "ALL" }, if self.new { "NEW" } else { "OLD" });
        write!(f, "RETURNING {extent} {state} *")
    }
}
