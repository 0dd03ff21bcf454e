//! Checks that only hidden re-exports import from a module named `compat`.
//!
//! Such a module keeps old public paths working, so it may import from all others. That forms no
//! cycle as long as no other code uses it. Test code may.

use super::paths::Crate;
use super::resolve::route;

/// Whether a module is named `compat`, or is inside such a module.
pub fn is_compat(module: &[&str]) -> bool {
    module.contains(&"compat")
}

pub fn check(of: &Crate) -> Vec<String> {
    let refused = of.paths().filter(|(module, path)| {
        !(is_compat(module) || path.is_test || path.is_hidden_export)
            && route(of, module, path).iter().any(|it| is_compat(it))
    });
    let complaints = refused.map(|(_, path)| {
        format!(
            "{}: `{}` comes from `compat`, which only a `#[doc(hidden)] pub use` may import: use \
             the current name",
            path.place(),
            path.segments.join("::")
        )
    });
    complaints.collect()
}

#[cfg(test)]
mod tests {
    use super::super::{paths, source};
    use super::*;

    fn complaints(user: &str) -> Vec<String> {
        let sources = [
            ("src/lib.rs", "#[doc(hidden)] pub use compat::*;"),
            ("src/compat.rs", "pub use crate::a::New as Old; pub use self::Old as Older;"),
            ("src/a.rs", user),
        ];
        check(&paths::crates(&source::parse(&sources).unwrap())[0])
    }

    #[test]
    fn hidden_exports_and_tests_may_import_compat() {
        let user = "#[doc(hidden)] #[cfg(unix)] pub use crate::compat::Old;
            #[doc(hidden)] pub mod old { pub use crate::compat::Older; }
            #[cfg(test)] use crate::Older;";
        assert_eq!(complaints(user), [""; 0]);
    }

    #[test]
    fn other_code_may_not() {
        for user in [
            "pub use crate::compat::Old;",
            "#[doc(hidden)] use crate::compat::Old;",
            "#[doc(hidden)] pub struct New; pub use crate::compat::Old;",
            "fn f() { crate::Old::new() }",
        ] {
            let found = complaints(user);
            assert!(found.len() == 1 && found[0].starts_with("src/a.rs:1: "), "{user}: {found:?}");
        }
    }
}
