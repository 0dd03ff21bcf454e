//! The playground saves itself in the browser, and opens as it was left. [`ringscope_page::saving`] has
//! the method.
//!
//! | module | contents |
//! |---|---|
//! | `database` | the saved clusters in IndexedDB, where they take no room from snapshots |
//! | `own` | which of them the playground opens with |
//! | `former` | the work of a tab of version 0.4 |
//! | `reopening` | opens the reader's cluster at the start of the page |
//! | `state` | writes after each change |
//! | `status`, `list` | the status in the header, the warning, and the list of saved clusters |

mod database;
mod former;
mod list;
mod own;
mod reopening;
mod state;
mod status;

use yew::prelude::*;

use super::driver::{Handle, failure};
use super::platform::parts::{Later, part};
use super::share::InitialRun;
use super::{platform, widgets};
use crate::base::{Error, Result};
use ringscope_page::address::{Address, names_cluster};
use ringscope_page::session::PageSession;
use ringscope_page::text;

/// The code that the first screen does not need.
#[derive(Clone, Copy)]
pub struct Code {
    reopen: fn() -> Later<Result<Option<InitialRun>>>,
    status: fn(&Handle) -> Html,
    earlier: fn() -> Html,
    warning: fn(&Handle) -> Html,
}

part!(
    pub CODE: Code = Code {
        reopen: || Box::pin(reopening::reopen()),
        status: status::status,
        earlier: || html! { <status::Earlier /> },
        warning: status::warning,
    },
    in saving
);

/// Whether the page is part of another one. It then neither shows nor saves the reader's cluster.
pub fn is_embedded() -> bool {
    platform::parent().is_some() || Address::of_query(&platform::query()).embed
}

fn is_on() -> bool {
    thread_local!(static IS_ON: bool = !is_embedded() && platform::feed().is_none());
    IS_ON.with(|it| *it)
}

/// Whether the page has any work of the reader to save.
pub fn has_work(driver: &Handle) -> bool {
    is_on() && driver.ask(|session: &PageSession| session.edited_branches().next().is_some())
}

/// Opens the cluster that the address names, or else the reader's own. Without either, that of Explore
/// opens if the reader `explores`.
pub async fn initial_run(explores: bool) -> InitialRun {
    let has_failed = failure::take_note();
    let is_wanted = is_on() && !names_cluster(&platform::query(), &platform::fragment());
    let reopened = match is_wanted && (own::may_be_saved() || former::read().is_some()) {
        true if has_failed => {
            // Its replay might fail again, at each visit.
            own::set("");
            Err(Error::refused(text!("the page stopped working while it was open")))
        }
        true => async { (CODE.load().await?.reopen)().await }.await,
        false => Ok(None),
    };
    let problem = match reopened {
        Ok(Some(run)) => return run,
        other => other.err(),
    };
    let mut run = InitialRun::of_address(explores).await;
    run.messages.extend(problem.map(|error| {
        text!(
            "Your saved cluster could not be opened: {why}. It was not deleted, and this is a new one.",
            why = error.message
        )
    }));
    run
}

/// The status in the header, and the way back to the reader's own cluster.
pub fn status(driver: &Handle) -> Html {
    CODE.get().filter(|_| is_on()).map(|code| (code.status)(driver)).unwrap_or_default()
}

/// The button that leads to the clusters of earlier visits and other tabs.
pub fn earlier() -> Html {
    CODE.get().filter(|_| is_on()).map(|code| (code.earlier)()).unwrap_or_default()
}

/// The warning that work is not saved. Every screen draws it, which starts the saving.
pub fn warning(driver: &Handle) -> Html {
    match CODE.get() {
        _ if !is_on() => Html::default(),
        Some(code) => (code.warning)(driver),
        None if has_work(driver) => {
            platform::ask_before_closing(platform::Unsaved::Cluster, true);
            html! {
                if CODE.has_failed() {
                    <div class="note unsaved"><b>{ text!("Not saved") }</b>{ widgets::missing(&CODE, driver) }</div>
                }
            }
        }
        None => Html::default(),
    }
}
