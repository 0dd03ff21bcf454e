//! The map of the skills, with the reader's level in each.

use yew::prelude::*;

use super::{head, on};
use crate::ui::driver::Handle;
use crate::ui::host::controls;
use crate::ui::platform;
use crate::ui::widgets::frame;
use ringscope_course::practice::skill::Skill;
use ringscope_course::practice::{Kind, MIXED};
use ringscope_page::text;

pub fn map(problem: Option<&String>, driver: &Handle) -> Html {
    let storage = platform::text_storage();
    let card = |&kind: &Kind| {
        let standing = match Skill::read(&*storage, kind) {
            None => html! { <small>{ text!("not tried") }</small> },
            Some(Skill { level, passed, .. }) => html! {
                <small class={(passed > 0).then_some("is-done")} title={text!("Levels passed: {passed}", passed)}>
                    { str::repeat("✓", passed.into()) }{ " " }{ text!("Level {level}", level) }
                </small>
            },
        };
        let onclick = on(driver, move |it| it.choose(Some(kind.name())));
        frame::card(
            format!("skill-{}", kind.name()),
            [kind.title(), kind.about()].map(str::to_owned),
            Some(standing),
            onclick,
        )
    };
    let topic = |kinds: &[Kind]| html! { <><h4>{ kinds[0].topic() }</h4><ol class="unmarked">{ for kinds.iter().map(&card) }</ol></> };
    html! {
        <div class="task-map skills">
            { frame::problem("practice-problem", problem) }
            { controls::unsaved(&platform::query()) }
            <div class="course-head">
                <div>
                    <h3>{ text!("Can you do it yourself?") }</h3>
                    <p class="hint">{ text!("Each exercise has new numbers, and shows its solution. Three right answers in a row pass a level.") }</p>
                </div>
                <div class="buttons">
                    { head::make_sheet("make-sheet", None, driver) }
                    <button type="button" class="primary" id="mixed-exercises" onclick={on(driver, |it| it.choose(Some(MIXED)))}>{ text!("Ten mixed exercises") }</button>
                </div>
            </div>
            { for Kind::ALL.chunk_by(|one, next| one.topic() == next.topic()).map(topic) }
        </div>
    }
}
