//! Numbers as the keyboards of other scripts write them.

/// The zeros of the Arabic, Persian, Devanagari, Bengali and Thai digits. In Unicode, the other nine
/// digits follow each zero.
const ZEROS: [char; 5] = ['\u{660}', '\u{6f0}', '\u{966}', '\u{9e6}', '\u{e50}'];
/// The distance from a sign of ASCII to its full-width form, which East Asian input methods write.
const FULL_WIDTH: u32 = '！' as u32 - '!' as u32;

/// Returns a text with ASCII for the digits and separators of other scripts, and for all full-width signs.
pub fn ascii_digits(text: &str) -> String {
    let ascii = |sign: char| match sign {
        '！'..='～' => char::from_u32(u32::from(sign) - FULL_WIDTH),
        '\u{66b}' | '。' => Some('.'),
        '\u{66c}' | '\u{60c}' | '、' => Some(','),
        _ => ZEROS
            .into_iter()
            .find_map(|zero| char::from_digit(u32::from(sign).checked_sub(zero.into())?, 10)),
    };
    text.chars().map(|sign| ascii(sign).unwrap_or(sign)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn digits_and_separators_become_ascii_and_letters_stay() {
        for (typed, ascii) in [
            ("［１，０、２９］", "[1,0,29]"),
            ("١٢\u{66b}٩", "12.9"),
            ("۰۹ ०९ ০৯ ๐๙", "09 09 09 09"),
            ("Köln 東京 ½ ٪", "Köln 東京 ½ ٪"),
        ] {
            assert_eq!(ascii_digits(typed), ascii);
        }
    }
}
