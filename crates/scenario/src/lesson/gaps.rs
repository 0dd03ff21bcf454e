//! Texts with gaps: `{r} client: failed: *`.

/// The text that each name stands for.
pub type Bound = Vec<(Box<str>, Box<str>)>;

/// A text with gaps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gaps(Vec<Piece>);

#[derive(Clone, Debug, PartialEq, Eq)]
enum Piece {
    Text(Box<str>),
    /// `*`: any text, even an empty one.
    Any,
    /// `{name}`: one word.
    Name(Box<str>),
}

impl Gaps {
    pub fn parse(text: &str) -> Self {
        let mut pieces = Vec::new();
        let mut rest = text;
        while let Some(at) = rest.find(['*', '{']) {
            let (before, gap) = rest.split_at(at);
            if !before.is_empty() {
                pieces.push(Piece::Text(before.into()));
            }
            // JSON has braces too. Only letters between braces are a name.
            let inner = &gap[1..];
            let end = inner.find(|c: char| !c.is_ascii_alphabetic()).unwrap_or(inner.len());
            let (piece, after) = match inner[end..].strip_prefix('}') {
                _ if gap.starts_with('*') => (Piece::Any, inner),
                Some(after) if end > 0 => (Piece::Name(inner[..end].into()), after),
                _ => (Piece::Text("{".into()), inner),
            };
            pieces.push(piece);
            rest = after;
        }
        if !rest.is_empty() {
            pieces.push(Piece::Text(rest.into()));
        }
        Self(pieces)
    }

    /// Returns the names in the pattern.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().filter_map(|piece| match piece {
            Piece::Name(name) => Some(&**name),
            _ => None,
        })
    }

    /// Whether a text contains the pattern's fixed parts in their order. This check is cheap and
    /// excludes almost all events; only the others have to be matched in full, once for every
    /// partial match.
    pub fn could_match(&self, text: &str) -> bool {
        let mut fixed = self.fixed();
        fixed.try_fold(text, |rest, wanted| Some(rest.split_once(wanted)?.1)).is_some()
    }

    fn fixed(&self) -> impl Iterator<Item = &str> + Clone {
        self.0.iter().filter_map(|piece| match piece {
            Piece::Text(text) => Some(&**text),
            _ => None,
        })
    }

    /// Rates how near a text comes to matching, from 0 to 100: by the share of the pattern's fixed
    /// words that it contains.
    pub fn nearness(&self, text: &str, bound: &Bound) -> usize {
        let words = self.fixed().flat_map(str::split_whitespace);
        match self.matches(text, bound) {
            Some(_) => 100,
            None => {
                99 * words.clone().filter(|it| text.contains(it)).count() / words.count().max(1)
            }
        }
    }

    /// Matches a text, where the names in `bound` already stand for something. Returns what all
    /// names stand for, or `None` if the text does not match.
    pub fn matches(&self, text: &str, bound: &Bound) -> Option<Bound> {
        matched(&self.0, text, bound.clone())
    }
}

fn matched(pieces: &[Piece], text: &str, mut bound: Bound) -> Option<Bound> {
    let Some((piece, rest)) = pieces.split_first() else { return text.is_empty().then_some(bound) };
    match piece {
        Piece::Text(wanted) => matched(rest, text.strip_prefix(&**wanted)?, bound),
        Piece::Any => {
            let ends = text.char_indices().map(|(at, _)| at).chain([text.len()]);
            ends.into_iter().find_map(|at| matched(rest, &text[at..], bound.clone()))
        }
        Piece::Name(name) => match bound.iter().find(|(known, _)| known == name) {
            Some((_, value)) => {
                let after = text.strip_prefix(&**value)?;
                matched(rest, after, bound.clone())
            }
            None => {
                let word =
                    text.split([' ', ',', ':', ';']).next().filter(|word| !word.is_empty())?;
                bound.push((name.clone(), word.into()));
                matched(rest, &text[word.len()..], bound)
            }
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(pattern: &str, text: &str) -> Option<Vec<String>> {
        let pattern = Gaps::parse(pattern);
        let bound = pattern.matches(text, &Bound::new())?;
        assert!(pattern.could_match(text));
        Some(bound.into_iter().map(|(name, value)| format!("{name}={value}")).collect())
    }

    #[test]
    fn gaps_take_anything_and_names_a_word() {
        assert_eq!(found("a*c", "abbc"), Some(vec![]));
        assert_eq!(found("a*c", "abbd"), None);
        assert_eq!(found("* a", "a"), None);
        assert_eq!(found("{r} client: put *", "#3 client: put T/k"), Some(vec!["r=#3".to_owned()]));
        assert_eq!(found("{x} and {x}", "A and B"), None);
        assert_eq!(found("{x} and {x}", "A and A"), Some(vec!["x=A".to_owned()]));
        assert_eq!(found(r#"*{"n":1}*"#, r#"#1 client: {"n":1} as of"#), Some(vec![]));
        assert!(!Gaps::parse("{r} client: put *").could_match("#3 client: get T/k"));
    }
}
