//! Results that other writes have decided: a lost write, a failed one that appears, siblings, a refused
//! condition, and an item that is gone.

use super::cause::{Cause, named_by, or_not_found, setting};
use super::course::{Course, found};
use super::inquiry::{Change, Inquiry, Step};
use super::past::{Past, Write, writer_of};
use super::phrase::phrase;
use crate::account::Instant;
use ringscope_engine::base::{Duration, NodeId, RequestId};
use ringscope_engine::causality::Stamp;
use ringscope_engine::expiry::is_expired;
use ringscope_engine::protocol::{self, Address, Answer, Note, Timestamps};
use ringscope_engine::sim::{Archiving, Command, Event, EventKind, KnownWrite, Origin};
use ringscope_engine::storage::ItemKey;

/// The number of siblings that get a step.
const MOST_SIBLINGS: usize = 4;

impl Past<'_> {
    /// Returns the commands that have made a clock wrong, in this direction, when it gave a write its stamp.
    fn wrong_clocks(&self, write: Option<&Course>, stamp: Stamp, sign: i64) -> Vec<Cause> {
        let events = write.iter().flat_map(|it| &it.events).copied();
        let mut causes = named_by(events.filter(
            |it| matches!(it.kind, EventKind::Noted { node, .. } if node == stamp.dot.node),
        ));
        causes.retain(|cause| {
            cause.is(|it| match *it {
                Command::SetClock { skew, drift_ppm, .. } => {
                    skew.is_some_and(|it| it.0.signum() == sign)
                        || drift_ppm.is_some_and(|it| i64::from(it.signum()) == sign)
                }
                _ => false,
            })
        });
        causes
    }

    /// Returns the command of the clock that has shown the time of a stamp before it was due. A hybrid
    /// clock takes such a time over from other nodes, and so does a round of consensus.
    fn early_clock(&self, stamp: Stamp, by: Instant) -> Vec<Cause> {
        let is_setting = |it: &EventKind| matches!(it, EventKind::ClockSet { .. });
        let has_shown_it = |event: &&Event| {
            let EventKind::ClockSet { node, clock } = event.kind else { return false };
            let is_next =
                |it: &EventKind| matches!(*it, EventKind::ClockSet { node: it, .. } if it == node);
            let end =
                self.matching([Instant::of(event), by], is_next).nth(1).map_or(by.at, |it| it.at);
            let [first, last] =
                [event.at, end].map(|at| at.0.saturating_add_signed(clock.ahead(at).0));
            stamp.time.clock_us() > by.at.0 && (first..=last).contains(&stamp.time.clock_us())
        };
        named_by(self.matching([self.start(), by], is_setting).rfind(has_shown_it))
    }
}

impl Inquiry<'_, '_> {
    /// Explains a write that has a lower stamp than an earlier one, or a read that has returned that one.
    pub fn outranked(&mut self, course: &Course, lost: &KnownWrite, winner: &KnownWrite) {
        let past = self.past;
        if lost.request != Some(course.request) {
            self.responses(course);
        }
        let mut follow = |request: Option<RequestId>| self.follow(request?);
        let (later, earlier) = (follow(lost.request), follow(winner.request));
        let (lower, higher) = (lost.version.stamp, winner.version.stamp);
        let (instant, place) =
            later.as_ref().map_or((course.ended, course.client()), |it| (it.ended, it.client()));
        let timestamps = past.config_at(later.as_ref().unwrap_or(course).began).modes.timestamps;
        let is_counted = timestamps == Timestamps::Quorum;
        let (time, number) =
            (|it: Stamp| Duration(it.time.clock_us()), |it: Stamp| it.time.clock_us().to_string());
        let (node, value) = (lower.dot.node, vec![lost.version.item.clone()]);
        let sentence = match is_counted {
            true => phrase!(
                "{node} gave the later write ({value}) the version number {number}.",
                node,
                value,
                number = number(lower)
            ),
            false => phrase!(
                "{node} gave the later write ({value}) the timestamp {time}.",
                node,
                value,
                time = time(lower)
            ),
        };
        let before = earlier.as_ref().map_or(past.start(), |it| it.ended);
        let [behind, mut ahead] =
            [(&later, lower, -1), (&earlier, higher, 1)].map(|(write, stamp, sign)| {
                past.wrong_clocks(write.as_ref().filter(|_| !is_counted), stamp, sign)
            });
        if ahead.is_empty() && !is_counted {
            ahead = past.early_clock(higher, before);
        }
        let is_behind = !behind.is_empty();
        let step = self.step(instant, place, sentence).because(behind);
        step.remark =
            Some(phrase!("A replica acknowledges a write even if it keeps its own version."));
        if is_behind && lower.time.clock_us() == 0 {
            step.and(phrase!(
                "A clock that is set back does not go below 0, the start of the run."
            ));
        }
        let (node, value) = (higher.dot.node, vec![winner.version.item.clone()]);
        let sentence = match is_counted {
            true => phrase!(
                "The earlier write ({value}) has the number {number}, which the later one did not surpass.",
                value,
                number = number(higher)
            ),
            false => phrase!(
                "{node} had given the earlier write ({value}) a higher timestamp: {time}.",
                node,
                value,
                time = time(higher)
            ),
        };
        self.step(before, node, sentence).because(match is_counted {
            true => vec![setting("timestamps", timestamps)],
            false if is_behind => ahead,
            false => or_not_found(ahead),
        });
        self.ideas.extend(
            ["hlc", "quorum"]
                .into_iter()
                .filter(|it| *it != timestamps.name())
                .map(|it| Change::Mode("timestamps", it)),
        );
        self.rule(
            "10-clock-skew",
            phrase!("Of two versions, the higher timestamp wins, even if it was written first."),
        );
    }

    /// Explains a read that has returned a failed write.
    pub fn unacknowledged(&mut self, read: &Course, write: &Write) {
        self.responses(read);
        let Some(written) = self.follow(write.request) else { return };
        let Answer::Failed(failure) = *written.answer else { return };
        let sentence = match write.is_delete() {
            true => phrase!("The delete had failed: {failure}.", failure),
            false => phrase!("The write of that version had failed: {failure}.", failure),
        };
        self.step(written.ended, written.client(), sentence);
        let first = self.steps[0].clone();
        self.rule(
            "03-replication",
            phrase!("A failed write is not rolled back. It only had too few votes in time."),
        );
        self.causes_of_failure(&written, failure);
        (self.steps[0], self.ideas) = (first, Vec::new());
        let copies = self.past.copies(write, read.ended);
        // If the write has stored copies itself, those of a round are from another request.
        let has_own = copies.iter().any(|it| it.by == protocol::Cause::Write);
        let by = if has_own { protocol::Cause::Write } else { protocol::Cause::Round };
        for copy in copies.iter().filter(|it| it.by == by) {
            let nodes = copy.node;
            let sentence = phrase!("The write was stored on {nodes} nevertheless.", nodes);
            self.step(copy.at, nodes, sentence);
        }
        self.spread(read, &write.stamps, write.began);
    }

    pub fn siblings(&mut self, read: &Course, writes: &[Write]) {
        self.responses(read);
        self.steps[0].because([setting("resolve", "siblings")]);
        for (at, write) in writes.iter().enumerate().rev().take(MOST_SIBLINGS) {
            let Some(written) = self.follow(write.request) else { continue };
            let (client, value) = (write.sent.client, write.content());
            let Some(other) = at.checked_sub(1).map(|at| &writes[at]) else {
                self.step(
                    write.began,
                    written.client(),
                    phrase!("{client} wrote the first of them ({value}).", client, value),
                );
                continue;
            };
            let sentence = phrase!(
                "{client} wrote a version ({value}) without having seen the one before ({other}).",
                client,
                value,
                other = other.content()
            );
            self.step(write.began, written.client(), sentence)
                .because([Cause::Request(write.request)]);
            // Perhaps its client had read in between, but from replicas without that version.
            let mut requests = self.past.requests([other.began, write.began]);
            let last = requests.rfind(|(_, it)| {
                it.client == client && it.key == write.sent.key && !it.action.is_write()
            });
            let stale = last.and_then(|(request, _)| self.follow(request)).filter(|it| {
                matches!(it.answer, Answer::Siblings { context, .. } if other.acknowledged(it.began).is_some_and(|stamp| !context.contains(stamp.dot)))
            });
            if let Some((stale, earlier)) =
                stale.zip(self.follow(other.request)).filter(|_| at + 1 == writes.len())
            {
                let sentence = phrase!(
                    "{client} had read from {nodes}, and missed that earlier write.",
                    client,
                    nodes = stale.reading().voters()
                );
                self.step(stale.ended, stale.client(), sentence);
                stale
                    .reading()
                    .voters()
                    .into_iter()
                    .for_each(|node| self.lacks(node, &stale, other, &earlier));
            }
        }
        if writes.len() < found(read.answer).len() {
            let is_restored = self.past.origin.stored().any(|(_, it, _)| *it == read.sent.key);
            match is_restored && self.past.is_whole {
                true => self.steps[0]
                    .and(phrase!("Some are from before the snapshot that this run began with.")),
                false => self.steps[0].because([Cause::NotFound]),
            };
        }
        self.ideas.clear();
        self.rule(
            "09-siblings",
            phrase!(
                "A write replaces only the versions in its context. All others stay as siblings."
            ),
        );
    }

    /// Adds the first step about a condition or an update: the version that it has found.
    pub fn based_on(&mut self, course: &Course) -> &mut Step {
        let value = found(course.answer);
        let sentence = match course.answer {
            Answer::Rejected { rejection, .. } => phrase!(
                "The update does not fit the stored item: {reason}",
                reason = rejection.message().to_string()
            ),
            Answer::ConditionFailed { item: None, .. } => {
                phrase!("The condition was false, because no such item was found.")
            }
            Answer::ConditionFailed { .. } => {
                phrase!("The condition was false for the stored version ({value}).", value)
            }
            _ => phrase!("The write was based on the version that it found ({value}).", value),
        };
        self.step(course.ended, course.client(), sentence)
    }

    /// Explains a condition that was false, or an update that was impossible, for the newest version.
    pub fn refused(&mut self, course: &Course) {
        let (Answer::ConditionFailed { stamp, .. } | Answer::Rejected { stamp, .. }) =
            course.answer
        else {
            return;
        };
        self.based_on(course).because([Cause::Request(course.request)]);
        let writes = self.past.writes(course.ended, |it| *it == course.sent.key);
        self.origin_of(writer_of(&writes, *stamp));
        self.rule("16-consensus", phrase!("A condition is checked in one step with its write."));
    }

    /// Names the write that a version comes from.
    pub fn origin_of(&mut self, write: Option<&Write>) {
        let Some(write) = write.filter(|it| !it.sent.client.is_service() || it.is_delete()) else {
            return;
        };
        let (client, value) = (write.sent.client, write.content());
        let sentence = match write.is_delete() {
            true => phrase!("{client} had deleted the item.", client),
            false if value.is_empty() => phrase!("{client} had written that version.", client),
            false => phrase!("{client} had written that version ({value}).", client, value),
        };
        self.follow(write.request);
        let step = self.step(write.instant(), Address::Client(client), sentence);
        step.because([Cause::Request(write.request)]);
        if write.has_failed() {
            step.and(phrase!("That write had failed, but a failed write is not rolled back."));
        }
    }

    /// Explains a read that has found no item. `last` is the item's last write.
    pub fn nothing(&mut self, read: &Course, key: &ItemKey, last: Option<&Write>) {
        let (past, by) = (self.past, read.ended);
        self.responses(read);
        if last.is_some_and(Write::is_delete) {
            self.origin_of(last);
            return self.rule(
                "15-tombstones",
                phrase!("A delete writes a tombstone, which hides all older versions."),
            );
        }
        let is_sweep = |note: &Note| matches!(note, Note::Sweeps { key: it, .. } if it == key);
        let swept = past
            .notes([last.map_or(past.start(), |it| it.began), by])
            .rfind(|(.., note)| is_sweep(note));
        let expiry =
            past.world.table(&key.table().in_region(None)).and_then(|it| it.expiry.as_ref());
        let items = Vec::from_iter(last.into_iter().flat_map(Write::content).flatten());
        if let Some(expiry) = expiry.filter(|it| {
            swept.is_some() || items.iter().any(|item| is_expired(it, item, past.world.date()))
        }) {
            let (instant, place) =
                swept.map_or((by, read.client()), |(at, node, _)| (at, node.into()));
            let name = expiry.attribute.to_string();
            let cause = Cause::Setting(format!("expire {} {name}", key.table().home()));
            let sentence = phrase!(
                "The time in its attribute “{name}” had passed, so the item had expired.",
                name
            );
            self.step(instant, place, sentence).because([cause]);
            self.origin_of(last);
            return self.rule(
                "ttl",
                phrase!("With a TTL, the table deletes each item whose time has passed."),
            );
        }
        let readers = read.reading().voters();
        let restored = || past.origin.stored().filter(|(_, it, _)| *it == key);
        let was_there = restored().next().is_some();
        let had_item = |node: NodeId| {
            restored().any(|(holder, _, held)| holder == node && !held.newest().is_tombstone())
        };
        let removes = |kind: &EventKind| match kind {
            EventKind::Commanded(command) => {
                matches!(&**command, Command::DropTable(table) | Command::Archive(Archiving::Restore { name: table, .. }) if table == key.table())
            }
            EventKind::Wiped { node, .. } => readers.contains(node) && had_item(*node),
            _ => false,
        };
        let removal = past.matching([past.start(), by], removes).next_back();
        let in_any_region = past.writes(by, |it| it.in_region(None) == key.in_region(None));
        let acknowledged =
            || in_any_region.iter().filter(|it| it.acknowledged(read.began).is_some());
        let has_all_writes = removal.is_none() && past.origin.origin() == Origin::Fresh;
        let (sentence, causes) = match removal {
            _ if !past.is_whole || acknowledged().any(|it| !it.is_delete() || !has_all_writes) => {
                self.steps[0].because([Cause::NotFound]);
                return;
            }
            // Replication passes on the absence of an item as a delete.
            _ if let Some(delete) = acknowledged().rfind(|it| !it.sent.client.is_service()) => (
                phrase!("Of the writes of this item, only deletes had succeeded."),
                vec![Cause::Request(delete.request)],
            ),
            Some(event) => {
                (phrase!("No write of this item had succeeded since."), named_by([event]))
            }
            None if was_there => (
                phrase!(
                    "The item's last write is from before the snapshot that this run began with."
                ),
                vec![Cause::Request(read.request)],
            ),
            None if past.origin.origin() != Origin::Fresh => (
                phrase!(
                    "The cluster was restored from a snapshot without this item, and no write of \
                     it had succeeded since."
                ),
                vec![Cause::Request(read.request)],
            ),
            None => (
                phrase!("No write of this item had succeeded."),
                vec![Cause::Request(read.request)],
            ),
        };
        self.step(removal.map_or(by, Instant::of), read.client(), sentence).because(causes);
    }
}
