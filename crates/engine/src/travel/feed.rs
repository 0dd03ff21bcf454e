//! The wire format by which a cluster is followed from elsewhere: its state, and then everything
//! that is done to it.
//!
//! ```text
//!   a cluster that serves                        a history that follows
//!   snapshot ──────────── Origin ──────────────▶ World::restore
//!   command at step 812 ─ Command ─────────────▶ the same steps, then the same command
//!   no command so far ─── Reached ─────────────▶ the same steps, and time passes up to here
//! ```
//!
//! Runs are deterministic, so commands and their places in the run are enough for the follower to
//! have the same world, message by message. [`super::History::follow`] replays them.
//!
//! Each [`Message`] is encoded by `postcard` after its length in four bytes.

use serde::{Deserialize, Serialize};

use crate::base::{Error, Result, VirtualTime};
use crate::sim::Command;

/// The first bytes of a recording: a file with a feed from its origin on.
pub const RECORDING: &[u8; 8] = b"RINGRUN1";
/// Length of the length.
const HEAD: usize = 4;

/// A message from the cluster to its followers.
#[allow(clippy::large_enum_variant, reason = "almost all are of the largest one")]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Message {
    Origin {
        /// The number of steps before the snapshot, which later entries include.
        happenings: u64,
        snapshot: Vec<u8>,
    },
    Entry(Entry),
}

/// An entry of the feed, with its place in the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// Number of simulation steps since the cluster started.
    pub happenings: u64,
    pub at: VirtualTime,
    pub content: Content,
}

#[allow(clippy::large_enum_variant, reason = "almost all are of the largest one")]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Content {
    /// The run has come this far.
    Reached,
    Command(Command),
    /// The command line or API request to which the next command belongs.
    Title(String),
}

impl Message {
    /// Appends the encoded message.
    pub fn write(&self, bytes: &mut Vec<u8>) {
        let start = bytes.len();
        bytes.extend([0; HEAD]);
        postcard::to_extend(self, bytes).expect("it can be encoded");
        let length = u32::try_from(bytes.len() - start - HEAD).expect("no message is that large");
        bytes[start..start + HEAD].copy_from_slice(&length.to_le_bytes());
    }
}

/// Decodes messages from bytes that arrive in pieces.
#[derive(Default)]
pub struct FeedReader {
    bytes: Vec<u8>,
}

impl FeedReader {
    /// Adds bytes, and returns the messages that are complete.
    ///
    /// # Errors
    /// If the bytes are not a feed, or come from another version of Ringscope.
    pub fn read(&mut self, bytes: &[u8]) -> Result<Vec<Message>> {
        self.bytes.extend_from_slice(bytes);
        let (mut messages, mut rest) = (Vec::new(), &self.bytes[..]);
        while let Some((head, body)) = rest.split_first_chunk::<HEAD>() {
            let length = u32::from_le_bytes(*head) as usize;
            let Some((message, after)) = body.split_at_checked(length) else { break };
            let message = postcard::from_bytes(message);
            messages.push(message.map_err(|_| {
                Error::invalid("this feed comes from another version of Ringscope: reload the page")
            })?);
            rest = after;
        }
        let read = self.bytes.len() - rest.len();
        self.bytes.drain(..read);
        Ok(messages)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::NodeId;

    #[test]
    fn messages_arrive_whole_from_pieces_of_any_size() {
        let entry = |content| Message::Entry(Entry { happenings: 7, at: VirtualTime(9), content });
        let sent = [
            Message::Origin { happenings: 5, snapshot: vec![1; 300] },
            entry(Content::Title("crash B".to_owned())),
            entry(Content::Command(Command::Crash(NodeId(1)))),
            entry(Content::Reached),
        ];
        let mut bytes = Vec::new();
        sent.iter().for_each(|message| message.write(&mut bytes));
        for size in [1, 3, 100, bytes.len()] {
            let mut reader = FeedReader::default();
            let pieces = bytes.chunks(size).map(|piece| reader.read(piece).expect("it is a feed"));
            assert_eq!(pieces.flatten().collect::<Vec<_>>(), sent);
        }
        assert!(FeedReader::default().read(&[1, 0, 0, 0, 77]).is_err());
    }
}
