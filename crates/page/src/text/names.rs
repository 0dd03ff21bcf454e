//! The names of nodes and zones in texts.
//!
//! The engine knows a node by its letter, and a reader may have given it another name. While that ring's
//! names are [applied](apply), `text!("{node} is down", node)`, [`name`] and the lists of [`super::counts`]
//! write them. `Display` always writes the letter, as a command needs it.
//!
//! Names are applied only until the end of a block, because one page shows several clusters: the figures of
//! a course page, or an exercise beside the reader's own ring. The session applies its names for each view,
//! query and event. A component that names a node itself begins with `scene.names.apply()`.

use std::cell::RefCell;
use std::fmt::{self, Display};
use std::rc::Rc;

use ringscope_engine::base::NodeId;
use ringscope_engine::protocol::Address;
use ringscope_engine::ring::Zone;

/// The names that a reader has given. A node or a zone without one has that of the engine.
pub trait Names {
    /// By node number.
    fn of_nodes(&self) -> &[String];

    fn of_zone(&self, zone: Zone) -> Option<&str>;
}

thread_local!(static APPLIED: RefCell<Option<Rc<dyn Names>>> = const { RefCell::new(None) });

/// Returns to the earlier names when it is dropped. It must not be kept across an `await`.
#[must_use = "the names apply only until this value is dropped"]
pub struct Applied(Option<Rc<dyn Names>>);

impl Drop for Applied {
    fn drop(&mut self) {
        APPLIED.set(self.0.take());
    }
}

pub fn apply(names: Rc<dyn Names>) -> Applied {
    Applied(APPLIED.replace(Some(names)))
}

/// Returns the name of a node, or of a message's sender or receiver.
pub fn name(named: impl Named) -> String {
    named.name()
}

/// Returns the name that a zone was given.
pub fn given_zone(zone: Zone) -> Option<String> {
    APPLIED.with_borrow(|names| names.as_ref()?.of_zone(zone).map(str::to_owned))
}

/// Returns the largest measure of a given name, or 0 without any.
pub fn widest(measure: &dyn Fn(&str) -> f64) -> f64 {
    let names = APPLIED.with_borrow(Clone::clone);
    names.iter().flat_map(|it| it.of_nodes()).map(|it| measure(it)).fold(0.0, f64::max)
}

#[diagnostic::on_unimplemented(
    note = "`text!` takes a value for a node if its type is not known yet: write that type, as in `|count: usize|`"
)]
pub trait Named {
    fn name(&self) -> String;
}

impl Named for NodeId {
    fn name(&self) -> String {
        let given = APPLIED.with_borrow(|it| it.as_ref()?.of_nodes().get(self.index()).cloned());
        given.unwrap_or_else(|| self.to_string())
    }
}

impl Named for Address {
    fn name(&self) -> String {
        match self {
            Self::Node(node) => node.name(),
            Self::Client(client) => client.to_string(),
        }
    }
}

impl<T: Named> Named for &T {
    fn name(&self) -> String {
        T::name(self)
    }
}

/// The value of a placeholder of `text!`. The compiler prefers the inherent method `shown`, which only a node
/// has, to that of [`Plain`].
#[doc(hidden)]
pub struct Placeholder<'a, T>(pub &'a T);

impl<T: Named> Placeholder<'_, T> {
    pub fn shown(&self) -> &dyn Display {
        self
    }
}

impl<T: Named> Display for Placeholder<'_, T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.name())
    }
}

#[doc(hidden)]
pub trait Plain {
    fn shown(&self) -> &dyn Display;
}

impl<T: Display> Plain for Placeholder<'_, T> {
    fn shown(&self) -> &dyn Display {
        self.0
    }
}
