//! Buckets of S3: the folders inside the folder of `--exports`. Objects are the files in them.

use std::fs;
use std::io;
use std::path::{Component, Path, PathBuf};

use ringscope_dynamodb::Trouble;

/// The folder of all buckets.
pub struct Buckets(pub PathBuf);

#[derive(Debug)]
pub struct Bucket(PathBuf);

/// An object: its name in the bucket, and its file.
#[derive(Debug)]
pub struct Object {
    pub key: String,
    pub path: PathBuf,
}

impl Buckets {
    /// # Errors
    /// If there is no such folder, or the name leads out of the folder of all buckets.
    pub fn find(&self, name: &str) -> Result<Bucket, Trouble> {
        let path = inside(&self.0, name)?;
        match path.is_dir() {
            true => Ok(Bucket(path)),
            false => Err(Trouble::no_bucket(&path.display().to_string())),
        }
    }
}

/// Returns the path of a name inside a folder.
///
/// # Errors
/// If the name leads out of it.
fn inside(folder: &Path, name: &str) -> Result<PathBuf, Trouble> {
    let parts = Path::new(name.trim_start_matches('/'));
    match parts.components().all(|part| matches!(part, Component::Normal(_))) {
        true => Ok(folder.join(parts)),
        false => Err(Trouble::new("S3AccessDenied", format!("{name} leads out of its folder"))),
    }
}

fn denied(what: &str, path: &Path, error: &io::Error) -> Trouble {
    Trouble::new("S3AccessDenied", format!("cannot {what} {}: {error}", path.display()))
}

impl Bucket {
    /// Writes an object, and the folders in which it is.
    ///
    /// # Errors
    /// If it cannot be written.
    pub fn write(&self, key: &str, content: &[u8]) -> Result<(), Trouble> {
        let path = inside(&self.0, key)?;
        let folder = path.parent().unwrap_or(&self.0);
        fs::create_dir_all(folder).map_err(|error| denied("create", folder, &error))?;
        fs::write(&path, content).map_err(|error| denied("write", &path, &error))
    }

    /// Returns the objects whose names begin with `prefix`, sorted by name. Files that operating
    /// systems leave in folders are not objects.
    ///
    /// # Errors
    /// If a folder cannot be read.
    pub fn objects(&self, prefix: &str) -> Result<Vec<Object>, Trouble> {
        let mut found = Vec::new();
        self.add_objects(&self.0, "", prefix, &mut found)?;
        found.sort_by(|one, other| one.key.cmp(&other.key));
        Ok(found)
    }

    fn add_objects(
        &self,
        folder: &Path,
        above: &str,
        prefix: &str,
        found: &mut Vec<Object>,
    ) -> Result<(), Trouble> {
        let cannot = |error| denied("read", folder, &error);
        for entry in fs::read_dir(folder).map_err(cannot)? {
            let entry = entry.map_err(cannot)?;
            let (name, path) = (entry.file_name(), entry.path());
            let name = name.to_string_lossy();
            let is_left = name.starts_with('.') || ["Thumbs.db", "desktop.ini"].contains(&&*name);
            // A link to a folder could lead back to this one.
            if is_left || path.is_dir() && path.is_symlink() {
                continue;
            }
            let key = format!("{above}{name}");
            if path.is_dir() {
                let below = format!("{key}/");
                if below.starts_with(prefix) || prefix.starts_with(&below) {
                    self.add_objects(&path, &below, prefix, found)?;
                }
            } else if key.starts_with(prefix) {
                found.push(Object { key, path });
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn objects_are_found_by_the_beginnings_of_their_names_and_stay_in_their_bucket() {
        let scratch = tempfile::tempdir().expect("it can be made");
        let folder = scratch.path();
        fs::create_dir_all(folder.join("music")).expect("it can be made");
        let buckets = Buckets(folder.to_owned());
        let bucket = buckets.find("music").expect("it is there");
        for key in ["data/1.json", "data2/x.json", "/data.bak", ".DS_Store", "other/data"] {
            bucket.write(key, b"x").expect("it can be written");
        }
        let found = |prefix: &str| {
            let objects = bucket.objects(prefix).expect("it can be read");
            objects.into_iter().map(|object| object.key).collect::<Vec<_>>()
        };
        assert_eq!(found("data"), ["data.bak", "data/1.json", "data2/x.json"]);
        assert_eq!(found("data/1.json"), ["data/1.json"]);
        assert_eq!(found("").len(), 4);
        for key in ["../out", "a/../../out", ".."] {
            assert!(bucket.write(key, b"x").is_err(), "{key}");
            assert!(buckets.find(key).is_err(), "{key}");
        }
        assert!(!folder.join("out").exists() && buckets.find("films").is_err());
    }
}
