//! The request of the item form: its client, its condition, and how many replicas must respond.

use yew::prelude::*;

use crate::base::ClientId;
use crate::data::{Resolution, TableSchema};
use crate::protocol::Condition;
use crate::scenario::{Line, WriteCondition};
use crate::ui::widgets::fields::{check, chosen, list, options};
use crate::ui::widgets::hooks::{use_flag, use_text};
use ringscope_page::session::lines;
use ringscope_page::shell::view::View;
use ringscope_page::{later, text};

const CLIENTS: [&str; 3] = ["client", "client2", "client3"];

/// Conditions for writes.
const CONDITIONS: [(&str, &str); 3] = [
    ("", later!("none")),
    ("absent", later!("item does not exist (if=absent)")),
    ("last", later!("item unchanged since this client last saw it (if=last)")),
];

#[derive(Clone)]
pub struct Options {
    votes: UseStateHandle<String>,
    client: UseStateHandle<String>,
    with_context: UseStateHandle<bool>,
    condition: UseStateHandle<String>,
    is_consistent: UseStateHandle<bool>,
}

#[hook]
pub fn use_options() -> Options {
    Options {
        votes: use_text(""),
        client: use_text("0"),
        with_context: use_flag(true),
        condition: use_text(""),
        is_consistent: use_flag(false),
    }
}

/// The action of a button.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Verb {
    Put,
    Get,
    Delete,
}

impl Options {
    pub fn client(&self) -> ClientId {
        ClientId(self.client.parse().unwrap_or(0))
    }

    /// Returns the command for a button.
    pub fn line(&self, verb: Verb, schema: &TableSchema, key: &str, item: Option<String>) -> Line {
        let (table, keeps_siblings) =
            (schema.name.as_str(), schema.resolution == Resolution::Siblings);
        let votes = self.votes.parse().ok();
        // Consistent reads and conditional writes determine their own number of replicas, so the
        // form's choice is not used.
        if verb == Verb::Get {
            return match *self.is_consistent {
                true => lines::get_consistent(table, key),
                false => lines::get(table, key, votes),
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
        let (table, key) = (table.to_owned(), key.to_owned());
        let (n, w_level, old, via, wait) = (None, None, None, None, None);
        match verb {
            Verb::Put => {
                Line::Put { table, key, item, n, w, w_level, context, condition, old, via, wait }
            }
            _ => Line::Delete { table, key, n, w, w_level, context, condition, old, via, wait },
        }
    }
}

/// Further options: number of replicas, condition and client.
pub fn further_options(view: &View, fields: &Options, keeps_siblings: bool) -> Html {
    let Options { votes, client, condition, with_context, is_consistent } = fields;
    let n = view.config.n;
    let counts = std::iter::once((String::new(), text!("default").to_owned()))
        .chain((1..=n).map(|votes| (votes.to_string(), text!("{votes} of {n}", votes, n))));
    let clients = CLIENTS.iter().enumerate().map(|(at, name)| (at.to_string(), *name));
    let conditions = CONDITIONS.map(|(value, label)| (value, text::of(label)));
    html! {
        <details class="more-options" id="item-options">
            <summary>{ text!("Consistency, condition, client") }</summary>
            <div>
                <div class="pair">
                    <label title={text!("Number of replicas that must respond: R for reads, W for writes")}>
                        { text!("Replicas required") }
                        <select id="votes" onchange={chosen(votes)}>{ options(votes, counts) }</select>
                    </label>
                    { list("client", text!("Client"), client, clients, chosen(client)) }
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
