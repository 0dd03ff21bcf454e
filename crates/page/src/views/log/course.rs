//! The course of a partition's latest failover, built from the events before the cursor.
//!
//! The event of a message does not name its partition. A message of an election is recognised by the note
//! that precedes it. Heartbeats of two partitions between the same nodes cannot be told apart.

use std::cell::RefCell;

use crate::session::{Journal, PageSession};
use ringscope_engine::base::{Duration, MessageId, NodeId, RequestId, VirtualTime};
use ringscope_engine::partition::{
    Content, News, Partition, PartitionId, ReplicaRole, ReplicaStatus,
};
use ringscope_engine::protocol::{Action, Address, Answer, MessageKind, Note};
use ringscope_engine::sim::{Command, Event, EventKind, Split, TraceMode};

/// Spans in heartbeats: the longest timer of a follower, how long a finished failover stays in view, and
/// how far the course reaches back beyond one lease.
const LONGEST_TIMER: u64 = 4;
const AFTERWARDS: u64 = 4;
const REMEMBERED: u64 = 16;

pub struct Message {
    id: MessageId,
    pub kind: MessageKind,
    pub nodes: [NodeId; 2],
    pub times: [VirtualTime; 2],
    pub is_lost: bool,
}

/// A follower's wait for a heartbeat. It ends when it runs out, or when the follower votes.
pub struct Timer {
    pub node: NodeId,
    pub times: [VirtualTime; 2],
}

pub struct Write {
    id: RequestId,
    pub sent: VirtualTime,
    /// The time of the response, and whether a leader has served the write.
    pub answered: Option<(VirtualTime, bool)>,
}

#[derive(Default)]
pub struct Course {
    /// The old leader first.
    pub nodes: Vec<NodeId>,
    /// The time of the fault, unless it is long past.
    pub stopped: Option<VirtualTime>,
    pub lease: Option<[VirtualTime; 2]>,
    pub elected: Option<(NodeId, VirtualTime)>,
    pub served: Option<VirtualTime>,
    pub messages: Vec<Message>,
    pub timers: Vec<Timer>,
    /// The writes since the fault.
    pub writes: Vec<Write>,
    /// The last time at which the old leader reached a follower.
    renewed: Option<VirtualTime>,
    /// The times that start a node's timer. Its first entry counts.
    heard: Vec<(NodeId, VirtualTime)>,
    /// The messages that notes have announced.
    expected: Vec<(MessageKind, [NodeId; 2])>,
    heartbeat: Duration,
}

impl Course {
    /// None unless a failover is in progress, or is the last thing that happened. A handover is none.
    pub fn of(
        session: &PageSession,
        partition: &Partition,
        replicas: &[ReplicaStatus],
    ) -> Option<Self> {
        let (world, events) = (session.world(), events_of_failover(session, partition)?);
        let (modes, old) = (world.config().modes, old_leader(&events, partition, replicas)?);
        let silence = events.iter().take_while(|it| end_of_timer(it, partition.id).is_none());
        let stopped = silence.filter(|it| stops(it, old)).last().map(|it| it.at);
        let others = replicas.iter().map(|it| it.node).filter(|node| *node != old);
        let (nodes, heartbeat) =
            ([old].into_iter().chain(others).collect(), modes.heartbeat.span());
        let mut course = Self { nodes, stopped, heartbeat, ..Self::default() };
        events.iter().for_each(|event| course.add(event, partition));
        if course.elected.is_none() {
            // The followers add a margin for the drift of both clocks.
            let (lease, drift) = (modes.lease.span().0, u64::from(modes.max_drift()));
            let granted = Duration(lease.saturating_mul(1_000_000 + drift) / (1_000_000 - drift));
            course.lease = course.renewed.filter(|_| lease > 0).map(|at| [at, at + granted]);

            deadlines(session, partition, replicas)
                .into_iter()
                .for_each(|(node, end)| course.add_timer(node, end));
        }
        Some(course)
    }

    fn add(&mut self, event: &Event, partition: &Partition) {
        use Address::Node;
        use MessageKind::{Append, Heartbeat, Wake};
        let at = event.at;
        if let Some((node, news)) = news_of(event, partition.id) {
            self.add_news(node, news, at);
        }
        if let Some((node, end)) = end_of_timer(event, partition.id) {
            self.add_timer(node, end);
        }
        match event.kind {
            EventKind::Sent {
                message: id,
                kind,
                from: Node(from),
                to: Node(to),
                arrives_at,
                ..
            } => {
                let (nodes, times) = ([from, to], [at, arrives_at]);
                self.add_message(Message { id, kind, nodes, times, is_lost: false });
            }
            EventKind::Lost { message, .. } => {
                self.messages.iter_mut().for_each(|it| it.is_lost |= it.id == message)
            }
            EventKind::Delivered { kind: Heartbeat | Append, from, to: Node(to), .. }
                if from == Node(self.nodes[0]) && self.nodes.contains(&to) =>
            {
                self.heard.retain(|it| it.0 != to);
                self.heard.push((to, at));
                self.renewed = Some(at);
            }
            // A router wakes its own replica too.
            EventKind::Delivered { kind: Wake, from: Node(from), to: Node(to), .. } => {
                self.heard.extend([(from, at), (to, at)])
            }
            EventKind::Restarted { node, .. } => self.heard.push((node, at)),
            EventKind::Asked { request: id, client_request: ref it }
                if matches!(it.action, Action::Write(..))
                    && *it.key.table() == partition.table
                    && partition.range.contains(it.key.position)
                    && (self.stopped <= Some(at) && self.served.is_none()) =>
            {
                self.writes.push(Write { id, sent: at, answered: None });
            }
            EventKind::Answered { request, ref answer, .. } => {
                if let Ok(place) = self.writes.binary_search_by_key(&request, |it| it.id) {
                    self.writes[place].answered = Some((at, !matches!(answer, Answer::Failed(_))));
                }
            }
            _ => {}
        }
    }

    fn add_news(&mut self, node: NodeId, news: &News, at: VirtualTime) {
        use MessageKind::{AskHealth, AskVote, Vote};
        let to_followers = |kind| self.nodes[1..].iter().map(move |to| (kind, [node, *to]));
        match *news {
            News::AsksPeers if self.timers.is_empty() => {
                self.expected.extend(to_followers(AskHealth))
            }
            News::Stands { .. } => self.expected.extend(to_followers(AskVote)),
            News::Votes { candidate, .. } => self.expected.push((Vote, [node, candidate])),
            News::Elected { wait, .. } => {
                self.lease = (wait.0 > 0).then_some([self.renewed.unwrap_or(at), at + wait]);
                self.elected = Some((node, at));
            }
            News::Serves { .. } => self.served = Some(at),
            _ => {}
        }
    }

    fn add_message(&mut self, message: Message) {
        let Message { kind, nodes: nodes @ [from, to], times: [sent, _], .. } = message;
        if let Some(place) = self.expected.iter().position(|it| *it == (kind, nodes)) {
            self.expected.swap_remove(place);
            return self.messages.push(message);
        }
        // Two heartbeats before the fault are drawn, and the first one that is lost.
        let beat = self.heartbeat;
        let is_near = self.stopped.is_some_and(|at| at < sent + beat + beat && sent <= at + beat);
        let is_due = self.messages.iter().all(|it| it.nodes != nodes || it.times[0] + beat <= sent);
        let is_to_follower = from == self.nodes[0] && self.nodes.contains(&to);
        if kind == MessageKind::Heartbeat && is_to_follower && is_near && is_due {
            self.messages.push(message);
        }
    }

    /// Adds the first timer of a follower.
    fn add_timer(&mut self, node: NodeId, end: VirtualTime) {
        if self.nodes[1..].contains(&node)
            && self.timers.iter().all(|it| it.node != node)
            && let Some(&(_, heard)) = self.heard.iter().find(|it| it.0 == node)
        {
            let earliest = VirtualTime(end.0.saturating_sub(LONGEST_TIMER * self.heartbeat.0));
            self.timers.push(Timer { node, times: [heard.clamp(earliest, end), end] });
        }
    }
}

fn news_of(event: &Event, id: PartitionId) -> Option<(NodeId, &News)> {
    match &event.kind {
        EventKind::Noted { node, note: Note::Partition { partition, news } }
            if *partition == id =>
        {
            Some((*node, news))
        }
        _ => None,
    }
}

fn end_of_timer(event: &Event, id: PartitionId) -> Option<(NodeId, VirtualTime)> {
    let (node, news) = news_of(event, id)?;
    matches!(news, News::AsksPeers | News::Stands { .. } | News::Votes { .. })
        .then_some((node, event.at))
}

/// Whether an event can keep a leader's heartbeats from its followers.
fn stops(event: &Event, leader: NodeId) -> bool {
    match &event.kind {
        EventKind::Crashed { node, .. } => *node == leader,
        EventKind::Commanded(command) => match **command {
            Command::Pause(node) => node == leader,
            Command::Split(_) | Command::SetLink { .. } => true,
            _ => false,
        },
        _ => false,
    }
}

/// Returns the events since the partition last had a leader that served.
fn events_of_failover<'a>(
    session: &'a PageSession,
    partition: &Partition,
) -> Option<Vec<&'a Event>> {
    let (world, end) = (session.world(), session.history().moment().events);
    let (events, modes) = (session.events(), world.config().modes);
    let latest = |span: u64| {
        let first = events.after(VirtualTime(world.now().0.saturating_sub(span)));
        events.since(first).take_while(move |it| it.seq < end)
    };
    let news = |event: &'a Event| news_of(event, partition.id).map(|it| it.1);
    let serves = |event: &&'a Event| matches!(news(event), Some(News::Serves { .. }));
    let (beat, mut served) = (modes.heartbeat.span().0, None);
    if session.failover().is_none() {
        let is_new = |it: &&'a Event| match it.kind {
            EventKind::Asked { .. } => !world.has_workload(),
            EventKind::Commanded(_) | EventKind::Crashed { .. } | EventKind::Restarted { .. } => {
                true
            }
            _ => serves(it),
        };
        let last = latest(AFTERWARDS * beat).filter(is_new).last();
        // A leader serves a moment after the old lease has ended, once its first entry is committed.
        let leader = world.leader_of(partition).filter(|it| it.role == ReplicaRole::Leader)?;
        let is_starting = leader
            .log
            .get(leader.committed + 1)
            .is_some_and(|it| matches!(*it.content, Content::NewTerm));
        served = if is_starting { None } else { Some(last.filter(serves)?.seq) };
    }
    let mut events: Vec<&Event> = latest(modes.lease.span().0 + REMEMBERED * beat).collect();
    let earlier = events.iter().rposition(|it| serves(it) && Some(it.seq) != served);
    events.drain(..earlier.map_or(0, |at| at + 1));
    events.iter().all(|it| !matches!(news(it), Some(News::HandsOver { .. }))).then_some(events)
}

/// The directory names the old leader only until a new one is elected.
fn old_leader(
    events: &[&Event],
    partition: &Partition,
    replicas: &[ReplicaStatus],
) -> Option<NodeId> {
    let news = || events.iter().filter_map(|it| news_of(it, partition.id));
    if news().all(|it| !matches!(it.1, News::Elected { .. })) {
        return Some(partition.leader);
    }
    let deposed = news().find(|it| matches!(it.1, News::StepsDown { .. })).map(|it| it.0);
    let crash = |node| {
        events
            .iter()
            .rposition(|it| matches!(it.kind, EventKind::Crashed { .. }) && stops(it, node))
    };
    let likeliest = replicas.iter().max_by_key(|it| {
        let is_behind = it.term < partition.term;
        (is_behind && it.role == ReplicaRole::Leader, crash(it.node), is_behind)
    });
    deposed.or(likeliest.map(|it| it.node))
}

/// The times at which the timers of a partition's followers run out, until something restarts them.
#[derive(Default)]
struct Deadlines(RefCell<Option<(Awake, Vec<Deadline>)>>);

/// A partition, and the number of its replicas that have a timer.
type Awake = (PartitionId, usize);
type Deadline = (NodeId, VirtualTime);

impl Journal for Deadlines {
    fn add(&mut self, event: &Event) {
        if let EventKind::Commanded(_)
        | EventKind::Crashed { .. }
        | EventKind::Restarted { .. }
        | EventKind::Noted {
            note: Note::Partition { news: News::Elected { .. }, .. }, ..
        } = event.kind
        {
            self.0.take();
        }
    }
}

/// Timers are random, and inside the nodes. So they run out in a copy of the world, in which each replica
/// is cut off.
fn deadlines(
    session: &PageSession,
    partition: &Partition,
    replicas: &[ReplicaStatus],
) -> Vec<Deadline> {
    let known = session.journal::<Deadlines>();
    let mut known = known.0.borrow_mut();
    let awake = (partition.id, replicas.iter().filter(|it| !it.is_asleep).count());
    known.take_if(|it| it.0 != awake);
    let (_, deadlines) = known.get_or_insert_with(|| {
        let mut copy = session.world().clone();
        copy.trace_from_here(TraceMode::Watched);
        for &node in &partition.nodes {
            // If this is refused, the node is cut off already.
            let _ = copy.apply(Command::Split(Split {
                nodes: vec![node],
                from: Vec::new(),
                oneway: false,
            }));
        }
        copy.run_for(Duration((LONGEST_TIMER + 1) * copy.config().modes.heartbeat.span().0));
        let events = copy.trace().events().iter();
        (awake, events.filter_map(|it| end_of_timer(it, partition.id)).collect())
    });
    deadlines.clone()
}
