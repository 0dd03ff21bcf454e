//! Reads `.env` files as the Serverless Framework does, which uses the npm packages dotenv 16 and
//! dotenv-expand 10. Rust's libraries follow the rules of a shell, and refuse `NAME=My Shop`.

use std::collections::BTreeMap;

use super::budget::Budget;
use ringscope_engine::base::Result;

const QUOTES: [char; 3] = ['\'', '"', '`'];

/// The variables of the process, and below them those of some files.
#[derive(Default)]
pub struct Environment(BTreeMap<String, String>);

impl Environment {
    pub fn get(&self, name: &str) -> Option<String> {
        std::env::var(name).ok().or_else(|| self.0.get(name).cloned())
    }

    /// Adds the variables of a file that are not set yet. Within the file, the last line counts.
    ///
    /// # Errors
    /// If variables refer to each other without an end.
    pub fn add(&mut self, text: &str, budget: &mut Budget) -> Result<()> {
        let mut new = assignments(text);
        new.retain(|name, _| self.get(name).is_none());
        self.0.extend(new.clone());
        let expand = |(name, value)| Ok((name, self.expanded(value, budget)?));
        let expanded: Result<Vec<_>> = new.into_iter().map(expand).collect();
        self.0.extend(expanded?);
        Ok(())
    }

    /// Replaces `$NAME`, `${NAME}` and `${NAME:-default}`, from the end. `\$` is a dollar sign.
    fn expanded(&self, mut value: String, budget: &mut Budget) -> Result<String> {
        let last_sign = |text: &str| {
            text.rmatch_indices('$').map(|(at, _)| at).find(|at| !text[..*at].ends_with('\\'))
        };
        while let Some(at) = last_sign(&value) {
            budget.spend(value.len(), 0)?;
            let rest = &value[at + 1..];
            let (name, rest) = split_while(rest.strip_prefix('{').unwrap_or(rest), is_in_word);
            if name.is_empty() {
                break;
            }
            let (default, rest) = match rest.strip_prefix(":-") {
                Some(rest) => split_while(rest, |it| !"}\\".contains(it)),
                None => ("", rest),
            };
            let found = self.get(name).filter(|it| !it.is_empty());
            let rest = rest.strip_prefix('}').unwrap_or(rest);
            value = [&value[..at], found.as_deref().unwrap_or(default), rest].concat();
        }
        Ok(value.replace("\\$", "$"))
    }
}

fn is_in_word(sign: char) -> bool {
    sign.is_ascii_alphanumeric() || sign == '_'
}

fn split_while(text: &str, fits: impl Fn(char) -> bool) -> (&str, &str) {
    text.split_at(text.find(|it| !fits(it)).unwrap_or(text.len()))
}

/// Returns the variables that a file sets. Any other line is skipped.
fn assignments(text: &str) -> BTreeMap<String, String> {
    let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
    let (mut all, mut rest) = (BTreeMap::new(), text.as_str());
    while !rest.is_empty() {
        rest = rest.trim_start();
        if let Some((name, after)) = name_at(rest) {
            let (value, after) = value_at(after);
            all.insert(name.to_owned(), unquoted(value));
            rest = after;
        }
        rest = rest.split_once('\n').map_or("", |(_, next)| next);
    }
    all
}

/// Reads `NAME=`, `NAME: ` or `export NAME=`.
fn name_at(line: &str) -> Option<(&str, &str)> {
    let blanks = [' ', '\t'];
    let exported = line.strip_prefix("export").filter(|it| it.starts_with(blanks));
    let line = exported.unwrap_or(line).trim_start_matches(blanks);
    let (name, rest) = split_while(line, |it| is_in_word(it) || ".-".contains(it));
    let rest = rest.trim_start_matches(blanks).strip_prefix('=').or(rest.strip_prefix(": "))?;
    (!name.is_empty()).then(|| (name, rest.trim_start_matches(blanks)))
}

/// Reads up to a comment or the end of the line. In quotes, a value can have both.
fn value_at(text: &str) -> (&str, &str) {
    let quoted = text.chars().next().filter(|it| QUOTES.contains(it)).and_then(|quote| {
        let mut ends = text.match_indices(quote).skip(1).map(|(at, _)| at);
        let (value, rest) = text.split_at(ends.find(|at| !text[..*at].ends_with('\\'))? + 1);
        let next = rest.trim_start_matches([' ', '\t']).chars().next();
        matches!(next, None | Some('#' | '\n')).then_some((value, rest))
    });
    quoted.unwrap_or_else(|| split_while(text, |it| !"#\n".contains(it)))
}

fn unquoted(value: &str) -> String {
    let value = value.trim();
    let inside = QUOTES.iter().find_map(|it| value.strip_prefix(*it)?.strip_suffix(*it));
    let inside = inside.unwrap_or(value);
    match value.starts_with('"') {
        true => inside.replace("\\n", "\n").replace("\\r", "\r"),
        false => inside.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn table(text: &str) -> Result<Option<String>> {
        let mut environment = Environment::default();
        environment.add(text, &mut Budget::default())?;
        Ok(environment.get("SHOP_TABLE"))
    }

    #[test]
    fn values_are_those_of_dotenv() {
        for (text, expected) in [
            ("APP_NAME=My Shop\nSHOP_TABLE=orders\n", "orders"),
            ("\u{feff}SHOP_TABLE=orders\r\n", "orders"),
            ("SHOP_TABLE=old\nSHOP_TABLE=orders", "orders"),
            ("no assignment\n# SHOP_TABLE=old\n  export SHOP_TABLE = my orders # new", "my orders"),
            ("SHOP_TABLE: orders", "orders"),
            ("SHOP_TABLE='a#b' # c", "a#b"),
            ("SHOP_TABLE=it's\nSHOP_X='a'", "it's"),
            ("SHOP_TABLE=\"a\\nb\"", "a\nb"),
            ("SHOP_TABLE=a\nSHOP_KEY=\"b\nSHOP_TABLE=c\n\"", "a"),
            ("SHOP_TABLE=\nSHOP_X=a", ""),
            ("SHOP_TABLE=${SHOP_A}-$SHOP_B\nSHOP_A=a\nSHOP_B=${SHOP_C:-b}", "a-b"),
            ("SHOP_TABLE=\\$SHOP_A$SHOP_NONE", "$SHOP_A"),
        ] {
            assert_eq!(table(text), Ok(Some(expected.to_owned())), "{text:?}");
        }
        assert!(table("SHOP_TABLE=$SHOP_TABLE").is_err());
    }
}
