//! Whether the run is linearizable, and the requests that contradict each other.

use yew::prelude::*;

use crate::linearizability::Reason;
use crate::scenario::{ItemConflict, Line, RequestInConflict, RunCheck, SessionFault};
use crate::ui::driver::Handle;
use crate::ui::widgets::board::{Board, Drawn};
use ringscope_page::history::conflict;
use ringscope_page::session::Action;
use ringscope_page::shell::view::View;
use ringscope_page::text;

/// At most this many items are listed, and this many reads that went back in time.
const MAX_LISTED: usize = 3;

/// The button, and the verdict of the last check.
pub fn verdict(view: &View, driver: &Handle) -> Html {
    let check = driver.begins(Line::Check { table: None, key: None });
    html! {
        <section class="details" id="linearizable">
            <div class="buttons">
                <button type="button" id="check-run" onclick={check}
                    title={text!("Is there an order of the requests that explains each response?")}>{ text!("Check linearizability") }</button>
            </div>
            if let Some(check) = &view.checked { { result(check, driver) } }
        </section>
    }
}

fn result(check: &RunCheck, driver: &Handle) -> Html {
    let verdict = match check.is_linearizable() {
        Some(true) => text!("Linearizable: one order of the requests explains each response."),
        Some(false) => {
            text!("Not linearizable: no order of these requests explains each response.")
        }
        None => text!("Undecided: too many requests were concurrent."),
    };
    html! {
        <>
            <p id="verdict">{ verdict }</p>
            { for check.conflicts.iter().take(MAX_LISTED).map(|conflict| explained(conflict, driver)) }
            if check.is_linearizable_without_weak_reads {
                <p>{ text!("Writes and strongly consistent reads alone are linearizable.") }</p>
            }
            { for check.sessions.iter().take(MAX_LISTED).map(|fault| html! { <p>{ went_back(fault) }</p> }) }
            <p class="hint">
                { text!("Requests checked: {requests}, items: {items}", requests = check.requests, items = check.items) }
            </p>
        </>
    }
}

/// The requests about one item as bars, each with a click to where it ended, and why they have no order.
fn explained(conflict: &ItemConflict, driver: &Handle) -> Html {
    let (requests, driver) = (conflict.requests.clone(), driver.clone());
    let draw = Callback::from(move |[width, _]: [f64; 2]| {
        let (picture, areas) = conflict::draw(&requests, width);
        let control = |(it, area): (&RequestInConflict, _)| {
            let onclick = driver.performs(Action::GoAfter(it.ended.unwrap_or(it.began)));
            let words = format!("{}: {}", it.client, conflict::label(it));
            let button = html! { <button type="button" class="board-area" title={text!("Go to this request")} aria-label={words} {onclick}></button> };
            (it.request.to_string(), area, button)
        };
        Drawn { picture, controls: requests.iter().zip(areas).map(control).collect() }
    });
    html! {
        <>
            <p><b>{ conflict.key.to_string() }</b></p>
            <Board {draw} />
            <p class="why">{ why(conflict) }</p>
        </>
    }
}

fn why(conflict: &ItemConflict) -> String {
    let is_read = |number: usize| {
        conflict.requests.iter().any(|it| it.request.0 as usize == number && it.is_read)
    };
    match conflict.reason {
        Reason::Stale { operation: read, after } if is_read(read) => match is_read(after) {
            true => text!(
                "Read #{read} returned the old value after read #{after} had returned the new one.",
                read,
                after
            ),
            false => text!(
                "Read #{read} returned the old value after write #{after} had replaced it.",
                read,
                after
            ),
        },
        Reason::Invented { operation: read } if is_read(read) => {
            text!("Read #{read} returned a value that no request had written.", read)
        }
        Reason::ReplacedTwice { one, other } => {
            text!(
                "Writes #{one} and #{other} replaced the same value, but only one of them can.",
                one,
                other
            )
        }
        _ => text!("No order of these requests explains all their responses.").to_owned(),
    }
}

fn went_back(fault: &SessionFault) -> String {
    let SessionFault { client, read, before, is_own_write } = fault;
    match is_own_write {
        true => text!(
            "Read {read} of {client} did not return its own write {before}.",
            read,
            client,
            before
        ),
        false => text!(
            "Read {read} of {client} returned an older version than its read {before}.",
            read,
            client,
            before
        ),
    }
}
