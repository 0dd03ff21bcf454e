"""The plugin for pytest, from its source. `tests/packages/suites.mjs` tests it in the wheel."""

import json
import os
import re
import shutil
import socket
import subprocess
import sys
import time
from pathlib import Path

import pytest
from conftest import ringscope

from examples import FAILING, SHOP, examples

ROOT = Path(__file__).parents[2]
PYTEST = [sys.executable, "-m", "pytest", "-p", "ringscope.plugin", "-p", "no:cacheprovider"]
# It is created on import. No test sends a request by it unless its endpoint is the server.
EARLY_CLIENT = """
import boto3
dynamodb = boto3.client("dynamodb", region_name="us-east-1", aws_access_key_id="any", aws_secret_access_key="any")
def test_it(ringscope):
    assert dynamodb.meta.endpoint_url == ringscope.url
    assert dynamodb.list_tables()["TableNames"] == []
"""


@pytest.fixture(autouse=True)
def project(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PYTHONPATH", str(ROOT / "packages/python"))
    monkeypatch.setenv("RINGSCOPE_PROGRAM", os.environ["RINGSCOPE"])
    monkeypatch.delenv("PYTEST_XDIST_WORKER", raising=False)


def run(*options, **files):
    for name, text in files.items():
        Path(f"{name}.py").write_text(text)
    done = subprocess.run([*PYTEST, *options], capture_output=True, text=True, check=False)
    return done.stdout + done.stderr


def copy_suite():
    shutil.copytree(ROOT / "tests/packages/suite", ".", dirs_exist_ok=True)


@pytest.mark.parametrize("workers", ["0", "2"])
def test_each_test_begins_with_the_state_of_the_set_up(workers):
    copy_suite()
    assert "7 passed" in run("-n", workers)


def test_a_rule_that_a_test_leaves_unused_is_named():
    test = "def test_it(ringscope): ringscope.tell('fail PutItem Mistyped as=error', 'fail any any as=error percent=1')"
    output = run(test_it=test)
    assert "when the test ended: fail PutItem Mistyped as=error" in output and "1 passed, 1 warning" in output


def test_it_does_nothing_until_it_is_used(monkeypatch):
    monkeypatch.setenv("RINGSCOPE_PROGRAM", "missing")
    test = "import os\ndef test_it(): assert 'AWS_ENDPOINT_URL_DYNAMODB' not in os.environ"
    assert "1 passed" in run(test_it=test)


def test_the_set_up_of_a_module_stays_and_that_of_a_test_is_undone():
    test = """
import pytest
@pytest.fixture(scope="module")
def table(ringscope):
    ringscope.tell("table NAME id")
@pytest.mark.parametrize("time", [1, 2])
def test_it(table, time):
    pass
@pytest.fixture(autouse=True)
def item(table, ringscope):
    assert "not found" in ringscope.tell("get NAME a", "put NAME a")
"""
    assert "4 passed" in run(test_a=test.replace("NAME", "First"), test_b=test.replace("NAME", "Second"))


def test_the_users_credentials_are_replaced(monkeypatch):
    for name in ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN", "AWS_PROFILE"]:
        monkeypatch.setenv(name, "own")
    monkeypatch.setenv("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS", "true")
    test = """
import boto3
def test_it(ringscope):
    assert boto3.Session().get_credentials().get_frozen_credentials()[:3] == ("any", "any", None)
    assert boto3.client("dynamodbstreams").meta.endpoint_url == ringscope.url
"""
    assert "1 passed" in run(test_it=test)


def test_a_client_from_before_the_server_is_refused_and_the_advice_works():
    assert re.search("Add `ringscope = true`.*1 error", run(test_it=EARLY_CLIENT), re.DOTALL)
    assert "1 passed" in run("-o", "ringscope=true")
    assert "1 passed" in run("-o", "ringscope=true", "-n", "2")


def test_options_reach_the_server_and_a_wrong_one_is_named():
    test = "def test_it(ringscope): assert ringscope.tell('nodes').count(' up,') == 3"
    assert "1 passed" in run("-o", "ringscope_options=--nodes 3", test_it=test)
    for is_early in ["true", "false"]:
        output = run("-o", "ringscope_options=--knots 3", "-o", f"ringscope={is_early}")
        assert "unexpected argument '--knots'" in output and "raise " not in output


def test_the_server_ends_with_killed_tests():
    test = "import os\ndef test_it(ringscope): print(ringscope.url, flush=True); os._exit(1)"
    port = int(run("-s", test_it=test).rsplit(":")[-1])
    with pytest.raises(ConnectionError):
        for _ in range(600):
            socket.create_connection(("127.0.0.1", port)).close()
            time.sleep(0.1)


def test_workers_have_their_own_clusters_under_shake():
    copy_suite()
    # Both workers create the same table. The suite reads only the first page of its scan.
    done = ringscope("shake", "--json", "--without", "short-page", "--", *PYTEST, "-n2", "--dist=each", "-k", "crash and 0")
    assert json.loads(done.stdout)["result"] == "passed", done.stderr


def test_shake_takes_the_options_of_the_fixture_unless_it_has_its_own():
    Path("pytest.ini").write_text("[pytest]\nringscope_options = --tables t.yaml --nodes 3 --log --state kept\n")
    Path("t.yaml").write_text("Resources:\n  Notes:\n    Type: AWS::Serverless::SimpleTable\n")
    Path("test_it.py").write_text("""
import boto3
def test_it(ringscope):
    assert ringscope.tell("nodes").count(" up,") == 3
    boto3.resource("dynamodb").Table("Notes").put_item(Item={"id": "a"})
""")
    done = ringscope("shake", "--json", "--", *PYTEST)
    assert json.loads(done.stdout)["result"] == "passed", done.stderr
    assert "assert 5 == 3" in ringscope("shake", "--tables=t.yaml", "--", *PYTEST).stderr


def test_shake_finds_the_tables_of_start_server_in_the_folder_of_the_tests():
    Path("app").mkdir()
    Path("app/t.yaml").write_text("Resources:\n  Notes:\n    Type: AWS::Serverless::SimpleTable\n")
    script = f"""process.chdir("app");
require({json.dumps(str(ROOT / "packages/npm/server.cjs"))}).startServer("--tables", "t.yaml", "--nodes", 3)
  .then(async (server) => require("fs").writeFileSync("seen", await server.tell("tables")));"""
    ringscope("shake", "--", "node", "-e", script)
    assert Path("app/seen").read_text() == "Notes: key id\n"


def test_the_manuals_examples():
    suite, recording = examples("python")[:2]
    options = ["-o", "ringscope=true", "-o", "ringscope_options=--record runs"]
    output = run(*options, conftest=recording, test_it=SHOP + suite + FAILING)
    assert "1 failed, 1 passed" in output
    assert os.listdir("runs") == ["test_orders_are_there_without_being_placed.ringscope"]


@pytest.mark.parametrize("writes_first", [False, True])
def test_a_late_shared_fixture_stays_with_tables_beside_the_configuration_and_a_proxy(writes_first, monkeypatch):
    Path("pytest.ini").write_text("[pytest]\nringscope = true\nringscope_options = --tables t.yaml\n")
    Path("t.yaml").write_text("Resources:\n  Notes:\n    Type: AWS::Serverless::SimpleTable\n")
    Path("tests").mkdir()
    monkeypatch.chdir("tests")
    test = f"""
import boto3, pytest
notes = boto3.resource("dynamodb").Table("Notes")
@pytest.fixture(scope="session")
def seeded(): notes.put_item(Item={{"id": "seed"}})
@pytest.mark.parametrize("n", "ab")
def test_it(request, ringscope, n):
    assert ringscope.tell("tables") == "Notes: key id\\n"
    if {writes_first}: notes.put_item(Item={{"id": n}})
    request.getfixturevalue("seeded")
    notes.put_item(Item={{"id": n}})
    assert {{it["id"] for it in notes.scan(ConsistentRead=True)["Items"]}} == {{"seed", n}}
"""
    # This socket refuses each connection.
    with socket.socket() as proxy:
        proxy.bind(("127.0.0.1", 0))
        monkeypatch.setenv("http_proxy", f"http://127.0.0.1:{proxy.getsockname()[1]}")
        monkeypatch.setenv("no_proxy", "example.org")
        assert "2 passed" in run(test_it=test)
