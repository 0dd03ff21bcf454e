//! Says which task a lesson, challenge, level or assignment is. The reader's work is stored under its name.
//!
//! | task | is known by |
//! |---|---|
//! | bundled | its name, so that all copies of the page on a host have one course |
//! | in a link | the digest of its text |
//! | hosted | its resolved address |
//! | a file | its name and its title, so that a corrected file keeps the work |
//!
//! An assignment has [rules of its own](crate::homework::Home).

use super::Origin;
use ringscope_engine::base::Digest;
use ringscope_page::share::own_text;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TaskId {
    name: String,
    /// Another name that may have work on this task, such as the one that version 0.6 used.
    former: String,
}

impl TaskId {
    /// `resolve` makes an address absolute.
    pub fn of(origin: &Origin, title: &str, resolve: &dyn Fn(&str) -> String) -> Self {
        let name = match origin {
            Origin::Address(address) if !own_text::is_name(address) => {
                resolve(address.split('#').next().unwrap_or_default())
            }
            Origin::File(name) => format!("{name}~{}", Digest::of(title.as_bytes()).short()),
            other => other.name().to_owned(),
        };
        Self::new(name, origin.name().to_owned())
    }

    pub(crate) fn new(name: String, former: String) -> Self {
        Self { name, former }
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    pub(crate) fn former(&self) -> Option<&str> {
        (self.former != self.name).then_some(&self.former)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_courses_on_a_host_share_only_the_bundled_tasks() {
        let name = |folder: &str, origin: &Origin, title| {
            TaskId::of(origin, title, &|it| format!("https://example.org/{folder}/{it}")).name
        };
        for (origin, is_shared) in [
            (Origin::Own("05-stale-read".into()), true),
            (Origin::Address("~1234abcd".into()), true),
            (Origin::Address("lab1.md".into()), false),
        ] {
            assert_eq!(name("db", &origin, "") == name("ds", &origin, ""), is_shared, "{origin:?}");
        }
        let file = Origin::File("lab1.md".into());
        assert_eq!(name("db", &file, "Quorums"), name("ds", &file, "Quorums"));
        assert_ne!(name("db", &file, "Quorums"), name("db", &file, "Clocks"));
    }
}
