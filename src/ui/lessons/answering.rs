//! Passes the reader's answers, and a lecturer's keys, to the open lesson.

use crate::ui::widgets::PresentMode;
use std::rc::Rc;

use super::state::Lessons;
use crate::base::NodeId;
use ringscope_course::lessons::LessonProgress;
use ringscope_course::lessons::progress::Asking;
use ringscope_page::session::Cue;

impl Lessons {
    pub(super) fn confirm_answer(self: &Rc<Self>) {
        self.change(|lessons| {
            let open = lessons.open.as_mut();
            let answer = open.and_then(|it| it.confirm(&mut self.driver.session_mut()));
            lessons.keep(answer.as_ref().map(|(question, _)| *question));
            if let (Some(answer), Some(task)) = (answer, &lessons.task) {
                task.on_answer.emit(answer);
            }
        });
        self.show_commands();
    }

    /// Chooses a node as an answer. Returns false if no question asks for it.
    pub(super) fn pick_node(self: &Rc<Self>, node: NodeId) -> bool {
        let asks = |open: &LessonProgress| {
            open.has_open_question() && open.offered_nodes().contains(&node)
        };
        let is_asked =
            self.is_here() && self.state(|lessons| lessons.open.as_ref().is_some_and(asks));
        if is_asked {
            self.change_open(&|open, _| open.pick(&node.to_string()));
        }
        is_asked
    }

    pub(super) fn follow_cue(self: &Rc<Self>, cue: Cue) {
        self.change(|lessons| {
            let Some(open) = &mut lessons.open else { return };
            let (step, cluster) = (open.step, self.driver.session().cluster());
            open.follow(cue, &mut self.driver.session_mut());
            lessons
                .clusters
                .extend(Some(self.driver.session().cluster()).filter(|now| *now != cluster));
            lessons.focus = (open.step != step).then(|| "lesson-step".to_owned());
        });
        self.run_next_commands();
    }

    pub(super) fn follow_present_mode(&self) {
        let is_on = PresentMode::is_on(&self.driver);
        if self.state(|it| it.open.as_ref().is_some_and(|open| open.is_presented != is_on)) {
            self.change(|lessons| {
                let Some(open) = &mut lessons.open else { return };
                (open.is_presented, open.asking) = (is_on, Asking::default());
                lessons.focus = is_on.then(|| "lesson-step".to_owned());
            });
        }
    }
}
