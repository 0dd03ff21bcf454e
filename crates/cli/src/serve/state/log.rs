//! The log of a state file: commands since the snapshot, and acknowledged writes.
//!
//! ```text
//!   entry    length u32 · CRC32C of the length u32 · CRC32C of what follows u32 · body
//!   body     simulation steps since the last entry, virtual time: numbers · kind · content
//!   kind     0 the position reached       1 a command, before it is carried out
//!            2 acknowledged writes, before the clients have their responses (since format 2)
//!            3 replicated writes and deletions by TTL (since format 3)
//! ```
//!
//! An incomplete entry at the end is ignored, and so is one with zeros from some point up to the
//! end of the file: a machine that stops during a write leaves either. No client has received a
//! response to such an entry.

use serde::Serialize;

use super::damaged;
use crc32c::crc32c;
use ringscope_engine::base::{Result, VirtualTime};
use ringscope_engine::sim::{Acknowledged, Command, write_acknowledged};

/// A length and two checksums.
const HEAD: usize = 12;
/// The kinds of entries.
const REACHED: u8 = 0;
const COMMAND: u8 = 1;
const WRITES: u8 = 2;
const BACKGROUND: u8 = 3;
/// From this many zeros on, the end of a file counts as a torn write. Entries rarely end with so
/// many.
const TORN: usize = 16;
/// The first byte of an encoded [`Command::Request`].
const REQUEST: u8 = 1;

/// One entry.
pub struct LoggedCommand<'a> {
    /// Simulation steps since the last entry.
    pub happenings: u64,
    pub at: VirtualTime,
    pub content: Content<'a>,
}

pub enum Content<'a> {
    /// The position that the cluster has reached.
    Reached,
    Command(Encoded<'a>),
    /// Acknowledged writes, as [`write_acknowledged`] encodes them.
    Writes(&'a [u8]),
    /// The results of background work, in the same encoding.
    Background(&'a [u8]),
}

/// A command that is not decoded yet. If the log has the acknowledged writes, requests are never
/// decoded.
#[derive(Clone, Copy)]
pub struct Encoded<'a>(&'a [u8]);

impl Encoded<'_> {
    pub fn is_request(self) -> bool {
        self.0.first() == Some(&REQUEST)
    }

    /// # Errors
    /// If it is not a command.
    pub fn decode(self) -> Result<Command> {
        postcard::from_bytes(self.0).map_err(|_| damaged("a command in its log cannot be read"))
    }
}

/// Entries that are not in the file yet.
#[derive(Default)]
pub struct Log {
    pub bytes: Vec<u8>,
    /// Number of simulation steps before the last entry.
    last: u64,
}

impl Log {
    /// Creates an empty log that begins after this many simulation steps.
    pub fn begun_at(happened: u64) -> Self {
        Self { bytes: Vec::new(), last: happened }
    }

    /// Adds a command that is about to be carried out or, without one, the position that the
    /// cluster has reached.
    pub fn add(&mut self, happened: u64, at: VirtualTime, command: Option<&Command>) {
        self.entry(happened, (at, command), &[]);
    }

    /// Adds acknowledged writes, before the clients have their responses.
    pub fn add_writes(&mut self, happened: u64, at: VirtualTime, writes: &[Acknowledged]) {
        self.entry(happened, (at, WRITES), &write_acknowledged(writes));
    }

    pub fn add_background(&mut self, happened: u64, at: VirtualTime, results: &[Acknowledged]) {
        self.entry(happened, (at, BACKGROUND), &write_acknowledged(results));
    }

    fn entry(&mut self, happened: u64, begin: impl Serialize, end: &[u8]) {
        let happenings = happened - std::mem::replace(&mut self.last, happened);
        let start = self.bytes.len();
        self.bytes.extend([0; HEAD]);
        postcard::to_extend(&(happenings, begin), &mut self.bytes)
            .expect("commands can be encoded");
        self.bytes.extend_from_slice(end);
        let (head, body) = self.bytes[start..].split_at_mut(HEAD);
        let length = u32::try_from(body.len()).expect("no command is that large").to_le_bytes();
        head[..4].copy_from_slice(&length);
        head[4..8].copy_from_slice(&crc32c(&length).to_le_bytes());
        head[8..].copy_from_slice(&crc32c(body).to_le_bytes());
    }
}

/// Parses all entries of a log, except an incomplete one at its end.
///
/// # Errors
/// If any other entry is damaged.
pub fn read(mut bytes: &[u8]) -> Result<Vec<LoggedCommand<'_>>> {
    let number = |bytes: &[u8]| u32::from_le_bytes(bytes.try_into().expect("four bytes"));
    let zeros = bytes.iter().rev().take_while(|byte| **byte == 0).count();
    let zeros = if zeros < TORN { 0 } else { zeros };
    let mut entries = Vec::new();
    while let Some((head, rest)) = bytes.split_at_checked(HEAD) {
        if crc32c(&head[..4]) != number(&head[4..8]) {
            if zeros > 0 && zeros + HEAD > bytes.len() {
                break;
            }
            return Err(damaged("the length of an entry in its log is wrong"));
        }
        let Some((body, rest)) = rest.split_at_checked(number(&head[..4]) as usize) else { break };
        if crc32c(body) != number(&head[8..]) {
            if zeros > rest.len() {
                break;
            }
            return Err(damaged("the checksum of an entry in its log is wrong"));
        }
        entries
            .push(entry(body).ok_or_else(|| damaged("an entry in its log is of no known kind"))?);
        bytes = rest;
    }
    Ok(entries)
}

fn entry(body: &[u8]) -> Option<LoggedCommand<'_>> {
    let ((happenings, at, kind), content) =
        postcard::take_from_bytes::<(u64, VirtualTime, u8)>(body).ok()?;
    let content = match kind {
        REACHED if content.is_empty() => Content::Reached,
        COMMAND => Content::Command(Encoded(content)),
        WRITES => Content::Writes(content),
        BACKGROUND => Content::Background(content),
        _ => return None,
    };
    Some(LoggedCommand { happenings, at, content })
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use ringscope_engine::base::{ClientId, NodeId};
    use ringscope_engine::data::{Key, TableName};
    use ringscope_engine::protocol::{Action, ClientRequest, Overrides};
    use ringscope_engine::storage::ItemKey;

    #[test]
    fn zeros_at_the_end_count_as_a_torn_write() {
        let mut log = Log::default();
        let ends = [1_u64, 2, 3].map(|number| {
            log.add(number, VirtualTime(u64::MAX), Some(&Command::Crash(NodeId(1))));
            log.bytes.len()
        });
        for cut in ends[1] + 1..ends[2] {
            let mut torn = log.bytes.clone();
            torn[cut..].fill(0);
            torn.extend([0; 100]);
            // If only zeros were cut off the last entry, it is still complete.
            let count = read(&torn).map(|entries| entries.len());
            assert!(
                count == Ok(2) || (count == Ok(3) && log.bytes[cut..].iter().all(|it| *it == 0))
            );
        }
        let mut changed = log.bytes.clone();
        changed[ends[0] + HEAD] ^= 1;
        assert!(read(&changed).is_err());
    }

    #[test]
    fn requests_are_known_before_they_are_decoded() {
        let table = TableName::new("T").expect("a name");
        let key = ItemKey::new(table, Key::from_text("k").expect("a key"));
        let (client, action, overrides) = (ClientId(0), Action::Get, Overrides::default());
        let request = ClientRequest { client, key, action, overrides, context: None };
        let mut log = Log::default();
        log.add(3, VirtualTime(5), Some(&Command::Request(Arc::new(request))));
        log.add(4, VirtualTime(6), Some(&Command::Crash(NodeId(1))));
        log.add(9, VirtualTime(7), None);
        log.add_writes(9, VirtualTime(7), &[]);
        let entries = read(&log.bytes).expect("they were just written");
        let steps: Vec<_> = entries.iter().map(|it| (it.happenings, it.at.0)).collect();
        assert_eq!(steps, [(3, 5), (1, 6), (5, 7), (0, 7)]);
        let [
            Content::Command(request),
            Content::Command(crash),
            Content::Reached,
            Content::Writes(_),
        ] = [0, 1, 2, 3].map(|at| &entries[at].content)
        else {
            panic!("they are of other kinds")
        };
        assert!(request.is_request() && !crash.is_request());
        assert_eq!(crash.decode(), Ok(Command::Crash(NodeId(1))));
    }
}
