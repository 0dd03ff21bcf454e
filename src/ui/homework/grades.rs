//! The tab with the grades: a table of students and tasks, and the most frequent wrong answers.

use std::rc::Rc;

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::exercise;
use super::fields::{back, files, folder, on, problem, use_homework};
use super::sheet::sheet;
use super::state::Homework;
use crate::ui::driver::Handle;
use crate::ui::lessons::markdown;
use crate::ui::widgets::{PanelProps, manual, use_panel};
use ringscope_course::homework::{Content, Gradebook, Kind, Mark, MarkedPoint, Point, Row, score};
use ringscope_page::help;
use ringscope_page::learn::GRADE;
use ringscope_page::text;

#[component]
pub fn Grades(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let homework = use_homework(panel, GRADE);
    let state = homework.store.get();
    let (graded, count) = (state.graded, state.submissions.len());
    // The table is large, and the tab is drawn after each event of a run.
    let chosen = state.sheet.clone();
    let results = use_memo((state.assignment.clone(), count, graded == count, chosen), |_| {
        let complete = state.book.as_ref().filter(|_| graded == count);
        complete.map(|book| results(book, &homework)).unwrap_or_default()
    });
    if panel.is_hidden {
        return Html::default();
    }
    if let Some(graded) = &state.shown_tries {
        return exercise::of_lecturer(graded, &homework);
    }
    let clear = on(&homework, async |it| {
        it.clear();
        Ok(())
    });
    let advice = match &state.assignment {
        Some(it) => text!(
            "Assignment: {title}. Drop the submissions onto the page: the zip file from Moodle or Canvas, a folder, or single files.",
            title = it.title
        ),
        None => {
            text!("First open your own copy of the assignment. Each run is replayed against it.")
                .to_owned()
        }
    };
    html! {
        <div class="lesson homework">
            { back(&panel.driver) }
            <h3>{ GRADE.label() }</h3>
            <p>{ advice }{ " " }{ manual::link(help::GRADING) }</p>
            <div class="grade-inputs">
                { files("choose-submissions", text!("Choose files"), &homework, Homework::open_files) }
                { folder("choose-class", &homework) }
                { links(&homework) }
            </div>
            { problem(&homework) }
            <p role="status">
                if graded < count {
                    { text!("Submissions waiting: {count}", count = count - graded) }
                } else if let Some(book) = state.book.as_ref().filter(|_| count > 0) {
                    { text!("Graded: {count}. Not graded: {refused}.", count = book.rows.len(), refused = book.refused.len()) }{ " " }
                    <button type="button" class="link" id="clear-grades" onclick={clear}>{ text!("Start again") }</button>
                }
            </p>
            if let Some((words, [done, all])) = &state.attack {
                <label id="graded-attack">{ words }<progress max={all.to_string()} value={done.to_string()} /></label>
            }
            { (*results).clone() }
        </div>
    }
}

fn links(homework: &Rc<Homework>) -> Html {
    let homework = Rc::clone(homework);
    let oninput = move |event: InputEvent| {
        let field = event.target_unchecked_into::<HtmlTextAreaElement>();
        if Kind::of(&field.value()).is_some() {
            homework.receive(text!("Link"), Ok(field.value()));
            field.set_value("");
            homework.spawn(async |it| it.grade().await);
        }
    };
    let label = text!("Or paste the texts that students have handed in");
    html! { <textarea id="submission-links" rows="1" aria-label={label} placeholder={label} {oninput} /> }
}

fn results(book: &Gradebook, homework: &Rc<Homework>) -> Html {
    let save = on(homework, async |it| {
        let Some(book) = &it.store.get().book else { return Ok(()) };
        // By the byte order mark, spreadsheets recognise UTF-8.
        let csv = format!("\u{FEFF}{}", book.to_csv());
        super::grading::save(&book.assignment.title, &csv)
    });
    let titles = book.assignment.tasks.iter().map(|task| {
        html! { <th scope="col" title={task.name.clone()}>{ task.title_for("").unwrap_or_default() }</th> }
    });
    html! {
        <>
            { sheet(&homework.store.get(), book, homework) }
            if !book.refused.is_empty() {
                <div class="problem" role="alert" id="not-graded" tabindex="0">
                    <b>{ text!("Not graded") }</b>
                    { for book.refused.iter().map(|it| html! { <p>{ text!("{name}: {why}", name = it.file, why = it.why) }</p> }) }
                </div>
            }
            if !book.rows.is_empty() {
                <h4>{ text!("Points") }</h4>
                <div><button type="button" id="save-grades" onclick={save}>{ text!("Export CSV") }</button></div>
                <div class="prose-table" tabindex="0" role="group" aria-label={text!("Points")}>
                    <table id="grades">
                        <thead><tr><th scope="col">{ text!("Student") }</th><th scope="col">{ text!("Points") }</th>{ for titles }</tr></thead>
                        <tbody>{ for book.notes().iter().enumerate().map(|(at, notes)| row(book, at, notes, homework)) }</tbody>
                    </table>
                </div>
                <p class="hint">{ text!("✓ correct, ✗ incorrect, – not done. Point at a mark for its task or answer. A button ▸ shows the student’s run, or their exercise.") }</p>
                <p class="hint">{ text!("“Same work” is no proof of a copy: students can make the same mistake. A copy that has only right answers gets no note.") }</p>
                if book.assignment.any_answer { <p class="hint">{ text!("(✓) incorrect, but any answer earns the point.") }</p> }
                { mistakes(book) }
                { wrong_answers(book, &homework.driver) }
            }
        </>
    }
}

fn row(book: &Gradebook, at: usize, notes: &[String], homework: &Rc<Homework>) -> Html {
    let row @ Row { submission, .. } = &book.rows[at];
    let cells = book.assignment.tasks.iter().enumerate().filter_map(|(number, task)| {
        if task.pool.is_some() {
            return Some(html! { <td><div class="grade-marks">{ tries(book, [at, number], homework) }</div></td> });
        }
        let content = Content::parse(&task.text_for(&submission.student).ok()?).ok()?;
        let marks = row.tasks[number].iter().map(|MarkedPoint { point, mark }| {
            let (sign, class) = match mark {
                Mark::Earned => ("✓", "is-earned"),
                Mark::Attempted => ("(✓)", ""),
                Mark::Missing => ("–", ""),
                _ => ("✗", "is-lost"),
            };
            let label = content.label(*point);
            let labelled = |label: String| html! { <span {class} role="img" tabindex={matches!(mark, Mark::Wrong | Mark::Attempted).then_some("0")} aria-label={format!("{sign} {label}")} title={label}>{ sign }</span> };
            match (*point, mark, submission.given(&task.name, *point).and_then(|it| content.words(*point, it))) {
                (_, _, Some(words)) => labelled(format!("{label}: {words}")),
                (Point::Proof(goal), Mark::Earned | Mark::Wrong | Mark::Invalid(_), _) if task.is_level() || !matches!(mark, Mark::Invalid(_)) => {
                    let onclick = on(homework, async move |it| it.show_run(at, number, goal).await);
                    html! { <button type="button" {class} aria-label={format!("{sign} {label}")} title={label} {onclick}>{ sign }{ "▸" }</button> }
                }
                _ => labelled(label),
            }
        });
        Some(html! { <td><div class="grade-marks">{ for marks }</div></td> })
    });
    html! {
        <tr>
            <th scope="row" title={row.file.clone()}>
                <bdi>{ &row.student }</bdi>{ for notes.iter().map(|note| html! { <small>{ note }</small> }) }
            </th>
            <td>{ format!("{}\u{a0}/\u{a0}{}", row.score(), row.most()) }</td>
            { for cells }
        </tr>
    }
}

/// The points of an exercise, as a button if there are tries to show.
fn tries(book: &Gradebook, [at, task]: [usize; 2], homework: &Rc<Homework>) -> Html {
    let row = &book.rows[at];
    let (score, most) = (score(&row.tasks[task]), row.tasks[task].len());
    if row.records[task].attempts.is_empty() {
        let has_tries = !row.submission.tries(&book.assignment.tasks[task].name).is_empty();
        return html! { <span>{ if has_tries { format!("{score}/{most}") } else { "–".into() } }</span> };
    }
    let onclick = on(homework, async move |it| {
        it.store.reduce_mut(|state| state.show_tries(at, task));
        Ok(())
    });
    html! {
        <button type="button" id={exercise::opener(at, task)} class={(score == most).then_some("is-earned")} title={text!("Show the answers")} {onclick}>
            { format!("{score}/{most} ▸") }
        </button>
    }
}

fn mistakes(book: &Gradebook) -> Html {
    let all = book.mistakes();
    let title =
        |name: &str| book.assignment.tasks.iter().find(|it| it.name == name)?.title_for("").ok();
    html! {
        if !all.is_empty() {
            <h4>{ text!("Most frequent mistakes, by students") }</h4>
            <ul id="mistakes" class="unmarked">
                for it in &all { <li><b>{ format!("{} × {}", it.students, it.mistake.name()) }</b><small>{ title(&it.task) }</small></li> }
            </ul>
        }
    }
}

fn wrong_answers(book: &Gradebook, driver: &Handle) -> Html {
    let all = book.wrong_answers();
    html! {
        if !all.is_empty() {
            <h4>{ text!("Most frequent wrong answers") }</h4>
            <ul id="wrong-answers" class="unmarked">
                { for all.iter().map(|it| html! { <li>{ markdown(&it.question, driver) }<b>{ format!("{} × {}", it.count, it.answer) }</b></li> }) }
            </ul>
        }
    }
}
