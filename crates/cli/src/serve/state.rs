//! The state file: a snapshot of the cluster, and a log of what has happened since.
//!
//! ```text
//!   "RINGSRV3" · length of the snapshot u64 · snapshot · log
//! ```
//!
//! The log has each command with its position in the run, and each acknowledged write. The version
//! of the engine that wrote the file repeats the same run from the commands. Any other version
//! restores the acknowledged writes: see [`replay`].
//!
//! An entry is written before the client gets its response. When the log has become long, a new
//! file is written beside the old one, read back, and put in its place.
//!
//! | format | begins with | since | difference |
//! |---|---|---|---|
//! | 1 | `RINGSERV` | 0.1.0 | no acknowledged writes in the log |
//! | 2 | `RINGSRV2` | 0.2.0 | no replicated writes and no deletions by TTL in the log |
//! | 3 | `RINGSRV3` | 0.5.0 | |
//!
//! Caveat: entries are written but not synced. They are lost if the machine itself stops, not if
//! the process does.

mod log;
mod place;
mod replay;
mod rewriting;

use std::fs::File;
use std::io::Write;
use std::path::Path;

use self::log::Log;
pub use self::place::StatePath;
use self::replay::{Replayed, replay};
use self::rewriting::Rewriting;
use super::pace::date;
use ringscope_engine::base::{Date, Duration, Error, Result, VirtualTime};
use ringscope_engine::sim::{Command, World};

/// The first bytes of a file of each format, from 1 on.
const MAGIC: [&[u8; 8]; 3] = [b"RINGSERV", b"RINGSRV2", b"RINGSRV3"];
/// Length of the magic and of the snapshot's length.
const HEAD: usize = 16;
/// Limits of the log, in bytes and in simulation steps. Replaying that much takes some seconds.
const MAX_BYTES: u64 = 64 << 20;
const MAX_HAPPENINGS: u64 = 4_000_000;
/// Time until a failed write of a new file is tried again: while clients wait for it, and in the
/// background.
const RETRY: Duration = Duration::from_ms(2_000);
const RETRY_LONG: Duration = Duration::from_ms(60_000);

pub struct StateFile {
    place: StatePath,
    /// The file, locked, and open at its end.
    file: File,
    /// Entries that are not written yet.
    log: Log,
    /// Length of the log in the file, and its limit, in bytes.
    written: u64,
    most_bytes: u64,
    /// Number of simulation steps when the file was written.
    begun_at: u64,
    /// Whether the end of the log may be an incomplete entry, so that nothing may be appended.
    is_torn: bool,
    /// Time and reason of the last failed write.
    failed: Option<(Date, Error)>,
    /// A new file that is being written in the background.
    rewriting: Option<Rewriting>,
    /// Earliest time for the next attempt, after that has failed.
    not_before: Date,
}

impl StateFile {
    /// Creates a file with this world.
    ///
    /// # Errors
    /// If it cannot be written.
    pub fn create(path: &Path, world: &mut World) -> Result<Self> {
        let place = StatePath::of(path);
        let file = prepare(&place, world).and_then(|file| place.put_first(file))?;
        world.collect_acknowledged();
        Ok(Self { is_torn: false, ..Self::begun(place, file, world) })
    }

    /// Opens a file, and returns the world with every acknowledged write; `None` if there is no
    /// file, or an empty one.
    ///
    /// # Errors
    /// If another process has it open, or it is damaged. Then the file is not changed.
    pub fn open(path: &Path) -> Result<Option<(World, Self)>> {
        let place = StatePath::of(path);
        let Some((bytes, file)) = place.read()? else { return Ok(None) };
        let replayed = read(&bytes).or_else(|error| {
            // If overwriting the file was interrupted, the complete new file is still beside it.
            let beside = place.read_beside().and_then(|bytes| read(&bytes).ok());
            beside.ok_or_else(|| Error {
                message: format!(
                    "{}: {error}. Nothing was changed: move the file away, or name another one",
                    place.path().display()
                ),
                ..error
            })
        });
        let Replayed { world, notice } = replayed?;
        notice.iter().for_each(|notice| outln!("{notice}"));
        // The world has advanced past the end of the log: the next flush writes a new file.
        let state = Self::begun(place, file, &world);
        Ok(Some((world, state)))
    }

    fn begun(place: StatePath, file: File, world: &World) -> Self {
        let begun_at = world.happenings();
        let log = Log::begun_at(begun_at);
        Self {
            place,
            file,
            log,
            written: 0,
            most_bytes: MAX_BYTES,
            begun_at,
            is_torn: true,
            failed: None,
            rewriting: None,
            not_before: Date::ZERO,
        }
    }

    /// Adds to the log a command that is about to be carried out or, without one, the position that
    /// the world has reached. `happened` is the number of simulation steps so far.
    pub fn note(&mut self, happened: u64, at: VirtualTime, command: Option<&Command>) {
        self.log.add(happened, at, command);
    }

    /// Adds the acknowledged writes and the results of background work since the last call to the log.
    pub fn note_acknowledged(&mut self, happened: u64, world: &mut World) {
        let writes = world.take_acknowledged();
        if !writes.is_empty() {
            self.log.add_writes(happened, world.now(), &writes);
        }
        let background = world.take_background();
        if !background.is_empty() {
            self.log.add_background(happened, world.now(), &background);
        }
    }

    /// Writes the new entries of the log. `world` must be in the state after them.
    ///
    /// # Errors
    /// If they cannot be written. A later flush then writes a new file.
    pub fn flush(&mut self, world: &mut World, happened: u64) -> Result<()> {
        if self.is_torn {
            return self.replace(world, happened);
        }
        let written = self.file.write_all(&self.log.bytes);
        self.written += self.log.bytes.len() as u64;
        if let Some(rewriting) = &mut self.rewriting {
            rewriting.entries.extend_from_slice(&self.log.bytes);
        }
        self.log.bytes.clear();
        written.map_err(|error| {
            self.is_torn = true;
            self.fail(self.place.cannot("write", &error))
        })
    }

    /// Whether the last attempt to write the file has failed.
    pub fn is_failing(&self) -> bool {
        self.failed.is_some()
    }

    /// Records a failure, and prints the first one of a series.
    fn fail(&mut self, error: Error) -> Error {
        if self.failed.is_none() {
            notice!("{error}. Reads still work; writes are refused until the file can be written");
        }
        self.failed = Some((date(), error.clone()));
        error
    }

    /// Replaces the file in the background if its log has become long, because a restart replays
    /// it. Clients wait only while the world is copied. Returns whether a new log begins at this
    /// position.
    ///
    /// # Errors
    /// If the new file cannot be written. Then the old one stays in use.
    pub fn keep_short(&mut self, world: &mut World, happened: u64) -> Result<bool> {
        if let Some(rewriting) = self.rewriting.take_if(|rewriting| rewriting.is_written()) {
            let (written, begun_at) = (rewriting.entries.len() as u64, rewriting.begun_at);
            self.not_before = date() + RETRY_LONG;
            self.file = rewriting.finish(&self.place, &self.file)?;
            self.not_before = Date::ZERO;
            (self.written, self.begun_at) = (written, begun_at);
        }
        let is_long = self.written > self.most_bytes || happened - self.begun_at > MAX_HAPPENINGS;
        if !is_long || self.is_torn || self.rewriting.is_some() || date() < self.not_before {
            return Ok(false);
        }
        // This entry marks the position of the copy.
        self.log.add(happened, world.now(), None);
        self.flush(world, happened)?;
        self.rewriting = Some(Rewriting::begin(&self.place, world, happened)?);
        Ok(true)
    }

    /// Replaces the file by one with this world and an empty log. The old one stays until the new
    /// one is complete.
    ///
    /// # Errors
    /// If it cannot be written, or if the last attempt has failed a moment ago.
    pub fn replace(&mut self, world: &mut World, happened: u64) -> Result<()> {
        if let Some((at, error)) = &self.failed
            && date().since(*at) < RETRY
        {
            // The new file will contain the effects of these entries.
            self.log.bytes.clear();
            return Err(error.clone());
        }
        if let Some(rewriting) = self.rewriting.take() {
            rewriting.give_up();
        }
        let file =
            prepare(&self.place, world).and_then(|file| self.place.put(file, Some(&self.file)));
        self.file = file.map_err(|error| self.fail(error))?;
        if self.failed.take().is_some() {
            notice!("{} can be written again", self.place.path().display());
        }
        world.collect_acknowledged();
        self.log = Log::begun_at(happened);
        (self.written, self.begun_at, self.is_torn) = (0, happened, false);
        Ok(())
    }
}

/// Writes a new file with this world and an empty log, beside the old one.
fn prepare(place: &StatePath, world: &World) -> Result<File> {
    let snapshot = world.snapshot();
    let length = (snapshot.len() as u64).to_le_bytes();
    place.prepare(&[MAGIC[2], &length, &snapshot])
}

fn damaged(why: &str) -> Error {
    Error::damaged(format!(
        "this is not a state file of `ringscope serve`, or it is damaged: {why}"
    ))
}

/// Parses a whole file, and replays its log.
fn read(bytes: &[u8]) -> Result<Replayed> {
    let head = bytes.split_at_checked(HEAD);
    let format = |head: &[u8]| MAGIC.iter().position(|magic| head.starts_with(&magic[..]));
    let (format, length, rest) = head
        .and_then(|(head, rest)| Some((format(head)?, &head[8..], rest)))
        .ok_or_else(|| damaged("it has no header"))?;
    let length = u64::from_le_bytes(length.try_into().expect("eight bytes"));
    let (snapshot, entries) = usize::try_from(length)
        .ok()
        .and_then(|length| rest.split_at_checked(length))
        .ok_or_else(|| {
            let there = rest.len();
            damaged(&format!("it was cut: {there} of the {length} bytes of its snapshot are there"))
        })?;
    replay(snapshot, &log::read(entries)?, format + 1)
}

#[cfg(test)]
mod tests;
