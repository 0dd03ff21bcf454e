// The first minutes in Firefox, and a check that the engine computes exactly the same there as in Chromium.

import assert from "node:assert/strict";
import { after, afterEach, before } from "node:test";
import { closePages, launch, launchFirefox, newPage, open, ready, test } from "./support.mjs";
import { command, digests, endsWith, newest, owners, put, rests, says, show } from "./page.mjs";
import { has, isSaved, usable, write } from "./saving.mjs";

let firefox;
before(async () => {
  firefox = await launchFirefox();
});
after(() => firefox?.close());
afterEach(closePages);

test.long("in Firefox: write, crash, restart, snapshot, reload, restore", async () => {
  const page = await newPage(firefox);
  await open(page);
  await says(page, /^Write coordinated by [A-E]: acknowledged by \d of 2/);
  await says(page, /^Write succeeded \(.*\)\. 2 of 2 votes/);
  await page.selectOption("#speed", "16×");
  await rests(page);
  const [, second] = await owners(page, "DEN");
  await show(page, "nodes");
  await page.click(`#crash-${second}`);
  await put(page, { item: '{"try": 3}', votes: "3" });
  await says(page, /^Request failed after .*: \d of 3 votes/);
  await show(page, "nodes");
  await page.click(`#restart-${second}`);
  await put(page, { item: '{"try": 33}', votes: "3" });
  await endsWith(page, /^Write succeeded \(.*\)\. 3 of 3 votes/);
  const kept = await digests(page);
  await command(page, "snapshot 'before the reload'");
  await page.reload();
  await ready(page);
  await show(page, "snapshots");
  await page.click(".snapshots .restore");
  assert.deepEqual(await digests(page), kept);
  await command(page, "get Airports DEN");
  await says(page, /^Read succeeded/);
  assert.match(await newest(page), /"try":33/);
  assert.deepEqual(page.complaints, []);
});

test("Firefox and Chromium compute the same run", async () => {
  const chromium = await launch();
  const [there, here] = await Promise.all([aRun(chromium), aRun(firefox)]);
  await chromium.close();
  assert.deepEqual(here, there);
});

// Faults, background work and time that passes. None of it depends on when frames are drawn.
async function aRun(browser) {
  const page = await newPage(browser);
  await open(page);
  await page.click("#play");
  await command(page, "cluster nodes=5 vnodes=16 seed=11 network=wan");
  for (const line of [
    "table Places id",
    "put Places a '{\"n\": 1}'",
    "run 20ms",
    "crash B",
    "put Places b '{\"n\": 2}'",
    "run 3s",
    "restart B",
    "get Places b r=3",
    "run 30s",
  ]) {
    await command(page, line);
  }
  return digests(page);
}

test.full("in Firefox the cluster is saved", async () => {
  const page = await newPage(firefox);
  await open(page);
  await write(await usable(page), "Mine", "first");
  await isSaved(page);
  await page.reload();
  assert.ok(await has(await usable(page), "Mine", "first"));
});
