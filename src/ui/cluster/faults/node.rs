//! The form that causes and ends faults of one node.

use std::rc::Rc;

use yew::prelude::*;

use super::{Seats, field, send, value};
use crate::base::{Error, NodeId, Result};
use crate::scenario::Line;
use crate::ui::widgets::fields::{chosen, node_choices, options};
use crate::ui::widgets::hooks::use_text;
use ringscope_page::given_ring::RingNames;
use ringscope_page::{later, text};

#[derive(Properties, PartialEq)]
pub(super) struct FormProps {
    /// The nodes to choose from.
    pub nodes: Seats,
    pub names: Rc<RingNames>,
    /// Called with the command of a button, or with the error in a field.
    pub act: Callback<Result<Line>>,
}

/// A button for the chosen node: its id, its label, its explanation, and its command.
type Action = (&'static str, &'static str, &'static str, fn(Vec<NodeId>) -> Line);

const ACTIONS: [Action; 5] = [
    ("crash", later!("Crash"), later!("Kills the process. Unflushed data is lost."), Line::Crash),
    (
        "restart",
        later!("Restart"),
        later!("Starts the process and replays its commit log."),
        Line::Restart,
    ),
    (
        "pause",
        later!("Pause"),
        later!("Freezes the process. Requests to it time out."),
        Line::Pause,
    ),
    (
        "resume",
        later!("Resume"),
        later!("Continues the process, which then handles the messages it received while paused."),
        Line::Resume,
    ),
    ("wipe", later!("Wipe disk"), later!("Kills the process and erases the disk."), Line::Wipe),
];

#[component]
pub(super) fn NodeForm(props: &FormProps) -> Html {
    let node = use_text("A");
    let slow = use_text("20ms");
    let skew = use_text("5s");
    let drift = use_text("0");
    let target = value::<NodeId>(&node);
    let action = |(verb, label, title, line): Action| {
        let [label, title] = [label, title].map(text::of);
        html! {
            <button id={format!("fault-{verb}")} type="button" {title}
                class={classes!((verb == "wipe").then_some("danger"))}
                onclick={send(&props.act, target.clone().map(|node| line(vec![node])))}>{ label }</button>
        }
    };
    let slow_line = target.clone().and_then(|node| Ok(Line::Slow { node, by: value(&slow)? }));
    let clock_line = target.clone().and_then(|node| {
        let drift = drift.trim().parse();
        let drift = drift.map_err(|_| Error::invalid(text!("Drift: enter a whole number")))?;
        Ok(Line::Clock { node, skew: Some(value(&skew)?), drift: Some(drift) })
    });
    html! {
        <form class="fault-form">
            <fieldset class="triple">
                <legend>{ text!("Node faults") }</legend>
                <p class="hint wide">
                    { text!("Crash: loses unflushed data. Pause: only delays. Wipe: erases the disk.") }
                </p>
                <label class="after wide">{ text!("Node") }
                    <select id="fault-node" onchange={chosen(&node)}>
                        { options(&node, node_choices(props.nodes.nodes(), &props.names)) }
                    </select>
                </label>
                <div class="buttons wide">{ for ACTIONS.map(action) }</div>
                { field("fault-slow-by", text!("Added delay"), &slow) }
                <button id="fault-slow" type="button" class="beside" onclick={send(&props.act, slow_line)}>
                    { text!("Set delay") }
                </button>
                { field("fault-skew", text!("Clock skew"), &skew) }
                { field("fault-drift", text!("Drift (µs/s)"), &drift) }
                <button id="fault-clock" type="button" class="beside" onclick={send(&props.act, clock_line)}>
                    { text!("Set clock") }
                </button>
            </fieldset>
        </form>
    }
}
