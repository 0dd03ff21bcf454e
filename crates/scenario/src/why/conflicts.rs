//! Results that other writes have decided: a lost write, a failed one that appears, siblings, a refused
//! condition, and an item that is gone.

use super::cause::{Cause, blamed, setting};
use super::course::{Course, found};
use super::inquiry::{Change, Inquiry};
use super::interventions::{Instant, Intervention};
use super::past::Write;
use super::phrase::phrase;
use ringscope_engine::base::Duration;
use ringscope_engine::causality::Stamp;
use ringscope_engine::protocol::{self, Address, Answer, Note, Timestamps};
use ringscope_engine::sim::{Archiving, Command, Origin};

/// The number of siblings that get a step.
const MOST_SIBLINGS: usize = 4;

impl Inquiry<'_, '_> {
    /// `higher` is the stamp of the earlier version.
    pub fn lost(&mut self, course: &Course, write: &Write, higher: Stamp, winner: Option<&Write>) {
        let (past, value) = (self.past, write.content());
        let Some((lower, (_, acknowledged))) = write.acknowledged(course.ended).zip(write.answer)
        else {
            return;
        };
        if !course.is_write() {
            self.responses(course);
            self.follow(write.request);
        }
        let time = |stamp: Stamp| Duration(stamp.time.clock_us());
        let timestamps = past.config_at(write.began).modes.timestamps;
        let (node, client) = (lower.dot.node, write.sent.client);
        let sentence = match timestamps {
            Timestamps::Quorum => phrase!(
                "{node} gave the later write ({value}) the version number {number}.",
                node,
                value,
                number = lower.time.clock_us().to_string()
            ),
            _ => phrase!(
                "{node} gave the later write ({value}) the timestamp {time}.",
                node,
                value,
                time = time(lower)
            ),
        };
        let clocks = |stamp: Stamp, span: [Instant; 2], sign: i64| {
            let is_wrong = |it: &Intervention| match it.command {
                Command::SetClock { node, skew, drift_ppm } => {
                    node == stamp.dot.node
                        && (skew.is_some_and(|it| it.0.signum() == sign)
                            || drift_ppm.is_some_and(|it| i64::from(it.signum()) == sign))
                }
                _ => false,
            };
            past.during(span, is_wrong)
        };
        let behind = clocks(lower, [write.began, acknowledged], -1);
        let earlier = winner
            .map_or([past.start(); 2], |it| [it.began, it.answer.map_or(it.began, |it| it.1)]);
        let mut ahead = clocks(higher, earlier, 1);
        if behind.is_empty() && ahead.is_empty() && timestamps != Timestamps::Quorum {
            // A hybrid clock takes over the time of another node, and a drift leaves its gain behind.
            let is_set = |it: &&Intervention| {
                timestamps == Timestamps::Hlc && matches!(it.command, Command::SetClock { .. })
                    || [lower, higher].iter().any(|stamp| it.sets_clock_of(stamp.dot.node))
            };
            ahead.extend(past.interventions.before(acknowledged).find(is_set));
        }
        let is_by_clock = !(behind.is_empty() && ahead.is_empty());
        let acknowledgement =
            phrase!("A replica acknowledges a write even if it keeps its own version.");
        self.step(acknowledged, Address::Client(client), sentence).because(blamed(behind)).remark =
            Some(acknowledgement);
        if let Some(step) =
            self.steps.last_mut().filter(|_| is_by_clock && lower.time.clock_us() == 0)
        {
            step.and(phrase!("A clock shows no time before 0."));
        }
        let value = winner.map_or_else(|| found(course.answer), Write::content);
        let node = higher.dot.node;
        let sentence = match timestamps {
            Timestamps::Quorum => phrase!(
                "The earlier write ({value}) has the number {number}, which the later one did not see.",
                value,
                number = higher.time.clock_us().to_string()
            ),
            _ => phrase!(
                "{node} had given the earlier write ({value}) a higher timestamp: {time}.",
                node,
                value,
                time = time(higher)
            ),
        };
        let step = self.step(earlier[1], node, sentence).because(blamed(ahead));
        if !is_by_clock {
            step.because([setting("timestamps", timestamps)])
                .because(winner.is_none().then_some(Cause::Forgotten));
        }
        if let Some(winner) = winner {
            self.follow(winner.request);
        }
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
        self.step(
            written.ended,
            written.client(),
            phrase!("The write of that version had failed: {failure}.", failure),
        );
        let first = self.steps[0].clone();
        self.rule(
            "03-replication",
            phrase!("A failed write is not rolled back. It only had too few votes in time."),
        );
        self.causes_of_failure(&written, failure);
        (self.steps[0], self.ideas) = (first, Vec::new());
        let copies = self.past.copies(write, read.ended);
        let direct = copies
            .iter()
            .filter(|it| matches!(it.2, protocol::Cause::Write | protocol::Cause::Round));
        for (at, nodes, _) in direct {
            self.step(
                *at,
                *nodes,
                phrase!("The write was stored on {nodes} nevertheless.", nodes = *nodes),
            );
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
            let stale = last.and_then(|it| self.follow(it.0)).filter(|it| {
                matches!(it.answer, Answer::Siblings { context, .. } if other.acknowledged(it.began).is_some_and(|stamp| !context.contains(stamp.dot)))
            });
            if let Some((stale, earlier)) =
                stale.zip(self.past.course(other.request)).filter(|_| at + 1 == writes.len())
            {
                let sentence = phrase!(
                    "{client} had read from {nodes}, and missed that earlier write.",
                    client,
                    nodes = stale.counted()
                );
                self.step(stale.ended, stale.client(), sentence);
                stale
                    .counted()
                    .into_iter()
                    .for_each(|node| self.lacks(node, &stale, other, &earlier));
            }
        }
        if writes.len() < found(read.answer).len() {
            self.steps[0].because([Cause::Forgotten]);
        }
        self.ideas.clear();
        self.rule(
            "09-siblings",
            phrase!(
                "A write replaces only the versions in its context. All others stay as siblings."
            ),
        );
    }

    pub fn refused(&mut self, course: &Course, writer: Option<&Write>) {
        let sentence = match course.answer {
            Answer::Rejected { rejection, .. } => phrase!(
                "The update does not fit the stored item: {reason}",
                reason = rejection.message().to_string()
            ),
            answer if found(answer).is_empty() => {
                phrase!("The condition was false, because there was no such item.")
            }
            answer => phrase!(
                "The condition was false for the stored version ({value}).",
                value = found(answer)
            ),
        };
        self.step(course.ended, course.client(), sentence)
            .because([Cause::Request(course.request)]);
        self.origin_of(writer);
        self.rule(
            "16-consensus",
            phrase!(
                "A condition is checked against the latest version, in one step with the write."
            ),
        );
    }

    /// Names the write that a version comes from.
    pub fn origin_of(&mut self, write: Option<&Write>) {
        let Some(write) = write else { return };
        let (client, value) = (write.sent.client, write.content());
        let sentence = match write.is_delete() {
            true => phrase!("{client} had deleted the item.", client),
            false if value.is_empty() => phrase!("{client} had written that version.", client),
            false => phrase!("{client} had written that version ({value}).", client, value),
        };
        self.follow(write.request);
        let instant = write.answer.map_or(write.began, |it| it.1);
        self.step(instant, Address::Client(client), sentence)
            .because([Cause::Request(write.request)]);
    }

    /// Explains a read that has found no item. `last` is the item's last write.
    pub fn nothing(&mut self, read: &Course, last: Option<&Write>) {
        let (past, key, by) = (self.past, &read.sent.key, read.ended);
        self.responses(read);
        if last.is_some_and(Write::is_delete) {
            self.origin_of(last);
            return self.rule(
                "15-tombstones",
                phrase!("A delete writes a tombstone, which hides all older versions."),
            );
        }
        let swept = past.expiry(key, [last.map_or(past.start(), |it| it.began), by]);
        let expiry =
            past.world.table(&key.table().in_region(None)).and_then(|it| it.expiry.as_ref());
        if let Some(expiry) = expiry.filter(|_| swept.is_some() || last.is_some()) {
            let (instant, place) =
                swept.map_or((by, read.client()), |(at, node)| (at, node.into()));
            let name = expiry.attribute.to_string();
            let cause = Cause::Setting(format!("expire {} {name}", key.table().home()));
            self.step(
                instant,
                place,
                phrase!(
                    "The time in its attribute “{name}” had passed, so the item had expired.",
                    name
                ),
            )
            .because([cause]);
            self.origin_of(last);
            return self.rule(
                "ttl",
                phrase!("With a TTL, the table deletes each item whose time has passed."),
            );
        }
        let readers = read.counted();
        let was_there =
            past.origin.stored().any(|(_, it, held)| it == key && held.live().next().is_some());
        let removal = past.latest(by, |it| match it {
            Command::DropTable(table)
            | Command::Archive(Archiving::Restore { name: table, .. }) => table == key.table(),
            Command::Wipe(node) => was_there && readers.contains(node),
            _ => false,
        });
        let collected = past
            .notes([past.start(), by])
            .any(|it| matches!(it.2, Note::Collected { key: of, .. } if of == key));
        let (sentence, cause) = match removal {
            Some(it) => (phrase!("No write of this item had succeeded since."), it.into()),
            None if !past.is_whole || collected => {
                (phrase!("No write of this item is known."), Cause::Forgotten)
            }
            None if past.origin.origin() != Origin::Fresh => (
                phrase!(
                    "The cluster was restored from a snapshot without this item, and no write of \
                     it had succeeded since."
                ),
                Cause::Request(read.request),
            ),
            None => (phrase!("No write of this item had succeeded."), Cause::Request(read.request)),
        };
        self.step(removal.map_or(by, |it| it.began), read.client(), sentence).because([cause]);
    }
}
