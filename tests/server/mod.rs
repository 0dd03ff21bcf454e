//! Starts `ringscope serve` for a test, and sends it requests.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::{Child, ChildStdout, Command, Stdio};

use serde_json::{Value, json};

/// A running `ringscope serve`, which is killed at the end.
pub struct Server {
    child: Child,
    /// Stays open as long as the program may print.
    _output: BufReader<ChildStdout>,
    pub port: u16,
}

/// The connection of one client, which stays open between its requests.
pub struct Connection(BufReader<TcpStream>);

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

impl Server {
    /// Starts the program on a free port.
    pub fn start(arguments: &[&str]) -> Self {
        let mut command = Command::new(env!("CARGO_BIN_EXE_ringscope"));
        command.args(["serve", "--port", "0"]).args(arguments).stdout(Stdio::piped());
        let mut child = command.spawn().expect("the program starts");
        let mut output = BufReader::new(child.stdout.take().expect("it was piped"));
        let address = |line: String| {
            let (_, port) = line.split_once("http://127.0.0.1:")?;
            port.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
        };
        let port = output.by_ref().lines().map_while(Result::ok).find_map(address);
        Self { child, _output: output, port: port.expect("it prints where it listens") }
    }

    pub fn connect(&self) -> Connection {
        let stream = TcpStream::connect(("127.0.0.1", self.port)).expect("it listens");
        stream.set_nodelay(true).expect("it is open");
        Connection(BufReader::new(stream))
    }

    pub fn try_send(&self, operation: &str, input: &Value) -> (u16, Value) {
        self.connect().send(operation, input)
    }

    pub fn send(&self, operation: &str, input: &Value) -> Value {
        let (status, output) = self.try_send(operation, input);
        assert_eq!(status, 200, "{operation}: {output}");
        output
    }

    /// Sends lines of the scenario language.
    pub fn tell(&self, lines: &str) -> (u16, String) {
        self.connect().tell(lines)
    }
}

impl Connection {
    /// Sends a request, and returns the status and the body of the response.
    fn post(&mut self, path: &str, headers: &str, body: &str) -> (u16, String) {
        let (port, length) = (self.0.get_ref().peer_addr().expect("it is open").port(), body.len());
        let head = format!(
            "POST {path} HTTP/1.1\r\nHost: localhost:{port}\r\nContent-Length: {length}\r\n{headers}\r\n"
        );
        self.0.get_mut().write_all((head + body).as_bytes()).expect("it reads");
        let lines = self.0.by_ref().lines().map(|line| line.expect("it answers"));
        let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
        let status = head.first().and_then(|line| line.split(' ').nth(1)?.parse().ok());
        let length = head.iter().find_map(|line| {
            line.to_ascii_lowercase().strip_prefix("content-length: ")?.parse().ok()
        });
        let mut body = vec![0; length.expect("a length")];
        self.0.read_exact(&mut body).expect("it answers");
        (status.expect("a status"), String::from_utf8(body).expect("text"))
    }

    pub fn tell(&mut self, lines: &str) -> (u16, String) {
        self.post("/ringscope", "", lines)
    }

    pub fn send(&mut self, operation: &str, input: &Value) -> (u16, Value) {
        self.send_as("any", "us-east-1", operation, input)
    }

    /// Sends a request as SDKs do, with an access key.
    pub fn send_as(
        &mut self,
        key: &str,
        region: &str,
        operation: &str,
        input: &Value,
    ) -> (u16, Value) {
        let is_of_streams = ["ListStreams", "DescribeStream", "GetShardIterator", "GetRecords"]
            .contains(&operation);
        let service = if is_of_streams { "DynamoDBStreams" } else { "DynamoDB" };
        let headers = format!(
            "Content-Type: application/x-amz-json-1.0\r\nX-Amz-Target: {service}_20120810.{operation}\r\n\
             X-Amz-Date: 20261222T000000Z\r\nAuthorization: AWS4-HMAC-SHA256 Credential={key}/20261222/\
             {region}/dynamodb/aws4_request, SignedHeaders=host, Signature=any\r\n"
        );
        let (status, body) = self.post("/", &headers, &input.to_string());
        (status, serde_json::from_str(&body).unwrap_or_else(|_| panic!("{body}")))
    }
}

/// Returns the input of CreateTable for a table `Plain` with the partition key `id`.
pub fn table() -> Value {
    json!({
        "TableName": "Plain",
        "BillingMode": "PAY_PER_REQUEST",
        "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
        "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
    })
}
