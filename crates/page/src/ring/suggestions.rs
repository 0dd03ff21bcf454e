//! Suggestions for new users: three steps, with the commands that run them.

use super::headline::names;
use super::scene::Scene;
use crate::drawing::labels::shortened;
use crate::item::{keys_of, newest};
use crate::session::opening::{FIRST_FLIGHT, FLIGHTS};
use crate::session::{Act, PageSession, lines};
use crate::text;
use ringscope_engine::base::{Duration, NodeId};
use ringscope_engine::data::{AttributeValue, Item, Key, KeyAttribute, KeyKind, Number, TableName};
use ringscope_engine::protocol::Capability;
use ringscope_engine::sim::Verdict;
use ringscope_engine::sim::World;
use ringscope_engine::storage::ItemKey;
use ringscope_scenario::Line;
use ringscope_scenario::account::Quorum;

/// Time after an item's expiry within which it is deleted.
const SWEPT_WITHIN: Duration = Duration::from_ms(2_000);
/// Time within which the keeper of a hint notices that its owner is back, and delivers it.
const DELIVERED_WITHIN: Duration = Duration::from_ms(10_000);

const GATE: &str = "gate";

/// A suggested step.
#[derive(Clone, Debug, PartialEq)]
pub struct Suggestion {
    /// The label of its button.
    pub title: String,
    /// The key for the step in present mode.
    pub key: &'static str,
    /// Its commands, if they are run at once.
    pub lines: Vec<Line>,
    /// Its commands, if they are played in captioned steps.
    pub acts: Vec<Act>,
    /// Whether it does the same as Put in the item form, and so has no commands of its own.
    pub submits_form: bool,
}

impl Suggestion {
    fn of(title: impl Into<String>, key: &'static str, line: Line) -> Self {
        Self { title: title.into(), key, lines: vec![line], acts: Vec::new(), submits_form: false }
    }

    fn played(title: impl Into<String>, key: &'static str, acts: Vec<Act>) -> Self {
        Self { title: title.into(), key, lines: Vec::new(), acts, submits_form: false }
    }
}

fn act(title: impl Into<String>, caption: impl Into<String>, lines: Vec<Line>) -> Act {
    Act { title: title.into(), caption: caption.into(), lines: lines.into() }
}

fn run_for(span: Duration) -> Line {
    Line::Run { span: Some(span), until: None, after: None }
}

/// An item's key, and its other attributes if it exists.
pub type Subject = (ItemKey, Option<Item>);

/// Returns an item of the current table: the one in focus, that of the latest request, any other one, or a
/// new one with the key 1.
pub(super) fn subject(session: &PageSession) -> Subject {
    let world = session.world();
    let Some(table) = session.current_table() else { return (seattle(), None) };
    let one = |key: &KeyAttribute| match key.kind {
        KeyKind::S => "1".into(),
        KeyKind::N => AttributeValue::N(Number::from(1_i64)),
        KeyKind::B => AttributeValue::B(vec![1].into()),
    };
    let requested = session.stories().filter_map(|story| story.client_request.item());
    let mut recent =
        session.focused_item().into_iter().chain(requested.filter(|_| session.live().is_none()));
    let key = match recent.find(|key| key.table().in_region(None) == table.name) {
        Some(key) => key.clone(),
        _ if table.name == *seattle().table() && session.live().is_none() => seattle(),
        _ => any_item(world, &table.name).unwrap_or_else(|| {
            let key = Key::new(one(&table.partition_key), table.sort_key.as_ref().map(one));
            table.item_key(key.expect("a short key"))
        }),
    };
    let mut item = newest(world, &key).and_then(|version| version.item.as_deref().cloned());
    if let Some(item) = &mut item {
        table.key_attributes().for_each(|key| drop(item.remove(&key.name)));
    }
    (key, item)
}

/// Returns the flight that Explore begins with, if the table has it, or else the table's first item.
fn any_item(world: &World, table: &TableName) -> Option<ItemKey> {
    let flight = ItemKey::new(table.clone(), Key::from_text(FIRST_FLIGHT).expect("a short key"));
    let has_it = table.as_str() == FLIGHTS && newest(world, &flight).is_some();
    has_it.then_some(flight).or_else(|| keys_of(world, table).next().cloned())
}

/// The item that a suggestion is about.
struct Target<'a> {
    scene: &'a Scene,
    key: ItemKey,
}

impl<'a> Target<'a> {
    fn of(scene: &'a Scene) -> Self {
        Self { scene, key: scene.subject.0.clone() }
    }

    fn replicas(&self) -> &'a [NodeId] {
        self.scene.lists.at(self.key.position)
    }

    fn down(&self) -> Vec<NodeId> {
        self.replicas().iter().copied().filter(|node| !self.scene.nodes[node.index()].up).collect()
    }

    fn get(&self) -> Line {
        let (table, key) = lines::names(&self.key);
        lines::get(&table, &key, None)
    }

    fn get_via(&self, node: NodeId, n: Option<u8>, r: u8) -> Line {
        let (table, key) = lines::names(&self.key);
        Line::Get {
            table,
            key,
            n,
            r: Some(r),
            r_level: None,
            consistent: None,
            via: Some(node),
            wait: None,
        }
    }

    /// Puts the item as it is, with its counter raised by one.
    fn put(&self, w: Option<u8>) -> Line {
        self.put_more(1, w)
    }

    fn put_more(&self, more: i64, w: Option<u8>) -> Line {
        let (key, item) = &self.scene.subject;
        let mut item = item.clone().filter(|_| *key == self.key).unwrap_or_else(|| {
            let json = r#"{"name":"Seattle Tacoma Intl","city":"Seattle","state":"WA"}"#;
            Item::from_json(json).ok().filter(|_| self.key == seattle()).unwrap_or_default()
        });
        let (counter, first) = match self.key.table() {
            table if table == seattle().table() => ("runways", 2_i64),
            _ if has_gate(&self.key, &item) => (GATE, 0),
            _ => (counter_of(&item), 0),
        };
        let count = match item.get(counter) {
            Some(AttributeValue::N(count)) => *count,
            _ => Number::from(first),
        };
        let next = count.checked_add(Number::from(more)).unwrap_or(count);
        item.insert(counter.to_owned(), AttributeValue::N(next));
        let (table, key) = lines::names(&self.key);
        // Plain JSON has no sets and no binary values.
        let is_plain = Item::from_json(&item.to_json()).is_ok_and(|it| it == item);
        lines::put(
            &table,
            &key,
            &if is_plain { item.to_json() } else { item.to_dynamodb_json() },
            w,
        )
    }

    /// The step that ends the faults which would get in the way, if there are any.
    fn recovery(&self) -> Option<Act> {
        let down = self.down();
        let heal = (!self.scene.trouble.splits.is_empty()).then_some(Line::Heal);
        let lines: Vec<Line> =
            heal.into_iter().chain((!down.is_empty()).then(|| lines::restart(&down))).collect();
        let caption =
            text!("The next steps need these replicas, and a network without partitions.");
        (!lines.is_empty()).then(|| act(text!("End the faults"), caption, lines))
    }
}

/// Returns the attribute that an update raises. An item of numbers alone gets no new one: the ring would
/// show it as a cart, by names without values.
fn counter_of(item: &Item) -> &str {
    let has_only_numbers = item.iter().all(|(_, value)| matches!(value, AttributeValue::N(_)));
    let own = item.iter().min_by_key(|(name, value)| (*name != "edits", value.size()));
    own.filter(|_| has_only_numbers).map_or("edits", |(name, _)| name)
}

/// Whether an item is one of the flights of Explore, or would become one.
fn has_gate(key: &ItemKey, item: &Item) -> bool {
    let is_flight = item.is_empty() || matches!(item.get(GATE), Some(AttributeValue::N(_)));
    key.table().as_str() == FLIGHTS && is_flight
}

fn seattle() -> ItemKey {
    let table = TableName::new("Airports").expect("a table can have this name");
    ItemKey::new(table, Key::from_text("SEA").expect("a short key"))
}

/// Returns the suggestions for the item in focus.
pub fn suggestions(scene: &Scene) -> Vec<Suggestion> {
    let target = Target::of(scene);
    let has_partition =
        scene.focus.as_ref().is_some_and(|it| it.key == target.key && it.partition.is_some());
    // The items of a server belong to an application, so no suggestion writes them.
    let read_only = || scene.subject.1.is_some().then(|| read(&target));
    if scene.has(Capability::Partitions) && !has_partition && scene.trouble.splits.is_empty() {
        // The ring shows the leaders of another table, or of none.
        return if scene.is_live { read_only().into_iter().collect() } else { vec![write(scene)] };
    }
    let query = scene.story.as_ref().filter(|it| !it.has_log && it.page().is_some());
    let asked =
        Target { scene, key: query.map_or(&target.key, |it| &it.client_request.key).clone() };
    let awaited = scene.elastic.as_ref().and_then(|it| it.awaited.first().copied());
    let fault = match asked.down().first().or(awaited.as_ref()) {
        _ if !scene.trouble.splits.is_empty() => {
            Suggestion::of(text!("Heal the network"), "h", Line::Heal)
        }
        Some(node) => Suggestion::of(text!("Restart {node}", node), "c", lines::restart(&[*node])),
        None if scene.story.is_none() && scene.awaited_hint().is_some() => {
            Suggestion::of(text!("Let time pass"), "h", run_for(DELIVERED_WITHIN))
        }
        None => crash(&asked),
    };
    if scene.is_live {
        return read_only().into_iter().chain([fault]).collect();
    }
    let differ = scene.focus.iter().flat_map(|focus| &focus.replicas).any(|it| it.stale && it.up);
    let is_writing = scene.story.as_ref().is_some_and(|story| story.is_write() && !story.is_over());
    let has_copies = scene.focus.iter().flat_map(|it| &it.replicas).any(|it| it.held.is_some());
    let is_deleted = has_copies && scene.subject.1.is_none();
    let third =
        expire(scene).or_else(|| stale(&target).filter(|_| (!differ || is_writing) && !is_deleted));
    let third = awaited.map(|node| give_up(scene, node)).or(third);
    vec![write(scene), fault, third.unwrap_or_else(|| read(&target))]
}

/// Returns the buttons of the playground. The second one is always the same read.
pub fn steps(scene: &Scene) -> Vec<Suggestion> {
    let (mut steps, read) = (suggestions(scene), plain_read(&Target::of(scene)));
    if !scene.is_live {
        steps.retain(|it| it.title != read.title);
        steps.iter_mut().filter(|it| it.key == read.key).for_each(|it| it.key = "r2");
        steps.insert(1, read);
    }
    steps
}

/// Lets a change of the ring go on without the data of a node that is down. A node that was removed
/// cannot be replaced, but with an empty disk it has nothing to hand over.
fn give_up(scene: &Scene, node: NodeId) -> Suggestion {
    if scene.elastic.iter().all(|it| !it.removed.contains(&node)) {
        return Suggestion::of(
            text!("Replace {node}", node),
            "s",
            Line::Replace { node, by: None },
        );
    }
    let lines = vec![Line::Wipe(vec![node]), lines::restart(&[node])];
    Suggestion {
        lines,
        ..Suggestion::played(text!("Give up the data of {node}", node), "s", Vec::new())
    }
}

/// Returns the actions for a lecture, which always include reading the item.
pub fn actions(scene: &Scene) -> Vec<Suggestion> {
    let mut actions = suggestions(scene);
    if !scene.is_live && actions.iter().all(|action| action.key != "r") {
        actions.insert(1, read(&Target::of(scene)));
    }
    actions
}

fn write(scene: &Scene) -> Suggestion {
    let (key, item) = &scene.subject;
    let name = shortened(&key.in_table(), 12);
    if scene.item_in_form.as_ref() == Some(&key.in_region(None)) {
        let put = Suggestion::played(text!("Write {name}", name), "w", Vec::new());
        return Suggestion { submits_form: true, ..put };
    }
    let title = match item {
        Some(item) if has_gate(key, item) => text!("Change the gate").to_owned(),
        Some(_) => text!("Update {name}", name),
        None => text!("Write {name}", name),
    };
    Suggestion::of(title, "w", Target::of(scene).put(None))
}

/// After a stale read from one replica, the same node is asked again, and waits for two.
fn read(target: &Target) -> Suggestion {
    let Scene { story, nodes, .. } = target.scene;
    let stale = story.as_ref().filter(|it| {
        matches!(it.verdict, Verdict::Stale(_)) && it.quorum() == Quorum::Read && it.needed == 1
    });
    match stale.filter(|it| !it.has_log).and_then(|it| it.coordinator) {
        Some(node) if nodes[node.index()].up && target.replicas().len() > 1 => {
            Suggestion::of(text!("Read with R = {r}", r = 2), "r", target.get_via(node, None, 2))
        }
        _ => plain_read(target),
    }
}

fn plain_read(target: &Target) -> Suggestion {
    Suggestion::of(text!("Read the item"), "r", target.get())
}

/// Lets time pass until the item in focus has expired.
fn expire(scene: &Scene) -> Option<Suggestion> {
    let item = scene.item.as_ref()?;
    let left = item.time_to_live(item.content()?)?;
    let line = run_for(Duration(left.0 + SWEPT_WITHIN.0));
    (left.0 <= 3_600_000_000).then(|| Suggestion::of(text!("Skip to its expiry"), "s", line))
}

fn failover(target: &Target) -> Suggestion {
    let node = target.replicas()[0];
    let wait = |ms| run_for(Duration::from_ms(ms));
    let acts = [
        act(
            text!("A write before the crash"),
            text!("Each write and each heartbeat renews the lease of the leader."),
            vec![target.put(None), wait(600)],
        ),
        act(
            text!("Crash leader {node}", node),
            text!("Its followers hear no heartbeats, and elect another leader."),
            vec![lines::crash(&[node]), wait(1_300)],
        ),
        act(
            text!("A write after the crash"),
            text!("The new leader holds the write until the old lease has ended."),
            vec![target.put_more(2, None)],
        ),
    ];
    Suggestion::played(text!("Cause a failover"), "c", acts.into())
}

fn crash(target: &Target) -> Suggestion {
    if target.scene.has(Capability::Log) {
        let leader = target.replicas()[0];
        let crash = Suggestion::of(
            text!("Crash leader {node}", node = leader),
            "c",
            lines::crash(&[leader]),
        );
        return if target.scene.is_live { crash } else { failover(target) };
    }
    let node = target.replicas()[target.replicas().len() - 1];
    Suggestion::of(text!("Crash replica {node}", node), "c", lines::crash(&[node]))
}

/// Replica 1 misses a write, and then answers a read alone. None if the item has one replica, or a leader.
fn stale(target: &Target) -> Option<Suggestion> {
    let (&node, rest) = target.replicas().split_first().filter(|(_, rest)| !rest.is_empty())?;
    if !target.scene.has(Capability::Quorums) {
        return None;
    }
    let (others, w) = (names(rest.iter().copied()), rest.len() as u8);
    let acts = [
        act(
            text!("Crash replica {node}", node),
            text!("{node} no longer responds. Its disk still has the item.", node),
            vec![lines::crash(&[node])],
        ),
        act(
            text!("Write with W = {w}", w),
            text!("The write reaches {others}, and succeeds. {node} misses it.", others, node),
            vec![target.put(Some(w))],
        ),
        act(
            text!("Read with R = {r}", r = 1),
            text!("{node} restarts with its old version, and this read asks only {node}.", node),
            // If it asked the others too, read repair would remove the old version at once.
            vec![lines::restart(&[node]), target.get_via(node, Some(1), 1)],
        ),
    ];
    let acts = target.recovery().into_iter().chain(acts);
    Some(Suggestion::played(text!("Cause a stale read"), "s", acts.collect()))
}
