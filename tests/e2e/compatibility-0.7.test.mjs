// What the page of version 0.7.0 has stored is found by every later version.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after } from "node:test";
import { codeOf } from "./build/screen.mjs";
import { startSite } from "./site.mjs";
import { browser } from "./suite.mjs";
import { newPage, ready, test } from "./support.mjs";

const kept = (name) => readFileSync(new URL(`../compatibility/${name}`, import.meta.url), "utf8");
const site = await startSite();
after(site.close);

async function open(page, rest) {
  await page.goto(`${site.url}ringscope/icon.svg`);
  await page.goto(`${site.url}ringscope/${rest}`);
  await ready(page);
}

const hasLevel2 = (page) => page.locator("#skill-quorums", { hasText: "✓ Level 2" }).waitFor();

test.main("a browser of version 0.7.0 keeps its skills, its own ring, its other drafts, its tries and an unfinished answer", async () => {
  const page = await newPage(browser, { home: site.url });
  await page.goto(`${site.url}ringscope/icon.svg`);
  await page.evaluate((storage) => void Object.assign(localStorage, storage), JSON.parse(kept("0.7.0/page/storage.json")));
  await open(page, "#panel=practice");
  await hasLevel2(page);
  await open(page, "#panel=own-ring");
  assert.equal(await page.inputValue("#own-tokens"), "N1:10 N2:45 N3:72");
  await open(page, "?build=disk");
  await page.click("#other-code");
  assert.equal(await codeOf(page), "// At home");
  await open(page, "#panel=course");
  await page.click("#write-lesson");
  await page.getByRole("button", { name: "Back to my draft “My own”" }).waitFor();
  await open(page, "#panel=homework");
  await page.setInputFiles("#choose-assignment", { name: "week.json", mimeType: "", buffer: Buffer.from(kept("homework-2/assignment.json")) });
  await page.locator("#homework-score", { hasText: "4 of 48 points" }).waitFor();
  await page.click("#task-3");
  assert.equal(await page.locator(".exercise input").first().inputValue(), "17");
  assert.deepEqual(page.complaints, []);
});

test.main("saved progress of version 0.7.0 brings its skills", async () => {
  const page = await newPage(browser, { home: site.url });
  await open(page, "#panel=course");
  await page.setInputFiles("#load-progress", { name: "progress.json", mimeType: "", buffer: Buffer.from(kept("0.7.0/page/ringscope-progress.json")) });
  await page.locator("#progress-outcome", { hasText: "was added" }).waitFor();
  await open(page, "#panel=practice");
  await hasLevel2(page);
});
