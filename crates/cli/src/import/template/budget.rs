//! The limits on a template. They also hold for all that its aliases and functions stand for.

use serde_json::Value;

use ringscope_engine::base::{Error, Result};

/// CloudFormation itself takes 1 MB.
pub const MAX_BYTES: usize = 4 << 20;
const MAX_DEPTH: usize = 64;
/// The bytes that each value counts in addition to its text.
const BYTES_OF_VALUE: usize = 8;

/// The bytes that have been used.
#[derive(Default)]
pub struct Budget(usize);

impl Budget {
    /// Counts one value with a text of this length, at this level.
    pub fn spend(&mut self, bytes: usize, depth: usize) -> Result<()> {
        self.0 = self.0.saturating_add(bytes).saturating_add(BYTES_OF_VALUE);
        let excess = match () {
            () if self.0 > MAX_BYTES => format!("{} MB", MAX_BYTES >> 20),
            () if depth > MAX_DEPTH => format!("{MAX_DEPTH} levels"),
            () => return Ok(()),
        };
        Err(Error::refused(format!(
            "with all that its aliases and references stand for, the template has more than {excess}"
        )))
    }

    pub fn copy(&mut self, value: &Value, depth: usize) -> Result<Value> {
        self.count(value, depth).map(|()| value.clone())
    }

    fn count(&mut self, value: &Value, depth: usize) -> Result<()> {
        self.spend(value.as_str().map_or(0, str::len), depth)?;
        for (name, member) in value.as_object().into_iter().flatten() {
            self.spend(name.len(), depth)?;
            self.count(member, depth + 1)?;
        }
        value.as_array().into_iter().flatten().try_for_each(|it| self.count(it, depth + 1))
    }
}
