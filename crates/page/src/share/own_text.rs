//! A lesson or challenge that has no address, in a link: `?lesson=~DIGEST#text=1.`, and then the text in zlib
//! and Base64. Progress is stored under the name with the digest.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;

use crate::address::value_of;
use crate::text;
use ringscope_engine::base::{Digest, Error, Result};

const LARGEST_UNPACKED: usize = 8 << 20;

pub fn is_name(name: &str) -> bool {
    name.starts_with('~') && !name.contains(['/', '.'])
}

pub fn name(text: &str) -> String {
    format!("~{}", Digest::of(text.as_bytes()).short())
}

pub fn fragment(text: &str) -> String {
    format!("#text=1.{}", BASE64.encode(compress_to_vec_zlib(text.as_bytes(), 9)))
}

/// # Errors
/// If the fragment was cut off, or has no text.
pub fn read(fragment: &str) -> Result<String> {
    let read = || {
        let packed = BASE64.decode(value_of(fragment, "text")?.strip_prefix("1.")?).ok()?;
        String::from_utf8(decompress_to_vec_zlib_with_limit(&packed, LARGEST_UNPACKED).ok()?).ok()
    };
    read().ok_or_else(|| {
        Error::damaged(text!(
            "The text in this link is incomplete, or needs a newer version of Ringscope."
        ))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_of_format_1_opens_and_a_cut_one_says_so() {
        for fragment in ["#text=1.eNpTVojKP7waAAZeAns&panel=lessons", &fragment("# Zoë")] {
            assert_eq!(read(fragment).unwrap(), "# Zoë");
            assert!(read(&fragment[..20]).is_err());
        }
        assert!(is_name(&name("a")) && !is_name("~ada/lesson.md"));
    }
}
