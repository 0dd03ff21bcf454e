//! The texts of a plan: its operation, why it was chosen, and what may surprise in the conditions.

use super::{Access, Order, Term};
use crate::data::tables::Clause;
use crate::text;
use ringscope_engine::data::{KeyKind, Number};

pub(super) fn title(access: &Access) -> String {
    let operation = access.operation();
    let source = access.index.map_or(access.schema.name.as_str(), |it| it.name.as_str());
    text!("{operation} on {source}", operation, source)
}

/// Says why this operation was chosen. `lags` is whether updates of its index are pending.
pub(super) fn reason(access: &Access, lags: bool) -> String {
    let names = access.keys.iter().map(|it| &*it.clause.attribute).collect::<Vec<_>>().join(", ");
    let no_key =
        || text!("A Query needs = on the partition key of the table or of an index.").to_owned();
    match access.index {
        None if access.is_get() => text!("The conditions give the whole primary key.").to_owned(),
        None if access.is_scan() => access.obstacle.clone().unwrap_or_else(no_key),
        None => text!("The table finds items by “{names}”.", names),
        Some(_) if lags => {
            text!("The index finds items by “{names}”. It may lack the latest writes.", names)
        }
        Some(_) => text!("The index finds items by “{names}”.", names),
    }
}

/// Says after a space what "newest" means here, or why the items cannot come in that order.
pub(super) fn order(access: &Access, order: &Order) -> String {
    let sort = access.index.map_or(access.schema.sort_key.as_ref(), |it| it.sort.first());
    let words = match sort {
        _ if !order.is_newest_first || access.is_get() => return String::new(),
        _ if access.is_scan() => {
            text!("A Scan has no order, so all items have to be read to find the newest.").into()
        }
        Some(key) => text!("The greatest “{name}” comes first.", name = key.name),
        None => text!(
            "Without a sort key, the items have no order, so all have to be read to find the newest."
        )
        .into(),
    };
    format!(" {words}")
}

/// Returns sentences about texts that were probably meant otherwise, each after a space.
pub(super) fn warnings(terms: &[Term]) -> String {
    let texts = || terms.iter().filter(|it| it.kind == Some(KeyKind::S)).map(|it| &it.clause);
    let mut warnings = String::new();
    if texts().any(|it| it.value.starts_with(['\'', '"'])) {
        warnings = warnings + " " + text!("Quotation marks count as a part of the value.");
    }
    if let Some(name) = texts().find(|it| orders_digits(it)).map(|it| &it.attribute) {
        warnings = warnings + " " + &text!("{name} is a String, so 10 comes before 5.", name);
    }
    for Term { clause: Clause { attribute: name, test, value, other }, mismatch, .. } in terms {
        let is_first = test != "between" || value.trim().parse::<Number>().is_err();
        let value = if is_first { value } else { other };
        warnings += &match mismatch {
            None => continue,
            Some(KeyKind::N) if matches!(&**test, "begins_with" | "contains") => {
                format!(" {}", text!("{name} is a Number, so this operator matches no item.", name))
            }
            Some(KeyKind::N) => format!(
                " {}",
                text!(
                    "{name} is a Number, so “{value}” cannot match it. Write a number such as 1200.5.",
                    name,
                    value
                )
            ),
            Some(_) => {
                format!(" {}", text!("{name} is Binary, so write its value in Base64.", name))
            }
        };
    }
    warnings
}

/// Whether a condition compares the order with something that looks like a number.
fn orders_digits(Clause { test, value, .. }: &Clause) -> bool {
    matches!(&**test, "<" | "<=" | ">" | ">=" | "between") && value.trim().parse::<Number>().is_ok()
}
