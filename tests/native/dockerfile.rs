//! The `Dockerfile`, line by line, for machines without a container engine. With one,
//! `cargo xtask test --only docker` builds and runs the image.

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};

const DOCKERFILE: &str = include_str!("../../Dockerfile");
const IGNORED: &str = include_str!("../../.dockerignore");
const MANIFEST: &str = include_str!("../../Cargo.toml");
const PACKAGE: &str = include_str!("../../package.json");
const PROGRAM: &str = env!("CARGO_BIN_EXE_ringscope");

fn instructions() -> impl Iterator<Item = &'static str> {
    DOCKERFILE.lines().filter(|line| !line.is_empty() && !line.starts_with('#'))
}

/// Whether `COPY` finds this file or folder of the repository.
fn is_in_context(path: &str) -> bool {
    let exists = Path::new(env!("CARGO_MANIFEST_DIR")).join(path).exists();
    exists && !IGNORED.lines().any(|ignored| Path::new(path).starts_with(ignored))
}

fn entry_point() -> Vec<String> {
    let words = instructions().find_map(|line| line.strip_prefix("ENTRYPOINT "));
    serde_json::from_str(words.expect("it is there")).expect("JSON, since the image has no shell")
}

#[test]
fn each_line_fits_the_repository_and_the_other_lines() {
    let mut lines = instructions();
    let mut next = |start: &str| {
        let line = lines.next().unwrap_or_else(|| panic!("{start} is missing"));
        line.strip_prefix(start).unwrap_or_else(|| panic!("expected {start}, found {line}"))
    };

    let debian = next(&format!("FROM rust:{}-slim-", env!("CARGO_PKG_RUST_VERSION")));
    let (debian, stage) = debian.split_once(" AS ").expect("the stage has a name");
    let target = next("RUN rustup target add ");
    assert!(include_str!("../../build.rs").contains(&format!("TARGET: &str = \"{target}\"")));
    let node = PACKAGE.split_once(r#""node": ">="#).and_then(|(_, rest)| rest.split('"').next());
    let image = format!("node:{}-{debian}-slim", node.expect("package.json names Node's version"));
    assert_eq!(next("COPY --from="), format!("{image} /usr/local /usr/local"));
    assert_eq!(next("RUN "), "npm --version");
    assert_ne!(next("WORKDIR /"), "");
    assert_eq!(next("COPY "), ". .");
    let sources = "Cargo.toml Cargo.lock build.rs benches crates docs examples index.html lessons \
                   package.json package-lock.json src www xtask";
    for source in sources.split(' ') {
        assert!(is_in_context(source), "{source}");
    }
    let root = next("RUN cargo install --locked --path . --profile dist --features page --root ");
    assert!(MANIFEST.contains("\npage = ["));

    // The program does not start with an older C library than it was linked with.
    let release = next("FROM gcr.io/distroless/cc-debian").strip_suffix(":nonroot");
    assert_eq!((debian, release), ("trixie", Some("13")));
    let program = next(&format!("COPY --from={stage} {root}/bin/ringscope "));
    let (licences, folder) = next("COPY ").rsplit_once(' ').expect("files and a destination");
    assert!(licences.split(' ').all(is_in_context) && folder.ends_with('/'));
    assert!(next("USER ").split(':').all(|id| id.parse::<u32>().is_ok_and(|id| id != 0)));
    let help = Command::new(PROGRAM).args(["serve", "-h"]).output().expect("the program starts");
    let help = String::from_utf8(help.stdout).expect("it is text");
    let port = help.split_once("--port").and_then(|(_, rest)| rest.split_once("[default: "));
    assert!(port.expect("it has a default").1.starts_with(&format!("{}]", next("EXPOSE "))));
    assert_eq!(next("HEALTHCHECK --interval=5s CMD "), format!(r#"["{program}", "health"]"#));
    next("ENTRYPOINT ");
    assert_eq!(entry_point(), [program, "serve", "--host", "0.0.0.0"]);
    assert_eq!(lines.next(), None);
}

#[test]
fn the_entry_point_serves_with_further_options() {
    // On the loopback address, so that the test does not open a server to other machines.
    let arguments = entry_point().into_iter().skip(1).map(|it| it.replace("0.0.0.0", "127.0.0.1"));
    let mut serve = Command::new(PROGRAM);
    serve.args(arguments).args(["--port", "0", "--nodes", "3"]).stdout(Stdio::piped());
    let mut server = serve.spawn().expect("the program starts");
    let mut line = String::new();
    let read = BufReader::new(server.stdout.take().expect("it is piped")).read_line(&mut line);
    let port = line.trim_end().rsplit(':').next().unwrap_or_default();
    let told = Command::new(PROGRAM).args(["tell", "--port", port, "nodes"]).output();
    let health =
        || Command::new(PROGRAM).args(["health", "--port", port]).output().ok()?.status.code();
    let while_up = health();
    server.kill().and_then(|()| server.wait()).expect("the server ends");
    assert_eq!([while_up, health()], [Some(0), Some(1)]);
    read.expect("it prints its address");
    let nodes = String::from_utf8(told.expect("the program starts").stdout).expect("it is text");
    assert_eq!(nodes.matches(" up,").count(), 3, "{line}{nodes}");
}
