//! Primary and backup. The primary orders the writes, and a write is acknowledged once it is on both
//! disks. Either node takes reads, so these go on while the primary is down.
//!
//! ```text
//!   client ──▶ primary: evaluate, log ──▶ backup: log ──▶ client
//! ```

use std::collections::BTreeMap;

use ringscope::base::NodeId;
use ringscope::protocol::{
    Action, Answer, Context, Input, MessageKind, Payload, Protocol, Request,
};
use ringscope::storage::{ItemKey, Version};
use serde::Serialize;

const PRIMARY: NodeId = NodeId(0);
const BACKUP: NodeId = NodeId(1);

/// With `HAS_BUG`, the primary answers a read from its own disk. That may have a write which never
/// reaches the backup. Without it, a read at the primary takes the way of a write.
#[derive(Clone, Debug, Default, Serialize)]
pub struct PrimaryBackup<const HAS_BUG: bool> {
    /// The versions in the primary's log that are not durable yet.
    pending: BTreeMap<ItemKey, Version>,
}

/// A request with its answer, which is held back until both nodes have the version.
#[derive(Clone, Debug, Serialize)]
pub struct Entry {
    request: Request,
    answer: Answer,
    version: Option<Version>,
}

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    Forward(Request),
    Copy(Entry),
}

impl Payload for Message {
    fn kind(&self) -> MessageKind {
        match self {
            Self::Forward(_) => MessageKind::Forward,
            Self::Copy(_) => MessageKind::Write,
        }
    }

    fn key(&self) -> Option<&ItemKey> {
        let (Self::Forward(request) | Self::Copy(Entry { request, .. })) = self;
        Some(&request.content.key)
    }

    fn value(&self) -> Option<&Version> {
        let Self::Copy(entry) = self else { return None };
        entry.version.as_ref()
    }
}

impl<const HAS_BUG: bool> Protocol for PrimaryBackup<HAS_BUG> {
    type Message = Message;
    type Record = Entry;
    type Disk = ();

    fn recover(_: &mut Context<'_, Self>) -> Self {
        Self::default()
    }

    fn step(&mut self, input: Input<Self>, node: &mut Context<'_, Self>) {
        match input {
            Input::Request(request) | Input::Message { message: Message::Forward(request), .. } => {
                self.serve(request, node)
            }
            // Its table was dropped meanwhile.
            Input::Durable(Entry { request, version: Some(_), .. })
                if node.stored(&request.content.key).is_none() => {}
            Input::Durable(entry) if node.id() == PRIMARY => {
                self.pending.retain(|_, version| Some(&*version) != entry.version.as_ref());
                node.send(BACKUP, Some(entry.request.id), Message::Copy(entry));
            }
            Input::Message { message: Message::Copy(entry), .. } => {
                node.append(Some(entry.request.id), entry)
            }
            Input::Durable(entry) => node.respond(&entry.request, entry.answer),
            Input::TableDropped(table) => self.pending.retain(|key, _| *key.table() != table),
            // Nothing is sent again: the client times out.
            Input::Refused { .. } | Input::Alarm | Input::Timer => {}
        }
    }

    fn apply(entry: &Entry, (): &mut ()) -> Vec<(ItemKey, Version)> {
        entry.version.iter().map(|it| (entry.request.content.key.clone(), it.clone())).collect()
    }
}

impl<const HAS_BUG: bool> PrimaryBackup<HAS_BUG> {
    fn serve(&mut self, request: Request, node: &mut Context<'_, Self>) {
        let (id, key) = (Some(request.id), request.content.key.clone());
        match (&request.content.action, node.id()) {
            (Action::Write(..), PRIMARY) => self.log(request, node),
            (Action::Write(..), _) => node.send(PRIMARY, id, Message::Forward(request)),
            (Action::Page(_), PRIMARY) => node.send(BACKUP, id, Message::Forward(request)),
            (_, PRIMARY) if !HAS_BUG => self.log(request, node),
            _ => {
                let (answer, _) = node.execute(&request, node.stored(&key).as_ref());
                node.respond(&request, answer);
            }
        }
    }

    fn log(&mut self, request: Request, node: &mut Context<'_, Self>) {
        let key = &request.content.key;
        let found = self.pending.get(key).cloned().or_else(|| node.stored(key));
        let (answer, written) = node.execute(&request, found.as_ref());
        self.pending.extend(written.clone().map(|version| (key.clone(), version)));
        node.append(Some(request.id), Entry { request, answer, version: written.or(found) });
    }
}
