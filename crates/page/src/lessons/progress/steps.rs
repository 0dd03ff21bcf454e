//! The current step of a lesson, and the view and the item that it shows.

use super::{Asking, LessonProgress};
use crate::lessons::Part;
use crate::session::PageSession;
use crate::views::Kind;
use ringscope_scenario::item_key;
use ringscope_scenario::lesson::StepView;

impl LessonProgress {
    /// Returns the parts of the current step.
    pub fn parts(&self) -> &[Part] {
        self.sheet.steps.get(self.step).map_or(&[], |step| &self.sheet.parts[step.clone()])
    }

    /// Goes to a step, and selects its item.
    pub fn go_to_step(&mut self, step: usize, session: &mut PageSession) {
        self.step = step.min(self.sheet.steps.len().saturating_sub(1));
        self.asking = Asking::default();
        if let Some((table, key)) = self.step_view().and_then(|view| view.item.as_ref())
            && self.is_here(session)
            && let Ok(key) = item_key(session.world(), table, key)
        {
            session.focus(key);
        }
    }

    /// Whether the step leads to the next lesson: the last one once it is done, and a reached goal
    /// after which nothing is left to run.
    pub fn offers_next_lesson(&self) -> bool {
        let later = &self.sheet.parts[self.sheet.steps.get(self.step).map_or(0, |step| step.end)..];
        let is_reached = self.reached() == self.goals.len();
        (later.is_empty() && (is_reached || self.next_button().is_none()))
            || (is_reached
                && matches!(self.parts().last(), Some(Part::Goal(_)))
                && !later.iter().any(|part| matches!(part, Part::Lines(_))))
    }

    /// Returns the `view` block of the current step, or else of the last step before it that has one.
    pub fn step_view(&self) -> Option<&StepView> {
        let end = self.sheet.steps.get(self.step)?.end;
        self.lesson.views.iter().rfind(|view| view.block < end)
    }

    /// Returns the view of the current step. Without one, the view follows what happens.
    pub fn view(&self) -> Option<Kind> {
        Kind::named(&self.step_view().filter(|_| !self.is_solution)?.name)
    }

    /// Whether a page with room for one picture shows the ring now, and not the step's view.
    pub fn needs_ring(&self) -> bool {
        match self.view() {
            // A lecturer with a clicker cannot open the timeline that the step speaks of.
            Some(Kind::Request)
                if self.is_presented
                    && self.question().is_none()
                    && !self.step_buttons().any(|(_, it)| it.is_turn) =>
            {
                false
            }
            // The ring shows the same messages and versions.
            None | Some(Kind::Request | Kind::Item) => true,
            // A lesson opens on its cluster, and on a phone a question leaves no room for a view.
            _ if self.step == 0 || matches!(self.parts().last(), Some(Part::Question(_))) => true,
            // These views have the controls for their turns.
            Some(Kind::Load | Kind::History | Kind::Regions) => false,
            Some(_) => self.next_button().is_some_and(|(_, button)| button.is_turn),
        }
    }
}
