//! Checks that the style sheets take font sizes and spaces from the scale in `theme.css`.

use crate::hosts::{files, read_text};
use crate::project::Project;
use anyhow::Result;

/// The lengths that the scale covers, in pixels. Hairlines, offsets and large distances are outside.
const COVERED: std::ops::RangeInclusive<f64> = 1.1..=32.0;

pub fn check(project: &Project) -> Result<Vec<String>> {
    let (folder, mut complaints) = (project.at("www/style"), Vec::new());
    let base = read_text(&folder.join("theme.css"))?;
    for file in files(&folder)? {
        for (number, line) in (1..).zip(read_text(&folder.join(&file))?.lines()) {
            complaints.extend(off_scale(line, &base).map(|size| {
                let file = file.display();
                format!(
                    "www/style/{file}:{number}: replace `{size}` by a step of the scale in theme.css"
                )
            }));
        }
    }
    Ok(complaints)
}

/// Returns the first size in a line that is a plain length, or a step that `base` does not define.
fn off_scale<'a>(line: &'a str, base: &str) -> Option<&'a str> {
    let has_scale = |name: &str| {
        ["font", "padding", "margin", "gap", "row-gap", "column-gap"]
            .iter()
            .any(|it| name.starts_with(it))
    };
    let declarations = line.split(['{', ';']).filter_map(|it| it.trim().split_once(':'));
    let values = declarations.filter(|(name, _)| has_scale(name)).map(|(_, value)| value);
    values.flat_map(|value| value.split([' ', '/', '(', ')', ','])).find(|word| {
        let length = |unit| word.strip_suffix(unit)?.parse::<f64>().ok();
        match length("px").or(length("rem").map(|rem| 16.0 * rem)) {
            Some(pixels) => COVERED.contains(&pixels),
            None => {
                ["--text-", "--space-"].iter().any(|it| word.starts_with(it))
                    && !base.contains(&format!("{word}:"))
            }
        }
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn plain_lengths_and_unknown_steps_are_refused() {
        for (line, refused) in [
            ("  padding-inline: var(--space-8) 7px;", Some("7px")),
            ("a:hover { font: 0.9rem/1.5 var(--mono); }", Some("0.9rem")),
            ("  gap: var(--space-7);", Some("--space-7")),
            ("  margin: -14px 1px 5rem 1em; width: 7px;", None),
        ] {
            assert_eq!(super::off_scale(line, "--space-8: 0.5rem;"), refused);
        }
    }
}
