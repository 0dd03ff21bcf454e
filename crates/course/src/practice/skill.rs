//! The reader's level in each kind of exercise. docs/compatibility.md lists its format.

use serde::{Deserialize, Serialize};

use super::{Kind, LEVELS};
use ringscope_engine::base::Result;
use ringscope_page::storage::TextStorage;

/// The prefix of the storage keys, before the name of the kind.
const KEY: &str = "ringscope/skill/";
/// So many right answers in a row pass a level.
pub const IN_A_ROW: u8 = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Skill {
    pub level: u8,
    /// The latest right answers in a row at this level.
    pub streak: u8,
    /// The highest level that was passed, or 0.
    pub passed: u8,
}

impl Default for Skill {
    fn default() -> Self {
        Self { level: 1, streak: 0, passed: 0 }
    }
}

impl Skill {
    /// None if the reader has not tried the kind.
    pub fn read(storage: &dyn TextStorage, kind: Kind) -> Option<Self> {
        let text = storage.read(&[KEY, kind.name()].concat())?;
        let mut numbers = text.split(' ').map(|it| it.parse().ok());
        let [level, streak, passed] = [(); 3].map(|()| numbers.next().flatten());
        Some(Self { level: level?, streak: streak?, passed: passed? }).filter(Self::is_sound)
    }

    /// # Errors
    /// If the storage has no room.
    pub fn write(self, storage: &mut dyn TextStorage, kind: Kind) -> Result<()> {
        let Self { level, streak, passed } = self;
        storage.write(&[KEY, kind.name()].concat(), &format!("{level} {streak} {passed}"))
    }

    /// Returns each stored skill with the name of its kind.
    pub fn all(storage: &dyn TextStorage) -> Vec<(String, Self)> {
        Kind::ALL
            .into_iter()
            .filter_map(|it| Some((it.name().to_owned(), Self::read(storage, it)?)))
            .collect()
    }

    /// Adds the skill of another browser, without lowering the stored one.
    ///
    /// # Errors
    /// If the storage has no room.
    pub fn add_to(self, storage: &mut dyn TextStorage, kind: Kind) -> Result<()> {
        let own = Self::read(storage, kind).unwrap_or(self);
        let (level, streak) = (own.level, own.streak).max((self.level, self.streak));
        Self { level, streak, passed: own.passed.max(self.passed) }.write(storage, kind)
    }

    /// Whether a browser can have stored this.
    pub fn is_sound(&self) -> bool {
        LEVELS.contains(&self.level) && self.streak <= IN_A_ROW && self.passed <= *LEVELS.end()
    }

    pub(super) fn at(self, level: u8) -> Self {
        if level == self.level { self } else { Self { level, streak: 0, ..self } }
    }

    /// Returns the skill after an answer at its level.
    pub(super) fn after(self, is_right: bool) -> Self {
        match if is_right { self.streak + 1 } else { 0 } {
            IN_A_ROW.. => {
                let passed = Self { streak: IN_A_ROW, passed: self.passed.max(self.level), ..self };
                passed.at((self.level + 1).min(*LEVELS.end()))
            }
            streak => Self { streak, ..self },
        }
    }
}
