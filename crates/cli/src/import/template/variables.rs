//! The syntax of `${…}`. A variable can be inside another one, and a quoted fallback can have any sign.

/// Bounds the recursion of [`in_order`]. A variable that is nested deeper must have a value.
const MOST_OPENED: usize = 16;

/// Returns the position of each comma and brace that belongs to the variable itself. `inside` is the
/// text after its `${`.
fn own_signs(inside: &str) -> impl Iterator<Item = (usize, char)> {
    // The signs that end the open variables, parentheses and quotes.
    let mut ends: Vec<char> = Vec::new();
    let mut before = ',';
    inside.char_indices().filter(move |&(_, sign)| {
        let end = ends.last().copied();
        let is_quoted = matches!(end, Some('\'' | '"'));
        match sign {
            '{' if before == '$' => ends.push('}'),
            _ if Some(sign) == end => drop(ends.pop()),
            '(' if !is_quoted => ends.push(')'),
            '\'' | '"' if !is_quoted && ",(".contains(before) => ends.push(sign),
            _ => {}
        }
        before = if sign == ' ' && before != '$' { before } else { sign };
        end.is_none() && ",}".contains(sign)
    })
}

/// Splits the text after a `${` at the end of that variable.
pub fn split(inside: &str) -> Option<(&str, &str)> {
    let (end, _) = own_signs(inside).find(|(_, sign)| *sign == '}')?;
    Some((&inside[..end], &inside[end + 1..]))
}

/// Returns the source and the fallbacks in `opt:stage, self:provider.stage, 'dev'`.
fn alternatives(variable: &str) -> impl Iterator<Item = &str> {
    let ends = own_signs(variable).map(|(at, _)| at).chain([variable.len()]);
    ends.scan(0, |begin, end| Some(variable[std::mem::replace(begin, end + 1)..end].trim()))
}

/// The same, but a fallback that is a whole variable gives its own alternatives. So if it has no value, the
/// next fallback is tried.
pub fn in_order(variable: &str) -> Vec<&str> {
    fn opened(written: &str, levels: usize) -> Vec<&str> {
        match written.strip_prefix("${").and_then(split) {
            Some((inner, "")) if levels > 0 && is_serverless(inner) => {
                alternatives(inner).flat_map(|it| opened(it, levels - 1)).collect()
            }
            _ => vec![written],
        }
    }
    alternatives(variable).flat_map(|it| opened(it, MOST_OPENED)).collect()
}

/// Whether a variable is one of the Serverless Framework, and not of `Fn::Sub`.
pub fn is_serverless(variable: &str) -> bool {
    let head = variable.split("${").next().unwrap_or_default();
    head.contains([':', '(']) && !head.starts_with("AWS::")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn signs_in_quotes_and_in_inner_variables_are_text() {
        for (inside, expected) in [
            ("env:A, 'a,b}'}-x", &["env:A", "'a,b}'"][..]),
            (
                "self:a.${opt:b, 'c'}, \"${cf:d, 'e'}-f\"}-x",
                &["self:a.${opt:b, 'c'}", "\"${cf:d, 'e'}-f\""],
            ),
            ("file('a,b.yml'):c,null}-x", &["file('a,b.yml'):c", "null"]),
            ("self:it's, '${opt:a, 'b'}'}-x", &["self:it's", "'${opt:a, 'b'}'"]),
        ] {
            let (variable, rest) = split(inside).unwrap();
            assert_eq!((&alternatives(variable).collect::<Vec<_>>()[..], rest), (expected, "-x"));
        }
        assert_eq!(split("self:a, 'b}"), None);
    }
}
