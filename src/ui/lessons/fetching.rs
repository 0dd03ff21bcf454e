//! Fetches the text of a lesson from its name, its address or its file.

use crate::ui::widgets::Handover;
use std::rc::Rc;

use gloo::file::File;

use super::place::{has_place_in_tab, lesson_of_entry, place_in_tab};
use super::state::Lessons;
use crate::lab::challenge;
use crate::ui::lessons::course::Index;
use crate::ui::{platform, share};
use ringscope_course::chapters::progress::note_opened;
use ringscope_course::lessons::{LessonError, Origin, origin};
use ringscope_judge::LevelFile;
use ringscope_page::share::own_text;
use ringscope_page::text;

impl Lessons {
    /// Opens a lesson that the user chose, and moves the focus to its title.
    pub fn choose_lesson(self: &Rc<Self>, name_or_url: &str) {
        self.focus_next("lesson-title");
        let (lessons, name_or_url) = (Rc::clone(self), name_or_url.to_owned());
        wasm_bindgen_futures::spawn_local(async move {
            match lessons.load_lesson(&name_or_url).await {
                Ok((origin, text)) => lessons.begin_lesson(origin, &text).await,
                Err(trouble) => lessons.show_error(trouble),
            }
        });
    }

    /// Opens the lesson that the address names, unless that was done in the current language.
    pub async fn open_from_address(self: Rc<Self>) {
        let language = Some(text::language());
        if self.opened_in.replace(language) != language
            && let Some(name) = lesson_of_entry()
        {
            self.save_place();
            self.change(|lessons| lessons.entry = Some(name.clone()));
            self.open_entry(name).await;
        }
    }

    /// Opens the lesson of the current entry in the browser's history, at the reader's saved place. The
    /// panel shows any errors.
    pub(super) async fn open_entry(self: Rc<Self>, name: String) {
        let place = place_in_tab(&name);
        let loaded = match place.as_ref().and_then(|place| place.file.clone()) {
            Some(text) => Ok((Origin::File(name.clone()), text)),
            None if platform::entry_note().is_some() => {
                let what = text!("The browser could not keep this file. Open it again.");
                Err(LessonError::new(&name, what))
            }
            None => self.load_lesson(&name).await,
        };
        match loaded {
            // The reader has moved on while the lesson was loading.
            _ if self.state(|lessons| lessons.entry.as_ref() != Some(&name)) => {}
            Ok((origin, text)) => {
                // Earlier versions kept the place of a tab in a format of their own.
                let is_outdated = place.is_none() && has_place_in_tab(&name);
                self.open_text(origin, &text, place).await;
                self.change(|lessons| lessons.was_rewritten |= is_outdated);
            }
            Err(trouble) => self.show_error(trouble),
        }
    }

    /// Fetches a lesson by its name or address.
    async fn load_lesson(self: &Rc<Self>, name: &str) -> Result<(Origin, String), LessonError> {
        self.change(|lessons| (lessons.trouble, lessons.fetching) = (None, Some(name.to_owned())));
        let course = Index::fetch(&self.driver).await;
        if own_text::is_name(name) {
            let text = share::text_of_link()
                .await
                .map_err(|error| LessonError::new(name, error.message))?;
            return Ok((Origin::Address(name.to_owned()), text));
        }
        let origin = Origin::of(name).map_err(|error| LessonError::new(name, error.message))?;
        let (origin, address) = match &origin {
            Origin::Own(own) => {
                let course = course.map_err(|error| LessonError::new(name, error.message))?;
                let found = course.lessons().find(|it| it.name() == own);
                // The number in a name is easily left out, because the page does not show it.
                let found = found.or_else(|| {
                    course
                        .lessons()
                        .find(|it| it.name().split_once('-').is_some_and(|it| it.1 == own))
                });
                let found =
                    found.ok_or_else(|| LessonError::new(name, text!("Lesson not found.")))?;
                note_opened(&mut *platform::text_storage(), found);
                (Origin::Own(found.name().to_owned()), found.address())
            }
            other => (other.clone(), other.name().to_owned()),
        };
        let fetched = platform::fetch_or_status(&address).await;
        Ok((origin, fetched.map_err(|status| LessonError::unreachable(&address, status))?))
    }

    /// Opens a lesson from a file.
    pub async fn open_lesson_file(self: &Rc<Self>, file: &File) {
        let name = file.name();
        let bytes = match file.size() > origin::LONGEST as u64 {
            true => None,
            false => platform::bytes_of(file.as_ref()).await,
        };
        let text = match bytes {
            Some(bytes) => platform::text_of(&name, &bytes).await.ok(),
            None => None,
        };
        self.focus_next("lesson-title");
        match text {
            Some(text) if LevelFile::is_in(&text) => {
                Handover::build(&self.driver, &name, Some(text))
            }
            Some(text) if challenge::File::is_in(&text) => {
                Handover::play(&self.driver, &name, &text)
            }
            Some(text) => self.begin_lesson(Origin::File(name), &text).await,
            None => self.show_error(LessonError::new(
                &name,
                text!("This file is not a lesson. A lesson is a text file of up to 200 KB."),
            )),
        }
    }
}
