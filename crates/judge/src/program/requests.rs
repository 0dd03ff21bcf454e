//! The calls of clients as requests of the engine. An item has the value and the context, as JSON.

use std::sync::LazyLock;

use super::{Call, Value};
use crate::level::Verb;
use ringscope_engine::base::ClientId;
use ringscope_engine::data::{
    AttributeValue, Item, Key, KeyAttribute, KeyKind, Resolution, TableName, TableSchema,
};
use ringscope_engine::protocol::{Action, Answer, ClientRequest, Overrides, Write};
use ringscope_engine::storage::ItemKey;

const ATTRIBUTES: [&str; 2] = ["value", "context"];

pub static TABLE: LazyLock<TableSchema> = LazyLock::new(|| {
    let name = TableName::new("Build").expect("the name is valid");
    TableSchema::new(name, KeyAttribute::new("key", KeyKind::S), None, Resolution::default())
});

pub fn request(
    client: usize,
    verb: Verb,
    key: &str,
    value_and_context: [Value; 2],
) -> ClientRequest {
    let key = Key::from_text(key).expect("a level's keys are short words");
    let action = match verb {
        Verb::Get => Action::Get,
        Verb::Remove => Action::Write(Write::Delete, None),
        Verb::Put => {
            let item = TABLE.with_key(item(value_and_context), &key).expect("a context is limited");
            Action::Write(Write::Put(item.into()), None)
        }
    };
    let (client, key) = (ClientId(client as u16), ItemKey::new(TABLE.name.clone(), key));
    ClientRequest { client, key, action, overrides: Overrides::default(), context: None }
}

pub fn call_of(ClientRequest { key, action, .. }: &ClientRequest) -> Call {
    let mut args = vec![string(&String::from_utf8_lossy(&key.key().partition().bytes()))];
    let verb = match action.item() {
        Some(item) => {
            args.extend(ATTRIBUTES.iter().map(|name| attribute(item, name)).filter(Value::is_some));
            Verb::Put
        }
        None if action.is_write() => Verb::Remove,
        None => Verb::Get,
    };
    Call { name: verb.name().to_owned(), args }
}

pub fn answer_with(value: Value) -> Answer {
    Answer::Read { item: Some(item([value, None]).into()), stamp: None }
}

pub fn value_in(answer: &Answer) -> Value {
    let Answer::Read { item: Some(item), .. } = answer else { return None };
    attribute(item, ATTRIBUTES[0])
}

pub fn string(text: &str) -> Value {
    serde_json::to_string(text).ok()
}

fn item(values: [Value; 2]) -> Item {
    let mut item = Item::new();
    for (name, value) in ATTRIBUTES.into_iter().zip(values) {
        if let Some(value) = value {
            item.insert(name, AttributeValue::string(value));
        }
    }
    item
}

fn attribute(item: &Item, name: &str) -> Value {
    let AttributeValue::S(text) = item.get(name)? else { return None };
    Some(text.to_string())
}
