//! Writes the commands of the engine as lines that replay them.

mod encoded;
mod request;

pub use encoded::{asked_as_logged, table_as_logged};

use crate::quoted;
use encoded::table_line;
use request::request_line;
use ringscope_engine::base::ClientId;
use ringscope_engine::data::Resolution;
use ringscope_engine::sim::{Archiving, Command, Source};

/// Writes one command of a run as a line.
pub fn command_line(command: &Command) -> String {
    if let Some(line) = table_line(command) {
        return line;
    }
    match command {
        Command::Request(client_request) => request_line(client_request) + " wait=false",
        Command::RequestVia(node, request) => {
            format!("{} via={node} wait=false", request_line(request))
        }
        Command::DefineTable(schema) => {
            let keys: String = schema
                .key_attributes()
                .map(|attribute| format!(" {}", quoted(&attribute.to_string())))
                .collect();
            let resolve = match schema.resolution {
                Resolution::LastWriterWins => "",
                Resolution::Siblings => " resolve=siblings",
            };
            let positions =
                schema.key_positions.as_ref().map(ToString::to_string).unwrap_or_default();
            format!("table {}{keys}{positions}{resolve}", quoted(schema.name.as_str()))
        }
        Command::Schedule { at, command } => {
            format!("at {}us {}", at.0, quoted(&command_line(command)))
        }
        Command::Archive(archiving) => {
            archiving_line(archiving).expect("what no line says is logged in bytes")
        }
        Command::Replicate(table, regions) => {
            format!("replicate {}{regions}", quoted(table.as_str()))
        }
        Command::StartWorkload(workload) => {
            format!("workload {workload} table={}", quoted(workload.table.as_str()))
        }
        Command::StartRetrying(workload, retries) => {
            format!("workload {workload}{retries} table={}", quoted(workload.table.as_str()))
        }
        Command::Fill(_) => format!("{command} wait=false"),
        command => command.to_string(),
    }
}

/// Writes an archive command as a line, or returns `None` if the language has no line for it.
fn archiving_line(archiving: &Archiving) -> Option<String> {
    let (client, line) = match archiving {
        Archiving::CreateBackup { client, table, name } => {
            (*client, format!("backup {} as={}", quoted(table.as_str()), quoted(name)))
        }
        Archiving::DeleteBackup(backup) => (ClientId(0), format!("backup drop {backup}")),
        Archiving::Restore { schema: Some(_), .. }
        | Archiving::BackUpDropped(_)
        | Archiving::KeepStream(_) => return None,
        Archiving::Restore { client, from, name, .. } => {
            let from = match from {
                Source::Backup(backup) => backup.to_string(),
                Source::Instant(table, at) => format!("{} at={}us", quoted(table.as_str()), at.0),
            };
            (*client, format!("restore {from} as={}", quoted(name.as_str())))
        }
    };
    let wait = if matches!(archiving, Archiving::DeleteBackup(_)) { "" } else { " wait=false" };
    Some(prefix(client) + &line + wait)
}

/// Returns the prefix that names a client; empty for the first one.
fn prefix(client: ClientId) -> String {
    if client.0 > 0 { format!("{client}: ") } else { String::new() }
}
