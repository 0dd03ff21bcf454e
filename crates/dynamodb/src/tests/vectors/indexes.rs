//! Vector indexes in the operations on tables, backups and imports.

use super::*;

fn create(index: Value) -> Value {
    json!({"VectorIndexUpdates": [{"Create": index}]})
}

fn delete(name: &str) -> Value {
    json!({"VectorIndexUpdates": [{"Delete": {"IndexName": name}}]})
}

fn schema(world: &World) -> TableSchema {
    table("Docs", world).expect("it exists").clone()
}

#[test]
fn a_table_describes_its_indexes() {
    let mut world = world();
    let near = index("near", json!({"SearchSchema": [element("tenant", "HASH")]}));
    let request = docs(&[("tenant", "S")], std::slice::from_ref(&near));
    let created = ok(&mut world, "CreateTable", request.clone())["TableDescription"].take();
    let arn = "arn:aws:dynamodb:us-east-1:000000000000:table/Docs";
    let described = |status: &str, items: u64, bytes: u64| {
        let state = json!({
            "IndexStatus": status, "ItemCount": items, "IndexSizeBytes": bytes,
            "IndexArn": format!("{arn}/index/near"),
        });
        json!([with(near.clone(), state)])
    };
    assert_eq!(created["VectorIndexes"], described("CREATING", 0, 0));
    put(&mut world, "a", &[1.0, 0.0, 0.0], json!({"tenant": {"S": "1"}}));
    put(&mut world, "b", &[1.0, 0.0, 0.0], json!({}));
    let table = ok(&mut world, "DescribeTable", json!({}))["Table"].take();
    assert_eq!(table["VectorIndexes"], described("ACTIVE", 1, 23));
    assert_eq!(table["AttributeDefinitions"], request["AttributeDefinitions"]);
    assert_eq!(
        ok(&mut world, "ListTagsOfResource", json!({"ResourceArn": arn}))["Tags"],
        json!([])
    );
    assert_eq!(create_request(&schema(&world)).to_json().parse::<Value>().ok(), Some(request));
}

/// State files and snapshots contain this text.
#[test]
fn an_index_is_stored_as_its_request() {
    let tags = schema(&shop()).settings.tags;
    let stored = concat!(
        r#"{"IndexName":"shop","VectorAttribute":{"AttributeName":"v"},"SearchSchema":["#,
        r#"{"AttributeName":"tenant","SearchSchemaElementType":"HASH"},"#,
        r#"{"AttributeName":"brand","SearchSchemaElementType":"INLINE_FILTER"},"#,
        r#"{"AttributeName":"price","SearchSchemaElementType":"INLINE_FILTER"}],"#,
        r#""Projection":{"ProjectionType":"KEYS_ONLY"},"Dimensions":3,"DistanceFunction":"COSINE","#,
        r#""AttributeDefinitions":[{"AttributeName":"tenant","AttributeType":"S"},"#,
        r#"{"AttributeName":"brand","AttributeType":"S"},{"AttributeName":"price","AttributeType":"N"}]}"#
    );
    assert!(tags.contains(&("aws:vector/shop".into(), stored.into())), "{tags:?}");
}

#[test]
fn invalid_indexes_have_dynamodbs_messages() {
    let world = world();
    let (hash, filter) = (element("id", "HASH"), element("id", "INLINE_FILTER"));
    for (more, end) in [
        (
            json!({"Dimensions": 4_097}),
            "Number of dimensions must be between 1 and 4096 inclusive.",
        ),
        (
            json!({"Dimensions": 0}),
            "Value '0' at 'vectorIndexes.1.member.dimensions' failed to satisfy constraint: Member must \
             have value greater than or equal to 1",
        ),
        (json!({"DistanceFunction": "cosine"}), "enum value set: [DOT_PRODUCT, COSINE, EUCLIDEAN]"),
        (json!({"Projection": null}), "Member must not be null"),
        (json!({"VectorAttribute": {"AttributeName": "id"}}), "when used as a VectorAttribute."),
        (
            json!({"SearchSchema": [element("x", "HASH")]}),
            "is not defined in attribute definitions",
        ),
        (
            json!({"SearchSchema": [hash, filter]}),
            "SearchSchema contains a duplicate AttributeName",
        ),
        (json!({"SearchSchema": [hash, hash]}), "must have HASH count less than or equal to 1"),
        (json!({"SearchSchema": vec![filter; 19]}), "INLINE_FILTER count less than or equal to 18"),
    ] {
        assert_refused(&world, "CreateTable", docs(&[], &[index("near", more)]), end);
    }
}

#[test]
fn indexes_must_fit_their_new_table() {
    let world = world();
    let several = |count: usize, more: Value| -> Vec<Value> {
        (0..count).map(|number| index(&format!("near{number}"), more.clone())).collect()
    };
    let near = || index("near", json!({}));
    let names: Vec<String> = (0..20).map(|number| format!("a{number}")).collect();
    let wide = json!({"Projection": {"ProjectionType": "INCLUDE", "NonKeyAttributes": names}});
    for (request, end) in [
        (docs(&[], &several(6, json!({}))), "VectorIndex count exceeds the per-table limit of 5"),
        (docs(&[], &several(5, wide)), "number of projected attributes:105"),
        (docs(&[], &[near(), near()]), "Duplicate index name: near"),
        (
            docs(&[], &[near(), index("far", json!({"Dimensions": 4}))]),
            "must use the same dimensions.",
        ),
        (docs(&[("x", "S")], &[near()]), "AttributeDefinitions: [id, x], keys used: [id]"),
        (with(docs(&[], &[near()]), provisioned()), "only supported for PAY_PER_REQUEST tables"),
    ] {
        assert_refused(&world, "CreateTable", request, end);
    }
}

fn provisioned() -> Value {
    let units = json!({"ReadCapacityUnits": 1, "WriteCapacityUnits": 1});
    json!({"BillingMode": "PROVISIONED", "ProvisionedThroughput": units})
}

#[test]
fn an_added_index_has_the_items_with_valid_vectors() {
    let mut world = world_with(&[&docs(&[], &[]).to_string()]);
    put(&mut world, "a", &[1.0, 0.0, 0.0], json!({}));
    put(&mut world, "short", &[1.0], json!({}));
    let mut change = |request: Value| {
        let before = schema(&world);
        let mut table = ok(&mut world, "UpdateTable", request.clone())["TableDescription"].take();
        let exported = settings_request(&before, &schema(&world)).expect("it has changed");
        let exported: Value = exported.to_json().parse().expect("it is JSON");
        assert_eq!(exported["VectorIndexUpdates"], request["VectorIndexUpdates"]);
        ["IndexStatus", "Backfilling"].map(|name| table["VectorIndexes"][0][name].take())
    };
    let near = create(index("near", json!({})));
    assert_eq!(change(near.clone()), [json!("CREATING"), json!(false)]);
    assert_eq!(change(delete("near")), [json!("DELETING"), Value::Null]);
    assert_refused(&world, "SearchVectors", search("near", json!({})), "specified index: near");
    ok(&mut world, "UpdateTable", near);
    assert_eq!(found(&mut world, search("near", json!({}))), "a");
    let other =
        json!({"Key": {"id": {"S": "short"}}, "AttributeUpdates": {"x": {"Value": {"N": "1"}}}});
    assert_eq!(ok(&mut world, "UpdateItem", other), json!({}));
}

#[test]
fn changes_must_fit_the_indexes_of_a_table() {
    let mut world = shop();
    let global = |name: &str, key: &str| {
        let index = json!({
            "IndexName": name, "KeySchema": [{"AttributeName": key, "KeyType": "HASH"}],
            "Projection": {"ProjectionType": "ALL"},
        });
        json!({"AttributeDefinitions": definitions(&[(key, "S")]), "GlobalSecondaryIndexUpdates": [{"Create": index}]})
    };
    let far = |more| create(index("far", more));
    let by_price = || far(json!({"SearchSchema": [element("price", "HASH")]}));
    let price_as_text = json!({"AttributeDefinitions": definitions(&[("price", "S")])});
    let new_price = "key{price:N:HASH}] New schema: Schema:[SchemaElement: key{price:S:HASH}]";
    for (request, end) in [
        (create(index("near", json!({}))), "Attempting to create an index which already exists"),
        (global("near", "x"), "Attempting to create an index which already exists"),
        (delete("far"), "Requested resource not found: Index far for table Docs"),
        (with(delete("near"), global("far", "x")), "created or deleted simultaneously per table"),
        (json!({"VectorIndexUpdates": [{}]}), "VectorIndexUpdate.Delete must not be null"),
        (provisioned(), "Tables with vector indexes must be in PAY_PER_REQUEST mode"),
        (by_price(), "is not defined in attribute definitions"),
        (with(by_price(), price_as_text), new_price),
        (global("far", "price"), new_price),
        (global("far", "v"), "key{v:L:3}] New schema: Schema:[SchemaElement: key{v:S:HASH}]"),
        (
            far(json!({"Dimensions": 4})),
            "key{v:L:3}] New schema: VectorIndexSchema:[VectorAttribute: key{v:L:4}]",
        ),
        (
            far(json!({"VectorAttribute": {"AttributeName": "id"}})),
            "key{id:S:HASH}] New schema: VectorIndexSchema:[VectorAttribute: key{id:L:3}]",
        ),
    ] {
        assert_refused(&world, "UpdateTable", request, end);
    }
    for name in ["third", "fourth", "fifth"] {
        ok(&mut world, "UpdateTable", create(index(name, json!({}))));
    }
    assert_refused(&world, "UpdateTable", far(json!({})), "exceeds per-table limit of 5");
}

#[test]
fn a_restore_has_the_indexes_of_its_source_or_some_of_them() {
    let mut world = shop();
    put(&mut world, "a", &[1.0, 0.0, 0.0], json!({}));
    let settle = |world: &mut World| while world.is_archiving() && world.step() {};
    let backup = ok(&mut world, "CreateBackup", json!({"BackupName": "all"}));
    settle(&mut world);
    let backup = json!({"BackupArn": backup["BackupDetails"]["BackupArn"]});
    let described = ok(&mut world, "DescribeBackup", backup.clone())["BackupDescription"].take();
    assert_eq!(
        described["SourceTableFeatureDetails"]["VectorIndexes"][0],
        index("near", json!({}))
    );
    let restore = |name: &str, indexes: Value| {
        with(backup.clone(), json!({"TargetTableName": name, "VectorIndexOverride": indexes}))
    };
    let other = restore("Other", json!([index("near", json!({"DistanceFunction": "EUCLIDEAN"}))]));
    assert_refused(&world, "RestoreTableFromBackup", other, "during the restore operation");
    let units = provisioned()["ProvisionedThroughput"].take();
    let paid =
        json!({"BillingModeOverride": "PROVISIONED", "ProvisionedThroughputOverride": units});
    let paid = with(restore("Paid", Value::Null), paid);
    assert_refused(&world, "RestoreTableFromBackup", paid, "for PAY_PER_REQUEST tables");
    for (table, indexes, names) in [
        ("All", Value::Null, &["near", "shop"][..]),
        ("Some", json!([index("renamed", json!({}))]), &["renamed"]),
        ("None", json!([]), &[]),
    ] {
        ok(&mut world, "RestoreTableFromBackup", restore(table, indexes));
        settle(&mut world);
        world.run_for(Duration::from_ms(100));
        let settings = &crate::table(table, &world).expect("it is restored").settings;
        let restored = crate::vectors::indexes(settings).map(|index| index.name.to_string());
        assert_eq!(restored.collect::<Vec<_>>(), names);
    }
    assert_eq!(found(&mut world, search("renamed", json!({"TableName": "Some"}))), "a");
}

#[test]
fn an_import_creates_its_table_with_indexes() {
    let table = docs(&[], &[index("near", json!({}))]);
    let import = json!({
        "S3BucketSource": {"S3Bucket": "bucket"}, "InputFormat": "DYNAMODB_JSON",
        "TableCreationParameters": table,
    });
    let answer = S3Tasks::default().answer("ImportTable", &import.to_string(), &world());
    let Ok((_, Some(Task::Import(task)))) = answer else { panic!("the import begins") };
    assert_eq!(create_request(&task.schema).to_json().parse::<Value>().ok(), Some(table));
}
