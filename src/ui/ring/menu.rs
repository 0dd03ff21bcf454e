//! The menu beside a message: a description, and commands to drop, delay or duplicate it. Playback
//! is paused while it is open.

use yew::prelude::*;

use super::RingCanvas;
use crate::base::{Duration, MessageId, Result, VirtualTime, tenths};
use crate::protocol::MessageKind;
use crate::scenario::Line;
use crate::sim::Flight;
use crate::ui::driver::{Handle, Service, use_driver};
use crate::ui::platform;
use crate::ui::widgets::fields::typed;
use ringscope_page::drawing::geometry::{CENTRE, Point};
use ringscope_page::ring::messages::FlightOf;
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Guide, PageSession, cursor};
use ringscope_page::text;
use ringscope_page::text::protocol::message_name;

/// Summarises a message in a few words.
pub fn gist(flight: &Flight) -> &'static str {
    match flight.kind {
        _ if flight.refusal => text!("Connection refused: this node is down"),
        MessageKind::Write if flight.hint.is_some() => {
            text!("Store this version as a hint for another replica")
        }
        MessageKind::Repair if flight.hint.is_some() => {
            text!("Store these versions as hints for another replica")
        }
        MessageKind::Request => text!("Client request"),
        MessageKind::Forward => text!("Coordinate this client request"),
        MessageKind::Write => text!("Store this version"),
        MessageKind::WriteAck => text!("Written to disk"),
        MessageKind::Append => text!("Add these entries to the log"),
        MessageKind::AppendAck => text!("Written to disk"),
        MessageKind::Commit => text!("Apply the committed entries"),
        MessageKind::Elsewhere => text!("Ask another node"),
        MessageKind::Copy => text!("Items of this part of the table"),
        MessageKind::Heartbeat | MessageKind::HeartbeatAck => text!("Renewal of the lease"),
        MessageKind::Wake | MessageKind::AskHealth | MessageKind::Health => {
            text!("Check of the leader")
        }
        MessageKind::AskVote | MessageKind::Vote | MessageKind::TakeOver => {
            text!("Election of a leader")
        }
        MessageKind::Read => text!("Return the stored version of this item"),
        MessageKind::ReadResult => text!("Stored version of this item"),
        MessageKind::Query => text!("Return the items of this part of the table"),
        MessageKind::Page => text!("Items of this part of the table"),
        MessageKind::Reply => text!("Response to the client"),
        MessageKind::ReadStamp => text!("Return the latest timestamp of this item"),
        MessageKind::StampResult => text!("Latest timestamp of this item"),
        MessageKind::Rebuilding => text!("Cannot vote: rebuilding after disk loss"),
        MessageKind::Overloaded => text!("Refused: the queue of this node is full"),
        MessageKind::Repair => text!("Read repair: store this version"),
        MessageKind::RepairAck => text!("Written to disk"),
        MessageKind::Gossip => text!("Latest heartbeats of all nodes"),
        MessageKind::Load => text!("Load of this node"),
        MessageKind::Handoff => text!("Hinted handoff: store this version"),
        MessageKind::HandoffAck => text!("Written to disk; the hint can be deleted"),
        MessageKind::Index => text!("Add or remove this index entry"),
        MessageKind::IndexAck => text!("Written to disk"),
        MessageKind::IndexCheck => text!("Check that these index entries exist"),
        MessageKind::SyncRoots => text!("Merkle tree roots"),
        MessageKind::SyncLeaves => text!("Leaves of the Merkle trees that differ"),
        MessageKind::SyncEntries => text!("Versions in the leaves that differ"),
        MessageKind::Collect => text!("Check whether these tombstones can be deleted"),
        MessageKind::Ahead => text!("Request used an outdated ring; newer ring attached"),
        MessageKind::Behind => text!("This node does not have the latest ring yet"),
        MessageKind::Topology => text!("New ring"),
        MessageKind::TopologyAck => text!("New ring written to disk"),
        MessageKind::EpochBallot => text!("Vote on the new ring"),
        MessageKind::EpochVote => text!("Voted on the new ring"),
        MessageKind::StreamAsk => text!("Send the items of this token range"),
        MessageKind::StreamPart => text!("Items of this token range"),
        MessageKind::StraysOffer => {
            text!("Confirm that these items are stored before they are deleted here")
        }
        MessageKind::StraysAnswer => text!("List of items still missing"),
        MessageKind::Prepare => text!("Promise to reject lower ballots"),
        MessageKind::Promise => text!("Promised; stored version attached"),
        MessageKind::Accept => text!("Accept this version"),
        MessageKind::Accepted => text!("Accepted and written to disk"),
        MessageKind::Chosen => text!("This version is chosen"),
        MessageKind::Round | MessageKind::RoundVote => text!("Consensus in the background"),
        MessageKind::Call | MessageKind::Return => text!("Message of another protocol"),
        MessageKind::Preempted => text!("Rejected: a higher ballot was promised"),
        MessageKind::NeedsConsensus => {
            text!("Rejected: conditional writes to this item require consensus")
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct MenuProps {
    pub message: MessageId,
    /// The message's position when it was clicked.
    pub place: Point,
    /// Opens the menu of another message, or closes it.
    pub on_message: Callback<Option<MessageId>>,
}

/// Focuses the menu's first button when the menu opens.
#[hook]
fn use_first_focus(message: MessageId, error: &UseStateHandle<Option<String>>) {
    let error = error.clone();
    use_effect_with(message, move |_| {
        error.set(None);
        platform::focus_on(platform::find(".ring .message-menu button"));
    });
}

/// Returns the classes and the style of a menu beside a point of the ring.
pub fn beside(driver: &Handle, place: Point) -> (Classes, String) {
    let Point { x, y } = place.minus(CENTRE);
    let shares = RingCanvas::of(driver).on_screen().map(|(it, scale)| it.size.map(|px| scale / px));
    let [right, down] = shares.unwrap_or_default();
    let [left, top] = [x * right, y * down].map(|share| tenths(50.0 + 100.0 * share));
    let style = format!("--point:{left}%;top:{top}%");
    let class = classes!(
        "message-menu",
        (x > 0.0).then_some("to-the-left"),
        (y > 0.0).then_some("upwards"),
    );
    (class, style)
}

/// Closes the menu on Escape. Stops all key events, so that they do not reach the ring.
pub fn escape(on_close: &Callback<()>) -> Callback<KeyboardEvent> {
    let on_close = on_close.clone();
    Callback::from(move |event: KeyboardEvent| {
        // The keys of a lecturer's clicker close the menu, and also turn the page.
        let is_clicker = matches!(event.key().as_str(), "PageDown" | "PageUp");
        if !is_clicker {
            event.stop_propagation();
        }
        if is_clicker || event.key() == "Escape" {
            on_close.emit(());
        }
    })
}

#[component]
pub(super) fn MessageMenu(props: &MenuProps) -> Html {
    let (MenuProps { message, place, on_message }, driver) = (props, &use_driver());
    let _names = driver.ask(|it: &PageSession| it.ring_names().clone()).apply();
    let on_close = &on_message.reform(|()| None);
    let (canvas, open, own, on_escape) =
        (RingCanvas::of(driver), on_message.clone(), *message, escape(on_close));
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "m" && platform::closest(&event, "input").is_none() {
            open.emit(canvas.message_after(Some(own)));
        }
        on_escape.emit(event);
    };
    let error = use_state_eq(|| None::<String>);
    let by = use_state_eq(|| "50ms".to_owned());
    use_first_focus(*message, &error);
    let act = |line: Result<Line>| {
        let (driver, error, on_close) = (driver.clone(), error.clone(), on_close.clone());
        move |_: MouseEvent| match line.clone().and_then(|line| driver.run(&line)) {
            Ok(()) => on_close.emit(()),
            Err(refused) => error.set(Some(refused.message)),
        }
    };
    let selection = Selection::Message(*message);
    let inspect = driver.on_click(move |driver| driver.select(Some(selection.clone())));
    let close = on_close.reform(|_: MouseEvent| ());
    let delay = by.trim().parse().map(|by| Line::Delay { message: *message, by });
    let flight = driver.ask(FlightOf(*message));
    let guide = driver.ask(|session: &PageSession| session.guide.clone());
    // A lesson offers only what takes its turn. Any delay is offered, because its length is typed here.
    let offers = |line: &Line| {
        let takes = |it: &Guide| match line {
            Line::Delay { .. } => it.resembles_turn(&line.to_string()),
            _ => it.allows(&line.to_string()),
        };
        flight.is_some() && guide.as_ref().is_none_or(takes)
    };
    let (drop, duplicate) = (Line::Drop(*message), Line::Duplicate(*message));
    let [can_drop, can_duplicate] = [&drop, &duplicate].map(offers);
    let can_delay = offers(&Line::Delay { message: *message, by: Duration(0) });
    let (class, style) = beside(driver, *place);
    html! {
        <div {class} {style} role="dialog" aria-label={text!("Message {message}", message)} {onkeydown}>
            { summary(driver, *message, flight.as_ref()) }
            if can_drop || can_duplicate {
                <div class="row">
                    if can_drop { <button onclick={act(Ok(drop))}>{ text!("Drop") }</button> }
                    if can_duplicate { <button onclick={act(Ok(duplicate))}>{ text!("Duplicate") }</button> }
                </div>
            }
            if guide.is_some() && !(can_drop || can_duplicate || can_delay) {
                <p>{ text!("This step is about another message.") }</p>
            }
            if can_delay {
                <div class="row">
                    <button onclick={act(delay)}>{ text!("Delay by") }</button>
                    <input aria-label={text!("Delay")} value={(*by).clone()} oninput={typed(&by)} />
                </div>
            }
            <div class="row">
                if guide.is_none() { <button class="link" onclick={inspect}>{ text!("Inspect") }</button> }
                <button class="quiet" title={text!("Close (Escape)")} aria-label={text!("Close")} onclick={close}>
                    { "✕" }
                </button>
            </div>
            if let Some(error) = &*error {
                <p class="problem" role="alert">{ error }</p>
            }
        </div>
    }
}

fn summary(driver: &Handle, message: MessageId, flight: Option<&Flight>) -> Html {
    let Some(flight) = flight else {
        return html! { <p>{ text!("Message {message} was delivered or lost.", message) }</p> };
    };
    let left = flight.arrives_at.since(VirtualTime(driver.ask(cursor).shown_us as u64));
    let took: Duration = flight.arrives_at.since(flight.sent_at);
    let when = match flight.request {
        // Only commands need the numbers, and a lesson's screen takes none.
        _ if driver.view().scene.guide.is_some() => text!("Arrives in {left}", left),
        Some(request) => text!(
            "Message {message} of request {request}: arrives in {left}, latency {took}",
            message,
            request,
            left,
            took
        ),
        None => text!("Message {message}: arrives in {left}, latency {took}", message, left, took),
    };
    html! {
        <>
            <p class="message-name">
                <b>{ message_name(flight.kind) }</b>
                { format!(" {} → {}", text::name(flight.from), text::name(flight.to)) }
            </p>
            <p>{ gist(flight) }</p>
            <p class="hint">{ when }</p>
        </>
    }
}
