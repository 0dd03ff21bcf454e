//! Checks the layers of the engine's modules ([`LAYERS`]): a module imports only from layers to its
//! left, never from its own layer or from its right. Between crates, Cargo keeps the order.
//!
//! A path counts in a `use` as well as in an expression: `crate::…`, `super::…` where it leaves a
//! top-level module, and every branch of a nested list.

use super::File;
use super::source::{Token, is_name, tokens};

/// From left to right. Modules of one layer do not import each other.
const LAYERS: &[&[&str]] = &[
    &["base"],
    &["data", "ring", "causality", "consensus"],
    &["expression", "storage"],
    &[
        "coordinator",
        "membership",
        "anti_entropy",
        "index",
        "expiry",
        "balancer",
        "backup",
        "vector",
    ],
    &["node"],
    &["transaction", "global"],
    &["sim"],
    &["travel"],
];

/// The first segment of a path from the crate's root, and the line on which it is.
#[derive(Debug, PartialEq, Eq)]
struct Reference<'a> {
    segment: &'a str,
    line: usize,
}

pub fn check(files: &[File]) -> Vec<String> {
    files.iter().flat_map(check_file).collect()
}

fn check_file(file: &File) -> Vec<String> {
    let Some(path) = module_path(&file.path) else {
        return Vec::new();
    };
    // The crate's root lists the modules, and may name all of them.
    let Some(own) = path.first().copied() else {
        return Vec::new();
    };
    let Some(own_layer) = layer(own) else {
        return vec![format!(
            "{}: module `{own}` has no layer: give it one in crates/engine/src/lib.rs and in \
             xtask/src/tidy/imports.rs",
            file.path
        )];
    };
    let complain = |reference: Reference| {
        let Reference { segment, line } = reference;
        let at = format!("{}:{line}", file.path);
        match layer(segment) {
            _ if segment == own => None,
            Some(other) if other < own_layer => None,
            Some(other) if other == own_layer => Some(format!(
                "{at}: `{own}` imports `{segment}` of the same layer: move the shared code to a \
                 lower layer, or the code that joins them to a higher one"
            )),
            Some(_) => Some(format!(
                "{at}: `{own}` imports `{segment}` of a higher layer: reverse the dependency, or \
                 move the code to a lower layer"
            )),
            None => Some(format!(
                "{at}: `{own}` imports `{segment}` from the crate's root: import it from its module"
            )),
        }
    };
    references(&path, &tokens(&file.text)).into_iter().filter_map(complain).collect()
}

fn layer(module: &str) -> Option<usize> {
    LAYERS.iter().position(|row| row.contains(&module))
}

/// Returns the module of a file of the engine: `["ring", "token"]` for
/// `crates/engine/src/ring/token.rs`. Other crates have no layers, and give `None`.
fn module_path(file: &str) -> Option<Vec<&str>> {
    let inside = file.strip_prefix("crates/engine/src/")?.strip_suffix(".rs")?;
    let mut path: Vec<&str> = inside.split('/').collect();
    if matches!(path.last(), Some(&"mod")) || path == ["lib"] {
        path.pop();
    }
    Some(path)
}

/// Returns all paths in a file that lead through the crate's root.
fn references<'a>(file: &[&'a str], tokens: &[Token<'a>]) -> Vec<Reference<'a>> {
    let text = |at: usize| tokens.get(at).map_or("", |token| token.text);
    let mut found = Vec::new();
    // The inline modules around this token, each as the depth of braces at which it begins.
    let mut inline: Vec<usize> = Vec::new();
    let mut depth = 0;
    for at in 0..tokens.len() {
        match text(at) {
            "{" => {
                if at >= 2 && text(at - 2) == "mod" && is_name(text(at - 1)) {
                    inline.push(depth);
                }
                depth += 1;
            }
            "}" => {
                depth = depth.saturating_sub(1);
                if inline.last() == Some(&depth) {
                    inline.pop();
                }
            }
            "crate" | "super" if text(at + 1) == "::" && starts_path(tokens, at) => {
                let climbs = (0..).take_while(|step| text(at + 2 * step) == "super").count();
                let depth = file.len() + inline.len();
                // A `super` that stays inside its top-level module imports nothing from another
                // one.
                if climbs == 0 || climbs == depth {
                    let after = if climbs == 0 { at + 2 } else { at + 2 * climbs };
                    branches(tokens, after, &mut found);
                }
            }
            _ => {}
        }
    }
    found
}

/// Whether this token is the first segment of its path; `self::super::x` counts as `super::x`.
fn starts_path(tokens: &[Token], at: usize) -> bool {
    let before = |steps: usize| at.checked_sub(steps).map_or("", |at| tokens[at].text);
    before(1) != "::" || before(2) == "self" || !is_name(before(2)) || before(2) == "use"
}

/// Collects the first segments of the path or nested list that begins at `start`.
fn branches<'a>(tokens: &[Token<'a>], start: usize, found: &mut Vec<Reference<'a>>) {
    let Some(first) = tokens.get(start) else {
        return;
    };
    let is_macro = tokens.get(start + 1).is_some_and(|token| token.text == "!");
    if first.text != "{" {
        if (is_name(first.text) && !is_macro) || first.text == "*" {
            found.push(Reference { segment: first.text, line: first.line });
        }
        return;
    }
    let mut depth = 0;
    for at in start..tokens.len() {
        match tokens[at].text {
            "{" => depth += 1,
            "}" => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            return;
        }
        let begins = depth == 1 && matches!(tokens[at].text, "{" | ",");
        if begins && tokens.get(at + 1).is_some_and(|next| next.text != "}") {
            branches(tokens, at + 1, found);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn complaints(path: &str, text: &str) -> Vec<String> {
        check(&[File { path: path.to_owned(), text: text.to_owned() }])
    }

    fn segments<'a>(path: &[&'a str], source: &'a str) -> Vec<&'a str> {
        references(path, &tokens(source)).into_iter().map(|it| it.segment).collect()
    }

    #[test]
    fn imports_from_lower_layers_are_allowed() {
        let source = "use crate::base::{Error, time::Time}; use crate::ring::Token; use serde::X;";
        assert_eq!(complaints("crates/engine/src/storage/log.rs", source), [""; 0]);
        assert_eq!(
            complaints("crates/engine/src/travel/mod.rs", "use crate::{sim, ring::*};"),
            [""; 0]
        );
        assert_eq!(complaints("crates/engine/src/ring/mod.rs", "use crate::ring::Token;"), [""; 0]);
    }

    #[test]
    fn imports_from_higher_layers_are_refused() {
        let found =
            complaints("crates/engine/src/ring/token.rs", "\nfn f() -> crate::sim::World {}");
        assert_eq!(found.len(), 1);
        assert!(
            found[0].starts_with("crates/engine/src/ring/token.rs:2: `ring` imports `sim`"),
            "{found:?}"
        );
        assert!(found[0].contains("of a higher layer"), "{found:?}");
    }

    #[test]
    fn imports_from_the_same_layer_are_refused() {
        let found = complaints("crates/engine/src/ring/mod.rs", "use crate::data::Item;");
        assert!(found[0].contains("of the same layer"), "{found:?}");
    }

    #[test]
    fn a_module_must_have_a_layer_and_a_name_its_module() {
        assert!(complaints("crates/engine/src/utils.rs", "")[0].contains("no layer"));
        assert!(
            complaints("crates/engine/src/sim/mod.rs", "use crate::World;")[0]
                .contains("crate's root")
        );
        assert!(
            complaints("crates/engine/src/sim/mod.rs", "use crate::*;")[0].contains("crate's root")
        );
    }

    #[test]
    fn the_root_and_other_crates_may_import_everything() {
        assert_eq!(complaints("crates/engine/src/lib.rs", "use crate::sim::World;"), [""; 0]);
        assert_eq!(complaints("src/ui/app.rs", "use crate::unknown;"), [""; 0]);
    }

    #[test]
    fn nested_lists_are_followed_to_their_first_segments() {
        let source = "use crate::{base::{a, b::{c, d}}, ring, self as root, sim::{E,},};";
        assert_eq!(segments(&["ui"], source), ["base", "ring", "self", "sim"]);
        assert_eq!(segments(&["ui"], "use {crate::base::X, crate::sim};"), ["base", "sim"]);
    }

    #[test]
    fn super_counts_where_it_climbs_to_the_root() {
        assert_eq!(segments(&["ring"], "use super::sim::World;"), ["sim"]);
        assert_eq!(segments(&["ring"], "use self::super::{sim::World, base};"), ["sim", "base"]);
        assert_eq!(segments(&["ring", "token"], "use super::sim::World;"), [""; 0]);
        assert_eq!(segments(&["ring", "token"], "use super::super::sim::World;"), ["sim"]);
    }

    #[test]
    fn inline_modules_count_as_a_step() {
        let source = "mod tests { use super::*; fn f() { super::super::sim::g() } } super::data::h";
        assert_eq!(segments(&["ring"], source), ["sim", "data"]);
    }

    #[test]
    fn look_alikes_do_not_count() {
        let source = r#"
            // use crate::sim::World;
            pub(crate) fn f() { "crate::sim"; let super_ = 1; }
            pub(in crate::ring) struct S;
            use other::crate_::sim;
            crate::check!(1);
        "#;
        assert_eq!(segments(&["ring"], source), ["ring"]);
    }
}
