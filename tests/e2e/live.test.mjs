// The page of a server: an application's requests on the ring, as they come.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { after, afterEach, before } from "node:test";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import {
  CreateTableCommand,
  DynamoDBClient,
  GetItemCommand,
  PutItemCommand,
  QueryCommand,
  TransactWriteItemsCommand,
  UpdateContinuousBackupsCommand,
} from "@aws-sdk/client-dynamodb";
import { settings, start } from "../clients/server.mjs";
import { breakNode, chooseSpeed, closeDialog, command, findItems, node, openDialog, show, words } from "./page.mjs";
import { startSite } from "./site.mjs";
import { address, closePages, fromXtask, launch, newPage, ready, test } from "./support.mjs";

let browser, runs, server, shop;

before(async () => {
  browser = await launch();
  runs = await mkdtemp(join(tmpdir(), "ringscope-runs-"));
  server = await start("--page", join(fromXtask("RINGSCOPE_DIST"), "ringscope.html"), "--record", runs);
  shop = new DynamoDBClient({ ...settings(server.endpoint), maxAttempts: 1 });
  const attribute = (name) => ({ AttributeName: name, AttributeType: "S" });
  const key = (name) => [{ AttributeName: name, KeyType: "HASH" }];
  const index = { IndexName: "by-customer", KeySchema: key("customer"), Projection: { ProjectionType: "ALL" } };
  const common = { BillingMode: "PAY_PER_REQUEST", KeySchema: key("id") };
  await shop.send(new CreateTableCommand({ ...common, TableName: "Stock", AttributeDefinitions: [attribute("id")] }));
  const attributes = [attribute("id"), attribute("customer")];
  const orders = { ...common, TableName: "Orders", AttributeDefinitions: attributes, GlobalSecondaryIndexes: [index] };
  await shop.send(new CreateTableCommand(orders));
});
afterEach(closePages);
after(() => Promise.all([browser.close(), server.end(), rm(runs, { recursive: true })]));

const text = (value) => ({ S: value });
const stock = (id, left) => shop.send(new PutItemCommand({ TableName: "Stock", Item: { id: text(id), left: { N: `${left}` } } }));

/** Takes one from the stock and writes the order, in one transaction. */
const order = (id, customer, article) =>
  shop.send(new TransactWriteItemsCommand({
    TransactItems: [
      {
        Update: {
          TableName: "Stock",
          Key: { id: text(article) },
          UpdateExpression: "SET #left = #left - :one",
          ConditionExpression: "#left >= :one",
          ExpressionAttributeNames: { "#left": "left" },
          ExpressionAttributeValues: { ":one": { N: "1" } },
        },
      },
      { Put: { TableName: "Orders", Item: { id: text(id), customer: text(customer), article: text(article) } } },
    ],
  }));

const ordersOf = (customer) =>
  shop.send(new QueryCommand({
    TableName: "Orders",
    IndexName: "by-customer",
    KeyConditionExpression: "customer = :customer",
    ExpressionAttributeValues: { ":customer": text(customer) },
  }));

async function watch() {
  const home = `${server.endpoint}/ringscope`;
  const page = await newPage(browser, { home });
  await page.goto(`${home}/`);
  await ready(page);
  await chooseSpeed(page, "max");
  await page.waitForSelector(".has-roomy-panel #item-rows");
  await show(page, "lessons");
  return page;
}

/** Waits until the server has reported these crashes. Until then, a request of the application can overtake the page's command. */
const areDown = (page, ...names) =>
  Promise.all(names.map((name) => page.waitForSelector(`.ring [aria-label^="Node ${name},"][aria-label*="down"]`)));

test.main("an application's requests appear on the ring, and a failed one can be shared", async () => {
  const page = await watch();
  await page.locator("#endpoint", { hasText: `AWS_ENDPOINT_URL=${server.endpoint}` }).waitFor();
  assert.ok(await page.$eval("#endpoint", (card) => card.scrollWidth <= card.clientWidth), "the address fits into its card");

  await stock("tea", 5);
  await page.locator("#endpoint li", { hasText: /PutItem Stock · aws-sdk-js/ }).waitFor();
  await page.waitForFunction(() => /Write succeeded/.test(document.querySelector("#status").textContent));

  await order("o1", "Ada", "tea");
  assert.equal((await ordersOf("Ada")).Items.length, 1);
  await page.locator("#endpoint li", { hasText: "Query Orders" }).waitFor();

  await show(page, "item");
  await page.selectOption("#table", "Orders");
  assert.match(await findItems(page, ["customer", "=", "Ada"]), /^1 item · Query on by-customer/);
  assert.match(await page.textContent("#found-items"), /o1.*tea/);

  // A node crashes in the cluster that serves, and the shop goes on.
  await breakNode(page, "crash", "B");
  await areDown(page, "B");
  assert.match(await server.tell("nodes"), /^B .*down/m);
  await order("o2", "Ada", "tea");
  await stock("milk", 2);

  // Without a quorum, a request fails. The page shows why.
  await command(page, "crash A C D");
  await areDown(page, "A", "C", "D");
  await assert.rejects(stock("bread", 1));
  await show(page, "lessons");
  const failed = page.locator("#endpoint li.failed", { hasText: "PutItem Stock" });
  await failed.waitFor();
  await failed.locator("button").click();

  // The link opens the same moment without the server.
  await openDialog(page, "share");
  const link = await page.locator("#share-link").inputValue();
  const here = await words(page);
  const elsewhere = await newPage(browser);
  await elsewhere.goto(address(new URL(link).hash));
  await ready(elsewhere);
  assert.equal(await words(elsewhere), here);
  assert.deepEqual([page.complaints, elsewhere.complaints], [[], []]);
  await server.tell("restart A B C D");
});

test("no example changes the application's data, and the form undoes none of its updates", async () => {
  const put = (left, price) =>
    shop.send(new PutItemCommand({ TableName: "Stock", Item: { id: text("jam"), left: { N: `${left}` }, price: { N: `${price}` } } }));
  await put(5, 1);
  const page = await watch();
  await show(page, "item");
  await page.selectOption("#table", "Stock");
  await page.locator("#item-rows").getByRole("button", { name: "jam" }).click();
  assert.match((await page.locator(".steps button").allTextContents()).join(), /^Read the item,Crash replica .$/);
  await page.fill("#item-value-2", "2");
  await put(4, 1);
  await page.waitForFunction(() => document.querySelector("#item-value-1").value === "4");
  await put(4, 3);
  assert.match(await page.textContent("#item-contested"), /has changed price/);
  await page.click("#put");
  await page.locator("#item-rows tr", { hasText: /jam(42|24)/ }).waitFor();
  assert.deepEqual(page.complaints, []);
});

test("a count says that it is partial, until the reader has read on to the end", async () => {
  const Item = (id) => ({ id: text(`large ${id}`), size: text("large"), notes: text("x".repeat(300_000)) });
  for (let id = 0; id < 5; id += 1) await shop.send(new PutItemCommand({ TableName: "Stock", Item: Item(id) }));
  const page = await watch();
  await show(page, "item");
  await page.selectOption("#table", "Stock");
  assert.match(await findItems(page, ["size", "=", "large"]), /^4 items so far\. More may match\./);
  await page.click("#read-on");
  await page.locator("#find-plan", { hasText: /^5 items · Scan/ }).waitFor();
  assert.equal(await page.locator("#found-items .item-key").count(), 5);
  await server.tell(...[0, 1, 2, 3, 4].map((id) => `delete Stock 'large ${id}'`));
});

test("applications in two languages share the tables, and the page names each client", async () => {
  const page = await watch();
  await stock("coffee", 10_000);
  await order("coffee-0", "Grace", "coffee");
  const program = fileURLToPath(new URL("../clients/warehouse.py", import.meta.url));
  const deliver = (article, count) =>
    promisify(execFile)(fromXtask("PYTHON"), [program, server.endpoint, article, String(count), "Grace"]);
  let isOpen = true;
  const closing = deliver("sugar", 20).finally(() => (isOpen = false));
  let sold = 1;
  for (; isOpen; sold += 1) {
    await order(`coffee-${sold}`, "Grace", "coffee");
    await sleep(20);
  }
  const counted = Number((await closing).stdout);

  // The page lists only the newest requests, and may skip those in a burst. So each client sends one more.
  await deliver("salt", 1);
  await order("coffee-last", "Ada", "coffee");
  for (const hasText of [/UpdateItem Stock · Boto3/, /TransactWriteItems · aws-sdk-js/]) {
    await page.locator("#endpoint li", { hasText }).first().waitFor();
  }

  // Each application sees the writes of the other.
  assert.ok(counted > 0 && counted <= sold, `${counted} of ${sold} orders`);
  const key = { TableName: "Stock", Key: { id: text("sugar") }, ConsistentRead: true };
  assert.equal((await shop.send(new GetItemCommand(key))).Item.left.N, "200");
  assert.deepEqual(page.complaints, []);
});

test("the past can be changed without changing the server's cluster", async () => {
  await server.tell("reset", "put Notes n '{}'");
  const page = await watch();
  await server.tell("crash E");
  await page.locator("#live.is-on").waitFor();
  await command(page, "undo");
  await page.locator("#live", { hasText: "Go live" }).waitFor();
  await command(page, "crash A");
  assert.match(await node(page, "A"), /down/);
  assert.doesNotMatch(await server.tell("nodes"), /^A .*down/m);
  await page.click("#live");
  await page.locator("#live.is-on").waitFor();

  // A reset of the cluster begins anew here, too.
  await server.tell("reset");
  await show(page, "lessons");
  await page.waitForFunction(() => !document.querySelector("#endpoint li"));
  await page.locator("#live.is-on").waitFor();
  assert.deepEqual(page.complaints, []);
});

test("the run of a failed test opens as a file", async () => {
  await server.tell("reset", "put Notes a '{}'", "crash B", "record notes are kept");
  const page = await newPage(browser);
  await page.goto(address());
  await ready(page);
  await openDialog(page, "import");
  await page.setInputFiles("#choose-file", join(runs, "notes-are-kept.ringscope"));
  await page.locator("#file-told", { hasText: "Opened the recording" }).waitFor();
  await closeDialog(page);
  assert.match(await node(page, "B"), /down/);
  await command(page, "undo");
  assert.doesNotMatch(await node(page, "B"), /down/);
  assert.deepEqual(page.complaints, []);
});

test("a dropped recording with a rule opens at its fault, without the dialog", async () => {
  const rule = "fail PutItem Notes as=lost-response";
  await server.tell("reset", "put Notes a", rule, "put Notes b", "put Notes c", "crash B", "record lost");
  const page = await newPage(browser);
  await page.goto(address());
  await ready(page);
  await page.evaluate((bytes) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([new Uint8Array(bytes)], "lost.ringscope"));
    dispatchEvent(new DragEvent("drop", { dataTransfer }));
  }, [...(await readFile(join(runs, "lost.ringscope")))]);
  await page.locator("#status", { hasText: "Rule applied: Lost response for PutItem on Notes" }).waitFor();
  await page.locator("#dialog").waitFor({ state: "hidden" });
  assert.doesNotMatch(await node(page, "B"), /down/);
  assert.deepEqual(page.complaints, []);
});

test.main("a page of another origin cannot put the server's page into a frame", async () => {
  const [site, page] = [await startSite(), await newPage(browser)];
  await page.goto(await site.add("framing.html", `<iframe src="${server.endpoint}/ringscope/"></iframe>`)).finally(site.close);
  assert.match(page.complaints.join(), /Refused to frame|Framing .* violates/);
});

test("point-in-time recovery goes back from the server's date, which is not its virtual time", async () => {
  const [TableName, AttributeName] = ["Pantry", "id"];
  const key = { KeySchema: [{ AttributeName, KeyType: "HASH" }], AttributeDefinitions: [{ AttributeName, AttributeType: "S" }] };
  await shop.send(new CreateTableCommand({ TableName, BillingMode: "PAY_PER_REQUEST", ...key }));
  await shop.send(new UpdateContinuousBackupsCommand({ TableName, PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: true } }));
  for (const N of ["7", "6"]) await sleep(50).then(() => shop.send(new PutItemCommand({ TableName, Item: { id: text("rice"), left: { N } } })));
  const page = await watch();
  await show(page, "item");
  await page.selectOption("#table", TableName);
  await show(page, "backups");
  await page.locator("#pitr-words", { hasText: "No changes between" }).waitFor();
  await page.click("#pitr-before");
  await page.locator("#pitr-rows", { hasText: /rice.*7.*6/ }).waitFor();
});
