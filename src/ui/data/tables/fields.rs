//! The fields of each operation.

use yew::prelude::*;

use super::PanelContext;
use super::rows::{changes, check, choose, clauses, field, indexes, input, tests};
use crate::data::{KeyAttribute, KeyKind};
use ringscope_page::data::tables::{Clause, Form, Source, Verb};
use ringscope_page::text;

pub fn fields(context: &PanelContext) -> Html {
    let (form, edit) = (&context.form, &context.edit);
    match form.verb {
        Verb::Query | Verb::Scan => read(context),
        Verb::Get => html! {
            <>
                { key(context) }
                { attributes(context) }
                { consistent(context) }
            </>
        },
        Verb::Put => html! { <>{ item(context) }{ condition(context) }</> },
        Verb::Update => html! { <>{ key(context) }{ changes(context) }{ condition(context) }</> },
        Verb::Delete => html! { <>{ key(context) }{ condition(context) }</> },
        Verb::CreateTable => html! {
            <>
                { field("new-table", text!("Name"), &form.new_table, edit, |form| &mut form.new_table) }
                <div class="pair">
                    { field("new-partition", text!("Partition key"), &form.new_key[0], edit, |form| &mut form.new_key[0]) }
                    { field("new-sort", text!("Sort key (optional)"), &form.new_key[1], edit, |form| &mut form.new_key[1]) }
                </div>
                <p class="hint">{ text!("Name and type: S (string, default), N (number) or B \
                   (binary). Example: year N") }</p>
                { indexes(context, true) }
                { expiry(context, text!("TTL attribute (optional)")) }
            </>
        },
        Verb::AddIndex => indexes(context, false),
        Verb::DropIndex => index_choice(context, false),
        Verb::Expire => expiry(context, text!("TTL attribute")),
        Verb::DeleteTable => html! {
            <p class="hint">{ text!("This also deletes the items and indexes of the table. Undo \
               restores them.") }</p>
        },
        Verb::Describe => Html::default(),
    }
}

fn expiry(context: &PanelContext, label: &str) -> Html {
    html! {
        <>
            { field("expiry", label, &context.form.expiry, &context.edit, |form| &mut form.expiry) }
            <p class="hint">{ text!("The attribute holds the expiry time as a Unix timestamp in \
               seconds. Cluster time starts at 1767225600 (1 January 2026).") }</p>
        </>
    }
}

/// Choice of an index. `with_table`: the table itself can be chosen too.
fn index_choice(context: &PanelContext, with_table: bool) -> Html {
    let PanelContext { form, edit, schema, .. } = context;
    let itself = with_table.then(|| (String::new(), text!("None (table)").to_owned()));
    let none = (!with_table).then(|| (String::new(), text!("Select an index").to_owned()));
    let indexes = schema.iter().flat_map(|schema| &schema.indexes);
    let indexes = indexes.map(|it| (it.name.to_string(), it.name.to_string()));
    let choices: Vec<_> = itself.into_iter().chain(none).chain(indexes).collect();
    html! {
        <label>{ text!("Index") }
            { choose("index", text!("Index"), &form.index, choices, edit, |form| &mut form.index) }
        </label>
    }
}

fn read(context: &PanelContext) -> Html {
    let (form, edit) = (&context.form, &context.edit);
    let is_query = form.verb == Verb::Query;
    html! {
        <>
            { index_choice(context, true) }
            if is_query { { key_condition(context) } }
            { clauses(context, text!("Filters"), text!("Add filter")) }
            <div class="pair">
                { attributes(context) }
                { field("limit", text!("Limit (items evaluated)"), &form.limit, edit, |form| &mut form.limit) }
            </div>
            <div class="buttons">
                if is_query { { check("reverse", text!("Sort descending"), form.reverse, edit, |form| &mut form.reverse) } }
                { consistent(context) }
            </div>
        </>
    }
}

fn consistent(context: &PanelContext) -> Html {
    check(
        "consistent-read",
        text!("Strongly consistent read"),
        context.form.consistent,
        &context.edit,
        |form| &mut form.consistent,
    )
}

fn attributes(context: &PanelContext) -> Html {
    field(
        "attributes",
        text!("Attributes (optional)"),
        &context.form.attributes,
        &context.edit,
        |form| &mut form.attributes,
    )
}

fn label(attribute: &KeyAttribute) -> String {
    let name = &attribute.name;
    match attribute.kind {
        KeyKind::S => name.to_string(),
        KeyKind::N => text!("{name} (number)", name),
        KeyKind::B => text!("{name} (binary, Base64)", name),
    }
}

/// Fields for the key of an item.
fn key(context: &PanelContext) -> Html {
    let Some(schema) = &context.schema else { return no_table() };
    let (form, edit) = (&context.form, &context.edit);
    html! {
        <div class="pair">
            { field("key-1", &label(&schema.partition_key), &form.partition[0], edit, |form| &mut form.partition[0]) }
            if let Some(sort) = &schema.sort_key {
                { field("sort-1", &label(sort), &form.sort[0].value, edit, |form| &mut form.sort[0].value) }
            }
        </div>
    }
}

fn no_table() -> Html {
    html! { <p class="hint">{ text!("Table not found. Select another table or create one.") }</p> }
}

/// Fields for the values of the partition key, and for conditions on the sort key.
fn key_condition(context: &PanelContext) -> Html {
    let Some(schema) = &context.schema else { return no_table() };
    let (form, edit) = (&context.form, &context.edit);
    let source = Source::of(schema, &form.index);
    let partition = source.partition.iter().enumerate().map(|(at, attribute)| {
        let id = format!("key-{}", at + 1);
        field(&id, &label(attribute), &form.partition[at], edit, move |form: &mut Form| {
            &mut form.partition[at]
        })
    });
    let sort = source.sort.iter().zip(&form.sort).enumerate();
    let sort = sort.map(|(at, (attribute, test)): (usize, (&KeyAttribute, &Clause))| {
        let number = at + 1;
        let name = label(attribute);
        html! {
            <div class="sort-row" role="group" aria-label={name.clone()}>
                <span>{ &name }</span>
                { choose(&format!("sort-test-{number}"), &text!("Operator for {name}", name = attribute.name), &test.test,
                    tests(true), edit, move |form| &mut form.sort[at].test) }
                { input(&format!("sort-{number}"), &text!("Value of {name} (optional)", name = attribute.name),
                    &test.value, edit, move |form| &mut form.sort[at].value) }
                if test.test == "between" {
                    { input(&format!("sort-other-{number}"), &text!("Upper bound of {name}", name = attribute.name),
                        &test.other, edit, move |form| &mut form.sort[at].other) }
                }
            </div>
        }
    });
    html! { <>{ for partition }{ for sort }</> }
}

fn condition(context: &PanelContext) -> Html {
    clauses(context, text!("Condition"), text!("Add condition"))
}

/// A field for an item, in JSON or DynamoDB JSON.
fn item(context: &PanelContext) -> Html {
    use crate::data::Item;
    let (form, edit) = (&context.form, &context.edit);
    let oninput = edit.on(|form: &mut Form, event: InputEvent| {
        form.item = event.target_unchecked_into::<web_sys::HtmlTextAreaElement>().value();
    });
    let switch = edit.on(|form: &mut Form, _: MouseEvent| {
        if let Ok(item) = Item::parse(&form.item) {
            let is_typed = Item::from_dynamodb_json(&form.item).is_ok();
            form.item = if is_typed { item.to_json() } else { item.to_dynamodb_json() };
        }
    });
    html! {
        <>
            <label>{ text!("Item (JSON or DynamoDB JSON)") }
                <textarea id="put-item" rows="4" spellcheck="false" value={form.item.clone()} {oninput}
                    aria-describedby="tables-problem" />
            </label>
            <div class="buttons">
                <button id="switch-types" type="button" onclick={switch}>{ text!("Switch JSON format") }</button>
            </div>
        </>
    }
}
