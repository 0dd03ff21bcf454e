//! Projects of several files: each table and item arrives, or the server does not start.

use crate::files::Folder;

const SIMPLE: &str = "{Type: 'AWS::Serverless::SimpleTable'}";
const ITEM: &str = r#"[{"id":"1"}]"#;

/// Returns the printed commands, each up to its key.
fn imported(folder: &Folder, words: &str) -> Vec<String> {
    let (code, lines, complaint) =
        folder.run(&Vec::from_iter(["import"].into_iter().chain(words.split(' '))));
    assert_eq!(code, 0, "{complaint}");
    lines.lines().map(|it| Vec::from_iter(it.split(' ').take(3)).join(" ")).collect()
}

fn refusal(folder: &Folder, words: &str) -> String {
    let start = ["serve", "--port=0", "--until-input-ends", "--tables"];
    let (code, _, complaint) =
        folder.run(&Vec::from_iter(start.into_iter().chain(words.split(' '))));
    assert_eq!(code, 1, "{complaint}");
    complaint
}

#[test]
fn a_seed_finds_its_table_or_is_refused_with_advice() {
    let folder = Folder::new("seeds");
    folder
        .file("t.yaml", format!("Resources:\n  Boats: {SIMPLE}\n  CrewTable12AB34CD: {SIMPLE}\n"));
    for name in ["seed/BOATS.json", "seed/crew/part.json", "people.json"] {
        folder.file(name, ITEM);
    }
    assert_eq!(imported(&folder, "t.yaml seed")[2..], ["put Boats 1", "put CrewTable12AB34CD 1"]);
    let (code, lines, warning) = folder.run(&["import", "t.yaml", "people.json"]);
    assert!(code == 0 && lines.contains("put people") && warning.contains("Boats=people.json"));
    assert!(refusal(folder.file("oats.json", ITEM), "t.yaml oats.json").contains("Boats=oats"));
    folder.file("more/guests.json", ITEM).file("more/staff.json", ITEM);
    assert!(refusal(&folder, "t.yaml more").contains("Write Boats=more"));
    assert_eq!(imported(&folder, "t.yaml Boats=people.json")[2..], ["put Boats 1"]);
    folder.file("ports.csv", "code,town\nKEL,Kiel\n");
    assert_eq!(imported(&folder, "t.yaml ports.csv")[2..], ["table ports code", "put ports KEL"]);
    for (name, advice) in [("main.tf", "Terraform"), ("stack.ts", "cdk synth")] {
        assert!(refusal(folder.file(name, "a = 1\n"), &format!("t.yaml {name}")).contains(advice));
    }
}

#[test]
fn two_stacks_keep_their_tables_apart() {
    let folder = Folder::new("stacks");
    folder.file("a.yaml", format!("Resources:\n  Table: {SIMPLE}\n  DB: {SIMPLE}\n"));
    let other = SIMPLE.replace('}', ", Properties: {PrimaryKey: {Name: badge, Type: String}}}");
    folder.file("b/template.yaml", format!("Resources:\n  Table: {other}\n"));
    assert_eq!(
        imported(&folder, "a.yaml b a.yaml"),
        ["table a-DB id", "table Table id", "table b-Table badge"]
    );
    assert_eq!(imported(&folder, "a.yaml b --parameter b/Table=crew")[2], "table crew badge");
    assert!(
        refusal(&folder, "a.yaml b --parameter Table=both").contains("--parameter b/Table=NAME")
    );
}

#[test]
fn a_serverless_project_is_read_with_its_parts_and_seeds() {
    let folder = Folder::new("serverless-parts");
    let main = "service: harbour\nprovider: {name: aws}\nparams: {default: {kind: boats}, live: {kind: ships}}\n\
        custom: ${file(./custom.yml)}\nresources:\n- Description: none\n- ${file(parts/tables.yml)}\n";
    let custom = "all:\n  dev: {name: \"${param:kind, 'no'}-${env:HARBOUR, 'no'}\"}\n  live: ${self:custom.all.dev}\n\
        now: ${self:custom.all.${sls:stage}}\n\
        dynamodb: {seed: {test: {sources: [{table: '${self:custom.now.name}', sources: [./data.json]}]}}}\n";
    let table = SIMPLE.replace('}', ", Properties: {TableName: '${self:custom.now.name}'}}");
    folder
        .file("p/serverless.yml", main)
        .file("p/custom.yml", custom)
        .file("p/.env", "HARBOUR=kiel\n");
    folder.file("p/parts/tables.yml", format!("Resources:\n  Boats: {table}\n"));
    assert!(refusal(&folder, "p").contains("data.json"));
    folder.file("p/data.json", ITEM);
    assert_eq!(imported(&folder, "p"), ["table boats-kiel id", "put boats-kiel 1"]);
    assert_eq!(
        imported(&folder, "p/serverless.yml --parameter opt:stage=live")[1],
        "put ships-kiel 1"
    );
    assert!(
        refusal(folder.file("p/custom.yml", "now: ${file(custom.yml):now}"), "p")
            .contains("levels")
    );
    folder.file("p/serverless.yml", main.replace("tables.yml", "tables.js"));
    assert!(refusal(&folder, "p/serverless.yml").contains("serverless print"));
}

/// Returns a `serverless.yml` with some lines at its top, and one table.
fn service(top: &str, name: &str) -> String {
    let table = SIMPLE.trim_matches(['{', '}']);
    format!(
        "service: shop\n{top}\nresources:\n Resources:\n  Orders:\n   {table}\n   Properties:\n    TableName: {name}\n"
    )
}

#[test]
fn env_files_are_chosen_by_the_stage_and_by_use_dotenv() {
    let folder = Folder::new("dotenv");
    folder.file(".env", "APP_NAME=My Shop\nSHOP_STAGE=live\nSHOP_A=base\n");
    folder.file(".env.dev", "SHOP_A=dev").file(".env.test", "SHOP_A=test");
    folder.file(".env.live", "SHOP_A=live").file("own.env", "SHOP_B=own");
    folder.file("config/.env", "SHOP_A=lost\nSHOP_B=config");
    for (top, expected) in [
        ("useDotenv: true", "dev-none"),
        ("useDotenv: false", "none-none"),
        ("provider: {stage: \"${opt:stage, 'test'}\"}", "test-none"),
        ("provider: {stage: '${env:SHOP_STAGE}'}", "live-none"),
        ("useDotenv: ./config", "dev-config"),
        ("useDotenv: [missing, own.env, config]", "dev-own"),
    ] {
        folder.file("serverless.yml", service(top, "${env:SHOP_A, 'none'}-${env:SHOP_B, 'none'}"));
        assert_eq!(imported(&folder, "serverless.yml"), [format!("table {expected} id")], "{top}");
    }
}

#[test]
fn a_fallback_is_evaluated_only_if_it_is_needed() {
    let folder = Folder::new("fallbacks");
    for (name, expected) in [
        (r#"${self:custom.table, "${cf:base.Prefix}-orders"}"#, "own"),
        (r#"${self:custom.none, "${self:service}-orders"}"#, "shop-orders"),
        ("${self:custom.none, ${self:custom.table}}", "own"),
        ("${env:SHOP_A, ${env:SHOP_B}, 'last'}", "last"),
        ("${env:SHOP_A, ${env:SHOP_B, ${self:custom.table}}, 'last'}", "own"),
        ("${env:SHOP_TABLE, null}", "Orders"),
        ("${env:SHOP_TABLE, 'null'}", "null"),
        (r#"!Select [1, !Split [',', "${env:SHOP_TABLES, 'carts,orders'}"]]"#, "orders"),
        (r#"!Sub "${AWS::Partition}-${opt:none, '${AWS::AccountId}'}""#, "aws-000000000000"),
    ] {
        folder.file("serverless.yml", service("custom: {table: own}", name));
        assert_eq!(imported(&folder, "serverless.yml"), [format!("table {expected} id")], "{name}");
    }
    let deep = "${self:".repeat(5_000) + &"}".repeat(5_000);
    assert!(
        refusal(folder.file("serverless.yml", service("", &deep)), "serverless.yml")
            .contains("64 levels")
    );
}

#[test]
fn seeds_have_binary_values_and_a_mistake_in_their_list_is_named() {
    let folder = Folder::new("serverless-seeds");
    folder.file("items.json", r#"[{"id":"1","digest":{"type":"Buffer","data":[1,2,255]}}]"#);
    let seeded = |category: &str| {
        let top = format!("custom: {{dynamodb: {{seed: {{test: {category}}}}}}}");
        folder.file("serverless.yml", service(&top, "orders"))
    };
    let (_, lines, _) = seeded("{sources: [{table: orders, sources: [items.json]}]}")
        .run(&["import", "serverless.yml"]);
    assert!(lines.contains(r#"{"B":"AQL/"}"#), "{lines}");
    assert_eq!(imported(seeded("{sources: []}"), "serverless.yml"), ["table orders id"]);
    for wrong in [
        "[{table: orders, sources: [items.json]}]",
        "{table: orders, source: [items.json]}",
        "{table: orders, sources: [items.json]}",
        "{sources: [{table: orders, sources: items.json}]}",
        "{sources: [{sources: [items.json]}]}",
    ] {
        assert!(refusal(seeded(wrong), "serverless.yml").contains("the seeds of test"), "{wrong}");
    }
}

#[test]
fn a_stack_has_its_own_region_unless_the_environment_names_one() {
    let folder = Folder::new("stack-regions");
    let template = r#"{"Resources":{"Boats":{"Type":"AWS::Serverless::SimpleTable","Properties":{"TableName":{"Ref":"AWS::Region"}}}}}"#;
    let manifest = r#"{"artifacts":{"A":{"environment":"aws://0/eu-west-1","properties":{"templateFile":"A.template.json"}}}}"#;
    folder.file("A.template.json", template).file("manifest.json", manifest);
    folder.file(
        "serverless.yml",
        format!("service: a\nprovider: {{region: eu-west-1}}\nresources: {template}"),
    );
    for (given, region) in [("", "eu-west-1"), ("us-west-2", "us-west-2")] {
        for file in ["A.template.json", "serverless.yml"] {
            let mut import = std::process::Command::new(env!("CARGO_BIN_EXE_ringscope"));
            import
                .args(["import", file])
                .current_dir(&folder.0)
                .env("AWS_REGION", given)
                .env_remove("AWS_DEFAULT_REGION");
            assert!(
                import.output().unwrap().stdout.starts_with(format!("table {region} ").as_bytes()),
                "{file}"
            );
        }
    }
}

#[test]
fn a_list_of_requests_defines_tables_and_a_ttl_in_csv_is_a_number() {
    let folder = Folder::new("definitions");
    let keys = r#""BillingMode":"PAY_PER_REQUEST","AttributeDefinitions":[{"AttributeName":"id","AttributeType":"S"}],"KeySchema":[{"AttributeName":"id","KeyType":"HASH"}]"#;
    folder.file(
        "list.json",
        format!(r#"[{{"TableName":"Boats",{keys}}},{{"TableName":"Passes",{keys}}}]"#),
    );
    folder.file("passes.csv", "id,ends,trips\np1,4102444800,3\n");
    assert_eq!(
        imported(&folder, "list.json passes.csv"),
        ["table Boats id", "table Passes id", "put Passes p1"]
    );
    let properties =
        format!("{{{keys}, TimeToLiveSpecification: {{AttributeName: ends, Enabled: true}}}}");
    folder.file(
        "t.yaml",
        format!("Resources:\n  Passes: {{Type: 'AWS::DynamoDB::Table', Properties: {properties}}}"),
    );
    let lines = folder.run(&["import", "t.yaml", "passes.csv"]).1;
    assert!(
        lines.contains(r#"{"ends":{"N":"4102444800"},"id":{"S":"p1"},"trips":{"S":"3"}}"#),
        "{lines}"
    );
}

#[test]
fn the_csv_of_the_console_keeps_its_types_and_a_column_with_gaps_is_no_key() {
    let folder = Folder::new("console");
    let rows: String =
        (0..30).map(|it| format!("h{},{},{}\n", it / 15, it % 15, "x".repeat(it))).collect();
    for (text, expected) in [
        (
            "id (S),n (N),ok (BOOL),s (NS)\nb,1.234,TRUE,\"{ 1, 2 }\"\n",
            r#""n":{"N":"1.234"},"ok":{"BOOL":true},"s":{"NS":["1","2"]}"#,
        ),
        (
            "id,crew,text\na,[],[]\nb,\"[{\"\"S\"\":\"\"Ann\"\"}]\",[1]\n",
            r#"{"crew":{"L":[]},"id":{"S":"a"},"text":{"S":"[]"}}"#,
        ),
        ("id,force (N)\na,1\n", r#""force (N)":{"S":"1"}"#),
        (&format!("Harbour,Berth,Note\n{rows}"), "put boats h0/0 "),
    ] {
        let (code, lines, complaint) = folder.file("boats.csv", text).run(&["import", "boats.csv"]);
        assert!(code == 0 && lines.contains(expected), "{lines}{complaint}");
    }
}
