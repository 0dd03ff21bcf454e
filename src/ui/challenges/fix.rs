//! The second half of a challenge: the fixes with the adversary's verdict, the debriefing, and the ways on.

use yew::prelude::*;

use super::on;
use super::state::{Open, State};
use crate::browser::driver::Handle;
use crate::browser::lessons::markdown;
use crate::browser::platform;
use crate::lab::Attack;
use crate::lab::challenge::{Verdict, notation};
use ringscope_page::address::{with_challenge, with_lesson};
use ringscope_page::challenges::words;
use ringscope_page::lessons::Origin;
use ringscope_page::load::defence::{RUNS, Report};
use ringscope_page::text;
use ringscope_page::text::counts::grouped;

pub fn fix(open: &Open, state: &State, driver: &Handle) -> Html {
    let challenge = open.play.challenge();
    let faults: Vec<String> = challenge
        .tolerated
        .iter()
        .map(|(_, it)| words::fault(*it, &challenge.program.clients))
        .collect();
    let fixes = challenge.fixes.iter().enumerate().map(|(at, fix)| {
        let report = open.defence.as_ref().filter(|(tried, _)| *tried == at);
        let mark = open.tried.iter().find(|it| it.0 == at).map_or("", |it| if it.1 { "★ " } else { "✗ " });
        html! {
            <>
                <button type="button" class="challenge-fix" aria-pressed={report.is_some().to_string()}
                    onclick={on(driver, move |it| it.defend(at))}>{ mark }{ fix.label.clone() }</button>
                if let Some((_, report)) = report { { verdict(open, at, report, driver) } }
            </>
        }
    });
    html! {
        <>
            <section id="challenge-fix" tabindex="-1" class={open.play.game.is_won.map(|_| "is-current")}>
                <h4>{ text!("2 · Fix it") }</h4>
                <p>{ text!("Choose a fix. An adversary with your moves attacks it in {runs} runs.", runs = grouped(RUNS as usize)) }</p>
                if !faults.is_empty() { <p>{ text!("Requests must also succeed in this case: {faults}.", faults = faults.join(", ")) }</p> }
                { for fixes }
            </section>
            // Not earlier: it may name the fix.
            if !open.tried.is_empty() { { markdown(&challenge.debriefing) } }
            { ways_on(open, state, driver) }
        </>
    }
}

fn verdict(open: &Open, at: usize, (runs, verdict): &Report, driver: &Handle) -> Html {
    let Some(verdict) = verdict else {
        return html! { <progress value={runs.to_string()} max={RUNS.to_string()} aria-label={text!("Search")} /> };
    };
    let (challenge, runs) = (open.play.challenge(), grouped(*runs as usize));
    let fix = &challenge.fixes[at];
    let (title, attack): (String, Option<&Attack>) = match verdict {
        Verdict::Survived if fix.holds => {
            (text!("Survived {runs} runs, and theory agrees", runs), None)
        }
        Verdict::Survived => (text!("Survived {runs} runs, but only by luck", runs), None),
        Verdict::Broken(attack) => (words::broken_in(attack.len()), Some(attack)),
        Verdict::Unavailable => (text!("Requests fail").to_owned(), Some(&challenge.tolerated)),
    };
    let moves = attack
        .into_iter()
        .flatten()
        .map(|(_, made)| words::fault(*made, &challenge.program.clients));
    let watch = attack.cloned().filter(|_| *verdict != Verdict::Unavailable).map(|attack| {
        on(driver, move |it| it.change(|open| open.play.watch(attack.clone(), Some(at))))
    });
    let class = if fix.holds && attack.is_none() { "is-good" } else { "is-bad" };
    html! {
        <div id="challenge-verdict" tabindex="-1" {class}>
            <b>{ title }</b>
            if attack.is_none() || !fix.holds { <p>{ fix.why.clone() }</p> }
            if attack.is_some() { <ol>{ for moves.map(|it| html! { <li>{ it }</li> }) }</ol> }
            if let Some(onclick) = watch {
                <button type="button" id="watch-attack" {onclick}>{ text!("Watch that run") }</button>
            }
        </div>
    }
}

fn ways_on(open: &Open, state: &State, driver: &Handle) -> Html {
    let (challenge, name) = (open.play.challenge(), open.origin.name());
    let next =
        state.listed.iter().map(|it| it.name().to_owned()).skip_while(|it| it != name).nth(1);
    let link =
        open.play.best.as_ref().filter(|_| !matches!(open.origin, Origin::File(_))).map(|best| {
            let moves = notation(best, &challenge.program.clients);
            platform::page_address() + &with_challenge("", Some(name), Some(&moves))
        });
    html! {
        <>
            <div class="buttons">
                if next.is_some() {
                    <button type="button" id="next-challenge" class={state.record(name).is_fixed.then_some("primary")}
                        onclick={on(driver, move |it| it.choose(next.clone()))}>{ text!("Next challenge") }</button>
                }
                if let Some(lesson) = &challenge.lesson {
                    <a href={with_lesson(&platform::query(), Some(lesson))}>{ text!("Open the lesson") }</a>
                }
            </div>
            if let Some(link) = link {
                <label>{ text!("Link to your solution") }
                    <input id="solution-link" readonly=true value={link} onclick={|_| platform::select_text("solution-link")} />
                </label>
            }
        </>
    }
}
