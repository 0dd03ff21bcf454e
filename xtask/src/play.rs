//! `cargo xtask play`: builds the page and serves it on this machine, also from a fresh clone.
//!
//! Each running `play` has a folder of its own in `target/play`, so no other build changes the
//! files that it serves.

use crate::page::Build;
use crate::project::{Project, empty};
use crate::server::Server;
use crate::{hosts, page, setup};
use anyhow::{Context, Result, ensure};
use std::fs::{self, File, TryLockError};
use std::path::Path;
use std::process::Command;

pub fn build(project: &Project, is_release: bool, folder: &Path) -> Result<()> {
    let how = if is_release { Build::Release } else { Build::Quick };
    setup::for_page(project, how)?;
    page::build_into(project, how, folder)?;
    hosts::remove_worker(&project.at("www"), folder)
}

pub fn run(project: &Project, port: u16, is_release: bool) -> Result<()> {
    // Another process builds, because the allocator would keep the build's gigabytes while this one serves.
    let (server, _lock) = prepare(project, port, |folder| {
        let mut build = Command::new(std::env::current_exe()?);
        build.args(["play", "--build-into"]).arg(folder).args(is_release.then_some("--release"));
        ensure!(build.status()?.success(), "the page did not build");
        Ok(())
    })?;
    println!("\nRingscope is at {}  (Ctrl-C stops it)", server.address());
    server.serve()
}

/// Builds into the first folder that no other `play` uses. Returns its server, and the lock that
/// reserves the folder.
fn prepare(
    project: &Project,
    port: u16,
    build: impl FnOnce(&Path) -> Result<()>,
) -> Result<(Server, File)> {
    let parent = project.at("target/play");
    fs::create_dir_all(&parent).with_context(|| format!("making {parent:?}"))?;
    let mut number = 1;
    let lock = loop {
        let path = parent.join(format!("{number}.lock"));
        let lock = File::create(&path).with_context(|| format!("creating {path:?}"))?;
        match lock.try_lock() {
            Ok(()) => break lock,
            Err(TryLockError::WouldBlock) => number += 1,
            Err(error) => return Err(error).with_context(|| format!("locking {path:?}")),
        }
    };
    let folder = parent.join(number.to_string());
    empty(&folder)?;
    build(&folder)?;
    Ok((Server::bind(&folder, "/", port)?, lock))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::server::tests::client;

    #[test]
    fn other_builds_leave_the_served_files_alone() {
        let root = std::env::temp_dir().join(format!("ringscope-play-{}", std::process::id()));
        let project =
            Project { cache: root.join("cache"), packages: root.join("node_modules"), root };
        let play = |text: &str| {
            let build = |folder: &Path| Ok(fs::write(folder.join("index.html"), text)?);
            let (server, lock) = prepare(&project, 0, build).unwrap();
            (client(server), lock)
        };
        let (first, first_lock) = play("first");
        let (second, second_lock) = play("second");
        page::empty_dist(&project).unwrap();
        assert!(first("/").ends_with("\r\n\r\nfirst"));
        assert!(second("/").ends_with("\r\n\r\nsecond"));
        drop((first_lock, second_lock));
        fs::remove_dir_all(&project.root).unwrap();
    }
}
