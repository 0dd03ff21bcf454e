// The Backups panel: a table's past behind a slider, restores from it, and backups, which are outside of the
// cluster.

import assert from "node:assert/strict";
import { command, commands, digests, loadAirports, newest, openCommands, refused, rests, show } from "./page.mjs";
import { loaded } from "./suite.mjs";
import { NARROW, test } from "./support.mjs";

const showBackups = (page) => show(page, "backups");

const textOf = (page, id) => page.locator(`#${id}`).textContent();

/** Waits until the panel's report on restores matches. */
const reports = (page, pattern) =>
  page.waitForFunction(
    (source) => new RegExp(source).test(document.querySelector("#backups-told").textContent),
    pattern.source,
  );

/** A small table with point-in-time recovery, and some changes to it. */
async function story(page) {
  for (const line of [
    "cluster nodes=5 n=3 r=2 w=2 seed=5",
    "table Music id",
    `put Music a '{"title": "Help"}'`,
    `put Music b '{"title": "Rain"}'`,
    "run 1s",
    "pitr Music on",
    "run 1s",
  ]) {
    await commands(page, line);
  }
  await commands(page, `put Music a '{"title": "Oops"}'`);
  await command(page, "run 1s");
  await commands(page, "delete Music b");
  await command(page, "run 1s");
  await showBackups(page);
  await page.selectOption("#table", "Music");
}

test.long("a table's past can be previewed without changes, and a faulty deployment undone", async () => {
  const page = await loaded({ sample: "whole" });
  await loadAirports(page);
  await showBackups(page);
  await page.click("#pitr-on");
  assert.match(await textOf(page, "pitr-words"), /No changes between .* and now \(3,376 items\)/);
  await command(page, "run 2s");
  await commands(page, `put Airports SEA '{"city": "Oops"}'`, "delete Airports JFK", `put Airports XYZ '{}'`);
  const untouched = await digests(page);
  await showBackups(page);
  await page.focus("#pitr-slider");
  await page.keyboard.press("ArrowLeft");
  assert.match(await textOf(page, "pitr-words"), /3,375 items\. Now: 3,376 items\. 1 created since/);
  await page.keyboard.press("ArrowLeft");
  await page.click("#pitr-before");
  assert.match(await textOf(page, "pitr-words"), /3,376 items\. Now: 3,376 items\. 1 deleted since, 1 created since, 1 changed since/);
  const rows = await page.locator("#pitr-rows li").allTextContents();
  assert.equal(rows.length, 3);
  assert.ok(rows.some((row) => /^JFK.*"New York".*now.*no item/.test(row)), rows.join("\n"));
  assert.ok(rows.some((row) => /^SEA.*then.*"Seattle".*now\{"city":"Oops"\}/.test(row)), rows.join("\n"));
  // Clicks on the middle of the slider.
  const slider = await page.locator("#pitr-slider").boundingBox();
  await page.mouse.click(slider.x + slider.width / 2, slider.y + slider.height / 2);
  assert.match(await textOf(page, "pitr-words"), /1 deleted since, 1 created since, 1 changed since/);
  assert.deepEqual(await digests(page), untouched, "the preview has changed the run");
  await showBackups(page);
  await page.fill("#pitr-name", "Saved");
  await page.click("#pitr-restore");
  await reports(page, /Saved is restored and ready/);
  await page.click("#show-restored");
  await page.locator("#item-rows .item-key").first().waitFor();
  assert.equal(await page.inputValue("#table"), "Saved");
  await rests(page);
  for (const [key, expected] of [["JFK", /"New York"/], ["SEA", /"Seattle"/], ["XYZ", /^Item not found/]]) {
    await commands(page, `get Saved ${key}`);
    assert.match(await newest(page), expected);
  }
  assert.deepEqual(page.complaints, []);
});

test("the outcome of a restore is not told of a snapshot, nor of a table that was deleted later", async () => {
  const page = await loaded();
  await story(page);
  await commands(page, "snapshot early");
  for (const [name, line] of [["First", `call DeleteTable '{"TableName": "First"}'`], ["Second", "restore early"]]) {
    await showBackups(page);
    await page.selectOption("#table", "Music");
    await page.press("#pitr-slider", "Home");
    await page.fill("#pitr-name", name);
    await page.click("#pitr-restore");
    await reports(page, /is restored and ready/);
    await show(page, "nodes");
    await commands(page, line);
    await showBackups(page);
    await page.locator("#table option", { hasText: name }).waitFor({ state: "detached" });
    assert.equal(await textOf(page, "backups-told"), "", line);
  }
});

test.main("a backup outlives its table, and a deleted backup can be restored with Undo", async () => {
  const page = await loaded({ viewport: NARROW });
  await story(page);
  assert.match(await textOf(page, "recovery"), /No backups yet/);
  await page.fill("#backup-name", "x");
  await page.click("#back-up");
  await refused(page, "backup-problem", /3 to 255 letters/);
  assert.equal(await page.inputValue("#backup-name"), "x", "the input stays");
  await page.fill("#backup-name", "before-lunch");
  await page.click("#back-up");
  await page.waitForFunction(() => /before-lunch.*1 item,/s.test(document.querySelector("#backups")?.textContent));
  await commands(page, `call DeleteTable '{"TableName": "Music"}'`);
  await showBackups(page);
  // The deleted table leaves a backup of its own. The code of `call` loads on first use.
  await page.locator("#backups li", { hasText: "Music$DeletedTableBackup" }).waitFor();
  assert.match(await textOf(page, "backups"), /before-lunch \(b1\)Music at/);
  const lunch = page.locator("#backups li", { hasText: "before-lunch" });
  await lunch.locator("summary").click();
  await page.fill("#b1-name", "Music");
  await page.click("#b1-restore");
  await reports(page, /Music is restored and ready/);
  await rests(page);
  await commands(page, "get Music a");
  assert.match(await newest(page), /"Oops"/);
  await showBackups(page);
  await lunch.getByRole("button", { name: "Delete" }).click();
  await lunch.waitFor({ state: "detached" });
  await command(page, "undo");
  await showBackups(page);
  assert.match(await textOf(page, "backups"), /before-lunch/);
  const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  assert.ok(overflow <= 0, `${overflow} pixels too wide`);
  assert.deepEqual(page.complaints, []);
});

test.long("a restore continues while a node is down, and explains why it waits without a read quorum", async () => {
  const page = await loaded();
  await story(page);
  await page.click("#pitr-before");
  await page.click("#pitr-before");
  await page.fill("#pitr-name", "Music");
  await page.click("#pitr-restore");
  assert.match(await page.locator("#recovery .problem:visible").textContent(), /Music already exists/);
  await command(page, "replicas Music a");
  const owners = [...(await newest(page)).matchAll(/^([A-Z]+) replica \d/gm)].map(([, node]) => node);
  await command(page, `crash ${owners[0]}`);
  await showBackups(page);
  await page.fill("#pitr-name", "One");
  await page.click("#pitr-restore");
  await reports(page, /One is restored and ready/);
  await rests(page);
  await command(page, `crash ${owners[1]}`);
  await showBackups(page);
  assert.equal(await page.inputValue("#table"), "One");
  await page.selectOption("#table", "Music");
  await page.fill("#pitr-name", "Two");
  await page.click("#pitr-restore");
  await reports(page, /Two was not restored/);
  await openCommands(page);
  assert.match(
    await page.locator(".transcript").textContent(),
    /as=Two at=[\d.]+sThe table could not be read, so nothing was changed: 1 of 2 votes; not enough replicas/,
  );
  assert.deepEqual(page.complaints, []);
});

test("point-in-time recovery is unavailable for a table that keeps siblings, and can be switched off", async () => {
  const page = await loaded();
  await command(page, "table Carts id resolve=siblings");
  await showBackups(page);
  await page.selectOption("#table", "Carts");
  assert.match(await textOf(page, "recovery"), /because it keeps siblings/);
  await page.selectOption("#table", "Airports");
  await page.click("#pitr-on");
  await page.click("#pitr-off");
  await page.waitForSelector("#pitr-on");
  assert.deepEqual(page.complaints, []);
});

test.full("the tab and the view Table history have one cursor", async () => {
  const page = await loaded();
  await story(page);
  await page.selectOption("#choose-view", "history");
  await page.click("#pitr-before");
  await page.locator("#view-history figcaption", { hasText: /Music at .*: 2 items/ }).waitFor();
  await page.locator("#view-cursor").press("End");
  await page.locator("#pitr-words", { hasText: "No changes" }).waitFor();
});
