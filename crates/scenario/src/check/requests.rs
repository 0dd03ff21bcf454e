//! The requests of a run, with their responses.

use std::collections::BTreeMap;
use std::sync::Arc;

use ringscope_engine::base::{ClientId, EventSeq, RequestId};
use ringscope_engine::protocol::{Answer, ClientRequest};
use ringscope_engine::sim::{Command, EventKind};
use ringscope_engine::travel::History;

/// A request, and its response if it has one.
pub struct Begun {
    pub client_request: Arc<ClientRequest>,
    pub began: EventSeq,
    pub answer: Option<(EventSeq, Answer)>,
}

pub type Requests = BTreeMap<RequestId, Begun>;

/// Returns the requests of clients up to the cursor, without those about tables that were dropped
/// later. An item of a global table is one item, in whichever region.
pub fn of_run(history: &History) -> Requests {
    let mut requests = Requests::new();
    history.visit_events(|event| match &event.kind {
        // The parts of a transaction belong to the request for it, and so does replication.
        EventKind::Asked { request, client_request }
            if !matches!(client_request.client, ClientId::TRANSACTIONS | ClientId::REPLICATION) =>
        {
            let key = client_request.key.in_region(None);
            let client_request = Arc::new(ClientRequest { key, ..(**client_request).clone() });
            let begun = Begun { client_request, began: event.seq, answer: None };
            requests.insert(*request, begun);
        }
        EventKind::Answered { request, answer, .. } => {
            if let Some(begun) = requests.get_mut(request) {
                begun.answer = Some((event.seq, answer.clone()));
            }
        }
        EventKind::Commanded(command) => {
            if let Command::DropTable(name) = &**command {
                requests.retain(|_, begun| begun.client_request.key.table() != name);
            }
        }
        _ => {}
    });
    requests
}
