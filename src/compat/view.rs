//! The view, from when it also had the state of several features.

use std::rc::Rc;
use std::sync::Arc;

use crate::base::VirtualTime;
use crate::data::TableSchema;
use crate::protocol::load::Balancing;
use crate::protocol::{MessageKind, Phi};
use crate::scenario::RunCheck;
use crate::sim::{ClusterConfig, Count, NetworkPreset, Running};
use crate::travel::{Comparison, Metrics};
use ringscope_page::cluster::node_state::HintLine;
use ringscope_page::history::bar::HistoryBar;
use ringscope_page::history::snapshots::SnapshotsState;
use ringscope_page::inspector::{Inspected, inspect};
use ringscope_page::ring::scene::Scene;
use ringscope_page::session::pace::Pace;
use ringscope_page::session::transcript::Entry;
use ringscope_page::session::{Live, PageSession};
use ringscope_page::shell::view::{self, Loading, StoryLine};

#[derive(Clone, Debug, PartialEq)]
pub struct View {
    pub scene: Rc<Scene>,
    pub config: ClusterConfig,
    pub network: NetworkPreset,
    pub playing: bool,
    pub moves: bool,
    pub history_bar: Rc<HistoryBar>,
    pub live: Option<Live>,
    pub shows_gossip: bool,
    pub pace: Pace,
    pub transcript: Vec<Entry>,
    pub stories: Vec<StoryLine>,
    pub loading: Option<Loading>,
    pub sample_problem: Option<String>,
    pub files: u32,
    pub lessons: u32,
    pub announcement: String,
    pub shows_all_events: bool,
    pub offers_undo: bool,
    pub followed: usize,
    pub replaced: Option<String>,
    pub comparison: Option<Rc<Comparison>>,
    pub checked: Option<Rc<RunCheck>>,
    pub tables: Vec<TableSchema>,
    pub hints: (Vec<HintLine>, usize),
    pub traffic: Vec<(MessageKind, Count)>,
    pub phis: Vec<Vec<Phi>>,
    pub shelf: Rc<SnapshotsState>,
    pub events: u64,
    pub inspected: Option<Inspected>,
    pub metrics: Arc<Metrics>,
    pub now: VirtualTime,
    pub balancing: Option<Balancing>,
    pub workloads: Vec<Running>,
    pub outcome: Option<String>,
}

impl View {
    pub fn of(session: &PageSession) -> Self {
        let view = view::View::of(session);
        Self {
            scene: view.scene,
            config: view.config,
            network: view.network,
            playing: view.playing,
            moves: view.moves,
            history_bar: Rc::new(HistoryBar::of(session)),
            live: view.live,
            shows_gossip: view.shows_gossip,
            pace: view.pace,
            transcript: view.transcript,
            stories: view.stories,
            loading: view.loading,
            sample_problem: None,
            files: 0,
            lessons: 0,
            announcement: view.announcement,
            shows_all_events: false,
            offers_undo: view.offers_undo,
            followed: 0,
            replaced: view.replaced,
            comparison: view.comparison,
            checked: view.checked,
            tables: view.tables,
            hints: view.hints,
            traffic: view.traffic,
            phis: view.phis,
            shelf: Rc::default(),
            events: view.events,
            inspected: inspect(session),
            metrics: view.metrics,
            now: view.now,
            balancing: session.world().balancing(),
            workloads: view.workloads,
            outcome: view.outcome,
        }
    }
}
