//! Files, lines and requests from the commits e3afa22, 59907c1c, 77c48607, 08ea4a00 and d1764a16
//! and from each release, which every later version must open, run and answer. Later ones are in a
//! folder with their name.
//!
//! `docs/compatibility.md` lists the promises. Do not change a file in `tests/compatibility` to
//! make a test pass: a later format gets files of its own beside the old ones.

#![cfg(not(target_arch = "wasm32"))]

#[path = "compatibility/08ea4a00/challenges.rs"]
mod challenges_08ea4a00;
#[path = "compatibility/cluster.rs"]
mod cluster;
#[path = "compatibility/commands.rs"]
mod commands;
#[path = "compatibility/08ea4a00/files.rs"]
mod files_08ea4a00;
#[path = "compatibility/0.2.0/files.rs"]
mod files_0_2_0;
#[path = "compatibility/0.3.0/files.rs"]
mod files_0_3_0;
#[path = "compatibility/0.4.0/files.rs"]
mod files_0_4_0;
#[path = "compatibility/0.5.0/files.rs"]
mod files_0_5_0;
#[path = "compatibility/0.6.0/files.rs"]
mod files_0_6_0;
#[path = "compatibility/0.7.0/files.rs"]
mod files_0_7_0;
#[path = "compatibility/59907c1c/files.rs"]
mod files_59907c1c;
#[path = "compatibility/77c48607/files.rs"]
mod files_77c48607;
#[path = "compatibility/d1764a16/files.rs"]
mod files_d1764a16;
#[path = "compatibility/homework-1/grades.rs"]
mod homework_1;
#[path = "compatibility/homework-2/grades.rs"]
mod homework_2;
#[path = "compatibility/lesson.rs"]
mod lesson;
#[path = "compatibility/lines.rs"]
mod lines;
#[path = "compatibility/links.rs"]
mod links;
#[path = "compatibility/link-4/links.rs"]
mod links_4;
#[path = "compatibility/offered.rs"]
mod offered;
#[path = "compatibility/08ea4a00/page.rs"]
mod page_08ea4a00;
#[path = "compatibility/77c48607/page.rs"]
mod page_77c48607;
#[path = "compatibility/d1764a16/page.rs"]
mod page_d1764a16;
#[path = "compatibility/program.rs"]
mod program;
#[path = "compatibility/serve.rs"]
mod serve;
mod server;
#[path = "compatibility/state.rs"]
mod state;
#[path = "compatibility/storage.rs"]
mod storage;

use std::path::{Path, PathBuf};

/// Returns the path of a file in `tests/compatibility`.
fn kept(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/compatibility").join(name)
}

fn read(name: &str) -> String {
    std::fs::read_to_string(kept(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// Returns the path for a temporary file of a test.
fn own(name: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("compatibility-{name}"));
    let _ = std::fs::remove_file(&path);
    path
}
