// The same product in each form, and the files that `ringscope play` opens.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { get } from "node:http";
import { after } from "node:test";
import { pathToFileURL } from "node:url";
import { run, start } from "../clients/server.mjs";
import { ringscope } from "./build/programs.mjs";
import { startSite } from "./site.mjs";
import { browser } from "./suite.mjs";
import { fromXtask, newPage, test } from "./support.mjs";
import { tour } from "./tour.mjs";

const site = await startSite();
after(site.close);
const FILE = site.path("ringscope/ringscope.html");
const play = async (...file) => (await run(fromXtask("RINGSCOPE"), ["play", "--port=0", "--page", FILE, ...file])).endpoint;

for (const [sized, form, isSite, address] of [
  [test, "the site", true, () => `${site.url}ringscope/`],
  [test.main, "the page in one file", false, () => pathToFileURL(FILE).href],
  [test.main, "ringscope play", true, play],
  [test.full, "ringscope serve", false, async () => `${(await start("--page", FILE)).endpoint}/ringscope/`],
]) {
  sized(`the tour works in ${form}`, async () => {
    const home = await address();
    await tour(await newPage(browser, { home: form.endsWith("serve") ? new URL(home).origin : home }), home, isSite);
  });
}

test("Code on the page of a server runs against the cluster of its region and key", async () => {
  const server = await start("--page", FILE, "--regions=apart", "--keys=apart");
  const page = await newPage(browser, { home: server.endpoint });
  const scope = "?region=eu-west-1&key=ada";
  await page.goto(`${server.endpoint}/ringscope/${scope}#panel=code`);
  await page.click("#code-run");
  await page.locator("#code-state", { hasText: "Finished." }).waitFor();
  const scan = async (query) => (await fetch(`${server.endpoint}/ringscope${query}`, { method: "POST", body: "scan Readings" })).ok;
  assert.deepEqual([await scan(scope), await scan("")], [true, false]);
});

test.full("the tour works offline", async () => {
  const host = await startSite();
  const home = `${host.url}ringscope/`;
  const page = await newPage(browser, { home, serviceWorkers: "allow" });
  await page.goto(home);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => true));
  await host.close();
  await tour(page, home, true);
});

async function played(file) {
  const address = await play(file);
  const page = await newPage(browser, { home: new URL(address).origin, isNew: true });
  await page.goto(address);
  return page;
}

test.full("play opens a recording, a snapshot, a challenge and a level", async () => {
  for (const [file, selector, hasText] of [
    ["tests/compatibility/0.4.0/run.ringscope", "#file-told, #panel-events", /recording|put/],
    ["tests/compatibility/77c48607/snapshots/page-leader.ringscope", "#cluster-chip summary", "Leaders"],
    ["lessons/challenges/missing-eggs.md", "#challenge-title", "eggs"],
    ["lessons/levels/build-ring.md", "#build-title", "Ring"],
  ]) {
    const page = await played(file);
    await page.locator(selector, { hasText }).first().waitFor();
    assert.deepEqual(page.complaints, []);
  }
  assert.match((await ringscope(["play", "a.csv"], { "a.csv": "id,n\n1,2\n" })).err, /ringscope import a.csv/);
});

test("play shows a lesson with its images and edits, and serves no other file, nor another site", async () => {
  const [name, lesson] = ["Übung #1 50%.md", "# First\nSource: notes\n\n```setup\ncluster\n```\n\n![A ring](./my%20ring.svg)\n\n```predict\nRound?\n(x) Yes.\n( ) No.\nwhy: It is a ring.\n```\n"];
  await site.add(name, Buffer.from(`\uFEFF${lesson}`, "utf16le"));
  for (const image of ["my ring.svg", "private.svg"]) await site.add(image, readFileSync("www/icon.svg"));
  const page = await played(site.path(name));
  await page.getByAltText("A ring").evaluate((it) => it.decode());
  await site.add(name, lesson.replace("First", "Second"));
  await page.reload();
  await page.locator("#lesson-title", { hasText: "Second" }).waitFor();
  const status = (path, headers) => new Promise((done) => get(new URL(path, page.url()), { headers }, (it) => done(it.resume().statusCode)));
  assert.deepEqual([await status("file/private.svg"), await status("file/my ring.svg", { host: "example.org" })], [404, 404]);
  assert.deepEqual(page.complaints, []);
});
