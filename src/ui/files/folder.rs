//! Files and folders that the user chose or dropped.

use std::rc::Rc;

use gloo::file::File;
use js_sys::{Array, Promise, Reflect};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{FileSystemDirectoryEntry, FileSystemEntry, FileSystemFileEntry};

/// A file or a folder, as the browser gives it.
pub enum Dropped {
    File(File),
    Folder(FileSystemEntry),
}

/// A file, with its path in the folder that it comes from.
#[derive(Clone)]
pub struct Given {
    pub path: Rc<str>,
    pub file: File,
}

impl Given {
    fn new(file: File, path: Option<String>) -> Self {
        // A file from a folder that was chosen knows its path.
        let known: &web_sys::File = file.as_ref();
        let known = Reflect::get(known, &"webkitRelativePath".into()).ok();
        let known = known.and_then(|path| path.as_string()).filter(|path| !path.is_empty());
        let path = path.or(known).unwrap_or_else(|| file.name());
        Self { path: path.into(), file }
    }
}

/// Returns all files, also those in folders, sorted by their paths there. A file that cannot be read
/// is left out.
pub async fn files_in(dropped: Vec<Dropped>) -> Vec<Given> {
    let mut files = Vec::new();
    let mut folders = Vec::new();
    for one in dropped {
        match one {
            Dropped::File(file) => files.push(Given::new(file, None)),
            Dropped::Folder(folder) => folders.push(folder),
        }
    }
    let mut found: Vec<Given> = Vec::new();
    while let Some(entry) = folders.pop() {
        if entry.is_directory() {
            folders.extend(entries_in(entry.unchecked_ref()).await);
        } else if let Some(file) = file_of(entry.unchecked_ref()).await {
            found.push(Given::new(file, Some(entry.full_path())));
        }
    }
    crate::base::heap_sort(&mut found, |a, b| a.path.cmp(&b.path));
    files.extend(found);
    files
}

async fn entries_in(folder: &FileSystemDirectoryEntry) -> Vec<FileSystemEntry> {
    let (reader, mut all) = (folder.create_reader(), Vec::new());
    loop {
        // Browsers return the entries of a large folder in several parts, and an empty one at last.
        let part = Promise::new(&mut |done, failed| {
            let _ = reader.read_entries_with_callback_and_callback(&done, &failed);
        });
        let part = JsFuture::from(part).await.map(|part| Array::from(&part)).unwrap_or_default();
        if part.length() == 0 {
            return all;
        }
        all.extend(part.iter().map(JsCast::unchecked_into::<FileSystemEntry>));
    }
}

async fn file_of(entry: &FileSystemFileEntry) -> Option<File> {
    let file =
        Promise::new(&mut |done, failed| entry.file_with_callback_and_callback(&done, &failed));
    let file = JsFuture::from(file).await.ok()?;
    Some(File::from(file.unchecked_into::<web_sys::File>()))
}
