//! The connection to the server, and the requests to it.

use js_sys::{Array, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{ReadableStreamDefaultReader, RequestInit, Response};

use crate::api::REGION;
use crate::base::{Error, Result};
use crate::sim::World;
use crate::travel::feed::{Entry, FeedReader, Message};
use crate::ui::driver::Driver;
use crate::ui::platform;
use ringscope_page::address::value_of;
use ringscope_page::text;

/// Where the server takes commands.
const COMMANDS: &str = "/ringscope";
/// A connection to the server, after its first message.
pub struct Connection {
    bytes: ReadableStreamDefaultReader,
    feed: FeedReader,
    /// Entries that have arrived already.
    pub entries: Vec<Entry>,
}

/// The present state of the cluster.
pub struct Present {
    pub world: World,
    pub steps_before: u64,
}

impl Connection {
    pub async fn open(address: &str) -> Result<(Present, Self)> {
        let lost = |_| Error::refused(text!("the server does not respond"));
        let response = JsFuture::from(platform::window().fetch_with_str(address)).await;
        let response: Response = response.map_err(lost)?.unchecked_into();
        let body = response.body().filter(|_| response.ok()).ok_or_else(|| lost(JsValue::NULL))?;
        let bytes: ReadableStreamDefaultReader = body.get_reader().unchecked_into();
        let mut connection = Self { bytes, feed: FeedReader::default(), entries: Vec::new() };
        loop {
            let messages = connection.next().await?.ok_or_else(|| lost(JsValue::NULL))?;
            let mut present = None;
            for message in messages {
                match message {
                    Message::Origin { happenings, snapshot } => {
                        present = Some((happenings, snapshot));
                    }
                    Message::Entry(entry) => connection.entries.push(entry),
                }
            }
            if let Some((steps_before, snapshot)) = present {
                let opened = Driver::with_protocol(|| World::open(&snapshot)).await?;
                if !opened.is_exact {
                    return Err(Error::refused(text!(
                        "the server has another version of Ringscope than this page"
                    )));
                }
                return Ok((Present { world: opened.world, steps_before }, connection));
            }
        }
    }

    pub fn close(&self) {
        let _ = self.bytes.cancel();
    }

    /// Waits for the next messages. None once the connection has ended.
    pub async fn next(&mut self) -> Result<Option<Vec<Message>>> {
        let Ok(read) = JsFuture::from(self.bytes.read()).await else { return Ok(None) };
        let bytes = Reflect::get(&read, &"value".into()).unwrap_or_default();
        match bytes.dyn_into::<Uint8Array>() {
            Ok(bytes) => self.feed.read(&bytes.to_vec()).map(Some),
            Err(_) => Ok(None),
        }
    }
}

/// Sends a command to the cluster, and returns its output.
///
/// # Errors
/// If the cluster refuses it, or does not respond.
pub async fn send(line: &str) -> Result<String> {
    let (status, words) = post(&(COMMANDS.to_owned() + &scope()), &[], line).await?;
    if status == 200 { Ok(words) } else { Err(Error::refused(words.trim())) }
}

/// Sends a request of DynamoDB's API, as an application does. Returns the status and the body.
///
/// # Errors
/// If there is no response.
pub async fn request(operation: &str, body: &str) -> Result<(u16, String)> {
    let [key, region] = ["key", "region"].map(|name| value_of(&scope(), name));
    let (key, region) =
        (key.map(|it| it + "/").unwrap_or_default(), region.unwrap_or(REGION.to_owned()));
    // The server checks only the form of a signature.
    let signature = format!(
        "AWS4-HMAC-SHA256 Credential={key}0/{region}/dynamodb/aws4_request, SignedHeaders=host, Signature=0"
    );
    let headers = [
        ["authorization", &signature],
        ["content-type", "application/x-amz-json-1.0"],
        ["x-amz-date", "0"],
        ["x-amz-target", &format!("DynamoDB_20120810.{operation}")],
    ];
    post("../", &headers, body).await
}

/// The query of the feed. It names the region and the access key, if the server has a cluster for each.
fn scope() -> String {
    platform::feed().unwrap_or_default().trim_start_matches(|c| c != '?').to_owned()
}

async fn post(address: &str, headers: &[[&str; 2]], body: &str) -> Result<(u16, String)> {
    let lost = |_| Error::refused(text!("the server does not respond"));
    let options = RequestInit::new();
    options.set_method("POST");
    options.set_headers(
        &headers
            .iter()
            .map(|&[name, value]| Array::of2(&name.into(), &value.into()))
            .collect::<Array>(),
    );
    options.set_body(&body.into());
    let sent = platform::window().fetch_with_str_and_init(address, &options);
    let response: Response = JsFuture::from(sent).await.map_err(lost)?.unchecked_into();
    let words = JsFuture::from(response.text().map_err(lost)?).await.map_err(lost)?;
    Ok((response.status(), words.as_string().unwrap_or_default()))
}
