//! Binds the port, and prints the server's messages.

use std::io::{ErrorKind, Write};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener};

use ringscope_engine::base::{Error, Result};

/// The bound sockets of a server that does not answer yet.
pub struct Listening {
    pub listeners: Vec<TcpListener>,
    pub address: SocketAddr,
}

/// Listens on an address. Without one, listens on the loopback address of IPv4 and, if the machine
/// has it, of IPv6.
///
/// # Errors
/// If the port is taken.
pub fn listen(host: Option<IpAddr>, port: u16) -> Result<Listening> {
    let bind = |host: IpAddr, port: u16| {
        let listener = TcpListener::bind((host, port))?;
        listener.set_nonblocking(true)?;
        std::io::Result::Ok((listener.local_addr()?, listener))
    };
    let first = host.unwrap_or(Ipv4Addr::LOCALHOST.into());
    let (address, first) = bind(first, port).map_err(|error| {
        Error::refused(format!(
            "cannot listen on port {port}: {error}. Choose another one, such as --port 8001"
        ))
    })?;
    let port = address.port();
    let second = match host {
        Some(_) => None,
        None => match bind(Ipv6Addr::LOCALHOST.into(), port) {
            Ok((_, listener)) => Some(listener),
            Err(error) if error.kind() == ErrorKind::AddrInUse => {
                notice!(
                    "another program listens on [::1]:{port}: clients that ask for localhost may \
                     reach that one. Use 127.0.0.1, or another port"
                );
                None
            }
            // Not every machine has IPv6.
            Err(_) => None,
        },
    };
    Ok(Listening { listeners: [first].into_iter().chain(second).collect(), address })
}

/// Prints how to reach the server.
pub fn announce(address: SocketAddr, has_page: bool, has_keys: bool) {
    let (query, option) = if has_keys { ("?key=NAME", " --key NAME") } else { ("", "") };
    let port = address.port();
    say(&format!("DynamoDB's requests are answered on http://{address}"));
    if has_page {
        say(&format!("Watch them in the cluster: http://{address}/ringscope/{query}"));
    }
    if !address.ip().is_loopback() {
        say("Other machines can reach it: they can read and change everything in this cluster");
    }
    say(&format!(
        "Break a node from another terminal: ringscope tell --port {port}{option} 'crash B'"
    ));
}

/// Prints a line. Does nothing if the output was closed.
pub fn say(line: &str) {
    let _ = writeln!(std::io::stdout(), "{line}");
}
