//! Keeps the tests from changing the features of the product's dependencies.
//!
//! If a library for tests enables one more feature of a crate, cargo compiles that crate twice, and
//! with it all that depends on it: once for the tests, and once for the program or the page.

use crate::page::IN_WASM;
use crate::project::{Project, output};
use anyhow::Result;
use std::collections::BTreeSet;

const NATIVE: [&str; 1] = ["--target=x86_64-unknown-linux-gnu"];

pub fn check(project: &Project) -> Result<Vec<String>> {
    let mut complaints = Vec::new();
    for options in [&NATIVE[..], &IN_WASM] {
        let tree = |edges| {
            let mut tree = project.cargo(["tree", "--quiet", "--prefix=none", "--no-dedupe"]);
            output(tree.args(["--format={p} with [{f}]", "--edges", edges]).args(options))
        };
        let (product, with_tests) = (tree("normal,build")?, tree("normal,build,dev")?);
        complaints.extend(changed(&product, &with_tests).map(|line| {
            format!(
                "Cargo.toml: the tests enable more features of {line}: enable these there too \
                 (`cargo tree {} --edges features --invert NAME` shows them)",
                options.join(" ")
            )
        }));
    }
    Ok(complaints)
}

/// Returns the lines of the first tree that the second lacks.
fn changed<'a>(product: &'a str, with_tests: &str) -> impl Iterator<Item = &'a str> {
    let kept = BTreeSet::from_iter(with_tests.lines());
    BTreeSet::from_iter(product.lines().filter(|line| !kept.contains(line))).into_iter()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_feature_that_only_tests_enable_is_found_once() {
        let product = "a v1 with []\nb v1 with [std]\na v1 with []";
        let with_tests = "a v1 with [std]\nb v1 with [std]\nproptest v1 with []";
        assert_eq!(Vec::from_iter(changed(product, with_tests)), ["a v1 with []"]);
        assert_eq!(changed(product, product).count(), 0);
    }
}
