// Load → Find: the search for a run in which something surprising happens.

import assert from "node:assert/strict";
import { until } from "./lesson.mjs";
import { command, openLoaded, says, show } from "./page.mjs";
import { browser } from "./suite.mjs";
import { newPage, open, sharedPage, test } from "./support.mjs";

const text = async (page, id) => (await page.locator(`#${id}`).textContent()).replaceAll("\u00a0", " ");
const settings = (page) => page.locator("#cluster-chip > summary").textContent();

test.main("the search finds a stale read with the settings of the user's cluster, and the user can return to it", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page, "?nodes=6&r=1&w=1");
  await command(page, `put Airports SEA '{"mine":true}'`);
  await show(page, "find");
  assert.match(await text(page, "find-settings"), /6 nodes, N = 3, R = 1, W = 1, LAN/);
  await page.getByRole("radio", { name: /misses an acknowledged write/ }).check();
  await page.click("#find-run");

  await page.locator("#find-incident").waitFor();
  assert.equal(await text(page, "find-verdict"), "Found: Stale read");
  assert.match(await text(page, "find-incident"), /^The read returned “note \d+”, although “note \d+” had been/);
  assert.match(await page.locator("#status b").first().textContent(), /^Stale read: /);
  assert.match(await settings(page), /^6 nodesN 3R 1W 1LAN$/);
  const requests = page.locator(".find-requests button");
  assert.match(await requests.first().textContent(), /writes “note \d+”$/);
  await requests.first().click();
  await says(page, /^Write succeeded/);

  await page.click("#find-back");
  await command(page, "get Airports SEA");
  await says(page, /^Read succeeded/);
  assert.deepEqual(page.complaints, []);
});

test.long("a search without a result lists the runs searched, and the settings with which the anomaly is possible", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page, "#panel=find-stale-read");
  await page.click("#find-run");
  await page.locator("#find-tried").waitFor();
  assert.match(await text(page, "find-tried"), /10,000 runs without faults and 10,000 runs with faults/);
  assert.match(await text(page, "find-theory"), /^Theory agrees/);
  assert.equal(await text(page, "find-other"), "Search with R = 1, W = 1");
  await page.click("#find-other");
  await page.locator("#find-incident").waitFor();
  assert.equal(await text(page, "find-verdict"), "Found with R = 1, W = 1: Stale read");
  assert.match(await text(page, "find-settings"), /R = 2, W = 2/, "the reader's own settings stay");
  assert.equal(await text(page, "find-other"), "Search with R = 2, W = 2");
  assert.deepEqual(page.complaints, []);
});

test.long("with overlapping quorums, late messages make a client read an older version, and the advice is checked", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page, "#panel=find-older-read");
  await page.click("#find-run");
  await page.locator("#find-incident").waitFor({ timeout: 120_000 });
  assert.equal(await text(page, "find-incident"), "The client first read “note 2”, and then the older “note 1”.");
  assert.match(await text(page, "find-moves"), /^Delayed: write from \w to \w/);
  assert.match(await text(page, "find-checked"), /^With repair=blocking, it did not happen in \d,\d+ runs/);
  assert.deepEqual(page.complaints, []);
});

test("the page stays smooth during a search, which can be cancelled", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page, "#panel=find-stale-read");
  await page.click("#find-run");
  await page.getByText(/^Runs searched: \d,?\d+ of 20,000$/).waitFor();
  await command(page, "get Airports DEN");
  await says(page, /^Read succeeded/);
  await show(page, "find");
  await page.click("#find-cancel");
  assert.equal(await page.locator("#find-cancel").count(), 0);
  assert.ok(await page.locator("#find-run").isEnabled());
  assert.deepEqual(page.complaints, []);
});

test("without workers, the page searches between its frames", async () => {
  const page = await newPage(browser);
  await page.addInitScript(() => {
    window.Worker = class {
      constructor() {
        throw new DOMException("denied", "SecurityError");
      }
    };
  });
  await openLoaded(page, "#panel=find-lost-update");
  await page.click("#find-run");
  await page.locator("#find-incident").waitFor();
  assert.match(await text(page, "find-incident"), /^Both clients read “note 1” and replaced it/);
  assert.deepEqual(page.complaints, []);
});

test.full("a lesson about a failure ends with a search with the settings of the user's cluster", async () => {
  const page = await sharedPage(browser);
  await open(page, "?lesson=10-clock-skew");
  await page.locator("#lesson-title").waitFor();
  await until(page, ".lesson-end");
  assert.equal(await page.locator(".ring [data-node]").count(), 3);
  await page.getByRole("button", { name: "search for lost writes" }).click();
  assert.match(await settings(page), /^5 nodes/);
  await page.getByRole("radio", { name: /write disappears/, checked: true }).waitFor();
  await page.click("#find-run");
  await page.locator("#find-incident").waitFor();
  assert.deepEqual(page.complaints, []);
});
