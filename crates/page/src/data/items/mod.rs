//! The tab Items: the items of a table as a list, and a form that puts, gets and deletes one.
//!
//! The list is read from the nodes' stores at the cursor. It sends no request, so it changes nothing
//! in the run, and it sees the disks of nodes that are down.
//!
//! | module | contents |
//! |---|---|
//! | `catalog` | all keys of a table in order, and its counts |
//! | `columns` | the attributes that a grid shows |
//! | `row` | one item with its replicas, and the rows near the view |
//! | `found` | the result of Find |
//! | `list` | search and scrolling, and when the stores are read again |
//! | `draft` | the text of the form, and its TTL |
//! | `attribute` | a row of the form, and its type |

mod attribute;
mod catalog;
mod columns;
mod draft;
mod found;
mod list;
mod row;
#[cfg(test)]
mod tests;

pub use attribute::{Attribute, TYPES, shown};
pub use columns::{Column, Columns, MOST_COLUMNS};
pub use draft::{Draft, EXPIRIES, TTL_ATTRIBUTE, text_of};
pub use found::{Found, FoundGrid};
pub use list::{List, Page};
pub use row::{Grid, Note, Row, RowReplica};

use std::rc::Rc;

use crate::session::transcript::Outcome;
use crate::session::{PageSession, Query};
use ringscope_engine::base::Date;
use ringscope_engine::data::TableSchema;
use ringscope_engine::protocol::Answer;
use ringscope_engine::storage::ItemKey;

/// The list and the form of one table.
#[derive(Clone, Default)]
pub struct ItemsTab {
    pub draft: Draft,
    pub list: List,
    /// The item that was in focus at the last refresh.
    focus: Option<ItemKey>,
    /// The texts that the form has left while their puts are under way, each with the number of its command.
    sent: Vec<(u64, Draft)>,
    /// Those whose puts have failed. They return to the form as soon as that is free.
    failed: Vec<Draft>,
}

impl ItemsTab {
    /// Keeps the form's text until the put with this number in the command history has succeeded.
    pub fn keep_until_written(&mut self, command: u64) {
        self.sent.push((command, self.draft.clone()));
    }

    /// Returns the keys of the failed puts that wait for the form.
    pub fn failed_keys(&self) -> impl Iterator<Item = String> {
        self.failed.iter().map(|it| it.key().join(" ").trim().to_owned())
    }

    fn bring_back_failed(&mut self, session: &PageSession) {
        for (number, draft) in std::mem::take(&mut self.sent) {
            let Some(entry) = session.transcript.entry(number) else { continue };
            let story = session.stories().find(|it| Some(it.request) == entry.request);
            let is_refused = story
                .is_some_and(|it| matches!(it.answer, Some((Answer::ConditionFailed { .. }, _))));
            match entry.outcome {
                Outcome::Pending => self.sent.push((number, draft)),
                Outcome::Done(_) if !is_refused => {}
                _ => self.failed.push(draft.unsent()),
            }
        }
        if self.draft.is_untouched() && !self.failed.is_empty() {
            self.draft = self.failed.remove(0);
        }
    }

    /// Shows the item in focus, if that has changed. Unsent text stays in the form.
    fn follow_focus(&mut self, session: &PageSession, schema: &TableSchema) {
        let focus = session.focused_item().filter(|key| !key.is_entry());
        let focus = focus.map(|key| key.in_region(None));
        if focus == self.focus {
            return;
        }
        self.focus.clone_from(&focus);
        let is_item =
            |key: &ItemKey| *key.table() == schema.name && schema.check_key(key.key()).is_ok();
        let Some(key) = focus.filter(is_item) else { return };
        // On a server, each request of an application moves the focus.
        if session.live().is_some() && self.draft.item_key(schema).as_ref() != Ok(&key) {
            return;
        }
        if self.draft.accepts(schema, &key) {
            self.draft.fill(key.clone());
        }
        self.list.show(key);
    }
}

/// Brings the tab up to date, and returns the part of the list that is in view. None without a table.
pub struct Refresh<'a> {
    pub tab: &'a mut ItemsTab,
    /// Number of rows that fit.
    pub rows: usize,
    /// Real time in milliseconds, which limits how often a large table is read.
    pub clock_ms: f64,
}

impl Query for Refresh<'_> {
    type View = Option<Rc<Page>>;

    fn view(self, session: &PageSession) -> Self::View {
        let Self { tab, rows, clock_ms } = self;
        let schema = session.current_table()?;
        tab.bring_back_failed(session);
        tab.follow_focus(session, schema);
        tab.draft.follow_item(session.world(), schema);
        if session.live().is_some() {
            tab.draft.take_in_changes(session.world(), schema);
        } else {
            tab.draft.follow_own_put(session.world(), schema);
        }
        Some(tab.list.page(session, schema, rows.max(1), clock_ms))
    }
}

/// What the cluster's clock shows.
pub fn cluster_date(session: &PageSession) -> Date {
    session.world().date()
}

/// Whether the newest command was refused before it sent a request.
pub fn was_refused(session: &PageSession) -> bool {
    let mut entries = session.transcript.entries();
    let newest = entries.find(|entry| !matches!(entry.outcome, Outcome::Happened(..)));
    newest.is_some_and(|it| it.request.is_none() && matches!(it.outcome, Outcome::Failed(_)))
}
