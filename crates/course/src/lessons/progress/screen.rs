//! The screen of a lesson beside the step: its picture, the tools in it, and the times of events.

use super::{LessonProgress, Point};
use ringscope_engine::base::VirtualTime;
use ringscope_page::session::{Guide, PageSession, Tool, Turn};
use ringscope_page::text;
use ringscope_page::text::counts::span;
use ringscope_page::views::Kind;
use ringscope_scenario::item_key;
use ringscope_scenario::lesson::StepView;

/// The pictures of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pictures {
    /// Whether the view is shown instead of the ring, where there is room for only one.
    pub is_view_first: bool,
    /// Whether both are shown, where there is room.
    pub needs_both: bool,
}

impl LessonProgress {
    /// Returns the last `view` block above the end of the shown text.
    pub fn step_view(&self) -> Option<&StepView> {
        let end = self.shown_parts().end;
        self.lesson.views.iter().rfind(|view| view.block < end)
    }

    /// Returns the view of the current step. Without one, the view follows what happens.
    pub fn view(&self) -> Option<Kind> {
        Kind::named(&self.step_view().filter(|_| !self.is_solution)?.name)
    }

    /// Returns N, R and W of the diagram that the step shows instead of its cluster.
    pub fn overlap(&self) -> Option<[u8; 3]> {
        self.step_view().filter(|_| !self.is_solution)?.overlap
    }

    /// Selects the item that the `view` block names.
    pub(super) fn focus_item(&self, session: &mut PageSession) {
        if let Some((table, key)) = self.step_view().and_then(|view| view.item.as_ref())
            && self.is_here(session)
            && let Ok(key) = item_key(session.world(), table, key)
        {
            session.focus(key);
        }
    }

    /// Whether the step's one picture is the ring now, and not its view.
    pub fn needs_ring(&self) -> bool {
        match (self.due_turn().as_ref().map(Turn::tool), self.view()) {
            (Some(tool), _) => tool != Tool::View,
            // A lesson opens on its cluster, and a view could answer the question.
            _ if self.step == 0 && self.commands().is_empty() => true,
            // The reader has just seen such a view. With traffic, only the ring shows the queues.
            (_, kind) if self.has_open_question() => {
                !self.keeps_view()
                    || matches!(
                        kind,
                        None | Some(Kind::Request | Kind::Item | Kind::Movement)
                            | Some(Kind::Traffic | Kind::Load)
                    )
            }
            // This view is empty before the first transaction.
            (_, Some(Kind::Transaction)) if !self.keeps_view() => !self.has_run_step(),
            // A lecturer with a clicker cannot open the timeline that the step speaks of.
            (_, Some(Kind::Request)) if self.is_presented => !self.has_run_step() || self.step == 0,
            // The ring shows the same messages and versions.
            (_, None | Some(Kind::Request | Kind::Item)) => true,
            // The ring shows the items on their way, and the view counts them.
            (_, Some(Kind::Movement)) => !self.has_run_step() || self.only_asks(),
            _ => false,
        }
    }

    /// Whether the previous step has ended with the same view. The first step does not count,
    /// because it can end on the ring.
    fn keeps_view(&self) -> bool {
        let start = self.sheet.steps[self.step].start;
        let before = self.lesson.views.iter().rfind(|view| view.block < start);
        let is_same = |(a, b): (&StepView, &StepView)| a.name == b.name;
        self.step > 1 && before.zip(self.step_view()).is_some_and(is_same)
    }

    /// Whether the step's commands, if it has any, only write and read.
    fn only_asks(&self) -> bool {
        let mut lines = self.commands().into_iter().flat_map(|(group, it)| &self.groups[group][it]);
        lines.all(|line| line.text.starts_with("put ") || line.text.starts_with("get "))
    }

    /// Returns the pictures that the step has chosen, or else the reader.
    pub fn pictures(&self) -> Pictures {
        let chosen = self.chosen_pictures();
        Pictures { is_view_first: chosen.is_view_first ^ (self.swapped == Some(chosen)), ..chosen }
    }

    fn chosen_pictures(&self) -> Pictures {
        let has_commands = !self.has_open_question() && !self.commands().is_empty();
        Pictures {
            is_view_first: !self.needs_ring(),
            needs_both: has_commands && self.view().is_some(),
        }
    }

    /// Shows the view instead of the ring, or the other way round.
    pub fn swap_pictures(&mut self) {
        let chosen = Some(self.chosen_pictures());
        self.swapped = if self.swapped == chosen { None } else { chosen };
    }

    /// Gives the picture the names of the lesson's clients, and on its own screen the limits of the step.
    pub fn direct(&self, session: &mut PageSession) {
        let is_here = self.is_here(session);
        session.guide = (is_here && !self.is_in_playground).then(|| self.guide(session));
        session.client_names = if is_here { self.lesson.options.clients.clone() } else { vec![] };
    }

    fn guide(&self, session: &PageSession) -> Guide {
        let is_untouched = session.history().branch().end.commands == self.start.commands;
        let views = self.lesson.views.iter().filter(|view| view.block < self.shown_parts().end);
        let items = views.filter_map(|view| view.item.as_ref());
        Guide {
            turn: self.due_turn(),
            hides_result: !self.pictures().is_view_first && is_untouched,
            has_open_question: self.has_open_question(),
            start: self.start.at,
            is_stage: self.lesson.options.is_stage,
            items: items.flat_map(|(table, key)| item_key(session.world(), table, key)).collect(),
        }
    }

    /// Returns the time of one of a goal's events. Beside the request timeline, it counts from the start
    /// of the event's request, as the timeline does.
    pub fn time_of(&self, point: &Point, of_goal: &[Point]) -> String {
        let has_timeline = self.view().is_none_or(|it| it == Kind::Request);
        let Some((request, since)) = point.in_request.filter(|it| has_timeline && it.1.0 > 0)
        else {
            return text::number(format!("{:#}", rounded(point.at, of_goal)));
        };
        let mut requests: Vec<_> = of_goal.iter().filter_map(|it| Some(it.in_request?.0)).collect();
        requests.dedup();
        match requests.iter().position(|it| *it == request).filter(|_| requests.len() > 1) {
            Some(at) => text!("{time} into request {number}", time = span(since), number = at + 1),
            None => text!("{time} into the request", time = span(since)),
        }
    }
}

/// Leaves out the microseconds of a time in seconds, unless they tell it from another event of its goal.
fn rounded(at: VirtualTime, of_goal: &[Point]) -> VirtualTime {
    let in_ms = |time: VirtualTime| VirtualTime(time.0 - time.0 % 1_000);
    let is_close = of_goal.iter().any(|it| it.at != at && in_ms(it.at) == in_ms(at));
    if at.0 < 1_000_000 || is_close { at } else { in_ms(at) }
}
