//! Sentences that are not worded yet, so that a caller can use its reader's language and names.

use std::sync::Arc;

use ringscope_engine::base::{ClientId, Duration, NodeId};
use ringscope_engine::data::Item;
use ringscope_engine::protocol::{Address, Failure};

/// An English text with placeholders, and their values. The page's catalogues translate the text.
#[derive(Clone, Debug, PartialEq)]
pub struct Phrase {
    pub(super) singular: &'static str,
    /// The text for more than one node, if it differs.
    pub(super) plural: Option<&'static str>,
    pub words: Vec<(&'static str, Word)>,
}

/// The value of a placeholder.
#[derive(Clone, Debug, PartialEq)]
pub enum Word {
    /// A name or a number.
    Text(String),
    Nodes(Vec<NodeId>),
    Client(ClientId),
    Span(Duration),
    Failure(Failure),
    Content(Content),
}

/// The versions that a request wrote or read: none if it found nothing, and `None` for a delete.
pub type Content = Vec<Option<Arc<Item>>>;

/// Makes a [`Phrase`] as `format!` makes a string, with each placeholder as an argument.
macro_rules! phrase {
    ($english:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $crate::why::phrase::Phrase {
            singular: $english,
            plural: None,
            words: vec![$((stringify!($name), phrase!(@ $name $(= $value)?).into())),*],
        }
    };
    (@ $name:ident) => { $name };
    (@ $name:ident = $value:expr) => { $value };
}
pub(super) use phrase;

/// The placeholder in which two phrases may differ, and still become one.
const NODES: &str = "nodes";

impl Phrase {
    pub fn english(&self) -> &'static str {
        let are_several = matches!(self.word(NODES), Some(Word::Nodes(nodes)) if nodes.len() > 1);
        self.plural.filter(|_| are_several).unwrap_or(self.singular)
    }

    /// Returns the value of a placeholder.
    pub fn word(&self, name: &str) -> Option<&Word> {
        self.words.iter().find(|(own, _)| *own == name).map(|(_, word)| word)
    }

    /// Takes the text of another phrase for the case of several nodes.
    pub(super) fn or(self, plural: Self) -> Self {
        Self { plural: Some(plural.singular), ..self }
    }

    /// Whether both say the same, perhaps about other nodes.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        let mut pairs = self.words.iter().zip(&other.words);
        self.singular == other.singular
            && pairs.all(|((name, one), (_, other))| *name == NODES || one == other)
    }

    /// Adds the nodes of a phrase that is like this one.
    pub(super) fn join(&mut self, other: &Self) {
        for pair in self.words.iter_mut().zip(&other.words) {
            if let ((NODES, Word::Nodes(nodes)), (_, Word::Nodes(more))) = pair {
                more.iter().for_each(|node| add_new(nodes, *node));
                nodes.sort();
            }
        }
    }
}

/// Adds a value to a list, unless it is there.
pub(super) fn add_new<T: PartialEq>(list: &mut Vec<T>, value: T) {
    if !list.contains(&value) {
        list.push(value);
    }
}

macro_rules! words {
    ($($type:ty => $make:expr,)+) => {
        $(impl From<$type> for Word {
            fn from(value: $type) -> Self {
                $make(value)
            }
        })+
    };
}

words! {
    String => Word::Text,
    u8 => |it: u8| Word::Text(it.to_string()),
    u32 => |it: u32| Word::Text(it.to_string()),
    usize => |it: usize| Word::Text(it.to_string()),
    NodeId => |it| Word::Nodes(vec![it]),
    Vec<NodeId> => Word::Nodes,
    ClientId => Word::Client,
    Duration => Word::Span,
    Failure => Word::Failure,
    Content => Word::Content,
    Address => |it| match it {
        Address::Node(node) => Word::from(node),
        Address::Client(client) => Word::Client(client),
    },
}
