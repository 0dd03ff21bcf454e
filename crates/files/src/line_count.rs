//! Counts the lines of a text that arrives in pieces.

/// The number of a line, from 1.
#[derive(Clone, Copy)]
pub struct LineCount {
    pub line: u64,
    /// Whether the last character was a carriage return. A line feed after it ends no other line.
    is_after_return: bool,
}

impl LineCount {
    pub fn pass(&mut self, text: &[u8]) {
        for byte in text {
            let is_second = *byte == b'\n' && self.is_after_return;
            self.line += u64::from(matches!(byte, b'\n' | b'\r') && !is_second);
            self.is_after_return = *byte == b'\r';
        }
    }
}

impl Default for LineCount {
    fn default() -> Self {
        Self { line: 1, is_after_return: false }
    }
}
