//! A request that lacks an acknowledged write: which replicas answered, and why each lacks it.

use super::cause::{Cause, named_by, or_not_found, setting};
use super::course::{Course, found};
use super::delivery::{Holdup, Mishap, State};
use super::inquiry::{Change, Inquiry};
use super::leadership::lacks_entries;
use super::past::{Past, Write, stored};
use super::phrase::{add_new, phrase};
use crate::account::{Arrow, Instant, Quorum};
use ringscope_engine::base::{ClientId, NodeId};
use ringscope_engine::protocol::{Answer, MessageKind, Note};
use ringscope_engine::ring::{self, OperatorRequest};
use ringscope_engine::sim::{Command, Event, EventKind, Gap};

impl<'a> Past<'a> {
    /// Returns the last event in a span that has erased the disk of a node.
    pub fn erasure(&self, node: NodeId, span: [Instant; 2]) -> Option<&'a Event> {
        let erases = |kind: &EventKind| match kind {
            EventKind::Wiped { node: it, .. } => *it == node,
            EventKind::Commanded(command) => {
                matches!(**command, Command::ChangeTopology(OperatorRequest::Change(ring::Change::Replace { node: it, .. })) if it == node)
            }
            _ => false,
        };
        self.matching(span, erases).next_back()
    }

    /// Returns the read in which replication between regions has missed a write, if it has then written the item.
    fn copied_without(&self, write: &Write, by: Instant) -> Option<Course<'a>> {
        let requests = self.requests([write.instant(), by]);
        let own = requests
            .filter(|(_, it)| it.client == ClientId::REPLICATION && it.key == write.sent.key);
        let mut courses = own.filter_map(|(id, _)| self.course(id));
        let has_missed = |it: &Course| {
            it.account.verdict.missed().is_some_and(|it| it.request == Some(write.request))
        };
        let read = courses.find(|it| !it.is_write() && has_missed(it))?;
        let has_written = |it: Course| {
            it.ended < by
                && it.account.written().is_some()
                && it.sent.action.item() == found(read.answer).first().and_then(Option::as_ref)
        };
        courses.any(has_written).then_some(read)
    }
}

impl Inquiry<'_, '_> {
    /// Adds the first step about a request that has found a version: who answered, and with what.
    pub fn responses(&mut self, read: &Course) {
        let (reading, value) = (read.reading(), found(read.answer));
        let (nodes, n) = (reading.voters(), self.past.world.config().n);
        let response = match read.answer {
            _ if read.is_write() => {
                self.based_on(read);
                return;
            }
            _ if nodes.is_empty() => phrase!("The table has no items yet."),
            Answer::Page(_) => phrase!("The items came from {nodes}.", nodes),
            Answer::Siblings { .. } if nodes.len() > 1 => {
                phrase!("The responses from {nodes} were merged: {value}.", nodes, value)
            }
            _ => phrase!("Response from {nodes}: {value}.", nodes, value)
                .or(phrase!("Of the responses from {nodes}, the newest counts: {value}.")),
        };
        let waited = match read.account.quorum() {
            _ if reading.voters().is_empty() => None,
            _ if self.has_leaders() && read.is_consistent() => {
                Some(phrase!("The read was strongly consistent, so only a leader could answer."))
            }
            _ if self.has_leaders() => Some(phrase!(
                "The read was eventually consistent, so any one replica could answer."
            )),
            _ if reading.page().is_some() => None,
            Quorum::Majority => Some(phrase!("The read took a round of consensus.")),
            _ if reading.ballots.len() == 1 => Some(phrase!("The read asked only one replica.")),
            Quorum::Consistent => Some(phrase!(
                "A strongly consistent read waits for {needed} of {n} replicas.",
                needed = reading.needed,
                n
            )),
            _ => Some(phrase!(
                "The read waited for {r} of {n} replicas (R = {r}).",
                r = reading.needed,
                n = reading.ballots.len()
            )),
        };
        self.step(read.ended, read.client(), response).sentences.splice(..0, waited);
    }

    pub fn acknowledgements(&mut self, written: &Course, write: &Write) {
        let (account, value) = (&written.account, write.content());
        let (nodes, w) = (account.voters(), account.needed);
        let sentence = match account.quorum() {
            Quorum::Majority => {
                phrase!("The newer write ({value}) was acknowledged by {nodes}.", value, nodes)
            }
            _ => phrase!(
                "The newer write ({value}) was acknowledged by {nodes} (W = {w}).",
                value,
                nodes,
                w
            ),
        };
        let step = self.step(written.ended, written.client(), sentence);
        for (node, owner) in
            account.voters().into_iter().filter_map(|it| Some((it, account.replaced_by(it)?)))
        {
            if account.round.is_none() {
                step.and(phrase!("The vote of {node} was only a hint for {owner}.", node, owner));
                step.because([setting("quorum", "sloppy")]);
            }
        }
    }

    /// Explains a request that lacks a write which some node has.
    pub fn missed(&mut self, read: &Course, write: &Write, written: &Course) {
        self.responses(read);
        self.acknowledgements(written, write);
        if !self.overwritten(read, write, written, read.began) {
            let (reading, owners) = (read.reading(), self.past.world.owners(&write.sent.key));
            let is_scan = reading.page().is_some_and(|it| it.is_scan());
            let stands_for = |node: &NodeId| reading.replaced_by(*node).unwrap_or(*node);
            for replica in reading
                .voters()
                .into_iter()
                .filter(|it| !is_scan || owners.contains(&stands_for(it)))
            {
                self.lacks(replica, read, write, written);
            }
            self.out_of_reach(read, written);
        }
        if self.has_leaders() && (read.is_consistent() || read.is_write()) {
            self.former_leader(read);
        }
        self.end_chain(2);
        self.blame_gap(read, written);
    }

    /// Explains a request that lacks a write which no node has any more.
    pub fn erased(&mut self, read: &Course, write: &Write, written: &Course) {
        let past = self.past;
        self.responses(read);
        self.acknowledgements(written, write);
        let w = self.w_of(Some(written), read);
        self.steps[1].and(phrase!("No node has that write any more.")).because([setting("w", w)]);
        let (mut holders, mut by) = (Vec::new(), written.ended);
        for (at, node, note) in past.notes([write.began, read.ended]) {
            let stamp =
                if let Note::Applied { stamp, .. } = *note { Some(stamp) } else { stored(note) };
            if stamp.is_some_and(|it| write.stamps.contains(&it))
                && let Some(erasure) = past.erasure(node, [at, read.ended])
                && !holders.contains(&node)
            {
                add_new(&mut holders, node);
                by = by.max(Instant::of(erasure));
                self.lost_there(node, erasure);
            }
        }
        // The request's own round can be the one that has replaced the write.
        let is_overwritten = self.overwritten(read, write, written, read.ended);
        let mut causes = self.steps.iter().flat_map(|it| &it.causes);
        if !is_overwritten || !causes.any(|it| matches!(it, Cause::Command(_))) {
            let replicas = written.account.ballots.iter().map(|it| it.owner);
            for replica in replicas.filter(|it| !holders.contains(it)) {
                self.undelivered(replica, by, write, written, true);
            }
        }
        if !holders.is_empty() {
            self.rule_of_gap(Gap::LostDisks);
        }
        self.end_chain(2);
        let n = past.world.config().n;
        self.ideas.splice(..0, (w < n).then_some(Change::Quorums { r: None, w: Some(w + 1) }));
    }

    /// Says that no cause was found, unless one of the steps from this one on has any.
    pub fn end_chain(&mut self, first: usize) {
        if self.steps.iter().skip(first).all(|it| it.causes.is_empty())
            && let Some(last) = self.steps.last_mut()
        {
            last.because([Cause::NotFound]);
        }
    }

    fn lost_there(&mut self, nodes: NodeId, erasure: &Event) {
        let sentence = phrase!("The write had reached {nodes}, but was lost there.", nodes);
        self.step(Instant::of(erasure), nodes, sentence).because(named_by([erasure]));
    }

    /// Says so if a round of consensus before `by` has missed a write, and has replaced it by an older version.
    fn overwritten(&mut self, read: &Course, write: &Write, written: &Course, by: Instant) -> bool {
        let (past, key) = (self.past, &write.sent.key);
        let Some(own) = write.acknowledged(read.ended) else { return false };
        let round = past.notes([write.began, by]).find_map(|(at, node, note)| match *note {
            Note::Proposes { request, ballot, found: Some(found) }
                if found < own && own < ballot =>
            {
                past.course(request).filter(|it| it.sent.key == *key).map(|it| (at, node, Some(it)))
            }
            Note::ProposesAgain { key: ref of, ballot, found }
                if of == key && found < own && own < ballot =>
            {
                Some((at, node, None))
            }
            _ => None,
        });
        let round = match round {
            Some((at, node, round)) => {
                let sentence = phrase!(
                    "A round of consensus wrote the older version again: {node} had not heard of the write.",
                    node
                );
                self.step(at, node, sentence);
                round
            }
            None if let Some(copying) = past.copied_without(write, read.began) => {
                let sentence = phrase!(
                    "Replication between the regions read an older version, and later wrote it over that write."
                );
                self.step(
                    copying.ended,
                    copying.account.coordinator.map_or(read.client(), Into::into),
                    sentence,
                );
                Some(copying)
            }
            None => return false,
        };
        if let Some(round) = round.and_then(|it| self.follow(it.request)) {
            self.steps
                .last_mut()
                .expect("it was just added")
                .because([Cause::Request(round.request)]);
            for replica in written.account.voters() {
                if let Some(it) = self.first_obstacle(&round, replica) {
                    self.step(it.at, replica, it.sentence).because(it.causes);
                }
            }
            if let Err(gap) = self.promises(&round, Some(written)) {
                self.rule_of_gap(gap);
            }
        }
        true
    }

    /// Names the faults that have kept a request from the replicas which had acknowledged a write.
    fn out_of_reach(&mut self, read: &Course, written: &Course) {
        let voters = read.reading().voters();
        for nodes in written.account.voters().into_iter().filter(|it| !voters.contains(it)) {
            let is_stopped = |it: &&Arrow| {
                [it.from, it.to].contains(&nodes.into())
                    && it.sent < read.ended
                    && it.kind != MessageKind::Repair
            };
            let mishaps =
                read.arrows().filter(is_stopped).filter_map(|it| Mishap::of(it, Instant::END));
            if let Some(mishap) =
                mishaps.into_iter().find(Mishap::is_stop).filter(|_| !self.has_leaders())
            {
                let sentence =
                    phrase!("The request could not get the newer version from {nodes}.", nodes);
                self.step(mishap.at.min(read.ended), nodes, sentence).because(mishap.causes);
            }
        }
    }

    /// Says why a replica that has answered a request lacks a write.
    pub fn lacks(&mut self, replica: NodeId, read: &Course, write: &Write, written: &Course) {
        let (past, by) = (self.past, read.read_at(replica));
        if let Some(owner) = read.reading().replaced_by(replica) {
            let sentence = phrase!(
                "{node} is no replica, and answered in the place of {owner}.",
                node = replica,
                owner
            );
            self.step(by, replica, sentence).because([setting("quorum", "sloppy")]);
            if let Some(it) = self.obstacle(read, owner, Instant::END).filter(|it| it.is_stop) {
                self.step(it.at, owner, it.sentence).because(it.causes);
            }
            return;
        }
        match past.copies(write, by).iter().rfind(|it| it.node == replica) {
            // A scan may have asked it for other token ranges only.
            Some(copy) => past
                .erasure(replica, [copy.at, by])
                .into_iter()
                .for_each(|it| self.lost_there(replica, it)),
            None => self.undelivered(replica, by, write, written, false),
        }
    }

    /// Says what became of a write on its way to a replica, and of its hint. With `only_faults`, a
    /// write that was merely slow is left out.
    pub fn undelivered(
        &mut self,
        nodes: NodeId,
        by: Instant,
        write: &Write,
        written: &Course,
        only_faults: bool,
    ) {
        use MessageKind::{Accept, Append, Chosen, Commit, Write};
        let (past, account) = (self.past, &written.account);
        let carries = |it: &&Arrow| {
            it.to == nodes.into()
                && it.hint.is_none()
                && it.sent <= by
                && matches!(it.kind, Write | Accept | Chosen | Append | Commit)
        };
        let mishaps = || written.arrows().filter(carries).filter_map(|it| Mishap::of(it, by));
        let mishap = mishaps().find(|it| !it.causes.is_empty()).or_else(|| mishaps().next());
        let gap = if self.has_leaders() { self.behind(written, nodes, by) } else { Vec::new() };
        let is_under_way = mishap.as_ref().is_some_and(|it| it.state == State::UnderWay);
        let arrived = written.arrows().filter(carries).filter_map(Arrow::delivered).next();
        let (instant, sentence, causes) = match mishap {
            Some(mishap) if mishap.is_stop() => {
                (mishap.at, mishap.phrase(nodes.into()), mishap.causes)
            }
            _ if !gap.is_empty() => {
                (arrived.unwrap_or(written.ended).min(by), lacks_entries(nodes), gap)
            }
            Some(mishap) => {
                (mishap.at, mishap.phrase(nodes.into()), past.under_way(mishap.causes, by))
            }
            None if account.ballots.iter().all(|it| it.owner != nodes) => {
                return self.not_sent(nodes, by, write, written);
            }
            None if arrived.is_none() && account.coordinator != Some(nodes) => {
                let Some(it) = self.obstacle(written, nodes, by) else { return };
                (it.at, it.sentence, it.causes)
            }
            None => {
                let arrived = arrived.unwrap_or(written.coordinated());
                let (holdup, causes) = past.holdup(written, nodes, [arrived, by]);
                (arrived, holdup.phrase(nodes), causes)
            }
        };
        let is_fault = causes.iter().any(|it| !matches!(it, Cause::Slower | Cause::NotFound));
        let is_waiting =
            [Holdup::Disk, Holdup::Queued].iter().any(|it| it.phrase(nodes) == sentence);
        if is_fault || !only_faults {
            self.step(instant, nodes, sentence).because(causes);
        }
        if is_fault && !is_under_way && !is_waiting && account.quorum() != Quorum::Majority {
            self.hint(nodes, by, written);
            self.not_repaired(by);
        }
    }

    /// Says why a write was not sent to a node that is a replica for a later read.
    fn not_sent(&mut self, nodes: NodeId, by: Instant, write: &Write, written: &Course) {
        let fetches = |it: &EventKind| matches!(*it, EventKind::Noted { node, note: Note::Streams { .. } } if node == nodes);
        let fetch = self.past.matching([write.began, by], fetches).next_back();
        let Some(fetch) = fetch.filter(|_| write.sent.overrides.n.is_none()) else {
            let sentence =
                phrase!("The write was not sent to {nodes}: it went to other replicas.", nodes);
            let own = write.sent.overrides.n.map(|n| setting("n", n));
            self.step(written.coordinated(), nodes, sentence)
                .because(or_not_found(Vec::from_iter(own)));
            return;
        };
        let sentence = phrase!("{nodes} became a replica only after the write.", nodes)
            .or(phrase!("{nodes} became replicas only after the write."));
        self.step(Instant::of(fetch), nodes, sentence).because(named_by([fetch]));
        let copies = self.past.copies(write, Instant::of(fetch));
        for replica in written.account.ballots.iter().map(|it| it.owner) {
            match copies.iter().find(|it| it.node == replica) {
                Some(copy) => self
                    .past
                    .erasure(replica, [copy.at, by])
                    .into_iter()
                    .for_each(|it| self.lost_there(replica, it)),
                None => self.undelivered(replica, Instant::of(fetch), write, written, true),
            }
        }
    }
}
