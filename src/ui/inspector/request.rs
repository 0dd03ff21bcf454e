//! The selected request: its operation, its votes, its result, and where its latency comes from.

use yew::prelude::*;

use super::item::replicas;
use super::{facts, head};
use crate::base::{Duration, NodeId, tenths};
use crate::protocol::{Answer, Vote};
use crate::ui::driver::Handle;
use crate::ui::why;
use crate::ui::widgets::links::{address_link, item_link, link, node_link};
use ringscope_page::inspector::{Leg, Part, RequestFacts, VersionName};
use ringscope_page::session::Question;
use ringscope_page::session::selection::Selection;
use ringscope_page::shell::view::View;
use ringscope_page::story::{Arrow, Fate, ReplicaVote, Story, arrow_name};
use ringscope_page::text;
use ringscope_page::text::number;

pub(super) fn details(about: &RequestFacts, view: &View, driver: &Handle) -> Html {
    let story = &about.story;
    let operation = html! { <code translate="no">{ story.title() }</code> };
    let node = |node: Option<NodeId>| match node {
        Some(node) => node_link(driver, node),
        None => html! { text!("not known yet") },
    };
    let state = match (about.is_to_come, &story.answer) {
        (true, _) => text!("not sent yet"),
        (_, None) => text!("in progress"),
        (_, Some((Answer::Failed(_), _))) => text!("failed"),
        (_, Some(_)) => text!("completed"),
    };
    let focus = view.scene.focus.as_ref().filter(|focus| focus.key == story.client_request.key);
    html! {
        <section key="request" class="details" aria-label={text!("Request {request}", request = story.request)}>
            <h3>{ text!("Request {request}", request = story.request) }<span class="badge-word">{ state }</span></h3>
            <p class={classes!(story.verdict.is_anomaly().then_some("stale-words"))}>{ story.words() }</p>
            if story.answer.is_some() && !about.is_to_come && view.scene.offers_why() {
                <p>{ why::button("why-request", Question::About(story.request), driver) }</p>
            }
            if let Some(focus) = focus {
                <h4>{ text!("Current versions on the replicas") }</h4>
                { replicas(focus, driver) }
            }
            { facts([
                (text!("Operation"), operation),
                (text!("Client"), html! { story.client_request.client.to_string() }),
                (text!("Sent at"), html! { number(story.began) }),
                (text!("Item"), item_link(driver, &story.client_request.key)),
                (text!("Router"), node(about.entry)),
                (text!("Coordinator"), node(story.coordinator)),
            ]) }
            { votes(story, driver) }
            { time(&about.legs) }
            if !about.life.is_empty() { { life(about) } }
            { messages(story, driver) }
        </section>
    }
}

/// Lists the votes with their time and result.
fn votes(story: &Story, driver: &Handle) -> Html {
    if story.ballots.is_empty() {
        return Html::default();
    }
    let row = |ballot: &ReplicaVote| {
        let (sign, words) = match ballot.vote {
            None => ("…", text!("pending")),
            Some(Vote::Counted) if ballot.stale => ("○", text!("counted, stale")),
            Some(Vote::Counted) => ("✓", text!("counted")),
            Some(Vote::Late) if ballot.stale => ("○", text!("late, stale")),
            Some(Vote::Late) => ("✓", text!("late")),
            Some(Vote::Refused) => ("✗", text!("down")),
            Some(Vote::TimedOut) => ("⌛", text!("timed out")),
            Some(Vote::Rebuilding) => ("✗", text!("rebuilding")),
            Some(Vote::Overloaded) => ("✗", text!("overloaded")),
            Some(Vote::Preempted) => ("✗", text!("rejected (higher ballot)")),
        };
        let version = ballot.stamp.map(|stamp| {
            html! { <code translate="no" title={stamp.to_string()}>{ driver.ask(VersionName(stamp)) }</code> }
        });
        let after = ballot.at.map_or_else(|| "–".to_owned(), |at| number(at.since(story.began)));
        html! {
            <tr>
                <th scope="row">{ node_link(driver, ballot.replica) }
                    if ballot.owner != ballot.replica { { " " }{ text!("for {owner}", owner = ballot.owner) } }
                </th>
                <td><span class="vote-sign" aria-hidden="true">{ sign }</span>{ words }</td>
                <td class="number">{ after }</td>
                <td>{ version.unwrap_or_else(|| html! { text!("none") }) }</td>
            </tr>
        }
    };
    html! {
        <>
            <h4>{ text!("Votes: {needed} required, {have} received", needed = story.needed, have = story.have) }</h4>
            <p class="hint">
                { text!("The coordinator replies as soon as it has the required votes. Late votes \
                   only show which replicas have the version.") }
            </p>
            <div class="sideways">
                <table id="request-votes">
                    { head(&[text!("Node"), text!("Vote"), text!("After"), text!("Version")]) }
                    <tbody>{ for story.ballots.iter().map(row) }</tbody>
                </table>
            </div>
        </>
    }
}

/// Shows the parts of the latency as a bar and as a list.
fn time(legs: &[Leg]) -> Html {
    let total = legs.iter().fold(Duration::default(), |sum, leg| sum + leg.took).0;
    if total == 0 {
        return Html::default();
    }
    let class = |leg: &Leg| match leg.part {
        Part::Client => "leg leg-client",
        Part::Node => "leg leg-node",
        Part::Network => "leg leg-network",
    };
    let segment = |leg: &Leg| {
        let width = leg.took.0 as f64 * 100.0 / total as f64;
        html! {
            <i class={class(leg)} style={format!("inline-size:{}%", tenths(width))}
                title={leg.words.clone()}></i>
        }
    };
    html! {
        <>
            <h4>{ text!("Latency breakdown: {total}", total = Duration(total)) }</h4>
            <div class="legs" aria-hidden="true">{ for legs.iter().map(segment) }</div>
            <ul class="plain legs-words">
                { for legs.iter().map(|leg| html! {
                    <li><i class={class(leg)}></i>{ &leg.words }</li>
                }) }
            </ul>
        </>
    }
}

fn life(about: &RequestFacts) -> Html {
    let began = about.story.began;
    html! {
        <details class="more">
            <summary>{ text!("Events ({count})", count = about.life.len()) }</summary>
            <ol class="plain life">
                { for about.life.iter().map(|moment| html! {
                    <li class={classes!(moment.is_to_come.then_some("is-to-come"))}>
                        <span class="number">{ "+" }{ number(moment.at.since(began)) }</span>
                        <span>{ moment.words.clone() }</span>
                    </li>
                }) }
            </ol>
        </details>
    }
}

fn messages(story: &Story, driver: &Handle) -> Html {
    let row = |arrow: &Arrow| {
        let fate = match arrow.fate {
            Fate::UnderWay => text!("in progress").to_owned(),
            Fate::Delivered => number(arrow.arrives_at.since(arrow.sent.at)),
            Fate::Refused { .. } => text!("refused").to_owned(),
            Fate::Lost { .. } => text!("lost").to_owned(),
            Fate::Waiting => text!("waiting").to_owned(),
        };
        let name = html! { <code translate="no">{ arrow.message.to_string() }</code> };
        html! {
            <tr>
                <td>{ link(driver, Selection::Message(arrow.message), name) }</td>
                <td>{ arrow_name(arrow) }</td>
                <td>{ address_link(driver, arrow.from) }{ " → " }{ address_link(driver, arrow.to) }</td>
                <td class="number">{ fate }</td>
            </tr>
        }
    };
    html! {
        <details class="more">
            <summary>{ text!("Messages ({count})", count = story.arrows.len()) }</summary>
            <div class="sideways">
                <table id="request-messages">
                    { head(&[text!("Name"), text!("Type"), text!("Route"), text!("Latency")]) }
                    <tbody>{ for story.arrows.iter().map(row) }</tbody>
                </table>
            </div>
        </details>
    }
}
