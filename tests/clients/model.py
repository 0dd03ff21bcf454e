"""The endpoint against botocore's models of DynamoDB and DynamoDB Streams: inputs, waiters and paginators."""

import json
import re
import tempfile
import unittest
import urllib.error
import urllib.request
from pathlib import Path

import boto3
import botocore.session
from session import Server, create

SOURCES = Path(__file__).parents[2] / "crates/dynamodb/src"
SIGNED = {
    "Authorization": "AWS4-HMAC-SHA256 Credential=any/20260101/us-east-1/dynamodb/aws4_request, "
    "SignedHeaders=host, Signature=0",
    "X-Amz-Date": "20260101T000000Z",
    "Content-Type": "application/x-amz-json-1.0",
}

# The operations of global tables version 2017.11.29. AWS creates none any longer, so they read only a name.
LEGACY = re.compile(r"(Create|Describe|List|Update)GlobalTable")


def members(shape, wrap=lambda value: value, path=(), above=()):
    """Yields the path of each member inside a shape, and a function that puts a value there."""
    if shape.type_name == "list":
        yield from members(shape.member, lambda value: wrap([value]), path, above)
    elif shape.type_name == "map":
        yield from members(shape.value, lambda value: wrap({"name": value}), path, above)
    elif shape.type_name == "structure" and shape.name not in above:
        for name, member in shape.members.items():
            inside = lambda value, name=name: wrap({name: value})
            yield (*path, name), member, inside
            yield from members(member, inside, (*path, name), (*above, shape.name))


def inputs():
    """Yields the target of each operation with each member of its input, at any depth."""
    for service in ("dynamodb", "dynamodbstreams"):
        model = botocore.session.get_session().get_service_model(service)
        for name in model.operation_names:
            target = f"{model.metadata['targetPrefix']}.{name}"
            for path, shape, wrap in members(model.operation_model(name).input_shape, path=(name,)):
                if not LEGACY.match(name):
                    yield target, path, shape, wrap


class Model(unittest.TestCase):
    maxDiff = None

    def serve(self, *options):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.bucket = Path(folder.name) / "archive"
        self.bucket.mkdir()
        self.server = Server(folder.name + "/state", "--exports", folder.name, *options)
        self.addCleanup(self.server.end)
        return boto3.client("dynamodb", **self.server.settings())

    def error(self, target, body):
        """The body of the error that a request gets; empty if it succeeds."""
        headers = {**SIGNED, "X-Amz-Target": target}
        request = urllib.request.Request(self.server.endpoint, json.dumps(body).encode(), headers)
        try:
            urllib.request.urlopen(request).close()
            return ""
        except urllib.error.HTTPError as error:
            with error:
                return error.read().decode()

    def test_every_operation_is_known(self):
        self.serve()
        for service in ("dynamodb", "dynamodbstreams"):
            model = botocore.session.get_session().get_service_model(service)
            for name in model.operation_names:
                error = self.error(f"{model.metadata['targetPrefix']}.{name}", {})
                self.assertNotRegex(error, "UnknownOperationException|InternalServerError", name)

    def test_every_member_of_every_input_is_parsed(self):
        """A member that the endpoint does not know can have any type. One that it parses cannot."""
        self.serve()
        unparsed, count = [], 0
        for target, path, shape, wrap in inputs():
            count += 1
            wrong = {"a": {}} if shape.type_name == "list" else [[]]
            error = self.error(target, wrap(wrong))
            if "#SerializationException" not in error or error == self.error(target, wrap(None)):
                unparsed.append(".".join(path))
        self.assertEqual(unparsed, [])
        self.assertGreater(count, 800)

    def test_every_member_of_every_input_is_used(self):
        """Operations read members by their names. A name that only the lists of types have is never read."""
        aside = {"inputs", "tests", "tests.rs"}
        files = (it for it in SOURCES.rglob("*.rs") if aside.isdisjoint(it.relative_to(SOURCES).parts))
        code = "".join(it.read_text().split("#[cfg(test)]\nmod tests {")[0] for it in files)
        unused = {path[-1] for _, path, _, _ in inputs() if f'"{path[-1]}"' not in code}
        self.assertEqual(unused, set())

    def test_every_waiter_ends(self):
        client = self.serve("--lifecycle", "aws")
        waited = set()

        def wait(name, **request):
            client.get_waiter(name).wait(**request, WaiterConfig={"Delay": 0.1, "MaxAttempts": 300})
            waited.add(name)

        def new(name):
            return dict(
                TableName=name,
                BillingMode="PAY_PER_REQUEST",
                AttributeDefinitions=[{"AttributeName": "id", "AttributeType": "S"}],
                KeySchema=[{"AttributeName": "id", "KeyType": "HASH"}],
            )

        table = {"TableName": "Waited"}
        arn = client.create_table(**new("Waited"))["TableDescription"]["TableArn"]
        wait("table_exists", **table)
        client.update_contributor_insights(**table, ContributorInsightsAction="ENABLE")
        wait("contributor_insights_enabled", **table)
        stream = "arn:aws:kinesis:eu-central-1:000000000000:stream/waited"
        client.enable_kinesis_streaming_destination(**table, StreamArn=stream)
        wait("kinesis_streaming_destination_active", **table)
        client.update_continuous_backups(**table, PointInTimeRecoverySpecification={"PointInTimeRecoveryEnabled": True})
        (self.bucket / "in.json").write_text('{"Item":{"id":{"S":"a"}}}\n')
        source = {"S3Bucket": "archive", "S3KeyPrefix": "in.json"}
        export = client.export_table_to_point_in_time(TableArn=arn, S3Bucket="archive")
        imported = client.import_table(
            S3BucketSource=source, InputFormat="DYNAMODB_JSON", TableCreationParameters=new("Copy")
        )
        bulk = client.start_bulk_put_items(
            TableName=arn,
            InputS3Configuration={**source, "InputFormat": "DYNAMODB_JSON"},
            OutputS3Configuration={"S3Bucket": "archive", "OutputType": ["ERROR"]},
        )
        wait("export_completed", ExportArn=export["ExportDescription"]["ExportArn"])
        wait("import_completed", ImportArn=imported["ImportTableDescription"]["ImportArn"])
        wait("bulk_operation_completed", BulkOperationArn=bulk["BulkOperationDescription"]["BulkOperationArn"])
        self.assertEqual(client.scan(**table, ConsistentRead=True)["Items"], [{"id": {"S": "a"}}])
        client.delete_table(**table)
        wait("table_not_exists", **table)
        streams = self.server.streams()
        self.assertEqual(waited, set(client.waiter_names + streams.waiter_names))

    def test_a_table_gets_no_replica_during_a_bulk_operation(self):
        client = self.serve()
        self.server.tell("table Loaded id")
        # At the lowest rate these take a minute and a half.
        (self.bucket / "in.json").write_text('{"Item":{"id":{"S":"a"}}}\n' * 100_000)
        bulk = client.start_bulk_put_items(
            TableName="Loaded",
            MaxWriteRequestUnits=1024,
            InputS3Configuration={"S3Bucket": "archive", "S3KeyPrefix": "in.json", "InputFormat": "DYNAMODB_JSON"},
            OutputS3Configuration={"S3Bucket": "archive", "OutputType": ["ERROR"]},
        )
        with self.assertRaisesRegex(client.exceptions.ResourceInUseException, "ongoing bulk operation"):
            client.update_table(TableName="Loaded", ReplicaUpdates=[{"Create": {"RegionName": "eu-west-1"}}])
        client.cancel_bulk_operation(BulkOperationArn=bulk["BulkOperationDescription"]["BulkOperationArn"])

    def test_every_paginator_ends_with_each_entry_once(self):
        client = self.serve()
        table = create(self.server.connect())
        tags = [{"Key": f"key{number}", "Value": ""} for number in range(23)]
        client.tag_resource(ResourceArn=table.table_arn, Tags=tags)
        for name in ("One", "Two", "Three"):
            self.server.tell(f"table {name} id")
            table.put_item(Item={"iata": name, "state": "WA"})
            client.create_backup(TableName=name, BackupName=name)
            client.start_bulk_put_items(
                TableName=name,
                InputS3Configuration={"S3Bucket": "archive", "S3KeyPrefix": "none", "InputFormat": "DYNAMODB_JSON"},
                OutputS3Configuration={"S3Bucket": "archive", "OutputType": ["ERROR"]},
            )
        self.server.tell("run 1s")
        one = {"PaginationConfig": {"PageSize": 1}}
        in_state = {"state": {"ComparisonOperator": "EQ", "AttributeValueList": [{"S": "WA"}]}}
        requests = {
            "list_backups": (one, "BackupSummaries", 3),
            "list_bulk_operations": (one, "BulkOperationsSummaryList", 3),
            "list_tables": (one, "TableNames", 4),
            "list_tags_of_resource": ({"ResourceArn": table.table_arn}, "Tags", 23),
            "query": ({"TableName": "Airports", "IndexName": "by-state", "KeyConditions": in_state, **one}, "Items", 3),
            "scan": ({"TableName": "Airports", **one}, "Items", 3),
        }
        for name, (request, result, count) in requests.items():
            pages = [page for page, _ in zip(client.get_paginator(name).paginate(**request), range(50))]
            entries = [str(entry) for page in pages for entry in page[result]]
            self.assertEqual((len(entries), len(set(entries))), (count, count), name)
            self.assertLess(len(pages), 50, name)
        clients = (client, self.server.streams())
        paginated = {name for it in clients for name in it.meta.method_to_api_mapping if it.can_paginate(name)}
        self.assertEqual(paginated, set(requests))


if __name__ == "__main__":
    unittest.main()
