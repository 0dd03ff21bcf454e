//! `ringscope tell`: sends lines of the scenario language to a running `ringscope serve`.

use std::io::{Read, Write};
use std::net::{Ipv4Addr, TcpStream};
use std::process::ExitCode;

use clap::Args;

use super::PORT;
use super::http::LINES;
use crate::api::is_region;
use crate::base::{Error, Result};

/// Lines of the scenario language, and the server that is to run them.
#[derive(Args)]
pub struct Tell {
    /// Port of the server.
    #[arg(long, default_value_t = PORT)]
    port: u16,
    /// Host name or address of the server.
    #[arg(long, default_value = "localhost", value_name = "NAME")]
    host: String,
    /// Region whose cluster gets the lines, if the server has one for each (`--regions apart`).
    #[arg(long)]
    region: Option<String>,
    /// Lines of the scenario language, each in quotes: 'crash B' 'in 5s "restart B"'
    #[arg(required = true)]
    lines: Vec<String>,
}

/// Sends lines, and prints their output.
pub fn tell(options: &Tell) -> ExitCode {
    let path = match &options.region {
        Some(region) if is_region(region) => format!("{LINES}?region={region}"),
        Some(region) => {
            eprintln!("ringscope: {region:?} cannot be a region, such as eu-central-1");
            return ExitCode::from(2);
        }
        None => LINES.to_owned(),
    };
    match ask(&options.host, options.port, &path, &options.lines.join("\n")) {
        Ok((true, shown)) => {
            out!("{shown}");
            ExitCode::SUCCESS
        }
        Ok((false, mistake)) => {
            eprint!("ringscope: {mistake}");
            ExitCode::FAILURE
        }
        Err(error) => {
            eprintln!("ringscope: {error}");
            ExitCode::from(2)
        }
    }
}

/// Sends the lines. Returns whether they succeeded, and the text of the response.
fn ask(host: &str, port: u16, path: &str, lines: &str) -> Result<(bool, String)> {
    let unreachable = |error: std::io::Error| {
        Error::refused(format!(
            "cannot reach {host}, port {port}: {error}. Start a cluster by: ringscope serve --port {port}"
        ))
    };
    let stream = match host {
        "localhost" => TcpStream::connect((Ipv4Addr::LOCALHOST, port)),
        _ => TcpStream::connect((host, port)),
    };
    let mut stream = stream.map_err(unreachable)?;
    let length = lines.len();
    // An IPv6 address is in brackets in this header.
    let host = if host.contains(':') { format!("[{host}]") } else { host.to_owned() };
    // In HTTP 1.0, the end of the connection ends the response.
    write!(
        stream,
        "POST {path} HTTP/1.0\r\nHost: {host}:{port}\r\nContent-Length: {length}\r\n\r\n{lines}"
    )
    .map_err(unreachable)?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer).map_err(unreachable)?;
    let (head, body) = answer
        .split_once("\r\n\r\n")
        .ok_or_else(|| Error::refused(format!("the server on port {port} is not ringscope")))?;
    Ok((head.split(' ').nth(1) == Some("200"), body.to_owned()))
}
