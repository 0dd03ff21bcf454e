//! Statements and their responses.

mod keys;

use super::*;

/// Carries out a statement. `rest`: the other parameters of the request, with a comma before them.
fn run(world: &mut World, statement: &str, rest: &str) -> String {
    let statement = statement.replace('\\', "\\\\").replace('"', "\\\"");
    done(world, "ExecuteStatement", &format!(r#"{{"Statement":"{statement}"{rest}}}"#))
}

/// Returns the message of the error that a statement gets.
fn message(world: &mut World, statement: &str) -> String {
    let error = run(world, statement, "");
    let (_, message) = error.split_once(r#""message":""#).unwrap_or_else(|| panic!("{error}"));
    message.trim_end_matches("\"}").replace("\\\"", "\"")
}

/// Returns a world with three songs: two of one artist, one of another.
fn music() -> World {
    let mut world = world_with(&[MUSIC, PLAIN]);
    for (artist, song, year) in
        [("Abba", "Eagle", 1977), ("Abba", "Tiger", 1976), ("Can", "Halleluwah", 1971)]
    {
        let insert = format!(
            "INSERT INTO Music VALUE {{'artist': '{artist}', 'song': '{song}', 'year': {year}, \
             'label': 'x', 'more': {{'plays': [{year}]}}}}"
        );
        assert_eq!(run(&mut world, &insert, ""), r#"{"Items":[]}"#);
    }
    world.run_for(ringscope_engine::base::Duration::from_ms(2_000));
    world
}

#[test]
fn an_item_is_inserted_changed_and_deleted() {
    let mut world = world_with(&[PLAIN]);
    let mut run = |statement: &str| run(&mut world, statement, "");
    let insert = "INSERT INTO \"Plain\" VALUE {'id': '1', 'n': 1, 'tags': <<'a'>>, 'l': [1]}";
    assert_eq!(run(insert), r#"{"Items":[]}"#);
    assert_eq!(
        run(insert),
        r#"{"__type":"com.amazonaws.dynamodb.v20120810#DuplicateItemException","message":"Duplicate primary key exists in table"}"#
    );
    assert_eq!(
        run(
            "UPDATE Plain SET n = n + 1 SET tags = set_add(tags, <<'b'>>), l = list_append(l, [2]) \
             WHERE id = '1' AND n = 1 RETURNING ALL NEW *"
        ),
        r#"{"Items":[{"id":{"S":"1"},"l":{"L":[{"N":"1"},{"N":"2"}]},"n":{"N":"2"},"tags":{"SS":["a","b"]}}]}"#
    );
    let failed = r#"{"__type":"com.amazonaws.dynamodb.v20120810#ConditionalCheckFailedException","message":"The conditional request failed"}"#;
    assert_eq!(run("UPDATE Plain SET n = 9 WHERE id = '1' AND n = 1"), failed);
    assert_eq!(run("UPDATE Plain SET n = 9 WHERE id = 'none'"), failed, "it makes no items");
    assert_eq!(run("DELETE FROM Plain WHERE id = '1' AND n = 1"), failed);
    assert_eq!(run("DELETE FROM Plain WHERE id = 'none' AND n = 1"), r#"{"Items":[]}"#);
    assert_eq!(
        run("FROM Plain WHERE id = '1' REMOVE l REMOVE tags RETURNING MODIFIED OLD *"),
        r#"{"Items":[{"l":{"L":[{"N":"1"},{"N":"2"}]},"tags":{"SS":["a","b"]}}]}"#
    );
    assert_eq!(
        run("DELETE FROM Plain WHERE id = '1' RETURNING ALL OLD *"),
        r#"{"Items":[{"id":{"S":"1"},"n":{"N":"2"}}]}"#
    );
}

/// Returns the songs in a response, in their order: `Eagle Tiger`.
fn songs(response: &str) -> String {
    assert!(response.starts_with(r#"{"Items":"#), "{response}");
    let items = response.split(r#""NextToken""#).next().unwrap_or_default();
    let songs = items.split(r#""song":{"S":""#).skip(1);
    let songs: Vec<&str> = songs.map(|rest| rest.split('"').next().unwrap_or_default()).collect();
    songs.join(" ")
}

#[test]
fn a_select_reads_what_its_condition_names() {
    let mut world = music();
    for (condition, wanted) in [
        ("artist = 'Abba' AND song = 'Tiger'", "Tiger"),
        ("artist = 'Abba' AND song = 'Tiger' AND year = 1", ""),
        ("artist = 'Abba'", "Eagle Tiger"),
        ("artist = 'Abba' ORDER BY song DESC", "Tiger Eagle"),
        ("artist = 'Abba' AND song >= 'F' AND song <= 'Z'", "Tiger"),
        ("artist = 'Abba' AND begins_with(song, 'E')", "Eagle"),
        ("artist = 'Abba' AND song IN ['Tiger', 'None', 'Eagle']", "Eagle Tiger"),
        ("artist = 'Abba' AND (song < 'F' OR song > 'S')", "Eagle Tiger"),
        ("artist = 'Abba' AND (label = 'y' OR more.plays[0] = 1976)", "Tiger"),
        ("artist = 'Abba' OR artist = 'Abba' AND NOT song = 'Eagle'", "Eagle Tiger"),
        ("artist IN ['Can', 'Abba'] AND \"year\" < 1977", "Tiger Halleluwah"),
        ("artist IN ['Can', 'Abba'] ORDER BY artist DESC", "Halleluwah Tiger Eagle"),
        ("year = 1971", "Halleluwah"),
        ("artist = 'Can' OR year = 1976", "Halleluwah Tiger"),
        ("more IS MISSING OR label IS NOT STRING", ""),
    ] {
        let response = run(
            &mut world,
            &format!("SELECT * FROM Music WHERE {condition}"),
            r#","ConsistentRead":true"#,
        );
        let mut found: Vec<String> = songs(&response).split(' ').map(str::to_owned).collect();
        if condition.contains("year = 197") || condition.contains("MISSING") {
            // A scan returns items in the order of the ring.
            found.sort();
        }
        assert_eq!(found.join(" "), wanted, "{condition}");
    }
}

#[test]
fn columns_have_the_last_names_of_their_paths() {
    let mut world = music();
    assert_eq!(
        run(
            &mut world,
            "SELECT year, more.plays[0], none FROM Music WHERE artist = ? AND song = ?",
            r#","Parameters":[{"S":"Can"},{"S":"Halleluwah"}],"ReturnConsumedCapacity":"TOTAL""#
        ),
        r#"{"Items":[{"plays[0]":{"N":"1971"},"year":{"N":"1971"}}],"ConsumedCapacity":{"TableName":"Music","CapacityUnits":0.5}}"#
    );
}

#[test]
fn a_next_token_continues_after_the_previous_page() {
    let mut world = music();
    let statement = "SELECT song FROM Music WHERE artist IN ['Abba', 'Can', 'None']";
    let (mut token, mut pages) = (String::new(), Vec::new());
    loop {
        let rest = format!(r#","ConsistentRead":true,"Limit":1{token}"#);
        let response = run(&mut world, statement, &rest);
        pages.push(songs(&response));
        let Some((_, next)) = response.split_once(r#""NextToken":""#) else { break };
        token = format!(r#","NextToken":"{}""#, next.split('"').next().unwrap_or_default());
        let other = run(&mut world, "SELECT * FROM Music", &token);
        assert!(other.contains("NextToken does not match request"), "{other}");
    }
    assert_eq!(
        pages.join(" ").split_whitespace().collect::<Vec<_>>(),
        ["Eagle", "Tiger", "Halleluwah"]
    );
    assert!(pages.len() <= 6, "{pages:?}");
    let error = run(&mut world, statement, r#","NextToken":"garbage""#);
    assert!(error.contains("Invalid NextToken"), "{error}");
}

#[test]
fn indexes_return_the_attributes_that_they_project() {
    let mut world = music();
    let mut run =
        |statement: &str| run(&mut world, statement, r#","ReturnConsumedCapacity":"INDEXES""#);
    assert_eq!(
        run("SELECT * FROM Music.years WHERE year = 1971"),
        r#"{"Items":[{"artist":{"S":"Can"},"label":{"S":"x"},"song":{"S":"Halleluwah"},"year":{"N":"1971"}}],"ConsumedCapacity":{"TableName":"Music","CapacityUnits":0.5,"Table":{"CapacityUnits":0.0},"GlobalSecondaryIndexes":{"years":{"CapacityUnits":0.5}}}}"#
    );
    assert_eq!(
        run("SELECT * FROM Music.\"by-year\" WHERE artist = 'Abba' AND year < 1977"),
        r#"{"Items":[{"artist":{"S":"Abba"},"song":{"S":"Tiger"},"year":{"N":"1976"}}],"ConsumedCapacity":{"TableName":"Music","CapacityUnits":0.5,"Table":{"CapacityUnits":0.0},"LocalSecondaryIndexes":{"by-year":{"CapacityUnits":0.5}}}}"#
    );
    // An attribute that a local index lacks is fetched from the table.
    assert_eq!(
        run("SELECT label FROM Music.\"by-year\" WHERE artist = 'Abba' AND year < 1977"),
        r#"{"Items":[{"label":{"S":"x"}}],"ConsumedCapacity":{"TableName":"Music","CapacityUnits":1.0,"Table":{"CapacityUnits":0.5},"LocalSecondaryIndexes":{"by-year":{"CapacityUnits":0.5}}}}"#
    );
}

const NO_KEY: &str = "Where clause does not contain a mandatory equality on all key attributes";

/// Statements that do not fit the table of songs, and the messages.
const MISFITS: &[(&str, &str)] = &[
    ("SELECT * FROM none WHERE a = 1", "Requested resource not found"),
    ("SELECT * FROM Music.none", "The table does not have the specified index"),
    ("UPDATE Music SET a = 1 WHERE artist = 'Abba'", NO_KEY),
    ("UPDATE Music SET a = 1", NO_KEY),
    ("DELETE FROM Music WHERE artist = 'Abba' OR song = 'Eagle'", NO_KEY),
    (
        "UPDATE Music SET song.x = 1 WHERE artist = 'Abba' AND song = 'Eagle'",
        "One or more parameter values were invalid: Cannot update attribute song. This attribute is \
             part of the key",
    ),
    ("UPDATE Music.years SET a = 1 WHERE year = 1", "This operation is not supported on an index"),
    (
        "DELETE FROM Music WHERE artist = 'Abba' AND song = 'Eagle' RETURNING MODIFIED OLD *",
        "Invalid returning clause: RETURNING MODIFIED OLD *. Only RETURNING ALL OLD * is allowed in \
             DELETE statements.",
    ),
    (
        "INSERT INTO Music VALUE {'artist': 'Abba'}",
        "Key attribute should be present in the item: Key song",
    ),
    (
        "INSERT INTO Music VALUE {'artist': 1, 'song': 'x'}",
        "Key attribute's data type should match its data type in table's schema: Key artist",
    ),
    (
        "SELECT * FROM Music WHERE artist = 1",
        "Key attribute's data type should match its data type in table's schema: Key artist",
    ),
    (
        "SELECT * FROM Music WHERE artist = true",
        "Key value must be of type S, N, or B. Key name: artist, Key type: BOOL",
    ),
    (
        "SELECT * FROM Music WHERE artist.x = 1",
        "Key attributes must be scalars; list random access '[]' and map lookup '.' are not allowed: \
             Key artist",
    ),
    (
        "SELECT * FROM Music WHERE artist = 'a' AND label = 'x' OR artist = 'a' AND song = 'b'",
        "Overlapping conditions with range keys are not supported in where clause",
    ),
    (
        "SELECT * FROM Music ORDER BY song",
        "Must have WHERE clause in the statement when using ORDER BY clause.",
    ),
    (
        "SELECT * FROM Music WHERE artist = 'a' ORDER BY label",
        "Attribute label in ORDER BY clause must be part of the primary key",
    ),
    (
        "SELECT more FROM Music.years WHERE year = 1",
        "One or more parameter values were invalid: Global secondary index years does not project [more]",
    ),
    (
        "SELECT song FROM Music.\"by-year\" WHERE artist = 'a' AND label = 'x'",
        "One or more parameter values were invalid: Secondary index by-year does not project one or \
             more filter attributes: [label]",
    ),
    (
        "EXISTS(SELECT * FROM Music WHERE label = 'x')",
        "EXISTS can only be used in ExecuteTransaction write requests.",
    ),
];

#[test]
fn statements_that_do_not_fit_their_table_are_refused() {
    let mut world = music();
    for (statement, wanted) in MISFITS {
        assert_eq!(message(&mut world, statement), *wanted, "{statement}");
    }
    let many: Vec<String> = (0..51).map(|at| format!("'{at}'")).collect();
    let many = format!("SELECT * FROM Music WHERE artist IN [{}]", many.join(", "));
    assert_eq!(
        message(&mut world, &many),
        "Too many decomposed read operations for a given query."
    );
}

#[test]
fn an_index_with_a_multi_attribute_key_is_refused_before_all_but_syntax_errors() {
    let hash = r#"{"AttributeName":"year","KeyType":"HASH"}"#;
    let pair = format!(r#"{hash},{{"AttributeName":"song","KeyType":"HASH"}}"#);
    let mut world = world_with(&[&MUSIC.replace(hash, &pair)]);
    for (statement, wanted) in [
        ("SELECT * FROM Music.years", "PartiQL statements cannot be executed on tables with multi"),
        ("SELECT size(label) FROM Music.years", "PartiQL statements cannot be executed"),
        ("SELECT size(label) FROM Music.none", "Unexpected path component"),
        ("SELECT size(label) FROM Music.years WHERE", "Statement wasn't well formed"),
    ] {
        let message = message(&mut world, statement);
        assert!(message.starts_with(wanted), "{statement}: {message}");
    }
}

#[test]
fn a_negated_key_beside_an_alternative_without_a_key_is_refused() {
    let mut world = music();
    let select = |rest: &str| format!("SELECT song FROM Music WHERE artist = 'Abba' AND {rest}");
    for rest in [
        "(label = 'y' OR NOT song = 'Eagle')",
        "(song NOT IN ['Eagle'] OR label = 'y')",
        "NOT (song = 'Eagle' AND label = 'y')",
    ] {
        let message = message(&mut world, &select(rest));
        assert!(message.ends_with("attributes: Primary key attribute: song"), "{rest}: {message}");
    }
    for rest in [
        "(song <> 'Eagle' OR label = 'y')",
        "NOT song = 'Eagle' AND NOT label = 'y'",
        "(NOT song = 'Eagle' OR song = 'Tiger')",
    ] {
        let found = run(&mut world, &select(rest), "");
        assert_eq!(found, r#"{"Items":[{"song":{"S":"Tiger"}}]}"#, "{rest}");
    }
}

#[test]
fn alternatives_with_several_conditions_on_the_sort_key_may_overlap() {
    let mut world = music();
    for count in [1, 8] {
        let others = (0..count).map(|at| format!(" AND (song = '{at}' OR label = 'x')"));
        let select = format!(
            "SELECT song FROM Music WHERE artist = 'Abba' AND (song = 'Tiger' OR label = 'y'){}",
            others.collect::<String>()
        );
        assert_eq!(
            run(&mut world, &select, ""),
            r#"{"Items":[{"song":{"S":"Tiger"}}]}"#,
            "{count}"
        );
    }
}

/// Carries out a batch of statements.
fn batch(world: &mut World, statements: &[&str]) -> String {
    let statements: Vec<String> = statements
        .iter()
        .map(|it| format!(r#"{{"Statement":"{it}","ConsistentRead":true}}"#))
        .collect();
    let body =
        format!(r#"{{"Statements":[{}],"ReturnConsumedCapacity":"TOTAL"}}"#, statements.join(","));
    done(world, "BatchExecuteStatement", &body)
}

#[test]
fn each_statement_of_a_batch_has_its_own_response() {
    let mut world = world_with(&[PLAIN]);
    assert_eq!(
        batch(
            &mut world,
            &[
                "INSERT INTO Plain VALUE {'id': '1', 'm': {'a': 1}}",
                "INSERT INTO Plain VALUE {'id': '2'}",
                "UPDATE Plain SET a = 1 WHERE id = 'none'",
                "UPDATE Plain SET a = 1 WHERE a = 1",
                "INSERT INTO none VALUE {'id': '2'}",
            ]
        ),
        r#"{"Responses":[{"TableName":"Plain"},{"TableName":"Plain"},{"Error":{"Code":"ConditionalCheckFailed","Message":"The conditional request failed"},"TableName":"Plain"},{"Error":{"Code":"ValidationError","Message":"Where clause does not contain a mandatory equality on all key attributes"}},{"Error":{"Code":"ResourceNotFound","Message":"Requested resource not found"}}],"ConsumedCapacity":[{"TableName":"Plain","CapacityUnits":3.0}]}"#
    );
    assert_eq!(
        batch(
            &mut world,
            &[
                "SELECT m.a FROM Plain WHERE id = '1'",
                "SELECT * FROM Plain WHERE id = '3'",
                "SELECT * FROM Plain WHERE id = '2' AND a = 1",
                "SELEC * FROM Plain",
            ]
        ),
        r#"{"Responses":[{"Item":{"a":{"N":"1"}},"TableName":"Plain"},{"TableName":"Plain"},{"Error":{"Code":"ValidationError","Message":"Select statements within BatchExecuteStatement must specify the primary key in the where clause."}},{"Error":{"Code":"ValidationError","Message":"Statement wasn't well formed, can't be processed: Expected data manipulation"}}],"ConsumedCapacity":[{"TableName":"Plain","CapacityUnits":2.0}]}"#
    );
}

#[test]
fn statements_that_cannot_be_combined_refuse_the_batch() {
    let mut world = world_with(&[PLAIN]);
    let select = "SELECT * FROM Plain WHERE id = '1'";
    let delete = "DELETE FROM Plain WHERE id = '1'";
    let mixed = batch(&mut world, &[select, delete]);
    assert!(mixed.contains("Read and write requests together in the same batch is not supported."));
    let twice = batch(&mut world, &[delete, "INSERT INTO Plain VALUE {'id': '1'}"]);
    assert!(twice.contains("Provided list of item keys contains duplicates"), "{twice}");
    let none = batch(&mut world, &[]);
    assert!(none.contains("Value '[]' at 'statements' failed to satisfy constraint"), "{none}");
    let many = batch(&mut world, &[select; 26]);
    assert!(many.contains("Member must have length less than or equal to 25"), "{many}");
}

/// Carries out a transaction of statements.
fn transact(world: &mut World, statements: &[&str]) -> String {
    let statements: Vec<String> =
        statements.iter().map(|it| format!(r#"{{"Statement":"{it}"}}"#)).collect();
    let body = format!(r#"{{"TransactStatements":[{}]}}"#, statements.join(","));
    done(world, "ExecuteTransaction", &body)
}

#[test]
fn statements_of_a_transaction_are_carried_out_together() {
    let mut world = world_with(&[PLAIN]);
    let mut transact = |statements: &[&str]| transact(&mut world, statements);
    let insert = "INSERT INTO Plain VALUE {'id': '1', 'm': {'a': 1, 'b': 2}}";
    let other = "INSERT INTO Plain VALUE {'id': '2'}";
    assert_eq!(transact(&[insert, other]), r#"{"Responses":[]}"#);
    let update = "UPDATE Plain SET m.a = m.a + 1 WHERE id = '1' AND m.a = 1";
    let exists = "EXISTS(SELECT * FROM Plain WHERE id = '2' AND attribute_not_exists(a))";
    let delete = "DELETE FROM Plain WHERE id = 'none' AND a = 1";
    assert_eq!(transact(&[update, exists, delete]), r#"{"Responses":[]}"#);
    assert_eq!(
        transact(&["INSERT INTO Plain VALUE {'id': '3'}", update, other]),
        r#"{"__type":"com.amazonaws.dynamodb.v20120810#TransactionCanceledException","CancellationReasons":[{"Code":"None"},{"Code":"ConditionalCheckFailed","Message":"The conditional request failed"},{"Code":"DuplicateItem","Message":"Duplicate primary key exists in table"}],"Message":"Transaction cancelled, please refer cancellation reasons for specific reasons [None, ConditionalCheckFailed, DuplicateItem]"}"#
    );
    assert_eq!(
        transact(&[
            "SELECT m.a FROM Plain WHERE id = '1'",
            "SELECT * FROM Plain WHERE id = '2'",
            "SELECT * FROM Plain WHERE id = '3'",
        ]),
        r#"{"Responses":[{"Item":{"m":{"M":{"a":{"N":"2"}}}}},{"Item":{"id":{"S":"2"}}},{}]}"#
    );
}

#[test]
fn a_transaction_says_which_of_its_statements_is_wrong() {
    let mut world = music();
    let read = "SELECT * FROM Plain WHERE id = '1'";
    let write = "UPDATE Plain SET a = 1 WHERE id = '1'";
    let at = "Validation failed in TransactStatements";
    for (statements, wanted) in [
        ([read, write], "does not support both read and write operations".to_owned()),
        (
            [read, "SELECT * FROM Plain"],
            format!("{at}[1]: Select statements within ExecuteTransaction must specify the primary key"),
        ),
        ([read, "SELECT"], format!("{at}[1]: Statement wasn't well formed")),
        (
            ["SELECT * FROM Music.years WHERE year = 1", read],
            format!("{at}[0]: Reads on indices are not supported within transactions."),
        ),
        (
            [write, "DELETE FROM Plain WHERE id = '2' RETURNING ALL OLD *"],
            format!("{at}[1]: RETURNING clause is not supported in ExecuteTransaction."),
        ),
        (
            [write, "EXISTS(SELECT * FROM Plain WHERE id = '2')"],
            format!("{at}[1]: EXISTS() must contain a single item read with additional condition"),
        ),
        (
            [write, "UPDATE none SET a = 1 WHERE id = '1'"],
            r#"[{"Code":"None"},{"Code":"ResourceNotFound","Message":"Requested resource not found"}]"#
                .to_owned(),
        ),
        (
            [write, "UPDATE Music SET a = 1 WHERE artist = 'Abba'"],
            "The provided key element does not match the schema".to_owned(),
        ),
    ] {
        let error = transact(&mut world, &statements);
        assert!(error.contains(&wanted), "{statements:?}: {error}");
    }
}
