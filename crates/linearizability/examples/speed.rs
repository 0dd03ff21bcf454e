//! Writes a history of clients on one register, and times its verdict:
//!
//! ```sh
//! cargo run --profile dist -p ringscope-linearizability --example speed -- \
//!     clients=20 operations=10000 values=5 unknown=2 stale=1 seed=1 file=history.log
//! ```
//!
//! `values=0` writes each value once; `unknown` is the share of writes without a response, in
//! percent; `stale=1` ends with a read of an old value. Without `file=`, nothing is written.

use std::collections::BTreeMap;

use ringscope_linearizability::{Budget, files, history};

fn main() {
    let given: BTreeMap<String, String> = std::env::args()
        .skip(1)
        .filter_map(|argument| argument.split_once('=').map(|(a, b)| (a.to_owned(), b.to_owned())))
        .collect();
    let number = |name: &str, usual: u64| {
        given.get(name).map_or(usual, |text| text.parse().expect("it is a number"))
    };
    let text = match given.get("read") {
        Some(file) => std::fs::read_to_string(file).expect("the file can be read"),
        None => log(number),
    };
    if let Some(file) = given.get("file") {
        std::fs::write(file, &text).expect("the file can be written");
    }
    #[allow(clippy::disallowed_types, reason = "this measures")]
    let clock = std::time::Instant::now();
    let calls = files::read(&text).expect("it is a history");
    let read = clock.elapsed();
    let seconds = number("timeout", 60);
    let is_over = || clock.elapsed().as_secs() >= seconds;
    let report = history::check(&calls, &mut Budget::until(&is_over));
    println!(
        "{} operations, linearizable: {:?}; read in {:.2?}, checked in {:.2?}",
        calls.len(),
        report.is_linearizable(),
        read,
        clock.elapsed() - read
    );
}

/// Returns a log in which each operation takes effect at a random time between its beginning and its
/// end.
fn log(number: impl Fn(&str, u64) -> u64) -> String {
    let (clients, operations) = (number("clients", 5), number("operations", 1_000));
    let (values, unknown) = (number("values", 5), number("unknown", 0));
    let mut seed = number("seed", 1);
    let mut below = |end: u64| {
        seed = seed.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let x = (seed ^ seed >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let x = (x ^ x >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        (x ^ x >> 31) % end
    };
    let mut times = Vec::new();
    for client in 0..clients {
        let mut now = 0;
        for _ in 0..operations / clients {
            let began = now + below(20);
            let at = began + below(100);
            now = at + 1 + below(100);
            times.push((at, began, now - 1, client));
        }
    }
    times.sort();
    let (mut value, mut unique) = (None, 0);
    let show = |value: Option<u64>| value.map_or("nil".to_owned(), |value| value.to_string());
    let mut lines: Vec<(u64, bool, String)> = Vec::new();
    // A client whose write has no response continues as another process, as in Jepsen.
    let mut processes: Vec<u64> = (0..clients).collect();
    for (_, began, ended, client) in times {
        unique += 1;
        let new = if values == 0 { unique } else { below(values) };
        let process = processes[client as usize];
        let (f, given, result, got) = match below(3) {
            0 => ("read", "nil".to_owned(), "ok", show(value)),
            1 => {
                value = Some(new);
                ("write", new.to_string(), "ok", new.to_string())
            }
            _ => {
                let from = match below(2) {
                    0 => value.unwrap_or(0),
                    _ => below(values.max(unique)),
                };
                let pair = format!("[{from} {new}]");
                let is_done = value == Some(from);
                value = if is_done { Some(new) } else { value };
                ("cas", pair.clone(), if is_done { "ok" } else { "fail" }, pair)
            }
        };
        let line = |kind: &str, value: &str| {
            format!("INFO  jepsen.util - {process}\t:{kind}\t:{f}\t{value}")
        };
        lines.push((began, false, line("invoke", &given)));
        if f != "read" && below(100) < unknown {
            lines.push((ended, true, line("info", ":timed-out")));
            processes[client as usize] += clients;
        } else {
            lines.push((ended, true, line(result, &got)));
        }
    }
    lines.sort_by_key(|(at, is_end, _)| (*at, *is_end));
    let mut text = String::new();
    for (.., line) in &lines {
        text += line;
        text.push('\n');
    }
    if number("stale", 0) > 0 {
        // Each value was overwritten long ago, or never written.
        text += "INFO  jepsen.util - s\t:invoke\t:write\t1000001\nINFO  jepsen.util - s\t:ok\t:write\t1000001\n";
        text +=
            "INFO  jepsen.util - s\t:invoke\t:read\tnil\nINFO  jepsen.util - s\t:ok\t:read\t1\n";
    }
    text
}
