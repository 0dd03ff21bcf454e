//! Find: rows of conditions, and the items that were found, with the plan and its cost.

use std::rc::Rc;

use yew::prelude::*;

use super::super::controls::{button, input, offer, remove, select};
use super::call::Call;
use super::{ATTRIBUTES, Context};
use crate::base::Duration;
use crate::browser::platform;
use crate::data::{IndexSchema, Item, Resolution};
use crate::scenario::Line;
use crate::storage::ItemKey;
use ringscope_page::data::find::{Find, Plan};
use ringscope_page::data::items::shown;
use ringscope_page::data::table::{add_index, current_table};
use ringscope_page::data::tables::{Clause, Reply, TESTS};
use ringscope_page::text;
use ringscope_page::text::counts::{self, grouped};

/// A response of up to 1 MB is shown in pages of this many items.
const PAGE: usize = 25;

#[derive(Clone)]
pub struct Found {
    plan: Rc<Plan>,
    call: Rc<Call>,
    /// The index of the first visible item in the response.
    first: usize,
}

pub fn new_clause() -> Clause {
    Clause { test: "=".to_owned(), ..Clause::default() }
}

pub fn conditions(context: &Context) -> Html {
    if context.schema.resolution == Resolution::Siblings || context.schema.name.as_str().len() < 3 {
        // DynamoDB's API refuses these tables.
        return Html::default();
    }
    let submit = context.on(|context, _| find(context));
    let add = context.shared.set(|state, _| {
        state.clauses.push(new_clause());
        let id = format!("find-name-{}", state.clauses.len());
        platform::after(0, move || platform::focus(&id));
    });
    let clear =
        context.shared.set(|state, _| (state.found, state.clauses) = (None, vec![new_clause()]));
    let by_index = |index: &IndexSchema| {
        let keys = index.partition.iter().map(|key| key.name.to_string());
        let clauses: Vec<_> = keys.map(|attribute| Clause { attribute, ..new_clause() }).collect();
        let onclick = context.shared.set(move |state, _| {
            state.clauses.clone_from(&clauses);
            platform::after(0, || platform::focus("find-value-1"));
        });
        html! { <button type="button" class="link" {onclick}>{ text!("Use {index}", index = index.name) }</button> }
    };
    let state = context.read();
    html! {
        <form class="field-rows" onsubmit={submit}>
            { for state.clauses.iter().enumerate().map(|(at, clause)| condition(context, at, clause)) }
            <div class="buttons spread">
                { button("add-condition", "link", text!("+ Condition"), add) }
                if state.found.is_some() {
                    { button("all-items", "link", text!("Show all items"), clear) }
                } else if !state.has_conditions() {
                    { context.schema.indexes.last().map(by_index) }
                }
                <button id="find-items" type="submit" class="primary">{ text!("Find") }</button>
            </div>
        </form>
    }
}

fn condition(context: &Context, at: usize, clause: &Clause) -> Html {
    let number = at + 1;
    let id = |name| format!("find-{name}-{number}");
    let set = |field: fn(&mut Clause) -> &mut String| {
        context.shared.set(move |state, text| *field(&mut state.clauses[at]) = text)
    };
    let tests = TESTS.map(|(word, label)| (word, text::of(label)));
    let hint = if clause.test == "in" { "a, b, c" } else { text!("value") };
    html! {
        <div class="field-row">
            { input(&id("name"), [&text!("Attribute {number}", number), text!("attribute")], &clause.attribute,
                Some(ATTRIBUTES), set(|it| &mut it.attribute)) }
            { select(&id("test"), &text!("Operator {number}", number), &clause.test, &tests, set(|it| &mut it.test)) }
            if !clause.takes_no_value() {
                { input(&id("value"), [&text!("Value {number}", number), hint], &clause.value, None, set(|it| &mut it.value)) }
            }
            if clause.test == "between" {
                { input(&id("other"), [&text!("Upper bound {number}", number), hint], &clause.other, None, set(|it| &mut it.other)) }
            }
            { remove(text!("Remove condition {number}", number), context.shared.set(move |state, _| drop(state.clauses.remove(at)))) }
        </div>
    }
}

pub fn plan(context: &Context) -> Option<Plan> {
    // The context's schema lacks an index that was just added.
    let schema = context.driver.ask(current_table).filter(|it| it.name == context.schema.name)?;
    let plan = context.driver.ask(Find(&schema, &context.read().clauses));
    plan.inspect_err(|error| context.driver.refuse_field(error)).ok()
}

pub fn find(context: &Context) {
    if let Some(plan) = plan(context) {
        send(context, Rc::new(plan), None);
    }
}

fn send(context: &Context, plan: Rc<Plan>, start: Option<&str>) {
    let call = Call::send(context, &plan.request(start));
    context.state().found = Some(Found { plan, call, first: 0 });
}

pub fn results(context: &Context, found: &Found) -> Html {
    found.call.show(context, &|reply, _| {
        let [returned, read] = reply.counts.unwrap_or([reply.items.len(); 2]);
        let units = match reply.units.as_deref().unwrap_or("0") {
            "1" => text!("1 read unit").to_owned(),
            units => text!("{units} read units", units),
        };
        html! {
            <>
                <div id="find-plan" role="status" class={classes!((read > returned).then_some("is-wasteful"))}>
                    <b>{ counts::items(returned) }</b>{ format!(" · {} · {units}", found.plan.title) }
                    <p>
                        { text!("{read} read, {returned} returned.", read = grouped(read), returned = grouped(returned)) }
                        { " " }{ &found.plan.reason }
                    </p>
                    { index_offer(context, &found.plan) }
                </div>
                if returned > 0 { { items(context, reply, found.first) } }
                { pages(context, found, reply) }
            </>
        }
    })
}

/// Offers to wait for an index that is behind, or to add the one that is missing.
fn index_offer(context: &Context, plan: &Plan) -> Html {
    let again = context.on(|context, ()| {
        let span = Some(Duration::from_ms(1_000));
        context.driver.begin(&Line::Run { span, until: None, after: None });
        find(context);
        platform::focus("find-items");
    });
    html! {
        if plan.is_early {
            { button("find-again", "small", text!("Skip 1 s and find again"), again.reform(drop)) }
        } else if let Some(keys) = &plan.wanted_index {
            { offer("offered-index", "small", &add_index(&context.schema, keys), &context.driver, again) }
        }
    }
}

fn items(context: &Context, reply: &Reply, first: usize) -> Html {
    let row = |item: &Item| {
        let key = ItemKey::new(context.schema.name.clone(), context.schema.key_of(item).ok()?);
        let mut cells =
            reply.columns.iter().map(|name| item.get(name).map(shown).unwrap_or_default());
        Some(html! {
            <tr onclick={context.on(move |context, _| context.edit(&key))}>
                <td><button type="button" class="link">{ cells.next()? }</button></td>
                { for cells.map(|cell| html! { <td>{ cell }</td> }) }
            </tr>
        })
    };
    html! {
        <div class="sideways">
            <table id="found-items" class="items" lang="">
                <thead><tr>{ for reply.columns.iter().map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
                <tbody>{ for reply.items.iter().skip(first).take(PAGE).filter_map(row) }</tbody>
            </table>
        </div>
    }
}

/// Turns the pages of a response. After its last page, it requests the next response.
fn pages(context: &Context, found: &Found, reply: &Reply) -> Html {
    let turn = |first| {
        let turned = Found { first, ..found.clone() };
        context.shared.set(move |state, _| state.found = Some(turned.clone()))
    };
    let plan = Rc::clone(&found.plan);
    html! {
        <div class="buttons">
            if found.first > 0 { { button("previous-page", "small", text!("Previous page"), turn(found.first - PAGE)) } }
            if found.first + PAGE < reply.items.len() {
                { button("next-page", "small", text!("Next page"), turn(found.first + PAGE)) }
            } else if let Some(start) = reply.next.clone() {
                { button("next-page", "small", text!("Read the next 1 MB"),
                    context.on(move |context, _| send(context, Rc::clone(&plan), Some(&start)))) }
            }
        </div>
    }
}
