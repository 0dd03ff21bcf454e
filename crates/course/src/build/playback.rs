//! A run that is watched turn by turn, and the moves that a student can add to it.

use std::rc::Rc;

use super::cause::{Cause, cause};
use super::scene::Scene;
use super::story::{Turn, turns};
use ringscope_engine::base::NodeId;
use ringscope_judge::replay::Event;
use ringscope_judge::{Case, Level, Replay};
use ringscope_lab::{Move, Point};
use ringscope_page::text;

#[derive(Clone, PartialEq)]
pub struct Playback {
    pub replay: Rc<Replay>,
    pub turns: Rc<[Turn]>,
    /// With its turn.
    pub cause: Option<(usize, Cause)>,
    pub code: String,
    pub turn: usize,
    pub is_playing: bool,
    pub selected: Option<Subject>,
    /// The case before each of the student's moves.
    pub undo: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    Node(NodeId),
    Message(usize),
}

/// The way of a message through the turns.
pub struct Arrow {
    pub message: usize,
    pub sent: usize,
    /// `None` if it is still on its way when the run ends.
    pub ended: Option<usize>,
    pub is_lost: bool,
    pub is_late: bool,
}

impl Playback {
    pub fn new(replay: Replay, level: &Level, code: &str) -> Self {
        let turns: Rc<[Turn]> = turns(&replay, level).into();
        let cause = cause(&replay, level).map(|it| {
            let turn = turns.partition_point(|turn| turn.end <= it.event);
            (turn.min(turns.len().saturating_sub(1)), it)
        });
        let (replay, code) = (replay.into(), code.to_owned());
        Self {
            replay,
            turns,
            cause,
            code,
            turn: 0,
            is_playing: true,
            selected: None,
            undo: Vec::new(),
        }
    }

    pub fn is_at_end(&self) -> bool {
        self.turn + 1 >= self.turns.len()
    }

    /// Shows a turn, and pauses there.
    pub fn go_to(&mut self, turn: usize) {
        self.turn = turn.min(self.turns.len().saturating_sub(1));
        self.is_playing = false;
        self.selected.take_if(|it| matches!(it, Subject::Message(_)));
    }

    /// Plays the next turn, or the first one again.
    pub fn play(&mut self) {
        self.go_to(if self.is_at_end() { 0 } else { self.turn + 1 });
        (self.is_playing, self.selected) = (!self.is_at_end(), None);
    }

    pub fn select(&mut self, subject: Subject) {
        self.selected = (self.selected != Some(subject)).then_some(subject);
        self.is_playing = false;
    }

    /// Returns the places of the current turn's events.
    fn events(&self) -> std::ops::Range<usize> {
        let end = |turn: usize| self.turns.get(turn).map_or(0, |it| it.end);
        self.turn.checked_sub(1).map_or(0, end)..end(self.turn)
    }

    pub fn scene(&self, level: &Level) -> Scene {
        let mut scene = Scene::of(&self.replay, level, self.events());
        let sentences = self.turns.get(self.turn).map_or(&[][..], |it| &it.sentences);
        for (id, node) in level.members().zip(&mut scene.nodes) {
            let mut own = sentences.iter().filter(|it| it.actors.contains(&id.to_string()));
            node.news =
                node.news.take().or_else(|| own.find_map(|it| Some((it.news.clone()?, it.tone))));
        }
        scene
    }

    /// Names a node's place among the replicas, if the run has only one key.
    pub fn role_of(&self, node: NodeId, level: &Level) -> Option<String> {
        let mut keys = self.replay.operations.iter().map(|it| it.request.key);
        let key = keys.next().filter(|key| level.nodes > 1 && keys.all(|it| it == *key))?;
        let place = level.replicas(key).iter().position(|it| *it == node)? + 1;
        Some(text!("replica {place}", place))
    }

    /// Returns the messages that cross the network.
    pub fn arrows(&self) -> Vec<Arrow> {
        let mut arrows: Vec<Option<Arrow>> = self.replay.messages.iter().map(|_| None).collect();
        for (place, (_, event)) in self.replay.events.iter().enumerate() {
            let (Event::Sent(message)
            | Event::Arrived(message)
            | Event::Cut(message)
            | Event::Refused(message)
            | Event::Moved(_, Some(message))) = *event
            else {
                continue;
            };
            let turn = self.turns.partition_point(|it| it.end <= place);
            let arrow = arrows[message].get_or_insert(Arrow {
                message,
                sent: turn,
                ended: None,
                is_lost: false,
                is_late: false,
            });
            match event {
                Event::Sent(_) => {}
                Event::Arrived(_) => arrow.ended = Some(turn),
                Event::Moved(Move::Delay(_) | Move::Duplicate(_), _) => arrow.is_late = true,
                _ => (arrow.ended, arrow.is_lost) = (Some(turn), true),
            }
        }
        let crosses = |it: &Arrow| {
            self.replay.messages[it.message].from != self.replay.messages[it.message].to
        };
        arrows.into_iter().flatten().filter(crosses).collect()
    }

    /// Returns the moves on the selection, each with the case that has it too.
    pub fn moves(&self, level: &Level) -> Vec<(Move, String)> {
        let (Some(subject), Ok(case)) = (self.selected, Case::parse(&self.replay.case, level))
        else {
            return Vec::new();
        };
        let (point, moves) = match subject {
            Subject::Message(at) => match self.replay.messages[at].point {
                point @ Some(Point::Sent { hop, .. }) => {
                    (point, Move::ON_MESSAGES.map(|it| it.1(hop)).into())
                }
                _ => return Vec::new(),
            },
            Subject::Node(node) => (self.point(&case), self.scene(level).moves_on(node)),
        };
        let with = |made| {
            let mut case = case.clone();
            case.attack.push((point?, made));
            let text = case.notation(level);
            Case::parse(&text, level).is_ok().then_some((made, text))
        };
        moves.into_iter().filter_map(with).collect()
    }

    /// Returns the point for a move on a node: the last one of this turn, or else the next one.
    fn point(&self, case: &Case) -> Option<Point> {
        let point = |(_, event): &(_, Event)| match *event {
            Event::Sent(message) => self.replay.messages[message].point,
            Event::Began(at) => Some(Point::Before(
                case.steps.iter().filter(|it| it.request.is_some()).nth(at)?.label,
            )),
            _ => None,
        };
        let (events, now) = (&self.replay.events, self.events());
        events[now.clone()].iter().rev().chain(&events[now.end..]).find_map(point)
    }
}
