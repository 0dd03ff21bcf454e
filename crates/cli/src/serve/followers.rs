//! Pages that follow the cluster: each gets a snapshot, and then every command with its place in
//! the run ([`ringscope_engine::travel::feed`]).
//!
//! ```text
//!   engine ── entries of the last 20 ms ──▶ a queue for each follower ──▶ HTTP
//!          ── copy ──▶ thread: snapshot ──▶ first message
//! ```
//!
//! The engine never waits for a follower. One whose queue is full loses its connection, connects
//! again, and begins with a new snapshot. The same happens when the cluster is replaced.

#![expect(clippy::disallowed_types, reason = "entries are sent every few milliseconds")]

use std::convert::Infallible;
use std::path::PathBuf;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll};
use std::thread;
use std::time::{Duration, Instant};

use axum::body::Bytes;
use http_body::Frame;
use tokio::sync::{mpsc, oneshot, watch};

use crate::output::cannot;
use ringscope_engine::base::{Error, Result, VirtualTime};
use ringscope_engine::sim::{Command, World};
use ringscope_engine::travel::feed::{Content, Entry, Message, RECORDING};

/// Entries wait this long for further ones.
const EVERY: Duration = Duration::from_millis(20);
/// The same while only time passes.
const EVERY_IDLE: Duration = Duration::from_millis(250);
/// Maximum number of messages that wait for one follower.
const MAX_WAITING: usize = 256;
/// Maximum length of a tape, in bytes. A longer one starts again, so a recording has only the
/// latest part.
const MAX_TAPE_BYTES: usize = 32 << 20;

/// The messages for a new follower.
pub struct Feed {
    /// The first message.
    pub origin: oneshot::Receiver<Vec<u8>>,
    /// All later messages. The channel ends when the follower must connect again.
    pub entries: mpsc::Receiver<Bytes>,
}

impl Feed {
    /// Forwards all messages, until the follower is gone or must connect again, or the server ends.
    pub async fn pass_on(mut self, to: mpsc::Sender<Bytes>, mut ends: watch::Receiver<bool>) {
        let Ok(origin) = self.origin.await else { return };
        let mut next = Some(Bytes::from(origin));
        while let Some(bytes) = next
            && to.send(bytes).await.is_ok()
        {
            next = tokio::select! {
                bytes = self.entries.recv() => bytes,
                _ = ends.wait_for(|ends| *ends) => None,
            };
        }
    }
}

/// A response body that lasts until its channel ends.
pub struct Stream(pub mpsc::Receiver<Bytes>);

impl http_body::Body for Stream {
    type Data = Bytes;
    type Error = Infallible;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<std::result::Result<Frame<Bytes>, Infallible>>> {
        self.0.poll_recv(context).map(|bytes| Some(Ok(Frame::data(bytes?))))
    }
}

/// Everything since the last origin, for recordings.
struct Tape {
    folder: PathBuf,
    /// The world at the origin, and the number of steps before it.
    origin: Option<(World, u64)>,
    bytes: Vec<u8>,
}

pub struct Followers {
    tape: Option<Tape>,
    queues: Vec<mpsc::Sender<Bytes>>,
    /// Encoded messages that were not sent yet.
    bytes: Vec<u8>,
    sent: Instant,
    /// Whether there are any followers, for the threads that describe requests to them.
    are_there: Arc<AtomicBool>,
}

impl Default for Followers {
    fn default() -> Self {
        Self::new(Arc::default())
    }
}

impl Followers {
    pub fn is_empty(&self) -> bool {
        self.queues.is_empty()
    }

    pub fn new(are_there: Arc<AtomicBool>) -> Self {
        Self { tape: None, queues: Vec::new(), bytes: Vec::new(), sent: Instant::now(), are_there }
    }

    /// Keeps all messages from now on, so that [`Followers::record`] can write it into `folder`.
    pub fn keep_tape(&mut self, folder: PathBuf) {
        self.tape = Some(Tape { folder, origin: None, bytes: Vec::new() });
        self.are_there.store(true, Ordering::Relaxed);
    }

    /// Starts the tape again if it is too long, or if the cluster was replaced.
    pub fn keep_tape_short(&mut self, world: &mut World, happened: u64) {
        if let Some(tape) = &mut self.tape
            && (tape.origin.is_none() || tape.bytes.len() > MAX_TAPE_BYTES)
        {
            tape.origin = Some((world.bare_copy(), happened));
            tape.bytes.clear();
        }
    }

    /// Returns the run since the last origin, as a file has it.
    ///
    /// # Errors
    /// If the server was started without a folder for recordings.
    pub fn recording(&mut self, world: &World, happened: u64) -> Result<Vec<u8>> {
        self.entry(happened, world.now(), Content::Reached);
        let tape = self.tape.as_ref().ok_or_else(|| {
            Error::refused("start the server with --record FOLDER to record runs")
        })?;
        let Some((origin, before)) = &tape.origin else {
            return Err(Error::refused("nothing has happened yet"));
        };
        let mut bytes = RECORDING.to_vec();
        Message::Origin { happenings: *before, snapshot: origin.snapshot() }.write(&mut bytes);
        bytes.extend_from_slice(&tape.bytes);
        Ok(bytes)
    }

    /// Writes that file, and returns its path.
    ///
    /// # Errors
    /// As [`Followers::recording`], and if the file cannot be written.
    pub fn record(&mut self, name: &str, world: &World, happened: u64) -> Result<PathBuf> {
        let bytes = self.recording(world, happened)?;
        let tape = self.tape.as_ref().expect("there is a recording");
        let path = tape.folder.join(format!("{}.ringscope", file_name(name)));
        let failed = |error| cannot("write", &path, error);
        std::fs::create_dir_all(&tape.folder).map_err(failed)?;
        std::fs::write(&path, bytes).map_err(failed)?;
        Ok(path)
    }

    /// Adds a follower, which starts with the present state. `happened` counts all steps so far.
    pub fn add(&mut self, world: &mut World, happened: u64) -> Feed {
        // The entries so far are only for earlier followers.
        self.send(world, happened);
        let (first, origin) = oneshot::channel();
        let (queue, entries) = mpsc::channel(MAX_WAITING);
        let copy = world.bare_copy();
        let write = move || {
            let mut bytes = Vec::new();
            Message::Origin { happenings: happened, snapshot: copy.snapshot() }.write(&mut bytes);
            // The follower may be gone already.
            let _ = first.send(bytes);
        };
        // Without a thread, the channel closes, and the follower tries again.
        let _ = thread::Builder::new().name("snapshot".to_owned()).spawn(write);
        self.queues.push(queue);
        self.are_there.store(true, Ordering::Relaxed);
        Feed { origin, entries }
    }

    /// Adds the command line or API request that the next command belongs to.
    pub fn title(&mut self, happened: u64, at: VirtualTime, title: &str) {
        if self.is_needed() {
            self.entry(happened, at, Content::Title(title.to_owned()));
        }
    }

    /// Adds a command that is about to be carried out.
    pub fn command(&mut self, happened: u64, at: VirtualTime, command: &Command) {
        if self.is_needed() {
            self.entry(happened, at, Content::Command(command.clone()));
        }
    }

    fn is_needed(&self) -> bool {
        !self.queues.is_empty() || self.tape.is_some()
    }

    fn entry(&mut self, happenings: u64, at: VirtualTime, content: Content) {
        let start = self.bytes.len();
        Message::Entry(Entry { happenings, at, content }).write(&mut self.bytes);
        if let Some(tape) = &mut self.tape {
            tape.bytes.extend_from_slice(&self.bytes[start..]);
        }
        if self.queues.is_empty() {
            self.bytes.clear();
        }
    }

    /// Sends the new entries, if the last ones were sent long enough ago.
    pub fn send_if_due(&mut self, world: &World, happened: u64) {
        let every = if self.bytes.is_empty() { EVERY_IDLE } else { EVERY };
        if !self.queues.is_empty() && self.sent.elapsed() >= every {
            self.send(world, happened);
        }
    }

    fn send(&mut self, world: &World, happened: u64) {
        if self.queues.is_empty() {
            return;
        }
        self.entry(happened, world.now(), Content::Reached);
        let bytes = Bytes::from(std::mem::take(&mut self.bytes));
        self.queues.retain(|queue| queue.try_send(bytes.clone()).is_ok());
        self.sent = Instant::now();
        self.are_there.store(self.is_needed(), Ordering::Relaxed);
    }

    /// Ends all connections, because the cluster was replaced. The followers then connect again.
    pub fn disconnect_all(&mut self) {
        self.queues.clear();
        self.bytes.clear();
        self.tape.iter_mut().for_each(|tape| tape.origin = None);
        self.are_there.store(self.is_needed(), Ordering::Relaxed);
    }
}

/// Returns a file name for a test: letters, digits and a few signs, at most 100 characters.
fn file_name(name: &str) -> String {
    let plain = |c: char| if c.is_alphanumeric() || "-_.".contains(c) { c } else { '-' };
    let name: String = name.trim().chars().take(100).map(plain).collect();
    // A leading dot would hide the file, or name another folder.
    let name = name.trim_start_matches('.');
    if name.is_empty() { "run".to_owned() } else { name.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recordings_get_the_names_of_tests() {
        assert_eq!(file_name("test_orders[2 items]"), "test_orders-2-items-");
        assert_eq!(file_name("../../etc/passwd"), "-..-etc-passwd");
        assert_eq!(file_name(" … "), "-");
        assert_eq!(file_name(".."), "run");
    }
}
