//! The regions of AWS, and the latency between them.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use super::{Duration, Error, Result};

/// The name of each region, and the latitude and longitude of its area in degrees. Snapshots and logs
/// contain a region's place in this list, so new ones go to its end.
const REGIONS: [(&str, i8, i16); 36] = [
    ("us-east-1", 39, -77),
    ("us-east-2", 40, -83),
    ("us-west-1", 37, -122),
    ("us-west-2", 46, -120),
    ("af-south-1", -34, 18),
    ("ap-east-1", 22, 114),
    ("ap-east-2", 25, 122),
    ("ap-northeast-1", 36, 140),
    ("ap-northeast-2", 38, 127),
    ("ap-northeast-3", 35, 136),
    ("ap-south-1", 19, 73),
    ("ap-south-2", 17, 78),
    ("ap-southeast-1", 1, 104),
    ("ap-southeast-2", -34, 151),
    ("ap-southeast-3", -6, 107),
    ("ap-southeast-4", -38, 145),
    ("ap-southeast-5", 3, 102),
    ("ap-southeast-6", -37, 175),
    ("ap-southeast-7", 14, 101),
    ("ca-central-1", 46, -74),
    ("ca-west-1", 51, -114),
    ("eu-central-1", 50, 9),
    ("eu-central-2", 47, 9),
    ("eu-north-1", 59, 18),
    ("eu-south-1", 45, 9),
    ("eu-south-2", 42, -1),
    ("eu-west-1", 53, -6),
    ("eu-west-2", 52, 0),
    ("eu-west-3", 49, 2),
    ("il-central-1", 32, 35),
    ("me-central-1", 25, 55),
    ("me-south-1", 26, 51),
    ("me-west-1", 25, 47),
    ("mx-central-1", 21, -100),
    ("sa-east-1", -24, -47),
    ("sa-west-1", -33, -71),
];

const EARTH_RADIUS_KM: f64 = 6_371.0;
/// Light in fibre covers 200 km in a millisecond, and cables are longer than the direct line.
const KM_PER_MS: f64 = 150.0;

/// A region of AWS, such as `eu-west-1`. The default is `us-east-1`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "u8", into = "u8")]
pub struct Region(u8);

impl Region {
    pub fn all() -> impl Iterator<Item = Self> {
        (0..REGIONS.len() as u8).map(Self)
    }

    /// Returns the region with this name, if there is one.
    pub fn named(name: &str) -> Option<Self> {
        Self::all().find(|region| region.name() == name)
    }

    pub fn name(self) -> &'static str {
        REGIONS[usize::from(self.0)].0
    }

    /// Returns the time that a message takes to another region, from their distance on the globe.
    pub fn latency_to(self, other: Self) -> Duration {
        if self == other {
            return Duration(0);
        }
        let place = |region: Self| {
            let (_, latitude, longitude) = REGIONS[usize::from(region.0)];
            (f64::from(latitude).to_radians(), f64::from(longitude).to_radians())
        };
        let ((north, east), (other_north, other_east)) = (place(self), place(other));
        let cosine = libm::sin(north) * libm::sin(other_north)
            + libm::cos(north) * libm::cos(other_north) * libm::cos(east - other_east);
        Duration::from_ms(1 + (EARTH_RADIUS_KM * libm::acos(cosine) / KM_PER_MS) as u64)
    }
}

impl From<Region> for u8 {
    fn from(Region(number): Region) -> Self {
        number
    }
}

impl TryFrom<u8> for Region {
    type Error = &'static str;

    fn try_from(number: u8) -> std::result::Result<Self, &'static str> {
        (usize::from(number) < REGIONS.len()).then_some(Self(number)).ok_or("unknown region")
    }
}

impl fmt::Display for Region {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

impl FromStr for Region {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        Self::named(text).ok_or_else(|| {
            Error::invalid(format!("unknown region {text:?}: use an AWS region, such as eu-west-1"))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn latency_grows_with_distance_and_is_the_same_both_ways() {
        let ms = |to: &str| Region::default().latency_to(to.parse().unwrap()).0 / 1_000;
        assert_eq!(
            ["us-east-1", "us-east-2", "eu-west-1", "ap-southeast-2"].map(ms),
            [0, 4, 37, 105]
        );
        for (one, other) in Region::all().flat_map(|one| Region::all().map(move |it| (one, it))) {
            assert_eq!(one.latency_to(other), other.latency_to(one));
            assert_eq!(one.latency_to(other).0 == 0, one == other);
        }
    }
}
