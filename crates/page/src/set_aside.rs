//! Texts that another one has displaced from an editor, such as a lecturer's earlier draft. They stay
//! stored until the reader takes them back.

use serde::{Deserialize, Serialize};

/// The oldest text is first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetAside(Vec<String>);

impl SetAside {
    /// Reads the text of [`SetAside::to_text`].
    pub fn parse(stored: Option<String>) -> Self {
        stored.and_then(|it| serde_json::from_str(&it).ok()).unwrap_or_default()
    }

    /// Returns the text to store; none if there is nothing to keep.
    pub fn to_text(&self) -> Option<String> {
        (!self.is_empty()).then(|| serde_json::to_string(self).expect("it has only texts"))
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn texts(&self) -> &[String] {
        &self.0
    }

    pub fn add(&mut self, text: &str) {
        if !text.trim().is_empty() && self.0.iter().all(|it| it != text) {
            self.0.push(text.to_owned());
        }
    }

    pub fn remove(&mut self, text: &str) {
        self.0.retain(|it| it != text);
    }
}
