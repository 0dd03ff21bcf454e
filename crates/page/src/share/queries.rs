//! The run in the session, as texts to take along.

use super::{record, record_exactly};
use crate::session::{PageSession, Query, opening};
use ringscope_engine::base::Result;
use ringscope_scenario::session_log;

/// The run as the text after `#run=`, or the reason why it has no link.
pub struct LinkText;

impl Query for LinkText {
    type View = Result<String>;

    fn view(self, session: &PageSession) -> Self::View {
        record(session)?.to_text()
    }
}

/// The commands up to the cursor, as a script that replays them.
pub struct Script;

impl Query for Script {
    type View = String;

    fn view(self, session: &PageSession) -> Self::View {
        session_log(session.world())
    }
}

/// The run in the format of a link, if a reload would lose any work. A server's cluster needs no saving.
pub struct TabWork;

impl Query for TabWork {
    type View = Option<Result<String>>;

    fn view(self, session: &PageSession) -> Self::View {
        // The first command is the page's own write.
        let is_untouched = session.history().branch().run().len() < 2
            && *session.world().config() == opening::cluster();
        (session.live().is_none() && !is_untouched).then(|| record_exactly(session)?.to_text())
    }
}
