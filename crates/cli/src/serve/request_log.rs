//! The log line that `--log` prints for each request.

#![expect(clippy::disallowed_types, reason = "it says how long a client waited")]

use std::time::Instant;

use axum::http::StatusCode;
use serde_json::Value;

use super::listen::say;
use crate::output::printable;

/// Returns the operation of a request, and its table.
pub fn title(operation: &str, body: &str) -> String {
    let table = serde_json::from_str::<Value>(body).ok();
    let table = table.and_then(|body| Some(body.get("TableName")?.as_str()?.to_owned()));
    match table {
        Some(table) => format!("{operation} {}", printable(&table)),
        None => operation.to_owned(),
    }
}

/// A request that is being answered.
pub struct Logged {
    begun: Instant,
    what: String,
}

impl Logged {
    pub fn begin(operation: &str, body: &str) -> Self {
        Self { begun: Instant::now(), what: title(operation, body) }
    }

    pub fn end(&self, status: StatusCode, body: &str) {
        say(&self.line(status, body, self.begun.elapsed().as_secs_f64() * 1000.0));
    }

    fn line(&self, status: StatusCode, body: &str, ms: f64) -> String {
        let mut line = format!("{} {} in {ms:.1} ms", self.what, status.as_u16());
        if !status.is_success()
            && let Ok(error) = serde_json::from_str::<Value>(body)
        {
            let text = |name: &str| error.get(name).and_then(Value::as_str);
            let name = text("__type").and_then(|name| name.rsplit('#').next()).unwrap_or_default();
            let message = text("message").or(text("Message")).unwrap_or_default();
            line += &format!(": {name}: {}", printable(message));
        }
        line
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_names_the_table_and_the_error() {
        let get = Logged::begin("GetItem", r#"{"TableName":"Air\nports"}"#);
        assert_eq!(get.line(StatusCode::OK, "{}", 0.32), "GetItem Air ports 200 in 0.3 ms");
        let error = r#"{"__type":"com.amazonaws.dynamodb.v20120810#ResourceNotFoundException","message":"no \u001b[2J"}"#;
        assert_eq!(
            get.line(StatusCode::BAD_REQUEST, error, 1.0),
            "GetItem Air ports 400 in 1.0 ms: ResourceNotFoundException: no  [2J"
        );
        assert_eq!(
            Logged::begin("ListTables", "").line(StatusCode::OK, "", 0.0),
            "ListTables 200 in 0.0 ms"
        );
    }
}
