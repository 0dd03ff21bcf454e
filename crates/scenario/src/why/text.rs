//! The output of the command `why`.

use std::fmt::Write as _;

use super::Explanation;
use super::phrase::{Phrase, Word};
use super::replay::Effect;
use ringscope_engine::base::{VirtualTime, joined};
use ringscope_engine::data::{Item, TableSchema};
use ringscope_engine::travel::History;

/// The most characters of an item.
const LONGEST_ITEM: usize = 60;

impl Explanation {
    /// Returns it as English text, and makes its replays for that. Causes are quoted as they are typed.
    pub fn report(&self, history: &History) -> String {
        let source = self.sent.key.table();
        let table =
            history.world().table(&source.as_index().map_or(source.clone(), |(table, _)| table));
        let words = |phrase: &Phrase| worded(phrase, table);
        let mut text = format!("{} {}: {}\n", self.request, self.sent, words(&self.question));
        for (step, number) in self.steps.iter().zip(1..) {
            let time = step.instant.at.since(VirtualTime::ZERO).readable();
            let sentences = joined(
                step.sentences.iter().chain(&step.blame()).chain(&step.remark).map(words),
                " ",
            );
            let _ = write!(text, "{number}. At {time}: {sentences}");
            let typed: Vec<String> = step.causes.iter().filter_map(|it| it.typed()).collect();
            text += &if typed.is_empty() {
                "\n".to_owned()
            } else {
                format!(" [{}]\n", typed.join("; "))
            };
        }
        if let Some(rule) = &self.rule {
            let _ = writeln!(text, "Rule: {} (lesson {})", words(&rule.sentence), rule.lesson);
        }
        if !self.what_ifs.is_empty() {
            text += "What if:\n";
        }
        let mut has_cure = false;
        for row in &self.what_ifs {
            let replay = row.replay(history).filter(|_| !(row.is_last_resort && has_cure));
            let Some(outcome) = replay.map(|it| it.finish()) else { continue };
            has_cure |= outcome.effect == Effect::Cure;
            let luck = if outcome.effect == Effect::Luck { ", but only by chance" } else { "" };
            let _ = writeln!(text, "  {}: {}{luck}", words(&row.title), words(&outcome.sentence));
        }
        text
    }
}

fn worded(phrase: &Phrase, table: Option<&TableSchema>) -> String {
    let mut pieces = phrase.english().split(['{', '}']);
    let mut text = pieces.next().unwrap_or_default().to_owned();
    while let (Some(name), Some(after)) = (pieces.next(), pieces.next()) {
        text.extend(phrase.word(name).map(|it| word(it, table)));
        text += after;
    }
    text
}

fn word(word: &Word, table: Option<&TableSchema>) -> String {
    match word {
        Word::Text(text) => text.clone(),
        Word::Nodes(nodes) => match nodes.split_last() {
            Some((last, others @ [_, ..])) => format!("{} and {last}", joined(others, ", ")),
            _ => joined(nodes, ""),
        },
        Word::Client(client) => client.to_string(),
        Word::Span(span) => span.readable(),
        Word::Failure(failure) => failure.to_string(),
        Word::Content(versions) if versions.is_empty() => "not found".to_owned(),
        Word::Content(versions) => joined(
            versions
                .iter()
                .map(|it| it.as_deref().map_or("deleted".to_owned(), |it| brief(it, table))),
            " | ",
        ),
    }
}

/// Writes an item without its key.
fn brief(item: &Item, table: Option<&TableSchema>) -> String {
    let mut item = item.clone();
    table.iter().flat_map(|it| it.key_attributes()).for_each(|key| drop(item.remove(&key.name)));
    let json = item.to_json();
    match json.char_indices().nth(LONGEST_ITEM) {
        Some((end, _)) => format!("{}…", &json[..end]),
        None => json,
    }
}
