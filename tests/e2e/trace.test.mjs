// The space-time diagram of all events: what it shows, how it is read, and where it leads.

import assert from "node:assert/strict";
import { browser } from "./suite.mjs";
import { NARROW, newPage, sharedPage, test } from "./support.mjs";
import { clock, command, endsWith, openLoaded, put, showAllEvents } from "./page.mjs";

const chip = (page, name) => page.locator(".trace-chip", { hasText: name });

// Returns how many events are shown, and how many there are.
async function counts(page) {
  const text = await page.locator(".trace-count").textContent();
  const [, shown, total] = /^([\d,]+) of ([\d,]+)$/.exec(text) ?? [];
  assert.ok(total, `the count is ${text}`);
  return [shown, total].map((count) => Number(count.replaceAll(",", "")));
}

// Waits until the number of shown events has changed.
async function shows(page, before) {
  await page.waitForFunction(
    (before) => !document.querySelector(".trace-count").textContent.startsWith(`${before} of`),
    before.toLocaleString("en"),
  );
}

async function loaded(options) {
  const page = await (options ? newPage(browser, options) : sharedPage(browser));
  await openLoaded(page);
  await command(page, "run 2s");
  await put(page, { item: '{"city": "Denver"}' });
  await endsWith(page, /^Write succeeded/);
  // A narrow page shows either ring or timeline.
  if (options) await page.click("#show-timeline");
  await showAllEvents(page);
  await page.waitForFunction(() => /[1-9]/.test(document.querySelector(".trace-count").textContent));
  return page;
}

// The list takes room from the window, which then scrolls to the cursor, and so lists other events.
async function settles(page) {
  const isCalm = await page.locator(".trace-rows").evaluate(async (list) => {
    for (let frame = 0, calm = 0, last; frame < 300; frame += 1) {
      await new Promise(requestAnimationFrame);
      [calm, last] = [list.textContent === last ? calm + 1 : 0, list.textContent];
      if (calm === 12) return true;
    }
    return false;
  });
  assert.ok(isCalm, "the list keeps changing");
}

// Opens the list of the events in the window, and returns its rows.
async function words(page) {
  await page.locator(".trace-list summary").click();
  await page.waitForSelector(".trace-rows button");
  await settles(page);
  return page.locator(".trace-rows button");
}

test("the user can choose which events are shown, and their number is displayed", async () => {
  const page = await loaded();
  const [shown, total] = await counts(page);
  assert.ok(shown < total, "gossip is hidden at first");
  await chip(page, "Gossip").click();
  await shows(page, shown);
  assert.deepEqual(await counts(page), [total, total]);
  await chip(page, "Only request").click();
  await shows(page, total);
  const [own] = await counts(page);
  assert.ok(own > 15 && own < 60, `${own} events of one request`);
  const request = /#\d+/.exec(await chip(page, "Only request").textContent())[0];
  const lines = await (await words(page)).allTextContents();
  assert.ok(lines.length > 5 && lines.length <= 60);
  assert.ok(lines.every((line) => line.includes(`${request} `)), lines.join("\n"));
  await page.getByTitle("Show only events that involve E", { exact: true }).click();
  await shows(page, own);
  assert.ok((await counts(page))[0] < own);
  assert.deepEqual(page.complaints, []);
});

test("the trace follows the cursor until the user scrolls away, and again on request", async () => {
  const page = await loaded();
  const scroller = page.locator(".trace-scroll");
  const top = () => scroller.evaluate((element) => element.scrollTop);
  const follow = page.getByRole("button", { name: "Follow current time" });
  await words(page);
  await page.locator(".trace-list summary").click();
  assert.equal(await follow.count(), 0, "resizing does not count as scrolling");
  const end = await top();
  assert.ok(end > 100, `scrolled to ${end}`);
  await scroller.hover();
  // While the list still moves by itself, a turn of the wheel can have no effect. Readers turn it again.
  for (let turns = 0; turns < 50 && (await follow.count()) === 0; turns += 1) {
    await page.mouse.wheel(0, -5000);
    await page.waitForTimeout(100);
  }
  await follow.click();
  assert.equal(await follow.count(), 0);
  assert.equal(await top(), end);
  assert.deepEqual(page.complaints, []);
});

test.main("the event under the pointer is described, and a click opens it in the inspector", async () => {
  const page = await loaded();
  await chip(page, "Only request").click();
  const canvas = page.locator(".trace-pin canvas");
  const { width, height } = await canvas.boundingBox();
  const seen = new Set();
  for (let y = 60; y < height - 40; y += 14) {
    await canvas.hover({ position: { x: width * 0.6, y } });
    const tip = await canvas.getAttribute("title");
    if (tip) seen.add(tip);
  }
  assert.ok(seen.size >= 3, [...seen].join("\n"));
  assert.ok([...seen].some((words) => /→ [A-E]: \w+, took/.test(words)), [...seen].join("\n"));
  assert.deepEqual(page.complaints, []);
});

test("the list of events works by keyboard, and moves the cursor to an event", async () => {
  const page = await loaded();
  await chip(page, "Only request").click();
  const rows = await words(page);
  await rows.first().focus();
  await page.keyboard.press("ArrowDown");
  const second = await rows.nth(1).textContent();
  assert.equal(await page.evaluate(() => document.activeElement.textContent), second);
  await page.keyboard.press("Enter");
  const before = await clock(page);
  await page.keyboard.press("g");
  await page.waitForFunction(
    (before) => document.querySelector("#clock").title !== before,
    before,
  );
  assert.ok(await page.locator(".trace-rows button").count());
  assert.deepEqual(page.complaints, []);
});

test("the list of events comes to rest in a window of any height", async () => {
  const page = await loaded();
  await chip(page, "Only request").click();
  await words(page);
  const size = page.viewportSize();
  for (let height = 740; height < size.height; height += 20) {
    await page.setViewportSize({ ...size, height });
    await settles(page);
  }
  await page.setViewportSize(size);
});

test("the axis and the cursor's handle change the time", async () => {
  const page = await loaded();
  await chip(page, "Only request").click();
  const grip = await page.locator(".trace-grip").boundingBox();
  const end = await clock(page);
  await page.mouse.move(grip.x + 14, grip.y + 14);
  await page.mouse.down();
  await page.mouse.move(grip.x + 14, grip.y - 40, { steps: 4 });
  await page.mouse.up();
  const dragged = await clock(page);
  assert.notEqual(dragged, end);
  const { y } = await page.locator(".trace-grip").boundingBox();
  assert.ok(Math.abs(y - (grip.y - 54)) < 4, `the handle is at ${y}, was at ${grip.y}`);
  // Right of the labels of the axis, left of the lanes.
  const { height } = await page.locator(".trace-pin canvas").boundingBox();
  const position = { x: 66, y: Math.min(height - 8, grip.y - y + 120) };
  await page.locator(".trace-pin canvas").click({ position });
  assert.notEqual(await clock(page), dragged);
  assert.deepEqual(page.complaints, []);
});

test("the choice of events is one tab stop, and the arrow keys move in it", async () => {
  const page = await loaded();
  const focused = () => page.evaluate(() => document.activeElement.textContent);
  await page.focus("#request");
  await page.keyboard.press("Tab");
  assert.equal(await focused(), "Writes");
  await page.keyboard.press("ArrowRight");
  assert.equal(await focused(), "Reads");
  const [shown] = await counts(page);
  await page.keyboard.press("Home");
  await page.keyboard.press("Enter");
  await shows(page, shown);
  assert.equal(await chip(page, "Writes").getAttribute("aria-pressed"), "false");
});

test("on a phone nothing but the trace itself scrolls sideways", async () => {
  const page = await loaded({ viewport: NARROW });
  const [wide, seen] = await page.evaluate(() => [
    document.documentElement.scrollWidth,
    window.innerWidth,
  ]);
  assert.ok(wide <= seen, `${wide} > ${seen}`);
  assert.deepEqual(page.complaints, []);
});

test("the timeline marks the response to a stale read", async () => {
  const page = await newPage(browser);
  await openLoaded(page);
  assert.equal(await page.locator("#view-request .figure-pill", { hasText: "stale" }).count(), 0);
  await page.getByRole("button", { name: "Cause a stale read" }).click();
  await page.locator("#view-item").waitFor();
  await page.click("#choose-request");
  await page.locator("#view-request .figure-pill", { hasText: "stale" }).waitFor();
  assert.match(await page.locator("#status").textContent(), /Stale read: .*The newest version is /);
});
