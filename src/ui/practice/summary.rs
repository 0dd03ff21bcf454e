//! The results of ten mixed exercises.

use yew::prelude::*;

use super::card::{Act, score};
use super::on;
use crate::ui::driver::Handle;
use crate::ui::widgets::frame;
use ringscope_course::practice::{Attempt, MIXED, Round};
use ringscope_page::text;

pub fn summary(round: &Round, driver: &Handle) -> Html {
    let (right, all) =
        (round.attempts.iter().filter(|it| it.is_all_right()).count(), round.attempts.len());
    let card = |(at, attempt): (usize, &Attempt)| {
        let texts = [
            format!("{}. {}", at + 1, attempt.exercise.kind().title()),
            text!("Show solution").into(),
        ];
        frame::card(
            format!("mixed-{at}"),
            texts,
            Some(score(attempt)),
            on(driver, move |it| it.act(Act::Review(at))),
        )
    };
    html! {
        <div class="task-map skills">
            <div class="course-head">
                <h3 id="mixed-result" role="status">{ text!("{right} of {all} right", right, all) }</h3>
                <div class="buttons">
                    <button type="button" onclick={on(driver, |it| it.choose(Some(MIXED)))}>{ text!("Ten more") }</button>
                    if let Some(kind) = round.weakest() {
                        <button type="button" class="primary" id="weakest-skill" onclick={on(driver, move |it| it.choose(Some(kind.name())))}>
                            { text!("Practise the weakest skill: {title}", title = kind.title()) }
                        </button>
                    }
                </div>
            </div>
            { frame::problem("practice-problem", round.news.as_ref()) }
            <ol class="unmarked">{ for round.attempts.iter().enumerate().map(card) }</ol>
        </div>
    }
}
