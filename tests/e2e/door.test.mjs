// The door: what it shows, where it leads, and when it appears. opening.test.mjs has the time before the engine.

import assert from "node:assert/strict";
import { pathToFileURL } from "node:url";
import { choose, openInPlayground, until } from "./lesson.mjs";
import { commands, digests, openLoaded, show } from "./page.mjs";
import { browser } from "./suite.mjs";
import { NARROW, address, fromXtask, newPage, open, ready, sharedPage, test } from "./support.mjs";

const JARGON = /replica|quorum|token|vnode|coordinator|hint|epoch|hash|client|\b[NRW] ?=|\bv\d/i;

// In the page: returns the controls and the words on the screen. A node's letter and a number are words too.
function contents() {
  const isShown = (it) => it.checkVisibility() && !it.closest("title");
  const controls = [...document.querySelectorAll("a, button, input, select, summary, [role=button]")].filter(isShown);
  const nodes = [...document.querySelectorAll("#app *")].filter(isShown).flatMap((it) => [...it.childNodes]);
  const words = nodes.flatMap((it) => it.nodeValue?.match(/\S*[\p{L}\d]\S*/gu) ?? []);
  const { scrollWidth, scrollHeight } = document.documentElement;
  return { controls: controls.length, words, scrolls: scrollWidth > innerWidth || scrollHeight > innerHeight };
}

async function isCalm(page) {
  const { controls, words, scrolls } = await page.evaluate(contents);
  assert.ok(controls >= 7 && controls <= 19, `${controls} controls`);
  assert.ok(words.length > 50 && words.length <= 100, `${words.length} words: ${words.join(" ")}`);
  assert.doesNotMatch(words.join(" "), JARGON);
  assert.ok(!scrolls);
}

test.main("a first visit has at most 19 controls and 100 words, and each action explains itself", async () => {
  const page = await newPage(browser, { isNew: true, viewport: { width: 1280, height: 720 } });
  await open(page);
  await page.locator(".ring", { hasText: "2 of 2 votes" }).waitFor();
  await isCalm(page);
  for (const [name, hasText] of [
    ["Crash a node", "two copies are left"],
    ["Crash a node", "one copy is left"],
    ["Write an item", "the write fails"],
    ["Restart nodes", "keep their copies"],
    ["Add a node", "F takes over"],
  ]) {
    await page.getByRole("button", { name }).press("Enter");
    await page.locator("#door-caption", { hasText }).waitFor();
    await isCalm(page);
  }
  await page.click("#more > summary");
  await page.selectOption("#language", "de");
  await page.locator(".ring", { hasText: "von 2 Stimmen" }).waitFor();
  await isCalm(page);
  await page.setViewportSize(NARROW);
  await isCalm(page);
  for (const [way, content] of [["play", "#play-next"], ["learn", ".course"], ["explore", "#new-item"], ["read", "#one"]]) {
    await page.click(`#door-${way}`);
    await page.waitForSelector(content);
    await page.goBack();
  }
  await page.locator(".door").waitFor();
  assert.deepEqual(page.complaints, []);
});

test.main("the logo leads to the door, which leaves the reader's work alone, also across a reload", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page);
  await commands(page, "crash B");
  const work = await digests(page);
  await page.click("#logo");
  await page.click("#door-add");
  await page.goBack();
  assert.deepEqual(await digests(page), work);
  await page.goForward();
  await page.click("#door-crash");
  await page.reload();
  await ready(page);
  await page.click("#door-explore");
  assert.deepEqual(await digests(page), work);
  assert.deepEqual(page.complaints, []);
});

test.full("the playground's first write is not left paused by a challenge or a lesson", async () => {
  for (const [way, task] of [["#door-play", "#play-next"], ["#door-learn", "#lesson-01-ring"]]) {
    const page = await newPage(browser, { isNew: true });
    await open(page);
    await page.click(way);
    await page.click(task);
    await page.locator("#all-challenges, #lesson-step").waitFor();
    await page.goBack();
    await page.goBack();
    await page.click("#door-explore");
    await page.locator("#status", { hasText: "Write succeeded" }).waitFor();
    await page.context().close();
  }
});

test("a file that is dragged over the door is opened in the playground", async () => {
  const page = await newPage(browser, { isNew: true });
  await open(page);
  const dataTransfer = await page.evaluateHandle(() => {
    const data = new DataTransfer();
    data.items.add(new File(['{"id":"a"}'], "Dropped.jsonl"));
    return data;
  });
  // A browser repeats these events while the pointer is over the page.
  for (let tries = 0; !(await page.locator("#drop-zone").count()); tries++) {
    assert.ok(tries < 2_000, "the page takes no file");
    for (const name of ["dragenter", "dragover"]) await page.dispatchEvent("body", name, { dataTransfer });
  }
  await page.dispatchEvent("body", "drop", { dataTransfer });
  assert.equal(await page.inputValue("#import-table"), "Dropped");
});

test.full("an address with parameters has no door, and a later visit goes on where the reader was", async () => {
  const page = await newPage(browser, { isNew: true });
  await page.addInitScript(() => {
    const look = () => document.querySelector(".door") && console.error("the door was shown");
    new MutationObserver(look).observe(document, { childList: true, subtree: true });
  });
  const comeBack = () => page.goto(address("icon.svg")).then(() => open(page));
  await open(page, "?seed=3");
  await show(page, "faults");
  await comeBack();
  await page.locator("#fault-node").waitFor();
  await show(page, "lessons");
  await choose(page, "05-stale-read");
  await page.locator("#lesson-step").waitFor();
  await comeBack();
  assert.match(await page.textContent("#lesson-title"), /Stale reads/);
  for (const [task, shown] of [["?challenge=one-in-few-out", ".game:not(.is-map)"], ["?build=disk", "#build-text"]]) {
    await open(page, task);
    await page.locator(shown).waitFor();
    await comeBack();
    await page.locator(shown).waitFor();
    assert.equal(new URL(page.url()).search, task);
  }
  assert.deepEqual(page.complaints, []);
});

test("a reader who has only seen an embedded lesson gets the door, and then the whole playground on a slow phone", async () => {
  const page = await newPage(browser, { isNew: true, viewport: { width: 390, height: 844 } });
  await page.goto(address("lecturers/"));
  await page.setContent(`<iframe src="${address("?lesson=05-stale-read&embed=true")}" height="800"></iframe>`);
  await page.frameLocator("iframe").locator("html[data-ready] #lesson-step").waitFor();
  await open(page);
  await page.click("#door-learn");
  await page.locator("html[data-parts=loaded]").waitFor();
  await page.click("#logo");
  await (await page.context().newCDPSession(page)).send("Emulation.setCPUThrottlingRate", { rate: 6 });
  await page.click("#door-explore");
  await page.locator("#new-table").waitFor();
});

test("a lesson continues after the door, and its last step leads to its challenge", async () => {
  const page = await sharedPage(browser);
  await open(page, "?lesson=04-overlap");
  await until(page, "#next-lesson");
  await openInPlayground(page);
  await page.click("#logo");
  await page.click("#door-learn");
  await page.locator(".course").waitFor();
  await page.goBack();
  await page.goBack();
  await page.click("#next-lesson");
  await page.getByRole("heading", { name: "Yesterday’s news" }).first().waitFor();
  assert.deepEqual(page.complaints, []);
});

test("the page in one file has the door, and the essay with its figures", async () => {
  const home = `${pathToFileURL(fromXtask("RINGSCOPE_DIST"))}/ringscope.html`;
  const page = await newPage(browser, { home, isNew: true });
  await page.goto(home);
  await page.click("#door-read");
  await page.locator("#one .node-box").waitFor();
  await page.getByRole("link", { name: "Quorums", exact: true }).click();
  await choose(page, "05-stale-read");
  assert.deepEqual(page.complaints, []);
});

test("a click on a node of the door crashes it, and the next one restarts it", async () => {
  const page = await newPage(browser, { isNew: true });
  await open(page);
  for (const caption of ["A is down, but has no copy", "Nodes keep their copies"]) {
    await page.click('.door [data-node="0"]', { force: true });
    await page.locator("#door-caption", { hasText: caption }).waitFor();
  }
});
