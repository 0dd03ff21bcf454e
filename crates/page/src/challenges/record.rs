//! The stars of a challenge, as they are stored.

use crate::storage::TextStorage;

const PREFIX: &str = "ringscope/challenge/";

/// Each field is a star. They are stored as the names of those that were won. In a puzzle, the first two
/// are for the first task, and the third is for the second one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Record {
    pub is_broken: bool,
    pub is_par: bool,
    pub is_fixed: bool,
}

impl Record {
    const NAMES: [&str; 3] = ["broken", "par", "fixed"];

    pub fn read(storage: &dyn TextStorage, challenge: &str) -> Self {
        let text = storage.read(&format!("{PREFIX}{challenge}")).unwrap_or_default();
        let [is_broken, is_par, is_fixed] =
            Self::NAMES.map(|name| text.split(' ').any(|it| it == name));
        Self { is_broken, is_par, is_fixed }
    }

    /// Adds these stars to the stored ones. Returns false if the storage has no room.
    pub fn add_to(self, storage: &mut dyn TextStorage, challenge: &str) -> bool {
        let (new, old) = (self.stars(), Self::read(storage, challenge).stars());
        let names: Vec<&str> =
            (0..3).filter(|at| new[*at] || old[*at]).map(|at| Self::NAMES[at]).collect();
        storage.write(&format!("{PREFIX}{challenge}"), &names.join(" ")).is_ok()
    }

    pub fn stars(self) -> [bool; 3] {
        [self.is_broken, self.is_par, self.is_fixed]
    }

    pub fn count(self) -> usize {
        self.stars().into_iter().map(usize::from).sum()
    }

    /// Returns the stars of the page's own challenges as CSV.
    pub fn table<'a>(
        storage: &dyn TextStorage,
        challenges: impl Iterator<Item = &'a str>,
    ) -> String {
        challenges.fold(format!("challenge,{}\n", Self::NAMES.join(",")), |table, name| {
            let [broken, par, fixed] = Self::read(storage, name).stars().map(u8::from);
            format!("{table}{name},{broken},{par},{fixed}\n")
        })
    }
}
