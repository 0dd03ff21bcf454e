//! The student that a course system names in the path of a downloaded file.
//!
//! | system | path | source |
//! |---|---|---|
//! | Moodle | `Ada Byron_4712_assignsubmission_file/a.json`, with `_` for `/` without folders | `mod/assign/classes/downloader.php` |
//! | Canvas | `byronada_LATE_1002_88002_a.json`, `byronada_1002_text.html`, `anon_x7Kq2_link.html` | `lib/content_zipper.rb` |

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum System {
    Moodle,
    Canvas,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sender {
    pub system: System,
    /// Both systems remove signs from it. It can also be the name of a group.
    pub name: String,
    /// The number that the system's sheet of grades has too.
    pub id: String,
    pub is_late: bool,
}

impl Sender {
    /// The first match counts, because the student has chosen the rest of the path.
    pub fn of_path(path: &str) -> Option<Self> {
        let mut parts = path.split(['/', '\\']).peekable();
        while let Some(part) = parts.next() {
            let (words, is_file) = (part.split('_').collect::<Vec<_>>(), parts.peek().is_none());
            let found = (1..words.len()).find_map(|at| match words.split_at(at) {
                (before, ["assignsubmission", _, ..]) => Some(Self::of_moodle(before)),
                (before, [id, "text.html" | "link.html"]) => Self::of_canvas(before, id),
                (before, [id, file, _, ..]) if is_file && is_id(file) => {
                    Self::of_canvas(before, id)
                }
                _ => None,
            });
            if found.is_some() {
                return found;
            }
        }
        None
    }

    fn of_moodle(words: &[&str]) -> Self {
        let (name, id) = match words {
            [name @ .., id] if is_id(id) => (name, *id),
            default_group => (default_group, ""),
        };
        Self { system: System::Moodle, name: name.join(" "), id: id.to_owned(), is_late: false }
    }

    fn of_canvas(words: &[&str], id: &str) -> Option<Self> {
        let name = match words {
            [name @ .., "LATE" | "late"] | ["LATE", name @ ..] => name,
            name => name,
        };
        let (is_late, name) = (name.len() < words.len(), name.join("_"));
        let is_foreign = |it: char| it.is_uppercase() || " .".contains(it);
        let fits = name == "anon" || is_id(id) && !name.is_empty() && !name.contains(is_foreign);
        fits.then(|| Self { system: System::Canvas, name, id: id.to_owned(), is_late })
    }
}

fn is_id(word: &str) -> bool {
    word.starts_with(|it| it != '0') && word.bytes().all(|it| it.is_ascii_digit())
}
