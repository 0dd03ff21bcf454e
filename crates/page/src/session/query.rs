//! Views that are made on request.

use super::PageSession;
use super::pace::Pace;
use ringscope_engine::base::VirtualTime;
use ringscope_engine::sim::ClusterConfig;
use ringscope_engine::travel::BranchId;

/// A request for a view that only one feature shows. Components read the session in no other way.
pub trait Query {
    type View;

    fn view(self, session: &PageSession) -> Self::View;
}

/// The position of the cursor in this frame. The view of the components may be some frames older.
pub struct Cursor;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Position {
    /// The number of the cluster: see [`PageSession::cluster`].
    pub cluster: u64,
    pub config: ClusterConfig,
    pub branch: BranchId,
    /// The time of the simulation.
    pub now: VirtualTime,
    /// The time that is shown, in microseconds.
    pub shown_us: f64,
    pub is_playing: bool,
    pub pace: Pace,
    /// Whether the loader has work to do here.
    pub is_loading: bool,
    /// The number that the next command gets in the command history.
    pub next_command: u64,
}

impl Query for Cursor {
    type View = Position;

    fn view(self, session: &PageSession) -> Position {
        Position {
            cluster: session.cluster(),
            config: *session.world().config(),
            branch: session.history.branch().id,
            now: session.world().now(),
            shown_us: session.cursor_us,
            is_playing: session.playing,
            pace: session.pace,
            is_loading: session.loads(),
            next_command: session.transcript.next_number(),
        }
    }
}
