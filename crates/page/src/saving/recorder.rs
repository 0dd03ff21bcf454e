//! Keeps the bytes of one branch up to date, and decides when a checkpoint replaces its log.

use super::format::{self, Checkpoint, Step};
use crate::session::PageSession;
use crate::share::{record_exactly, record_start};
use ringscope_engine::base::NodeId;
use ringscope_engine::travel::{Branch, History, Moment};

/// Most commands that are appended at once, so that no frame of playback waits for them.
const AT_ONCE: usize = 2_000;
/// Most copies of items in a cluster whose checkpoint takes too little time to notice.
const FEW_COPIES: u64 = 15_000;
/// Simulation steps that replay in about a second. That limits the history in a checkpoint, and the
/// log of a small cluster that never rests.
const QUICK_REPLAY: u64 = 1_000_000;
/// A cluster that never rests gets a checkpoint after so many more steps for each copy. Checkpoints
/// then take a few percent of the simulation's time.
const STEPS_PER_COPY: u64 = 50;
/// Most commands and bytes of a run for which a link is tried. The sample data is within both.
const LINK_LIMITS: (usize, usize) = (10_000, 1 << 20);

pub struct Recorder {
    pub bytes: Vec<u8>,
    checkpoint: Moment,
    /// The end of the log.
    pub end: Moment,
    /// False once the run is too long for a link.
    has_history: bool,
}

impl Recorder {
    /// Begins at the start of the current branch.
    pub fn begin(history: &History) -> Self {
        let start = history.start();
        let link = record_start(history).and_then(|run| run.to_text().ok());
        let first = Checkpoint { at: start.at, snapshot: history.origin_snapshot(), history: link };
        Self::resume(format::begin(&first), start, start)
    }

    /// Continues bytes whose log leads from `checkpoint` to `end`.
    pub fn resume(bytes: Vec<u8>, checkpoint: Moment, end: Moment) -> Self {
        Self { bytes, checkpoint, end, has_history: true }
    }

    /// Appends the next commands of the branch, and after the last one the branch's end.
    pub fn append(&mut self, branch: &Branch) {
        if self.end == branch.end {
            return;
        }
        let lines: Vec<_> = branch.line_places().filter(|(_, at)| *at >= self.end.at).collect();
        let before = self.checkpoint.happenings;
        let commands = branch.run().since(self.end.commands).take(AT_ONCE);
        let mut steps: Vec<Step> = commands
            .map(|it| Step {
                happenings: it.happenings - before,
                at: it.at,
                is_line: lines.binary_search(&(it.after, it.at)).is_ok(),
                command: Some(it.command),
            })
            .collect();
        self.end.commands += steps.len();
        if self.end.commands == branch.end.commands {
            self.end = branch.end;
            let happenings = self.end.happenings - before;
            steps.push(Step { happenings, at: self.end.at, command: None, is_line: false });
        }
        format::append(&steps, &mut self.bytes);
    }

    /// Whether the log of the session's current branch is long enough for the cost of a checkpoint.
    pub fn is_checkpoint_due(&self, session: &PageSession, is_resting: bool) -> bool {
        // Another version opens a snapshot without its requests in progress, and would lose their writes.
        if !session.history().is_at_end() || session.awaits_responses() {
            return false;
        }
        let (world, now) = (session.world(), session.history().moment());
        let stores = (0..world.config().nodes).filter_map(|node| world.store(NodeId(node)));
        let copies: u64 = stores.map(|store| store.len() as u64).sum();
        let steps = now.happenings - self.checkpoint.happenings;
        match is_resting {
            true => now != self.checkpoint && (copies <= FEW_COPIES || steps > copies),
            false => steps > QUICK_REPLAY + STEPS_PER_COPY * copies,
        }
    }

    /// Replaces all bytes by the state of the session, which is at the end of this branch.
    pub fn take_checkpoint(&mut self, session: &PageSession) {
        let (now, snapshot) = (session.history().moment(), session.world().snapshot());
        let is_short = self.has_history
            && now.happenings - session.history().start().happenings <= QUICK_REPLAY
            && now.commands <= LINK_LIMITS.0
            && snapshot.len() <= LINK_LIMITS.1;
        let history = is_short.then(|| record_exactly(session)?.to_text()).and_then(Result::ok);
        self.has_history = history.is_some();
        self.bytes = format::begin(&Checkpoint { at: now.at, snapshot, history });
        (self.checkpoint, self.end) = (now, now);
    }
}
