//! The bytes of a saved cluster, in format 1.
//!
//! ```text
//!   bytes   "RINGWRK1" · frame with a Checkpoint · any number of frames with a list of Steps
//!   frame   length u32 · CRC32C u32 · postcard
//! ```
//!
//! Integers of fixed size are little-endian. Snapshots, links and commands have formats of their own.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::text;
use crc32c::crc32c;
use ringscope_engine::base::{Error, Result, VirtualTime};
use ringscope_engine::sim::Command;

const MAGIC: &[u8] = b"RINGWRK";
const FORMAT: u8 = b'1';

/// The state from which the log continues.
#[derive(Serialize, Deserialize)]
pub struct Checkpoint {
    pub at: VirtualTime,
    pub snapshot: Vec<u8>,
    /// The run up to the snapshot as a link, if it is short.
    pub history: Option<String>,
}

/// A position after the checkpoint, and the command that was given there, if any.
#[derive(Serialize, Deserialize)]
pub struct Step {
    /// Simulation steps since the checkpoint.
    pub happenings: u64,
    pub at: VirtualTime,
    pub command: Option<Command>,
    /// Whether the reader has entered the command, unlike the puts of an import.
    pub is_line: bool,
}

pub struct Contents {
    pub checkpoint: Checkpoint,
    pub log: Vec<Step>,
    /// Whether the log ends early, at a damaged frame.
    pub is_cut: bool,
}

pub fn begin(checkpoint: &Checkpoint) -> Vec<u8> {
    let mut bytes = [MAGIC, &[FORMAT]].concat();
    write_frame(checkpoint, &mut bytes);
    bytes
}

pub fn append(steps: &[Step], bytes: &mut Vec<u8>) {
    write_frame(&steps, bytes);
}

pub fn read(bytes: &[u8]) -> Result<Contents> {
    let damaged = || Error::damaged(text!("its stored data is damaged"));
    let mut rest = match bytes.strip_prefix(MAGIC) {
        Some([FORMAT, rest @ ..]) => rest,
        Some([b'2'..=b'9', ..]) => {
            return Err(Error::refused(text!("a newer version of Ringscope has saved it")));
        }
        _ => return Err(damaged()),
    };
    let checkpoint = take_frame(&mut rest).ok_or_else(damaged)?;
    let log = std::iter::from_fn(|| take_frame::<Vec<Step>>(&mut rest)).flatten().collect();
    Ok(Contents { checkpoint, log, is_cut: !rest.is_empty() })
}

fn write_frame(value: &impl Serialize, bytes: &mut Vec<u8>) {
    let mut body = Vec::new();
    postcard::to_extend(value, &mut body).expect("memory suffices");
    let length = u32::try_from(body.len()).expect("a page has less than 4 GiB of memory");
    bytes.extend(length.to_le_bytes());
    bytes.extend(crc32c(&body).to_le_bytes());
    bytes.extend(body);
}

/// Takes nothing if the frame is damaged.
fn take_frame<T: DeserializeOwned>(bytes: &mut &[u8]) -> Option<T> {
    let (length, rest) = bytes.split_first_chunk()?;
    let (sum, rest) = rest.split_first_chunk()?;
    let (body, rest) = rest.split_at_checked(u32::from_le_bytes(*length) as usize)?;
    if crc32c(body) != u32::from_le_bytes(*sum) {
        return None;
    }
    postcard::from_bytes(body).ok().inspect(|_| *bytes = rest)
}
