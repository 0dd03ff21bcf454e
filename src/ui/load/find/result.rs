//! The result of a search: the requests of the run that was found, or the number of runs that were
//! searched.

use yew::prelude::*;

use super::{Finder, Progress, back, words};
use crate::lab::{
    Alternative, CLIENTS, FAULTS, Finding, REQUESTS, RequestInIncident, Rules, Search,
};
use ringscope_course::challenges::words::fault;
use ringscope_page::load::find::Report;
use ringscope_page::session::Action;
use ringscope_page::session::selection::Selection;
use ringscope_page::text;
use ringscope_page::text::counts::grouped;

pub fn result(progress: &Progress, finder: &Finder) -> Html {
    let Progress { search, alternative, report } = progress;
    let is_found = matches!(report, Ok(Report::Found(_)));
    let (name, settings) = (words::name(search.anomaly), alternative.as_ref().map(words::changes));
    let heading = match (is_found, settings) {
        (true, None) => text!("Found: {name}", name),
        (true, Some(settings)) => text!("Found with {settings}: {name}", settings, name),
        (false, None) => text!("Not found: {name}", name),
        (false, Some(settings)) => text!("Not found with {settings}: {name}", settings, name),
    };
    let class = if is_found { "is-found" } else { "is-missing" };
    html! {
        <>
            <h3 id="find-verdict" tabindex="-1" {class}>{ heading }</h3>
            {
                match report {
                    Ok(Report::Found(finding)) => found(finding, progress, finder),
                    Ok(_) => not_found(search, finder),
                    Err(why) => html! { <p class="problem" role="alert">{ why.clone() }</p> },
                }
            }
            if finder.shows_found_run() { { back(finder) } }
        </>
    }
}

fn found(finding: &Finding, progress: &Progress, finder: &Finder) -> Html {
    let search = &progress.search;
    let anomaly = search.anomaly;
    let shown = progress.clone();
    let open = finder.on_click(move |finder| finder.open(shown.clone()));
    html! {
        <>
            <p id="find-incident">{ words::incident(finding) }</p>
            { requests(finding, finder) }
            if finding.moves.is_empty() {
                <p>{ text!("No fault was needed.") }</p>
            } else {
                <h4>{ text!("Faults in this run") }</h4>
                <ol id="find-moves">{ for finding.moves.iter().map(|it| html! { <li>{ fault(*it, &[]) }</li> }) }</ol>
            }
            if finder.shows_found_run() {
                <p class="hint">
                    { text!("The ring shows the end of this run. Go back with the slider to see how it came \
                       about. Your own cluster is unchanged.") }
                </p>
            } else {
                <button type="button" id="find-open" onclick={open}>{ text!("Open this run") }</button>
            }
            <h4>{ text!("How to prevent it") }</h4>
            <p>{ words::remedy(anomaly, &search.config, finding) }</p>
            if let Some(advice) = &finding.advice {
                <p id="find-checked">
                    { text!("With {settings}, it did not happen in {runs} runs.",
                        settings = words::changes(&advice.settings), runs = grouped(advice.runs as usize)) }
                </p>
                { try_with(advice.settings.clone(), search, finder) }
            }
        </>
    }
}

/// Draws the requests in time. A click shows one in the request timeline.
fn requests(finding: &Finding, finder: &Finder) -> Html {
    let all = &finding.requests;
    let begin = all.iter().map(|request| request.began.0).min().unwrap_or(0);
    let end = all.iter().map(|request| request.ended.0).max().unwrap_or(0).max(begin + 1);
    let percent = |time: u64| (time - begin) as f64 * 100.0 / (end - begin) as f64;
    let row = |it: &RequestInIncident| {
        let is_found_run = finder.shows_found_run();
        let onclick = finder.driver.performs(Action::Select(Some(Selection::Request(it.request))));
        let (from, to) = (percent(it.began.0), percent(it.ended.0));
        let text = it.text.clone().unwrap_or_else(|| text!("no item").to_owned());
        let words = match it.is_write {
            true if it.is_open => {
                text!("{client} writes “{text}” (not acknowledged)", client = it.client, text)
            }
            true => text!("{client} writes “{text}”", client = it.client, text),
            false => text!("{client} reads “{text}”", client = it.client, text),
        };
        html! {
            <li>
                <button type="button" class="quiet" disabled={!is_found_run} {onclick}
                    title={text!("Show in the request timeline")}>
                    <span>{ words }</span>
                    <i class={if it.is_write { "is-write" } else { "is-read" }}
                        style={format!("margin-inline-start:{from:.1}%;inline-size:{:.1}%", to - from)} />
                </button>
            </li>
        }
    };
    html! { <ol class="find-requests unmarked">{ for all.iter().map(row) }</ol> }
}

/// Shows how many runs were searched without success, and with which settings.
fn not_found(search: &Search, finder: &Finder) -> Html {
    let [without, with] =
        [search.without_faults(), search.with_faults()].map(|count| grouped(count as usize));
    let runs = match search.without_faults() {
        0 => text!("It did not happen in {with} runs with faults.", with),
        _ => text!(
            "It did not happen in {without} runs without faults and {with} runs with faults.",
            without,
            with
        ),
    };
    html! {
        <>
            <p id="find-tried">{ runs }</p>
            <p id="find-theory">
                if search.anomaly.is_ruled_out(&search.config, &Rules::default()) {
                    { text!("Theory agrees: these settings rule it out, if at most one disk is lost.") }
                } else {
                    { text!("These settings give no guarantee: other runs may show it.") }
                }
            </p>
            <p class="hint">
                { text!("Each run had up to {requests} reads and writes of one item by up to {clients} clients, \
                   and up to {faults} faults: delayed and dropped messages, crashes, pauses, network partitions, \
                   wrong clocks and one lost disk. Before these random runs, single faults were tried systematically.",
                   requests = REQUESTS, clients = CLIENTS, faults = FAULTS) }
            </p>
            if let Some(other) = search.anomaly.allowing(&search.config) {
                <h4>{ text!("When it can happen") }</h4>
                { try_with(other, search, finder) }
            }
        </>
    }
}

/// A button that repeats the search with other settings.
fn try_with(other: Alternative, search: &Search, finder: &Finder) -> Html {
    let label = text!("Search with {settings}", settings = words::changes(&other));
    let anomaly = search.anomaly;
    let onclick = finder.on_click(move |finder| finder.start(anomaly, Some(other.clone())));
    html! { <button type="button" id="find-other" {onclick}>{ label }</button> }
}
