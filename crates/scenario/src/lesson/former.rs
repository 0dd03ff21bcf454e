//! Former texts of events and reports, for patterns that were written for them.
//!
//! Lecturers have lessons of their own, whose patterns contain the texts of an earlier version. So
//! a pattern is matched against the present text and the former one.
//!
//! A changed text gets a row here, and an example in `former.txt`. No present phrase may begin with
//! a placeholder.

use std::iter::once;

use ringscope_engine::base::Duration;
use ringscope_engine::protocol::Note;
use ringscope_engine::sim::EventKind;

/// A former phrase, and the present one. `{a}` stands for the same words in both. The first row
/// that fits applies, so a longer phrase comes before its beginning.
type Row = (&'static str, &'static str);

/// Phrases of events. Reports contain some of them, too.
const EVENTS: &[Row] = &[
    // Messages and faults
    ("→ {a} leaves", "→ {a} sent"),
    ("will come twice", "is duplicated"),
    ("is delayed, due at", "is delayed until"),
    ("lost, a network split lies between", "lost in a network partition"),
    ("lost on the link", "lost on a faulty link"),
    ("dropped, it had waited longer than 10s", "dropped after waiting longer than 10 s"),
    ("refused, but word of it is lost on the way back", "refused, but the notice was lost"),
    ("dropped by hand", "dropped by a command"),
    ("dropped with its table", "dropped, its table was deleted"),
    ("goes on, nothing waited", "resumes with 0 waiting inputs"),
    ("goes on, {a} things waited", "resumes with {a} waiting inputs"),
    ("goes on, {a} thing waited", "resumes with {a} waiting input"),
    ("is right now", "is now correct"),
    ("is {a} ahead now", "is now {a} ahead"),
    ("is {a} behind now", "is now {a} behind"),
    ("gains {a}µs a second", "gains {a} µs per second"),
    ("loses {a}µs a second", "loses {a} µs per second"),
    ("lost its disk, {a} with it", "lost its disk and {a} on it"),
    (
        "found half a record at the end of its log and cut it off",
        "removed a half-written record from the end of its log",
    ),
    // Quorums
    ("has version already:", "already has version"),
    ("late, {a} for {b} needed", "late, {a} ({b} needed)"),
    ("⌛ silent,", "⌛ timed out,"),
    ("rebuilding its lost disk,", "rebuilding after disk loss,"),
    ("knows of a higher ballot,", "promised a higher ballot,"),
    ("has nothing", "has no version"),
    ("has its quorum:", "reaches its quorum:"),
    ("cannot have its quorum:", "cannot reach its quorum:"),
    ("refuses it:", "refuses the request:"),
    ("for the collection", "for the item collection"),
    ("and there is more", "more follow"),
    ("asks {a} in the stead of", "asks fallback {a} instead of"),
    ("as a hint without a vote", "its hint does not count"),
    ("goes above", "chooses a version above"),
    ("goes first: nobody has a version", "chooses the first version: no replica has one"),
    ("and waits: {a} have it", "and waits: {a} have the version"),
    ("hears that {a} has it:", "has repaired {a}:"),
    // Consensus
    ("plain writes need not meet it", "plain writes can miss it"),
    ("promises to take nothing below", "promises to refuse ballots below"),
    ("has its promises: proposes {a} once more,", "has enough promises: proposes {a} again,"),
    ("has its promises:", "has enough promises:"),
    ("has nothing to propose: {a} is chosen already", "proposes nothing: {a} is already chosen"),
    ("has nothing to propose: nobody", "proposes nothing: no replica"),
    ("and holds a round about it", "and starts a consensus round for it"),
    ("tries again after", "retries after"),
    (
        "holds a round about the item for {a}, and begins after that",
        "queues the request: {a} for the same item is in progress",
    ),
    (
        "knows of rounds about the item, and holds one",
        "starts a consensus round: it knows of an earlier one",
    ),
    (
        "hears from {a} that this needs a round",
        "starts a consensus round: {a} knows of an earlier one",
    ),
    ("finds the condition false:", "finds that the condition failed:"),
    ("cannot do this to what it finds:", "cannot apply the update:"),
    ("nobody has a version", "no replica has a version"),
    ("by its vote", "by consensus"),
    // Repair
    ("keeps version {b} for {a}", "stores a hint for {a}: version {b}"),
    ("not heard of for long,", "no heartbeat,"),
    ("suspects {a}: it refused", "suspects {a}: connection refused"),
    ("its heartbeat goes on", "heartbeat received"),
    ("forgets the tombstone", "removes the tombstone"),
    ("every owner had it", "all replicas have it"),
    // Ownership and load
    (
        "needs its quorum twice, with {b} and with {a} in its stead",
        "needs a quorum of the old and of the new replicas: {a} replaces {b}",
    ),
    ("asks anew, in", "repeats the request in"),
    ("the members agree on", "the nodes agree on"),
    ("the cluster begins", "cluster created"),
    ("is to be done", "is queued"),
    ("follows epoch", "switches to epoch"),
    ("to follow epoch", "to switch to epoch"),
    ("for {a} to fetch what it lacks", "and for {a} to fetch missing data"),
    ("to fetch what it lacks", "to fetch missing data"),
    ("fetches what it lacks of", "fetches the missing data of"),
    ("has {a} from", "received {a} from"),
    ("has all that it lacked:", "has fetched all missing data:"),
    ("that it owns no more, {a} has them", "that {a} owns now"),
    ("holds nothing any more and leaves", "has no data left and leaves"),
    ("evens out the load:", "balances the load:"),
    ("looks at the load:", "checks the load:"),
    ("at {a}, what comes before goes to", "at {a} and moves the first part to"),
    (
        "it alone makes {a} bear {b} mean, and would do the same to any other owner",
        "its requests alone put {a} at {b} mean load; moving it would not help",
    ),
    ("it alone makes {a} bear {b} mean", "its requests alone put {a} at {b} mean load"),
    ("bears most,", "has the highest load,"),
    ("there is hardly any load", "too little load to balance"),
    ("even enough", "balanced"),
    ("too much, if it lasts", "overloaded, waiting to see if it lasts"),
    (
        "too much, but nothing that could be done now would",
        "overloaded, but no possible move would",
    ),
    (
        "a single key is too hot, and would be so on any node",
        "overloaded by a hot key, and moving it would not help",
    ),
    ("too much", "overloaded, moving token ranges"),
    ("nothing is moved while a member is away", "paused while a node is down"),
    // Indexes, expiry and backups
    ("tells {a} that entry {b} is there, as of", "sends {a} an index update: put {b}, version"),
    ("tells {a} that entry {b} is gone, as of", "sends {a} an index update: delete {b}, version"),
    ("hears that {b} has entry {a},", "has updated index entry {a} on {b},"),
    ("as an entry", "as an index entry"),
    ("begins to fill index", "starts to backfill index"),
    ("has filled index {a} with what it owns:", "has backfilled index {a}:"),
    ("finds entries missing at", "finds index entries missing on"),
    (
        "forgets entry {a}: nobody has version {b} any more",
        "drops index entry {a}: version {b} no longer exists",
    ),
    ("its item has expired", "because the item expired"),
    (
        "sweeps {a}: version {c} has expired, {b} deletes it",
        "deletes expired item {a}: {b} replaces {c}",
    ),
    ("discards {a}, {b} with it", "deletes {a} and {b} in it"),
    ("is kept:", "is complete:"),
    ("is being filled with", "is being restored:"),
    ("cannot be filled and is gone:", "could not be restored and was deleted:"),
    // Responses
    ("not written, the condition is false:", "condition failed, nothing was written:"),
    ("deleted as of {a}", "item deleted (version {a})"),
    ("as of {a}", "(version {a})"),
    ("no such item, context", "item not found; context"),
    ("no such item", "item not found"),
    ("there was none before, and is none now", "no item before or after"),
    ("there was none before", "a new item"),
    ("more may follow behind", "more may follow after"),
    ("whether the write survives is unknown", "it is unknown whether the write was applied"),
    ("votes, and the rest cannot come: too many", "votes; too many"),
    ("timed out, nobody answered", "timed out without a response"),
    (
        "{a} of {b} votes in its round, {c} owners were asked: nothing was written",
        "nothing was written: {a} of {b} promises, {c} replicas were asked",
    ),
    ("the units that the table is paid for are used up", "provisioned throughput exceeded"),
    (
        "too few accepted it, and another write came since",
        "too few replicas accepted the write, and another one followed",
    ),
    // Transactions
    ("read together", "transact-get"),
    ("together:", "read in one transaction:"),
    ("committed as of", "committed as"),
    ("its condition is false", "condition failed"),
    (
        "done before, when it was sent first",
        "already committed by an earlier request with this token",
    ),
    (
        "under way already, since it was sent first",
        "an earlier request with this token is still running",
    ),
    ("its token was sent with another request", "the token belongs to a different request"),
    // Reasons why a scheduled command was skipped, or a change of the ring refused
    ("only what runs can pause", "only a running node can be paused"),
    ("give a span by which it shall be", "give a delay, such as 20ms"),
    (
        "is not under way: it has arrived, or it is lost",
        "is not in flight: it has arrived or was lost",
    ),
    ("and no message lives longer than 10s:", "and messages expire after 10s:"),
    ("no workload runs: there is nothing to stop", "no workload is running"),
    ("no change is under way: there is nothing to cancel", "no change is in progress"),
    (
        "reads have moved to the new owners: {a} is all but done",
        "cannot cancel {a}: reads already use the new owners",
    ),
    (
        "{a} was taken for dead: nothing can go back to it",
        "cannot cancel the replacement of {a}: it was declared dead",
    ),
    ("is no member: it owns nothing", "is not a member of the cluster"),
];

/// Phrases of reports alone.
const REPORTS: &[Row] = &[
    // replicas, locate, hints, views
    ("no owner,", "not a replica,"),
    ("owner {a}", "replica {a}"),
    ("up: nothing", "up: no version"),
    ("down: nothing", "down: no version"),
    ("keeps for {a}:", "hint for {a}:"),
    ("keeps {a} for", "stores {a} as a hint for"),
    ("suspects nobody", "suspects no node"),
    // nodes, traffic
    ("incarnation {a}, 1 items,", "incarnation {a}, 1 item,"),
    ("1 bytes", "1 byte"),
    ("1 tombstones", "1 tombstone"),
    ("1 messages", "1 message"),
    ("versions of the past", "old versions"),
    ("version of the past", "old version"),
    ("requests under way", "requests in progress"),
    ("request under way", "request in progress"),
    ("slow by {a}{b}", "slow by {a} {b}"),
    ("clock right at", "clock correct at"),
    ("clock {a}{b} ahead", "clock {a} {b} ahead"),
    ("clock {a}{b} behind", "clock {a} {b} behind"),
    // indexes, backups
    ("as its table asks", "up to date"),
    ("not filled yet by", "backfill in progress on"),
    ("tells {a}: {b} is there as of", "sends {a} an index update: put {b}, version"),
    ("tells {a}: {b} is gone as of", "sends {a} an index update: delete {b}, version"),
    ("waited for {a}{b}", "waited for {a} {b}"),
    ("any instant from", "any time from"),
    ("being made", "in progress"),
    // ring, plan, placements, topology
    ("owns {a} first, {b} in all", "owns {a} as first replica, {b} in total"),
    ("in all, then", "in total, then"),
    ("(mean load by greatest)", "(mean / maximum load)"),
    ("lacks {a} to its fair share", "is {a} below its fair share"),
    ("has {a} more than its fair share", "is {a} above its fair share"),
    ("holds {a}, which others must take", "stores {a}, which has to move"),
    ("none has to", "no data has to move"),
    ("mean load by greatest", "mean / maximum load"),
    (
        "1: {a} random tokens a node; 3: {b} equal ranges in all",
        "strategy 1: {a} random tokens per node; strategy 3: {b} equal ranges in total",
    ),
    (
        "to be as even as 3 with {b} B, 1 takes {a} B:",
        "strategy 1 needs {a} B of metadata to be as even as strategy 3 with {b} B:",
    ),
    ("1 token ranges change hands", "1 token range in transfer"),
    ("token ranges change hands", "token ranges in transfer"),
    ("waits", "queued"),
    ("is behind:", "still uses"),
    // balancer, workloads
    ("nobody is there to decide", "no node is up to run it"),
    ("{a} decides", "runs on {a}"),
    ("units a second,", "units per second,"),
    ("since {a}, {b} asked:", "since {a}, {b} sent:"),
    ("in the last {a}{b}: {c} asked, {d} done,", "in the last {a} {b}: {c} sent, {d} completed,"),
    ("p50 {a}{b}", "p50 {a} {b}"),
    ("p99 {a}{b}", "p99 {a} {b}"),
    ("is {a} of what was asked", "gets {a} of the requests"),
];

/// Returns the text of an event, and its former text if that differs.
pub(super) fn texts_of_event(event: &EventKind) -> Vec<String> {
    let text = event.to_string();
    // These durations were not rounded.
    let (after, exact) = match event {
        EventKind::Answered { took, .. } => ("after", *took),
        EventKind::Delivered { took, .. } => ("took", *took),
        EventKind::Noted { note: Note::TriesAgain { after, .. }, .. } => ("after", *after),
        EventKind::ClockSet { clock, .. } => ("now", Duration(clock.skew.0.unsigned_abs())),
        _ => return once(text.clone()).chain(former(&text, &[EVENTS])).collect(),
    };
    let rounded = format!("{after} {}", exact.readable());
    let before = match text.rsplit_once(&rounded) {
        Some((start, end)) => format!("{start}{after} {exact}{end}"),
        None => text.clone(),
    };
    let before = former(&before, &[EVENTS]).unwrap_or(before);
    once(text).chain([before]).collect()
}

/// Returns a line of a report, and its former text if that differs.
pub(super) fn texts_of_line(line: &str) -> impl Iterator<Item = String> {
    once(line.to_owned()).chain(former(line, &[REPORTS, EVENTS]))
}

/// Rounds the measured durations in a former pattern for reports, as reports do now.
pub(super) fn rounded(pattern: &str) -> String {
    let mut last = "";
    let words = pattern.split_inclusive(' ').map(|word| {
        let is_measured = matches!(last, "p50 " | "p99 " | "for " | "by " | "clock " | "last ");
        let (span, end) = word.split_at(word.trim_end_matches([' ', ',', ';', ':', '*']).len());
        last = word;
        match span.parse::<Duration>() {
            Ok(span) if is_measured => span.readable().replace(' ', "") + end,
            _ => word.to_owned(),
        }
    });
    words.collect()
}

/// Returns a text with its former phrases, or `None` if it is the same.
fn former(text: &str, phrases: &[&[Row]]) -> Option<String> {
    let (mut former, mut rest) = (String::new(), text);
    while let Some(first) = rest.bytes().next() {
        let all = phrases.iter().copied().flatten();
        let mut alike = all.filter(|(_, now)| now.as_bytes()[0] == first);
        let found = alike.find_map(|(before, now)| Some((before, gaps(now, rest)?)));
        if let Some((before, (gaps, after))) = found {
            former += &filled(before, &gaps);
            rest = after;
        }
        // Phrases begin only where words begin.
        let (word, after) = rest.split_at(rest.find(' ').map_or(rest.len(), |space| space + 1));
        former += word;
        rest = after;
    }
    (former != text).then_some(former)
}

/// Returns what the placeholders of a phrase stand for in a text that begins with the phrase, and
/// the text after it. A placeholder at the end stands for a word.
fn gaps<'a>(
    phrase: &'static str,
    text: &'a str,
) -> Option<(Vec<(&'static str, &'a str)>, &'a str)> {
    let mut parts = phrase.split('{');
    let mut rest = text.strip_prefix(parts.next()?)?;
    let mut gaps = Vec::new();
    for part in parts {
        let (name, words) = part.split_once('}')?;
        let end = match words {
            "" => rest.find([' ', ',', ':', ';']).unwrap_or(rest.len()),
            words => rest.find(words)?,
        };
        gaps.push((name, &rest[..end]));
        rest = &rest[end + words.len()..];
    }
    Some((gaps, rest))
}

/// Fills the placeholders of a phrase.
fn filled(phrase: &str, gaps: &[(&str, &str)]) -> String {
    let mut parts = phrase.split('{');
    let mut text = parts.next().unwrap_or_default().to_owned();
    for (name, words) in parts.filter_map(|part| part.split_once('}')) {
        let gap = gaps.iter().find(|(known, _)| *known == name);
        text += gap.map_or("", |(_, value)| value);
        text += words;
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lesson::Pattern;
    use ringscope_engine::base::{ClientId, NodeId, RequestId, VirtualTime};
    use ringscope_engine::protocol::Answer;
    use ringscope_engine::sim::{Clock, Skew};

    /// Texts as they were (`-`), each followed by the present one (`+`).
    const TEXTS: &str = include_str!("former.txt");

    fn matches(pattern: &str, mut texts: impl Iterator<Item = String>) -> bool {
        let pattern = Pattern::parse(pattern).expect("it is a pattern");
        texts.any(|text| pattern.matches(&text, &Vec::new()).is_some())
    }

    #[test]
    fn patterns_in_former_words_match_the_present_texts() {
        let (events, reports) = TEXTS.split_once("# Reports").expect("events come first");
        for (texts, phrases) in [(events, &[EVENTS][..]), (reports, &[REPORTS, EVENTS])] {
            let pairs = texts.split("\n- ").skip(1).filter_map(|pair| pair.split_once("\n+ "));
            let pairs: Vec<(&str, &str)> = pairs.map(|(was, is)| (was, is.trim_end())).collect();
            for (was, is) in &pairs {
                let texts = once((*is).to_owned()).chain(former(is, phrases));
                assert!(matches(was, texts), "{was}\n{:?}", former(is, phrases));
            }
            let is_tested =
                |row: &Row| pairs.iter().any(|(_, is)| former(is, &[&[*row]]).is_some());
            let untested: Vec<&Row> = phrases[0].iter().filter(|row| !is_tested(row)).collect();
            assert_eq!(untested, Vec::<&Row>::new(), "add their texts to former.txt");
        }
    }

    #[test]
    fn durations_in_former_patterns_are_exact() {
        let (request, client, took) = (RequestId(7), ClientId(0), Duration(1_405));
        let answer = Answer::Written { stamp: "C1.1@1.2ms".parse().expect("a version") };
        let written = EventKind::Answered { request, client, is_write: true, answer, took };
        let clock = Clock { skew: Skew(5_000_123), drift_ppm: 5, since: VirtualTime::ZERO };
        let ahead = EventKind::ClockSet { node: NodeId(1), clock };
        for (pattern, event) in [
            ("#7 client: written as C1.1@1.2ms, after 1.405ms", &written),
            ("#7 client: written as C1.1@1.2ms, after 1.41 ms", &written),
            ("{r} client: written as *, after {t}", &written),
            ("B's clock is 5.000123s ahead now, and gains 5µs a second", &ahead),
            ("B's clock is now 5 s ahead, and gains 5 µs per second", &ahead),
        ] {
            assert!(matches(pattern, texts_of_event(event).into_iter()), "{pattern}");
        }
        for pattern in ["latency: p50 1.405ms, p99 2s", "latency: p50 1.41 ms, p99 2 s"] {
            let texts = texts_of_line("latency: p50 1.41 ms, p99 2 s");
            assert!(matches(&rounded(pattern), texts), "{pattern}");
        }
    }
}
