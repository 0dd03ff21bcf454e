//! Files as blobs: files to save, and files that the user chose. Creating a blob fails if the
//! browser refuses it.

use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, BlobPropertyBag};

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

pub(super) fn no_file(_: JsValue) -> Error {
    Error::refused(text!("the browser could not create the file: try again"))
}

/// Returns the bytes of a blob, or none if they cannot be read, for example because the file was
/// deleted.
pub async fn bytes_of(blob: &Blob) -> Option<Vec<u8>> {
    let buffer = JsFuture::from(blob.array_buffer()).await.ok()?;
    Some(js_sys::Uint8Array::new(&buffer).to_vec())
}
