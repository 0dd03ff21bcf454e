//! Encodes bytes as text, with 15 bits in each UTF-16 unit. Browsers limit localStorage by the
//! number of units, and base64 would put only 6 bits into each.
//!
//! ```text
//!   length in bytes (2 units) · the bytes, most significant bit first (15 bits a unit) · zero bits
//!   a unit is U+3000 to U+AFFF: these are not surrogates, so every text is valid UTF-16
//! ```

const BITS: u32 = 15;
const FIRST: u32 = 0x3000;
/// Units that hold the length.
const HEAD: usize = 2;

/// Returns how many units this many bytes take.
pub const fn units(bytes: usize) -> usize {
    HEAD + (bytes * 8).div_ceil(BITS as usize)
}

/// Appends bytes to a text.
pub fn pack(bytes: &[u8], text: &mut String) {
    // Each unit takes three bytes in UTF-8.
    text.reserve(units(bytes.len()) * 3);
    let mut push = |bits: u32| {
        text.push(char::from_u32(FIRST + bits).expect("15 bits above U+3000 are a character"));
    };
    let length = u32::try_from(bytes.len()).expect("less than 1 GiB");
    assert!(length >> (2 * BITS) == 0, "less than 1 GiB");
    push(length >> BITS);
    push(length & ((1 << BITS) - 1));
    let (mut buffer, mut count) = (0_u32, 0);
    for byte in bytes {
        buffer = buffer << 8 | u32::from(*byte);
        count += 8;
        if count >= BITS {
            count -= BITS;
            push(buffer >> count);
            buffer &= (1 << count) - 1;
        }
    }
    if count > 0 {
        push(buffer << (BITS - count));
    }
}

/// Reads the bytes at the start of a text and moves behind them; `None` if the text is cut off or
/// in another format.
pub fn unpack(text: &mut std::str::Chars<'_>) -> Option<Vec<u8>> {
    let available = text.as_str().len();
    let mut next = || {
        let bits = u32::from(text.next()?).checked_sub(FIRST)?;
        (bits >> BITS == 0).then_some(bits)
    };
    let length = (next()? << BITS | next()?) as usize;
    // Do not allocate for a damaged length: each byte takes more than one byte of UTF-8.
    if length > available {
        return None;
    }
    let mut bytes = Vec::with_capacity(length);
    let (mut buffer, mut count) = (0_u32, 0);
    while bytes.len() < length {
        if count < 8 {
            buffer = buffer << BITS | next()?;
            count += BITS;
        }
        count -= 8;
        bytes.push((buffer >> count) as u8);
        buffer &= (1 << count) - 1;
    }
    // The bits that fill the last unit must be zero.
    (buffer == 0 && count < BITS).then_some(bytes)
}

/// Reads a text that consists of packed bytes and nothing else.
pub fn unpack_whole(text: &str) -> Option<Vec<u8>> {
    let mut rest = text.chars();
    let bytes = unpack(&mut rest)?;
    rest.as_str().is_empty().then_some(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_length_round_trips_in_the_predicted_number_of_units() {
        for length in 0..200_usize {
            let bytes: Vec<u8> = (0..length).map(|at| (at * 151 + length) as u8).collect();
            let mut text = String::new();
            pack(&bytes, &mut text);
            assert_eq!(text.encode_utf16().count(), units(length));
            assert_eq!(unpack_whole(&text), Some(bytes), "{length} bytes");
        }
    }

    #[test]
    fn two_packed_texts_in_a_row_are_read_one_after_the_other() {
        let mut text = String::new();
        pack(b"who it is", &mut text);
        pack(&[0xFF; 31], &mut text);
        let mut rest = text.chars();
        assert_eq!(unpack(&mut rest).as_deref(), Some(&b"who it is"[..]));
        assert_eq!(unpack(&mut rest), Some(vec![0xFF; 31]));
        assert_eq!(unpack(&mut rest), None);
    }

    #[test]
    fn invalid_texts_are_refused() {
        let mut text = String::new();
        pack(b"Ringscope", &mut text);
        let cut: String = text.chars().take(text.chars().count() - 1).collect();
        let longer = format!("{text}\u{3000}");
        let foreign = text.replace(text.chars().nth(3).unwrap(), "A");
        let vast = "\u{AFFF}\u{AFFF}\u{3000}";
        for invalid in ["", "A", "QUJD", &cut, &longer, &foreign, vast] {
            assert_eq!(unpack_whole(invalid), None, "{invalid:?}");
        }
    }
}
