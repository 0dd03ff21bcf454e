//! Benchmarks in instructions, which repeat where times vary. Prints one JSON line per row.
//!
//! `cargo bench --bench work -- [ROW…]` runs this program again under
//! Valgrind's Callgrind for each job and size. The profiles stay in `target/tmp`.

mod jobs;

use std::hint::black_box;
use std::process::Command;

/// Prepares some work of this size, and passes it to [`counted`].
type Job = fn(usize);

/// Each row with its size. Rows of growth compare that with a tenth of it.
const ROWS: [(&str, usize, Job); 12] = [
    ("work.put.script", 50_000, jobs::script_of_puts),
    ("work.put.page", 50_000, jobs::puts_with_checkpoints),
    ("work.put.engine", 50_000, jobs::puts_without_trace),
    ("work.put.api", 20_000, jobs::puts_through_api),
    ("growth.cluster", 2_000, |lines| jobs::script_of("cluster nodes=5", lines)),
    ("growth.restore", 2_000, |lines| jobs::script_of("restore start", lines)),
    ("growth.tables.create", 500, jobs::create_tables),
    ("growth.tables.run", 500, |tables| jobs::lines_with_tables(&["run 1m"], tables)),
    ("growth.tables.snapshot", 500, |it| jobs::lines_with_tables(&["snapshot s", "restore s"], it)),
    ("growth.tables.delete", 500, jobs::delete_tables),
    ("growth.stream", 50_000, |records| jobs::read_stream(records, records)),
    ("growth.stream.one-item", 50_000, |records| jobs::read_stream(records, 1)),
];

fn main() {
    let names: Vec<String> = std::env::args().skip(1).filter(|it| it != "--bench").collect();
    let size_of_job = std::env::var("RINGSCOPE_JOB_SIZE").ok().and_then(|size| size.parse().ok());
    for (row, size, job) in ROWS {
        if names.is_empty() || names.iter().any(|name| name == row) {
            size_of_job.map_or_else(|| report(row, size), job);
        }
    }
}

fn report(row: &str, size: usize) {
    let all = instructions(row, size);
    let (value, unit) = match row.starts_with("growth.") {
        true => (all / instructions(row, size / 10), "times"),
        false => (all / size as f64, "instructions"),
    };
    println!("{}", serde_json::json!({"row": row, "value": value, "unit": unit}));
}

fn instructions(row: &str, size: usize) -> f64 {
    let profile = format!("{}/{row}.{size}.callgrind", env!("CARGO_TARGET_TMPDIR"));
    let run = Command::new("valgrind")
        .args(["--tool=callgrind", "--toggle-collect=work::counted"])
        .arg(format!("--callgrind-out-file={profile}"))
        .arg(std::env::current_exe().expect("this program has a path"))
        .arg(row)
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
