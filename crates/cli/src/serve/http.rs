//! DynamoDB's protocol around its JSON, over HTTP.
//!
//! Errors are checked in DynamoDB's order: invalid JSON, an unknown operation, no signature, and
//! then those of the request itself, which `api` checks. Other HTTP requests get a status code and
//! a short text.
//!
//! Lines of the scenario language are sent to `/ringscope`.

use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex, Once, PoisonError};
use std::time::Duration;

use axum::ServiceExt;
use axum::body::{Body, Bytes};
use axum::extract::{Request, State};
use axum::handler::Handler;
use axum::http::header::{
    ACCESS_CONTROL_ALLOW_HEADERS, ACCESS_CONTROL_ALLOW_METHODS, ACCESS_CONTROL_ALLOW_ORIGIN,
    ACCESS_CONTROL_EXPOSE_HEADERS, ACCESS_CONTROL_MAX_AGE, ACCESS_CONTROL_REQUEST_HEADERS,
    ACCESS_CONTROL_REQUEST_METHOD, CACHE_CONTROL, CONTENT_ENCODING, CONTENT_TYPE, HOST, ORIGIN,
    SERVER, USER_AGENT, VARY,
};
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode};
use axum::response::{Html, IntoResponse, Redirect, Response};
use axum::serve::ListenerExt;
use http_body_util::{BodyExt, Empty, Limited};
use tokio::sync::{mpsc, oneshot, watch};

use super::clusters::{Cluster, Clusters, Scope};
use super::engine::Ask;
use super::followers::Stream;
use super::listen::Listening;
use super::origin::{AllowedOrigin, OWN_FRAMES, host_name, is_from_here, may_use_api, origin};
use super::packing::Packing;
use super::page;
use super::request_log::{self, Logged};
use super::signature;
use ringscope_dynamodb::{ApiError, Call, ENDPOINT, ErrorName, REGION, check_region};
use ringscope_engine::base::{Error, RandomStream, Region, Result};
use ringscope_engine::data::Json;

/// Path for lines of the scenario language.
pub const LINES: &str = "/ringscope";
/// Limit on the size of a request, in bytes.
pub const MAX_REQUEST_BYTES: usize = 16 << 20;
/// A larger request is still read up to this size, because its client may read the response only
/// after sending everything.
const MAX_READ: usize = 8 * MAX_REQUEST_BYTES;
/// Address of the page.
const PAGE: &str = "/ringscope/";
const FOREIGN: &str = "This request comes from a web page of another origin, or names an unknown host. Allow a host \
                       name with --allow-host NAME.\n";
const CUT_SHORT: &str = "the server is shutting down: the command was not finished\n";
const JSON: &str = "application/json";
const AMZ_JSON: &str = "application/x-amz-json-1.0";
const TARGET: HeaderName = HeaderName::from_static("x-amz-target");
const LABEL: HeaderName = HeaderName::from_static("x-ringscope-label");
const REQUEST_ID: HeaderName = HeaderName::from_static("x-amzn-requestid");
const CHECKSUM: HeaderName = HeaderName::from_static("x-amz-crc32");
/// Limit on the length of the path, and on that of all headers together, in bytes.
const MAX_HEAD_BYTES: usize = 16 << 10;
/// The response headers that web pages may read.
const EXPOSED: &str =
    "x-amzn-RequestId,x-amzn-ErrorType,x-amz-request-id,x-amz-id-2,x-amzn-ErrorMessage,Date";
/// Operations whose response is empty.
const SILENT: [&str; 2] = ["TagResource", "UntagResource"];
const ID_LETTERS: &[u8; 36] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
/// Time for open requests to finish when the server shuts down.
const PATIENCE: Duration = Duration::from_secs(5);
/// The same for lines of the scenario language, which may take much longer.
const PATIENCE_FOR_LINES: Duration = Duration::from_secs(1);

/// The page at `/ringscope/`.
pub enum Page {
    /// `--no-page` switched it off.
    Off,
    /// The program has none.
    Missing,
    There(Arc<str>),
}

/// Settings of the server.
pub struct Settings {
    /// Further host names under which it accepts lines of the scenario language.
    pub hosts: Vec<String>,
    /// Further origins whose web pages may use DynamoDB's API.
    pub origins: Vec<AllowedOrigin>,
    /// Whether each request is logged.
    pub logs: bool,
    /// Start of the random ids of requests.
    pub seed: u64,
    pub page: Page,
}

struct Server {
    clusters: Clusters,
    /// Source of the ids of requests.
    ids: Mutex<RandomStream>,
    settings: Settings,
    /// The number of health checks since the last other request.
    checks: AtomicU32,
    /// Becomes true when the server shuts down.
    ends: watch::Receiver<bool>,
}

/// Serves until `until` is ready, and then answers the requests in progress.
///
/// # Errors
/// If the server cannot start.
pub fn serve(
    Listening { listeners, address }: Listening,
    mut settings: Settings,
    clusters: Clusters,
    until: impl Future,
) -> Result<()> {
    let own = ["localhost", "127.0.0.1", "::1"].map(str::to_owned);
    settings.hosts.extend(own.into_iter().chain([address.ip().to_string()]));
    let refused = |error: std::io::Error| Error::refused(format!("cannot serve: {error}"));
    let ids = Mutex::new(RandomStream::new(settings.seed, "ids of requests"));
    let (end, ends) = watch::channel(false);
    let server = Server { clusters, ids, settings, checks: AtomicU32::new(0), ends: ends.clone() };
    let app = ServiceExt::<Request>::into_make_service(answer.with_state(Arc::new(server)));
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.map_err(refused)?.block_on(async move {
        let mut served = tokio::task::JoinSet::new();
        for listener in listeners {
            let listener = tokio::net::TcpListener::from_std(listener).map_err(refused)?;
            // A response is written in one piece, so waiting for more data would only delay it.
            let listener = listener.tap_io(|stream| drop(stream.set_nodelay(true)));
            let mut ends = ends.clone();
            let ended = async move { drop(ends.wait_for(|ends| *ends).await) };
            let server = axum::serve(listener, app.clone()).with_graceful_shutdown(ended);
            served.spawn(server.into_future());
        }
        drop(app);
        until.await;
        end.send_replace(true);
        let all = async { while served.join_next().await.is_some() {} };
        // A client that has not sent its whole request by then gets no response.
        drop(tokio::time::timeout(PATIENCE, all).await);
        Ok(())
    })
}

/// Waits for Ctrl-C or SIGTERM.
pub async fn end_signal() {
    #[cfg(unix)]
    {
        use tokio::signal::unix::{SignalKind, signal};
        if let Ok(mut terminated) = signal(SignalKind::terminate()) {
            tokio::select! {
                _ = terminated.recv() => {}
                _ = tokio::signal::ctrl_c() => {}
            }
            return;
        }
    }
    drop(tokio::signal::ctrl_c().await);
}

async fn answer(State(server): State<Arc<Server>>, request: Request) -> Response {
    let (head, body) = request.into_parts();
    let Some(body) = read(body).await else {
        return (StatusCode::PAYLOAD_TOO_LARGE, in_pieces()).into_response();
    };
    let headers = head.headers.iter().map(|(name, value)| name.as_str().len() + value.len());
    if head.uri.path().len() > MAX_HEAD_BYTES || headers.sum::<usize>() > MAX_HEAD_BYTES {
        return StatusCode::BAD_REQUEST.into_response();
    }
    match head.uri.path().strip_prefix(LINES) {
        Some("") if head.method != Method::GET => return server.carry_out(&head, body).await,
        Some("") => {
            return Redirect::to(&format!("{PAGE}{}", scope(&head).query())).into_response();
        }
        Some(file) if file.starts_with('/') => return server.show(&head, file).await,
        _ => {}
    }
    if !may_use_api(&head.headers, &server.settings.hosts, &server.settings.origins) {
        return refuse_origin(origin(&head.headers).unwrap_or_default());
    }
    let mut response = match head.method {
        Method::OPTIONS if head.headers.contains_key(ORIGIN) => preflight(&head.headers),
        _ if let Some(refusal) = refuse_other_service(&head) => refusal,
        Method::GET | Method::HEAD if head.uri.path() == "/" => {
            let host = head.headers.get(HOST).and_then(|host| host.to_str().ok());
            summed(server.health(), format!("healthy: {} ", host.unwrap_or_default()))
        }
        _ => server.respond(&head, body).await,
    };
    let headers = response.headers_mut();
    headers.insert(REQUEST_ID, server.next_id());
    if let Some(origin) = head.headers.get(ORIGIN) {
        headers.insert(ACCESS_CONTROL_ALLOW_ORIGIN, origin.clone());
        headers.insert(VARY, ORIGIN.into());
        headers.insert(ACCESS_CONTROL_EXPOSE_HEADERS, HeaderValue::from_static(EXPOSED));
    }
    response
}

/// Refuses a request of a foreign web page. A browser hides the response from that page, so the
/// terminal gets the first such message too.
fn refuse_origin(origin: &str) -> Response {
    static SAID: Once = Once::new();
    let message = format!(
        "A web page of the origin {origin} may not use this server. If the page is yours, start \
         the server with --allow-origin and that origin."
    );
    SAID.call_once(|| notice!("{message}"));
    let body = ApiError::new(ErrorName::AccessDenied, message).to_json();
    (StatusCode::FORBIDDEN, [(CONTENT_TYPE, AMZ_JSON)], body).into_response()
}

/// Returns an empty body of unknown length, which is sent in chunks.
fn in_pieces() -> Body {
    let unmeasured = Empty::<Bytes>::new().map_frame(|frame| frame);
    Body::new(unmeasured.with_trailers(async { None }))
}

/// Returns a response whose body fails at once. That closes the connection before a byte is sent.
fn hang_up() -> Response {
    Body::new(Limited::new(Body::from("longer than its limit"), 1)).into_response()
}

/// Reads a whole body, or returns `None` if it is too large.
async fn read(mut body: Body) -> Option<Vec<u8>> {
    let (mut bytes, mut length) = (Vec::new(), 0);
    while let Some(Ok(frame)) = body.frame().await {
        let Some(data) = frame.data_ref() else { continue };
        length += data.len();
        match length {
            0..=MAX_REQUEST_BYTES => bytes.extend_from_slice(data),
            _ if length > MAX_READ => break,
            _ => bytes = Vec::new(),
        }
    }
    (length <= MAX_REQUEST_BYTES).then_some(bytes)
}

/// The response to a body that cannot be decompressed. DynamoDB reports that as an error of its
/// own.
const DAMAGED: &str = r#"{"__type":"com.amazonaws.dynamodb.v20120810#InternalServerError"}"#;

/// Decompresses a body, or returns `None` if it is damaged or its encoding is unknown.
fn unpacked(head: &Parts, body: Vec<u8>) -> Option<Vec<u8>> {
    match head.headers.get(CONTENT_ENCODING).map(|encoding| encoding.to_str()) {
        None | Some(Ok("" | "identity")) => Some(body),
        Some(Ok(name)) => Packing::of_header(name)?.unpack(&body, MAX_REQUEST_BYTES),
        Some(Err(_)) => None,
    }
}

/// Returns a response with the checksum that SDKs verify.
fn summed(status: StatusCode, body: impl Into<Vec<u8>>) -> Response {
    let body = body.into();
    let checksum = HeaderValue::from(crc32fast::hash(&body));
    let mut response = (status, Body::from(body)).into_response();
    response.headers_mut().insert(CHECKSUM, checksum);
    response.headers_mut().insert(SERVER, HeaderValue::from_static("Server"));
    response
}

fn preflight(asked: &HeaderMap) -> Response {
    let mut response = StatusCode::OK.into_response();
    let headers = response.headers_mut();
    for (wanted, allowed) in [
        (ACCESS_CONTROL_REQUEST_HEADERS, ACCESS_CONTROL_ALLOW_HEADERS),
        (ACCESS_CONTROL_REQUEST_METHOD, ACCESS_CONTROL_ALLOW_METHODS),
    ] {
        if let Some(value) = asked.get(wanted) {
            headers.insert(allowed, value.clone());
        }
    }
    headers.insert(ACCESS_CONTROL_MAX_AGE, HeaderValue::from_static("172800"));
    response
}

/// Returns an error of the protocol, not of an operation.
fn mistake(name: &str, message: &str) -> (StatusCode, String) {
    let mut body = serde_json::json!({ "__type": format!("com.amazon.coral.service#{name}") });
    if !message.is_empty() {
        body["message"] = message.into();
    }
    (StatusCode::BAD_REQUEST, body.to_string())
}

/// Refuses a request that is signed for another service of AWS, in the format that its SDK reads.
fn refuse_other_service(head: &Parts) -> Option<Response> {
    let header = |name: HeaderName| head.headers.get(name).map_or(&[][..], HeaderValue::as_bytes);
    if header(TARGET).starts_with(b"DynamoDB") {
        return None;
    }
    let service = signature::service(&head.headers, head.uri.query().unwrap_or_default())?;
    let (code, message) = (
        "UnknownOperationException",
        "Ringscope serves only DynamoDB. To send other services elsewhere, set \
         AWS_ENDPOINT_URL_DYNAMODB instead of AWS_ENDPOINT_URL.",
    );
    let error = format!("<Error><Code>{code}</Code><Message>{message}</Message></Error>");
    let (kind, body) = match &*service {
        "dynamodb" => return None,
        "s3" => ("text/xml", error),
        _ if header(CONTENT_TYPE).starts_with(b"application/x-www-form-urlencoded") => {
            ("text/xml", format!("<ErrorResponse>{error}</ErrorResponse>"))
        }
        _ => (JSON, mistake(code, message).1),
    };
    Some((StatusCode::BAD_REQUEST, [(CONTENT_TYPE, kind)], body).into_response())
}

impl Server {
    fn next_id(&self) -> HeaderValue {
        let mut ids = self.ids.lock().unwrap_or_else(PoisonError::into_inner);
        let (mut id, base) = ([0; 52], ID_LETTERS.len() as u64);
        // One draw has enough bits for eleven letters.
        for letters in id.chunks_mut(11) {
            let mut draw = ids.next_u64();
            for letter in letters {
                (*letter, draw) = (ID_LETTERS[(draw % base) as usize], draw / base);
            }
        }
        HeaderValue::from_bytes(&id).expect("letters and digits make a header")
    }

    /// Returns the status of a health check. Some suites ask until they get the 400 of DynamoDB Local,
    /// as `@shelf/jest-dynamodb` does. Under `shake`, each fifth check in a row gets that.
    fn health(&self) -> StatusCode {
        let is_fifth = self.checks.fetch_add(1, Ordering::Relaxed) % 5 == 4;
        if is_fifth && self.clusters.is_watched() {
            StatusCode::BAD_REQUEST
        } else {
            StatusCode::OK
        }
    }

    async fn respond(&self, head: &Parts, body: Vec<u8>) -> Response {
        self.checks.store(0, Ordering::Relaxed);
        let kind = head.headers.get(CONTENT_TYPE).and_then(|kind| kind.to_str().ok());
        let kind = kind.and_then(|kind| kind.split(';').next()).unwrap_or_default().trim();
        let is_ours = body.is_empty() || kind == JSON || kind == AMZ_JSON;
        let is_root = head.uri.path() == "/" || self.clusters.worker(head.uri.path()).is_some();
        if head.method != Method::POST || !is_root || !is_ours {
            return summed(StatusCode::NOT_FOUND, "<UnknownOperationException/>\n");
        }
        let kind = if kind == AMZ_JSON { AMZ_JSON } else { JSON };
        let (status, body) = match unpacked(head, body).map(String::from_utf8) {
            Some(Ok(body)) => self.ask(head, body).await,
            Some(Err(_)) => mistake("SerializationException", ""),
            None => (StatusCode::INTERNAL_SERVER_ERROR, DAMAGED.to_owned()),
        };
        if status == ErrorName::NoResponse.status() {
            // This task ends when its client gives up.
            drop(self.ends.clone().wait_for(|ends| *ends).await);
            return hang_up();
        }
        if status == ErrorName::ConnectionClosed.status() {
            return hang_up();
        }
        let packing = Packing::wanted(&head.headers, body.len());
        let mut response = match packing {
            Some(packing) => summed(status, packing.pack(body.as_bytes())),
            None => summed(status, body),
        };
        let headers = response.headers_mut();
        headers.insert(CONTENT_TYPE, HeaderValue::from_static(kind));
        if let Some(packing) = packing {
            headers.insert(CONTENT_ENCODING, HeaderValue::from_static(packing.name()));
        }
        response
    }

    /// Answers a request with a status and JSON.
    async fn ask(&self, head: &Parts, body: String) -> (StatusCode, String) {
        let target = head.headers.get(TARGET).and_then(|target| target.to_str().ok());
        let signed = signature::check(&head.headers, head.uri.query().unwrap_or_default());
        let operation = match (target.and_then(Call::targeted), signed) {
            (Some(operation), Ok(())) => operation,
            _ if !body.is_empty() && !Json::is_valid(&body) => {
                return mistake("SerializationException", "");
            }
            (None, _) => return mistake("UnknownOperationException", ""),
            (_, Err((name, message))) => return mistake(name, &message),
        };
        let logged = self.settings.logs.then(|| Logged::begin(operation, &body));
        let (status, response) = self.answered(head, operation, body).await;
        logged.iter().for_each(|logged| logged.end(status, &response));
        (status, response)
    }

    /// Answers a signed request with a status and JSON.
    async fn answered(&self, head: &Parts, operation: &str, body: String) -> (StatusCode, String) {
        let mut scope = signature::scope(&head.headers, head.uri.query().unwrap_or_default());
        scope.key = self.clusters.worker(head.uri.path()).map(str::to_owned).or(scope.key);
        let region = scope.region.as_deref().unwrap_or(REGION);
        let cluster = match self.clusters.of(&scope) {
            Ok(cluster) => cluster,
            Err(error) => {
                let error = ApiError::new(ErrorName::InternalServer, &error.message);
                return (StatusCode::INTERNAL_SERVER_ERROR, error.to_json());
            }
        };
        if let Err(error) = check_region(&body, region).and(self.clusters.admit(operation, &body)) {
            return (StatusCode::BAD_REQUEST, error.to_json());
        }
        let (reply, replied) = oneshot::channel();
        let title = cluster.has_followers.load(Ordering::Relaxed).then(|| {
            let client = head.headers.get(USER_AGENT).and_then(|client| client.to_str().ok());
            // Such as "Boto3/1.40.5 md/Botocore#1.40.5 …".
            let client = client.and_then(|client| client.split(' ').next()).unwrap_or_default();
            format!("{} · {client}", request_log::title(operation, &body))
        });
        let known = Region::named(region).unwrap_or_default();
        let label = head.headers.get(LABEL).and_then(|label| label.to_str().ok());
        let (name, label) = (operation.to_owned(), label.map(str::to_owned));
        let ask = Ask::Request { operation: name, body, region: known, title, label, reply };
        cluster.mailbox.send(ask);
        let response = replied.await.ok();
        let response =
            response.map(|it| it.map(|it| it.in_region(region)).map_err(|it| it.in_region(region)));
        match response {
            Some(Ok(_)) if SILENT.contains(&operation) => (StatusCode::OK, String::new()),
            Some(Ok(output)) if operation == "DescribeEndpoints" => {
                (StatusCode::OK, output.to_json().replace(ENDPOINT, host_name(&head.headers)))
            }
            Some(Ok(output)) => (StatusCode::OK, output.to_json()),
            Some(Err(error)) => {
                let status = StatusCode::from_u16(error.name.status());
                (status.unwrap_or(StatusCode::INTERNAL_SERVER_ERROR), error.to_json())
            }
            None => (StatusCode::INTERNAL_SERVER_ERROR, "{}".to_owned()),
        }
    }

    /// Returns the cluster that the address names.
    fn named(&self, head: &Parts) -> std::result::Result<Cluster, Response> {
        self.clusters
            .of(&scope(head))
            .map_err(|error| (StatusCode::BAD_REQUEST, format!("{error}\n")).into_response())
    }

    /// Serves the page, and the feed that it follows.
    async fn show(&self, head: &Parts, file: &str) -> Response {
        if !is_from_here(&head.headers, &self.settings.hosts) {
            return (StatusCode::FORBIDDEN, FOREIGN).into_response();
        }
        match (file, &self.settings.page) {
            // Not compressed: that takes longer than a local transfer, and other clients would
            // wait.
            ("/", Page::There(page)) => match self.named(head) {
                Ok(_) => ([OWN_FRAMES], Html(page::in_scope(page, &scope(head)))).into_response(),
                Err(refusal) => refusal,
            },
            ("/", Page::Missing) => (StatusCode::NOT_FOUND, page::missing()).into_response(),
            ("/live", Page::There(_) | Page::Missing) => match self.named(head) {
                Ok(cluster) => self.follow(&cluster).await,
                Err(refusal) => refusal,
            },
            _ => StatusCode::NOT_FOUND.into_response(),
        }
    }

    /// Streams what happens in the cluster until the client is gone.
    async fn follow(&self, cluster: &Cluster) -> Response {
        let (reply, replied) = oneshot::channel();
        cluster.mailbox.send(Ask::Follow { reply });
        let Ok(feed) = replied.await else {
            return StatusCode::SERVICE_UNAVAILABLE.into_response();
        };
        let (to, stream) = mpsc::channel(1);
        tokio::spawn(feed.pass_on(to, self.ends.clone()));
        let headers = [(CONTENT_TYPE, "application/octet-stream"), (CACHE_CONTROL, "no-store")];
        (headers, Body::new(Stream(stream))).into_response()
    }

    /// Runs lines of the scenario language, and responds with their output.
    async fn carry_out(&self, head: &Parts, body: Vec<u8>) -> Response {
        if !is_from_here(&head.headers, &self.settings.hosts) {
            return (StatusCode::FORBIDDEN, FOREIGN).into_response();
        }
        let text = String::from_utf8(body).unwrap_or_default();
        if head.method != Method::POST || text.trim().is_empty() {
            let how = format!("POST lines of the scenario language to {LINES}, such as: crash B\n");
            return (StatusCode::BAD_REQUEST, how).into_response();
        }
        let cluster = match self.named(head) {
            Ok(cluster) => cluster,
            Err(refusal) => return refusal,
        };
        let (reply, replied) = oneshot::channel();
        let mut ends = self.ends.clone();
        let has_ended = async move {
            drop(ends.wait_for(|ends| *ends).await);
            tokio::time::sleep(PATIENCE_FOR_LINES).await;
        };
        cluster.mailbox.send(Ask::Lines { text, reply });
        let result = tokio::select! {
            result = replied => result.ok(),
            () = has_ended => return (StatusCode::SERVICE_UNAVAILABLE, CUT_SHORT).into_response(),
        };
        match result {
            Some(Ok(shown)) => shown.into_response(),
            Some(Err(error)) => (StatusCode::BAD_REQUEST, format!("{error}\n")).into_response(),
            None => (StatusCode::INTERNAL_SERVER_ERROR, "the cluster has ended\n").into_response(),
        }
    }
}

fn scope(head: &Parts) -> Scope {
    Scope::in_query(head.uri.query().unwrap_or_default())
}
