"""What `ringscope shake` does when it knows the tests, with pytest. `frameworks.py` has the others."""

import json
import sys
from pathlib import Path
from xml.etree import ElementTree

import pytest
from conftest import ringscope

PYTEST = ["--", sys.executable, "-m", "pytest", "-p", "no:cacheprovider"]
ONLY_REPEATS = "--without=throttle,error,error-after-write"
ROOT = Path(__file__).parents[2]

APP = """
import boto3, os
dynamodb = boto3.resource("dynamodb")
def count(table):
    table.update_item(Key={"id": "a"}, UpdateExpression="ADD n :one", ExpressionAttributeValues={":one": 1})
def store(table):
    table.put_item(Item={"id": "a", "n": 1})
"""
CONFTEST = """
import app, pytest, uuid
def create():
    return app.dynamodb.create_table(
        TableName=uuid.uuid4().hex, BillingMode="PAY_PER_REQUEST", KeySchema=[{"AttributeName": "id", "KeyType": "HASH"}],
        AttributeDefinitions=[{"AttributeName": "id", "AttributeType": "S"}])
table, shared = pytest.fixture(create, name="table"), pytest.fixture(create, name="shared", scope="module")
"""
# Its own read is eventually consistent.
TEST = """
def test_{0}{1}(table):
    app.{0}(table)
    assert table.get_item(Key={{"id": "a"}})["Item"]["n"] == 1
"""
COUNTS_TWICE = "lost-response UpdateItem via app.count with ADD n ?"


@pytest.fixture(autouse=True)
def project(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write(app=APP, conftest=CONFTEST)


def write(**files):
    for name, text in files.items():
        Path(f"{name}.py").write_text("import app, os\n" * name.startswith("test_") + text)


def shake(*arguments, **options):
    done = ringscope("shake", "--json", *arguments, **options)
    assert done.stdout, done.stderr
    return done.returncode, json.loads(done.stdout)


def test_one_run_tries_faults_in_all_tests_but_none_in_their_own_reads():
    write(test_it="".join(TEST.format("store", number) for number in range(30)))
    status, report = shake(ONLY_REPEATS, *PYTEST)
    assert (status, report["tests"], report["faults"], report["untried"], report["runs"]) == (0, 30, 30, 0, 3)


def test_an_accepted_report_survives_new_tests_and_is_named_when_it_is_gone():
    write(test_a=TEST.format("count", 1) + TEST.format("store", 1), test_b=TEST.format("count", 2))
    status, report = shake(ONLY_REPEATS, "--junit=shake.xml", *PYTEST, "-x")
    [failure] = report["failures"]
    assert (status, failure["signature"], failure["needs"]) == (1, COUNTS_TWICE, None)
    assert sorted([failure["test"], *failure["other_tests"]]) == ["test_a.py::test_count1", "test_b.py::test_count2"]
    assert failure["faults"][0]["request"] == "UpdateItem, key a, ADD n :one, from app.py:5"
    assert "1 failed, 2 deselected" in Path(failure["output"]).read_text()
    suite = ElementTree.parse("shake.xml").getroot()
    assert [suite.get(it) for it in ["tests", "failures", "errors"]] == ["3", "1", "0"]
    assert failure["test"] in suite.find(f"testcase[@name='{COUNTS_TWICE}']/failure").text

    # As PowerShell saves it.
    accepted = f"# Reason: it is a hit counter.\r\n  {COUNTS_TWICE}\r\nstale-read *\r\n"
    Path("ringscope-accepted.txt").write_bytes(accepted.encode("utf-16"))
    write(test_0=TEST.format("count", 3))
    status, report = shake(ONLY_REPEATS, "--seed=5", *PYTEST, "-n2")
    assert (status, report["failures"], report["obsolete"], report["runs"]) == (0, [], ["stale-read *"], 4)

    write(app=APP.replace('    table.update_item(Key={"id": "a"}, U', '    store(table); table.update_item(Key={"id": "b"}, U'))
    assert shake(ONLY_REPEATS, *PYTEST)[1]["obsolete"] == [COUNTS_TWICE, "stale-read *"]


def test_accept_keeps_the_reasons_of_earlier_reports():
    write(test_it=TEST.format("count", ""))
    Path("known").write_text("# Reason: by design.\nstale-index *")
    assert shake(ONLY_REPEATS, "--accept", "--accepted=known", *PYTEST)[0] == 0
    text = Path("known").read_text()
    assert text.startswith("# Reason: by design.\nstale-index *\n\n# UpdateItem on ")
    assert text.endswith(f"# Test: test_it.py::test_count\n# Reason:\n{COUNTS_TWICE}\n")
    assert "cannot read missing" in ringscope("shake", "--accepted=missing", *PYTEST).stderr


def test_a_test_that_needs_an_earlier_one_is_repeated_with_its_file():
    steps = """
def test_act(shared): app.count(shared)
def test_check(shared): assert shared.get_item(Key={"id": "a"})["Item"]["n"] == 1
"""
    write(test_steps=steps, test_other=TEST.format("store", ""))
    [failure] = shake(ONLY_REPEATS, *PYTEST)[1]["failures"]
    assert (failure["confirmed"], failure["test"], failure["needs"]) == (True, "test_steps.py::test_check", "test_steps.py")
    assert "1 failed, 1 passed, 1 deselected" in Path(failure["output"]).read_text()


WRAPPED = """
def load(table): return table.get_item(Key={"id": "a"}).get("Item")
def greet(table): store(table); return load(table)
def redeem(table): return 0 if load(table) else store(table) or 10
"""


def test_an_accepted_report_hides_no_other_caller_of_a_wrapper():
    check = "def test_check(table): app.store(table); assert app.load(table)\ndef test_greet(table): assert app.greet(table)\n"
    write(app=APP + WRAPPED, test_a=check)
    greets, redeems = (f"stale-read GetItem via app.{it} > app.load" for it in ["greet", "redeem"])
    assert [it["signature"] for it in shake(ONLY_REPEATS, "--accept", *PYTEST)[1]["failures"]] == [greets]
    write(test_b="def test_redeem(table): assert app.redeem(table) + app.redeem(table) == 10")
    assert [it["signature"] for it in shake(ONLY_REPEATS, *PYTEST)[1]["failures"]] == [redeems]
    Path("ringscope-accepted.txt").write_text(former := "stale-read GetItem in app.load")
    status, report = shake(ONLY_REPEATS, *PYTEST)
    assert (status, report["covered"], report["obsolete"]) == (0, {former: [greets, redeems]}, [])


def test_a_failed_condition_is_one_cause_whatever_the_update():
    change = """
def change(table, name):
    table.update_item(Key={"id": "a"}, UpdateExpression=f"ADD {name} :one", ConditionExpression="attribute_not_exists(id)", ExpressionAttributeValues={":one": 1})
"""
    write(app=APP + change, test_it="".join(f"def test_{it}(table): app.change(table, '{it}')\n" for it in "ab"))
    Path("ringscope-accepted.txt").write_text("lost-response UpdateItem via app.change if attribute_not_exists(id)")
    status, report = shake(ONLY_REPEATS, *PYTEST)
    assert (status, report["failures"], report["obsolete"]) == (0, [], [])


def test_an_unread_page_gets_a_note_and_a_teardown_of_unittest_no_fault():
    reads = """
def first(table): return table.scan(ConsistentRead=True)
def some(table): return table.scan(ConsistentRead=True, Limit=5)
def every(table): return list(table.meta.client.get_paginator("scan").paginate(TableName=table.name, ConsistentRead=True))
"""
    test = """
import conftest, unittest
class Test(unittest.TestCase):
    def test_it(self): self.table = conftest.create(); [it(self.table) for it in (app.store, app.first, app.some, app.every)]
    def tearDown(self): app.count(self.table); assert app.some(self.table)["Items"][0]["n"] == 2
"""
    write(app=APP + reads, test_it=test)
    status, report = shake(ONLY_REPEATS, *PYTEST)
    assert (status, list(report["notes"])) == (0, ["short-page Scan via app.first"])


def test_a_test_that_ends_its_process_is_named():
    crash = 'def test_crash(table):\n    app.count(table)\n    if table.scan()["Items"][0]["n"] > 1: os._exit(1)\n'
    write(test_it=crash + TEST.format("store", ""))
    _, report = shake(ONLY_REPEATS, *PYTEST)
    assert ([it["test"] for it in report["failures"]], report["untried"]) == (["test_it.py::test_crash"], 0)


def test_the_package_attaches_shake_if_the_command_has_its_own_python_path():
    write(test_it=TEST.format("store", ""))
    command = ["--", "env", f"PYTHONPATH={ROOT / 'packages/python'}", *PYTEST[1:]]
    assert shake(ONLY_REPEATS, *command, "-p", "ringscope.plugin")[1]["tests"] == 1


def test_the_manuals_recipe_for_testcontainers():
    recipe = (ROOT / "docs/faults.md").read_text().split("```python\n")[1].split("```")[0]
    test = "def test_it(endpoint, table): assert endpoint == app.dynamodb.meta.client.meta.endpoint_url; app.store(table)"
    write(conftest=CONFTEST + recipe, test_it=test)
    assert shake(ONLY_REPEATS, *PYTEST)[1]["result"] == "passed"
