//! The glossary: the meanings of terms, and the places at which a text uses them.
//!
//! Each language has a file `www/text/glossary-CODE.txt`, with a paragraph for each term:
//!
//! ```text
//!   Quorum: quorum, quorums
//!   The replicas that must answer before a request succeeds.
//! ```
//!
//! The words after the colon are found in texts, in any letter case. `www/terms/essay.js` reads the same file.

use std::ops::Range;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Term {
    pub name: String,
    /// Its forms in a text. A very common or ambiguous term has none, and is only in the legend.
    forms: Vec<String>,
    pub meaning: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Glossary(pub Vec<Term>);

impl Glossary {
    pub fn read(text: &str) -> Self {
        let term = |paragraph: &str| {
            let (head, meaning) = paragraph.trim().split_once('\n')?;
            let (name, forms) = head.split_once(':')?;
            let forms = forms.split(',').map(str::trim).filter(|it| !it.is_empty());
            let (forms, meaning) = (forms.map(str::to_owned).collect(), meaning.replace('\n', " "));
            Some(Term { name: name.to_owned(), forms, meaning })
        };
        Self(text.replace('\r', "").split("\n\n").filter_map(term).collect())
    }

    /// Returns the term with this name or form, in which hyphens can stand for spaces.
    pub fn named(&self, name: &str) -> Option<&Term> {
        let is_name =
            |it: &String| it.replace(' ', "-").eq_ignore_ascii_case(&name.replace(' ', "-"));
        self.0.iter().find(|term| is_name(&term.name) || term.forms.iter().any(is_name))
    }

    /// Returns the terms in a text with their bytes. Of two forms that begin at one word, the longer counts.
    pub fn find(&self, text: &str) -> Vec<(Range<usize>, &Term)> {
        let mut found: Vec<(Range<usize>, &Term)> = Vec::new();
        let is_in_word = |it: char| it.is_alphanumeric() || it == '-';
        for (at, _) in text.char_indices().filter(|(at, _)| !text[..*at].ends_with(is_in_word)) {
            let forms = self.0.iter().flat_map(|term| term.forms.iter().map(move |it| (it, term)));
            let matches = forms.map(|(form, term)| (form, at..at + form.len(), term)).filter(
                |(form, place, _)| {
                    text.get(place.clone()).is_some_and(|it| it.eq_ignore_ascii_case(form))
                        && !text[place.end..].starts_with(is_in_word)
                },
            );
            if found.last().is_none_or(|(last, _)| last.end <= at) {
                found.extend(
                    matches.map(|(_, place, term)| (place, term)).max_by_key(|it| it.0.end),
                );
            }
        }
        found
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ENGLISH: &str = include_str!("../../../../www/text/glossary-en.txt");
    const GERMAN: &str = include_str!("../../../../www/text/glossary-de.txt");

    #[test]
    fn whole_words_are_found_in_any_case_and_the_longest_form_counts() {
        let glossary = Glossary::read(ENGLISH);
        let text = "Sloppy quorums string a token range, not a token-aware quorum’s é.";
        let found: Vec<_> = glossary
            .find(text)
            .into_iter()
            .map(|(place, term)| (&text[place], &*term.name))
            .collect();
        let expected = [
            ("Sloppy quorums", "Sloppy quorum"),
            ("token range", "Token range"),
            ("quorum", "Quorum"),
        ];
        assert_eq!(found, expected);
        assert_eq!(glossary.named("read-repair").map(|it| &*it.name), Some("Read repair"));
        assert_eq!(glossary.named(""), None);
    }

    #[test]
    fn both_languages_have_all_terms_and_no_form_has_two_meanings() {
        let count = ENGLISH.trim().split("\n\n").count();
        for Glossary(terms) in [ENGLISH, GERMAN].map(Glossary::read) {
            assert_eq!(terms.len(), count);
            let mut forms: Vec<_> =
                terms.iter().flat_map(|it| &it.forms).map(|it| it.to_lowercase()).collect();
            forms.sort();
            assert!(forms.windows(2).all(|it| it[0] != it[1]), "{forms:?}");
        }
    }
}
