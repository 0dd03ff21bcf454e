//! The tables that a message is about: it is lost if one of them is dropped.

use super::{Body, Message, Strays, Stream, Sync};
use crate::data::TableName;
use crate::storage::ItemKey;

impl Stream {
    fn is_about(&self, gone: impl Fn(&ItemKey) -> bool + Copy) -> bool {
        match self {
            Stream::Ask { .. } => false,
            Stream::Part { entries, promises, .. } => {
                let promised = promises.iter().any(|(key, _)| gone(key));
                promised || entries.iter().any(|(key, _)| gone(key))
            }
            Stream::WithPast { part, past, .. } => {
                part.is_about(gone) || past.iter().any(|(key, _)| gone(key))
            }
        }
    }
}

impl Message {
    /// Whether this contains anything about a table or its indexes. Votes and answers do not say
    /// which item they are about. That is no problem: the requests that wait for them are
    /// forgotten.
    pub fn is_about(&self, table: &TableName) -> bool {
        let gone = |key: &ItemKey| key.table().belongs_to(table);
        match &self.body {
            Body::Request(client_request) | Body::Forward(client_request) => {
                gone(&client_request.key)
            }
            Body::Write { key, .. }
            | Body::Read { key }
            | Body::ReadStamp { key }
            | Body::Repair { key, .. }
            | Body::RepairConsistent { key, .. }
            | Body::Prepare { key, .. }
            | Body::Accept { key, .. }
            | Body::ReadConsistent { key } => gone(key),
            Body::Sync(Sync::Entries { entries, .. } | Sync::Missing { entries, .. })
            | Body::Handoff { hints: entries, .. } => entries.iter().any(|(key, _)| gone(key)),
            Body::HandoffAck { versions, .. } => versions.iter().any(|(key, _)| gone(key)),
            Body::Parcel(parcel) => parcel.payload().key().is_some_and(gone),
            Body::Stream(stream) => stream.is_about(gone),
            Body::Sync(Sync::MayCollect { tombstones, .. } | Sync::Collect { tombstones }) => {
                tombstones.iter().any(|(key, _)| gone(key))
            }
            Body::Sync(Sync::Entered { entries } | Sync::MayDisown { entries, .. }) => {
                entries.iter().any(|(key, _)| gone(key))
            }
            Body::Sync(Sync::NotEntered { missing }) => missing.iter().any(gone),
            Body::Sync(Sync::Promises { promises, past, .. }) => {
                promises.iter().any(|(key, _)| gone(key))
                    || past.since.iter().any(|(name, _)| name == table)
            }
            Body::Strays(Strays::Offer { entries }) => entries.iter().any(|(key, _)| gone(key)),
            Body::Strays(Strays::Answer { have, lack }) => {
                have.iter().any(|(key, _)| gone(key)) || lack.iter().any(gone)
            }
            _ => false,
        }
    }
}
