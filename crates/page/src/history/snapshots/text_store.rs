//! Stores snapshots in a storage of texts, such as localStorage.
//!
//! Each snapshot has two keys that no other snapshot uses, so two tabs can change two snapshots at
//! the same time, in any order. The list is read from the keys below `ringscope/index/`, whose
//! texts are short. If one of them is lost or damaged, the list reads the same entry from the start
//! of the snapshot's own text.
//!
//! ```text
//!   put      write snapshot/ID and read it back ─▶ write index/ID     after an error, remove both
//!   rename   write index/ID
//!   delete   remove snapshot/ID ─▶ remove index/ID                    the first step deletes it
//! ```
//!
//! Earlier versions of the page stored snapshots in base64, and one index for all of them. This
//! version lists, reads and deletes those, but does not write that format.
//!
//! Caveat: a new name is stored under the index key only. If that key is lost, the snapshot has its
//! first name again.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use serde::Deserialize;

use super::entry::About;
use super::{Listed, SnapshotEntry, SnapshotStore, StorageUse, gone, newest_first, packed};
use crate::storage::TextStorage;
use crate::text;
use ringscope_engine::base::{Digest, Error, Result, VirtualTime};

const INDEX: &str = "ringscope/index/";
const BODY: &str = "ringscope/snapshot/";
/// The single index of earlier versions.
const EARLIER_INDEX: &str = "ringscope/snapshots";

fn index_key(id: &str) -> String {
    format!("{INDEX}{id}")
}

fn body_key(id: &str) -> String {
    format!("{BODY}{id}")
}

/// Returns how many units a snapshot of this many bytes takes, keys included.
pub fn weight(entry: &SnapshotEntry, bytes: usize) -> usize {
    let twice = entry.to_text().chars().count() + entry.id.len();
    packed::units(bytes) + INDEX.len() + BODY.len() + 2 * twice
}

/// Keeps snapshots in a [`TextStorage`].
pub struct TextStore<S> {
    pub(super) storage: S,
}

impl<S: TextStorage> TextStore<S> {
    pub fn new(storage: S) -> Self {
        Self { storage }
    }

    fn write_checked(&mut self, key: &str, text: &str) -> Result<()> {
        self.storage.write(key, text)?;
        match self.storage.read(key).as_deref() == Some(text) {
            true => Ok(()),
            false => Err(Error::refused(text!(
                "the browser did not store the snapshot; save it to a file instead"
            ))),
        }
    }

    /// Returns the entry of a snapshot: from its index key, from the index of earlier versions, or
    /// from the start of its own text.
    fn entry(&self, id: &str, earlier: &[Earlier]) -> Option<SnapshotEntry> {
        let indexed = self.storage.read(&index_key(id));
        indexed.and_then(|text| SnapshotEntry::read(&mut text.chars(), id)).or_else(|| {
            if let Some(old_entry) = earlier.iter().find(|earlier| earlier.id == id) {
                return Some(old_entry.entry());
            }
            let text = self.storage.read(&body_key(id))?;
            SnapshotEntry::read(&mut text.chars(), id)
        })
    }

    fn earlier(&self) -> Vec<Earlier> {
        let bytes = self.storage.read(EARLIER_INDEX).and_then(|text| BASE64.decode(text).ok());
        bytes.and_then(|bytes| postcard::from_bytes(&bytes).ok()).unwrap_or_default()
    }

    /// Removes index entries whose snapshot no longer exists.
    fn sweep(&mut self) {
        let keys = self.storage.keys();
        let is_orphan = |id: &&str| !keys.iter().any(|key| key.strip_prefix(BODY) == Some(*id));
        for id in keys.iter().filter_map(|key| key.strip_prefix(INDEX)).filter(is_orphan) {
            self.storage.remove(&index_key(id));
        }
    }
}

impl<S: TextStorage> SnapshotStore for TextStore<S> {
    fn list(&self) -> Listed {
        let (earlier, keys) = (self.earlier(), self.storage.keys());
        let (mut entries, mut strangers, mut room) =
            (Vec::new(), Vec::new(), StorageUse::default());
        for key in &keys {
            let units = key.encode_utf16().count() + self.storage.units(key);
            room.used += units;
            let Some(id) = key.strip_prefix(BODY) else { continue };
            match self.entry(id, &earlier) {
                Some(mut entry) => {
                    let index = match self.storage.units(&index_key(id)) {
                        0 => 0,
                        text => INDEX.len() + id.len() + text,
                    };
                    entry.units = units + index;
                    room.ours += entry.units;
                    entries.push(entry);
                }
                None => strangers.push(key.clone()),
            }
        }
        room.limit = self.storage.limit(room.used);
        Listed { entries: newest_first(entries), strangers, room: Some(room), notice: None }
    }

    fn put(&mut self, entry: &SnapshotEntry, bytes: &[u8]) -> Result<()> {
        let (key, head) = (body_key(&entry.id), entry.to_text());
        let mut text = head.clone();
        packed::pack(bytes, &mut text);
        let result = self
            .write_checked(&key, &text)
            .and_then(|()| self.write_checked(&index_key(&entry.id), &head));
        match result {
            Ok(()) => self.sweep(),
            Err(_) => {
                self.storage.remove(&key);
                self.storage.remove(&index_key(&entry.id));
            }
        }
        result
    }

    fn get(&self, id: &str) -> Result<Vec<u8>> {
        let text = self.storage.read(&body_key(id)).ok_or_else(gone)?;
        // Earlier versions wrote base64; packed bytes have no ASCII characters.
        let bytes = match text.is_ascii() {
            true => BASE64.decode(&text).ok(),
            false => {
                let mut rest = text.chars();
                // Skip the entry before the snapshot: the index may have a newer name.
                let head = packed::unpack(&mut rest);
                head.and_then(|_| packed::unpack_whole(rest.as_str()))
            }
        };
        bytes.ok_or_else(|| {
            Error::damaged(text!(
                "this snapshot is damaged and cannot be read; delete it or use another one"
            ))
        })
    }

    fn rename(&mut self, id: &str, name: &str) -> Result<()> {
        if self.storage.units(&body_key(id)) == 0 {
            return Err(gone());
        }
        let mut entry = self.entry(id, &self.earlier()).ok_or_else(gone)?;
        entry.name = name.to_owned();
        self.storage.write(&index_key(id), &entry.to_text())
    }

    fn delete(&mut self, id: &str) -> Result<()> {
        let key = body_key(id);
        if self.storage.units(&key) == 0 {
            return Err(gone());
        }
        self.storage.remove(&key);
        self.sweep();
        Ok(())
    }
}

/// An entry in the format of earlier versions.
#[derive(Deserialize)]
struct Earlier {
    id: String,
    name: String,
    taken_ms: u64,
    bytes: usize,
    at: VirtualTime,
    _nodes: u16,
    items: usize,
    state_digest: Digest,
    trace_digest: Digest,
}

impl Earlier {
    fn entry(&self) -> SnapshotEntry {
        SnapshotEntry {
            id: self.id.clone(),
            units: 0,
            name: self.name.clone(),
            taken_ms: self.taken_ms,
            bytes: self.bytes,
            by_schedule: false,
            about: About {
                at: self.at,
                items: self.items,
                state_digest: self.state_digest,
                trace_digest: self.trace_digest,
                quorum: [0; 3],
                branch: String::new(),
                after: String::new(),
                seats: Vec::new(),
            },
        }
    }
}
