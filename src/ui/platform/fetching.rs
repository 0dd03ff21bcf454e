//! Fetches files.

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::Response;

use super::{find, tell, text_of, window};
use crate::base::{Error, Result};
use ringscope_page::text;

/// The address of this version's copy of some code that the page fetches on first use.
pub fn versioned(name: &str) -> String {
    let version = find("meta[name=ringscope-version]").and_then(|it| it.get_attribute("content"));
    ringscope_page::address::versioned(name, version.as_deref())
}

/// Fetches the text of such code.
///
/// # Errors
/// As [`fetch_text`]. A deployment may have removed the file, so `www/offline.js` looks for a new version.
pub async fn fetch_code(name: &str) -> Result<String> {
    fetch_text(&versioned(name)).await.inspect_err(|_| tell("part-failed"))
}

/// Fetches a text file next to the page.
///
/// # Errors
/// If the address cannot be reached or does not respond with success.
pub async fn fetch_text(address: &str) -> Result<String> {
    fetch_or_status(address).await.map_err(|_| not_loaded(address))
}

/// The same for a file of any kind.
///
/// # Errors
/// As [`fetch_text`].
pub async fn fetch_bytes(address: &str) -> Result<js_sys::Uint8Array> {
    fetch_body(address).await.map_err(|_| not_loaded(address))
}

fn not_loaded(address: &str) -> Error {
    Error::refused(text!(
        "{address} could not be loaded: check your connection and try again",
        address
    ))
}

/// Fetches a text from any address.
///
/// # Errors
/// The status of the response, or none if there was no response with a text.
pub async fn fetch_or_status(address: &str) -> std::result::Result<String, Option<u16>> {
    text_of(address, &fetch_body(address).await?.to_vec()).await.map_err(|_| None)
}

async fn fetch_body(address: &str) -> std::result::Result<js_sys::Uint8Array, Option<u16>> {
    let response = JsFuture::from(window().fetch_with_str(address)).await.map_err(|_| None)?;
    let response: Response = response.dyn_into().map_err(|_| None)?;
    if !response.ok() {
        return Err(Some(response.status()));
    }
    let body = JsFuture::from(response.array_buffer().map_err(|_| None)?).await;
    Ok(js_sys::Uint8Array::new(&body.map_err(|_| None)?))
}
