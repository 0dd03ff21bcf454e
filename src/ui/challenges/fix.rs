//! The second half of a game: the fixes, and the adversary's verdict.

use yew::prelude::*;

use super::on;
use super::state::Open;
use crate::browser::driver::Handle;
use crate::browser::widgets::fields::{chosen_value, options};
use crate::lab::Attack;
use crate::lab::challenge::{Challenge, Remedy, Verdict};
use crate::sim::ClusterConfig;
use ringscope_page::challenges::{Play, Playing, words};
use ringscope_page::load::defence::{RUNS, Report};
use ringscope_page::text;
use ringscope_page::text::counts::{grouped, span};

pub fn fix(play: &Play, open: &Open, driver: &Handle) -> Html {
    let challenge = play.challenge();
    let faults = faults(challenge, &challenge.tolerated).join(", ");
    let fixes = challenge.fixes.iter().enumerate().map(|(at, fix)| {
        let remedy = Remedy::Listed(at);
        let defence = open.defence.as_ref().filter(|(tried, _)| *tried == remedy);
        let mark = open.tried.iter().find(|it| it.0 == remedy).map_or("", |it| if it.1 { "★ " } else { "✗ " });
        html! {
            <>
                <button type="button" class="challenge-fix" aria-pressed={defence.is_some().to_string()}
                    onclick={on(driver, move |it| it.defend(remedy.clone()))}>{ mark }{ fix.label.clone() }</button>
                if let Some(defence) = defence { { verdict(challenge, defence, driver) } }
            </>
        }
    });
    html! {
        <section id="challenge-fix" tabindex="-1" class={play.game.is_won.map(|_| "is-current")}>
            <h4>{ text!("2 · Fix it") }</h4>
            <p>{ text!("Choose a fix. An adversary with your moves attacks it in {runs} runs.", runs = grouped(RUNS as usize)) }</p>
            if !faults.is_empty() { <p>{ text!("Requests must also succeed in this case: {faults}.", faults) }</p> }
            if let Some(most) = challenge.within { <p>{ text!("A request may take up to {span}.", span = span(most)) }</p> }
            { Html::from_iter(fixes) }
            <OwnSettings config={*play.arena.config()} driver={driver.clone()} />
            if let Some(defence @ (Remedy::Settings(_), _)) = &open.defence { { verdict(challenge, defence, driver) } }
        </section>
    }
}

fn faults(challenge: &Challenge, attack: &Attack) -> Vec<String> {
    attack.iter().map(|(_, made)| words::fault(*made, &challenge.program.clients)).collect()
}

fn verdict(
    challenge: &Challenge,
    (remedy, (runs, verdict)): &(Remedy, Report),
    driver: &Handle,
) -> Html {
    let Some(verdict) = verdict else {
        return html! { <progress value={runs.to_string()} max={RUNS.to_string()} aria-label={text!("Search")} /> };
    };
    let (listed, runs) = (challenge.listed(remedy), grouped(*runs as usize));
    let (theory, has_survived) = (listed.map(|fix| fix.holds), *verdict == Verdict::Survived);
    let title = match (verdict, theory) {
        (Verdict::Survived, Some(true)) => text!("Survived {runs} runs, and theory agrees", runs),
        (Verdict::Survived, Some(false)) => text!("Survived {runs} runs, but only by luck", runs),
        (Verdict::Survived, None) => text!("Survived {runs} runs", runs),
        (Verdict::Broken(attack), _) => words::broken_in(attack.len()),
        (Verdict::Unavailable, _) => text!("Requests fail").to_owned(),
        (Verdict::Slow(took), _) => text!("Too slow: a request takes {span}", span = span(*took)),
    };
    let why = match listed {
        Some(fix) => (has_survived || !fix.holds).then_some(&*fix.why),
        None => has_survived
            .then(|| text!("That is no proof. The listed fixes say what theory guarantees.")),
    };
    let moves = match verdict {
        Verdict::Broken(attack) => faults(challenge, attack),
        Verdict::Unavailable => faults(challenge, &challenge.tolerated),
        _ => Vec::new(),
    };
    let class = if has_survived && theory != Some(false) { "is-good" } else { "is-bad" };
    html! {
        <div id="challenge-verdict" tabindex="-1" {class}>
            <b>{ title }</b>
            if let Some(why) = why { <p>{ why.to_owned() }</p> }
            if !moves.is_empty() { <ol>{ for moves.iter().map(|it| html! { <li>{ it }</li> }) }</ol> }
            if let Verdict::Broken(attack) = verdict { { watch(attack.clone(), remedy.clone(), driver) } }
        </div>
    }
}

fn watch(attack: Attack, remedy: Remedy, driver: &Handle) -> Html {
    let onclick = on(driver, move |challenges| {
        challenges.change(|open| match &mut open.playing {
            Playing::Game(play) => play.watch(attack.clone(), Some(&remedy)),
            Playing::Puzzle(_) => Ok(()),
        });
    });
    html! { <button type="button" id="watch-attack" {onclick}>{ text!("Watch that run") }</button> }
}

#[derive(Properties, PartialEq)]
struct SettingsProps {
    pub config: ClusterConfig,
    pub driver: Handle,
}

#[component]
fn OwnSettings(props: &SettingsProps) -> Html {
    let config = use_state(|| props.config);
    let ClusterConfig { nodes, n, r, w, modes, .. } = *config;
    let up_to = |most: u16| (1..=most).map(|it| it.to_string()).collect::<Vec<_>>();
    let words = |all: &str| all.split(' ').map(str::to_owned).collect();
    let rows = [
        // A single replica would fix most challenges.
        ("N", "n", n.to_string(), up_to(nodes).split_off(usize::from(props.config.n) - 1)),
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
        let config = config.clone();
        let onchange = move |event| config.set(changed(*config, name, &chosen_value(&event)));
        html! {
            <label>{ label }
                <select key={values.len()} id={format!("fix-{name}")} {onchange}>{ options(&value, values.iter().map(|it| (it.clone(), it.clone()))) }</select>
            </label>
        }
    });
    let onclick = on(&props.driver, move |it| it.defend(Remedy::Settings(settings.clone())));
    html! {
        <details id="own-fix">
            <summary>{ text!("Your own settings") }</summary>
            <div>{ for fields }</div>
            if let Err(error) = config.check() {
                <p class="problem" role="alert">{ error.message }</p>
            } else {
                <button type="button" id="test-settings" {onclick}>{ text!("Test these settings") }</button>
            }
        </details>
    }
}

fn changed(mut config: ClusterConfig, name: &str, value: &str) -> ClusterConfig {
    match (name, value.parse()) {
        ("n", Ok(n)) => (config.n, config.r, config.w) = (n, config.r.min(n), config.w.min(n)),
        ("r", Ok(r)) => config.r = r,
        ("w", Ok(w)) => config.w = w,
        // The lists have only valid values.
        _ => drop(config.modes.set(name, value)),
    }
    config
}
