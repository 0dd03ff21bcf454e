//! Checks of commands against the present state.

use super::super::Command;
use super::World;
use crate::base::{Date, Error, NodeId, Result};
use crate::data::{Resolution, TableName};
use crate::protocol::{Action, ClientRequest, Freshness, Transaction};
use crate::sim::machines::Retired;
use crate::transaction::ledger;

impl World {
    /// Refuses a command that is not valid now. [`World::apply`] does so itself; this is for
    /// callers that want to carry out either all of several commands or none.
    ///
    /// # Errors
    /// If the command is not valid now.
    pub fn check(&self, command: &Command) -> Result<()> {
        self.config.check_command(command)?;
        self.check_in_protocol(command)?;
        match command {
            Command::DefineTable(schema) => match self.tables.get(&schema.name) {
                Some(defined) if defined != schema => Err(Error::refused(format!(
                    "table {} already exists with partition key {} and resolve={}",
                    schema.name, defined.partition_key.name, defined.resolution
                ))),
                // A repeated run defines the ledger with a command, too.
                None if *schema != ledger::schema() => {
                    check_open_to_all(&schema.name)?;
                    if let Some(rule) = &schema.key_positions {
                        rule.check(self.config.layout.positions(), schema.partition_key.kind)?;
                    }
                    self.check_usable(&schema.name)
                }
                _ => self.check_usable(&schema.name),
            },
            Command::Alter(table, change) => {
                self.check_usable(table)?;
                check_open_to_all(table)?;
                self.check_stamps(change)?;
                self.altered(table, change).map(drop)
            }
            Command::Archive(archiving) => self.check_archiving(archiving),
            Command::Fill(fill) => self.check_fill(fill),
            Command::Replicate(table, regions) => self.check_regions(table, regions),
            Command::SetModes(modes) => {
                self.check_stamps_with(modes)?;
                self.check_streams_with(modes)
            }
            Command::DropTable(name) => {
                self.tables.known(name)?;
                check_open_to_all(name)?;
                self.check_usable(name)
            }
            Command::Crash(node) => match self.is_up(*node) {
                true => Ok(()),
                false => Err(Error::refused(format!("{node} is down already"))),
            },
            Command::Restart(node) => self.check_restart(*node),
            Command::ChangeTopology(request) => self.check_topology_request(request),
            Command::Request(client_request) | Command::RequestVia(_, client_request) => {
                self.check_usable(client_request.key.table())?;
                if client_request.action.is_write() {
                    check_open_to_all(client_request.key.table())?;
                }
                self.check_past(client_request)?;
                // A scan's starting key has another position in each region.
                if let (Action::Page(page), Some(_)) = (&client_request.action, &self.replication) {
                    self.page_for(client_request.client, (**page).clone()).check()?;
                }
                self.check_context(client_request)
            }
            Command::Drop(_) | Command::Delay { .. } | Command::Duplicate(_) => {
                self.check_message(command)
            }
            Command::StartWorkload(_)
            | Command::StartRetrying(..)
            | Command::SetRate(..)
            | Command::StopWorkload(_) => self.check_workload(command),
            fault => self.check_fault(fault),
        }
    }

    /// Refuses to read a table as of a time that its change logs do not reach.
    fn check_past(&self, client_request: &ClientRequest) -> Result<()> {
        let Action::Page(page) = &client_request.action else { return Ok(()) };
        let schema = || self.tables.known(&page.source);
        match page.freshness {
            Freshness::Eventual | Freshness::Consistent => Ok(()),
            Freshness::AsOf(at) => self.check_instant(schema()?, Date(at.clock_us())),
            _ if schema()?.versions_since().is_some() => Ok(()),
            _ if self.streams.contains_key(&page.source) => Ok(()),
            Freshness::Since(_) | Freshness::Between(..) => {
                Err(Error::refused(format!("table {} keeps no old versions", page.source)))
            }
        }
    }

    /// Requires a context of writes to tables that keep siblings, and refuses one everywhere else.
    fn check_context(&self, client_request: &ClientRequest) -> Result<()> {
        let table = client_request.key.table();
        let resolution = self.tables.get(table).map(|schema| schema.resolution);
        let keeps_siblings = resolution == Some(Resolution::Siblings);
        if let Action::Transact(transaction) = &client_request.action {
            return self.check_parts(transaction);
        }
        let is_page = matches!(client_request.action, Action::Page(_));
        match (&client_request.context, keeps_siblings) {
            (_, true) if is_page || client_request.action.depends_on_found() => {
                Err(Error::invalid(format!(
                    "table {table} keeps siblings: updates, conditions, queries and scans are not \
                     available"
                )))
            }
            (Some(_), false) => Err(Error::invalid(format!(
                "table {table} resolves conflicts by last writer wins: leave the context out"
            ))),
            (None, true) if client_request.action.is_write() => Err(Error::invalid(format!(
                "table {table} keeps siblings: a write needs a context"
            ))),
            _ => Ok(()),
        }
    }

    fn check_restart(&self, node: NodeId) -> Result<()> {
        let machine = self.machines.get(node.index());
        if self.is_up(node) && !machine.is_some_and(|machine| machine.is_restored) {
            return Err(Error::refused(format!("{node} is up already: crash it first")));
        }
        match machine.and_then(|machine| machine.retired) {
            None => Ok(()),
            Some(Retired::Left) => {
                Err(Error::refused(format!("{node} has left the cluster: add a new node instead")))
            }
            Some(Retired::Replaced) => Err(Error::refused(format!(
                "{node} was declared dead and replaced, so it cannot return: add a new node instead"
            ))),
        }
    }

    /// Refuses items that cannot be part of a transaction.
    fn check_parts(&self, transaction: &Transaction) -> Result<()> {
        for part in &transaction.parts {
            let table = part.key.table();
            self.check_usable(table)?;
            if transaction.is_write() {
                check_open_to_all(table)?;
            }
            if self.tables.known(table)?.resolution == Resolution::Siblings {
                return Err(Error::invalid(format!(
                    "table {table} keeps siblings: transactions are not available"
                )));
            }
        }
        Ok(())
    }
}

/// Refuses changes of the ledger by anything but the coordinators, and of a replica table by its name.
pub(super) fn check_open_to_all(table: &TableName) -> Result<()> {
    match table.as_str() {
        TableName::LEDGER => {
            Err(Error::refused(format!("table {table} is the transaction ledger: it is read-only")))
        }
        _ if table.region().is_some() => Err(Error::refused(format!(
            "{table} is a replica table: use table {} with a client in its region",
            table.home()
        ))),
        _ => Ok(()),
    }
}
