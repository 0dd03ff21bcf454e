"""What test suites need: parallel workers, commands from files, imports, and the way from DynamoDB Local."""

import json
import re
import urllib.request

import boto3
import pytest
from botocore.exceptions import ClientError
from conftest import client_of, create_orders, ids, key, keys, put, ringscope, stored


def tell(server, *arguments, **options):
    return ringscope("tell", "--port", server.endpoint.rsplit(":")[-1], *arguments, **options)


def test_each_access_key_has_a_cluster_that_outlives_the_server(serve):
    server = serve("--keys", "apart")
    for name in ["one", "../two"]:
        create_orders(client_of(server, aws_access_key_id=name))
    assert tell(server, "--key", "one", "reset").returncode == 0
    assert "--key NAME" in tell(server, "reset").stderr
    server.end()
    server = serve("--keys", "apart")
    tables = [client_of(server, aws_access_key_id=name).list_tables()["TableNames"] for name in ["one", "../two"]]
    assert tables == [[], ["Orders"]]


@pytest.mark.parametrize(
    ("service", "operation"),
    [("s3", "list_buckets"), ("sts", "get_caller_identity"), ("sqs", "list_queues"), ("lambda", "list_functions")],
)
def test_another_service_gets_a_400_that_its_client_reads(server, service, operation):
    with pytest.raises(ClientError, match="serves only DynamoDB") as raised:
        getattr(boto3.client(service, **server.settings(3)), operation)()
    about = raised.value.response["ResponseMetadata"]
    assert (about["HTTPStatusCode"], about["RetryAttempts"]) == (400, 0)


def test_tell_reads_standard_input_and_files(server, client, tmp_path):
    (tmp_path / "more notes").write_text(
        "# Notes\r\nput Notes b\r\n---\r\noutput\r\n\r\nput Notes c\r\n", encoding="utf-16"
    )
    (tmp_path / "nodes").write_text("reset\n")
    assert tell(server, input="table Notes id\nput Notes a\n").returncode == 0
    assert tell(server, "more notes", "nodes", "-", input="put Notes d", cwd=tmp_path).returncode == 0
    assert sorted(ids(stored(client, "Notes"))) == ["a", "b", "c", "d"]
    assert "missing.txt: No such file" in tell(server, "missing.txt").stderr


def test_import_loads_an_existing_table_despite_faults(server, client, tmp_path):
    create_orders(client)
    put(client, 100)
    file = tmp_path / "Orders.csv"
    file.write_text("shop,id,total\na,0,9\n" + "".join(f"a,{number},{number}\n" for number in range(60)))
    server.tell("fail any any unprocessed=1 times=2\nfail BatchWriteItem any as=lost-response after=3")
    done = ringscope("import", file, "--to", server.endpoint)
    assert (done.returncode, done.stdout) == (0, "Orders: 61 items written\n"), done.stderr
    assert stored(client) == [key(number) | {"total": number} for number in range(60)] + [key(100)]
    assert (
        "exists with the key shop and id:N" in ringscope("import", file, "--to", server.endpoint, "--key", "id").stderr
    )


def test_import_gives_a_column_the_type_that_it_has_in_the_table(server, client, tmp_path):
    create_orders(client)
    put(client, 1, gate=7)
    file = tmp_path / "Orders.csv"
    file.write_text("shop,id,gate,floor\na,2,30,4\n")
    assert ringscope("import", file, "--to", server.endpoint).returncode == 0
    assert stored(client)[1] == key(2) | {"gate": 30, "floor": "4"}


def test_import_names_the_item_that_the_server_refuses(server, client, tmp_path):
    create_orders(client)
    file = tmp_path / "Orders.jsonl"
    file.write_text("\n".join(map(json.dumps, [key(1), key(2) | {"customer": 7}, key(3)])))
    done = ringscope("import", file, "--to", server.endpoint)
    assert (done.returncode, ids(stored(client))) == (1, [1, 3])
    assert re.search("Orders.jsonl:2: .*customer", done.stderr)


def test_import_reads_an_export_of_data_pipeline(server, client, tmp_path):
    folder = tmp_path / "2026-01-31-08-00-00"
    folder.mkdir()
    inner = {"m": {"s": {"l": [{"nULLValue": True}, {"bOOL": False}]}}}
    item = {"id": {"s": "a"}, "n": {"n": "4"}, "tags": {"sS": ["new"]}, "raw": {"b": "AP8="}, "inner": inner}
    parts = {"6f1c0c7e": json.dumps(item) + "\n", "90d2b1aa": ""}
    entries = [{"url": f"s3://bucket/{folder.name}/{name}", "mandatory": True} for name in parts]
    manifest = json.dumps({"name": "DynamoDB-export", "version": 3, "entries": entries}, indent=1)
    for name, text in (parts | {"manifest": manifest, "_SUCCESS": ""}).items():
        (folder / name).write_text(text)
    done = ringscope("import", folder, "--table", "Stock", "--key", "id", "--to", server.endpoint)
    assert (done.returncode, done.stderr) == (0, "ringscope: created table Stock\n")
    assert stored(client, "Stock") == [
        {"id": "a", "n": 4, "tags": {"new"}, "raw": b"\x00\xff", "inner": {"s": [None, False]}}
    ]


def test_import_reads_the_folders_of_dynamodump(server, client, tmp_path):
    def contents(table):
        description = client.describe_table(TableName=table)["Table"]
        indexes = description["GlobalSecondaryIndexes"] + description["LocalSecondaryIndexes"]
        return [it["KeySchema"] for it in [description, *indexes]], stored(client, table)

    raw, sizes = boto3.client("dynamodb", **server.settings()), {"Orders": 4, "Orders2": 1, "Empty": 0}
    for table, size in sizes.items():
        create_orders(client, table)
        for number in range(size):
            put(client, number, table, customer=table)
        folder = tmp_path / "dump" / table
        (folder / "data").mkdir(parents=True)
        (folder / "schema.json").write_text(json.dumps(raw.describe_table(TableName=table), indent=2, default=str))
        for number, page in enumerate(
            raw.get_paginator("scan").paginate(TableName=table, Limit=2, ConsistentRead=True)
        ):
            (folder / f"data/{number + 1:04}.json").write_text(json.dumps(page, indent=2))
    before = list(map(contents, sizes))
    server.tell("reset")
    done = ringscope("import", tmp_path / "dump", "--to", server.endpoint)
    assert done.returncode == 0, done.stderr
    assert list(map(contents, sizes)) == before
    server.tell("reset")
    tell(server, input=ringscope("import", tmp_path / "dump", "--table", "Orders").stdout)
    assert (client.list_tables()["TableNames"], contents("Orders")) == (["Orders"], before[0])


def test_what_differs_from_dynamodb_local(server, client):
    done = ringscope("serve", "-jar", "DynamoDBLocal.jar", "-sharedDb", "-dbPath", "data")
    assert done.returncode == 2
    assert re.search("-sharedDb is a flag of DynamoDB Local: .*--keys apart.*\n.*-dbPath .*--state FILE", done.stderr)
    assert urllib.request.urlopen(server.endpoint).status == 200
    definitions = [{"AttributeName": name, "AttributeType": "S"} for name in ["id", "unused"]]
    with pytest.raises(ClientError, match="ValidationException"):
        client.create_table(
            TableName="Notes", AttributeDefinitions=definitions, KeySchema=keys("id"), BillingMode="PAY_PER_REQUEST"
        )
