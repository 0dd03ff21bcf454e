//! The visible events as a list of text, for keyboard users and screen readers.

use std::rc::Rc;

use gloo::events::EventListener;
use yew::prelude::*;

use super::screen::Screen;
use super::{on, select, travel_to};
use crate::base::EventSeq;
use crate::ui::driver::{Service, use_driver};
use crate::ui::widgets::fields::edit;
use crate::ui::widgets::hooks::use_flag;
use crate::ui::widgets::roving::rove;
use ringscope_page::shell::view::View;
use ringscope_page::text;

#[derive(Properties, PartialEq)]
pub struct EventListProps {
    /// A new view updates the list.
    pub view: Rc<View>,
    /// Scrolling this element updates the list as well.
    pub scroller: NodeRef,
}

/// A list that is closed at first. The arrow keys move in it, Enter selects an event, and G goes to
/// its time.
#[component]
pub fn EventList(props: &EventListProps) -> Html {
    let driver = &use_driver();
    let open = use_flag(false);
    let ontoggle = edit(&open, |open, event: Event| {
        *open = event.target_unchecked_into::<web_sys::Element>().has_attribute("open");
    });
    let scrolls = use_state(|| 0_u32);
    use_effect_with((*open, props.scroller.clone()), move |(open, scroller)| {
        let scroller = scroller.cast::<web_sys::Element>().filter(|_| *open);
        // The list has the events that are in view.
        let on_scroll_end = move |_: &Event| scrolls.set(*scrolls + 1);
        let listener =
            scroller.map(|scroller| EventListener::new(&scroller, "scrollend", on_scroll_end));
        move || drop(listener)
    });
    let rows = if *open { Screen::of(driver).list() } else { Vec::new() };
    let row = |(at, (seq, words)): (usize, (EventSeq, String))| {
        let tabindex = if at == 0 { "0" } else { "-1" };
        let onclick = driver.on_click(move |driver| select(driver, seq));
        let onfocus = on(driver, move |screen| screen.hover(Some(seq)));
        let onkeydown = driver.on(move |driver, event: KeyboardEvent| {
            if let ("g" | "G", Some(at)) = (event.key().as_str(), Screen::of(driver).event(seq)) {
                event.prevent_default();
                event.stop_propagation();
                Screen::of(driver).follow(true);
                travel_to(driver, at.at);
            }
        });
        html! { <button key={seq.0} {tabindex} {onclick} {onfocus} {onkeydown}>{ words }</button> }
    };
    html! {
        <details class="trace-list" {ontoggle}>
            <summary>{ text!("Events as text") }</summary>
            if *open {
                <p>{ text!("Arrow keys: move. Enter: inspect the event. G: go to its time.") }</p>
                <div class="trace-rows" role="group" aria-label={text!("Visible events")} onkeydown={rove}>
                    { for rows.into_iter().enumerate().map(row) }
                </div>
            }
        </details>
    }
}
