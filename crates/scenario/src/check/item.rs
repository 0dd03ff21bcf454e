//! The requests about one item, as operations on its states.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::{Begun, Requests};
use ringscope_engine::base::RequestId;
use ringscope_engine::causality::Stamp;
use ringscope_engine::data::{Item, Resolution};
use ringscope_engine::protocol::{
    Action, Answer, ClientRequest, Condition, Part, Transacted, Verdict,
};
use ringscope_engine::storage::ItemKey;
use ringscope_engine::travel::History;
use ringscope_linearizability::{Kind, Operation, State};

/// An item as a request found or left it; `None` if there was none.
type Content = Option<Arc<Item>>;

/// No item.
const ABSENT: State = State(0);
/// Maximum length of an item in the report, in characters.
const MAX_SHOWN: usize = 48;

/// The effect of a request on one item.
enum Effect {
    Found(Content),
    Wrote(Content),
    Replaced(Content, Content),
    /// It replaced the version with this stamp.
    ReplacedVersion(Stamp, Content),
}

/// The operations on one item.
#[derive(Default)]
pub struct ItemHistory {
    pub operations: Vec<Operation>,
    /// The request of each operation; `None` for one that stands for something else.
    pub requests: Vec<Option<RequestId>>,
    pub start: State,
    /// The item in each state.
    contents: Vec<Content>,
    /// The states by their items in JSON, and by the stamps of versions.
    numbers: BTreeMap<String, State>,
    versions: BTreeMap<Stamp, State>,
}

/// Returns the operations on each item. `weak`: whether reads that are not strongly consistent
/// count.
pub fn histories(
    history: &History,
    requests: &Requests,
    is_wanted: impl Fn(&ItemKey) -> bool,
    weak: bool,
) -> BTreeMap<ItemKey, ItemHistory> {
    let world = history.world();
    let is_register = |key: &ItemKey| {
        let schema = world.table(key.table());
        schema.is_some_and(|schema| schema.resolution == Resolution::LastWriterWins)
    };
    let mut items: BTreeMap<ItemKey, ItemHistory> = BTreeMap::new();
    let mut effects = Vec::new();
    for (request, begun) in requests {
        if !weak && begun.client_request.action == Action::Get {
            continue;
        }
        for (key, effect) in effects_of(begun) {
            let key = key.in_region(None);
            if is_wanted(&key) && is_register(&key) {
                items.entry(key.clone()).or_default().learn(begun, &effect);
                effects.push((*request, key, effect));
            }
        }
    }
    for (key, contents) in history.first_contents() {
        if let Some(item) = items.get_mut(&key) {
            item.start = item.state(contents.first().cloned());
        }
    }
    for (request, key, effect) in effects {
        if let Some(item) = items.get_mut(&key) {
            item.add(request, &requests[&request], effect);
        }
    }
    for (key, item) in &mut items {
        let schema = world.table(key.table());
        item.explain_unknown_versions(schema.is_some_and(|schema| schema.expiry.is_some()));
    }
    items
}

/// Returns the items that a request was about, with its effect on each.
fn effects_of(begun: &Begun) -> Vec<(ItemKey, Effect)> {
    let client_request = &*begun.client_request;
    let one = |effect: Effect| vec![(client_request.key.clone(), effect)];
    match begun.answer.as_ref().map(|(_, answer)| answer) {
        Some(Answer::Read { item, .. } | Answer::ConditionFailed { item, .. }) => {
            one(Effect::Found(item.clone()))
        }
        Some(Answer::Written { .. }) => one(written(&client_request.action)),
        Some(Answer::Changed { before, after, .. }) => {
            one(Effect::Replaced(before.clone(), after.clone()))
        }
        Some(Answer::Page(page)) => match &client_request.action {
            // Others, and indexes, may lag behind.
            Action::Page(asked) if asked.is_consistent() && asked.source.as_index().is_none() => {
                let found = page.items.iter();
                found.map(|(key, item)| (key.clone(), Effect::Found(Some(item.clone())))).collect()
            }
            _ => Vec::new(),
        },
        Some(Answer::Transacted(done)) => transacted(&client_request.action, done),
        Some(Answer::Failed(failure)) if !failure.leaves_write_unknown() => Vec::new(),
        Some(Answer::Failed(_)) | None => match &client_request.action {
            Action::Transact(transaction) => {
                let parts = transaction.parts.iter();
                let known = parts.filter(|part| part.change.write.replaces_whole_item());
                let written = |part: &Part| Effect::Wrote(part.change.write.item().cloned());
                known.map(|part| (part.key.clone(), written(part))).collect()
            }
            Action::Write(write, _) if write.replaces_whole_item() => {
                one(written(&client_request.action))
            }
            _ => Vec::new(),
        },
        Some(Answer::Siblings { .. } | Answer::Rejected { .. }) => Vec::new(),
    }
}

/// Returns the effect of a put or delete that succeeded, or may have.
fn written(action: &Action) -> Effect {
    let content = action.item().cloned();
    match (action, action.condition()) {
        (_, Some(Condition::VersionIs(stamp))) => Effect::ReplacedVersion(stamp, content),
        (_, Some(Condition::Absent)) => Effect::Replaced(None, content),
        _ => Effect::Wrote(content),
    }
}

fn transacted(action: &Action, done: &Transacted) -> Vec<(ItemKey, Effect)> {
    let Action::Transact(transaction) = action else { return Vec::new() };
    let keys = transaction.parts.iter().map(|part| part.key.clone());
    match done {
        Transacted::Written { items, .. } => {
            let replaced = items.iter().cloned();
            keys.zip(replaced.map(|(before, after)| Effect::Replaced(before, after))).collect()
        }
        Transacted::Read(items) => keys.zip(items.iter().cloned().map(Effect::Found)).collect(),
        Transacted::Cancelled(verdicts) => {
            let found = keys.zip(verdicts).filter_map(|(key, verdict)| match verdict {
                Verdict::ConditionFalse(item) => Some((key, Effect::Found(item.clone()))),
                _ => None,
            });
            found.collect()
        }
        _ => Vec::new(),
    }
}

impl ItemHistory {
    /// Returns the state with this content.
    fn state(&mut self, content: Content) -> State {
        if self.contents.is_empty() {
            self.contents.push(None);
        }
        let Some(item) = content else { return ABSENT };
        let next = State(self.contents.len() as u32);
        let number = *self.numbers.entry(item.to_json()).or_insert(next);
        if number == next {
            self.contents.push(Some(item));
        }
        number
    }

    /// Records the content of the version that a response names.
    fn learn(&mut self, begun: &Begun, effect: &Effect) {
        let stamp = match &begun.answer {
            Some((_, Answer::Written { stamp } | Answer::Changed { stamp, .. })) => Some(*stamp),
            Some((_, Answer::Read { stamp, .. } | Answer::ConditionFailed { stamp, .. })) => *stamp,
            _ => None,
        };
        let (Effect::Found(content)
        | Effect::Wrote(content)
        | Effect::Replaced(_, content)
        | Effect::ReplacedVersion(_, content)) = effect;
        let state = self.state(content.clone());
        if let Some(stamp) = stamp {
            self.versions.insert(stamp, state);
        }
    }

    fn add(&mut self, request: RequestId, begun: &Begun, effect: Effect) {
        let kind = match effect {
            Effect::Found(content) => Kind::Read(self.state(content)),
            Effect::Wrote(content) => Kind::Write(self.state(content)),
            Effect::Replaced(from, to) => Kind::Swap { from: self.state(from), to: self.state(to) },
            Effect::ReplacedVersion(stamp, content) => {
                let to = self.state(content);
                match self.versions.get(&stamp) {
                    Some(from) => Kind::Swap { from: *from, to },
                    None => Kind::Write(to),
                }
            }
        };
        let ended = match &begun.answer {
            None | Some((_, Answer::Failed(_))) => None,
            Some((ended, _)) => Some(ended.0),
        };
        self.operations.push(Operation { began: begun.began.0, ended, kind });
        self.requests.push(Some(request));
    }

    /// Adds a write at an unknown time for each state that was found, but that no request made.
    fn explain_unknown_versions(&mut self, expires: bool) {
        let mut made = vec![false; self.contents.len().max(1)];
        made[self.start.0 as usize] = true;
        let mut found = Vec::new();
        for operation in &self.operations {
            if let Kind::Write(state) | Kind::Swap { to: state, .. } = operation.kind {
                made[state.0 as usize] = true;
            }
            if let Kind::Read(state) | Kind::Swap { from: state, .. } = operation.kind {
                found.push(state);
            }
        }
        found.retain(|state| !made[state.0 as usize] || expires && *state == ABSENT);
        for state in found {
            self.operations.push(Operation { began: 0, ended: None, kind: Kind::Write(state) });
            self.requests.push(None);
        }
    }

    /// Says what a request did, and the item that it found or wrote.
    pub fn words(&self, client_request: &ClientRequest, kind: Kind) -> String {
        let verb = client_request.action.verb();
        let (Kind::Read(state) | Kind::Write(state) | Kind::Swap { to: state, .. }) = kind else {
            return verb.to_owned();
        };
        let is_read = matches!(kind, Kind::Read(_));
        let shown = match &self.contents[state.0 as usize] {
            Some(item) => item.to_json(),
            None if is_read => "item not found".to_owned(),
            None => return verb.to_owned(),
        };
        let short: String = shown.chars().take(MAX_SHOWN).collect();
        let more = if short.len() < shown.len() { "…" } else { "" };
        let refused =
            if is_read && client_request.action.is_write() { ", condition failed:" } else { "" };
        format!("{verb}{refused} {short}{more}")
    }
}
