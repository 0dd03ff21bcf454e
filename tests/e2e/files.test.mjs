// Files: exports of tables and sessions, and imports by button, by keyboard and by dragging.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after } from "node:test";
import { gunzipSync, gzipSync } from "node:zlib";
import axe from "axe-core";
import { command, commands, digests, findItems, loadAirports, newest, openDialog, openLoaded, show } from "./page.mjs";
import { browser } from "./suite.mjs";
import { launchFirefox, newPage, open, sharedPage, test } from "./support.mjs";

const folder = mkdtempSync(join(tmpdir(), "ringscope-files-"));
after(() => rmSync(folder, { recursive: true }));

/** Clicks, and returns the file that is offered. */
async function saved(page, selector) {
  const [download] = await Promise.all([page.waitForEvent("download"), page.click(selector)]);
  return { name: download.suggestedFilename(), bytes: readFileSync(await download.path()) };
}

/** Chooses a file of this content. */
async function choose(page, name, content) {
  await openDialog(page, "import");
  await page.setInputFiles("#choose-file", { name, mimeType: "", buffer: Buffer.from(content) });
}

/** Waits until the import is over, and returns its result. */
async function imported(page) {
  await page.waitForSelector("#import-result", { state: "attached" });
  return (await page.locator("#import-result").textContent()).trim();
}

/** Drags a file over the page, and drops it. */
async function drop(page, name, content) {
  const data = await page.evaluateHandle(
    ([name, content]) => {
      const data = new DataTransfer();
      data.items.add(new File([content], name));
      return data;
    },
    [name, content],
  );
  await page.dispatchEvent("body", "dragover", { dataTransfer: data });
  await page.locator("#drop-zone li", { hasText: ".csv" }).waitFor();
  await page.dispatchEvent("body", "drop", { dataTransfer: data });
  await page.waitForSelector("#drop-zone", { state: "hidden" });
}

const ITEMS = 3376;

test.long("a table is exported compressed, and imported again under another name", async () => {
  const page = await newPage(browser, { sample: "whole" });
  await openLoaded(page);
  await loadAirports(page);
  const before = await digests(page);
  await openDialog(page, "export");
  const { name, bytes } = await saved(page, "#save-table");
  assert.equal(name, "Airports.json.gz");
  const lines = gunzipSync(bytes).toString().trimEnd().split("\n");
  assert.equal(lines.length, ITEMS);
  assert.ok(lines.every((line) => "S" in JSON.parse(line).Item.iata));
  assert.deepEqual(await digests(page), before, "an export changes nothing");
  await choose(page, "Copy.json.gz", bytes);
  await page.waitForSelector("#import-form");
  assert.equal(await page.inputValue("#import-table"), "Copy");
  assert.equal(await page.inputValue("#import-partition"), "iata");
  assert.equal(await page.inputValue("#import-sort"), "");
  await page.click("#import-begin");
  assert.equal(await imported(page), "Items from Copy.json.gz: imported 3,376 of 3,376, rejected 0.");
  await openDialog(page, "export");
  await page.selectOption("#save-table-name", "Copy");
  await page.selectOption("#save-format", "json");
  const again = await saved(page, "#save-table");
  assert.deepEqual(again.bytes.toString().trimEnd().split("\n").sort(), lines.sort());
  await openDialog(page, "import");
  await page.click("#before-import");
  await openDialog(page, "export");
  assert.equal(await page.locator("#save-table-name option").count(), 1, "nothing is imported yet");
  assert.deepEqual(page.complaints, []);
});

test.main("the script is shown if the browser refuses to copy it", async () => {
  const page = await newPage(browser);
  await openLoaded(page);
  await show(page, "events");
  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error("denied"));
  });
  await page.click("#copy-session");
  assert.match(await page.inputValue("#session-log"), /^cluster /m);
});

test.main("a second export is refused while the first one is in progress", async () => {
  const page = await newPage(browser);
  await openLoaded(page);
  await openDialog(page, "export");
  const download = page.waitForEvent("download");
  await page.locator("#save-table").evaluate((button) => {
    button.click();
    button.click();
  });
  assert.equal((await download).suggestedFilename(), "Airports.json.gz");
  assert.match(await page.locator("#save-problem").textContent(), /another export is in progress/);
});

test.main("losses in a CSV export are listed before the file is saved", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page);
  await openDialog(page, "export");
  await page.selectOption("#save-format", "csv");
  await page.click("#save-table");
  const losses = await page.locator("#csv-losses").textContent();
  assert.match(losses, /N \(items: [\d,]+\)/);
  const { name, bytes } = await saved(page, "#save-anyway");
  assert.equal(name, "Airports.csv");
  assert.match(bytes.toString(), /^iata,/);
});

test.full("rejected rows are listed with their lines, and the others are imported", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page);
  const csv = "id,n,name\na,1,x\nb,two,y\nc\nd,4,\"say \"\"hi\"\"\"\n";
  await choose(page, "Things.csv", csv);
  await page.waitForSelector("#import-form");
  await page.selectOption("#import-partition", "id");
  await page.click("#import-begin");
  assert.equal(await imported(page), "Items from Things.csv: imported 3 of 4, rejected 1.");
  assert.match(await page.locator(".refusals li").textContent(), /^line 4: the first line names 3 columns/);
  await command(page, "get Things d");
  await page.waitForFunction(() => /say/.test(document.querySelector(".transcript")?.textContent));
  await choose(page, "Things.csv", "id,n\ne,5\nbad\nf,6\n");
  await page.waitForSelector("#import-form");
  await page.check("#import-stops");
  await page.click("#import-begin");
  await page.waitForFunction(() => /imported 1 of 2 read so far, rejected 1\. Import stopped/.test(document.querySelector("#import-result")?.textContent));
  for (const [name, content, complaint] of [
    ["picture.png", "x", /unsupported file type/],
    ["empty.json", "", /contains no items/],
    ["list.json", "[1]", /line 1: an item is a JSON object/],
    ["broken.json.gz", gzipSync("{}").subarray(0, 12), /ends before its packed data|gzip file/],
    ["other.ringscope", "not a snapshot", /./],
  ]) {
    await choose(page, name, content);
    await page.waitForFunction(
      (source) => new RegExp(source).test(document.querySelector("#file-problem:not([hidden])")?.textContent ?? ""),
      complaint.source,
    );
  }
  assert.deepEqual(page.complaints, []);
});

test("a file's format is recognised, and can be corrected", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page);
  const bytes = Buffer.from("Prices\n\nid;caf\u00e9;price\na;x;1,5\na;y;2,25\n", "latin1");
  await choose(page, "prices.csv.txt", bytes);
  await page.waitForSelector("#import-form");
  assert.deepEqual(await page.locator("#import-cells th").allTextContents(), ["id", "café", "price"]);
  assert.equal(await page.inputValue("#import-table"), "prices");
  await page.selectOption("#import-sort", "");
  assert.match(await page.locator("#import-replaced").textContent(), /same key: 1\./);
  await page.click(".corrections summary");
  await page.selectOption("#import-separator", "tab");
  await page.waitForFunction(() => document.querySelectorAll("#import-cells th").length === 1);
  await page.click(".corrections summary");
  await page.selectOption("#import-separator", "");
  await page.waitForFunction(() => document.querySelectorAll("#import-cells th").length === 3);
  await page.selectOption("#import-sort", "");
  await page.click("#import-begin");
  assert.equal(
    await imported(page),
    "Items from prices.csv.txt: imported 2 of 2, rejected 0. Items that replaced another one with the same key: 1.",
  );
  assert.deepEqual(page.complaints, []);
});

test("a guessed encoding is named with a value that depends on it, and can be corrected", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page);
  await choose(page, "towns.csv", Buffer.from("id;town\n1;\xA3\xF3d\x9F\n2;Wroc\xB3aw\n3;Gda\xF1sk\n", "latin1"));
  assert.match(await page.textContent(".import-guess"), /^towns\.csv: Line 2 is not UTF-8, so the encoding windows-1250 is a guess, which gives “Łódź”\./);
  await page.fill("#import-table", "Cities");
  await page.selectOption("#import-partition", { label: "id (string)" });
  await page.selectOption("#import-encoding", "windows-1252");
  await page.locator("#import-cells td", { hasText: "£ódŸ" }).waitFor();
  const entered = [await page.inputValue("#import-table"), await page.textContent("#import-partition :checked")];
  assert.deepEqual(entered, ["Cities", "id (string)"]);
  assert.equal(await page.locator(".import-guess").count(), 0);
  await page.setInputFiles("#choose-file", { name: "a.scenario", mimeType: "", buffer: Buffer.from(`put T a '{"city":"Orl\xE9ans"}'`, "latin1") });
  assert.match(await page.textContent("#encoding-guess"), /^a\.scenario: .*windows-1252 .*“Orléans”/);
  await page.locator("#encoding-guess button").dispatchEvent("click");
  assert.deepEqual(page.complaints, []);
});

test("the data files of an export become one table", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page);
  await openDialog(page, "import");
  const file = (name, text) => ({ name, mimeType: "", buffer: Buffer.from(text) });
  await page.setInputFiles("#choose-file", [
    file("manifest-files.json", '{"itemCount":1,"dataFileS3Key":"x/b.json"}\n{"itemCount":1,"dataFileS3Key":"x/a.json"}\n'),
    file("manifest-summary.json", '{"tableArn":"arn:aws:dynamodb:eu:1:table/Music","manifestFilesS3Key":"x"}'),
    file("a.json", '{"Item":{"id":{"S":"a"}}}\n'),
    file("b.json", '{"Item":{"id":{"S":"b"}}}\n'),
  ]);
  await page.waitForSelector("#import-form");
  assert.equal(await page.inputValue("#import-table"), "Music");
  await page.click("#import-begin");
  assert.match(await imported(page), /imported 2 of 2, rejected 0/);
  assert.deepEqual(page.complaints, []);
});

test.full("items with a definition get its keys, index, capacity and stream", async () => {
  const page = await sharedPage(browser);
  const keys = (...names) => names.map((AttributeName, at) => ({ AttributeName, KeyType: ["HASH", "RANGE"][at] }));
  const ProvisionedThroughput = { ReadCapacityUnits: 7, WriteCapacityUnits: 9 };
  const definition = (TableName) => JSON.stringify({
    TableName,
    AttributeDefinitions: ["port", "name"].map((AttributeName) => ({ AttributeName, AttributeType: "S" })),
    KeySchema: keys("port", "name"),
    GlobalSecondaryIndexes: [{ IndexName: "by-name", KeySchema: keys("name"), Projection: { ProjectionType: "ALL" }, ProvisionedThroughput }],
    StreamSpecification: { StreamEnabled: true, StreamViewType: "KEYS_ONLY" },
    ProvisionedThroughput,
  });
  const items = '{"id":{"S":"1"},"port":{"S":"Kiel"},"name":{"S":"Alma"}}\n';
  const file = (name, text) => ({ name, mimeType: "", buffer: Buffer.from(text) });
  await openLoaded(page);
  for (const [table, files] of [
    ["Ferries", [file("schema.json", definition("Ferries")), file("a.json", items)]],
    ["Yachts", [file("all.dump", `${definition("Yachts")}\n${items}`)]],
  ]) {
    await openDialog(page, "import");
    await page.setInputFiles("#choose-file", files);
    await page.getByText(`Created ${table} from its definition.`).waitFor();
    assert.match(await page.textContent("#import-form"), /This table exists, with key port.*, name/);
    await page.click("#import-begin");
    assert.match(await imported(page), /imported 1 of 1, rejected 0/);
    await page.keyboard.press("Escape");
    for (const [operation, more, wanted] of [
      ["DescribeTable", "", /"WriteCapacityUnits":9/],
      ["Scan", ',"IndexName":"by-name"', /Alma/],
      ["ListStreams", "", new RegExp(`table/${table}/stream`)],
    ]) {
      await commands(page, `call ${operation} '{"TableName":"${table}"${more}}'`);
      assert.match(await newest(page), wanted);
    }
  }
  assert.deepEqual(page.complaints, []);
});

test("an import names its table without accents, warns of nodes that are down, and lists rejected rows in order", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page);
  await commands(page, "cluster nodes=3", "crash B C");
  await choose(page, "Großstädte.csv", "Stadt\nMünchen\nKöln\nGießen\nBad Tölz\n");
  assert.equal(await page.inputValue("#import-table"), "Grossstadte");
  await page.locator("#import-down").waitFor();
  await page.click("#import-begin");
  assert.match(await imported(page), /rejected 4/);
  const reasons = await page.locator(".refusals li").allTextContents();
  assert.deepEqual(reasons.map((it) => it.split(":")[0]), ["line 2", "line 3", "line 4", "line 5"]);
});

test("an import does not count a removed node as down", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page);
  await commands(page, "cluster nodes=4", "remove D", "run 30s", "nodes");
  assert.match(await newest(page), /D removed/);
  await choose(page, "Things.csv", "id,n\na,1\n");
  await page.waitForSelector("#import-form");
  assert.equal(await page.locator("#import-down").count(), 0);
});

test.main("files are dropped: a table, a scenario, a snapshot", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page);
  await drop(page, "Dropped.jsonl", '{"id":"a","n":1}\n{"id":"b","n":2}\n');
  await page.waitForSelector("#import-form");
  await page.click("#import-begin");
  assert.match(await imported(page), /imported 2 of 2/);
  await show(page, "item");
  assert.equal(await page.inputValue("#table"), "Dropped");
  await drop(page, "lesson.txt", "# three nodes\ncluster nodes=3 n=3\nput T a '{\"x\":1}'\nget T a\n");
  await page.waitForFunction(() => /Commands run: 3/.test(document.querySelector("#file-told").textContent));
  await command(page, "replicas T a");
  assert.match(await newest(page), /"x"|x=|x/);
  await drop(page, "lesson.txt", "cluster nodes=3\nfly away\n");
  await page.waitForFunction(() => /line 2/.test(document.querySelector("#file-problem").textContent));
  await show(page, "snapshots");
  await page.click("#take");
  const { name, bytes } = await saved(page, ".snapshots .export");
  assert.match(name, /\.ringscope$/);
  await choose(page, name, bytes);
  await page.waitForFunction(() => /under History → Snapshots/.test(document.querySelector("#file-told").textContent));
  assert.deepEqual(page.complaints, []);
});

/** Creates a package with the name of the SDK, which records the requests. */
function fakeSdk(at) {
  const home = join(at, "node_modules/@aws-sdk/client-dynamodb");
  mkdirSync(home, { recursive: true });
  writeFileSync(join(home, "package.json"), '{"type":"module","exports":"./index.js"}');
  const operations = ["CreateTable", "PutItem", "GetItem", "DeleteItem", "UpdateItem", "Query", "Scan", "BatchWriteItem", "UpdateTable"];
  writeFileSync(
    join(home, "index.js"),
    `class Command { constructor(input) { this.input = input; } }
    export class DynamoDBClient { async send(it) { console.error(JSON.stringify([it.constructor.name, it.input])); return {}; } }
    export const waitUntilTableExists = async () => {};
    ${operations.map((it) => `export class ${it}Command extends Command {}`).join("\n")}`,
  );
}

test.full("a long script shows its progress, and can be cancelled", async () => {
  const page = await sharedPage(browser);
  await open(page);
  await openDialog(page, "import");
  const lines = Array.from({ length: 20_000 }, (_, at) => `put Numbers n${at} '{"at":${at}}'`).join("\n");
  await page.setInputFiles("#choose-file", { name: "long.scenario", mimeType: "text/plain", buffer: Buffer.from(lines) });
  await page.waitForFunction(() => document.querySelector("#script progress")?.value > 0);
  await page.click("#cancel-script");
  await page.locator("#file-told", { hasText: /^Cancelled long\.scenario\. Commands run: [\d,]+ of 20,?000\.$/ }).waitFor();
  assert.deepEqual(page.complaints, []);
});

test.long("a session is exported as API calls that other clusters accept", async () => {
  const page = await newPage(browser, { sample: "whole" });
  await openLoaded(page);
  await loadAirports(page);
  await commands(page, String.raw`put Airports SEA '{"name":{"S":"It\'s \\\\ here"},"raw":{"B":"AAH/"}}'`);
  await openDialog(page, "export");
  for (const [id, ending, check] of [
    ["save-cli", "sh", ["bash", "-n"]],
    ["save-python", "py", ["python3", "-m", "py_compile"]],
    ["save-javascript", "mjs", ["node", "--check"]],
  ]) {
    const { name, bytes } = await saved(page, `#${id}`);
    assert.equal(name, `session.${ending}`);
    writeFileSync(join(folder, name), bytes);
    execFileSync(check[0], [...check.slice(1), name], { cwd: folder });
  }
  fakeSdk(folder);
  const sent = execFileSync("bash", ["-c", "node session.mjs 2>&1 >/dev/null"], { cwd: folder, maxBuffer: 1 << 26 });
  const calls = sent.toString().trimEnd().split("\n").map((line) => JSON.parse(line));
  const put = calls.filter(([name]) => name === "BatchWriteItemCommand");
  const items = put.flatMap(([, input]) => input.RequestItems.Airports);
  assert.equal(items.length + calls.filter(([, input]) => input.Item && !input.Item.raw).length, ITEMS + 1);
  assert.ok(put.every(([, input]) => input.RequestItems.Airports.length <= 25));
  const mine = calls.find(([, input]) => input.Item?.raw)?.[1];
  assert.deepEqual(mine.Item.name, { S: "It's \\ here" });
  assert.deepEqual(Object.values(mine.Item.raw.B), [0, 1, 255]);
  const { name, bytes } = await saved(page, "#save-scenario");
  assert.equal(name, "session.scenario");
  assert.match(bytes.toString(), /^cluster /);
});

/** Returns a file of about this many megabytes. */
function large(megabytes) {
  const lines = [];
  for (let at = 0, size = 0; size < megabytes * 1e6; at++) {
    const line = `{"Item":{"id":{"S":"item-${at}"},"n":{"N":"${at}"},"text":{"S":"${"some text, ".repeat(30)}"}}}`;
    lines.push(line);
    size += line.length + 1;
  }
  return { text: `${lines.join("\n")}\n`, count: lines.length };
}

/** Writes a large file to a place from which the page can choose it. */
function largeFile(name, megabytes) {
  const { text, count } = large(megabytes);
  const path = join(folder, name);
  writeFileSync(path, name.endsWith(".gz") ? gzipSync(text) : text);
  return { path, count };
}

for (const [name, where] of [["with a worker", "worker"], ["where workers are denied", "page"]]) {
  test.long(`a large file is read ${name}`, async (t) => {
    const page = await newPage(browser);
    if (where === "page") {
      await page.addInitScript(() => {
        window.Worker = class {
          constructor() {
            throw new DOMException("no workers in this frame", "SecurityError");
          }
        };
      });
    }
    await openLoaded(page);
    const { path, count } = largeFile("Large.json", 4);
    await openDialog(page, "import");
    await page.setInputFiles("#choose-file", path);
    await page.waitForSelector("#import-form");
    // The browser reports workers late: the page may have read half of the file by then.
    const cameAndWent =
      where === "worker" && new Promise((gone) => page.on("worker", (worker) => worker.once("close", gone)));
    await page.click("#import-begin");
    const words = count.toLocaleString("en");
    assert.equal(await imported(page), `Items from Large.json: imported ${words} of ${words}, rejected 0.`);
    await cameAndWent;
    assert.deepEqual(page.complaints, []);
    t.diagnostic(`${count} items`);
  });
}

test.full("a cancelled import keeps the items so far, and reports their number", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page);
  const { path } = largeFile("Half.json.gz", 12);
  await openDialog(page, "import");
  await page.setInputFiles("#choose-file", path);
  await page.waitForSelector("#import-form");
  await page.click("#import-begin");
  await page.waitForFunction(() => /imported [1-9][\d,]* of .* read so far/.test(document.querySelector("#importing")?.textContent));
  await page.click("#cancel-import");
  assert.match(await imported(page), /imported [1-9][\d,]* of [\d,]+ read so far, rejected 0\. Import stopped/);
  assert.deepEqual(page.complaints, []);
});

for (const colorScheme of ["light", "dark"]) {
  test.full(`axe finds no problems in the form and in its results, ${colorScheme}`, async () => {
    const page = await newPage(browser, { colorScheme });
    await openLoaded(page);
    const look = async () => {
      await page.evaluate(axe.source);
      const { violations } = await page.evaluate(() => window.axe.run("#dialog", { resultTypes: ["violations"] }));
      assert.deepEqual(violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`), []);
    };
    await choose(page, "Things.csv", "id,n\na,1\nb\n");
    await page.waitForSelector("#import-form");
    await look();
    await page.click("#import-begin");
    await imported(page);
    await openDialog(page, "export");
    await page.selectOption("#save-format", "csv");
    await page.click("#save-table");
    await look();
  });
}

test.long("Firefox reads and writes files too", async () => {
  const fox = await launchFirefox();
  try {
    const page = await newPage(fox);
    await open(page);
    await choose(page, "Things.jsonl", '{"id":"a"}\n{"id":"b"}\n');
    await page.waitForSelector("#import-form");
    await page.click("#import-begin");
    assert.match(await imported(page), /imported 2 of 2, rejected 0/);
    const { path, count } = largeFile("Fox.json", 2);
    await page.setInputFiles("#choose-file", path);
    await page.waitForSelector("#import-form");
    await page.click("#import-begin");
    await page.waitForFunction(
      (words) => document.querySelector("#import-result")?.textContent.includes(`${words} of ${words}`),
      count.toLocaleString("en"),
    );
  } finally {
    await fox.close();
  }
});

async function importCsv(page, name, text) {
  await choose(page, name, text);
  await page.click("#import-begin");
  return imported(page);
}

async function found(page, table, condition) {
  await show(page, "item");
  await page.selectOption("#table", table);
  return findItems(page, condition);
}

test.main("a CSV's numbers can be compared, and later files follow the table's types", async () => {
  const page = await newPage(browser);
  await openLoaded(page);
  await importCsv(page, "Prices.csv", 'Product,Price,Zip\nPen,9.5,01067\nInk,12.25,10115\nDesk,100.75,80331\nSofa,"1,200.00",04109\n');
  assert.match(await found(page, "Prices", ["Price", ">", "9.99"]), /^3 items/);
  assert.match(await found(page, "Prices", ["Price", "=", "cheap"]), /Price is a Number, so “cheap” cannot match it/);
  await choose(page, "Prices.csv", "Product,Price\nVase,n/a\n");
  await page.getByText("rows with a text such as “n/a” there will be rejected").waitFor();
  await importCsv(page, "Prices.csv", "Product,Price,Zip\nLamp,30,10115\n");
  assert.match(await found(page, "Prices", ["Price", ">", "9.99"]), /^4 items/);
  assert.match(await found(page, "Prices", ["Zip", "begins_with", "101"]), /^2 items/);
  assert.deepEqual(page.complaints, []);
});

test.main("the preview shows what will be stored, and each column has its own type", async () => {
  const page = await newPage(browser);
  await openLoaded(page);
  await choose(page, "Releases.csv", "id,price,size\n4.1,4.5,1.50\n4.10,4.10,2\n");
  await page.waitForSelector("#import-form");
  const lastRow = () => page.locator("#import-cells tbody tr:last-child td").allTextContents();
  assert.deepEqual(await lastRow(), ["4.10", "4.1", "2"]);
  await page.getByLabel("Type of price").selectOption("S");
  await page.locator("#import-cells tbody tr:last-child td:nth-child(2)", { hasText: "4.10" }).waitFor();
  await page.click("#import-begin");
  assert.equal(await imported(page), "Items from Releases.csv: imported 2 of 2, rejected 0.");
  await page.keyboard.press("Escape");
  await commands(page, "get Releases 4.10");
  assert.match(await newest(page), /"id":"4\.10","price":"4\.10","size":2/);
  assert.deepEqual(page.complaints, []);
});

test.full("all rows arrive in a cluster with leaders, which throttles them", async () => {
  const page = await newPage(browser);
  await openLoaded(page);
  await commands(page, "cluster replication=leader");
  const rows = Array.from({ length: 5000 }, (_, at) => `row${at},${at}\n`);
  assert.match(await importCsv(page, "Rows.csv", `id,size\n${rows.join("")}`), /imported 5,000 of 5,000, rejected 0/);
});
