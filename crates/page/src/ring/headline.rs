//! The status above the ring. It is about the same thing as the ring: the latest that the user did, or
//! that matters.

use std::collections::BTreeSet;
use std::mem::discriminant;

use super::commanded::of_command;
use super::scene::Scene;
use crate::item::{ChangeKind, Failover};
use crate::load::{activity, traffic};
use crate::session::forecast::title;
use crate::session::opening::is_untouched;
use crate::session::selection::node_of;
use crate::session::{PageSession, Question};
use crate::story::{Status, Story, Tone, sentence};
use crate::text;
use crate::text::counts;
use crate::text::protocol::reason;
use ringscope_engine::base::{EventSeq, NodeId};
use ringscope_engine::causality::Stamp;
use ringscope_engine::data::TableName;
use ringscope_engine::partition::News;
use ringscope_engine::protocol::{Answer, Cause, Note};
use ringscope_engine::ring::{Change, TopologyChange};
use ringscope_engine::sim::{ArchiveProgress, Archiving, Command, Event, EventKind, Replica};
use ringscope_engine::storage::ItemKey;

/// The status, and its full text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Headline {
    pub status: Status,
    pub words: String,
    /// The question of the button Why? beside the status, if the button is shown.
    pub why: Option<Question>,
}

impl Headline {
    pub fn of(session: &PageSession, scene: &Scene) -> Self {
        if let Some(mut status) = scene.board.as_ref().map(|board| board.status.clone()) {
            if session.is_replaying_move() {
                let news = session.news().and_then(|event| of_news(session, scene, event));
                let latest =
                    || news.unwrap_or_else(|| Self::of_cluster(session, scene).status).title;
                status.detail = session.failover().map_or_else(latest, Failover::words);
            } else if !session.playing && !session.history().is_at_end() {
                status = plain(
                    text!("Viewing an earlier time"),
                    text!("Play returns to the current turn. Undo takes back a move."),
                );
            }
            let why = question(session, scene);
            return Self { words: format!("{}. {}", status.title, status.detail), status, why };
        }
        Self::of_cluster(session, scene)
    }

    fn of_cluster(session: &PageSession, scene: &Scene) -> Self {
        let story = scene.story.as_deref();
        let mut status = match (session.act_shown(), story) {
            (Some((act, number, count)), _) => {
                plain(format!("{number}/{count} {}", act.title), &act.caption)
            }
            (None, Some(story)) => of_request(session, scene, story),
            (None, None) => of_work(session, scene)
                .or_else(|| of_waiting_change(session, scene))
                .or_else(|| of_news(session, scene, session.news()?))
                .unwrap_or_else(|| at_rest(session, scene)),
        };
        if let Some((failover, partition)) = session.failover().zip(session.partition())
            && story.is_none_or(|story| story.is_write() && story.answer.is_none())
        {
            if story.is_none() && session.act_shown().is_none() {
                status = Status::new(
                    Tone::Warn,
                    text!("Failover in {partition}", partition = partition.id),
                    "",
                );
            }
            status.detail = failover.words();
        }
        if session.waits_for_play() && story.is_some_and(|story| story.answer.is_none()) {
            status.detail = text!("Paused. {detail}", detail = status.detail);
        }
        let words =
            story.map_or_else(|| format!("{}. {}", status.title, status.detail), Story::words);
        Self { status, words, why: question(session, scene) }
    }
}

/// Returns the question about the result that the status shows.
fn question(session: &PageSession, scene: &Scene) -> Option<Question> {
    let is_traffic = session.world().has_workload() && session.world().fill_in_progress().is_none();
    let question = match &scene.story {
        Some(story) => story.answer.as_ref().map(|_| Question::About(story.request)),
        None => (is_traffic || scene.board.is_some() && session.stories().next().is_some())
            .then_some(Question::Latest),
    };
    // The write with which Explore begins is no request of the reader.
    question
        .filter(|_| scene.offers_why() && !is_untouched(session) && session.act_shown().is_none())
}

fn plain(title: impl Into<String>, detail: impl Into<String>) -> Status {
    Status::new(Tone::Plain, title, detail)
}

pub(super) fn names(nodes: impl Iterator<Item = NodeId>) -> String {
    let nodes: Vec<NodeId> = nodes.collect();
    if nodes.len() <= 5 { counts::all(&nodes) } else { counts::names(&nodes) }
}

fn of_request(session: &PageSession, scene: &Scene, story: &Story) -> Status {
    let mut status = scene.status_of(story);
    if let Some((Answer::ConditionFailed { .. }, _)) = story.answer
        && story.client_request.client.0 > 0
    {
        let client = scene.client_name(story.client_request.client);
        status.title = text!("Condition failed: {client} wrote nothing", client);
    }
    if !scene.names_replicas
        && status.tone != Tone::Bad
        && story.page().is_none()
        && !story.verdict.is_anomaly()
    {
        status.detail = placement(scene, &story.client_request.key);
    }
    if status.tone == Tone::Good && story.page().is_some_and(|page| !page.is_scan()) {
        let key = &story.client_request.key;
        let (nodes, is_entry) = (counts::all(session.world().owners(key)), key.is_entry());
        let key = key.in_table();
        let place = match is_entry {
            true => text!("The index keeps “{key}” on {nodes}.", key, nodes),
            false => text!("“{key}” belongs to {nodes}.", key, nodes),
        };
        status.detail = place + " " + &status.detail;
    }
    status
}

/// Explains which node an item belongs to, without a mention of replicas.
fn placement(scene: &Scene, key: &ItemKey) -> String {
    let (node, [hash, share]) = (scene.lists.at(key.position)[0], counts::hash(key.position));
    match (scene.nodes.len(), scene.lists.ring().positions()) {
        (1, _) => String::new(),
        (_, Some(positions)) => text!(
            "{key} is at position {position}. It belongs to {node}.",
            key = key.in_table(),
            position = positions.of(key.position),
            node
        ),
        (_, None) => text!(
            "The hash of {key} is {hash}, at {share} of the ring. It belongs to {node}.",
            key = key.in_table(),
            hash,
            share,
            node
        ),
    }
}

/// The status of work that goes on: traffic, a change of ownership, a workload, a load.
fn of_work(session: &PageSession, scene: &Scene) -> Option<Status> {
    let world = session.world();
    if let Some((fill, written)) = world.fill_in_progress() {
        return Some(loading(&fill.table, written as usize));
    }
    if scene.queues.is_some() {
        return Some(traffic::status::of(session));
    }
    if let Some(elastic) = scene.elastic.as_ref().filter(|it| it.awaited.is_empty()) {
        let change = elastic.moving.as_ref().map(|moving| title(&moving.change));
        return Some(plain(
            change.unwrap_or_else(|| text!("The ring is changing").into()),
            if scene.names_replicas { elastic.words() } else { String::new() },
        ));
    }
    if world.has_workload() {
        let summary = activity::words(session.history().metrics().activity(), world.now());
        return Some(plain(activity::title(session.playing), summary));
    }
    let loader = session.loader_here().filter(|_| session.loads())?;
    Some(loading(&loader.table, loader.progress().0))
}

/// The status of a change of the ring that waits for nodes which are down, unless something else has happened since.
fn of_waiting_change(session: &PageSession, scene: &Scene) -> Option<Status> {
    let elastic = scene.elastic.as_ref().filter(|it| !it.awaited.is_empty())?;
    let is_about_it = |news: &Event| match &news.kind {
        EventKind::Noted {
            note: Note::Agreed { turn: TopologyChange::Done(Change::Remove { node }), .. },
            ..
        } => elastic.leaving.contains(node),
        EventKind::Commanded(command) => matches!(**command, Command::ChangeTopology(_)),
        _ => false,
    };
    let title = text!("Waiting for {nodes}", nodes = names(elastic.awaited.iter().copied()));
    session.news().is_none_or(is_about_it).then(|| Status::new(Tone::Warn, title, elastic.words()))
}

fn loading(table: &TableName, written: usize) -> Status {
    let written = counts::items(written);
    plain(text!("Loading {table}", table), text!("Written so far: {written}", written))
}

fn of_news(session: &PageSession, scene: &Scene, event: &Event) -> Option<Status> {
    // One command can crash several nodes.
    let together = || {
        let events = session.events();
        let before = (0..=event.seq.0).rev().map_while(|seq| events.get(EventSeq(seq)));
        let same_time = before.take_while(|it| it.at == event.at);
        let alike = same_time.filter(|it| discriminant(&it.kind) == discriminant(&event.kind));
        let nodes: Vec<NodeId> = alike.filter_map(|it| node_of(&it.kind)).collect();
        names(nodes.into_iter().rev())
    };
    let of_item = || item_words(scene).unwrap_or_default();
    Some(match &event.kind {
        EventKind::Crashed { .. } => {
            let detail =
                item_words(scene).unwrap_or_else(|| text!("Data on disk is intact.").into());
            Status::new(Tone::Warn, text!("Crashed: {nodes}", nodes = together()), detail)
        }
        EventKind::Restarted { .. } => {
            let detail = hint_words(scene).unwrap_or_else(of_item);
            plain(text!("Restarted: {nodes}", nodes = together()), detail)
        }
        EventKind::Wiped { node, .. } => {
            Status::new(Tone::Warn, text!("{node} has lost its disk", node), of_item())
        }
        // Each choice of the reader has replaced the workload, so its count would be too low.
        EventKind::WorkloadEnded { .. } if traffic::has_capacity(session.world()) => plain(
            text!("Traffic has stopped"),
            text!("The nodes keep their capacity, which slows all requests. Load can remove it."),
        ),
        EventKind::WorkloadEnded { asked, .. } => plain(
            text!("Workload ended"),
            text!("Requests sent: {count}", count = counts::grouped(*asked as usize)),
        ),
        EventKind::Archived { news, .. } => of_archive(news),
        EventKind::Skipped { why, .. } => Status::new(
            Tone::Bad,
            text!("Not all items were made up"),
            sentence(&scene.names.explained(why.to_string())),
        ),
        EventKind::Commanded(command) => match (&**command, session.archive_failure(event)) {
            (Command::Archive(Archiving::Restore { name, .. }), Some(failure)) => {
                of_archive(&ArchiveProgress::Failed { table: name.clone(), failure })
            }
            (_, Some(failure)) => {
                Status::new(Tone::Bad, text!("The backup has failed"), sentence(&reason(failure)))
            }
            _ => of_command(command, scene)?,
        },
        EventKind::Noted { node, note } => of_note(scene, *node, note)?,
        _ => return None,
    })
}

fn of_archive(progress: &ArchiveProgress) -> Status {
    let count = |items: &u32| counts::items(*items as usize);
    match progress {
        ArchiveProgress::BackedUp { name, items, .. } => {
            Status::new(Tone::Good, text!("Backup {name} is complete", name), count(items))
        }
        ArchiveProgress::Filling { table, items } => {
            plain(text!("Restoring {table}", table), count(items))
        }
        // Not green, because the restore may have the wrong time.
        ArchiveProgress::Restored { table, items } => {
            plain(text!("Restored into table {table}", table), count(items))
        }
        ArchiveProgress::Failed { table, failure } => Status::new(
            Tone::Bad,
            text!("{table} was not restored", table),
            sentence(&reason(*failure)),
        ),
    }
}

/// Whether a replica of the item in focus has something newer than a stamp.
fn is_outdated(scene: &Scene, stamp: Stamp) -> bool {
    let replicas = scene.focus.iter().flat_map(|it| &it.replicas);
    replicas.filter_map(|it| it.held.as_ref()).any(|held| held.stamp() > stamp)
}

fn is_behind(scene: &Scene, node: NodeId) -> bool {
    scene.focus.iter().flat_map(|it| &it.replicas).any(|it| it.node == node && it.stale)
}

/// Names a node that has got a version of the item in focus, and all others that have got it in the same way.
fn repaired(scene: &Scene, node: NodeId, stamp: Stamp, cause: Cause) -> String {
    let changes = scene.item.iter().flat_map(|it| &it.log.changes);
    let nodes = changes.filter(|it| it.kind == ChangeKind::Stored(stamp, cause)).map(|it| it.node);
    names(BTreeSet::from_iter(nodes.chain([node])).into_iter())
}

fn of_note(scene: &Scene, node: NodeId, note: &Note) -> Option<Status> {
    let key = || Some(scene.focus.as_ref()?.key.in_table());
    let good =
        |title: String| Status::new(Tone::Good, title, item_words(scene).unwrap_or_default());
    Some(match note {
        Note::Agreed { turn: TopologyChange::Done(change), .. } => {
            let title = text!("{change}: complete", change = title(change));
            Status::new(Tone::Good, title, text!("Old copies are deleted in the background."))
        }
        Note::Agreed { turn, .. } => Status::new(
            Tone::Warn,
            text!("The ring did not change"),
            sentence(&scene.names.explained(turn.to_string())),
        ),
        Note::Partition { partition, news } => match news {
            News::Elected { wait, .. } if wait.0 > 0 => Status::new(
                Tone::Warn,
                text!("{node} is elected leader of {partition}", node, partition),
                Failover::Elected(node).words(),
            ),
            News::Elected { .. } | News::Serves { .. } => {
                good(text!("{node} leads {partition}", node, partition))
            }
            News::Split { child, .. } => {
                good(text!("{child} has split off {partition}", child, partition))
            }
            _ => good(text!("The replicas of {partition} have changed", partition)),
        },
        Note::Sweeps { stamp, .. } if is_outdated(scene, *stamp) => plain(
            text!("An old version of {key} has expired", key = key()?),
            text!("{node} deletes only that version, so the newer one stays.", node),
        ),
        Note::Sweeps { .. } => plain(
            text!("{key} has expired", key = key()?),
            text!("Its TTL has passed, so {node} replaces it with a tombstone.", node),
        ),
        Note::Collected { .. } => plain(
            text!("The tombstone of {key} is gone", key = key()?),
            text!("Every replica had it, so it is no longer needed."),
        ),
        Note::GraceEnded { .. } => plain(
            text!("The tombstone of {key} is gone", key = key()?),
            text!(
                "Its grace period is over. A replica that missed the delete can bring the item back."
            ),
        ),
        Note::Applied { .. } if is_behind(scene, node) => Status::new(
            Tone::Warn,
            text!("A repair gave {node} a version that is not the newest", node),
            item_words(scene).unwrap_or_default(),
        ),
        Note::Applied { cause: Cause::Handoff, stamp, .. } => good(text!(
            "Hinted handoff repaired {node}",
            node = repaired(scene, node, *stamp, Cause::Handoff)
        )),
        Note::Applied { cause: Cause::AntiEntropy, stamp, .. } => good(text!(
            "Anti-entropy repaired {node}",
            node = repaired(scene, node, *stamp, Cause::AntiEntropy)
        )),
        _ => return None,
    })
}

/// The status when nothing has happened since the item came into focus, or at all.
fn at_rest(session: &PageSession, scene: &Scene) -> Status {
    let mut status = match (&scene.focus, item_words(scene)) {
        (Some(focus), Some(words)) => plain(focus.key.to_string(), words),
        _ => plain(
            text!("Cluster of {nodes}", nodes = counts::nodes(scene.seats().count())),
            match scene.guide {
                Some(_) => "",
                None => text!("Write or read an item to see how the request is processed."),
            },
        ),
    };
    if !session.playing && !session.history().is_at_end() {
        status.detail = text!("Paused. Press Play to see what happens next.").into();
    }
    status
}

/// Says that a replica of the item in focus waits for a hint. Time stands still until the reader skips it.
fn hint_words(scene: &Scene) -> Option<String> {
    let (keeper, owner) = scene.awaited_hint()?;
    Some(text!("{owner} is stale. Let time pass, and {keeper} delivers its hint.", owner, keeper))
}

/// Describes the replicas of the item in focus.
fn item_words(scene: &Scene) -> Option<String> {
    let (focus, item) = scene.focus.as_ref().zip(scene.item.as_ref())?;
    let those = |is_one: fn(&Replica) -> bool| {
        names(focus.replicas.iter().filter(|it| it.place.is_some() && is_one(it)).map(|it| it.node))
    };
    let (key, all) = (focus.key.in_table(), those(|_| true));
    let (stale, down) = (those(|it| it.stale), those(|it| !it.up));
    let mut words = match item.newest {
        None if !scene.names_replicas => text!("{key} is not stored.", key),
        Some(_) if !scene.names_replicas => text!("{key} is stored on {all}.", key, all),
        None => text!("{key} is not stored. Its replicas would be {all}.", key, all),
        Some(_) if stale.is_empty() => text!("The replicas of {key} agree: {all}.", key, all),
        Some(_) => text!("The replicas of {key} differ. Stale: {stale}.", key, stale),
    };
    if !down.is_empty() {
        words += &format!(" {}", text!("Down: {down}.", down));
    }
    Some(words)
}
