//! Compression of requests and responses (RFC 9110, sections 8.4 and 12.5.3).
//!
//! `Accept-Encoding` is parsed as DynamoDB does it, which is less strict than the RFC.

use axum::http::HeaderMap;
use axum::http::header::ACCEPT_ENCODING;
use std::io::Read;

use flate2::bufread::MultiGzDecoder;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;

use ringscope_engine::base::named;
use ringscope_files::gzip;

/// Smaller responses are not compressed, in bytes.
const MIN_BYTES: usize = 4096;
/// Compression level, of ten.
const EFFORT: u8 = 6;

named! {
    Packing:
    Gzip = "gzip",
    Deflate = "deflate"
}

impl Packing {
    /// Returns the encoding that a header names, in any case.
    pub fn of_header(name: &str) -> Option<Self> {
        Self::named(&name.trim().to_ascii_lowercase())
    }

    /// Returns the encoding that the client prefers for a response of this length, or `None` to
    /// send it uncompressed. If there are several such headers, only the first one counts, as with
    /// DynamoDB.
    pub fn wanted(headers: &HeaderMap, length: usize) -> Option<Self> {
        if length < MIN_BYTES {
            return None;
        }
        let accepted = headers.get(ACCEPT_ENCODING).and_then(|it| it.to_str().ok()).into_iter();
        let accepted: Vec<&str> = accepted.flat_map(|list| list.split(',')).collect();
        let liked = |name: &str| {
            let entries = accepted.iter().enumerate().map(|(at, entry)| {
                let (name, parameters) = entry.split_once(';').unwrap_or((*entry, ""));
                (name.trim(), weight(parameters), at)
            });
            let of_name = entries.filter(|(entry, ..)| entry.eq_ignore_ascii_case(name));
            of_name.fold(None, |best: Option<(u32, usize)>, (_, weight, at)| match best {
                Some(best) if best.0 >= weight => Some(best),
                _ => Some((weight, at)),
            })
        };
        // `*` stands for encodings that are not named, and ranks after the others.
        let any = liked("*").map(|(weight, _)| (weight, accepted.len()));
        let each = Self::ALL.map(|packing| (liked(packing.name()).or(any), packing));
        let each = each.into_iter().filter_map(|(liked, packing)| Some((liked?, packing)));
        let each = each.filter(|((weight, _), _)| *weight > 0);
        // Of several with the same weight, the first one wins.
        each.min_by_key(|((weight, at), _)| (u32::MAX - weight, *at)).map(|(_, packing)| packing)
    }

    pub fn pack(self, bytes: &[u8]) -> Vec<u8> {
        match self {
            Self::Gzip => gzip(bytes),
            Self::Deflate => compress_to_vec_zlib(bytes, EFFORT),
        }
    }

    /// Decompresses a body, or returns `None` if it is damaged or has more than `most` bytes.
    pub fn unpack(self, packed: &[u8], most: usize) -> Option<Vec<u8>> {
        match self {
            Self::Gzip => gunzip(packed, most),
            Self::Deflate => decompress_to_vec_zlib_with_limit(packed, most).ok(),
        }
    }
}

/// Returns the weight after the first `q=`, in millionths. The maximum is one, which also replaces
/// an invalid number.
fn weight(parameters: &str) -> u32 {
    let behind = parameters.split_once("q=").map_or("1", |(_, behind)| behind);
    let number = behind.split(';').next().unwrap_or_default().trim();
    let weight = number.parse::<f64>().unwrap_or(1.0).clamp(0.0, 1.0);
    (weight * 1e6) as u32
}

fn gunzip(packed: &[u8], most: usize) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    MultiGzDecoder::new(packed).take(most as u64 + 1).read_to_end(&mut bytes).ok()?;
    (bytes.len() <= most).then_some(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    const MAX_BYTES: usize = 1 << 20;

    #[test]
    fn compressed_bodies_are_decompressed_up_to_a_limit() {
        for packing in Packing::ALL {
            for length in [0, 2, 300_000, MAX_BYTES] {
                let bytes = vec![b' '; length];
                assert_eq!(packing.unpack(&packing.pack(&bytes), MAX_BYTES), Some(bytes));
            }
            assert_eq!(packing.unpack(&packing.pack(&vec![b' '; MAX_BYTES + 1]), MAX_BYTES), None);
            assert_eq!(packing.unpack(b"{}", MAX_BYTES), None);
            assert_eq!(packing.unpack(b"", MAX_BYTES), None);
            assert_eq!(packing.unpack(&packing.pack(b"{}")[..9], MAX_BYTES), None);
        }
        let two = [Packing::Gzip.pack(b"{"), Packing::Gzip.pack(b"}")].concat();
        assert_eq!(Packing::Gzip.unpack(&two, MAX_BYTES).as_deref(), Some(&b"{}"[..]));
    }

    #[test]
    fn responses_are_compressed_as_the_client_prefers() {
        use Packing::{Deflate, Gzip};
        let wanted = |accepted: &str, length| {
            let mut headers = HeaderMap::new();
            headers.insert(ACCEPT_ENCODING, accepted.parse().expect("a header"));
            Packing::wanted(&headers, length)
        };
        for (accepted, packing) in [
            ("", None),
            ("identity, br", None),
            ("GZIP", Some(Gzip)),
            ("br, deflate, gzip", Some(Deflate)),
            ("gzip;q=0.2, deflate;q=0.5", Some(Deflate)),
            ("gzip;q=0", None),
            ("gzip;q=0, gzip", Some(Gzip)),
            ("gzip; q= 0;q=1, *;q=0.1", Some(Deflate)),
            ("gzip;q=31, deflate;q=51", Some(Gzip)),
            ("deflate;q=0.5, gzip;q=x", Some(Gzip)),
            ("*", Some(Gzip)),
            ("*, deflate", Some(Deflate)),
            ("*, gzip;q=0.5", Some(Deflate)),
            ("*;q=0", None),
        ] {
            assert_eq!(wanted(accepted, MIN_BYTES), packing, "{accepted}");
            assert_eq!(wanted(accepted, MIN_BYTES - 1), None, "{accepted}");
        }
    }
}
