//! Find: rows of conditions, and the items that were found, with the plan and its cost.

use crate::ui::driver::large_store;
use std::rc::Rc;

use yew::prelude::*;

use super::super::Start;
use super::super::controls::{button, input, offer, remove, select};
use super::call::Call;
use super::{ATTRIBUTES, Context, Mode, State};
use crate::base::Duration;
use crate::data::{IndexSchema, Resolution, TableSchema};
use crate::scenario::Line;
use crate::ui::platform;
use ringscope_page::data::find::{Find, Order, Plan};
use ringscope_page::data::items::{Found, FoundGrid, Grid};
use ringscope_page::data::lag::skip_backfill;
use ringscope_page::data::table::{add_index, current_table};
use ringscope_page::data::tables::{Clause, Reply, TESTS};
use ringscope_page::session::PageSession;
use ringscope_page::text;
use ringscope_page::text::counts::{self, grouped};

/// A search, with the sums of its responses so far.
#[derive(Clone)]
pub struct Search {
    plan: Rc<Plan>,
    clauses: Vec<Clause>,
    /// The latest request, and whether its response is in the sums.
    call: Call,
    is_taken: bool,
    found: Found,
    returned: usize,
    read: usize,
    units: f64,
}

impl Search {
    /// Takes a new response, and returns the grid with `rows` rows in view.
    pub fn follow(&mut self, context: &Context, rows: usize) -> Grid {
        self.call.follow(&context.view);
        self.take_response(context);
        context.driver.ask(FoundGrid { found: &mut self.found, schema: &context.schema, rows })
    }

    fn take_response(&mut self, context: &Context) {
        let Some(reply) = self.call.reply().filter(|_| !self.is_taken) else { return };
        self.is_taken = true;
        let [returned, read] = reply.counts.unwrap_or([reply.items.len(); 2]);
        (self.returned, self.read) = (self.returned + returned, self.read + read);
        self.units += reply.units.as_ref().and_then(|it| it.parse().ok()).unwrap_or(0.0);
        self.found.extend(&reply.items, &context.schema, &self.clauses);
    }
}

/// The conditions and the order of the latest search, in any table. So two designs can be asked the same.
#[derive(Clone, Default)]
struct LastFind {
    clauses: Vec<Clause>,
    order: Order,
}

large_store!(LastFind);

/// Begins a search by these attributes. If the latest one began with the same, its value and order are filled in.
pub fn begin(context: &Context, names: Vec<String>) {
    let clause = |attribute| Clause { attribute, ..new_clause() };
    let mut clauses = Vec::from_iter(names.into_iter().map(clause));
    let LastFind { clauses: last, mut order } =
        LastFind::clone(&context.driver.local_store().get());
    match clauses.first_mut().zip(last.first()) {
        Some((first, last)) if first.attribute == last.attribute => first.clone_from(last),
        _ => order = Order::default(),
    }
    context.change(|state| (state.clauses, state.order, state.found) = (clauses, order, None));
    context.open(Mode::Find, "find-value-1");
}

pub fn new_clause() -> Clause {
    Clause { test: "=".to_owned(), ..Clause::default() }
}

/// Whether DynamoDB's API accepts the table.
pub fn is_possible(schema: &TableSchema) -> bool {
    schema.resolution != Resolution::Siblings && schema.name.as_str().len() >= 3
}

pub fn conditions(context: &Context) -> Html {
    if !is_possible(&context.schema) {
        return Html::default();
    }
    let submit = context.on(|context, _| find(context));
    let add = context.set(|state, _| {
        state.clauses.push(new_clause());
        let id = format!("find-name-{}", state.clauses.len());
        platform::focus_when_drawn(&id);
    });
    let clear = context.on(|context, _| {
        context.change(|state| {
            (state.found, state.clauses, state.order) = (None, vec![new_clause()], Order::default())
        });
        context.open(Mode::List, "open-find");
    });
    let by_index = |index: &IndexSchema| {
        let used = index.clone();
        let onclick =
            context.on(move |context, _| context.start(Start::of_index(&context.schema, &used)));
        html! { <button type="button" class="link" {onclick}>{ text!("Use {index}", index = index.name) }</button> }
    };
    let state = context.read();
    html! {
        <form class="field-rows" onsubmit={submit}>
            { for state.clauses.iter().enumerate().map(|(at, clause)| condition(context, at, clause)) }
            { order(context, &state.order) }
            <div class="buttons spread">
                { button("add-condition", "link", text!("+ Condition"), add) }
                if state.found.is_none() && !state.has_conditions() { { context.schema.indexes.last().map(by_index) } }
                { button("all-items", "link", if state.found.is_some() { text!("Show all items") } else { text!("Close") }, clear) }
                <button id="find-items" type="submit" class="primary">{ text!("Find") }</button>
            </div>
        </form>
    }
}

fn order(context: &Context, order: &Order) -> Html {
    let onchange = context.set(|state, _: Event| {
        let is_on = state.order.is_newest_first;
        state.order.set_newest_first(!is_on);
    });
    let set_limit = context.set(|state, text| state.order.limit = text);
    html! {
        <div class="field-row find-order">
            <label class="check"><input type="checkbox" id="find-newest" checked={order.is_newest_first} {onchange} />{ text!("Newest first") }</label>
            <label class="check">{ text!("Limit") }{ input("find-limit", [text!("Limit"), text!("none")], &order.limit, None, set_limit) }</label>
        </div>
    }
}

fn condition(context: &Context, at: usize, clause: &Clause) -> Html {
    let number = at + 1;
    let id = |name| format!("find-{name}-{number}");
    let set = |field: fn(&mut Clause) -> &mut String| {
        context.set(move |state, text| *field(&mut state.clauses[at]) = text)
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
            { remove(text!("Remove condition {number}", number), context.set(move |state, _| drop(state.clauses.remove(at)))) }
        </div>
    }
}

pub fn plan(context: &Context) -> Option<Plan> {
    // The context's schema lacks an index that was just added.
    let schema = context.driver.ask(current_table).filter(|it| it.name == context.schema.name)?;
    let mut clauses = context.read().clauses.clone();
    // Further rows are optional: the page fills in their attributes.
    let further = clauses.split_off(clauses.len().min(1));
    clauses.extend(further.into_iter().filter(|it| it.takes_no_value() || !it.value.is_empty()));
    let plan = context.driver.ask(Find(&schema, &clauses, &context.read().order.clone()));
    plan.inspect_err(|error| context.driver.refuse_field(error)).ok()
}

pub fn find(context: &Context) {
    let Some(plan) = plan(context).map(Rc::new) else { return };
    let (clauses, order) = (context.read().clauses.clone(), context.read().order.clone());
    context.driver.local_store().set(LastFind { clauses: clauses.clone(), order });
    let (call, is_taken, found, returned, read, units) = Default::default();
    let search =
        Search { plan: Rc::clone(&plan), clauses, call, is_taken, found, returned, read, units };
    context.change(|state| state.found = Some(search));
    Call::send(context, latest_call, &plan.request(None));
}

fn latest_call(state: &mut State) -> Option<&mut Call> {
    state.found.as_mut().map(|search| &mut search.call)
}

/// Returns the summary of the search, and its grid.
pub fn results(context: &Context, grid: Option<Grid>) -> Option<(Html, Html)> {
    let state = context.read();
    let (search, grid) = (state.found.as_ref()?, grid.filter(|it| it.total > 0));
    let change = |change: fn(&mut Found, usize)| {
        context
            .set(move |state, at| state.found.iter_mut().for_each(|it| change(&mut it.found, at)))
    };
    let handlers = [change(|found, top| found.top = top), change(Found::toggle)];
    let grid = grid.map(|grid| context.grid("found-items", Rc::new(grid), "", handlers));
    let summary = search.call.show(&|reply, _| summary(context, search, reply));
    Some((summary, grid.unwrap_or_default()))
}

fn summary(context: &Context, search: &Search, latest: &Reply) -> Html {
    let Search { plan, returned, read, .. } = search;
    // Units come in halves.
    let halves = (2.0 * search.units) as u64;
    let units = match halves {
        2 => text!("1 read unit").to_owned(),
        _ => {
            let units = format!("{}{}", halves / 2, if halves % 2 == 1 { ".5" } else { "" });
            text!("{units} read units", units)
        }
    };
    let read_on = latest.next.clone().map(|start| {
        let plan = Rc::clone(plan);
        context.on(move |context, _| {
            let begin = |search: &mut Search| (search.call, search.is_taken) = Default::default();
            context.change(|state| state.found.iter_mut().for_each(begin));
            Call::send(context, latest_call, &plan.request(Some(&start)));
            platform::focus("find-items");
        })
    });
    let items = counts::items(*returned);
    html! {
        <div id="find-plan" role="status" class={classes!((read > returned).then_some("is-wasteful"))}>
            if let Some(read_on) = read_on {
                <b>{ text!("{items} so far.", items) }</b>{ " " }{ text!("More may match.") }{ " " }
                { button("read-on", "link", text!("Read on"), read_on) }
            } else {
                <b>{ items }</b>
            }
            { format!(" · {} · {units}", plan.title) }
            <p>
                { text!("{read} read, {returned} returned.", read = grouped(*read), returned = grouped(*returned)) }
                { " " }{ &plan.reason }
            </p>
            if !plan.is_early && context.driver.ask(|it: &PageSession| search.found.is_outdated(it, &context.schema)) {
                <p id="find-outdated">
                    { text!("The table now has other values for some of these items.") }{ " " }
                    { button("find-again", "link", text!("Find again"), context.on(|context, _| find(context))) }
                </p>
            } else {
                { index_offer(context, plan) }
            }
        </div>
    }
}

/// Offers to wait for an index that is behind, or to add the one that is missing.
fn index_offer(context: &Context, plan: &Plan) -> Html {
    let again = context.on(|context, ()| {
        let span = Some(Duration::from_ms(1_000));
        let second = Line::Run { span, until: None, after: None };
        context.driver.begin(&context.driver.ask(skip_backfill).unwrap_or(second));
        find(context);
        platform::focus("find-items");
    });
    html! {
        if plan.awaits_backfill {
            { button("find-again", "small", text!("Wait for the backfill and find again"), again.reform(drop)) }
        } else if plan.is_early {
            { button("find-again", "small", text!("Skip 1 s and find again"), again.reform(drop)) }
        } else if let Some(keys) = &plan.wanted_index {
            { offer("offered-index", "small", &add_index(&context.schema, keys), &context.driver, again) }
        }
    }
}
