//! A challenge with an adversary: the player's moves and turn, or a run that is watched.

use std::rc::Rc;

use super::{Record, words};
use crate::session::selection::Selection;
use crate::session::{Board, Choice, Shows};
use crate::text;
use ringscope_engine::base::{NodeId, Result, heap_sort};
use ringscope_lab::challenge::{Arena, Challenge, Game, Remedy, notation};
use ringscope_lab::{Attack, Hop, Move, Point};

/// The origin of the moves on the board.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    Player,
    Link,
    Adversary,
}

pub struct Play {
    /// The cluster without a fix.
    pub arena: Arena,
    pub game: Game,
    pub source: Source,
    /// All moves, also those of later turns.
    attack: Attack,
    /// Whether one turn follows the other by itself.
    pub is_running: bool,
    /// The player's shortest win.
    pub best: Option<Attack>,
}

impl Play {
    /// # Errors
    /// If a command of the challenge is impossible.
    pub fn new(challenge: Rc<Challenge>) -> Result<Self> {
        let (arena, attack) = (Arena::new(challenge, None)?, Attack::new());
        let game = Game::at(&arena, &attack, 1);
        Ok(Self { arena, game, source: Source::Player, attack, is_running: false, best: None })
    }

    pub fn challenge(&self) -> &Rc<Challenge> {
        &self.arena.challenge
    }

    /// Plays the moves of a link, or those of the adversary against a fix.
    ///
    /// # Errors
    /// If a command of the fix is impossible.
    pub fn watch(&mut self, attack: Attack, fix: Option<&Remedy>) -> Result<()> {
        self.game = Game::at(&Arena::new(Rc::clone(self.challenge()), fix)?, &attack, 1);
        self.source = if fix.is_some() { Source::Adversary } else { Source::Link };
        (self.attack, self.is_running) = (attack, true);
        Ok(())
    }

    /// Carries out one of the board's choices.
    pub fn choose(&mut self, id: &str) {
        let (turn, was_running) = (self.game.turn, std::mem::take(&mut self.is_running));
        match id {
            "next" => self.next_turn(),
            "run" => self.is_running = !was_running,
            "undo" => {
                let is_own = self.source == Source::Player;
                let undone = self.attack.pop_if(|(at, _)| is_own && *at == Point::Turn(turn));
                self.go_to(if undone.is_some() { turn } else { turn - 1 });
            }
            "restart" => {
                (self.source, self.attack) = (Source::Player, Attack::new());
                self.game = Game::at(&self.arena, &self.attack, 1);
            }
            id => {
                let made = self.options().into_iter().find(|made| self.id_of(*made) == id);
                self.attack.extend(made.map(|made| (Point::Turn(turn), made)));
                self.go_to(turn);
            }
        }
    }

    pub fn next_turn(&mut self) {
        self.go_to(self.game.turn + 1);
    }

    fn go_to(&mut self, turn: u16) {
        // The order of the clicks within a turn matters for Undo alone.
        let mut attack = self.attack.clone();
        heap_sort(&mut attack, Ord::cmp);
        self.game = Game::at(&self.game.arena, &attack, turn.max(1));
        self.is_running &= self.game.is_won.is_none();
        let is_shorter = self.best.as_ref().is_none_or(|best| attack.len() < best.len());
        if self.source == Source::Player && self.game.is_won == Some(true) && is_shorter {
            self.best = Some(attack);
        }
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
        notation(&vec![(Point::Turn(self.game.turn), made)], &self.challenge().program.clients)
    }

    pub fn board(&self) -> Board {
        let (game, clients) = (&self.game, self.challenge().program.clients.clone());
        let is_on = game.is_won.is_none();
        let has_begun = game.turn > 1 || !self.attack.is_empty();
        let (undo, restart) = match self.source {
            Source::Player => (text!("Undo"), text!("Start again")),
            _ => (text!("Back"), text!("Play yourself")),
        };
        let controls = [
            ("next", text!("Deliver"), is_on),
            ("run", if self.is_running { text!("Pause") } else { text!("Play to the end") }, is_on),
            ("undo", undo, has_begun),
            ("restart", restart, has_begun),
        ];
        let mut choices =
            Vec::from(controls.map(|(id, label, is_enabled)| Choice::new(id, label, is_enabled)));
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
            status: words::status(self, &choices),
            clients,
            choices,
            titles,
        }
    }
}
