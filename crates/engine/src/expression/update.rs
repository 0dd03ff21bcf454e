//! Updates: the changes of an item by an update expression or by `AttributeUpdates`.

use std::borrow::Cow;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::check::{check_words, checked, path, program};
use super::parse::{Node, Parser};
use super::path::{Part, Path, check_apart};
use super::placeholders::Placeholders;
use super::program::{Function, Step, beginnings};
use super::projection::Projection;
use super::token::Kind;
use crate::base::{Error, Result};
use crate::data::{AttributeValue, Number};

/// Changes of an item that are made together.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Wire")]
pub struct Update {
    actions: Arc<[Action]>,
    /// Whether it was made from `AttributeUpdates`, which have slightly different rules.
    legacy: bool,
}

/// An update as stored, before it is checked.
#[derive(Deserialize)]
struct Wire {
    actions: Box<[Action]>,
    legacy: bool,
}

/// A change at one path.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Action {
    pub path: Path,
    pub change: Change,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Change {
    Set(SetValue),
    Remove,
    /// Adds a number, or members of a set. In `AttributeUpdates` it can also append the elements of
    /// a list.
    Add(AttributeValue),
    /// Removes members of a set.
    Delete(AttributeValue),
}

impl Change {
    /// The keyword of the section with such changes.
    pub fn section(&self) -> &'static str {
        match self {
            Self::Set(_) => "SET",
            Self::Remove => "REMOVE",
            Self::Add(_) => "ADD",
            Self::Delete(_) => "DELETE",
        }
    }
}

/// The program that computes the value of a SET.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Box<[Step]>")]
pub struct SetValue(Box<[Step]>);

impl SetValue {
    /// Checks steps that were not parsed from text like those of an expression.
    ///
    /// # Errors
    /// If the steps give no value, or DynamoDB refuses an operand.
    pub fn new(steps: Vec<Step>) -> Result<Self> {
        Ok(Self(checked(steps, true)?))
    }

    pub(super) fn steps(&self) -> &[Step] {
        &self.0
    }

    /// An example of the value: the value itself if it is constant, otherwise any value of its type
    /// if that is the same for every item.
    pub fn example(&self) -> Option<Cow<'_, AttributeValue>> {
        match self.steps() {
            [Step::Value(value)] => Some(Cow::Borrowed(value)),
            [.., Step::Plus | Step::Minus] => Some(Cow::Owned(Number::ZERO.into())),
            [.., Step::Call(Function::ListAppend)] => {
                Some(Cow::Owned(AttributeValue::L(Box::default())))
            }
            _ => None,
        }
    }
}

impl From<AttributeValue> for SetValue {
    fn from(value: AttributeValue) -> Self {
        Self([Step::Value(value)].into())
    }
}

impl TryFrom<Box<[Step]>> for SetValue {
    type Error = Error;

    fn try_from(steps: Box<[Step]>) -> Result<Self> {
        beginnings(&steps, true)?;
        Ok(Self(steps))
    }
}

impl TryFrom<Wire> for Update {
    type Error = Error;

    fn try_from(Wire { actions, legacy }: Wire) -> Result<Self> {
        let update = Self { actions: actions.into(), legacy };
        // Conversion to a projection checks that no path contains another.
        let paths = update.changed().paths().to_vec();
        Projection::try_from(paths.into_boxed_slice())?;
        match update.actions.iter().all(|action| operand_fits(&action.change, legacy)) {
            true => Ok(update),
            false => Err(Error::damaged("a stored change has an operand of the wrong type")),
        }
    }
}

/// A parsed action: its section, the node of its path, and the nodes of its value.
struct Draft {
    section: Kind,
    path: Node,
    value: std::ops::Range<usize>,
}

impl Update {
    /// Parses an update expression.
    pub fn parse(text: &str, placeholders: &mut Placeholders) -> Result<Self> {
        let mut parser = Parser::new(text)?;
        let (drafts, repeated) = drafts(&mut parser)?;
        check_words(&parser, true)?;
        if let Some(section) = repeated {
            return Err(Error::invalid(format!(
                "The \"{}\" section can only be used once in an update expression;",
                parser.text_of(section).to_ascii_uppercase()
            )));
        }
        let paths = drafts.iter().map(|draft| path(&parser, draft.path, placeholders));
        let paths = paths.collect::<Result<Vec<_>>>()?;
        check_apart(&paths.iter().collect::<Vec<_>>())?;
        // DynamoDB reports errors in the operands of ADD and DELETE before those in SET.
        let mut changes = Vec::with_capacity(drafts.len());
        for is_set in [false, true] {
            let drafts = drafts.iter().enumerate();
            for (at, draft) in drafts.filter(|(_, it)| (it.section == Kind::Set) == is_set) {
                let nodes = &parser.nodes[draft.value.clone()];
                let steps = program(&parser, nodes, placeholders)?;
                changes.push((at, change(draft.section, steps)?));
            }
        }
        changes.sort_by_key(|(at, _)| *at);
        let actions = paths.into_iter().zip(changes);
        let actions = actions.map(|(path, (_, change))| Action { path, change });
        Ok(Self { actions: actions.collect(), legacy: false })
    }

    /// Checks changes that were not parsed from text like those of an expression.
    ///
    /// # Errors
    /// If two paths overlap, or the operand of an ADD or DELETE has the wrong type.
    pub fn new(actions: Vec<Action>) -> Result<Self> {
        check_apart(&actions.iter().map(|action| &action.path).collect::<Vec<_>>())?;
        actions.iter().try_for_each(|action| check_operand(&action.change))?;
        Ok(Self { actions: actions.into(), legacy: false })
    }

    /// Checks the changes of `AttributeUpdates`, which have one per attribute.
    pub(super) fn from_legacy(actions: Vec<Action>) -> Result<Self> {
        for action in &actions {
            if let Change::Add(value) | Change::Delete(value) = &action.change
                && !operand_fits(&action.change, true)
            {
                let with =
                    if matches!(action.change, Change::Delete(_)) { " with value" } else { "" };
                return Err(Error::invalid(format!(
                    "One or more parameter values were invalid: {} action{with} is not supported \
                     for the type {}",
                    action.change.section(),
                    value.type_descriptor()
                )));
            }
        }
        Ok(Self { actions: actions.into(), legacy: true })
    }

    pub fn actions(&self) -> &[Action] {
        &self.actions
    }

    pub fn is_legacy(&self) -> bool {
        self.legacy
    }

    /// The paths that this update changes.
    pub fn paths(&self) -> impl Iterator<Item = &Path> {
        self.actions.iter().map(|action| &action.path)
    }

    /// The paths that this update reads.
    pub fn reads(&self) -> impl Iterator<Item = &Path> {
        let steps = self.actions.iter().flat_map(|action| match &action.change {
            Change::Set(value) => value.steps(),
            _ => &[],
        });
        steps.filter_map(|step| match step {
            Step::Path(path) => Some(path),
            _ => None,
        })
    }

    /// The size of all SET actions in bytes: the names in their paths, and their values, each as
    /// often as it occurs. DynamoDB limits this like the size of an item, whatever the result.
    pub fn given_bytes(&self) -> usize {
        let of = |action: &Action| match &action.change {
            Change::Set(value) => {
                let values = value.steps().iter().map(|step| match step {
                    Step::Value(value) => value.size(),
                    _ => 0,
                });
                let names = action.path.parts().iter().map(|part| match part {
                    Part::Name(name) => name.len(),
                    Part::Index(_) => 0,
                });
                names.chain(values).sum()
            }
            _ => 0,
        };
        self.actions.iter().map(of).sum()
    }

    /// The attributes that `UPDATED_OLD` returns from the item before this update, and
    /// `UPDATED_NEW` from the item after it.
    pub fn changed(&self) -> Projection {
        Projection::of_paths(self.paths().cloned().collect())
    }

    /// Whether this update creates an item if there is none. An update that only removes does not.
    pub fn creates(&self) -> bool {
        let removes = |action: &Action| matches!(action.change, Change::Remove | Change::Delete(_));
        self.actions.is_empty() || !self.actions.iter().all(removes)
    }
}

/// Parses the sections of an update expression. Also returns the token of the first section that
/// occurs twice.
fn drafts(parser: &mut Parser<'_>) -> Result<(Vec<Draft>, Option<u16>)> {
    let mut drafts: Vec<Draft> = Vec::new();
    let mut repeated = None;
    while drafts.is_empty() || parser.kind() != Kind::End {
        let section = parser.kind();
        if !matches!(section, Kind::Set | Kind::Remove | Kind::Add | Kind::Delete) {
            return Err(parser.syntax_error());
        }
        if drafts.iter().any(|draft| draft.section == section) {
            repeated = repeated.or(Some(parser.here()));
        }
        let before = drafts.len();
        parser.take();
        while drafts.len() == before || parser.took(Kind::Comma) {
            let path = parser.path()?;
            let start = parser.nodes.len();
            match section {
                Kind::Set => {
                    parser.expect(Kind::Equal)?;
                    parser.set_value()?;
                }
                Kind::Remove => {}
                _ => parser.value()?,
            }
            drafts.push(Draft { section, path, value: start..parser.nodes.len() });
        }
    }
    Ok((drafts, repeated))
}

/// Builds a change from the steps of its value, and checks the value's type.
fn change(section: Kind, steps: Box<[Step]>) -> Result<Change> {
    let change = match section {
        Kind::Set => return Ok(Change::Set(SetValue(steps))),
        Kind::Remove => return Ok(Change::Remove),
        _ => match (section, steps.into_iter().next()) {
            (Kind::Add, Some(Step::Value(value))) => Change::Add(value),
            (_, Some(Step::Value(value))) => Change::Delete(value),
            _ => unreachable!("parsed as a value"),
        },
    };
    check_operand(&change)?;
    Ok(change)
}

/// Refuses an operand of ADD or DELETE with a type that they do not support.
fn check_operand(change: &Change) -> Result<()> {
    let (Change::Add(value) | Change::Delete(value)) = change else { return Ok(()) };
    if operand_fits(change, false) {
        return Ok(());
    }
    let (section, found) = (change.section(), long_type(value));
    Err(Error::invalid(format!(
        "Incorrect operand type for operator or function; operator: {section}, operand type: \
         {found}, typeSet: ALLOWED_FOR_ADD_OPERAND"
    )))
}

fn operand_fits(change: &Change, legacy: bool) -> bool {
    use AttributeValue::{BS, L, N, NS, SS};
    match change {
        Change::Add(N(_) | SS(_) | NS(_) | BS(_)) | Change::Delete(SS(_) | NS(_) | BS(_)) => true,
        Change::Add(L(_)) => legacy,
        Change::Set(_) | Change::Remove => true,
        Change::Add(_) | Change::Delete(_) => false,
    }
}

/// The name of a type in DynamoDB's errors about ADD and DELETE.
fn long_type(value: &AttributeValue) -> &'static str {
    match value {
        AttributeValue::S(_) => "STRING",
        AttributeValue::N(_) => "NUMBER",
        AttributeValue::B(_) => "Binary",
        AttributeValue::BOOL(_) => "BOOL",
        AttributeValue::NULL => "NULL",
        AttributeValue::M(_) => "MAP",
        AttributeValue::L(_) => "LIST",
        AttributeValue::SS(_) => "STRING_SET",
        AttributeValue::NS(_) => "NUMBER_SET",
        AttributeValue::BS(_) => "BINARY_SET",
    }
}
