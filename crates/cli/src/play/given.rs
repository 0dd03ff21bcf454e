//! The file that `play` opens. It is read for each request, so that a reload shows an author's edits.

use std::fs::{self, File};
use std::io::Read;
use std::path::{Path, PathBuf};

use axum::response::Response;
use percent_encoding::percent_decode_str;

use super::site::typed;
use crate::reading::{MAX_BYTES, advice, read_text};
use ringscope_course::homework::{Task, image_type};
use ringscope_engine::base::{Error, Result};
use ringscope_files::{Content, HEAD};
use ringscope_judge::LevelFile;
use ringscope_lab::challenge;
use ringscope_page::address::{SERVED, encoded};

pub struct Given {
    path: PathBuf,
    /// Its path on the site.
    name: String,
    is_text: bool,
    /// The query or fragment that opens it.
    pub address: String,
}

impl Given {
    /// # Errors
    /// If the file cannot be read, or is of another kind.
    pub fn open(path: &Path) -> Result<Self> {
        let (own_name, mut head) =
            (path.file_name().unwrap_or_default().to_string_lossy(), Vec::new());
        let read = File::open(path).and_then(|it| it.take(HEAD as u64).read_to_end(&mut head));
        let about =
            read.and_then(|_| path.metadata()).map_err(|it| Error::refused(it.to_string()))?;
        if about.len() > MAX_BYTES {
            return Err(Error::refused(format!(
                "the page opens files of up to {} MB",
                MAX_BYTES >> 20
            )));
        }
        let (name, content) = (format!("file/{own_name}"), Content::of(&own_name, &head));
        let address = match &content {
            Content::Snapshot => format!("{SERVED}{}", encoded(&own_name)),
            Content::Other(Some(why)) => return Err(Error::invalid(why.clone())),
            // The parameter's value is an address, which has escapes of its own.
            content => format!("?{}={}", parameter(path, content)?, encoded(&encoded(&name))),
        };
        Ok(Self { path: path.to_owned(), name, is_text: content != Content::Snapshot, address })
    }

    /// Returns this file or an image that it shows, and nothing else from its folder.
    pub fn file(&self, wanted: &str) -> Option<Response> {
        if !self.is_text {
            return Some(typed(
                "run.bin",
                (wanted == self.name).then(|| fs::read(&self.path))?.ok()?,
            ));
        }
        let text = read_text(&self.path).ok()?;
        if wanted == self.name {
            return Some(typed("text.txt", text.into()));
        }
        image_type(wanted)?;
        let images = Task::new("", text).missing_images();
        let mut images = images.iter().map(|it| percent_decode_str(it).decode_utf8_lossy());
        let image = images.find(|it| on_site(it) == wanted)?;
        Some(typed(wanted, fs::read(self.path.with_file_name(&*image)).ok()?))
    }
}

fn parameter(path: &Path, content: &Content) -> Result<&'static str> {
    match read_text(path)? {
        text if LevelFile::is_in(&text) => Ok("build"),
        text if challenge::File::is_in(&text) => Ok("challenge"),
        _ if *content == Content::Lesson => Ok("lesson"),
        text => Err(Error::invalid(advice(path, &text, "play").unwrap_or_else(|| {
            "this is not a recording, snapshot, lesson, challenge or level".to_owned()
        }))),
    }
}

/// Returns the path that a browser requests for a relative address in the file.
fn on_site(address: &str) -> String {
    let mut parts = vec!["file"];
    for part in address.split('/') {
        match part {
            "." => {}
            ".." => _ = parts.pop(),
            part => parts.push(part),
        }
    }
    parts.join("/")
}
