//! The reader's own program, and their edits of each sample. Choosing one never overwrites another.

use crate::ui::platform;
use crate::ui::widgets::draft;
use ringscope_page::data::code::SAMPLES;
use ringscope_page::text;

/// The storage key of the reader's own program. That of a sample ends with `/` and its id.
const KEY: &str = "ringscope/code";
const CHOSEN: &str = "ringscope/code-chosen";
/// The id of the reader's own program.
const OWN: &str = "";

#[derive(Clone)]
pub struct Drafts {
    chosen: &'static str,
    /// The last text that was typed in this tab, with the id of its program.
    typed: Option<(&'static str, String)>,
}

pub fn key(id: &str) -> String {
    if id == OWN { KEY.to_owned() } else { format!("{KEY}/{id}") }
}

fn ids() -> impl Iterator<Item = &'static str> {
    SAMPLES.iter().map(|it| it.id).chain([OWN])
}

pub fn original(id: &str) -> &'static str {
    SAMPLES.iter().find(|it| it.id == id).map_or("", |it| it.code)
}

fn edited(id: &str) -> Option<String> {
    draft::read(&key(id))
}

impl Drafts {
    /// Opens the program that was chosen last.
    pub fn open() -> Self {
        let storage = platform::text_storage();
        let last = storage.read(CHOSEN).or_else(|| storage.read(KEY).map(|_| OWN.to_owned()));
        // A server has no sample data, and only this sample creates its table.
        let last = last.or_else(|| platform::feed().map(|_| "batch".to_owned()));
        let chosen = ids().find(|id| Some(*id) == last.as_deref()).unwrap_or(SAMPLES[0].id);
        Self { chosen, typed: None }
    }

    pub fn chosen(&self) -> &'static str {
        self.chosen
    }

    pub fn choose(&mut self, id: &str) {
        self.chosen = ids().find(|it| *it == id).unwrap_or(OWN);
        platform::keep(CHOSEN, self.chosen);
    }

    pub fn text(&self) -> String {
        edited(self.chosen).unwrap_or_else(|| original(self.chosen).to_owned())
    }

    /// Returns the id and the label of each program.
    pub fn choices(&self) -> impl Iterator<Item = (&'static str, String)> {
        let samples = SAMPLES.iter().map(|it| match (edited(it.id), text::of(it.label)) {
            (Some(_), sample) => (it.id, text!("{sample} (edited)", sample)),
            (None, sample) => (it.id, sample.to_owned()),
        });
        samples.chain([(OWN, text!("Your own code").to_owned())])
    }

    /// Returns the chosen sample as it was, if the reader has edited it.
    pub fn original(&self) -> Option<&'static str> {
        edited(self.chosen).filter(|_| self.chosen != OWN).map(|_| original(self.chosen))
    }

    /// Returns what was typed in this tab, if another tab has changed the chosen program since.
    pub fn replaced(&self) -> Option<String> {
        let (id, text) = self.typed.as_ref()?;
        (*id == self.chosen && *text != self.text()).then(|| text.clone())
    }

    /// Stores the text of the chosen program.
    pub fn keep(&mut self, text: &str) {
        // The editor also reports a text that it has got from here.
        if text == self.text() {
            return;
        }
        self.typed = Some((self.chosen, text.to_owned()));
        draft::keep(&key(self.chosen), Some(text).filter(|text| *text != original(self.chosen)));
        platform::keep(CHOSEN, self.chosen);
    }
}
