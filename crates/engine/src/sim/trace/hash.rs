//! The running hash of a trace.
//!
//! A put has about thirty events, and encoding them for MD5 would take longer than the put itself.
//! So each field goes straight into the hash, as a word of 64 bits on every platform. It tells runs
//! apart, and is no defence against an adversary.

use std::fmt;

use serde::{Deserialize, Serialize, Serializer, ser};

use crate::base::Digest;

/// An odd constant without a pattern: 2^64 divided by the golden ratio.
const FACTOR: u64 = 0x9E37_79B9_7F4A_7C15;

/// The hash of a sequence of values. This is its whole state, so a snapshot can continue it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::sim) struct TraceHash(u64);

/// Not zero, which words of zero would leave unchanged.
impl Default for TraceHash {
    fn default() -> Self {
        Self(FACTOR)
    }
}

impl TraceHash {
    #[inline]
    pub fn push(&mut self, value: &impl Serialize) {
        value.serialize(self).expect("events can be hashed");
    }

    pub fn digest(self) -> Digest {
        Digest::of(&self.0.to_le_bytes())
    }

    /// Adds a word. Each operation can be undone, so sequences that differ in one word never have
    /// the same hash. The rotation brings the best mixed bits to the low end.
    #[inline(always)]
    fn word(&mut self, word: u64) -> &mut Self {
        self.0 = (self.0 ^ word).wrapping_mul(FACTOR).rotate_left(26);
        self
    }
}

/// Defines methods that add one word.
macro_rules! words {
    ($($method:ident($($argument:tt: $type:ty),*) => $word:expr;)*) => {$(
        #[inline(always)]
        fn $method(self, $($argument: $type),*) -> fmt::Result {
            self.word($word);
            Ok(())
        }
    )*};
}

/// Defines methods that begin a value with several parts, after a word if its type leaves a choice.
macro_rules! beginnings {
    ($($method:ident($($argument:tt: $type:ty),*) $(=> $word:expr)?;)*) => {$(
        #[inline(always)]
        fn $method(self, $($argument: $type),*) -> Result<Self, fmt::Error> {
            Ok(self$(.word($word))?)
        }
    )*};
}

/// Implements the traits for the parts of such values.
macro_rules! parts {
    ($($trait:ident: $($method:ident($($name:ty)?)),*;)*) => {$(
        impl ser::$trait for &mut TraceHash {
            type Ok = ();
            type Error = fmt::Error;

            $(#[inline(always)]
            fn $method<T: Serialize + ?Sized>(&mut self, $(_: $name,)? part: &T) -> fmt::Result {
                part.serialize(&mut **self)
            })*

            #[inline(always)]
            fn end(self) -> fmt::Result {
                Ok(())
            }
        }
    )*};
}

impl Serializer for &mut TraceHash {
    type Ok = ();
    type Error = fmt::Error;
    type SerializeSeq = Self;
    type SerializeTuple = Self;
    type SerializeTupleStruct = Self;
    type SerializeTupleVariant = Self;
    type SerializeMap = Self;
    type SerializeStruct = Self;
    type SerializeStructVariant = Self;

    words! {
        serialize_bool(value: bool) => value.into();
        serialize_char(value: char) => value.into();
        serialize_u8(value: u8) => value.into();
        serialize_u16(value: u16) => value.into();
        serialize_u32(value: u32) => value.into();
        serialize_u64(value: u64) => value;
        serialize_i8(value: i8) => value as u64;
        serialize_i16(value: i16) => value as u64;
        serialize_i32(value: i32) => value as u64;
        serialize_i64(value: i64) => value as u64;
        serialize_f32(value: f32) => value.to_bits().into();
        serialize_f64(value: f64) => value.to_bits();
        serialize_none() => 0;
        serialize_unit() => 0;
        serialize_unit_struct(_: &str) => 0;
        serialize_unit_variant(_: &str, variant: u32, _: &str) => variant.into();
    }

    beginnings! {
        serialize_seq(length: Option<usize>) => length.ok_or(fmt::Error)? as u64;
        serialize_map(length: Option<usize>) => length.ok_or(fmt::Error)? as u64;
        serialize_tuple(_: usize);
        serialize_tuple_struct(_: &str, _: usize);
        serialize_struct(_: &str, _: usize);
        serialize_tuple_variant(_: &str, variant: u32, _: &str, _: usize) => variant.into();
        serialize_struct_variant(_: &str, variant: u32, _: &str, _: usize) => variant.into();
    }

    fn serialize_u128(self, value: u128) -> fmt::Result {
        self.word(value as u64).serialize_u64((value >> 64) as u64)
    }

    fn serialize_i128(self, value: i128) -> fmt::Result {
        self.serialize_u128(value as u128)
    }

    fn serialize_str(self, text: &str) -> fmt::Result {
        self.serialize_bytes(text.as_bytes())
    }

    fn serialize_bytes(self, bytes: &[u8]) -> fmt::Result {
        let (words, rest) = bytes.as_chunks();
        self.word(bytes.len() as u64);
        for word in words {
            self.word(u64::from_le_bytes(*word));
        }
        self.serialize_u64(rest.iter().fold(0, |word, byte| word << 8 | u64::from(*byte)))
    }

    #[inline(always)]
    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> fmt::Result {
        value.serialize(self.word(1))
    }

    #[inline(always)]
    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, _: &str, value: &T) -> fmt::Result {
        value.serialize(self)
    }

    #[inline(always)]
    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &str,
        variant: u32,
        _: &str,
        value: &T,
    ) -> fmt::Result {
        value.serialize(self.word(variant.into()))
    }

    fn is_human_readable(&self) -> bool {
        false
    }
}

parts! {
    SerializeSeq: serialize_element();
    SerializeTuple: serialize_element();
    SerializeTupleStruct: serialize_field();
    SerializeTupleVariant: serialize_field();
    SerializeMap: serialize_key(), serialize_value();
    SerializeStruct: serialize_field(&str);
    SerializeStructVariant: serialize_field(&str);
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    fn assert_distinct<T: Serialize>(values: impl IntoIterator<Item = T>) {
        let mut digests = BTreeSet::new();
        for value in values {
            let mut hash = TraceHash::default();
            hash.push(&value);
            assert!(digests.insert(hash.digest()), "after {} values", digests.len());
        }
    }

    #[test]
    fn order_lengths_and_boundaries_count() {
        assert_distinct([("ab", "c"), ("a", "bc"), ("c", "ab"), ("", "abc"), ("\0ab", "c")]);
        assert_distinct(["12345678", "12345678\0", "123456789", "213456789"]);
        assert_distinct([vec![], vec![None], vec![None, None], vec![Some(0)], vec![Some(1)]]);
        assert_distinct([0, 1, 1 << 64, u128::MAX]);
    }

    #[test]
    fn small_numbers_do_not_cancel_each_other() {
        assert_distinct((0..64_000_u32).map(|it| (it % 40, it / 40 % 40, it / 1_600)));
    }
}
