//! MD5 digests that identify runs, states and keys, and quick hashes.
//!
//! MD5 is used for identity, never against an adversary.

use std::fmt;

use md5::{Digest as _, Md5};
use serde::{Deserialize, Serialize};

/// A 128-bit digest, shown as 32 hexadecimal digits.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub struct Digest(pub [u8; 16]);

impl Digest {
    /// The MD5 of `bytes`.
    pub fn of(bytes: &[u8]) -> Self {
        Self(Md5::digest(bytes).into())
    }

    /// The MD5 of several parts in a row.
    pub fn of_parts(parts: &[&[u8]]) -> Self {
        let mut hasher = Md5::new();
        parts.iter().for_each(|part| hasher.update(part));
        Self(hasher.finalize().into())
    }

    /// The first 8 hexadecimal digits: enough to compare two runs by eye.
    pub fn short(&self) -> String {
        self.to_string()[..8].to_owned()
    }
}

impl fmt::Display for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|byte| write!(f, "{byte:02x}"))
    }
}

/// A digest over a sequence of records: each link is the MD5 of the previous link and the record.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DigestChain(Digest);

impl DigestChain {
    /// Adds a record to the digest.
    pub fn push(&mut self, record: &[u8]) {
        self.0 = Digest::of_parts(&[&self.0.0, record]);
    }

    /// The digest of all records so far.
    pub fn value(&self) -> Digest {
        self.0
    }
}

// Hashes of 64 bits, for what never leaves the cluster. They are computed from integers only, so
// that all platforms agree.

/// An odd constant without a pattern: 2^64 divided by the golden ratio.
const STEP: u64 = 0x9E37_79B9_7F4A_7C15;

/// Mixes every bit of a word into all others, without collisions: the finaliser of SplitMix64
/// (Steele, Lea, Flood 2014).
fn mix(word: u64) -> u64 {
    let word = (word ^ word >> 30).wrapping_mul(0xBF58_476D_1CE4_E5B9);
    let word = (word ^ word >> 27).wrapping_mul(0x94D0_49BB_1331_11EB);
    word ^ word >> 31
}

/// Adds a word to a hash. With either argument fixed, distinct values of the other give distinct
/// results.
pub fn hash_word(hash: u64, word: u64) -> u64 {
    mix(hash.wrapping_add(STEP) ^ mix(word))
}

pub fn hash_bytes(bytes: &[u8]) -> u64 {
    // The length tells apart bytes that differ only in zeros at their end.
    bytes.chunks(8).fold(bytes.len() as u64, |hash, chunk| {
        let mut word = [0; 8];
        word[..chunk.len()].copy_from_slice(chunk);
        hash_word(hash, u64::from_le_bytes(word))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn digest_is_what_md5sum_prints() {
        assert_eq!(Digest::of(b"Airports/SEA").to_string(), "bc3d4fc19c69e213e9ae646262234007");
    }

    #[test]
    fn chain_continues_from_its_value_and_depends_on_order() {
        let (mut ab, mut ba) = (DigestChain::default(), DigestChain::default());
        ab.push(b"a");
        let mut resumed = ab;
        ab.push(b"b");
        resumed.push(b"b");
        ba.push(b"b");
        ba.push(b"a");
        assert_eq!(ab, resumed);
        assert_ne!(ab, ba);
    }

    #[test]
    fn every_byte_counts() {
        let texts: [&[u8]; 8] =
            [b"", b"\0", b"a", b"a\0", b"12345678", b"12345678\0", b"123456789", b"213456789"];
        for (at, one) in texts.iter().enumerate() {
            assert!(texts[..at].iter().all(|other| hash_bytes(other) != hash_bytes(one)));
        }
    }

    #[test]
    fn hashes_are_the_same_on_all_platforms() {
        // The first output of SplitMix64 with seed 0.
        assert_eq!(mix(STEP), 0xE220_A839_7B1D_CDAF);
    }
}
