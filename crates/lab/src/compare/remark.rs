//! Explains the difference between configurations in a sentence or two.

use super::{Compared, Results};
use ringscope_engine::base::{hundredths, tenths};
use ringscope_engine::travel::Outcomes;

/// Reads or writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    Read,
    Write,
}

/// One finding. Configurations are named by their position.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Remark {
    /// This share of the acknowledged writes is lost, from 0 to 1. `without`: a configuration that loses none.
    Lost { which: usize, share: f64, without: Option<usize> },
    /// The median latency differs. `times`: how many times as fast `fast` is as `slow`. `others`:
    /// the same for the other kind of operation, which may be slower; `None` if it is about equal.
    Faster { operation: Operation, fast: usize, slow: usize, times: f64, others: Option<f64> },
    /// All median latencies are about equal.
    EquallyFast,
    /// This share of the reads was stale, from 0 to 1. `fresh`: a configuration without stale reads.
    Stale { which: usize, share: f64, fresh: Option<usize> },
    /// No read was stale with any configuration, and none would be right after a write.
    NeverStale,
    /// No read was stale, but right after a write, this share would be, from 0 to 1.
    StaleAtOnce { which: usize, share: f64 },
    /// This share of the requests failed, from 0 to 1. `without`: a configuration without failures.
    Failed { which: usize, share: f64, without: Option<usize> },
}

/// Medians count as equal if they differ by less than this factor.
const NOTABLE: f64 = 1.05;

/// Sums up the differences: lost writes first, as no speed makes up for them; then speed, and its price.
pub fn remarks(compared: &[Compared]) -> Vec<Remark> {
    let results: Vec<&Results> = compared.iter().map(|it| &it.results).collect();
    let speed = faster(&results, Operation::Read).or_else(|| faster(&results, Operation::Write));
    let greatest = |share: fn(&Results) -> f64| {
        let shares = results.iter().map(|it| share(it)).enumerate();
        let (which, most) = shares.max_by(|a, b| a.1.total_cmp(&b.1))?;
        let none = results.iter().position(|results| share(results) == 0.0);
        (most > 0.0).then_some((which, most, none))
    };
    let lost = greatest(Results::lost_share).map(|(which, share, without)| Remark::Lost {
        which,
        share,
        without,
    });
    let mut remarks =
        Vec::from_iter(lost.into_iter().chain([speed.unwrap_or(Remark::EquallyFast)]));
    let has_reads = results.iter().any(|results| results.reads.latency.total() > 0);
    match greatest(Results::stale_share) {
        Some((which, share, fresh)) => remarks.push(Remark::Stale { which, share, fresh }),
        // A read that misses a lost write is not stale, but no better.
        None if has_reads && lost.is_none() => remarks.push(match stale_at_once(compared) {
            Some((which, share)) => Remark::StaleAtOnce { which, share },
            None => Remark::NeverStale,
        }),
        None => {}
    }
    let failed = greatest(|results| results.failed() as f64 / results.requests().max(1) as f64);
    remarks.extend(failed.map(|(which, share, without)| Remark::Failed { which, share, without }));
    remarks
}

/// Returns the configuration with the most stale reads right after a write, if there are any.
fn stale_at_once(compared: &[Compared]) -> Option<(usize, f64)> {
    let shares = compared.iter().map(|it| 1.0 - it.freshness.at_once()).enumerate();
    shares.max_by(|a, b| a.1.total_cmp(&b.1)).filter(|(_, share)| *share > 0.0005)
}

/// Compares the fastest configuration for one kind of operation with the slowest one.
fn faster(results: &[&Results], operation: Operation) -> Option<Remark> {
    let median = |outcomes: &Outcomes| Some(outcomes.latency.permille(500)?.0.max(1) as f64);
    let of = |results: &Results, operation| match operation {
        Operation::Read => median(&results.reads),
        Operation::Write => median(&results.writes),
    };
    let medians =
        || results.iter().enumerate().filter_map(|(at, it)| Some((at, of(it, operation)?)));
    let (fast, least) = medians().min_by(|a, b| a.1.total_cmp(&b.1))?;
    let (slow, most) = medians().max_by(|a, b| a.1.total_cmp(&b.1))?;
    let other = match operation {
        Operation::Read => Operation::Write,
        Operation::Write => Operation::Read,
    };
    let others = of(results[slow], other).zip(of(results[fast], other)).map(|(a, b)| a / b);
    let others = others.filter(|times| !(1.0 / NOTABLE..NOTABLE).contains(times));
    let times = most / least;
    (times >= NOTABLE).then_some(Remark::Faster { operation, fast, slow, times, others })
}

impl Remark {
    /// Writes the finding as a sentence.
    pub fn sentence(&self, compared: &[Compared]) -> String {
        let name = |at: usize| &compared[at].name;
        // The configuration that has it, and one that does not.
        let with = |which: usize, without: Option<usize>| match without {
            Some(without) => format!("with {}, none with {}", name(which), name(without)),
            None => format!("with {}", name(which)),
        };
        match *self {
            Remark::Lost { which, share, without } => {
                format!(
                    "{}% of the acknowledged writes are lost {}.",
                    percent(share),
                    with(which, without)
                )
            }
            Remark::Faster { operation, fast, slow, times, others } => {
                let (these, those) = match operation {
                    Operation::Read => ("Reads", "writes"),
                    Operation::Write => ("Writes", "reads"),
                };
                let (fast, slow, times) = (name(fast), name(slow), factor(times));
                let others = match others {
                    Some(times) if times > 1.0 => format!(", and {those} {} times", factor(times)),
                    Some(times) => {
                        format!(", but {those} take {} times as long", factor(1.0 / times))
                    }
                    None => String::new(),
                };
                format!("{these} are {times} times as fast with {fast} as with {slow}{others}.")
            }
            Remark::EquallyFast => "All configurations answer equally fast.".to_owned(),
            Remark::Stale { which, share, fresh } => match one_in(share) {
                Some(count) => format!("1 read in {count} is stale {}.", with(which, fresh)),
                None => {
                    format!("{}% of the reads are stale {}.", percent(share), with(which, fresh))
                }
            },
            Remark::NeverStale => "No read is stale.".to_owned(),
            Remark::StaleAtOnce { which, share } => format!(
                "No read is stale here. With {}, {}% of the reads right after a write would be stale.",
                name(which),
                percent(share)
            ),
            Remark::Failed { which, share, without } => {
                format!("{}% of the requests fail {}.", percent(share), with(which, without))
            }
        }
    }
}

/// Returns the number `n` of "1 in n" for a small share, and `None` for one that is easier to read
/// in percent.
pub fn one_in(share: f64) -> Option<u64> {
    (share > 0.0 && share <= 0.2).then(|| (1.0 / share).round() as u64)
}

/// Writes a factor with two digits that matter.
pub fn factor(times: f64) -> String {
    match times < 10.0 {
        true => tenths(times),
        false => (times.round() as u64).to_string(),
    }
}

/// Writes a share in percent, with two digits that matter if it is small.
pub fn percent(share: f64) -> String {
    match share * 100.0 {
        small if small > 0.0 && small < 0.1 => hundredths(small),
        percent => tenths(percent),
    }
}
