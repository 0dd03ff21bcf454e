// Reload, Back, Forward and a later visit keep the reader's place: the lesson, its step, the answers and the run.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { choose, doStep, fromMenu, openInPlayground, predict, until } from "./lesson.mjs";
import { command, digests, node, openLoaded, show } from "./page.mjs";
import { browser } from "./suite.mjs";
import { address, newPage, open, ready, test } from "./support.mjs";

const lessonInAddress = (page) => new URL(page.url()).searchParams.get("lesson");
const showsLesson = (page, title) => page.locator("#lesson-title", { hasText: title }).waitFor();
const isDown = (page, name) => page.waitForSelector(`.ring [aria-label^="Node ${name},"][aria-label*="down"]`);

async function reload(page) {
  await page.reload();
  await ready(page);
}

/** Returns all that shows the reader's place. */
async function place(page) {
  await page.waitForSelector("#lesson-step");
  const texts = await page.locator("#lesson-title, #lesson-step, #lesson-navigation").allTextContents();
  await openInPlayground(page);
  const run = await digests(page);
  await page.click("#close-drawer");
  await page.click(".lesson .switch-screen");
  return { texts, run };
}

/** Crashes E in the reader's own cluster, opens a lesson from the map, and reaches its first goal. */
async function begin() {
  const page = await newPage(browser);
  await openLoaded(page);
  await command(page, "crash E");
  await show(page, "lessons");
  await choose(page, "05-stale-read");
  await until(page, "#question-1");
  await predict(page);
  await doStep(page);
  await page.waitForSelector("#goal-1.is-reached");
  return page;
}

test.full("a reload keeps the place in a lesson from the list, and the reader can finish it", async () => {
  const page = await begin();
  assert.equal(lessonInAddress(page), "05-stale-read");
  const before = await place(page);
  await reload(page);
  assert.deepEqual(await place(page), before);
  assert.match(await page.textContent(".said"), /A whole node crashes/);

  await page.locator("#goal-1 .event").first().click();
  await page.locator("#status", { hasText: "Write succeeded" }).waitFor();
  await until(page, "#goal-2.is-reached");
  assert.deepEqual(page.complaints, []);
});

test.full("Back returns to the list and the reader's own cluster, and Forward to the place, also after a reload", async () => {
  const page = await begin();
  const before = await place(page);
  for (const between of [async () => {}, reload]) {
    await between(page);
    await page.goBack();
    await page.waitForSelector(".course");
    await isDown(page, "E");
    assert.equal(lessonInAddress(page), null);
    await between(page);
    await isDown(page, "E");
    await page.goForward();
    assert.deepEqual(await place(page), before);
  }
  assert.deepEqual(page.complaints, []);
});

test.full("Back returns to a lesson from the list, from another lesson and from another page", async () => {
  const page = await begin();
  const before = await place(page);
  await page.click("#all-lessons");
  await choose(page, "01-ring");
  await showsLesson(page, "Consistent hashing");
  await page.goBack();
  await page.waitForSelector(".course");
  await page.goBack();
  assert.deepEqual(await place(page), before);
  await page.goto(address("lessons/index.txt"));
  await page.goBack();
  await ready(page);
  assert.deepEqual(await place(page), before);
});

test("a click in the list continues the lesson, and Start again begins it again", async () => {
  const page = await begin();
  await page.click("#all-lessons");
  await choose(page, "05-stale-read");
  await page.waitForSelector("#goal-1.is-reached");
  await fromMenu(page, "#begin-again");
  await reload(page);
  await page.locator("#lesson-step", { hasText: "Ann is about to change the gate" }).waitFor();
  assert.doesNotMatch(await node(page, "A"), /gate 12/);
  assert.deepEqual(page.complaints, []);
});

test.full("a lesson continues after its tab was closed, where the tab that came furthest was", async () => {
  const page = await begin();
  const [before, context] = [await place(page), page.context()];
  await page.close({ runBeforeUnload: true });
  const visit = async () => {
    const tab = await context.newPage();
    await open(tab, "?lesson=05-stale-read");
    return tab;
  };
  const [behind, ahead] = [await visit(), await visit()];
  assert.match(await behind.textContent("#lesson-resumed"), /where you left off/);
  assert.deepEqual(await place(behind), before);
  await until(ahead, "#why-2 .why");
  await ahead.goto(address("icon.svg"));
  await behind.click("#step-back");
  await behind.goto(address("icon.svg"));
  const last = await visit();
  await last.waitForSelector("#question-2 .said");
  await last.click("#step-back");
  await last.waitForSelector("#goal-2.is-reached");
});

test("a lesson from a file survives a reload", async () => {
  const page = await newPage(browser);
  await openLoaded(page);
  const buffer = await readFile(new URL("../../lessons/01-ring.md", import.meta.url));
  await page.setInputFiles("#choose-lesson", { name: "mine.md", mimeType: "", buffer });
  await until(page, "#goal-1.is-reached");
  const before = await place(page);
  await reload(page);
  assert.deepEqual(await place(page), before);
  assert.deepEqual(page.complaints, []);
});

test("another language keeps the step and the run", async () => {
  const page = await begin();
  const { run } = await place(page);
  await page.goto(address("?lesson=05-stale-read&lang=de"));
  await page.waitForSelector("#goal-1.is-reached");
  assert.deepEqual((await place(page)).run, run);
  assert.match(await page.textContent("#lesson-navigation"), /Schritt 2 von/);
});

test("if there is no room for the run, a reload keeps the step and says so", async () => {
  const page = await begin();
  await page.evaluate(() => {
    const { setItem } = Storage.prototype;
    let isRefused = false;
    Storage.prototype.setItem = function (key, text) {
      if (this === sessionStorage && key.startsWith("ringscope/place") && (isRefused = !isRefused)) throw new DOMException("full", "QuotaExceededError");
      setItem.call(this, key, text);
    };
  });
  await reload(page);
  assert.match(await page.textContent("#lesson-lost"), /could not be restored.*storage for this site is full/);
  assert.match(await page.textContent("#lesson-navigation"), /Step 2 of/);
});
