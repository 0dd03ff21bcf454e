//! An exercise within a lesson.

use std::rc::Rc;

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::card::{Act, Card, Posed};
use super::seed;
use crate::ui::platform;
use ringscope_course::practice::{Line, Round};
use ringscope_page::text;

#[autoprops]
#[component]
pub fn Block(line: &String) -> Html {
    let redraw = use_force_update();
    let opened = use_memo(line.clone(), |line| {
        // Mixed exercises need a screen of their own.
        let round =
            Line::parse(line).and_then(|_| Round::open(line, &*platform::text_storage(), seed()));
        round.map(|it| std::cell::RefCell::new(Rc::new(it)))
    });
    let posed: Rc<dyn Posed> = match &*opened {
        Ok(round) => round.borrow().clone(),
        Err(error) => {
            return html! { <p class="problem" role="alert">{ text!("Note for the author:") }{ " " }{ error.message.clone() }</p> };
        }
    };
    let act = Callback::from(move |act: Act| {
        opened.iter().for_each(|round| act.clone().apply(Rc::make_mut(&mut round.borrow_mut())));
        redraw.force_update();
    });
    html! { <Card {posed} {act} is_alone=false /> }
}
