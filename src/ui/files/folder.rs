//! Files and folders that the user chose or dropped.

use std::rc::Rc;

use gloo::file::File;
use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{DataTransferItem, FileSystemDirectoryEntry, FileSystemEntry, FileSystemFileEntry};

use crate::base::{Error, Result};
use crate::ui::widgets::fields::path_of;
use ringscope_page::text;

type Attempt<T> = std::result::Result<T, JsValue>;

/// A file or a folder, as the browser gives it.
pub enum Dropped {
    File(File),
    /// With the promise of its handle. In a page from a disk, Chromium reads a folder only by that.
    Folder(FileSystemEntry, Attempt<JsValue>),
}

impl Dropped {
    pub fn of(item: &DataTransferItem) -> Option<Self> {
        match item.webkit_get_as_entry().ok().flatten().filter(FileSystemEntry::is_directory) {
            Some(folder) => Some(Self::Folder(folder, call(item, "getAsFileSystemHandle"))),
            None => Some(Self::File(item.get_as_file().ok()??.into())),
        }
    }
}

/// A file, with its path in the folder that it comes from.
#[derive(Clone)]
pub struct Given {
    pub path: Rc<str>,
    pub file: File,
}

impl Given {
    fn new(path: &str, file: JsValue) -> Self {
        Self { path: path.into(), file: file.unchecked_into::<web_sys::File>().into() }
    }
}

/// Returns all files, also those in folders, sorted by their paths there.
///
/// # Errors
/// If a folder is empty, or cannot be read completely.
pub async fn files_in(dropped: Vec<Dropped>) -> Result<Vec<Given>> {
    let (mut files, mut found) = (Vec::new(), Vec::new());
    for one in dropped {
        match one {
            Dropped::File(file) => files.push(Given { path: path_of(&file).into(), file }),
            Dropped::Folder(folder, handle) => {
                let name = folder.name();
                let read = match by_entry(folder).await {
                    Err(_) => by_handle(handle).await,
                    read => read,
                };
                let why = |_| {
                    text!(
                        "The browser cannot read all of {name}. Use the button “Choose a folder”.",
                        name
                    )
                };
                found.extend(read.map_err(why).map_err(Error::refused)?);
            }
        }
    }
    found.sort_by(|a: &Given, b| a.path.cmp(&b.path));
    files.extend(found);
    match files.is_empty() {
        true => Err(Error::invalid(text!("The folder has no data files."))),
        false => Ok(files),
    }
}

async fn by_entry(folder: FileSystemEntry) -> Attempt<Vec<Given>> {
    let (mut entries, mut found) = (vec![folder], Vec::new());
    while let Some(entry) = entries.pop() {
        if entry.is_directory() {
            entries.extend(entries_in(entry.unchecked_ref()).await?);
        } else {
            let entry: FileSystemFileEntry = entry.unchecked_into();
            let file = Promise::new(&mut |done, failed| {
                entry.file_with_callback_and_callback(&done, &failed)
            });
            found.push(Given::new(&entry.full_path(), JsFuture::from(file).await?));
        }
    }
    Ok(found)
}

async fn entries_in(folder: &FileSystemDirectoryEntry) -> Attempt<Vec<FileSystemEntry>> {
    let (reader, mut all) = (folder.create_reader(), Vec::new());
    loop {
        // Browsers return the entries of a large folder in several parts, and an empty one at last.
        let part = Promise::new(&mut |done, failed| {
            let _ = reader.read_entries_with_callback_and_callback(&done, &failed);
        });
        let part = Array::from(&JsFuture::from(part).await?);
        if part.length() == 0 {
            return Ok(all);
        }
        all.extend(part.iter().map(JsCast::unchecked_into::<FileSystemEntry>));
    }
}

async fn by_handle(folder: Attempt<JsValue>) -> Attempt<Vec<Given>> {
    let settled = async |promise: Attempt<JsValue>| {
        JsFuture::from(promise?.unchecked_into::<Promise>()).await
    };
    let (mut handles, mut found) = (vec![(String::new(), settled(folder).await?)], Vec::new());
    while let Some((parent, handle)) = handles.pop() {
        let path = parent + "/" + &member(&handle, "name")?.as_string().unwrap_or_default();
        if member(&handle, "kind")? == "file" {
            found.push(Given::new(&path, settled(call(&handle, "getFile")).await?));
            continue;
        }
        let children = call(&handle, "values")?;
        while let child = member(&settled(call(&children, "next")).await?, "value")?
            && child.is_object()
        {
            handles.push((path.clone(), child));
        }
    }
    Ok(found)
}

fn member(object: &JsValue, name: &str) -> Attempt<JsValue> {
    Reflect::get(object, &name.into())
}

/// Calls a method that not every browser has.
fn call(object: &JsValue, method: &str) -> Attempt<JsValue> {
    member(object, method)?.unchecked_into::<Function>().call0(object)
}
