//! SearchVectors: scores, results, faults and invalid requests.

use super::*;
use ringscope_engine::base::NodeId;
use ringscope_engine::protocol::Note;
use ringscope_engine::sim::{EventKind, NetworkPreset};

#[test]
fn each_distance_function_has_its_scores_and_its_order() {
    let scores = [
        ("COSINE", [0.0, 0.399_999_976_158_142_1, 1.0, 2.0]),
        ("EUCLIDEAN", [0.0, 0.894_427_180_290_222_2, 1.414_213_538_169_860_8, 2.0]),
        ("DOT_PRODUCT", [1.0, 0.600_000_023_841_857_9, 0.0, -1.0]),
    ];
    let indexes = scores.map(|(name, _)| index(name, json!({"DistanceFunction": name})));
    let mut world = world_with(&[&docs(&[], &indexes).to_string()]);
    let vectors = [[1.0, 0.0, 0.0], [0.6, 0.8, 0.0], [0.0, 1.0, 0.0], [-1.0, 0.0, 0.0]];
    for (id, vector) in ["a", "b", "c", "d"].into_iter().zip(vectors) {
        put(&mut world, id, &vector, json!({}));
    }
    ok(&mut world, "PutItem", json!({"Item": {"id": {"S": "no vector"}}}));
    for (name, scores) in scores {
        let results = ["a", "b", "c", "d"]
            .into_iter()
            .zip(scores)
            .map(|(id, score)| format!(r#"{{"Item":{{"id":{{"S":"{id}"}}}},"Score":{score:?}}}"#));
        let results = format!(r#"{{"SearchResults":[{}]}}"#, results.collect::<Vec<_>>().join(","));
        assert_eq!(
            done(&mut world, "SearchVectors", &search(name, json!({})).to_string()),
            results
        );
        assert_eq!(found(&mut world, search(name, json!({"TopK": 2}))), "a b");
    }
}

#[test]
fn a_result_has_projected_attributes_and_its_vector_only_on_request() {
    let projection = json!({"ProjectionType": "INCLUDE", "NonKeyAttributes": ["title"]});
    let indexes = [index("near", json!({"Projection": projection}))];
    let mut world = world_with(&[&docs(&[], &indexes).to_string()]);
    let more = json!({"title": {"S": "t"}, "body": {"S": "b"}});
    put(&mut world, "a", &[16_777_217.0, 0.123_456_789_123, 0.0], more);
    let mut result = |more| {
        ok(&mut world, "SearchVectors", search("near", more))["SearchResults"][0]["Item"].take()
    };
    assert_eq!(result(json!({})), json!({"id": {"S": "a"}, "title": {"S": "t"}}));
    assert_eq!(
        result(
            json!({"ProjectionExpression": "#v, body", "ExpressionAttributeNames": {"#v": "v"}})
        ),
        json!({"v": {"L": numbers(&[16_777_216.0, 0.123_456_79, 0.0])}})
    );
}

#[test]
fn a_search_costs_the_bytes_of_its_vector_and_its_results() {
    let mut world = shop();
    let cost = |world: &mut World, detail: &str| {
        let search = search("near", json!({"ReturnConsumedCapacity": detail}));
        ok(world, "SearchVectors", search)["ConsumedCapacity"].take()
    };
    assert_eq!(cost(&mut world, "TOTAL"), json!({"VectorSearchRequestBytes": 1024.0}));
    put(&mut world, "a", &[1.0, 0.0, 0.0], json!({"t": {"S": "x".repeat(2_000)}}));
    assert_eq!(cost(&mut world, "INDEXES"), json!({"VectorSearchRequestBytes": 2029.0}));
    assert_eq!(cost(&mut world, "NONE"), Value::Null);
}

/// Returns a cluster with 100 items of `bytes` each. The nearest to (1, 0, 0) is `0`, then `1`.
fn filled(config: ClusterConfig, bytes: usize) -> World {
    let mut world = World::new(config).expect("it works");
    ok(&mut world, "CreateTable", docs(&[], &[index("near", json!({}))]));
    for number in 0..100 {
        let more = json!({"t": {"S": "x".repeat(bytes)}});
        put(&mut world, &number.to_string(), &[100.0, f64::from(number), 0.0], more);
    }
    world.run_for(Duration::from_ms(500));
    world
}

fn assert_finds_all(world: &mut World) {
    let all: Vec<String> = (0..100).map(|number| number.to_string()).collect();
    assert_eq!(found(world, search("near", json!({"ProjectionExpression": "id"}))), all.join(" "));
}

#[test]
fn a_search_reads_more_than_a_page_of_each_segment() {
    assert_finds_all(&mut filled(ClusterConfig::default(), 300_000));
}

#[test]
fn a_search_reads_a_ring_of_many_token_ranges_in_several_zones() {
    let config = ClusterConfig::default();
    let config = ClusterConfig { nodes: 12, vnodes: 64, network: NetworkPreset::Wan, ..config };
    assert_finds_all(&mut filled(config, 1));
}

#[test]
fn a_search_needs_one_replica_of_each_token_range() {
    let mut world = filled(ClusterConfig::default(), 1);
    for node in [1, 2] {
        world.apply(Command::Crash(NodeId(node))).expect("it is up");
    }
    assert_finds_all(&mut world);
    for node in [3, 4] {
        world.apply(Command::Crash(NodeId(node))).expect("it is up");
    }
    let begun = begin(&mut world, "SearchVectors", &search("near", json!({})).to_string());
    let error = answered(&mut world, begun.expect("it is valid")).expect_err("items are missing");
    assert!(error.name.status() >= 500, "{error}");
}

/// Returns the number of items in each part that a replica has returned.
fn parts(world: &World) -> Vec<u32> {
    let events = world.trace().events().iter();
    let parts = events.filter_map(|event| match event.kind {
        EventKind::Noted { note: Note::ToldPart { items, .. }, .. } => Some(items),
        _ => None,
    });
    parts.collect()
}

#[test]
fn replicas_return_only_their_nearest_items() {
    let indexes = [index("near", json!({"DistanceFunction": "EUCLIDEAN"}))];
    let mut world = world_with(&[&docs(&[], &indexes).to_string()]);
    for number in 0..200 {
        put(&mut world, &number.to_string(), &[f64::from(number), 0.0, 0.0], json!({}));
    }
    let near = json!({"SearchVector": numbers(&[99.9, 0.0, 0.0]), "TopK": 3});
    assert_eq!(found(&mut world, search("near", near)), "100 99 101");
    let parts = parts(&world);
    assert!((2..=5).contains(&parts.len()) && parts.iter().all(|items| *items == 3), "{parts:?}");
}

#[test]
fn the_partition_key_of_the_table_limits_a_search_to_its_items() {
    let indexes = [index("near", json!({"SearchSchema": [element("id", "HASH")]}))];
    let mut world = world_with(&[&docs(&[], &indexes).to_string()]);
    put(&mut world, "a", &[1.0, 0.0, 0.0], json!({}));
    put(&mut world, "b", &[0.0, 1.0, 0.0], json!({}));
    let of = |id: &str| {
        let values = json!({":id": {"S": id}});
        let more =
            json!({"SearchConditionExpression": "id = :id", "ExpressionAttributeValues": values});
        search("near", more)
    };
    assert_eq!(found(&mut world, of("b")), "b");
    assert_eq!(parts(&world), [1], "one replica is asked");
    assert_eq!(found(&mut world, of("")), "");
}

#[test]
fn invalid_searches_have_dynamodbs_messages() {
    let world = shop();
    let range = "is out of valid range. The value must be between 1 and 100 inclusive";
    let values = "All values in the search vector must be a 32-bit floating-point number attribute";
    for (more, end) in [
        (json!({"TopK": 101}), &*format!("Provided TopK value '101' {range}")),
        (json!({"TopK": -1}), range),
        (json!({"SearchVector": [{"L": numbers(&[1.0, 0.0, 0.0])}]}), values),
        (json!({"SearchVector": [{"N": "1e39"}, {"N": "x"}, null]}), values),
        (json!({"SearchVector": []}), "Member must have length greater than or equal to 1"),
        (
            json!({"SearchVector": numbers(&[1.0, 0.0])}),
            "Input search vector dimension 2 does not match vector index dimension 3",
        ),
        (json!({"IndexName": "far"}), "The table does not have the specified index: far"),
        (json!({"TableName": "Gone"}), "Requested resource not found"),
        (
            json!({"ExpressionAttributeNames": {"#a": "a"}}),
            "only be specified when using expressions",
        ),
    ] {
        assert_refused(&world, "SearchVectors", search("near", more), end);
    }
}

#[test]
fn required_fields_are_reported_by_their_column() {
    let world = world();
    for (body, error) in [
        (
            r#"{"TableName":"Docs","IndexName":null,"TopK":1}"#,
            "SerializationException: invalid type: null, expected a string at line 1 column 36",
        ),
        (
            r#"{"TopK":null}"#,
            "SerializationException: invalid type: null, expected i32 at line 1 column 12",
        ),
        (
            r#"{"IndexName":"ab","SearchVector":[{"N":"1"}],"TopK":1}"#,
            "ValidationException: missing field `TableName` at line 1 column 54",
        ),
        ("{}", "ValidationException: missing field `TableName` at line 1 column 2"),
    ] {
        assert_eq!(refused(&world, "SearchVectors", body).to_string(), error);
    }
}

#[test]
fn other_reads_cannot_use_a_vector_index() {
    let world = shop();
    let scan = "Scan operation not supported on this index type";
    assert_refused(&world, "Scan", json!({"IndexName": "near"}), &format!("{scan}."));
    let select = json!({"Statement": r#"SELECT * FROM "Docs"."near""#});
    assert_refused(&world, "ExecuteStatement", select, scan);
    let query = json!({
        "IndexName": "near", "KeyConditionExpression": "id = :id",
        "ExpressionAttributeValues": {":id": {"S": "a"}},
    });
    assert_refused(&world, "Query", query, "Query operation not supported on this index type.");
}
