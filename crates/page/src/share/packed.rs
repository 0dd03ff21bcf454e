//! Encodes runs as text for an address, and decodes them.
//!
//! Deflate starts with a dictionary of frequent commands, so that a short run gives a short link.
//! The dictionary is part of the format: any change to it requires a new format.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use miniz_oxide::deflate::core::{
    CompressionStrategy, CompressorOxide, TDEFLFlush, TDEFLStatus, compress,
    create_comp_flags_from_zip_params,
};
use miniz_oxide::inflate::TINFLStatus;
use miniz_oxide::inflate::core::inflate_flags::TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
use miniz_oxide::inflate::core::{DecompressorOxide, decompress};

use super::{Action, Digests, Gap, Origin, Run, Step};
use crate::given_ring::{RingNames, StoredNames};
use crate::text;
use ringscope_engine::base::{Digest, Error, Result};

/// The first byte of a link is its format. A run gets the first format that can express it.
const FIRST_FORMAT: u8 = 1;
/// The initial cluster may have sample data, and the loader may keep existing items.
const WITH_DATA: u8 = 2;
/// The run begins with a snapshot.
const WITH_SNAPSHOT: u8 = 3;
/// The digest is that of the results, and the snapshot is optional.
const WITH_RESULTS: u8 = 4;
/// As format 4, with the names of nodes and zones between the head and the steps.
const WITH_NAMES: u8 = 5;

/// Maximum length of a link, in characters. Browsers and mail programs cut longer ones.
const MAX_LINK_LENGTH: usize = 100_000;

/// Maximum size of the decompressed script, in bytes.
const MAX_SCRIPT_BYTES: usize = 1 << 20;

/// Length of the checksum, in bytes.
const CHECK: usize = 2;

/// Frequent commands. The most frequent ones come last, since deflate encodes short distances with
/// fewer bits.
const DICTIONARY: &[u8] = include_bytes!("dictionary.txt");

/// The part of a link before its compressed steps.
struct Head {
    version: String,
    digests: Digests,
    /// For each step, twice the length of the gap before it, plus 1 if the gap counts simulation
    /// steps.
    gaps: Vec<u64>,
    snapshot: Option<Vec<u8>>,
}

impl Head {
    fn to_bytes(&self) -> Vec<u8> {
        let Self { version, gaps, snapshot, .. } = self;
        let bytes = match (self.digests, snapshot) {
            (Digests::Results(results), _) => postcard::to_vec(&(version, results, gaps, snapshot)),
            (Digests::Exact { trace, state }, Some(snapshot)) => {
                postcard::to_vec(&(version, trace, state, gaps, snapshot))
            }
            (Digests::Exact { trace, state }, None) => {
                postcard::to_vec(&(version, trace, state, gaps))
            }
        };
        bytes.expect("memory suffices")
    }

    /// Reads a head of this format, and returns it with the bytes after it.
    fn take(format: u8, bytes: &[u8]) -> Option<(Self, &[u8])> {
        if format >= WITH_RESULTS {
            let ((version, results, gaps, snapshot), rest) =
                postcard::take_from_bytes(bytes).ok()?;
            return Some((
                Self { version, digests: Digests::Results(results), gaps, snapshot },
                rest,
            ));
        }
        let ((version, trace, state, gaps), rest) = postcard::take_from_bytes(bytes).ok()?;
        let (snapshot, rest) = match format {
            WITH_SNAPSHOT => {
                postcard::take_from_bytes(rest).map(|(it, rest)| (Some(it), rest)).ok()?
            }
            _ => (None, rest),
        };
        Some((Self { version, digests: Digests::Exact { trace, state }, gaps, snapshot }, rest))
    }
}

impl Run {
    /// Encodes the run as text that needs no escaping in an address.
    ///
    /// # Errors
    /// If the text would be too long.
    pub fn to_text(&self) -> Result<String> {
        let gap = |step: &Step| match step.gap {
            Gap::Us(us) => us << 1,
            Gap::Happenings(count) => count << 1 | 1,
        };
        let (mut script, snapshot) = match &self.origin {
            Origin::Cluster(line) => (line.clone(), None),
            Origin::Snapshot(snapshot) => (String::new(), Some(snapshot.clone())),
        };
        let gaps = self.steps.iter().map(gap).collect();
        let head = Head { version: self.version.clone(), digests: self.digests, gaps, snapshot };
        let mut bytes = head.to_bytes();
        if let (WITH_NAMES, Some(names)) = (self.format(), self.names.stored()) {
            bytes.extend(postcard::to_vec(&names).expect("memory suffices"));
        }
        for step in &self.steps {
            script.push('\n');
            script += &step.action.to_text();
        }
        bytes.extend(deflate(script.as_bytes()));
        let mut link = vec![self.format()];
        link.extend(check(&bytes));
        link.extend(bytes);
        let text = BASE64.encode(link);
        match text.len() > MAX_LINK_LENGTH || script.len() > MAX_SCRIPT_BYTES {
            true => Err(Error::refused(text!(
                "the history is too long for a link: share it as a script, or export a snapshot as \
                 a file"
            ))),
            false => Ok(text),
        }
    }

    fn format(&self) -> u8 {
        let keeps_items = self.steps.iter().any(|step| matches!(step.action, Action::Fill(_)));
        let has_results = matches!(self.digests, Digests::Results(_));
        match &self.origin {
            _ if has_results && self.names.are_own() => WITH_NAMES,
            _ if has_results => WITH_RESULTS,
            Origin::Snapshot(_) => WITH_SNAPSHOT,
            Origin::Cluster(line) if keeps_items || line.contains(" data=") => WITH_DATA,
            Origin::Cluster(_) => FIRST_FORMAT,
        }
    }

    /// Decodes the text written by [`Run::to_text`].
    ///
    /// # Errors
    /// If the text is damaged, too large, or of a later format.
    pub fn parse(text: &str) -> Result<Self> {
        let damaged = || Error::invalid(text!("the link is incomplete or damaged: copy it again"));
        if text.len() > MAX_LINK_LENGTH {
            return Err(Error::invalid(text!("the link is too long to be a Ringscope link")));
        }
        let link = BASE64.decode(text.trim()).map_err(|_| damaged())?;
        let format = link.first().copied().unwrap_or_default();
        match format {
            FIRST_FORMAT..=WITH_NAMES => {}
            later if later > WITH_NAMES && later < 32 => {
                return Err(Error::invalid(text!(
                    "the link was created with a newer version of Ringscope: reload this page to \
                     update it"
                )));
            }
            _ => return Err(damaged()),
        }
        let (checked, bytes) = link[1..].split_at_checked(CHECK).ok_or_else(damaged)?;
        if checked != check(bytes) {
            return Err(damaged());
        }
        let (head, rest) = Head::take(format, bytes).ok_or_else(damaged)?;
        let (names, rest) = match format {
            WITH_NAMES => take_names(rest).ok_or_else(damaged)?,
            _ => (RingNames::default(), rest),
        };
        let script = String::from_utf8(inflate(rest)?).map_err(|_| damaged())?;
        let mut lines = script.split('\n');
        let cluster = lines.next().unwrap_or_default().to_owned();
        let origin = head.snapshot.map_or(Origin::Cluster(cluster), Origin::Snapshot);
        let steps: Option<Vec<Step>> = lines
            .zip(&head.gaps)
            .map(|(line, gap)| {
                let gap = match gap & 1 {
                    0 => Gap::Us(gap >> 1),
                    _ => Gap::Happenings(gap >> 1),
                };
                Some(Step { gap, action: Action::parse(line)? })
            })
            .collect();
        let steps = steps.filter(|steps| steps.len() == head.gaps.len()).ok_or_else(damaged)?;
        Ok(Self { version: head.version, digests: head.digests, origin, steps, names })
    }
}

impl Action {
    /// Returns the line for this action. Actions of the loader and the cursor begin with a full
    /// stop, which no line of the scenario language does.
    fn to_text(&self) -> String {
        match self {
            Action::Line(line) => line.clone(),
            Action::Load(turns) => format!(".load {turns}"),
            Action::Fill(turns) => format!(".fill {turns}"),
            Action::GoOn(turns) => format!(".on {turns}"),
            Action::Stop => ".stop 0".to_owned(),
            Action::Here => ".here 0".to_owned(),
            Action::End(us) => format!(".end {us}"),
        }
    }

    fn parse(line: &str) -> Option<Self> {
        let Some(action) = line.strip_prefix('.') else {
            return Some(Action::Line(line.to_owned()));
        };
        let (name, number) = action.split_once(' ')?;
        let number = number.parse().ok()?;
        Some(match name {
            "load" => Action::Load(number),
            "fill" => Action::Fill(number),
            "on" => Action::GoOn(number),
            "stop" => Action::Stop,
            "here" => Action::Here,
            "end" => Action::End(number),
            _ => return None,
        })
    }
}

fn take_names(bytes: &[u8]) -> Option<(RingNames, &[u8])> {
    let (stored, rest) = postcard::take_from_bytes::<StoredNames>(bytes).ok()?;
    Some((stored.read()?, rest))
}

fn check(bytes: &[u8]) -> [u8; CHECK] {
    let Digest(digest) = Digest::of(bytes);
    [digest[0], digest[1]]
}

/// Compresses with its own Huffman codes and with deflate's fixed ones, and returns the shorter
/// result. Short texts gain less from codes of their own than it costs to store them.
fn deflate(script: &[u8]) -> Vec<u8> {
    let dynamic = deflate_by(script, CompressionStrategy::Default);
    let fixed = deflate_by(script, CompressionStrategy::Fixed);
    if dynamic.len() < fixed.len() { dynamic } else { fixed }
}

fn deflate_by(script: &[u8], strategy: CompressionStrategy) -> Vec<u8> {
    // Level 9, and raw deflate without a header.
    let flags = create_comp_flags_from_zip_params(9, -15, strategy as i32);
    let mut compressor = Box::new(CompressorOxide::new(flags));
    let mut buffer = vec![0; 2 * (DICTIONARY.len() + script.len()) + 1024];
    // The dictionary's output is overwritten, since the decoder has the dictionary. The sync flush
    // ends it on a byte boundary, so that the rest can be decoded alone.
    let (status, ..) = compress(&mut compressor, DICTIONARY, &mut buffer, TDEFLFlush::Sync);
    assert_eq!(status, TDEFLStatus::Okay, "there is room for the dictionary");
    let (status, _, length) = compress(&mut compressor, script, &mut buffer, TDEFLFlush::Finish);
    assert_eq!(status, TDEFLStatus::Done, "there is room for all of it");
    buffer.truncate(length);
    buffer
}

fn inflate(bytes: &[u8]) -> Result<Vec<u8>> {
    let mut buffer = DICTIONARY.to_vec();
    // Deflate expands one byte to at most 1032, so a short link cannot make the page reserve much
    // memory.
    buffer.resize(DICTIONARY.len() + MAX_SCRIPT_BYTES.min(1_100 * bytes.len()), 0);
    let flags = TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
    let mut reader = Box::<DecompressorOxide>::default();
    let (status, _, length) = decompress(&mut reader, bytes, &mut buffer, DICTIONARY.len(), flags);
    match status {
        TINFLStatus::Done => {
            buffer.truncate(DICTIONARY.len() + length);
            Ok(buffer.split_off(DICTIONARY.len()))
        }
        TINFLStatus::HasMoreOutput => Err(Error::invalid(text!("the link contains too much data"))),
        _ => Err(Error::invalid(text!("the link is incomplete or damaged: copy it again"))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_with_impossible_names_is_refused() {
        let link = |nodes: &[String]| {
            let head = Head {
                version: "0.8.0".into(),
                digests: Digests::Results([0; 8]),
                gaps: Vec::new(),
                snapshot: None,
            };
            let names = postcard::to_vec(&(nodes, ["r1"].as_slice(), false)).unwrap();
            let bytes = [head.to_bytes(), names, deflate(b"cluster")].concat();
            Run::parse(&BASE64.encode([&[WITH_NAMES][..], &check(&bytes), &bytes].concat()))
        };
        let numbered = |count: usize| Vec::from_iter((0..count).map(|it| format!("N{it}")));
        assert_eq!(link(&numbered(200)).unwrap().names.count(), 200);
        for nodes in [numbered(201), vec!["x".repeat(33)], vec![" ".into()], vec!["x".into(); 2]] {
            assert!(link(&nodes).unwrap_err().message.contains("damaged"), "{nodes:?}");
        }
    }

    #[test]
    fn deflated_text_is_restored_and_bombs_are_refused() {
        for script in ["", "cluster", "put T k '{\"a\":1}'\nput T k '{\"a\":2}'"] {
            assert_eq!(inflate(&deflate(script.as_bytes())), Ok(script.as_bytes().to_vec()));
        }
        let bomb = deflate(&vec![b' '; 4 * MAX_SCRIPT_BYTES]);
        assert!(bomb.len() < 8_000);
        assert!(inflate(&bomb).is_err_and(|error| error.message.contains("too much data")));
        assert!(inflate(&bomb[..bomb.len() / 2]).is_err());
    }
}
