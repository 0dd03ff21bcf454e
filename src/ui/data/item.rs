//! The item form: put, get and delete, as one of several clients, with an optional condition.

use yew::prelude::*;

use crate::base::ClientId;
use crate::browser::driver::Handle;
use crate::browser::widgets::PanelProps;
use crate::browser::widgets::fields::{check, chosen, options, typed, typed_area};
use crate::browser::widgets::hooks::{use_flag, use_text};
use crate::data::Resolution;
use crate::node::Condition;
use crate::scenario::{Line, WriteCondition};
use ringscope_page::address::Destination;
use ringscope_page::session::lines;
use ringscope_page::shell::view::View;
use ringscope_page::{data, later, text};

const CLIENTS: [&str; 3] = ["client", "client2", "client3"];

/// Conditions for writes.
const CONDITIONS: [(&str, &str); 3] = [
    ("", later!("none")),
    ("absent", later!("item does not exist (if=absent)")),
    ("last", later!("item unchanged since this client last saw it (if=last)")),
];

/// The option that opens the form for a new table.
const NEW_TABLE: &str = "\n";

/// The values of the form.
#[derive(Clone, PartialEq)]
struct Fields {
    table: UseStateHandle<String>,
    key: UseStateHandle<String>,
    item: UseStateHandle<String>,
    votes: UseStateHandle<String>,
    client: UseStateHandle<String>,
    with_context: UseStateHandle<bool>,
    condition: UseStateHandle<String>,
    is_consistent: UseStateHandle<bool>,
}

/// The action of a button.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Verb {
    Put,
    Get,
    Delete,
}

impl Fields {
    /// Returns the command for a button.
    fn line(&self, verb: Verb, table: &str, keeps_siblings: bool) -> Line {
        let votes = self.votes.parse().ok();
        // Consistent reads and conditional writes determine their own number of replicas, so the
        // form's choice is not used.
        if verb == Verb::Get {
            return match *self.is_consistent {
                true => lines::get_consistent(table, &self.key),
                false => lines::get(table, &self.key, votes),
            };
        }
        let condition = match self.condition.as_str() {
            "absent" => Some(WriteCondition::Is(Condition::Absent)),
            "last" => Some(WriteCondition::Last),
            _ => None,
        };
        let (w, condition, context) = match keeps_siblings {
            true => (votes, None, self.with_context.then(|| "last".to_owned())),
            false => (votes.filter(|_| condition.is_none()), condition, None),
        };
        let (table, key) = (table.to_owned(), (*self.key).clone());
        let (n, old, wait) = (None, None, None);
        match verb {
            Verb::Put => {
                let item = Some((*self.item).clone());
                Line::Put { table, key, item, n, w, context, condition, old, wait }
            }
            _ => Line::Delete { table, key, n, w, context, condition, old, wait },
        }
    }
}

#[component]
pub fn ItemForm(props: &PanelProps) -> Html {
    let (view, driver) = (&props.view, &props.driver);
    let fields = Fields {
        table: use_text("Airports"),
        key: use_text("DEN"),
        item: use_text("{\n  \"city\": \"Denver\",\n  \"runways\": 6\n}"),
        votes: use_text(""),
        client: use_text("0"),
        with_context: use_flag(true),
        condition: use_text(""),
        is_consistent: use_flag(false),
    };
    let selected = view.tables.iter().find(|schema| schema.name.as_str() == *fields.table);
    let Some(schema) = selected.or(view.tables.first()) else { return no_tables(driver) };
    let (table, keeps_siblings) = (schema.name.as_str(), schema.resolution == Resolution::Siblings);
    let act = |verb: Verb| {
        let driver = driver.clone();
        let line = fields.line(verb, table, keeps_siblings);
        let client = ClientId(fields.client.parse().unwrap_or(0));
        Callback::from(move |_: MouseEvent| driver.begin_as(&line, client))
    };
    html! {
        <form class="item-form" onsubmit={|event: SubmitEvent| event.prevent_default()}>
            <div class="pair">
                { table_choice(props, table, &fields.table) }
                <label>{ text!("Key") }
                    <input id="key" value={(*fields.key).clone()} oninput={typed(&fields.key)} autocomplete="off"
                        spellcheck="false" />
                </label>
            </div>
            <label>{ text!("Item (JSON)") }
                <textarea id="item" rows="5" spellcheck="false" value={(*fields.item).clone()}
                    oninput={typed_area(&fields.item)} />
            </label>
            <div class="buttons">
                <button id="put" type="button" class="primary" onclick={act(Verb::Put)}>{ text!("Put") }</button>
                <button id="get" type="button" onclick={act(Verb::Get)}>{ text!("Get") }</button>
                <button id="delete" type="button" onclick={act(Verb::Delete)}>{ text!("Delete") }</button>
            </div>
            { further_options(view, &fields, keeps_siblings) }
        </form>
    }
}

fn no_tables(driver: &Handle) -> Html {
    let create = driver.on_click(|driver| driver.open(Destination::Tab(data::TABLES)));
    html! {
        <p class="hint">
            { text!("This cluster has no tables yet.") }{ " " }
            <button type="button" class="link" id="new-table" onclick={create}>{ text!("New table…") }</button>
        </p>
    }
}

fn table_choice(props: &PanelProps, current: &str, table: &UseStateHandle<String>) -> Html {
    let tables = props.view.tables.iter().map(|it| (it.name.to_string(), it.name.to_string()));
    let new = [(NEW_TABLE.to_owned(), text!("New table…").to_owned())];
    let onchange = {
        let (driver, table, current) = (props.driver.clone(), table.clone(), current.to_owned());
        Callback::from(move |event: Event| {
            let select = event.target_unchecked_into::<web_sys::HtmlSelectElement>();
            if select.value() == NEW_TABLE {
                select.set_value(&current);
                driver.open(Destination::Tab(data::TABLES));
            } else {
                table.set(select.value());
            }
        })
    };
    html! {
        <label>{ text!("Table") }
            <select id="table" {onchange}>{ options(current, tables.chain(new)) }</select>
        </label>
    }
}

/// Further options: number of replicas, condition and client.
fn further_options(view: &View, fields: &Fields, keeps_siblings: bool) -> Html {
    let Fields { votes, client, condition, with_context, is_consistent, .. } = fields;
    let n = view.config.n;
    let counts = std::iter::once((String::new(), text!("default").to_owned()))
        .chain((1..=n).map(|votes| (votes.to_string(), text!("{votes} of {n}", votes, n))));
    let clients = CLIENTS.iter().enumerate().map(|(at, name)| (at.to_string(), (*name).to_owned()));
    let conditions =
        CONDITIONS.map(|(value, label)| (value.to_owned(), text::of(label).to_owned()));
    html! {
        <details class="more-options" id="item-options">
            <summary>{ text!("Consistency, condition, client") }</summary>
            <div>
                <div class="pair">
                    <label title={text!("Number of replicas that must respond: R for reads, W for writes")}>
                        { text!("Replicas required") }
                        <select id="votes" onchange={chosen(votes)}>{ options(votes, counts) }</select>
                    </label>
                    <label>{ text!("Client") }
                        <select id="client" onchange={chosen(client)}>{ options(client, clients) }</select>
                    </label>
                </div>
                if keeps_siblings {
                    { check("with-context", with_context,
                        text!("Replace the versions that this client last read (context=last)")) }
                } else {
                    <label title={text!("A conditional write needs a majority of the \
                       replicas, so only one of two conflicting writes succeeds")}>
                        { text!("Condition for put and delete") }
                        <select id="condition" onchange={chosen(condition)}>{ options(condition, conditions) }</select>
                    </label>
                }
                { check("consistent", is_consistent, text!("Strongly consistent read")) }
            </div>
        </details>
    }
}
