//! The session: the simulated cluster of this page, the cursor in virtual time, and the selection.
//!
//! Three things change it. A command of the scenario language changes the cluster ([`PageSession::run`]), so
//! every change has a command. An [`Action`] changes how the cluster is viewed. An animation frame
//! moves the cursor, and the simulation catches up with it ([`PageSession::frame`]): a frame is a number of
//! elapsed milliseconds, and a callback says whether it has time left.
//!
//! | module | state that it owns |
//! |---|---|
//! | `requests` | the user's latest requests, the focus and the selection |
//! | `item` | the log of the item in focus |
//! | `board` | the run and the choices of a game |
//! | `guide` | the limits of a lesson's screen |
//! | `explained` | the question of Why?, and the marks of its answer |
//! | `demo` | commands that are played in captioned steps |
//! | [`transcript`] | the command history |
//! | `calls` | requests of DynamoDB's API that wait for the cluster |
//! | `loading` | the loader of sample data or of a file |
//! | `following` | the connection with the cluster of a server |
//! | `ownership` | the progress of a change of ownership |
//! | `naming` | the reader's names for nodes and zones |
//! | `work` | the reader's own clusters, and the branches with their work |
//! | [`motion`] | messages that are lost, delayed or redirected |
//!
//! Must not depend on: any feature. Features read the session through a [`Query`].

mod action;
mod board;
mod calls;
mod commands;
mod demo;
mod events;
pub(crate) mod explained;
mod following;
pub mod forecast;
mod guide;
mod item;
pub mod lines;
mod loading;
pub mod motion;
mod naming;
mod news;
pub mod on_demand;
pub mod opening;
mod ownership;
pub mod pace;
mod playback;
mod query;
mod replaying;
mod requests;
pub mod script;
pub mod selection;
mod tempo;
pub(crate) mod titles;
pub(crate) mod traffic;
pub mod transcript;
mod travel;
mod waiting;
mod work;

use std::collections::BTreeMap;
use std::rc::Rc;

pub use action::{Action, Cue};
pub use board::{Board, Choice, Shows, is_game};
pub use calls::Response;
pub use commands::{Done, FollowUp};
pub use demo::Act;
pub use explained::Question;
pub use following::Live;
#[cfg(test)]
pub(crate) use following::tests::Cluster as FollowedCluster;
pub use guide::{Guide, Tool, Turn};
pub use loading::{LoadAction, LoadSpan};
pub use playback::HOP_MS;
pub(crate) use query::Journal;
pub use query::{Position, Query, cursor};
pub use replaying::Until;

use crate::item::Failover;
use crate::story::Story;
use motion::AlteredMessages;
use pace::Pace;
use ringscope_engine::base::{Duration, EventSeq, RequestId};
use ringscope_engine::data::TableSchema;
use ringscope_engine::partition::{Partition, PartitionId};
use ringscope_engine::protocol::Capability;
use ringscope_engine::ring::PreferenceLists;
use ringscope_engine::sim::World;
use ringscope_engine::storage::ItemKey;
use ringscope_engine::travel::{BranchId, Comparison, Events, History, Keep};
use ringscope_scenario::RunCheck;
use selection::Selection;
use std::sync::Arc;
use transcript::Transcript;

/// The simulated cluster of this page, and how it is viewed.
pub struct PageSession {
    history: History,
    /// The branch that a new cluster or a restored snapshot replaced.
    replaced: Option<BranchId>,
    /// Whether the page offers to return to that branch.
    offers_undo: bool,
    work: work::Work,
    following: following::Following,
    /// Virtual time shown on the page, in microseconds. Never before the time of the simulation.
    cursor_us: f64,
    pub playing: bool,
    /// Whether travelling in the run paused playback. The next command resumes it.
    resumes_on_command: bool,
    /// The condition that ends the current line of a lesson.
    line: Option<waiting::Until>,
    /// How long that line has been played, in milliseconds at normal speed.
    line_ms: f64,
    /// The length of that line, if it is played as a time lapse.
    lapse: Option<Duration>,
    /// Whether the view beside the ring changes while nothing moves on the ring.
    pub shows_waiting: bool,
    pub pace: Pace,
    /// The share of the wanted time that the latest frames of traffic have played.
    kept_up: f64,
    /// Events before this one have been processed.
    next_event: EventSeq,
    requests: requests::Requests,
    items: item::Items,
    journals: query::Journals,
    pub(crate) explained: explained::Explained,
    demo: Option<demo::Demo>,
    table: board::Table,
    pub transcript: Transcript,
    loading: loading::Loading,
    /// For each branch, the event up to which the command history has been written.
    logged_until: BTreeMap<BranchId, EventSeq>,
    /// For each branch that was shown, the names of its tables.
    tables_of: BTreeMap<BranchId, Vec<String>>,
    /// The last comparison of two branches.
    comparison: Option<Rc<Comparison>>,
    /// Whether the run is linearizable, as checked last.
    checked: Option<Rc<RunCheck>>,
    /// The text of the live region for screen readers.
    announcement: String,
    /// Messages that are lost, delayed or redirected on their way.
    altered_messages: AlteredMessages,
    /// Facts about changes of ownership that the world does not keep.
    changes: ownership::Changes,
    /// DynamoDB API requests without a response.
    calls: calls::Calls,
    /// Whether background traffic is drawn.
    pub shows_gossip: bool,
    /// Whether the ring is drawn for a first visit: with few texts, and without technical terms.
    pub is_plain: bool,
    /// The item for which the open form has attributes that are not written yet.
    pub item_in_form: Option<ItemKey>,
    /// Set while a lesson has a screen of its own.
    pub guide: Option<Guide>,
    /// The names that a lesson or a figure has for its clients, from the first one on. With names, the
    /// simplest messages show a sign in place of their kind.
    pub client_names: Vec<String>,
    /// Whether the session is that of a figure.
    pub(crate) is_figure: bool,
    /// Whether an exercise leaves out the nodes of its keys.
    pub(crate) hides_answer: bool,
    naming: naming::Naming,
}

impl PageSession {
    pub fn new(world: World) -> Self {
        let mut session = Self {
            pace: Pace::new(world.network()),
            kept_up: 1.0,
            replaced: None,
            offers_undo: false,
            work: work::Work::default(),
            following: following::Following::default(),
            logged_until: BTreeMap::new(),
            tables_of: BTreeMap::new(),
            cursor_us: world.now().0 as f64,
            history: History::new(world, Keep::PAGE),
            playing: true,
            resumes_on_command: false,
            line: None,
            line_ms: 0.0,
            lapse: None,
            shows_waiting: false,
            next_event: EventSeq(0),
            requests: requests::Requests::default(),
            items: item::Items::default(),
            journals: query::Journals::default(),
            explained: explained::Explained::default(),
            demo: None,
            table: board::Table::default(),
            transcript: Transcript::default(),
            loading: loading::Loading::default(),
            comparison: None,
            checked: None,
            announcement: String::new(),
            altered_messages: AlteredMessages::default(),
            changes: ownership::Changes::default(),
            calls: calls::Calls::default(),
            shows_gossip: false,
            is_plain: false,
            item_in_form: None,
            guide: None,
            client_names: Vec::new(),
            is_figure: false,
            hides_answer: false,
            naming: naming::Naming::default(),
        };
        session.catch_up_with_events();
        session
    }

    /// The world at the cursor.
    pub fn world(&self) -> &World {
        self.history.world()
    }

    /// The run, its branches, and the position of the cursor.
    pub fn history(&self) -> &History {
        &self.history
    }

    /// Virtual time at the cursor, in microseconds.
    pub fn cursor_us(&self) -> f64 {
        self.cursor_us
    }

    /// The last comparison of two branches.
    pub fn comparison(&self) -> Option<&Rc<Comparison>> {
        self.comparison.as_ref()
    }

    /// Whether the run is linearizable, as checked last.
    pub fn checked(&self) -> Option<&Rc<RunCheck>> {
        self.checked.as_ref()
    }

    /// The text to announce to screen readers.
    pub fn announcement(&self) -> &str {
        &self.announcement
    }

    /// The request in focus.
    pub fn story(&self) -> Option<&Story> {
        self.requests.in_focus()
    }

    /// Requests of the user, newest first.
    pub fn stories(&self) -> impl Iterator<Item = &Story> {
        self.requests.stories.iter().rev()
    }

    /// Selects something, or clears the selection. A selected request or item also comes into focus
    /// on the ring.
    pub fn select(&mut self, selected: Option<Selection>) {
        self.requests.select(selected);
    }

    /// Whether a request is one of the user's latest.
    pub(crate) fn is_own(&self, request: RequestId) -> bool {
        self.requests.place_of(request).is_some()
    }

    /// The item in focus on the ring.
    pub(crate) fn focused_item(&self) -> Option<&ItemKey> {
        self.requests.key.as_ref()
    }

    /// The table that the place Data and the views of a table show: the one that was chosen, created or
    /// used last. If that is gone, it is the table of the item in focus, or the first.
    pub fn current_table(&self) -> Option<&TableSchema> {
        let names = self.requests.table.iter().chain(self.focused_item().map(ItemKey::table));
        let mut names = names.map(|name| name.in_region(None));
        let tables = || self.world().tables();
        names.find_map(|name| tables().find(|it| name.belongs_to(&it.name))).or(tables().next())
    }

    pub(crate) fn altered_messages(&self) -> &AlteredMessages {
        &self.altered_messages
    }

    pub(crate) fn offers_undo(&self) -> bool {
        self.offers_undo
    }

    /// Puts an item into focus on the ring. A request about another item leaves the focus.
    pub fn focus(&mut self, key: ItemKey) {
        self.requests.choose(key);
    }

    pub fn selected(&self) -> Option<&Selection> {
        self.requests.selected.as_ref()
    }

    /// Events around the cursor that are available without replaying the run.
    pub fn events(&self) -> Events<'_> {
        self.history.events()
    }

    /// Returns a partition of the current table: that of the item in focus, or else of its most requested
    /// item, or its first.
    pub(crate) fn partition(&self) -> Option<&Partition> {
        let (world, directory) = (self.world(), self.world().directory());
        let table = &self.current_table().filter(|_| world.has(Capability::Partitions))?.name;
        let is_in_table = |key: &&ItemKey| key.table().in_region(None).belongs_to(table);
        let hottest = || {
            let mut keys = self.history.metrics().activity().hottest().into_iter().map(|it| it.0);
            directory.of_item(keys.find(is_in_table)?)
        };
        let focused =
            self.focused_item().filter(is_in_table).and_then(|key| directory.of_item(key));
        focused.or_else(hottest).or_else(|| directory.of_table(table).next())
    }

    /// The failover of that partition, if one is in progress.
    pub(crate) fn failover(&self) -> Option<Failover> {
        Failover::of(self.world(), self.partition()?)
    }

    /// Returns the partitions that the ring shows, in its order.
    pub(crate) fn partitions(&self) -> Vec<PartitionId> {
        let all = self.partition().map(|it| self.world().directory().of_table(&it.table));
        all.into_iter().flatten().map(|it| it.id).collect()
    }

    /// Returns the ranges that the ring shows: token ranges, or the partitions of one table.
    pub(crate) fn ranges(&self) -> Arc<PreferenceLists> {
        let partitions = self.partition().and_then(|it| self.world().ring_of_partitions(&it.table));
        partitions.map_or_else(|| self.world().shared_preference_lists(), Arc::new)
    }
}

#[cfg(test)]
pub(crate) mod tests;
