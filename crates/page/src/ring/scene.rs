//! The contents of the ring until the next event. Built once per change, not per frame.

use std::rc::Rc;
use std::sync::Arc;

use super::items::{Items, hot};
use super::queues::Queues;
use super::shift::without_leftovers;
use super::suggestions::{Subject, subject};
use super::touch::Span;
use crate::cluster::faults::Faults;
use crate::cluster::ownership::{ChangeInProgress, OwnershipChanges};
use crate::drawing::clients::{Clients, is_load};
use crate::drawing::seats::Seats;
use crate::given_ring::RingNames;
use crate::item::{ItemState, count_on};
use crate::load::activity::per_second;
use crate::load::balancer::{destination, latest_step};
use crate::session::selection::Selection;
use crate::session::{Board, Guide, PageSession, Shows, Tool};
use crate::story::{Status, Story};
use crate::text;
use ringscope_engine::base::{ClientId, NodeId, WorkloadId};
use ringscope_engine::index;
use ringscope_engine::partition::{PartitionId, ReplicaRole};
use ringscope_engine::protocol::load::Policy;
use ringscope_engine::protocol::{Capability, Note};
use ringscope_engine::ring::{
    Change, Epoch, PreferenceLists, SearchStep, TopologyChange, Verdict, Vnode,
};
use ringscope_engine::sim::{EventKind, NodeStatus, Replica, World};
use ringscope_engine::storage::{Held, ItemKey};

/// In a game with more nodes than these, the player has to find the replicas on the ring.
const FEW_NODES: usize = 5;

/// The item in focus: its position, its replicas, and their versions.
#[derive(Clone, Debug, PartialEq)]
pub struct Focus {
    pub key: ItemKey,
    pub walk: Vec<SearchStep>,
    /// With leaders: its partition, and the leader of that.
    pub partition: Option<(PartitionId, NodeId)>,
    pub replicas: Vec<Replica>,
    /// Its entries in the table's indexes.
    pub entries: Vec<EntryMark>,
}

/// The index entry for the item in focus.
#[derive(Clone, Debug, PartialEq)]
pub struct EntryMark {
    pub index: String,
    pub key: ItemKey,
    /// Number of replicas of the entry, and how many of them match the newest version of the item.
    pub owners: usize,
    pub in_step: usize,
}

impl EntryMark {
    pub fn words(&self) -> String {
        let Self { index, owners, in_step, .. } = self;
        text!("{index}: up to date on {in_step} of {owners} replicas", index, in_step, owners)
    }
}

impl Focus {
    pub fn of(world: &World, key: &ItemKey) -> Self {
        let (partition, replicas) = (world.directory().of_item(key), world.replicas(key));
        let walk = match partition {
            Some(it) => vec![SearchStep {
                vnode: Vnode { token: it.range.last, node: it.nodes[0] },
                verdict: Verdict::Owner { place: 0 },
            }],
            None if !world.has(Capability::Tokens) => Vec::new(),
            None => without_leftovers(world.walk(key), world.preference_lists().ring()),
        };
        let partition = partition.map(|it| (it.id, it.leader));
        let entries = entries(world, key, &replicas);
        Self { key: key.clone(), walk, partition, replicas, entries }
    }

    /// Ends the search after this many replicas.
    pub(super) fn keep_replicas(&mut self, count: usize) {
        let is_kept =
            |it: &SearchStep| matches!(it.verdict, Verdict::Owner { place } if place < count);
        self.walk.truncate(self.walk.iter().rposition(is_kept).map_or(0, |last| last + 1));
        self.replicas.truncate(count);
    }
}

/// Finds the index entries for the newest version of an item, and how many of their replicas are up
/// to date.
fn entries(world: &World, key: &ItemKey, replicas: &[Replica]) -> Vec<EntryMark> {
    let held = replicas.iter().filter_map(|replica| replica.held.as_ref());
    let newest = held.map(Held::newest).max_by_key(|version| version.stamp);
    let (Some(schema), Some(newest)) = (world.table(key.table()), newest) else {
        return Vec::new();
    };
    let expected = index::entries(schema, key, newest);
    expected
        .map(|entry| {
            let replicas = world.replicas(&entry.key);
            let owners = replicas.iter().filter(|replica| replica.place.is_some());
            let is_up_to_date = |replica: &&Replica| {
                let held = replica.held.as_ref().map(Held::newest);
                held.is_some_and(|held| held.stamp == entry.version.stamp)
            };
            let index = entry.key.table().as_index().map(|(_, index)| index.to_string());
            EntryMark {
                index: index.unwrap_or_default(),
                owners: owners.clone().count(),
                in_step: owners.filter(is_up_to_date).count(),
                key: entry.key,
            }
        })
        .collect()
}

/// Everything on the ring that is drawn in the virtual DOM.
#[derive(Clone, Debug, PartialEq)]
pub struct Scene {
    /// The number of the cluster on this page. A change redraws the whole ring.
    pub cluster: u64,
    pub capabilities: &'static [Capability],
    /// The reader's names for its nodes and zones.
    pub names: Rc<RingNames>,
    pub nodes: Vec<NodeStatus>,
    pub trouble: Faults,
    /// The node that stores the hints, the replica that they are for, and their number.
    pub hints: Vec<(NodeId, NodeId, usize)>,
    /// Recent reads and writes per second of each node, by node number. Empty without a workload.
    pub served: Vec<u32>,
    /// Set while traffic flows.
    pub queues: Option<Queues>,
    /// Whether the load balancer evens out bytes.
    pub weighs_bytes: bool,
    /// See [`PageSession::is_plain`].
    pub is_plain: bool,
    pub is_figure: bool,
    /// Whether the cluster is a server's.
    pub(crate) is_live: bool,
    /// False in a figure or a lesson with N = 1, whose readers may not know replicas and votes yet.
    pub names_replicas: bool,
    /// Whether boxes name their zones. In a game or a lesson, those of the network are not the subject.
    pub(crate) names_zones: bool,
    /// The item in focus.
    pub focus: Option<Focus>,
    /// The item that the buttons below the ring act on.
    pub subject: Subject,
    pub item_in_form: Option<ItemKey>,
    /// The request in focus.
    pub story: Option<Rc<Story>>,
    pub selected: Option<Selection>,
    /// The current change of ownership, if any.
    pub elastic: Option<Rc<OwnershipChanges>>,
    /// The versions of the item in focus, and the requests about it.
    pub item: Option<Rc<ItemState>>,
    /// Whether timestamps are counters, and no times.
    pub counts_versions: bool,
    /// In a game about several items, the versions and the replicas of each.
    pub at_stake: Vec<(ItemState, Vec<Replica>)>,
    pub items: Items,
    /// The items that a workload uses most, with their shares of its requests in percent.
    pub hot: Vec<(ItemKey, u8)>,
    /// The items of each node, without index entries, by node number.
    pub item_counts: Vec<usize>,
    pub clients: Clients,
    pub(crate) client_names: Vec<String>,
    /// The game that is played on the ring.
    pub board: Option<Rc<Board>>,
    /// Set while a lesson has a screen of its own.
    pub guide: Option<Guide>,
    /// Whether nodes and clients are drawn without the ring, because placement is not the subject.
    pub is_stage: bool,
    /// The node that is joining, or whose join is the latest news.
    pub newcomer: Option<NodeId>,
    /// The token ranges of the node that is being removed, or whose removal is the latest news.
    pub(crate) vacated: Vec<Span>,
    /// The token range that the balancer has just moved.
    pub(crate) balanced: Option<Span>,
    /// With leaders: the replicas of the partition in focus.
    pub roles: Vec<(NodeId, ReplicaRole)>,
    /// With leaders, the ranges are the partitions of one table.
    pub lists: Arc<PreferenceLists>,
    /// The partition of each range. Empty without leaders.
    pub partitions: Vec<PartitionId>,
}

impl Scene {
    /// Returns the status of a request, with the values of the item in the picture.
    pub fn status_of(&self, story: &Story) -> Status {
        self.item.as_ref().map_or_else(|| story.status(), |item| item.status_of(story))
    }

    pub fn has_secret(&self) -> bool {
        self.board.as_ref().is_some_and(|board| board.has_secret())
    }

    /// Whether an explanation is at hand, and would give nothing away.
    pub fn offers_why(&self) -> bool {
        !(self.is_figure || self.is_plain || self.has_secret())
            && self.board.as_ref().is_none_or(|it| it.has_ended)
            && self.guide.as_ref().is_none_or(|it| !it.has_open_question)
    }

    /// A hint for the item in focus that only needs time: the node that keeps it, and its stale owner.
    pub(super) fn awaited_hint(&self) -> Option<(NodeId, NodeId)> {
        let replicas = &self.focus.as_ref().filter(|_| !self.is_live)?.replicas;
        let waits =
            |owner: &NodeId| replicas.iter().any(|it| it.node == *owner && it.up && it.stale);
        replicas.iter().filter(|it| it.up).find_map(|keeper| {
            Some((keeper.node, keeper.hints.iter().map(|(owner, _)| *owner).find(waits)?))
        })
    }

    /// Whether it is that of a game, or the stage of a lesson.
    pub(super) fn is_played(&self) -> bool {
        self.board.is_some() || self.is_stage && self.guide.is_some()
    }

    /// Whether it is that of the playground: of no door, figure, game or lesson's screen.
    pub(crate) fn is_playground(&self) -> bool {
        !(self.is_plain || self.is_figure) && self.board.is_none() && self.guide.is_none()
    }

    /// Whether the picture is about which nodes an item belongs to. Items then have names and their
    /// nodes' colours, and the search for replicas is drawn.
    pub fn is_about_placement(&self) -> bool {
        let is_taught = (self.is_figure || self.guide.is_some()) && self.served.is_empty();
        let has_replicas = self.names_replicas && self.focus.is_some();
        let changes =
            self.moving().is_some() || self.newcomer.is_some() || !self.vacated.is_empty();
        let is_numbered = self.lists.ring().positions().is_some();
        is_numbered
            || changes && !self.is_plain
            || self.board.is_some()
            || is_taught && !has_replicas
    }

    pub fn client_name(&self, client: ClientId) -> String {
        let name = self.board.as_ref().and_then(|board| board.name(client));
        match name.or(self.client_names.get(usize::from(client.0))) {
            Some(name) if name != "You" => name.clone(),
            None if client != ClientId(0) => client.to_string(),
            None if !self.is_plain => text!("client").to_owned(),
            _ => text!("You").to_owned(),
        }
    }

    /// Returns the scene to draw until the next event.
    pub fn of(session: &PageSession) -> Self {
        let _names = session.ring_names().apply();
        let (world, board) = (session.world(), session.board());
        let mut focus = session.focused_item().map(|key| Focus::of(world, key));
        if let (Some(focus), Some(Shows::Replicas(count))) = (&mut focus, board.map(|it| &it.shows))
        {
            focus.keep_replicas(*count);
        }
        let item = focus.as_ref().map(|it| session.item_state(&it.key, &it.replicas));
        // The end of a value may be the point of a game.
        let item = item.map(|it| Rc::new(if board.is_some() { it.widened() } else { it }));
        let requests = item.as_ref().map_or(&[][..], |item| &item.log.requests);
        let hides_result = session.guide.as_ref().is_some_and(|it| it.hides_result);
        let story = session.story().filter(|story| !(hides_result && story.is_over()));
        let nodes = world.node_statuses();
        let partition = focus.as_ref().and_then(|focus| focus.partition);
        let roles = partition.map(|(id, _)| world.partition_replicas(id));
        let at_stake = board.into_iter().flat_map(|it| &it.items).map(|key| {
            let replicas = world.replicas(key);
            (session.item_state(key, &replicas), replicas)
        });
        Self {
            subject: subject(session),
            item_in_form: session.item_in_form.clone(),
            names_zones: nodes.iter().any(|it| it.zone != nodes[0].zone)
                && (board.is_none() && session.guide.is_none() && !session.is_figure
                    || world.config().layout.zones().is_given()),
            is_live: session.live().is_some(),
            counts_versions: world.numbers_versions(),
            at_stake: at_stake.collect(),
            client_names: session.client_names.clone(),
            is_stage: session.guide.as_ref().is_some_and(|it| it.is_stage)
                || board.is_some_and(|it| {
                    it.shows == Shows::Stage || it.shows == Shows::Turns && nodes.len() <= FEW_NODES
                }),
            newcomer: newcomer(session),
            vacated: vacated(session).unwrap_or_default(),
            balanced: moved_range(session),
            roles: roles.iter().flatten().map(|it| (it.node, it.role)).collect(),
            clients: clients(session, requests),
            board: board.cloned(),
            guide: session.guide.clone(),
            items: Items::of(world),
            hot: hot(session),
            item_counts: nodes.iter().map(|it| count_on(world, it.node)).collect(),
            item,
            cluster: session.cluster(),
            names: Rc::clone(session.ring_names()),
            lists: session.ranges(),
            partitions: session.partitions(),
            capabilities: world.capabilities(),
            nodes,
            trouble: Faults::of(world),
            hints: hints(world),
            served: served(session),
            queues: Queues::of(world),
            is_plain: session.is_plain,
            is_figure: session.is_figure,
            names_replicas: world.config().n > 1
                || !session.is_figure && session.guide.is_none() && board.is_none(),
            weighs_bytes: world.config().modes.balancer == Policy::Storage,
            focus,
            story: story.cloned().map(Rc::new),
            selected: session.selected().cloned(),
            elastic: OwnershipChanges::of(world, session.awaited_by_change())
                .filter(|_| world.has(Capability::Tokens))
                .map(Rc::new),
        }
    }

    /// Says which node each letter of a command stands for. None if all names are letters.
    pub fn letters(&self) -> Option<String> {
        self.names.legend(self.nodes.len())
    }

    /// Positions of the nodes around the ring.
    pub fn seats(&self) -> Seats {
        Seats::of(self.nodes.iter().map(|status| status.standing))
    }

    pub fn has(&self, capability: Capability) -> bool {
        self.capabilities.contains(&capability)
    }

    /// Whether the band has any ranges. With leaders it needs a table, whose last partition ends the ring.
    pub fn has_ranges(&self) -> bool {
        self.has(Capability::Tokens)
            || self.lists.ring().vnodes().last().is_some_and(|it| it.token.0 == u128::MAX)
    }

    /// Whether tokens can be dragged.
    pub fn has_handles(&self) -> bool {
        self.elastic.is_none() && self.offers(Tool::Token) && self.has(Capability::Tokens)
    }

    /// Whether the reader may use a tool. A game has its own moves, and a lesson only its turn.
    pub fn offers(&self, tool: Tool) -> bool {
        self.board.is_none() && self.guide.as_ref().is_none_or(|it| it.offers(tool))
    }

    /// Whether ownership has changed, or is changing.
    pub fn is_elastic(&self) -> bool {
        self.elastic.is_some() || self.lists.epoch() > Epoch::FIRST
    }

    /// The change of ownership that is in progress.
    pub fn moving(&self) -> Option<&ChangeInProgress> {
        self.elastic.as_ref()?.moving.as_ref()
    }

    /// The parts of the ring whose items get another replica, or have just moved to a new node.
    pub fn moved(&self) -> Vec<Span> {
        match (self.moving(), self.newcomer) {
            _ if !self.vacated.is_empty() => self.vacated.clone(),
            (Some(moving), _) => {
                let stretches = moving.stretches.iter();
                stretches.map(|it| Span { from: it.from, to: it.to, node: it.swap.joins }).collect()
            }
            (None, Some(node)) => Span::of_replica(&self.lists, node, self.lists.n()),
            (None, None) => Vec::new(),
        }
    }

    /// Whether the load of each node is shown: while it changes, or in a puzzle about it.
    pub fn shows_load(&self) -> bool {
        let is_asked = self.board.as_ref().is_some_and(|it| it.has_counts);
        is_asked || !self.served.is_empty() || self.elastic.is_some() && !self.is_plain
    }

    /// The index entries of the item in focus, if it is selected.
    pub fn shown_entries(&self) -> &[EntryMark] {
        let focus =
            self.focus.as_ref().filter(|_| matches!(self.selected, Some(Selection::Item(_))));
        focus.map_or(&[], |focus| &focus.entries)
    }

    pub fn is_selected(&self, node: NodeId) -> bool {
        self.selected == Some(Selection::Node(node))
    }

    /// The nodes that are on the ring.
    pub fn seated(&self) -> impl Iterator<Item = &NodeStatus> {
        self.nodes.iter().filter(|status| !status.standing.is_over())
    }

    /// The replicas that a node stores hints for, with the number of hints.
    pub fn hints_of(&self, node: NodeId) -> impl Iterator<Item = (NodeId, usize)> {
        self.hints
            .iter()
            .filter(move |(keeper, ..)| *keeper == node)
            .map(|(_, owner, n)| (*owner, *n))
    }
}

fn newcomer(session: &PageSession) -> Option<NodeId> {
    shown_change(session)?.added()
}

fn vacated(session: &PageSession) -> Option<Vec<Span>> {
    let change = shown_change(session).filter(|it| matches!(it, Change::Remove { .. }))?;
    session.planned_rings(change).map(|[before, after]| Span::of_new_replicas(before, after))
}

/// Returns the change of the ring that is in progress, or whose end is the latest news.
fn shown_change(session: &PageSession) -> Option<&Change> {
    let world = session.world();
    let change = match (&world.preference_lists().topology().underway, session.news()) {
        (Some(underway), _) => &underway.change,
        // The node also has the items that a workload has written since.
        _ if session.focused_item().is_some() || world.has_workload() => return None,
        (None, news) => match &news?.kind {
            EventKind::Noted {
                note: Note::Agreed { turn: TopologyChange::Done(it), .. }, ..
            } => it,
            _ => return None,
        },
    };
    world.has(Capability::Tokens).then_some(change)
}

/// Returns the range that the balancer has just moved, once its new node has it.
fn moved_range(session: &PageSession) -> Option<Span> {
    let moved = destination(latest_step(session)?);
    let ring = session.world().preference_lists().ring();
    let at = ring.successor(moved.token);
    (ring.vnodes()[at] == moved).then(|| Span::of(ring, at, moved.node))
}

/// The clients to draw: that of the request in focus, those of workloads, and those of the latest
/// requests about the item in focus. The coordinator of a transaction sends requests as a client does.
fn clients(session: &PageSession, requests: &[Story]) -> Clients {
    let is_transaction = |story: &Story| {
        story.client_request.client == ClientId::TRANSACTIONS || story.is_transaction()
    };
    let coordinator = |is_needed: bool| is_needed.then_some(ClientId::TRANSACTIONS);
    if let Some(board) = session.board().filter(|it| it.shows == Shows::Turns) {
        let coordinator = coordinator(requests.iter().chain(session.story()).any(is_transaction));
        return Clients::of((1..=board.clients.len() as u16).map(ClientId).chain(coordinator));
    }
    let of = |story: &Story| story.client_request.client;
    let workload = (session.world().has_workload() || session.pace.follows_traffic())
        .then_some(ClientId::of_workload(WorkloadId(0), 0));
    let earlier = requests.iter().rev().map(of).filter(|it| !it.is_service() && !is_load(*it));
    let coordinator = coordinator(session.story().is_some_and(is_transaction));
    // On the stage, a client that came later would move all nodes.
    let has_stage = session.is_figure || session.guide.as_ref().is_some_and(|it| it.is_stage);
    let named = (0..session.client_names.len() as u16).map(ClientId).filter(|_| has_stage);
    let others = workload.into_iter().chain(named).chain(earlier);
    Clients::of(session.story().map(of).into_iter().chain(coordinator).chain(others))
}

/// Counts the hints by the node that stores them and the replica that they are for.
pub fn hints(world: &World) -> Vec<(NodeId, NodeId, usize)> {
    let mut counts: Vec<(NodeId, NodeId, usize)> = Vec::new();
    for (node, owner, ..) in world.hints() {
        match counts.last_mut().filter(|last| (last.0, last.1) == (node, owner)) {
            Some(last) => last.2 += 1,
            None => counts.push((node, owner, 1)),
        }
    }
    counts
}

/// Recent requests per second of each node, while a workload is running.
fn served(session: &PageSession) -> Vec<u32> {
    let world = session.world();
    if !world.has_workload() {
        return Vec::new();
    }
    let recent = session.history().metrics().activity().of_late(world.now());
    let mut served = recent.counts.served;
    // An empty list would mean that no workload is running.
    served.resize(served.len().max(1), 0);
    served.iter_mut().for_each(|count| *count = per_second(*count, recent.span).round() as u32);
    served
}
