//! A program and its run in the fragment of an address: `#code=1.`, and then JSON in zlib and Base64.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;
use serde::{Deserialize, Serialize};

use ringscope_engine::base::{Error, Result};
use ringscope_page::address::code_of_fragment;
use ringscope_page::text;

const LARGEST_UNPACKED: usize = 1 << 20;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Link {
    pub code: String,
    /// The run, as the text of an attack.
    pub case: Option<String>,
    /// The text of a level that has no address.
    pub level: Option<String>,
}

impl Link {
    pub fn fragment(&self) -> String {
        let json = serde_json::to_vec(self).expect("it has only text");
        format!("#code=1.{}&panel=build", BASE64.encode(compress_to_vec_zlib(&json, 9)))
    }

    /// Returns `None` if the fragment has no program.
    pub fn of_fragment(fragment: &str) -> Option<Result<Self>> {
        let packed = code_of_fragment(fragment)?;
        let read = || {
            let bytes = BASE64.decode(packed.strip_prefix("1.")?).ok()?;
            serde_json::from_slice(
                &decompress_to_vec_zlib_with_limit(&bytes, LARGEST_UNPACKED).ok()?,
            )
            .ok()
        };
        let why =
            text!("The code in this link is incomplete, or needs a newer version of Ringscope.");
        Some(read().ok_or_else(|| Error::damaged(why)))
    }
}
