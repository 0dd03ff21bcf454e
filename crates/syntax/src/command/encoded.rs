//! Commands that no readable line can express. The lines `schema` and `ask` contain their bytes.

use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;

use super::archiving_line;
use crate::quoted;
use ringscope_engine::base::{ClientId, Error, Result};
use ringscope_engine::data::{TableSchema, TableSettings};
use ringscope_engine::protocol::ClientRequest;
use ringscope_engine::sim::{Alteration, Command};

/// Decodes the command in a `schema` line.
///
/// # Errors
/// If no session log wrote the text.
pub fn table_as_logged(text: &str) -> Result<Vec<Command>> {
    let bytes = BASE64.decode(text).ok();
    let command = bytes.and_then(|bytes| postcard::from_bytes::<Command>(&bytes).ok());
    match command {
        Some(command @ (Command::DefineTable(_) | Command::Alter(..) | Command::Archive(_))) => {
            Ok(vec![command])
        }
        _ => Err(Error::invalid("this is not a table from a session log")),
    }
}

/// Encodes a command about a table in a `schema` line; returns `None` if a readable line can
/// express it.
pub(super) fn table_line(command: &Command) -> Option<String> {
    let is_plain = match command {
        Command::DefineTable(TableSchema {
            indexes,
            expiry,
            settings,
            recording,
            key_positions,
            ..
        }) => {
            let mut named = key_positions.iter().flat_map(|rule| &rule.named);
            named.all(|(key, _)| key.to_string().chars().all(char::is_alphanumeric))
                && indexes.is_empty()
                && expiry.is_none()
                && recording.is_none()
                && *settings == TableSettings::default()
        }
        Command::Alter(_, Alteration::AddIndex(index)) => index.throughput.is_none(),
        Command::Alter(_, Alteration::Describe(..)) => false,
        Command::Archive(wanted) => archiving_line(wanted).is_some(),
        _ => true,
    };
    (!is_plain).then(|| {
        let bytes = postcard::to_vec(command).expect("memory suffices");
        format!("schema {}", quoted(&BASE64.encode(bytes)))
    })
}

/// Decodes the request in an `ask` line.
///
/// # Errors
/// If no session log wrote the text.
pub fn asked_as_logged(text: &str, client: ClientId) -> Result<Vec<Command>> {
    let wrong = || Error::invalid("this is not a request from a session log");
    let bytes = BASE64.decode(text).map_err(|_| wrong())?;
    let wanted: ClientRequest = postcard::from_bytes(&bytes).map_err(|_| wrong())?;
    Ok(vec![Command::Request(Arc::new(ClientRequest { client, ..wanted }))])
}

/// Encodes a request in an `ask` line, for requests that no readable line can express.
pub(super) fn ask_line(wanted: &ClientRequest) -> String {
    let bytes = postcard::to_vec(wanted).expect("memory suffices");
    format!("ask {}", quoted(&BASE64.encode(bytes)))
}
