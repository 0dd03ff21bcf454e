//! The node as coordinator of a query or scan: it asks replicas for their parts, and merges these
//! into a page.
//!
//! ```text
//!   ask ──▶ parts ──▶ merged, as far as all are complete ──▶ room left? ─ yes ──▶ ask for more
//!              │            ▲                                        └ no ───▶ the page
//!              └ consistent: repairs replicas that lack any of it, and waits;
//!                then runs a round about each undecided item
//! ```
//!
//! One answer for each token range is enough, unless the page is *consistent*. A consistent page
//! needs the answers of N − W + 1 owners, which overlap the W owners of each acknowledged write. It
//! returns a version only once W owners have stored it. For an item that had rounds of consensus, a
//! majority must have accepted the version. Otherwise a round about that item comes first, as in a
//! consistent read.
//!
//! In a sloppy quorum, fallbacks answer for a token range whose owners are all down, as they do for
//! a single item. The page then has the fallbacks' hints, and lacks the items that only the owners
//! store. A consistent page never asks fallbacks.
//!
//! Caveats: a page is no snapshot. Each item is returned in a version that it had at some moment
//! while the page was put together. At the request's deadline, a scan returns the items
//! found so far, or fails if there are none.

use std::sync::Arc;

use super::plan::Plan;
use super::progress::{Gathered, Needed, Paging, Phase, cut};
use crate::base::{Duration, Mutation, NodeId, RequestId, VirtualTime, mutated};
use crate::causality::HybridTime;
use crate::protocol::{
    Action, Address, Answer, Body, ClientRequest, Effects, Failure, Freshness, NodeSettings, Note,
    PageResponse, Vote,
};
use crate::quorum::Node;
use crate::quorum::coordinator::{MergedItem, Seat, Tally, gather, gather_all, gather_versions};
use crate::quorum::request::{Operation, VotingStage};
use crate::storage::{ItemKey, Version};

impl NodeSettings {
    /// Returns how many owners of a token range have to answer. `n`: the cluster's N.
    pub(super) fn answers_needed(&self, client_request: &ClientRequest, n: usize) -> Needed {
        let Action::Page(page) = &client_request.action else {
            unreachable!("only pages are asked for")
        };
        let r = usize::from(self.votes_needed(client_request, false, n));
        let w = usize::from(self.votes_needed(client_request, true, n));
        // N − W + 1 answers meet every acknowledged write, including those of rounds, which have at
        // least W votes.
        let meets_all = n + 1 - w;
        if page.freshness.reaches_back_to().is_some() {
            let answers = if mutated(Mutation::PastOfOne) { 1 } else { r.max(meets_all) };
            // Only the owners have change logs.
            return Needed { answers, w: None, fallbacks_count: false };
        }
        if !page.is_consistent() {
            // The parts of a vector search have no versions, so a second answer could not be
            // compared with the first.
            let r = client_request.overrides.r.filter(|_| page.search().is_none());
            let answers = r.map_or(1, usize::from).min(n);
            return Needed { answers, w: None, fallbacks_count: self.is_sloppy() };
        }
        // W owners must store each returned version, so the page asks at least W of them.
        let fewer = usize::from(mutated(Mutation::PageOfFewer) && meets_all > 1);
        let answers = r.max(meets_all).max(w) - fewer;
        Needed { answers, w: Some(w), fallbacks_count: false }
    }
}

impl Node {
    /// Coordinates a query or scan.
    pub(in crate::quorum) fn coordinate_page(
        &mut self,
        reply_to: Address,
        deadline: VirtualTime,
        request: RequestId,
        client_request: Arc<ClientRequest>,
        effects: &mut Effects,
    ) {
        let Some(paging) = Paging::new(self.id, Arc::clone(&client_request)) else { return };
        let (stage, epoch) = (VotingStage::Paging(Box::new(paging)), self.lists.epoch());
        let operation =
            Operation { reply_to, deadline, client_request, epoch, stage, fallbacks: Vec::new() };
        self.state.operations.insert(request, operation);
        self.ask_for_parts(request, effects);
    }

    /// Returns the page of a request. `None` after the deadline, and while there is a round about
    /// one of its items.
    pub(in crate::quorum) fn paging(&mut self, request: RequestId) -> Option<&mut Paging> {
        match &mut self.operation_in_time(request)?.stage {
            VotingStage::Paging(paging) => Some(paging),
            _ => None,
        }
    }

    /// Asks for the next part of a page.
    fn ask_for_parts(&mut self, request: RequestId, effects: &mut Effects) {
        self.ask_for_parts_after(Vote::Refused, request, effects);
    }

    /// Asks for the next part after a replica has failed. If too few replicas are left, that
    /// failure is reported as the cause.
    fn ask_for_parts_after(&mut self, lost: Vote, request: RequestId, effects: &mut Effects) {
        let lists = Arc::clone(&self.lists);
        let Some(paging) = self.paging(request) else { return };
        let client_request = Arc::clone(&paging.progress.client_request);
        let (given_up, silent) = (paging.given_up.clone(), paging.silent.clone());
        let needed = self.settings.answers_needed(&client_request, lists.n());
        // After an eighth of the timeout, the coordinator asks for all remaining ranges at once.
        let left = self.operation(request).deadline.since(self.time.now);
        let is_hurried =
            left.0 < self.settings.timeout.0 / 8 * 7 && !mutated(Mutation::ScanNeverHurries);
        let Some(paging) = self.paging(request) else { return };
        paging.ranges = paging.next_ranges(&lists, needed.answers, is_hurried);
        let ranges = paging.ranges.clone();
        match self.plan_parts(&ranges, needed, &given_up, &silent) {
            Ok(plan) => self.ask_planned(request, plan, effects),
            Err(shortfall) => self.fail_page(request, lost.failure(shortfall), effects),
        }
    }

    /// Asks the replicas of a plan for their parts.
    fn ask_planned(&mut self, request: RequestId, plan: Plan, effects: &mut Effects) {
        let (own, patience) = (self.id, self.page_patience());
        let Some(paging) = self.paging(request) else { return };
        let Plan { asked, substitutes } = plan;
        let seats: Vec<Seat> = asked.iter().map(|(node, _)| Seat::of_owner(*node)).collect();
        let ranges = if paging.progress.page().is_scan() { paging.ranges.len() as u32 } else { 0 };
        let needed = seats.len() as u8;
        paging.asked = asked;
        // From now on, answers to earlier questions are ignored.
        paging.number = paging.number.wrapping_add(1);
        paging.tally = Tally::new(seats.clone(), needed);
        let before =
            std::mem::replace(&mut paging.phase, Phase::Asking { parts: Vec::new(), patience });
        if let Phase::Asking { patience, .. } = before {
            self.end_patience(patience, request);
        }
        self.deadlines.set(patience, request);
        let owners = || seats.iter().map(|seat| seat.owner).collect();
        effects.note(|| Note::AsksForParts { request, owners: owners(), ranges });
        for (owner, fallback) in substitutes {
            effects.note(|| Note::Substituted { request, owner, fallback, counts: true });
        }
        // This node comes last. If it is rebuilding, its part is given up at once, and the others
        // get new questions.
        for seat in seats.iter().filter(|seat| seat.replica != own) {
            self.ask_page(request, *seat, effects);
        }
        if let Some(seat) = seats.iter().find(|seat| seat.replica == own) {
            self.ask_page(request, *seat, effects);
        }
    }

    /// Returns the time at which other replicas are asked instead of silent ones. That is after a
    /// quarter of the timeout. With capacities, the work on a part can take another quarter.
    fn page_patience(&self) -> VirtualTime {
        let share = if self.settings.has_capacities() { 2 } else { 4 };
        self.time.now + Duration((self.settings.timeout.0 / share).max(1))
    }

    /// Removes the deadline for silent replicas. It may coincide with that of the request, which
    /// must stay.
    fn end_patience(&mut self, patience: VirtualTime, request: RequestId) {
        if self.operation(request).deadline != patience {
            self.deadlines.clear(patience, request);
        }
    }

    /// Asks one replica for its part, or sends it the versions that it lacks.
    pub(in crate::quorum) fn ask_page(
        &mut self,
        request: RequestId,
        seat: Seat,
        effects: &mut Effects,
    ) {
        let Some(paging) = self.paging(request) else { return };
        let number = paging.number;
        match &paging.phase {
            Phase::Asking { .. } => {
                // Of the present token ranges, only those that this replica was chosen for.
                let mine = paging.asked.iter().filter(|(node, _)| *node == seat.replica);
                let ranges = mine.flat_map(|(_, ranges)| ranges);
                let ranges = ranges.filter_map(|at| paging.ranges.get(*at as usize).copied());
                let ask = paging.progress.ask(number, ranges.collect());
                self.send_or_handle(seat.replica, request, Body::PageAsk(Box::new(ask)), effects);
            }
            Phase::Repairing { sent, .. } => {
                let its = sent.iter().find(|(node, _)| *node == seat.replica);
                let Some((_, entries)) = its else { return };
                let body = Body::PageRepair { number, entries: entries.clone() };
                self.send_or_handle(seat.replica, request, body, effects);
            }
            Phase::Settling { .. } => {}
        }
    }

    /// Counts a replica's part.
    pub(in crate::quorum) fn count_part(
        &mut self,
        replica: NodeId,
        request: RequestId,
        number: u32,
        part: PageResponse,
        effects: &mut Effects,
    ) {
        let Some(paging) = self.paging(request).filter(|paging| paging.number == number) else {
            return;
        };
        let Phase::Asking { parts, .. } = &mut paging.phase else { return };
        let Some((_, _, reached)) = paging.tally.voted(replica) else { return };
        let (items, is_all) = (part.entries.len() as u32, part.last.is_none());
        parts.push((replica, part));
        let (have, needed) = (paging.tally.quorum().have(), paging.tally.quorum().needed());
        effects.note(|| Note::ToldPart { request, replica, items, is_all, have, needed });
        if reached {
            self.conclude_parts(request, effects);
        }
    }

    /// Merges the parts after the last one has arrived. If the page is consistent, makes sure that
    /// no later read can miss what it returns.
    fn conclude_parts(&mut self, request: RequestId, effects: &mut Effects) {
        let Some(paging) = self.paging(request) else { return };
        let Phase::Asking { parts, patience } = &mut paging.phase else { return };
        let (parts, patience) = (std::mem::take(parts), *patience);
        let (page, room) = (Arc::clone(paging.progress.page()), paging.progress.room().0);
        let (mut found, mut end) = match page.freshness {
            Freshness::Eventual | Freshness::Consistent => gather(&parts, page.reverse),
            Freshness::AsOf(at) => self.gather_as_of(&parts, at),
            Freshness::Since(_) | Freshness::Between(..) => gather_versions(&parts),
        };
        // The page is cut to its length first, so that no item beyond it is repaired or gets a
        // round.
        cut(&mut found, &mut end, room, &page);
        self.end_patience(patience, request);
        let (lacking, undecided) = match page.is_consistent() {
            true => self.lacking_and_undecided(request, &found),
            false => Default::default(),
        };
        let Some(paging) = self.paging(request) else { return };
        let entry = |found: MergedItem| paging.progress.entry(found.key, found.held.newest());
        let entries = found.into_iter().map(entry).collect();
        let gathered = Gathered { entries, undecided, end };
        if lacking.is_empty() || mutated(Mutation::PageNotRepaired) {
            return self.settle_page(request, gathered, effects);
        }
        let seats: Vec<Seat> = lacking.iter().map(|(node, _)| Seat::of_owner(*node)).collect();
        let needed = seats.len() as u8;
        paging.phase = Phase::Repairing { sent: lacking, gathered };
        paging.tally = Tally::new(seats.clone(), needed);
        let replicas = || seats.iter().map(|seat| seat.replica).collect();
        let (blocking, have) = (true, 0);
        effects.note(|| Note::Repairs { request, replicas: replicas(), blocking, have, needed });
        for seat in &seats {
            self.ask_page(request, *seat, effects);
        }
    }

    /// Merges the parts, and keeps the version of each item that was current at the time `at`.
    fn gather_as_of(
        &self,
        parts: &[(NodeId, PageResponse)],
        at: HybridTime,
    ) -> (Vec<MergedItem>, Option<ItemKey>) {
        let (all, end) = gather_all(parts);
        let current = |of_item: &[MergedItem]| {
            let versions: Vec<&Version> = of_item.iter().map(|it| it.held.newest()).collect();
            let version = self.reader().current_at(&of_item[0].key, versions, at)?;
            let merged = of_item.iter().find(|it| it.held.stamp() == version.stamp)?;
            Some(MergedItem { held: version.into(), ..merged.clone() })
        };
        (all.chunk_by(|one, next| one.key == next.key).filter_map(current).collect(), end)
    }

    /// Adds the merged parts to the page, and asks for more or answers the client.
    pub(super) fn turn_page(
        &mut self,
        request: RequestId,
        gathered: Gathered,
        effects: &mut Effects,
    ) {
        let Some(paging) = self.paging(request) else { return };
        let Gathered { entries, end, .. } = gathered;
        let has_room = paging.progress.put(entries);
        paging.advance(end);
        let is_all = has_room && paging.progress.is_through();
        if has_room && !is_all {
            return self.ask_for_parts(request, effects);
        }
        let page = paging.progress.finish(is_all);
        self.end_page(request, Answer::Page(Arc::new(page)), effects);
    }

    /// Ends a page with a failure.
    pub(super) fn fail_page(
        &mut self,
        request: RequestId,
        failure: Failure,
        effects: &mut Effects,
    ) {
        effects.note(|| Note::Missed { request, failure });
        self.end_page(request, Answer::Failed(failure), effects);
    }

    /// Ends a page: forgets the request, and answers the client.
    pub(super) fn end_page(&mut self, request: RequestId, answer: Answer, effects: &mut Effects) {
        let Some(operation) = self.state.operations.remove(request) else { return };
        self.deadlines.clear(operation.deadline, request);
        if let VotingStage::Paging(paging) = &operation.stage
            && let Phase::Asking { patience, .. } = paging.phase
        {
            self.deadlines.clear(patience, request);
        }
        let is_past = match &operation.client_request.action {
            Action::Page(page) => page.freshness.reaches_back_to().is_some(),
            _ => false,
        };
        // A page about the past also has the items that have expired since.
        let answer = if is_past { answer } else { self.without_expired(request, answer) };
        effects.send(operation.reply_to, request, Body::Reply(answer));
    }

    /// Handles a replica that will not answer: asks others in its place. At the deadline, the page
    /// ends with the items found so far.
    pub(in crate::quorum) fn lose_part(
        &mut self,
        replica: NodeId,
        request: RequestId,
        vote: Vote,
        effects: &mut Effects,
    ) {
        let Some(operation) = self.state.operations.get_mut(request) else { return };
        let VotingStage::Paging(paging) = &mut operation.stage else { return };
        if !paging.tally.waiting().iter().any(|seat| seat.replica == replica) {
            return;
        }
        let quorum = *paging.tally.quorum();
        let (have, needed) = (quorum.have(), quorum.needed());
        effects.note(|| Note::Voted { request, replica, vote, stamp: None, have, needed });
        let was_asked = paging.asked.iter().any(|(node, _)| *node == replica);
        // The replica is a new owner that must store a repair. It was not asked for a part, and no
        // other node can replace it.
        if !was_asked && vote != Vote::TimedOut {
            return self.fail_page(request, vote.failure(quorum.shortfall()), effects);
        }
        if vote != Vote::TimedOut {
            // The present token ranges are asked for again, without this replica.
            paging.given_up.push(replica);
            return self.ask_for_parts_after(vote, request, effects);
        }
        self.end_page_early(request, Failure::TimedOut(quorum.shortfall()), effects);
    }

    /// Asks other replicas if the present ones have been silent for too long. False if the request
    /// is no page, or its deadline has passed.
    pub(in crate::quorum) fn replace_silent_replicas(
        &mut self,
        request: RequestId,
        effects: &mut Effects,
    ) -> bool {
        let now = self.time.now;
        let Some(operation) = self.state.operations.get(request) else { return false };
        let VotingStage::Paging(paging) = &operation.stage else { return false };
        if now >= operation.deadline {
            return false;
        }
        let is_late = matches!(paging.phase, Phase::Asking { patience, .. } if patience <= now);
        let waiting = paging.tally.waiting().iter().map(|seat| seat.replica);
        let silent: Vec<NodeId> = paging.silent.iter().copied().chain(waiting).collect();
        let given_up = paging.given_up.clone();
        let needed = self.settings.answers_needed(&paging.progress.client_request, self.lists.n());
        let ranges = paging.ranges.clone();
        // If no other replicas are left, the page goes on waiting for the present ones.
        if is_late && let Ok(plan) = self.plan_parts(&ranges, needed, &given_up, &silent) {
            if let Some(paging) = self.paging(request) {
                paging.silent = silent;
            }
            self.ask_planned(request, plan, effects);
        }
        true
    }

    /// Asks the replicas again after the ring has changed.
    pub(in crate::quorum) fn rerun_page(&mut self, request: RequestId, effects: &mut Effects) {
        self.operation_mut(request).epoch = self.lists.epoch();
        if let Some(paging) = self.paging(request) {
            // The lists of failed and of silent replicas describe the previous ring.
            paging.given_up.clear();
            paging.silent.clear();
        }
        self.ask_for_parts(request, effects);
    }
}
