//! An exercise within a lesson.

use crate::ui::widgets::fields::edit;
use std::rc::Rc;

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::card::{Act, Card, Posed};
use super::seed;
use crate::ui::platform;
use ringscope_course::practice::{Line, Round};
use ringscope_page::text;

/// Its key has to change with its line.
#[autoprops]
#[component]
pub fn Block(line: &String) -> Html {
    let opened = use_state(|| {
        // Mixed exercises need a screen of their own.
        Line::parse(line)?;
        Round::open(line, &*platform::text_storage(), seed()).map(Rc::new)
    });
    let act = edit(&opened, |opened, act: Act| {
        opened.iter_mut().for_each(|round| act.clone().apply(Rc::make_mut(round)));
    });
    match &*opened {
        Ok(round) => {
            html! { <Card posed={Rc::clone(round) as Rc<dyn Posed>} {act} is_alone=false /> }
        }
        Err(error) => {
            html! { <p class="problem" role="alert">{ text!("Note for the author:") }{ " " }{ error.message.clone() }</p> }
        }
    }
}
