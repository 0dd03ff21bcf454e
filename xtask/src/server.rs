//! A static file server for this machine, as simple as a static host: `tower-http` serves one
//! folder over `hyper`. Files are sent whole and as they are stored; an `.xz` file stays compressed.
//!
//! It can serve a folder below a path such as `/some/course/`. The end-to-end tests use that, so
//! that an address that is not relative fails there and not for a user.

use anyhow::{Context, Result, bail};
use hyper::header::{ACCEPT_RANGES, CACHE_CONTROL, CONTENT_TYPE, X_CONTENT_TYPE_OPTIONS};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Method, Request, Response, StatusCode, Uri};
use hyper_util::rt::TokioIo;
use std::io::ErrorKind;
use std::net::{Ipv4Addr, TcpListener};
use std::path::Path;
use std::thread;
use tower_http::services::ServeDir;
use tower_http::services::fs::ServeFileSystemResponseBody as Body;

/// Number of further ports to try if one is taken.
const PORTS: u16 = 100;

/// A server that listens, and the folder that it serves.
pub struct Server {
    listener: TcpListener,
    site: Site,
    port: u16,
}

#[derive(Clone)]
struct Site {
    files: ServeDir,
    /// Without its last slash.
    prefix: String,
}

impl Server {
    /// Takes `port` or the next free one after it; port 0 lets the system choose.
    pub fn bind(folder: &Path, prefix: &str, port: u16) -> Result<Server> {
        assert!(prefix.starts_with('/') && prefix.ends_with('/'), "prefix {prefix:?}");
        let prefix = prefix.trim_end_matches('/').to_owned();
        let site = Site { files: ServeDir::new(folder).redirect_path_prefix(&prefix), prefix };
        for port in port..=port.saturating_add(PORTS) {
            match TcpListener::bind((Ipv4Addr::LOCALHOST, port)) {
                Ok(listener) => {
                    let port = listener.local_addr()?.port();
                    return Ok(Server { listener, site, port });
                }
                Err(error) if error.kind() == ErrorKind::AddrInUse => {}
                // Windows reserves ranges of ports, for example for Hyper-V.
                Err(error) if cfg!(windows) && error.kind() == ErrorKind::PermissionDenied => {}
                Err(error) => {
                    return Err(error)
                        .with_context(|| format!("port {port}: choose one by --port"));
                }
            }
        }
        bail!("port {port} and the {PORTS} after it are taken: choose another by --port")
    }

    pub fn address(&self) -> String {
        format!("http://127.0.0.1:{}{}/", self.port, self.site.prefix)
    }

    /// Answers until the process ends.
    pub fn serve(self) -> Result<()> {
        self.listener.set_nonblocking(true)?;
        tokio::runtime::Builder::new_current_thread().enable_io().build()?.block_on(async {
            let listener = tokio::net::TcpListener::from_std(self.listener)?;
            loop {
                // An error ends only its own connection.
                let Ok((stream, _)) = listener.accept().await else { continue };
                // Otherwise a body can wait for the acknowledgement of its head.
                let Ok(()) = stream.set_nodelay(true) else { continue };
                let site = self.site.clone();
                let service = service_fn(move |request: Request<_>| {
                    site.clone().answer(request.method().clone(), request.uri().clone())
                });
                tokio::spawn(http1::Builder::new().serve_connection(TokioIo::new(stream), service));
            }
        })
    }

    /// Answers in a thread of its own, until the process ends.
    pub fn serve_beside(self) {
        thread::spawn(move || self.serve().expect("the static server starts"));
    }
}

impl Site {
    /// Ignores the request's headers, so that no response depends on the browser's cache.
    async fn answer(mut self, method: Method, uri: Uri) -> Result<Response<Body>> {
        let target = uri.path_and_query().map_or("", |it| it.as_str());
        let found = match target.strip_prefix(&self.prefix).filter(|it| it.starts_with('/')) {
            Some(inside) => {
                let request = Request::builder().method(method).uri(inside).body(())?;
                self.files.try_call(request).await.ok()
            }
            None => None,
        };
        let mut response = found.unwrap_or_else(|| {
            let mut missing = Response::default();
            *missing.status_mut() = StatusCode::NOT_FOUND;
            missing
        });
        let headers = response.headers_mut();
        let kind = headers.get(CONTENT_TYPE).and_then(|kind| kind.to_str().ok());
        if let Some(kind) = kind.filter(|kind| kind.starts_with("text/")) {
            headers.insert(CONTENT_TYPE, format!("{kind}; charset=utf-8").parse()?);
        }
        headers.remove(ACCEPT_RANGES);
        headers.insert(CACHE_CONTROL, "no-cache".parse()?);
        headers.insert(X_CONTENT_TYPE_OPTIONS, "nosniff".parse()?);
        Ok(response)
    }
}

#[cfg(test)]
pub mod tests {
    use super::*;
    use std::fs;
    use std::io::{Read, Write};
    use std::net::TcpStream;

    /// Starts a server, and returns a function that gets the whole response to a GET from it.
    pub fn client(server: Server) -> impl Fn(&str) -> String {
        let port = server.port;
        server.serve_beside();
        move |target| {
            let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).unwrap();
            write!(stream, "GET {target} HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n")
                .unwrap();
            let mut response = String::new();
            stream.read_to_string(&mut response).unwrap();
            response
        }
    }

    fn sources() -> impl Fn(&str) -> String {
        client(Server::bind(Path::new(env!("CARGO_MANIFEST_DIR")), "/some/course/", 0).unwrap())
    }

    #[test]
    fn files_are_found_below_the_prefix_only() {
        let get = sources();
        for target in ["/some/course/Cargo.toml?query", "/some/course/src/m%61in.rs"] {
            assert!(get(target).starts_with("HTTP/1.1 200 "), "{target}");
        }
        for target in [
            "/Cargo.toml",
            "/some/courseCargo.toml",
            "/some/course/x",
            "/some/course/../Cargo.toml",
        ] {
            assert!(get(target).starts_with("HTTP/1.1 404 "), "{target}");
        }
    }

    #[test]
    fn a_folder_without_slash_moves() {
        let response = sources()("/some/course/src");
        assert!(response.contains("location: /some/course/src/\r\n"), "{response}");
    }

    /// A browser compiles wasm while it arrives, and runs a module, only with the right type.
    #[test]
    fn files_have_their_types_and_no_encoding() {
        let folder = std::env::temp_dir().join(format!("ringscope-server-{}", std::process::id()));
        crate::project::empty(&folder).unwrap();
        let get = client(Server::bind(&folder, "/", 0).unwrap());
        for (file, kind) in [
            ("index.html", "text/html; charset=utf-8"),
            ("a.js", "text/javascript; charset=utf-8"),
            ("a.css", "text/css; charset=utf-8"),
            ("a.wasm.xz", "application/x-xz"),
            ("a.wasm", "application/wasm"),
            ("a.webmanifest", "application/manifest+json"),
        ] {
            fs::write(folder.join(file), file).unwrap();
            let response = get(&format!("/{}", file.trim_end_matches("index.html")));
            assert!(response.contains(&format!("content-type: {kind}\r\n")), "{response}");
            assert!(response.ends_with(file) && !response.contains("encoding"), "{response}");
        }
        fs::remove_dir_all(folder).unwrap();
    }

    #[test]
    fn a_taken_port_gets_the_next_free_one() {
        let first = Server::bind(Path::new("."), "/", 0).unwrap();
        let second = Server::bind(Path::new("."), "/", first.port).unwrap();
        assert!(second.port > first.port);
    }
}
