//! A program as the engine sees it: it gets one [`Input`] at a time, and returns [`Action`]s.
//!
//! These types cross into the interpreter as JSON; `www/judge/wire.d.ts` declares them there.

mod node;
pub(crate) mod requests;

pub(crate) use node::{Detail, ProgramNode, Setup};

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use ringscope_engine::base::{Duration, NodeId};
use ringscope_engine::protocol::Address;

/// The time after which an ask fails.
pub const TIMEOUT: Duration = Duration::from_ms(200);

/// A value of a program, as JSON. `None` is `undefined`.
pub type Value = Option<String>;
/// The values on a disk, as JSON.
pub type Disk = BTreeMap<String, String>;
/// A line of the program, from 1; 0 if it is unknown.
pub type Line = u32;

/// Runs a program, with a separate memory for each node.
pub trait Interpreter: Send + Sync + std::panic::RefUnwindSafe {
    /// Lets a node run until it has to wait. `clock_ms` is the reading of its own clock.
    ///
    /// # Errors
    /// If the program cannot go on. The node's next input is then [`Input::Start`].
    fn turn(&self, node: NodeId, clock_ms: u64, input: &Input) -> Turn;
}

pub type Turn = Result<Vec<(Action, Line)>, (Stop, Line)>;

#[derive(Clone, Debug, Serialize)]
pub enum Input {
    /// Replaces the node's memory by a new one. Finding the `lines` of actions takes extra time.
    Start { nodes: u16, disk: Disk, wiped: bool, seed: [u32; 2], lines: bool },
    /// A client or a node calls a function. [`Action::Return`] repeats the `id`.
    Call { id: u32, call: Call },
    /// Ends the ask or the sleep with this `id`.
    Resume { id: u32, outcome: Outcome },
}

#[derive(Clone, Debug, Deserialize)]
pub enum Action {
    Ask {
        id: u32,
        to: NodeId,
        call: Call,
    },
    Sleep {
        id: u32,
        ms: u32,
    },
    Return {
        id: u32,
        outcome: Outcome,
    },
    /// Without a value, it deletes the key.
    Write {
        key: String,
        value: Value,
    },
    Log(String),
    /// An exception that no caller got.
    Uncaught(String),
    Advise(Advice),
    Show(Insight),
}

/// What a program has seen. Only the story needs it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Insight {
    /// A key of the node's own disk.
    Read(String),
    /// The function whose answers `atLeast` gives, and these answers.
    Gathered(String, Vec<(NodeId, Value)>),
    /// The name of a top-level variable, and its new value.
    Variable(String, String),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Call {
    pub name: String,
    pub args: Vec<Value>,
}

/// The result of a function, or the text of its exception.
pub type Outcome = Result<Value, String>;

/// A likely mistake. It is shown with a counterexample, and never decides a verdict.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Advice {
    UnknownFunction(String),
    UnknownNode(String),
    /// A promise was used as if it were its result.
    PromiseAsValue,
    /// As in `disk[key] = value`.
    PropertyOfDisk,
    /// As in `disk.put(key, value)`.
    UnknownOfDisk(String),
    /// A request has ended in the same turn in which it asked for this function.
    NotAwaited(String),
    /// A Map or a Set was copied as JSON, which made it `{}`.
    Collection(String),
    /// The program has its own variable `disk`.
    ShadowedDisk,
    /// A function without `return`, whose result is needed. The name is empty for a callback of `map`.
    NoReturn(String),
}

/// Why a program cannot go on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Stop {
    Syntax(String),
    /// An exception in the code outside of functions.
    Threw(String),
    Steps,
    Memory,
    Recursion,
    /// Too many asks and sleeps at once.
    Waits,
    /// Too many actions, or too many bytes in them.
    Flood,
    /// Too many bytes in one action.
    Size,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Content {
    Call(Call),
    /// With the name of the function.
    Return(String, Outcome),
}

/// A node's note in the trace.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Remark {
    Started(Disk),
    /// Its message follows in the trace, unless the node is its own receiver.
    Sends(Address, Content),
    Showed(Insight),
    Wrote(String, Value),
    /// An ask got no answer from this node, for this function.
    TimedOut(NodeId, String),
    Logged(String),
    Uncaught(String),
    Advised(Advice),
    Stopped(Stop),
}

impl Action {
    fn bytes(&self) -> usize {
        let of = |value: &Value| value.as_ref().map_or(1, String::len);
        match self {
            Self::Ask { call, .. } => call.name.len() + call.args.iter().map(of).sum::<usize>(),
            Self::Return { outcome: Ok(value), .. } => of(value),
            Self::Write { key, value } => key.len() + of(value),
            Self::Return { outcome: Err(text), .. }
            | Self::Show(Insight::Read(text) | Insight::Variable(_, text))
            | Self::Log(text)
            | Self::Uncaught(text)
            | Self::Advise(Advice::UnknownFunction(text) | Advice::UnknownNode(text)) => text.len(),
            Self::Sleep { .. } | Self::Advise(_) | Self::Show(_) => 0,
        }
    }
}
