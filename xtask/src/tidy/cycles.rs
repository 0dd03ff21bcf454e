//! Refuses import cycles between the top-level modules of each crate, and between the modules
//! directly inside `src/ui`.
//!
//! Every path counts: in a `use`, a type, an expression, or a macro such as `html!`. A name that is
//! imported through the root counts for the module that it comes from, and for none if it comes
//! from another crate. `use super::*` of the root would hide such names, and is refused.
//!
//! Test code is exempt.
//!
//! Caveat: a method or a `#[macro_use]` macro is called without a path, so the call is not seen.

use super::paths::{Crate, Module, Path};
use super::resolve::route;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The module of the root package that is checked like a crate.
const UI: &str = "ui";

/// For each module, the modules that it imports, each with the first path that does so.
type Graph<'a> = BTreeMap<&'a str, BTreeMap<&'a str, &'a Path<'a>>>;

pub fn check(of: &Crate) -> Vec<String> {
    let mut complaints = check_inside(of, &[]);
    if of.folder == "src" {
        complaints.extend(check_inside(of, &[UI]));
    }
    complaints
}

fn check_inside(of: &Crate, parent: &[&str]) -> Vec<String> {
    let mut complaints = Vec::new();
    let mut graph = Graph::new();
    for (module, path) in of.paths().filter(|(_, path)| !path.is_test) {
        let Some(importer) = child(parent, module) else { continue };
        let route = route(of, module, path);
        if path.binds == Some("*") && names_module(module, path, parent) {
            let place = path.place();
            complaints
                .push(format!("{place}: `*` hides what `{importer}` imports: list the names"));
        }
        let imported = route.iter().find_map(|it| child(parent, it));
        if let Some(imported) = imported.filter(|imported| *imported != importer) {
            graph.entry(importer).or_default().entry(imported).or_insert(path);
        }
    }
    let folder = [&[of.folder], parent].concat().join("/");
    complaints.extend(cycles(&graph).iter().map(|cycle| explain(&folder, &graph, cycle)));
    complaints
}

/// Returns the name of the module directly inside `parent` that contains `module`.
fn child<'a>(parent: &[&str], module: &Module<'a>) -> Option<&'a str> {
    module.get(parent.len()).copied().filter(|_| module[..parent.len()] == *parent)
}

/// Whether a path in `module` is that of `other`, by `crate` or `super`.
fn names_module(module: &Module, path: &Path, other: &[&str]) -> bool {
    match path.segments.split_first() {
        Some((&"crate", rest)) => rest == other,
        _ => {
            path.segments.iter().all(|it| *it == "super")
                && module.len() == other.len() + path.segments.len()
        }
    }
}

/// Modules that all reach each other.
struct Cycle<'a> {
    members: Vec<&'a str>,
    /// A shortest cycle among them. The first module is also the last.
    shortest: Vec<&'a str>,
}

fn cycles<'a>(graph: &Graph<'a>) -> Vec<Cycle<'a>> {
    let chains: BTreeMap<_, _> = graph.keys().map(|from| (*from, chains(graph, from))).collect();
    let reaches = |from: &str, to: &str| chains[from].contains_key(to);
    let members = |one: &str| -> Vec<&'a str> {
        graph.keys().copied().filter(|other| reaches(one, other) && reaches(other, one)).collect()
    };
    let groups: BTreeSet<_> = graph.keys().map(|one| members(one)).collect();
    let cycles = groups.into_iter().filter_map(|members| {
        let shortest = members.iter().map(|it| &chains[it][it]).min_by_key(|it| it.len())?.clone();
        Some(Cycle { members, shortest })
    });
    cycles.collect()
}

/// Returns a shortest chain of imports to each module that `from` reaches, by breadth-first search.
fn chains<'a>(graph: &Graph<'a>, from: &'a str) -> BTreeMap<&'a str, Vec<&'a str>> {
    let mut found = BTreeMap::new();
    let mut queue = VecDeque::from([vec![from]]);
    while let Some(chain) = queue.pop_front() {
        for next in graph.get(chain[chain.len() - 1]).into_iter().flat_map(BTreeMap::keys) {
            if let Entry::Vacant(entry) = found.entry(*next) {
                queue.push_back(entry.insert([&chain[..], &[*next]].concat()).clone());
            }
        }
    }
    found
}

fn explain(folder: &str, graph: &Graph, cycle: &Cycle) -> String {
    let members = cycle.members.join(", ");
    let mut text = format!("{folder}: import cycle among {members}. The shortest is:");
    for pair in cycle.shortest.windows(2) {
        let (importer, imported) = (pair[0], pair[1]);
        let path = graph[importer][imported];
        let (place, written) = (path.place(), path.segments.join("::"));
        text += &format!("\n  {place}: `{importer}` imports `{imported}` ({written})");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::super::{paths, source};
    use super::*;

    fn complaints(sources: &[(&str, &str)]) -> Vec<String> {
        paths::crates(&source::parse(sources).unwrap()).iter().flat_map(check).collect()
    }

    #[test]
    fn a_shortest_cycle_is_shown_with_its_imports() {
        let found = complaints(&[
            ("crates/x/src/lib.rs", "pub use b::B;"),
            ("crates/x/src/a.rs", "use crate::b;"),
            ("crates/x/src/b.rs", "\nuse super::c::C;"),
            ("crates/x/src/c/deep.rs", "use crate::{a, d};\n\nfn f() { html! { <crate::B /> } }"),
            ("crates/x/src/d.rs", ""),
        ]);
        let wanted = "crates/x/src: import cycle among a, b, c. The shortest is:
  crates/x/src/b.rs:2: `b` imports `c` (super::c::C)
  crates/x/src/c/deep.rs:3: `c` imports `b` (crate::B)";
        assert_eq!(found, [wanted]);
    }

    #[test]
    fn the_page_is_checked_inside() {
        for (folder, number) in [("ui", 1), ("other", 0)] {
            let file = |name| format!("src/{folder}/{name}.rs");
            let found = complaints(&[
                (&file("mod"), "pub use a::A;"),
                (&file("a"), &format!("use crate::{folder}::b;")),
                (&file("b"), "use super::A;"),
            ]);
            assert_eq!(found.len(), number, "{folder}: {found:?}");
        }
    }

    #[test]
    fn only_tests_are_exempt() {
        let with = |a: &str| complaints(&[("src/a.rs", a), ("src/b.rs", "use crate::a;")]).len();
        assert_eq!(with("#[cfg(test)] mod tests { use crate::b; }"), 0);
        assert_eq!(with("#[cfg(not(test))] use crate::b;"), 1);
    }

    #[test]
    fn a_glob_of_the_root_is_refused() {
        for source in ["use super::*;", "use crate::*;"] {
            assert!(complaints(&[("src/a.rs", source)])[0].contains("list the names"), "{source}");
        }
        assert_eq!(complaints(&[("src/a/b.rs", "use super::*;")]), [""; 0]);
    }
}
