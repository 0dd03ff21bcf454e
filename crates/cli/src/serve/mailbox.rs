//! The way of requests to an engine.
//!
//! Waking the engine's thread, and being woken by it, takes longer than a request about one item. So
//! the thread of the sockets answers these itself, unless the engine is busy or may take long.

use std::sync::mpsc::Sender;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use super::engine::{Ask, Engine};

const QUICK: [&str; 4] = ["DeleteItem", "GetItem", "PutItem", "UpdateItem"];

/// An engine, once its thread has opened the cluster.
pub type SharedEngine = Arc<OnceLock<Mutex<Engine>>>;

pub struct Mailbox {
    thread: Sender<Ask>,
    engine: SharedEngine,
    arrived: Mutex<Vec<Ask>>,
}

impl Mailbox {
    pub fn new(thread: Sender<Ask>, engine: SharedEngine) -> Self {
        Self { thread, engine, arrived: Mutex::default() }
    }

    /// Passes a message on, together with those of the other connections that are ready. If the
    /// engine has ended, the message is dropped, and with it the channel for its reply.
    pub fn send(self: &Arc<Self>, ask: Ask) {
        let mut arrived = self.arrived.lock().unwrap_or_else(PoisonError::into_inner);
        arrived.push(ask);
        if arrived.len() == 1 {
            let mailbox = Arc::clone(self);
            tokio::spawn(async move { mailbox.deliver() });
        }
    }

    fn deliver(&self) {
        let asks =
            std::mem::take(&mut *self.arrived.lock().unwrap_or_else(PoisonError::into_inner));
        let is_quick = |ask: &Ask| matches!(ask, Ask::Request { operation, .. } if QUICK.contains(&operation.as_str()));
        if asks.iter().all(is_quick)
            && let Some(Ok(mut engine)) = self.engine.get().map(Mutex::try_lock)
            && engine.answers_at_once()
        {
            engine.take(asks);
            engine.go_on();
        } else {
            asks.into_iter().for_each(|ask| drop(self.thread.send(ask)));
        }
    }
}
