//! Benchmarks of DynamoDB's protocol, for `ringscope serve` and other servers. Prints one JSON line
//! per row.
//!
//! `cargo bench -p ringscope --bench serve -- [ROW…]` measures the rows named, or all. Each server is a process
//! of its own, with 16 connections that have one request outstanding each. The servers take turns,
//! so that other work on the machine affects all of them. The client writes to plain sockets,
//! because an HTTP client would be slower than the servers.
//!
//! Processor time is that of the server's process, as Linux reports it.

#![expect(clippy::disallowed_types, reason = "what is measured here is wall time")]

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use axum::Router;
use axum::serve::ListenerExt;

const CONNECTIONS: usize = 16;
/// Requests of one kind that a server answers in each turn.
const REQUESTS: usize = 20_000;
const TURNS: usize = 5;
/// Length of a clock tick in µs. `/proc` counts processor time in ticks.
const TICK: f64 = 10_000.0;
/// Name of the server that this program itself provides, whose response is always the same.
const CONSTANT: &str = "constant";
/// Our server, while a page follows its cluster.
const WATCHED: &str = "watched";

const TABLE: &str = r#"{"TableName":"Bench","BillingMode":"PAY_PER_REQUEST",
    "AttributeDefinitions":[{"AttributeName":"id","AttributeType":"S"}],
    "KeySchema":[{"AttributeName":"id","KeyType":"HASH"}]}"#;

fn main() {
    let words: Vec<String> = std::env::args().skip(1).filter(|word| word != "--bench").collect();
    if let [server, port] = &words[..]
        && server == CONSTANT
    {
        return answer_a_constant(port);
    }
    let is_wanted = |row: &str| words.is_empty() || words.iter().any(|word| word == row);
    let rows = |server: &str| {
        let kinds = ["put", "get"].into_iter().flat_map(|kind| [(kind, "cpu"), (kind, "rate")]);
        let dot = if server.is_empty() { "" } else { "." };
        kinds
            .map(|(kind, figure)| format!("serve.{kind}.{figure}{dot}{server}"))
            .collect::<Vec<_>>()
    };
    let servers = ["", WATCHED, "dynalite", "dynoxide", CONSTANT];
    let wanted = servers.into_iter().filter(|name| rows(name).iter().any(|row| is_wanted(row)));
    let mut servers: Vec<(Vec<String>, Server)> =
        wanted.map(|name| (rows(name), Server::start(name))).collect();
    let mut figures: BTreeMap<String, Vec<f64>> = BTreeMap::new();
    for turn in 0..TURNS {
        for (rows, server) in &mut servers {
            server.connect();
            let put = server.time(|number| request("PutItem", &item(turn, number)));
            let get = server.time(|number| request("GetItem", &key(turn, number)));
            let measured = [put.cpu, put.rate, get.cpu, get.rate];
            for (row, value) in rows.iter().zip(measured) {
                figures.entry(row.clone()).or_default().push(value);
            }
        }
    }
    for (row, mut values) in figures.into_iter().filter(|(row, _)| is_wanted(row)) {
        values.sort_by(f64::total_cmp);
        let [least, median, greatest] =
            [values[0], values[TURNS / 2], values[TURNS - 1]].map(|it| (it * 10.0).round() / 10.0);
        let unit = if row.contains(".cpu") { "µs" } else { "requests/s" };
        let spread = [least, greatest];
        println!(
            "{}",
            serde_json::json!({"row": row, "value": median, "unit": unit, "spread": spread})
        );
    }
}

/// Returns an item of 100 bytes, as DynamoDB counts them, with a key of its own.
fn item(turn: usize, number: usize) -> String {
    let text = "x".repeat(86);
    format!(
        r#"{{"TableName":"Bench","Item":{{"id":{{"S":"{turn}{number:07}"}},"text":{{"S":"{text}"}}}}}}"#
    )
}

fn key(turn: usize, number: usize) -> String {
    format!(r#"{{"TableName":"Bench","Key":{{"id":{{"S":"{turn}{number:07}"}}}}}}"#)
}

fn request(operation: &str, body: &str) -> Vec<u8> {
    let signature = "AWS4-HMAC-SHA256 Credential=a/20260101/us-east-1/dynamodb/aws4_request, \
        SignedHeaders=host;x-amz-date, Signature=a";
    format!(
        "POST / HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/x-amz-json-1.0\r\n\
         X-Amz-Target: DynamoDB_20120810.{operation}\r\nX-Amz-Date: 20260101T000000Z\r\n\
         Authorization: {signature}\r\nContent-Length: {}\r\n\r\n{body}",
        body.len()
    )
    .into_bytes()
}

/// A server in a process of its own.
struct Server {
    process: Child,
    address: SocketAddr,
    connections: Vec<BufReader<TcpStream>>,
}

/// Processor time per request in µs, and requests per second of wall time.
struct Figures {
    cpu: f64,
    rate: f64,
}

impl Server {
    fn start(name: &str) -> Self {
        let own = std::env::current_exe().expect("this program is a file");
        let dynoxide = || std::env::var_os("DYNOXIDE").expect("DYNOXIDE names the program");
        let (program, arguments) = match name {
            "" | WATCHED => {
                (env!("CARGO_BIN_EXE_ringscope").into(), ["serve", "--port"].as_slice())
            }
            "dynalite" => ("node".into(), ["tests/clients/peer.mjs"].as_slice()),
            "dynoxide" => (dynoxide(), ["serve", "--port"].as_slice()),
            _ => (own.into_os_string(), [CONSTANT].as_slice()),
        };
        let address = free_address();
        let mut command = Command::new(program);
        command.args(arguments).arg(address.port().to_string());
        let process = command.stdout(Stdio::null()).stderr(Stdio::null()).spawn();
        let process = process.unwrap_or_else(|error| panic!("{command:?}: {error}"));
        let mut server = Self { process, address, connections: Vec::new() };
        server.connect();
        server.ask_until_done("CreateTable", TABLE);
        server.ask_until_done("PutItem", &item(TURNS, 0));
        if name == WATCHED {
            let mut page = connect(address);
            let host = format!("Host: {address}");
            write!(page, "GET /ringscope/live HTTP/1.1\r\n{host}\r\n\r\n").expect("it listens");
            // A page reads the whole feed. Displaying it takes no time of the server.
            std::thread::spawn(move || std::io::copy(&mut page, &mut std::io::sink()));
        }
        server
    }

    /// Opens new connections. Node closes those that are idle while other servers take their turns.
    fn connect(&mut self) {
        self.connections =
            (0..CONNECTIONS).map(|_| BufReader::new(connect(self.address))).collect();
    }

    /// Repeats a request until the server accepts it, for up to 10 s.
    fn ask_until_done(&mut self, operation: &str, body: &str) {
        let connection = &mut self.connections[0];
        for _ in 0..100 {
            connection.get_mut().write_all(&request(operation, body)).expect("it listens");
            if answer(connection) == 200 {
                return;
            }
            std::thread::sleep(Duration::from_millis(100));
        }
        panic!("{operation} is refused");
    }

    fn time(&mut self, request: impl Fn(usize) -> Vec<u8>) -> Figures {
        let requests: Vec<Vec<u8>> = (0..REQUESTS).map(request).collect();
        let before = self.processor_time();
        let begin = Instant::now();
        for (number, request) in requests.iter().enumerate() {
            let connection = &mut self.connections[number % CONNECTIONS];
            if number >= CONNECTIONS {
                assert_eq!(answer(connection), 200);
            }
            connection.get_mut().write_all(request).expect("it listens");
        }
        for connection in &mut self.connections {
            assert_eq!(answer(connection), 200);
        }
        let (elapsed, used) = (begin.elapsed().as_secs_f64(), self.processor_time() - before);
        Figures { cpu: used / REQUESTS as f64, rate: REQUESTS as f64 / elapsed }
    }

    /// Returns the processor time that the process has used, in µs (proc(5), `/proc/pid/stat`,
    /// fields 14 and 15).
    fn processor_time(&self) -> f64 {
        let stat = std::fs::read_to_string(format!("/proc/{}/stat", self.process.id()));
        let stat = stat.expect("Linux lists its processes");
        let (_, fields) = stat.rsplit_once(") ").expect("the name is in parentheses");
        let ticks =
            fields.split(' ').skip(11).take(2).map(|it| it.parse::<f64>().expect("a number"));
        ticks.sum::<f64>() * TICK
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        drop(self.process.kill());
        drop(self.process.wait());
    }
}

/// Returns an address with a free port.
fn free_address() -> SocketAddr {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("there are free ports");
    listener.local_addr().expect("it listens")
}

/// Connects as soon as the server listens.
fn connect(address: SocketAddr) -> TcpStream {
    for _ in 0..200 {
        if let Ok(stream) = TcpStream::connect(address) {
            stream.set_nodelay(true).expect("it is connected");
            return stream;
        }
        std::thread::sleep(Duration::from_millis(50));
    }
    panic!("no server listens on {address}");
}

/// Reads one response and returns its status.
fn answer(connection: &mut BufReader<TcpStream>) -> u16 {
    let (mut status, mut length, mut line) = (None, 0, String::new());
    loop {
        line.clear();
        connection.read_line(&mut line).expect("it answers");
        let text = line.trim_end();
        if text.is_empty() {
            break;
        }
        if status.is_none() {
            status = text.split(' ').nth(1).and_then(|status| status.parse().ok());
        } else if let Some((name, value)) = text.split_once(':')
            && name.eq_ignore_ascii_case("content-length")
        {
            length = value.trim().parse().expect("a number");
        }
    }
    let mut body = vec![0; length];
    connection.read_exact(&mut body).expect("it answers in full");
    status.expect("a response begins with its status")
}

/// Serves with the same HTTP library as `ringscope serve`, but answers every request with `{}`.
fn answer_a_constant(port: &str) {
    let port: u16 = port.parse().expect("a port");
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.expect("the system has what it takes").block_on(async {
        let listener = tokio::net::TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await;
        let listener = listener.expect("the port is free");
        let listener = listener.tap_io(|stream| drop(stream.set_nodelay(true)));
        let app = Router::new().fallback(|_: axum::body::Bytes| async { "{}" });
        axum::serve(listener, app).await.expect("it serves until it is killed");
    });
}
