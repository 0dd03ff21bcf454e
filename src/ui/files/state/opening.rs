//! Opens files: recognises each by its content, and reads the items of tables once, for a preview.

use crate::ui::files::script;
use std::rc::Rc;

use gloo::file::Blob;

use super::{Files, bytes_of};
use crate::api::create_request;
use crate::base::{Error, Result};
use crate::data::{TableName, TableSchema};
use crate::files::{
    Content, HEAD, Manifest, Model, ReadOptions, Reader, Survey, data_files, is_aside, table_name,
};
use crate::scenario::quoted;
use crate::travel::feed::RECORDING;
use crate::ui::driver::{Driver, Service};
use crate::ui::files::entries::Entries;
use crate::ui::files::folder::{Dropped, Given, files_in};
use crate::ui::history::snapshots::Snapshots;
use crate::ui::homework::{OPEN_HOMEWORK, is_awaited, is_grading};
use crate::ui::lessons::Lessons;
use crate::ui::lessons::course::LOAD_PROGRESS;
use crate::ui::platform;
use ringscope_course::homework;
use ringscope_page::address::Destination;
use ringscope_page::files::preview::Preview;
use ringscope_page::files::recording::Recording;
use ringscope_page::learn;
use ringscope_page::{history, text};

/// Largest snapshot or script, in bytes. A larger file is refused before it is read.
const LARGEST_WHOLE: u64 = 64 << 20;
/// Number of bytes that are read at a time.
const PIECE: u64 = 256 << 10;
/// How long the page works before it lets the browser paint, in milliseconds.
const SLICE_MS: f64 = 12.0;

/// Chosen files with the items of a table, and a preview of them.
pub struct Chosen {
    pub files: Rc<[Given]>,
    pub options: ReadOptions,
    pub name: String,
    pub table: String,
    pub preview: Preview,
    /// The tables whose items the files have, if there are several. One of them is chosen.
    pub tables: Vec<(Box<str>, u64)>,
    /// Distinguishes previews with other settings.
    pub number: u32,
}

/// Files that are being read for their preview, or a recording that is being opened.
#[derive(Clone)]
pub struct Looking {
    pub name: String,
    /// The size of all. For a recording, its number of entries.
    pub bytes: u64,
    pub read: u64,
    number: u32,
}

fn is_homework(head: &[u8]) -> bool {
    let text = String::from_utf8_lossy(head);
    homework::Kind::of(&text).is_some()
        || homework::download::is_from_course_system(head)
        || is_awaited() && homework::Sheet::parse(text.trim_start_matches('\u{FEFF}')).is_ok()
}

impl Files {
    /// Opens files and folders. With `opens_dialog`, also the dialog that shows them.
    pub fn open_files(self: &Rc<Self>, dropped: Vec<Dropped>, opens_dialog: bool) {
        self.store.reduce_mut(|files| (files.chosen, files.looking) = (None, None));
        let this = Rc::clone(self);
        wasm_bindgen_futures::spawn_local(async move {
            let opened = match files_in(dropped).await {
                Ok(given) => this.open_all(given, opens_dialog).await,
                Err(error) => {
                    this.driver.open(Destination::Files);
                    Err(error)
                }
            };
            this.show_file_result(opened);
        });
    }

    async fn open_all(self: &Rc<Self>, given: Vec<Given>, opens_dialog: bool) -> Result<String> {
        let is_one = given.len() == 1;
        let (mut data, mut manifests, mut notices) = (Vec::new(), Vec::new(), Vec::new());
        // Why the first unsupported file was skipped.
        let mut skipped = None;
        let (mut recognised, mut has_homework) = (Vec::new(), false);
        let all = given.iter().map(|it| (it.path.to_string(), it.file.clone())).collect();
        for given in given.into_iter().filter(|it| is_one || !is_aside(&it.path)) {
            let size = given.file.size();
            let head = bytes_of(&given.path, &given.file.slice(0, size.min(HEAD as u64))).await?;
            if is_one && ringscope_course::chapters::file::is_in(&String::from_utf8_lossy(&head)) {
                self.driver.open(Destination::Tab(learn::COURSE));
                LOAD_PROGRESS.load().await?(&self.driver, given.file).await;
                return Ok(String::new());
            }
            recognised.push((Content::of(&given.path, &head), given));
            has_homework |= is_homework(&head);
        }
        if has_homework || is_grading() {
            OPEN_HOMEWORK.load().await?(&self.driver, all);
            return Ok(String::new());
        }
        let has_tables = recognised.iter().any(|(content, _)| {
            matches!(content, Content::Items | Content::Manifest | Content::Model)
        });
        for (content, given) in recognised {
            let (name, size) = (given.path.to_string(), given.file.size());
            let is_text = matches!(content, Content::Lesson | Content::Scenario);
            if has_tables && is_text && name.contains('/') {
                // The notes in a folder of data, such as README.md.
                continue;
            }
            if opens_dialog && content != Content::Lesson {
                self.driver.open(Destination::Files);
            }
            let is_whole = !matches!(content, Content::Items | Content::Other(_));
            if is_whole && size > LARGEST_WHOLE {
                return Err(Error::refused(text!("{name} is too large: the limit is 64 MB", name)));
            }
            match content {
                Content::Items => data.push(given),
                Content::Manifest => {
                    let text = text_in(&name, &given.file).await?;
                    manifests.push((data.len(), Manifest::read(&text)));
                    data.push(given);
                }
                Content::Model => {
                    notices.push(self.run_model(&name, &text_in(&name, &given.file).await?).await?);
                }
                Content::Scenario => {
                    let text = text_in(&name, &given.file).await?;
                    notices.push(script::run(&self.driver, &name, &text).await?);
                }
                Content::Snapshot => {
                    notices.push(
                        self.open_snapshot(&name, &given.file, opens_dialog && is_one).await?,
                    );
                }
                Content::Lesson => {
                    self.driver.open(Destination::Tab(learn::LESSONS));
                    Lessons::of(&self.driver).open_lesson_file(&given.file).await;
                }
                Content::Other(why) => {
                    skipped.get_or_insert_with(|| match why {
                        Some(why) => text!("{name}: {why}", name, why),
                        None => text!(
                            "{name} has an unsupported file type: use .ringscope (snapshot), \
                             .json, .jsonl or .csv, optionally .gz (table items), .scenario or \
                             .txt (script), or .md (lesson)",
                            name
                        ),
                    });
                }
            }
        }
        match skipped {
            Some(why) if data.is_empty() && notices.is_empty() => return Err(Error::invalid(why)),
            why => notices.extend(why),
        }
        if !data.is_empty() {
            let paths: Vec<&str> = data.iter().map(|given| &*given.path).collect();
            let chosen = data_files(&paths, &manifests);
            let files: Rc<[Given]> = chosen.files.iter().map(|at| data[*at].clone()).collect();
            if chosen.missing > 0 {
                notices.push(text!(
                    "Missing data files of the export: {count}.",
                    count = chosen.missing
                ));
            }
            if chosen.foreign > 0 {
                notices.push(text!(
                    "Files left out, because no manifest lists them: {count}.",
                    count = chosen.foreign
                ));
            }
            self.look_through(files, ReadOptions::default(), chosen.table).await?;
            notices.extend(self.create_described(&manifests).await?);
        }
        Ok(notices.join(" "))
    }

    /// Creates the table of the chosen files, if they have its definition and it does not exist.
    async fn create_described(
        self: &Rc<Self>,
        manifests: &[(usize, Manifest)],
    ) -> Result<Option<String>> {
        let Some(chosen) = self.state(|files| files.chosen.clone()) else { return Ok(None) };
        let in_files = chosen.preview.abouts.iter().filter_map(|it| it.description.as_deref());
        let mut all =
            manifests.iter().filter_map(|(_, it)| it.description.as_ref()).chain(in_files);
        let found = all.find(|it| !it.is_named || it.schema.name.as_str() == chosen.table);
        let (Some(description), Ok(name)) = (found, TableName::new(&chosen.table)) else {
            return Ok(None);
        };
        if self.driver.session().world().table(&name).is_some() {
            return Ok(None);
        }
        let request = create_request(&TableSchema { name, ..description.schema.clone() });
        let line = format!("call CreateTable {}", quoted(&request.to_json()));
        script::run(&self.driver, &chosen.name, &line).await?;
        let table = &chosen.table;
        Ok(Some(match description.left_out.join(", ") {
            none if none.is_empty() => text!("Created {table} from its definition.", table),
            settings => {
                text!("Created {table} from its definition, without {settings}.", table, settings)
            }
        }))
    }

    /// Creates the tables of a data model with their indexes and sample data.
    async fn run_model(self: &Rc<Self>, name: &str, text: &str) -> Result<String> {
        let model = Model::read(text, None)
            .map_err(|error| Error::invalid(text!("{name}: {why}", name, why = error.message)))?;
        script::run(&self.driver, name, &model.lines.join("\n")).await?;
        let (tables, items) = (model.tables.len(), model.items);
        Ok(match &model.refused[..] {
            [] => text!(
                "Created the tables of {name}: {tables}. Items: {items}.",
                name,
                tables,
                items
            ),
            [first, ..] => text!(
                "Created the tables of {name}: {tables}. Items: {items}, rejected: {refused}. {first}",
                name,
                tables,
                items,
                refused = model.refused.len(),
                first
            ),
        })
    }

    async fn open_snapshot(
        self: &Rc<Self>,
        name: &str,
        file: &Blob,
        may_close: bool,
    ) -> Result<String> {
        let bytes = bytes_of(name, file).await?;
        if bytes.starts_with(RECORDING) {
            return self.open_recording(name, &bytes, may_close).await;
        }
        let notice = Snapshots::of(&self.driver).import_snapshot(name, &bytes)?.unwrap_or_default();
        Ok(text!("Imported {name}. Restore it under History → Snapshots. {notice}", name, notice))
    }

    /// Carries out the run of a recording in slices, and then shows it. With `may_close`, the dialog
    /// gives way to the run's events, unless it has a notice to show.
    pub(super) async fn open_recording(
        self: &Rc<Self>,
        name: &str,
        bytes: &[u8],
        may_close: bool,
    ) -> Result<String> {
        let mut recording = Driver::with_protocol(|| Recording::read(bytes)).await?;
        let number = self.begin_looking(name, recording.progress().1 as u64);
        while self.is_looking(number) && !recording.go_on(&mut platform::slice(SLICE_MS)) {
            self.has_read(recording.progress().0 as u64);
            platform::breathe().await;
        }
        if !self.is_looking(number) {
            return Ok(String::new());
        }
        self.store.reduce_mut(|files| files.looking = None);
        let notice = recording.show(&mut self.driver.session_mut()).unwrap_or_default();
        if may_close && notice.is_empty() {
            self.driver.open(Destination::Tab(history::EVENTS));
        }
        Ok(text!("Opened the recording {name}. {notice}", name, notice))
    }

    /// Reads the chosen files again with corrected settings.
    pub fn correct(self: &Rc<Self>, change: impl FnOnce(&mut ReadOptions)) {
        let Some(chosen) = self.state(|files| files.chosen.clone()) else { return };
        let mut options = chosen.options.clone();
        change(&mut options);
        let (this, given) = (Rc::clone(self), Rc::clone(&chosen.files));
        let table = chosen.tables.is_empty().then(|| chosen.table.as_str().into());
        wasm_bindgen_futures::spawn_local(async move {
            let read = this.look_through(given, options, table).await;
            this.show_file_result(read.map(|()| String::new()));
        });
    }

    /// Reads files to their end, and shows a preview of their items.
    async fn look_through(
        self: &Rc<Self>,
        files: Rc<[Given]>,
        mut options: ReadOptions,
        table: Option<Box<str>>,
    ) -> Result<()> {
        let Some(first) = files.first() else {
            return Err(Error::invalid(text!("The folder has no data files.")));
        };
        let own_name = first.file.name();
        let name = match files.len() {
            1 => own_name.clone(),
            all => text!("{names} and {more} more", names = own_name, more = all - 1),
        };
        let Some((mut preview, number)) = self.survey(&files, &options, &name).await? else {
            return Ok(());
        };
        let mut tables = preview.tables();
        if let (None, [(first, _), _, ..]) = (&options.table, &tables[..]) {
            options.table = Some(first.clone());
            match self.survey(&files, &options, &name).await? {
                Some((one, _)) => preview = one,
                None => return Ok(()),
            }
        }
        if tables.len() == 1 {
            tables.clear();
        }
        let in_file = preview.tables().first().map(|(table, _)| table.clone());
        let described = preview.abouts.iter().find_map(|it| it.description.as_deref());
        let described = described.filter(|it| it.is_named).map(|it| it.schema.name.as_str().into());
        let table = options.table.clone().or(table).or(in_file).or(described);
        let table = table.map_or_else(|| table_name(&without_accents(&own_name)), String::from);
        if self.state(|state| state.chosen.is_none()) {
            self.driver.local_store().set(Entries::default());
        }
        let chosen = Chosen { files, options, name, table, preview, tables, number };
        self.store.reduce_mut(|files| files.chosen = Some(Rc::new(chosen)));
        Ok(())
    }

    /// Reads files to their end. Returns none if the user cancels it, or chooses other files.
    async fn survey(
        self: &Rc<Self>,
        files: &[Given],
        options: &ReadOptions,
        name: &str,
    ) -> Result<Option<(Preview, u32)>> {
        let bytes = files.iter().map(|given| given.file.size()).sum();
        // Until it is over, an older preview cannot be imported.
        let number = self.begin_looking(name, bytes);
        let read = self.survey_all(files, options, number).await;
        let is_here = self.is_looking(number);
        if is_here {
            self.store.reduce_mut(|files| files.looking = None);
        }
        let preview = read?;
        if is_here && preview.survey.items == 0 {
            return Err(Error::invalid(match preview.mistake() {
                Some(why) => text!("{name}: {why}", name, why),
                None => text!("{name} contains no items", name),
            }));
        }
        Ok(is_here.then_some((preview, number)))
    }

    async fn survey_all(
        self: &Rc<Self>,
        files: &[Given],
        options: &ReadOptions,
        number: u32,
    ) -> Result<Preview> {
        let (mut survey, mut abouts) = (Survey::default(), Vec::new());
        let (mut time_left, mut read_before) = (platform::slice(SLICE_MS), 0);
        for Given { path, file } in files {
            let (mut reader, mut from) = (Reader::with(options.clone()), 0);
            loop {
                while reader.needs_input() {
                    let to = file.size().min(from + PIECE);
                    match from < to {
                        true => reader.feed(&bytes_of(path, &file.slice(from, to)).await?),
                        false => reader.end(),
                    }
                    from = to;
                }
                let batch = reader.batch();
                survey.add(reader.about(), &batch.rows);
                if let Some(fault) = batch.fault {
                    // The rows before the fault can be imported.
                    survey.fail(&fault);
                }
                if batch.is_last {
                    break;
                }
                if !time_left() {
                    if !self.is_looking(number) {
                        return Ok(Preview::of(survey, abouts, options));
                    }
                    self.has_read(read_before + from);
                    platform::breathe().await;
                    time_left = platform::slice(SLICE_MS);
                }
            }
            read_before += file.size();
            abouts.push(reader.about().clone());
        }
        Ok(Preview::of(survey, abouts, options))
    }

    /// Shows that files are being read. Returns the number by which [`Files::is_looking`] knows
    /// them.
    fn begin_looking(&self, name: &str, bytes: u64) -> u32 {
        let number = self.next_number();
        let looking = Looking { name: name.to_owned(), bytes, read: 0, number };
        self.store.reduce_mut(|files| files.looking = Some(looking));
        number
    }

    fn has_read(self: &Rc<Self>, read: u64) {
        self.store.reduce_mut(|files| files.looking.iter_mut().for_each(|it| it.read = read));
    }

    fn is_looking(&self, number: u32) -> bool {
        self.state(|files| files.looking.as_ref().is_some_and(|looking| looking.number == number))
    }

    /// Closes the chosen files without importing them, or stops reading them.
    pub fn put_file_away(self: &Rc<Self>) {
        self.store.reduce_mut(|files| (files.chosen, files.looking) = (None, None));
    }
}

/// Returns "Stadte" for "Städte", because the name of a table has only letters of ASCII.
fn without_accents(name: &str) -> String {
    let apart = String::from(js_sys::JsString::from(name.replace('ß', "ss")).normalize("NFD"));
    apart.replace(|it| matches!(it, '\u{300}'..='\u{36f}'), "")
}

async fn text_in(name: &str, file: &Blob) -> Result<String> {
    let text = platform::text_of(name, &bytes_of(name, file).await?).await;
    text.map_err(|error| Error::invalid(text!("{name}: {why}", name, why = error.message)))
}
