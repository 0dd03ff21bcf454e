//! Sources of a file's rows: a worker, or the page itself.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::file::File;
use js_sys::Uint8Array;
use wasm_bindgen::JsValue;
use web_sys::MessageEvent;

use super::Files;
use crate::files::{Batch, ReadOptions, Reader};
use crate::ui::platform::parts::part;
use crate::ui::platform::{self, PageWorker};
use ringscope_page::text;

/// Files larger than this are read by a worker.
const LARGE: u64 = 1 << 20;
/// Number of bytes read at a time without a worker.
const PIECE: u64 = 64 << 10;

/// The source of a file's rows. With a worker, `pieces` is the fallback if it fails.
pub enum Source {
    Worker { worker: PageWorker, pieces: Rc<Pieces> },
    Pieces(Rc<Pieces>),
}

/// A file that the page reads piece by piece.
pub struct Pieces {
    file: File,
    /// The parser, and the number of bytes passed to it.
    state: RefCell<(Reader, u64)>,
}

/// A parser of table files, for the worker.
pub trait Rows {
    fn feed(&mut self, piece: &[u8]);
    /// Marks the end of the file.
    fn end(&mut self);
    /// Whether the parser needs more of the file before it has a full batch.
    fn is_hungry(&self) -> bool;
    /// The next rows, encoded with [`Batch::to_bytes`].
    fn batch(&mut self) -> Vec<u8>;
}

impl Rows for Reader {
    fn feed(&mut self, piece: &[u8]) {
        self.feed(piece);
    }

    fn end(&mut self) {
        self.end();
    }

    fn is_hungry(&self) -> bool {
        self.needs_input()
    }

    fn batch(&mut self) -> Vec<u8> {
        self.batch().to_bytes()
    }
}

type OpenRows = fn(&[u8]) -> Box<dyn Rows>;

part!(
    ROWS: OpenRows =
        |options| Box::new(Reader::with(postcard::from_bytes(options).unwrap_or_default())),
    in rows
);

/// Returns the parser for a worker, which runs its own copy of the engine. `options` are
/// [`ReadOptions`], encoded with [`postcard`].
///
/// # Errors
/// If its code cannot be fetched.
pub async fn open_rows(options: &[u8]) -> crate::base::Result<Box<dyn Rows>> {
    Ok(ROWS.load().await?(options))
}

impl Source {
    pub fn open(files: &Rc<Files>, file: File, options: &ReadOptions, number: u32) -> Self {
        let is_large = file.size() > LARGE;
        let state = RefCell::new((Reader::with(options.clone()), 0));
        let pieces = Rc::new(Pieces { file, state });
        let worker = is_large.then(|| start_worker(files, &pieces.file, options, number));
        match worker {
            Some(Ok(worker)) => Self::Worker { worker, pieces },
            _ => Self::Pieces(pieces),
        }
    }

    /// Requests the next rows.
    pub fn ask(&self, files: &Rc<Files>, number: u32) {
        match self {
            Self::Worker { worker, .. } => worker.send("next"),
            Self::Pieces(pieces) => {
                let (files, pieces) = (Rc::clone(files), Rc::clone(pieces));
                wasm_bindgen_futures::spawn_local(async move {
                    let batch = pieces.batch().await;
                    files.take_batch(number, batch);
                });
            }
        }
    }

    /// Switches from the worker to reading in the page. Returns false if there was no worker, or if
    /// it had already sent rows.
    pub fn begin_again(&mut self) -> bool {
        let Self::Worker { pieces, .. } = self else { return false };
        let is_unread = pieces.state.borrow().1 == 0;
        *self = Self::Pieces(Rc::clone(pieces));
        is_unread
    }

    /// Notes that rows have arrived. If a worker has sent them, the page can no longer take over.
    pub fn has_told(&self) {
        if let Self::Worker { pieces, .. } = self {
            pieces.state.borrow_mut().1 = 1;
        }
    }
}

impl Pieces {
    async fn batch(&self) -> Batch {
        while self.state.borrow().0.needs_input() {
            let (from, end) = (self.state.borrow().1, self.file.size());
            let to = end.min(from + PIECE);
            let piece = match from < to {
                true => platform::bytes_of((*self.file.slice(from, to)).as_ref()).await,
                false => Some(Vec::new()),
            };
            let Some(piece) = piece else { return unreadable() };
            let mut state = self.state.borrow_mut();
            match piece.is_empty() {
                true => state.0.end(),
                false => state.0.feed(&piece),
            }
            state.1 = to;
        }
        self.state.borrow_mut().0.batch()
    }
}

/// The last batch of a file that cannot be read to its end.
pub fn unreadable() -> Batch {
    let fault = text!("the rest of the file could not be read: import it again");
    Batch { is_last: true, fault: Some(fault.to_owned()), ..Batch::default() }
}

/// Starts a worker that reads a file.
fn start_worker(
    files: &Rc<Files>,
    file: &File,
    options: &ReadOptions,
    number: u32,
) -> Result<PageWorker, JsValue> {
    let on_message = {
        let files = Rc::clone(files);
        move |event: MessageEvent| {
            let bytes = Uint8Array::new(&event.data()).to_vec();
            match Batch::from_bytes(&bytes) {
                Ok(batch) => files.take_batch(number, batch),
                Err(_) => files.read_without_worker(number),
            }
        }
    };
    let failed = {
        let files = Rc::clone(files);
        move || files.read_without_worker(number)
    };
    let options = postcard::to_vec(options).expect("memory suffices");
    let contents = [
        ("file", JsValue::from(AsRef::<web_sys::Blob>::as_ref(&**file).clone())),
        ("options", Uint8Array::from(&options[..]).into()),
    ];
    PageWorker::start(contents, on_message, failed)
}
