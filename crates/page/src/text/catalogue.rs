//! The translations of one language, as the build writes them from its gettext file: a JSON array of
//! pairs, sorted by the English text.

/// Pairs of an English text and its translation.
pub type Catalogue = Vec<(String, String)>;

/// Returns the translation of an English text, or the text itself if there is none.
pub fn translated<'a>(catalogue: &'a Catalogue, english: &'a str) -> &'a str {
    let at = catalogue.binary_search_by(|(key, _)| (**key).cmp(english));
    at.map_or(english, |at| &catalogue[at].1)
}

/// Reads a catalogue. A damaged one has no translations.
pub fn read(file: &str) -> Catalogue {
    serde_json::from_str(file).unwrap_or_default()
}

/// Reads the English texts of a catalogue with marks around them (`⟦Crash⟧`), for the pseudo language.
/// Text without marks on the page did not come from the catalogue.
pub fn marked(file: &str) -> Catalogue {
    let mut pairs = read(file);
    pairs.iter_mut().for_each(|(key, translation)| *translation = format!("⟦{key}⟧"));
    pairs
}
