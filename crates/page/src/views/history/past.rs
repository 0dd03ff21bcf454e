//! The past of a table. With point-in-time recovery, the nodes' change logs have it. Without, the page
//! knows only the writes that it has seen.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;
use std::sync::Arc;

use crate::item::keep_last;
use crate::session::Journal;
use ringscope_engine::base::{ClientId, Date, RequestId, VirtualTime};
use ringscope_engine::causality::Stamp;
use ringscope_engine::data::{Item, TableName, TableSchema};
use ringscope_engine::protocol::{Action, Answer, ClientRequest, Note, Transacted};
use ringscope_engine::sim::{
    Archiving, Command, Event, EventKind, ItemHistory, Source, TableHistory, World,
};
use ringscope_engine::storage::ItemKey;

/// An item from the virtual time of a response on; `None` if it did not exist.
type Written = (VirtualTime, Option<Arc<Item>>);

/// Number of items that are remembered, of the versions of each, and of writes without a response.
const ITEMS: usize = 32;
const VERSIONS: usize = 16;
const OPEN: usize = 256;

#[derive(Default)]
pub struct Writes {
    open: VecDeque<(RequestId, Arc<ClientRequest>)>,
    /// The items that changed last, with the virtual time of each change, and the last stamp.
    items: Vec<(ItemKey, Vec<Written>, Option<Stamp>)>,
    /// The table that was last written, changed or backed up.
    pub table: Option<TableName>,
    /// The last restore, and the table that it creates.
    pub restore: Option<(Source, TableName)>,
    /// Kept until an item or a table changes.
    recorded: RefCell<Option<(TableName, Rc<TableHistory>)>>,
}

impl Journal for Writes {
    fn add(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Asked { request, client_request: it }
                if it.action.is_write()
                    && ![ClientId::ARCHIVE, ClientId::TRANSACTIONS].contains(&it.client) =>
            {
                self.open.push_back((*request, Arc::clone(it)));
                self.open.drain(..self.open.len().saturating_sub(OPEN));
            }
            EventKind::Answered { request, answer, .. } => {
                let at = self.open.iter().position(|(id, _)| id == request);
                if let Some((_, write)) = at.and_then(|at| self.open.remove(at)) {
                    self.add_response(&write, answer, event.at);
                }
            }
            EventKind::Noted { note: Note::Sweeps { key, stamp, .. }, .. } => {
                self.add_change(key, event.at, None, Some(*stamp))
            }
            EventKind::Noted { note: Note::Applied { .. }, .. } | EventKind::Wiped { .. } => {
                drop(self.recorded.take())
            }
            EventKind::Commanded(command) => self.add_command(command),
            _ => {}
        }
    }
}

impl Writes {
    fn add_response(&mut self, write: &ClientRequest, answer: &Answer, at: VirtualTime) {
        match (answer, &write.action) {
            (Answer::Written { stamp }, action) => {
                self.add_change(&write.key, at, action.item(), Some(*stamp))
            }
            (Answer::Changed { stamp, after, .. }, _) => {
                self.add_change(&write.key, at, after.as_ref(), Some(*stamp))
            }
            (Answer::Transacted(outcome), Action::Transact(transaction)) => {
                if let Transacted::Written { items, .. } = &**outcome {
                    for (part, (_, after)) in transaction.parts.iter().zip(items) {
                        self.add_change(&part.key, at, after.as_ref(), None);
                    }
                }
            }
            _ => {}
        }
    }

    /// A version with a lower stamp changes nothing. A transaction does not report those of its items.
    fn add_change(
        &mut self,
        key: &ItemKey,
        at: VirtualTime,
        item: Option<&Arc<Item>>,
        stamp: Option<Stamp>,
    ) {
        let known = self.items.iter().position(|(other, ..)| other == key);
        if stamp.is_some() && known.is_some_and(|at| self.items[at].2 > stamp) {
            return;
        }
        let mut states = known.map(|at| self.items.remove(at).1).unwrap_or_default();
        if states.last().is_none_or(|(_, last)| last.as_ref() != item) {
            states.push((at, item.cloned()));
        }
        keep_last(&mut states, VERSIONS);
        self.items.push((key.clone(), states, stamp));
        keep_last(&mut self.items, ITEMS);
        self.table = Some(key.table().clone());
    }

    fn add_command(&mut self, command: &Command) {
        match command {
            Command::Alter(table, _) | Command::Archive(Archiving::CreateBackup { table, .. }) => {
                self.table = Some(table.clone());
            }
            Command::Archive(Archiving::Restore { from, name, .. }) => {
                self.restore = Some((from.clone(), name.clone()));
                if let Source::Instant(table, _) = from {
                    self.table = Some(table.clone());
                }
            }
            Command::DropTable(table) => self.items.retain(|(key, ..)| key.table() != table),
            _ => return,
        }
        self.recorded.take();
    }

    /// The history in the change logs; none without point-in-time recovery.
    pub fn recorded(&self, world: &World, schema: &TableSchema) -> Option<Rc<TableHistory>> {
        let known = self.recorded.take().filter(|(table, _)| *table == schema.name);
        let past = known.map(|it| it.1).or_else(|| world.past_of(schema).map(Rc::new))?;
        self.recorded.replace(Some((schema.name.clone(), Rc::clone(&past))));
        Some(past)
    }

    /// The acknowledged writes and the expiries of the table's items that changed last.
    pub fn seen(&self, world: &World, table: &TableName) -> Vec<ItemHistory> {
        let dated = |(at, item): &Written| {
            (Date(world.date().0.saturating_sub(world.now().since(*at).0)), item.clone())
        };
        let items = self.items.iter().filter(|(key, ..)| key.table() == table);
        let life = |(key, states, _): &(ItemKey, Vec<_>, _)| ItemHistory {
            key: key.key().clone(),
            turns: states.iter().map(dated).collect(),
        };
        items.map(life).collect()
    }
}
