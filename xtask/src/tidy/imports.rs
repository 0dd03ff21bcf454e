//! Checks the layers of the engine's modules ([`LAYERS`]): a module imports only from layers to its
//! left, never from its own layer or from its right. Between crates, Cargo keeps the order.
//!
//! A path counts in a `use` as well as in an expression: `crate::…`, `super::…` where it leaves a
//! top-level module, and every branch of a nested list. Test code counts too.

use super::paths::{Crate, Module, Path};

const ENGINE: &str = "crates/engine/src";

/// From left to right. Modules of one layer do not import each other.
const LAYERS: &[&[&str]] = &[
    &["base"],
    &["data", "ring", "causality", "consensus"],
    &["expression", "storage"],
    &["index", "expiry", "vector", "partition"],
    &["stream"],
    &["backup"],
    &["protocol"],
    &["quorum", "leader", "transaction", "global"],
    &["sim"],
    &["travel"],
];

pub fn check(of: &Crate) -> Vec<String> {
    if of.folder != ENGINE {
        return Vec::new();
    }
    let tops = of.modules.keys().filter(|module| module.len() == 1);
    let unknown = tops.map(|module| module[0]).filter(|name| layer(name).is_none()).map(|name| {
        format!(
            "{ENGINE}: module `{name}` has no layer: give it one in {ENGINE}/lib.rs and in \
             xtask/src/tidy/imports.rs"
        )
    });
    unknown.chain(of.paths().filter_map(|(module, path)| check_path(module, path))).collect()
}

fn check_path(module: &Module, path: &Path) -> Option<String> {
    // The crate's root lists the modules, and may name all of them.
    let own = *module.first()?;
    let own_layer = layer(own)?;
    let segment = first_from_root(module, path)?;
    let at = path.place();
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
}

fn layer(module: &str) -> Option<usize> {
    LAYERS.iter().position(|row| row.contains(&module))
}

/// Returns the segment after the crate's root, if a path leads through the root and is not that of
/// an exported macro.
fn first_from_root<'a>(module: &Module, path: &Path<'a>) -> Option<&'a str> {
    let segments = path.segments.strip_prefix(&["self"]).unwrap_or(&path.segments);
    let climbs = segments.iter().take_while(|it| **it == "super").count();
    let rest = match segments {
        ["crate", rest @ ..] => rest,
        _ if climbs == module.len() => &segments[climbs..],
        _ => return None,
    };
    match rest {
        [] => path.binds,
        [_] if path.is_macro => None,
        [first, ..] => Some(first),
    }
}

#[cfg(test)]
mod tests {
    use super::super::{paths, source};
    use super::*;

    fn complaints(path: &str, text: &str) -> Vec<String> {
        check(&paths::crates(&source::parse(&[(path, text)]).unwrap())[0])
    }

    fn segments(module: &[&str], text: &str) -> Vec<String> {
        let files = source::parse(&[(format!("src/{}.rs", module.join("/")), text)]).unwrap();
        let crates = paths::crates(&files);
        let found = crates[0].paths().filter_map(|(module, path)| first_from_root(module, path));
        found.map(str::to_owned).collect()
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
            complaints("crates/engine/src/ring/walk.rs", "\nfn f() -> crate::sim::World {}");
        assert_eq!(found.len(), 1);
        assert!(
            found[0].starts_with("crates/engine/src/ring/walk.rs:2: `ring` imports `sim`"),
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
        assert_eq!(segments(&["ui"], source), ["base", "base", "base", "ring", "root", "sim"]);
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
        assert_eq!(segments(&["ring"], source), ["data", "sim"]);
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
