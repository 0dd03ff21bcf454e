//! Finds slips in a lesson or challenge: text that is valid, but hardly what its author meant.

use pulldown_cmark::{Event, Options, Parser, TextMergeWithOffset};

use super::Origin;
use ringscope_lab::challenge::File;
use ringscope_scenario::lesson::{Block, Expected, ExpectedEvent, Lesson, Mistake, varied};

/// A slip as it is written, the line from which to look for it, and what is wrong with it.
type Slip = (String, usize, &'static str);

/// Returns the warnings for a text, in the order of its lines.
pub fn slips(text: &str) -> Vec<Mistake> {
    let Ok(text) = varied(text, None) else { return Vec::new() };
    let mut found: Vec<Slip> = (1..).zip(text.lines()).flat_map(unknown_values).collect();
    if File::is_in(&text) {
        found.extend(File::parse(&text).ok().as_ref().and_then(unknown_lesson));
    } else if let Ok(lesson) = Lesson::parse(&text) {
        found.extend(lesson.questions().filter_map(|it| thousands(&it.expected)));
        found.extend(unknown_events(&lesson));
    }
    let lines: Vec<&str> = text.lines().collect();
    let warning = |(written, from, what): Slip| {
        let below = lines[from - 1..].iter().position(|it| it.contains(&written));
        Mistake { line: from + below.unwrap_or(0), what: format!("warning: {written} {what}") }
    };
    let mut warnings: Vec<Mistake> = found.into_iter().map(warning).collect();
    warnings.sort_by(|one, other| (one.line, &one.what).cmp(&(other.line, &other.what)));
    warnings.dedup();
    warnings
}

/// Returns each name between two marks, with the text before it.
fn names<'a>(text: &'a str, open: &'a str, close: &'a str) -> Vec<(&'a str, &'a str)> {
    let name = |(at, _): (usize, _)| {
        let rest = &text[at + open.len()..];
        let end = rest.find(|it: char| !it.is_alphanumeric() && !"_- ".contains(it))?;
        let is_name = rest.trim_start().starts_with(char::is_alphabetic);
        (is_name && rest[end..].starts_with(close)).then(|| (&text[..at], &rest[..end]))
    };
    text.match_indices(open).filter_map(name).collect()
}

fn unknown_values((line, text): (usize, &str)) -> Vec<Slip> {
    let what = "is not in a block vary, so it stays as it is written";
    // In a formula, a group can be the argument of a command, as in `\frac{{a}}{{b}}`.
    let is_argument = |before: &str| {
        let word = before.trim_end_matches(char::is_alphabetic);
        word.ends_with('\\') || before.ends_with(['^', '_', '}'])
    };
    let names = names(text, "{{", "}}").into_iter().filter(|(before, _)| !is_argument(before));
    names.map(|(_, name)| (["{{", name, "}}"].concat(), line, what)).collect()
}

fn is_bundled(lesson: &str) -> bool {
    let names = "01-ring 02-vnodes 03-replication 04-overlap 05-stale-read 06-sloppy-quorum \
        07-hinted-handoff 08-read-repair 09-siblings 10-clock-skew 11-anti-entropy 12-add-node \
        13-hot-keys 14-indexes-lag 15-tombstones 16-consensus 17-recovery 18-not-linearizable \
        19-global-tables cap dynamo-and-dynamodb eventual-consistency gossip hot-partition keys-and-cost \
        leader-failover leader-write queue retry-storm session-guarantees slowest-replica transactions ttl \
        vector-clocks zones";
    names.split(' ').any(|name| name == lesson)
}

fn unknown_lesson(file: &File) -> Option<Slip> {
    let name = file.texts().lesson.as_ref()?;
    let what = "is neither the name of a bundled lesson, such as 05-stale-read, nor a URL";
    match Origin::of(name) {
        Ok(Origin::Own(name)) if is_bundled(&name) => None,
        Ok(Origin::Address(_)) => None,
        _ => Some((name.clone(), 1, what)),
    }
}

/// Finds a number such as `1,000`. With a point, only zeros at its end suggest that thousands are meant.
fn thousands(expected: &Expected) -> Option<Slip> {
    let Expected::Number(text) = expected else { return None };
    let is_grouped = |number: &&str| {
        number.split_once([',', '.']).is_some_and(|(whole, rest)| {
            let is_short = matches!(whole.parse(), Ok(1..=999));
            is_short && rest.len() == 3 && (number.contains(',') || rest.ends_with("00"))
        })
    };
    let number = text.split(|it: char| !it.is_ascii_digit() && !",.".contains(it)).find(is_grouped);
    let what = "is read as a decimal fraction: write thousands without a separator";
    Some((number?.to_owned(), 1, what))
}

/// Finds each `{name}` that readers would see in place of a time.
fn unknown_events(lesson: &Lesson) -> Vec<Slip> {
    let mut slips = Vec::new();
    let mut check = |words: &str, from: usize, events: &[ExpectedEvent]| {
        let what =
            "names no event that this text can link to: correct the name, or write \\{ for a brace";
        let parts = Parser::new_ext(words, Options::ENABLE_MATH).into_offset_iter();
        for (part, place) in TextMergeWithOffset::new(parts) {
            let Event::Text(text) = part else { continue };
            let is_escaped = |name| words[..place.end].contains(&format!("\\{{{name}"));
            // A capital letter in braces is a set of one node.
            let is_meant = |name: &str| name.contains(' ') || !name.contains(char::is_lowercase);
            for (before, name) in names(&text, "{", "}") {
                let is_known = before.ends_with('{') || events.iter().any(|it| it.name == name);
                if !is_known && !is_meant(name) && !is_escaped(name) {
                    slips.push((["{", name, "}"].concat(), from, what));
                }
            }
        }
    };
    let all: Vec<_> = lesson.goals.iter().flat_map(|goal| goal.sights.clone()).collect();
    for block in &lesson.blocks {
        match block {
            Block::Prose(words) => check(words, 1, &all),
            Block::Heading(words) => check(words, 1, &[]),
            Block::Try(commands) => commands.iter().for_each(|it| check(it, 1, &[])),
            Block::Exercise(line, number) => check(line, *number, &[]),
            Block::Predict(question) => {
                let answers = question.answers.iter().map(|(words, _)| words);
                let texts =
                    answers.chain(&question.replies).chain([&question.words, &question.why]);
                texts.for_each(|words| check(words, 1, &[]));
            }
            Block::Goal(goal) => {
                let goal = &lesson.goals[*goal];
                check(&goal.words, goal.line, &[]);
                check(&goal.because, goal.line, &goal.sights);
                check(&goal.instead, goal.line, &goal.spoilers);
            }
        }
    }
    slips
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chapters::tests::{course, translation::read_whole};
    use crate::lessons::draft::EXAMPLE;

    #[test]
    fn each_bundled_lesson_is_known() {
        course("").lessons().for_each(|it| assert!(is_bundled(it.name()), "{}", it.name()));
    }

    fn warnings(text: &str) -> Vec<String> {
        slips(text).iter().map(ToString::to_string).collect()
    }

    fn asking(number: &str) -> String {
        format!("{EXAMPLE}\n```predict\nHow many?\nnumber: {number}\nwhy: So.\n```\n")
    }

    #[test]
    fn each_slip_is_named_with_its_line() {
        let challenge = include_str!("../../../../lessons/challenges/zombie.md");
        let varying = "```vary\ncity: rome, oslo\n```\nVisit {{city}} and {{town}}.\n";
        for (text, written) in [
            (asking("1,000"), "1,000"),
            (asking("12.500 ± 10"), "12.500"),
            (format!("{EXAMPLE}{varying}"), "{{town}}"),
            (EXAMPLE.replace("rome '{\"hills\":7}'", "{{ city }} '{}'"), "{{ city }}"),
            (EXAMPLE.replace("at {written}", "at {writen}"), "{writen}"),
            (EXAMPLE.replace("*down*", "down since {crashed}"), "{crashed}"),
            (EXAMPLE.replace("What happens?", "What happens at {failed}?"), "{failed}"),
            (challenge.replace("Lesson: 15-tombstones", "Lesson: 15-tomb"), "15-tomb"),
        ] {
            let line = 1 + text.lines().position(|it| it.contains(written)).expect(written);
            let (found, begins) = (warnings(&text), format!("line {line}: warning: {written} "));
            assert!(
                matches!(&found[..], [only] if only.starts_with(&begins)),
                "{written}: {found:?}"
            );
        }
    }

    #[test]
    fn formulas_code_sets_and_fractions_are_no_slips() {
        let prose = "$\\frac{{a}}{{b}} + x^{n}$, `{code}`, \\{name}, {A}, {A, B} and {failed}.";
        for text in ["0,125", "1.125", "1,5", "1000"].map(asking) {
            assert_eq!(warnings(&format!("{text}{prose}")), [""; 0]);
        }
    }

    #[test]
    fn bundled_lessons_and_challenges_have_no_slips() {
        for folder in ["", "de", "challenges", "challenges/de"] {
            for entry in std::fs::read_dir(format!("../../lessons/{folder}")).unwrap() {
                let file = entry.unwrap().path();
                if file.extension().is_some_and(|it| it == "md") {
                    assert_eq!(warnings(&read_whole(&file).unwrap()), [""; 0], "{file:?}");
                }
            }
        }
    }
}
