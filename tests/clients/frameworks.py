"""`ringscope shake` with Jest, Mocha, Vitest and moto, which these tests install: `cargo xtask test --only frameworks`."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from conftest import ringscope

ROOT = Path(__file__).parents[2]
ONLY_REPEATS = "--without=throttle,error,error-after-write"

APP = """
const { DynamoDB } = require("@aws-sdk/client-dynamodb");
const dynamodb = new DynamoDB(), Key = { id: { S: "a" } };
exports.create = async () => (await dynamodb.createTable({
  TableName: require("node:crypto").randomUUID(), BillingMode: "PAY_PER_REQUEST",
  KeySchema: [{ AttributeName: "id", KeyType: "HASH" }], AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
})).TableDescription.TableName;
exports.add = (TableName, name) =>
  dynamodb.updateItem({ TableName, Key, UpdateExpression: `ADD ${name} :one`, ExpressionAttributeValues: { ":one": { N: "1" } } });
exports.read = async (TableName, name) => (await dynamodb.getItem({ TableName, Key, ConsistentRead: true })).Item[name].N;
"""
ALONE = """
describe("a (counter)", () => {
  let table;
  beforeEach(async () => { table = await app.create(); });
  afterEach(async () => { await app.add(table, "cleaned"); });
  test("is not checked", async () => { await app.add(table, "unread"); });
  test("counts $1 once", async () => { await app.add(table, "hits"); expect(await app.read(table, "hits")).toBe("1"); });
});
"""
STEPS = """
let table;
test("acts", async () => { await app.add(table = await app.create(), "steps"); });
test("checks", async () => expect(await app.read(table, "steps")).toBe("1"));
test("stops the timers", async () => {
  const timers = typeof jest === "undefined" ? vi : jest;
  timers.useFakeTimers({ doNotFake: ["nextTick"] });
  await app.add(table, "frozen").finally(() => timers.useRealTimers());
});
"""
JEST = ('const app = require("./app.cjs");', "js", ["jest", "--bail", "--maxWorkers=2"])
VITEST = ('import app from "./app.cjs";', "mjs", ["vitest", "run", "--globals", "--bail=1"])


def shake(*arguments, **options):
    done = ringscope("shake", "--json", ONLY_REPEATS, *arguments, **options)
    assert done.stdout, done.stderr
    return json.loads(done.stdout)


@pytest.mark.parametrize(
    ("package", "framework"),
    [("jest@29.7.0", JEST), ("jest@30", JEST), ("vitest@1.6.1", VITEST), ("vitest@5", VITEST)],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_a_failure_is_repeated_with_its_test_or_its_file(package, framework, tmp_path, monkeypatch):
    head, ending, command = framework
    monkeypatch.chdir(tmp_path)
    Path("package.json").write_text("{}")
    subprocess.run(["npm", "install", "--no-audit", "@aws-sdk/client-dynamodb@3.1189.0", package], check=True)
    alone, steps = f"[id] alone.test.{ending}", f"steps.test.{ending}"
    for name, text in [("app.cjs", APP), (alone, head + ALONE), (steps, head + STEPS)]:
        Path(name).write_text(text)

    report = shake("--", "npx", *command)
    # The two requests of `afterEach` get no fault, nor does the one with fake timers.
    assert (report["tests"], report["requests"], report["faults"], report["untried"]) == (5, 8, 3, 0), report
    first, second = sorted(report["failures"], key=lambda failure: failure["test"])
    assert (first["confirmed"], first["test"], first["needs"]) == (True, f"{alone} > a (counter) > counts $1 once", None)
    assert first["assertion"].startswith(f"{alone}:7: expect") and "2" in first["assertion"].split(": ", 1)[1]
    assert (second["confirmed"], second["test"], second["needs"]) == (True, f"{steps} > checks", steps)
    assert "passed" not in Path(first["output"]).read_text().split("Tests")[-1]


# No function awaits another, and the wrapper sends its request later and from deep down, as an ORM does.
WRAPPED = """
const later = new Function("return function down(n, send) { return n ? down(n - 1, send) : Promise.resolve().then(send); }")();
const load = (exports.load = (TableName) => later(300, () => dynamodb.getItem({ TableName, Key })));
exports.redeem = (table) => load(table).then(({ Item }) => (Item ? 0 : exports.add(table, "paid").then(() => 10)));
"""
RETRIED = """
if (typeof jest !== "undefined") jest.retryTimes(2);
const check = (isTrue) => { if (!isTrue) throw new Error("wrong"); };
it("checks", async () => { const table = await app.create(); await app.add(table, "n"); check((await app.load(table)).Item); });
it("redeems", async () => { const table = await app.create(); check((await app.redeem(table)) + (await app.redeem(table)) === 10); });
const cleaned = async ({}, use) => { const table = await app.create(); await use(); await app.add(table, "n"); check((await app.read(table, "n")) === "1"); };
it.extend?.({ cleaned })("tears down", ({ cleaned }) => {});
"""


@pytest.mark.parametrize(
    ("package", "head", "ending", "command"),
    [
        ("jest@30", *JEST),
        ("vitest@5", *VITEST[:2], [*VITEST[2], "--retry=2"]),
        ("mocha@11", *JEST[:2], ["mocha", "--retries=2", "--timeout=0", "a.test.js"]),
    ],
)
def test_a_bug_behind_a_wrapper_is_found_in_spite_of_retries(package, head, ending, command, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    recipe = (ROOT / "docs/faults.md").read_text().split("```js\n")[1].split("```")[0]
    reset = f"{recipe}(globalThis.beforeAll ?? before)(async () => void (await startDynamoDB()));"
    for name, text in [("package.json", "{}"), ("app.cjs", APP + WRAPPED), (f"a.test.{ending}", head + RETRIED + reset)]:
        Path(name).write_text(text)
    subprocess.run(["npm", "install", "--no-audit", "@aws-sdk/client-dynamodb@3.1189.0", package], check=True)
    [failure] = shake("--", "npx", *command)["failures"]
    assert (failure["signature"], failure["test"]) == ("stale-read GetItem via app.redeem > app.load", f"a.test.{ending} > redeems")
    assert failure["confirmed"]


OUTLIVING = """
import os
def test_it():
    assert "IS_LATE" not in os.environ
    import boto3
    boto3.resource("dynamodb").create_table(
        TableName="Notes", BillingMode="PAY_PER_REQUEST", KeySchema=[{"AttributeName": "id", "KeyType": "HASH"}],
        AttributeDefinitions=[{"AttributeName": "id", "AttributeType": "S"}],
    ).put_item(Item={"id": "a"})
"""


def test_a_worker_that_outlives_its_run_does_not_fail_the_next_one(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("test_it.py").write_text(OUTLIVING)
    # In each run, the test first fails in a process that has the variables of the run before.
    script = '(. ./variables; IS_LATE=1 "$0" -m pytest); export -p > variables; "$0" -m pytest'
    report = shake("--", "sh", "-c", script, sys.executable)
    assert (report["result"], report["faults"], report["runs"]) == ("passed", 1, 3), report


@pytest.mark.parametrize(("package", "option"), [("pytest-rerunfailures", "--reruns=2"), ("flaky", "--force-flaky")])
def test_a_retry_by_a_plugin_of_pytest_hides_no_bug(package, option, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    subprocess.run([sys.executable, "-m", "pip", "install", "--quiet", "--no-deps", "--target=installed", package], check=True)
    test = OUTLIVING.replace('"Notes"', "os.urandom(8).hex()").replace('"a"})', '"a"}, ConditionExpression="attribute_not_exists(id)")')
    Path("test_it.py").write_text(test)
    assert shake("--", sys.executable, "-m", "pytest", option, "test_it.py", env={"PYTHONPATH": "installed"})["result"] == "failed"


MOCKED = """
import boto3, moto, pytest
@pytest.mark.parametrize("time", [1, 2])
@moto.mock_aws
def test_it(time):
    boto3.client("s3").create_bucket(Bucket="notes")
    table = boto3.resource("dynamodb").create_table(
        TableName="Notes", BillingMode="PAY_PER_REQUEST", KeySchema=[{"AttributeName": "id", "KeyType": "HASH"}],
        AttributeDefinitions=[{"AttributeName": "id", "AttributeType": "S"}])
    table.put_item(Item={"id": "a"}, ConditionExpression="attribute_not_exists(id)")
"""


def test_the_manuals_recipe_for_moto(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    subprocess.run([sys.executable, "-m", "pip", "install", "--quiet", "--target=installed", "moto[s3,dynamodb]==5.*"], check=True)
    Path("test_it.py").write_text(MOCKED)
    recipe = (ROOT / "docs/faults.md").read_text().split("With moto")[1].split("```sh\n")[1].split("\n")[0]
    path = os.pathsep.join([str(Path(os.environ["RINGSCOPE"]).parent), str(Path(sys.executable).parent), os.environ["PATH"]])
    # The plugin from its source stands for the wheel.
    env = {"PATH": path, "PYTHONPATH": f"{tmp_path}/installed:{ROOT}/packages/python", "PYTEST_ADDOPTS": "-p ringscope.plugin test_it.py"}
    done = subprocess.run(recipe, shell=True, env=env, capture_output=True, text=True, check=False)
    assert done.stdout.startswith("1. PutItem on Notes was applied"), done.stdout + done.stderr
    assert "1 confirmed failure" in done.stdout
