//! The form "Other workloads". [`ringscope_page::load::knobs`] has its fields and presets.

use yew::prelude::*;

use crate::sim::KeyPattern;
use crate::ui::driver::{Handle, use_driver};
use crate::ui::widgets::fields::{chosen_value, edit, options, typed_value, unlabelled};
use ringscope_page::load::knobs::{KEYS, Knob, MAIN, MORE, PRESETS, Preset, RATE, SPAN, Values};
use ringscope_page::session::{Action, cursor};
use ringscope_page::{later, text};

const SPANS: [(&str, &str); 4] =
    [("", later!("no limit")), ("1s", "1s"), ("10s", "10s"), ("60s", "60s")];

/// Starting a workload raises the playback speed until this many requests are seen in a second of
/// real time.
const VISIBLE_PER_SECOND: f64 = 4.0;

#[derive(Properties, PartialEq)]
pub(super) struct KnobsProps {
    /// The label of the current speed.
    pub speed: &'static str,
    /// The list of the running workloads.
    pub children: Html,
}

#[component]
pub(super) fn Knobs(props: &KnobsProps) -> Html {
    let values = use_state(Values::default);
    let new_speed = use_state(|| None::<&'static str>);
    let line = values.line();
    let rate = values.get(RATE).trim().parse().unwrap_or(1);
    let hurried = new_speed.setter();
    let submit = use_driver().on(move |driver, _: SubmitEvent| match &line {
        Ok(line) => {
            driver.begin(line);
            hurried.set(hurry(driver, rate));
        }
        Err(error) => driver.refuse_field(error),
    });
    let preset = |preset: Preset| {
        let ([name, title], preset) =
            ([preset.name, preset.meaning].map(text::of), Values::of(&preset));
        let pressed = *values == preset;
        let onclick = edit(&values, move |values, _| values.clone_from(&preset));
        html! {
            <button type="button" {title} {onclick} aria-pressed={pressed.to_string()}>{ name }</button>
        }
    };
    let fields = |knobs: &[Knob]| -> Html {
        knobs.iter().filter(|it| values.has(**it)).map(|it| field(*it, &values)).collect()
    };
    html! {
        <form class="knobs" onsubmit={submit}>
            <details>
                <summary id="new-workload">{ text!("Other workloads") }</summary>
                { props.children.clone() }
                <div class="knob-fields">
                    <div class="presets" role="group" aria-label={text!("Presets")}>{ for PRESETS.map(preset) }</div>
                    { fields(MAIN) }
                    <details>
                        <summary>{ text!("More options") }</summary>
                        <div class="knob-fields">{ fields(MORE) }</div>
                    </details>
                </div>
                <div class="buttons pinned">
                    <button id="start-workload" type="submit" class="primary">{ text!("Start workload") }</button>
                </div>
            </details>
            if let Some(speed) = new_speed.filter(|speed| *speed == props.speed) {
                <p class="hint" role="status">
                    { text!("Playback is now at {speed}, which is still slower than real time.", speed = text::of(speed)) }
                </p>
            }
        </form>
    }
}

fn field(knob: Knob, values: &UseStateHandle<Values>) -> Html {
    let (id, [label, title]) = (knob.id, [knob.label, knob.meaning].map(text::of));
    let onchange = edit(values, move |values, event| values.set(knob, chosen_value(&event)));
    let oninput = edit(values, move |values, event| values.set(knob, typed_value(&event)));
    let choices: Vec<(String, String)> = match knob {
        SPAN => {
            SPANS.iter().map(|(value, label)| ((*value).into(), text::of(label).into())).collect()
        }
        KEYS => unlabelled(KeyPattern::ALL),
        _ => Vec::new(),
    };
    html! {
        <label {title}>{ label }
            if choices.is_empty() {
                <input {id} value={values.get(knob).to_owned()} {oninput} spellcheck="false" autocomplete="off" />
            } else {
                <select {id} {onchange}>{ options(values.get(knob), choices) }</select>
            }
        </label>
    }
}

/// Raises the playback speed until requests at this rate can be seen. Returns the new speed's name if it
/// changed.
fn hurry(driver: &Handle, rate: u32) -> Option<&'static str> {
    let pace = driver.ask(cursor).pace;
    let speed = pace.at_least(rate, VISIBLE_PER_SECOND);
    (speed != pace.speed).then(|| {
        driver.perform(Action::SetSpeed(speed));
        speed.label()
    })
}
