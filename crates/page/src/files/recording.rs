//! Opens a recording of `ringscope serve`: a snapshot, and the commands after it.
//!
//! Its run is carried out in a history of its own, in slices, while the page's cluster stays as it
//! is. Then the page adopts that history as a branch.

use crate::session::PageSession;
use crate::text;
use ringscope_engine::base::{Error, Result, VirtualTime};
use ringscope_engine::sim::{Command, Limits, World};
use ringscope_engine::travel::feed::{Content, Entry, FeedReader, Message, RECORDING};
use ringscope_engine::travel::{History, Keep};

/// Largest size of the snapshot, in bytes after decompression.
const MAX_BYTES: usize = 256 << 20;

/// A recording whose run is being carried out.
pub struct Recording {
    history: History,
    snapshot: Vec<u8>,
    entries: Vec<Entry>,
    /// The number of entries that were carried out.
    done: usize,
    /// Whether the run equals the recorded one, step by step. After a recording by another version
    /// it may differ.
    is_same: bool,
}

impl Recording {
    /// Reads a recording, and begins its run.
    ///
    /// # Errors
    /// If the file is damaged.
    pub fn read(bytes: &[u8]) -> Result<Self> {
        let damaged = || Error::damaged(text!("this recording is damaged"));
        let body = bytes.strip_prefix(RECORDING).ok_or_else(damaged)?;
        let mut messages = FeedReader::default().read(body).map_err(|_| damaged())?.into_iter();
        let Some(Message::Origin { happenings, snapshot }) = messages.next() else {
            return Err(damaged());
        };
        let entries = messages.filter_map(|message| match message {
            Message::Entry(entry) => Some(entry),
            Message::Origin { .. } => None,
        });
        let opened = World::open_up_to(&snapshot, MAX_BYTES)?;
        let mut history = History::new(opened.world, Keep::PAGE);
        if opened.is_exact {
            history.follow(happenings);
        }
        let (entries, is_same) = (entries.collect(), opened.is_exact);
        Ok(Self { history, snapshot, entries, done: 0, is_same })
    }

    /// Carries out the run while there is time left. Returns whether it is complete.
    pub fn go_on(&mut self, time_left: &mut dyn FnMut() -> bool) -> bool {
        while time_left() {
            if self.is_same && (0..64).all(|_| self.history.step()) {
                continue;
            }
            if self.is_same && self.history.has_lost_track() {
                let opened = World::open_up_to(&self.snapshot, MAX_BYTES);
                let world = opened.expect("it was opened before").world;
                self.history = History::new(world, Keep::PAGE);
                (self.done, self.is_same) = (0, false);
            }
            let Some(entry) = self.entries.get(self.done) else { return true };
            match self.is_same {
                true => self.history.feed(entry.clone()),
                false => self.repeat(entry.clone()),
            }
            self.done += 1;
        }
        false
    }

    /// Carries out an entry at its time. A command that is not valid in this run is left out.
    fn repeat(&mut self, Entry { at, content, .. }: Entry) {
        // A cluster that is opened at rest has another virtual time than the recorded one.
        let (first, start) = (self.entries[0].at, self.history.start().at);
        let shifted = |at: VirtualTime| (start + at.since(first)).min(Limits::END);
        self.history.run_until(shifted(at));
        match content {
            Content::Reached => {}
            Content::Title(_) => self.history.begin_line(),
            Content::Command(mut command) => {
                if let Command::Schedule { at, .. } | Command::Suspend(Some(at)) = &mut command {
                    *at = shifted(*at);
                }
                drop(self.history.apply(command));
            }
        }
    }

    /// Returns how many entries were carried out, and how many there are.
    pub fn progress(&self) -> (usize, usize) {
        (self.done, self.entries.len())
    }

    /// Shows the run on a branch of its own, with the cursor at its end. Returns a notice if the run
    /// may differ from the recorded one.
    pub fn show(self, session: &mut PageSession) -> Option<&'static str> {
        session.adopt(self.history);
        // If its faulty request stayed selected, it would be in focus at all later times too.
        session.select(None);
        (!self.is_same).then(|| {
            text!(
                "Another version of Ringscope made this recording, so the run may differ from it."
            )
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::{FollowUp, FollowedCluster, tests::session};

    /// Opens a recording in the smallest slices. Returns the notice.
    fn open(session: &mut PageSession, bytes: &[u8]) -> Result<Option<&'static str>> {
        let mut recording = Recording::read(bytes)?;
        let mut calls = 0;
        let mut every_other = || {
            calls += 1;
            calls % 2 == 1
        };
        while !recording.go_on(&mut every_other) {}
        assert_eq!(recording.progress().0, recording.progress().1);
        Ok(recording.show(session))
    }

    #[test]
    fn a_recording_opens_with_its_whole_run() {
        let (mut cluster, _) = FollowedCluster::begin();
        let mut bytes = RECORDING.to_vec();
        let (happenings, snapshot) = (cluster.0.happenings(), cluster.0.snapshot());
        Message::Origin { happenings, snapshot }.write(&mut bytes);
        for line in ["put T k '{}'", "crash A", "put T l '{}'"] {
            cluster.run(line).into_iter().for_each(|entry| Message::Entry(entry).write(&mut bytes));
        }
        let mut session = session();
        assert_eq!(open(&mut session, &bytes), Ok(None));
        assert_eq!(session.world().now(), cluster.0.now());
        assert_eq!(session.world().summary().items, 2);
        let asked: Vec<_> =
            session.transcript.entries().filter(|entry| entry.request.is_some()).collect();
        assert_eq!(asked.len(), 2);
        assert!(session.story().is_some_and(|story| story.words().starts_with("Write succeeded")));
        session.act("undo").expect("the past is there");
        assert_eq!((session.live(), session.act("crash B")), (None, Ok(FollowUp::Done)));
        assert!(open(&mut session, &bytes[..200]).is_err());
        session.bring_back();
        assert_eq!(session.world().summary().items, 0, "the page's own cluster is still there");

        // As another version would find it: the steps of the run are not the same.
        let mut entries = FeedReader::default().read(&bytes[RECORDING.len()..]).expect("a feed");
        for message in &mut entries {
            if let Message::Entry(entry) = message {
                entry.happenings += 3;
            }
        }
        bytes.truncate(RECORDING.len());
        entries.iter().for_each(|message| message.write(&mut bytes));
        assert!(open(&mut session, &bytes).is_ok_and(|notice| notice.is_some()));
        assert_eq!(session.world().summary().items, 2);
    }
}
