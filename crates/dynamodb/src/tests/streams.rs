//! Streams through DynamoDB's API, and their guarantees.

use serde_json::Value;

use super::*;
use ringscope_engine::base::{
    Duration, Mutation, NodeId, RandomStream, UNIX_EPOCH_S, with_mutation,
};
use ringscope_engine::data::Key;
use ringscope_engine::protocol::{Interval, Modes, Switch};
use ringscope_engine::ring::{Change, OperatorRequest, Zone};
use ringscope_engine::sim::Split;
use ringscope_engine::storage::ItemKey;

/// Returns the request that creates a table with a stream.
fn streamed(view: &str) -> String {
    let stream =
        format!(r#""StreamSpecification":{{"StreamEnabled":true,"StreamViewType":"{view}"}}"#);
    PLAIN.replacen('{', &format!("{{{stream},"), 1)
}

/// Returns the response to a request, or its error.
fn respond(world: &mut World, operation: &str, body: &str) -> Value {
    serde_json::from_str(&done(world, operation, body)).expect("a response is JSON")
}

fn put(world: &mut World, id: &str, more: &str) {
    let body = format!(r#"{{"TableName":"Plain","Item":{{"id":{{"S":"{id}"}}{more}}}}}"#);
    assert_eq!(done(world, "PutItem", &body), "{}");
}

fn delete(world: &mut World, id: &str) {
    let body = format!(r#"{{"TableName":"Plain","Key":{{"id":{{"S":"{id}"}}}}}}"#);
    assert_eq!(done(world, "DeleteItem", &body), "{}");
}

/// Returns the description of the table's stream.
fn described(world: &mut World) -> Value {
    let table = respond(world, "DescribeTable", r#"{"TableName":"Plain"}"#);
    let arn = &table["Table"]["LatestStreamArn"];
    let stream = respond(world, "DescribeStream", &format!(r#"{{"StreamArn":{arn}}}"#));
    stream["StreamDescription"].clone()
}

/// Requests an iterator. `kind` is its type as JSON, with the parameters that belong to it.
fn ask_iterator(world: &mut World, kind: &str) -> Value {
    let stream = described(world);
    let (arn, shard) = (&stream["StreamArn"], &stream["Shards"][0]["ShardId"]);
    let body = format!(r#"{{"StreamArn":{arn},"ShardId":{shard},"ShardIteratorType":{kind}}}"#);
    respond(world, "GetShardIterator", &body)
}

fn iterator(world: &mut World, kind: &str) -> Value {
    ask_iterator(world, kind)["ShardIterator"].clone()
}

/// Reads from an iterator until there are no new records. Returns the records, and the next
/// iterator.
fn read(world: &mut World, mut iterator: Value, limit: usize) -> (Vec<Value>, Option<Value>) {
    let mut records = Vec::new();
    loop {
        let body = format!(r#"{{"ShardIterator":{iterator},"Limit":{limit}}}"#);
        let page = respond(world, "GetRecords", &body);
        let Some(more) = page["Records"].as_array() else { panic!("{page}") };
        assert!(more.len() <= limit);
        records.extend(more.iter().cloned());
        match page.get("NextShardIterator") {
            None => return (records, None),
            Some(next) if more.is_empty() => return (records, Some(next.clone())),
            Some(next) => iterator = next.clone(),
        }
    }
}

/// Returns all records in the stream.
fn all(world: &mut World) -> Vec<Value> {
    let begin = iterator(world, r#""TRIM_HORIZON""#);
    read(world, begin, 1_000).0
}

fn names(records: &[Value]) -> Vec<String> {
    let name = |record: &Value| {
        let id = record["dynamodb"]["Keys"]["id"]["S"].as_str().unwrap_or_default();
        format!("{} {id}", record["eventName"].as_str().unwrap_or_default())
    };
    records.iter().map(name).collect()
}

#[test]
fn each_view_has_the_images_in_its_name() {
    for (view, new, old, sizes) in [
        ("KEYS_ONLY", false, false, [3, 3, 3]),
        ("NEW_IMAGE", true, false, [9, 9, 3]),
        ("OLD_IMAGE", false, true, [3, 9, 9]),
        ("NEW_AND_OLD_IMAGES", true, true, [9, 15, 9]),
    ] {
        let mut world = world_with(&[&streamed(view)]);
        put(&mut world, "1", r#","v":{"N":"1"}"#);
        // A write that changes nothing makes no record.
        put(&mut world, "1", r#","v":{"N":"1"}"#);
        put(&mut world, "1", r#","v":{"N":"2"}"#);
        delete(&mut world, "1");
        delete(&mut world, "1");
        let records = all(&mut world);
        assert_eq!(names(&records), ["INSERT 1", "MODIFY 1", "REMOVE 1"]);
        let images = |name: &str| -> Vec<Option<String>> {
            let value = |it: &Value| Some(it["dynamodb"].get(name)?["v"]["N"].as_str()?.to_owned());
            records.iter().map(value).collect()
        };
        let (one, two) = (Some("1".to_owned()), Some("2".to_owned()));
        let shown = |is_so: bool, images: [&Option<String>; 3]| {
            images.map(|it| it.clone().filter(|_| is_so))
        };
        assert_eq!(images("NewImage"), shown(new, [&one, &two, &None]), "{view}");
        assert_eq!(images("OldImage"), shown(old, [&None, &one, &two]), "{view}");
        let size = |it: &Value| it["dynamodb"]["SizeBytes"].as_u64();
        assert_eq!(records.iter().filter_map(size).collect::<Vec<_>>(), sizes, "{view}");
    }
}

#[test]
fn a_reader_begins_at_any_position_and_continues() {
    let mut world = world_with(&[&streamed("KEYS_ONLY")]);
    put(&mut world, "a", "");
    put(&mut world, "b", "");
    let latest = iterator(&mut world, r#""LATEST""#);
    for id in ["c", "d", "e"] {
        put(&mut world, id, "");
    }
    let begin = iterator(&mut world, r#""TRIM_HORIZON""#);
    let (records, next) = read(&mut world, begin, 2);
    assert_eq!(names(&records), ["a", "b", "c", "d", "e"].map(|id| format!("INSERT {id}")));
    assert_eq!(names(&read(&mut world, latest, 7).0), ["INSERT c", "INSERT d", "INSERT e"]);
    let second = &records[1]["dynamodb"]["SequenceNumber"];
    for (kind, first) in [("AT", "INSERT b"), ("AFTER", "INSERT c")] {
        let kind = format!(r#""{kind}_SEQUENCE_NUMBER","SequenceNumber":{second}"#);
        let iterator = iterator(&mut world, &kind);
        assert_eq!(names(&read(&mut world, iterator, 7).0)[0], first);
    }
    delete(&mut world, "a");
    let (records, _) = read(&mut world, next.expect("the shard is open"), 7);
    assert_eq!(names(&records), ["REMOVE a"]);
}

/// Returns all records of the stream with this ARN.
fn records_of(world: &mut World, arn: &Value) -> (Vec<String>, bool) {
    let stream = respond(world, "DescribeStream", &format!(r#"{{"StreamArn":{arn}}}"#));
    let shard = &stream["StreamDescription"]["Shards"][0]["ShardId"];
    let body =
        format!(r#"{{"StreamArn":{arn},"ShardId":{shard},"ShardIteratorType":"TRIM_HORIZON"}}"#);
    let iterator = respond(world, "GetShardIterator", &body)["ShardIterator"].clone();
    let (records, next) = read(world, iterator, 2);
    (names(&records), next.is_none())
}

/// The old streams of a table, and those of a deleted table, can be read for a day.
#[test]
fn a_stream_outlives_its_table() {
    let mut world = world_with(&[&streamed("NEW_AND_OLD_IMAGES")]);
    let expire = r#"{"TableName":"Plain","TimeToLiveSpecification":{"Enabled":true,"AttributeName":"until"}}"#;
    done(&mut world, "UpdateTimeToLive", expire);
    put(&mut world, "a", r#","until":{"N":"1767225601"}"#);
    put(&mut world, "b", "");
    put(&mut world, "b", r#","v":{"N":"1"}"#);
    let first = described(&mut world)["StreamArn"].clone();
    let update = |world: &mut World, stream: &str| {
        let body = format!(r#"{{"TableName":"Plain","StreamSpecification":{{{stream}}}}}"#);
        respond(world, "UpdateTable", &body);
        world.run_for(Duration::from_ms(10));
    };
    update(&mut world, r#""StreamEnabled":false"#);
    put(&mut world, "c", "");
    update(&mut world, r#""StreamEnabled":true,"StreamViewType":"KEYS_ONLY""#);
    delete(&mut world, "b");
    let second = described(&mut world)["StreamArn"].clone();
    let of_first = ["INSERT a", "INSERT b", "MODIFY b"].map(str::to_owned);
    assert_eq!(records_of(&mut world, &first), (of_first.to_vec(), true));
    assert_eq!(records_of(&mut world, &second).0, ["REMOVE b"]);
    done(&mut world, "DeleteTable", r#"{"TableName":"Plain"}"#);
    done(&mut world, "CreateTable", PLAIN);
    put(&mut world, "d", "");
    let mut again = World::restore(&world.snapshot()).expect("a snapshot can be restored");
    assert_eq!(again.state_digest(), world.state_digest());
    for world in [&mut world, &mut again] {
        let listed = respond(world, "ListStreams", r#"{"TableName":"Plain"}"#);
        let arn = |at: usize| listed["Streams"][at]["StreamArn"].clone();
        assert_eq!((arn(0), arn(1)), (second.clone(), first.clone()));
        assert_eq!(records_of(world, &first), (of_first.to_vec(), true));
        assert_eq!(records_of(world, &second), (vec!["REMOVE b".to_owned()], true));
        let body = format!(r#"{{"StreamArn":{second}}}"#);
        let stream = respond(world, "DescribeStream", &body);
        assert_eq!(stream["StreamDescription"]["StreamStatus"], "DISABLED");
        pass_days(world, 1);
        assert_eq!(respond(world, "ListStreams", "{}")["Streams"], serde_json::json!([]));
        let gone = respond(world, "DescribeStream", &body);
        assert!(
            gone["__type"].as_str().is_some_and(|it| it.ends_with("ResourceNotFoundException"))
        );
    }
}

#[test]
fn a_stream_can_be_read_after_it_is_disabled() {
    let mut world = world_with(&[PLAIN]);
    let update = |world: &mut World, stream: &str| {
        let body = format!(r#"{{"TableName":"Plain","StreamSpecification":{{{stream}}}}}"#);
        respond(world, "UpdateTable", &body)
    };
    let on = r#""StreamEnabled":true,"StreamViewType":"OLD_IMAGE""#;
    let off = r#""StreamEnabled":false"#;
    put(&mut world, "a", r#","v":{"N":"1"}"#);
    let none = update(&mut world, off);
    assert_eq!(none["message"], "Table has no stream to disable: TableName: Plain");
    let table = &update(&mut world, on)["TableDescription"];
    assert_eq!(table["StreamSpecification"]["StreamViewType"], "OLD_IMAGE");
    assert_eq!(table["LatestStreamArn"], described(&mut world)["StreamArn"]);
    let again = update(&mut world, on);
    assert_eq!(again["message"], "Table already has an enabled stream: TableName: Plain");
    put(&mut world, "a", r#","v":{"N":"2"}"#);
    let records = all(&mut world);
    assert_eq!(names(&records), ["MODIFY a"]);
    assert_eq!(records[0]["dynamodb"]["OldImage"]["v"]["N"], "1");

    let latest = iterator(&mut world, r#""LATEST""#);
    let table = &update(&mut world, off)["TableDescription"];
    assert!(table.get("StreamSpecification").is_none() && table.get("LatestStreamArn").is_some());
    put(&mut world, "b", "");
    let stream = described(&mut world);
    assert_eq!(stream["StreamStatus"], "DISABLED");
    assert!(stream["Shards"][0]["SequenceNumberRange"].get("EndingSequenceNumber").is_some());
    assert_eq!(read(&mut world, latest, 9), (Vec::new(), None));
    assert_eq!(names(&all(&mut world)), ["MODIFY a"]);
    world.run_for(Duration(1_000));
    update(&mut world, on);
    assert_eq!(all(&mut world), Vec::<Value>::new());
}

#[test]
fn expired_items_are_deleted_by_the_service() {
    let mut world = world_with(&[&streamed("KEYS_ONLY")]);
    let expire = r#"{"TableName":"Plain","TimeToLiveSpecification":{"AttributeName":"gone","Enabled":true}}"#;
    respond(&mut world, "UpdateTimeToLive", expire);
    let gone = UNIX_EPOCH_S + 3;
    put(&mut world, "a", &format!(r#","gone":{{"N":"{gone}"}}"#));
    let begin = iterator(&mut world, r#""TRIM_HORIZON""#);
    let (mut records, mut next) = read(&mut world, begin, 9);
    while world.date().0 < 9_000_000 {
        world.run_for(Duration(170_000));
        let (more, after) = read(&mut world, next.expect("the shard is open"), 9);
        records.extend(more);
        next = after;
    }
    assert_eq!(names(&records), ["INSERT a", "REMOVE a"]);
    assert!(records[0].get("userIdentity").is_none());
    assert_eq!(records[1]["userIdentity"]["PrincipalId"], "dynamodb.amazonaws.com");
    assert_eq!(records[1]["dynamodb"]["ApproximateCreationDateTime"], gone);
}

/// The first owner deletes expired items. If it has missed one, the stream must not wait for that.
#[test]
fn an_expired_item_that_its_first_owner_lacks_does_not_hold_up_the_stream() {
    let mut world = world_with(&[&streamed("KEYS_ONLY")]);
    let expire = r#"{"TableName":"Plain","TimeToLiveSpecification":{"AttributeName":"gone","Enabled":true}}"#;
    respond(&mut world, "UpdateTimeToLive", expire);
    let modes = Modes { handoff: Switch::Off, anti_entropy: Interval::OFF, ..world.config().modes };
    world.apply(Command::SetModes(modes)).expect("they are valid");
    let key = ItemKey::new("Plain".parse().unwrap(), Key::from_text("a").unwrap());
    let first = world.replicas(&key)[0].node;
    world.apply(Command::Crash(first)).expect("it is up");
    put(&mut world, "a", &format!(r#","gone":{{"N":"{}"}}"#, UNIX_EPOCH_S + 1));
    world.apply(Command::Restart(first)).expect("it is down");
    world.run_for(Duration::from_ms(1_500));
    put(&mut world, "b", "");
    world.run_for(Duration::from_ms(3_000));
    assert_eq!(names(&all(&mut world)), ["INSERT a", "REMOVE a", "INSERT b"]);
}

#[test]
fn iterators_expire_and_records_are_trimmed() {
    let mut world = world_with(&[&streamed("KEYS_ONLY")]);
    let modes =
        Modes { gossip: Interval::OFF, anti_entropy: Interval::OFF, ..world.config().modes };
    world.apply(Command::SetModes(modes)).expect("there are such modes");
    put(&mut world, "a", "");
    let first = all(&mut world)[0]["dynamodb"]["SequenceNumber"].clone();
    let old = iterator(&mut world, r#""TRIM_HORIZON""#);
    let day = Duration::from_ms(86_400_000);
    let hour = Duration::from_ms(3_600_000);
    world.run_for(hour);
    put(&mut world, "b", "");
    world.run_for(Duration(day.0 - hour.0));
    let expired = respond(&mut world, "GetRecords", &format!(r#"{{"ShardIterator":{old}}}"#));
    assert_eq!(
        expired.to_string(),
        r#"{"__type":"com.amazonaws.dynamodb.streams.v20120810#ExpiredIteratorException","message":"Shard iterator has expired"}"#
    );
    let kind = format!(r#""AT_SEQUENCE_NUMBER","SequenceNumber":{first}"#);
    let trimmed = ask_iterator(&mut world, &kind)["__type"].clone();
    assert_eq!(trimmed, "com.amazonaws.dynamodb.v20120810#TrimmedDataAccessException");
    assert_eq!(names(&all(&mut world)), ["INSERT b"]);
    let off = r#"{"TableName":"Plain","StreamSpecification":{"StreamEnabled":false}}"#;
    respond(&mut world, "UpdateTable", off);
    assert!(done(&mut world, "ListStreams", "{}").contains(":table/Plain/stream/2026-01-01T"));
    world.run_for(day + Duration(1));
    assert_eq!(done(&mut world, "ListStreams", "{}"), r#"{"Streams":[]}"#);
}

#[test]
fn invalid_requests_about_streams_have_dynamodbs_messages() {
    const INVALID: &str = "One or more parameter values were invalid: ";
    const ONE: &str = "1 validation error detected: Value at ";
    const HALF_FILTER: &str = "ShardFilter must have a Type and a ShardId";
    let mut world = world_with(&[&streamed("KEYS_ONLY")]);
    let stream = described(&mut world);
    let (arn, shard) = (&stream["StreamArn"], &stream["Shards"][0]["ShardId"]);
    let of = |more: &str| format!(r#"{{"StreamArn":{arn},"ShardId":{shard}{more}}}"#);
    let other = arn.to_string().replace("2026", "2025");
    let name = other.trim_matches('"');
    for (operation, body, message) in [
        ("DescribeStream", r#"{"StreamArn":"short"}"#.to_owned(), "Invalid StreamArn".to_owned()),
        (
            "DescribeStream",
            format!(r#"{{"StreamArn":{other}}}"#),
            format!("Requested resource not found: Stream: {name} not found"),
        ),
        ("DescribeStream", of(r#","Limit":101"#), format!("{INVALID}Limit cannot be greater than the maximum: 100")),
        ("DescribeStream", of(r#","ShardFilter":{"Type":"CHILD_SHARDS"}"#), HALF_FILTER.to_owned()),
        ("DescribeStream", of(&format!(r#","ShardFilter":{{"ShardId":{shard}}}"#)), HALF_FILTER.to_owned()),
        ("ListStreams", r#"{"Limit":0}"#.to_owned(), format!("{ONE}'limit' failed to satisfy constraint: Member must have value greater than or equal to 1")),
        ("GetShardIterator", of(""), format!("{ONE}'shardIteratorType' failed to satisfy constraint: Member must not be null")),
        ("GetShardIterator", of(r#","ShardIteratorType":"AT_SEQUENCE_NUMBER""#), format!("{INVALID}SequenceNumber cannot be null")),
        (
            "GetShardIterator",
            of(r#","ShardIteratorType":"AT_SEQUENCE_NUMBER","SequenceNumber":"not a number, but long""#),
            "Invalid SequenceNumber for the shard".to_owned(),
        ),
        (
            "GetShardIterator",
            format!(r#"{{"StreamArn":{arn},"ShardId":"shardId-00000000000000000000-0","ShardIteratorType":"LATEST"}}"#),
            "Requested resource not found: Shard does not exist".to_owned(),
        ),
        ("GetRecords", r#"{"ShardIterator":"any"}"#.to_owned(), "Invalid ShardIterator".to_owned()),
        ("GetRecords", r#"{"Limit":1001}"#.to_owned(), format!("{INVALID}Limit should be less than or equal to 1000")),
        (
            "CreateTable",
            PLAIN.replacen('{', r#"{"StreamSpecification":{"StreamEnabled":true},"#, 1),
            format!("{INVALID}Table is being created with a stream enabled, UpdateViewType is required"),
        ),
        (
            "UpdateTable",
            r#"{"TableName":"Plain","StreamSpecification":{}}"#.to_owned(),
            "1 validation error detected: Value null at 'streamSpecification.streamEnabled' failed to satisfy constraint: Member must not be null".to_owned(),
        ),
    ] {
        assert_eq!(refused(&world, operation, &body).message, message);
    }
}

/// A reader follows the stream while nodes crash, lose their disks and are replaced. It gets every
/// acknowledged write once, and those of each item in their order.
#[test]
fn each_write_is_read_once_while_nodes_fail_and_are_replaced() {
    let mut world = world_with(&[&streamed("NEW_AND_OLD_IMAGES")]);
    let replace = Change::Replace { node: NodeId(2), by: NodeId(0), zone: Zone(0) };
    let mut faults = vec![
        (20, Command::Crash(NodeId(1))),
        (50, Command::Restart(NodeId(1))),
        (70, Command::Crash(NodeId(2))),
        (75, Command::ChangeTopology(OperatorRequest::Change(replace))),
        (150, Command::Wipe(NodeId(3))),
        (155, Command::Restart(NodeId(3))),
    ];
    let begin = iterator(&mut world, r#""TRIM_HORIZON""#);
    let (mut seen, mut next) = read(&mut world, begin, 9);
    let mut acknowledged = Vec::new();
    for number in 0..200 {
        if faults.first().is_some_and(|(at, _)| *at == number) {
            world.apply(faults.remove(0).1).expect("it can happen now");
        }
        let id = number % 7;
        let body = format!(
            r#"{{"TableName":"Plain","Item":{{"id":{{"S":"{id}"}},"v":{{"N":"{number}"}}}}}}"#
        );
        let begun = begin_put(&mut world, &body);
        if number % 3 == 0 {
            // A write is in progress while the stream is read.
            let (more, after) = read(&mut world, next.take().expect("the shard is open"), 9);
            seen.extend(more);
            next = after;
        }
        if end(&mut world, begun) == "{}" {
            acknowledged.push(number.to_string());
        }
        world.run_for(Duration(200_000));
    }
    seen.extend(read(&mut world, next.expect("the shard is open"), 9).0);
    let value = |record: &Value, image: &str| {
        record["dynamodb"].get(image).map(|it| it["v"]["N"].as_str().unwrap_or_default().to_owned())
    };
    let mut numbers: Vec<String> = seen.iter().filter_map(|it| value(it, "NewImage")).collect();
    assert!(acknowledged.len() > 190, "{} writes", acknowledged.len());
    numbers.retain(|number| acknowledged.contains(number));
    assert_eq!(numbers, acknowledged);
    for id in (0..7).map(|id| id.to_string()) {
        let is_its = |record: &&Value| record["dynamodb"]["Keys"]["id"]["S"] == *id;
        let mut before = None;
        for record in seen.iter().filter(is_its) {
            assert_eq!(value(record, "OldImage"), before);
            before = value(record, "NewImage");
        }
    }
    assert_eq!(all(&mut world), seen, "a second reader gets the same records");
}

/// Lets a counter grow by another amount in each step, while nodes crash or are cut off. Returns the
/// fault if the stream does not have each step once.
fn count_while_nodes_fail(seed: u64) -> std::result::Result<(), String> {
    let number = |value: &Value| value["n"]["N"].as_str().and_then(|n| n.parse::<u64>().ok());
    let mut random = RandomStream::new(seed, "counter");
    let [n, w] = [[3, 2], [3, 2], [3, 3], [5, 3]][random.below(4) as usize];
    let config = ClusterConfig { seed, n, r: 2, w, ..ClusterConfig::default() };
    let mut world = World::new(config).expect("it works");
    done(&mut world, "CreateTable", &streamed("NEW_AND_OLD_IMAGES"));
    let mut acknowledged = Vec::new();
    let add = |amount: u64| {
        format!(
            r#"{{"TableName":"Plain","Key":{{"id":{{"S":"a"}}}},"UpdateExpression":"ADD n :n","ExpressionAttributeValues":{{":n":{{"N":"{amount}"}}}}}}"#
        )
    };
    for step in 0..20 {
        let both = [1 << (2 * step), 2 << (2 * step)].map(|amount| {
            let begun = begin(&mut world, "UpdateItem", &add(amount));
            world.run_for(Duration(random.below(1_000)));
            (amount, begun.unwrap_or_else(|error| panic!("{error}")))
        });
        let node = NodeId(random.below(5) as u16);
        let split = Split { nodes: vec![node], from: Vec::new(), oneway: random.below(4) == 0 };
        let (fault, end_of_fault) = match step % 3 {
            0 => (Command::Crash(node), Command::Restart(node)),
            _ => (Command::Split(split), Command::Heal),
        };
        world.apply(fault).expect("nothing has failed yet");
        for (amount, begun) in both {
            if end(&mut world, begun) == "{}" {
                acknowledged.push(amount);
            }
        }
        world.run_for(Duration(random.below(1_000)));
        world.apply(end_of_fault).expect("it has failed");
    }
    world.run_for(Duration::from_ms(2_000));
    // Decides whether the last steps that failed have taken effect.
    assert_eq!(done(&mut world, "UpdateItem", &add(1 << 40)), "{}");
    let get = r#"{"TableName":"Plain","Key":{"id":{"S":"a"}},"ConsistentRead":true}"#;
    let total = number(&respond(&mut world, "GetItem", get)["Item"]);
    world.run_for(Duration::from_ms(2_000));
    let (mut count, mut steps) = (None, Vec::new());
    for record in all(&mut world) {
        let [old, new] = ["OldImage", "NewImage"].map(|name| number(&record["dynamodb"][name]));
        steps.push(new.unwrap_or_default().wrapping_sub(old.unwrap_or_default()));
        if old != count {
            return Err(format!("{old:?} follows {count:?} after {steps:?}"));
        }
        count = new;
    }
    // A step that failed may still have taken effect, if a later one went on from it.
    let are_single = steps.iter().all(|step| step.is_power_of_two());
    let has_all = acknowledged.iter().all(|step| steps.contains(step));
    steps.sort();
    let are_distinct = steps.is_sorted_by(|one, next| one < next);
    match count == total && are_single && are_distinct && has_all {
        true => Ok(()),
        false => Err(format!("{steps:?} lead to {total:?}, with {acknowledged:?} acknowledged")),
    }
}

#[test]
fn each_step_of_a_counter_is_in_the_stream_once() {
    for seed in 0..60 {
        count_while_nodes_fail(seed).unwrap_or_else(|fault| panic!("seed {seed}: {fault}"));
    }
    let mistake = Mutation::AncestorsForgotten;
    let fails = |seed: &u64| with_mutation(mistake, || count_while_nodes_fail(*seed)).is_err();
    assert!((0..300).find(fails).is_some(), "{mistake:?} stays unnoticed");
}

fn begin_put(world: &mut World, body: &str) -> Begun {
    begin(world, "PutItem", body).unwrap_or_else(|error| panic!("{error}"))
}

/// Reads all records in pages of this size.
fn read_in_pages(world: &mut World, limit: usize) -> Vec<Value> {
    let begin = iterator(world, r#""TRIM_HORIZON""#);
    read(world, begin, limit).0
}

#[test]
fn a_stream_can_be_read_while_all_nodes_are_down_and_needs_no_old_versions() {
    let mut world = world_with(&[&streamed("NEW_AND_OLD_IMAGES")]);
    for number in 0..120 {
        put(&mut world, &format!("k{}", number % 7), &format!(r#","v":{{"N":"{number}"}}"#));
    }
    for node in (0..5).map(NodeId) {
        assert!(world.store(node).is_some_and(|store| store.changes().is_empty()));
        world.apply(Command::Crash(node)).unwrap();
    }
    assert_eq!(read_in_pages(&mut world, 50).len(), 120);
}

#[test]
fn changes_are_dropped_after_a_day_without_any_further_write() {
    let mut world = world_with(&[&streamed("KEYS_ONLY")]);
    put(&mut world, "k", "");
    let kept = |world: &mut World, hours: u64| {
        let date = ringscope_engine::base::Date(hours * 3_600_000_000);
        world.apply(Command::SetDate { date, stands: true }).unwrap();
        let table = world.tables().next().unwrap();
        world.changes_of(&table.name).unwrap().changes().len()
    };
    assert_eq!([24, 26].map(|hours| kept(&mut world, hours)), [1, 0]);
}

#[test]
fn the_size_of_pages_does_not_change_the_records() {
    for seed in 0..8 {
        let mut world = world_with(&[&streamed("NEW_AND_OLD_IMAGES")]);
        let ttl = r#"{"TableName":"Plain","TimeToLiveSpecification":{"Enabled":true,"AttributeName":"t"}}"#;
        // This read comes before the TTL attribute, and the next ones between the writes.
        assert_eq!(all(&mut world).len(), 0);
        respond(&mut world, "UpdateTimeToLive", ttl);
        let (mut random, node) = (RandomStream::new(seed, "writes"), NodeId(seed as u16 % 5));
        for number in 0..300 {
            let id = format!("k{}", random.below(12));
            let expires = UNIX_EPOCH_S + world.date().0 / 1_000_000 + random.below(4);
            match random.below(6) {
                0 => delete(&mut world, &id),
                1 | 2 => put(&mut world, &id, &format!(r#","t":{{"N":"{expires}"}}"#)),
                3 => put(&mut world, &id, ""),
                _ => put(&mut world, &id, &format!(r#","v":{{"N":"{number}"}}"#)),
            }
            match number {
                50 => drop(all(&mut world)),
                100 if seed % 2 == 1 => drop(world.apply(Command::Crash(node))),
                150 if seed % 2 == 1 => drop(world.apply(Command::Restart(node))),
                _ => world.run_for(Duration::from_ms(200)),
            }
        }
        world.run_for(Duration::from_ms(60_000));
        let records = all(&mut World::restore(&world.snapshot()).unwrap());
        assert!(records.iter().any(|record| record.get("userIdentity").is_some()), "none expired");
        for limit in [1, 7, 1_000] {
            let paged = read_in_pages(&mut world, limit);
            assert_eq!(names(&paged), names(&records), "seed {seed}, limit {limit}");
            assert!(paged == records, "seed {seed}, limit {limit}");
        }
    }
}

#[test]
fn an_iterator_at_a_timestamp_goes_by_the_shown_second() {
    let mut world = world_with(&[&streamed("KEYS_ONLY")]);
    let count_at = |world: &mut World, seconds: f64| {
        let kind = format!(r#""AT_TIMESTAMP","Timestamp":{}"#, UNIX_EPOCH_S as f64 + seconds);
        let iterator = iterator(world, &kind);
        iterator.is_string().then(|| read(world, iterator, 10).0.len())
    };
    for id in ["a", "b"] {
        world.run_for(Duration::from_ms(2_300));
        put(&mut world, id, "");
    }
    let counts = [-9.0, 2.0, 2.001, 4.0, 4.5, 60.0].map(|at| count_at(&mut world, at));
    assert_eq!(counts, [Some(2), Some(2), Some(1), Some(1), Some(0), None]);
    let date = world.date() + Duration::from_ms(86_399_000);
    world.apply(Command::SetDate { date, stands: true }).expect("it is in the future");
    assert_eq!(count_at(&mut world, 1.0), Some(1), "the first record is trimmed");
}

#[test]
fn streams_of_the_same_millisecond_have_their_own_arns_and_tags() {
    let mut world = world_with(&[&streamed("KEYS_ONLY")]);
    let tags = |world: &mut World, arn: &Value| {
        done(world, "ListTagsOfResource", &format!(r#"{{"ResourceArn":{arn}}}"#))
    };
    let (mut arns, none) = (Vec::new(), r#"{"Tags":[]}"#);
    let switch = |wanted: &str| {
        format!(r#"{{"TableName":"Plain","StreamSpecification":{{"StreamEnabled":{wanted}}}}}"#)
    };
    for round in 0..6 {
        let arn = described(&mut world)["StreamArn"].take();
        assert!(!arns.contains(&arn), "{arn}");
        assert_eq!(tags(&mut world, &arn), none);
        let both = r#"[{"Key":"a/b","Value":"c"},{"Key":"d","Value":""}]"#;
        done(&mut world, "TagResource", &format!(r#"{{"ResourceArn":{arn},"Tags":{both}}}"#));
        done(&mut world, "UntagResource", &format!(r#"{{"ResourceArn":{arn},"TagKeys":["d"]}}"#));
        world = World::open_at_rest(&world.snapshot()).expect("a snapshot").world;
        assert_eq!(tags(&mut world, &arn), r#"{"Tags":[{"Key":"a/b","Value":"c"}]}"#);
        assert_eq!(
            tags(&mut world, &"arn:aws:dynamodb:us-east-1:000000000000:table/Plain".into()),
            none
        );
        arns.push(arn);
        if round % 2 == 0 {
            done(&mut world, "UpdateTable", &switch("false"));
            done(&mut world, "UpdateTable", &switch(r#"true,"StreamViewType":"KEYS_ONLY""#));
        } else {
            done(&mut world, "DeleteTable", r#"{"TableName":"Plain"}"#);
            done(&mut world, "CreateTable", &streamed("KEYS_ONLY"));
        }
    }
}
