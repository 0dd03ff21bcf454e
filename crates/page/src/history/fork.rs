//! The branch that a change in the past has started.

use crate::session::PageSession;
use ringscope_engine::travel::{Beginning, BranchId};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fork {
    pub branch: BranchId,
    pub name: String,
    /// The branch that it was started from, and its name.
    pub from: (BranchId, String),
}

/// The current branch, if it is the newest one and was started from another.
pub fn newest_fork(session: &PageSession) -> Option<Fork> {
    let history = session.history();
    let branch = history.branches().last().filter(|it| it.id == history.branch().id)?;
    let Beginning::Fork { from, .. } = &branch.beginning else { return None };
    let parent = history.branches().iter().find(|it| it.name == *from)?;
    Some(Fork { branch: branch.id, name: branch.name.clone(), from: (parent.id, from.clone()) })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::{Action, opening};

    #[test]
    fn a_change_in_the_past_is_a_fork_and_a_new_cluster_is_none() {
        let mut session = opening::session();
        for line in ["run", "crash B", "undo"] {
            session.act(line).unwrap();
        }
        assert_eq!(newest_fork(&session), None);
        session.act("crash C").unwrap();
        let fork = newest_fork(&session).expect("the past was changed");
        assert_eq!((&*fork.name, &*fork.from.1), ("b2", "main"));
        session.perform(Action::SwitchBranch(fork.from.0));
        assert_eq!(newest_fork(&session), None);
        session.perform(Action::Reset);
        assert_eq!(newest_fork(&session), None);
    }
}
