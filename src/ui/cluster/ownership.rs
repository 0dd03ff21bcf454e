//! Ownership changes: the stages of the current one, the queued ones, and buttons that show what a
//! change would move before it starts.

use std::cmp::Ordering;
use std::rc::Rc;

use yew::prelude::*;
use yew_autoprops::autoprops;

use crate::base::{Error, Result};
use crate::protocol::Capability;
use crate::ring::ChangeStage;
use crate::scenario::{Line, parse};
use crate::ui::driver::use_driver;
use crate::ui::widgets::fields::{chosen, list, node_choices, problem, typed};
use crate::ui::widgets::hooks::{reveal, use_text};
use ringscope_page::cluster::ownership::{ChangeInProgress, OwnershipChanges, PlanOf};
use ringscope_page::session::forecast::title;
use ringscope_page::shell::view::View;
use ringscope_page::text;
use ringscope_page::text::counts::{self, names};

/// A button: its id, its label, and its command, or why there is none.
#[derive(Clone, PartialEq)]
pub struct Choice {
    pub id: &'static str,
    pub label: &'static str,
    pub line: Result<Line>,
}

/// Buttons for ownership changes. The first click shows what the change would move; a second button
/// applies it.
#[autoprops]
#[component]
pub fn Choices(
    choices: &Vec<Choice>,
    /// Further buttons in the same row.
    #[prop_or_default]
    children: &Html,
) -> Html {
    let driver = &use_driver();
    // The chosen command with its forecast, or why it cannot run.
    let chosen = use_state_eq(|| None::<Result<(Line, String)>>);
    let choose = |line: &Result<Line>| {
        let (line, chosen) = (line.clone(), chosen.setter());
        driver.on_click(move |driver| {
            chosen.set(Some(line.clone().and_then(|line| {
                let plan = driver.ask(PlanOf(&line))?;
                Ok((line, plan.map_or_else(without_forecast, |plan| plan.words())))
            })));
            reveal(".elastic-plan, #elastic-problem:not([hidden])");
        })
    };
    let close = |line: Option<Line>| {
        let chosen = chosen.setter();
        driver.on_click(move |driver| {
            if let Some(line) = &line {
                driver.begin(line);
                reveal(".elastic-now");
            }
            chosen.set(None);
        })
    };
    let button = |choice: &Choice| {
        let is_chosen = matches!(&*chosen, Some(Ok((line, _))) if choice.line.as_ref() == Ok(line));
        html! {
            <button type="button" id={choice.id} aria-pressed={is_chosen.to_string()}
                onclick={choose(&choice.line)}>{ choice.label }</button>
        }
    };
    let refused = chosen.as_ref().and_then(|it| Some(&it.as_ref().err()?.message));
    html! {
        <div class="elastic-choices">
            <div class="buttons">{ for choices.iter().map(button) }{ children.clone() }</div>
            if let Some(Ok((line, description))) = &*chosen {
                <div class="elastic-plan stack" role="status">
                    <p>{ description }</p>
                    <div class="buttons">
                        <button type="button" id="do-change" class="primary"
                            onclick={close(Some(line.clone()))}>{ text!("Apply change") }</button>
                        <button type="button" onclick={close(None)}>{ text!("Cancel") }</button>
                    </div>
                </div>
            }
            { problem("elastic-problem", refused) }
        </div>
    }
}

fn without_forecast() -> String {
    text!("Partitions move one replica at a time, while reads and writes continue.").into()
}

/// Adding a node, and other changes of the ring.
#[autoprops]
#[component]
pub fn ElasticSection(
    view: &Rc<View>,
    /// Buttons beside the one that adds a node.
    children: &Html,
) -> Html {
    let _names = view.scene.names.apply();
    let vnodes = use_text(&view.scene.lists.topology().basis.vnodes.to_string());
    let mut first = vec![Choice {
        id: "add-node",
        label: text!("Add node"),
        line: Ok(Line::Add { node: None, weight: None, at: None, zone: None }),
    }];
    if view.scene.elastic.as_ref().is_some_and(|it| it.moving.is_some()) {
        first.push(Choice {
            id: "cancel-change",
            label: text!("Cancel change"),
            line: Ok(Line::Cancel),
        });
    }
    let picked = use_text("");
    let nodes = || view.scene.seats().nodes();
    let node = nodes().find(|it| it.to_string() == *picked).or_else(|| nodes().last());
    let name = node.map(|it| it.to_string()).unwrap_or_default();
    let choice = |id, label, verb: &str| Choice {
        id,
        label,
        line: parse(&format!("{verb} {name}")).map(|it| it.0),
    };
    let of_node = vec![
        choice("remove-chosen", text!("Remove"), "remove"),
        choice("replace-chosen", text!("Replace"), "replace"),
    ];
    let count = vnodes.trim().parse().map(Line::Vnodes);
    let count = count.map_err(|_| Error::invalid(text!("Vnodes per node: enter a whole number")));
    let second = vec![Choice { id: "set-vnodes", label: text!("Set vnodes"), line: count }];
    html! {
        <section class="elastic">
            <Choices choices={first}>{ children.clone() }</Choices>
            { progress(view) }
            <details class="more">
                <summary>{ text!("Remove, replace and resize") }</summary>
                <div>
                    <p class="hint">
                        { text!("Reads and writes continue during the change. To change the weight of a node, select it in the ring.") }
                    </p>
                    { list("changed-node", text!("Node"), &name, node_choices(nodes(), &view.scene.names), chosen(&picked)) }
                    <Choices choices={of_node} />
                    if view.scene.has(Capability::Tokens) {
                        <label>{ text!("Vnodes per node") }
                            <input id="vnodes" inputmode="numeric" value={(*vnodes).clone()}
                                oninput={typed(&vnodes)} />
                        </label>
                        <Choices choices={second} />
                    }
                </div>
            </details>
        </section>
    }
}

/// Shows the stages of the current change, or the outcome of the last one.
fn progress(view: &View) -> Html {
    match (&view.scene.elastic, &view.outcome) {
        (Some(elastic), _) => under_way(elastic),
        (None, Some(outcome)) => {
            html! { <div class="elastic-now stack"><p class="elastic-outcome">{ outcome }</p></div> }
        }
        (None, None) => Html::default(),
    }
}

fn under_way(elastic: &OwnershipChanges) -> Html {
    let head = elastic.moving.as_ref().map(|moving| {
        let (change, step) = (title(&moving.change), moving.step);
        let ranges = counts::token_ranges(moving.ranges);
        match moving.steps {
            1 => text!("{change}: moving {ranges}", change, ranges),
            steps => text!(
                "{change}: moving {ranges}, step {step} of {steps}",
                change,
                ranges,
                step,
                steps
            ),
        }
    });
    html! {
        <div class="elastic-now stack">
            if let Some(head) = head { <p><b>{ head }</b></p> }
            if let Some(moving) = &elastic.moving { { stages(moving) } }
            <p>{ elastic.words() }{ " " }
                <small class="hint">{ text!("Epoch {epoch}", epoch = elastic.epoch) }</small></p>
            if elastic.moving.is_some() && !elastic.leaving.is_empty() {
                <p>{ text!("Nodes leaving the cluster: {leaving}", leaving = names(&elastic.leaving)) }</p>
            }
            if !elastic.queue.is_empty() {
                <p>{ text!("Queued changes: {changes}", changes = elastic.queue.join(" · ")) }</p>
            }
        </div>
    }
}

fn stages(moving: &ChangeInProgress) -> Html {
    let [copied, all] = moving.items();
    let stage = |stage: ChangeStage| {
        let (class, part) = match stage.cmp(&moving.stage) {
            Ordering::Less => ("is-over", 100),
            Ordering::Equal if stage == ChangeStage::Stream => {
                ("is-now", copied * 100 / all.max(1))
            }
            Ordering::Equal => ("is-now", 0),
            Ordering::Greater => ("is-to-come", 0),
        };
        let current = (stage == moving.stage).then_some("step");
        html! {
            <li {class} aria-current={current} style={format!("--part:{part}")}>{ stage.to_string() }</li>
        }
    };
    html! {
        <ol class="stages unmarked" aria-label={text!("Stages")}>
            { for ChangeStage::ALL.into_iter().map(stage) }
            <li class="is-to-come">{ text!("done") }</li>
        </ol>
    }
}
