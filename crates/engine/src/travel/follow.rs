//! A branch that follows a cluster elsewhere: its future arrives as a feed.
//!
//! At the end of any other branch, the simulation goes on by itself. At the end of this one, only
//! what the feed contains may happen: the world here never gets ahead of the cluster that it shows.
//! Entries wait until the cursor comes to them, so the cursor can be behind, in the past, or on
//! another branch.
//!
//! Caveat: if the simulation here differs from the cluster, the branch ends there
//! ([`History::has_lost_track`]). It needs a new origin then.

use std::collections::VecDeque;
use std::sync::Arc;

use super::feed::{Content, Entry};
use super::{BranchId, History};
use crate::base::{RequestId, VirtualTime};
use crate::sim::Command;
use crate::storage::ItemKey;

/// Largest number of entries that wait. A page that is behind by more is quicker with a new origin.
const MOST_WAITING: usize = 100_000;

/// The branch that follows, and the part of its future that is known.
pub(super) struct Feed {
    branch: BranchId,
    /// The number of steps before the branch's origin, which entries include.
    steps_before: u64,
    entries: VecDeque<Entry>,
    /// The number of waiting commands that send a request.
    requests: usize,
    /// The title for the next commands. The first of them begins a line.
    title: Option<(String, bool)>,
    /// Commands that were carried out since the last call of [`History::take_followed`].
    followed: Vec<Followed>,
    has_lost_track: bool,
}

/// A titled command that was carried out here as in the cluster that is followed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Followed {
    /// The command line or API request.
    pub title: String,
    pub request: Option<RequestId>,
    /// The item of the request. A scan has none.
    pub key: Option<ItemKey>,
}

impl History {
    /// Lets the current branch follow a feed, which counted `steps_before` steps before the present
    /// state. No other branch follows any longer.
    ///
    /// # Panics
    /// If the cursor is in the past of the branch.
    pub fn follow(&mut self, steps_before: u64) {
        assert!(self.is_at_end(), "a feed continues the end of a branch");
        self.feed = Some(Feed {
            branch: self.branch().id,
            steps_before,
            entries: VecDeque::new(),
            requests: 0,
            title: None,
            followed: Vec::new(),
            has_lost_track: false,
        });
    }

    /// Adds an entry to the known future of the branch that follows.
    pub fn feed(&mut self, entry: Entry) {
        let Some(feed) = &mut self.feed else { return };
        if feed.has_lost_track {
            return;
        }
        let happenings = entry.happenings.checked_sub(feed.steps_before);
        let Some(happenings) = happenings.filter(|_| feed.entries.len() < MOST_WAITING) else {
            return feed.lose_track();
        };
        let entry = Entry { happenings, ..entry };
        feed.requests += usize::from(entry.is_request());
        // While nothing happens, one entry says how far the run has come.
        if entry.content == Content::Reached
            && feed.entries.back().is_some_and(|last| last.content == Content::Reached)
        {
            feed.entries.pop_back();
        }
        feed.entries.push_back(entry);
    }

    /// The branch that follows a feed.
    pub fn following(&self) -> Option<BranchId> {
        self.feed.as_ref().map(|feed| feed.branch)
    }

    /// Whether the cursor is at the end of the branch that follows. A command for the cluster
    /// belongs to the cluster that is followed then.
    pub fn is_live(&self) -> bool {
        self.following() == Some(self.branch().id) && self.is_at_end()
    }

    /// Whether the feed has ended, differs from the simulation here, or has gone too far ahead.
    pub fn has_lost_track(&self) -> bool {
        self.feed.as_ref().is_some_and(|feed| feed.has_lost_track)
    }

    /// Makes the branch one like all others, which goes on by itself.
    pub fn unfollow(&mut self) {
        self.feed = None;
    }

    /// Number of requests in the known future.
    pub fn requests_ahead(&self) -> usize {
        self.feed.as_ref().map_or(0, |feed| feed.requests)
    }

    /// Whether the known future has anything left.
    pub fn has_feed(&self) -> bool {
        self.feed.as_ref().is_some_and(|feed| !feed.entries.is_empty())
    }

    /// Returns the titled commands that were carried out since the last call.
    pub fn take_followed(&mut self) -> Vec<Followed> {
        self.feed.as_mut().map_or_else(Vec::new, |feed| std::mem::take(&mut feed.followed))
    }

    /// When the next thing of the feed happens. The cursor must be live.
    pub(super) fn next_of_feed(&self) -> Option<VirtualTime> {
        let entry = self.feed.as_ref()?.entries.front()?;
        match self.world.happenings() < entry.happenings {
            true => self.world.next_at(),
            false => Some(entry.at),
        }
    }

    /// Lets the next thing of the feed happen. The cursor must be live. Returns false if the known
    /// future is over.
    pub(super) fn step_of_feed(&mut self) -> bool {
        let Some(entry) = self.feed.as_ref().and_then(|feed| feed.entries.front()) else {
            return false;
        };
        let (happenings, at) = (entry.happenings, entry.at);
        self.grow();
        if self.world.happenings() < happenings {
            if !self.world.step() {
                self.lose_track();
            }
            self.has_grown();
            return true;
        }
        // Time passed there without a step, or the last step was at this time.
        let (now, next) = (self.world.now(), self.world.next_at());
        let is_as_there = self.world.happenings() == happenings
            && (now == at || (now < at && next.is_none_or(|next| next > at)));
        if !is_as_there {
            self.lose_track();
            return false;
        }
        if now < at {
            self.world.run_until(at);
        }
        let Some(entry) = self.feed.as_mut().and_then(Feed::take) else { return false };
        match entry.content {
            Content::Reached => self.end_line(None, None),
            Content::Title(title) => {
                self.end_line(None, None);
                if let Some(feed) = &mut self.feed {
                    feed.title = Some((title, false));
                }
            }
            Content::Command(command) => self.carry_out(command),
        }
        self.has_grown();
        true
    }

    fn carry_out(&mut self, command: Command) {
        let at = self.world.run().len();
        let key = command.request().and_then(|wanted| wanted.item().cloned());
        // A command that was refused there is refused here too.
        let Ok(request) = self.world.apply(command) else { return };
        let step = self.world.run().last().expect("the command was recorded");
        Arc::make_mut(&mut self.branch_mut().run).push(step);
        let title = self.feed.as_mut().and_then(|feed| feed.title.as_mut());
        if title.is_some_and(|(_, is_begun)| !std::mem::replace(is_begun, true)) {
            self.branch_mut().lines.push(at);
        }
        // A line that declares its table has its request after that.
        if request.is_some() {
            self.end_line(request, key);
        }
    }

    /// Adds the line to those that were carried out, if it had a command.
    fn end_line(&mut self, request: Option<RequestId>, key: Option<ItemKey>) {
        let Some(feed) = &mut self.feed else { return };
        if let Some((title, true)) = feed.title.take_if(|(_, is_begun)| *is_begun) {
            feed.followed.push(Followed { title, request, key });
        }
    }

    /// Ends the feed: the branch has no future until another one begins.
    pub fn lose_track(&mut self) {
        self.feed.iter_mut().for_each(Feed::lose_track);
    }
}

impl Entry {
    fn is_request(&self) -> bool {
        matches!(&self.content, Content::Command(command) if command.request().is_some())
    }
}

impl Feed {
    fn take(&mut self) -> Option<Entry> {
        let entry = self.entries.pop_front()?;
        self.requests -= usize::from(entry.is_request());
        Some(entry)
    }

    fn lose_track(&mut self) {
        self.has_lost_track = true;
        self.entries.clear();
        self.requests = 0;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::Arc;

    use crate::base::{ClientId, Duration, NodeId};
    use crate::data::{Item, Key};
    use crate::protocol::{Action, Write};
    use crate::sim::{ClusterConfig, TraceMode, World};
    use crate::travel::{Keep, Target};

    /// A cluster, and the feed of its commands.
    struct Cluster {
        world: World,
        entries: Vec<Entry>,
    }

    impl Cluster {
        fn new() -> Self {
            let world = World::with_trace(ClusterConfig::default(), TraceMode::Full);
            let mut world = world.expect("a cluster");
            world.run_for(Duration::from_ms(700));
            Self { world, entries: Vec::new() }
        }

        fn tell(&mut self, content: Content) {
            let (happenings, at) = (self.world.happenings(), self.world.now());
            self.entries.push(Entry { happenings, at, content });
        }

        fn apply(&mut self, command: Command) {
            self.tell(Content::Title(command.to_string()));
            self.tell(Content::Command(command.clone()));
            self.world.apply(command).expect("it is valid");
        }

        fn run_for(&mut self, ms: u64) {
            self.world.run_for(Duration::from_ms(ms));
            self.tell(Content::Reached);
        }

        /// A history that begins with the present state and gets all that follows.
        fn followed(&self) -> History {
            let world = World::restore(&self.world.snapshot()).expect("it was just written");
            let mut history = History::new(world, Keep::PAGE);
            history.follow(self.world.happenings());
            history
        }
    }

    fn put(value: u8) -> Command {
        let key = Key::from_text(&format!("k{}", value % 5)).expect("a key");
        let key = ItemKey::new("T".parse().expect("a name"), key);
        let item = Item::parse(&format!("{{\"v\":{value}}}")).expect("an item");
        Command::plain_request(ClientId(0), key, Action::Write(Write::Put(Arc::new(item)), None))
    }

    #[test]
    fn the_followed_world_is_the_same_bit_for_bit() {
        let mut cluster = Cluster::new();
        let mut history = cluster.followed();
        for value in 0..20 {
            cluster.apply(put(value));
            cluster.run_for(u64::from(value % 3));
        }
        cluster.apply(Command::Crash(NodeId(1)));
        cluster.run_for(3_000);
        assert!(!history.step(), "nothing happens before it is known");
        cluster.entries.drain(..).for_each(|entry| history.feed(entry));
        assert_eq!(history.requests_ahead(), 20);
        while history.step() {}
        assert!(!history.has_lost_track() && history.is_live());
        assert_eq!(history.world().state_digest(), cluster.world.state_digest());
        assert_eq!(history.take_followed().len(), 21);
    }

    #[test]
    fn a_command_here_begins_a_branch_and_the_feed_waits() {
        let mut cluster = Cluster::new();
        let mut history = cluster.followed();
        let live = history.branch().name.clone();
        cluster.apply(put(1));
        cluster.run_for(5);
        cluster.entries.drain(..).for_each(|entry| history.feed(entry));
        while history.step() {}
        history.apply(put(2)).expect("it is valid");
        assert!(!history.is_live() && history.branch().name != live);
        let later = history.world().now() + Duration::from_ms(50);
        history.run_until(later);
        cluster.apply(put(3));
        cluster.run_for(5);
        cluster.entries.drain(..).for_each(|entry| history.feed(entry));
        history.change_over(&live).expect("it is kept");
        history.go(&Target::End).expect("it has an end");
        while history.step() {}
        assert_eq!(history.world().state_digest(), cluster.world.state_digest());
    }

    #[test]
    fn a_feed_of_another_run_is_noticed() {
        let mut cluster = Cluster::new();
        let mut history = cluster.followed();
        cluster.apply(put(1));
        cluster.run_for(50);
        let mut entries = std::mem::take(&mut cluster.entries);
        entries.last_mut().expect("it came far").happenings += 7;
        entries.into_iter().for_each(|entry| history.feed(entry));
        while history.step() {}
        assert!(history.has_lost_track());
    }
}
