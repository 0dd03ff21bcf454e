//! A student's programs in the browser's storage: for each level the draft, and the last one that passed.

use serde::{Deserialize, Serialize};

use crate::storage::TextStorage;
use ringscope_engine::base::Result;

const DRAFT: &str = "ringscope/build/draft/";
const PASSED: &str = "ringscope/build/passed/";

pub fn draft_key(level: &str) -> String {
    [DRAFT, level].concat()
}

pub fn passed_key(level: &str) -> String {
    [PASSED, level].concat()
}

/// The programs for one level, as a file of progress has them.
#[derive(Serialize, Deserialize)]
pub(crate) struct Programs {
    name: String,
    pub draft: Option<String>,
    pub passed: Option<String>,
}

impl Programs {
    pub fn read(storage: &dyn TextStorage, name: &str) -> Self {
        let (draft, passed) = (storage.read(&draft_key(name)), storage.read(&passed_key(name)));
        Self { name: name.to_owned(), draft, passed }
    }

    /// A level that was passed has a draft too.
    pub fn all(storage: &dyn TextStorage) -> Vec<Self> {
        let keys = storage.keys();
        keys.iter().filter_map(|key| Some(Self::read(storage, key.strip_prefix(DRAFT)?))).collect()
    }

    /// Stores those that the storage lacks.
    pub fn add_to(&self, storage: &mut dyn TextStorage) -> Result<()> {
        for (key, code) in
            [(draft_key(&self.name), &self.draft), (passed_key(&self.name), &self.passed)]
        {
            if let (None, Some(code)) = (storage.read(&key), code) {
                storage.write(&key, code)?;
            }
        }
        Ok(())
    }
}
