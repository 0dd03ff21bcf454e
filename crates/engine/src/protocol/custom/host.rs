//! A [`Protocol`] as a node: its disk, its log, and the types of its inputs.

use std::collections::VecDeque;
use std::mem::take;
use std::sync::Arc;

use serde::Serialize;

use crate::base::{Incarnation, NodeId, RandomStream, RequestId};
use crate::data::TableName;
use crate::partition::Directory;
use crate::protocol::{
    Address, Body, Cause, Context, Effects, Input, Message, Node, NodeInput, NodeSettings, Note,
    Protocol, Reading, Request, Stamps, Tables,
};
use crate::storage::Store;

#[derive(Clone, Debug)]
pub(crate) struct CustomNode<P: Protocol> {
    /// `None` while the node is down.
    memory: Option<P>,
    host: Host<P>,
}

/// All of a node but the protocol's memory.
#[derive(Clone, Debug)]
pub(super) struct Host<P: Protocol> {
    pub id: NodeId,
    pub tables: Arc<Tables>,
    pub stamps: Stamps,
    pub random: RandomStream,
    pub store: Store,
    pub disk: P::Disk,
    pub appended: VecDeque<Appended<P::Record>>,
}

/// A record that is not durable yet.
#[derive(Clone, Debug, Serialize)]
pub(super) struct Appended<R> {
    pub record: R,
    pub request: Option<RequestId>,
    /// The tables that were dropped since. Their versions must not appear in a new table of the name.
    pub dropped: Vec<TableName>,
}

impl<P: Protocol> CustomNode<P> {
    pub fn down(store: Store) -> Box<dyn Node> {
        let host = Host {
            id: NodeId(0),
            tables: Arc::default(),
            stamps: Stamps::new(Incarnation::default()),
            random: RandomStream::new(0, "protocol"),
            store,
            disk: P::Disk::default(),
            appended: VecDeque::new(),
        };
        Box::new(Self { memory: None, host })
    }
}

impl<P: Protocol> Host<P> {
    /// Applies the oldest record that was not durable.
    fn make_durable(&mut self, effects: &mut Effects) -> P::Record {
        let Appended { record, request, dropped } =
            self.appended.pop_front().expect("the simulator counts the records");
        for (key, version) in P::apply(&record, &mut self.disk) {
            if !dropped.iter().any(|table| key.table().belongs_to(table)) {
                let (stamp, outcome) = (version.stamp, self.store.apply(&key, version, |_, _| {}));
                effects.note(|| Note::Applied { request, stamp, outcome, cause: Cause::Write });
            }
        }
        record
    }

    /// Lets the store keep the replaced versions of the tables whose past can be read.
    fn set_tables(&mut self, tables: Arc<Tables>) {
        tables.iter().for_each(|(table, schema)| self.store.keep_changes(table, Some(schema)));
        self.tables = tables;
    }
}

fn received<P: Protocol>(from: Address, Message { request, body, .. }: Message) -> Input<P> {
    match (from, request, body) {
        (_, Some(id), Body::Request(content)) => Input::Request(Request { id, content }),
        (Address::Node(from), _, Body::Parcel(parcel)) => {
            Input::Message { from, message: parcel.open().expect("all nodes have one protocol") }
        }
        (_, _, body) => panic!("{from} has sent a {} of another protocol", body.kind()),
    }
}

impl<P: Protocol> Node for CustomNode<P> {
    fn start(&mut self, id: NodeId, incarnation: Incarnation, settings: NodeSettings) {
        (self.host.id, self.host.stamps) = (id, Stamps::new(incarnation));
        self.host.set_tables(settings.tables);
    }

    fn recover(
        &mut self,
        now: Reading,
        (_, seed): (bool, u64),
        _: &mut Directory,
        effects: &mut Effects,
    ) {
        let name = format!("{} {}", self.host.id, self.host.stamps.incarnation().0);
        self.host.random = RandomStream::new(seed, &name);
        self.memory = Some(P::recover(&mut Context::new(&mut self.host, now, effects)));
    }

    fn step(&mut self, now: Reading, input: NodeInput, _: &mut Directory, effects: &mut Effects) {
        let Self { memory: Some(memory), host } = self else { return };
        let input = match input {
            NodeInput::Message { from, message } => received(from, message),
            NodeInput::Refused { peer: Address::Node(by), request, kind } => {
                Input::Refused { by, request, kind }
            }
            NodeInput::Alarm => Input::Alarm,
            NodeInput::Timer => Input::Timer,
            NodeInput::Forget(table) => Input::TableDropped(table),
            NodeInput::Durable { records } => {
                for _ in 0..records {
                    let record = host.make_durable(effects);
                    memory.step(Input::Durable(record), &mut Context::new(host, now, effects));
                }
                return;
            }
            NodeInput::Configure(NodeSettings { tables, .. })
            | NodeInput::TableChanged(_, tables) => {
                return host.set_tables(tables);
            }
            NodeInput::Refused { .. }
            | NodeInput::TopologyChanges(_)
            | NodeInput::Partitions(_) => {
                unreachable!("clients are never down, and the topology is fixed")
            }
        };
        memory.step(input, &mut Context::new(host, now, effects));
    }

    fn crash(&mut self, survived: usize) {
        (0..survived).for_each(|_| drop(self.host.make_durable(&mut Effects::default())));
        self.host.appended.clear();
        self.memory = None;
    }

    fn wipe(&mut self) {
        (self.host.store, self.host.disk) =
            (take(&mut self.host.store).wiped(), P::Disk::default());
    }

    fn forget(&mut self, table: &TableName) {
        self.host.store.forget(table);
        self.host.appended.iter_mut().for_each(|it| it.dropped.push(table.clone()));
    }

    fn release_tables(&mut self) {
        self.host.tables = Arc::default();
    }

    fn store(&self) -> &Store {
        &self.host.store
    }

    fn boxed_clone(&self) -> Box<dyn Node> {
        Box::new(self.clone())
    }

    fn state(&self) -> Vec<u8> {
        let Host { stamps, random, disk, appended, .. } = &self.host;
        let state = (&self.memory, stamps, random, disk, appended);
        postcard::to_allocvec(&state).expect("the state of a protocol can be encoded")
    }
}
