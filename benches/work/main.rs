//! Benchmarks in instructions, which repeat where times vary. Prints one JSON line per row.
//!
//! `cargo bench -p ringscope --bench work -- [ROW…]` runs this program again under
//! Valgrind's Callgrind for each job and size. The profiles stay in `target/tmp`.

mod age;
mod jobs;

use std::hint::black_box;
use std::process::Command;

use ringscope_engine::protocol::ReplicationMode::{Leader, Quorum};

/// Prepares some work of this size, and passes it to [`counted`].
type Job = fn(usize);

/// Each row with its size. Rows of growth compare that with a tenth of it.
const ROWS: [(&str, usize, Job); 21] = [
    ("work.put.page", 50_000, jobs::puts_with_checkpoints),
    ("work.put.engine", 50_000, jobs::puts_without_trace),
    ("work.put.api", 20_000, |it| jobs::puts_through_api(it, Quorum)),
    ("work.put.leader", 20_000, |it| jobs::puts_through_api(it, Leader)),
    ("work.update.api", 20_000, |it| jobs::conditional_updates(it, Quorum)),
    ("work.update.leader", 20_000, |it| jobs::conditional_updates(it, Leader)),
    ("growth.cluster", 2_000, |lines| jobs::script_of("cluster nodes=5", lines)),
    ("growth.restore", 2_000, |lines| jobs::script_of("restore start", lines)),
    ("growth.tables.create", 500, jobs::create_tables),
    ("growth.tables.run", 500, |tables| jobs::lines_with_tables(&["run 1m"], tables)),
    ("growth.tables.snapshot", 500, |it| jobs::lines_with_tables(&["snapshot s", "restore s"], it)),
    ("growth.tables.delete", 500, jobs::delete_tables),
    ("growth.stream", 50_000, |records| jobs::read_stream(records, records)),
    ("growth.stream.one-item", 50_000, |records| jobs::read_stream(records, 1)),
    ("growth.tombstones", 30_000, jobs::collect_tombstones),
    ("growth.age.transactions", 5_000, age::snapshot_after_transactions),
    ("growth.age.ttl", 40_000, age::idle_with_ttl),
    ("growth.age.queue", 4_000, age::turns_of_queue),
    ("growth.age.keys-only", 20_000, age::snapshot_of_keys),
    ("growth.age.tell", 50_000, age::lines_beside_records),
    ("growth.age.restore", 50_000, age::restore_after_tests),
];

/// The puts of `work.put.script`, on nodes that they keep 60% busy.
const WITH_CAPACITY: &str = "work.put.capacity";

fn main() {
    let names: Vec<String> = std::env::args().skip(1).filter(|it| it != "--bench").collect();
    let size_of_job = std::env::var("RINGSCOPE_JOB_SIZE").ok().and_then(|size| size.parse().ok());
    let is_wanted = |row: &str| names.is_empty() || names.iter().any(|name| name == row);
    for row in ["work.put.script", WITH_CAPACITY].into_iter().filter(|row| is_wanted(row)) {
        report(row, 50_000, in_program);
    }
    for (row, size, job) in ROWS.into_iter().filter(|(row, ..)| is_wanted(row)) {
        size_of_job.map_or_else(|| report(row, size, in_job), job);
    }
}

fn report(row: &str, size: usize, count: fn(&str, usize) -> f64) {
    let all = count(row, size);
    let (value, unit) = match row.starts_with("growth.") {
        true => (all / count(row, size / 10), "times"),
        false => (all / size as f64, "instructions"),
    };
    println!("{}", serde_json::json!({"row": row, "value": value, "unit": unit}));
}

/// Counts all of `ringscope run`. A job would take a tenth more, as Cargo compiles benchmarks with
/// unwinding.
fn in_program(row: &str, puts: usize) -> f64 {
    let script = format!("{}/{row}.txt", env!("CARGO_TARGET_TMPDIR"));
    let settings = if row == WITH_CAPACITY { "capacity=10000" } else { "" };
    std::fs::write(&script, jobs::workload_script(puts, settings)).expect("the folder is ours");
    instructions(row, puts, [env!("CARGO_BIN_EXE_ringscope"), "run", &script])
}

fn in_job(row: &str, size: usize) -> f64 {
    let own = std::env::current_exe().expect("this program has a path");
    instructions(row, size, ["--toggle-collect=work::counted", &own.to_string_lossy(), row])
}

fn instructions(row: &str, size: usize, arguments: [&str; 3]) -> f64 {
    let profile = format!("{}/{row}.{size}.callgrind", env!("CARGO_TARGET_TMPDIR"));
    let run = Command::new("valgrind")
        .args(["--tool=callgrind", &format!("--callgrind-out-file={profile}")])
        .args(arguments)
        .env("RINGSCOPE_JOB_SIZE", size.to_string())
        // Callgrind would count the processor's instruction for long copies once for each byte.
        .env("GLIBC_TUNABLES", "glibc.cpu.x86_rep_movsb_threshold=0x7fffffff")
        .output()
        .expect("these rows need valgrind: install it");
    assert!(run.status.success(), "{}", String::from_utf8_lossy(&run.stderr));
    let profile = std::fs::read_to_string(profile).expect("Callgrind has written a profile");
    let count = profile.lines().find_map(|line| line.strip_prefix("summary: ")?.parse().ok());
    count.filter(|count| *count > 0.0).expect("the job has called `counted`")
}

/// Does the work whose instructions are counted.
#[inline(never)]
fn counted(work: &mut dyn FnMut()) {
    black_box(work)();
    // Or the call above would be a jump out of this function.
    black_box(());
}
