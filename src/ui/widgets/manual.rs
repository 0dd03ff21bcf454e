//! Links to the manual. They open a new tab, so that the reader's work stays on the screen.

use yew::prelude::*;

use crate::ui::platform;
use ringscope_page::{help, text};

pub fn link(section: &str) -> Html {
    named(section, text!("Help"), "help")
}

pub fn named(section: &str, label: &'static str, class: &'static str) -> Html {
    let href = help::address(section, platform::is_one_file());
    html! { <a {class} {href} target="_blank" hreflang="en">{ label }</a> }
}
