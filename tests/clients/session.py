"""boto3, unmodified, against a cluster whose process is killed in the middle."""

import base64
import gzip
import hashlib
import json
import os
import re
import signal
import subprocess
import tempfile
import threading
import time
import unittest
import urllib.error
import urllib.request
from decimal import Decimal
from pathlib import Path

import boto3
from boto3.dynamodb.conditions import Attr, Key
from botocore.config import Config
from botocore.exceptions import BotoCoreError, ClientError

DATA = Path(__file__).parents[2] / "www/data/airports.json"


def airports():
    """The airports as items, by their codes."""
    data = json.loads(DATA.read_text(), parse_float=Decimal)
    rows = (dict(zip(data["columns"], row)) for row in data["rows"])
    return {row["iata"]: {name: it for name, it in row.items() if it not in (None, "")} for row in rows}

# The tests run once for each protocol.
HAS_LEADERS = os.environ.get("REPLICATION") == "leader"


class Server:
    """A cluster that serves from a file."""

    def __init__(self, state, *options):
        command = [os.environ["RINGSCOPE"], "serve", "--port", "0", "--state", state, *options]
        command += ["--replication", "leader"] if HAS_LEADERS else []
        self.process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
        found = None
        while found is None:
            line = self.process.stdout.readline()
            assert line, "the server ended before it listened"
            found = re.search(r"http:\S+", line)
        self.endpoint = found[0]

    def tell(self, lines):
        url = self.endpoint + "/ringscope"
        return urllib.request.urlopen(url, lines.encode()).read().decode()

    def end(self, by=signal.SIGTERM):
        self.process.send_signal(by)
        self.process.stdout.close()
        return self.process.wait()

    def connect(self, attempts=10):
        return boto3.resource("dynamodb", **self.settings(attempts))

    def streams(self):
        return boto3.client("dynamodbstreams", **self.settings())

    def settings(self, attempts=10):
        return dict(
            endpoint_url=self.endpoint,
            region_name="eu-central-1",
            aws_access_key_id="any",
            aws_secret_access_key="any",
            config=Config(retries={"total_max_attempts": attempts}, max_pool_connections=32),
        )


def create(resource):
    table = resource.create_table(
        TableName="Airports",
        BillingMode="PAY_PER_REQUEST",
        AttributeDefinitions=[{"AttributeName": name, "AttributeType": "S"} for name in ("iata", "state")],
        KeySchema=[{"AttributeName": "iata", "KeyType": "HASH"}],
        GlobalSecondaryIndexes=[
            {
                "IndexName": "by-state",
                "KeySchema": [
                    {"AttributeName": "state", "KeyType": "HASH"},
                    {"AttributeName": "iata", "KeyType": "RANGE"},
                ],
                "Projection": {"ProjectionType": "ALL"},
            }
        ],
    )
    table.wait_until_exists()
    return table


def follow(streams, arn):
    """All records of a stream, from its beginning to now."""
    records = []
    for shard in streams.describe_stream(StreamArn=arn)["StreamDescription"]["Shards"]:
        wanted = dict(StreamArn=arn, ShardId=shard["ShardId"], ShardIteratorType="TRIM_HORIZON")
        iterator = streams.get_shard_iterator(**wanted)["ShardIterator"]
        while iterator:
            page = streams.get_records(ShardIterator=iterator, Limit=100)
            records += page["Records"]
            iterator = page["Records"] and page.get("NextShardIterator")
    return records


def scan(table):
    pages, start = [], {}
    while start is not None:
        page = table.scan(ConsistentRead=True, **start)
        pages += page["Items"]
        start = {"ExclusiveStartKey": page["LastEvaluatedKey"]} if "LastEvaluatedKey" in page else None
    return {item["iata"]: item for item in pages}


class Session(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.state = folder.name + "/state"

    def test_what_was_acknowledged_is_there_after_a_kill(self):
        server = Server(self.state)
        table, model = create(server.connect()), airports()
        with table.batch_writer() as batch:
            for number, airport in enumerate(model.values()):
                if number == len(model) // 2:
                    server.tell("crash D")
                batch.put_item(Item=airport)

        server.end(signal.SIGKILL)
        server = Server(self.state)
        table = server.connect().Table("Airports")
        self.assertEqual(scan(table), model)
        # D is still down: the cluster is the very same.
        server.tell("restart D\nrun 20s")

        page = table.query(
            IndexName="by-state",
            KeyConditionExpression=Key("state").eq("AK") & Key("iata").begins_with("A"),
            FilterExpression=Attr("latitude").gt(60),
            ScanIndexForward=False,
        )
        wanted = [it for it in model.values() if it.get("state") == "AK" and it["iata"][0] == "A"]
        wanted = sorted((it["iata"] for it in wanted if it["latitude"] > 60), reverse=True)
        self.assertEqual([it["iata"] for it in page["Items"]], wanted)
        with self.assertRaises(ClientError) as caught:
            table.delete_item(Key={"iata": "SEA"}, ConditionExpression=Attr("state").eq("OR"))
        self.assertEqual(caught.exception.response["Error"]["Code"], "ConditionalCheckFailedException")

        self.assertEqual(server.end(), 0)
        server = Server(self.state)
        self.assertEqual(scan(server.connect().Table("Airports")), model)
        server.end()

    def test_every_answer_is_right_while_a_node_crashes_and_comes_back(self):
        server = Server(self.state)
        resource, model = server.connect(), airports()
        client, table = resource.meta.client, create(resource)
        with table.batch_writer() as batch:
            for number, airport in enumerate(model.values()):
                if number == 1000:
                    server.tell("crash B")
                batch.put_item(Item=airport)
        self.assertEqual(scan(table), model)

        wanted = Key("state").eq("HI") & Key("iata").between("A", "L")
        hawaii = [iata for iata, it in model.items() if it.get("state") == "HI" and "A" <= iata <= "L"]
        server.tell("run 20s")
        found = table.query(IndexName="by-state", KeyConditionExpression=wanted)["Items"]
        self.assertEqual(found, [model[iata] for iata in sorted(hawaii)])

        for iata in hawaii:
            answer = table.update_item(
                Key={"iata": iata},
                UpdateExpression="SET gates = :gates REMOVE country",
                ExpressionAttributeValues={":gates": {"A", "B"}},
                ConditionExpression=Attr("state").eq("HI"),
                ReturnValues="ALL_NEW",
            )
            model[iata] = {**model[iata], "gates": {"A", "B"}}
            model[iata].pop("country", None)
            self.assertEqual(answer["Attributes"], model[iata])

        def rename(iata, old, new):
            return dict(
                TableName="Airports",
                Key={"iata": iata},
                UpdateExpression="SET city = :new",
                ConditionExpression="city = :old",
                ExpressionAttributeValues={":old": old, ":new": new},
            )

        # Two cities change their names at once; where one condition is false, neither does.
        swap = lambda a, b: [{"Update": rename("SEA", *a)}, {"Update": rename("SFO", *b)}]
        seattle, san_francisco = model["SEA"]["city"], model["SFO"]["city"]
        client.transact_write_items(TransactItems=swap((seattle, "S"), (san_francisco, "F")))
        model["SEA"]["city"], model["SFO"]["city"] = "S", "F"
        with self.assertRaises(client.exceptions.TransactionCanceledException) as caught:
            client.transact_write_items(TransactItems=swap(("S", seattle), ("Atlantis", "F")))
        reasons = caught.exception.response["CancellationReasons"]
        self.assertEqual([it["Code"] for it in reasons], ["None", "ConditionalCheckFailed"])
        server.tell("restart B")
        self.assertEqual(scan(table), model)

        # The airports of one state expire, those of another are deleted.
        client.update_time_to_live(
            TableName="Airports", TimeToLiveSpecification={"Enabled": True, "AttributeName": "closes"}
        )
        closes = int(time.time()) + 60
        for airport in [it for it in model.values() if it.get("state") == "WA"]:
            table.put_item(Item={**airport, "closes": closes})
            del model[airport["iata"]]
        server.tell("run 90s")
        with table.batch_writer() as batch:
            for iata in [iata for iata, it in model.items() if it.get("state") == "CA"]:
                batch.delete_item(Key={"iata": iata})
                del model[iata]
        self.assertEqual(scan(table), model)
        table.delete()
        table.wait_until_not_exists()
        self.assertEqual(server.end(), 0)

    def test_tables_take_their_time_if_that_is_wanted(self):
        server = Server(self.state, "--lifecycle", "aws")
        client = boto3.client("dynamodb", **server.settings())
        table = dict(TableName="Slow")
        key = dict(AttributeName="id", KeyType="HASH")
        definition = dict(AttributeName="id", AttributeType="S")
        create = dict(table, BillingMode="PAY_PER_REQUEST", KeySchema=[key], AttributeDefinitions=[definition])

        def status():
            return client.describe_table(**table)["Table"]["TableStatus"]

        def refused(error, call, **wanted):
            with self.assertRaises(error) as caught:
                call(**table, **wanted)
            return str(caught.exception)

        client.create_table(**create)
        self.assertEqual(status(), "CREATING")
        refused(client.exceptions.ResourceNotFoundException, client.get_item, Key={"id": {"S": "a"}})
        told = refused(client.exceptions.ResourceInUseException, client.delete_table)
        self.assertIn("Table is being created: Slow", told)
        server.tell("run 3s")
        self.assertEqual(status(), "ACTIVE")
        client.put_item(**table, Item={"id": {"S": "a"}})
        client.update_table(**table, DeletionProtectionEnabled=False)
        self.assertEqual(status(), "UPDATING")
        client.get_item(**table, Key={"id": {"S": "a"}})
        server.tell("run 3s")
        client.delete_table(**table)
        self.assertEqual(status(), "DELETING")
        told = refused(client.exceptions.ResourceInUseException, client.delete_table)
        self.assertIn("Table is being deleted: Slow", told)
        server.tell("run 3s")
        refused(client.exceptions.ResourceNotFoundException, client.describe_table)
        client.create_table(**create)
        self.assertEqual(server.end(), 0)

    def test_settings_of_tables_have_the_waiting_times_of_aws(self):
        server = Server(self.state, "--lifecycle", "aws")
        client = boto3.client("dynamodb", **server.settings())
        key = [{"AttributeName": "id", "KeyType": "HASH"}]
        definitions = [{"AttributeName": "id", "AttributeType": "S"}]

        def units(count):
            return {"ProvisionedThroughput": {"ReadCapacityUnits": count, "WriteCapacityUnits": count}}

        def update(**settings):
            client.update_table(TableName="Slow", **settings)
            server.tell("run 3s")

        def read_units():
            return client.describe_table(TableName="Slow")["Table"]["ProvisionedThroughput"]["ReadCapacityUnits"]

        def set_ttl(is_on):
            ttl = {"Enabled": is_on, "AttributeName": "gone"}
            client.update_time_to_live(TableName="Slow", TimeToLiveSpecification=ttl)

        client.create_table(TableName="Slow", KeySchema=key, AttributeDefinitions=definitions, **units(5))
        server.tell("run 3s")
        client.update_table(TableName="Slow", **units(7))
        self.assertEqual(read_units(), 5)
        server.tell("run 3s")
        self.assertEqual(read_units(), 7)

        set_ttl(True)
        with self.assertRaisesRegex(client.exceptions.ClientError, "modified multiple times"):
            set_ttl(False)
        server.tell("run 1h")
        set_ttl(False)

        for _ in range(4):
            update(BillingMode="PAY_PER_REQUEST")
            update(BillingMode="PROVISIONED", **units(5))
        with self.assertRaisesRegex(client.exceptions.ClientError, "LimitExceededException.*PayPerRequest"):
            update(BillingMode="PAY_PER_REQUEST")
        server.tell("run 1d")
        update(BillingMode="PAY_PER_REQUEST")
        self.assertEqual(server.end(), 0)

    def test_each_test_of_a_suite_begins_with_the_same_tables(self):
        server = Server(self.state)
        table = create(server.connect())
        self.assertTrue(table.table_arn.startswith("arn:aws:dynamodb:eu-central-1:"), table.table_arn)
        table.put_item(Item={"iata": "SEA"})
        server.tell("snapshot clean")
        for code in ("DEN", "JFK"):
            table.put_item(Item={"iata": code})
            server.tell("crash B\nrestore clean")
            self.assertEqual(set(scan(table)), {"SEA"})
        server.tell("reset")
        self.assertEqual(list(server.connect().tables.all()), [])
        self.assertEqual(server.end(), 0)

    def test_a_stream_has_every_change_after_a_crash_and_a_kill(self):
        server = Server(self.state)
        table = server.connect().create_table(
            TableName="Visits",
            BillingMode="PAY_PER_REQUEST",
            AttributeDefinitions=[{"AttributeName": "iata", "AttributeType": "S"}],
            KeySchema=[{"AttributeName": "iata", "KeyType": "HASH"}],
            StreamSpecification={"StreamEnabled": True, "StreamViewType": "NEW_IMAGE"},
        )
        arn = table.latest_stream_arn
        for number in range(300):
            if number == 100:
                server.tell("crash B")
            table.put_item(Item={"iata": "SEA" if number % 2 else "ZRH", "visits": number})
        server.end(signal.SIGKILL)

        server = Server(self.state)
        told = [it["dynamodb"]["NewImage"] for it in follow(server.streams(), arn)]
        self.assertEqual([int(item["visits"]["N"]) for item in told], list(range(300)))
        server.end()

    def test_a_table_leaves_a_backup_and_its_stream_behind(self):
        server = Server(self.state)
        client = boto3.client("dynamodb", **server.settings())
        kinesis = "arn:aws:kinesis:eu-central-1:123456789012:stream/visits"
        visits = dict(TableName="Visits")
        table = client.create_table(
            **visits,
            BillingMode="PAY_PER_REQUEST",
            AttributeDefinitions=[{"AttributeName": "iata", "AttributeType": "S"}],
            KeySchema=[{"AttributeName": "iata", "KeyType": "HASH"}],
            StreamSpecification={"StreamEnabled": True, "StreamViewType": "KEYS_ONLY"},
        )["TableDescription"]
        arn, stream = table["TableArn"], table["LatestStreamArn"]
        statement = dict(Effect="Allow", Principal="*", Action="dynamodb:GetItem", Resource=arn)
        policy = json.dumps(dict(Version="2012-10-17", Statement=[statement]))
        revision = client.put_resource_policy(ResourceArn=arn, Policy=policy)["RevisionId"]
        client.update_contributor_insights(**visits, ContributorInsightsAction="ENABLE")
        client.enable_kinesis_streaming_destination(**visits, StreamArn=kinesis)
        recovery = {"PointInTimeRecoveryEnabled": True}
        client.update_continuous_backups(**visits, PointInTimeRecoverySpecification=recovery)
        client.put_item(**visits, Item={"iata": {"S": "SEA"}})
        server.end(signal.SIGKILL)

        server = Server(self.state)
        client = boto3.client("dynamodb", **server.settings())
        found = client.get_resource_policy(ResourceArn=arn)
        self.assertEqual((json.loads(found["Policy"]), found["RevisionId"]), (json.loads(policy), revision))
        insights = client.describe_contributor_insights(**visits)
        self.assertEqual(insights["ContributorInsightsStatus"], "ENABLED")
        destinations = client.describe_kinesis_streaming_destination(**visits)
        self.assertEqual(destinations["KinesisDataStreamDestinations"][0]["StreamArn"], kinesis)
        client.delete_table(**visits)
        server.end(signal.SIGKILL)

        server = Server(self.state)
        client = boto3.client("dynamodb", **server.settings())
        self.assertEqual(client.list_backups()["BackupSummaries"], [])
        backup = client.list_backups(BackupType="SYSTEM")["BackupSummaries"][0]
        self.assertEqual(backup["BackupName"], "Visits$DeletedTableBackup")
        client.restore_table_from_backup(TargetTableName="Again", BackupArn=backup["BackupArn"])
        client.get_waiter("table_exists").wait(TableName="Again", WaiterConfig={"Delay": 1})
        self.assertEqual(client.scan(TableName="Again", ConsistentRead=True)["Items"], [{"iata": {"S": "SEA"}}])
        told = [it["dynamodb"]["Keys"] for it in follow(server.streams(), stream)]
        self.assertEqual(told, [{"iata": {"S": "SEA"}}])
        server.end()

    def test_a_table_is_exported_to_a_bucket_and_imported_again(self):
        buckets = Path(self.state).parent / "buckets"
        (buckets / "archive").mkdir(parents=True)
        server = Server(self.state, "--exports", str(buckets))
        client, model = boto3.client("dynamodb", **server.settings()), airports()
        table = create(server.connect())
        recovery = {"PointInTimeRecoveryEnabled": True}
        client.update_continuous_backups(TableName="Airports", PointInTimeRecoverySpecification=recovery)
        with table.batch_writer() as batch:
            for airport in model.values():
                batch.put_item(Item=airport)

        def finished(describe, member, **arn):
            """Polls as programs do on AWS."""
            while (found := describe(**arn)[member])[member[:6] + "Status"] == "IN_PROGRESS":
                time.sleep(0.05)
            return found

        begun = client.export_table_to_point_in_time(TableArn=table.table_arn, S3Bucket="archive", S3Prefix="daily")
        arn = begun["ExportDescription"]["ExportArn"]
        export = finished(client.describe_export, "ExportDescription", ExportArn=arn)
        self.assertEqual((export["ExportStatus"], export["ItemCount"]), ("COMPLETED", len(model)))
        summary = json.loads((buckets / "archive" / export["ExportManifest"]).read_text())
        self.assertEqual((summary["exportArn"], summary["tableArn"]), (arn, table.table_arn))
        lines = (buckets / "archive" / summary["manifestFilesS3Key"]).read_text().splitlines()
        count = 0
        for entry in map(json.loads, lines):
            packed = (buckets / "archive" / entry["dataFileS3Key"]).read_bytes()
            self.assertEqual(base64.b64encode(hashlib.md5(packed).digest()).decode(), entry["md5Checksum"])
            items = [json.loads(line)["Item"] for line in gzip.decompress(packed).splitlines()]
            self.assertEqual(len(items), entry["itemCount"])
            count += len(items)
        self.assertEqual(count, len(model))

        parameters = dict(
            TableName="Again",
            BillingMode="PAY_PER_REQUEST",
            AttributeDefinitions=[{"AttributeName": "iata", "AttributeType": "S"}],
            KeySchema=[{"AttributeName": "iata", "KeyType": "HASH"}],
        )
        data = str(Path(export["ExportManifest"]).parent / "data") + "/"
        wanted = dict(
            S3BucketSource={"S3Bucket": "archive", "S3KeyPrefix": data},
            InputFormat="DYNAMODB_JSON",
            InputCompressionType="GZIP",
            TableCreationParameters=parameters,
        )
        begun = client.import_table(**wanted)["ImportTableDescription"]
        done = finished(client.describe_import, "ImportTableDescription", ImportArn=begun["ImportArn"])
        self.assertEqual((done["ImportStatus"], done["ImportedItemCount"]), ("COMPLETED", len(model)))
        self.assertEqual(scan(server.connect().Table("Again")), model)
        with self.assertRaises(client.exceptions.ResourceInUseException):
            client.import_table(**wanted)
        server.end(signal.SIGKILL)

        server = Server(self.state, "--exports", str(buckets))
        client = boto3.client("dynamodb", **server.settings())
        self.assertEqual([it["ImportArn"] for it in client.list_imports()["ImportSummaryList"]], [begun["ImportArn"]])
        self.assertEqual([it["ExportArn"] for it in client.list_exports()["ExportSummaries"]], [arn])
        self.assertEqual(scan(server.connect().Table("Again")), model)
        server.end()

        server = Server(self.state)
        with self.assertRaises(ClientError) as caught:
            boto3.client("dynamodb", **server.settings()).import_table(**wanted)
        self.assertIn("ringscope serve --exports", str(caught.exception))
        server.end()

    def test_a_kill_among_many_writers_loses_nothing_that_was_acknowledged(self):
        server = Server(self.state)
        create(server.connect())
        asked, known = [0] * 16, [0] * 16

        def add(number):
            table = server.connect(attempts=1).Table("Airports")
            try:
                while True:
                    asked[number] += 1
                    table.update_item(
                        Key={"iata": "SUM"},
                        UpdateExpression="ADD visits :one",
                        ExpressionAttributeValues={":one": 1},
                    )
                    known[number] += 1
            except (BotoCoreError, ClientError):
                pass

        writers = [threading.Thread(target=add, args=(number,)) for number in range(16)]
        for writer in writers:
            writer.start()
        while sum(known) < 400:
            pass
        server.end(signal.SIGKILL)
        for writer in writers:
            writer.join()

        server = Server(self.state)
        item = server.connect().Table("Airports").get_item(Key={"iata": "SUM"}, ConsistentRead=True)["Item"]
        self.assertGreaterEqual(item["visits"], sum(known))
        self.assertLessEqual(item["visits"], sum(asked))
        server.end()

    def test_vectors_are_searched_after_a_kill_and_a_crash(self):
        server = Server(self.state)
        client = boto3.client("dynamodb", **server.settings())
        client.create_table(
            TableName="Places",
            BillingMode="PAY_PER_REQUEST",
            AttributeDefinitions=[{"AttributeName": name, "AttributeType": "S"} for name in ("iata", "state")],
            KeySchema=[{"AttributeName": "iata", "KeyType": "HASH"}],
            VectorIndexes=[
                {
                    "IndexName": "near",
                    "VectorAttribute": {"AttributeName": "place"},
                    "SearchSchema": [{"AttributeName": "state", "SearchSchemaElementType": "INLINE_FILTER"}],
                    "Projection": {"ProjectionType": "KEYS_ONLY"},
                    "Dimensions": 2,
                    "DistanceFunction": "EUCLIDEAN",
                }
            ],
        )
        table = server.connect().Table("Places")
        for iata, state, place in [("SEA", "WA", [47, -122]), ("GEG", "WA", [47, -117]), ("PDX", "OR", [45, -122])]:
            table.put_item(Item={"iata": iata, "state": state, "place": place})
        with self.assertRaisesRegex(ClientError, "Invalid size for parameter place, Expected: 2, Actual: 1"):
            table.put_item(Item={"iata": "SFO", "place": [37]})
        server.tell("run 1s")

        server.end(signal.SIGKILL)
        server = Server(self.state)
        server.tell("crash B")
        client = boto3.client("dynamodb", **server.settings())

        def nearest(**more):
            vector = [{"N": "47"}, {"N": "-122"}]
            found = client.search_vectors(TableName="Places", IndexName="near", SearchVector=vector, TopK=2, **more)
            return [(result["Item"]["iata"]["S"], result["Score"]) for result in found["SearchResults"]]

        self.assertEqual(nearest(), [("SEA", 0.0), ("PDX", 2.0)])
        in_washington = nearest(
            SearchConditionExpression="#state = :state",
            ExpressionAttributeNames={"#state": "state"},
            ExpressionAttributeValues={":state": {"S": "WA"}},
        )
        self.assertEqual(in_washington, [("SEA", 0.0), ("GEG", 5.0)])
        server.end()

    def test_changes_reach_a_kinesis_destination_through_crashes_and_a_kill(self):
        folder = Path(self.state).parent / "changes"
        server = Server(self.state, "--kinesis", folder)
        table = create(server.connect())
        client = table.meta.client
        named = dict(TableName="Airports", StreamArn="arn:aws:kinesis:eu-central-1:000000000000:stream/airports")

        def delivered(count):
            """The records, once there are so many. One that a kill has repeated counts once."""
            for _ in range(400):
                file = folder / "airports.jsonl"
                lines = file.read_text().split("\n")[:-1] if file.exists() else []
                records = list({it["eventID"]: it for it in map(json.loads, lines)}.values())
                if len(records) >= count:
                    break
                time.sleep(0.05)
            self.assertEqual(len(records), count, records)
            return records

        def recovery():
            found = client.describe_continuous_backups(TableName="Airports")["ContinuousBackupsDescription"]
            return found["PointInTimeRecoveryDescription"]["PointInTimeRecoveryStatus"]

        table.put_item(Item={"iata": "SEA", "gates": 1})
        client.enable_kinesis_streaming_destination(**named)
        table.put_item(Item={"iata": "SEA", "gates": 2})
        (first,) = delivered(1)
        self.assertAlmostEqual(first["dynamodb"].pop("ApproximateCreationDateTime") / 1e3, time.time(), delta=30)
        self.assertRegex(first.pop("eventID"), r"^[0-9a-f-]{36}$")
        key = {"iata": {"S": "SEA"}}
        images = {"NewImage": {**key, "gates": {"N": "2"}}, "OldImage": {**key, "gates": {"N": "1"}}}
        expected = dict(awsRegion="eu-central-1", eventName="MODIFY", userIdentity=None, tableName="Airports")
        expected.update(recordFormat="application/json", eventSource="aws:dynamodb")
        self.assertEqual(first, {**expected, "dynamodb": {"Keys": key, **images, "SizeBytes": 35}})
        self.assertEqual(recovery(), "DISABLED")
        with self.assertRaisesRegex(ClientError, "PointInTimeRecoveryUnavailable"):
            client.restore_table_to_point_in_time(
                SourceTableName="Airports", TargetTableName="Copy", UseLatestRestorableTime=True
            )

        server.tell("crash B")
        for gates in range(3, 23):
            table.put_item(Item={"iata": "SEA", "gates": gates})
        server.end(signal.SIGKILL)
        server = Server(self.state, "--kinesis", folder)
        table = server.connect().Table("Airports")
        client = table.meta.client
        gates = [int(it["dynamodb"]["NewImage"]["gates"]["N"]) for it in delivered(21)]
        self.assertEqual(gates, list(range(2, 23)))

        for is_on in (True, False):
            table.put_item(Item={"iata": "PDX", "on": is_on})
            wanted = {"PointInTimeRecoveryEnabled": is_on}
            client.update_continuous_backups(TableName="Airports", PointInTimeRecoverySpecification=wanted)
            self.assertEqual(recovery(), "ENABLED" if is_on else "DISABLED")
        precise = {"ApproximateCreationDateTimePrecision": "MICROSECOND"}
        client.update_kinesis_streaming_destination(**named, UpdateKinesisStreamingConfiguration=precise)
        expiry = {"Enabled": True, "AttributeName": "gone"}
        client.update_time_to_live(TableName="Airports", TimeToLiveSpecification=expiry)
        gone = int(time.time()) + 600
        table.put_item(Item={"iata": "GEG", "gone": gone})
        server.tell("run 1h")
        expired = delivered(25)[-1]
        self.assertEqual(expired["userIdentity"], {"type": "Service", "principalId": "dynamodb.amazonaws.com"})
        # The record has the date of the deletion, which follows the expiry within seconds of cluster time.
        self.assertIn(expired["dynamodb"]["ApproximateCreationDateTime"] // 1_000_000, range(gone, gone + 5))
        self.assertEqual(expired["dynamodb"]["ApproximateCreationDateTimePrecision"], "MICROSECOND")

        table.delete_item(Key={"iata": "SEA"})
        client.disable_kinesis_streaming_destination(**named)
        table.put_item(Item={"iata": "OFF"})
        client.enable_kinesis_streaming_destination(**named)
        table.put_item(Item={"iata": "LAST"})
        table.delete()
        self.assertEqual(client.list_backups(BackupType="ALL")["BackupSummaries"], [])
        server.end()
        last = [(it["eventName"], it["dynamodb"]["Keys"]["iata"]["S"]) for it in delivered(27)[-2:]]
        self.assertEqual(last, [("REMOVE", "SEA"), ("INSERT", "LAST")])

    def test_contributor_insights_show_the_most_accessed_and_throttled_keys(self):
        server = Server(self.state, "--throttle")
        table = create(server.connect(attempts=1))
        client = table.meta.client
        with self.assertRaises(urllib.error.HTTPError) as refused:
            server.tell("insights Airports")
        self.assertIn("not enabled for Airports", refused.exception.read().decode())
        for index in ({}, {"IndexName": "by-state"}):
            client.update_contributor_insights(TableName="Airports", ContributorInsightsAction="ENABLE", **index)
        table.put_item(Item={"iata": "SEA", "state": "WA"})
        for _ in range(5):
            table.get_item(Key={"iata": "SEA"})
        client.transact_write_items(TransactItems=[{"Put": {"TableName": "Airports", "Item": {"iata": "P\nDX"}}}])
        table.update_item(Key={"iata": "SEA"}, AttributeUpdates={"state": {"Value": "OR"}})
        table.query(IndexName="by-state", KeyConditionExpression=Key("state").eq("OR"))
        scan(table)
        server.tell("get Airports SEA")
        report = [" ".join(line.split()) for line in server.tell("insights").splitlines()]
        expected = [
            "Airports: most accessed partition keys, in throughput units",
            '8.5 "SEA"',
            r'6 "P\nDX"',
            "Airports: most throttled partition keys: none",
            "Airports/by-state: most accessed partition keys, in throughput units",
            '6 "WA"',
            '3.5 "OR"',
            "Airports/by-state: most accessed partition and sort keys, in throughput units",
            '6 "WA", "SEA"',
            '3 "OR", "SEA"',
            "Airports/by-state: most throttled partition keys: none",
        ]
        self.assertEqual(report, expected)

        units = {"ProvisionedThroughput": {"ReadCapacityUnits": 1, "WriteCapacityUnits": 1}}
        of_index = [{"Update": {"IndexName": "by-state", **units}}]
        table.update(BillingMode="PROVISIONED", GlobalSecondaryIndexUpdates=of_index, **units)
        client.update_contributor_insights(
            TableName="Airports", ContributorInsightsAction="ENABLE", ContributorInsightsMode="THROTTLED_KEYS"
        )
        throttled = 0
        for _ in range(12):
            try:
                table.put_item(Item={"iata": "HOT", "text": "x" * 300_000})
            except client.exceptions.ProvisionedThroughputExceededException:
                throttled += 1
        expected = f'Airports: most throttled partition keys, in requests\n{throttled:>10}  "HOT"\n'
        self.assertEqual(server.tell("insights Airports"), expected)
        server.end()

    def test_a_global_table_catches_up_after_an_isolation_and_a_kill(self):
        def client(region):
            return boto3.client("dynamodb", **{**server.settings(), "region_name": region})

        def name_in(region):
            item = client(region).get_item(TableName="Airports", Key={"iata": {"S": "DUB"}}, ConsistentRead=True)
            return item["Item"]["name"]["S"]

        def rename(region, name):
            client(region).put_item(TableName="Airports", Item={"iata": {"S": "DUB"}, "name": {"S": name}})

        server = Server(self.state)
        create(server.connect())
        rename("eu-central-1", "Collinstown")
        replica = [{"Create": {"RegionName": "us-west-2"}}]
        client("eu-central-1").update_table(TableName="Airports", ReplicaUpdates=replica)
        client("us-west-2").get_waiter("table_exists").wait(TableName="Airports", WaiterConfig={"Delay": 1})
        others = client("us-west-2").describe_table(TableName="Airports")["Table"]["Replicas"]
        self.assertEqual([it["RegionName"] for it in others], ["eu-central-1"])
        server.tell("isolate us-west-2")
        rename("us-west-2", "Dublin")
        server.end(signal.SIGKILL)

        server = Server(self.state)
        regions = ["eu-central-1", "us-west-2", "us-east-1"]
        self.assertEqual([name_in(region) for region in regions], ["Collinstown", "Dublin", "Collinstown"])
        server.tell("heal\nrun")
        self.assertEqual([name_in(region) for region in regions], ["Dublin"] * 3)
        server.end()

        server = Server(self.state, "--regions", "apart")
        with self.assertRaisesRegex(ClientError, "without --regions apart"):
            client("us-east-1").update_table(TableName="Airports", ReplicaUpdates=replica)
        server.end()


if __name__ == "__main__":
    unittest.main()
