//! The sentences of an explanation in the reader's language, and with the names that the pictures have.

use std::fmt::Display;

use crate::item::Values;
use crate::session::PageSession;
use crate::text;
use crate::text::counts;
use crate::text::protocol::reason;
use ringscope_engine::base::ClientId;
use ringscope_scenario::why::{Content, Phrase, Word};

/// Number of versions that one placeholder names.
const MOST_VERSIONS: usize = 4;

#[derive(Clone, Debug, Default)]
pub struct Wording {
    pub values: Values,
    /// By client number.
    names: Vec<Option<String>>,
}

impl Wording {
    pub fn of(session: &PageSession) -> Self {
        let names = match session.board() {
            Some(board) => {
                [None].into_iter().chain(board.clients.iter().cloned().map(Some)).collect()
            }
            // "You" would need other verbs.
            None => {
                session.client_names.iter().map(|it| (it != "You").then(|| it.clone())).collect()
            }
        };
        Self { values: Values::default(), names }
    }

    /// Words a part of a sentence.
    pub fn words(&self, phrase: &Phrase) -> String {
        let words =
            Vec::from_iter(phrase.words.iter().map(|(name, word)| (*name, self.word(word))));
        let pairs = words.iter().map(|(name, word)| (*name, word as &dyn Display));
        text::filled(phrase.english(), &pairs.collect::<Vec<_>>()).replace(" = ", "\u{a0}=\u{a0}")
    }

    /// Words a sentence. It may begin with "the client".
    pub fn sentence(&self, phrase: &Phrase) -> String {
        let words = self.words(phrase);
        // The reader's name for a node keeps its letter case.
        let first = text::next_placeholder(text::of(phrase.english()));
        let is_node = |name| matches!(phrase.word(name), Some(Word::Nodes(_)));
        if first.is_some_and(|(before, name, _)| before.is_empty() && is_node(name)) {
            return words;
        }
        let mut rest = words.chars();
        rest.next().into_iter().flat_map(char::to_uppercase).chain(rest).collect()
    }

    fn word(&self, word: &Word) -> String {
        match word {
            Word::Text(text) => text.clone(),
            Word::Nodes(nodes) => counts::all(nodes),
            Word::Client(client) => self.client(*client),
            Word::Span(span) => counts::span(*span),
            Word::Failure(failure) => reason(*failure),
            Word::Content(content) => self.content(content),
        }
    }

    fn client(&self, client: ClientId) -> String {
        match self.names.get(usize::from(client.0)) {
            Some(Some(name)) => name.clone(),
            _ if client == ClientId(0) || client.workload().is_some() => text!("the client").into(),
            _ => client.to_string(),
        }
    }

    fn content(&self, content: &Content) -> String {
        let values =
            content.iter().take(MOST_VERSIONS).map(|it| self.values.of_item(it.as_deref()).long);
        let more = (content.len() > MOST_VERSIONS).then(|| "…".to_owned());
        let all = values.chain(more).reduce(|all, next| all + " | " + &next);
        all.unwrap_or_else(|| text!("not found").into())
    }
}
