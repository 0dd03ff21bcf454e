//! A student's programs in the browser's storage: for each level the draft, the last one that passed, and
//! other versions from loaded progress.

use serde::{Deserialize, Serialize};

use ringscope_engine::base::Result;
use ringscope_page::set_aside::SetAside;
use ringscope_page::storage::TextStorage;

const DRAFT: &str = "ringscope/build/draft/";
const PASSED: &str = "ringscope/build/passed/";
const OTHERS: &str = "ringscope/build/others/";

pub fn draft_key(level: &str) -> String {
    [DRAFT, level].concat()
}

pub fn passed_key(level: &str) -> String {
    [PASSED, level].concat()
}

/// The key of a [`SetAside`].
pub fn others_key(level: &str) -> String {
    [OTHERS, level].concat()
}

/// The programs for one level, as a file of progress has them.
#[derive(Serialize, Deserialize)]
pub(crate) struct Programs {
    pub name: String,
    pub draft: Option<String>,
    pub passed: Option<String>,
    #[serde(default, skip_serializing_if = "SetAside::is_empty")]
    others: SetAside,
}

impl Programs {
    pub fn read(storage: &dyn TextStorage, name: &str) -> Self {
        let (draft, passed) = (storage.read(&draft_key(name)), storage.read(&passed_key(name)));
        let others = SetAside::parse(storage.read(&others_key(name)));
        Self { name: name.to_owned(), draft, passed, others }
    }

    /// A level that was passed has a draft too.
    pub fn all(storage: &dyn TextStorage) -> Vec<Self> {
        let keys = storage.keys();
        keys.iter().filter_map(|key| Some(Self::read(storage, key.strip_prefix(DRAFT)?))).collect()
    }

    /// Stores those that the storage lacks. A draft that is there stays in the editor, and then these
    /// programs become its other versions.
    pub fn add_to(&self, storage: &mut dyn TextStorage) -> Result<()> {
        let Self { draft, mut others, .. } = Self::read(storage, &self.name);
        let displaced = self
            .passed
            .iter()
            .chain(&self.draft)
            .filter(|_| draft.is_some() && draft != self.draft);
        let loaded = displaced.chain(self.others.texts());
        loaded.filter(|it| draft.as_ref() != Some(it)).for_each(|it| others.add(it));
        others.to_text().map_or(Ok(()), |it| storage.write(&others_key(&self.name), &it))?;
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
