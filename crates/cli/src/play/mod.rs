//! `ringscope play`: serves the site, as any static host does.

mod given;
mod site;

use std::path::PathBuf;
use std::sync::Arc;

use axum::Router;
use axum::http::StatusCode;
use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use clap::Args;
use percent_encoding::percent_decode_str;

use super::serve::listen::{listen, say};
use super::serve::origin::{OWN_FRAMES, is_from_here};
use super::serve::page;
use given::Given;
use ringscope_engine::base::{Error, Result};
use site::Site;

/// Open the page and its manual on this machine: a cluster in the browser, without a server behind it.
#[derive(Args)]
pub struct Play {
    /// A recording, snapshot, lesson, challenge or level to open.
    file: Option<PathBuf>,
    /// Port to listen on; 0 for any port that is free.
    #[arg(long, default_value_t = 8080)]
    port: u16,
    /// The page in one file, for a program that does not contain it.
    #[arg(long, value_name = "FILE")]
    page: Option<PathBuf>,
}

/// Serves the site until the process ends.
pub fn run(options: &Play) -> Result<()> {
    let open = |file: &PathBuf| Given::open(file).map_err(|error| error.about(file.display()));
    let given = options.file.as_ref().map(open).transpose()?;
    let page =
        page::find(options.page.as_deref())?.ok_or_else(|| Error::refused(page::missing()))?;
    let (site, listening) = (Site::of(page), listen(None, options.port)?);
    let opens = given.as_ref().map_or("", |it| &it.address);
    say(&format!("The page is at http://{}/{opens}", listening.address));
    let served = Arc::new((site, given));
    let answer = move |head: Parts| async move { answer(&head, &served.0, served.1.as_ref()) };
    let app = Router::new().fallback_service(get(answer));
    let failed = |error: std::io::Error| Error::refused(format!("cannot serve: {error}"));
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.map_err(failed)?.block_on(async {
        let mut served = tokio::task::JoinSet::new();
        for listener in listening.listeners {
            let listener = tokio::net::TcpListener::from_std(listener).map_err(failed)?;
            served.spawn(axum::serve(listener, app.clone()).into_future());
        }
        while served.join_next().await.is_some() {}
        Ok(())
    })
}

fn answer(head: &Parts, site: &Site, given: Option<&Given>) -> Response {
    let path = percent_decode_str(head.uri.path().trim_start_matches('/')).decode_utf8_lossy();
    // Other web pages must not read the user's file.
    let is_own = is_from_here(&head.headers, &["localhost", "127.0.0.1", "::1"].map(str::to_owned));
    let found = site.file(&path).or_else(|| given.filter(|_| is_own)?.file(&path));
    // A page in a frame would open that file, and show its items to the parent.
    let frames = given.map(|_| [OWN_FRAMES]);
    found.map_or_else(|| StatusCode::NOT_FOUND.into_response(), |it| (frames, it).into_response())
}
