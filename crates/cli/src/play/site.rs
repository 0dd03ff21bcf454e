//! The files of the site. The page in one file contains nearly all of them: `xtask/src/hosts/single.rs`.

use axum::http::header::{
    ACCESS_CONTROL_ALLOW_ORIGIN, CACHE_CONTROL, CONTENT_ENCODING, CONTENT_TYPE,
};
use axum::response::{IntoResponse, Redirect, Response};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD as BASE64;

use crate::serve::page::{self, Bundled};

const INDEX: &str = "index.html";
const GZIP: [u8; 2] = [0x1f, 0x8b];

pub struct Site {
    page: String,
    files: Bundled,
}

impl Site {
    pub fn of(page: String) -> Self {
        Self { files: page::files_in(&page).unwrap_or_default(), page }
    }

    pub fn file(&self, path: &str) -> Option<Response> {
        if self.files.contains_key(&format!("{path}/{INDEX}")) {
            return Some(Redirect::temporary(&format!("/{path}/")).into_response());
        }
        let is_folder = path.is_empty() || path.ends_with('/');
        let name = [path, if is_folder { INDEX } else { "" }].concat();
        let found = self.bytes(&name).map(|it| typed(&name, it)).or_else(|| self.module(&name))?;
        // A course page on another port can then show figures.
        Some(([(ACCESS_CONTROL_ALLOW_ORIGIN, "*")], found).into_response())
    }

    fn bytes(&self, name: &str) -> Option<Vec<u8>> {
        match self.files.get(name) {
            Some(encoded) if name.ends_with(".png") || name.ends_with(".woff2") => {
                BASE64.decode(encoded).ok()
            }
            Some(text) => Some(text.clone().into()),
            // Before version 0.5, the page in one file had no `index.html`.
            None if [INDEX, page::NAME].contains(&name) => Some(self.page.clone().into()),
            None => page::other_file(name).map(<[u8]>::to_vec),
        }
    }

    /// The published page has its WebAssembly in xz, and unpacks it itself. The quick one has it in gzip.
    fn module(&self, name: &str) -> Option<Response> {
        let wasm = Some(name.trim_end_matches(".xz")).filter(|it| it.ends_with(".wasm"))?;
        let is_engine = wasm
            .strip_suffix("_bg.wasm")
            .is_some_and(|it| self.files.contains_key(&format!("{it}.js")));
        let packed = BASE64
            .decode(page::element_in(&self.page, if is_engine { "engine" } else { wasm })?)
            .ok()?;
        match (wasm == name, packed.starts_with(&GZIP)) {
            (true, true) => {
                Some(([(CONTENT_ENCODING, "gzip")], typed(name, packed)).into_response())
            }
            (false, false) => Some(typed(name, packed)),
            _ => None,
        }
    }
}

/// Returns a file with the type that its name implies.
pub fn typed(name: &str, bytes: Vec<u8>) -> Response {
    let kind = mime_guess::from_path(name).first_raw().unwrap_or("text/plain");
    let charset = if kind.starts_with("text/") { "; charset=utf-8" } else { "" };
    ([(CONTENT_TYPE, &*format!("{kind}{charset}")), (CACHE_CONTROL, "no-cache")], bytes)
        .into_response()
}
