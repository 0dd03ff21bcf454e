//! UUIDs that are the same in each repetition of a run.

use ringscope_engine::base::Digest;
use ringscope_engine::data::TableSchema;
use ringscope_engine::sim::World;

/// Returns a UUID that only this table has, in this run.
pub(crate) fn id(schema: &TableSchema, world: &World) -> String {
    let seed = world.initial_config().seed;
    uuid(&format!("{}@{}#{seed}", schema.name, schema.settings.created.0))
}

/// Returns a UUID that is derived from a text.
pub(crate) fn uuid(text: &str) -> String {
    let Digest(mut bytes) = Digest::of(text.as_bytes());
    // The version and variant bits of a random UUID (RFC 9562, section 5.4).
    bytes[6] = bytes[6] & 0x0f | 0x40;
    bytes[8] = bytes[8] & 0x3f | 0x80;
    let mut text = String::new();
    for (at, byte) in bytes.iter().enumerate() {
        if matches!(at, 4 | 6 | 8 | 10) {
            text.push('-');
        }
        text += &format!("{byte:02x}");
    }
    text
}
