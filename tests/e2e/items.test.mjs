// The tab Items: the list of a table's items, and the form that it fills.

import assert from "node:assert/strict";
import { inView } from "./in-view.mjs";
import { chooseSpeed, commands, digests, editItem, endsWith, loadAirports, openLoaded, owners, pass, rests, show } from "./page.mjs";
import { browser } from "./suite.mjs";
import { newPage, open, sharedPage, test } from "./support.mjs";

async function opened(options) {
  const page = await (options ? newPage(browser, options) : sharedPage(browser));
  await openLoaded(page);
  await chooseSpeed(page, "max");
  await editItem(page);
  return page;
}

/** Runs commands, and returns to the tab. */
async function run(page, ...lines) {
  await commands(page, ...lines);
  await show(page, "item");
}

const row = (page, key) => page.locator(`#item-rows tr:has(.item-key:text-is("${key}"))`);
const keys = (page) => page.locator("#item-rows .item-key").allTextContents();
const marked = (page, key) => row(page, key).and(page.locator("[aria-current]")).waitFor();
const counts = (page, words) => page.locator("#item-count", { hasText: new RegExp(`^${words}$`) }).waitFor();

test.long("3,376 items are searched and scrolled without a change of the run", async () => {
  const page = await opened({ sample: "whole" });
  await loadAirports(page);
  const untouched = await digests(page);
  const replicas = await owners(page, "SEA");
  await owners(page, "DEN");
  await show(page, "item");
  await counts(page, "3,376 items");
  await marked(page, "DEN");
  await inView(page, "#item-rows [aria-current] .item-key");
  assert.deepEqual((await page.locator("#item-rows thead [lang]").allTextContents()).slice(0, 3), ["iata", "state", "city"]);
  await row(page, "DEN").locator(".item-key").press("End");
  await page.locator('#item-rows [aria-rowindex="3377"] .item-key:focus').waitFor();
  const last = await keys(page);
  assert.deepEqual([last, last.length < 50], [[...new Set(last)].sort(), true]);
  await page.fill("#find-key", "sea");
  await counts(page, "1 of 3,376");
  assert.deepEqual(await row(page, "SEA").locator("i").allTextContents(), replicas);
  await row(page, "SEA").locator(".item-key").click();
  assert.equal(await page.inputValue("#key"), "SEA");
  assert.equal(JSON.parse(await page.inputValue("#item")).city, "Seattle");
  await page.fill("#find-key", "no such key");
  await page.locator("#item-rows").getByText("No matching keys").waitFor();
  assert.deepEqual(await digests(page), untouched);
  assert.deepEqual(page.complaints, []);
});

test.main("a replica that missed a write is marked until it is repaired, and again in the past", async () => {
  const page = await opened();
  const [, , third] = await owners(page, "DEN");
  await run(page, `crash ${third}`, `put Airports DEN '{"city": "<b>Mile High</b>"}'`, "mark differs");
  await counts(page, "40 items · replicas differ on 1");
  assert.equal(await row(page, "DEN").locator(".is-down.is-stale").textContent(), third);
  assert.match(await row(page, "DEN").textContent(), /<b>Mile High<\/b>.*≠/);
  await page.click("#only-differing");
  assert.deepEqual(await keys(page), ["DEN"]);
  await page.click("#only-differing");
  await run(page, `restart ${third}`, "run 30s");
  assert.equal(await page.textContent("#item-count"), "40 items");
  await run(page, "goto mark=differs");
  await counts(page, "40 items · replicas differ on 1");
});

test("the item in focus fills the form, but never replaces unsent text", async () => {
  const page = await opened();
  await run(page, "get Airports SEA");
  await marked(page, "SEA");
  assert.match(await page.inputValue("#item"), /"Seattle"/);
  await page.fill("#item", "{unsent");
  await page.click("#put");
  await run(page, "get Airports ATL");
  await marked(page, "ATL");
  assert.deepEqual([await page.inputValue("#key"), await page.inputValue("#item")], ["SEA", "{unsent"]);

  await row(page, "ATL").locator(".item-key").focus();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  const listed = await keys(page);
  assert.equal(await page.inputValue("#key"), listed[listed.indexOf("ATL") + 1]);
  await page.click("#new-item");
  await page.waitForSelector("#key:focus");
  assert.deepEqual([await page.inputValue("#key"), await page.inputValue("#item")], ["", "{}"]);
});

test("End moves the focus to the last row on a device that draws in several tasks", async () => {
  const page = await opened({});
  await marked(page, "DEN");
  await page.evaluate(() => {
    // Yew lets other tasks run once this clock has advanced by 16 ms.
    let now = Date.now();
    Date.now = () => (now += 20);
  });
  await row(page, "DEN").locator(".item-key").press("End");
  await page.locator('#item-rows [aria-rowindex="41"] .item-key:focus').waitFor();
  assert.deepEqual(page.complaints, []);
});

test("each key that is typed comes into focus, whether its item exists or not", async () => {
  const page = await opened();
  await page.click("#new-item");
  await page.waitForSelector("#key:focus");
  for (const typed of ["J", "JF", "JFK"]) {
    await page.keyboard.type(typed.at(-1));
    await page.locator(".ring").getByText(new RegExp(`(^|/)${typed}$`)).first().waitFor({ state: "attached" });
  }
  await marked(page, "JFK");
  assert.deepEqual(page.complaints, []);
});

test("an item expires in 30 s without a Unix time typed, and a deleted one looks different", async () => {
  const page = await opened();
  await run(page, "set collection=off", "date 30d");
  await page.click("#enable-ttl");
  await page.selectOption("#item-ttl", { label: "Expires in 30 s" });
  assert.equal(JSON.parse(await page.inputValue("#item")).expires_at, 1767225600 + 30 * 86400 + 30);
  await page.click("#put");
  await row(page, "DEN").getByText("TTL 30 s").waitFor();
  await rests(page);
  await pass(page, "10s");
  await row(page, "DEN").getByText("TTL 20 s").waitFor();
  await run(page, "run 25s");
  await row(page, "DEN").getByText("expired").waitFor();
  await page.fill("#key", "SEA");
  await page.click("#delete");
  await row(page, "SEA").getByText("deleted").waitFor();
  await counts(page, "38 items");
  assert.deepEqual(page.complaints, []);
});

test("nodes count items and index entries apart", async () => {
  const page = await opened();
  await show(page, "nodes");
  const column = async (part) => (await page.locator(`#nodes .filled > ${part}`).allTextContents()).map(Number);
  const [items, entries] = [await column("span"), await column("small")];
  const sum = (counts) => counts.reduce((a, b) => a + b);
  assert.deepEqual([sum(items), sum(entries)], [40 * 3, 2 * 40 * 3]);
  await page.click("#nodes tbody .link");
  assert.match(await page.textContent("#inspector dl"), new RegExp(`^Stored${items[0]} itemsIndex entries${entries[0]}Size`));
});

test("Enter leads from the key to the attributes, and in a value writes the item", async () => {
  const page = await opened({});
  await page.click("#switch-json");
  await page.click("#new-item");
  await page.waitForSelector("#key:focus");
  await page.keyboard.type("AAA\n");
  await page.locator("#item-name-1:focus").fill("city");
  assert.equal(await row(page, "AAA").count(), 0);
  await page.locator("#item-value-1").pressSequentially("Anaa\n");
  await row(page, "AAA").getByText("Anaa").waitFor();
  assert.deepEqual(page.complaints, []);
});

/** Opens the flights of Explore, with the form for a new item. */
async function newFlight() {
  const page = await newPage(browser);
  await open(page, "#explore");
  await chooseSpeed(page, "max");
  await show(page, "item");
  await page.click("#new-item");
  return page;
}

async function fillItem(page, key, item) {
  if (!(await page.isVisible("#item"))) await page.click("#switch-json");
  await page.fill("#key", key);
  await page.fill("#item", JSON.stringify(item));
}

const formOf = async (page) => [await page.inputValue("#key"), JSON.parse(await page.inputValue("#item"))];

test.main("the button below the ring writes the item in the form", async () => {
  const page = await newFlight();
  await fillItem(page, "Flight 99", { to: "Quito", gate: 7 });
  await page.locator(".steps").getByRole("button", { name: "Write Flight 99" }).click();
  await endsWith(page, /^Write succeeded/);
  assert.match(await row(page, "Flight 99").textContent(), /Quito/);
});

test.main("after Get, the form has the item, so that Put keeps its attributes", async () => {
  const page = await newFlight();
  await fillItem(page, "Flight 47", {});
  await page.click("#get");
  await endsWith(page, /^Read succeeded/);
  assert.deepEqual(Object.keys((await formOf(page))[1]).sort(), ["gate", "to"]);
});

test("after Get, the rows of the form keep their order", async () => {
  const page = await newFlight();
  const names = () => Promise.all([1, 2].map((at) => page.inputValue(`#item-name-${at}`)));
  const before = await names();
  await page.fill("#key", "Flight 47");
  await page.click("#get");
  await endsWith(page, /^Read succeeded/);
  assert.deepEqual([await names(), await page.inputValue("#item-value-1")], [before, "Lyon"]);
});

test.main("Put and next gives the item back if its write fails", async () => {
  const page = await newFlight();
  await run(page, "crash A B C D");
  await fillItem(page, "Flight 99", { to: "Quito" });
  await page.getByRole("button", { name: "Put and next" }).click();
  await page.locator("#result", { hasText: "Write failed" }).waitFor();
  await rests(page);
  assert.deepEqual(await formOf(page), ["Flight 99", { to: "Quito" }]);
});
