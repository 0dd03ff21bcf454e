//! `cargo xtask`: sets up, builds, tests, measures and publishes this repository, in plain Rust.
//!
//! Each command is one file, named after it. They share [`project`] (paths, running programs),
//! [`setup`] (installing tools), [`page`] (building the page), [`manual`] (its HTML),
//! [`hosts`] (the service worker and
//! the page in one file) and [`server`] (a static file server). The commands that drive a browser
//! keep the browser side in `tests/e2e/*.mjs`; here is only what starts it.
//!
//! `xtask/start` starts this program, and `xtask/xz` compresses for it.
//!
//! No command needs a terminal or asks a question. None changes anything outside the repository and
//! the cache folder, except `rustup target add`, the folders of `include` and `publish`, and, for
//! the tests, `apt-get install` of missing programs.

mod bench;
mod bounded;
mod compress;
mod data;
mod dist;
mod e2e;
mod hosts;
mod include;
mod manual;
mod oldest_browsers;
mod package;
mod page;
mod play;
mod program;
mod project;
mod publish;
mod server;
mod setup;
mod table;
mod test;
mod tidy;
mod trunk;

use clap::{Parser, Subcommand};
use project::Project;
use std::path::PathBuf;
use std::process::ExitCode;

#[derive(Parser)]
#[command(name = "cargo xtask", about = "Build, run, test and measure Ringscope")]
struct Arguments {
    #[command(subcommand)]
    task: Task,
}

#[derive(Subcommand)]
enum Task {
    /// Install what is missing, build the page and serve it on this machine
    Play {
        /// The first port to try; a taken port gets the next free one
        #[arg(long, default_value_t = 8080)]
        port: u16,
        /// Build the page that is published: small and faster, but the build takes much longer
        #[arg(long)]
        release: bool,
        /// Build the page with little optimisation, which is the default
        #[arg(long, conflicts_with = "release")]
        quick: bool,
        /// Only build the page, into this folder
        #[arg(long, hide = true)]
        build_into: Option<PathBuf>,
    },
    /// Install what is missing and run every check and test
    Test(test::Options),
    /// Build the static files, page and JavaScript API, into dist/ and print their sizes
    Dist {
        /// Only the page in one file, dist/ringscope.html, without the JavaScript API
        #[arg(long)]
        single_file: bool,
        /// Build only the page, as `play` does: faster to build, but too large to publish
        #[arg(long, conflicts_with = "single_file")]
        quick: bool,
    },
    /// Build the packages of a release for this system into target/package and print their sizes
    Package {
        /// Take the page from dist/, which `cargo xtask dist` has built on any system
        #[arg(long)]
        keep_dist: bool,
    },
    /// Build the page that the program `ringscope` contains, into a folder: `build.rs` runs this
    Include { folder: PathBuf },
    /// Build the static files and copy them into a folder that a web server serves: once as the
    /// latest version, and once under the version's name, where they never change
    Publish { folder: PathBuf },
    /// Take screenshots of named states into target/shots (all of them if none is named);
    /// `manual` retakes the pictures in docs
    Shots { states: Vec<String> },
    /// Measure speed, memory and sizes, each beside its goal (all of them if none is named)
    Bench(bench::Options),
    /// Check import cycles, layers, browser dependencies, and the texts of each language
    Tidy,
    /// Update the translation catalogues in www/text: adds new texts without a translation
    Text,
    /// Regenerate the messages and pictures in www/opening from the engine and the page
    Opening,
    /// Build the page for Trunk, which runs this as its build hook
    Trunk {
        /// Build the page with both `dist` and Trunk, and compare the files
        #[arg(long)]
        compare: bool,
    },
    /// Rebuild the sample data in www/data from its npm package
    Data,
}

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    match Project::locate().and_then(|project| run(&project, arguments.task)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(project: &Project, task: Task) -> anyhow::Result<()> {
    match task {
        Task::Play { release, build_into: Some(to), .. } => play::build(project, release, &to),
        Task::Play { port, release, .. } => play::run(project, port, release),
        Task::Test(options) => test::run(project, &options),
        Task::Dist { quick: true, .. } => dist::quick(project),
        Task::Dist { single_file, .. } => dist::run(project, single_file),
        Task::Package { keep_dist } => package::run(project, keep_dist),
        Task::Include { folder } => include::run(project, &folder),
        Task::Publish { folder } => publish::run(project, &folder),
        Task::Shots { states } => e2e::shots(project, &states),
        Task::Bench(options) => bench::run(project, &options),
        Task::Tidy => tidy::run(project),
        Task::Text => tidy::write_texts(project),
        Task::Opening => e2e::opening(project),
        Task::Trunk { compare: true } => trunk::compare(project),
        Task::Trunk { compare: false } => trunk::build(project),
        Task::Data => data::run(project),
    }
}
