//! Transactional reads: all items are read repeatedly, until no version changes between two passes.

use super::{CommitPhase, Job, Next};
use crate::base::{Mutation, mutated};
use crate::protocol::{Answer, Failure, Transacted, Verdict};

/// Number of passes after which a locked item makes the read fail. Twice as many passes end it in
/// any case.
const MOST_READS: u8 = 8;

impl Job {
    pub(super) fn read(&mut self, at: usize, answer: Answer) -> Next {
        let CommitPhase::Reading { seen, now, times } = &mut self.stage else { return Next::GoOn };
        self.verdicts[at] = match answer {
            Answer::Read { item, stamp } => {
                (now[at], self.items[at].0) = (stamp, item);
                Verdict::Nothing
            }
            Answer::Failed(Failure::Locked) => Verdict::Locked,
            Answer::Failed(failure) => Verdict::Failed(failure),
            // Possible only after loading a manipulated snapshot.
            _ => Verdict::Failed(Failure::NoAnswer),
        };
        if !self.waiting.is_empty() || !self.todo.is_empty() {
            return Next::GoOn;
        }
        let is = |transaction: &dyn Fn(&Verdict) -> bool| self.verdicts.iter().any(transaction);
        let has_failed = is(&|verdict| matches!(verdict, Verdict::Failed(_)));
        let is_locked = is(&|verdict| *verdict == Verdict::Locked);
        let count = now.len();
        // Two equal passes without a lock mean that all versions existed together between them. A
        // single item needs only one pass.
        let is_still = count == 1 || seen.as_ref() == Some(now) || mutated(Mutation::ReadOnce);
        *times += 1;
        if has_failed || is_locked && *times >= MOST_READS {
            let verdicts = self.verdicts.clone();
            return self.end_with(Transacted::Cancelled(verdicts));
        }
        if !is_locked && is_still {
            let items = self.items.iter_mut().map(|(item, _)| item.take()).collect();
            return self.end_with(Transacted::Read(items));
        }
        if *times >= 2 * MOST_READS {
            return self.end_with(Transacted::Cancelled(vec![Verdict::Locked; count]));
        }
        *seen = (!is_locked).then(|| now.clone());
        self.todo = (0..count).collect();
        if is_locked { Next::Wait } else { Next::GoOn }
    }
}
