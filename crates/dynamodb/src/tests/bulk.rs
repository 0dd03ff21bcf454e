//! Table changes that are refused during a bulk operation.

use super::*;

const START: &str = r#"{"TableName":"Plain",
    "InputS3Configuration":{"S3Bucket":"archive","InputFormat":"DYNAMODB_JSON"},
    "OutputS3Configuration":{"S3Bucket":"archive","S3KeyPrefix":"reports","OutputType":["ERROR"]}}"#;
const REPLICA: &str = r#""ReplicaUpdates":[{"Create":{"RegionName":"eu-west-1"}}]"#;
const INDEX: &str = r#""AttributeDefinitions":[{"AttributeName":"city","AttributeType":"S"}],
    "GlobalSecondaryIndexUpdates":[{"Create":{"IndexName":"cities",
        "KeySchema":[{"AttributeName":"city","KeyType":"HASH"}],
        "Projection":{"ProjectionType":"ALL"}}}]"#;

#[test]
fn a_table_gets_no_index_and_no_replica_during_a_bulk_operation() {
    let (world, mut tasks) = (world_with(&[PLAIN, MUSIC]), S3Tasks::default());
    let admitted = |tasks: &S3Tasks, table: &str, change: &str| {
        let body = format!(r#"{{"TableName":"{table}",{change}}}"#);
        let call = Call::parse("UpdateTable", &body, &world).expect(change);
        tasks.admit(&call, &world)
    };
    let (_, task) = tasks.answer("StartBulkPutItems", START, &world).expect("it is valid");
    let Some(Task::Bulk(task)) = task else { panic!("it is a new one") };
    for (change, what) in [(INDEX, "Index"), (REPLICA, "Replica")] {
        let error = admitted(&tasks, "Plain", change).expect_err(what);
        assert_eq!(error.name, ErrorName::ResourceInUse);
        let why = "creation is not allowed while table has ongoing bulk operation: Plain";
        assert!(error.message.ends_with(&format!("{what} {why}")), "{error}");
        assert_eq!(admitted(&tasks, "Music", change), Ok(()));
    }
    assert_eq!(admitted(&tasks, "Plain", r#""DeletionProtectionEnabled":true"#), Ok(()));
    tasks.end_bulk(&task, None, world.date());
    for change in [INDEX, REPLICA] {
        assert_eq!(admitted(&tasks, "Plain", change), Ok(()));
    }
}
