// The static folder as a lecturer gets it: served at RINGSCOPE_URL, and on the disk in RINGSCOPE_DIST.

import assert from "node:assert/strict";
import { copyFile, mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, afterEach, before } from "node:test";
import { pathToFileURL } from "node:url";
import { PLACES, loadAirports, show } from "../e2e/page.mjs";
import { address, closePages, fromXtask, launch, newPage, open, ready, test } from "../e2e/support.mjs";

const SITE = fromXtask("RINGSCOPE_DIST");

let browser;
before(async () => {
  browser = await launch();
});
after(() => browser?.close());
afterEach(closePages);

test("the folder has every panel, the sample data and every lesson", async () => {
  const files = async (folder) => (await readdir(folder, { recursive: true })).sort();
  const sources = await files(new URL("../../lessons", import.meta.url));
  const published = [...sources.map((name) => name.replace(/\.md$/, ".txt")), "starts-de.txt", "starts-en.txt"];
  assert.deepEqual(await files(join(SITE, "lessons")), published.sort());
  const page = await newPage(browser);
  await open(page, "?lesson=05-stale-read");
  await page.waitForSelector("#lesson-step");
  await open(page);
  for (const tab of Object.keys(PLACES)) await show(page, tab);
  await loadAirports(page);
  assert.deepEqual(page.complaints, []);
});

test("the page in one file shows a lesson from a disk, without the other files", async () => {
  const folder = await mkdtemp(join(tmpdir(), "ringscope-alone-"));
  try {
    await copyFile(join(SITE, "ringscope.html"), join(folder, "lecture.html"));
    const home = pathToFileURL(join(folder, "lecture.html")).href;
    const page = await newPage(browser, { home });
    await page.goto(`${home}?lesson=05-stale-read`);
    await ready(page);
    await page.waitForSelector("#lesson-step");
    assert.deepEqual(page.complaints, []);
  } finally {
    await rm(folder, { recursive: true });
  }
});

test("the page and the essay name a picture for links in chats", async () => {
  for (const page of [address(), address("essay/")]) {
    const [, picture] = (await (await fetch(page)).text()).match(/property="og:image" content="(.*?)"/);
    assert.equal((await fetch(new URL(picture, page))).headers.get("content-type"), "image/png");
  }
});

test("the course sample controls its cluster", async () => {
  const page = await newPage(browser);
  await page.goto(address("course/"));
  await page.locator("#quorum").scrollIntoViewIfNeeded();
  await page.getByRole("button", { name: "Crash a replica" }).click();
  await page.frameLocator("#quorum iframe").locator('.ring .node[aria-label*="down"]').waitFor();
  assert.deepEqual(page.complaints, []);
});
