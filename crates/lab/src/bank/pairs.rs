//! Checks that transactions are serializable together with plain writes, conditions, updates and
//! reads. All of these go to a pair of items.
//!
//! A run is divided into time slots of a few round trips. Every third slot has the bank's payments.
//! The next slot uses a new pair, because an item's first round of consensus can race with plain
//! writes. The third slot always uses pair 0, which so meets all faults of the run.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::{item_with, key_in};
use crate::Plan;
use crate::serial::{self, Access, Effect, Value};
use ringscope_engine::base::{RandomStream, RequestId, VirtualTime};
use ringscope_engine::data::Item;
use ringscope_engine::expression::{Placeholders, Update};
use ringscope_engine::protocol::{
    Action, Answer, Change, Condition, Guard, Part, Transacted, Transaction, Write,
};
use ringscope_engine::sim::{Command, Guarantees, World};
use ringscope_engine::storage::ItemKey;

/// The length of a slot, in typical message delays.
const SLOT: u64 = 24;
/// The most open requests about one pair. The time of the check grows exponentially with it.
const MOST_WAITING: usize = 10;

/// A request about a pair, before its response.
pub(super) struct Asked {
    pair: u64,
    /// The item of the pair, 0 or 1. A transaction uses both.
    item: usize,
    access: Access,
}

pub(super) struct Pairs<'a> {
    plan: &'a Plan,
    /// Whether the plan sends plain writes. It does so only if its settings promise their order.
    pub has_plain_writes: bool,
    /// The number of requests so far. Each request writes its own number as the value.
    drawn: i64,
    asked: BTreeMap<RequestId, Asked>,
    /// The requests that have their response, by pair.
    histories: BTreeMap<u64, Vec<Access>>,
}

impl<'a> Pairs<'a> {
    pub fn new(plan: &'a Plan) -> Self {
        let sets_clock = plan.commands().any(|it| matches!(it, Command::SetClock { .. }));
        let guarantees = Guarantees { has_wrong_clock: sets_clock, ..Guarantees::new(plan.config) };
        let has_plain_writes =
            guarantees.rounds_meet_plain_writes() && guarantees.orders_plain_writes();
        Self {
            plan,
            has_plain_writes,
            drawn: 0,
            asked: BTreeMap::new(),
            histories: BTreeMap::new(),
        }
    }

    /// Draws the request for this time, or returns `None` in a slot for payments or if too many
    /// requests are open. The request depends only on the seed and the time, so shrinking a plan
    /// does not change it.
    pub fn draw(&mut self, now: VirtualTime) -> Option<(ItemKey, Action, Asked)> {
        let slot = now.0 / (SLOT * self.plan.config.network.typical_us());
        let pair = [None, Some(slot), Some(0)][(slot % 3) as usize]?;
        if self.asked.values().filter(|asked| asked.pair == pair).count() >= MOST_WAITING {
            return None;
        }
        let mut stream = RandomStream::new(self.plan.config.seed ^ now.0, "pairs");
        let item = stream.below(2) as usize;
        let keys = self.keys(pair);
        self.drawn += 1;
        let value = self.drawn;
        let mut access = Access { began: now.0, ..Access::default() };
        let plain = (!self.has_plain_writes).then_some(Guard::ReturnItems);
        let mut single = |write, value, guard| {
            access.effects[item] = Effect::Set(value);
            Action::Write(write, guard)
        };
        let key = &keys[item];
        let action = match stream.below(16) {
            0..4 => single(put(key, value), Some(value), plain),
            4 => single(Write::Delete, None, plain),
            5..7 => single(update(key, value), Some(value), None),
            7 => {
                access.found[item] = Some(None);
                single(put(key, value), Some(value), Some(Guard::Version(Condition::Absent)))
            }
            8 => {
                access.is_get = true;
                Action::GetConsistent
            }
            kind => {
                let write = |key| match kind {
                    9..11 => put(key, value),
                    11 => update(key, value),
                    _ => Write::Keep,
                };
                if kind < 12 {
                    access.effects = [Effect::Set(Some(value)); 2];
                }
                let change = |key| Change { condition: None, write: write(key) };
                let parts = keys.iter().map(|key| Part { key: key.clone(), change: change(key) });
                Action::Transact(Arc::new(Transaction { parts: parts.collect(), token: None }))
            }
        };
        Some((keys[item].clone(), action, Asked { pair, item, access }))
    }

    pub fn begin(&mut self, request: RequestId, asked: Asked) {
        self.asked.insert(request, asked);
    }

    /// Records a response, if it is to a request about a pair.
    pub fn end(&mut self, request: RequestId, answer: &Answer, now: VirtualTime) {
        let Some(Asked { pair, item, mut access }) = self.asked.remove(&request) else { return };
        access.ended = Some(now.0);
        match answer {
            Answer::Written { .. } => {}
            Answer::Changed { before: found, .. } | Answer::Read { item: found, .. } => {
                access.found[item] = Some(value_of(found));
            }
            Answer::ConditionFailed { item: found, .. } => {
                access.found[item] = Some(value_of(found));
                access.effects = Default::default();
            }
            Answer::Failed(failure) if failure.leaves_write_unknown() => access.ended = None,
            Answer::Transacted(outcome) => match &**outcome {
                Transacted::Written { items, .. } => {
                    access.found = [0, 1].map(|item| Some(value_of(&items[item].0)));
                }
                Transacted::Read(items) => {
                    access.found = [0, 1].map(|item| Some(value_of(&items[item])));
                }
                _ => return,
            },
            // A refused write is left out of the history. So the check fails if a read returns its
            // value.
            _ => return,
        }
        self.histories.entry(pair).or_default().push(access);
    }

    /// Checks each history, with the values of a world at rest as its last read.
    ///
    /// # Errors
    /// A description of the first wrong history.
    pub fn check(&mut self, world: &World) -> Result<(), String> {
        for (pair, mut history) in std::mem::take(&mut self.histories) {
            let stored = |key: ItemKey| {
                let held = world.replicas(&key).into_iter().find_map(|replica| replica.held);
                Some(held.and_then(|held| value_of(&held.newest().item)))
            };
            let (began, found) = (world.now().0, self.keys(pair).map(stored));
            history.push(Access { began, ended: Some(began), found, ..Access::default() });
            serial::check(&history)
                .map_err(|wrong| format!("the history of x{pair} and y{pair} {wrong}"))?;
        }
        Ok(())
    }

    fn keys(&self, pair: u64) -> [ItemKey; 2] {
        ["x", "y"].map(|name| key_in(self.plan, &format!("{name}{pair}")))
    }
}

fn put(key: &ItemKey, value: i64) -> Write {
    Write::Put(item_with(key, [("n", value.into())]))
}

fn update(key: &ItemKey, value: i64) -> Write {
    let values = Some(vec![(":n".into(), value.into())]);
    let mut values = Placeholders::new(None, values).expect("they are values");
    let update = Update::parse("SET n = :n", &mut values).expect("an update");
    Write::Update { update, key: item_with(key, []) }
}

fn value_of(item: &Option<Arc<Item>>) -> Value {
    item.as_deref().map(|item| super::check::number(Some(item), "n"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringscope_engine::base::{ClientId, Duration, Mutation, NodeId, with_mutation};
    use ringscope_engine::protocol::MessageKind;
    use ringscope_engine::sim::{ClusterConfig, EventKind};

    /// C misses a transaction's lock of x, and coordinates a put of x. Then y is written, and only
    /// after that the transaction locks y. Random runs meet this too rarely for a test.
    fn replace_a_lock() -> Result<(), String> {
        let plan = Plan::still(ClusterConfig { nodes: 3, ..ClusterConfig::default() });
        let (mut world, mut pairs) = (World::new(plan.config).unwrap(), Pairs::new(&plan));
        let keys = pairs.keys(0);
        let mut send = |world: &mut World, item: usize, action, effects| {
            let request = Command::plain_request(ClientId(0), keys[item].clone(), action);
            let access = Access { began: world.now().0, effects, ..Access::default() };
            let request = world.apply(request).unwrap().unwrap();
            pairs.begin(request, Asked { pair: 0, item, access });
        };
        world.apply(Command::DefineTable(plan.schema())).unwrap();
        world.apply(Command::Crash(NodeId(2))).unwrap();
        let change = |key| Change { condition: None, write: put(key, 1) };
        let parts = keys.iter().map(|key| Part { key: key.clone(), change: change(key) }).collect();
        let both = Action::Transact(Arc::new(Transaction { parts, token: None }));
        send(&mut world, 0, both, [Effect::Set(Some(1)); 2]);
        // Request 1 writes the ledger, and request 2 locks y.
        let lock_of_y = |kind: &EventKind| match kind {
            EventKind::Sent { message, request: Some(RequestId(2)), kind, .. } => {
                (*kind == MessageKind::Request).then_some(*message)
            }
            _ => None,
        };
        let message = loop {
            world.step();
            if let Some(message) = world.trace().events().iter().find_map(|it| lock_of_y(&it.kind))
            {
                break message;
            }
        };
        world.apply(Command::Delay { message, by: Duration::from_ms(500) }).unwrap();
        world.run_for(Duration::from_ms(10));
        world.apply(Command::Restart(NodeId(2))).unwrap();
        // The client's requests enter at B, C and A.
        for (item, value) in [(1, 2), (0, 3), (1, 4)] {
            let mut effects = [Effect::Keep; 2];
            effects[item] = Effect::Set(Some(value));
            send(&mut world, item, Action::Write(put(&keys[item], value), None), effects);
            world.run_for(Duration::from_ms(50));
        }
        world.run_until_idle();
        for event in world.trace().events() {
            if let EventKind::Answered { request, answer, .. } = &event.kind {
                pairs.end(*request, answer, event.at);
            }
        }
        pairs.check(&world)
    }

    #[test]
    fn a_plain_write_that_replaces_a_lock_is_caught() {
        assert_eq!(replace_a_lock(), Ok(()));
        let wrong = with_mutation(Mutation::LocksNotConfirmed, replace_a_lock);
        assert_eq!(wrong, Err("the history of x0 and y0 is not serializable".to_owned()));
    }
}
