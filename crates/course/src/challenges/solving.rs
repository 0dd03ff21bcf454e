//! A puzzle: the open task with the player's moves, or with those of a link.

use std::cell::Cell;
use std::rc::Rc;

use super::{MOST_ITEMS, Record, prompt, replay};
use ringscope_engine::base::{Error, NodeId, Result, VirtualTime, joined};
use ringscope_lab::challenge::puzzle::{Action, Attempt, Control, Kind, Puzzle, State};
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Board, Choice, PageSession, Shows};
use ringscope_page::text;

/// Begins the moves of a link to the second task.
const SECOND: &str = "second, ";

/// Returns the moves of a task as a link has them.
pub(super) fn linked(task: usize, moves: &str) -> String {
    ["", SECOND][task].to_owned() + moves
}

#[derive(Clone)]
pub struct Solving {
    pub puzzle: Rc<Puzzle>,
    /// The place of the open task.
    pub at: usize,
    pub attempt: Attempt,
    /// The par of each task.
    pars: Vec<usize>,
    /// The score and the moves of the player's best answer to each task.
    best: [Option<(usize, String)>; 2],
    /// The end of the shared solution that is shown.
    pub(super) shared: Option<Attempt>,
    /// Why the last move was not made.
    pub(super) refusal: Option<String>,
    /// The time from which the last move has changed the run. None for the whole run.
    changed_at: Option<VirtualTime>,
    /// Whether the run is played when it is shown next.
    plays: Cell<bool>,
}

impl Solving {
    pub(super) fn new(puzzle: Rc<Puzzle>) -> Result<Self> {
        let pars = puzzle.tasks.iter().map(|task| {
            let par = Attempt::new(task, &task.solution)?.score();
            par.ok_or_else(|| Error::invalid("the score of a task is no number"))
        });
        let (pars, attempt) = (pars.collect::<Result<_>>()?, Attempt::new(&puzzle.tasks[0], "")?);
        let (best, shared, refusal, changed_at, plays) = Default::default();
        Ok(Self { puzzle, at: 0, attempt, pars, best, shared, refusal, changed_at, plays })
    }

    pub(super) fn watch(&mut self, moves: &str) -> Result<()> {
        self.begin(moves.starts_with(SECOND).into())?;
        self.shared = Some(self.attempt.after(moves.trim_start_matches(SECOND))?);
        Ok(())
    }

    /// Makes the moves of a link as the player's own.
    pub(super) fn repeat(&mut self, moves: &str) -> Result<()> {
        self.begin(moves.starts_with(SECOND).into())?;
        self.choose(moves.trim_start_matches(SECOND));
        Ok(())
    }

    fn begin(&mut self, at: usize) -> Result<()> {
        (self.attempt, self.at, self.shared) =
            (Attempt::new(&self.puzzle.tasks[at], "")?, at, None);
        (self.changed_at, self.plays, self.refusal) = Default::default();
        Ok(())
    }

    pub(super) fn choose(&mut self, id: &str) {
        self.refusal = self.carry_out(id).err().map(|error| error.message);
        let is_own_win = self.shared.is_none() && self.attempt.is_solved();
        let best = &mut self.best[self.at];
        if let Some(score) = self.attempt.score().filter(|_| is_own_win)
            && best.as_ref().is_none_or(|best| score < best.0)
        {
            *best = Some((score, self.attempt.moves.join(", ")));
        }
    }

    fn carry_out(&mut self, id: &str) -> Result<()> {
        let Attempt { task, moves, .. } = &self.attempt;
        let ahead = self.shared.as_ref().map_or(&[][..], |it| &it.moves[moves.len()..]);
        // In a tree, one click opens parts and then sends a message.
        let is_click = |made: &String| task.kind != Kind::Hashes || !made.starts_with("open ");
        let more = match id {
            "first" => return self.begin(0),
            "second" => return self.begin(1),
            "restart" => return self.begin(self.at),
            "undo" => {
                let clicks = moves.split_inclusive(is_click);
                let kept = clicks.rev().skip(1).map(<[String]>::len).sum();
                (self.attempt, self.changed_at) =
                    (Attempt::new(task, &moves[..kept].join(", "))?, None);
                return Ok(());
            }
            // No control or action can have these names.
            "play-again" | "skip-replay" => String::new(),
            "next" => ahead.split_inclusive(is_click).next().unwrap_or_default().join(", "),
            "run" => ahead.join(", "),
            id if self.takes_moves() => id.to_owned(),
            _ => String::new(),
        };
        if !more.is_empty() {
            let next = self.attempt.after(&more)?;
            self.changed_at = replay::first_difference(self.attempt.world(), next.world());
            self.attempt = next;
        }
        self.plays.set(!more.is_empty() || id == "play-again");
        Ok(())
    }

    /// A task with a score of its own can still be improved when it is solved.
    pub fn takes_moves(&self) -> bool {
        self.shared.is_none() && (self.attempt.task.score.is_some() || !self.attempt.is_solved())
    }

    pub fn par(&self) -> usize {
        self.pars[self.at]
    }

    pub(super) fn record(&self) -> Record {
        let is_par = |at: usize| self.best[at].as_ref().is_some_and(|it| it.0 <= self.pars[at]);
        Record { is_broken: self.best[0].is_some(), is_par: is_par(0), is_fixed: is_par(1) }
    }

    pub(super) fn solution_of(&self, task: usize) -> Option<String> {
        Some(linked(task, &self.best[task].as_ref()?.1))
    }

    /// Shows the task, and plays the consequence of a new move before its verdict.
    pub(super) fn show(&self, session: &mut PageSession) -> Result<()> {
        let (world, beats) = (self.attempt.world(), replay::beats(&self.attempt, self.changed_at));
        let mut board = self.board(!beats.is_empty());
        session.show_on_board(world, board.clone())?;
        session.focus_on_board(self.attempt.task.item_in(world).ok());
        if self.plays.take() {
            board.status = prompt::replaying(self);
            board.choices.retain(|it| it.id != "second");
            for choice in board.choices.iter_mut().filter(|it| it.id == "play-again") {
                *choice = Choice::new("skip-replay", text!("Skip"), true);
            }
            session.replay_on_board(beats, board);
        }
        Ok(())
    }

    fn board(&self, has_replay: bool) -> Board {
        let Attempt { task, state, .. } = &self.attempt;
        let is_about_placement =
            task.item.is_none() || task.view == "movement" || task.measures("replicas");
        let shows = match (state, task.controls.iter().find(|it| it.is_ring)) {
            (State::Design(_), Some(control)) => Shows::Token(control.name.clone()),
            (State::Design(_), None) if is_about_placement => Shows::Ring,
            (State::Design(_), None) => Shows::Stage,
            (State::Replicas(replicas), _) => Shows::Replicas(replicas.found),
            (State::Hashes(_) | State::Clocks(_), _) => Shows::Diagram,
        };
        let title = |node: &NodeId| (Selection::Node(*node), text!("Node {node}", node));
        let (world, mut items) = (self.attempt.world(), task.judged_items(self.attempt.world()));
        if items.len() > MOST_ITEMS
            || items.iter().all(|it| task.item_in(world).is_ok_and(|own| own == *it))
        {
            items.clear();
        }
        Board {
            items,
            shows,
            has_counts: task.measures("fullest"),
            has_shares: task.measures("share"),
            has_ended: self.attempt.is_solved(),
            moves: self.attempt.moves.len(),
            status: prompt::status(self).for_pointer(),
            titles: self.members().iter().map(title).collect(),
            choices: [self.controls(has_replay), self.moves()].concat(),
            ..Board::default()
        }
    }

    /// Whether a screen with room for one picture shows the view: no move is made on the ring, and the ring
    /// does not show the point. After the right restore, it does.
    pub fn prefers_view(&self) -> bool {
        let task = &self.attempt.task;
        matches!(&*task.view, "history" | "load" | "traffic")
            && !(task.view == "history" && self.attempt.is_solved())
            && task.kind == Kind::Design
            && task.actions.is_empty()
            && task.controls.iter().all(|it| !it.is_ring)
            && self.controls_of(true).is_empty()
    }

    fn members(&self) -> &[NodeId] {
        self.attempt.world().preference_lists().members()
    }

    fn member(&self, name: &str) -> Option<NodeId> {
        self.members().iter().copied().find(|node| node.to_string() == name)
    }

    /// Returns the controls whose values are nodes, or else the others, each with the place of its value.
    pub fn controls_of(&self, are_nodes: bool) -> Vec<(&Control, Option<usize>)> {
        let State::Design(design) = &self.attempt.state else { return Vec::new() };
        let has_nodes = |it: &Control| it.values.iter().all(|it| self.member(&it.text).is_some());
        let all = self.attempt.task.controls.iter().zip(design.values.iter().copied());
        all.filter(|(control, _)| has_nodes(control) == are_nodes).collect()
    }

    /// Lists the moves that are in the menus of nodes, where the player cannot see them at once.
    pub fn allowed(&self) -> Option<String> {
        let controls = self.controls_of(true).into_iter().map(|(control, _)| &control.label);
        let labels = controls.chain(self.attempt.task.actions.iter().map(|it| &it.label));
        let moves = joined(labels.map(|label| label.replace("{node}", "…")), " · ");
        (!moves.is_empty()).then(|| text!("Allowed moves: {moves}", moves))
    }

    /// Returns N, R and W, if the player chooses both quorums.
    pub fn quorums(&self) -> Option<[u8; 3]> {
        let is_chosen = |name| self.attempt.task.controls.iter().any(|it| it.name == name);
        let config = self.attempt.world().config();
        (is_chosen("r") && is_chosen("w")).then_some([config.n, config.r, config.w])
    }

    /// The first control that still needs a node.
    pub(super) fn unset(&self) -> Option<&Control> {
        self.controls_of(true).into_iter().find(|it| it.1.is_none()).map(|it| it.0)
    }

    /// The nodes at the ends of the link that an action changes.
    fn link_ends(&self, action: &Action) -> Vec<NodeId> {
        let link = action.commands.iter().find_map(|it| it.strip_prefix("link "));
        link.unwrap_or_default().split(' ').filter_map(|word| self.member(word)).collect()
    }

    /// The moves that are neither settings nor in a diagram.
    pub(super) fn moves(&self) -> Vec<Choice> {
        let (attempt, mut choices) = (&self.attempt, Vec::new());
        let mut offer = |node: Option<NodeId>, id: &str, is_enabled| {
            let choice = Choice::new(id, &prompt::move_words(attempt, id), is_enabled);
            choices.push(Choice { subject: node.map(Selection::Node), ..choice });
        };
        match &attempt.state {
            _ if !self.takes_moves() => {}
            State::Clocks(_) => offer(None, "check", true),
            State::Design(design) => {
                for (control, chosen) in self.controls_of(true) {
                    for (_, value) in
                        control.values.iter().enumerate().filter(|it| Some(it.0) != chosen)
                    {
                        offer(self.member(&value.text), &control.choice(value), true);
                    }
                    // Later controls have no effect yet.
                    if chosen.is_none()
                        && attempt.task.setup.contains(&format!("await {{{}}}", control.name))
                    {
                        break;
                    }
                }
                for action in &attempt.task.actions {
                    for (node, id) in action.choices(attempt.world()) {
                        match (node, &self.link_ends(action)[..]) {
                            (Some(_), _) | (_, []) => offer(node, &id, design.may_act()),
                            (_, ends) => {
                                ends.iter().for_each(|it| offer(Some(*it), &id, design.may_act()))
                            }
                        }
                    }
                }
            }
            State::Replicas(_) | State::Hashes(_) => {}
        }
        choices
    }

    fn controls(&self, has_replay: bool) -> Vec<Choice> {
        let made = self.attempt.moves.len();
        let mut choices =
            Vec::from_iter(has_replay.then(|| Choice::new("play-again", text!("Replay"), true)));
        choices.extend(match &self.shared {
            None => vec![
                Choice::new("undo", text!("Undo"), made > 0),
                Choice::new("restart", text!("Start again"), made > 0),
            ],
            Some(shared) => vec![
                Choice::new("next", text!("Next move"), made < shared.moves.len()),
                Choice::new("run", text!("Play to the end"), made < shared.moves.len()),
                Choice::new("restart", text!("Play yourself"), true),
            ],
        });
        let goes_on = self.at == 0 && self.attempt.is_solved();
        choices.extend(goes_on.then(|| Choice::new("second", text!("Next task"), true)));
        choices
    }

    /// The moves of a watched solution, in words.
    pub fn shared_moves(&self) -> Vec<String> {
        self.shared.as_ref().map(prompt::moves).unwrap_or_default()
    }
}
