//! A client of a running `ringscope serve`.

use std::time::Duration;

use ureq::Agent;
use ureq::http::Response;

use ringscope_engine::base::{Error, Result};

/// The HTTP status and the text of a response.
pub type Reply = (u16, String);

pub struct Remote {
    agent: Agent,
    url: String,
}

impl Remote {
    /// `patience`: the limit on the time of each request.
    pub fn new(url: &str, patience: Option<Duration>) -> Self {
        // A proxy in the environment is for the internet, and cannot reach a local server.
        let config = Agent::config_builder().proxy(None).max_redirects(0);
        let agent = config.http_status_as_error(false).timeout_global(patience).build().into();
        Self { agent, url: url.trim_end_matches('/').to_owned() }
    }

    pub fn get(&self, path: &str) -> Result<Reply> {
        self.read(self.agent.get(format!("{}{path}", self.url)).call())
    }

    pub fn post(&self, path: &str, headers: &[(&str, &str)], body: &str) -> Result<Reply> {
        let request = self.agent.post(format!("{}{path}", self.url));
        let request = headers.iter().fold(request, |it, (name, value)| it.header(*name, *value));
        self.read(request.send(body))
    }

    fn read(&self, sent: std::result::Result<Response<ureq::Body>, ureq::Error>) -> Result<Reply> {
        let reply = sent.and_then(|mut response| {
            Ok((response.status().as_u16(), response.body_mut().with_config().read_to_string()?))
        });
        reply.map_err(|error| {
            let (url, error) = (&self.url, error.into_io());
            Error::refused(format!(
                "cannot reach {url}: {error}. Start a cluster by: ringscope serve"
            ))
        })
    }
}
