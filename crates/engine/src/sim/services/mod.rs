//! Services: clients of the replication protocol that act for other clients.
//!
//! Each drives a state machine of a lower layer: it sends that machine's requests, and passes their
//! responses back. Its [`Port`] lets it change no node and send no message, so it works on every
//! protocol.
//!
//! | service | state machine |
//! |---|---|
//! | [`Transactions`] | [`crate::transaction`] |
//! | [`Backups`] | [`crate::backup`] |
//! | [`GlobalTables`] | [`crate::global`] |
//!
//! [`Streams`] sends no requests: it feeds [`crate::stream`] with what passes.

mod backups;
mod global_tables;
mod streams;
mod transactions;

pub(super) use streams::Streams;

use super::world::{Port, World};
use crate::base::{ClientId, RequestId, VirtualTime};
use crate::protocol::{Action, Answer, ClientRequest};

/// Defines a service as a view of the world, which has its state.
macro_rules! services {
    ($($name:ident),+) => {$(
        pub(super) struct $name<'w> {
            port: Port<'w>,
        }

        impl<'w> $name<'w> {
            pub fn of(world: &'w mut World) -> Self {
                Self { port: Port::new(world) }
            }
        }
    )+};
}

services!(Transactions, Backups, GlobalTables);

/// Passes the end of any client's request to the services that need it.
pub(super) fn on_response(
    world: &mut World,
    (id, began): (RequestId, VirtualTime),
    request: &ClientRequest,
    answer: Answer,
) {
    GlobalTables::of(world).on_response(id, began, request, &answer);
    match (request.client, &request.action) {
        (ClientId::ARCHIVE, _) => Backups::of(world).on_response(id, answer),
        (ClientId::TRANSACTIONS, Action::Page(page)) => {
            Transactions::of(world).on_ledger_page(&page.span, answer)
        }
        (ClientId::TRANSACTIONS, _) => Transactions::of(world).on_response(id, answer),
        _ => {}
    }
}
