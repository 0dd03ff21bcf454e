//! The node as coordinator of a consistent page: no later read may miss what the page returns.
//!
//! For most items, the coordinator first repairs the replicas that lack the returned version, as a
//! consistent read of one item does. An item that had rounds of consensus needs a chosen version
//! instead. If a majority has accepted the version that was found, that version is chosen.
//! Otherwise the item is *undecided*, and the page waits while this node runs a round about it.

use std::sync::Arc;

use super::progress::{Gathered, Paging, Phase};
use crate::base::{NodeId, RequestId};
use crate::protocol::{
    Action, Answer, ClientRequest, Effects, Failure, Note, Overrides, PageEntry,
};
use crate::quorum::Node;
use crate::quorum::coordinator::MergedItem;
use crate::quorum::request::{Operation, VotingStage};
use crate::storage::{Held, ItemKey};

/// The versions that each replica lacks.
type Lacking = Vec<(NodeId, Vec<(ItemKey, Held)>)>;

impl Node {
    /// Returns the found versions that each replica lacks, and the keys of the undecided items.
    pub(super) fn lacking_and_undecided(
        &mut self,
        request: RequestId,
        found: &[MergedItem],
    ) -> (Lacking, Vec<ItemKey>) {
        let votes_needed = self.settings.votes_in_round(self.lists.n());
        let lists = Arc::clone(&self.lists);
        let (mut lacking, mut undecided) = (Vec::new(), Vec::new());
        let Some(Paging { progress, .. }) = self.paging(request) else {
            return (lacking, undecided);
        };
        let client_request = Arc::clone(&progress.client_request);
        let w = self.settings.answers_needed(&client_request, lists.n()).w.unwrap_or_default();
        let Some(paging) = self.paging(request) else { return (lacking, undecided) };
        for MergedItem { key, held, replicas: having, in_rounds, votes } in found {
            let swap = lists.swap_at(key.position);
            if *in_rounds {
                // While the token range moves, a version needs a majority of its old and of its new
                // owners. The votes were not counted separately, so they prove neither.
                if *votes < votes_needed || swap.is_some() {
                    undecided.push(key.clone());
                }
                continue;
            }
            // While the token range moves, W of its new owners must have the version too.
            let stay = |node: &NodeId| swap.is_none_or(|swap| *node != swap.leaves);
            let is_short = paging.asked_at(key.position).filter(stay).count() < w;
            let joins = swap.filter(|_| is_short).map(|swap| swap.joins);
            let all = paging.asked_at(key.position).chain(joins);
            for node in all.filter(|node| !having.contains(node)) {
                let entry = (key.clone(), held.clone());
                match lacking.iter_mut().find(|(other, _)| *other == node) {
                    Some((_, entries)) => entries.push(entry),
                    None => lacking.push((node, vec![entry])),
                }
            }
        }
        // `settle_page` takes the keys from the end of this list.
        undecided.reverse();
        (lacking, undecided)
    }

    /// Counts a replica's confirmation that it has stored the repairs. `in_rounds` has the items of
    /// which that replica knows a round, and which therefore become undecided.
    pub(in crate::quorum) fn count_page_repair(
        &mut self,
        replica: NodeId,
        request: RequestId,
        number: u32,
        in_rounds: Vec<ItemKey>,
        effects: &mut Effects,
    ) {
        let Some(paging) = self.paging(request).filter(|paging| paging.number == number) else {
            return;
        };
        let Phase::Repairing { gathered, .. } = &mut paging.phase else { return };
        let Some((_, _, reached)) = paging.tally.voted(replica) else { return };
        for key in in_rounds {
            if !gathered.undecided.contains(&key) {
                gathered.undecided.push(key);
            }
        }
        let (have, needed) = (paging.tally.quorum().have(), paging.tally.quorum().needed());
        let gathered = reached.then(|| paging.take_gathered());
        effects.note(|| Note::Confirmed { request, replica, have, needed });
        if let Some(gathered) = gathered {
            self.settle_page(request, gathered, effects);
        }
    }

    /// Runs a round about the next undecided item. If there is none, continues with the page.
    pub(super) fn settle_page(
        &mut self,
        request: RequestId,
        gathered: Gathered,
        effects: &mut Effects,
    ) {
        let Some(key) = gathered.undecided.last().cloned() else {
            return self.turn_page(request, gathered, effects);
        };
        let Some(operation) = self.operation_in_time(request) else { return };
        // During the round, the operation is a consistent read of this item. The `Attempt` keeps
        // the page until then.
        let client = operation.client_request.client;
        let action = Action::GetConsistent;
        let overrides = Overrides::default();
        let client_request =
            Arc::new(ClientRequest { client, key: key.clone(), action, overrides, context: None });
        operation.client_request = Arc::clone(&client_request);
        let first = self.first_attempt(&client_request, None, effects);
        let operation = self.operation_mut(request);
        let VotingStage::Paging(mut paging) = std::mem::replace(&mut operation.stage, first) else {
            return;
        };
        paging.phase = Phase::Settling { gathered };
        if let VotingStage::Round(attempt) = &mut operation.stage {
            attempt.page = Some(paging);
        }
        effects.note(|| Note::Undecided { request, key });
        self.prepare(request, effects);
    }

    /// Continues with the page after the round about one of its items.
    pub(in crate::quorum) fn go_on_with_page(
        &mut self,
        request: RequestId,
        answer: &Answer,
        effects: &mut Effects,
    ) {
        let operation = self.operation_mut(request);
        let VotingStage::Round(attempt) = &mut operation.stage else { return };
        let Some(mut paging) = attempt.page.take() else { return };
        // The operation gets the request for the page back.
        operation.client_request = Arc::clone(&paging.progress.client_request);
        let mut gathered = paging.take_gathered();
        // After a failed round, the page keeps the items before the first undecided one.
        if let Answer::Failed(_) = answer {
            let is_decided = |(key, _): &PageEntry| !gathered.undecided.contains(key);
            paging
                .progress
                .put(gathered.entries.iter().take_while(|it| is_decided(it)).cloned().collect());
        }
        operation.stage = VotingStage::Paging(paging);
        match answer {
            Answer::Read { item, stamp } => {
                // The version that the round has chosen replaces the one that the parts contained.
                let key = gathered.undecided.pop();
                let mut entries = gathered.entries.iter_mut();
                if let Some((_, found)) = entries.find(|(other, _)| Some(other) == key.as_ref()) {
                    *found = item.clone().zip(*stamp);
                }
                self.settle_page(request, gathered, effects);
            }
            Answer::Failed(failure) => self.end_page_early(request, *failure, effects),
            _ => {}
        }
    }

    /// Ends a page that cannot be completed: with the items found so far, or with the failure if
    /// there are none.
    pub(super) fn end_page_early(
        &mut self,
        request: RequestId,
        failure: Failure,
        effects: &mut Effects,
    ) {
        let Some(Operation { stage, .. }) = self.state.operations.get_mut(request) else { return };
        let VotingStage::Paging(paging) = stage else { return };
        if !paging.progress.may_end_early() {
            return self.fail_page(request, failure, effects);
        }
        let page = paging.progress.finish(false);
        self.end_page(request, Answer::Page(Arc::new(page)), effects);
    }
}
