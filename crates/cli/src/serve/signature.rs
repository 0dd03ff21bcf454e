//! Checks whether a request is signed (Signature Version 4), in a header or in its query string.
//!
//! Only the form of a signature is checked, with DynamoDB's errors in its order. Any keys are
//! accepted.

use std::borrow::Cow;

use axum::http::header::AUTHORIZATION;
use axum::http::{HeaderMap, HeaderValue};
use percent_encoding::percent_decode_str;

use super::clusters::Scope;

/// The name and the message of the error for a request without a valid signature.
pub type Refusal = (&'static str, String);

const IN_HEADER: [&str; 3] = ["Credential", "Signature", "SignedHeaders"];
const IN_ADDRESS: [&str; 5] =
    ["X-Amz-Algorithm", "X-Amz-Credential", "X-Amz-Signature", "X-Amz-SignedHeaders", "X-Amz-Date"];

/// Checks the headers and the query string of a request.
pub fn check(headers: &HeaderMap, query: &str) -> Result<(), Refusal> {
    let header = headers.get(AUTHORIZATION).map(text_of);
    let is_in_address = names(query, '&').any(|(name, _)| name == IN_ADDRESS[0]);
    let message = match header {
        Some(_) if is_in_address => {
            return Err((
                "InvalidSignatureException",
                "Found both 'X-Amz-Algorithm' as a query-string param and 'Authorization' as HTTP \
                 header."
                    .to_owned(),
            ));
        }
        Some(header) if header.trim().starts_with("AWS4-") => in_header(&header, headers),
        None if is_in_address => in_address(query),
        _ => {
            let message = "Request is missing Authentication Token".to_owned();
            return Err(("MissingAuthenticationTokenException", message));
        }
    };
    match message.is_empty() {
        true => Ok(()),
        false => Err(("IncompleteSignatureException", message)),
    }
}

/// Returns the region and the access key for which a request is signed.
pub fn scope(headers: &HeaderMap, query: &str) -> Scope {
    let credential = credential(headers, query).unwrap_or_default();
    // It is the key, the day, the region, the service and `aws4_request`.
    let mut parts = credential.rsplitn(5, '/');
    Scope { region: parts.nth(2).map(str::to_owned), key: parts.nth(1).map(str::to_owned) }
}

/// Returns the service for which a request is signed, such as `s3`.
pub fn service(headers: &HeaderMap, query: &str) -> Option<String> {
    credential(headers, query)?.strip_suffix("/aws4_request")?.rsplit('/').next().map(str::to_owned)
}

fn credential<'a>(headers: &'a HeaderMap, query: &'a str) -> Option<Cow<'a, str>> {
    let Some(header) = headers.get(AUTHORIZATION) else {
        let (_, value) = names(query, '&').find(|(name, _)| *name == IN_ADDRESS[1])?;
        return Some(percent_decode_str(value).decode_utf8_lossy());
    };
    let mut parts = header.as_bytes().split(|byte| matches!(byte, b' ' | b','));
    str::from_utf8(parts.find_map(|part| part.strip_prefix(b"Credential="))?).ok().map(Cow::from)
}

/// Tries the strict conversion first, which is several times as fast.
fn text_of(header: &HeaderValue) -> Cow<'_, str> {
    let bytes = header.as_bytes();
    str::from_utf8(bytes).map_or_else(|_| String::from_utf8_lossy(bytes), Cow::from)
}

/// Splits a text into names and values. A name without a value has an empty one.
fn names(text: &str, between: char) -> impl Iterator<Item = (&str, &str)> {
    text.split(between).map(|pair| pair.trim().split_once('=').unwrap_or((pair.trim(), "")))
}

fn lacks(text: &str, between: char, wanted: &str) -> bool {
    !names(text, between).any(|(name, value)| name == wanted && !value.is_empty())
}

fn in_header(header: &str, headers: &HeaderMap) -> String {
    // The parameters are separated by commas, spaces, or both.
    let parts = header.trim().as_bytes().split(|byte| matches!(byte, b' ' | b',')).skip(1);
    let mut missing = IN_HEADER.map(Some);
    for part in parts.map(<[u8]>::trim_ascii) {
        for wanted in &mut missing {
            wanted
                .take_if(|name| matches!(part.strip_prefix(name.as_bytes()), Some([b'=', _, ..])));
        }
    }
    let mut message = String::new();
    for wanted in missing.into_iter().flatten() {
        message += &format!("Authorization header requires '{wanted}' parameter. ");
    }
    if !headers.contains_key("x-amz-date") && !headers.contains_key("date") {
        message += "Authorization header requires existence of either a 'X-Amz-Date' or a 'Date' \
                    header. ";
    }
    if !message.is_empty() {
        message += &format!("Authorization={header}");
    }
    message
}

fn in_address(query: &str) -> String {
    let mut message = String::new();
    for wanted in IN_ADDRESS.iter().filter(|wanted| lacks(query, '&', wanted)) {
        message += &format!("AWS query-string parameters must include '{wanted}'. ");
    }
    if !message.is_empty() {
        message += "Re-examine the query-string parameters.";
    }
    message
}

#[cfg(test)]
mod tests {
    use super::*;

    fn checked(headers: &[(&'static str, &str)], query: &str) -> Result<(), Refusal> {
        let headers = headers
            .iter()
            .map(|(name, value)| (name.parse().expect("a name"), value.parse().expect("a value")));
        check(&headers.collect(), query)
    }

    #[test]
    fn signatures_are_in_a_header_or_in_the_address() {
        let signed = "AWS4-HMAC-SHA256 Credential=a/b/c/d/e, SignedHeaders=host, Signature=f";
        assert_eq!(checked(&[("authorization", signed), ("x-amz-date", "x")], ""), Ok(()));
        let query = "X-Amz-Algorithm=a&X-Amz-Credential=b&X-Amz-Signature=c&X-Amz-SignedHeaders=d\
                     &X-Amz-Date=e";
        assert_eq!(checked(&[], query), Ok(()));
    }

    #[test]
    fn the_region_is_that_of_the_signature() {
        let region = |headers: &HeaderMap, query| super::scope(headers, query).region;
        let mut headers = HeaderMap::new();
        assert_eq!(region(&headers, ""), None);
        let scope = "X-Amz-Credential=key%2F20261222%2Feu-west-3%2Fdynamodb%2Faws4_request";
        assert_eq!(region(&headers, scope).as_deref(), Some("eu-west-3"));
        let signed = "AWS4-HMAC-SHA256 Credential=a/b/20261222/eu-central-1/dynamodb/aws4_request, Signature=f";
        headers.insert("authorization", signed.parse().expect("a value"));
        assert_eq!(region(&headers, "").as_deref(), Some("eu-central-1"));
    }

    #[test]
    fn errors_name_what_is_missing() {
        for (headers, query, name) in [
            (&[][..], "", "MissingAuthenticationTokenException"),
            (&[("authorization", "Basic x")], "", "MissingAuthenticationTokenException"),
            (&[("authorization", "AWS4-")], "X-Amz-Algorithm", "InvalidSignatureException"),
        ] {
            assert_eq!(checked(headers, query).expect_err("it is not signed").0, name);
        }
        assert_eq!(
            checked(&[("authorization", "AWS4- Signature=b,Credential=a"), ("date", "x")], ""),
            Err((
                "IncompleteSignatureException",
                "Authorization header requires 'SignedHeaders' parameter. Authorization=AWS4- \
                 Signature=b,Credential=a"
                    .to_owned()
            ))
        );
    }
}
