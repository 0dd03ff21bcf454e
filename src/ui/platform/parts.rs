//! Code that loads after the page has started.
//!
//! The release build has the feature `parts`, and is cut at each [`part!`]: code that only a part can
//! call goes into the part's file (`xtask/src/page/parts.rs`). Without the feature, all code is in one
//! file, and each part is there from the start.

use std::cell::Cell;
use std::pin::Pin;
use std::thread::LocalKey;

use crate::base::Result;
use ringscope_page::session::on_demand::not_loaded;

/// A future that a part can return, or load with.
pub type Later<T> = Pin<Box<dyn Future<Output = T>>>;

/// A value, usually a function, whose code may be in another file.
pub struct Part<T: 'static> {
    pub fetch: fn() -> Later<std::result::Result<T, NotLoaded>>,
    pub state: &'static LocalKey<Cell<PartState<T>>>,
}

#[derive(Clone, Copy)]
pub enum PartState<T> {
    /// Not requested yet, or on its way.
    Missing,
    Loaded(T),
    /// The last attempt has failed.
    Failed,
}

/// The file of a part could not be fetched, in several attempts. The browser's console shows why.
pub struct NotLoaded;

#[cfg(feature = "parts")]
impl From<wasm_split_helpers::SplitLoaderError> for NotLoaded {
    fn from(_: wasm_split_helpers::SplitLoaderError) -> Self {
        NotLoaded
    }
}

/// Declares a [`Part`]: `part!(pub NAME: Type = value, in file)`. Several parts can share a file.
/// Without `in`, the value is in the main file.
macro_rules! part {
    ($(#[$doc:meta])* $vis:vis $name:ident: $type:ty = $value:expr $(, in $file:ident)?) => {
        $(#[$doc])*
        $vis static $name: $crate::ui::platform::parts::Part<$type> = {
            use $crate::ui::platform::parts::{NotLoaded, Part, PartState};
            const VALUE: $type = $value;
            const IS_APART: bool = cfg!(feature = "parts") && !stringify!($($file)?).is_empty();
            const FIRST: PartState<$type> = if IS_APART { PartState::Missing } else { PartState::Loaded(VALUE) };
            thread_local!(static STATE: std::cell::Cell<PartState<$type>> = const { std::cell::Cell::new(FIRST) });
            $crate::ui::platform::parts::part!(@fetch $name: $type $(, $file)?);
            Part { fetch: || Box::pin($name()), state: &STATE }
        };
    };
    (@fetch $name:ident: $type:ty, $file:ident) => {
        // The function has the name of the part, from which the splitter makes a unique symbol.
        #[cfg(feature = "parts")]
        #[allow(non_snake_case)]
        #[wasm_split_helpers::wasm_split($file, fallible)]
        fn $name() -> std::result::Result<$type, NotLoaded> {
            Ok(VALUE)
        }

        #[cfg(not(feature = "parts"))]
        $crate::ui::platform::parts::part!(@fetch $name: $type);
    };
    (@fetch $name:ident: $type:ty) => {
        #[allow(non_snake_case)]
        async fn $name() -> std::result::Result<$type, NotLoaded> {
            Ok(VALUE)
        }
    };
}
pub(crate) use part;

impl<T: Copy> Part<T> {
    /// Returns the value, if its code has loaded.
    pub fn get(&self) -> Option<T> {
        match self.state.get() {
            PartState::Loaded(value) => Some(value),
            PartState::Missing | PartState::Failed => None,
        }
    }

    pub fn has_failed(&self) -> bool {
        matches!(self.state.get(), PartState::Failed)
    }

    pub fn forget_failure(&self) {
        if self.has_failed() {
            self.state.set(PartState::Missing);
        }
    }

    /// Returns the value, and first fetches its code if necessary.
    ///
    /// # Errors
    /// If the file cannot be fetched. The next call tries again.
    pub async fn load(&self) -> Result<T> {
        if let Some(value) = self.get() {
            return Ok(value);
        }
        let fetched = (self.fetch)().await;
        self.state
            .set(fetched.as_ref().map_or(PartState::Failed, |value| PartState::Loaded(*value)));
        fetched.map_err(|NotLoaded| not_loaded())
    }
}
