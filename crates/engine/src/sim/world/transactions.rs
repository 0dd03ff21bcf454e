//! The transaction coordinators: they send the requests of [`crate::transaction`], and handle the
//! responses.

use std::sync::Arc;

use super::super::EventKind;
use super::{ScheduledStep, World};
use crate::base::{Duration, Error, RequestId, Result};
use crate::data::{Resolution, TableName};
use crate::node::{Answer, Span, Transaction};
use crate::sim::Command;
use crate::storage::ItemKey;
use crate::transaction::{Job, Next, ledger};

/// Maximum number of segments in a scan of the ledger, and number of segments that are scanned
/// within one request timeout.
const MOST_PARTS: u32 = 64;
const PARTS_AT_ONCE: u32 = 4;
/// Maximum number of recovered transactions that are finished at once. Hundreds of them, about the
/// same items, would only block each other.
const MOST_LEFT: usize = 4;

/// Refuses changes of the ledger by anything but the coordinators, and of a replica table by its name.
pub(super) fn check_open_to_all(table: &TableName) -> Result<()> {
    match table.as_str() {
        TableName::LEDGER => {
            Err(Error::refused(format!("table {table} is the transaction ledger: it is read-only")))
        }
        _ if table.region().is_some() => Err(Error::refused(format!(
            "{table} is a replica table: use table {} with a client in its region",
            table.home()
        ))),
        _ => Ok(()),
    }
}

impl World {
    /// Refuses items that cannot be part of a transaction.
    pub(super) fn check_parts(&self, transaction: &Transaction) -> Result<()> {
        for part in &transaction.parts {
            let table = part.key.table();
            self.check_usable(table)?;
            if transaction.is_write() {
                check_open_to_all(table)?;
            }
            match self.tables.get(table).map(|schema| schema.resolution) {
                Some(Resolution::Siblings) => {
                    return Err(Error::invalid(format!(
                        "table {table} keeps siblings: transactions are not available"
                    )));
                }
                Some(_) => {}
                None => return Err(Error::not_found(format!("there is no table {table}"))),
            }
        }
        Ok(())
    }

    pub(super) fn begin_transaction(&mut self, request: RequestId, transaction: Arc<Transaction>) {
        // The first transaction creates the ledger.
        if transaction.is_write() && !self.tables.contains_key(&ledger::name()) {
            let schema = ledger::schema();
            let defined = Command::DefineTable(schema.clone());
            self.record(|| EventKind::Commanded(Box::new(defined)));
            self.set_table(schema);
        }
        self.transactions.push(Job::new(request, transaction));
        self.go_on_with_transaction(request);
    }

    /// Sends all requests that a transaction needs now.
    pub(super) fn go_on_with_transaction(&mut self, request: RequestId) {
        loop {
            let (by, now) = (self.next_request, self.now);
            // No node gives up a request earlier, unless it knows that the request will not be
            // carried out.
            let until = now + self.config.timeout;
            let job = self.transactions.iter_mut().find(|job| job.request == request);
            // The job must know the request's number before the response can arrive.
            let Some(next) = job.and_then(|job| job.next_request(by, now, until)) else { return };
            assert_eq!(self.begin_request(Arc::new(next)), by);
        }
    }

    /// Handles the response to a request of a transaction coordinator.
    pub(super) fn on_transaction_response(&mut self, by: RequestId, answer: Answer) {
        // Without a job, the coordinator has crashed since.
        let Some(at) = self.transactions.iter().position(|job| job.waits_for(by)) else { return };
        let job = &mut self.transactions[at];
        let (request, next) = (job.request, job.on_response(by, answer));
        let answer = job.take_answer();
        if next == Next::Over {
            self.transactions.remove(at);
        }
        if let Some(answer) = answer {
            self.answer_transaction(request, answer);
        }
        match next {
            Next::GoOn => self.go_on_with_transaction(request),
            Next::Wait => self.go_on_later(at),
            Next::Over => {}
        }
        if next != Next::GoOn {
            self.begin_with_left();
        }
    }

    fn go_on_later(&mut self, at: usize) {
        let pause = self.transactions[at].pause(self.config.timeout);
        self.schedule(self.now + pause, ScheduledStep::Continue(self.transactions[at].request));
    }

    /// Continues a transaction after its pause.
    pub(super) fn wake_transaction(&mut self, request: RequestId) {
        let at = self.transactions.iter().position(|job| job.request == request);
        match at {
            Some(at) if self.transactions[at].is_recovered() && !self.may_take_up_left() => {
                self.go_on_later(at);
            }
            _ => self.go_on_with_transaction(request),
        }
    }

    fn may_take_up_left(&self) -> bool {
        let at_work = self.transactions.iter().filter(|job| job.is_recovered() && job.is_at_work());
        at_work.count() < MOST_LEFT
    }

    /// Starts the next recovered transactions, up to the limit.
    fn begin_with_left(&mut self) {
        while self.may_take_up_left() {
            let mut all = self.transactions.iter();
            let next = all.find(|job| job.is_recovered() && job.is_untouched());
            let Some(next) = next.map(|job| job.request) else { return };
            self.go_on_with_transaction(next);
        }
    }

    /// Crashes the transaction coordinators. Only the ledger still knows the transactions in
    /// progress.
    pub(super) fn crash_coordinators(&mut self) {
        self.transactions.clear();
        // No lock that they requested can be set later than this.
        let until = self.now + self.config.timeout + self.config.timeout;
        self.schedule(until, ScheduledStep::ScanLedger { number: 0, of: 1 });
    }

    /// Whether a crash of the coordinators is recent enough that their requests may still take
    /// effect. Their transactions must not be touched before that is over. Only a crash schedules a
    /// scan of the whole ledger.
    fn takes_over_later(&self) -> bool {
        self.queue.iter().any(|(_, next)| matches!(next, ScheduledStep::ScanLedger { of: 1, .. }))
    }

    /// Scans a segment of the ledger for unfinished transactions, from its start or after a key.
    pub(super) fn take_over(&mut self, number: u32, of: u32, after: Option<ItemKey>) {
        if self.tables.contains_key(&ledger::name()) && !self.takes_over_later() {
            self.begin_request(Arc::new(ledger::page(number, of, after)));
        }
    }

    /// Handles a page of the ledger, and takes over the unfinished transactions in it.
    pub(super) fn on_ledger_page(&mut self, part: &Span, answer: Answer) {
        let Span::Segment { number, of } = *part else { return };
        if self.takes_over_later() {
            return;
        }
        let Answer::Page(page) = answer else {
            // The segment may be too large for one request timeout: scan its halves, later.
            let rounds = u64::from(of.div_ceil(PARTS_AT_ONCE));
            let later = self.now + Duration(rounds * self.config.timeout.0);
            let halves = if of < MOST_PARTS { 2 } else { 1 };
            for half in 0..halves {
                let next =
                    ScheduledStep::ScanLedger { number: halves * number + half, of: halves * of };
                self.schedule(later, next);
            }
            return;
        };
        for ((_, record), stamp) in page.items.iter().zip(&page.stamps) {
            let Some(job) = Job::recovered(record, *stamp) else { continue };
            let request = job.request;
            if self.transactions.iter().all(|other| !other.is_about(request)) {
                self.transactions.push(job);
            }
        }
        self.begin_with_left();
        if page.last.is_some() {
            self.take_over(number, of, page.last.clone());
        }
    }

    /// Sends a client the outcome of its transaction, if it still waits.
    fn answer_transaction(&mut self, request: RequestId, answer: Answer) {
        let client = self.clients.iter().find(|client| client.waits_for(request));
        if let Some(client) = client.map(|client| client.id) {
            self.finish(client, request, answer);
        }
    }
}
