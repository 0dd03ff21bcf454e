//! A challenge with an adversary: the player's moves and turn, or a run that is watched.

use std::rc::Rc;

use super::trial::Trial;
use super::{MOST_ITEMS, Record, words};
use ringscope_engine::base::{NodeId, Result};
use ringscope_engine::storage::ItemKey;
use ringscope_lab::adversary::Target;
use ringscope_lab::challenge::{Arena, Challenge, Game, Remedy, Verdict, attack_of, notation};
use ringscope_lab::{Attack, Hop, Move, Point};
use ringscope_page::item::stored_items;
use ringscope_page::ring::scene::Focus;
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Board, Choice, Cue, Shows};
use ringscope_page::text;

/// The origin of the moves on the board.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    Player,
    /// A link, or the challenge's file.
    Solution,
    /// The attack that has won, against a fix.
    Repeat,
    Adversary,
}

#[derive(Clone)]
pub struct Play {
    /// The cluster without a fix.
    pub arena: Arena,
    pub game: Game,
    /// The turn before, until the picture has reached the current one.
    left: Option<Game>,
    pub source: Source,
    /// All moves, also those of later turns.
    attack: Attack,
    /// Whether one turn follows the other by itself. For the player, that ends at a client's next step.
    pub is_running: bool,
    /// Whether the run has paused at a move.
    halts: bool,
    /// The player's shortest win.
    pub best: Option<Attack>,
    /// The latest win, also one that was only watched.
    pub winning: Option<Attack>,
    /// The fix that was tried last.
    pub trial: Option<Trial>,
}

impl Play {
    /// # Errors
    /// If a command of the challenge is impossible.
    pub fn new(challenge: Rc<Challenge>) -> Result<Self> {
        let (left, attack, is_running, halts, best, winning, trial) = Default::default();
        let (arena, source) = (Arena::new(challenge, None)?, Source::Player);
        let game = Game::at(&arena, &attack, 1);
        Ok(Self { arena, game, left, source, attack, is_running, halts, best, winning, trial })
    }

    pub fn challenge(&self) -> &Rc<Challenge> {
        &self.arena.challenge
    }

    /// The game as far as the picture has shown it. Texts follow this one, so no result comes before its cause.
    pub fn seen(&self) -> &Game {
        self.left.as_ref().unwrap_or(&self.game)
    }

    pub fn is_at_rest(&self) -> bool {
        self.left.is_none() && !self.is_running
    }

    /// The trial, once it has a verdict and the repeated attack has been seen to its end.
    pub fn judged(&self) -> Option<&Trial> {
        self.trial.as_ref().filter(|it| it.verdict.is_some() && it.is_seen)
    }

    /// Plays a solution.
    pub fn watch(&mut self, attack: Attack) {
        self.begin(Source::Solution, attack);
    }

    /// Begins the trial of a fix, and repeats the winning attack against it. Without one, the
    /// clients run undisturbed.
    ///
    /// # Errors
    /// If a command of the fix is impossible.
    pub fn try_fix(&mut self, remedy: Remedy) -> Result<()> {
        self.begin(Source::Player, Attack::new());
        let before = self.winning.as_ref().map(|attack| Game::to_end(&self.arena, attack));
        let (trial, attack) = Trial::new(self.challenge(), remedy, before.as_ref(), self.board())?;
        self.trial = Some(trial);
        self.begin(Source::Repeat, attack);
        Ok(())
    }

    /// The fix to which a lecturer's key leads after a run has ended: the next one, or the first that holds.
    pub fn fix_on(&self, cue: Cue) -> Option<usize> {
        let (fixes, is_won) = (&self.challenge().fixes, self.seen().is_won?);
        let at = match (cue, self.trial.as_ref().map(|it| &it.remedy)) {
            (_, None) if !is_won => return None,
            (Cue::Back, _) => return None,
            (Cue::Answer, _) => fixes.iter().position(|fix| fix.holds)?,
            (Cue::Next, Some(Remedy::Listed(at))) => at + 1,
            (Cue::Next, _) => 0,
        };
        (at < fixes.len()).then_some(at)
    }

    fn begin(&mut self, source: Source, attack: Attack) {
        self.trial.take_if(|_| matches!(source, Source::Player | Source::Solution));
        self.game = Game::at(self.trial.as_ref().map_or(&self.arena, |it| &it.arena), &attack, 1);
        (self.source, self.attack) = (source, attack);
        (self.left, self.is_running) = (None, source != Source::Player);
    }

    /// Carries out one of the board's choices.
    pub fn choose(&mut self, id: &str) {
        let (turn, was_running) = (self.game.turn, std::mem::take(&mut self.is_running));
        let (is_own, is_on) = (self.source == Source::Player, self.game.is_won.is_none());
        match id {
            "next" => self.go_to(turn + 1),
            "run" if was_running => {}
            "run" if !is_on && !is_own => self.begin(self.source, self.attack.clone()),
            "run" => {
                self.is_running = true;
                self.go_to(turn + 1);
            }
            "skip" => self.go_to(u16::MAX),
            "undo" => {
                let undone = self.attack.pop_if(|(at, _)| is_own && *at == Point::Turn(turn));
                self.go_to(if undone.is_some() { turn } else { turn - 1 });
            }
            "restart" => self.begin(Source::Player, Attack::new()),
            "adversary" => {
                if let Some(Trial { verdict: Some(Verdict::Broken(attack)), .. }) = &self.trial {
                    self.begin(Source::Adversary, attack.clone());
                }
            }
            id if let Ok(earlier) = id.parse() => {
                self.attack.retain(|(at, _)| !is_own || *at <= Point::Turn(earlier));
                self.go_to(earlier);
            }
            id => {
                let made = self.options().into_iter().find(|made| self.id_of(*made) == id);
                self.attack.extend(made.map(|made| (Point::Turn(turn), made)));
                self.go_to(turn);
            }
        }
    }

    /// Goes on once the picture has reached the current turn. Returns true if a watched run has come to a
    /// move, which the reader needs time to see.
    pub fn proceed(&mut self) -> bool {
        let has_move = self.attack.iter().any(|(at, _)| *at == Point::Turn(self.game.turn));
        (self.left, self.halts) = (None, self.is_running && has_move && !self.halts);
        if self.is_running && !self.halts {
            self.go_to(self.game.turn + 1);
        }
        self.note_end();
        self.halts
    }

    fn go_to(&mut self, turn: u16) {
        // The order of the clicks within a turn matters for Undo alone.
        let mut attack = self.attack.clone();
        attack.sort();
        let game = Game::at(&self.game.arena, &attack, turn.max(1));
        let begins_step = game.turns.last().is_some_and(|it| !it.steps.is_empty());
        let is_own = self.source == Source::Player;
        self.is_running &= game.is_won.is_none() && !(is_own && begins_step);
        if game.is_won == Some(true) && (is_own || self.source == Source::Solution) {
            if is_own && self.best.as_ref().is_none_or(|best| attack.len() < best.len()) {
                self.best = Some(attack.clone());
            }
            self.winning = Some(attack);
        }
        self.left = Some(std::mem::replace(&mut self.game, game)).filter(|it| it.turn + 1 == turn);
        self.note_end();
    }

    fn note_end(&mut self) {
        let is_over = self.seen().is_won.is_some();
        self.trial.iter_mut().for_each(|trial| trial.is_seen |= is_over);
    }

    /// The stars that the player's moves have won.
    pub fn record(&self) -> Option<Record> {
        let is_par = self.best.as_ref()?.len() <= self.challenge().solution.len();
        Some(Record { is_broken: true, is_par, is_fixed: false })
    }

    fn options(&self) -> Vec<Move> {
        if self.source == Source::Player { self.game.options() } else { Vec::new() }
    }

    fn id_of(&self, made: Move) -> String {
        self.notation(&vec![(Point::Turn(self.game.turn), made)])
    }

    pub(super) fn notation(&self, attack: &Attack) -> String {
        notation(attack, &self.challenge().program.clients)
    }

    pub(super) fn attack_of(&self, moves: &str) -> Result<Attack> {
        attack_of(moves, &self.challenge().program.clients)
    }

    /// The buttons below the stage.
    fn controls(&self) -> Vec<Choice> {
        let (is_on, has_begun) =
            (self.seen().is_won.is_none(), self.game.turn > 1 || !self.attack.is_empty());
        let run = match (self.source, is_on) {
            (Source::Player, _) => text!("Deliver until a client acts"),
            _ if self.is_running => text!("Pause"),
            (_, true) => text!("Play"),
            (_, false) => text!("Watch again"),
        };
        match self.source {
            Source::Player => vec![
                Choice::new("undo", text!("Undo"), has_begun),
                Choice::new("next", text!("Deliver"), is_on),
                Choice::new("run", run, is_on && !self.is_running),
                Choice::new("restart", text!("Start again"), has_begun),
            ],
            _ => vec![
                Choice::new("run", run, true),
                Choice::new("skip", text!("Skip to the end"), is_on),
                Choice::new("restart", text!("Play yourself"), true),
            ],
        }
    }

    /// The items and index entries of the setup, if there are several and all have room.
    fn items(&self) -> Vec<ItemKey> {
        let start = self.arena.start();
        let mut keys = Vec::new();
        for (_, key, _) in stored_items(&start) {
            keys.extend(Focus::of(&start, key).entries.into_iter().map(|entry| entry.key));
            keys.push(key.clone());
        }
        keys.sort_by(|a, b| a.in_table().cmp(&b.in_table()).then(a.cmp(b)));
        keys.dedup();
        if (2..=MOST_ITEMS).contains(&keys.len()) { keys } else { Vec::new() }
    }

    pub fn board(&self) -> Board {
        let (game, clients) = (&self.game, self.game.arena.program().clients.clone());
        let mut choices = self.controls();
        let delay = self.challenge().rules.delay_in(game.world().config());
        let title =
            |(hop, id): &(Hop, _)| (Selection::Message(*id), words::in_flight(game, *hop, delay));
        let mut titles: Vec<_> = game.messages().iter().map(title).collect();
        for made in self.options() {
            let message = game.messages().iter().find(|(hop, _)| Some(*hop) == made.hop());
            let subject =
                message.map(|(_, id)| Selection::Message(*id)).or(made.node().map(Selection::Node));
            choices.push(Choice {
                subject,
                id: self.id_of(made),
                label: words::verb(made, delay),
                is_enabled: true,
            });
        }
        let nodes = (0..game.world().config().nodes).map(NodeId);
        let nodes = nodes.map(|node| (Selection::Node(node), text!("Node {node}", node)));
        titles.extend(
            nodes.filter(|(node, _)| choices.iter().any(|it| it.subject.as_ref() == Some(node))),
        );
        Board {
            shows: Shows::Turns,
            moves: self.attack.len(),
            has_counts: false,
            has_shares: false,
            has_ended: self.seen().is_won.is_some(),
            status: words::status(self, &choices).for_pointer(),
            items: self.items(),
            notes: words::notes(self.seen()),
            clients,
            choices,
            titles,
        }
    }
}
