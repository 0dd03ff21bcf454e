//! The marks of the time axis, with the names that have room.

use std::rc::Rc;

use yew::prelude::*;
use yew_autoprops::autoprops;

use crate::base::hundredths;
use crate::travel::MarkKind;
use crate::ui::driver::use_driver;
use crate::ui::widgets::hooks::use_size;
use ringscope_page::history::bar::{HistoryBar, Tick, TickKind};
use ringscope_page::history::tick_names::{TickName, names};

#[autoprops]
#[component]
pub fn Ticks(bar: &Rc<HistoryBar>) -> Html {
    let axis = use_node_ref();
    let width = f64::from(use_size(&axis)[0]);
    let _names = use_driver().view().scene.names.apply();
    let name = |TickName { text, centre }| {
        // The axis can be a little wider than it was measured.
        html! { <span style={format!("left:{}%", hundredths(100.0 * centre / width))}>{ text }</span> }
    };
    html! {
        <div ref={axis} class="ticks" aria-hidden="true">
            { for bar.ticks.iter().map(mark) }
            { for names(&bar.ticks, width).into_iter().map(name) }
        </div>
    }
}

fn mark(tick: &Tick) -> Html {
    let kind = match tick.kind {
        TickKind::Line => "is-line",
        TickKind::Mark(MarkKind::Named) => "is-named",
        TickKind::Mark(MarkKind::Failure) => "is-failure",
        TickKind::Mark(_) => "is-finding",
    };
    let class = classes!("tick", kind, (!tick.is_past).then_some("is-ahead"));
    html! { <i {class} style={format!("left:{}%", hundredths(tick.share * 100.0))} /> }
}
