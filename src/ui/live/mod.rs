//! The connection to the cluster of `ringscope serve`, which serves this page.
//!
//! ```text
//!   GET  /ringscope/live   a snapshot, and then every command of the cluster ──▶ the session follows
//!   POST /ringscope        commands that the user gives at the present ◀── the page
//! ```
//!
//! The server ends the connection when the cluster was replaced, or when the page is too slow. Then
//! the page connects again, and begins with the present state.

mod connection;

pub use connection::{request, send};

use crate::ui::driver::Routine;
use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;

use super::driver::{Access, Handle, Service};
use super::platform;
use crate::base::Result;
use crate::travel::feed::{Entry, Message};
use connection::Connection;
use ringscope_page::session::{FollowUp, PageSession};

/// Delay before the next attempt to connect, in milliseconds.
const RETRY_MS: u32 = 500;
/// Time in which the effect of a command arrives after its response, in milliseconds.
const EFFECT_MS: u32 = 500;

thread_local! {
    /// The connection that opened the page, until the driver takes it.
    static FIRST: RefCell<Option<Connection>> = const { RefCell::new(None) };
}

/// Opens the cluster that serves this page. None for a page on any other server.
pub async fn arrive() -> Option<Result<PageSession>> {
    let address = platform::feed()?;
    let connected = Connection::open(&address).await;
    Some(connected.map(|(present, connection)| {
        FIRST.set(Some(connection));
        PageSession::following(present.world, present.steps_before)
    }))
}

/// Keeps the session up to date from now on, if the page shows the cluster that serves it.
pub fn keep_up(driver: &Handle) {
    if let (Some(address), Some(connection)) = (platform::feed(), FIRST.take()) {
        spawn_local(Follower::of(driver).follow(address, connection));
    }
}

/// Passes the server's feed to the session, and the user's commands to the server.
struct Follower {
    driver: Access,
}

impl Service for Follower {
    fn new(driver: Access) -> Self {
        Self { driver }
    }

    fn as_routine(self: Rc<Self>) -> Option<Rc<dyn Routine>> {
        Some(self)
    }
}

impl Routine for Follower {
    /// Sends a command to the cluster. A refusal is added to the command history.
    fn follow_up(self: Rc<Self>, work: &FollowUp) -> Option<Result<()>> {
        let FollowUp::Send(line) = work.clone() else { return None };
        spawn_local(async move {
            match connection::send(&line).await {
                Ok(_) => platform::pause(EFFECT_MS).await,
                Err(error) => self.driver.session_mut().transcript.refuse(&line, &error),
            }
            self.driver.session_mut().forget_sent(&line);
        });
        Some(Ok(()))
    }
}

impl Follower {
    async fn follow(self: Rc<Self>, address: String, first: Connection) {
        self.pass_on(first).await;
        loop {
            platform::pause(RETRY_MS).await;
            // A user who looks at the past is not disturbed.
            if !self.driver.session().wants_present() {
                continue;
            }
            if let Ok((present, connection)) = Connection::open(&address).await {
                self.driver.session_mut().follow(present.world, present.steps_before);
                self.pass_on(connection).await;
            }
        }
    }

    /// Passes entries to the session until the connection ends, or the session has lost track.
    async fn pass_on(&self, mut connection: Connection) {
        self.feed(std::mem::take(&mut connection.entries));
        while let Ok(Some(messages)) = connection.next().await {
            let entry = |message| match message {
                Message::Entry(entry) => Some(entry),
                Message::Origin { .. } => None,
            };
            self.feed(messages.into_iter().filter_map(entry).collect());
            if self.driver.session().history().has_lost_track() {
                connection.close();
                break;
            }
        }
        self.driver.session_mut().lose_cluster();
    }

    fn feed(&self, entries: Vec<Entry>) {
        self.driver.backstage(|session| session.feed(entries));
    }
}
