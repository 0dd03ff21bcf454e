//! Files as blobs: files to save, and files that the user chose. Creating or saving a blob fails if the
//! browser refuses it.

use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, BlobPropertyBag, HtmlAnchorElement, Url};

use super::document;
use crate::base::{Error, Result};
use ringscope_page::text;

/// Returns a blob with these bytes.
pub fn blob(bytes: &[u8], media_type: &str) -> Result<Blob> {
    blob_of(&js_sys::Array::of1(&js_sys::Uint8Array::from(bytes)), media_type)
}

/// Returns a blob made of several pieces.
pub fn blob_of(parts: &js_sys::Array, media_type: &str) -> Result<Blob> {
    let options = BlobPropertyBag::new();
    options.set_type(media_type);
    Blob::new_with_u8_array_sequence_and_options(parts, &options).map_err(no_file)
}

fn no_file(_: JsValue) -> Error {
    Error::refused(text!("the browser could not create the file: try again"))
}

/// Returns the bytes of a blob, or none if they cannot be read, for example because the file was
/// deleted.
pub async fn bytes_of(blob: &Blob) -> Option<Vec<u8>> {
    let buffer = JsFuture::from(blob.array_buffer()).await.ok()?;
    Some(js_sys::Uint8Array::new(&buffer).to_vec())
}

/// Saves bytes as a file.
pub fn save_file(name: &str, bytes: &[u8]) -> Result<()> {
    save_blob(name, &blob(bytes, "application/octet-stream")?)
}

/// Saves a blob as a file.
pub fn save_blob(name: &str, blob: &Blob) -> Result<()> {
    let address = Url::create_object_url_with_blob(blob).map_err(no_file)?;
    let anchor = document().create_element("a").map_err(no_file)?;
    let anchor: HtmlAnchorElement = anchor.unchecked_into();
    anchor.set_href(&address);
    anchor.set_download(name);
    anchor.click();
    Url::revoke_object_url(&address).map_err(no_file)
}

/// Returns the file name for a title: `stale-reads.md` for `Stale reads`.
pub fn file_name(title: &str, ending: &str) -> String {
    let words = title.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    format!("{}.{ending}", words.map(str::to_lowercase).collect::<Vec<_>>().join("-"))
}
