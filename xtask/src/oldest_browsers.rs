//! The oldest browsers that run the page. `www/browsers.json` lists them for the build and for
//! `eslint.config.js`.

use serde_json::json;
use std::collections::BTreeMap;

/// Returns the version of each browser, by its name.
fn versions() -> BTreeMap<&'static str, &'static str> {
    serde_json::from_str(include_str!("../../www/browsers.json"))
        .expect("it has names and versions")
}

/// Returns the options with which esbuild rewrites newer syntax for these browsers, or else fails.
pub fn esbuild_options() -> [String; 3] {
    let targets = versions().into_iter().map(|(name, version)| name.to_lowercase() + version);
    [
        format!("--target={}", Vec::from_iter(targets).join(",")),
        // By default, such a regular expression is kept, and throws when the script runs.
        "--log-override:unsupported-regexp=error".to_owned(),
        // These browsers have `\p{L}`. esbuild asks for all properties of the latest Unicode.
        "--supported:regexp-unicode-property-escapes=true".to_owned(),
    ]
}

/// Replaces `OLDEST_BROWSERS` in a script by an array of texts such as `"Firefox 121"`.
pub fn put_into(script: &str) -> String {
    let names = versions().into_iter().map(|(name, version)| format!("{name} {version}"));
    script.replace("OLDEST_BROWSERS", &json!(Vec::from_iter(names)).to_string())
}

#[cfg(test)]
mod tests {
    use crate::project::{Project, output};
    use std::{env, fs, process};

    #[test]
    fn esbuild_rewrites_or_refuses_what_these_browsers_lack() {
        let project = Project::locate().unwrap();
        let built = |ending: &str, text: &str, options: &[&str]| {
            let file = env::temp_dir().join(format!("ringscope-old-{}.{ending}", process::id()));
            fs::write(&file, text).unwrap();
            let built =
                output(project.esbuild().arg("--log-level=silent").args(options).arg(&file));
            fs::remove_file(file).unwrap();
            built
        };
        let sheet = built("css", "a { user-select: none }", &[]).unwrap();
        assert!(sheet.contains("-webkit-user-select"));
        assert!(!built("js", "{ using a = b(); }", &[]).unwrap().contains("using a"));
        let lookbehind = r"/(?<=a)\p{L}/u.test(b);";
        assert_eq!(built("js", lookbehind, &[]).unwrap().trim(), lookbehind);
        assert!(built("js", lookbehind, &["--target=safari16.2"]).is_err());
    }
}
