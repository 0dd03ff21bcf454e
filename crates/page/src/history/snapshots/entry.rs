//! The list entry of a snapshot, which tells snapshots apart without opening them.

use serde::{Deserialize, Serialize};

use super::packed;
use super::picture::{PictureNode, picture_nodes};
use crate::history::commands::readable;
use crate::text;
use crc32c::{crc32c, crc32c_append};
use ringscope_engine::base::{Digest, VirtualTime};
use ringscope_engine::sim::{Summary, World};
use ringscope_engine::travel::History;

/// Version of the entry's format; the first byte of each entry.
const VERSION: u8 = 1;
/// The last command is cut after this many characters.
const LONGEST_COMMAND: usize = 72;

/// An entry of the list of snapshots.
///
/// Caveat: it is stored in `postcard`'s encoding, which depends on the order of the fields. Another
/// field needs another `VERSION`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SnapshotEntry {
    /// Unique id; the end of its storage key.
    #[serde(skip)]
    pub id: String,
    /// Storage that it takes, in UTF-16 units, keys included; 0 in a store without a limit.
    #[serde(skip)]
    pub units: usize,
    pub name: String,
    /// When it was taken, in milliseconds of the browser's clock.
    pub taken_ms: u64,
    /// Size of the snapshot in bytes.
    pub bytes: usize,
    /// Whether the schedule took it.
    pub by_schedule: bool,
    pub about: About,
}

/// The cluster at the time of the snapshot.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct About {
    pub at: VirtualTime,
    /// Distinct items that some replica holds.
    pub items: usize,
    pub state_digest: Digest,
    pub trace_digest: Digest,
    /// N, R and W; zeros if an earlier version of the page took the snapshot.
    pub quorum: [u8; 3],
    pub branch: String,
    /// The last command before the snapshot; empty if there was none.
    pub after: String,
    pub seats: Vec<PictureNode>,
}

impl About {
    /// Describes the world at the history's cursor.
    pub fn of(history: &History, summary: Summary) -> Self {
        let branch = history.branch();
        let commands = history.moment().commands;
        let last = branch.lines().rfind(|step| step.happenings <= history.moment().happenings);
        let last = last.filter(|_| commands > 0);
        let after = last.map(|step| shortened(readable(&step.command))).unwrap_or_default();
        Self { branch: branch.name.clone(), after, ..Self::of_world(history.world(), summary) }
    }

    /// Describes a world without a history, such as one from a file.
    pub fn of_world(world: &World, summary: Summary) -> Self {
        let config = world.config();
        Self {
            at: summary.at,
            items: summary.items,
            state_digest: summary.state_digest,
            trace_digest: summary.trace_digest,
            quorum: [config.n, config.r, config.w],
            branch: String::new(),
            after: String::new(),
            seats: picture_nodes(world),
        }
    }
}

fn shortened(text: String) -> String {
    match text.char_indices().nth(LONGEST_COMMAND) {
        Some((at, _)) => format!("{}…", &text[..at]),
        None => text,
    }
}

impl SnapshotEntry {
    /// Encodes the entry as text, with its version and a checksum. This text is the value of the
    /// index key, and also the beginning of the snapshot's own text.
    pub(super) fn to_text(&self) -> String {
        let mut bytes = vec![VERSION];
        postcard::to_extend(self, &mut bytes).expect("memory suffices");
        let sum = crc32c(&bytes).to_le_bytes();
        let mut text = String::new();
        packed::pack(&[&bytes[..], &sum].concat(), &mut text);
        text
    }

    /// Reads an entry at the start of a text; `None` if it is incomplete, damaged, or of another
    /// version.
    pub(super) fn read(text: &mut std::str::Chars<'_>, id: &str) -> Option<Self> {
        let bytes = packed::unpack(text)?;
        let (body, sum) = bytes.split_last_chunk::<4>()?;
        let (version, body) = body.split_first()?;
        if crc32c_append(crc32c(&[*version]), body).to_le_bytes() != *sum || *version != VERSION {
            return None;
        }
        let entry: Self = postcard::from_bytes(body).ok()?;
        Some(Self { id: id.to_owned(), ..entry })
    }
}

/// Formats the time since `then_ms`: `4 minutes ago`.
pub fn ago(now_ms: u64, then_ms: u64) -> String {
    let seconds = now_ms.saturating_sub(then_ms) / 1_000;
    match seconds {
        0..10 => text!("just now").to_owned(),
        10..60 => text!("{count} seconds ago", count = seconds),
        60..120 => text!("1 minute ago").to_owned(),
        120..3_600 => text!("{count} minutes ago", count = seconds / 60),
        3_600..7_200 => text!("1 hour ago").to_owned(),
        7_200..86_400 => text!("{count} hours ago", count = seconds / 3_600),
        86_400..172_800 => text!("1 day ago").to_owned(),
        _ => text!("{count} days ago", count = seconds / 86_400),
    }
}
