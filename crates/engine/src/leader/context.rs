//! A step's access to the network, and to the records that are not durable yet.

use std::collections::VecDeque;

use serde::{Deserialize, Serialize};

use super::message::{Call, Message, Outcome};
use crate::base::{Date, Duration, NodeId, RandomStream, RequestId, VirtualTime};
use crate::partition::{Directory, LogEntry, LogPosition, News, PartitionId, Seat};
use crate::protocol::{
    Address, Body, Effect, Effects, NodeSettings, Note, OpaqueMessage, Reader, Reading, Stamps,
};
use crate::storage::Store;

/// The parts of a node that all its replicas share.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Host {
    pub id: NodeId,
    pub stamps: Stamps,
    pub random: RandomStream,
    pub unsynced: VecDeque<Record>,
    /// Leases that were asked for before this reading of its clock had another length.
    pub leases_since: VirtualTime,
    /// The node's messages to itself, which take no time. Empty between steps.
    #[serde(skip)]
    pub loopback: VecDeque<Letter>,
    /// The committed items. A snapshot has them with those of all other nodes.
    #[serde(skip)]
    pub store: Store,
}

impl Host {
    pub fn reader<'a>(&'a self, settings: &'a NodeSettings, date: Date) -> Reader<'a> {
        Reader::new(&self.store, &settings.tables, date)
    }
}

pub(super) struct Context<'a> {
    pub time: Reading,
    pub settings: &'a NodeSettings,
    pub host: &'a mut Host,
    pub directory: &'a mut Directory,
    pub effects: &'a mut Effects,
}

impl Context<'_> {
    pub fn now(&self) -> VirtualTime {
        self.time.now
    }

    pub fn heartbeats(&self, count: u64) -> Duration {
        Duration(count * self.settings.modes.heartbeat.span().0)
    }

    pub fn reader(&self) -> Reader<'_> {
        self.host.reader(self.settings, self.time.date)
    }

    pub fn send(&mut self, letter: Letter) {
        if letter.0 == self.host.id {
            return self.host.loopback.push_back(letter);
        }
        let (to, request, message) = letter;
        // A forged snapshot can name any node.
        if self.directory.topology.as_ref().is_some_and(|it| to.index() < it.ring().node_count()) {
            let body = Body::Parcel(OpaqueMessage::new(message));
            match request {
                Some(request) => self.effects.send(Address::Node(to), request, body),
                None => self.effects.send_background(to, body),
            }
        }
    }

    /// Sends a message once all records so far are durable.
    pub fn send_after_sync(&mut self, letter: Letter) {
        match self.host.unsynced.back_mut() {
            Some(record) => record.messages.push(letter),
            None => self.send(letter),
        }
    }

    pub fn reply(&mut self, call: &Call, outcome: Outcome) {
        self.send((call.router, Some(call.id.request), Message::Reply(call.id, outcome)));
    }

    pub fn write(&mut self, record: Record) {
        self.host.unsynced.push_back(record);
        self.effects.list.push(Effect::Append);
    }

    pub fn note(&mut self, partition: PartitionId, news: News) {
        self.effects.note(|| Note::Partition { partition, news });
    }
}

/// A record that is not durable yet.
///
/// A replica changes its term, its vote and its log at once, and notes here how to take that back. A
/// crash does so for the records that it loses. So the state exists once, and not again for the disk.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Record {
    pub partition: PartitionId,
    pub seat: Seat,
    pub before: Before,
    /// The end of the replica's log with this record.
    pub end: LogPosition,
    /// The messages that wait until it is durable.
    pub messages: Vec<Letter>,
}

/// The state that a record replaces.
#[derive(Clone, Serialize, Deserialize)]
pub(super) enum Before {
    Vote { term: u64, vote: Option<Seat> },
    Log { after: u64, entries: Vec<LogEntry> },
}

/// A message with its receiver, and the request in whose timeline it appears.
pub(super) type Letter = (NodeId, Option<RequestId>, Message);
