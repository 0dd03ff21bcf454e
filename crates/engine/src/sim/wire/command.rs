//! Commands in state files, recordings and links.
//!
//! ```text
//!   command   its number, then its fields; all in `postcard`'s encoding
//! ```
//!
//! A field marked `as stored` is a list of bytes, which contain a [`Stored`](super::Stored) value.
//! The other fields have their derived `serde` encoding, so their types can only gain variants, at
//! the end. A command whose fields change gets a new number, and the old number is still read.

use std::fmt;

use serde::de::{self, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer};

use super::legacy::command_1;
use crate::sim::Command;

/// Writes and reads commands by their numbers. `field as module` converts a field with the module's
/// `encode` and `decode`.
macro_rules! stored_commands {
    ($($number:literal => $variant:ident
        $(($($part:ident $(as $part_by:ident)?),+))?
        $({ $($field:ident $(as $field_by:ident)?),+ })?,
    )+) => { const _: () = {
        use $crate::sim::wire::command::{invalid, next, scheduled};
        use $crate::sim::wire::stored;

        impl serde::Serialize for Command {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                match self {
                    $(Self::$variant $(($($part),+))? $({ $($field),+ })? => {
                        let number: u32 = $number;
                        $($($(let $part = $part_by::encode($part);)?)+)?
                        $($($(let $field = $field_by::encode($field);)?)+)?
                        (number, ($($($part,)+)? $($($field,)+)?)).serialize(serializer)
                    })+
                }
            }
        }

        impl Command {
            /// Reads the fields of the command with this number.
            pub(in crate::sim) fn read<'de, A>(number: u32, seq: &mut A) -> Result<Self, A::Error>
            where
                A: serde::de::SeqAccess<'de>,
            {
                match number {
                    $($number => {
                        let ($($($part,)+)? $($($field,)+)?) = next(seq)?;
                        $($($(let $part = $part_by::decode($part).ok_or_else(invalid)?;)?)+)?
                        $($($(let $field = $field_by::decode($field).ok_or_else(invalid)?;)?)+)?
                        Ok(Self::$variant $(($($part),+))? $({ $($field),+ })?)
                    })+
                    _ => Err(invalid()),
                }
            }
        }
    }; };
}
pub(in crate::sim) use stored_commands;

impl<'de> Deserialize<'de> for Command {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_tuple(2, NumberAndFields)
    }
}

struct NumberAndFields;

impl<'de> Visitor<'de> for NumberAndFields {
    type Value = Command;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a command")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut seq: A) -> Result<Command, A::Error> {
        let seq = &mut seq;
        // Earlier numbers are only read.
        match next(seq)? {
            0 => next(seq).map(command_1::define_table),
            16 => next(seq).map(command_1::set_modes),
            23 => next(seq).map(command_1::alter),
            25 => next(seq).map(command_1::archive),
            number => Command::read(number, seq),
        }
    }
}

pub(in crate::sim) fn next<'de, T: Deserialize<'de>, A: SeqAccess<'de>>(
    seq: &mut A,
) -> Result<T, A::Error> {
    seq.next_element()?.ok_or_else(invalid)
}

pub(in crate::sim) fn invalid<E: de::Error>() -> E {
    E::custom("this command is damaged, or from a later version")
}

/// A command inside another one has bytes of its own, so that manipulated input cannot nest commands
/// deeper than the stack allows.
pub(in crate::sim) mod scheduled {
    use super::Command;

    /// The number of [`Command::Schedule`].
    const SCHEDULE: u32 = 15;

    pub fn encode(command: &Command) -> Vec<u8> {
        postcard::to_vec(command).expect("commands can be encoded")
    }

    pub fn decode(bytes: Vec<u8>) -> Option<Box<Command>> {
        postcard::from_bytes::<u32>(&bytes).ok().filter(|number| *number != SCHEDULE)?;
        postcard::from_bytes(&bytes).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{NodeId, VirtualTime};
    use crate::data::TableName;
    use crate::sim::{Operation, RequestFault, Rule};

    fn read_back(command: &Command) -> Option<Command> {
        postcard::from_bytes(&postcard::to_vec(command).unwrap()).ok()
    }

    #[test]
    fn a_scheduled_command_cannot_schedule_another() {
        let at = VirtualTime(7);
        let once = Command::Schedule { at, command: Box::new(Command::Crash(NodeId(1))) };
        assert_eq!(read_back(&once), Some(once.clone()));
        assert_eq!(read_back(&Command::Schedule { at, command: Box::new(once) }), None);
    }

    #[test]
    fn faults_by_request_keep_their_encoding() {
        let table = TableName::new("Cart").unwrap();
        let once = Rule::once(Operation::PutItem, Some(table.clone()), RequestFault::LostResponse);
        let rule = Rule { key: Some("k".to_owned()), after: 3, percent: Some(9), ..once };
        let stored: [(&[u8], _); 3] = [
            (b"\x25\x02\x01\x04Cart\x01\x01k\x05\x01\x03\x01\x01\x01\x09", Command::Fail(rule)),
            (b"\x26\x04Cart\x00", Command::Stale(table, None)),
            (&[39, 25, 2, 0, 3], Command::Group { requests: 25, rules: vec![0, 3] }),
        ];
        for (bytes, command) in stored {
            assert_eq!(postcard::to_vec(&command).unwrap(), bytes);
            assert_eq!(postcard::from_bytes(bytes), Ok(command));
        }
    }

    #[test]
    fn an_unknown_number_is_refused() {
        assert_eq!(postcard::from_bytes(&[8]), Ok(Command::Heal));
        assert!(postcard::from_bytes::<Command>(&[127]).is_err());
    }
}
