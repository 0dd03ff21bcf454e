//! A student's tab: the name, the tasks with their points, and the ways to hand in.

use std::rc::Rc;

use yew::prelude::*;

use super::fields::{back, back_to, files, on, problem, use_homework};
use super::state::Homework;
use super::{exercise, is_awaited};
use crate::ui::driver::Service;
use crate::ui::host::controls;
use crate::ui::lessons::open_tab;
use crate::ui::platform;
use crate::ui::widgets::fields::typed;
use crate::ui::widgets::hooks::use_text;
use crate::ui::widgets::{PanelProps, use_panel};
use ringscope_course::homework::{CourseSystem, Mark, MarkedTask, Student, Submission, points};
use ringscope_page::learn::{ASSIGN, GRADE, HOMEWORK};
use ringscope_page::text;

#[component]
pub fn Tasks(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let (homework, name) = (use_homework(panel, HOMEWORK), use_text(""));
    if panel.is_hidden {
        return Html::default();
    }
    let state = homework.store.get();
    if let Some((turn, student)) = state.turn.as_ref().zip(state.student.as_ref()) {
        return exercise::of_student(turn, student, &homework);
    }
    html! {
        <>
            <div class="lesson homework">
                if state.assignment.as_ref().is_some_and(|it| it.tasks == state.draft.tasks) {
                    { back_to(ASSIGN, text!("Edit the assignment"), &panel.driver) }
                } else if state.student.is_none() && !is_awaited() {
                    { back(&panel.driver) }
                }
                <h3 id="homework-title" tabindex="-1">{ state.assignment.as_ref().map_or(text!("Homework"), |it| &it.title) }</h3>
                { problem(&homework) }
                // A course system stores the work itself.
                if state.student.as_ref().is_none_or(|it| it.course.is_none()) { { controls::forgotten() } }
                if let Some(student) = &state.student {
                    { list(student, &homework) }
                    { hand_in(student, &homework) }
                } else if state.assignment.is_some() {
                    { name_form(&name, &homework) }
                    <div>{ files("choose-work", text!("Continue from a saved file"), &homework, Homework::open_files) }</div>
                    <div><button type="button" id="to-grades" class="link" onclick={open_tab(GRADE, &panel.driver)}>{ text!("For lecturers: grade submissions") }</button></div>
                } else {
                    <p>{ text!("Open the file of your assignment, or drop it onto the page.") }</p>
                    <div>{ files("choose-assignment", text!("Choose a file"), &homework, Homework::open_files) }</div>
                }
            </div>
            if let Some(student @ Student { course: Some(course), .. }) = state.student.as_deref() {
                { course_status(student, course, &homework) }
            }
        </>
    }
}

fn name_form(name: &UseStateHandle<String>, homework: &Rc<Homework>) -> Html {
    let (homework, entered) = (Rc::clone(homework), (**name).clone());
    let onsubmit = move |_: SubmitEvent| {
        let name = entered.clone();
        homework.spawn(async move |it| it.begin_as(&name));
        platform::focus("homework-title");
    };
    html! {
        <>
            <form class="own-address field-and-control" {onsubmit}>
                <label>{ text!("Your name or student ID") }
                    <input id="student" autocomplete="name" value={(**name).clone()} oninput={typed(name)} maxlength="100" pattern=".*\\S.*" required=true />
                </label>
                <button type="submit" id="begin-homework" class="primary">{ text!("Start") }</button>
            </form>
            <p class="hint">{ text!("Your tasks can depend on this name, so another name starts from the beginning.") }</p>
        </>
    }
}

fn list(student: &Student, homework: &Rc<Homework>) -> Html {
    let task = |(at, MarkedTask { title, marks }): (usize, &MarkedTask)| {
        let open = marks.iter().filter(|it| it.mark == Mark::Missing).count();
        let state = if open == 0 {
            text!("done").to_owned()
        } else {
            text!("Points still open: {open}", open)
        };
        html! {
            <li>
                <button type="button" id={format!("task-{}", at + 1)} onclick={on(homework, async move |it| it.open_task(at).await)}>
                    <span class="number">{ at + 1 }</span>
                    <span class="what"><b>{ title }</b><span class="about">{ state }</span></span>
                    <span class="progress">{ format!("{} / {}", points(marks), marks.len()) }</span>
                </button>
            </li>
        }
    };
    let (score, most) = (student.submission.score, student.marks().count());
    let rules = match student.assignment.any_answer {
        true => text!(
            "Each question, goal, star and level is one point. Any answer earns it, right or wrong. Goals and stars can be tried again."
        ),
        false => text!(
            "Each question, goal, star and level is one point. Your first answer counts. Goals and stars can be tried again."
        ),
    };
    html! {
        <>
            <div class="lesson-place">
                <span id="student-name">{ &student.submission.student }</span>
                <b id="homework-score">{ text!("{score} of {most} points", score, most) }</b>
            </div>
            if student.assignment.tasks.iter().any(|it| it.pool.is_none()) { <p class="hint">{ rules }</p> }
            if student.assignment.exercises().next().is_some() {
                <p class="hint">{ text!("In an exercise, each right part earns a share of the points. Each try has other numbers, and the best one counts. Tries: {count}.", count = student.assignment.tries()) }</p>
            }
            <div class="lesson-list"><ol class="unmarked">{ for student.tasks.iter().enumerate().map(task) }</ol></div>
        </>
    }
}

/// Says what the course system was sent. It stays in view, with its button.
fn course_status(student: &Student, course: &CourseSystem, homework: &Rc<Homework>) -> Html {
    let (score, most) = (student.submission.score, student.marks().count());
    let hands_in = !course.has_failed && !student.submission.is_handed_in;
    let (class, status) = match course {
        CourseSystem { is_review: true, percent, .. } => (
            "",
            text!("Review only: your score in the course system stays at {percent}%.", percent),
        ),
        CourseSystem { has_failed: true, .. } => (
            "is-bad",
            text!(
                "The course system has not confirmed your work. Send it again, or save it as a file."
            )
            .into(),
        ),
        _ if hands_in => (
            "",
            text!("Points are sent as you work. After you hand in, new points may not count.").into(),
        ),
        _ => (
            "is-good",
            text!(
                "Handed in: {score} of {most} points sent. Check your grade in the course system.",
                score,
                most
            ),
        ),
    };
    let onclick = on(homework, async move |it| {
        it.store.reduce_mut(|state| {
            let Some(student) = state.student_mut() else { return Ok(()) };
            student.submission.is_handed_in |= hands_in;
            student.store(true)
        })
    });
    // In Moodle, an early click would end the attempt without a point.
    let disabled = hands_in && student.submission.tasks.is_empty();
    html! {
        <div class={classes!("outcome", class)}>
            <p role="status" id="hand-in-state">{ status }</p>
            if !course.is_review {
                <button type="button" id="finish-homework" class={hands_in.then_some("primary")} {disabled} {onclick}>
                    { if hands_in { text!("Hand in") } else { text!("Send again") } }
                </button>
            }
        </div>
    }
}

/// Returns the work as one line that survives a course system's editor. On a web server, it is a link.
fn as_text(submission: &Submission) -> String {
    let page = platform::page_address();
    submission.to_link(if page.starts_with("http") { &page } else { "" })
}

fn hand_in(student: &Student, homework: &Rc<Homework>) -> Html {
    let save = on(homework, async |it| {
        let state = it.store.get();
        let Some(Student { submission, .. }) = state.student.as_deref() else { return Ok(()) };
        let title = format!("{} {}", submission.assignment, submission.student);
        let name = platform::file_name(&title, "json");
        platform::save_file_or_text(&name, submission.to_text().as_bytes(), &as_text(submission))
    });
    let leave = homework.driver.on_click(|driver| Homework::of(driver).leave());
    let is_alone = student.course.is_none();
    html! {
        <section class="own-lesson">
            if is_alone {
                <h4>{ text!("Hand in") }</h4>
                <p>{ text!("This page sends nothing. Save your work, and give the file to your lecturer.") }</p>
            }
            <button type="button" id="save-submission" class={is_alone.then_some("primary")} onclick={save}>{ text!("Save as a file") }</button>
            if student.marks().any(|mark| *mark == Mark::Omitted) {
                <p class="hint">{ text!("Some of your runs are only in the browser in which you made them. Save the file there.") }</p>
            }
            if is_alone {
                <label>{ text!("Or hand in this text") }
                    <textarea id="submission-link" readonly=true rows="2" value={as_text(&student.submission)}
                        onclick={|_| platform::select_text("submission-link")} />
                </label>
            }
            if is_alone { <button type="button" id="leave-homework" class="link" onclick={leave}>{ text!("Leave, or change the name") }</button> }
        </section>
    }
}
