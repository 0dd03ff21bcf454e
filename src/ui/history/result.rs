//! The result strip of the place History: the position of the cursor.

use yew::prelude::*;

use crate::base::Duration;
use crate::browser::widgets::PanelProps;
use crate::browser::widgets::result_strip::strip;
use ringscope_page::session::lines;
use ringscope_page::shell::view::View;
use ringscope_page::story::{Status, Tone};
use ringscope_page::text;
use ringscope_page::text::counts::span;

pub fn result(props: &PanelProps) -> Html {
    strip(&history(&props.view), None, to_end(props))
}

fn history(view: &View) -> Status {
    let (at, name) = (span(Duration(view.now.0)), &view.history_bar.name);
    match view.history_bar.is_at_end {
        true => Status::new(Tone::Plain, text!("At {at} on {name}.", at, name), ""),
        false => Status::new(
            Tone::Warn,
            text!("Viewing the past: {at} on {name}.", at, name),
            text!("Any change starts a new branch."),
        ),
    }
}

fn to_end(props: &PanelProps) -> Html {
    if props.view.history_bar.is_at_end {
        return Html::default();
    }
    // The command cannot fail, since every branch has an end.
    let onclick = props.driver.on_click(|driver| drop(driver.run(&lines::go_to_end())));
    html! { <button type="button" id="result-end" {onclick}>{ text!("Go to end") }</button> }
}
