//! The files of an export: which of them have the items of the table.
//!
//! ```text
//! AWSDynamoDB/
//!   01693685827463-2d8752fd/          an export; the names of exports sort by time
//!     _started                        empty
//!     manifest-summary.json           one object: the table, and the kind of export
//!     manifest-summary.checksum
//!     manifest-files.json             one line for each data file, with its name
//!     manifest-files.checksum
//!     data/7npw2c….json.gz            items of a full export
//!   data/sgc2i3….json.gz              changes of all incremental exports (Developer Guide,
//!                                     "DynamoDB table export output format")
//! 2026-01-31-08-00-00/                AWS Data Pipeline
//!   manifest                          one object, with the names of the data files
//!   6f1c0c7e-…                        items
//! dump/Music/                         dynamodump
//!   schema.json                       the response of DescribeTable, or a request for CreateTable
//!   data/0001.json                    a response of Scan
//! ```

use crate::description::Description;
use crate::json::{elements, member, text_of};
use ringscope_engine::data::Json;

/// A manifest: the summary of an export, or the list of its data files.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Manifest {
    /// The name of the table.
    pub table: Option<Box<str>>,
    /// The names of the data files, without their folders.
    pub files: Vec<Box<str>>,
    /// The table whose items are in the same folder, if the file describes it.
    pub description: Option<Description>,
}

/// The files of an export in the order in which they are read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DataFiles {
    /// The indexes of the data files.
    pub files: Vec<usize>,
    pub table: Option<Box<str>>,
    /// Number of files that a manifest lists, and that are not there.
    pub missing: usize,
    /// Number of data files that belong to other exports.
    pub foreign: usize,
}

/// Whether a file belongs to a folder, but has no data: checksums, and files that operating systems
/// leave.
pub fn is_aside(path: &str) -> bool {
    let name = base_name(path);
    name.starts_with(['.', '_'])
        || [".checksum", ".md5", ".crc"].iter().any(|ending| name.ends_with(ending))
        || ["Thumbs.db", "desktop.ini"].contains(&name)
}

impl Manifest {
    /// Reads a manifest: the summary of an export, or the list of its files.
    pub fn read(text: &str) -> Self {
        let description = Description::read(text).ok();
        let named = description.as_ref().filter(|it| it.is_named);
        let table = named.map(|it| it.schema.name.as_str().into());
        let mut manifest = Self { table, files: Vec::new(), description };
        // The summary may be written over several lines.
        let lines = if Json::is_valid(text) { vec![text] } else { text.lines().collect() };
        for line in lines {
            let Ok(json) = Json::read(line) else { continue };
            let urls =
                elements(member(&json, "entries")).into_iter().filter_map(|it| text_of(it, "url"));
            manifest.files.extend(urls.map(|url| base_name(url).into()));
            let Json::Object(members) = json else { continue };
            for (name, value) in members {
                let Json::String(value) = value else { continue };
                match &*name {
                    "dataFileS3Key" => manifest.files.push(base_name(&value).into()),
                    "tableArn" => {
                        let table = value.split_once(":table/").map(|(_, after)| after);
                        manifest.table = table.and_then(|it| it.split('/').next()).map(Box::from);
                    }
                    _ => {}
                }
            }
        }
        manifest
    }
}

/// Chooses the data files among `paths`, of which some are manifests. Without a list of files, all
/// others are.
pub fn data_files(paths: &[&str], manifests: &[(usize, Manifest)]) -> DataFiles {
    let mut manifests: Vec<&(usize, Manifest)> = manifests.iter().collect();
    manifests.sort_by(|a, b| paths[a.0].cmp(paths[b.0]));
    let table = manifests.iter().find_map(|(_, manifest)| manifest.table.clone());
    let is_manifest = |at: &usize| manifests.iter().any(|(other, _)| other == at);
    let all = || (0..paths.len()).filter(|at| !is_manifest(at) && !is_aside(paths[*at]));
    let (mut files, mut missing) = (Vec::new(), 0);
    for listed in manifests.iter().flat_map(|(_, manifest)| &manifest.files) {
        match all().find(|at| base_name(paths[*at]) == &**listed) {
            Some(at) if files.contains(&at) => {}
            Some(at) => files.push(at),
            None => missing += 1,
        }
    }
    let mut described = manifests.iter().filter(|(_, manifest)| manifest.description.is_some());
    // Of a dump with several tables, only the first one is chosen.
    let only = described.next().filter(|_| described.next().is_some());
    if let Some(path) = only.map(|(at, _)| paths[*at]) {
        let folder = &path[..path.len() - base_name(path).len()];
        files = all().filter(|at| paths[*at].starts_with(folder)).collect();
    }
    let foreign = all().filter(|at| !files.contains(at)).count();
    match files.is_empty() && only.is_none() {
        // The files have other names than in the manifest.
        true => DataFiles { files: all().collect(), table, missing: 0, foreign: 0 },
        false => DataFiles { files, table, missing, foreign },
    }
}

fn base_name(path: &str) -> &str {
    path.rsplit(['/', '\\']).next().unwrap_or(path)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_manifests_of_an_export_name_its_table_and_its_files() {
        let summary = "{\n \"version\": \"2020-06-30\",\n \"tableArn\": \"arn:aws:dynamodb:eu-west-1:1:table/Music\",\n \"manifestFilesS3Key\": \"x\"\n}";
        assert_eq!(Manifest::read(summary).table.as_deref(), Some("Music"));
        let list = "{\"itemCount\":1,\"dataFileS3Key\":\"AWSDynamoDB/1/data/b.json.gz\"}\n{\"itemCount\":2,\"dataFileS3Key\":\"AWSDynamoDB/1/data/gone.json.gz\"}\n{\"itemCount\":2,\"dataFileS3Key\":\"AWSDynamoDB/1/data/a.json.gz\"}\n";
        let paths = [
            "2/manifest-files.json",
            "1/_started",
            "1/manifest-files.json",
            "1/manifest-files.checksum",
            "data/a.json.gz",
            "data/b.json.gz",
            "data/other.json.gz",
            "1/manifest-summary.json",
            "data/c.json.gz",
        ];
        let later = "{\"dataFileS3Key\":\"AWSDynamoDB/data/c.json.gz\"}";
        let manifests =
            [(0, later), (2, list), (7, summary)].map(|(at, text)| (at, Manifest::read(text)));
        let found = data_files(&paths, &manifests);
        assert_eq!(found.files, [5, 4, 8], "those of the older export first");
        assert_eq!((found.table.as_deref(), found.missing, found.foreign), (Some("Music"), 1, 1));
        // Without a list, every other file has items.
        assert_eq!(data_files(&paths, &[(7, Manifest::read(summary))]).files, [0, 2, 4, 5, 6, 8]);
        assert_eq!(data_files(&["b.csv", "a.csv"], &[]).files, [0, 1]);
    }
}
