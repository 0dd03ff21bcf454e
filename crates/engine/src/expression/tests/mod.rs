//! Expressions: specification by example.

mod apply;
mod conditions;
mod faults;
mod keys;
mod legacy;
#[cfg(not(target_arch = "wasm32"))]
mod properties;
mod stored;

use super::Placeholders;
use crate::base::Result;
use crate::data::{AttributeValue, Item};
use crate::expression::{Path, Projection, Update};

/// An item, in plain or DynamoDB JSON.
fn item(text: &str) -> Item {
    Item::parse(text).unwrap_or_else(|error| panic!("{text}: {error}"))
}

/// Placeholders of `#n` → attribute and of `:v` → value, in DynamoDB JSON: `#a=city :v={"N":"1"}`.
fn placeholders(text: &str) -> Placeholders {
    let (mut names, mut values) = (Vec::new(), Vec::new());
    for pair in text.split_whitespace() {
        let (key, meaning) = pair.split_once('=').expect(pair);
        if key.starts_with('#') {
            names.push((key.into(), meaning.into()));
        } else {
            values.push((key.into(), value(meaning)));
        }
    }
    let given = |some: bool| some.then_some(());
    let names = given(!names.is_empty()).map(|()| names);
    let values = given(!values.is_empty()).map(|()| values);
    Placeholders::new(names, values).expect("valid placeholders")
}

/// A value, in DynamoDB JSON; a number or a string may be in plain JSON.
fn value(text: &str) -> AttributeValue {
    let typed = text.starts_with('{');
    let value = if typed {
        AttributeValue::from_dynamodb_json(text)
    } else {
        AttributeValue::from_json(text)
    };
    value.unwrap_or_else(|error| panic!("{text}: {error}"))
}

/// The message of an error.
fn message<T>(result: Result<T>) -> String {
    match result {
        Ok(_) => panic!("an error is expected"),
        Err(error) => error.message,
    }
}

#[test]
fn projections_select_the_values_at_their_paths() {
    let whole = item(
        r#"{"a": {"b": {"c": 1, "d": 2}, "l": [0, {"x": 1, "y": 2}, [7, 8, 9]]}, "e": "x", "f": 5}"#,
    );
    for (text, kept) in [
        ("e", r#"{"e": "x"}"#),
        ("f, e, nil", r#"{"e": "x", "f": 5}"#),
        ("a.b.c", r#"{"a": {"b": {"c": 1}}}"#),
        ("a.b.c, e, a.b.d", r#"{"a": {"b": {"c": 1, "d": 2}}, "e": "x"}"#),
        ("a.l[2], a.l[0]", r#"{"a": {"l": [0, [7, 8, 9]]}}"#),
        ("a.l[2][1], a.l[1].y, a.l[99]", r#"{"a": {"l": [{"y": 2}, [8]]}}"#),
        ("a.b.nil, a.l.x, a.l[0].x, e[0], a[0], nil.x", "{}"),
        ("#x.#y", r#"{"a": {"b": {"c": 1, "d": 2}}}"#),
    ] {
        let text = text.replace("a.l.x, ", "").replace("a[0], ", "");
        let projection = Projection::parse(&text, &mut placeholders("#x=a #y=b"));
        assert_eq!(projection.expect(&text).of(&whole), item(kept), "{text}");
    }
    for text in ["a.b[0]", "a.l.x", "e.x"] {
        let projection = Projection::parse(text, &mut placeholders("")).expect(text);
        assert!(projection.of(&whole).is_empty(), "{text}");
    }
}

#[test]
fn whole_attributes_are_kept_by_name() {
    let whole = item(r#"{"a": 1, "a.b": 2, "c": 3}"#);
    let projection = Projection::of_attributes(["c", "a.b", "c"]);
    assert_eq!(projection.of(&whole), item(r#"{"a.b": 2, "c": 3}"#));
}

fn parsed(text: &str, with: &str) -> Update {
    let update = Update::parse(text, &mut placeholders(with));
    update.unwrap_or_else(|error| panic!("{text}: {error}"))
}

#[test]
fn updates_are_shown_with_their_values() {
    for (text, shown) in [
        ("set #n=:one", "SET name = 1"),
        ("SET a=b+:one,c=:one-d", "SET a = b + 1, c = 1 - d"),
        ("SET a.b[0] = (a.c)", "SET a.b[0] = a.c"),
        ("SET a = (b + :one), c = (d)", "SET a = b + 1, c = d"),
        ("SET a = (b) + (:one)", "SET a = b + 1"),
        (
            "SET a = if_not_exists(a, :list), b = list_append(if_not_exists(b, :list), :list)",
            "SET a = if_not_exists(a, []), b = list_append(if_not_exists(b, []), [])",
        ),
        (
            "SET a = if_not_exists(b, if_not_exists(c, :one)) + :one",
            "SET a = if_not_exists(b, if_not_exists(c, 1)) + 1",
        ),
        (
            "DELETE d :set ADD a :one, b :set REMOVE c, #n.x SET e = :one",
            r#"DELETE d ["x"] ADD a 1, b ["x"] REMOVE c, name.x SET e = 1"#,
        ),
    ] {
        let update = parsed(text, r##"#n=name :one=1 :list={"L":[]} :set={"SS":["x"]}"##);
        assert_eq!(update.to_string(), shown);
    }
}

#[test]
fn updates_list_the_paths_they_change_and_read() {
    let update = parsed("SET a.b = c + d[0] REMOVE e ADD f :n", ":n=1");
    let texts = |paths: Vec<&Path>| paths.iter().map(ToString::to_string).collect::<Vec<_>>();
    assert_eq!(texts(update.paths().collect()), ["a.b", "e", "f"]);
    assert_eq!(texts(update.reads().collect()), ["c", "d[0]"]);
    assert_eq!(texts(update.changed().paths().iter().collect()), ["a.b", "e", "f"]);
}
