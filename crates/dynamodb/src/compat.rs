//! Former names, which programs may still use.

pub use crate::exchange::WorldAccess as Stage;
pub use crate::s3::S3Tasks as Transfers;
