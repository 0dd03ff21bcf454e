//! The table of functions that the page once loaded later.

use crate::base::{ClientId, Result};
use crate::scenario::{self, Line};
use crate::sim::Command;
use ringscope_page::inspector::Inspected;
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Done, FollowUp, PageSession};

pub struct Late {
    pub act: fn(&mut PageSession, &str) -> Result<FollowUp>,
    pub carry_out: fn(&mut PageSession, &Line, ClientId) -> Result<Done>,
    pub command_line: fn(&Command) -> String,
    pub line_text: fn(&Line) -> String,
    pub inspect: fn(&PageSession, Option<&Selection>) -> Option<Inspected>,
}

pub fn loaded() -> Option<&'static Late> {
    Some(&Late {
        act: PageSession::act,
        carry_out: PageSession::carry_out_any,
        command_line: scenario::command_line,
        line_text: Line::to_string,
        inspect: Inspected::of,
    })
}

#[cfg(target_arch = "wasm32")]
pub async fn load() -> Result<()> {
    Ok(())
}
