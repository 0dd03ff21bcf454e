//! Export of tables, in slices between frames, and of sessions.

use std::rc::Rc;

use js_sys::{Array, Uint8Array};

use super::Files;
use crate::base::{Error, Result};
use crate::data::TableName;
use crate::files::{Export, Format, Loss, Program, calls, formulas, losses, newest_items, script};
use crate::scenario;
use crate::ui::platform;
use ringscope_page::text;

/// Length of a slice, in milliseconds.
const SLICE_MS: f64 = 8.0;
/// Interval between progress updates, in milliseconds.
const TELL_MS: f64 = 120.0;

/// A table export in progress.
#[derive(Clone)]
pub struct Exporting {
    pub file: String,
    /// Items written, and items in total.
    pub progress: (usize, usize),
}

impl Files {
    /// Returns what a CSV file cannot represent of a table, and the number of texts that a spreadsheet
    /// would take for formulas.
    pub fn csv_losses(&self, table: &str) -> (Vec<Loss>, usize) {
        let session = self.driver.session();
        let world = session.world();
        let schema = TableName::new(table).ok().and_then(|name| world.table(&name));
        schema.map_or((Vec::new(), 0), |schema| {
            let items = newest_items(world, &schema.name);
            (losses(schema, &items), formulas(&items))
        })
    }

    /// Saves the contents of a table at the cursor as a file. With `marks_formulas`, CSV marks texts
    /// that a spreadsheet would take for formulas.
    ///
    /// # Errors
    /// If there is no such table, or another export is in progress.
    pub fn save_table(
        self: &Rc<Self>,
        table: &str,
        format: Format,
        packs: bool,
        marks_formulas: bool,
    ) -> Result<()> {
        if self.state(|files| files.going.is_some()) {
            return Err(Error::refused(text!(
                "another export is in progress: wait for it to finish, or cancel it"
            )));
        }
        let export = {
            let session = self.driver.session();
            let (world, name) = (session.world(), TableName::new(table)?);
            let schema = world
                .table(&name)
                .ok_or_else(|| Error::not_found(text!("table {name} no longer exists", name)))?;
            let export = Export::new(schema, newest_items(world, &name), format, packs);
            if marks_formulas { export.marking_formulas() } else { export }
        };
        let ending = if format == Format::Csv { "csv" } else { "json" };
        let file = format!("{table}.{ending}{}", if packs { ".gz" } else { "" });
        let going = Exporting { file: file.clone(), progress: export.progress() };
        self.store.reduce_mut(|files| (files.going, files.result) = (Some(going), None));
        let this = Rc::clone(self);
        wasm_bindgen_futures::spawn_local(async move {
            let saved = this.write(export, &file).await;
            this.store.reduce_mut(|files| files.going = None);
            this.show_file_result(saved);
        });
        Ok(())
    }

    async fn write(self: &Rc<Self>, mut export: Export, file: &str) -> Result<String> {
        let parts = Array::new();
        let mut told_ms = platform::clock_ms();
        while !export.is_over() {
            let time_left = platform::slice(SLICE_MS);
            while !export.is_over() && time_left() {
                export.go_on(1);
            }
            parts.push(&Uint8Array::from(&export.take()[..]));
            platform::breathe().await;
            if self.state(|files| files.going.is_none()) {
                return Ok(text!("Export stopped: no file was saved.").to_owned());
            }
            if platform::clock_ms() - told_ms > TELL_MS {
                told_ms = platform::clock_ms();
                let going = Exporting { file: file.to_owned(), progress: export.progress() };
                self.store.reduce_mut(|files| files.going = Some(going));
            }
        }
        platform::save_blob(file, &platform::blob_of(&parts, "application/octet-stream")?)?;
        Ok(text!("Saved {count} of {count} items to {file}.", file, count = export.progress().1))
    }

    /// Cancels the export in progress.
    pub fn cancel_export(self: &Rc<Self>) {
        self.store.reduce_mut(|files| files.going = None);
    }

    /// Saves the commands of the current branch up to the cursor, as SDK calls or as a script.
    pub fn save_session(self: &Rc<Self>, program: Option<Program>) {
        let (name, text) = {
            let session = self.driver.session();
            let world = session.world();
            match program {
                None => ("session.scenario", scenario::session_log(world)),
                Some(program) => {
                    let name = match program {
                        Program::Cli => "session.sh",
                        Program::Python => "session.py",
                        Program::JavaScript => "session.mjs",
                    };
                    (name, script(program, &calls(world, world.run())))
                }
            }
        };
        let saved = platform::save_file(name, text.as_bytes());
        self.show_file_result(saved.map(|()| text!("Saved {name}.", name)));
    }
}
