"""`ringscope shake`, with a copy of the program and of the example shop outside the checkout."""

import json
import os
import shutil
import signal
import subprocess
import sys
import time
from pathlib import Path
from xml.etree import ElementTree

import pytest
from conftest import ringscope

ROOT = Path(__file__).parents[2]
ACCEPTED = ROOT / "tests/compatibility/0.4.0/ringscope-accepted.txt"
LOG = Path("ringscope-shake/without-faults.log")
PYTEST = [sys.executable, "-m", "pytest", "-q"]

# A client without an SDK, which starts within milliseconds.
CLIENT = """
import json, os, pathlib, time, urllib.request as http, uuid
url, table = os.environ["AWS_ENDPOINT_URL_DYNAMODB"], "Notes"
def tell(lines):
    http.urlopen(url + "/ringscope", lines.encode())
def put(key):
    headers = {"x-amz-target": "DynamoDB_20120810.PutItem", "content-type": "application/json", "x-amz-date": "0",
               "authorization": "AWS4-HMAC-SHA256 Credential=a, SignedHeaders=b, Signature=c"}
    body = json.dumps({"TableName": table, "Item": {"id": {"S": key}}}).encode()
    try:
        return http.urlopen(http.Request(url, body, headers)).status == 200
    except OSError:
        return False
"""
ONLY_ERRORS = ["--without", "throttle,lost-response,error-after-write"]


@pytest.fixture(autouse=True)
def elsewhere(tmp_path, monkeypatch):
    # The README's command leaves its reports in the example's folder.
    shutil.copytree(ROOT / "examples/shop", tmp_path / "shop", ignore=shutil.ignore_patterns(LOG.parent.name))
    program = shutil.copy(os.environ["RINGSCOPE"], tmp_path)
    monkeypatch.setenv("RINGSCOPE", program)
    monkeypatch.chdir(tmp_path / "shop")
    yield
    os.remove(program)


def shake(*arguments, **options):
    done = ringscope("shake", "--json", *arguments, **options)
    return done.returncode, json.loads(done.stdout)


def script(text):
    return ["--", sys.executable, "-c", CLIENT + text]


def commands(report):
    return [[fault["command"] for fault in failure["faults"]] for failure in report["failures"]]


def accepted_signatures(file=ACCEPTED):
    return [line for line in file.read_text().splitlines() if line and not line.startswith("#")]


def test_the_five_bugs_of_the_shop_are_named_and_repeat(server):
    status, report = shake("--", *PYTEST)
    assert (status, report["result"], report["untried"]) == (1, "failed", 0)
    summaries = sorted(fault["summary"] for failure in report["failures"] for fault in failure["faults"])
    assert summaries == [
        "BatchWriteItem on Articles returned unprocessed items (2 of 3), and they were not sent again",
        "GetItem on Accounts was stale: it missed the PutItem on Accounts before it",
        "Query on Articles returned a short page with a LastEvaluatedKey, and the next page was not read",
        "Query on index by-customer of Orders was stale: it missed the PutItem on Orders before it",
        "UpdateItem on Accounts was applied, its response was lost, and the retry applied it again",
    ]
    assert {(failure["test"], failure["assertion"]) for failure in report["failures"]} >= {
        ("test_shop.py::test_a_top_up_raises_the_balance", "test_shop.py:39: AssertionError: assert Decimal('40') == 20"),
        ("test_shop.py::test_a_new_customer_is_greeted", "test_shop.py:48: KeyError: 'Item'"),
    }
    with_callers = accepted_signatures(ROOT / "tests/compatibility/0.5.0/ringscope-accepted.txt")
    assert {failure["signature"] for failure in report["failures"]} == set(with_callers)
    env = os.environ | {"AWS_ENDPOINT_URL_DYNAMODB": server.endpoint}
    for failure, [command] in zip(report["failures"], commands(report)):
        assert failure["confirmed"]
        assert command.encode() in Path(failure["recording"]).read_bytes()
        assert "1 failed, 3 deselected" in Path(failure["output"]).read_text()
        server.tell(command)
        assert (
            "1 failed, 3 passed" in subprocess.run(PYTEST, env=env, capture_output=True, text=True, check=False).stdout
        )


def test_the_accepted_reports_of_an_earlier_version_are_read():
    status, report = shake("--accepted", str(ACCEPTED), *script('tell("table Notes id"); put("a")'))
    assert (status, sorted(report["obsolete"])) == (0, sorted(accepted_signatures()))


def test_the_reports_that_version_0_4_has_accepted_stay_accepted():
    status, report = shake("--accepted", str(ACCEPTED), "--", *PYTEST)
    assert (status, report["obsolete"]) == (0, [])


def test_the_files_of_an_earlier_search_are_deleted():
    out = Path("ringscope-shake")
    out.mkdir()
    for name in ["1.ringscope", "1.log", "2.ringscope", "2.log", "3.log", "notes.txt"]:
        (out / name).touch()
    shake(*script('tell("table Notes id"); put("a")'))
    assert sorted(file.name for file in out.iterdir()) == ["3.log", "notes.txt"]


def test_a_missing_table_is_named_as_the_cause():
    scan = 'import boto3; boto3.client("dynamodb").scan(TableName="Notes")'
    assert "A table is missing" in shake("--", sys.executable, "-c", scan)[1]["summary"]


def test_nothing_is_found_in_the_mended_shop():
    status, report = shake("--", *PYTEST, env={"SHOP": "mended"})
    assert (status, report["failures"], report["untried"]) == (0, [], 0)
    assert report["faults"] > 20
    assert not Path("ringscope-shake").exists()


def test_a_failure_that_needs_two_faults_after_a_restore():
    suite = """
tell("table Notes id\\nsnapshot clean"); put("first"); tell("restore clean")
written = [put(key) for key in "abcde"]
tell("restore clean")
assert written[1] or written[3]
"""
    _, report = shake(*ONLY_ERRORS, *script(suite))
    assert commands(report) == [["fail PutItem Notes as=error after=1", "fail PutItem Notes as=error after=3"]]
    assert Path(report["failures"][0]["recording"]).read_bytes().count(b"fail PutItem") == 2


def test_the_last_item_of_a_batch_is_unprocessed_too():
    suite = """
import boto3
tell("table Notes id")
batch = {"Notes": [{"PutRequest": {"Item": {"id": key}}} for key in "abc"]}
assert "'c'" not in str(boto3.resource("dynamodb").batch_write_item(RequestItems=batch)["UnprocessedItems"])
"""
    assert commands(shake(*ONLY_ERRORS, *script(suite))[1]) == [["fail BatchWriteItem Notes unprocessed=1 key=c"]]


def test_tables_and_keys_may_have_random_names():
    suite = "table = uuid.uuid4().hex; tell(f'table {table} id'); put('a'); assert put(uuid.uuid4().hex)"
    assert commands(shake(*ONLY_ERRORS, *script(suite))[1]) == [["fail PutItem any as=error after=1"]]


def test_one_bug_on_tables_with_random_names_is_one_report_which_can_be_accepted():
    suite = script("for _ in range(4): table = uuid.uuid4().hex; tell(f'table {table} id'); assert put('a')")
    status, report = shake("--accept", *ONLY_ERRORS, *suite)
    assert (status, [it["signature"] for it in report["failures"]]) == (0, ["error PutItem on a table with a random name"])
    status, report = shake("--seed", "2", *ONLY_ERRORS, *suite)
    assert (status, report["failures"], report["obsolete"], report["runs"]) == (0, [], [], 3)
    assert report["summary"].endswith(" ringscope-accepted.txt accepts 1 report.")


def test_a_stale_read_names_the_write_that_it_has_missed():
    # The fault is on the second write, which changes nothing. So the first read leaves the stale copy to the second.
    suite = """
import boto3
tell("table Notes id")
notes = boto3.resource("dynamodb").Table("Notes")
notes.put_item(Item={"id": "a"}); notes.put_item(Item={"id": "a"}); notes.get_item(Key={"id": "a"})
tell("table Other id")
notes.update_item(Key={"id": "b"})
assert [it for it in notes.query(KeyConditionExpression="id = :b", ExpressionAttributeValues={":b": "b"})["Items"]]
"""
    for seed in "12":
        _, report = shake("--faults=1", "--seed", seed, "--without=throttle,error,lost-response,error-after-write", *script(suite))
        [[fault]] = [failure["faults"] for failure in report["failures"]]
        assert fault["summary"] == "Query on Notes was stale: it missed the UpdateItem on Notes before it"
        assert (fault["missed"], fault["may_be_test"]) == ("UpdateItem, key b", True)


def test_tables_come_from_a_command_or_a_template_and_their_requests_get_no_faults():
    Path("setup.py").write_text(CLIENT + "tell('table Notes id'); assert put('seed')")
    Path("template.yaml").write_text("Resources:\n  Notes:\n    Type: AWS::Serverless::SimpleTable\n")
    for option in [("--setup", f"'{sys.executable}' setup.py"), ("--tables", "template.yaml")]:
        _, report = shake(*option, *ONLY_ERRORS, *script("assert put('a')"))
        assert (report["requests"], commands(report)) == (1, [["fail PutItem Notes as=error"]])
    done = ringscope("shake", "--setup", "echo broken; false", *script(""))
    assert (done.returncode, done.stderr) == (2, f"ringscope: the command of --setup has failed\n  | broken\nThe whole output is in {LOG}\n")


def test_a_command_that_fails_without_a_request_is_told_how_to_connect():
    summary = shake(*script("exit(1)"))[1]["summary"]
    assert all(word in summary for word in ["--port", "AWS_ENDPOINT_URL_DYNAMODB", "--setup"])
    assert "--port" not in shake(*script("tell('table Notes id'); put('a'); exit(1)"))[1]["summary"]


def test_the_whole_output_of_a_failing_command_is_saved_and_no_given_option_is_advised():
    summary = shake("--port=0", "--setup=true", *script("print(*range(99), sep='\\n'); exit(1)"))[1]["summary"]
    assert "--" not in summary and len(LOG.read_text().split()) == 99


def test_a_stale_read_names_the_missed_item_of_a_transaction():
    suite = """
import boto3
tell("table Notes id\\ntable Other id")
db, a, b = boto3.client("dynamodb"), {"id": {"S": "a"}}, {"id": {"S": "b"}}
db.transact_write_items(TransactItems=[{"Put": {"TableName": "Other", "Item": a}}, {"Put": {"TableName": "Notes", "Item": b}}])
assert "Item" in db.get_item(TableName="Notes", Key=b)
"""
    [fault] = shake("--without=error,lost-response,error-after-write", *script(suite))[1]["failures"][0]["faults"]
    assert "TransactWriteItems on Notes" in fault["summary"] and fault["missed"] == "TransactWriteItems, key b"


def test_reports_have_colour_only_for_a_terminal():
    words = ["shake", "--junit=shake.xml", *ONLY_ERRORS, *script("tell('table Notes id'); assert put('a')")]
    assert "\x1b" not in ringscope(*words).stdout
    assert ringscope(*words, env={"CLICOLOR_FORCE": "1"}).stdout.startswith("\x1b[31m\x1b[1m1. PutItem")
    assert "[1m" not in Path("shake.xml").read_text()


def test_a_wait_for_the_400_of_dynamodb_local_ends():
    suite = """
try:
    for _ in range(100): assert http.urlopen(url).status == 200
except http.HTTPError as error:
    tell("table Notes id"); put(str(error.code))
"""
    assert shake(*ONLY_ERRORS, *script(suite))[1]["result"] == "passed"


def test_an_unconfirmed_failure_takes_one_line():
    # The run after the failure ends the search, as Ctrl-C or the time limit does.
    suite = """
if os.path.exists("failed"): os.kill(os.getppid(), 15); time.sleep(600)
tell("table Notes id")
if not all([put(key) for key in "abc"]): pathlib.Path("failed").touch(); exit(1)
"""
    done = ringscope("shake", "--junit=out/shake.xml", *ONLY_ERRORS, *script(suite))
    unconfirmed, summary = done.stdout.splitlines()
    assert unconfirmed == "Not confirmed: the command failed with 3 faults (ringscope-shake/1.log)."
    assert (done.returncode, summary[:21]) == (2, "1 unconfirmed failure")
    assert ElementTree.parse("out/shake.xml").find("testcase/error").get("message") == summary


@pytest.mark.parametrize(
    ("options", "suite", "result"),
    [
        ([], "exit(1)", "fails-by-itself"),
        ([], "tell('table Notes id'); put('a'); pathlib.Path('once').mkdir()", "fails-by-itself"),
        ([], "", "no-requests"),
        (["--limit", "1s"], "time.sleep(600)", "inconclusive"),
    ],
)
def test_a_search_without_a_result_says_why(options, suite, result):
    status, report = shake(*options, *script(suite))
    assert (status, report["result"], report["failures"]) == (2, result, [])


# It resolves the address and the keys of a client, and sends nothing.
RESOLVE = """
import boto3
def resolved(**options):
    session = boto3.Session(**options)
    keys = session.get_credentials()
    return [session.client("dynamodb").meta.endpoint_url == url, keys.access_key, keys.secret_key, keys.token]
found = [resolved(), *(resolved(profile_name=name) for name in ["work", "role", "local"] if name in profiles)]
pathlib.Path("found").write_text(json.dumps(found))
"""


def resolve(profiles, *options, **variables):
    Path("config").write_text(
        "[default]\nignore_configured_endpoint_urls = true\n"
        "[profile work]\nregion = eu-west-1\nignore_configured_endpoint_urls = true\n"
        "[profile role]\ncredential_process = false\n"
    )
    Path("credentials").write_text(
        "[work]\naws_access_key_id = ASIAEXAMPLE\naws_secret_access_key = secret\naws_session_token = token\n"
        "[local]\naws_access_key_id = mine\naws_secret_access_key = own\n"
    )
    files = {"AWS_CONFIG_FILE": "config", "AWS_SHARED_CREDENTIALS_FILE": "credentials"}
    done = ringscope("shake", *options, *script(f"profiles = {profiles}" + RESOLVE), env=files | variables)
    return json.loads(Path("found").read_text()), done.stderr


REAL = {"AWS_ACCESS_KEY_ID": "AKIAEXAMPLE", "AWS_SECRET_ACCESS_KEY": "secret", "AWS_SESSION_TOKEN": "token"}


def test_the_command_gets_no_credentials_of_aws():
    found, said = resolve(["work", "role", "local"], **REAL)
    assert found == [[True, "any", "any", None]] * 3 + [[True, "mine", "own", None]]
    assert "AWS_ACCESS_KEY_ID, AWS_SESSION_TOKEN, the profiles in config, the profiles in credentials" in said


def test_other_keys_stay_and_an_option_keeps_all():
    found, _ = resolve([], AWS_ACCESS_KEY_ID="gw0", AWS_SECRET_ACCESS_KEY="own")
    assert found == [[True, "gw0", "own", None]]
    found, said = resolve(["work"], "--keep-credentials", **REAL)
    assert found == [[False, "AKIAEXAMPLE", "secret", "token"], [False, "ASIAEXAMPLE", "secret", "token"]]
    assert "dummy keys" not in said


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGHUP])
def test_a_signal_lets_the_command_clean_up(number):
    text = """
try:
    tell("table Notes id")
    pathlib.Path("begun").touch()
    time.sleep(600)
finally:
    pathlib.Path("cleaned").write_text(str(put("last")))
"""
    # The tests may run under `nohup`, which shake respects.
    before = signal.signal(signal.SIGHUP, signal.SIG_DFL)
    # As a background job of a shell, which ignores Ctrl-C.
    command = ["sh", "-c", 'trap "" INT; exec "$@"', "sh", os.environ["RINGSCOPE"], "shake", *script(text)]
    with subprocess.Popen(command) as process:
        signal.signal(signal.SIGHUP, before)
        while not Path("begun").exists() and process.poll() is None:
            time.sleep(0.01)
        process.send_signal(number)
    assert (process.returncode, Path("cleaned").read_text()) == (2, "True")
