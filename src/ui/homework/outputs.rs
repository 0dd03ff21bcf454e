//! The forms in which a lecturer saves an assignment.

use std::rc::Rc;

use yew::prelude::*;

use super::fields::on;
use super::state::Homework;
use crate::base::Result;
use crate::ui::platform;
use crate::ui::widgets::fields::{checkbox, chosen_value, list, typed, unlabelled};
use ringscope_course::homework::handout::{self, BankSize, Stock};
use ringscope_course::homework::{Assignment, MOST_TRIES, Task, package, pool};
use ringscope_page::address::Destination;
use ringscope_page::learn::HOMEWORK;
use ringscope_page::text;

/// Returns the button that saves a file of the draft. `id` and `ending` are parts of its id and its name.
fn output(
    [id, ending, label, about]: [&'static str; 4],
    homework: &Rc<Homework>,
    write: impl AsyncFnOnce(&Assignment) -> Result<Vec<u8>> + Copy + 'static,
) -> Html {
    let onclick = on(homework, async move |it| {
        let assignment = it.drafted();
        let name = platform::file_name(&assignment.title, ending);
        platform::save_file(&name, &write(&assignment).await?)
    });
    html! {
        <li>
            <button type="button" id={format!("save-assignment-{id}")} {onclick}>
                <span class="number" aria-hidden="true">{ "↓" }</span>
                <span class="what"><b>{ label }</b><span class="about">{ about }</span></span>
            </button>
        </li>
    }
}

pub fn for_homework(draft: &Assignment, homework: &Rc<Homework>) -> Html {
    let try_it = on(homework, async |it| {
        it.set_assignment(it.drafted()).await;
        it.driver.open(Destination::Tab(HOMEWORK));
        Ok(())
    });
    let (ticking, choosing) = (Rc::clone(homework), Rc::clone(homework));
    let set_any_answer = Callback::from(move |is_on| {
        ticking.change_draft(|draft| draft.any_answer = is_on);
    });
    let set_tries = Callback::from(move |event| {
        choosing.change_draft(|draft| draft.tries = chosen_value(&event).parse().ok());
    });
    let page = || platform::fetch_text("ringscope.html");
    let json = [
        "json",
        "json",
        text!("Save as a file"),
        text!("Students drop it onto this page. Keep a copy for grading."),
    ];
    let html = [
        "html",
        "html",
        text!("Save as a web page"),
        text!("One file with the simulator in it. It opens without a network."),
    ];
    let zip = [
        "zip",
        "zip",
        text!("Save as a SCORM package"),
        text!("For Moodle, Canvas, Blackboard or ILIAS. It reports the score."),
    ];
    html! {
        <>
            <h4>{ text!("Homework") }</h4>
            if draft.tasks.iter().any(|it| it.pool.is_none()) {
                { checkbox("any-answer", draft.any_answer, text!("Give the point for any prediction, right or wrong"), set_any_answer) }
            }
            if draft.exercises().next().is_some() {
                <div class="counted">{ list("tries", text!("Tries at each exercise"), &draft.tries().to_string(), unlabelled(1..=MOST_TRIES), set_tries) }</div>
            }
            <div class="lesson-list"><ol class="unmarked">
                { output(json, homework, async |it| Ok(it.to_text().into())) }
                { output(html, homework, async move |it| Ok(package::html(it, &page().await?)?.into())) }
                { output(zip, homework, async move |it| package::scorm(it, &page().await?)) }
            </ol></div>
            <div><button type="button" id="try-assignment" onclick={try_it}>{ text!("Try as a student") }</button></div>
            <p class="hint">
                { text!("A determined student can find the solutions in these files, so do not use their numbers in an exam.") }
                if draft.tasks.iter().any(Task::is_level) { { " " }{ text!("Only the web page and the package leave out the solutions of your own levels.") } }
            </p>
        </>
    }
}

/// `counts` has the typed numbers of variants for paper, and for a bank.
pub fn handouts(
    draft: &Assignment,
    stock: &Stock,
    counts: &[UseStateHandle<String>; 2],
    homework: &Rc<Homework>,
) -> Html {
    let has_others = draft.tasks.iter().any(|it| it.pool.is_none());
    let note = has_others.then(|| html! {
        <p class="hint" id="not-on-paper">{ text!("Lessons, challenges and levels cannot go on paper or into a question bank. These forms have only the exercises.") }</p>
    });
    if draft.exercises().next().is_none() {
        return note.unwrap_or_default();
    }
    let [variants, questions] = counts.each_ref().map(|it| it.parse().unwrap_or(0));
    let size = BankSize { questions, variants };
    let count = |id: &'static str,
                 label: &'static str,
                 state: &UseStateHandle<String>,
                 shortages: Vec<String>| {
        html! {
            <div class="counted">
                <label>{ label }<input {id} type="number" min="0" max={pool::MOST_LINES.to_string()} value={(**state).clone()} oninput={typed(state)} /></label>
                for shortage in shortages { <small>{ shortage }</small> }
            </div>
        }
    };
    let paper = [
        "paper",
        "print.html",
        text!("Save for printing"),
        text!(
            "Open the file, and print it on A4 or Letter. The answers follow after all variants."
        ),
    ];
    let pictures = [
        "pictures",
        "pictures.zip",
        text!("Save the pictures"),
        text!("Each picture of that file as SVG, for LaTeX or Word."),
    ];
    let bank = [
        "moodle",
        "xml",
        text!("Save as Moodle XML"),
        text!(
            "Import it into a question bank. Each exercise gets a category, and no question is from the exam on paper."
        ),
    ];
    html! {
        <>
            <h4>{ text!("Exam on paper") }</h4>
            { note }
            { count("variants", text!("Variants"), &counts[0], stock.shortages_on_paper(variants)) }
            <div class="lesson-list"><ol class="unmarked">
                { output(paper, homework, async move |it| Ok(handout::paper(&Stock::of(it)?, variants)?.into())) }
                { output(pictures, homework, async move |it| handout::pictures(&Stock::of(it)?, variants)) }
            </ol></div>
            <h4>{ text!("Question bank") }</h4>
            { count("bank-questions", text!("Questions for each exercise"), &counts[1], stock.shortages_in_bank(size)) }
            if stock.questions_in_all(size) < stock.questions_in_all(BankSize { variants: 0, ..size }) {
                <small>{ text!("If you print no exam, set Variants to 0 to get more questions.") }</small>
            }
            <small>{ text!("Questions in all: {count}", count = stock.questions_in_all(size)) }</small>
            <div class="lesson-list"><ol class="unmarked">
                { output(bank, homework, async move |it| Ok(handout::moodle(&Stock::of(it)?, size)?.into())) }
            </ol></div>
        </>
    }
}
