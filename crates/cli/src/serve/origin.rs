//! Checks where a request comes from: a web page that the user visits must not reach the cluster.
//!
//! A browser names the page behind a request in the header `Origin`. Other clients send none.
//!
//! | request | is accepted from |
//! |---|---|
//! | DynamoDB's API | clients without an origin, pages on the loopback address, the server's own page, and `--allow-origin` |
//! | commands, the page and its feed; a frame around the page | clients without an origin, and the server's own page |
//!
//! The server's own page needs a known name in the header `Host`, because the owner of any other name can
//! make it resolve to this machine.

use std::net::IpAddr;
use std::str::FromStr;

use axum::http::header::{CONTENT_SECURITY_POLICY, HOST, ORIGIN};
use axum::http::{HeaderMap, HeaderName, Uri};

use ringscope_dynamodb::ENDPOINT;

/// The header that keeps other origins from framing a page. A frame takes commands from its parent.
pub const OWN_FRAMES: (HeaderName, &str) = (CONTENT_SECURITY_POLICY, "frame-ancestors 'self'");

/// A value of `--allow-origin`, as browsers write it: in lower case, and without the default port.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AllowedOrigin(String);

impl FromStr for AllowedOrigin {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let text = text.trim().to_ascii_lowercase();
        if matches!(&*text, "*" | "null") {
            return Ok(Self(text));
        }
        let uri = text.parse::<Uri>().unwrap_or_default();
        let (Some(scheme), Some(host), "/") = (uri.scheme_str(), uri.host(), uri.path()) else {
            return Err("write a scheme and a host without a path, such as https://example.org");
        };
        Ok(Self(match (scheme, uri.port_u16()) {
            (_, None) | ("http", Some(80)) | ("https", Some(443)) => format!("{scheme}://{host}"),
            (_, Some(port)) => format!("{scheme}://{host}:{port}"),
        }))
    }
}

/// Returns the host name that the client used for this server.
pub fn host_name(headers: &HeaderMap) -> &str {
    let host = headers.get(HOST).and_then(|host| host.to_str().ok());
    let is_plain =
        |host: &&str| host.chars().all(|c| c.is_ascii_alphanumeric() || ".:-[]".contains(c));
    host.filter(is_plain).unwrap_or(ENDPOINT)
}

/// Returns the origin of the web page that has sent a request. It is empty if it is not ASCII.
pub fn origin(headers: &HeaderMap) -> Option<&str> {
    Some(headers.get(ORIGIN)?.to_str().unwrap_or_default())
}

/// Whether no web page except this server's own can have sent the request. `hosts` are the server's
/// names.
pub fn is_from_here(headers: &HeaderMap, hosts: &[String]) -> bool {
    let host = headers.get(HOST).and_then(|host| host.to_str().ok()).unwrap_or_default();
    let is_known = hosts.iter().any(|known| bare(known).eq_ignore_ascii_case(bare(host)));
    is_known && origin(headers).is_none_or(|origin| origin.strip_prefix("http://") == Some(host))
}

/// Whether a request may use DynamoDB's API.
pub fn may_use_api(headers: &HeaderMap, hosts: &[String], allowed: &[AllowedOrigin]) -> bool {
    origin(headers).is_none_or(|origin| {
        is_loopback(origin)
            || is_from_here(headers, hosts)
            || allowed.iter().any(|it| it.0 == "*" || it.0 == origin)
    })
}

/// Browsers resolve the names below `localhost` to the loopback address themselves (RFC 6761).
fn is_loopback(origin: &str) -> bool {
    let Some(("http" | "https", host)) = origin.split_once("://") else { return false };
    let name = bare(host);
    name == "localhost"
        || name.ends_with(".localhost")
        || name.parse::<IpAddr>().is_ok_and(|address| address.is_loopback())
}

/// Returns the name or address of a host, without its port and without brackets.
fn bare(host: &str) -> &str {
    match host.strip_prefix('[') {
        Some(rest) => rest.split(']').next().unwrap_or(rest),
        None if host.matches(':').count() == 1 => host.split(':').next().unwrap_or(host),
        None => host,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn headers(host: &str, origin: Option<&str>) -> HeaderMap {
        let all = [(HOST, host)].into_iter().chain(origin.map(|it| (ORIGIN, it)));
        all.map(|(name, value)| (name, value.parse().unwrap())).collect()
    }

    fn hosts() -> [String; 5] {
        ["localhost", "127.0.0.1", "::1", "fd00::7", "db"].map(str::to_owned)
    }

    #[test]
    fn pages_of_other_origins_cannot_send_commands() {
        let is_heard = |host, origin| is_from_here(&headers(host, origin), &hosts());
        assert!(is_heard("DB:8000", None));
        assert!(is_heard("127.0.0.1:8000", None));
        assert!(is_heard("[::1]:8000", None) && is_heard("[::1]", None));
        assert!(is_heard("[fd00::7]:8000", None) && !is_heard("[fd00::8]:8000", None));
        assert!(is_heard("localhost:8000", Some("http://localhost:8000")));
        assert!(!is_heard("localhost:8000", Some("https://example.org")));
        assert!(!is_heard("localhost:8000", Some("null")));
        // A foreign name that has been made to resolve to this machine.
        assert!(!is_heard("example.org:8000", Some("http://example.org:8000")));
    }

    #[test]
    fn only_local_and_allowed_pages_can_use_the_api() {
        let allowed = ["HTTPS://App.example.org:443/".parse().unwrap()];
        for (host, origin, is_heard) in [
            ("any-container:8000", None, true),
            ("localhost:8000", Some("http://localhost:5173"), true),
            ("localhost:8000", Some("https://shop.localhost"), true),
            ("localhost:8000", Some("http://127.0.0.2:3000"), true),
            ("localhost:8000", Some("http://[::1]:3000"), true),
            ("localhost:8000", Some("https://app.example.org"), true),
            ("db:8000", Some("http://db:8000"), true),
            ("db:8000", Some("http://db:3000"), false),
            ("localhost:8000", Some("http://app.example.org"), false),
            ("localhost:8000", Some("null"), false),
            ("localhost:8000", Some("http://localhost.example.org"), false),
            ("localhost:8000", Some("http://127.0.0.1.example.org"), false),
            ("example.org:8000", Some("http://example.org:8000"), false),
        ] {
            let is_let_in = may_use_api(&headers(host, origin), &hosts(), &allowed);
            assert_eq!(is_let_in, is_heard, "{origin:?}");
        }
        for value in ["null", "*"] {
            assert!(may_use_api(&headers("db", Some("null")), &[], &[value.parse().unwrap()]));
        }
        for wrong in ["example.org", "https://example.org/app", ""] {
            assert!(wrong.parse::<AllowedOrigin>().is_err(), "{wrong}");
        }
    }
}
