// The course: its map, the way through a chapter, a chapter for a lecturer, and progress that moves to another browser.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { stars, win } from "./game.mjs";
import { card, choose, until } from "./lesson.mjs";
import { startSite } from "./site.mjs";
import { browser } from "./suite.mjs";
import { address, newPage, open, ready, test } from "./support.mjs";

const nextIs = (page, label) => page.locator("#course-next", { hasText: label }).waitFor();
const hasMark = async (page, id, mark) => (await card(page, id)).locator(mark).waitFor();
const upload = (page, buffer) => page.setInputFiles("#load-progress", { name: "mine.json", mimeType: "", buffer });

async function save(page) {
  const [download] = await Promise.all([page.waitForEvent("download"), page.click("#save-progress")]);
  return readFile(await download.path());
}

test.main("Continue leads from the door through the essay and a lesson to a challenge", async () => {
  const page = await newPage(browser, { isNew: true });
  await open(page);
  await page.click("#door-learn");
  await nextIs(page, "Start: From one node to a ring");
  assert.deepEqual([await page.locator(".chapter").count(), await page.locator(".chapter[open]").count()], [9, 1]);
  await page.click("#course-next");
  await page.waitForURL(/essay\/#chapter-ring$/);
  await page.locator(".onward a").first().click();
  await nextIs(page, "Continue: Consistent hashing");
  await page.click("#course-next");
  await until(page, "#next-lesson");
  await page.click("#next-lesson");
  await page.getByRole("heading", { name: "One in, few out" }).first().waitFor();
  await open(page, "#panel=course");
  await nextIs(page, "Continue: One in, few out");
  assert.equal(await page.getAttribute("#chapter-ring .share-done", "aria-label"), "2 of 5 done");
  assert.deepEqual(page.complaints, []);
});

test("saved progress continues in another browser, and another file changes nothing", async () => {
  const [home, library] = [await newPage(browser), await newPage(browser)];
  await open(home, "?challenge=yesterdays-news&speed=16");
  await win(home, "yesterdays-news");
  await stars(home, 2);
  await open(home, "?lesson=05-stale-read");
  await until(home, "#goal-1.is-reached");
  await home.click("#all-lessons");
  const file = await save(home);

  await open(library, "#panel=course");
  await upload(library, file.subarray(0, 100));
  await library.locator("#progress-outcome.problem", { hasText: "mine.json: this is incomplete or damaged" }).waitFor();
  await nextIs(library, "Start:");
  await upload(library, file);
  await nextIs(library, "Continue: Stale reads");
  await hasMark(library, "solve-yesterdays-news", '.stars[aria-label^="2 "]');
  await library.click("#course-next");
  await library.waitForSelector("#goal-1.is-reached");
  assert.deepEqual([home.complaints, library.complaints], [[], []]);
});

test.main("saved progress of format 1 loads", async () => {
  const page = await newPage(browser);
  await open(page, "#panel=course");
  await upload(page, await readFile(new URL("../compatibility/progress-1/ringscope-progress.json", import.meta.url)));
  await page.locator("#progress-outcome", { hasText: "was added" }).waitFor();
  await hasMark(page, "read-chapter-ring", ".is-done");
  await hasMark(page, "lesson-04-overlap", ".is-done");
  await hasMark(page, "solve-yesterdays-news", '.stars[aria-label^="2 "]');
});

test("a rewritten lesson starts again and says so, stays finished, and keeps its old answers for the file", async () => {
  const page = await newPage(browser);
  const stored = JSON.parse(await readFile(new URL("../compatibility/place-1/storage.json", import.meta.url), "utf8"));
  await page.goto(address("icon.svg"));
  await page.evaluate((place) => {
    localStorage.setItem("ringscope/lesson/05-stale-read", "goals yes yes\nanswers 1 0 2\n");
    localStorage.setItem("ringscope/place/05-stale-read", place);
  }, stored["ringscope/place/course/lesson.md"]);
  await open(page, "#panel=course");
  await hasMark(page, "lesson-05-stale-read", ".is-done");
  await choose(page, "05-stale-read");
  assert.match(await page.textContent("#lesson-rewritten"), /starts again/);
  await until(page, "#question-1");
  assert.equal(await page.locator(".said, .answer :checked").count(), 0);
  await page.click("#all-lessons");
  const { lessons } = JSON.parse(await save(page)).content;
  assert.deepEqual(lessons.find((it) => it.revision === 1).answers, ["1", "0", "2"]);
  assert.deepEqual(page.complaints, []);
});

test.full("a lecturer links to a chapter, embeds it, and sets it as homework", async (context) => {
  const site = await startSite();
  context.after(site.close);
  const page = await newPage(browser, { home: site.url });
  await page.goto(new URL("ringscope/?chapter=load", site.url).href);
  await page.click("#share-load");
  assert.equal(await page.inputValue("#link-load"), new URL("ringscope/?chapter=load", site.url).href);
  const iframe = await page.inputValue("#frame-load");
  await page.click("#assign-load");
  await page.locator("#assigned li").nth(9).locator(".numbers").waitFor();
  assert.deepEqual([await page.locator("#assigned li").count(), await page.inputValue("#assignment-title")], [10, "Load"]);

  const element = '<script src="ringscope/ring-scope.js"></script><ring-scope chapter="load" loading="eager"></ring-scope>';
  for (const html of [iframe, element]) {
    await page.goto(await site.add("week.html", `<!doctype html><title>Week</title>${html}`));
    const frame = page.frameLocator("iframe");
    await frame.locator("#lesson-13-hot-keys").click();
    await frame.locator("#all-lessons").click();
    await frame.locator("#chapter-load[open]").waitFor();
    assert.equal(await frame.locator(".chapter").count(), 1);
  }
  assert.deepEqual(page.complaints, []);
});

test("an unknown chapter is named, above the whole course", async () => {
  const page = await newPage(browser);
  await open(page, "?chapter=<b>nope");
  assert.equal(await page.textContent(".course .notice"), "There is no chapter “<b>nope”.");
  assert.equal(await page.locator(".chapter").count(), 9);
});

test("the essay and its figures follow the theme that the reader has chosen", async () => {
  const page = await newPage(browser, { colorScheme: "light" });
  await open(page, "#panel=course");
  await page.click("#more > summary");
  await page.selectOption("#theme", "dark");
  await page.reload();
  await ready(page);
  await page.click("#course-next");
  await page.locator("#one .node-box").waitFor();
  const schemeOf = (selector) => page.locator(selector).first().evaluate((it) => getComputedStyle(it).colorScheme);
  assert.deepEqual([await schemeOf("main"), await schemeOf("#one .node-box")], ["dark", "dark"]);
});
