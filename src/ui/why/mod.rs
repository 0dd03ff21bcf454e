//! Why?: its button, and the panel with an explanation, whose code loads at the first click.

mod explainer;
mod panel;

use yew::prelude::*;

use crate::ui::driver::Handle;
use crate::ui::platform::parts::part;
use crate::ui::widgets::Draw;
use ringscope_page::session::Question;
use ringscope_page::text;

part!(pub PANEL: Draw = |_| html! { <panel::WhyPanel /> }, in why);

pub fn button(id: &'static str, question: Question, driver: &Handle) -> Html {
    let onclick = driver.on_click(move |driver| driver.ask_why(question));
    html! { <button type="button" {id} class="why-button" {onclick}>{ text!("Why?") }</button> }
}
