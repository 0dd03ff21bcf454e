//! The public items that version 0.3.0 adds, for a protocol of one's own. This file compiles only while
//! all of them exist.

#![allow(unused_imports, reason = "only the paths matter")]

use ringscope::lab::adversary::{
    Exhaustive as _, Label as _, Next as _, Rules as _, Run as _, Target as _,
};
use ringscope::protocol::{Context as _, Input as _, Payload as _, Protocol as _, Request as _};
