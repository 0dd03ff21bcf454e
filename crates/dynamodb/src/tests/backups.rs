//! Backups and restores through DynamoDB's API.

use super::*;
use ringscope_engine::base::{Date, Duration};
use ringscope_engine::sim::{Archiving, Source, UNIX_EPOCH_S};

/// Converts to seconds since 1970, as requests have them.
fn unix(us: u64) -> String {
    format!("{}.{:06}", UNIX_EPOCH_S + us / 1_000_000, us % 1_000_000)
}

fn put(world: &mut World, table: &str, id: &str, value: u32) {
    let body = format!(
        r#"{{"TableName":"{table}","Item":{{"id":{{"S":"{id}"}},"v":{{"N":"{value}"}}}}}}"#
    );
    assert_eq!(done(world, "PutItem", &body), "{}");
}

fn pitr(world: &mut World, is_on: bool) -> String {
    let body = format!(
        r#"{{"TableName":"Plain","PointInTimeRecoverySpecification":
            {{"PointInTimeRecoveryEnabled":{is_on}}}}}"#
    );
    done(world, "UpdateContinuousBackups", &body)
}

fn scan(world: &mut World, table: &str) -> String {
    let body = format!(r#"{{"TableName":"{table}","ConsistentRead":true}}"#);
    done(world, "Scan", &body)
}

fn settle(world: &mut World) {
    while world.is_archiving() && world.step() {}
}

#[test]
fn a_table_is_restored_to_an_instant() {
    let mut world = world_with(&[PLAIN]);
    let response = pitr(&mut world, true);
    assert!(
        response.contains(r#""PointInTimeRecoveryStatus":"ENABLED","RecoveryPeriodInDays":35"#)
    );
    put(&mut world, "Plain", "a", 1);
    let before = world.date();
    world.run_for(Duration(1_000));
    put(&mut world, "Plain", "a", 2);
    put(&mut world, "Plain", "b", 1);
    let body = |at: Date, to: &str| {
        format!(
            r#"{{"SourceTableName":"Plain","TargetTableName":"{to}","RestoreDateTime":{}}}"#,
            unix(at.0)
        )
    };
    let response = done(&mut world, "RestoreTableToPointInTime", &body(before, "Old"));
    assert!(response.contains(r#""TableStatus":"CREATING""#), "{response}");
    assert!(response.contains(r#""RestoreInProgress":true"#), "{response}");
    assert!(scan(&mut world, "Old").contains("ResourceNotFoundException"));
    let gone = done(&mut world, "DeleteTable", r#"{"TableName":"Old"}"#);
    assert!(gone.contains("ResourceInUseException"), "{gone}");
    let again = done(&mut world, "RestoreTableToPointInTime", &body(before, "Old"));
    assert!(again.contains("TableAlreadyExistsException"), "{again}");
    settle(&mut world);
    let found = scan(&mut world, "Old");
    assert!(found.starts_with(r#"{"Items":[{"id":{"S":"a"},"v":{"N":"1"}}],"Count":1"#), "{found}");
    let latest =
        r#"{"SourceTableName":"Plain","TargetTableName":"New","UseLatestRestorableTime":true}"#;
    done(&mut world, "RestoreTableToPointInTime", latest);
    settle(&mut world);
    assert!(scan(&mut world, "New").contains(r#""Count":2"#));
    let described = done(&mut world, "DescribeTable", r#"{"TableName":"New"}"#);
    assert!(described.contains(r#""TableStatus":"ACTIVE""#), "{described}");
}

#[test]
fn a_backup_outlives_its_table() {
    let mut world = world_with(&[PLAIN]);
    put(&mut world, "Plain", "a", 1);
    let body = r#"{"TableName":"Plain","BackupName":"before"}"#;
    let made = done(&mut world, "CreateBackup", body);
    assert!(made.contains(r#""BackupStatus":"AVAILABLE","BackupType":"USER""#), "{made}");
    let arn = made.split('"').find(|part| part.starts_with("arn:")).expect("it has one").to_owned();
    assert!(arn.starts_with("arn:aws:dynamodb:us-east-1:000000000000:table/Plain/backup/"));
    done(&mut world, "DeleteTable", r#"{"TableName":"Plain"}"#);
    let restore = format!(r#"{{"BackupArn":"{arn}","TargetTableName":"Again"}}"#);
    let response = done(&mut world, "RestoreTableFromBackup", &restore);
    assert!(response.contains(&format!(r#""SourceBackupArn":"{arn}""#)), "{response}");
    settle(&mut world);
    assert!(scan(&mut world, "Again").contains(r#""Count":1"#));
    let listed = done(&mut world, "ListBackups", r#"{"TableName":"Plain"}"#);
    assert!(listed.contains(r#""BackupName":"before""#), "{listed}");
    let named = format!(r#"{{"BackupArn":"{arn}"}}"#);
    let described = done(&mut world, "DescribeBackup", &named);
    assert!(described.contains(r#""ItemCount":1,"BillingMode":"PAY_PER_REQUEST""#), "{described}");
    assert!(done(&mut world, "DeleteBackup", &named).contains(r#""BackupStatus":"DELETED""#));
    let missing = done(&mut world, "DescribeBackup", &named);
    assert!(missing.contains("BackupNotFoundException"), "{missing}");
    assert_eq!(done(&mut world, "ListBackups", "{}"), r#"{"BackupSummaries":[]}"#);
}

#[test]
fn backups_are_listed_in_pages() {
    let mut world = world_with(&[PLAIN]);
    for name in ["one", "two", "three"] {
        let body = format!(r#"{{"TableName":"Plain","BackupName":"{name}"}}"#);
        done(&mut world, "CreateBackup", &body);
    }
    let (mut start, mut names) = (String::new(), Vec::new());
    loop {
        let page = done(&mut world, "ListBackups", &format!(r#"{{"Limit":2{start}}}"#));
        let name = |rest: &str| rest.split('"').next().expect("a name").to_owned();
        names.extend(page.split(r#""BackupName":""#).skip(1).map(name));
        match page.split(r#""LastEvaluatedBackupArn":""#).nth(1) {
            Some(rest) => start = format!(r#","ExclusiveStartBackupArn":"{}""#, name(rest)),
            None => break,
        }
    }
    assert_eq!(names, ["one", "two", "three"]);
}

/// Returns the names on a page of backups, and the ARN of the last one.
fn listed(world: &mut World, more: &str) -> (Vec<String>, Option<String>) {
    let page = done(world, "ListBackups", &format!("{{{more}}}"));
    let page: serde_json::Value = serde_json::from_str(&page).expect("a response is JSON");
    let Some(backups) = page["BackupSummaries"].as_array() else { panic!("{page}") };
    let text = |value: &serde_json::Value| value.as_str().expect("a text").to_owned();
    let arn = backups.last().map(|last| text(&last["BackupArn"]));
    (backups.iter().map(|backup| text(&backup["BackupName"])).collect(), arn)
}

/// A page begins after the position of its start, whether the request's filter matches that backup or
/// not, and even if it was deleted.
#[test]
fn a_page_of_backups_can_begin_after_any_backup() {
    let mut world = world_with(&[PLAIN, MUSIC]);
    let mut arns = Vec::new();
    for (table, name) in [("Plain", "one"), ("Music", "two"), ("Plain", "three")] {
        let body = format!(r#"{{"TableName":"{table}","BackupName":"{name}"}}"#);
        done(&mut world, "CreateBackup", &body);
        arns.extend(listed(&mut world, "").1);
    }
    let after = |arn: &str| format!(r#""TableName":"Plain","ExclusiveStartBackupArn":"{arn}""#);
    assert_eq!(listed(&mut world, &after(&arns[0])).0, ["three"]);
    assert_eq!(listed(&mut world, &after(&arns[1])).0, ["three"]);
    let delete = format!(r#"{{"BackupArn":"{}"}}"#, arns[0]);
    assert!(done(&mut world, "DeleteBackup", &delete).contains("DELETED"));
    assert_eq!(listed(&mut world, &after(&arns[0])).0, ["three"]);
    let range = r#"{"TimeRangeLowerBound":2,"TimeRangeUpperBound":1}"#;
    let response = refused(&world, "ListBackups", range).message;
    assert_eq!(response, "Time range lower bound must be less than or equal to upper bound");
}

#[test]
fn a_deleted_table_with_continuous_backups_leaves_a_system_backup() {
    let mut world = world_with(&[PLAIN]);
    done(&mut world, "DeleteTable", r#"{"TableName":"Plain"}"#);
    assert!(listed(&mut world, r#""BackupType":"ALL""#).0.is_empty(), "it had none");
    done(&mut world, "CreateTable", PLAIN);
    pitr(&mut world, true);
    put(&mut world, "Plain", "a", 1);
    put(&mut world, "Plain", "b", 1);
    let delete = r#"{"TableName":"Plain","Key":{"id":{"S":"b"}}}"#;
    assert_eq!(done(&mut world, "DeleteItem", delete), "{}");
    done(&mut world, "DeleteTable", r#"{"TableName":"Plain"}"#);
    assert!(listed(&mut world, "").0.is_empty(), "only those of users are listed by default");
    let (names, arn) = listed(&mut world, r#""BackupType":"SYSTEM""#);
    assert_eq!(names, ["Plain$DeletedTableBackup"]);
    let named = format!(r#"{{"BackupArn":"{}"}}"#, arn.expect("there is one"));
    let described = done(&mut world, "DescribeBackup", &named);
    for part in [
        r#""BackupType":"SYSTEM""#,
        r#""BackupExpiryDateTime":"#,
        r#""ItemCount":1"#,
        r#""SourceTableFeatureDetails":{}"#,
    ] {
        assert!(described.contains(part), "{part} is not in {described}");
    }
    let response = refused(&world, "DeleteBackup", &named).message;
    assert!(
        response.contains("not allowed to delete the system backup with arn arn:aws:"),
        "{response}"
    );
    assert!(response.contains("It will automatically expire on 2026-02-05T"), "{response}");
    let mut world = World::restore(&world.snapshot()).expect("a snapshot can be restored");
    let restore = named.replacen('{', r#"{"TargetTableName":"Again","#, 1);
    done(&mut world, "RestoreTableFromBackup", &restore);
    settle(&mut world);
    let found = scan(&mut world, "Again");
    assert!(found.starts_with(r#"{"Items":[{"id":{"S":"a"},"v":{"N":"1"}}],"Count":1"#), "{found}");
    pass_days(&mut world, 35);
    assert!(listed(&mut world, r#""BackupType":"ALL""#).0.is_empty(), "it is kept for 35 days");
    // The archive has not deleted it yet, but no command can restore it.
    let from = Source::Backup(world.archive().backups()[0].id);
    let name = TableName::new("Late").expect("letters");
    let restore = Archiving::Restore { client: ClientId(0), from, name, schema: None };
    let error = world.apply(Command::Archive(restore)).expect_err("it has expired");
    assert_eq!(error.message, "backup b1 has expired");
}

const KEY: &str = r#""KeySchema":[{"AttributeName":"year","KeyType":"HASH"}]"#;

#[test]
fn a_restored_table_can_differ_from_its_source() {
    let source = MUSIC.replacen(
        '{',
        r#"{"SSESpecification":{"Enabled":true},"OnDemandThroughput":{"MaxReadRequestUnits":9},
            "TableClass":"STANDARD_INFREQUENT_ACCESS","Tags":[{"Key":"a","Value":"b"}],"#,
        1,
    );
    let mut world = world_with(&[&source]);
    let made = done(&mut world, "CreateBackup", r#"{"TableName":"Music","BackupName":"all"}"#);
    let arn = made.split('"').find(|part| part.starts_with("arn:")).expect("it has one").to_owned();
    let restore = |target: &str, more: &str| {
        let more = more.replace("KEY", KEY);
        format!(r#"{{"BackupArn":"{arn}","TargetTableName":"{target}"{more}}}"#)
    };
    let kept = r#""Projection":{"ProjectionType":"INCLUDE","NonKeyAttributes":["label"]}"#;
    let units = r#"{"ReadCapacityUnits":3,"WriteCapacityUnits":4}"#;
    let paid = format!(
        r#","BillingModeOverride":"PROVISIONED","ProvisionedThroughputOverride":{units},
            "SSESpecificationOverride":{{"Enabled":false}},"GlobalSecondaryIndexOverride":[
            {{"IndexName":"renamed",KEY,{kept},"ProvisionedThroughput":{units}}}]"#
    );
    for (target, more) in [
        ("Same", ""),
        ("Paid", &paid),
        ("Limited", r#","OnDemandThroughputOverride":{"MaxReadRequestUnits":5}"#),
    ] {
        let response = done(&mut world, "RestoreTableFromBackup", &restore(target, more));
        assert!(response.contains("CREATING"), "{response}");
    }
    settle(&mut world);
    let mut table = |name: &str| {
        let table = done(&mut world, "DescribeTable", &format!(r#"{{"TableName":"{name}"}}"#));
        let table: serde_json::Value = serde_json::from_str(&table).expect("a response is JSON");
        table["Table"].clone()
    };
    let same = table("Same");
    assert_eq!(same["SSEDescription"]["SSEType"], "KMS");
    assert_eq!(same["OnDemandThroughput"]["MaxReadRequestUnits"], 9);
    assert_eq!(same.get("TableClassSummary"), None);
    assert_eq!(table("Limited")["OnDemandThroughput"]["MaxReadRequestUnits"], 5);
    let paid = table("Paid");
    assert_eq!(paid["ProvisionedThroughput"]["WriteCapacityUnits"], 4);
    assert_eq!(paid.get("SSEDescription"), None);
    assert_eq!(paid["GlobalSecondaryIndexes"][0]["IndexName"], "renamed");
    assert_eq!(paid["GlobalSecondaryIndexes"][0]["ProvisionedThroughput"]["ReadCapacityUnits"], 3);
    assert_eq!(paid["LocalSecondaryIndexes"][0]["IndexName"], "by-year");
    let units = format!(r#","ProvisionedThroughputOverride":{units}"#);
    for (more, message) in [
        (
            &*units,
            "Invalid Request: Cannot override ProvisionedThroughput unless BillingMode is PROVISIONED",
        ),
        (
            r#","BillingModeOverride":"PROVISIONED""#,
            "Invalid Request: Must override ProvisionedThroughput if BillingMode is overridden to \
             PROVISIONED",
        ),
        (
            r#","GlobalSecondaryIndexOverride":[{"IndexName":"new",KEY,"Projection":{"ProjectionType":"ALL"}}]"#,
            "Index new does not match a secondary index that existed in the source table and cannot be \
             created during the restore operation",
        ),
        (
            r#","OnDemandThroughputOverride":{"MaxReadRequestUnits":0}"#,
            "One or more parameter values were invalid: Requested MaxReadRequestUnits for \
             OnDemandThroughput for table is outside of valid range",
        ),
    ] {
        let response = refused(&world, "RestoreTableFromBackup", &restore("Music", more)).message;
        assert_eq!(response, message);
    }
}

#[test]
fn a_restore_can_leave_indexes_out() {
    let mut world = world_with(&[MUSIC]);
    done(&mut world, "CreateBackup", r#"{"TableName":"Music","BackupName":"all"}"#);
    let arn = world.archive().backups().iter().map(|it| it.id).next().expect("it was made");
    let listed = done(&mut world, "ListBackups", "{}");
    let name = listed.split('"').find(|part| part.contains("/backup/")).expect("an ARN").to_owned();
    assert_eq!(arn.to_string(), "b1");
    let body = |target: &str, more: &str| {
        format!(r#"{{"BackupArn":"{name}","TargetTableName":"{target}"{more}}}"#)
    };
    let bare =
        body("Bare", r#","GlobalSecondaryIndexOverride":[],"LocalSecondaryIndexOverride":[]"#);
    done(&mut world, "RestoreTableFromBackup", &bare);
    done(&mut world, "RestoreTableFromBackup", &body("Whole", ""));
    settle(&mut world);
    let indexes = |name: &str| {
        let table = world.table(&TableName::new(name).expect("short")).expect("it is there");
        table.indexes.len()
    };
    assert_eq!((indexes("Bare"), indexes("Whole")), (0, 2));
    let other = r#","GlobalSecondaryIndexOverride":[{"IndexName":"other","KeySchema":[
        {"AttributeName":"year","KeyType":"HASH"}],"Projection":{"ProjectionType":"ALL"}}]"#;
    let response = refused(&world, "RestoreTableFromBackup", &body("Other", other));
    assert_eq!(response.name, ErrorName::Validation);
}

#[test]
fn invalid_restores_have_errors_of_their_own() {
    let mut world = world_with(&[PLAIN]);
    let restore =
        |more: &str| format!(r#"{{"SourceTableName":"Plain","TargetTableName":"Old"{more}}}"#);
    let latest = restore(r#","UseLatestRestorableTime":true"#);
    let missing = latest.replace("Plain", "None");
    for (operation, body, name) in [
        ("RestoreTableToPointInTime", &*latest, ErrorName::RecoveryUnavailable),
        ("RestoreTableToPointInTime", &*missing, ErrorName::TableNotFound),
        ("DescribeContinuousBackups", r#"{"TableName":"None"}"#, ErrorName::TableNotFound),
        ("CreateBackup", r#"{"TableName":"None","BackupName":"abc"}"#, ErrorName::TableNotFound),
        ("CreateBackup", r#"{"TableName":"Plain","BackupName":"a"}"#, ErrorName::Validation),
        (
            "DescribeBackup",
            r#"{"BackupArn":"arn:aws:dynamodb:us-east-1:000000000000:table/Plain/backup/1-2"}"#,
            ErrorName::BackupNotFound,
        ),
    ] {
        assert_eq!(refused(&world, operation, body).name, name, "{operation} {body}");
    }
    pitr(&mut world, true);
    world.run_for(Duration(5_000_000));
    for at in ["1", "99999999999", "1e300"] {
        let body = restore(&format!(r#","RestoreDateTime":{at}"#));
        let response = refused(&world, "RestoreTableToPointInTime", &body);
        assert_eq!(response.name, ErrorName::InvalidRestoreTime, "{at}");
    }
    let time = r#","RestoreDateTime":1767139200"#;
    let both = format!(r#"{time},"UseLatestRestorableTime":true"#);
    for (more, message) in [
        (
            "",
            "Invalid Request: Either one of RestoreDateTime or UseLatestRestorableTime must be \
             specified, but not both",
        ),
        (
            &*both,
            "Invalid Request: Both RestoreDateTime and UseLatestRestorableTime cannot be set for \
             point-in-time restore request. Please specify either RestoreDateTime time or \
             UseLatestRestorableTime",
        ),
        (
            time,
            "RestoreDateTime '2025-12-31T00:00:00Z' must be within EarliestRestorableDateTime \
             '2026-01-01T00:00:00Z' and LatestRestorableDateTime '2026-01-01T00:00:05Z' for table \
             'Plain'",
        ),
    ] {
        let response = refused(&world, "RestoreTableToPointInTime", &restore(more)).message;
        assert_eq!(response, message);
    }
    pitr(&mut world, false);
    let response = refused(&world, "RestoreTableToPointInTime", &restore(time)).message;
    assert_eq!(response, "Point in time recovery is not enabled for table 'Plain'");
    assert!(refused(&world, "RestoreTableToPointInTime", &restore("")).message.contains("Either"));
    let response = done(&mut world, "DescribeContinuousBackups", r#"{"TableName":"Plain"}"#);
    assert!(response.contains(r#"{"PointInTimeRecoveryStatus":"DISABLED"}"#), "{response}");
}

#[test]
fn backups_without_a_quorum_have_errors_that_can_be_retried() {
    let mut world = world_with(&[PLAIN]);
    pitr(&mut world, true);
    put(&mut world, "Plain", "a", 1);
    for node in 0..4 {
        world.apply(Command::Crash(ringscope_engine::base::NodeId(node))).expect("it is up");
    }
    let body =
        r#"{"SourceTableName":"Plain","TargetTableName":"Old","UseLatestRestorableTime":true}"#;
    let response = done(&mut world, "RestoreTableToPointInTime", body);
    assert!(response.contains("InternalServerError"), "{response}");
    let response = done(&mut world, "CreateBackup", r#"{"TableName":"Plain","BackupName":"all"}"#);
    assert!(response.contains("InternalServerError"), "{response}");
    assert!(world.archive().backups().is_empty() && !world.is_archiving());
    assert_eq!(world.tables().count(), 1);
}
