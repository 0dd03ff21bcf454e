//! Former names, which programs may still use.

pub use crate::EventObject as Told;
#[cfg(target_arch = "wasm32")]
pub use crate::{api_error_to_js as give_error, error_to_js as give_mistake, to_js as give};
