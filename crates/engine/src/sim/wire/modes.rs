//! The modes of replication, stored as one text: `quorum=strict handoff=on …`.

use std::fmt::Write as _;

use super::bytes::{Reader, Writer};
use super::stored::Stored;
use crate::protocol::{Capability, Modes};

/// Returns every mode as `name=value`, with spaces between them. A grace period and the modes of
/// leaders are left out unless they are used, so that versions without them open the file.
pub(in crate::sim) fn named(modes: &Modes) -> String {
    let mut text = String::new();
    let _ = modes.each(|name, value, differs| match name {
        "grace" if !differs => Ok(()),
        _ if Modes::is_about_logs(name) && !modes.has(Capability::Log) => Ok(()),
        _ => write!(text, "{name}={value} "),
    });
    text.pop();
    text
}

impl Stored for Modes {
    fn write(&self, w: &mut Writer) {
        w.text(&named(self));
    }

    fn read(r: &mut Reader<'_>) -> Option<Self> {
        let mut modes = Self::default();
        for mode in r.text()?.split(' ') {
            let (name, value) = mode.split_once('=')?;
            modes.set(name, value).ok().filter(|is_known| *is_known)?;
        }
        Some(modes)
    }
}

#[cfg(test)]
mod tests {
    use super::super::stored::{decode, encode};
    use super::*;
    use crate::protocol::ReadRepair;

    #[test]
    fn a_missing_mode_has_its_default_and_an_unknown_one_is_refused() {
        let read = |text: &str| decode::<Modes>(encode(&Box::<str>::from(text)));
        assert_eq!(read("repair=off"), Some(Modes { repair: ReadRepair::Off, ..Modes::default() }));
        assert_eq!(read("repair=off later=on"), None);
    }
}
