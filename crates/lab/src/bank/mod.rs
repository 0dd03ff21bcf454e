//! Runs with transactions: money moves between accounts, under the same faults as in other
//! runs, and the transaction coordinators crash too.
//!
//! ```text
//!   payment 7 of 30 from a to c, one transaction:     a look, one transactional read:
//!     a          has − 30, count + 1, if has ≥ 30        a, b, c, d, e, f: the money of each
//!     c          has + 30, count + 1                     account, and the number of its payments
//!     receipt 7  from a, to c, amount 30
//! ```
//!
//! So every *look* must find the same total of money. The counts show which payments it includes:
//! at least all those that were confirmed before it began. At rest, the balance of each account
//! must match the receipts. Some payments are sent again with the same token, and must be carried
//! out only once.
//!
//! The plan is that of an ordinary run, in which every read is replaced by a look, and every other
//! request by a payment. In between, transactions meet all other requests on [`pairs`] of items.

mod check;
mod pairs;

use std::collections::BTreeMap;
use std::sync::Arc;

use self::pairs::Pairs;
use super::check::why_not_at_rest;
use super::ending::{
    End, Purpose, add_to_digest, catch_panic, check_snapshot, healing, lost_by, partitions_survive,
    violation,
};
use super::{Coverage, Invariant, Plan, PlannedRequest, Situation, Step, Violation};
use ringscope_engine::base::{ClientId, Duration, EventSeq, NodeId, RequestId, VirtualTime};
use ringscope_engine::data::{AttributeValue, Item, Key};
use ringscope_engine::expression::{Condition, Placeholders, Update};
use ringscope_engine::protocol::{
    Action, Answer, Capability, Change, Condition as Expected, Guard, Part, Token, Transacted,
    Transaction, Verdict, Write,
};
use ringscope_engine::sim::{ClusterConfig, Command, Event, EventKind, World};
use ringscope_engine::storage::ItemKey;

const ACCOUNTS: usize = Plan::KEYS as usize;
/// The money of each account at the beginning.
const INITIAL_BALANCE: i64 = 100;
/// One of this many payments is sent a second time.
const REPEATED_EVERY: usize = 5;

/// A value for each account.
type PerAccount = [i64; ACCOUNTS];

/// Returns the key of an item that is no account.
fn key_in(plan: &Plan, id: &str) -> ItemKey {
    ItemKey::new(plan.key(0).table().clone(), Key::from_text(id).expect("it is short"))
}

/// Returns the item with this key and these other attributes.
fn item_with(
    key: &ItemKey,
    attributes: impl IntoIterator<Item = (&'static str, AttributeValue)>,
) -> Arc<Item> {
    Arc::new([("id", key.key().partition().clone().into())].into_iter().chain(attributes).collect())
}

/// The responses to a payment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Responses {
    is_done: bool,
    /// Number of times that it was sent without a known result.
    unknown: u32,
}

struct Payment {
    from: usize,
    to: usize,
    amount: i64,
    responses: Responses,
}

enum Pending {
    Payment(usize),
    /// `least`: the number of payments of each account that were known to be done when the look
    /// began.
    Look {
        least: PerAccount,
    },
}

pub(super) struct BankRun<'a> {
    plan: &'a Plan,
    purpose: Purpose,
    world: World,
    next_event: EventSeq,
    /// The events of the last step, whose memory is used again.
    events: Vec<Event>,
    pending: BTreeMap<RequestId, Pending>,
    payments: Vec<Payment>,
    pairs: Pairs<'a>,
    /// By account: payments that a response has confirmed.
    confirmed: PerAccount,
    /// By account: the highest number of payments that a look has returned.
    seen: PerAccount,
    /// Nodes that have lost their disk and are not rebuilt.
    lost: Vec<NodeId>,
    coverage: Coverage,
    answers: u64,
}

impl<'a> BankRun<'a> {
    pub fn new(plan: &'a Plan, purpose: Purpose) -> Self {
        Self {
            plan,
            purpose,
            world: purpose.world(plan),
            next_event: EventSeq::default(),
            events: Vec::new(),
            pending: BTreeMap::new(),
            payments: Vec::new(),
            pairs: Pairs::new(plan),
            confirmed: PerAccount::default(),
            seen: PerAccount::default(),
            lost: Vec::new(),
            coverage: Coverage::default(),
            answers: 0,
        }
    }

    pub fn run_to_end(mut self) -> End {
        let verdict = catch_panic(&mut self, Self::carry_out, |run| &run.world);
        let Self { coverage, answers, world, .. } = self;
        End { verdict, coverage, answers, world }
    }

    fn fails(&self, invariant: Invariant, what: impl Into<String>) -> Violation {
        violation(&self.world, invariant, what)
    }

    fn give(&mut self, command: Command) -> Option<RequestId> {
        self.world.apply(command).ok().flatten()
    }

    fn carry_out(&mut self) -> Result<(), Violation> {
        self.give(Command::DefineTable(self.plan.schema()));
        self.open_accounts();
        for (at, step) in &self.plan.steps {
            self.advance_to(*at)?;
            match step {
                Step::Ask { client, key, planned, .. } => {
                    self.ask(*client, usize::from(*key), *planned)
                }
                Step::Fault(command) => self.begin_fault(command),
            }
        }
        self.advance_to(self.plan.heal_at.max(self.world.now()))?;
        check_snapshot(&self.world, self.purpose)?;
        for command in healing(&self.world) {
            self.give(command);
        }
        self.settle()?;
        self.check_accounts()?;
        self.coverage.add_if(self.pairs.has_plain_writes, Situation::TransactionsBesidePlain);
        let checked = self.pairs.check(&self.world);
        checked.map_err(|what| self.fails(Invariant::TransactionSerializable, what))
    }

    /// Creates the accounts, by consensus rounds like everything here: a round may miss a plain
    /// write.
    fn open_accounts(&mut self) {
        // On a slow network a round may time out, so this repeats until all accounts exist.
        let mut missing: Vec<u8> = (0..Plan::KEYS).collect();
        while !missing.is_empty() {
            for &number in &missing {
                let balance = [("has", INITIAL_BALANCE.into()), ("count", 0.into())];
                let write = Write::Put(item_with(&self.plan.key(number), balance));
                let action = Action::Write(write, Some(Guard::Version(Expected::Absent)));
                self.request(ClientId(0), self.plan.key(number), action);
            }
            self.world.run_until_idle();
            let stored: Vec<&ItemKey> = self.world.stored().map(|(_, key, _)| key).collect();
            missing.retain(|number| !stored.contains(&&self.plan.key(*number)));
        }
    }

    fn request(&mut self, client: ClientId, key: ItemKey, action: Action) -> RequestId {
        self.give(Command::plain_request(client, key, action)).expect("every request is possible")
    }

    fn transact(&mut self, client: ClientId, parts: Vec<Part>, token: Option<Token>) -> RequestId {
        let key = parts[0].key.clone();
        self.request(client, key, Action::Transact(Arc::new(Transaction { parts, token })))
    }

    fn ask(&mut self, client: ClientId, account: usize, planned: PlannedRequest) {
        if let Some((key, action, asked)) = self.pairs.draw(self.world.now()) {
            let request = self.request(client, key, action);
            return self.pairs.begin(request, asked);
        }
        let is_look = matches!(
            planned,
            PlannedRequest::Get
                | PlannedRequest::GetConsistent
                | PlannedRequest::Page { .. }
                | PlannedRequest::Past { .. }
        );
        if is_look {
            let keep = || Change { condition: None, write: Write::Keep };
            let part = |number| Part { key: self.plan.key(number), change: keep() };
            let parts = (0..Plan::KEYS).map(part).collect();
            let request = self.transact(client, parts, None);
            let least = std::array::from_fn(|at| self.confirmed[at].max(self.seen[at]));
            self.pending.insert(request, Pending::Look { least });
            return;
        }
        let number = self.payments.len();
        let draw = (number as u64 + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32;
        let to = (account + 1 + draw as usize % (ACCOUNTS - 1)) % ACCOUNTS;
        let amount = 1 + (draw / 8 % 60) as i64;
        self.payments.push(Payment { from: account, to, amount, responses: Responses::default() });
        self.send(client, number);
        if number % REPEATED_EVERY == REPEATED_EVERY - 1 {
            self.send(client, number - number % 3);
        }
    }

    /// Sends a payment, for the first time or again.
    fn send(&mut self, client: ClientId, number: usize) {
        let Payment { from, to, amount, .. } = self.payments[number];
        let receipt = key_in(self.plan, &format!("receipt {number}"));
        let [from_key, to_key] = [from, to].map(|account| Plan::name(account as u8).into());
        let content = [("from", from_key), ("to", to_key), ("amount", amount.into())];
        let write = Write::Put(item_with(&receipt, content));
        let receipt = Part { key: receipt, change: Change { condition: None, write } };
        let parts = vec![self.change(from, -amount), self.change(to, amount), receipt];
        let token = Token::new(&format!("transfer {number}"), number.to_string().as_bytes());
        let request = self.transact(client, parts, Some(token));
        self.payments[number].responses.unknown += 1;
        self.pending.insert(request, Pending::Payment(number));
    }

    /// Adds an amount to an account. If it is negative, the account must have that much.
    fn change(&self, account: usize, amount: i64) -> Part {
        let values = || vec![(":a".into(), amount.into()), (":1".into(), 1.into())];
        let placeholders = |values| Placeholders::new(None, Some(values)).expect("they are values");
        let text = "SET has = has + :a, #c = #c + :1";
        let names = Some(vec![("#c".into(), "count".into())]);
        let mut named = Placeholders::new(names, Some(values())).expect("they are values");
        let update = Update::parse(text, &mut named).expect("an update");
        let least = vec![(":least".into(), (-amount).into())];
        let condition = Condition::parse("has >= :least", &mut placeholders(least));
        let condition = (amount < 0).then(|| condition.expect("a condition"));
        let key = self.plan.key(account as u8);
        let write = Write::Update { update, key: item_with(&key, []) };
        Part { key, change: Change { condition, write } }
    }

    /// Starts a fault. A node may lose its disk only if all writes tolerate one more loss.
    fn begin_fault(&mut self, command: &Command) {
        // The losses at a later time are unknown, so a scheduled wipe is carried out now or not at
        // all.
        let command = match command {
            Command::Schedule { command, .. } if lost_by(command).is_some() => &**command,
            command => command,
        };
        if self.plan.config.modes.has(Capability::Partitions) {
            if lost_by(command).is_some_and(|node| !partitions_survive(&self.world, node)) {
                return;
            }
        } else if let Some(node) = lost_by(command) {
            let statuses = self.world.node_statuses();
            let is_lost = |node: &NodeId| {
                statuses.iter().any(|status| status.node == *node && !(status.whole && status.up))
            };
            self.lost.retain(is_lost);
            let others = self.lost.iter().filter(|lost| **lost != node).count();
            let ClusterConfig { n, w, .. } = self.plan.config;
            let votes = if self.pairs.has_plain_writes { w } else { w.max(n / 2 + 1) };
            if others + 1 >= usize::from(votes) {
                return;
            }
            self.lost.push(node);
        }
        self.give(command.clone());
    }

    fn advance_to(&mut self, at: VirtualTime) -> Result<(), Violation> {
        self.world.run_until(at);
        let buffer = std::mem::take(&mut self.events);
        let events = self.purpose.events(&mut self.world, &mut self.next_event, buffer);
        for event in &events {
            if let EventKind::Answered { request, answer, .. } = &event.kind {
                add_to_digest(&mut self.answers, event.at.0 ^ request.0 << 40);
                self.pairs.end(*request, answer, event.at);
                if let Some(pending) = self.pending.remove(request) {
                    self.take_answer(&pending, answer)?;
                }
            }
        }
        self.events = events;
        Ok(())
    }

    fn take_answer(&mut self, pending: &Pending, answer: &Answer) -> Result<(), Violation> {
        let outcome = match answer {
            Answer::Transacted(outcome) => &**outcome,
            // The result is unknown, or the transaction was never started.
            Answer::Failed(failure) => {
                if let Pending::Payment(number) = pending
                    && !failure.leaves_write_unknown()
                {
                    self.payments[*number].responses.unknown -= 1;
                }
                return Ok(());
            }
            answer => unreachable!("a transaction returned {answer:?}"),
        };
        if let Transacted::Cancelled(verdicts) = outcome {
            self.coverage.add(Situation::TransactionCancelled);
            let is_locked = verdicts.contains(&Verdict::Locked);
            self.coverage.add_if(is_locked, Situation::TransactionsMet);
        }
        match (pending, outcome) {
            (Pending::Payment(number), outcome) => self.record_payment(*number, outcome),
            (Pending::Look { least }, Transacted::Read(items)) => self.check_look(least, items)?,
            _ => {}
        }
        Ok(())
    }

    fn record_payment(&mut self, number: usize, outcome: &Transacted) {
        let Payment { from, to, responses, .. } = &mut self.payments[number];
        match outcome {
            Transacted::Written { .. } | Transacted::Repeated => {
                let is_repeated = *outcome == Transacted::Repeated;
                self.coverage.add_if(is_repeated, Situation::TransactionRepeated);
                self.coverage.add(Situation::TransactionDone);
                responses.unknown -= 1;
                if !std::mem::replace(&mut responses.is_done, true) {
                    self.confirmed[*from] += 1;
                    self.confirmed[*to] += 1;
                }
            }
            Transacted::Cancelled(_) => responses.unknown -= 1,
            // It may still be done later.
            _ => {}
        }
    }

    /// Waits until all transactions have ended and the cluster is at rest.
    fn settle(&mut self) -> Result<(), Violation> {
        let slice = Duration(4 * self.plan.config.timeout.0 + 100_000);
        let end = self.world.now() + self.plan.patience() + Duration(40 * slice.0);
        loop {
            self.advance_to(self.world.now() + slice)?;
            let locked = self.world.stored().find(|(_, _, held)| held.newest().lock().is_some());
            let locked = locked.map(|(node, key, _)| format!("{node} has {key} locked"));
            let is_locked = locked.is_some();
            match locked.or_else(|| why_not_at_rest(&self.world)) {
                None => return Ok(()),
                Some(why) if self.world.now() >= end => {
                    let invariant = match is_locked {
                        true => Invariant::TransactionEnds,
                        false => Invariant::Convergence,
                    };
                    return Err(self.fails(invariant, why));
                }
                Some(_) => {}
            }
        }
    }
}
