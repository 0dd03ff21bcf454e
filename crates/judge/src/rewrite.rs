//! Changes the text of a level for an assignment. Its lines keep their numbers.

use crate::file::LevelFile;
use crate::level::{DISHES, FEW_DISHES};
use crate::stated::{Stated, lines_of};

impl LevelFile {
    /// Writes the default search into a level, so that every version gives it the same runs.
    pub fn with_stated_search(text: &str) -> String {
        Stated::completed(text, true, &DISHES)
    }

    /// The same with the defaults of the versions before 0.7, which did not write them into an assignment.
    pub fn with_search_before_0_7(text: &str) -> String {
        Stated::completed(text, false, &DISHES[..FEW_DISHES])
    }

    /// Empties the solution of a level. In a level that `continues` the student's code of an earlier one, it
    /// empties the starting code too, which is usually the solution of that level.
    pub fn without_solution(text: &str, continues: bool) -> String {
        let kinds: &[&str] =
            if continues { &["js solution", "js start"] } else { &["js solution"] };
        let mut lines: Vec<&str> = text.lines().collect();
        lines_of(text, kinds).iter().for_each(|(number, _)| lines[number - 1] = "");
        lines.join("\n")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn level(rules: &str) -> String {
        format!(
            "# Prices\n```rules\n{rules}\n```\n```promises\nIt answers. => available with 1 troubled\n```\n\
             ```js start\nfirst\n```\n```JS Solution\nsecret\n```\nWell done."
        )
    }

    #[test]
    fn the_wide_search_is_the_default_except_in_an_earlier_assignment() {
        let search = |text: &str| {
            let level = LevelFile::parse(text).unwrap().level;
            assert!(!level.repeats && !level.overlaps && level.longest_delay == crate::DELAY);
            (level.is_wide, level.values.len(), level.rules.moves)
        };
        for (rules, today, earlier) in [
            ("", (true, 36, 60), (false, 6, 16)),
            ("search: wide", (true, 36, 60), (true, 6, 60)),
            ("Search: Plain", (false, 6, 16), (false, 6, 16)),
            ("values: tea, milk", (true, 2, 60), (false, 2, 16)),
        ] {
            let (text, assigned) = (level(rules), LevelFile::with_stated_search(&level(rules)));
            assert_eq!([search(&text), search(&assigned)], [today; 2], "{rules}");
            assert_eq!(LevelFile::with_search_before_0_7(&assigned), assigned);
            assert_eq!(search(&LevelFile::with_search_before_0_7(&text)), earlier, "{rules}");
        }
    }

    #[test]
    fn a_level_can_be_played_without_its_solution() {
        for (continues, start) in [(false, "first"), (true, "")] {
            let text = LevelFile::without_solution(&level(""), continues);
            assert!(!text.contains("secret"));
            assert_eq!(LevelFile::parse(&text).unwrap().start.trim(), start);
        }
    }
}
