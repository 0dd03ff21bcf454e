//! Saves the picture of an exercise. It is meant for paper, and so is light in both themes.

use web_sys::Element;
use yew::prelude::*;

use crate::base::Result;
use crate::ui::driver::Handle;
use crate::ui::platform;
use crate::ui::platform::parts::part;
use ringscope_page::drawing::{palette, svg};
use ringscope_page::session::PageSession;
use ringscope_page::views::keys::for_print;

/// The room of the picture in its file.
const SIZE: [f64; 2] = [640.0, 420.0];

part!(SAVE: fn(&Handle, bool, Option<Element>) -> Result<()> = save, in view_others);

fn save(driver: &Handle, shows_answer: bool, figure: Option<Element>) -> Result<()> {
    let picture = driver.ask(|session: &PageSession| for_print(session, SIZE, shows_answer));
    let name = if shows_answer { "ringscope-answer.svg" } else { "ringscope-exercise.svg" };
    let file = svg::stacked(&[picture], SIZE[0], &palette::on_paper);
    match figure {
        Some(figure) => platform::save_file_in(figure, name, file.as_bytes()),
        None => platform::save_file(name, file.as_bytes()),
    }
}

pub fn on_save_exercise(driver: &Handle, shows_answer: bool) -> Callback<MouseEvent> {
    driver.on(move |driver, event: MouseEvent| {
        let figure = platform::closest(&event, ".embedded");
        driver.spawn(async move |driver| SAVE.load().await?(driver, shows_answer, figure));
    })
}
