//! The tab Indexes: the keys of the current table and of its indexes, and the form for a new index.

use yew::prelude::*;

use super::controls::{Shared, offer, remove, select, types};
use super::{no_tables, use_attributes};
use crate::browser::driver::Handle;
use crate::browser::widgets::PanelProps;
use crate::data::{IndexSchema, KeyAttribute, Projected, TableName, TableSchema};
use ringscope_page::data::lag::{IndexLag, RegionLag};
use ringscope_page::data::table::{add_index, current_table, delete_index};
use ringscope_page::text;

#[component]
pub fn IndexesPanel(props: &PanelProps) -> Html {
    let driver = &props.driver;
    let chosen = Shared(use_mut_ref(<[String; 2]>::default), use_force_update());
    let schema = driver.ask(current_table).filter(|_| !props.is_hidden);
    let attributes = use_attributes(props, schema.as_ref());
    let Some(schema) = schema else { return no_tables(props) };
    // In a command, `+` joins the attributes of a key.
    let keys = attributes.iter().filter(|(name, _)| !name.contains('+'));
    let keys: Vec<_> =
        keys.filter_map(|(name, kind)| Some(KeyAttribute::new(&**name, (*kind)?))).collect();
    html! {
        <section id="indexes">
            <ul class="plain table-indexes">
                <li>
                    <b lang="">{ schema.name.as_str() }</b>
                    { key_words(std::slice::from_ref(&schema.partition_key), schema.sort_key.as_slice()) }
                    if let Some(expiry) = &schema.expiry {
                        <p>{ text!("TTL attribute: {attribute}", attribute = expiry.attribute) }</p>
                    }
                    if let Some(regions) = driver.ask(RegionLag(&schema.name)) { <p class="table-regions">{ regions }</p> }
                </li>
                { for schema.indexes.iter().map(|it| index(&schema, it, driver)) }
            </ul>
            { new_index(&schema, &keys, &chosen, driver) }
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
    html! {
        <li>
            <b lang="">{ name }</b>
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

fn new_index(
    schema: &TableSchema,
    all: &[KeyAttribute],
    chosen: &Shared<[String; 2]>,
    driver: &Handle,
) -> Html {
    let [partition, sort] =
        chosen.0.borrow().each_ref().map(|name| all.iter().find(|key| *key.name == **name));
    let is_new = |key: &&KeyAttribute| {
        let indexed = schema.indexes.iter().flat_map(|index| &index.partition);
        schema.key_attributes().chain(indexed).all(|it| it != *key)
    };
    let Some(partition) = partition.or(all.iter().find(is_new)).or(all.get(1)) else {
        return html! { <p class="hint">{ text!("An index finds items by another attribute. Put an item with one first.") }</p> };
    };
    let sort = sort.filter(|sort| *sort != partition);
    let keys: Vec<_> = [partition].into_iter().chain(sort).cloned().collect();
    let names: Vec<_> = all.iter().map(|key| (&*key.name, &*key.name)).collect();
    let mut others = vec![("", text!("none"))];
    others.extend(names.iter().filter(|(name, _)| **name != *partition.name));
    let choice = |at: usize, id, label: &str, names| {
        let (name, set) =
            (keys.get(at).map_or("", |key| &key.name), chosen.set(move |all, name| all[at] = name));
        html! { <label>{ label }{ select(id, label, name, names, set) }</label> }
    };
    let reset = chosen.set(|chosen, ()| *chosen = Default::default());
    html! {
        <>
            <h3>{ text!("New index") }</h3>
            <div class="pair">
                { choice(0, "index-partition", text!("Partition key"), &names) }
                { choice(1, "index-sort", text!("Sort key (optional)"), &others) }
            </div>
            <div class="buttons pinned">{ offer("add-index", "primary", &add_index(schema, &keys), driver, reset) }</div>
        </>
    }
}
