//! An exercise in homework: a student's try, and the lecturer's look at it.

use std::rc::Rc;

use yew::prelude::*;

use super::fields::problem;
use super::state::{Homework, HomeworkState};
use crate::base::Result;
use crate::ui::platform;
use crate::ui::practice::{Act, Card, Posed, seed};
use ringscope_course::homework::{MarkedTask, MarkedTry, Student, Turn, points};
use ringscope_course::practice::Attempt;
use ringscope_page::text;

const TITLE: &str = "exercise-title";

/// The tries of one student at one task, as the lecturer sees them.
#[derive(Clone)]
pub struct Graded {
    student: String,
    attempts: Vec<MarkedTry>,
    at: usize,
    /// The id of the button that has opened it.
    opener: String,
}

impl Posed for Turn {
    fn attempt(&self) -> &Attempt {
        &self.attempt
    }

    fn onward(&self) -> (Act, &'static str) {
        match (self.attempt.step, self.can_repeat) {
            (None, _) => (Act::HandIn, text!("Check answer")),
            (Some(_), true) => (Act::Another, text!("Try with other numbers")),
            (Some(_), false) => (Act::Leave, text!("Back to the tasks")),
        }
    }

    fn giving_up(&self) -> &'static str {
        if self.is_asking() { text!("End without an answer") } else { text!("End this try") }
    }

    fn news(&self) -> Option<&String> {
        self.news.as_ref()
    }
}

impl Posed for Graded {
    fn attempt(&self) -> &Attempt {
        &self.attempts[self.at].attempt
    }

    fn onward(&self) -> (Act, &'static str) {
        match self.at + 1 < self.attempts.len() {
            true => (Act::Another, text!("Next try")),
            false => (Act::Leave, text!("Back to the grades")),
        }
    }
}

pub fn of_student(turn: &Rc<Turn>, student: &Student, homework: &Homework) -> Html {
    let (MarkedTask { title, marks }, [number, count]) = (&student.tasks[turn.task], turn.tries);
    let standing = [
        text!("Try {number} of {count}", number, count),
        text!("{score} of {most} points", score = points(marks), most = marks.len()),
    ];
    let act = homework.store.reduce_mut_callback_with(HomeworkState::act_as_student);
    screen(turn.clone(), [text!("All tasks"), title, &standing.join(" · ")], act, homework)
}

pub fn of_lecturer(graded: &Rc<Graded>, homework: &Homework) -> Html {
    let Graded { student, attempts, at, .. } = &**graded;
    let standing = [
        text!("Try {number}", number = at + 1),
        text!("Points: {count}", count = attempts[*at].points),
    ];
    let act = homework.store.reduce_mut_callback_with(HomeworkState::act_as_lecturer);
    screen(graded.clone(), [text!("Grades"), student, &standing.join(" · ")], act, homework)
}

fn screen(posed: Rc<dyn Posed>, texts: [&str; 3], act: Callback<Act>, homework: &Homework) -> Html {
    let [back, title, standing] = texts.map(str::to_owned);
    html! {
        <>
            <div class="homework exercise-head">
                <button type="button" id="leave-exercise" class="link back" onclick={act.reform(|_| Act::Leave)}>{ "← " }{ back }</button>
                <h3 id={TITLE} tabindex="-1"><bdi>{ title }</bdi></h3>
                <span id="exercise-standing" class="hint">{ standing }</span>
                { problem(homework) }
            </div>
            <Card {posed} {act} is_alone=false />
        </>
    }
}

/// The id of the button that shows the tries of a row at a task.
pub fn opener(row: usize, task: usize) -> String {
    format!("tries-{row}-{task}")
}

impl HomeworkState {
    pub fn open_exercise(&mut self, task: usize) -> Result<()> {
        let Some(student) = self.student_mut() else { return Ok(()) };
        self.turn = Some(Rc::new(student.open_exercise(task, seed() as u32)?));
        platform::focus_when_drawn(TITLE);
        Ok(())
    }

    fn act_as_student(&mut self, act: Act) {
        let Some((student, open)) = self.student.as_mut().zip(self.turn.as_mut()) else { return };
        let (student, turn, mut result) = (Rc::make_mut(student), Rc::make_mut(open), Ok(()));
        match act {
            Act::Make(made) => student.make(turn, made),
            Act::HandIn => result = student.hand_in(turn, false),
            Act::GiveUp => result = student.hand_in(turn, true),
            Act::Another => {
                result = student.open_exercise(turn.task, seed() as u32).map(|it| *turn = it)
            }
            Act::Leave | Act::Review(_) | Act::OpenPlayground => {
                platform::focus_when_drawn(&format!("task-{}", turn.task + 1));
                self.turn = None;
            }
        }
        self.problem = result.err().map(|it| it.message).or(self.problem.take());
    }

    pub fn show_tries(&mut self, row: usize, task: usize) {
        let Some(own) = self.book.as_ref().and_then(|it| it.rows.get(row)) else { return };
        let (student, attempts) = (own.student.clone(), own.records[task].attempts.clone());
        self.shown_tries =
            Some(Rc::new(Graded { student, attempts, at: 0, opener: opener(row, task) }));
        platform::focus_when_drawn(TITLE);
    }

    fn act_as_lecturer(&mut self, act: Act) {
        let Some(graded) = self.shown_tries.as_mut().map(Rc::make_mut) else { return };
        match act {
            Act::Make(made) => graded.attempts[graded.at].attempt.make(made),
            Act::Another => graded.at = (graded.at + 1) % graded.attempts.len(),
            _ => {
                platform::focus_when_drawn(&graded.opener);
                self.shown_tries = None;
            }
        }
    }
}
