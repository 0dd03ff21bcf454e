//! The course system's sheet of grades, above the table of points.

use std::rc::Rc;

use gloo::file::File;
use yew::prelude::*;

use super::fields::files;
use super::grading::save;
use super::state::{Homework, HomeworkState, OpenSheet, about, read};
use crate::ui::widgets::fields::{chosen_value, list};
use ringscope_course::homework::{Filled, Gradebook};
use ringscope_page::text;

pub fn sheet(state: &HomeworkState, book: &Gradebook, homework: &Rc<Homework>) -> Html {
    html! {
        <section class="grade-sheet" id="grade-sheet">
            <h4>{ text!("Grades for Moodle or Canvas") }{ for state.sheet.iter().map(|it| format!(": {}", it.name)) }</h4>
            if let Some(open) = &state.sheet {
                { filled(open, book, homework) }
            } else {
                <p class="hint">{ text!("Add Moodle’s grading worksheet, or the export of Canvas’s gradebook. You get it back with the points, ready to upload.") }</p>
            }
            { files("choose-sheet", text!("Choose a sheet"), homework, choose) }
        </section>
    }
}

fn choose(homework: &Rc<Homework>, files: Vec<(String, File)>) {
    homework.spawn(async move |this| {
        for (name, file) in files {
            this.open_sheet(&name, read(&file).await)?;
        }
        Ok(())
    });
}

fn filled(
    OpenSheet { name, sheet, heading }: &OpenSheet,
    book: &Gradebook,
    homework: &Rc<Homework>,
) -> Html {
    let fitting = sheet.heading_for(&book.assignment.title);
    let heading = heading.as_deref().or(fitting).filter(|it| !it.is_empty());
    let headings = sheet.assignments().into_iter().map(|it| (it, it));
    let onchange = homework.store.reduce_mut_callback_with(|state, event: Event| {
        state.sheet.iter_mut().for_each(|it| it.heading = Some(chosen_value(&event)));
    });
    let result = heading.filter(|_| !book.rows.is_empty()).map(|heading| match sheet.fill(book, heading) {
        Err(error) => html! { <p class="problem" role="alert">{ about(name, &error).message }</p> },
        Ok(Filled { csv, summary, notes }) => {
            let (this, name) = (Rc::clone(homework), format!("{} upload", book.assignment.title));
            let onclick = move |_| {
                let saved = save(&name, &csv);
                this.spawn(async |_| saved);
            };
            html! {
                <>
                    <p role="status">{ summary }</p>
                    { for notes.iter().map(|note| html! { <p class="missing">{ note }</p> }) }
                    <button type="button" class="primary" id="save-sheet" {onclick}>{ text!("Save the filled sheet") }</button>
                </>
            }
        }
    });
    html! {
        <>
            if fitting.is_none() || headings.len() > 1 {
                { list("sheet-column", text!("Column for the points"), heading.unwrap_or_default(), [("", "…")].into_iter().chain(headings), onchange) }
            }
            if heading.is_none() { <p class="missing">{ text!("No single column has the assignment’s title. Choose one.") }</p> }
            { for result }
        </>
    }
}
