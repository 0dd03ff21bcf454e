//! The pictures beside the ring: one for each mechanism.
//!
//! ```text
//!   events ──▶ Journal ──┐
//!   World, read-only ────┴──▶ a view ──▶ Picture: shapes, facts, offers ──▶ SVG elements
//! ```
//!
//! [`Kind`] lists them. With partitions, the view Load is that of the module `partitions`.
//!
//! The [`trace`] is drawn one window at a time, and has a component of its own.
//!
//! Must not depend on: the inside of a node.

pub mod consensus;
pub mod flaws;
pub mod gossip;
pub mod history;
pub mod index;
pub mod item;
pub mod keys;
pub mod load;
pub mod log;
pub mod merkle;
pub mod movement;
pub mod offer;
mod partitions;
pub mod regions;
pub mod side_by_side;
pub mod timeline;
pub mod trace;
pub mod traffic;
pub mod transaction;
pub mod versions;
pub mod whole;

use crate::address::{ignored, value_of};
use crate::drawing::picture::Picture;
use crate::ring::scene::Scene;
use crate::session::{PageSession, Query};
use crate::story::Story;
use crate::text;
use ringscope_engine::base::Date;
use ringscope_engine::partition::News;
use ringscope_engine::protocol::{Action, Answer, Capability, Cause, Note, Write};
use ringscope_engine::sim::{Alteration, ArchiveProgress, Command, EventKind};

/// Passes the views that are lists of shapes to a macro. Each row has the variant of [`Kind`], the module
/// with its function `draw`, the file from which the page loads that, and the label. The module's name
/// is that of the view in addresses and lessons.
#[macro_export]
macro_rules! with_views {
    ($make:ident) => {
        $make! {
            /// All requests about one item, and the version that each replica holds.
            Item item in view_events: text!("Item"),
            /// The items of each node, and the copies that a change of the ring moves.
            Movement movement in view_others: text!("Data movement"),
            /// Requests for each node over time, hot keys, and the balancer.
            Load load in view_others: text!("Load"),
            /// Items beside their index entries.
            Index index in view_others: text!("Index"),
            /// A table's versions, expiries and backups.
            History history in view_others: text!("Table history"),
            /// The two trees of an anti-entropy exchange.
            Merkle merkle in view_others: text!("Merkle trees"),
            /// Which version of an item replaces which.
            Versions versions in view_others: text!("Versions"),
            /// The ballots about an item.
            Consensus consensus in view_others: text!("Consensus"),
            /// Ledger, locks and commit point.
            Transaction transaction in view_others: text!("Transaction"),
            /// An item in each region of a global table.
            Regions regions in view_others: text!("Regions"),
            /// What each node believes about each other one.
            Gossip gossip in view_others: text!("Gossip"),
            /// With leaders: the logs of a partition's replicas, the lease, and elections.
            Log log in view_others: text!("Replicated log"),
            /// Requests, successes and latency over time.
            Traffic traffic in view_others: text!("Traffic"),
            /// A numbered ring, and each key's nodes before and after its latest change.
            Keys keys in view_others: text!("Keys and nodes"),
        }
    };
}

macro_rules! kinds {
    ($($(#[$doc:meta])* $kind:ident $module:ident in $file:ident: $label:expr,)+) => {
        /// A view beside the ring.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Kind {
            /// The timeline of one request.
            Request,
            $($(#[$doc])* $kind,)+
            /// The trace.
            Events,
        }

        impl Kind {
            pub const ALL: [Self; 2 + [$(Self::$kind),+].len()] =
                [Self::Request, $(Self::$kind,)+ Self::Events];

            /// The name in addresses and lessons.
            pub fn name(self) -> &'static str {
                ["request", $(stringify!($module),)+ "events"][self as usize]
            }

            pub fn label(self) -> &'static str {
                match self {
                    Self::Request => text!("Request"),
                    $(Self::$kind => $label,)+
                    Self::Events => text!("All events"),
                }
            }

            fn draw(self) -> Option<Draw> {
                match self {
                    Self::Request => Some(timeline::draw),
                    Self::Events => None,
                    $(Self::$kind => Some($module::draw),)+
                }
            }
        }
    };
}

with_views!(kinds);

impl Kind {
    /// The label of a button that opens it, for a reader who does not know the views by name.
    pub fn invitation(self) -> &'static str {
        match self {
            Self::Request => text!("Show the timeline"),
            Self::Item | Self::History | Self::Events => text!("Show it over time"),
            Self::Movement | Self::Load => text!("Show the bars"),
            Self::Index | Self::Keys => text!("Show what is where"),
            Self::Merkle => text!("Show the trees"),
            Self::Versions => text!("Show the versions"),
            Self::Consensus | Self::Transaction => text!("Show the phases"),
            Self::Regions => text!("Show the regions"),
            Self::Gossip => text!("Show the suspicions"),
            Self::Log => text!("Show the logs"),
            Self::Traffic => text!("Show the charts"),
        }
    }
}

/// A view.
pub type Draw = fn(&PageSession, &Frame) -> Picture;

/// The input of a view, apart from the session.
pub struct Frame<'a> {
    pub scene: &'a Scene,
    /// The width and the height of its room, in CSS pixels.
    pub size: [f64; 2],
    /// The date to which the user has dragged the picture's own cursor.
    pub instant: Option<Date>,
}

/// A view at the cursor.
pub struct Drawn<'a>(pub Draw, pub Frame<'a>);

impl Query for Drawn<'_> {
    type View = Picture;

    fn view(self, session: &PageSession) -> Picture {
        let Self(draw, frame) = self;
        // The scene of the components can be some frames old, and lack a node.
        match frame.scene.nodes.len() == session.world().standings().count() {
            true => draw(session, &frame),
            false => draw(session, &Frame { scene: &Scene::of(session), ..frame }),
        }
    }
}

/// A picture that fills less than this share of a wide room's height is enlarged, unless it would lose a text.
const FILLED: f64 = 0.92;
const ENLARGED: f64 = 1.25;
const LEAST_ENLARGED_WIDTH: f64 = 640.0;

/// A view at the cursor, and the scale at which it fills its room.
pub struct Filling<'a>(pub Draw, pub Frame<'a>);

impl Query for Filling<'_> {
    type View = (Picture, f64);

    fn view(self, session: &PageSession) -> (Picture, f64) {
        let Self(draw, Frame { scene, size, instant }) = self;
        let at = |scale: f64| {
            let frame = Frame { scene, size: size.map(|it| it / scale), instant };
            (Drawn(draw, frame).view(session), scale)
        };
        let plain = at(1.0);
        let has_room = size[0] >= LEAST_ENLARGED_WIDTH && plain.0.height <= FILLED * size[1];
        let is_whole = |(it, _): &(Picture, f64)| {
            it.height * ENLARGED <= size[1] + 0.5 && it.texts().count() >= plain.0.texts().count()
        };
        has_room.then(|| at(ENLARGED)).filter(is_whole).unwrap_or(plain)
    }
}

impl Kind {
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.name().eq_ignore_ascii_case(name))
    }

    /// The view that `?view=` chooses, or a message if there is none of that name.
    pub fn of_query(query: &str) -> Option<Result<Self, String>> {
        let value = value_of(query, "view")?;
        let names = Self::ALL.map(Self::name).join(", ");
        let mistake = || ignored("view", &value, &text!("choose among {names}", names));
        Some(Self::named(&value).ok_or_else(mistake))
    }

    /// Returns the view that takes its place if the cluster lacks its mechanism.
    pub fn in_protocol(self, scene: &Scene) -> Self {
        let other = if scene.has(Capability::Log) { Self::Log } else { Self::Item };
        match self {
            Self::Movement | Self::Keys if !scene.has(Capability::Tokens) => Self::Load,
            Self::Merkle | Self::Gossip if !scene.has(Capability::Gossip) => other,
            Self::Versions | Self::Consensus if !scene.has(Capability::Quorums) => other,
            kind => kind,
        }
    }

    /// Whether the view is about a request or an item, and none is in focus.
    pub fn is_empty(self, scene: &Scene) -> bool {
        match self {
            Self::Request => scene.story.is_none(),
            Self::Item => scene.focus.is_none(),
            _ => false,
        }
    }

    /// Whether the view changes while nothing moves on the ring, so that waiting is worth watching.
    pub fn shows_waiting(self) -> bool {
        matches!(
            self,
            Self::Load | Self::Traffic | Self::Index | Self::History | Self::Gossip | Self::Log
        )
    }
}

/// The view that explains the ring best.
pub struct Fitting<'a>(pub &'a Scene);

impl Query for Fitting<'_> {
    type View = Kind;

    fn view(self, session: &PageSession) -> Kind {
        let scene = self.0;
        match &scene.story {
            _ if is_exercise(session) => Kind::Keys,
            Some(story) => of_request(session, scene, story),
            None if session.failover().is_some() => Kind::Log,
            None if session.world().has_workload() && !is_by_operator(scene) => Kind::Load,
            None if scene.elastic.is_some() && scene.has(Capability::Tokens) => Kind::Movement,
            None => match session.news().and_then(|news| of_news(&news.kind, scene)) {
                Some(kind) => kind,
                None if scene.focus.is_some() => Kind::Item,
                None if scene.has(Capability::Log) => Kind::Log,
                None => Kind::Movement,
            },
        }
    }
}

/// Whether the latest action shows its result only in a view: a restore, a query of an index, a failover,
/// or a step of an exercise.
pub fn is_result(session: &PageSession) -> bool {
    let action = session.story().map(|story| &story.client_request.action);
    let is_restore = |kind: &EventKind| matches!(kind, EventKind::Archived { news, .. } if !matches!(news, ArchiveProgress::BackedUp { .. }));
    matches!(action, Some(Action::Page(page)) if page.source.as_index().is_some())
        || is_exercise(session)
        || session.failover().is_some()
        || session.news().is_some_and(|news| is_restore(&news.kind))
}

/// Whether the cluster is an exercise, in which no request has done more than write a key.
fn is_exercise(session: &PageSession) -> bool {
    let is_bare = |story: &Story| matches!(&story.client_request.action, Action::Write(Write::Put(item), None) if item.len() == 1);
    let world = session.world();
    world.config().layout.positions().is_some()
        && session.story().is_none_or(is_bare)
        && !world.has_workload()
        && world
            .tables()
            .next()
            .is_some_and(|it| it.name.as_str() == crate::given_ring::keys::TABLE)
}

/// Whether the ring changes in a way that the balancer never chooses.
fn is_by_operator(scene: &Scene) -> bool {
    use ringscope_engine::ring::Change::{Move, Split};
    scene.moving().is_some_and(|it| !matches!(it.change, Move { .. } | Split { .. }))
}

fn of_request(session: &PageSession, scene: &Scene, story: &Story) -> Kind {
    let request = &*story.client_request;
    let has_siblings =
        matches!(&story.answer, Some((Answer::Siblings { items, .. }, _)) if items.len() > 1);
    let has_index = |name: &_| {
        session.world().table(name).is_some_and(|it| it.indexes.iter().any(|it| it.is_global()))
    };
    match &request.action {
        _ if session.act_shown().is_some() && scene.has(Capability::Log) => Kind::Log,
        _ if session.act_shown().is_some() => Kind::Item,
        Action::Transact(transaction) if transaction.is_write() => Kind::Transaction,
        Action::Page(page) if page.search().is_none() && has_index(&page.table()) => Kind::Index,
        Action::Page(_) | Action::Transact(_) => Kind::Request,
        _ if session.world().global_table(request.key.table()).is_some() => Kind::Regions,
        _ if story.is_stale() && story.page().is_none() => Kind::Item,
        _ if has_siblings => Kind::Versions,
        Action::Write(..) if scene.has(Capability::Log) => Kind::Log,
        Action::Write(_, Some(_)) => Kind::Consensus,
        _ => Kind::Request,
    }
}

fn of_news(news: &EventKind, scene: &Scene) -> Option<Kind> {
    let of_nodes = (scene.focus.is_none() || scene.has(Capability::Log)).then_some(Kind::Gossip);
    match news {
        EventKind::Crashed { .. } | EventKind::Restarted { .. } => of_nodes,
        EventKind::WorkloadEnded { .. } => Some(Kind::Load),
        EventKind::Archived { .. } => Some(Kind::History),
        EventKind::Noted { note, .. } => match note {
            Note::Partition { news: News::Split { .. } | News::Moved { .. }, .. } => {
                Some(Kind::Load)
            }
            Note::Partition { .. } => Some(Kind::Log),
            Note::Agreed { .. } => Some(Kind::Movement),
            Note::Sweeps { .. } => Some(Kind::History),
            Note::Applied { cause: Cause::AntiEntropy, .. } => Some(Kind::Merkle),
            _ => None,
        },
        EventKind::Commanded(command) => match **command {
            Command::Pause(_) | Command::Resume(_) | Command::Split(_) => of_nodes,
            Command::Alter(_, Alteration::AddIndex(_)) => Some(Kind::Index),
            Command::Alter(_, Alteration::PointInTimeRecovery(_)) | Command::Archive(_) => {
                Some(Kind::History)
            }
            Command::Replicate(..) | Command::SetRegionFault(..) => Some(Kind::Regions),
            Command::CrashCoordinators => Some(Kind::Transaction),
            _ => None,
        },
        _ => None,
    }
}

#[cfg(test)]
pub(crate) mod tests;
