//! Translates conditions, and the values of SET, into programs of
//! [`expression`](ringscope_engine::expression): first the operands, then the operator.

use super::parser::refuse;
use super::translator::Translator;
use super::tree::{Kind, Node, NodeId, Type};
use crate::error::{ApiError, Result};
use ringscope_engine::data::AttributeValue;
use ringscope_engine::expression::{Comparator, Function, Step};

/// Where an expression stands.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Where,
    /// An operand of AND or OR.
    Joined,
    Negated,
    /// An operand of a comparison, or of a function in a condition.
    Compared,
    /// The value of a SET, or a part of it.
    Assigned,
}

/// A pending step of the translation. A stack of these replaces recursion.
enum Task {
    Translate(NodeId, Role),
    Emit(Step),
}

const NO_TRUTH: &str = "WHERE clause must contain an expression that resolves to a boolean";
const NO_LIST: &str = "IN operator must have a left hand argument of type Variable Reference and \
    right hand argument of type Seq with at least one member";

impl Translator<'_> {
    pub fn condition(&mut self, id: NodeId) -> Result<Vec<Step>> {
        self.program(id, Role::Where)
    }

    pub fn set_value(&mut self, id: NodeId) -> Result<Vec<Step>> {
        self.program(id, Role::Assigned)
    }

    fn program(&mut self, id: NodeId, role: Role) -> Result<Vec<Step>> {
        let (mut steps, mut tasks) = (Vec::new(), vec![Task::Translate(id, role)]);
        while let Some(task) = tasks.pop() {
            match task {
                Task::Emit(step) => steps.push(step),
                Task::Translate(id, role) => tasks.extend(self.tasks(id, role)?.into_iter().rev()),
            }
        }
        Ok(steps)
    }

    /// Returns the tasks for a node, in their order.
    fn tasks(&mut self, id: NodeId, role: Role) -> Result<Vec<Task>> {
        let node = &self.nodes[id];
        check_role(node, role)?;
        let of_operands = if role == Role::Assigned { role } else { Role::Compared };
        let (of_operands, step) = match &node.kind {
            Kind::Name(_) | Kind::Path => return Ok(vec![Task::Emit(Step::Path(self.path(id)?))]),
            Kind::Missing => return refuse("MISSING must be compared using IS operator"),
            Kind::Sign(sign) => {
                self.late_error.get_or_insert_with(|| wrong_count(sign, 1));
                return Ok(tasks(&node.operands, role, []));
            }
            Kind::In => return self.in_list(node.operands[0], node.operands[1]),
            Kind::Is { tested, is_negated } => {
                return self.type_test(node.operands[0], *tested, *is_negated);
            }
            Kind::Compare(comparator) if is_truth(&self.nodes[node.operands[0]].kind) => {
                return self.compared_truth(*comparator, node.operands[0], node.operands[1]);
            }
            Kind::Compare(comparator) => (of_operands, Step::Compare(*comparator)),
            Kind::Between => (of_operands, Step::Between),
            Kind::Call(name) => (of_operands, Step::Call(function(name, node, role)?)),
            Kind::Operator("+") => (of_operands, Step::Plus),
            Kind::Operator(_) => (of_operands, Step::Minus),
            Kind::And => (Role::Joined, Step::And),
            Kind::Or => (Role::Joined, Step::Or),
            Kind::Not => (Role::Negated, Step::Not),
            _ => return Ok(vec![Task::Emit(Step::Value(self.value(id)?))]),
        };
        Ok(tasks(&node.operands, of_operands, [step]))
    }

    /// A truth value compared with `true` or `false` is that truth value, or its negation.
    fn compared_truth(
        &self,
        comparator: Comparator,
        truth: NodeId,
        other: NodeId,
    ) -> Result<Vec<Task>> {
        let other = self.nodes[other].kind.is_value().then(|| self.value(other)).transpose()?;
        let is_same = match (comparator, other) {
            (Comparator::Equal, Some(AttributeValue::BOOL(literal))) => literal,
            (Comparator::NotEqual, Some(AttributeValue::BOOL(literal))) => !literal,
            _ => return refuse(NO_TRUTH),
        };
        Ok(tasks(&[truth], Role::Where, (!is_same).then_some(Step::Not)))
    }

    fn in_list(&self, tested: NodeId, list: NodeId) -> Result<Vec<Task>> {
        let Node { kind, operands: members, .. } = &self.nodes[list];
        if !matches!(kind, Kind::List | Kind::Bag) || members.is_empty() {
            return refuse(NO_LIST);
        }
        let operands = [&[tested], &members[..]].concat();
        Ok(tasks(&operands, Role::Compared, [Step::In(members.len() as u32)]))
    }

    fn type_test(&self, operand: NodeId, tested: Type, is_negated: bool) -> Result<Vec<Task>> {
        let Node { kind, place, .. } = &self.nodes[operand];
        if matches!(kind, Kind::Parameter(_)) || !(kind.is_path() || kind.is_value()) {
            return refuse(
                "The left hand side argument to IS must be a Variable Reference, Literal, or Path",
            );
        }
        let steps = match tested {
            Type::Missing if is_negated => vec![Step::Call(Function::AttributeExists)],
            Type::Missing => vec![Step::Call(Function::AttributeNotExists)],
            Type::Stored(descriptor) => {
                let test = [Step::Value(descriptor.into()), Step::Call(Function::AttributeType)];
                test.into_iter().chain(is_negated.then_some(Step::Not)).collect()
            }
            Type::Unsupported(name) => {
                return refuse(format!(
                    "Unsupported data type for IS operator: {name}Type. Supported data types are \
                     [MISSING, NULL, BOOLEAN, BLOB, STRING, NUMERIC, STRUCT, TUPLE, LIST] at {place}"
                ));
            }
        };
        Ok(tasks(&[operand], Role::Compared, steps))
    }
}

/// Returns the tasks that translate operands, and then emit steps.
fn tasks(operands: &[NodeId], role: Role, steps: impl IntoIterator<Item = Step>) -> Vec<Task> {
    let operands = operands.iter().map(|id| Task::Translate(*id, role));
    operands.chain(steps.into_iter().map(Task::Emit)).collect()
}

/// Returns the text of an operator.
fn operator(kind: &Kind) -> Option<&'static str> {
    Some(match kind {
        Kind::Sign(text) | Kind::Operator(text) => text,
        Kind::Compare(comparator) => comparator.text(),
        Kind::Between => "between",
        Kind::In => "in",
        Kind::Is { .. } => "is",
        Kind::And => "and",
        Kind::Or => "or",
        Kind::Not => "not",
        _ => return None,
    })
}

/// Whether the result of a node is a truth value.
fn is_truth(kind: &Kind) -> bool {
    match kind {
        Kind::Call(name) => Function::named(name).is_some_and(|function| !function.is_operand()),
        Kind::Sign(_) | Kind::Operator(_) => false,
        _ => operator(kind).is_some(),
    }
}

/// Refuses a node that cannot stand where it does.
fn check_role(node: &Node, role: Role) -> Result<()> {
    match (&node.kind, operator(&node.kind), role) {
        (Kind::Is { .. }, _, Role::Assigned) => {
            refuse("IS operator is not supported in update expressions")
        }
        (_, None | Some("+" | "-"), Role::Assigned) => Ok(()),
        (_, Some(text), Role::Assigned) => {
            refuse(format!("Unsupported operator in Update Expression. Operator: {text}"))
        }
        (Kind::Sign(text) | Kind::Operator(text), ..) => {
            refuse(format!("Unsupported operator in Condition Expression. Operator: {text}"))
        }
        (kind, ..) if is_truth(kind) != (role == Role::Compared) => Ok(()),
        (Kind::Call(name), ..) => function(name, node, role).and_then(|_| refuse(NO_TRUTH)),
        (_, _, Role::Joined) => refuse("The arguments to AND/OR must be Expressions"),
        (_, _, Role::Negated) => refuse("The argument to NOT must be a Type or Expression"),
        _ => refuse(NO_TRUTH),
    }
}

/// Returns the function that a node calls.
fn function(name: &str, node: &Node, role: Role) -> Result<Function> {
    let Some(function) = Function::named(name) else {
        return refuse(format!("Unrecognized function: {name} at {}", node.place));
    };
    if function.updates() != (role == Role::Assigned) {
        let kind = if function.updates() { "a condition" } else { "an update" };
        return refuse(format!(
            "The function is not allowed in {kind} expression; function: {name}"
        ));
    }
    match node.operands.len() {
        count if count == function.operands() => Ok(function),
        count => Err(wrong_count(name, count)),
    }
}

fn wrong_count(name: &str, count: usize) -> ApiError {
    ApiError::validation(format!(
        "Incorrect number of operands for operator or function; operator or function: {name}, \
         number of operands: {count}"
    ))
}
