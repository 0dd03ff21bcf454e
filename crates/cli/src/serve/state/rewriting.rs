//! Writes a new state file in the background: a thread writes it from a copy of the world.
//!
//! ```text
//!   copy ──▶ thread: snapshot, written and read back ──▶ the log since the copy ──▶ in the old file's place
//!              meanwhile new entries go to the old file, and are also kept for the new one
//! ```

use std::fs::File;
use std::io::Write;
use std::thread::{self, JoinHandle};

use super::place::StatePath;
use super::prepare;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::sim::World;

pub struct Rewriting {
    writer: JoinHandle<Result<File>>,
    /// Log entries since the copy.
    pub entries: Vec<u8>,
    /// Number of simulation steps at the copy.
    pub begun_at: u64,
}

impl Rewriting {
    /// Begins to write the present state of the world.
    ///
    /// # Errors
    /// If no thread can be started.
    pub fn begin(place: &StatePath, world: &mut World, happened: u64) -> Result<Self> {
        let (place, copy) = (place.clone(), world.bare_copy());
        let writer = thread::Builder::new().name("state".to_owned());
        let writer = writer
            .spawn(move || prepare(&place, &copy))
            .map_err(|error| Error::refused(format!("cannot start a thread: {error}")))?;
        Ok(Self { writer, entries: Vec::new(), begun_at: happened })
    }

    pub fn is_written(&self) -> bool {
        self.writer.is_finished()
    }

    /// Adds the log entries since the copy to the new file, and puts it in the place of the old one.
    ///
    /// # Errors
    /// If it could not be written.
    pub fn finish(self, place: &StatePath, old: &File) -> Result<File> {
        let broken = |_| Error::refused("the thread that writes the state file broke");
        let mut file = self.writer.join().map_err(broken)??;
        file.write_all(&self.entries).map_err(|error| place.cannot("write", &error))?;
        place.put(file, Some(old))
    }

    /// Waits for the thread to end, and discards its file.
    pub fn give_up(self) {
        // An error does not matter, because the caller writes another file.
        let _ = self.writer.join();
    }
}
