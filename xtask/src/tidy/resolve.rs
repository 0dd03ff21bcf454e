//! Follows a path through the modules and re-exports of its crate.

use super::paths::{Crate, Module, Path};

/// Returns the modules that a path enters, in their order. `crate::Line` enters `line`, if the root
/// has `pub use line::Line`. A path into another crate enters none.
pub fn route<'a>(of: &Crate<'a>, module: &Module<'a>, path: &Path<'a>) -> Vec<Module<'a>> {
    let mut search = Search { of, route: Vec::new(), open: Vec::new() };
    search.follow(module, &path.segments);
    search.route
}

enum Found<'a> {
    Module(Module<'a>),
    /// An item, or anything of another crate.
    Other,
}

struct Search<'s, 'a> {
    of: &'s Crate<'a>,
    route: Vec<Module<'a>>,
    /// The names that are being looked up: imports can refer to each other.
    open: Vec<(Module<'a>, &'a str)>,
}

impl<'a> Search<'_, 'a> {
    fn follow(&mut self, from: &Module<'a>, segments: &[&'a str]) -> Found<'a> {
        let mut module = from.clone();
        for segment in segments {
            match *segment {
                "crate" => module.clear(),
                "super" => module.truncate(module.len().saturating_sub(1)),
                "self" => {}
                name => match self.look_up(&module, name) {
                    Some(Found::Module(next)) => module = next,
                    _ => return Found::Other,
                },
            }
        }
        Found::Module(module)
    }

    fn look_up(&mut self, module: &Module<'a>, name: &'a str) -> Option<Found<'a>> {
        let child = [&module[..], &[name]].concat();
        if self.of.modules.contains_key(&child) {
            self.route.push(child.clone());
            return Some(Found::Module(child));
        }
        if self.of.modules.get(module)?.defined.contains(name) {
            return Some(Found::Other);
        }
        let key = (module.clone(), name);
        if self.open.contains(&key) {
            return None;
        }
        self.open.push(key);
        let found = self.look_up_imported(module, name);
        self.open.pop();
        found
    }

    fn look_up_imported(&mut self, module: &Module<'a>, name: &'a str) -> Option<Found<'a>> {
        let modules = &self.of.modules;
        let imports = modules[module].paths.iter().filter(|path| !path.is_test);
        if let Some(import) = imports.clone().find(|path| path.binds == Some(name)) {
            return Some(self.follow(module, &import.segments));
        }
        if module.is_empty()
            && let Some((home, _)) = modules.iter().find(|it| it.1.exported_macros.contains(name))
        {
            self.route.extend((1..=home.len()).map(|length| home[..length].to_vec()));
            return Some(Found::Other);
        }
        let length = self.route.len();
        for glob in imports.filter(|path| path.binds == Some("*")) {
            // The path of a glob is not looked up in the module's globs: with many of them, that
            // would try all their orders.
            let key = (module.clone(), "*");
            if self.open.contains(&key) {
                break;
            }
            self.open.push(key);
            let source = self.follow(module, &glob.segments);
            self.open.pop();
            if let Found::Module(source) = source
                && let Some(found) = self.look_up(&source, name)
            {
                return Some(found);
            }
            self.route.truncate(length);
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::super::{paths, source};
    use super::*;

    /// Returns the route of the last path in the module `user`.
    fn entered(root: &str, user: &str) -> Vec<String> {
        let sources = [
            ("src/lib.rs", root),
            ("src/line/mod.rs", "pub struct Line;"),
            ("src/line/text.rs", "#[macro_export] macro_rules! say { () => {} } pub fn word() {}"),
            ("src/user.rs", user),
        ];
        let files = source::parse(&sources).unwrap();
        let of = &paths::crates(&files)[0];
        let user = vec!["user"];
        let route = route(of, &user, of.modules[&user].paths.last().unwrap());
        route.iter().map(|module| module.join("::")).collect()
    }

    #[test]
    fn a_name_at_the_root_leads_to_its_module() {
        assert_eq!(entered("pub use line::Line;", "use crate::Line;"), ["line"]);
        assert_eq!(entered("pub use self::line::Line as L;", "use super::L;"), ["line"]);
        let globs = "pub use other::*; pub use line::*; pub use line::text::*;";
        assert_eq!(entered(globs, "use crate::word;"), ["line", "line::text"]);
        assert_eq!(entered("", "crate::say!();"), ["line", "line::text"]);
    }

    #[test]
    fn an_imported_module_leads_on() {
        assert_eq!(entered("", "use crate::line as l; l::text::word();"), ["line", "line::text"]);
    }

    #[test]
    fn other_crates_and_items_of_the_root_lead_nowhere() {
        assert_eq!(entered("use engine::{base, sim};", "use crate::sim::line;"), [""; 0]);
        assert_eq!(entered("struct Root;", "crate::Root::line();"), [""; 0]);
        assert_eq!(entered("", "use line::Line;"), [""; 0]);
        assert_eq!(entered("use user::*;", "use crate::*; use serde::serde; serde::X"), [""; 0]);
    }
}
