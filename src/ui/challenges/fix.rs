//! The second half of a game: the fixes, and the adversary's verdict.

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::choices::button;
use super::on;
use super::state::Open;
use crate::lab::Attack;
use crate::lab::challenge::{Challenge, Remedy, Verdict};
use crate::sim::ClusterConfig;
use crate::ui::driver::{Handle, use_driver};
use crate::ui::widgets::fields::{chosen_value, edit, options, unlabelled};
use ringscope_course::challenges::trial::Trial;
use ringscope_course::challenges::{Phase, Play, words};
use ringscope_page::load::defence::RUNS;
use ringscope_page::session::Choice;
use ringscope_page::text;
use ringscope_page::text::counts::{grouped, span};

pub fn fix(play: &Play, open: &Open, driver: &Handle) -> Html {
    let challenge = play.challenge();
    let faults = faults(challenge, &challenge.tolerated).join(", ");
    // The verdict on a fix that holds is part of the reward.
    let is_open = open.phase != Phase::Done;
    let fixes = challenge.fixes.iter().enumerate().map(|(at, fix)| {
        let remedy = Remedy::Listed(at);
        let trial = play.trial.as_ref().filter(|it| it.remedy == remedy);
        let mark = open.tried.iter().find(|it| it.0 == remedy).map_or("", |it| if it.1 { "★ " } else { "✗ " });
        html! {
            <>
                <button type="button" class="challenge-fix" aria-pressed={trial.is_some().to_string()}
                    onclick={on(driver, move |it| it.defend(remedy.clone()))}>{ mark }{ fix.label.clone() }</button>
                if let Some(trial) = trial.filter(|_| is_open) { { verdict(play, trial, driver) } }
            </>
        }
    });
    html! {
        <section id="challenge-fix" tabindex="-1">
            <h4>{ if open.stars.is_fixed { text!("Try another fix") } else { text!("Choose a fix for the third star") } }</h4>
            if !faults.is_empty() { <p class="hint">{ text!("Requests must succeed despite these faults: {faults}.", faults) }</p> }
            { Html::from_iter(fixes) }
            <p class="hint">
                { text!("The same attack runs against your fix, and the computer tries {runs} more.", runs = grouped(RUNS as usize)) }
                if let Some(most) = challenge.within { { " " }{ text!("Without an attack, requests must take at most {span}.", span = span(most)) } }
            </p>
            <OwnSettings initial={*play.arena.config()} />
            if let (Some(trial @ Trial { remedy: Remedy::Settings(_), .. }), true) = (&play.trial, is_open) { { verdict(play, trial, driver) } }
        </section>
    }
}

fn faults(challenge: &Challenge, attack: &Attack) -> Vec<String> {
    attack.iter().map(|(_, made)| words::fault(*made, &challenge.program.clients)).collect()
}

pub fn verdict(play: &Play, trial: &Trial, driver: &Handle) -> Html {
    if play.judged().is_none() {
        return html! {
            <label>{ text!("The computer attacks your fix") }<progress value={trial.runs.to_string()} max={RUNS.to_string()} /></label>
        };
    }
    let moves = match &trial.verdict {
        Some(Verdict::Broken(attack)) => faults(play.challenge(), attack),
        Some(Verdict::Unavailable) => faults(play.challenge(), &play.challenge().tolerated),
        _ => Vec::new(),
    };
    html! {
        <div id="challenge-verdict" tabindex="-1" class={if trial.holds() == Some(true) { "is-good" } else { "is-bad" }}>
            <b>{ trial.summary().unwrap_or_default() }</b>
            if let Some(why) = trial.reason() { <p>{ why.to_owned() }</p> }
            if !moves.is_empty() { <ol>{ for moves.iter().map(|it| html! { <li>{ it }</li> }) }</ol> }
            if let Some(Verdict::Broken(_)) = trial.verdict {
                { button(&Choice::new("adversary", text!("Watch that run"), true), None, driver) }
            }
        </div>
    }
}

#[autoprops]
#[component]
fn OwnSettings(initial: &ClusterConfig) -> Html {
    let driver = &use_driver();
    let config = use_state(|| *initial);
    let ClusterConfig { nodes, n, r, w, modes, .. } = *config;
    let up_to = |most: u16| (1..=most).map(|it| it.to_string()).collect::<Vec<_>>();
    let words = |all: &str| all.split(' ').map(str::to_owned).collect();
    let rows = [
        // A single replica would fix most challenges.
        ("N", "n", n.to_string(), up_to(nodes).split_off(usize::from(initial.n) - 1)),
        ("R", "r", r.to_string(), up_to(n.into())),
        ("W", "w", w.to_string(), up_to(n.into())),
        (text!("Quorum"), "quorum", modes.quorum.to_string(), words("strict sloppy")),
        (text!("Hinted handoff"), "handoff", modes.handoff.to_string(), words("on off")),
        (text!("Read repair"), "repair", modes.repair.to_string(), words("off async blocking")),
        (text!("Timestamps"), "timestamps", modes.timestamps.to_string(), words("wall hlc quorum")),
        (
            text!("Anti-entropy"),
            "anti_entropy",
            modes.anti_entropy.to_string(),
            words("off 1s 10s"),
        ),
    ];
    let settings = rows.each_ref().map(|(_, name, value, _)| format!("{name}={value}")).join(" ");
    let fields = rows.map(|(label, name, value, mut values)| {
        values.extend((!values.contains(&value)).then(|| value.clone()));
        let onchange = edit(&config, move |config, event| set(config, name, &chosen_value(&event)));
        html! {
            <label>{ label }
                <select key={values.len()} id={format!("fix-{name}")} {onchange}>{ options(&value, unlabelled(&values)) }</select>
            </label>
        }
    });
    let onclick = on(driver, move |it| it.defend(Remedy::Settings(settings.clone())));
    html! {
        <details id="own-fix">
            <summary>{ text!("Your own settings") }</summary>
            <div class="triple">{ for fields }</div>
            if let Err(error) = config.check() {
                <p class="problem" role="alert">{ error.message }</p>
            } else {
                <button type="button" id="test-settings" {onclick}>{ text!("Test these settings") }</button>
            }
        </details>
    }
}

fn set(config: &mut ClusterConfig, name: &str, value: &str) {
    match (name, value.parse()) {
        ("n", Ok(n)) => (config.n, config.r, config.w) = (n, config.r.min(n), config.w.min(n)),
        ("r", Ok(r)) => config.r = r,
        ("w", Ok(w)) => config.w = w,
        // The lists have only valid values.
        _ => drop(config.modes.set(name, value)),
    }
}
