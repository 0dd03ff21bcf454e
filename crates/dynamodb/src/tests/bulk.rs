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
    let (world, mut transfers) = (world_with(&[PLAIN, MUSIC]), Transfers::default());
    let admitted = |transfers: &Transfers, table: &str, change: &str| {
        let body = format!(r#"{{"TableName":"{table}",{change}}}"#);
        let call = Call::parse("UpdateTable", &body, &world).expect(change);
        transfers.admit(&call, &world)
    };
    let (_, task) = transfers.answer("StartBulkPutItems", START, &world).expect("it is valid");
    let Some(Task::Bulk(task)) = task else { panic!("it is a new one") };
    for (change, what) in [(INDEX, "Index"), (REPLICA, "Replica")] {
        let error = admitted(&transfers, "Plain", change).expect_err(what);
        assert_eq!(error.name, ErrorName::ResourceInUse);
        let why = "creation is not allowed while table has ongoing bulk operation: Plain";
        assert!(error.message.ends_with(&format!("{what} {why}")), "{error}");
        assert_eq!(admitted(&transfers, "Music", change), Ok(()));
    }
    assert_eq!(admitted(&transfers, "Plain", r#""DeletionProtectionEnabled":true"#), Ok(()));
    transfers.end_bulk(&task, None, world.date());
    for change in [INDEX, REPLICA] {
        assert_eq!(admitted(&transfers, "Plain", change), Ok(()));
    }
}
