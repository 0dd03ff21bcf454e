//! Makes a session of a saved cluster, in slices.
//!
//! The engine that saved it continues bit for bit. Another one repeats the run that led to the
//! checkpoint. If that run is missing or ends with other data, it gets the checkpoint's data in a cluster
//! at rest. Then it runs the commands of the log one after the other.

use super::format::{self, Contents, Step};
use super::recorder::Recorder;
use super::summary::{Listed, Summary};
use crate::given_ring::StoredNames;
use crate::history::commands::readable;
use crate::session::{PageSession, Until};
use crate::share::{Run, Shown};
use crate::text;
use ringscope_engine::base::{Digest, Result, VirtualTime};
use ringscope_engine::sim::{Command, Limits, Opened, World};
use ringscope_engine::travel::Moment;

pub struct Reopening {
    session: PageSession,
    contents: Contents,
    /// The digest of the checkpoint's state, if this engine continues it exactly.
    exact: Option<Digest>,
    /// Whether the session has the run that led to the checkpoint.
    has_history: bool,
    /// The position of the checkpoint in the session.
    start: Moment,
    /// The number of steps of the log that are done.
    done: usize,
}

/// The state with which a [`super::Saver`] continues a cluster.
pub struct Reopened {
    pub(super) original: Listed,
    /// Whether all of the original could be read.
    pub(super) is_whole: bool,
    pub(super) recorder: Recorder,
    /// A message for the reader, if a part of the cluster could not be restored.
    pub notice: Option<&'static str>,
}

impl Reopening {
    /// Opens the checkpoint, with the names of its summary unless they are damaged.
    ///
    /// # Errors
    /// If it is damaged, or has a later format.
    pub fn new(bytes: &[u8], summary: &Summary) -> Result<Self> {
        Self::by(World::open, bytes, summary)
    }

    pub(super) fn by(
        open: fn(&[u8]) -> Result<Opened>,
        bytes: &[u8],
        summary: &Summary,
    ) -> Result<Self> {
        let contents = format::read(bytes)?;
        let Opened { world, is_exact, digest, .. } = open(&contents.checkpoint.snapshot)?;
        let mut session = PageSession::new(world);
        session.give_names(summary.names.as_ref().and_then(StoredNames::read).unwrap_or_default());
        let start = session.history().moment();
        let exact = is_exact.then_some(digest);
        Ok(Self { session, contents, exact, has_history: false, start, done: 0 })
    }

    /// The run that led to the checkpoint, if it was saved.
    pub fn history(&self) -> Option<Run> {
        let mut run = Run::parse(self.contents.checkpoint.history.as_ref()?).ok()?;
        run.names.clone_from(self.session.ring_names());
        Some(run)
    }

    /// Continues from the replay of that run, if it has the checkpoint's state. For another engine, the
    /// same results and data are enough.
    pub fn take_history(&mut self, Shown { stage, difference, .. }: Shown) {
        self.has_history = match self.exact {
            Some(digest) => digest == stage.world().state_digest(),
            None => difference.is_none() && stage.world().has_data_of(self.session.world()),
        };
        if self.has_history {
            (self.start, self.session) = (stage.history().moment(), stage);
        }
    }

    /// The finished part of the log, from 0 to 1.
    pub fn progress(&self) -> f64 {
        self.done as f64 / self.contents.log.len().max(1) as f64
    }

    /// Replays the log while there is time left. Returns true once it is complete.
    pub fn go_on(&mut self, time_left: &mut dyn FnMut() -> bool) -> bool {
        // A cluster that is opened at rest has another virtual time than the saved one.
        let (saved_at, start) = (self.contents.checkpoint.at, self.start);
        let shifted = |at: VirtualTime| (start.at + at.since(saved_at)).min(Limits::END);
        while let Some(Step { happenings, at, command, is_line }) =
            self.contents.log.get_mut(self.done)
        {
            let (session, at) = (&mut self.session, shifted(*at));
            let first = match self.exact {
                Some(_) => Until::Happenings(start.happenings + *happenings),
                None => Until::Rest,
            };
            let is_there = session.pass(first, time_left)
                && (session.world().now() >= at || session.pass(Until::Instant(at), time_left));
            if !is_there {
                return false;
            }
            if let Some(mut command) = command.take() {
                if let Command::Schedule { at, .. } | Command::Suspend(Some(at)) = &mut command {
                    *at = shifted(*at);
                }
                let line = is_line.then(|| readable(&command));
                // Another version refuses a command that ends a fault of the checkpoint, such as `heal`.
                let _ = session.repeat(command, line);
            }
            self.done += 1;
        }
        true
    }

    /// Returns the session as the reader has left it. `bytes` are those that were opened.
    pub fn end(self, original: Listed, bytes: Vec<u8>) -> (PageSession, Reopened) {
        let Self { mut session, contents, exact, has_history, start, .. } = self;
        let notice = match exact {
            _ if contents.is_cut => Some(text!(
                "Your saved cluster is partly damaged, so its latest changes are missing."
            )),
            None if has_history => Some(text!(
                "Another version of Ringscope saved your cluster. Its commands have run again, so times can \
                 differ, and bookmarks are gone."
            )),
            None => Some(text!(
                "Another version of Ringscope saved your cluster. It has its tables and items, but not \
                 its earlier history, faults or workloads."
            )),
            Some(_) => None,
        };
        let branch = session.history().branch();
        let mut recorder = match notice {
            None => Recorder::resume(bytes, start, branch.end),
            Some(_) => Recorder::begin(session.history()),
        };
        while recorder.end != branch.end {
            recorder.append(branch);
        }
        original.summary.show(&mut session, exact.is_some());
        session.mark_as_own();
        session.mark_as_work();
        (session, Reopened { original, is_whole: !contents.is_cut, recorder, notice })
    }
}
