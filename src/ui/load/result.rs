//! The result strip of the place Load: the running workloads.

use yew::prelude::*;

use crate::browser::widgets::PanelProps;
use crate::browser::widgets::result_strip::strip;
use crate::scenario::Term;
use ringscope_page::load::activity;
use ringscope_page::session::lines;
use ringscope_page::shell::view::View;
use ringscope_page::story::{Status, Tone};
use ringscope_page::text;

pub fn result(props: &PanelProps) -> Html {
    strip(&load(&props.view), None, stop(props))
}

fn load(view: &View) -> Status {
    match view.workloads.is_empty() {
        true => Status::new(Tone::Plain, text!("No workload is running."), ""),
        false => {
            let summary = activity::words(view.metrics.activity(), view.now);
            Status::new(Tone::Good, text!("Running:"), summary)
        }
    }
}

fn stop(props: &PanelProps) -> Html {
    if props.view.workloads.is_empty() {
        return Html::default();
    }
    let onclick = props.driver.on_click(|driver| driver.begin(&lines::workload(Term::Stop, None)));
    html! { <button type="button" id="stop-load" {onclick}>{ text!("Stop") }</button> }
}
