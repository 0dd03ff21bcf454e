//! The result of a step that cannot run on this machine: neither passed nor failed.

use anyhow::Result;
use std::fmt;

/// Begins the last line of such a step's output. That tells the process that started the step.
const MARK: &str = "step skipped: ";

/// The error that a step returns to be skipped, with the reason.
#[derive(Debug)]
pub struct Skipped(pub &'static str);

impl fmt::Display for Skipped {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        write!(formatter, "{MARK}{}", self.0)
    }
}

impl std::error::Error for Skipped {}

/// Prints the reason if a step was skipped. Returns all other errors.
pub fn report(result: Result<()>) -> Result<()> {
    result.or_else(|error| error.downcast::<Skipped>().map(|skipped| println!("{skipped}")))
}

/// Whether this is the output of a skipped step.
pub fn is_in(output: &str) -> bool {
    output.lines().next_back().is_some_and(|line| line.starts_with(MARK))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_skipped_step_does_not_fail_and_is_told_from_a_passed_one() {
        assert!(report(Err(Skipped("no engine").into())).is_ok());
        assert!(report(Err(anyhow::anyhow!("no engine"))).is_err());
        assert!(is_in(&format!("3 passed\n{}\n", Skipped("no engine"))));
        assert!(!is_in("3 passed\nskipped 0\n"));
    }
}
