//! The Markdown file of a level.

use std::rc::Rc;

use crate::case::Case;
use crate::level::{DELAY, DISHES, Level, Promise};
use crate::stated::Stated;
use ringscope_engine::base::{Duration, Error, NodeId, Result};
use ringscope_lab::adversary::MoveKind;
use ringscope_lab::challenge::{Texts, arrow, field, has_block};
use ringscope_scenario::lesson::{Mistake, pieces};

const MOST_NODES: u16 = 6;
const MOST_ATTACKS: usize = 50;
const MOST_VALUES: usize = 64;
/// The limits of a wide search.
const MOST_MOVES: u8 = 60;
/// The engine lets a message expire after ten seconds.
const LONGEST_DELAY: Duration = Duration::from_ms(9_000);
const LONGEST_WAIT: Duration = Duration::from_ms(7 * 24 * 3_600_000);
const LONGEST_WORD: usize = 16;

#[derive(Clone, Debug, Default)]
pub struct LevelFile {
    pub texts: Texts,
    pub level: Rc<Level>,
    pub tips: Vec<String>,
    pub attacks: Vec<Case>,
    /// The program that a student begins with, if they have none.
    pub start: String,
    /// Whether they begin with it even if they have one, because the level needs a new design.
    pub starts_anew: bool,
    /// Empty functions that the level calls, and earlier levels do not.
    pub shells: Vec<String>,
    /// Empty in the students' copy of an assignment.
    pub solution: String,
}

impl LevelFile {
    /// Whether a text is meant as a level.
    pub fn is_in(text: &str) -> bool {
        has_block(text, "promises") || has_block(text, "js solution")
    }

    /// # Errors
    /// All mistakes, if there are any.
    pub fn parse(text: &str) -> std::result::Result<Self, Vec<Mistake>> {
        let (mut file, mut level, mut is_story) = (Self::default(), Level::default(), true);
        let (mut mistakes, mut attacks) = (Vec::new(), Vec::new());
        let stated = Stated::of(text);
        if stated.is_wide != Some(false) {
            (level.is_wide, level.rules.moves) = (true, MOST_MOVES);
            level.values = DISHES.map(str::to_owned).into();
        }
        for ((line, head), body) in pieces(text)? {
            let Some(body) = body else {
                file.texts.read(head.trim_end(), is_story);
                continue;
            };
            let whole: String = body.iter().flat_map(|(_, text)| [text, "\n"]).collect();
            let lines = body.iter().map(|(line, text)| (*line, text.trim()));
            let lines = lines.filter(|(_, text)| !text.is_empty() && !text.starts_with('#'));
            let mut read = |read_line: fn(&mut Level, &str) -> Result<()>| {
                mistakes.extend(lines.clone().filter_map(|(line, text)| {
                    Some(Mistake { line, what: read_line(&mut level, text).err()?.message })
                }));
            };
            match head.to_ascii_lowercase().as_str() {
                "" | "js" | "javascript" | "text" => {
                    let Texts { story, debriefing, .. } = &mut file.texts;
                    *(if is_story { story } else { debriefing }) += &format!("```js\n{whole}```\n");
                    continue;
                }
                "rules" => read(read_rule),
                "promises" => read(read_promise),
                "tips" => file.tips.extend(lines.map(|(_, tip)| tip.to_owned())),
                "attack" => attacks.push((line, whole)),
                "js start" => file.start = whole,
                "js start anew" => (file.start, file.starts_anew) = (whole, true),
                "js shell" => file.shells.push(whole),
                "js solution" => file.solution = whole,
                other => {
                    let kinds = "rules, promises, tips, attack, js start, js start anew, js shell, js solution or js";
                    let what = format!("unknown block {other:?}: choose {kinds}");
                    mistakes.push(Mistake { line, what });
                }
            }
            is_story = false;
        }
        file.level = Rc::new(level);
        if mistakes.is_empty() {
            for (first, text) in attacks {
                match Case::parse(&text, &file.level) {
                    Ok(case) => file.attacks.push(case),
                    Err(mistake) => {
                        mistakes.push(Mistake { line: first + mistake.line, ..mistake })
                    }
                }
            }
            let what =
                file.gaps(has_block(text, "js solution")).map(|it| format!("the level needs {it}"));
            mistakes.extend(what.map(|what| Mistake { line: 1, what }));
        }
        if mistakes.is_empty() { Ok(file) } else { Err(mistakes) }
    }

    /// Returns the program to begin with, given the student's code from an earlier level.
    pub fn beginning(&self, earlier: Option<&str>) -> String {
        let code = earlier.filter(|_| !self.starts_anew).unwrap_or(&self.start);
        let is_missing = |shell: &&String| {
            let name = names_in(shell).skip_while(|it| *it != "function").nth(1);
            // Comments speak of "remove" and "start" too.
            let lines = code.lines().filter_map(|line| line.split("//").next());
            lines.flat_map(names_in).all(|it| Some(it) != name)
        };
        let shells = self.shells.iter().filter(is_missing);
        shells.fold(code.to_owned(), |code, shell| format!("{}\n\n{shell}", code.trim_end()))
    }

    fn gaps(&self, has_solution: bool) -> impl Iterator<Item = &'static str> {
        use Promise::{Agreement, Available, AvailableWithFirstReplica, Fresh, Linearizable};
        let level = &self.level;
        let has = |is_it: fn(&Promise) -> bool| level.promises.iter().any(|(_, it)| is_it(it));
        let is_register = has(|it| matches!(it, Fresh | Agreement | Linearizable));
        let is_word = |it: &String| it.chars().count() > 3 && it.chars().all(char::is_alphabetic);
        let gaps = [
            (self.texts.title.is_empty(), "a title, such as: # Versions"),
            (!has_solution, "a block ```js solution"),
            (self.attacks.len() > MOST_ATTACKS, "at most 50 attacks"),
            (
                !has(|it| matches!(it, Available { .. } | AvailableWithFirstReplica)),
                "a block ```promises that demands answers, as in: Requests succeed => available with 1 troubled",
            ),
            (
                level.has_siblings() && (is_register || level.has_removes),
                "either siblings (kept, replaced, once) or one value (fresh, agreement, linearizable, remove)",
            ),
            (
                level.counts_copies() && !level.values.iter().all(is_word),
                "values that are words of four or more letters, to find their copies on the disks",
            ),
            (level.counts_copies() && level.repeats, "either a count of copies or repeat: yes"),
            (
                !level.is_wide && (level.repeats || level.longest_delay != DELAY),
                "the wide search for other delays and for repeated values: remove search: plain",
            ),
        ];
        gaps.into_iter().filter_map(|(is_missing, what)| is_missing.then_some(what))
    }
}

fn names_in(code: &str) -> impl Iterator<Item = &str> {
    code.split(|it: char| !it.is_alphanumeric() && it != '_').filter(|it| !it.is_empty())
}

fn read_promise(level: &mut Level, line: &str) -> Result<()> {
    let (words, promise) = arrow(line).ok_or_else(|| {
        Error::invalid("the arrow => is missing, as in: A get returns the last put => fresh")
    })?;
    level.promises.push((words.to_owned(), promise.parse()?));
    Ok(())
}

fn read_rule(level: &mut Level, line: &str) -> Result<()> {
    let (name, value) = field(line);
    match name.trim() {
        "nodes" => {
            let nodes = value.parse().ok().filter(|it| (1..=MOST_NODES).contains(it));
            let wrong = || Error::invalid(format!("give a number from 1 to {MOST_NODES}"));
            level.nodes = nodes.ok_or_else(wrong)?;
        }
        "clients" => {
            level.clients = words(value, 2)?;
            if level.clients.iter().any(|it| it.len() == 1 && it.parse::<NodeId>().is_ok()) {
                return Err(Error::invalid(
                    "a single letter is the name of a node: choose another",
                ));
            }
        }
        "keys" => level.keys = words(value, 4)?,
        "values" => level.values = words(value, MOST_VALUES)?,
        "remove" => level.has_removes = yes_or_no(value)?,
        "rest" => level.has_rests = yes_or_no(value)?,
        "overlap" => level.overlaps = yes_or_no(value)?,
        "overwrite" => level.overwrites = yes_or_no(value)?,
        "repeat" => level.repeats = yes_or_no(value)?,
        "delay" => level.longest_delay = span(value, [DELAY, LONGEST_DELAY])?,
        "wait" => level.longest_wait = span(value, [Duration::from_ms(10_000), LONGEST_WAIT])?,
        // The search decides other defaults, so it is read before all rules.
        "search" if ["wide", "plain"].iter().any(|it| it.eq_ignore_ascii_case(value)) => {}
        "search" => return Err(Error::invalid("write wide or plain")),
        "moves" => level.rules.kinds = list(value).map(move_kind).collect::<Result<_>>()?,
        _ => {
            return Err(Error::invalid(
                "a rule begins with nodes:, clients:, keys:, values:, remove:, rest:, overlap:, \
                 overwrite:, repeat:, moves:, delay:, wait: or search:",
            ));
        }
    }
    Ok(())
}

fn move_kind(name: &str) -> Result<MoveKind> {
    name.parse().ok().filter(|kind| *kind != MoveKind::Pause).ok_or_else(|| {
        Error::invalid("choose among delay, drop, duplicate, crash, reboot, partition, clock, wipe")
    })
}

fn list(text: &str) -> impl Iterator<Item = &str> {
    text.split([',', ';']).map(str::trim).filter(|it| !it.is_empty())
}

fn words(text: &str, most: usize) -> Result<Vec<String>> {
    let words: Vec<String> = list(text).take(most + 1).map(str::to_owned).collect();
    let is_wrong = |(at, word): (usize, &String)| {
        word.chars().count() > LONGEST_WORD
            || word.contains(|it: char| it.is_whitespace() || it == '#')
            || words[..at].iter().any(|it| it.eq_ignore_ascii_case(word))
    };
    if !(1..=most).contains(&words.len()) || words.iter().enumerate().any(is_wrong) {
        return Err(Error::invalid(format!(
            "give 1 to {most} different words of up to {LONGEST_WORD} characters, without #, and \
             with commas between them"
        )));
    }
    Ok(words)
}

fn span(text: &str, [least, most]: [Duration; 2]) -> Result<Duration> {
    let span = text.replace(' ', "").parse().ok().filter(|it| (least..=most).contains(it));
    span.ok_or_else(|| Error::invalid(format!("give a time from {least} to {most}")))
}

fn yes_or_no(text: &str) -> Result<bool> {
    match text.to_ascii_lowercase().as_str() {
        "yes" | "true" | "on" => Ok(true),
        "no" | "false" | "off" => Ok(false),
        _ => Err(Error::invalid("write yes or no")),
    }
}
