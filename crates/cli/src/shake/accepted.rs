//! The file of accepted reports.
//!
//! Each line has the signature of one report, or those of its several faults. In a signature, `*`
//! stands for any text. Lines that begin with `#` are comments.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use super::Options;
use super::failure::Failure;
use super::signature::{Signature, is_former, plain};
use crate::files::save;
use crate::output::cannot;
use crate::reading::read_text;
use ringscope_engine::base::Result;

const DEFAULT_FILE: &str = "ringscope-accepted.txt";
/// Separates the signatures of a report with several faults.
pub const AND: &str = " && ";
const HEAD: &str = "# Reports of `ringscope shake` that do not fail the run. Each line without # accepts one,\n\
                    # and * in it stands for any text. Remove a line to get its report again.\n";

pub struct Accepted {
    pub file: PathBuf,
    text: String,
    lines: Vec<String>,
    /// The signatures whose failure this search has seen.
    seen: BTreeSet<Signature>,
}

impl Accepted {
    /// # Errors
    /// If the file cannot be read. It may be missing if it is the default one, or will be written.
    pub fn read(options: &Options) -> Result<Self> {
        let file = options.accepted.clone().unwrap_or(DEFAULT_FILE.into());
        let text = match !file.exists() && (options.accept || options.accepted.is_none()) {
            true => HEAD.to_owned(),
            false => read_text(&file).map_err(|error| cannot("read", &file, error))?,
        };
        let lines = text.lines().map(plain).filter(|it| !it.is_empty() && !it.starts_with('#'));
        Ok(Self { file, lines: lines.collect(), text, seen: BTreeSet::new() })
    }

    pub fn has(&self, signature: &Signature) -> bool {
        self.lines.iter().any(|line| accepts(line, signature))
    }

    /// Whether a comment names this test, which has then failed before.
    pub fn mentions(&self, test: &str) -> bool {
        self.text.contains(test)
    }

    pub fn see(&mut self, signature: Signature) {
        self.seen.insert(signature);
    }

    /// Whether each line that accepts a signature is known to be needed. One with several faults is
    /// not tried.
    pub fn is_settled(&self, signature: &Signature) -> bool {
        let mut lines = self.lines.iter().filter(|line| accepts(line, signature));
        lines.all(|line| line.contains(AND) || self.seen.iter().any(|it| accepts(line, it)))
    }

    /// Returns the lines whose report has not occurred. `planned`: the signatures of all faults.
    pub fn obsolete(&self, planned: &[&Signature]) -> Vec<String> {
        let occurs = |line: &str| match line.contains(AND) {
            true => planned.iter().any(|it| accepts(line, it)),
            false => self.seen.iter().any(|it| accepts(line, it)),
        };
        self.lines.iter().filter(|line| !occurs(line)).cloned().collect()
    }

    /// Returns the lines in the wording of version 0.4, each with the more exact signatures that it covers.
    pub fn covered<'a>(&self, planned: &[&'a Signature]) -> BTreeMap<&str, BTreeSet<&'a str>> {
        let mut all = BTreeMap::<_, BTreeSet<_>>::new();
        for line in self.lines.iter().filter(|it| is_former(it)) {
            for signature in planned.iter().filter(|it| it.text != it.former && accepts(line, it)) {
                all.entry(line.as_str()).or_default().insert(&*signature.text);
            }
        }
        all
    }

    pub fn count(&self) -> usize {
        self.lines.len()
    }

    /// Adds reports to the file, whose lines and comments stay.
    ///
    /// # Errors
    /// If it cannot be written.
    pub fn add<'a>(&self, failures: impl Iterator<Item = &'a Failure>) -> Result<()> {
        let mut text: String = self.text.lines().map(|line| format!("{line}\n")).collect();
        for failure in failures {
            text += "\n";
            text.extend(failure.faults.iter().map(|cause| format!("# {}.\n", cause.summary)));
            text.extend(
                failure
                    .test
                    .iter()
                    .chain(&failure.other_tests)
                    .map(|test| format!("# Test: {test}\n")),
            );
            text += &format!("# Reason:\n{}\n", failure.signature);
        }
        save(&self.file, text.as_bytes())
    }
}

fn accepts(line: &str, signature: &Signature) -> bool {
    line.split(AND).any(|pattern| {
        let mut pieces = pattern.split('*');
        let rest =
            pieces.next().and_then(|first| signature.wording_of(pattern).strip_prefix(first));
        let Some(last) = pieces.next_back() else { return rest == Some("") };
        let rest = pieces.fold(rest, |rest, piece| Some(rest?.split_once(piece)?.1));
        rest.is_some_and(|rest| rest.ends_with(last))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_accepts_whole_signatures_and_a_star_any_text() {
        let (text, former) =
            ("stale-read GetItem via app.pay > store.load", "stale-read GetItem on Notes");
        let signature = &Signature { text: text.into(), former: former.into() };
        for line in
            [text, former, "* via *store.load", "*", "stale-read * on *s", "a && stale-read*"]
        {
            assert!(accepts(line, signature), "{line}");
        }
        for line in [
            "stale-read GetItem on Note",
            "GetItem*",
            "*Notes*Notes",
            "*on*Get*",
            "*pay*",
            "* via store.load",
        ] {
            assert!(!accepts(line, signature), "{line}");
        }
    }
}
