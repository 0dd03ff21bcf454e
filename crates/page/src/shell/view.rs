//! The data that components show, taken from the session after each event.

use std::rc::Rc;
use std::sync::Arc;

use crate::cluster::node_state::{HintLine, hints, phis};
use crate::history::bar::HistoryBar;
use crate::item::Values;
use crate::ring::headline::Headline;
use crate::ring::scene::Scene;
use crate::session::pace::Pace;
use crate::session::transcript::Entry;
use crate::session::{Live, PageSession};
use crate::story::Story;
use crate::text::counts;
use ringscope_engine::base::{RequestId, VirtualTime};
use ringscope_engine::data::TableSchema;
use ringscope_engine::protocol::{Answer, MessageKind, Phi};
use ringscope_engine::sim::{ClusterConfig, Count, NetworkPreset, Running};
use ringscope_engine::travel::{Comparison, Metrics};
use ringscope_scenario::RunCheck;

/// Number of requests in their list.
const LISTED: usize = 12;

/// A request in the list of requests.
#[derive(Clone, Debug, PartialEq)]
pub struct StoryLine {
    pub request: RequestId,
    /// Its time, its operation, its item and its value.
    pub title: String,
    pub words: String,
    /// Whether it was answered.
    pub over: bool,
    pub failed: bool,
    /// Whether its condition was false.
    pub refused: bool,
    pub focused: bool,
}

/// The progress of loading sample data.
#[derive(Clone, Debug, PartialEq)]
pub struct Loading {
    pub table: String,
    pub written: usize,
    pub given_up: usize,
    pub total: usize,
    pub over: bool,
}

/// The state that all components share.
#[derive(Clone, Debug, PartialEq)]
pub struct View {
    /// Changes with the state of features that the session does not know, such as the open lesson.
    pub revision: u32,
    pub scene: Rc<Scene>,
    /// The status above the ring.
    pub headline: Headline,
    /// Whether a demonstration is being played.
    pub is_demonstrating: bool,
    /// In a replay of What if, its change.
    pub replayed_change: Option<String>,
    pub config: ClusterConfig,
    pub network: NetworkPreset,
    pub playing: bool,
    pub moves: bool,
    /// The position of the cursor in the run, and the run's branches.
    pub history_bar: Rc<HistoryBar>,
    /// Where the cursor is, seen from the cluster that serves the page.
    pub live: Option<Live>,
    pub shows_gossip: bool,
    pub pace: Pace,
    pub transcript: Vec<Entry>,
    pub stories: Vec<StoryLine>,
    pub loading: Option<Loading>,
    pub announcement: String,
    /// Whether a new cluster has just replaced another one, so that the page offers to undo it.
    pub offers_undo: bool,
    /// The branch that a new cluster or a restored snapshot replaced.
    pub replaced: Option<String>,
    /// The last comparison of two branches.
    pub comparison: Option<Rc<Comparison>>,
    /// Whether the run is linearizable, as checked last.
    pub checked: Option<Rc<RunCheck>>,
    pub tables: Vec<TableSchema>,
    /// The first stored hints, and their total number.
    pub hints: (Vec<HintLine>, usize),
    /// Messages and bytes sent so far, by kind.
    pub traffic: Vec<(MessageKind, Count)>,
    /// The phi values of each node for all other nodes, by node number. Empty for a node that is
    /// down, and in large clusters.
    pub phis: Vec<Vec<Phi>>,
    /// Number of events in the trace.
    pub events: u64,
    /// Latencies, failures and stale reads of the run so far.
    pub metrics: Arc<Metrics>,
    pub now: VirtualTime,
    /// The running workloads.
    pub workloads: Vec<Running>,
    /// The result of the last topology change.
    pub outcome: Option<String>,
}

/// Names a request so that it differs from the others of its item.
fn listed(session: &PageSession, story: &Story) -> String {
    let time = counts::span(story.began.since(VirtualTime::ZERO));
    let key = &story.client_request.key;
    let others = session.stories().take(LISTED).filter(|it| it.client_request.key == *key);
    let values = Values::of(
        session.world().table(key.table()),
        &others.filter_map(|it| it.content()).collect::<Vec<_>>(),
    );
    match story.content() {
        Some(item) => format!("{time} · {}: {}", story.title(), values.of_item(Some(item)).long),
        None => format!("{time} · {}", story.title()),
    }
}

impl View {
    pub fn of(session: &PageSession) -> Self {
        let _names = session.ring_names().apply();
        let world = session.world();
        let scene = Rc::new(Scene::of(session));
        let focused = session.story().map(|story| story.request);
        let stories = session.stories().take(LISTED).map(|story| StoryLine {
            request: story.request,
            title: listed(session, story),
            words: story.words(),
            over: story.answer.is_some(),
            failed: matches!(story.answer, Some((Answer::Failed(_), _))),
            refused: matches!(story.answer, Some((Answer::ConditionFailed { .. }, _))),
            focused: focused == Some(story.request),
        });
        let sample = session.loader_here().filter(|loader| !loader.is_import());
        let loading = sample.map(|loader| {
            let (written, given_up, total) = loader.progress();
            let table = loader.table.to_string();
            Loading { table, written, given_up, total, over: loader.is_over() }
        });
        Self {
            revision: 0,
            headline: Headline::of(session, &scene),
            is_demonstrating: session.act_shown().is_some(),
            replayed_change: session.replay().map(|it| it.change.clone()),
            scene,
            config: *world.config(),
            network: world.network(),
            playing: session.playing,
            moves: session.is_animating(),
            history_bar: Rc::new(HistoryBar::with(session, |_| String::new())),
            comparison: session.comparison().cloned(),
            checked: session.checked().cloned(),
            live: session.live(),
            shows_gossip: session.shows_gossip,
            pace: session.pace,
            transcript: session.transcript.entries().take(30).cloned().collect(),
            stories: stories.collect(),
            loading,
            announcement: session.announcement().to_owned(),
            offers_undo: session.offers_undo(),
            replaced: session.replaced_name(),
            tables: world.tables().cloned().collect(),
            hints: hints(world),
            traffic: MessageKind::all()
                .map(|kind| (kind, world.traffic().of(kind)))
                .filter(|(_, count)| count.messages > 0)
                .collect(),
            phis: phis(world),
            events: world.trace().end().0,
            metrics: Arc::clone(session.history().metrics()),
            now: world.now(),
            workloads: world.workloads().into_iter().cloned().collect(),
            outcome: session.outcome().cloned(),
        }
    }
}
