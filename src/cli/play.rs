//! `ringscope play`: serves the page alone, as any static host does.

use std::path::PathBuf;

use axum::Router;
use axum::response::Html;
use axum::routing::get;
use clap::Args;

use super::serve::listen::{listen, say};
use super::serve::page;
use crate::base::{Error, Result};

/// Open the page on this machine: a cluster in the browser, without a server behind it.
#[derive(Args)]
pub struct Play {
    /// Port to listen on; 0 for any port that is free.
    #[arg(long, default_value_t = 8080)]
    port: u16,
    /// The page in one file, for a program that does not contain it.
    #[arg(long, value_name = "FILE")]
    page: Option<PathBuf>,
}

/// Serves the page until the process ends.
pub fn run(options: &Play) -> Result<()> {
    let page = page::find(options.page.as_deref())?.ok_or_else(|| Error::refused(page::MISSING))?;
    let listening = listen(None, options.port)?;
    say(&format!("The page is at http://{}/", listening.address));
    let app = Router::new().route("/", get(move || async move { Html(page) }));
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
