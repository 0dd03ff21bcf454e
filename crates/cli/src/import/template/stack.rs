//! A template, with what its place in a project says about it.

use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::reading::read_text;
use ringscope_files::table_name;

pub struct Stack {
    pub file: Value,
    path: PathBuf,
    /// That of its file, or of its folder if projects give all such files one name.
    pub name: String,
    /// The region in the manifest of CDK's cloud assembly.
    pub region: Option<String>,
    /// Whether there is such a manifest, and it lacks this stack. `cdk synth` leaves old templates behind.
    pub is_stale: bool,
}

impl Stack {
    pub fn new(file: Value, path: &Path) -> Self {
        let whole = std::path::absolute(path).unwrap_or_default();
        let mut names = whole.iter().rev().map(|it| table_name(&it.to_string_lossy()));
        let name =
            names.find(|it| !["template", "serverless"].contains(&&**it)).unwrap_or_default();
        let manifest = read_text(&path.with_file_name("manifest.json")).unwrap_or_default();
        let manifest: Value = serde_json::from_str(&manifest).unwrap_or_default();
        let listed = entry_in(&manifest, path);
        let region = listed.and_then(|it| it["environment"].as_str()?.rsplit('/').next());
        let region = region.filter(|it| *it != "unknown-region").map(str::to_owned);
        Self {
            file,
            path: path.to_owned(),
            name,
            region,
            is_stale: manifest["artifacts"].is_object() && listed.is_none(),
        }
    }

    pub fn beside(&self, file: &str) -> PathBuf {
        self.path.with_file_name(file.trim_start_matches("./"))
    }

    pub fn is_serverless(&self) -> bool {
        ["service", "resources"].iter().any(|it| self.file.get(it).is_some())
    }
}

/// A nested stack is not listed. The name of its file begins with that of its parent, without signs.
fn entry_in<'a>(manifest: &'a Value, template: &Path) -> Option<&'a Value> {
    let (name, mut stacks) =
        (template.file_name()?.to_str()?, manifest["artifacts"].as_object()?.iter());
    let (_, stack) = stacks.rfind(|(id, it)| {
        let is_parent =
            name.ends_with(".nested.template.json") && name.starts_with(&id.replace('-', ""));
        is_parent || it["properties"]["templateFile"] == name
    })?;
    Some(stack)
}
