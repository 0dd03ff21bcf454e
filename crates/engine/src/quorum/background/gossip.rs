//! Gossip and the failure detector: which nodes are up, as far as this one knows.

use crate::base::NodeId;
use crate::protocol::{Body, Effects, Heartbeat, Note};
use crate::quorum::Node;
use crate::quorum::membership::View;

impl Node {
    /// Looks for peers that have been silent for too long, and sends the heartbeats to a random
    /// one.
    pub(super) fn gossip(&mut self, effects: &mut Effects) {
        let now = self.time.now;
        let background = &mut self.state.background;
        background.view.beat();
        for (peer, phi) in background.view.judge(now) {
            // The view may still have nodes that have left the cluster.
            if !self.lists.members_and_leaving().contains(&peer) {
                continue;
            }
            effects.note(|| Note::Suspects { peer, phi: Some(phi) });
        }
        let own = self.id;
        let others =
            || self.lists.members_and_leaving().iter().copied().filter(|peer| *peer != own);
        let count = others().count() as u64;
        if count > 0 {
            let number = background.choices.below(count) as usize;
            let peer = others().nth(number).expect("it was counted");
            let digest = background.view.digest();
            effects.send_background(peer, Body::Gossip { digest, answer: true });
        }
    }

    /// Takes in a peer's heartbeats. Peers that turn out to be alive again get their hints at once.
    pub(in crate::quorum) fn hear_gossip(
        &mut self,
        peer: NodeId,
        digest: &[Heartbeat],
        answer: bool,
        effects: &mut Effects,
    ) {
        let view = &mut self.state.background.view;
        let returned = view.merge(self.time.now, digest);
        if answer {
            let digest = view.digest();
            effects.send_background(peer, Body::Gossip { digest, answer: false });
        }
        for peer in returned {
            effects.note(|| Note::Trusts { peer });
            self.hand_over(peer, effects);
        }
    }

    /// Whether `peer` is another node of the cluster, by the topology that this node follows.
    pub fn knows(&self, peer: NodeId) -> bool {
        peer != self.id && self.lists.members_and_leaving().contains(&peer)
    }

    /// Whether this node believes a peer to be down. Without gossip it never does.
    pub fn suspects(&self, peer: NodeId) -> bool {
        let view = &self.state.background.view;
        self.settings.modes.gossip.0.is_some()
            && peer.index() < view.node_count()
            && view.is_suspected(peer)
    }

    /// Suspects a peer that has refused a connection. Not without gossip: nothing would ever show
    /// that the peer is back.
    pub(in crate::quorum) fn suspect_refusing(&mut self, peer: NodeId, effects: &mut Effects) {
        let is_known = peer.index() < self.state.background.view.node_count();
        if self.settings.modes.gossip.0.is_some()
            && is_known
            && self.state.background.view.refused(peer)
        {
            effects.note(|| Note::Suspects { peer, phi: None });
        }
    }

    /// The node's view of its peers: which of them it suspects, and how strongly.
    pub fn view(&self) -> &View {
        &self.state.background.view
    }
}
