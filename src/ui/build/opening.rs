//! Opens and closes levels. The address says which one is open, except in a frame, whose history belongs
//! to its host.

use std::rc::Rc;

use gloo::file::File;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

use super::FRAME;
use super::state::{Author, Build, Open};
use crate::base::{Digest, Error, Result, joined};
use crate::ui::lessons::course::Index;
use crate::ui::lessons::open_task_id;
use crate::ui::platform;
use crate::ui::widgets::{Handover, draft, frame};
use ringscope_course::build::link::Link;
use ringscope_course::build::results::Results;
use ringscope_course::build::stored::{draft_key, passed_key};
use ringscope_course::lessons::index::Kind;
use ringscope_course::lessons::{LessonError, Origin, origin};
use ringscope_judge::LevelFile;
use ringscope_page::address::{Destination, Tab, code_of_fragment, with_tab};
use ringscope_page::learn::{BUILD, COURSE, GRADE, HOMEWORK};
use ringscope_page::text;

/// A level of an assignment.
pub struct Assigned {
    pub origin: Origin,
    pub text: String,
    /// The code to begin with, in the place of the level's own.
    pub code: String,
    /// The name for the student's draft, and the receiver of code that has passed. `None` in grading.
    pub student: Option<(String, Callback<String>)>,
}

fn address() -> Option<(String, &'static str)> {
    Some((
        platform::query() + &code_of_fragment(&platform::fragment()).unwrap_or_default(),
        text::language(),
    ))
}

impl Open {
    /// Returns a level with its own first program.
    fn new(origin: Origin, text: String) -> Result<Self> {
        if text.len() > origin::LONGEST || !LevelFile::is_in(&text) {
            return Err(Error::invalid(text!(
                "This is not a level. A level is a text file of up to 200 KB with a block “promises”."
            )));
        }
        let file = LevelFile::parse(&text).map_err(|all| Error::invalid(joined(all, "\n")))?;
        Ok(Self {
            number: 0,
            name: open_task_id(&origin, &file.texts.title).name().to_owned(),
            origin,
            home: BUILD,
            text,
            author: Author::Reader,
            code: file.beginning(None),
            replaced: None,
            results: Results::new(Rc::clone(&file.level)),
            file,
            tips: 0,
            aside: None,
            shows_timeline: false,
            shows_result: false,
            has_attacked: false,
        })
    }

    /// Edits of another person's code are stored apart from the reader's own.
    fn with_code_of_other(self, code: String) -> Self {
        let name = format!("{}#{}", self.name, Digest::of(code.as_bytes()).short());
        Self { name, code, author: Author::Other, ..self }
    }
}

impl Build {
    /// Opens what the course or a dropped file has handed over, or else what the address names.
    pub fn take_handover(self: Rc<Self>) {
        let handed = Handover::change(&self.driver, |it| it.level.take());
        if handed.is_none()
            && self.followed.borrow().as_ref().is_some_and(|it| it.1 == text::language())
        {
            return;
        }
        spawn_local(async move {
            Rc::clone(&self).follow_address().await;
            match handed {
                Some((name, None)) => {
                    // Back then leads to the course.
                    platform::set_fragment(|fragment| with_tab(fragment, COURSE));
                    self.choose(name, COURSE);
                }
                Some((name, Some(text))) => self.open_text(name, Ok(text)),
                None => {}
            }
        });
    }

    /// Opens what the address names, unless that was done in the current language.
    pub async fn follow_address(self: Rc<Self>) {
        let before = self.followed.replace(address());
        // Homework adds an entry to the history after it has opened a level, so Back finds the same address.
        let is_task = self.read(|it| it.home == HOMEWORK) == Some(true);
        let is_translated = before.as_ref().is_some_and(|it| it.1 != text::language());
        if before == address() && !is_task {
            return;
        }
        // They are in the same file as this code.
        let _ = (super::PANEL.load().await, super::SLOTS.load().await);
        match Index::fetch(&self.driver).await {
            Ok(course) => {
                self.store.reduce_mut(|it| it.listed = course.levels().cloned().collect())
            }
            Err(error) => return self.leave(Some(error)),
        }
        let own = self.read(|it| {
            matches!((&it.origin, &it.author), (Origin::Own(_), Author::Reader))
                .then(|| (it.origin.name().to_owned(), it.home))
        });
        match own.filter(|_| is_translated) {
            Some(Some((name, home))) => self.open_named(&name, home).await,
            Some(None) => {}
            None => self.open_address().await.unwrap_or_else(|error| self.leave(Some(error))),
        }
    }

    async fn open_address(self: &Rc<Self>) -> Result<()> {
        let link = Link::of_fragment(&platform::fragment()).transpose()?;
        let open = match (link.as_ref().and_then(|it| it.level.clone()), FRAME.named()) {
            (Some(text), _) => {
                let name = Digest::of(text.as_bytes()).short();
                Open::new(Origin::File(name), text)?
            }
            (None, Some(name)) if !name.trim().is_empty() => self.fetch(&name).await?,
            _ => {
                // Back may lead to another tab. Chromium has no event for that if the query changes too.
                if self.read(|it| !it.origin.is_task()) == Some(true) {
                    platform::tell("hashchange");
                }
                self.leave(None);
                return Ok(());
            }
        };
        match link {
            Some(Link { code, case, .. }) => {
                self.begin(open.with_code_of_other(code));
                case.into_iter().for_each(|case| self.play(Some(case)));
            }
            None => self.begin(open),
        }
        Ok(())
    }

    /// Opens a level by its name or address, with the reader's own code.
    pub fn choose(self: &Rc<Self>, name: String, home: Tab) {
        self.add_entry(Some(&name));
        let this = Rc::clone(self);
        spawn_local(async move {
            this.open_named(&name, home).await;
            focus_title();
        });
    }

    async fn open_named(self: &Rc<Self>, name: &str, home: Tab) {
        match self.fetch(name).await {
            Ok(open) => self.begin(Open { home, ..open }),
            Err(error) => self.leave(Some(error)),
        }
    }

    async fn fetch(&self, name: &str) -> Result<Open> {
        let origin = Origin::of(name)?;
        if let Origin::Address(address) = &origin {
            let text = platform::fetch_or_status(address).await;
            let text = text
                .map_err(|status| Error::refused(LessonError::unreachable(address, status).what))?;
            return Open::new(origin, text);
        }
        let state = self.store.get();
        let (listed, place) = (&state.listed, state.place(&origin));
        let place =
            place.ok_or_else(|| Error::not_found(text!("There is no level “{name}”.", name)))?;
        let mut open = Open::new(origin, platform::fetch_text(&listed[place].address()).await?)?;
        listed[place].name().clone_into(&mut open.name);
        let before =
            listed[..place].iter().rfind(|it| it.kind == Kind::Level { is_optional: false });
        let own = before.and_then(|it| {
            draft::read(&passed_key(it.name())).or_else(|| draft::read(&draft_key(it.name())))
        });
        open.code = open.file.beginning(own.as_deref());
        Ok(open)
    }

    pub async fn open_file(self: Rc<Self>, file: File) {
        self.open_text(file.name(), frame::text_of(&file).await);
    }

    fn open_text(self: &Rc<Self>, name: String, text: Result<String>) {
        self.add_entry(None);
        match text.and_then(|text| Open::new(Origin::File(name), text)) {
            Ok(open) => self.begin(open),
            Err(error) => self.leave(Some(error)),
        }
        focus_title();
    }

    /// Leaves the code of a link for the reader's own.
    pub fn open_own(self: &Rc<Self>) {
        match self.read(|it| (it.origin.clone(), it.text.clone())) {
            Some((Origin::File(name), text)) => self.open_text(name, Ok(text)),
            Some((origin, _)) => self.choose(origin.name().to_owned(), BUILD),
            None => {}
        }
    }

    /// # Errors
    /// If the level has a mistake.
    pub async fn open_task(
        self: Rc<Self>,
        Assigned { origin, text, code, student }: Assigned,
    ) -> Result<()> {
        // Otherwise the panel would do this when it is first shown, and close the task.
        Rc::clone(&self).follow_address().await;
        let mut open = Open::new(origin, text)?;
        open.file.start.clone_from(&code);
        if let Some((name, on_pass)) = student {
            self.begin(Open {
                name,
                code,
                home: HOMEWORK,
                author: Author::Student(on_pass),
                ..open
            });
        } else {
            let open = Open { home: GRADE, ..open.with_code_of_other(code) };
            // A lecturer sees what was handed in, and not their own earlier experiments with it.
            draft::keep(&draft_key(&open.name), None);
            self.begin(open);
            self.attack();
        }
        focus_title();
        Ok(())
    }

    fn begin(self: &Rc<Self>, mut open: Open) {
        open.code = draft::read(&draft_key(&open.name)).unwrap_or(open.code);
        // Another person's level may have changed since it was passed.
        if matches!(open.origin, Origin::Own(_))
            && draft::read(&passed_key(&open.name)).as_ref() == Some(&open.code)
        {
            open.results.recall(&open.code);
        }
        open.number = self.generation.get();
        self.store.reduce_mut(|state| (state.open, state.problem) = (Some(open), None));
        self.prepare();
        self.driver.open(Destination::Tab(BUILD));
    }

    /// Returns to the map, the course, the assignment or the grades.
    pub fn close(self: &Rc<Self>) {
        let Some((home, is_task)) = self.read(|it| (it.home, it.origin.is_task())) else { return };
        if !is_task {
            self.add_entry(None);
        }
        self.leave(None);
        self.driver.open(Destination::Tab(home));
        focus_title();
    }

    fn leave(self: &Rc<Self>, problem: Option<Error>) {
        self.store.reduce_mut(|state| {
            (state.open, state.problem) = (None, problem.map(|error| error.message))
        });
        self.stop();
        self.judge.take();
    }

    /// Adds an entry to the browser's history for a level, or for none.
    fn add_entry(&self, name: Option<&str>) {
        if FRAME.add_entry(name, None) {
            platform::set_fragment(|_| format!("#panel={}", BUILD.id));
            self.followed.replace(address());
        }
    }
}

fn focus_title() {
    platform::focus_when_drawn("build-title");
}
