//! Parses gettext catalogues, as far as the page needs them.

/// Pairs of an English text and its translation, sorted by the English text.
pub type Catalogue = Vec<(String, String)>;

/// Returns the translation of an English text, or the text itself if there is none.
pub fn translated<'a>(catalogue: &'a Catalogue, english: &'a str) -> &'a str {
    let at = catalogue.binary_search_by(|(key, _)| (**key).cmp(english));
    at.map_or(english, |at| &catalogue[at].1)
}

/// Reads the pairs of a file that have a translation.
pub fn read(file: &str) -> Catalogue {
    let mut pairs = pairs(file);
    pairs.retain(|(key, translation)| !key.is_empty() && !translation.is_empty());
    pairs
}

/// Reads the English texts of a file with marks around them (`⟦Crash⟧`), for the pseudo language.
/// Text without marks on the page did not come from the catalogue.
pub fn marked(file: &str) -> Catalogue {
    let mut pairs = pairs(file);
    pairs.retain(|(key, _)| !key.is_empty());
    for (key, translation) in &mut pairs {
        *translation = format!("⟦{key}⟧");
    }
    pairs
}

fn pairs(file: &str) -> Catalogue {
    let mut pairs: Catalogue = Vec::new();
    let mut is_key = true;
    for line in file.lines() {
        let quoted = match line.split_once(' ') {
            Some(("msgid", quoted)) => {
                pairs.push(Default::default());
                is_key = true;
                quoted
            }
            Some(("msgstr", quoted)) => {
                is_key = false;
                quoted
            }
            _ => line,
        };
        let inner = quoted.trim().strip_prefix('"').and_then(|it| it.strip_suffix('"'));
        if let (Some((key, translation)), Some(inner)) = (pairs.last_mut(), inner) {
            *if is_key { key } else { translation } += &unescaped(inner);
        }
    }
    pairs.sort_unstable();
    pairs
}

fn unescaped(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    let mut characters = text.chars();
    while let Some(character) = characters.next() {
        plain.push(match character {
            '\\' => match characters.next() {
                Some('n') => '\n',
                Some(other) => other,
                None => '\\',
            },
            other => other,
        });
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_catalogue_is_a_gettext_file() {
        let file = "msgid \"\"\nmsgstr \"Language: de\\n\"\n\n#: src/ui/app.rs\nmsgid \"Say \\\"no\\\"\"\n\
                    msgstr \"Sag \\\"nein\\\"\"\n\nmsgid \"\"\n\"two \"\n\"lines\"\nmsgstr \"zwei Zeilen\"\n\n\
                    msgid \"Crash\"\nmsgstr \"\"\n";
        let catalogue = read(file);
        assert_eq!(translated(&catalogue, "Say \"no\""), "Sag \"nein\"");
        assert_eq!(translated(&catalogue, "two lines"), "zwei Zeilen");
        assert_eq!(
            translated(&catalogue, "Crash"),
            "Crash",
            "what has no translation stays English"
        );
        assert_eq!(catalogue.len(), 2);
        assert_eq!(translated(&marked(file), "Crash"), "⟦Crash⟧");
    }
}
