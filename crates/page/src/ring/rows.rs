//! The rows of boxes and labels: the card of each replica, the coordinator's count, the badges of nodes,
//! and what each client wrote and read.

use super::counts::Load;
use super::queues::Blocks;
use super::scene::Scene;
use crate::cluster::faults::judges;
use crate::drawing::labels::shortened;
use crate::item::ItemState;
use crate::story::{QuorumState, Story, Tone};
use crate::text;
use crate::text::counts;
use ringscope_engine::base::{ClientId, Duration, NodeId};
use ringscope_engine::protocol::{Address, Answer, Overrides};
use ringscope_engine::sim::{NodeStatus, Replica, Waiting};
use ringscope_engine::storage::Version;

/// Largest number of siblings, and of hints, on a card.
const MOST_VERSIONS: usize = 3;

/// The meaning of a row, which decides its look.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Version,
    Tombstone,
    /// The replica lacks the item.
    Missing,
    /// A line above or below the versions.
    Note,
    TimeToLive,
    Lock,
    Hints,
    Suspected,
    Paused,
    Clock,
    Slow,
    Disk,
    Votes,
    Load,
    /// How busy a node is under traffic.
    Work,
    /// The operations that wait. Its text stands before them.
    Queue(Blocks),
    /// The meaning of a block in a queue.
    Key(Waiting),
    Client,
    /// The outline of a person.
    Figure,
}

impl Kind {
    /// The icon as an SVG path in a square from -1 to 1.
    pub(super) fn icon(self) -> Option<&'static str> {
        Some(match self {
            Self::Hints => "M-.95 -.65H.95V.65H-.95ZM-.95 -.65L0 .15L.95 -.65",
            Self::Paused => "M-.4 -.75V.75M.4 -.75V.75",
            Self::Clock => "M-.85 0A.85 .85 0 1 1 .85 0A.85 .85 0 1 1 -.85 0M0 -.5V0L.4 .25",
            Self::Slow => "M-.65 -.9H.65L-.65 .9H.65ZM-.65 -.9L.65 .9",
            Self::Disk => {
                "M-.8 -.55C-.8 -.95 .8 -.95 .8 -.55V.55C.8 .95 -.8 .95 -.8 .55ZM-.8 -.55C-.8 -.15 .8 -.15 .8 -.55"
            }
            Self::TimeToLive => {
                "M-.75 .2A.75 .75 0 1 1 .75 .2A.75 .75 0 1 1 -.75 .2M0 .2L.3 -.15M-.3 -.95H.3"
            }
            Self::Lock => "M-.75 -.1H.75V.9H-.75ZM-.45 -.1V-.45A.45 .45 0 0 1 .45 -.45V-.1",
            _ => return None,
        })
    }

    /// Whether it stands for a replica's version of an item.
    pub fn is_value(self) -> bool {
        matches!(self, Self::Version | Self::Tombstone | Self::Missing)
    }
}

/// A line of a label.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub kind: Kind,
    pub tone: Tone,
    /// A word before the text, such as the number of a version.
    pub tag: String,
    /// The text, and a shorter one for where there is little room.
    pub texts: [String; 2],
    /// The filled share of a bar below the text.
    pub bar: Option<f64>,
    /// Whether it is the only value in its box. It is large then, and needs no frame.
    pub is_alone: bool,
}

impl Row {
    pub fn new(kind: Kind, tone: Tone, text: impl Into<String>) -> Self {
        let text = text.into();
        Self::of(kind, tone, String::new(), [text.clone(), text])
    }

    fn of(kind: Kind, tone: Tone, tag: String, texts: [String; 2]) -> Self {
        Self { kind, tone, tag, texts, bar: None, is_alone: false }
    }
}

/// The card of a node that holds the item in focus, or should.
pub fn card(item: &ItemState, replica: &Replica) -> Vec<Row> {
    let mut rows = Vec::new();
    let versions = replica.held.as_ref().map_or(&[][..], |held| held.versions());
    if versions.len() > 1 {
        let siblings = text!("{count} siblings", count = versions.len());
        rows.push(Row::new(Kind::Note, Tone::Warn, siblings));
    }
    for version in versions.iter().take(MOST_VERSIONS) {
        // A node that is no replica any more has an old copy, which no read sees.
        let tone = replica.place.map_or(Tone::Plain, |_| item.tone(version.stamp));
        rows.push(version_row(item, version, tone));
    }
    if replica.stale && versions.is_empty() && !item.is_collected_on(replica.node) {
        rows.push(Row::new(Kind::Missing, Tone::Warn, text!("missing")));
    }
    rows.extend(versions.last().into_iter().flat_map(|version| attachments(item, version)));
    for (owner, held) in replica.hints.iter().take(MOST_VERSIONS) {
        let names = [text!("hint for {owner}", owner), text!("for {owner}", owner)];
        rows.push(Row::of(Kind::Hints, Tone::Plain, item.name(held.stamp()), names));
    }
    rows
}

/// The versions that a node holds of the items of a game, each with its key in the place of its number.
pub fn cards_at_stake(scene: &Scene, node: NodeId) -> Vec<Row> {
    let mut rows = Vec::new();
    for (item, replicas) in &scene.at_stake {
        let key = &item.log.key;
        for row in replicas.iter().filter(|it| it.node == node).flat_map(|it| card(item, it)) {
            rows.push(match (row.kind, key.is_entry()) {
                (Kind::Version, false) => Row { tag: shortened(&key.in_table(), 8), ..row },
                (_, false) => row,
                (Kind::Hints, true) => continue,
                (Kind::Version, true) => Row::new(row.kind, Tone::Plain, text!("in index")),
                (_, true) => Row::new(Kind::Missing, Tone::Plain, text!("not in index")),
            });
        }
    }
    rows
}

/// In a game or a lesson with a wrong clock, the timestamp of a replica's version, which decides between two writes.
pub fn timestamp(scene: &Scene, replica: &Replica) -> Option<Row> {
    let decides = scene.is_played()
        && scene.roles.is_empty()
        && scene.nodes.iter().any(|it| !it.clock.is_right());
    let stamp = replica.held.as_ref().filter(|_| decides)?.stamp();
    let time = crate::item::timestamp(stamp, scene.counts_versions);
    Some(Row::of(Kind::Note, Tone::Plain, String::new(), [text!("timestamp {time}", time), time]))
}

fn version_row(item: &ItemState, version: &Version, tone: Tone) -> Row {
    let (name, value) = (item.name(version.stamp), item.values.of_item(version.item.as_deref()));
    if version.is_tombstone() {
        let key = shortened(&item.log.key.in_table(), 9);
        return Row::of(
            Kind::Tombstone,
            tone,
            format!("{name} {}", value.short),
            [key, String::new()],
        );
    }
    // A small box has no room for the attribute's name.
    let is_lacking = version.item.as_deref().is_some_and(|it| item.values.is_lacking_in(it));
    let short = if is_lacking { text!("none").to_owned() } else { value.short };
    Row::of(Kind::Version, tone, name, [value.long, short])
}

/// The TTL and the lock of a version.
fn attachments(item: &ItemState, version: &Version) -> impl Iterator<Item = Row> {
    let left = version.item.as_ref().and_then(|content| item.time_to_live(content));
    let ttl = left.map(|left| match left {
        Duration(0) => Row::new(Kind::TimeToLive, Tone::Warn, text!("expired")),
        left => Row::new(Kind::TimeToLive, Tone::Plain, counts::span(left)),
    });
    let lock = version.lock().map(|lock| {
        let value = item.values.of_item(lock.after.as_deref());
        Row::of(Kind::Lock, Tone::Plain, "→".to_owned(), [value.long, value.short])
    });
    ttl.into_iter().chain(lock)
}

/// Marks a node that a query or scan has asked. With leaders there are no votes, so its messages tell.
pub fn asked(story: &Story, node: NodeId) -> Option<Row> {
    let is_asked = match story.has_log {
        true => story.arrows.iter().any(|it| it.to == Address::Node(node)),
        false => story.ballots.iter().any(|it| it.replica == node),
    };
    story.page().filter(|_| is_asked).map(|_| Row::new(Kind::Note, Tone::Plain, text!("asked")))
}

/// The coordinator's count. None until votes have been requested.
pub fn votes(story: &Story) -> Option<Row> {
    if story.ballots.is_empty() {
        return None;
    }
    let (have, needed) = (story.counted(), story.needed);
    let tone = match story.standing {
        QuorumState::Open => Tone::Plain,
        QuorumState::Reached { .. } => Tone::Good,
        QuorumState::Missed { .. } => Tone::Bad,
    };
    let short = text!("{have} of {needed}", have, needed);
    let Overrides { r, w, .. } = story.client_request.overrides;
    let long = match (story.round, story.quorum_words().filter(|_| r.or(w).is_some())) {
        (Some(_), _) => format!("{short} {}", story.quorum_name()),
        (None, Some(quorum)) => format!("{short} ({quorum})"),
        (None, None) if needed == 1 => text!("{have} of 1 vote", have),
        (None, None) => text!("{have} of {needed} votes", have, needed),
    };
    Some(Row::of(Kind::Votes, tone, String::new(), [long, short]))
}

pub fn load(load: Load, zone: Option<u8>) -> Row {
    let tag = zone.map_or_else(String::new, |zone| format!("z{}", zone + 1));
    let row = Row::of(Kind::Load, Tone::Plain, tag, load.figures());
    Row { bar: load.has_bar().then(|| load.share()), ..row }
}

/// The last write and the last read of a client, in the order in which it sent them. A lesson also shows
/// two reads that differ, and a stale read before a write.
pub fn notes(scene: &Scene, item: &ItemState, client: ClientId) -> Vec<Row> {
    let shown = |story: &&Story| scene.story.as_ref().is_none_or(|it| story.request <= it.request);
    // A note from before a transaction would seem to be its result.
    let since =
        item.log.requests.rsplit(|it| it.client_request.client == ClientId::TRANSACTIONS).next();
    let own =
        since.into_iter().flatten().filter(shown).filter(|it| it.client_request.client == client);
    let noted = |story: Option<&Story>| note(scene, item, story?);
    let (write, mut latest) = (own.clone().rfind(|story| story.is_write()), own.clone().rev());
    let (Some(newest), before) = (latest.next(), latest.next()) else { return Vec::new() };
    let earlier_read = before.filter(|it| !it.is_write() && scene.guide.is_some());
    let rows = match newest.is_write() {
        // The write has outdated any other earlier read.
        true => [earlier_read.filter(|it| it.is_stale()), write],
        false => [write.or(earlier_read), Some(newest)],
    };
    let mut rows = Vec::from_iter(rows.into_iter().filter_map(noted));
    rows.dedup_by(|later, earlier| later.texts == earlier.texts && later.tag == earlier.tag);
    rows
}

/// Notes for little room: only the last one, and a stale read in one word.
pub fn last_note(mut notes: Vec<Row>) -> Vec<Row> {
    let last = notes.pop().map(|row| match row.tone == Tone::Warn && !row.tag.is_empty() {
        true => Row::new(row.kind, row.tone, text!("stale: {value}", value = row.texts[1])),
        false => row,
    });
    Vec::from_iter(last)
}

fn note(scene: &Scene, item: &ItemState, story: &Story) -> Option<Row> {
    let word = |tone: Tone, word: &str| Some(Row::new(Kind::Note, tone, word));
    let (tone, verb, value) = match story.answer.as_ref().map(|(answer, _)| answer) {
        Some(Answer::Failed(_)) if story.is_write() => {
            return word(Tone::Bad, text!("write failed"));
        }
        Some(Answer::Failed(_)) => return word(Tone::Bad, text!("read failed")),
        Some(Answer::ConditionFailed { .. } | Answer::Rejected { .. }) => {
            return word(Tone::Warn, text!("not written"));
        }
        Some(_) if story.is_delete() => return word(Tone::Good, text!("deleted")),
        None if story.is_delete() => return None,
        answer if scene.is_plain => {
            let tone = if answer.is_some() { Tone::Good } else { Tone::Plain };
            return word(tone, &item.written_by(story)?.long);
        }
        None => (Tone::Plain, text!("writes"), item.written_by(story)?),
        Some(answer) if story.is_outranked() => match story.is_write() {
            true => (Tone::Warn, text!("lost:"), item.written_by(story)?),
            false => (Tone::Warn, text!("read:"), item.read_in(answer)?),
        },
        Some(_) if story.is_write() => (Tone::Good, text!("wrote"), item.written_by(story)?),
        Some(answer) if story.is_stale() => {
            (Tone::Warn, text!("stale read:"), item.read_in(answer)?)
        }
        Some(answer) => (Tone::Good, text!("read:"), item.read_in(answer)?),
    };
    // Without its quotes, a word would read as a part of the sentence: "Ann wrote Ann".
    let is_word = story.is_write() && value.short.chars().all(char::is_alphabetic);
    let full = if is_word { format!("“{}”", value.short) } else { value.short.clone() };
    Some(Row::of(Kind::Note, tone, verb.to_owned(), [full, value.short]))
}

/// The badges of a node: suspicion by other nodes, pause, hints, lost disk, clock error, slowdown.
/// `hints_on_card` need no badge.
pub fn badges(status: &NodeStatus, scene: &Scene, hints_on_card: usize) -> Vec<Row> {
    let mut rows = Vec::new();
    let suspecting = scene.nodes.iter().filter(|it| it.suspects.contains(&status.node)).count();
    if suspecting > 0 {
        let words = match suspecting < judges(status.node, &scene.nodes) {
            true => text!("suspected by {suspecting}", suspecting),
            false => text!("suspected by all").to_owned(),
        };
        let texts = [words, text!("suspected").to_owned()];
        rows.push(Row::of(Kind::Suspected, Tone::Plain, String::new(), texts));
    }
    let mut push = |kind, text: String| rows.push(Row::new(kind, Tone::Plain, text));
    if status.paused {
        push(Kind::Paused, text!("paused").to_owned());
    }
    if status.hints > hints_on_card {
        push(Kind::Hints, hints_text(status, scene));
    }
    if !status.whole {
        let state = if status.up { text!("rebuilding") } else { text!("disk lost") };
        push(Kind::Disk, state.to_owned());
    }
    if !status.clock.is_right() {
        push(Kind::Clock, clock_text(status, scene));
    }
    if status.slow_by > Duration::default() {
        push(Kind::Slow, format!("+{}", status.slow_by));
    }
    rows
}

/// The number of stored hints and their owners: `for B`, `3 for B, C`, `9 for 4 nodes`.
fn hints_text(status: &NodeStatus, scene: &Scene) -> String {
    let owners: Vec<NodeId> = scene.hints_of(status.node).map(|(owner, _)| owner).collect();
    let owners = match owners.as_slice() {
        [one] => text::name(one),
        [one, other] => counts::names(&[*one, *other]),
        several => counts::nodes(several.len()),
    };
    match status.hints {
        1 => text!("for {owners}", owners),
        hints => text!("{hints} for {owners}", hints, owners),
    }
}

/// The clock error, cut to two significant digits.
fn clock_text(status: &NodeStatus, scene: &Scene) -> String {
    let ahead = scene.trouble.ahead.get(status.node.index()).copied().unwrap_or_default();
    let us = ahead.0.unsigned_abs();
    let unit = 10u64.pow(us.max(1).ilog10().saturating_sub(1));
    let span = format!("{:#}", Duration(us / unit * unit));
    match ahead.0 {
        0 => text!("drifting").to_owned(),
        1.. => format!("+{span}"),
        _ => format!("−{span}"),
    }
}
