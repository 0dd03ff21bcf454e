//! The session as the board of a game. It shows a run that is computed elsewhere, takes no commands, and
//! offers the game's choices on the ring.

use std::rc::Rc;

use super::PageSession;
use super::playback::HOP_MS;
use super::selection::Selection;
use crate::story::Status;
use crate::text;
use ringscope_engine::base::{ClientId, Error, Result, VirtualTime};
use ringscope_engine::sim::World;
use ringscope_engine::storage::ItemKey;
use ringscope_engine::travel::{BranchId, Target};

/// Real time in which a message crosses the ring, in milliseconds.
const FLIGHT_MS: f64 = 450.0;
/// The shortest and the longest real time of a replay, and what each beat adds, in milliseconds.
const REPLAY_MS: [f64; 2] = [1_000.0, 8_000.0];
const BEAT_MS: f64 = 200.0;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Board {
    pub shows: Shows,
    /// The number of moves so far. Each makes a new board, also one that only a diagram shows.
    pub moves: usize,
    /// The names of the clients, whose numbers begin at 1.
    pub clients: Vec<String>,
    /// A line below some clients, such as their next step.
    pub notes: Vec<(ClientId, String)>,
    /// The items whose versions the nodes show. If there are none, they show the item in focus.
    pub items: Vec<ItemKey>,
    /// Whether each node shows its number of items, because a goal is about that.
    pub has_counts: bool,
    /// The same for its share of the ring.
    pub has_shares: bool,
    /// Whether the game is won or lost, so that its results may be explained.
    pub has_ended: bool,
    pub status: Status,
    pub choices: Vec<Choice>,
    /// The titles of the new messages, and of the nodes that have choices.
    pub titles: Vec<(Selection, String)>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub enum Shows {
    /// A run, which is played from one turn to the next.
    #[default]
    Turns,
    /// The run of a puzzle, on the stage.
    Stage,
    /// The run of a puzzle, on the ring.
    Ring,
    /// The same, and a click on the ring sets the control with this name.
    Token(String),
    /// The ring, with only so many replicas of the item in focus. A click on a node chooses it.
    Replicas(usize),
    /// The game's own diagram, in the place of the ring.
    Diagram,
}

/// A button: in the menu of a message or a node, or else below the ring.
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    pub subject: Option<Selection>,
    /// Its name for the game.
    pub id: String,
    pub label: String,
    pub is_enabled: bool,
}

#[derive(Default)]
pub(super) struct Table {
    board: Option<(BranchId, Rc<Board>)>,
    /// The id of a choice that the game has not taken yet.
    pub chosen: Option<String>,
    /// A jump of the cursor ends it.
    pub replay: Option<Replay>,
}

/// The consequence of a puzzle's move, while it is played.
pub(super) struct Replay {
    /// Replaces the board with the verdict.
    board: Rc<Board>,
    beats: Vec<VirtualTime>,
    /// The number of beats that were played.
    played: f64,
}

impl Choice {
    pub fn new(id: &str, label: &str, is_enabled: bool) -> Self {
        Self { subject: None, id: id.to_owned(), label: label.to_owned(), is_enabled }
    }
}

impl Board {
    /// Whether a view would give the answer away.
    pub fn has_secret(&self) -> bool {
        matches!(self.shows, Shows::Replicas(_) | Shows::Diagram)
    }

    pub fn name(&self, client: ClientId) -> Option<&String> {
        self.clients.get(usize::from(client.0).checked_sub(1)?)
    }
}

/// Whether the session shows a game.
pub fn is_game(session: &PageSession) -> bool {
    session.board().is_some()
}

impl PageSession {
    /// The board, while the session shows the branch of a game.
    pub fn board(&self) -> Option<&Rc<Board>> {
        let (branch, board) = self.table.board.as_ref()?;
        let board = self.table.replay.as_ref().map_or(board, |replay| &replay.board);
        (*branch == self.history.branch().id && !self.loads()).then_some(board)
    }

    pub fn take_choice(&mut self) -> Option<String> {
        self.table.chosen.take()
    }

    /// Shows a run. If it continues the one on the board, the new part is played.
    ///
    /// # Errors
    /// If the run cannot be repeated from its configuration.
    pub fn show_on_board(&mut self, run: &World, board: Board) -> Result<()> {
        let (shown, before) = (self.history.branch(), self.world().now());
        let continues = self.board().is_some()
            && self.world().initial_config() == run.initial_config()
            && shown.end.at <= run.now()
            && shown.run().since(0).eq(run.run().since(0).take(shown.run().len()))
            && run.run().since(shown.run().len()).all(|step| shown.end.at <= step.at);
        if continues {
            self.history.go(&Target::End)?;
        } else {
            self.replace(run.afresh()?);
            self.clear_board();
            self.mark_as_given();
            // If the name is taken, the branch keeps the one that it has.
            let _ = self.rename_branch("challenge");
        }
        let is_played = board.shows == Shows::Turns;
        let has_one_item = board.items.iter().filter(|it| !it.is_entry()).count() < 2;
        for step in run.run().since(self.world().run().len()) {
            self.record_until(step.happenings, step.at);
            // A single item stays in focus, also during a query.
            let of_setup = step
                .command
                .request()
                .filter(|it| is_played && has_one_item && it.client == ClientId(0));
            of_setup.into_iter().for_each(|request| self.focus(request.key.clone()));
            self.history.begin_line();
            self.history.apply(step.command)?;
        }
        self.record_until(run.happenings(), run.now());
        if is_played && continues && before < run.now() {
            self.history.go(&Target::At(before))?;
        }
        self.select(None);
        self.arrive();
        self.set_playing(!self.history.is_at_end());
        self.table.board = Some((self.history.branch().id, Rc::new(board)));
        self.announce_board();
        Ok(())
    }

    fn announce_board(&mut self) {
        if let Some(Board { status, .. }) = self.board().map(Rc::as_ref) {
            self.announcement = format!("{}. {}", status.title, status.detail);
        }
    }

    /// Plays the end of the board's run, and shows another board meanwhile. `beats` are the times that
    /// the cursor passes at equal intervals of real time.
    pub fn replay_on_board(&mut self, beats: Vec<VirtualTime>, board: Board) {
        let Some(first) = beats.first() else { return };
        self.scrub(*first);
        self.set_playing(true);
        self.table.replay = Some(Replay { board: Rc::new(board), beats, played: 0.0 });
        self.announce_board();
    }

    /// Whether the consequence of a puzzle's move is being played.
    pub fn is_replaying_move(&self) -> bool {
        self.table.replay.is_some() && self.board().is_some()
    }

    /// Puts the item of a puzzle into focus, or none. A request that has failed says more than one that has not.
    pub fn focus_on_board(&mut self, key: Option<ItemKey>) {
        (self.requests.key, self.requests.is_key_chosen) = (key, true);
        self.requests.focus_anew();
        self.requests.focus_failed();
    }

    fn record_until(&mut self, steps: u64, at: VirtualTime) {
        self.history.run_while(|world| world.happenings() < steps);
        if self.world().now() < at {
            self.history.run_until(at);
        }
    }

    /// Ends the game, and deletes its branch unless that is shown.
    pub fn clear_board(&mut self) {
        if let Some((branch, _)) = self.table.board.take() {
            self.discard(branch);
        }
    }

    /// Plays the board's run for one frame, at most to its end. Time without messages is skipped.
    pub(super) fn glide(&mut self, elapsed_ms: f64) -> bool {
        if let Some(replay) = self.table.replay.take() {
            // With reduced motion, a replay takes as long, in steps.
            return self
                .advance_replay(replay, (elapsed_ms * self.pace.speed.factor()).min(HOP_MS));
        }
        let flight_us = self.world().network().typical_us() as f64;
        let end = self.history.branch().end.at;
        let mut cursor_us =
            self.cursor_us + flight_us * elapsed_ms * self.pace.speed.factor() / FLIGHT_MS;
        // Only the flights that begin and end a long wait are played.
        if self.world().next_motion_at().is_none_or(|at| at.0 as f64 > cursor_us + flight_us) {
            let next = self.history.branch().run().since(self.world().run().len()).next();
            let next =
                next.map_or(end, |step| step.at).min(self.world().next_motion_at().unwrap_or(end));
            cursor_us = cursor_us.max(next.0 as f64 - flight_us);
        }
        if self.board().is_some_and(|it| it.shows != Shows::Turns) {
            cursor_us = cursor_us.max(self.cursor_us + end.0 as f64 * elapsed_ms / REPLAY_MS[1]);
        }
        self.cursor_us = cursor_us.min(end.0 as f64);
        let until = Some(VirtualTime(self.cursor_us as u64));
        while !self.history.is_at_end() && self.history.next_at() <= until && self.history.step() {}
        self.playing = !self.history.is_at_end();
        self.catch_up_with_events()
    }

    fn advance_replay(&mut self, mut replay: Replay, elapsed_ms: f64) -> bool {
        let beats = replay.beats.len() as f64;
        replay.played += beats * elapsed_ms / (REPLAY_MS[0] + beats * BEAT_MS).min(REPLAY_MS[1]);
        self.cursor_us = match replay.beats.get(replay.played as usize..) {
            Some([from, to, ..]) => {
                from.0 as f64 + to.since(*from).0 as f64 * replay.played.fract()
            }
            _ => self.history.branch().end.at.0 as f64,
        };
        let until = VirtualTime(self.cursor_us as u64);
        while !self.history.is_at_end() && self.history.next_at() <= Some(until) {
            self.history.step();
        }
        let has_news = self.catch_up_with_events();
        self.playing = !self.history.is_at_end();
        if self.playing {
            // Timers and pauses also grow between events.
            self.history.run_until(until);
            self.table.replay = Some(replay);
        } else {
            self.announce_board();
        }
        has_news || self.moves_between_events()
    }

    /// Goes forward by one simulation step in the past of the board's run, or to the end of a replay.
    pub(super) fn step_on_board(&mut self) {
        if let Some(replay) = self.table.replay.take() {
            self.advance_replay(replay, f64::INFINITY);
            return;
        }
        self.set_playing(false);
        self.history.step();
        self.catch_up_with_world();
    }

    /// Refuses to change the run of a game.
    pub(super) fn check_board(&self) -> Result<()> {
        match self.board() {
            Some(_) => {
                Err(Error::refused(text!("a challenge allows only its own moves: leave it first")))
            }
            None => Ok(()),
        }
    }
}
