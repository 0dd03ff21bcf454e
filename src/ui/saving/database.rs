//! The saved clusters in IndexedDB. Each method is one transaction.
//!
//! | object store | key | value |
//! |---|---|---|
//! | `summaries` | the id | the summary, as JSON |
//! | `pieces` | the id and an offset | the bytes from there to the next piece |

use gloo::events::EventListener;
use js_sys::{Array, Promise, Reflect, Uint8Array};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    DomException, IdbDatabase, IdbKeyRange, IdbObjectStore, IdbRequest, IdbTransaction,
    IdbTransactionMode, Window,
};

use crate::base::Error;
use crate::ui::platform;
use ringscope_page::saving::{Listed, Written};
use ringscope_page::text;

const NAME: &str = "ringscope";
const STORES: [&str; 2] = ["summaries", "pieces"];
/// A database that has not opened after this many milliseconds counts as blocked.
const PATIENCE_MS: i32 = 15_000;

/// Why the browser has refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    Full,
    Blocked,
}

pub type Result<T> = std::result::Result<T, Refusal>;

impl From<JsValue> for Refusal {
    fn from(error: JsValue) -> Self {
        let is_full =
            error.dyn_ref::<DomException>().is_some_and(|it| it.name() == "QuotaExceededError");
        if is_full { Self::Full } else { Self::Blocked }
    }
}

impl From<Refusal> for Error {
    fn from(refusal: Refusal) -> Self {
        Error::refused(match refusal {
            Refusal::Full => text!("the browser's storage for this site is full"),
            Refusal::Blocked => text!("the browser blocks storage for this site"),
        })
    }
}

#[derive(Clone)]
pub struct Database(IdbDatabase);

impl Database {
    pub async fn open() -> Result<Self> {
        let vendor = Reflect::get(&platform::window().navigator(), &"vendor".into())?;
        if vendor.as_string().is_some_and(|it| it.starts_with("Apple")) {
            // If this fails, the page itself tries it.
            let _ = Self::create_in_frame().await;
        }
        Self::open_in(&platform::window()).await
    }

    /// WebKit keeps a page for its Back button even while that creates a database, and no other page can
    /// then open it. The requests of a frame end when the frame is removed.
    async fn create_in_frame() -> Result<()> {
        let frame = platform::document().create_element("iframe")?;
        frame.set_attribute("hidden", "")?;
        platform::document().body().ok_or(Refusal::Blocked)?.append_child(&frame)?;
        let left = frame.clone();
        let _leaving = EventListener::once(&platform::window(), "pagehide", move |_| left.remove());
        let window = Reflect::get(&frame, &"contentWindow".into())?;
        let created = Self::open_in(window.unchecked_ref()).await.map(|it| it.0.close());
        frame.remove();
        created
    }

    async fn open_in(window: &Window) -> Result<Self> {
        let request = window.indexed_db()?.ok_or(Refusal::Blocked)?.open(NAME)?;
        let creating = request.clone();
        let create = Closure::once_into_js(move || {
            let database: IdbDatabase = creating.result()?.unchecked_into();
            STORES.iter().try_for_each(|name| database.create_object_store(name).map(drop))
        });
        request.set_onupgradeneeded(Some(create.unchecked_ref()));
        let opened = Promise::new(&mut |resolve, reject| {
            request.set_onsuccess(Some(&resolve));
            request.set_onerror(Some(&reject));
            let _ = platform::window()
                .set_timeout_with_callback_and_timeout_and_arguments_0(&reject, PATIENCE_MS);
        });
        JsFuture::from(opened).await?;
        let database: IdbDatabase = request.result()?.unchecked_into();
        // An open connection would block a later version that adds a store.
        let closing = database.clone();
        database.set_onversionchange(Some(
            Closure::once_into_js(move || closing.close()).unchecked_ref(),
        ));
        Ok(Self(database))
    }

    pub async fn list(&self) -> Result<Vec<Listed>> {
        self.begin(IdbTransactionMode::Readonly)?.list().await
    }

    /// Returns the cluster that [`Listed::find`] finds, with its bytes.
    pub async fn read(&self, id: &str) -> Result<Option<(Listed, Vec<u8>)>> {
        let transaction = self.begin(IdbTransactionMode::Readonly)?;
        let Some(listed) = Listed::find(transaction.list().await?, id) else { return Ok(None) };
        let pieces = transaction.pieces.get_all_with_key(&all_pieces(&listed.id)?)?;
        let pieces: Array = result(&pieces).await?.unchecked_into();
        let pieces = pieces.iter().filter_map(|it| Some(it.dyn_ref::<Uint8Array>()?.to_vec()));
        Ok(Some((listed, pieces.collect::<Vec<_>>().concat())))
    }

    /// Appends bytes to a cluster, or replaces all at the offset 0. No request waits for another one, so
    /// that the browser can finish them while the page closes.
    pub async fn write(
        &self,
        Listed { id, summary }: &Listed,
        offset: usize,
        bytes: &[u8],
    ) -> Result<Written> {
        let transaction = self.begin(IdbTransactionMode::Readwrite)?;
        if offset == 0 {
            transaction.pieces.delete(&all_pieces(id)?)?;
        }
        transaction.pieces.put_with_key(&Uint8Array::from(bytes), &piece(id, offset as f64))?;
        transaction.summaries.put_with_key(&summary.to_json().into(), &id.into())?;
        let start = transaction.pieces.get_key(&piece(id, 0.0))?;
        transaction.commit().await?;
        Ok(if start.result()?.is_undefined() { Written::WithoutStart } else { Written::Whole })
    }

    /// Deletes a cluster. Returns false if another tab has changed or deleted it since it was listed.
    pub async fn delete(&self, Listed { id, summary }: &Listed) -> Result<bool> {
        let transaction = self.begin(IdbTransactionMode::Readwrite)?;
        let stored = transaction.list().await?;
        let is_same =
            stored.iter().any(|it| it.id == *id && it.summary.saved_ms == summary.saved_ms);
        if is_same {
            transaction.summaries.delete(&id.into())?;
            transaction.pieces.delete(&all_pieces(id)?)?;
            transaction.commit().await?;
        }
        Ok(is_same)
    }

    fn begin(&self, mode: IdbTransactionMode) -> Result<Transaction> {
        let names: Array = STORES.into_iter().map(JsValue::from).collect();
        let inner = self.0.transaction_with_str_sequence_and_mode(&names, mode)?;
        let left = inner.clone();
        Ok(Transaction {
            _leaving: EventListener::once(&platform::window(), "pagehide", move |_| {
                let _ = left.abort();
            }),
            summaries: inner.object_store(STORES[0])?,
            pieces: inner.object_store(STORES[1])?,
            inner,
        })
    }
}

/// Dropping it or leaving the page before its commit undoes its writes.
struct Transaction {
    /// In a page that WebKit keeps for its Back button, an open transaction blocks all later writes.
    _leaving: EventListener,
    inner: IdbTransaction,
    summaries: IdbObjectStore,
    pieces: IdbObjectStore,
}

impl Drop for Transaction {
    fn drop(&mut self) {
        // This fails if the transaction has ended.
        let _ = self.inner.abort();
    }
}

impl Transaction {
    async fn list(&self) -> Result<Vec<Listed>> {
        let ids: Array = result(&self.summaries.get_all_keys()?).await?.unchecked_into();
        let summaries: Array = result(&self.summaries.get_all()?).await?.unchecked_into();
        let text = |value: JsValue| value.as_string().unwrap_or_default();
        Ok(ids
            .iter()
            .zip(summaries.iter())
            .map(|(id, json)| Listed::read(text(id), &text(json)))
            .collect())
    }

    async fn commit(self) -> Result<()> {
        let ended = Promise::new(&mut |resolve, reject| {
            self.inner.set_oncomplete(Some(&resolve));
            self.inner.set_onabort(Some(&reject));
        });
        // A browser without this method commits by itself, once the page has got all results.
        #[allow(deprecated, reason = "web-sys follows version 2 of the standard, which lacks it")]
        let _ = self.inner.commit();
        JsFuture::from(ended).await.map(drop).map_err(|_| JsValue::from(self.inner.error()).into())
    }
}

async fn result(request: &IdbRequest) -> Result<JsValue> {
    let ended = Promise::new(&mut |resolve, reject| {
        request.set_onsuccess(Some(&resolve));
        request.set_onerror(Some(&reject));
    });
    JsFuture::from(ended).await?;
    Ok(request.result()?)
}

fn piece(id: &str, offset: f64) -> Array {
    Array::of2(&id.into(), &offset.into())
}

fn all_pieces(id: &str) -> Result<JsValue> {
    Ok(IdbKeyRange::bound(&piece(id, 0.0), &piece(id, f64::INFINITY))?.into())
}
