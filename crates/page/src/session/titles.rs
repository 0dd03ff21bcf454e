//! The title of a cluster, which is the same in every list: the name that the reader has given its branch,
//! or else the names of its tables.

use super::PageSession;
use crate::text;
use ringscope_engine::travel::BranchId;

/// Returns the name of a branch, unless the page has made it up.
pub(crate) fn given_name(branch: &str) -> Option<&str> {
    let is_numbered = branch.strip_prefix('b').is_some_and(|it| it.parse::<u32>().is_ok());
    Some(branch).filter(|name| !(is_numbered || matches!(*name, "" | "main")))
}

pub(crate) fn title(branch: &str, tables: &[String]) -> String {
    match given_name(branch) {
        Some(name) => name.to_owned(),
        None if tables.is_empty() => text!("No tables").to_owned(),
        None => tables.join(", "),
    }
}

impl PageSession {
    /// Notes the tables at the end of the current branch.
    pub(super) fn note_tables(&mut self) {
        let branch = self.history.branch().id;
        if self.history.is_at_end() || !self.tables_of.contains_key(&branch) {
            let names = self.history.world().tables().map(|it| it.name.to_string());
            *self.tables_of.entry(branch).or_default() = names.collect();
        }
    }

    /// Returns the title of a branch. One that was never shown has only its name.
    pub fn title_of(&self, branch: BranchId) -> Option<String> {
        let name = self.name_of(branch)?;
        Some(self.tables_of.get(&branch).map(|tables| title(&name, tables)).unwrap_or(name))
    }

    /// Returns the title of the cluster that was replaced last.
    pub fn replaced_title(&self) -> Option<String> {
        self.title_of(self.replaced?)
    }
}
