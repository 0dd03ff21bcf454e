// The main jobs of an installed program, whose path is in RINGSCOPE.

import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, afterEach, before } from "node:test";
import { DynamoDBClient, GetItemCommand } from "@aws-sdk/client-dynamodb";
import { run, settings, start } from "../clients/server.mjs";
import { PLACES, loadAirports, show } from "../e2e/page.mjs";
import { closePages, fromXtask, launch, newPage, ready, test } from "../e2e/support.mjs";
import { tour } from "../e2e/tour.mjs";
import { COMPLETE, VERSION, example, shell } from "./manual.mjs";

const folder = mkdtempSync(join(tmpdir(), "ringscope-home-"));
after(() => rmSync(folder, { recursive: true }));
const type = (script) => shell(script, folder, dirname(fromXtask("RINGSCOPE")));

let browser;
before(async () => {
  browser = await launch();
});
after(() => browser?.close());
afterEach(closePages);

test("the program shows the cluster that it serves", async () => {
  const server = await start();
  const home = `${server.endpoint}/ringscope`;
  const page = await newPage(browser, { home, sample: "whole" });
  await page.goto(`${home}/`);
  await ready(page);
  await server.tell("table Notes id", "put Notes a '{}'");
  const get = new GetItemCommand({ TableName: "Notes", Key: { id: { S: "a" } }, ConsistentRead: true });
  const { Item } = await new DynamoDBClient(settings(server.endpoint)).send(get);
  assert.deepEqual(Item, { id: { S: "a" } });
  await page.locator("#endpoint li", { hasText: "put Notes a" }).waitFor();
  assert.deepEqual(page.complaints, []);
  assert.equal(await server.end(), 0);
});

test("the installed program serves the complete page", async () => {
  const server = await run(fromXtask("RINGSCOPE"), ["play", "--port", "0"]);
  const home = server.endpoint;
  const page = await newPage(browser, { home, sample: "whole" });
  await page.goto(`${home}?lang=de`);
  await ready(page);
  assert.ok((await page.locator(".places [role=tab]").allTextContents()).includes("Daten"));
  for (const tab of Object.keys(PLACES)) await show(page, tab);
  await loadAirports(page);
  await show(page, "lessons");
  await page.click("#lesson-01-ring");
  await page.waitForSelector("#lesson-step");
  assert.deepEqual(page.complaints, []);
  await tour(await newPage(browser, { home, sample: "whole" }), home, true);
  await server.end();
});

test("import turns a file into commands, which run carries out", () => {
  writeFileSync(join(folder, "cities.csv"), "id;city\nSEA;Seattle\n");
  type("(echo cluster; ringscope import cities.csv --table Cities --key id; echo get Cities SEA) > cities.txt");
  assert.match(type("ringscope run cities.txt"), /client: \{"city":"Seattle","id":"SEA"\}/);
});

test("attack finds a counterexample as the manual says, and passes a right program", () => {
  assert.throws(() => type(example("build.md", "ringscope attack")), { status: 1, stdout: /Broken in 2 moves/ });
  writeFileSync(join(folder, "node.js"), "const put = (key, value) => disk.set(key, value), get = (key) => disk.get(key);");
  assert.match(type("ringscope attack node.js --level disk"), /survived/);
});

test("compare prints a column for each configuration", () => {
  const output = type("ringscope compare 'r=1 w=1' 'r=2 w=2' --line 'workload 1s rate=100'");
  assert.match(output, /r=1 w=1 +r=2 w=2\nReads +([1-9]\d*) +\1\n/);
});

test("find writes a run with a stale read, which is not linearizable", () => {
  assert.match(type("ringscope find stale-read r=1 w=1 --out stale.txt"), /Read #\d+ missed write/);
  assert.match(type("echo check >> stale.txt; ringscope run stale.txt"), /not linearizable/);
});

test("check tells a linearizable history from another one", () => {
  const check = (read) => {
    const history = [["write", 1], ["write", 2], ["read", read]];
    const operations = history.map(([f, value], at) => ({ process: at, f, value, start: 2 * at, end: 2 * at + 1 }));
    writeFileSync(join(folder, "history.json"), JSON.stringify(operations));
    return type("ringscope check history.json");
  };
  assert.match(check(2), /history\.json: linearizable/);
  assert.throws(() => check(1), { status: 1, stdout: /history\.json: not linearizable/ });
});

test("the program writes its completions and man pages as the manual says", () => {
  assert.equal(type("ringscope --version"), `ringscope ${VERSION}\n`);
  type(example("command-line.md", "ringscope completions"));
  assert.equal(type(COMPLETE), "--allow-host --allow-origin\n");
  assert.match(type("cat ~/.local/share/man/man1/ringscope.1"), /^\.TH ringscope 1/m);
  type(example("command-line.md", "rm -f"));
  assert.equal(type("find ~/.local -type f"), "");
});
