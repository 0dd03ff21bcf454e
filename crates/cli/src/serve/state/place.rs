//! The path of a state file, and how a new file replaces the old one.
//!
//! ```text
//!   FILE.new ──written, synced, read back──▶ renamed to FILE
//! ```
//!
//! | FILE | replacement |
//! |---|---|
//! | does not exist | by renaming, unless another process was faster; the lock of `FILE.new` admits one at a time |
//! | exists | by renaming; the new file has the mode of the old one |
//! | is a symbolic link | its target is replaced |
//! | cannot be replaced: a mount in a container, or an open file on some file systems of Windows | is overwritten; if that is interrupted, `FILE.new` is complete |

use std::fs::{self, File, OpenOptions, TryLockError};
use std::io::{self, ErrorKind, Read, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};

use serde::de::DeserializeOwned;

use crate::output::cannot;
use ringscope_engine::base::{Error, Result};

#[derive(Clone)]
pub struct StatePath(PathBuf);

impl StatePath {
    /// Follows symbolic links, even one whose target does not exist yet.
    pub fn of(path: &Path) -> Self {
        let led = fs::canonicalize(path).ok().or_else(|| {
            let target = fs::read_link(path).ok()?;
            Some(path.parent().unwrap_or(Path::new("")).join(target))
        });
        Self(led.unwrap_or_else(|| path.to_owned()))
    }

    /// Returns the file beside a state file whose name has this suffix.
    pub fn with_suffix(state: &Path, suffix: &str) -> Self {
        let mut name = state.as_os_str().to_owned();
        name.push(suffix);
        Self::of(&PathBuf::from(name))
    }

    /// Reads the file as JSON, or returns the default if there is none. `what` names its content.
    ///
    /// # Errors
    /// If it cannot be read, or has another content.
    pub fn load_json<T: DeserializeOwned + Default>(&self, what: &str) -> Result<T> {
        let Some((bytes, _)) = self.read()? else { return Ok(T::default()) };
        serde_json::from_slice(&bytes)
            .map_err(|error| Error::damaged(format!("{} has no {what}: {error}", self.0.display())))
    }

    /// Replaces the file by JSON. A failure is printed, and the server goes on.
    pub fn store_json(&self, content: &impl serde::Serialize) {
        let text = serde_json::to_vec(content).expect("names are strings");
        if let Err(error) = self.prepare(&[&text]).and_then(|file| self.put(file, None)) {
            notice!("{error}");
        }
    }

    /// Returns the file's content, and the file itself, locked and open for writing; `None` if
    /// there is no file, or an empty one.
    ///
    /// # Errors
    /// If it cannot be read, or another process has it open.
    pub fn read(&self) -> Result<Option<(Vec<u8>, File)>> {
        let mut file = match OpenOptions::new().read(true).write(true).open(&self.0) {
            Ok(file) => file,
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
            Err(error) => return Err(self.cannot("open", &error)),
        };
        self.lock(&file)?;
        let mut bytes = Vec::new();
        file.read_to_end(&mut bytes).map_err(|error| self.cannot("read", &error))?;
        Ok((!bytes.is_empty()).then_some((bytes, file)))
    }

    /// Returns the content of `FILE.new`, which is complete if overwriting FILE was interrupted.
    pub fn read_beside(&self) -> Option<Vec<u8>> {
        fs::read(self.beside()).ok()
    }

    /// Writes `FILE.new`. FILE does not change.
    ///
    /// # Errors
    /// If it cannot be written, or another process writes one.
    pub fn prepare(&self, parts: &[&[u8]]) -> Result<File> {
        let mut options = OpenOptions::new();
        options.read(true).write(true).create(true).truncate(false);
        let file = options.open(self.beside());
        let mut file = file.map_err(|error| self.cannot("write beside", &error))?;
        // Two processes that start for the first time at the same moment write the same file.
        self.lock(&file)?;
        fill(&mut file, parts).map_err(|error| self.cannot("write", &error))?;
        if let Ok(old) = fs::metadata(&self.0) {
            // Some file systems have no modes.
            let _ = file.set_permissions(old.permissions());
        }
        Ok(file)
    }

    /// Puts the new file in the place of FILE, if there is no FILE yet or an empty one.
    ///
    /// # Errors
    /// If that fails, or another process was faster.
    pub fn put_first(&self, file: File) -> Result<File> {
        match fs::metadata(&self.0).is_ok_and(|old| old.len() > 0) {
            true => Err(self.is_taken()),
            false => self.put(file, None),
        }
    }

    /// Puts the new file in the place of FILE, and returns FILE, locked and open at its end. `old`
    /// is FILE if this process has it open.
    ///
    /// # Errors
    /// If that fails. Then FILE has not changed, or `FILE.new` is complete.
    pub fn put(&self, file: File, old: Option<&File>) -> Result<File> {
        let Err(error) = fs::rename(self.beside(), &self.0) else { return Ok(file) };
        let is_open = cfg!(windows) && error.kind() == ErrorKind::PermissionDenied;
        if error.kind() != ErrorKind::ResourceBusy && !is_open {
            return Err(self.cannot("replace", &error));
        }
        // A copy of the handle shares its lock. On Windows, no other handle may write.
        let target = old.map_or_else(|| File::options().write(true).open(&self.0), File::try_clone);
        let mut target = target.map_err(|error| self.cannot("open", &error))?;
        if old.is_none() {
            self.lock(&target)?;
        }
        let written = overwrite(&mut target, file).and_then(|()| fs::remove_file(self.beside()));
        written.map(|()| target).map_err(|error| self.cannot("write", &error))
    }

    fn beside(&self) -> PathBuf {
        let mut name = self.0.as_os_str().to_owned();
        name.push(".new");
        PathBuf::from(name)
    }

    /// Locks the file, so that no other process opens it.
    ///
    /// # Errors
    /// If another process has locked it.
    fn lock(&self, file: &File) -> Result<()> {
        match file.try_lock() {
            Ok(()) => Ok(()),
            Err(TryLockError::WouldBlock) => Err(self.is_taken()),
            Err(TryLockError::Error(error)) => Err(self.cannot("lock", &error)),
        }
    }

    fn is_taken(&self) -> Error {
        Error::refused(format!(
            "{} belongs to another ringscope that is running: end that one, or name another file",
            self.0.display()
        ))
    }

    pub fn cannot(&self, what: &str, error: &io::Error) -> Error {
        cannot(what, &self.0, error)
    }

    pub fn path(&self) -> &Path {
        &self.0
    }
}

/// Copies a file into another one. The first byte comes last: until then, the file counts as damaged.
fn overwrite(file: &mut File, mut new: File) -> io::Result<()> {
    let mut first = [0];
    file.rewind()?;
    file.write_all(&first)?;
    file.set_len(1)?;
    new.rewind()?;
    new.read_exact(&mut first)?;
    io::copy(&mut new, file)?;
    file.sync_all()?;
    file.rewind()?;
    file.write_all(&first)?;
    file.seek(SeekFrom::End(0))?;
    file.sync_all()
}

/// Writes a file, syncs it, and reads it back.
fn fill(file: &mut File, parts: &[&[u8]]) -> io::Result<()> {
    file.set_len(0)?;
    parts.iter().try_for_each(|part| file.write_all(part))?;
    file.sync_all()?;
    file.seek(SeekFrom::Start(0))?;
    let mut again = Vec::new();
    for part in parts {
        again.clear();
        Read::by_ref(file).take(part.len() as u64).read_to_end(&mut again)?;
        if again != *part {
            return Err(io::Error::other("the file does not have the bytes that were written"));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_one_of_two_first_starts_gets_the_file() {
        let folder = tempfile::tempdir().expect("it can be made");
        let path = folder.path().join("state");
        let places = [StatePath::of(&path), StatePath::of(&path)];
        assert!(places.iter().all(|place| place.read().is_ok_and(|file| file.is_none())));
        let write = |place: &StatePath, text: &[u8]| place.put_first(place.prepare(&[text])?);
        let file = write(&places[0], b"one").expect("it was first");
        let error = write(&places[1], b"other").expect_err("it was second");
        assert!(error.message.contains("another ringscope"), "{error}");
        // Windows lets no other handle read a locked file.
        drop(file);
        assert_eq!(fs::read(&path).expect("it is there"), b"one");
    }

    #[test]
    fn an_overwritten_file_has_the_new_bytes_and_is_open_at_its_end() {
        let [mut old, new] = ["a longer text", "new"].map(|text| {
            let mut file = tempfile::tempfile().expect("it can be made");
            fill(&mut file, &[text.as_bytes()]).map(|()| file).expect("it can be written")
        });
        overwrite(&mut old, new).and_then(|()| old.write_all(b"er")).expect("it can be written");
        old.rewind().expect("it is a file");
        assert_eq!(io::read_to_string(old).expect("it is text"), "newer");
    }

    #[cfg(unix)]
    #[test]
    fn a_link_stays_one_and_the_mode_is_kept() {
        use std::os::unix::fs::{PermissionsExt, symlink};
        let folder = tempfile::tempdir().expect("it can be made");
        let (real, path) = (folder.path().join("real"), folder.path().join("state"));
        symlink("real", &path).expect("links are known");
        let write = |parts: &[&[u8]]| {
            let place = StatePath::of(&path);
            place.prepare(parts).and_then(|file| place.put(file, None)).expect("it can be written");
        };
        write(&[b"one"]);
        fs::set_permissions(&real, fs::Permissions::from_mode(0o600)).expect("it is ours");
        write(&[b"two, ", b"too"]);
        assert!(fs::symlink_metadata(&path).is_ok_and(|about| about.is_symlink()));
        assert_eq!(fs::metadata(&real).expect("it is there").permissions().mode() & 0o777, 0o600);
        assert_eq!(fs::read(&path).expect("it is there"), b"two, too");
    }
}
