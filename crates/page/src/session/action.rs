//! Actions: everything that the user does to the session, apart from commands.

use super::pace::Speed;
use super::selection::Selection;
use super::{PageSession, Question, opening};
use ringscope_engine::base::{EventSeq, RequestId, VirtualTime};
use ringscope_engine::data::TableName;
use ringscope_engine::storage::ItemKey;
use ringscope_engine::travel::BranchId;

/// A change of playback, position or selection. No action fails: one that is impossible does nothing.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// Plays or pauses. If nothing is left to play, replays the request in focus.
    PlayOrPause,
    SetPlaying(bool),
    SetSpeed(Speed),
    /// Advances to the next event worth showing, and pauses.
    Step,
    StepBack,
    /// Goes to just before an event of the current branch.
    GoBefore(EventSeq),
    /// Goes to just after an event of the current branch, and selects its subject.
    GoAfter(EventSeq),
    /// Goes to the last event up to a time.
    Scrub(VirtualTime),
    /// As `Scrub`, but the time that is shown stays where the pointer holds it.
    ScrubExactly(VirtualTime),
    SwitchBranch(BranchId),
    /// Returns to the present of the server's cluster.
    GoLive,
    Select(Option<Selection>),
    /// Puts an item into focus on the ring.
    Focus(ItemKey),
    /// Takes the request and the item out of focus.
    ClearFocus,
    /// Makes a table the current one.
    ChooseTable(TableName),
    /// Puts a request into focus, without selecting it.
    FocusRequest(RequestId),
    /// Asks the panel Why? for an explanation.
    AskWhy(Question),
    /// Returns from a replay of What if.
    LeaveReplay,
    /// Whether background traffic is drawn.
    ShowGossip(bool),
    /// Replaces the cluster with the one that the page opens with, at normal speed, and offers to undo that.
    Reset,
    /// The same with the cluster of Explore.
    ResetToFlights,
    /// Whether the page offers to return to the cluster that was replaced.
    OfferUndo(bool),
    /// Sets [`PageSession::item_in_form`].
    NoteItemInForm(Option<ItemKey>),
    /// Returns to the cluster that was replaced last.
    BringBack,
    /// Returns from a guest to the reader's own cluster.
    ReturnToOwn,
    StopLoading,
    /// Passes the id of one of the board's choices to its game.
    Choose(String),
}

/// A key of a lecturer in present mode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cue {
    Next,
    Back,
    /// Shows the answer to a question, or the solution of a challenge.
    Answer,
}

impl PageSession {
    pub fn perform(&mut self, action: Action) {
        let is_turn = self.board().is_some() && self.history.is_at_end();
        let has_secret = self.board().is_some_and(|board| board.has_secret());
        let waits_for_reader =
            self.guide.is_some() && self.is_line_over() && self.history.is_at_end();
        match action {
            Action::Select(Some(Selection::Node(node))) if has_secret => {
                self.table.chosen = Some(node.to_string())
            }
            Action::Select(_) | Action::Focus(_) if has_secret => {}
            Action::Choose(id) => self.table.chosen = Some(id),
            Action::Reset | Action::ResetToFlights if self.board().is_some() => {
                self.table.chosen = Some("restart".to_owned())
            }
            Action::Step if is_turn => self.table.chosen = Some("next".to_owned()),
            Action::Step if self.board().is_some() => self.step_on_board(),
            Action::PlayOrPause if is_turn => self.table.chosen = Some("run".to_owned()),
            Action::PlayOrPause if waits_for_reader || self.playing && !self.is_animating() => {
                self.play_again()
            }
            Action::PlayOrPause => self.set_playing(!self.playing),
            Action::SetPlaying(playing) => self.set_playing(playing),
            Action::SetSpeed(speed) => self.pace.speed = speed,
            Action::Step => self.step(),
            // The error at the start of the branch needs no message: the slider shows it.
            Action::StepBack => drop(self.step_back()),
            Action::GoBefore(event) => self.go_before(event),
            Action::GoAfter(event) => _ = self.go_after(self.history.branch().id, event),
            Action::Scrub(at) => self.scrub(at),
            Action::ScrubExactly(at) => self.scrub_exactly(at),
            Action::SwitchBranch(branch) => _ = self.change_over_to(branch),
            Action::GoLive => self.go_live(),
            Action::Select(selected) => self.select(selected),
            Action::Focus(key) => self.focus(key),
            Action::ClearFocus => (self.requests.focused, self.requests.key) = (None, None),
            Action::ChooseTable(table) => self.requests.table = Some(table),
            Action::FocusRequest(request) => self.requests.focus_request(request),
            Action::AskWhy(question) => self.explained.question = Some(question),
            Action::LeaveReplay => self.leave_replay(),
            Action::ShowGossip(is_shown) => self.shows_gossip = is_shown,
            Action::Reset => self.reset(opening::begin_again),
            Action::ResetToFlights => self.reset(opening::begin_flights_again),
            Action::OfferUndo(offers) => self.offers_undo = offers,
            Action::NoteItemInForm(key) => self.item_in_form = key,
            Action::BringBack => {
                self.offers_undo = false;
                self.bring_back();
            }
            Action::ReturnToOwn => self.return_to_own(),
            Action::StopLoading => self.stop_loading(),
        }
    }

    fn reset(&mut self, begin: fn(&mut Self)) {
        begin(self);
        self.pace.speed = Speed::Normal;
        self.offers_undo = true;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::cursor;
    use crate::session::tests::play_out;

    #[test]
    fn play_replays_the_request_in_focus_once_nothing_moves() {
        let mut session = opening::session();
        session.perform(Action::PlayOrPause);
        assert!(!cursor(&session).is_playing);
        session.perform(Action::PlayOrPause);
        play_out(&mut session);
        let end = cursor(&session).now;
        session.perform(Action::PlayOrPause);
        assert!(session.is_animating() && cursor(&session).now < end);
    }

    #[test]
    fn a_reset_can_be_undone() {
        let mut session = opening::session();
        let own = session.cluster();
        session.perform(Action::Reset);
        assert!(session.offers_undo() && session.cluster() != own);
        session.perform(Action::BringBack);
        assert!(!session.offers_undo() && session.cluster() == own);
    }
}
