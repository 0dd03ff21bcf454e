//! The list of views, and the choice of the one that explains what happens.

use crate::address::{ignored, pairs};
use crate::ring::scene::Scene;
use crate::session::{Query, Stage};
use crate::story::Story;
use crate::text;
use ringscope_engine::partition::News;
use ringscope_engine::protocol::{Action, Answer, Capability, Cause, Note};
use ringscope_engine::sim::{Alteration, Command, EventKind};

/// A view beside the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Request,
    Item,
    Movement,
    Load,
    Index,
    History,
    Merkle,
    Versions,
    Consensus,
    Transaction,
    Regions,
    Gossip,
    Log,
    /// The trace.
    Events,
}

impl Kind {
    pub const ALL: [Self; 14] = [
        Self::Request,
        Self::Item,
        Self::Movement,
        Self::Load,
        Self::Index,
        Self::History,
        Self::Merkle,
        Self::Versions,
        Self::Consensus,
        Self::Transaction,
        Self::Regions,
        Self::Gossip,
        Self::Log,
        Self::Events,
    ];

    /// The name in addresses and lessons.
    pub fn name(self) -> &'static str {
        match self {
            Self::Request => "request",
            Self::Item => "item",
            Self::Movement => "movement",
            Self::Load => "load",
            Self::Index => "index",
            Self::History => "history",
            Self::Merkle => "merkle",
            Self::Versions => "versions",
            Self::Consensus => "consensus",
            Self::Transaction => "transaction",
            Self::Regions => "regions",
            Self::Gossip => "gossip",
            Self::Log => "log",
            Self::Events => "events",
        }
    }

    pub fn label(self) -> &'static str {
        match self {
            Self::Request => text!("Request"),
            Self::Item => text!("Item"),
            Self::Movement => text!("Data movement"),
            Self::Load => text!("Load"),
            Self::Index => text!("Index"),
            Self::History => text!("Table history"),
            Self::Merkle => text!("Merkle trees"),
            Self::Versions => text!("Versions"),
            Self::Consensus => text!("Consensus"),
            Self::Transaction => text!("Transaction"),
            Self::Regions => text!("Regions"),
            Self::Gossip => text!("Gossip"),
            Self::Log => text!("Replicated log"),
            Self::Events => text!("All events"),
        }
    }

    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.name().eq_ignore_ascii_case(name))
    }

    /// The view that `?view=` chooses, or a message if there is none of that name.
    pub fn of_query(query: &str) -> Option<Result<Self, String>> {
        let (name, value) = pairs(query).find(|(name, _)| *name == "view")?;
        let names = Self::ALL.map(Self::name).join(", ");
        let mistake = || ignored(name, &value, &text!("choose among {names}", names));
        Some(Self::named(&value).ok_or_else(mistake))
    }

    /// Returns the view that takes its place if the cluster has leaders, and so lacks its mechanism.
    pub fn in_protocol(self, scene: &Scene) -> Self {
        match self {
            Self::Movement if !scene.has(Capability::Tokens) => Self::Load,
            Self::Merkle | Self::Gossip if !scene.has(Capability::Gossip) => Self::Log,
            Self::Versions | Self::Consensus if !scene.has(Capability::Quorums) => Self::Log,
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
        matches!(self, Self::Load | Self::Index | Self::History | Self::Gossip | Self::Log)
    }
}

/// The view that explains the ring best.
pub struct Fitting<'a>(pub &'a Scene);

impl Query for Fitting<'_> {
    type View = Kind;

    fn view(self, stage: &Stage) -> Kind {
        let scene = self.0;
        match &scene.story {
            Some(story) => of_request(stage, scene, story),
            None if stage.world().has_workload() && !is_by_operator(scene) => Kind::Load,
            None if scene.is_elastic() && scene.has(Capability::Tokens) => Kind::Movement,
            None => match stage.news().and_then(|news| of_news(&news.kind, scene)) {
                Some(kind) => kind,
                None if scene.focus.is_some() => Kind::Item,
                None if scene.has(Capability::Log) => Kind::Log,
                None => Kind::Movement,
            },
        }
    }
}

/// Whether the ring changes in a way that the balancer never chooses.
fn is_by_operator(scene: &Scene) -> bool {
    use ringscope_engine::ring::Change::{Move, Split};
    scene.moving().is_some_and(|it| !matches!(it.change, Move { .. } | Split { .. }))
}

fn of_request(stage: &Stage, scene: &Scene, story: &Story) -> Kind {
    let request = &*story.client_request;
    let has_siblings =
        matches!(&story.answer, Some((Answer::Siblings { items, .. }, _)) if items.len() > 1);
    match &request.action {
        _ if stage.act_shown().is_some() && scene.has(Capability::Log) => Kind::Log,
        _ if stage.act_shown().is_some() => Kind::Item,
        Action::Transact(transaction) if transaction.is_write() => Kind::Transaction,
        Action::Page(page) if page.source.as_index().is_some() => Kind::Index,
        Action::Page(_) | Action::Transact(_) => Kind::Request,
        _ if stage.world().global_table(request.key.table()).is_some() => Kind::Regions,
        _ if scene.stale_reads.contains(&story.request) => Kind::Item,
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
