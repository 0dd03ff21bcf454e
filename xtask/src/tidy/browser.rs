//! Keeps the browser out of the code that must run without one.
//!
//! The native build depends on no browser crate: the engine also runs natively, for tests,
//! benchmarks and the command line, and must do exactly the same there. `crates/page` and
//! `crates/course` depend on none for any target, and have no code for one target only, so native tests
//! cover all of them.

use super::source::{File, visit};
use crate::project::{Project, WASM_TARGET, output};

const NATIVE_TARGET: &str = "x86_64-unknown-linux-gnu";
/// The logic of the page.
const LOGIC: [&str; 2] = ["crates/page", "crates/course"];
/// Crates that need a browser. Each name also stands for a family: `gloo` covers `gloo-utils`.
const BROWSER: [&str; 5] = ["yew", "gloo", "web-sys", "js-sys", "wasm-bindgen"];

pub fn check(project: &Project, files: &[File]) -> Vec<String> {
    let native = "make it a dependency of `cfg(target_arch = \"wasm32\")` only";
    let page = "move the code that needs it to src/ui";
    let mut complaints = check_tree(project, ".", &[NATIVE_TARGET], native);
    for folder in LOGIC {
        complaints.extend(check_tree(project, folder, &[NATIVE_TARGET, WASM_TARGET], page));
    }
    complaints.extend(check_conditions(files));
    complaints
}

/// Checks the dependencies of the package in a folder.
fn check_tree(project: &Project, folder: &str, targets: &[&str], advice: &str) -> Vec<String> {
    let manifest = format!("{folder}/Cargo.toml");
    let mut tree = project.cargo(["tree", "--quiet", "--manifest-path", &manifest]);
    tree.args(["--edges", "normal", "--prefix", "none", "--format", "{p}"]);
    tree.args(targets.iter().flat_map(|target| ["--target", target]));
    let explain = |name| {
        format!(
            "{manifest}: `{name}` is in the dependency tree for {}: {advice} (`cargo tree -e \
             normal --target all -i {name}` shows which crate needs it)",
            targets.join(" or ")
        )
    };
    match output(&mut tree) {
        Ok(tree) => browser_crates(&tree).into_iter().map(str::to_owned).map(explain).collect(),
        Err(error) => vec![format!("{manifest}: cannot list the dependencies: {error:#}")],
    }
}

fn check_conditions(files: &[File]) -> Vec<String> {
    let mut complaints = Vec::new();
    let is_logic =
        |file: &&File| LOGIC.iter().any(|it| file.path.starts_with(&format!("{it}/src/")));
    for file in files.iter().filter(is_logic) {
        visit(&file.tokens, &mut |rest| {
            if rest[0].text == "target_arch" {
                complaints.push(format!(
                    "{}:{}: `target_arch`: move the code for browsers to src/ui",
                    file.path, rest[0].line
                ));
            }
        });
    }
    complaints
}

fn browser_crates(tree: &str) -> Vec<&str> {
    let names = tree.lines().filter_map(|line| line.split_whitespace().next());
    let mut found: Vec<&str> = names.filter(|name| is_of_a_browser(name)).collect();
    found.sort();
    found.dedup();
    found
}

fn is_of_a_browser(name: &str) -> bool {
    BROWSER.iter().any(|family| {
        name.strip_prefix(family).is_some_and(|rest| rest.is_empty() || rest.starts_with('-'))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn browser_crates_are_found_with_their_families() {
        let tree = "ringscope v0.1.0 (here)\nserde v1.0.0\ngloo-utils v0.2.0\nyew v0.23.0\n\
                    yew v0.23.0 (*)\nyewel v1.0.0\nwasm-bindgen-futures v0.4.0\n";
        assert_eq!(browser_crates(tree), ["gloo-utils", "wasm-bindgen-futures", "yew"]);
    }

    #[test]
    fn only_the_page_crate_may_not_ask_for_its_target() {
        let source = "// target_arch\nfn f() -> bool { cfg!(not(target_arch = \"wasm32\")) }";
        let sources = [("crates/page/src/a.rs", source), ("src/ui/a.rs", source)];
        let found = check_conditions(&super::super::source::parse(&sources).unwrap());
        assert!(found.len() == 1 && found[0].starts_with("crates/page/src/a.rs:2: "), "{found:?}");
    }
}
