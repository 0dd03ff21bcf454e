//! Positions in a stream: sequence numbers, and the shard iterators that clients hold.

use std::fmt;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;

use super::super::error::{ApiError, ErrorName, Result};
use super::super::input::Input;
use super::super::output::object;
use super::super::{Known, Output, Work};
use super::{Shard, find, not_found, shards};
use ringscope_engine::base::{Date, Duration};
use ringscope_engine::data::Stream;
use ringscope_engine::sim::{Limits, UNIX_EPOCH_S, World};
use ringscope_engine::stream::Position;

/// Before version 0.2.0, a sequence number ended with six digits that numbered the changes of its
/// microsecond.
const FORMER_PLACES: u128 = 1_000_000;
const UNIX_EPOCH_US: u128 = UNIX_EPOCH_S as u128 * 1_000_000;

/// Formats a sequence number, which has 38 digits. DynamoDB's have 21 to 40.
pub(super) fn sequence_number(Position { date, within }: Position) -> String {
    format!("{}{within:022}", UNIX_EPOCH_US + u128::from(date.0))
}

/// Parses a sequence number. A former one within a microsecond becomes the position before it, so
/// that no change is missed.
fn parse_position(text: &str) -> Option<Position> {
    let number = text.bytes().all(|it| it.is_ascii_digit()).then(|| text.parse::<u128>());
    let (us, within) = match number?.ok()? {
        former if former < Position::PLACES => {
            let is_end = former % FORMER_PLACES == FORMER_PLACES - 1;
            (former / FORMER_PLACES, if is_end { Position::PLACES - 1 } else { 0 })
        }
        number => (number / Position::PLACES, number % Position::PLACES),
    };
    let us = u64::try_from(us.checked_sub(UNIX_EPOCH_US)?).ok()?;
    (us <= Limits::END.0).then_some(Position { date: Date(us), within })
}

/// A shard iterator, with which a client continues to read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ShardIterator {
    pub arn: String,
    /// `None` in an iterator of version 0.2.0, where a stream had one shard.
    pub shard: Option<String>,
    /// The position after which the client continues.
    pub after: Position,
    pub issued: Date,
}

impl ShardIterator {
    /// The time for which an iterator is valid.
    const LIFETIME: Duration = Duration::from_ms(900_000);

    pub fn parse(text: &str) -> Option<Self> {
        let (arn, place) = text.rsplit_once("|1|")?;
        let place = String::from_utf8(BASE64.decode(place).ok()?).ok()?;
        let mut parts = place.splitn(3, '@');
        let (after, issued, shard) =
            (parts.next()?, parts.next()?, parts.next().map(str::to_owned));
        let (after, issued) = (parse_position(after)?, Date(issued.parse().ok()?));
        Some(Self { arn: arn.to_owned(), shard, after, issued })
    }

    /// Whether it was issued too long ago. One from the future is invalid as well: the cluster has
    /// gone back in time since.
    pub fn has_expired(&self, now: Date) -> bool {
        self.issued > now || now.since(self.issued) > Self::LIFETIME
    }
}

impl fmt::Display for ShardIterator {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let shard = self.shard.as_ref().map_or(String::new(), |id| format!("@{id}"));
        let place =
            BASE64.encode(format!("{}@{}{shard}", sequence_number(self.after), self.issued.0));
        write!(f, "{}|1|{place}", self.arn)
    }
}

/// Returns the time before which changes are trimmed from every stream.
pub(super) fn horizon(now: Date) -> Date {
    Date(now.0.saturating_sub(Stream::RETENTION.0))
}

pub(super) fn trimmed() -> ApiError {
    let message = "The data you are trying to access has been trimmed.";
    ApiError::new(ErrorName::TrimmedDataAccess, message)
}

pub(in super::super) fn get_iterator(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let kind = input.required("ShardIteratorType");
    let number = input.text("SequenceNumber");
    match (number, kind.ends_with("_SEQUENCE_NUMBER")) {
        (None, true) => return Err(ApiError::invalid("SequenceNumber cannot be null")),
        (Some(_), false) => {
            let trouble = "SequenceNumber should not be passed for this iterator type";
            return Err(ApiError::invalid(trouble));
        }
        _ => {}
    }
    let arn = input.required("StreamArn");
    let found =
        find(arn, input.client, world)?.ok_or_else(|| not_found("Stream does not exist"))?;
    let mut all = shards(&found, world.date()).into_iter();
    let shard = all.find(|shard| shard.id == input.required("ShardId"));
    let shard = shard.ok_or_else(|| not_found("Shard does not exist"))?;
    let begin = Position::before(shard.since);
    let after = match kind {
        "LATEST" => found.log.end().max(begin),
        "AT_TIMESTAMP" => position_at(input, world.date())?.map_or(begin, |at| at.max(begin)),
        _ => match number {
            None => begin,
            Some(number) => position_after(number, kind == "AT_SEQUENCE_NUMBER", &shard, world)?,
        },
    };
    let iterator =
        ShardIterator { arn: arn.to_owned(), shard: Some(shard.id), after, issued: world.date() };
    let response = object([("ShardIterator", Some(Output::text(iterator.to_string())))]);
    Known::work(Vec::new(), response)
}

/// Returns the position before the first record whose `ApproximateCreationDateTime`, a whole second,
/// is not before `Timestamp`. `None` if that has been trimmed.
fn position_at(input: Input<'_>, now: Date) -> Result<Option<Position>> {
    const SECOND: u64 = 1_000_000;
    let unix =
        input.instant("Timestamp").ok_or_else(|| ApiError::invalid("Timestamp cannot be null"))?;
    let wanted = Date(unix.saturating_sub(UNIX_EPOCH_S * SECOND));
    // The cluster's date can lag behind its client's clock.
    if wanted.since(now).0 > SECOND {
        return Err(ApiError::invalid("Timestamp cannot be in the future"));
    }
    Ok((wanted > horizon(now)).then(|| Position::before(Date(wanted.0.next_multiple_of(SECOND)))))
}

/// Returns the position after which to read. `with`: the change with this sequence number is read
/// as well.
fn position_after(number: &str, with: bool, shard: &Shard, world: &World) -> Result<Position> {
    let (begin, times) =
        (Position::before(shard.since), shard.since..=shard.until.unwrap_or(Date(Limits::END.0)));
    let place = parse_position(number).filter(|place| times.contains(&place.date));
    let wrong = || ApiError::validation("Invalid SequenceNumber for the shard");
    match place.ok_or_else(wrong)? {
        // The start of the shard stays valid, even if its first changes have been trimmed.
        place if place == begin => Ok(begin),
        place if place.date < horizon(world.date()) => Err(trimmed()),
        place => Ok(if with { place.previous() } else { place }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sequence_numbers_can_be_parsed_and_are_ordered() {
        let now = Date(1_234_567);
        let places =
            [Position::before(now), Position { date: now, within: 1 }, Position::after(now)];
        assert_eq!(sequence_number(places[1]), "17672256012345670000000000000000000001");
        assert_eq!(parse_position("1767225601234567000002"), Some(places[0]), "a former one");
        for place in places {
            assert_eq!(parse_position(&sequence_number(place)), Some(place));
            assert!(place.previous() < place);
        }
        assert_eq!(places[1].previous(), places[0]);
        assert!(places.is_sorted());
        for wrong in ["", "12", "+1767225601234567000001", "soon", &"9".repeat(40)] {
            assert_eq!(parse_position(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn iterators_expire_after_15_minutes() {
        let issued = Date(7);
        let arn = "arn:aws:dynamodb:us-east-1:000000000000:table/T/stream/x".to_owned();
        let iterator = ShardIterator {
            shard: Some("shardId-1".to_owned()),
            arn,
            after: Position::after(Date(5)),
            issued,
        };
        assert_eq!(ShardIterator::parse(&iterator.to_string()), Some(iterator.clone()));
        let last = issued + ShardIterator::LIFETIME;
        let expired = |now| iterator.has_expired(now);
        let instants = [Date(6), issued, last, last + Duration(1)];
        assert_eq!(instants.map(expired), [true, false, false, true]);
        for wrong in ["", "|1|", "a|1|b", "a|1|MTIz"] {
            assert_eq!(ShardIterator::parse(wrong), None, "{wrong}");
        }
    }
}
