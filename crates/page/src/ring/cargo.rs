//! What messages carry: a value of the item in focus, or the names of items.

use super::messages::flights;
use crate::drawing::labels::shortened;
use crate::item::{ItemState, Value, items_in};
use crate::session::PageSession;
use crate::story::Tone;
use ringscope_engine::base::MessageId;
use ringscope_engine::protocol::{Action, Answer, Body, Message};
use ringscope_engine::sim::Flight;
use ringscope_engine::storage::Held;

/// Number of messages on the ring up to which they show their cargo.
const MOST_MESSAGES: usize = 60;

/// The content of a message in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cargo {
    Value(String, Tone),
    /// The name of the first item, and the number of the others. Or a protocol's own label.
    Items(String),
}

/// Returns the cargo of the messages on the ring.
pub fn cargo(session: &PageSession) -> Vec<(MessageId, Cargo)> {
    let flights: Vec<Flight> =
        flights(session).map(|it| it.flight).take(MOST_MESSAGES + 1).collect();
    if flights.is_empty() || flights.len() > MOST_MESSAGES {
        return Vec::new();
    }
    let world = session.world();
    let item = session.focused_item().map(|key| session.item_state(key, &world.replicas(key)));
    let has_signs = session.is_plain || !session.client_names.is_empty();
    let of = |flight: &Flight| {
        let message = world.message(flight.message)?;
        let value = item.as_ref().and_then(|item| value_in(message, item));
        let value = value.or_else(|| sign_of(&message.body).filter(|_| has_signs));
        Some((flight.message, value.or_else(|| names_in(&message.body))?))
    };
    flights.iter().filter_map(of).collect()
}

fn value_in(message: &Message, item: &ItemState) -> Option<Cargo> {
    let of_held = |held: &Held| Cargo::Value(item.value_of(held).short, item.tone(held.stamp()));
    if let Some((_, held)) = items_in(&message.body).find(|(key, _)| *key == item.log.key) {
        return Some(of_held(held));
    }
    if let Body::Parcel(parcel) = &message.body {
        let (_, version) = parcel.version().filter(|(key, _)| **key == item.log.key)?;
        return Some(of_held(&version.clone().into()));
    }
    let story = item.log.requests.iter().rfind(|story| Some(story.request) == message.request)?;
    let short = |value: Value, tone: Tone| Cargo::Value(value.short, tone);
    match &message.body {
        Body::Request(_) | Body::Forward(_) => Some(short(item.written_by(story)?, Tone::Good)),
        Body::Write { version, .. }
        | Body::Accept { version, .. }
        | Body::Chosen { version, .. } => Some(of_held(&version.clone().into())),
        Body::ReadResult { held: Some(held) }
        | Body::Repair { held, .. }
        | Body::RepairConsistent { held, .. } => Some(of_held(held)),
        Body::Reply(answer @ Answer::Read { stamp: Some(stamp), .. }) => {
            Some(short(item.read_in(answer)?, item.tone(*stamp)))
        }
        Body::Reply(answer) => Some(short(item.read_in(answer)?, Tone::Plain)),
        _ => None,
    }
}

/// A sign in place of the kind of a message. It is the same in all languages.
fn sign_of(body: &Body) -> Option<Cargo> {
    let (sign, tone) = match body {
        Body::WriteAck | Body::RepairAck | Body::HandoffAck { .. } => ("✓", Tone::Good),
        Body::Read { .. } => ("?", Tone::Plain),
        Body::Request(it) | Body::Forward(it) if it.action == Action::Get => ("?", Tone::Plain),
        Body::Reply(Answer::ConditionFailed { .. }) => ("✗", Tone::Warn),
        Body::Reply(Answer::Failed(_)) => ("✗", Tone::Bad),
        Body::Reply(_) => ("OK", Tone::Good),
        _ => return None,
    };
    Some(Cargo::Value(sign.to_owned(), tone))
}

fn names_in(body: &Body) -> Option<Cargo> {
    if let Body::Parcel(parcel) = body {
        return parcel.payload().label().map(|label| Cargo::Items(shortened(label, 12)));
    }
    let first = shortened(&items_in(body).next()?.0.in_table(), 8);
    Some(Cargo::Items(match items_in(body).count() - 1 {
        0 => first,
        others => format!("{first} +{others}"),
    }))
}
