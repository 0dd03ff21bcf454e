//! Keeps the credentials of AWS from the command. An SDK that ignores the endpoint's address then
//! cannot change a real table.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

/// The variables of an access key and its secret: those of all SDKs, of Java's first one, and of
/// JavaScript's second one.
const KEYS: [(&str, &str); 3] = [
    ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"),
    ("AWS_ACCESS_KEY", "AWS_SECRET_KEY"),
    ("AMAZON_ACCESS_KEY_ID", "AMAZON_SECRET_ACCESS_KEY"),
];
/// The variables of temporary credentials, and of the places from which an SDK fetches some.
const REMOVED: [&str; 8] = [
    "AWS_SESSION_TOKEN",
    "AWS_SECURITY_TOKEN",
    "AMAZON_SESSION_TOKEN",
    "AWS_WEB_IDENTITY_TOKEN_FILE",
    "AWS_ROLE_ARN",
    "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI",
    "AWS_CONTAINER_CREDENTIALS_FULL_URI",
    "AWS_CREDENTIAL_PROFILES_FILE",
];
/// The variable and the usual name of each file with profiles.
const FILES: [(&str, &str); 2] =
    [("AWS_CONFIG_FILE", "config"), ("AWS_SHARED_CREDENTIALS_FILE", "credentials")];
/// The settings of a profile that stay. Any other one may lead to credentials.
const KEPT: [&str; 5] = ["region", "output", "retry_mode", "max_attempts", "defaults_mode"];
const KEY: &str = "aws_access_key_id";
const SECRET: &str = "aws_secret_access_key";
pub const DUMMY: &str = "any";

/// Changes of the command's environment.
#[derive(Default)]
pub struct Replacement {
    /// `None` removes a variable.
    pub variables: Vec<(&'static str, Option<OsString>)>,
    /// The credentials of the user that the command does not get.
    pub replaced: Vec<String>,
}

/// Whether this is a long-term or a temporary key of AWS (IAM User Guide, "IAM identifiers").
fn is_real(key: &str) -> bool {
    key.trim().starts_with("AKIA") || key.trim().starts_with("ASIA")
}

impl Replacement {
    /// Writes copies of the user's profiles into this folder.
    pub fn new(folder: &Path) -> io::Result<Self> {
        let mut this = Self::default();
        this.set("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS", "false");
        this.set("AWS_EC2_METADATA_DISABLED", "true");
        for (key, secret) in KEYS {
            if env::var(key).is_ok_and(|key| is_real(&key)) {
                [key, secret].into_iter().for_each(|name| this.set(name, DUMMY));
                this.replaced.push(key.to_owned());
            }
        }
        for name in REMOVED.into_iter().filter(|name| env::var_os(name).is_some()) {
            this.variables.push((name, None));
            this.replaced.push(name.to_owned());
        }
        for (variable, name) in FILES {
            let home = env::home_dir().unwrap_or_default();
            let path = env::var_os(variable).map_or(home.join(".aws").join(name), PathBuf::from);
            let path = path.strip_prefix("~").map_or(path.clone(), |rest| home.join(rest));
            let profiles = profiles(&String::from_utf8_lossy(&fs::read(&path).unwrap_or_default()));
            if !profiles.is_empty() {
                this.replaced.push(format!("the profiles in {}", path.display()));
            }
            let copy = folder.join(format!("aws-{name}"));
            fs::write(&copy, profiles)?;
            this.set(variable, copy);
        }
        Ok(this)
    }

    fn set(&mut self, name: &'static str, value: impl Into<OsString>) {
        self.variables.push((name, Some(value.into())));
    }
}

/// Returns the profiles of a file, each with keys that AWS does not accept.
fn profiles(text: &str) -> String {
    let mut sections: Vec<(&str, BTreeMap<String, &str>)> = Vec::new();
    for line in text.trim_start_matches('\u{feff}').lines().map(str::trim) {
        if line.starts_with('[') {
            sections.push((line, BTreeMap::new()));
        } else if let Some(((name, value), (_, settings))) =
            line.split_once('=').zip(sections.last_mut())
        {
            settings.insert(name.trim().to_lowercase(), value.trim());
        }
    }
    let mut copy = String::new();
    for (header, mut settings) in sections {
        if settings.get(KEY).is_none_or(|key| is_real(key)) {
            settings.extend([KEY, SECRET].map(|name| (name.to_owned(), DUMMY)));
        }
        settings.retain(|name, _| KEPT.contains(&&**name) || name == KEY || name == SECRET);
        copy += &format!("{header}\n");
        copy.extend(settings.iter().map(|(name, value)| format!("{name} = {value}\n")));
    }
    copy
}
