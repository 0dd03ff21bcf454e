//! Identifiers: small integers with readable names.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use super::{Error, Region};

/// A node of the cluster, numbered from 0 and shown as a letter: A, B, … Z, AA, AB, …
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct NodeId(pub u16);

impl NodeId {
    /// The node's number as an index into per-node tables.
    pub fn index(self) -> usize {
        usize::from(self.0)
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut letters = [0u8; 4];
        let mut at = letters.len();
        let mut rest = u32::from(self.0) + 1;
        while rest > 0 {
            at -= 1;
            letters[at] = b'A' + ((rest - 1) % 26) as u8;
            rest = (rest - 1) / 26;
        }
        f.pad(std::str::from_utf8(&letters[at..]).expect("letters are ASCII"))
    }
}

impl FromStr for NodeId {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self, Error> {
        let wrong = || {
            Error::invalid(format!("{text:?} is not a node: nodes are named A, B, … Z, AA, AB, …"))
        };
        if text.is_empty() || text.len() > 3 {
            return Err(wrong());
        }
        let mut number = 0u32;
        for letter in text.bytes() {
            let letter = letter.to_ascii_uppercase();
            if !letter.is_ascii_uppercase() {
                return Err(wrong());
            }
            number = number * 26 + u32::from(letter - b'A') + 1;
        }
        u16::try_from(number - 1).map(NodeId).map_err(|_| wrong())
    }
}

/// A client of the cluster, numbered from 0. Client 0 is shown as `client`, the next ones as
/// `client2`, `client3`, … Clients of workloads are shown as `w1.1`, `w1.2`, …, and the client
/// in a region by the name of that region.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ClientId(pub u16);

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            0 => f.pad("client"),
            n if n == Self::FILL.0 => f.pad("fill"),
            n if n == Self::ARCHIVE.0 => f.pad("archive"),
            n if n == Self::TRANSACTIONS.0 => f.pad("transactions"),
            n if n == Self::REPLICATION.0 => f.pad("replication"),
            _ if let Some(region) = self.region() => region.fmt(f),
            n if let Some(workload) = self.workload() => {
                f.pad(&format!("{workload}.{}", n % ClientId::OF_ONE_WORKLOAD + 1))
            }
            n => f.pad(&format!("client{}", u32::from(n) + 1)),
        }
    }
}

impl ClientId {
    /// The internal client that makes backups and restores tables.
    pub const ARCHIVE: Self = Self(Self::OF_WORKLOADS - 1);
    /// The internal client that coordinates transactions.
    pub const TRANSACTIONS: Self = Self(Self::OF_WORKLOADS - 2);
    /// The internal client that replicates global tables.
    pub const REPLICATION: Self = Self(Self::OF_WORKLOADS - 3);

    /// The client that writes made-up items. It counts as that of a workload.
    pub const FILL: Self = Self(u16::MAX);

    /// The first client number of regions. Each region has one client.
    const OF_REGIONS: u16 = Self::OF_WORKLOADS - (1 << 8);
    /// The first client number of workloads. Each workload has `OF_ONE_WORKLOAD` numbers.
    const OF_WORKLOADS: u16 = 1 << 15;
    const OF_ONE_WORKLOAD: u16 = 1 << 8;

    /// A client of a workload; `number` counts from 0.
    pub fn of_workload(WorkloadId(workload): WorkloadId, number: u8) -> Self {
        let first = Self::OF_WORKLOADS + u16::from(workload) * Self::OF_ONE_WORKLOAD;
        Self(first + u16::from(number))
    }

    /// Whether this is an internal client, which acts for others.
    pub fn is_service(self) -> bool {
        matches!(self, Self::ARCHIVE | Self::TRANSACTIONS | Self::REPLICATION)
    }

    /// The client in a region. Global tables serve it from that region, and all others from their
    /// home.
    pub fn of_region(region: Region) -> Self {
        Self(Self::OF_REGIONS + u16::from(u8::from(region)))
    }

    /// The region of this client, if it has one.
    pub fn region(self) -> Option<Region> {
        Region::try_from(u8::try_from(self.0.checked_sub(Self::OF_REGIONS)?).ok()?).ok()
    }

    /// The workload that this client belongs to.
    pub fn workload(self) -> Option<WorkloadId> {
        let number = self.0.checked_sub(Self::OF_WORKLOADS)? / Self::OF_ONE_WORKLOAD;
        Some(WorkloadId(number as u8))
    }
}

/// A continuous workload, numbered from 0 and shown as `w1`, `w2`, …
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct WorkloadId(pub u8);

impl WorkloadId {
    /// The maximum number of workloads at the same time.
    pub const MOST: u8 = 8;

    pub fn all() -> impl Iterator<Item = Self> {
        (0..Self::MOST).map(Self)
    }
}

impl fmt::Display for WorkloadId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "w{}", self.0 + 1)
    }
}

impl FromStr for WorkloadId {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self, Error> {
        Self::all().find(|id| id.to_string() == text).ok_or_else(|| {
            Error::invalid(format!("unknown workload {text:?}: use w1 to w{}", Self::MOST))
        })
    }
}

macro_rules! counted {
    ($(#[$doc:meta])* $name:ident, $inner:ty, $prefix:literal) => {
        $(#[$doc])*
        #[derive(
            Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize,
            Deserialize,
        )]
        pub struct $name(pub $inner);

        impl $name {
            /// Returns this number and advances to the next.
            pub fn take(&mut self) -> Self {
                let taken = *self;
                self.0 += 1;
                taken
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, concat!($prefix, "{}"), self.0)
            }
        }
    };
}

counted! {
    /// One client request, from its first message to its response; unique within a run.
    RequestId, u64, "#"
}
counted! {
    /// One message on the simulated network; unique within a run.
    MessageId, u64, "m"
}
counted! {
    /// The position of an event in the trace, counted from 0.
    EventSeq, u64, "e"
}
counted! {
    /// The number of times a node has started. It is part of every dot: a crash loses the node's
    /// counter, and the new incarnation keeps later dots distinct.
    Incarnation, u32, "i"
}

impl FromStr for MessageId {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self, Error> {
        let number = text.strip_prefix('m').and_then(|digits| digits.parse().ok());
        number.map(MessageId).ok_or_else(|| {
            Error::invalid(format!(
                "{text:?} is not a message id, such as m17: the command messages lists those in \
                 flight"
            ))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn node_names_count_like_spreadsheet_columns() {
        for (number, name) in
            [(0, "A"), (25, "Z"), (26, "AA"), (51, "AZ"), (52, "BA"), (702, "AAA")]
        {
            assert_eq!(NodeId(number).to_string(), name);
            assert_eq!(name.parse::<NodeId>(), Ok(NodeId(number)));
        }
        for wrong in ["", "1", "A1", "ÄÖ", "AAAA"] {
            assert!(wrong.parse::<NodeId>().is_err(), "{wrong:?} was taken for a node");
        }
    }
}
