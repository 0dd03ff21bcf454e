//! The lines of `lessons/index.txt`, which lists all that comes with the page. [`crate::chapters`] has its
//! format.

use ringscope_page::text;

/// A lesson, a challenge, a level or a section of the essay.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listed {
    /// Path below `lessons/`. That of a section is `essay/` and its id.
    pub path: String,
    pub title: String,
    /// A sentence about it.
    pub about: String,
    /// The title of its chapter.
    pub topic: String,
    pub kind: Kind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Section,
    Lesson,
    Challenge(Difficulty),
    Level { is_optional: bool },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Difficulty {
    Easy,
    Medium,
    Hard,
}

impl Difficulty {
    pub fn label(self) -> &'static str {
        match self {
            Self::Easy => text!("easy"),
            Self::Medium => text!("medium"),
            Self::Hard => text!("hard"),
        }
    }
}

impl Listed {
    /// None if the line is invalid.
    pub(crate) fn of(line: &str, topic: &str) -> Option<Self> {
        let mut fields = line.split('\t').map(str::to_owned);
        let (path, title, about) = (fields.next()?, fields.next()?, fields.next()?);
        let kind = match fields.next().as_deref() {
            _ if path.starts_with('#') => return None,
            Some("easy") => Kind::Challenge(Difficulty::Easy),
            Some("medium") => Kind::Challenge(Difficulty::Medium),
            Some("hard") => Kind::Challenge(Difficulty::Hard),
            last if path.starts_with("levels/") => {
                Kind::Level { is_optional: last == Some("optional") }
            }
            _ if path.starts_with("essay/") => Kind::Section,
            _ => Kind::Lesson,
        };
        Some(Self { path, title, about, topic: topic.to_owned(), kind })
    }

    /// Returns the name in URLs and in stored progress. It is the same in all languages.
    pub fn name(&self) -> &str {
        let file = self.path.rsplit('/').next().unwrap_or_default();
        file.trim_end_matches(".md")
    }

    /// Returns the address of its text beside the page.
    pub fn address(&self) -> String {
        format!("lessons/{}.txt", self.path.trim_end_matches(".md"))
    }

    /// Returns a level's name after `?build=`. Its full name tells it from the chapters.
    pub fn level(&self) -> &str {
        self.name().trim_start_matches("build-")
    }

    /// Returns the language of its text. English texts are in no folder of their own.
    pub fn language(&self) -> &str {
        self.path.rsplit('/').nth(1).filter(|folder| folder.len() == 2).unwrap_or("en")
    }
}

/// Reads the lessons of an index. Invalid lines are skipped.
pub fn read(text: &str) -> Vec<Listed> {
    let (mut topic, mut lessons) = ("", Vec::new());
    for line in text.lines() {
        match line.strip_prefix("# ") {
            Some(heading) => topic = heading.split('\t').next().unwrap_or_default(),
            None => lessons.extend(Listed::of(line, topic).filter(|it| it.kind == Kind::Lesson)),
        }
    }
    lessons
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lesson_has_one_name_in_all_languages() {
        let index =
            read("01-ring.md\tA\tB\nno line\nde/02-x.md\tC\tD\nchallenges/y.md\tE\tF\thard");
        let names: Vec<_> = index.iter().map(|it| (it.name(), it.language())).collect();
        assert_eq!(names, [("01-ring", "en"), ("02-x", "de")]);
    }
}
