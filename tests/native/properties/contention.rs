//! Clients that contend for two items in a cluster without faults: no request fails, the history is
//! serializable, and the table's change log has each acknowledged write once.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::sweep::Sweep;
use proptest::prelude::*;
use ringscope::base::{ClientId, Duration, RandomStream, RequestId};
use ringscope::causality::HybridTime;
use ringscope::data::{Item, Key, StreamView, TableName};
use ringscope::expression::{Placeholders, Update};
use ringscope::lab::serial::{self, Access, Effect};
use ringscope::protocol::{
    Action, Answer, Change, ClientRequest, Failure, Freshness, Overrides, PageRequest, Part, Span,
    Transacted, Transaction, Verdict, Write,
};
use ringscope::scenario::Session;
use ringscope::sim::{Alteration, Command, EventKind, TraceMode, World};
use ringscope::storage::ItemKey;

/// How often clients send a put, an update, a transaction, a strongly consistent read and a `get`.
type Mix = [u64; 5];

struct Run {
    world: World,
    random: RandomStream,
    mix: Mix,
    /// The requests without a response, each with its item.
    waiting: BTreeMap<RequestId, (usize, Access)>,
    history: Vec<Access>,
    /// The value of the last write.
    value: i64,
}

fn table() -> TableName {
    TableName::new("T").expect("a letter")
}

fn key(item: usize) -> ItemKey {
    ItemKey::new(table(), Key::from_text(["x", "y"][item]).expect("short"))
}

fn value_of(item: &Item) -> i64 {
    item.get("n").and_then(|value| value.to_json().parse().ok()).unwrap_or_default()
}

impl Run {
    fn new(seed: u64, settings: &str, mix: Mix) -> Self {
        let mut session = Session::default();
        session.run_script(&format!("cluster seed={seed} {settings}\ntable T id\n---\n")).unwrap();
        let mut world = session.end().expect("a cluster");
        world.trace_from_here(TraceMode::Answers);
        let stream = Alteration::Stream(Some(StreamView::NewAndOldImages));
        world.apply(Command::Alter(table(), stream)).unwrap();
        world.run_for(Duration::from_ms(1));
        let (random, waiting) = (RandomStream::new(seed, "clients"), BTreeMap::new());
        Self { world, random, mix, waiting, history: Vec::new(), value: 0 }
    }

    fn send(&mut self, client: ClientId) {
        self.value += 1;
        let (value, item) = (self.value, usize::from(self.random.below(4) == 0));
        let content = |item: usize, value: Option<i64>| {
            let id = ("id", key(item).key().partition().clone().into());
            Arc::new([id].into_iter().chain(value.map(|it| ("n", it.into()))).collect::<Item>())
        };
        let put = |item| Write::Put(content(item, Some(value)));
        let mut draw = self.random.below(self.mix.iter().sum());
        let kind = self
            .mix
            .iter()
            .position(|share| draw.checked_sub(*share).inspect(|rest| draw = *rest).is_none());
        let mut access = Access { began: self.world.now().0, ..Access::default() };
        let action = match kind.expect("the draw is below the sum") {
            0 => Action::Write(put(item), None),
            1 => {
                let values = Some(vec![(":n".into(), value.into())]);
                let update =
                    Update::parse("SET n = :n", &mut Placeholders::new(None, values).unwrap());
                Action::Write(
                    Write::Update { update: update.unwrap(), key: content(item, None) },
                    None,
                )
            }
            2 => {
                access.effects = [Effect::Set(Some(value)); 2];
                let change = |item| Change { condition: None, write: put(item) };
                let parts = [0, 1].map(|item| Part { key: key(item), change: change(item) }).into();
                Action::Transact(Arc::new(Transaction { parts, token: None }))
            }
            3 => {
                access.is_get = true;
                Action::GetConsistent
            }
            _ => Action::Get,
        };
        if action.is_write() {
            access.effects[item] = Effect::Set(Some(value));
        }
        let overrides = Overrides::default();
        let request = ClientRequest { client, key: key(item), action, overrides, context: None };
        let request = self.world.apply(Command::Request(Arc::new(request))).unwrap().unwrap();
        self.waiting.insert(request, (item, access));
    }

    /// Performs a step. Returns the clients that it has answered.
    fn step(&mut self) -> Vec<ClientId> {
        assert!(self.world.step());
        let mut answered = Vec::new();
        for event in self.world.take_events(Vec::new()) {
            let EventKind::Answered { request, client, answer, .. } = event.kind else { continue };
            let Some((item, mut access)) = self.waiting.remove(&request) else { continue };
            answered.push(client);
            access.ended = Some(event.at.0);
            match answer {
                Answer::Written { .. } => {}
                Answer::Read { .. } if !access.is_get => continue,
                Answer::Read { item: found, .. } | Answer::Changed { before: found, .. } => {
                    access.found[item] = Some(found.as_deref().map(value_of));
                }
                Answer::Failed(Failure::Locked) => continue,
                Answer::Transacted(outcome) => match &*outcome {
                    Transacted::Written { items, .. } => {
                        access.found = [0, 1].map(|at| Some(items[at].0.as_deref().map(value_of)));
                    }
                    Transacted::Cancelled(verdicts)
                        if !verdicts.iter().any(|it| matches!(it, Verdict::Failed(_))) =>
                    {
                        continue;
                    }
                    outcome => panic!("{request}: {outcome}"),
                },
                answer => panic!("{request}: {answer:?}"),
            }
            self.history.push(access);
        }
        answered
    }

    /// Each client sends a request as soon as it has the last response, until there are so many.
    fn contend(&mut self, clients: u16, requests: i64) {
        for client in 0..clients {
            self.send(ClientId(client));
            // No request is answered as soon as this.
            let gap = self.random.below(600 / u64::from(clients));
            self.world.run_for(Duration(gap));
        }
        while !self.waiting.is_empty() {
            for client in self.step() {
                if self.value < requests {
                    self.send(client);
                }
            }
        }
    }

    /// Returns the values that an item has had, as a stream reads them, in ascending order.
    fn logged(&mut self, item: usize) -> Vec<i64> {
        let page = PageRequest {
            source: table(),
            span: Span::Segment { number: 0, of: 1 },
            reverse: false,
            after: None,
            limit: u32::MAX,
            bytes: PageRequest::MOST_BYTES,
            freshness: Freshness::Since(HybridTime::default()),
            local: None,
        };
        let request = ClientRequest::of_page(ClientId(0), page).unwrap();
        self.world.apply(Command::Request(Arc::new(request))).unwrap();
        self.world.run_until_idle();
        let page =
            self.world.take_events(Vec::new()).into_iter().find_map(|event| match event.kind {
                EventKind::Answered { answer: Answer::Page(page), .. } => Some(page),
                _ => None,
            });
        let page = page.expect("it is answered");
        let of_item = page.items.iter().filter(|(other, _)| *other == key(item));
        let mut values: Vec<i64> = of_item.map(|(_, item)| value_of(item)).collect();
        // A lock has the old value, which is none at first.
        values.dedup();
        values.retain(|value| *value > 0);
        values.sort();
        values
    }

    fn check_log(&mut self) {
        for item in 0..2 {
            let set = self.history.iter().filter_map(|access| match access.effects[item] {
                Effect::Set(value) => value,
                _ => None,
            });
            let mut written: Vec<i64> = set.collect();
            written.sort();
            assert_eq!(self.logged(item), written, "the changes of {}", key(item));
        }
    }
}

fn settings() -> impl Strategy<Value = &'static str> {
    prop::sample::select(
        &["", "timestamps=arrival", "nodes=3", "coordinator=any", "n=5 r=3 w=3"][..],
    )
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(Sweep::Large.count(2_000)))]

    #[test]
    fn the_first_requests_about_an_item_take_effect_once(
        seed: u64,
        settings in settings(),
        clients in 2..8_u16,
        mix in [1..4_u64, 0..4_u64, 0..3_u64, 0..2_u64, 0..2_u64],
    ) {
        let mut run = Run::new(seed, settings, mix);
        run.contend(clients, 16);
        prop_assert_eq!(serial::check(&run.history), Ok(()));
        run.check_log();
    }
}

#[test]
fn no_client_of_a_busy_item_runs_into_its_timeout() {
    for (seed, clients) in [4, 8, 16, 64].into_iter().cycle().take(12).enumerate() {
        let mut run = Run::new(seed as u64, "", [2, 4, 0, 1, 1]);
        run.contend(clients, 3_000);
        run.check_log();
    }
}
