//! Plays the script of a figure. Its time is that of the reader: milliseconds of animation and of reading.

use std::collections::VecDeque;
use std::ops::RangeInclusive;

use super::controls::possible;
use super::{Control, Figure, Play, ScriptStep, Setting, Subject};
use crate::drawing::clients::Clients;
use crate::ring::scene::Scene;
use crate::session::PageSession;
use crate::text;
use crate::text::counts;
use crate::views::Kind;
use ringscope_engine::base::{Error, NodeId, Result};
use ringscope_engine::protocol::Capability;
use ringscope_engine::ring::Placement;
use ringscope_engine::sim::{ClusterConfig, World};
use ringscope_engine::storage::ItemKey;
use ringscope_scenario::{Line, item_key, parse, quoted};

/// How long a result stays on screen, and how long a letter of a caption takes to read.
const RESULT_MS: f64 = 1_400.0;
const LETTER_MS: f64 = 40.0;
/// The pause before a loop begins again.
const LOOP_MS: f64 = 2_000.0;
/// The time between two updates of a picture with traffic.
const UPDATE_MS: f64 = 150.0;
/// The frames with which the slider for time finds its position, and the end of its range.
const SEEK_MS: f64 = 50.0;
const LONGEST_MS: f64 = 300_000.0;

#[derive(Clone)]
pub struct Player {
    pub figure: Figure,
    /// The settings as the reader has chosen them, also where they exceed each other.
    wanted: ClusterConfig,
    pub key: String,
    pub caption: String,
    /// The command that has failed, and why.
    pub problem: Option<Error>,
    pub is_playing: bool,
    pub hides_answer: bool,
    pub position_ms: f64,
    /// The duration of the script, if the figure has a slider for time.
    pub length_ms: f64,
    queue: VecDeque<ScriptStep>,
    /// The time until the next caption may appear.
    reading_ms: f64,
    /// The latest button that the reader has pressed since the script began.
    pressed: Option<usize>,
    /// The last value of `{next}`.
    counter: u32,
}

impl Player {
    /// # Errors
    /// If the cluster of the figure is impossible.
    pub fn new(figure: Figure) -> Result<(Self, PageSession)> {
        let wanted = figure.script.cluster;
        let key = figure.item.as_ref().map_or("SEA", |(_, key)| key).to_owned();
        let (caption, problem, queue) = Default::default();
        let mut player = Self {
            hides_answer: figure.controls.contains(&Control::Answer),
            figure,
            wanted,
            key,
            caption,
            problem,
            queue,
            is_playing: false,
            position_ms: 0.0,
            length_ms: 0.0,
            reading_ms: 0.0,
            pressed: None,
            counter: 0,
        };
        let mut session = PageSession::new(World::new(player.config())?);
        player.restart(&mut session);
        Ok((player, session))
    }

    pub fn config(&self) -> ClusterConfig {
        possible(self.wanted)
    }

    /// The scene as the figure shows it. A node that the reader has added counts as one that has joined.
    /// Without commands, there is no client.
    pub fn scene(&self, scene: Scene) -> Scene {
        let (config, first) = (self.config(), self.figure.script.cluster);
        let has_grown = config.nodes > first.nodes
            && scene.story.is_none()
            && scene.has(Capability::Tokens)
            // Equal ranges are dealt out anew, so more items move than those of the new node.
            && config.placement == Placement::RandomTokens;
        let newcomer = scene.newcomer.or(has_grown.then_some(NodeId(config.nodes - 1)));
        let clients = self.figure.script.commands().next().map_or(Clients::NONE, |_| scene.clients);
        Scene { is_stage: self.figure.subject == Subject::Nodes, newcomer, clients, ..scene }
    }

    pub fn set(&mut self, setting: Setting, value: u16, session: &mut PageSession) {
        setting.set(&mut self.wanted, value);
        self.restart(session);
    }

    /// While the field is empty, the picture stays.
    pub fn set_key(&mut self, key: &str, session: &mut PageSession) {
        if !key.is_empty() {
            key.clone_into(&mut self.key);
            self.restart(session);
        }
    }

    pub fn restart(&mut self, session: &mut PageSession) {
        self.rewind(session);
        if self.figure.controls.contains(&Control::Time) {
            self.seek(LONGEST_MS, session);
            self.length_ms = self.position_ms;
            self.rewind(session);
        }
        self.is_playing = self.figure.play != Play::Off;
        if !self.is_playing {
            self.finish(session);
        }
    }

    pub fn toggle_answer(&mut self, session: &mut PageSession) {
        self.hides_answer ^= true;
        session.hides_answer = self.hides_answer;
    }

    /// Pauses, continues, or plays the script again.
    pub fn toggle(&mut self, session: &mut PageSession) {
        if !self.is_playing && self.is_over(session) && !self.runs_on(session) {
            self.rewind(session);
        }
        self.is_playing ^= true;
    }

    /// Plays the commands of a button, after those that are still running. If earlier buttons have made
    /// that impossible, as with a second crash of one node, it begins without their effects.
    pub fn press(&mut self, button: usize, session: &mut PageSession) {
        if self.is_spent(button) {
            return;
        }
        let has_pressed = self.pressed.is_some();
        self.finish(session);
        let next = NodeId(session.world().config().nodes);
        if self.figure.newcomer(button).is_some_and(|it| it > next) {
            self.rewind(session);
            self.begin_buttons(0..=button, session);
        } else {
            self.begin_buttons(button..=button, session);
        }
        if has_pressed && self.problem.is_some() {
            self.rewind(session);
            self.begin_buttons(button..=button, session);
        }
        if self.figure.subject == Subject::View(Kind::Keys) {
            // A change can need those before it, such as the removal of a node that the exercise adds.
            if self.problem.is_some() {
                self.rewind(session);
                self.begin_buttons(0..=button, session);
            }
            // That view shows no messages, so there would be nothing to watch.
            self.finish(session);
        }
    }

    fn begin_buttons(&mut self, buttons: RangeInclusive<usize>, session: &mut PageSession) {
        self.finish(session);
        self.pressed = Some(*buttons.end());
        self.queue.extend(self.figure.script.buttons[buttons].iter().flat_map(|it| it.1.clone()));
        (self.caption, self.problem, self.is_playing) = (String::new(), None, true);
        self.begin_next(session);
    }

    /// Whether an exercise already shows the result of a button, so that another press would show nothing new.
    pub fn is_spent(&self, button: usize) -> bool {
        let first = self.figure.script.buttons[button].1.first();
        self.pressed == Some(button)
            && self.figure.subject == Subject::View(Kind::Keys)
            && matches!(first, Some(ScriptStep::Command(command)) if works_once(command))
    }

    /// Goes to a time of the script, and pauses.
    pub fn seek(&mut self, to_ms: f64, session: &mut PageSession) {
        if to_ms < self.position_ms || self.pressed.is_some() {
            self.rewind(session);
        }
        while self.position_ms < to_ms && !self.is_over(session) {
            self.pass(SEEK_MS, session, &mut || true);
        }
        self.is_playing = false;
    }

    /// Plays one frame. Returns true if more has changed than the positions of messages.
    pub fn frame(
        &mut self,
        elapsed_ms: f64,
        session: &mut PageSession,
        time_left: &mut dyn FnMut() -> bool,
    ) -> bool {
        if self.runs_on(session) {
            let updates = |ms: f64| (ms / UPDATE_MS) as u64;
            self.reading_ms -= elapsed_ms;
            session.playing = true;
            session.frame(elapsed_ms, time_left);
            return updates(-self.reading_ms) != updates(-self.reading_ms - elapsed_ms);
        }
        let has_changed = self.pass(elapsed_ms, session, time_left);
        let loops =
            self.figure.play == Play::Loop && self.pressed.is_none() && self.problem.is_none();
        match (self.is_over(session), loops) {
            _ if self.runs_on(session) => self.caption.clear(),
            (true, false) => self.is_playing = false,
            (true, true) if self.reading_ms < -LOOP_MS => self.rewind(session),
            _ => return has_changed,
        }
        true
    }

    /// Runs a command of the slider for traffic, and plays what follows.
    pub fn set_rate(&mut self, command: &str, session: &mut PageSession) {
        self.finish(session);
        self.problem = session.act(command).err();
        (self.caption, self.is_playing) = (String::new(), true);
    }

    /// Whether the script is over, and its workload goes on for the slider.
    pub(super) fn runs_on(&self, session: &PageSession) -> bool {
        self.figure.controls.contains(&Control::Traffic)
            && self.is_over(session)
            && session.world().has_workload()
    }

    fn is_over(&self, session: &PageSession) -> bool {
        self.queue.is_empty() && session.is_line_over() && self.reading_ms <= 0.0
    }

    fn rewind(&mut self, session: &mut PageSession) {
        (self.caption, self.problem, self.pressed, self.counter) = Default::default();
        self.queue = self.figure.script.setup.clone().into();
        match World::new(self.config()) {
            Ok(world) => *session = PageSession::new(world),
            Err(error) => self.fail(error),
        }
        let (layout, names) = &self.figure.names;
        if *layout == session.world().initial_config().layout {
            session.give_names(names.clone());
        }
        self.finish(session);
        (session.pace.speed, session.is_figure) = (self.figure.speed, true);
        session.hides_answer = self.hides_answer;
        session.client_names.clone_from(&self.figure.script.clients);
        session.shows_waiting =
            matches!(self.figure.subject, Subject::View(kind) if kind.shows_waiting());
        if self.problem.is_none() {
            self.queue = self.figure.script.shown.clone().into();
        }
        self.position_ms = 0.0;
        self.begin_next(session);
    }

    /// Runs all waiting commands at once.
    pub(super) fn finish(&mut self, session: &mut PageSession) {
        while !self.is_over(session) {
            session.finish_line();
            self.reading_ms = 0.0;
            self.begin_next(session);
        }
        self.position_ms = self.length_ms;
    }

    fn pass(
        &mut self,
        elapsed_ms: f64,
        session: &mut PageSession,
        time_left: &mut dyn FnMut() -> bool,
    ) -> bool {
        let (waiting, is_running) = (self.queue.len(), !session.is_line_over());
        self.position_ms += elapsed_ms;
        self.reading_ms -= elapsed_ms;
        if is_running {
            self.reading_ms = self.reading_ms.max(RESULT_MS);
        }
        let has_changed =
            is_running && (session.frame(elapsed_ms, time_left) || session.is_line_over());
        self.begin_next(session);
        has_changed || self.queue.len() != waiting
    }

    fn begin_next(&mut self, session: &mut PageSession) {
        while session.is_line_over()
            && let Some(entry) = self
                .queue
                .pop_front_if(|it| matches!(it, ScriptStep::Command(_)) || self.reading_ms <= 0.0)
        {
            match entry {
                ScriptStep::Caption(words) => {
                    let _names = session.ring_names().apply();
                    self.caption = self.filled(&words, self.key.clone(), session.world());
                    self.reading_ms = RESULT_MS + LETTER_MS * words.chars().count() as f64;
                }
                ScriptStep::Command(command) => {
                    let command = self.filled(&command, quoted(&self.key), session.world());
                    let begun = session.begin_line(&playable(&command, session.world()));
                    let begun = begun.map_err(|error| match command.contains("{replica") {
                        true => Error::invalid(text!(
                            "with N = {n}, there is no such replica",
                            n = session.world().config().n
                        )),
                        false => error,
                    });
                    begun.unwrap_or_else(|error| self.fail(error.about(&command)));
                }
            }
        }
        let is_wanted = self.figure.item.is_some()
            || self.figure.controls.contains(&Control::Key)
            || self.figure.subject == Subject::Quorum;
        if is_wanted
            && session.is_line_over()
            && let Some(key) = self.item(session.world())
            && session.focused_item() != Some(&key)
        {
            session.focus(key);
        }
    }

    fn fail(&mut self, error: Error) {
        self.problem = Some(error);
        self.queue.clear();
    }

    fn item(&self, world: &World) -> Option<ItemKey> {
        let named = self.figure.item.as_ref().map(|(table, _)| table.clone());
        let table = named.or_else(|| world.tables().next().map(|it| it.name.to_string()));
        item_key(world, table.as_deref().unwrap_or("Airports"), &self.key).ok()
    }

    /// Replaces the names in braces. Other braces stay, as those of JSON. A replica is a letter, unless
    /// names are applied.
    fn filled(&mut self, text: &str, key: String, world: &World) -> String {
        self.counter += u32::from(text.contains("{next}"));
        let value = |name: &str| match (name, name.strip_prefix("replica")) {
            ("key", _) => Some(key.clone()),
            ("hash" | "position", _) => {
                let place = self.item(world)?.position;
                let ([hash, share], positions) =
                    (counts::hash(place), world.config().layout.positions());
                let position = positions.map_or(share, |it| it.of(place).to_string());
                Some(if name == "hash" { hash } else { position })
            }
            ("largest", _) => share(world, f64::max),
            ("smallest", _) => share(world, f64::min),
            ("next", _) => Some(self.counter.to_string()),
            (_, Some(number)) => {
                let replicas = world.preference_lists().at(self.item(world)?.position);
                Some(text::name(replicas.get(number.parse::<usize>().ok()?.checked_sub(1)?)?))
            }
            _ => Some(Setting::named(name)?.get(world.config()).to_string()),
        };
        let mut parts = text.split('{');
        let first = parts.next().unwrap_or_default().to_owned();
        parts.fold(first, |all, part| {
            match part.split_once('}').and_then(|(name, rest)| Some(value(name)? + rest)) {
                Some(filled) => all + &filled,
                None => all + "{" + part,
            }
        })
    }
}

/// Whether a command names a change that cannot be made twice in a row.
fn works_once(command: &str) -> bool {
    parse(command).is_ok_and(|(line, _)| match line {
        Line::Add { node, at, .. } => node.is_some() || at.is_some(),
        Line::Remove(_) | Line::Shift { .. } => true,
        Line::Crash(_) | Line::Restart(_) | Line::Zone { .. } => true,
        _ => false,
    })
}

/// The session plays a `run` with a duration, but skips to the end of one with a time.
fn playable(command: &str, world: &World) -> String {
    match parse(command) {
        Ok((Line::Run { until: Some(at), after: None, .. }, _)) => {
            format!("run {}us", at.0.saturating_sub(world.now().0))
        }
        _ => command.to_owned(),
    }
}

/// Returns the share of the ring of one node, which `choose` finds.
fn share(world: &World, choose: fn(f64, f64) -> f64) -> Option<String> {
    let lists = world.preference_lists();
    let share =
        lists.members().iter().map(|node| lists.shares().first[node.index()]).reduce(choose)?;
    Some(format!("{}%", (100.0 * share).round() as u32))
}
