//! The form writes the requests that a person would write by hand.

use super::*;
use ringscope_engine::data::{
    IndexKind, IndexName, IndexSchema, KeyAttribute, KeyKind, Projected, Resolution, TableSchema,
};

fn airports() -> TableSchema {
    let index = |name: &str, partition: &str, sort: &[&str]| IndexSchema {
        name: IndexName::new(name).unwrap(),
        kind: IndexKind::Global,
        partition: vec![KeyAttribute::new(partition, KeyKind::S)],
        sort: sort.iter().map(|name| KeyAttribute::new(*name, KeyKind::S)).collect(),
        projection: Projected::All,
        throughput: None,
    };
    let mut schema = TableSchema::new(
        "Airports".parse().unwrap(),
        KeyAttribute::new("iata", KeyKind::S),
        None,
        Resolution::default(),
    );
    schema.indexes = vec![index("by-state", "state", &[]), index("by-city", "city", &["name"])];
    schema
}

fn clause(attribute: &str, test: &str, value: &str) -> Clause {
    let [attribute, test, value] = [attribute, test, value].map(str::to_owned);
    Clause { attribute, test, value, other: String::new() }
}

fn body(form: &Form) -> String {
    let requests = form.requests(Some(&airports())).unwrap();
    assert_eq!(requests.len(), 1);
    requests[0].body.clone()
}

#[test]
fn a_query_has_its_key_in_placeholders_and_any_number_of_filters() {
    let mut form = Form { verb: Verb::Query, index: "by-city".to_owned(), ..Form::default() };
    form.partition[0] = "Columbus".to_owned();
    form.sort[0] = clause("", "begins_with", "Port");
    form.clauses = vec![clause("latitude", ">", "39.5"), clause("state", "in", "OH, GA")];
    form.reverse = true;
    assert_eq!(
        body(&form),
        r##"{"TableName":"Airports","IndexName":"by-city","KeyConditionExpression":"#city = :1 AND begins_with(#name, :2)","FilterExpression":"#latitude > :3 AND #state IN (:4, :5)","Limit":10,"ScanIndexForward":false,"ExpressionAttributeNames":{"#city":"city","#name":"name","#latitude":"latitude","#state":"state"},"ExpressionAttributeValues":{":1":{"S":"Columbus"},":2":{"S":"Port"},":3":{"N":"39.5"},":4":{"S":"OH"},":5":{"S":"GA"}}}"##
    );
}

#[test]
fn an_update_has_computed_values_and_a_condition() {
    let mut form = Form { verb: Verb::Update, ..Form::default() };
    form.partition[0] = "SEA".to_owned();
    form.changes = [
        ["SET", "visits", "=if_not_exists(visits, 0) + 1"],
        ["REMOVE", "a.b[0]", ""],
        ["ADD", "tags", r#"{"SS":["hub"]}"#],
    ]
    .map(|row| row.map(str::to_owned))
    .to_vec();
    form.clauses = vec![clause("city", "=", "Seattle")];
    assert_eq!(
        body(&form),
        r##"{"TableName":"Airports","Key":{"iata":{"S":"SEA"}},"UpdateExpression":"SET #visits = if_not_exists(#visits, :1) + :2 REMOVE #a.#b[0] ADD #tags :3","ReturnValues":"ALL_NEW","ConditionExpression":"#city = :4","ExpressionAttributeNames":{"#visits":"visits","#a":"a","#b":"b","#tags":"tags","#city":"city"},"ExpressionAttributeValues":{":1":{"N":"0"},":2":{"N":"1"},":3":{"SS":["hub"]},":4":{"S":"Seattle"}},"ReturnValuesOnConditionCheckFailure":"ALL_OLD"}"##
    );
}

#[test]
fn a_new_table_gets_its_indexes_and_then_its_ttl_attribute() {
    let index = IndexRow {
        name: "by-airline".to_owned(),
        partition: "airline".to_owned(),
        sort: "at N".to_owned(),
        projection: "note".to_owned(),
        ..IndexRow::default()
    };
    let local = IndexRow {
        name: "by-note".to_owned(),
        is_local: true,
        sort: "note".to_owned(),
        ..IndexRow::default()
    };
    let form = Form {
        verb: Verb::CreateTable,
        indexes: vec![index, local],
        expiry: "gone_at".to_owned(),
        ..Form::default()
    };
    let requests = form.requests(None).unwrap();
    assert_eq!(
        requests[0].body,
        r#"{"TableName":"Visits","AttributeDefinitions":[{"AttributeName":"iata","AttributeType":"S"},{"AttributeName":"at","AttributeType":"N"},{"AttributeName":"airline","AttributeType":"S"},{"AttributeName":"note","AttributeType":"S"}],"KeySchema":[{"AttributeName":"iata","KeyType":"HASH"},{"AttributeName":"at","KeyType":"RANGE"}],"GlobalSecondaryIndexes":[{"IndexName":"by-airline","KeySchema":[{"AttributeName":"airline","KeyType":"HASH"},{"AttributeName":"at","KeyType":"RANGE"}],"Projection":{"ProjectionType":"INCLUDE","NonKeyAttributes":["note"]}}],"LocalSecondaryIndexes":[{"IndexName":"by-note","KeySchema":[{"AttributeName":"iata","KeyType":"HASH"},{"AttributeName":"note","KeyType":"RANGE"}],"Projection":{"ProjectionType":"ALL"}}],"BillingMode":"PAY_PER_REQUEST"}"#
    );
    assert_eq!(requests[1].operation, "UpdateTimeToLive");
    assert_eq!(
        requests[1].line(),
        r#"call UpdateTimeToLive '{"TableName":"Visits","TimeToLiveSpecification":{"Enabled":true,"AttributeName":"gone_at"}}'"#
    );
}

#[test]
fn an_invalid_number_is_reported_with_its_attribute() {
    let mut form = Form { verb: Verb::Get, ..Form::default() };
    let mut schema = airports();
    schema.partition_key.kind = KeyKind::N;
    form.partition[0] = "ten".to_owned();
    let refused = form.requests(Some(&schema)).unwrap_err();
    assert_eq!(refused.message, "iata must be a number, not \"ten\"");
}

#[test]
fn indented_json_can_be_put_back_on_one_line() {
    let json = r#"{"TableName":"T","Key":{"id":{"S":"a \"b\", {c}"}},"Tags":[],"Names":["one","two","three","four","five","six","seven"]}"#;
    let lines = pretty(json);
    assert_eq!(
        lines,
        "{\n  \"TableName\": \"T\",\n  \"Key\": {\"id\": {\"S\": \"a \\\"b\\\", {c}\"}},\n  \"Tags\": [],\n  \"Names\": [\"one\", \"two\", \"three\", \"four\", \"five\", \"six\", \"seven\"]\n}"
            .replace("[\"one\", \"two\", \"three\", \"four\", \"five\", \"six\", \"seven\"]",
                "[\n    \"one\",\n    \"two\",\n    \"three\",\n    \"four\",\n    \"five\",\n    \"six\",\n    \"seven\"\n  ]")
    );
    assert_eq!(on_one_line(&lines), json);
    for odd in ["", "{", "}", "\"", "]]", "no json"] {
        pretty(odd);
    }
}

#[test]
fn a_page_shows_its_size() {
    let json = r#"{"Items":[{"city":{"S":"X"},"iata":{"S":"A"}},{"iata":{"S":"B"},"n":{"N":"1"}}],"Count":2,"ScannedCount":7,"LastEvaluatedKey":{"iata":{"S":"B"}}}"#;
    let reply = Reply::of(json);
    assert_eq!(
        reply.words().as_deref(),
        Some("2 items returned, 7 evaluated. There may be more on the next page.")
    );
    assert_eq!(reply.next.as_deref(), Some(r#"{"iata":{"S":"B"}}"#));
    let error = r#"{"__type":"com.amazonaws.dynamodb.v20120810#ConditionalCheckFailedException","message":"The conditional request failed"}"#;
    let (name, message) = Reply::of(error).error.unwrap();
    assert_eq!(
        [&*name, &*message],
        ["ConditionalCheckFailedException", "The conditional request failed"]
    );
}

#[test]
fn every_verb_is_in_its_place() {
    for (at, (verb, operation, _)) in VERBS.iter().enumerate() {
        assert_eq!((*verb as usize, verb.operation()), (at, *operation));
    }
}
