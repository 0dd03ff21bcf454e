//! The form that starts a workload, with presets.

use std::str::FromStr;

use yew::prelude::*;

use crate::base::{Error, Result};
use crate::scenario::{Line, Term};
use crate::sim::KeyPattern;
use crate::ui::driver::{Handle, use_driver};
use crate::ui::widgets::fields::{chosen_value, edit, options, typed_value, unlabelled};
use ringscope_page::session::{Action, cursor};
use ringscope_page::{later, text};

/// The values of all fields, in the order of [`FIELDS`].
type Values = [&'static str; COUNT];

const COUNT: usize = 10;

/// The duration; empty if the workload runs until it is stopped.
const SPAN: usize = 0;
const RATE: usize = 1;
const KEYS: usize = 3;
const EXPONENT: usize = 4;
const HOT: usize = 5;
const ITEMS: usize = 6;
const SIZE: usize = 7;
/// Fields from here on are under "More options", since their usual values suit most workloads.
const FIRST_OPTION: usize = ITEMS;

/// The fields: the end of the id, the label, and the explanation.
const FIELDS: [(&str, &str, &str); COUNT] = [
    ("", later!("Duration"), later!("Duration in cluster time")),
    (
        "rate",
        later!("Requests/s"),
        later!("Average number of requests per second of cluster time, 1 to 100,000"),
    ),
    ("reads", later!("Reads (%)"), later!("Percentage of reads. All other requests are writes.")),
    ("keys", later!("Distribution"), later!("How requests are distributed over the items")),
    (
        "exponent",
        later!("Exponent"),
        later!("Zipf exponent: item k is requested in proportion to 1 / k^exponent"),
    ),
    (
        "hot",
        later!("Hot set (%)"),
        later!(
            "Percentage of requests / percentage of items. 80/20 sends 80% of the requests to 20% \
             of the items."
        ),
    ),
    ("items", later!("Items"), later!("Number of different items, 1 to 1,000,000")),
    ("size", later!("Bytes"), later!("Size of each written value")),
    ("clients", later!("Clients"), later!("Number of clients, 1 to 64")),
    ("table", later!("Table"), later!("Table for the items. It is created if it does not exist.")),
];

/// The presets: name, explanation and values.
const PRESETS: [(&str, &str, Values); 4] = [
    (
        later!("Uniform"),
        later!("Requests spread evenly over all items, 90% reads"),
        ["", "200", "90", "uniform", "0.99", "80/20", "1000", "100", "4", "Load"],
    ),
    (
        later!("Skewed"),
        later!("A few popular items get most of the requests, 90% reads"),
        // The table's name is hashed too. With this one, the popular keys overload a node.
        ["", "500", "90", "zipf", "0.99", "80/20", "1000", "100", "4", "Products"],
    ),
    (
        later!("Hot key"),
        later!("One item gets 80% of the requests"),
        ["", "500", "90", "hot-set", "0.99", "80/0", "1000", "100", "4", "Load"],
    ),
    (
        later!("Write-heavy"),
        later!("90% writes, larger items"),
        ["", "200", "10", "uniform", "0.99", "80/20", "1000", "1000", "4", "Load"],
    ),
];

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
    let values = use_state(|| PRESETS[1].2.map(str::to_owned).to_vec());
    let new_speed = use_state(|| None::<&'static str>);
    let line = line(&values);
    let rate = values[RATE].trim().parse().unwrap_or(1);
    let hurried = new_speed.setter();
    let submit = use_driver().on(move |driver, _: SubmitEvent| match &line {
        Ok(line) => {
            driver.begin(line);
            hurried.set(hurry(driver, rate));
        }
        Err(error) => driver.refuse_field(error),
    });
    let preset = |(name, title, preset): (&'static str, &'static str, Values)| {
        let [name, title] = [name, title].map(text::of);
        let pressed = values.iter().zip(preset).all(|(value, preset)| value == preset);
        let values = values.clone();
        let onclick = move |_: MouseEvent| values.set(preset.map(str::to_owned).to_vec());
        html! {
            <button type="button" {title} {onclick} aria-pressed={pressed.to_string()}>{ name }</button>
        }
    };
    let fields = |range: std::ops::Range<usize>| -> Html {
        let applicable = range.filter(|at| applies(*at, &values[KEYS]));
        applicable.map(|at| field(at, &values)).collect()
    };
    html! {
        <form class="knobs" onsubmit={submit}>
            <details>
                <summary id="new-workload">{ text!("Other workloads") }</summary>
                { props.children.clone() }
                <div class="knob-fields">
                    <div class="presets" role="group" aria-label={text!("Presets")}>{ for PRESETS.map(preset) }</div>
                    { fields(0..FIRST_OPTION) }
                    <details>
                        <summary>{ text!("More options") }</summary>
                        <div class="knob-fields">{ fields(FIRST_OPTION..COUNT) }</div>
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

/// Whether a field applies to this distribution of requests.
fn applies(at: usize, keys: &str) -> bool {
    match at {
        EXPONENT => keys == KeyPattern::Zipf.to_string(),
        ITEMS | SIZE => keys != KeyPattern::Stored.to_string(),
        HOT => keys == KeyPattern::HotSet.to_string(),
        _ => true,
    }
}

/// Returns the command that starts the workload, or the error in a field.
fn line(values: &[String]) -> Result<Line> {
    fn parse_field<T: FromStr>(values: &[String], at: usize) -> Result<Option<T>> {
        if !applies(at, &values[KEYS]) {
            return Ok(None);
        }
        let [name, meaning] = [FIELDS[at].1, FIELDS[at].2].map(text::of);
        let value = values[at].trim();
        value.parse().map(Some).map_err(|_| {
            Error::invalid(text!(
                "{name}: {value} is not valid. {meaning}",
                name,
                meaning,
                value = format_args!("{value:?}")
            ))
        })
    }
    let span = values[SPAN].as_str();
    Ok(Line::Workload {
        term: if span.is_empty() { None } else { Some(Term::For(span.parse()?)) },
        which: None,
        rate: parse_field(values, RATE)?,
        reads: parse_field(values, 2)?,
        keys: parse_field(values, KEYS)?,
        exponent: parse_field(values, EXPONENT)?,
        hot: parse_field(values, HOT)?,
        items: parse_field(values, ITEMS)?,
        size: parse_field(values, SIZE)?,
        clients: parse_field(values, 8)?,
        retries: None,
        backoff: None,
        budget: None,
        table: Some(values[9].trim().to_owned()),
    })
}

fn field(at: usize, values: &UseStateHandle<Vec<String>>) -> Html {
    let (name, label, title) = FIELDS[at];
    let [label, title] = [label, title].map(text::of);
    let id = if at == SPAN { "load-span".to_owned() } else { format!("load-{name}") };
    let onchange = edit(values, move |values, event| values[at] = chosen_value(&event));
    let oninput = edit(values, move |values, event| values[at] = typed_value(&event));
    let choices: Vec<(String, String)> = match at {
        SPAN => {
            SPANS.iter().map(|(value, label)| ((*value).into(), text::of(label).into())).collect()
        }
        KEYS => unlabelled(KeyPattern::ALL),
        _ => Vec::new(),
    };
    html! {
        <label {title}>{ label }
            if choices.is_empty() {
                <input {id} value={values[at].clone()} {oninput} spellcheck="false" autocomplete="off" />
            } else {
                <select {id} {onchange}>{ options(&values[at], choices) }</select>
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
