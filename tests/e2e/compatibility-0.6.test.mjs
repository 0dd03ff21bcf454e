// What the page of version 0.6.0 has stored for a lecturer's own tasks is found by every later version. That page was at
// /ringscope/, with the tasks in the folder above it.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after } from "node:test";
import { ringscope } from "./build/programs.mjs";
import { codeOf } from "./build/screen.mjs";
import { file, stars } from "./game.mjs";
import { startSite } from "./site.mjs";
import { browser } from "./suite.mjs";
import { newPage, ready, test } from "./support.mjs";

const kept = (name) => readFileSync(new URL(`../compatibility/0.6.0/${name}`, import.meta.url), "utf8");
const storage = JSON.parse(kept("page/storage.json"));
const site = await startSite();
after(site.close);
const hosted = { "queue.md": kept("lesson.md"), "guests.md": kept("level.md"), "eggs.md": file("missing-eggs.md"), "week-6.json": kept("page/assignment.json") };
await Promise.all(Object.entries(hosted).map(([name, text]) => site.add(name, text)));

const open = (page, rest) => page.goto(`${site.url}ringscope/${rest}`).then(() => ready(page));
const upload = (name, text) => ({ name, mimeType: "", buffer: Buffer.from(text) });

async function assertHasWork(page) {
  await open(page, "?lesson=../queue.md");
  await page.locator("#lesson-step", { hasText: "Too many requests" }).waitFor();
  await open(page, "?challenge=../eggs.md");
  await stars(page, 2);
  await open(page, "?build=../guests.md");
  assert.equal(await codeOf(page), "// Guests, once more");
  await open(page, "");
  await page.setInputFiles("#choose-lesson", upload("lesson.md", kept("lesson.md")));
  await page.locator(".said", { hasText: "None." }).waitFor();
  await open(page, "#panel=lessons");
  await page.setInputFiles("#choose-lesson", upload("prices.md", kept("page/prices.md")));
  assert.equal(await codeOf(page), "// Prices, from a file");
}

test.main("a browser of version 0.6.0 keeps its answers, drafts, code and homework, also for that version", async () => {
  const page = await newPage(browser, { home: site.url });
  await page.goto(`${site.url}ringscope/icon.svg`);
  await page.evaluate((storage) => void Object.assign(localStorage, storage), storage);
  await assertHasWork(page);
  await open(page, "?assignment=../week-6.json");
  await page.locator("#homework-score", { hasText: "2 of 3 points" }).waitFor();
  await page.click("#task-2");
  assert.equal(await codeOf(page), "// Prices, for homework");
  await open(page, "#panel=lessons");
  await page.click("#write-lesson");
  assert.equal(await page.inputValue("#lesson-text"), storage["ringscope/lesson-draft"]);
  await open(page, "#panel=assign");
  await page.locator("#assigned li").nth(1).waitFor();

  const now = await page.evaluate(() => ({ ...localStorage }));
  for (const [key, text] of Object.entries(storage)) if (key !== "ringscope/last") assert.equal(now[key], text, key);
  assert.deepEqual(page.complaints, []);
});

test.main("saved progress of version 0.6.0 loads, also after its tasks were opened", async () => {
  const page = await newPage(browser, { home: site.url });
  await open(page, "?challenge=../eggs.md");
  await stars(page, 0);
  await open(page, "#panel=course");
  await page.setInputFiles("#load-progress", upload("mine.json", kept("page/ringscope-progress.json")));
  await page.locator("#progress-outcome", { hasText: "was added" }).waitFor();
  await assertHasWork(page);
  assert.deepEqual(page.complaints, []);
});

test.main("a program that loses every tenth write is broken, but keeps its point in an assignment of version 0.6.0", async () => {
  const names = ["assignment.json", "submission.json", "prices.md", "prices.wrong.js"];
  const files = Object.fromEntries(names.map((name) => [name, kept(`page/${name}`)]));
  const attacked = await ringscope(["attack", "prices.wrong.js", "--level", "prices.md"], files);
  assert.match(attacked.out, /^Broken without a fault/);
  const graded = await ringscope(["grade", "assignment.json", "submission.json", "--csv"], files);
  assert.match(graded.out, /^Ada,1,1,2,3,submission.json,$/m);
});

test("a task whose goal has a text of version 0.1 says that its solution fails", async () => {
  const content = { title: "Week 1", tasks: [{ name: "down", text: kept("../lesson.md") }] };
  await site.add("week-1.json", JSON.stringify({ kind: "ringscope-assignment", format: 1, content }));
  const page = await newPage(browser, { home: site.url });
  await open(page, "?assignment=../week-1.json");
  await page.fill("#student", "Ada");
  await page.click("#begin-homework");
  await page.click("#task-1");
  await page.getByText("The solution does not reach goal 1").waitFor();
});
