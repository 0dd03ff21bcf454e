// The program for Windows in RINGSCOPE, under Wine.

import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import test, { after } from "node:test";
import { DynamoDB } from "@aws-sdk/client-dynamodb";
import { Server, settings } from "../clients/server.mjs";

const WINE = process.env.WINE ?? "wine";
const cwd = mkdtempSync(join(tmpdir(), "ringscope-windows-"));
// Wine's installers of Mono and Gecko would download them.
const env = { ...process.env, WINEPREFIX: join(cwd, "wine"), WINEDEBUG: "-all", WINEDLLOVERRIDES: "mscoree,mshtml=" };
const write = (name, text) => writeFileSync(join(cwd, name), text);
const copy = (from, name) => cpSync(new URL(from, import.meta.url), join(cwd, name), { recursive: true });
const kill = () => spawnSync(WINE, ["taskkill", "/F", "/IM", "ringscope.exe"], { env, stdio: "ignore" });
after(() => {
  // Wine's server writes its registry as it ends.
  for (const option of ["--kill", "--wait"]) spawnSync("wineserver", [option], { env, stdio: "ignore" });
  rmSync(cwd, { recursive: true });
});

cpSync(process.env.RINGSCOPE, join(cwd, "ringscope.exe"));
// Rust's standard library imports this function, which Wine 8 lacks.
write(
  "prng.c",
  `unsigned char SystemFunction036(void *, unsigned long);
   __declspec(dllexport) int ProcessPrng(void *to, unsigned long long length) { return SystemFunction036(to, length); }`,
);
execFileSync("x86_64-w64-mingw32-gcc", ["-shared", "-o", "bcryptprimitives.dll", "prng.c", "-ladvapi32"], { cwd });
execFileSync(WINE, ["wineboot", "--init"], { env, stdio: "ignore" });

function ringscope(...options) {
  const { status, stdout, stderr } = spawnSync(WINE, ["ringscope.exe", ...options], { cwd, env, encoding: "utf8" });
  return { status, stdout, all: stdout + stderr };
}

async function serve(...options) {
  const child = spawn(WINE, ["ringscope.exe", "serve", "--port=0", "--until-input-ends", ...options], { cwd, env });
  child.stderr.pipe(process.stderr);
  for await (const line of createInterface({ input: child.stdout })) {
    const [endpoint] = line.match(/http:\S+/) ?? [];
    if (endpoint) return new Server(child, endpoint);
  }
  assert.fail("the server ended before it listened");
}

async function stop({ child }) {
  child.stdin.end();
  assert.deepEqual(await once(child, "exit"), [0, null]);
}

test("a state file keeps its writes through a stop, a kill and a restore, and admits one server", async () => {
  const ids = async ({ endpoint }) => {
    const { Items } = await new DynamoDB(settings(endpoint)).scan({ TableName: "Notes", ConsistentRead: true });
    return Items.map((item) => item.id.S).sort();
  };
  let server = await serve("--state", "app.state");
  await server.tell("table Notes id", "put Notes a");
  assert.match(ringscope("serve", "--port=0", "--state", "app.state").all, /belongs to another ringscope/);
  await stop(server);
  server = await serve("--state", "app.state");
  await server.tell("snapshot early", "put Notes b", "restore early", "put Notes c");
  kill();
  server = await serve("--state", "app.state");
  assert.deepEqual(await ids(server), ["a", "c"]);
  await stop(server);
  assert.deepEqual(readdirSync(cwd).filter((name) => name.startsWith("app.")), ["app.state"]);
});

test("access keys that differ in case have their own state files", async () => {
  const keys = ["ab", "AB", "a:b"];
  const client = ({ endpoint }, accessKeyId) =>
    new DynamoDB({ ...settings(endpoint), credentials: { accessKeyId, secretAccessKey: "any" } });
  let server = await serve("--state", "keys.state", "--keys", "apart");
  for (const [at, key] of keys.entries()) {
    const told = await fetch(`${server.endpoint}/ringscope?key=${key}`, { method: "POST", body: `table Of${at} id` });
    assert.ok(told.ok, await told.text());
  }
  await stop(server);
  server = await serve("--state", "keys.state", "--keys", "apart");
  for (const [at, key] of [...keys.entries()].reverse()) {
    assert.deepEqual((await client(server, key).listTables({})).TableNames, [`Of${at}`]);
  }
  await stop(server);
});

test("run prints the same as on other systems, also for a file with CR LF", () => {
  copy("../scenarios", "scenarios");
  for (const name of ["quorum_write", "leader_failover", "request_faults", "bad_input"]) {
    const { status, all } = ringscope("run", "--check", `scenarios\\${name}`);
    assert.equal(status, 0, all);
  }
  write("group.txt", "cluster\r\ntable Notes id\r\nfail any any as=error\r\ngroup 1 1\r\nput Notes a\r\n");
  assert.match(ringscope("run", "group.txt").stdout, /#0 client: failed/);
});

test("import turns a file into commands", () => {
  write("Städte.csv", "id;city\r\nSEA;Seattle\r\n");
  const { stdout } = ringscope("import", "Städte.csv", "--table", "Cities", "--key", "id");
  write("cities.txt", `cluster\n${stdout}get Cities SEA\n`);
  assert.match(ringscope("run", "cities.txt").all, /client: \{"city":"Seattle","id":"SEA"\}/);
});

test("grade gives the same points as on other systems", () => {
  copy("../compatibility/77c48607/homework", "homework");
  const { stdout } = ringscope("grade", "homework\\assignment.json", "homework\\submissions", "--csv");
  const points = (csv) => csv.replaceAll(/[^,\n]*submissions[\\/]/g, "");
  assert.equal(points(stdout), points(readFileSync(join(cwd, "homework/grades.csv"), "utf8")));
});

test("shake runs a .cmd file that is named without its ending", () => {
  write("notes.csv", "id\r\na\r\n");
  write("tests.cmd", "@ringscope.exe import notes.csv --table Notes --key id --to %AWS_ENDPOINT_URL_DYNAMODB%\r\n");
  const { stdout, all } = ringscope("shake", "--json", "--", ".\\tests");
  const { result, faults } = JSON.parse(stdout || assert.fail(all));
  assert.ok(result === "passed" && faults > 0, all);
});
