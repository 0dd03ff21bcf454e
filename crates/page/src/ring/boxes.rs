//! The contents and the sizes of the nodes' boxes, and of the labels of clients.

use super::counts::Load;
use super::marks::Mark;
use super::numbers::only_token;
use super::queues;
use super::row_sizes::size_of;
use super::rows::{self, Kind, Row, card};
use super::scene::Scene;
use super::zones;
use crate::cluster::faults::suspicion_words;
use crate::drawing::clients::{Clients, is_load};
use crate::drawing::geometry::{CENTRE, Point, Rect};
use crate::drawing::picture::{Ink, width_of};
use crate::story::{Story, Tone};
use crate::text;
use crate::text::counts;
use ringscope_engine::base::{ClientId, Duration, NodeId, joined};
use ringscope_engine::partition::ReplicaRole;
use ringscope_engine::ring::Change;
use ringscope_engine::sim::{NodeRole, NodeStatus, Replica};

/// Half the side of a box that has only its letter.
pub const DISC: f64 = 14.0;
/// The space between the outline of a box and its rows, and that between two rows.
pub const PADDING: f64 = 4.0;
pub const ROW_GAP: f64 = 2.0;

/// How much a box or a label says.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Form {
    Full,
    /// All rows, with their short texts.
    Short,
    /// A box has no role, and its rows stand beside its letter. A client has only its name.
    Least,
}

impl Form {
    pub const ALL: [Self; 3] = [Self::Full, Self::Short, Self::Least];

    /// Number of blocks in a queue.
    pub fn blocks(self) -> u8 {
        if self == Self::Least { 4 } else { 8 }
    }
}

/// What gives a box its colour, from the least to the most urgent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum State {
    Plain,
    Newest,
    Stale,
    Overloaded,
    Down,
}

#[derive(Clone, Debug, PartialEq)]
pub struct NodeBox {
    pub node: NodeId,
    pub name: String,
    /// On a numbered ring, the position of its only token. It may be empty.
    pub position: String,
    /// Its part in what is shown, such as "replica 1". It may be empty.
    pub role: String,
    pub rows: Vec<Row>,
    pub vote: Option<Mark>,
    /// Its load as a share of twice the mean, while loads are shown.
    pub load: Option<f64>,
    pub is_overloaded: bool,
    pub standing: NodeRole,
    pub is_up: bool,
    /// Whether it is a replica of the item in focus.
    pub is_replica: bool,
    pub is_selected: bool,
    /// Whether it should have a box in a crowd.
    pub is_notable: bool,
    /// All of this in a sentence.
    pub description: String,
    /// None for a disc in a crowd.
    pub form: Option<Form>,
    pub rect: Rect,
    /// Its angle around the centre, from 0 to 1.
    pub turn: f64,
    /// The point inside the band at which its messages end. On the stage, they end at its box.
    pub port: Option<Point>,
    /// The other end of a line from the box: a token of its node, or else its place in a crowd.
    pub stem: Option<Point>,
}

impl NodeBox {
    pub(super) fn new(node: NodeId) -> Self {
        Self {
            node,
            name: text::name(node),
            position: String::new(),
            role: String::new(),
            rows: Vec::new(),
            vote: None,
            load: None,
            is_overloaded: false,
            standing: NodeRole::Member,
            is_up: true,
            is_replica: false,
            is_selected: false,
            is_notable: false,
            description: String::new(),
            form: None,
            rect: Rect::at(CENTRE),
            turn: 0.0,
            port: None,
            stem: None,
        }
    }

    /// The width of the disc with its name.
    pub fn badge_width(&self) -> f64 {
        (width_of(&self.name, Ink::Strong) + 6.0).max(2.0 * (DISC - PADDING))
    }

    /// The width of that disc and of the position after it.
    pub fn name_width(&self) -> f64 {
        let position = width_of(&self.position, Ink::Strong);
        self.badge_width() + if position > 0.0 { position + PADDING + 1.0 } else { 0.0 }
    }

    pub fn state(&self) -> State {
        let of_value = |row: &Row| match row.tone {
            Tone::Good => State::Newest,
            Tone::Warn | Tone::Bad => State::Stale,
            Tone::Plain => State::Plain,
        };
        let values = self.rows.iter().filter(|it| it.kind.is_value()).map(of_value);
        match values.max() {
            _ if !self.is_up => State::Down,
            _ if self.is_overloaded => State::Overloaded,
            state => state.unwrap_or(State::Plain),
        }
    }

    /// Returns the row that stands beside the letter in the place of a role, and the other rows.
    pub fn head_and_rows(&self, form: Form) -> (Option<&Row>, &[Row]) {
        let has_room = self.role.is_empty() && form != Form::Least;
        match self.rows.split_first() {
            Some((first, others)) if has_room && first.kind == Kind::Work => (Some(first), others),
            _ => (None, &self.rows),
        }
    }

    pub(super) fn size_in(&self, form: Form) -> [f64; 2] {
        let (head, rows) = self.head_and_rows(form);
        let ([width, height], badge) = (size_of(rows, form), self.name_width());
        let after_badge = |width: f64| badge + if width > 0.0 { PADDING + width } else { 0.0 };
        let letter = 2.0 * (DISC - PADDING);
        let inner = if form == Form::Least {
            [after_badge(width), letter.max(height)]
        } else {
            let role =
                width_of(&self.role, Ink::Plain) + if self.role.is_empty() { 0.0 } else { PADDING };
            let beside = head.map_or(role, |it| it.room(form));
            let below = if rows.is_empty() { 0.0 } else { ROW_GAP + height + 1.0 };
            [after_badge(beside).max(width), letter + below]
        };
        inner.map(|side| (side + 2.0 * PADDING).ceil())
    }
}

/// Rows without a box. Each shows the first of its texts.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    pub rows: Vec<Row>,
    pub rect: Rect,
}

impl Label {
    pub(super) fn of(rows: Vec<Row>) -> Self {
        Self { rect: Rect { centre: CENTRE, size: size_of(&rows, Form::Full) }, rows }
    }
}

/// The name of each client, above what it last wrote and read. `has_figure`: below a person's outline.
pub(super) fn clients(scene: &Scene, clients: Clients, form: Form, has_figure: bool) -> Vec<Label> {
    let label = |client: &ClientId| {
        let name = match *client {
            it if is_load(it) && scene.queues.is_some() => text!("clients").to_owned(),
            it if is_load(it) => text!("workload").to_owned(),
            ClientId::TRANSACTIONS => text!("coordinator").to_owned(),
            it => scene.client_name(it),
        };
        let is_person = has_figure && !client.is_service();
        let mut rows = Vec::from_iter(is_person.then(|| Row::new(Kind::Figure, Tone::Plain, "")));
        rows.push(Row::new(Kind::Client, Tone::Plain, name));
        if let Some(item) = scene.item.as_ref().filter(|_| form != Form::Least) {
            let notes = rows::notes(scene, item, *client);
            rows.extend(if form == Form::Full { notes } else { rows::last_note(notes) });
            let own = scene.board.iter().flat_map(|it| &it.notes).filter(|it| it.0 == *client);
            rows.extend(own.map(|(_, note)| Row {
                tag: note.clone(),
                ..Row::new(Kind::Note, Tone::Plain, "")
            }));
        }
        Label::of(rows)
    };
    clients.all().iter().map(label).collect()
}

/// A fact about no single node: that there is no leader, or how many items a join moves.
pub(super) fn caption(scene: &Scene, form: Form) -> Option<Label> {
    let note = |tone, text: String| Row::new(Kind::Note, tone, text);
    if let Some(node) = scene.newcomer.filter(|_| scene.queues.is_none()) {
        let count = Load::of(scene)(scene.nodes.get(node.index())?).after;
        let items = (count > 0).then(|| counts::items(count))?;
        let head = match scene.moving() {
            Some(_) => text!("Moving to {node}:", node),
            None => text!("Moved to {node}:", node),
        };
        return Some(Label::of(vec![note(Tone::Plain, head), note(Tone::Plain, items)]));
    }
    let (partition, _) = scene.focus.as_ref()?.partition?;
    let text = match form {
        Form::Full => text!("{partition} has no leader", partition),
        _ => text!("no leader").into(),
    };
    scene.item.as_ref()?.leader.is_none().then(|| Label::of(vec![note(Tone::Warn, text)]))
}

/// The boxes of all nodes, without their places.
pub(super) fn nodes(scene: &Scene) -> Vec<NodeBox> {
    let replicas: &[Replica] = scene.focus.as_ref().map_or(&[], |focus| &focus.replicas);
    let (load, story) = (Load::of(scene), scene.story.as_deref().filter(|_| scene.names_replicas));
    let has_zones = scene.nodes.iter().any(|node| node.zone != scene.nodes[0].zone);
    let of = |status: &NodeStatus| {
        let (node, load, standing) = (status.node, load(status), standing(status, scene));
        let replica = replicas.iter().find(|replica| replica.node == node);
        let mut rows = match scene.item.as_ref().zip(replica) {
            Some((item, replica)) if scene.at_stake.is_empty() => card(item, replica),
            _ => rows::cards_at_stake(scene, node),
        };
        rows.extend(replica.and_then(|it| rows::timestamp(scene, it)));
        let description = describe(status, load, (replica, &rows), has_zones, scene);
        rows.iter_mut()
            .filter(|_| scene.is_plain || !scene.names_replicas)
            .for_each(|row| row.tag.clear());
        if let [only] = &mut Vec::from_iter(rows.iter_mut().filter(|it| it.kind.is_value()))[..] {
            only.is_alone = true;
        }
        let (mut role, is_selected) =
            (role(status, standing, replica, scene), scene.is_selected(node));
        let is_notable = is_selected || status.paused || !role.is_empty() || replica.is_some();
        rows.extend(rows::badges(status, scene, replica.map_or(0, |it| it.hints.len())));
        rows.extend(story.filter(|_| scene.board.is_none()).and_then(|it| rows::asked(it, node)));
        rows.extend(story.filter(|it| it.coordinator == Some(node)).and_then(rows::votes));
        let queue = scene.queues.as_ref().zip(status.queue);
        let zone = scene.names_zones.then(|| zone_texts(status));
        if let Some((queues, queue)) = queue {
            let first = if status.up {
                Vec::from(queues.rows(node, queue, zone))
            } else {
                // A small box has no role, so a row says this.
                role.clear();
                rows.retain(|it| it.kind != Kind::Suspected);
                [Row::new(Kind::Work, Tone::Plain, text!("down"))]
                    .into_iter()
                    .chain(zone.map(zone_row))
                    .collect()
            };
            rows.splice(..0, first);
        } else {
            let tag = (has_zones && !scene.names_zones).then_some(status.zone.0);
            rows.extend(scene.shows_load().then(|| rows::load(load, tag)));
            rows.extend(zone.map(zone_row));
        }
        let token = only_token(scene.lists.ring(), node).filter(|_| !scene.is_stage);
        let position = token.map(|it| it.to_string()).filter(|it| *it != text::name(node));
        let share = scene.board.as_ref().filter(|it| it.has_shares).and_then(|_| {
            let percent = (scene.lists.shares().first.get(node.index())? * 100.0).round() as u32;
            Some(text!("{percent}%", percent))
        });
        NodeBox {
            position: share.or(position).unwrap_or_default(),
            role,
            rows,
            vote: story.and_then(|story| vote(story, node)),
            load: scene.shows_load().then(|| load.share()),
            is_overloaded: queue.is_some_and(|(_, queue)| queue.is_overloaded),
            standing,
            is_up: status.up,
            is_replica: replica.is_some_and(|replica| replica.place.is_some()),
            is_selected,
            is_notable,
            description,
            ..NodeBox::new(node)
        }
    };
    scene.seated().map(of).collect()
}

/// The name of a node's zone, and a shorter one.
fn zone_texts(status: &NodeStatus) -> [String; 2] {
    let short = text::names::given_zone(status.zone);
    [zones::name(status.zone), short.unwrap_or_else(|| format!("z{}", status.zone.number()))]
}

fn zone_row(texts: [String; 2]) -> Row {
    Row { texts, ..Row::new(Kind::Load, Tone::Plain, "") }
}

fn role(
    status: &NodeStatus,
    standing: NodeRole,
    replica: Option<&Replica>,
    scene: &Scene,
) -> String {
    let node = Some(status.node);
    let in_partition = scene.roles.iter().find(|it| it.0 == status.node).map(|it| it.1);
    let role = match (in_partition, replica) {
        _ if !status.up => text!("down"),
        _ if standing == NodeRole::Joining => text!("joining"),
        _ if standing == NodeRole::Leaving => text!("leaving"),
        _ if scene.item.as_ref().is_some_and(|it| it.leader == node) => text!("leader"),
        (Some(ReplicaRole::Leader), _) => text!("old leader"),
        (Some(ReplicaRole::Candidate), _) => text!("candidate"),
        (Some(_), _) => text!("follower"),
        (_, Some(Replica { place: Some(_), .. })) if !scene.names_replicas => "",
        // Their order is no part of a game or a lesson in which all nodes are replicas.
        (_, Some(_)) if scene.is_played() && scene.lists.n() == scene.nodes.len() => {
            text!("replica")
        }
        (_, Some(Replica { place: Some(place), .. })) if scene.is_plain => {
            return text!("copy {place}", place = place + 1);
        }
        (_, Some(Replica { place: Some(place), .. })) => {
            return text!("replica {place}", place = place + 1);
        }
        _ if scene.story.as_ref().is_some_and(|it| it.coordinator == node) => text!("coordinator"),
        (_, Some(it)) if !it.hints.is_empty() => text!("fallback"),
        (_, Some(_)) => text!("no replica"),
        _ if scene.newcomer == node && scene.queues.is_none() => text!("new"),
        _ => "",
    };
    role.to_owned()
}

/// The status of a node. A node that is being removed counts as leaving from the start, before it
/// has transferred anything, and one that is being added as joining until the end.
fn standing(status: &NodeStatus, scene: &Scene) -> NodeRole {
    match scene.moving().map(|it| &it.change) {
        Some(change) if change.added() == Some(status.node) => NodeRole::Joining,
        Some(Change::Remove { node }) if *node == status.node => NodeRole::Leaving,
        _ => status.standing,
    }
}

/// The vote of a node, for itself or as a fallback, or a mark for a hint that does not count.
fn vote(story: &Story, node: NodeId) -> Option<Mark> {
    let ballot = story.ballots.iter().find(|ballot| ballot.replica == node);
    let hint = story
        .fallbacks
        .iter()
        .any(|fallback| fallback.fallback == node && fallback.kept && !fallback.counts);
    ballot.and_then(Mark::on_box).or(hint.then_some(Mark::OnlyHint))
}

fn describe(
    status: &NodeStatus,
    load: Load,
    (replica, card): (Option<&Replica>, &[Row]),
    has_zones: bool,
    scene: &Scene,
) -> String {
    let (node, state) = (status.node, state_words(status));
    let mut parts = vec![text!("Node {node}, {state}, {load}", node, state, load = load.words())];
    parts.extend(scene.queues.as_ref().and(status.queue).map(queues::words));
    parts.extend(has_zones.then(|| zones::name(status.zone)));
    if scene.lists.ring().positions().is_some() {
        let own = scene.lists.ring().vnodes().iter().filter(|it| it.node == node);
        parts
            .push(text!("at {position}", position = joined(own.take(16).map(|it| it.token), ", ")));
    }
    let rows = card.iter().map(|it| format!("{} {}", it.tag, it.texts[0]));
    let rows: Vec<String> = rows.map(|row| row.trim_start().to_owned()).collect();
    if !rows.is_empty() {
        parts.push(text!("selected item: {rows}", rows = rows.join(", ")));
    }
    parts.extend(replica.filter(|it| it.stale).map(|_| text!("stale").to_owned()));
    parts.extend(suspicion_words(node, &scene.nodes));
    if status.hints > 0 {
        let words =
            |(owner, hints): (NodeId, usize)| text!("hints for {owner}: {hints}", hints, owner);
        parts.extend(scene.hints_of(node).map(words));
    }
    if !status.clock.is_right() {
        parts.push(text!("clock: {error}", error = scene.trouble.clock_words(status)));
    }
    if status.slow_by > Duration::default() {
        parts.push(text!("slowed down by {span}", span = status.slow_by));
    }
    parts.join(", ")
}

/// Whether the node is up, and whether it votes.
pub fn state_words(status: &NodeStatus) -> &'static str {
    match status.standing {
        NodeRole::Gone => text!("removed"),
        NodeRole::Replaced => text!("replaced"),
        _ if !status.up && status.whole => text!("down"),
        _ if !status.up => text!("down, disk lost"),
        NodeRole::Joining => text!("joining"),
        NodeRole::Leaving => text!("leaving"),
        _ if status.paused => text!("paused"),
        _ if status.whole => text!("up"),
        _ => text!("rebuilding after disk loss"),
    }
}
