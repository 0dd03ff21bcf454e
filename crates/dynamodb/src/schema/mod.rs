//! What a table consists of, in DynamoDB's terms: keys, indexes and settings. The operations on
//! tables, streams, vector indexes and regions all build on it.
//!
//! | file | contents |
//! |---|---|
//! | `lookup` | the table that a request names |
//! | `declared`, `describe` | keys and indexes in requests, and in responses |
//! | `attributes` | the types of the attributes that they use |
//! | `vector_index` | the definition of a vector index |
//! | `stored_settings`, `options` | the settings that the engine does not know |
//! | `quotas` | limits on provisioned throughput |
//!
//! Must not depend on: operations.

mod attributes;
mod declared;
mod describe;
mod lookup;
mod options;
mod quotas;
mod stored_settings;
mod vector_index;

pub(crate) use attributes::{
    check_redefined, defined_attributes, definitions, key_text, redefined, vector_text,
};
pub(crate) use declared::{
    Definitions, Keys, NO_UNITS_ALLOWED, UNITS_WANTED, index, listed, no_match, projected, sorted,
    units, units_in,
};
pub(crate) use describe::{
    billing, index_details, key_schema, key_schema_of, projection, throughput,
};
pub(crate) use lookup::{changeable, check_ready, named, ready};
pub(crate) use options::{
    class_of, classify, describe_billing, describe_class, describe_encryption, describe_payment,
    encrypt, keep_key, note_payment, request_encryption,
};
pub(crate) use quotas::{MAX_OF_ACCOUNT, MAX_OF_TABLE, check_units};
pub use stored_settings::tags_of;
pub(crate) use stored_settings::{
    Subject, describe_limits_of, describe_warmth, is_setting, keep_limits, limit, pair, remove,
    replace_settings, request_warmth, settings_change, store_pair, store_setting, stored_setting,
    warm,
};
pub(crate) use vector_index::{VectorIndex, has_index, indexes};
