//! The tab Indexes: the keys of the current table and of its indexes, and the form for a new index.

use crate::ui::widgets::fields::edit;
use yew::prelude::*;

use super::controls::{button, input, offer, remove, select, types};
use super::{Start, no_tables, use_attributes};
use crate::data::{IndexSchema, KeyAttribute, KeyKind, Projected, TableName, TableSchema};
use crate::ui::driver::Handle;
use crate::ui::widgets::{PanelProps, use_panel};
use ringscope_page::data::lag::{IndexLag, RegionLag, can_skip_backfill, skip_backfill};
use ringscope_page::data::table::{
    KEY_KINDS, add_index, current_table, delete_index, guess_key_kind,
};
use ringscope_page::text;

/// The partition key and the sort key of a new index, each with its type if one was chosen.
type TypedKeys = [(String, Option<KeyKind>); 2];

#[component]
pub fn IndexesPanel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let driver = &panel.driver;
    let chosen = use_state(<[String; 2]>::default);
    let typed = use_state(TypedKeys::default);
    let schema = driver.ask(current_table).filter(|_| !panel.is_hidden);
    let attributes = use_attributes(panel, schema.as_ref());
    let Some(schema) = schema else { return no_tables(panel) };
    // In a command, `+` joins the attributes of a key.
    let keys = attributes.iter().filter(|(name, _)| !name.contains('+'));
    let keys: Vec<_> =
        keys.filter_map(|(name, kind)| Some(KeyAttribute::new(&**name, (*kind)?))).collect();
    let skip =
        driver.on_click(|driver| driver.ask(skip_backfill).iter().for_each(|it| driver.begin(it)));
    html! {
        <section id="indexes">
            <ul class="plain table-indexes">
                <li>
                    <b lang="" translate="no">{ schema.name.as_str() }</b>
                    { key_words(std::slice::from_ref(&schema.partition_key), schema.sort_key.as_slice()) }
                    if let Some(expiry) = &schema.expiry {
                        <p>{ text!("TTL attribute: {attribute}", attribute = expiry.attribute) }</p>
                    }
                    if let Some(regions) = driver.ask(RegionLag(&schema.name)) { <p class="table-regions">{ regions }</p> }
                </li>
                { for schema.indexes.iter().map(|it| index(&schema, it, driver)) }
            </ul>
            if driver.ask(can_skip_backfill) {
                <div class="buttons">{ button("skip-backfill", "small", text!("Skip to the end of the backfill"), skip) }</div>
            }
            <h3>{ text!("New index") }</h3>
            if keys.len() > schema.key_attributes().count() {
                { of_known_attributes(&schema, &keys, &chosen, driver) }
            } else {
                { of_typed_attributes(&schema, &typed, driver) }
            }
        </section>
    }
}

fn key_words(partition: &[KeyAttribute], sort: &[KeyAttribute]) -> Html {
    let typed = |key: &KeyAttribute| format!("{} ({})", key.name, types()[key.kind as usize].1);
    let [partition, sort] =
        [partition, sort].map(|keys| keys.iter().map(typed).collect::<Vec<_>>().join(", "));
    let words = match sort.is_empty() {
        true => text!("By {partition}", partition),
        false => text!("By {partition}, sorted by {sort}", partition, sort),
    };
    html! { <p>{ words }</p> }
}

fn index(schema: &TableSchema, index: &IndexSchema, driver: &Handle) -> Html {
    let name = index.name.as_str();
    let projected = match &index.projection {
        Projected::All => None,
        Projected::KeysOnly => Some(text!("keys only").to_owned()),
        Projected::Include(names) => Some(text!("keys and {names}", names = names.join(", "))),
    };
    let keys = (schema.clone(), index.clone());
    let find = driver.on_click(move |driver| Start::of_index(&keys.0, &keys.1).open(driver));
    html! {
        <li>
            <b lang="" translate="no">{ name }</b>
            <button type="button" class="small find-by" aria-label={text!("Find items by {name}", name)} onclick={find}>{ text!("Find items") }</button>
            if index.is_global() {
                <span class="lag">{ driver.ask(IndexLag(&TableName::of_index(&schema.name, &index.name))) }</span>
                { remove(text!("Delete index {name}", name), driver.begins(delete_index(schema.name.as_str(), name))) }
            } else {
                <span>{ text!("local") }</span>
            }
            { key_words(&index.partition, &index.sort) }
            if let Some(projected) = projected { <p>{ projected }</p> }
        </li>
    }
}

fn of_known_attributes(
    schema: &TableSchema,
    all: &[KeyAttribute],
    chosen: &UseStateHandle<[String; 2]>,
    driver: &Handle,
) -> Html {
    let [partition, sort] =
        chosen.each_ref().map(|name| all.iter().find(|key| *key.name == **name));
    let is_new = |key: &&KeyAttribute| {
        let indexed = schema.indexes.iter().flat_map(|index| &index.partition);
        schema.key_attributes().chain(indexed).all(|it| it != *key)
    };
    let Some(partition) = partition.or(all.iter().find(is_new)).or(all.get(1)) else {
        return Html::default();
    };
    let sort = sort.filter(|sort| *sort != partition);
    let keys: Vec<_> = [partition].into_iter().chain(sort).cloned().collect();
    let names: Vec<_> = all.iter().map(|key| (&*key.name, &*key.name)).collect();
    let mut others = vec![("", text!("none"))];
    others.extend(names.iter().filter(|(name, _)| **name != *partition.name));
    let choice = |at: usize, id, label: &str, names| {
        let (name, set) = (
            keys.get(at).map_or("", |key| &key.name),
            edit(chosen, move |all, name| all[at] = name),
        );
        html! { <label>{ label }{ select(id, label, name, names, set) }</label> }
    };
    let reset = edit(chosen, |chosen, ()| *chosen = Default::default());
    html! {
        <>
            <div class="pair">
                { choice(0, "index-partition", text!("Partition key"), &names) }
                { choice(1, "index-sort", text!("Sort key (optional)"), &others) }
            </div>
            <div class="buttons pinned">{ offer("add-index", "primary", &add_index(schema, &keys), driver, reset) }</div>
        </>
    }
}

/// The form for a table whose items have no other attribute yet.
fn of_typed_attributes(
    schema: &TableSchema,
    typed: &UseStateHandle<TypedKeys>,
    driver: &Handle,
) -> Html {
    let texts = (**typed).clone();
    let known = |name: &str| schema.key_attributes().find(|it| *it.name == *name).map(|it| it.kind);
    let keys = texts.each_ref().map(|(name, kind)| {
        KeyAttribute::new(
            name.trim(),
            known(name.trim()).or(*kind).unwrap_or_else(|| guess_key_kind(name)),
        )
    });
    let row = |at: usize, id: &str, label: &str, hint: &str| {
        let set_kind = edit(typed, move |all, kind: String| {
            all[at].1 = KEY_KINDS.into_iter().find(|it| it.descriptor() == kind)
        });
        html! {
            <div class="key-row field-and-control">
                <label>{ label }{ input(id, [label, hint], &texts[at].0, None, edit(typed, move |all, name| all[at].0 = name)) }</label>
                { select(&format!("{id}-type"), &text!("Type of {name}", name = label), keys[at].kind.descriptor(), &types()[..KEY_KINDS.len()], set_kind) }
            </div>
        }
    };
    let given = &keys[..keys.iter().take_while(|it| !it.name.is_empty()).count()];
    html! {
        <>
            { row(0, "index-partition", text!("Partition key"), text!("such as genre")) }
            { row(1, "index-sort", text!("Sort key (optional)"), "") }
            <div class="buttons pinned">
                if given.is_empty() {
                    <button type="button" id="add-index" class="primary" disabled={true}>{ text!("Add index") }</button>
                } else {
                    { offer("add-index", "primary", &add_index(schema, given), driver, edit(typed, |all, ()| *all = TypedKeys::default())) }
                }
            </div>
        </>
    }
}
