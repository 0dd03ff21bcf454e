//! Travel in the run, and the page state that has to follow the cursor.

use super::PageSession;
use super::motion::{AlteredMessages, departure};
use super::requests::STORIES_KEPT;
use super::selection::selection;
use crate::story::Story;
use crate::text;
use ringscope_engine::base::{EventSeq, Result, VirtualTime};
use ringscope_engine::sim::{Command, RunStep, World};
use ringscope_engine::travel::{BranchId, History, Target};
use ringscope_scenario::{self as scenario, Line};

/// Largest number of simulation steps that one step on the page passes over to reach an event worth
/// showing.
const STEPS_AT_ONCE: u32 = 100_000;

impl PageSession {
    /// The commands of the current branch from number `from` on, for the copy that survives a
    /// panic.
    pub fn run_since(&self, from: usize) -> impl Iterator<Item = RunStep> {
        self.history.branch().run().since(from)
    }

    /// Identifies the cluster among those of this page. A new cluster and a restored snapshot each
    /// have a number.
    pub fn cluster(&self) -> u64 {
        self.history.branch().root.0.into()
    }

    /// Plays or pauses at the user's request. Travel no longer decides whether playback resumes.
    pub fn set_playing(&mut self, playing: bool) {
        (self.playing, self.resumes_on_command) = (playing, false);
    }

    /// Goes back to just before the request in focus, or else the last command, and plays from there.
    pub fn play_again(&mut self) {
        let last_command = self.history.branch().line_places().last().map(|(event, _)| event);
        if let Some(first) = self.story().map(|story| story.first).or(last_command) {
            self.go_before(first);
            self.set_playing(true);
        }
    }

    /// Pauses at the destination of a jump. The next command resumes playback.
    pub(super) fn pause_for_travel(&mut self) {
        self.resumes_on_command |= self.playing;
        self.playing = false;
    }

    /// Advances to the next event worth showing, then pauses.
    pub fn step(&mut self) {
        self.set_playing(false);
        self.history.forward(STEPS_AT_ONCE);
        self.catch_up_with_world();
    }

    /// Goes back to before the last event worth showing, then pauses.
    ///
    /// # Errors
    /// If there is no such event.
    pub fn step_back(&mut self) -> Result<()> {
        self.set_playing(false);
        self.history.back()?;
        self.arrive();
        Ok(())
    }

    /// Goes to a time on the current branch. A time outside the branch is moved to its start or
    /// end.
    pub fn scrub(&mut self, instant: VirtualTime) {
        self.pause_for_travel();
        let (start, end) = (self.history.start().at, self.history.branch().end.at);
        let result = self.history.go(&Target::At(instant.clamp(start, end)));
        assert!(result.is_ok(), "the branch has every instant between its start and its end");
        self.arrive();
    }

    /// As [`PageSession::scrub`], but leaves the cursor exactly where the pointer holds it. The world
    /// stays at its last event, and the time shown may be later.
    pub fn scrub_exactly(&mut self, instant: VirtualTime) {
        self.scrub(instant);
        if self.history.next_at().is_some_and(|next| next > instant) {
            self.cursor_us = self.cursor_us.max(instant.0 as f64);
        }
    }

    /// Goes to just before an event of the current branch.
    pub fn go_before(&mut self, event: EventSeq) {
        self.pause_for_travel();
        // The event may come from a list that is about to be redrawn: its branch can be gone.
        if self.history.go(&Target::Before(event)).is_ok() {
            self.arrive();
        }
    }

    /// Switches to a branch, at the position where the cursor last was on it. Returns false if the
    /// branch no longer exists.
    pub fn change_over_to(&mut self, branch: BranchId) -> bool {
        if self.history.branch().id == branch {
            return true;
        }
        let name = self.name_of(branch);
        let is_found = name.is_some_and(|name| self.history.change_over(&name).is_ok());
        if is_found {
            self.pause_for_travel();
            self.change_over();
            self.arrive();
        }
        is_found
    }

    /// Goes to just after an event of any branch, and selects what the event is about. Returns
    /// false if the branch or the event no longer exists.
    pub fn go_after(&mut self, branch: BranchId, event: EventSeq) -> bool {
        if !self.change_over_to(branch) {
            return false;
        }
        self.pause_for_travel();
        let is_found = self.history.go(&Target::After(event)).is_ok();
        self.arrive();
        let kind = self.events().get(event).map(|event| event.kind.clone());
        self.select(kind.as_ref().and_then(selection));
        is_found
    }

    /// Goes to the end of a branch, where the simulation continues.
    pub fn go_to_end(&mut self, branch: BranchId) {
        if self.change_over_to(branch) && self.history.go(&Target::End).is_ok() {
            self.arrive();
        }
    }

    /// Runs a command that travels in the run, except `compare`. Returns none for any other
    /// command.
    pub(super) fn travel(&mut self, line: &Line) -> Result<Option<String>> {
        if let Line::Discard(_) | Line::Branch { .. } = line {
            self.comparison = None;
        }
        let before = (self.history.branch().id, self.history.moment());
        let output = scenario::travel(&mut self.history, line)?;
        if matches!(line, Line::Forward(_)) {
            // `next_event` does not change here, so the events on the way are processed as if they had
            // been played.
            self.pause_for_travel();
            self.cursor_us = self.world().now().0 as f64;
        } else if before != (self.history.branch().id, self.history.moment()) {
            if self.history.branch().id != before.0 {
                self.change_over();
            }
            self.pause_for_travel();
            self.arrive();
        }
        Ok(output)
    }

    /// Shows another cluster, on a branch of its own. [`PageSession::bring_back`] returns to the one
    /// before.
    pub fn replace(&mut self, world: World) {
        self.replaced = Some(self.history.branch().id);
        self.history.begin(world);
        self.change_over();
        self.arrive();
    }

    /// Gives the current branch another name.
    pub(crate) fn rename_branch(&mut self, name: &str) -> Result<()> {
        self.history.rename(name).map(drop)
    }

    /// The name of the replaced cluster's branch, if it still exists.
    pub fn replaced_name(&self) -> Option<String> {
        self.name_of(self.replaced?)
    }

    pub(super) fn name_of(&self, branch: BranchId) -> Option<String> {
        self.history.branches().iter().find(|it| it.id == branch).map(|it| it.name.clone())
    }

    /// Reads the history with its cursor on a branch, without showing that. None if it no longer exists.
    pub(crate) fn read_branch<T>(
        &mut self,
        branch: BranchId,
        read: impl FnOnce(&History) -> T,
    ) -> Option<T> {
        let shown = self.history.branch().name.clone();
        self.history.change_over(&self.name_of(branch)?).ok()?;
        let result = read(&self.history);
        self.history.change_over(&shown).ok().map(|()| result)
    }

    /// Deletes a branch, unless the cursor is on it.
    pub fn discard(&mut self, branch: BranchId) {
        if let Some(name) = self.name_of(branch) {
            let _ = self.history.discard(&name);
        }
    }

    /// Returns to the cluster that was replaced last.
    pub fn bring_back(&mut self) {
        let Some(name) = self.replaced_name() else { return };
        let before = self.history.branch().id;
        let result = self.history.change_over(&name);
        assert!(result.is_ok(), "the branch was just found");
        self.replaced = Some(before);
        self.change_over();
        self.arrive();
    }

    /// Clears the state that belongs to the previous branch.
    pub(super) fn change_over(&mut self) {
        self.requests.stories.clear();
        (self.requests.focused, self.requests.is_key_chosen) = (None, false);
        self.checked = None;
        self.requests.key.take_if(|key| self.history.world().table(key.table()).is_none());
        self.requests.selected = None;
        let last_used = self.history.branch().lines().rev().find_map(|line| match line.command {
            Command::DefineTable(table) => Some(table.name),
            other => super::commands::table_used_by(&other),
        });
        self.requests.table = last_used.or(self.requests.table.take());
    }

    /// Updates the page after the cursor moved. Requests are rebuilt from the events before it.
    pub(super) fn arrive(&mut self) {
        self.follow_names();
        (self.line, self.demo, self.table.replay) = (None, None, None);
        let moment = self.history.moment();
        let now = moment.events;
        let branch = &self.history.branch().name;
        self.announcement = text!("Now at {at} on branch {branch}.", at = moment.at, branch);
        self.cursor_us = self.world().now().0 as f64;
        self.pace.follow(self.history.world());
        self.forget_changes();
        self.requests.keep_complete(self.history.branch().id, now);
        self.rebuild_requests(now);
        self.requests.focus_anew();
        self.find_news(now);
        self.next_event = now;
    }

    /// Rebuilds the latest requests from the recorded events, except those already complete.
    fn rebuild_requests(&mut self, now: EventSeq) {
        let complete: Vec<EventSeq> =
            self.requests.stories.iter().map(|story| story.first).collect();
        let requests = self.history.branch().asked_by_lines().skip_while(|first| *first >= now);
        let missing: Vec<EventSeq> =
            requests.take(STORIES_KEPT).filter(|first| !complete.contains(first)).collect();
        let events = self.history.events();
        let begin = events.first().unwrap_or(now);
        let from = missing.iter().copied().filter(|first| *first >= begin).min().unwrap_or(now);
        let mut stories: Vec<Story> = Vec::new();
        let mut altered_messages = AlteredMessages::default();
        for event in events.since(from).take_while(|event| event.seq < now) {
            if missing.contains(&event.seq) {
                stories.extend(self.begin_story(event));
            } else {
                stories.iter_mut().for_each(|story| story.add_event(event));
            }
            altered_messages.tell(event, |message| departure(&events, event.seq, message));
        }
        altered_messages.forget(self.world().now());
        self.altered_messages = altered_messages;
        self.requests.stories.append(&mut stories);
        self.requests.stories.sort_by_key(|it| it.request);
    }
}
