//! The page that `ringscope` serves: with the cluster of `serve`, and alone with `play`.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use ringscope::sim::{ClusterConfig, World};
use ringscope_page::files::recording::Recording;
use ringscope_page::session::PageSession;

const PAGE: &str = "<!DOCTYPE html><html><head><title>Ringscope</title></head><body></body></html>";

/// A running program, and its port.
struct Running(Child, u16);

impl Running {
    fn start(arguments: &[&str]) -> Self {
        let mut command = Command::new(env!("CARGO_BIN_EXE_ringscope"));
        let mut child = command.args(arguments).stdout(Stdio::piped()).spawn().expect("it starts");
        let mut lines = BufReader::new(child.stdout.take().expect("it is piped")).lines();
        let address = lines
            .by_ref()
            .find_map(|line| Some(line.expect("text").split_once("127.0.0.1:")?.1.to_owned()));
        let address = address.expect("it says where it listens");
        let port = address.trim_end_matches('/').parse().expect("a port");
        // The program goes on to print.
        std::thread::spawn(move || lines.for_each(drop));
        Self(child, port)
    }

    /// Sends a request, and returns the beginning of the response.
    fn ask(&self, request: &str, headers: &str, body: &str) -> String {
        let mut stream = TcpStream::connect(("127.0.0.1", self.1)).expect("it listens");
        let length = body.len();
        write!(stream, "{request} HTTP/1.0\r\n{headers}Content-Length: {length}\r\n\r\n{body}")
            .expect("it reads");
        // The feed never ends, but it begins with more than 512 bytes.
        let most = if request.ends_with("/live") { 512 } else { 8_192 };
        let mut response = vec![0; most];
        let mut read = 0;
        while let Ok(more @ 1..) = stream.read(&mut response[read..]) {
            read += more;
        }
        String::from_utf8_lossy(&response[..read]).into_owned()
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        drop(self.0.kill());
        drop(self.0.wait());
    }
}

fn folder(name: &str) -> PathBuf {
    let folder = std::env::temp_dir().join(format!("ringscope-{name}-{}", std::process::id()));
    // An earlier run can have had the same process id.
    drop(fs::remove_dir_all(&folder));
    fs::create_dir_all(&folder).expect("a folder");
    fs::write(folder.join("page.html"), PAGE).expect("a file");
    folder
}

#[test]
fn regions_can_have_clusters_of_their_own() {
    let folder = folder("regions");
    let (page, state) = (folder.join("page.html"), folder.join("tables.state"));
    let [page, state_text] = [&page, &state].map(|path| path.to_str().expect("a plain path"));
    let arguments = ["serve", "--port=0", "--regions=apart", "--page", page, "--state", state_text];
    let server = Running::start(&arguments);
    let here = format!("Host: localhost:{}\r\n", server.1);
    let tables = |region: &str| {
        let headers = format!(
            "{here}Authorization: AWS4-HMAC-SHA256 Credential=key/20260101/{region}/dynamodb/aws4_request, \
             SignedHeaders=host, Signature=00\r\nX-Amz-Date: 20260101T000000Z\r\n\
             X-Amz-Target: DynamoDB_20120810.ListTables\r\nContent-Type: application/x-amz-json-1.0\r\n"
        );
        let response = server.ask("POST /", &headers, "{}");
        response.split("\r\n\r\n").nth(1).expect("a body").to_owned()
    };
    let create = "table Orders id";
    let created = server.ask("POST /ringscope?region=eu-central-1", &here, create);
    assert!(created.starts_with("HTTP/1.0 200"), "{created}");
    assert_eq!(tables("eu-central-1"), r#"{"TableNames":["Orders"]}"#);
    assert_eq!(tables("us-east-1"), r#"{"TableNames":[]}"#);
    assert!(folder.join("tables.eu-central-1.state").exists());
    let shown = server.ask("GET /ringscope/?region=eu-central-1", &here, "");
    assert!(shown.contains("live?region=eu-central-1"), "{shown}");
}

#[test]
fn a_foreign_web_page_can_neither_read_nor_delete_a_table() {
    let server = Running::start(&["serve", "--port=0", "--allow-origin=https://app.example.org"]);
    let here = format!("Host: localhost:{}\r\n", server.1);
    server.ask("POST /ringscope", &here, "table Orders id");
    let call = |method: &str, origin: &str, operation: &str| {
        let headers = format!(
            "{here}Origin: {origin}\r\nContent-Type: application/x-amz-json-1.0\r\n\
             X-Amz-Target: DynamoDB_20120810.{operation}\r\nX-Amz-Date: 20260101T000000Z\r\n\
             Authorization: AWS4-HMAC-SHA256 Credential=a/20260101/us-east-1/dynamodb/aws4_request, \
             SignedHeaders=host, Signature=0\r\n"
        );
        server.ask(&format!("{method} /"), &headers, r#"{"TableName":"Orders"}"#)
    };
    for origin in ["https://example.org", "null"] {
        for method in ["OPTIONS", "POST"] {
            let refused = call(method, origin, "DeleteTable");
            assert!(refused.starts_with("HTTP/1.0 403"), "{refused}");
            assert!(refused.contains("--allow-origin") && !refused.contains("access-control"));
        }
    }
    for origin in ["https://app.example.org", "http://localhost:5173"] {
        let read = call("POST", origin, "Scan");
        assert!(read.starts_with("HTTP/1.0 200"), "{read}");
        assert!(read.contains(&format!("access-control-allow-origin: {origin}\r\n")), "{read}");
    }
}

#[test]
fn a_server_shows_its_cluster_to_its_own_page_alone() {
    let folder = folder("serve");
    let (page, runs) = (folder.join("page.html"), folder.join("runs"));
    let [page, runs_text] = [&page, &runs].map(|path| path.to_str().expect("a plain path"));
    let server = Running::start(&["serve", "--port=0", "--page", page, "--record", runs_text]);
    let here = format!("Host: localhost:{}\r\n", server.1);
    let shown = server.ask("GET /ringscope/", &here, "");
    assert!(shown.contains("ringscope-live") && shown.contains("<title>Ringscope"), "{shown}");
    assert!(shown.contains("content-security-policy: frame-ancestors 'self'"), "{shown}");
    assert!(server.ask("GET /ringscope", &here, "").contains("location: /ringscope/"));
    let feed = server.ask("GET /ringscope/live", &here, "");
    assert!(feed.starts_with("HTTP/1.0 200") && feed.contains("RINGSCOP"), "{feed}");

    let foreign = format!("{here}Origin: https://example.org\r\n");
    for headers in ["Host: example.org\r\n", &foreign] {
        for path in ["/ringscope/", "/ringscope/live"] {
            let refused = server.ask(&format!("GET {path}"), headers, "");
            assert!(refused.starts_with("HTTP/1.0 403"), "{refused}");
        }
    }

    let lines = "reset\nput Notes n '{}'\nrecord a test/1";
    let response = server.ask("POST /ringscope", &here, lines);
    assert!(response.contains("a-test-1.ringscope"), "{response}");
    let recording = fs::read(runs.join("a-test-1.ringscope")).expect("it was written");
    assert!(recording.starts_with(b"RINGRUN1"));
    assert!(
        String::from_utf8_lossy(&recording).contains("put Notes n"),
        "the recording starts after the reset"
    );
    drop(fs::remove_dir_all(folder));
}

#[test]
fn the_recording_of_a_restarted_server_is_exact() {
    let folder = folder("restart");
    let (state, runs) = (folder.join("state"), folder.join("runs"));
    let [state, runs_text] = [&state, &runs].map(|path| path.to_str().expect("a plain path"));
    for line in ["put Notes first '{}'", "put Notes second '{}'\nrecord all"] {
        let arguments = ["serve", "--port=0", "--state", state, "--record", runs_text];
        let server = Running::start(&arguments);
        let here = format!("Host: localhost:{}\r\n", server.1);
        assert!(server.ask("POST /ringscope", &here, line).starts_with("HTTP/1.0 200"));
    }
    let recording = fs::read(runs.join("all.ringscope")).expect("it was written");
    let mut session = PageSession::new(World::new(ClusterConfig::default()).expect("a cluster"));
    let mut recording = Recording::read(&recording).expect("it is whole");
    while !recording.go_on(&mut || true) {}
    assert_eq!(recording.show(&mut session), None, "the run differs from the recorded one");
    assert_eq!(session.world().summary().items, 2);
    drop(fs::remove_dir_all(folder));
}

#[test]
fn the_page_can_be_played_alone() {
    let folder = folder("play");
    let page = folder.join("page.html");
    let page = page.to_str().expect("a plain path");
    let server = Running::start(&["play", "--port=0", "--page", page]);
    assert!(server.ask("GET /", "", "").ends_with(PAGE));
    let mut other = Command::new(env!("CARGO_BIN_EXE_ringscope"));
    let refused = other.args(["play", "--page", "Cargo.toml"]).output().expect("it starts");
    assert!(!refused.status.success());
    assert!(String::from_utf8_lossy(&refused.stderr).contains("is not Ringscope's page"));
    drop(fs::remove_dir_all(folder));
}
