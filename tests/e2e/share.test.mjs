// Links that open a run at a certain time, other things to copy, and the parameters of an address.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { browser, loaded } from "./suite.mjs";
import { address, newPage, open, ready, sharedPage, test } from "./support.mjs";
import { clock, command, commands, digests, endsWith, openDialog, put, says, show } from "./page.mjs";

const mistakes = (page) => page.locator("#address-mistakes").textContent();

/** Returns the text that the panel offers to copy. */
async function shared(page, form) {
  await openDialog(page, "share");
  return page.locator(`#share-${form}`).inputValue();
}

/** Opens a link in a fresh context, as another user would. */
async function follow(link) {
  const page = await newPage(browser);
  await page.goto(link);
  await ready(page);
  return page;
}

test.main("a link opens the same run at the same time, with its airports and its past", async () => {
  const page = await loaded();
  await command(page, "crash B");
  await put(page, { key: "SEA", item: '{"price": 12}' });
  await endsWith(page, /^Write succeeded/);
  await command(page, "get Airports SEA");
  await endsWith(page, /^Read succeeded/);
  const link = await shared(page, "link");
  assert.ok(link.length < 500, `${link.length} characters: ${link}`);
  await page.click("#close-dialog");
  const [there, at] = [await digests(page), await clock(page)];

  const other = await follow(link);
  assert.equal(await clock(other), at);
  assert.deepEqual(await digests(other), there);
  assert.equal(await other.locator("#address-mistakes, .note").count(), 0);
  assert.equal(await other.getAttribute("#play", "aria-label"), "Play");
  await show(other, "events");
  await other.click("#undo");
  await other.click("#undo");
  assert.match(await other.locator("#result").textContent(), /Viewing the past/);
  await other.click("#end");
  assert.deepEqual(await digests(other), there);
  assert.deepEqual([...page.complaints, ...other.complaints], []);
});

test("a link of an earlier version opens with a remark, and without a warning or a digest", async () => {
  const [{ fragment }] = JSON.parse(await readFile(new URL("../compatibility/0.2.0/links.json", import.meta.url)));
  const page = await follow(address(`#${fragment}`));
  assert.equal(await page.textContent("#link-remark p"), "This link was created with an earlier version of Ringscope.");
  assert.equal(await page.locator("#address-mistakes").count(), 0);
  await page.click("#place-data");
  await page.waitForSelector("#link-remark", { state: "detached" });
  assert.deepEqual(page.complaints, []);
});

test("a damaged link is reported, and the page works as without a link", async () => {
  const page = await follow(address("#run=AQIDBAUGBwgJ"));
  assert.match(await mistakes(page), /could not be opened.*the link is incomplete or damaged/);
  await put(page, { key: "SEA", item: "{}" });
  await says(page, /^Write succeeded/);
  assert.deepEqual(page.complaints, []);
});

test("the options for sharing are in the link, the frame and the element", async () => {
  const page = await sharedPage(browser);
  await open(page, "?nodes=4&n=4&r=1&w=4&seed=5&autoplay=false");
  assert.match(await page.locator("#cluster-chip > summary").textContent(), /4 nodes.*N 4.*R 1.*W 4/);
  await openDialog(page, "share");
  await page.locator("#share-link").waitFor();
  assert.equal(await page.locator("#dialog :is(textarea, select):visible").count(), 1, "the link comes alone");
  await page.click("#share-more > summary");
  await page.selectOption("#share-begins", "plays");
  await page.selectOption("#share-look", "dark");
  await page.selectOption("#share-panels", "faults");
  const query = "autoplay=true&show=faults&theme=dark";
  const link = await shared(page, "link");
  assert.ok(link.startsWith(`${address()}?${query}#run=`), link);
  const run = link.split("#run=")[1];
  const [frame, element] = [await shared(page, "frame"), await shared(page, "element")];
  assert.ok(frame.includes(`?${query}&embed=true#run=${run}"`.replaceAll("&", "&amp;")), frame);
  assert.ok(element.includes(`<ring-scope autoplay="true" show="faults" theme="dark" run="${run}">`), element);
  assert.match(await shared(page, "scenario"), /^cluster nodes=4 .* n=4 r=1 w=4 seed=5 /);
  const other = await follow(link);
  assert.equal(await other.locator("[role=tab]").count(), 1);
  assert.deepEqual([...page.complaints, ...other.complaints], []);
});

test("a URL can contain a scenario, and invalid parameters are named and ignored", async () => {
  const lines = "cluster nodes=3 seed=9\nput T k '{\"n\": 1}'\ncrash B\n";
  const page = await newPage(browser);
  await open(page, `?scenario=${encodeURIComponent(lines)}&motion=reduce`);
  assert.match(await page.locator(".ring [aria-label^='Node B,']").getAttribute("aria-label"), /down/);
  assert.equal(await page.locator(".ring [aria-label^='Node ']").count(), 3);
  await says(page, /^Crashed: B/);
  const other = await newPage(browser);
  await open(other, "?nodes=3&r=4&speed=fast&autoplay=false");
  assert.match(await mistakes(other), /speed=fast.*choose among 0.25.*R = 4 needs 4 replicas/s);
  assert.match(await other.locator("#cluster-chip > summary").textContent(), /5 nodes/);
  assert.equal(await other.getAttribute("#play", "aria-label"), "Play");
  assert.deepEqual([...page.complaints, ...other.complaints], []);
});

test("a tab's run continues after a reload, unless the URL asks for something else", async () => {
  const page = await loaded();
  await command(page, "crash B");
  await put(page, { key: "SEA", item: '{"price": 12}' });
  await endsWith(page, /^Write succeeded/);
  const there = await digests(page);
  await page.reload();
  await ready(page);
  assert.deepEqual(await digests(page), there);
  await command(page, "undo");
  await command(page, "undo");
  assert.match(await page.locator(".ring [aria-label^='Node B,']").getAttribute("aria-label"), /up/);
  await open(page, "?seed=5");
  assert.notDeepEqual(await digests(page), there);

  // So does a run that continues a snapshot.
  await open(page, "?theme=light");
  await command(page, "snapshot kept");
  await command(page, "restore kept");
  await commands(page, "crash C");
  const restored = await digests(page);
  await page.reload();
  await ready(page);
  assert.deepEqual(await digests(page), restored);
  assert.equal(await page.locator("#address-mistakes").count(), 0);
  assert.deepEqual(page.complaints, []);
});

test("the dialog's tabs stay in place while its contents change", async () => {
  const page = await sharedPage(browser);
  await open(page);
  const tops = [];
  for (const [tab, content] of [["share", "#share-link"], ["import", "#choose-file"], ["export", "#save-table"]]) {
    await openDialog(page, tab);
    await page.waitForSelector(content, { state: "attached" });
    tops.push((await page.locator("#open-import").boundingBox()).y);
  }
  assert.deepEqual(tops, [tops[0], tops[0], tops[0]]);
});

test("a lesson is shared as a link that opens it", async () => {
  const page = await follow(address("?lesson=05-stale-read"));
  assert.equal(await shared(page, "task"), address("?lesson=05-stale-read"));
});

for (const [kind, file] of [["lesson", "lessons/01-ring.md"], ["challenge", "lessons/challenges/missing-eggs.md"]]) {
  test(`the link to a lecturer's own ${kind} contains it`, async () => {
    const author = await follow(address("#panel=files"));
    const buffer = Buffer.from(readFileSync(file, "utf8").replace(/^# .*/, "# Für Zoë"));
    await author.setInputFiles("#choose-file", { name: "own.md", mimeType: "text/plain", buffer });
    const opens = (page) => page.locator(`#${kind}-title`, { hasText: "Für Zoë" }).waitFor();
    await opens(author);
    const link = await shared(author, "task");
    const [, frame] = /src="(.+?)"/.exec(await author.inputValue("#share-task-frame"));
    await opens(await follow(frame.replaceAll("&amp;", "&")));
    const reader = await follow(link);
    await reader.reload();
    await opens(reader);
    assert.deepEqual([await shared(reader, "task"), reader.complaints], [link, []]);
    await (await follow(link.slice(0, -20))).getByText("The text in this link is incomplete").waitFor();
  });
}
