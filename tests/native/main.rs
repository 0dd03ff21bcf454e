//! Tests of the library and the command line, in a single program: each further one would link the
//! engine again.

#![cfg(not(target_arch = "wasm32"))]

mod age;
mod airports;
mod allocation;
mod assign;
mod campaign;
mod cli;
mod cures;
mod dockerfile;
mod endings;
mod endpoint;
mod figure8;
mod files;
mod fuzz;
mod lab;
mod leaders;
mod lessons;
mod limits;
mod manual;
mod memory;
mod metrics;
mod opening;
mod overload;
mod own_table;
mod page;
mod program;
mod projects;
mod properties;
mod protocols;
mod scenarios;
#[path = "../server/mod.rs"]
mod server;
#[path = "../compatibility/snapshot-3/files.rs"]
mod snapshot_3;
#[path = "../compatibility/snapshot-4/files.rs"]
mod snapshot_4;
mod snapshots;
#[path = "../sweep/mod.rs"]
mod sweep;
mod tables;
