//! Signatures: the same text for all faults that would show the same bug.
//!
//! A signature has nothing that depends on the tests, their order or the seed, because projects keep
//! signatures in their file of accepted reports. For that reason, its wording must not change.

use super::journal::{ArrivedRequest, Baseline, Hit, Journal};
use super::plan::is_hidden_by_sdk;
use ringscope_dynamodb::ErrorName;
use ringscope_engine::base::joined;
use ringscope_engine::data::TableName;
use ringscope_engine::sim::RequestFault;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Signature {
    /// For example, `lost-response UpdateItem via shop.top_up > store.add with ADD balance ?`.
    pub text: String,
    /// As version 0.4 wrote it, with only the innermost function of Python, or else the table.
    pub former: String,
}

impl Signature {
    /// `victim`: the request that notices the fault, and its table or index. `is_refused`: whether its retry
    /// has failed its condition.
    pub fn new(
        kind: RequestFault,
        (victim, source): (&ArrivedRequest, &TableName),
        is_refused: bool,
        baseline: &Baseline,
    ) -> Self {
        let is_repeated =
            matches!(kind, RequestFault::ErrorAfterWrite | RequestFault::LostResponse);
        let mut head = format!(
            "{} {}",
            if is_repeated { RequestFault::LostResponse } else { kind },
            victim.operation
        );
        head.extend(source.as_index().map(|(_, index)| format!(" by index {index}")));
        let table =
            baseline.tables.get(source.home()).map_or("a table with a random name", |it| it);
        let clause = |word, it: Option<&String>| {
            it.map(|it| format!(" {word} {}", without_values(it))).unwrap_or_default()
        };
        let with = clause(
            "with",
            victim.expressions.iter().flatten().next().filter(|_| !is_hidden_by_sdk(kind)),
        );
        let former = match &victim.sender.former_caller {
            Some(caller) if is_repeated => format!("in {caller}{with}"),
            Some(caller) => format!("in {caller}"),
            None => format!("on {table}{with}"),
        };
        // A repeated write goes wrong by its condition, or by an action that it applies twice.
        let [update, condition, ..] = &victim.expressions;
        let cause = match update.as_deref().and_then(unrepeatable) {
            _ if !is_repeated => String::new(),
            Some(actions) if !is_refused => clause("with", Some(&actions)),
            _ => clause("if", condition.as_ref()),
        };
        let place = match victim.sender.stack.as_deref() {
            None if is_refused && update.is_some() => format!("on {table}{cause}"),
            None => former.clone(),
            Some([]) => {
                format!("via unknown code on {table}{}", if is_repeated { cause } else { with })
            }
            // Retries are a matter of the client, whatever calls it.
            Some([innermost, ..]) if is_hidden_by_sdk(kind) => {
                format!("via {}", innermost.function)
            }
            Some(stack) => {
                format!("via {}{cause}", joined(stack.iter().rev().map(|it| &it.function), " > "))
            }
        };
        let [text, former] = [place, former].map(|it| plain(&format!("{head} {it}")));
        Self { text, former }
    }

    /// Returns that of a fault that has acted. It differs from the planned one if another read was stale, or
    /// if a condition has failed.
    pub fn of_hit(hit: &Hit, journal: &Journal) -> Self {
        let is_refused = hit
            .retry
            .is_some_and(|at| journal.entries[at].error == Some(ErrorName::ConditionalCheckFailed));
        Self::new(
            hit.fault.kind,
            (journal.victim(hit), journal.source(hit)),
            is_refused,
            &journal.baseline,
        )
    }

    /// Returns the wording to which a line in the file of accepted reports refers.
    pub fn wording_of(&self, line: &str) -> &str {
        if is_former(line) { &self.former } else { &self.text }
    }
}

/// Whether version 0.4 could have written a signature.
pub fn is_former(line: &str) -> bool {
    let words = line.split([' ', '*']).take_while(|it| !matches!(*it, "in" | "with"));
    !words.into_iter().any(|it| matches!(it, "via" | "if"))
}

/// Returns the actions of an update that must not be applied twice.
fn unrepeatable(update: &str) -> Option<String> {
    let (mut actions, mut verb, mut depth) = (vec![String::new()], String::new(), 0);
    for word in update.replace(',', " , ").split_whitespace() {
        depth += word.matches('(').count() as isize - word.matches(')').count() as isize;
        let is_verb = matches!(&*word.to_uppercase(), "SET" | "ADD" | "REMOVE" | "DELETE");
        if is_verb {
            verb = word.to_uppercase();
        }
        match is_verb || word == "," && depth == 0 {
            true => actions.push(verb.clone()),
            false => actions.last_mut()?.extend([if word == "," { "" } else { " " }, word]),
        }
    }
    actions.retain(|it| match it.split_once('=') {
        Some((_, value)) => value.contains(['+', '-']) || value.contains("list_append"),
        None => it.starts_with("ADD") || it.starts_with("REMOVE") && it.ends_with(']'),
    });
    actions.sort();
    (!actions.is_empty()).then(|| actions.join(", "))
}

/// Returns a text as one line with single spaces.
pub fn plain(text: &str) -> String {
    let words = text.split(|c: char| c.is_whitespace() || c.is_control());
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Replaces the placeholders of values, which libraries number.
fn without_values(expression: &str) -> String {
    let mut pieces = expression.split(':');
    let first = pieces.next().into_iter();
    let rest = pieces.map(|it| it.trim_start_matches(|c: char| c.is_alphanumeric() || c == '_'));
    first.chain(rest).collect::<Vec<_>>().join("?")
}

#[cfg(test)]
mod tests {
    use super::unrepeatable;

    #[test]
    fn only_the_actions_that_count_twice_are_part_of_a_signature() {
        assert_eq!(unrepeatable("SET a = :a,b = if_not_exists(b, :b) REMOVE c"), None);
        assert_eq!(
            unrepeatable("set a = :a, l = list_append(l,:l), n = n + :n ADD m :m REMOVE q[0], r")
                .unwrap(),
            "ADD m :m, REMOVE q[0], SET l = list_append(l, :l), SET n = n + :n"
        );
    }
}
