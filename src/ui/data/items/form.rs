//! The form for one item: its key, its attributes and its TTL, with Put, Get and Delete.

use yew::prelude::*;

use super::super::controls::{button, input, offer, remove, select, typed, types};
use super::request::{Options, Verb, further_options};
use super::{ATTRIBUTES, Context};
use crate::base::Result;
use crate::data::{KeyAttribute, Resolution};
use crate::scenario::Line;
use crate::ui::platform;
use crate::ui::widgets::fields::is_enter;
use ringscope_page::data::items::{
    Attribute, EXPIRIES, TTL_ATTRIBUTE, cluster_date, text_of, was_refused,
};
use ringscope_page::data::table::{WriteCost, retype};
use ringscope_page::session::{Action, PageSession, cursor};
use ringscope_page::text;

pub fn form(
    context: &Context,
    request: &Options,
    is_first: bool,
    new_item: Callback<MouseEvent>,
) -> Html {
    let type_json = context.on(|context, json| {
        context.change(|state| state.tab.draft.type_json(json, &context.schema))
    });
    let add = edit_rows(context, |rows, _| {
        rows.push(Attribute::default());
        let id = format!("item-name-{}", rows.len());
        platform::focus_when_drawn(&id);
    });
    let switch = context.on(|context, _| {
        let switched = context.change(|state| state.tab.draft.switch(&context.schema));
        switched.unwrap_or_else(|error| context.driver.refuse_field(&error));
    });
    let act = |verb: Verb| {
        let request = request.clone();
        context.on(move |context, _| {
            send(context, verb, &request)
                .unwrap_or_else(|error| context.driver.refuse_field(&error));
        })
    };
    let options = request.clone();
    let put_and_next = context.on(move |context, _| {
        let command = context.driver.ask(cursor).next_command;
        send(context, Verb::Put, &options)
            .unwrap_or_else(|error| context.driver.refuse_field(&error));
        let draft = context.read().tab.draft.clone();
        if !draft.has_unsent_key() {
            context.change(|state| state.tab.keep_until_written(command));
            let names = draft.rows().iter().map(|row| row.name.clone());
            context.begin_item(names.filter(|name| !name.is_empty()).collect());
        }
    });
    let options = request.clone();
    let onkeydown = context.on(move |context, event| on_enter(context, &options, &event));
    let failed = context.read().tab.failed_keys().collect::<Vec<_>>().join(", ");
    let (schema, draft) = (&context.schema, &context.read().tab.draft);
    let key = |(at, key): (usize, &KeyAttribute)| {
        let (id, hint) = [("key", text!("Partition key")), ("sort-key", text!("Sort key"))][at];
        let set = context.on(move |context, text| type_key(context, at, text));
        html! { <label><span lang="" translate="no">{ &*key.name }</span>{ input(id, [&key.name, hint], &draft.key()[at], None, set) }</label> }
    };
    html! {
        <>
            <div class="field-rows column" id="item-fields" tabindex="-1" {onkeydown}>
                <div class="field-row">{ for schema.key_attributes().enumerate().map(key) }</div>
                if let Some(json) = draft.json() {
                    <textarea id="item" aria-label={text!("Item (JSON)")} rows="3" spellcheck="false" autocapitalize="off"
                        value={json.to_owned()} oninput={typed(&type_json)} />
                } else {
                    { for draft.rows().iter().enumerate().map(|(at, row)| attribute(context, at, row)) }
                }
                <div class="buttons spread">
                    if draft.json().is_none() { { button("add-attribute", "link", text!("+ Attribute"), add) } }
                    { button("switch-json", "link", draft.json().map_or(text!("Edit as JSON"), |_| text!("Edit as rows")), switch) }
                    { ttl(context, draft.expiry()) }
                </div>
                if is_first {
                    { retype_offer(context).unwrap_or_default() }
                    <div class="buttons">{ super::made_up::opener(context) }</div>
                }
            </div>
            { further_options(&context.view, request, schema.resolution == Resolution::Siblings) }
            <div class="buttons pinned">
                if let Some(warning) = draft.warning() { <p class="problem" id="item-contested" role="alert">{ warning }</p> }
                if !failed.is_empty() {
                    <p class="problem" id="item-failed" role="alert">
                        { text!("The write of {keys} failed. It returns to the form after you have put this item.", keys = failed) }
                    </p>
                }
                if let Some(cost) = cost(context) { <p id="write-cost">{ cost }</p> }
                { button("put", "primary", text!("Put"), act(Verb::Put)) }
                { button("get", "", text!("Get"), act(Verb::Get)) }
                { button("delete", "", text!("Delete"), act(Verb::Delete)) }
                if draft.has_unsent_key() {
                    { button("new-item", "link", text!("Put and next"), put_and_next) }
                } else {
                    { button("new-item", "link", text!("New item"), new_item) }
                }
                { super::close(context) }
            </div>
        </>
    }
}

/// In a value, Enter writes the item. In a key it leads to the next field: a put of the key alone would
/// replace a stored item by an empty one.
fn on_enter(context: &Context, request: &Options, event: &KeyboardEvent) {
    let field = event.target_unchecked_into::<web_sys::Element>();
    if !is_enter(event) || field.tag_name() != "INPUT" {
        return;
    }
    match field.id().as_str() {
        "key" if context.schema.sort_key.is_some() => platform::focus("sort-key"),
        "key" | "sort-key" => {
            platform::focus_on(platform::find("#item, #item-name-1, #add-attribute"));
        }
        id if id.starts_with("item-value-") => {
            send(context, Verb::Put, request)
                .unwrap_or_else(|error| context.driver.refuse_field(&error));
        }
        _ => return,
    }
    event.prevent_default();
}

/// Returns an event handler that changes the rows of attributes.
fn edit_rows<E: 'static>(
    context: &Context,
    change: impl Fn(&mut Vec<Attribute>, E) + 'static,
) -> Callback<E> {
    context.on(move |context, event| {
        context
            .change(|state| state.tab.draft.edit_rows(&context.schema, |rows| change(rows, event)));
    })
}

fn attribute(context: &Context, at: usize, row: &Attribute) -> Html {
    let number = at + 1;
    let id = |name| format!("item-{name}-{number}");
    let set = |change: fn(&mut Attribute, String)| {
        edit_rows(context, move |rows, text| change(&mut rows[at], text))
    };
    let delete = edit_rows(context, move |rows, _| drop(rows.remove(at)));
    let name = text!("Attribute {number}", number);
    let is_nested =
        matches!(row.kind(&context.schema), "M" | "L") || row.text.starts_with(['{', '[']);
    html! {
        <div class={classes!("field-row", is_nested.then_some("is-nested"))}>
            { input(&id("name"), [&name, text!("name")], &row.name, Some(ATTRIBUTES), set(|row, name| row.name = name)) }
            { input(&id("value"), [&text!("Value {number}", number), text!("value")], &row.text, None, set(|row, text| row.text = text)) }
            { select(&id("type"), &text!("Type of {name}", name), row.kind(&context.schema), &types(),
                set(|row, kind| row.chosen = Some(kind))) }
            { remove(text!("Remove attribute {number}", number), delete) }
        </div>
    }
}

/// Puts the typed key into focus, so that the ring shows where it belongs.
fn type_key(context: &Context, at: usize, text: String) {
    context.change(|state| state.tab.draft.type_key(at, text));
    let key = context.read().tab.draft.item_key(&context.schema);
    if let Ok(key) = key {
        context.driver.perform(Action::Focus(key));
    }
}

/// Offers to give a key of an empty table the type of its first value.
fn retype_offer(context: &Context) -> Option<Html> {
    let commands =
        retype(&context.schema, &context.read().tab.draft.retyped_key(&context.schema)?)?;
    Some(offer("retype-key", "small", &commands, &context.driver, Callback::noop()))
}

fn send(context: &Context, verb: Verb, request: &Options) -> Result<()> {
    let Context { schema, driver, .. } = context;
    let line = context.change(|state| -> Result<_> {
        let (key, mut item) = (state.tab.draft.item_key(schema)?, None);
        if verb == Verb::Put {
            state.tab.draft.renew_expiry(schema, driver.ask(cluster_date));
            item = Some(state.tab.draft.item(schema)?);
        }
        let line = request.line(verb, schema, &key.key().to_string(), item.as_ref().map(text_of));
        if verb != Verb::Get {
            state.found = None;
            let cost = driver.ask(WriteCost(schema, &key, item));
            let cost = if verb == Verb::Put { cost } else { text!("Deleted · {cost}", cost) };
            state.cost = Some((driver.ask(cursor).next_command, cost));
        }
        Ok(line)
    })?;
    driver.begin_as(&line, request.client());
    if !driver.ask(was_refused) {
        context.change(|state| {
            let draft = &mut state.tab.draft;
            draft.note_sent(verb == Verb::Put);
            if verb == Verb::Get {
                driver.ask(|session: &PageSession| draft.note_get(session.world(), schema));
            }
        });
    }
    Ok(())
}

/// Returns the cost of the form's last write, if it has succeeded and is in focus.
fn cost(context: &Context) -> Option<String> {
    let (number, cost) = context.read().cost.clone()?;
    let request = context.view.transcript.iter().find(|entry| entry.number == number)?.request?;
    let story = context.view.stories.iter().find(|story| story.request == request)?;
    (story.focused && story.over && !story.failed && !story.refused).then_some(cost)
}

/// The choice of a TTL, or a button that enables TTL for the table.
fn ttl(context: &Context, chosen: &str) -> Html {
    let Some(expiry) = &context.schema.expiry else {
        let enable = context.on(|context, _: MouseEvent| {
            let (table, attribute) = (context.schema.name.to_string(), TTL_ATTRIBUTE.to_owned());
            context.driver.begin(&Line::Expire { table, attribute, hide: None });
            // The choice replaces this button.
            platform::focus_when_drawn("item-ttl");
        });
        let title = text!(
            "Items of this table will expire at the time in their attribute {attribute}",
            attribute = TTL_ATTRIBUTE
        );
        return html! {
            <button id="enable-ttl" type="button" class="link" {title} onclick={enable}>{ text!("Enable TTL") }</button>
        };
    };
    let choose = context.on(|context, expiry| {
        let date = context.driver.ask(cluster_date);
        context.change(|state| state.tab.draft.choose_expiry(expiry, &context.schema, date));
    });
    let title = text!(
        "Sets the attribute {attribute} by the cluster\u{2019}s clock",
        attribute = expiry.attribute
    );
    let choices = EXPIRIES.map(|(value, label)| (value, text::of(label)));
    html! { <span {title}>{ select("item-ttl", text!("Time to live"), chosen, &choices, choose) }</span> }
}
