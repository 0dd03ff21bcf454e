//! The basic encodings of stored data: numbers, texts, and lists of them.
//!
//! ```text
//!   number   seven bits a byte, the lowest first; all bytes but the last have the highest bit set
//!   text     its length in bytes, a number; then its UTF-8
//!   bytes    their length, a number; then the bytes
//!   flag     one byte, 0 or 1
//!   list     its length, a number; then its elements
//!   maybe    a flag; then, if it is 1, the value
//! ```

/// Writes values in these encodings, one after the other.
#[derive(Default)]
pub(in crate::sim) struct Writer {
    pub bytes: Vec<u8>,
}

impl Writer {
    pub fn number(&mut self, number: impl Into<u64>) {
        let mut rest = number.into();
        while rest >= 0x80 {
            self.bytes.push(rest as u8 | 0x80);
            rest >>= 7;
        }
        self.bytes.push(rest as u8);
    }

    /// Writes the length of a list.
    pub fn count(&mut self, count: usize) {
        self.number(count as u64);
    }

    pub fn flag(&mut self, flag: bool) {
        self.bytes.push(u8::from(flag));
    }

    pub fn blob(&mut self, bytes: &[u8]) {
        self.count(bytes.len());
        self.bytes.extend_from_slice(bytes);
    }

    pub fn text(&mut self, text: &str) {
        self.blob(text.as_bytes());
    }

    pub fn list<T>(
        &mut self,
        list: impl IntoIterator<Item = T, IntoIter: ExactSizeIterator>,
        mut element: impl FnMut(T, &mut Self),
    ) {
        let list = list.into_iter();
        self.count(list.len());
        list.for_each(|it| element(it, self));
    }

    /// Writes a value that may be absent.
    pub fn maybe<T>(&mut self, value: Option<T>, write: impl FnOnce(T, &mut Self)) {
        self.flag(value.is_some());
        if let Some(value) = value {
            write(value, self);
        }
    }

    /// Writes ascending numbers, each as its distance from the one before; the first as itself + 1.
    pub fn ascending(&mut self, numbers: &[u32]) {
        self.list(steps(numbers.to_vec()), |step, w| w.number(step));
    }
}

/// Approximate limit on the memory for a snapshot's data. Only manipulated files need more.
const MOST_MEMORY: usize = 1 << 30;
/// Approximate memory of a list's element, without its own bytes.
const ELEMENT: usize = 64;

/// Reads values in these encodings. Its methods return `None` if the bytes end too early, or are
/// invalid.
pub(in crate::sim) struct Reader<'a> {
    rest: &'a [u8],
    /// Memory that may still be allocated.
    room: usize,
}

impl<'a> Reader<'a> {
    pub fn new(bytes: &'a [u8]) -> Self {
        Self { rest: bytes, room: MOST_MEMORY }
    }

    /// Returns the bytes that have not been read yet.
    pub fn rest(&self) -> &'a [u8] {
        self.rest
    }

    pub fn is_at_end(&self) -> bool {
        self.rest.is_empty()
    }

    fn byte(&mut self) -> Option<u8> {
        let (first, rest) = self.rest.split_first()?;
        self.rest = rest;
        Some(*first)
    }

    fn long(&mut self) -> Option<u64> {
        let mut number = 0;
        for shift in (0..64).step_by(7) {
            let byte = self.byte()?;
            if shift == 63 && byte > 1 {
                return None;
            }
            number |= u64::from(byte & 0x7F) << shift;
            if byte < 0x80 {
                return Some(number);
            }
        }
        None
    }

    /// Reads a number, if it fits the type.
    pub fn number<T: TryFrom<u64>>(&mut self) -> Option<T> {
        T::try_from(self.long()?).ok()
    }

    pub fn flag(&mut self) -> Option<bool> {
        match self.byte()? {
            0 => Some(false),
            1 => Some(true),
            _ => None,
        }
    }

    /// Reads the length of a list. Each element has at least one byte, so a length beyond the
    /// remaining bytes is refused.
    pub fn count(&mut self) -> Option<usize> {
        let count = self.number::<usize>().filter(|count| *count <= self.rest.len())?;
        self.room = self.room.checked_sub(count * ELEMENT)?;
        Some(count)
    }

    /// Reads this many raw bytes.
    pub fn raw(&mut self, length: usize) -> Option<&'a [u8]> {
        let (bytes, rest) = self.rest.split_at_checked(length)?;
        self.rest = rest;
        Some(bytes)
    }

    pub fn blob(&mut self) -> Option<&'a [u8]> {
        let length = self.number()?;
        self.raw(length)
    }

    pub fn text(&mut self) -> Option<&'a str> {
        std::str::from_utf8(self.blob()?).ok()
    }

    /// Reads a text, and parses it.
    pub fn word<T: std::str::FromStr>(&mut self) -> Option<T> {
        self.text()?.parse().ok()
    }

    /// Reads a list.
    pub fn list<T>(&mut self, mut element: impl FnMut(&mut Self) -> Option<T>) -> Option<Vec<T>> {
        (0..self.count()?).map(|_| element(self)).collect()
    }

    /// Reads a value that may be absent.
    pub fn maybe<T>(&mut self, value: impl FnOnce(&mut Self) -> Option<T>) -> Option<Option<T>> {
        match self.flag()? {
            true => Some(Some(value(self)?)),
            false => Some(None),
        }
    }

    /// Reads ascending numbers, all below `bound`.
    pub fn ascending(&mut self, bound: usize) -> Option<Vec<u32>> {
        let steps = self.list(|reader| reader.number::<u32>())?;
        ascended(steps, bound)
    }
}

/// Converts ascending numbers to distances, as [`Writer::ascending`] writes them.
pub(in crate::sim) fn steps(mut numbers: Vec<u32>) -> Vec<u32> {
    let mut next = 0;
    for number in &mut numbers {
        let own = *number + 1;
        *number = own - next;
        next = own;
    }
    numbers
}

/// Converts distances back to numbers, if these ascend and are below `bound`.
pub(in crate::sim) fn ascended(mut steps: Vec<u32>, bound: usize) -> Option<Vec<u32>> {
    let mut next = 0u32;
    for step in &mut steps {
        let own = next.checked_add(*step).filter(|own| *own > next && *own as usize <= bound)?;
        *step = own - 1;
        next = own;
    }
    Some(steps)
}

/// Writes the length of part 1 before its start. A length beyond `u32` needs more bytes, and
/// so moves part 1.
pub fn write_length(body: &mut Vec<u8>, start: usize) {
    let length = body.len() - start;
    let short = u32::try_from(length).unwrap_or(u32::MAX);
    body[start - 4..start].copy_from_slice(&short.to_le_bytes());
    if short == u32::MAX {
        body.splice(start..start, (length as u64).to_le_bytes());
    }
}

/// Reads the length of part 1.
pub fn read_length(reader: &mut Reader<'_>) -> Option<usize> {
    let short = u32::from_le_bytes(reader.raw(4)?.try_into().expect("four bytes"));
    if short < u32::MAX {
        return Some(short as usize);
    }
    let long = u64::from_le_bytes(reader.raw(8)?.try_into().expect("eight bytes"));
    usize::try_from(long).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_read_back_and_longer_ones_refused() {
        for number in [0, 1, 127, 128, 300, u64::from(u32::MAX), u64::MAX] {
            let mut writer = Writer::default();
            writer.number(number);
            assert_eq!(Reader::new(&writer.bytes).number::<u64>(), Some(number));
        }
        let ten = [0xFF; 10];
        assert_eq!(Reader::new(&ten).number::<u64>(), None);
        assert_eq!(Reader::new(&[0xFF]).number::<u64>(), None);
        assert_eq!(Reader::new(&[0x80, 2]).number::<u8>(), None);
    }

    #[test]
    fn no_list_is_longer_than_its_bytes() {
        let mut writer = Writer::default();
        writer.number(u64::MAX);
        assert!(Reader::new(&writer.bytes).list(Reader::flag).is_none());
        assert_eq!(Reader::new(&[2, 0, 1]).list(Reader::flag), Some(vec![false, true]));
        assert!(Reader::new(&[3, 0, 1]).list(Reader::flag).is_none());
    }

    #[test]
    fn ascending_numbers_are_kept_by_their_distances() {
        let numbers = vec![0, 1, 5, 900];
        let mut writer = Writer::default();
        writer.ascending(&numbers);
        assert_eq!(writer.bytes, [4, 1, 1, 4, 0xFF, 6]);
        assert_eq!(Reader::new(&writer.bytes).ascending(901), Some(numbers.clone()));
        assert_eq!(Reader::new(&writer.bytes).ascending(900), None);
        assert_eq!(Reader::new(&[2, 1, 0]).ascending(9), None, "none is there twice");
        assert_eq!(ascended(steps(numbers.clone()), 901), Some(numbers));
        assert_eq!(ascended(vec![u32::MAX, 2], usize::MAX), None);
    }
}
