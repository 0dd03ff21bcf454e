// Practice: an exercise from the course to its solution, and in other pages.

import assert from "node:assert/strict";
import { after } from "node:test";
import axe from "axe-core";
import { LAPTOP, inView } from "./in-view.mjs";
import { until } from "./lesson.mjs";
import { startSite } from "./site.mjs";
import { browser } from "./suite.mjs";
import { NARROW, newPage, open, test } from "./support.mjs";

const site = await startSite();
after(site.close);

const RING = "replicas positions=64 tokens='N1:4 N2:21,50 N3:38' n=2 keys='12 40'";

const line = (page) => page.getAttribute(".exercise", "data-line");
const submit = (page, label) => page.locator(".exercise [type=submit]", { hasText: label }).click();
const shows = (within, selector, hasText) => within.locator(selector, { hasText }).waitFor();

async function opened(text, options = { viewport: LAPTOP }) {
  const page = await newPage(browser, options);
  await open(page, `?practice=${encodeURIComponent(text)}`);
  await page.locator(".exercise .board svg").waitFor();
  return page;
}

/** Clicks a text of the picture, on which its target lies. */
async function clickInPicture(page, text) {
  const { x, y, width, height } = await page.locator(".exercise .board").getByText(text, { exact: true }).first().boundingBox();
  await page.mouse.click(x + width / 2, y + height / 2);
}

/** Answers the open exercise of the kind `quorums` by the keyboard alone. */
async function solveQuorums(page) {
  const [n, r, w] = (await line(page)).match(/\d/g).map(Number);
  await page.getByRole("button", { name: r + w <= n ? "Yes" : "No", exact: true }).press("Space");
  await page.getByLabel("Replicas that may be down for a read").last().focus();
  for (const number of [n - r, n - w, n - w + 1]) {
    await page.keyboard.type(String(number));
    await page.keyboard.press("Enter");
  }
  await shows(page, ".exercise-score", "Correct");
}

async function violations(page) {
  await page.evaluate(axe.source);
  const found = await page.evaluate(() => window.axe.run({ rules: { "target-size": { enabled: true } } }));
  return found.violations.flatMap(({ id, nodes }) => nodes.map((it) => `${id}: ${it.html.slice(0, 100)}`));
}

test.main("a wrong answer gets its mistake named and its solution played, and then other numbers", async () => {
  const page = await opened(RING);
  assert.match(await page.locator(".exercise").ariaSnapshot(), /row "21 Token of N2"/);
  for (const node of ["N2", "N3", "N3"]) await clickInPicture(page, node);
  await submit(page, "Check answer");
  await shows(page, ".exercise-feedback", "The answer for “Key 40” is not complete.");
  await page.reload();
  await page.locator(".exercise-keypad").getByRole("button", { name: "N2" }).waitFor();
  await page.getByRole("group", { name: "Key 40", exact: true }).getByRole("button", { name: "Place 2: empty" }).click();
  await page.locator(".exercise-keypad").getByRole("button", { name: "N2" }).click();
  await submit(page, "Check answer");
  await shows(page, ".exercise-correction", "N3 is the nearest node, but it comes before 40.");
  await shows(page, ".exercise-caption", "passes 0, and comes to N1 at 4");
  await shows(page, ".exercise-score", "1 of 2 right");
  await submit(page, "Another one");
  await page.waitForURL(/practice=replicas(#|$)/);
  assert.notEqual(await line(page), RING);
  await page.goBack();
  await page.locator(`.exercise[data-line="${RING}"]`).waitFor();
  assert.deepEqual(page.complaints, []);
});

test.main("a double click and a held key show the marks, and an input method keeps Enter and its own digits", async () => {
  const page = await opened("quorums n=5 r=3 w=3");
  const [first, fields, session] = [await line(page), page.locator(".exercise input"), await page.context().newCDPSession(page)];
  await fields.first().click();
  await session.send("Input.imeSetComposition", { text: "２", selectionStart: 1, selectionEnd: 1 });
  await session.send("Input.dispatchKeyEvent", { type: "rawKeyDown", key: "Enter", code: "Enter", windowsVirtualKeyCode: 229 });
  await session.send("Input.insertText", { text: "２" });
  assert.deepEqual(await fields.evaluateAll((all) => all.map((it) => it.value)), ["２", "", ""]);
  await fields.nth(1).fill("٢");
  await fields.nth(2).fill("３");
  await page.getByRole("button", { name: "No", exact: true }).click();
  await page.locator(".exercise [type=submit]").dblclick({ delay: 50 });
  await shows(page, ".exercise-score", "Correct");
  assert.equal(await line(page), first);
  await page.locator(".exercise [type=submit]").focus();
  await session.send("Input.dispatchKeyEvent", { type: "keyDown", key: "Enter", text: "\r", windowsVirtualKeyCode: 13, autoRepeat: true });
  await page.evaluate(() => new Promise(requestAnimationFrame));
  assert.equal(await line(page), first);
});

test("the course leads to a kind, whose level rises and is kept", async () => {
  const page = await newPage(browser, { viewport: LAPTOP });
  await open(page, "?chapter=quorums");
  await page.locator("#chapter-quorums .to-practice", { hasText: "Choose R and W" }).click();
  for (let count = 0; count < 3; count += 1) {
    await page.locator(".give-up").waitFor();
    await solveQuorums(page);
    if (count < 2) await page.locator("[type=submit]:focus").press("Enter");
  }
  await shows(page, ".exercise-news", "The next exercise is at level 2.");
  await page.click("#all-skills");
  await page.reload();
  await shows(page, "#skill-quorums", "✓ Level 2");
  await page.click("#to-course");
  await page.click("#open-practice");
  await shows(page, "#skill-history", "not tried");
  assert.deepEqual(page.complaints, []);
});

test("the last step of a lesson leads to its kind", async () => {
  const page = await newPage(browser, { reducedMotion: "reduce" });
  await open(page, "?lesson=05-stale-read");
  await until(page, "#lesson-goals");
  await page.locator(".lesson-end .to-practice", { hasText: "Choose R and W" }).click();
  assert.match(await line(page), /^quorums /);
  assert.deepEqual(page.complaints, []);
});

test("the playground has the stale read of a solution, and leads back", async () => {
  const page = await opened("quorums n=5 r=2 w=3");
  await page.click(".give-up");
  await page.click(".to-playground");
  await page.click("#why");
  await shows(page, "#why-rule", "R + W");
  await page.click("#to-exercise");
  await shows(page, ".exercise-score", "Not answered");
  assert.deepEqual(page.complaints, []);
});

test("own numbers are refused with their cause, or give an exercise and its link", async () => {
  const page = await opened("stamps");
  await page.click("#own-numbers");
  await page.fill("[name=events]", "P1: <b, >a  P2: <a, >b");
  await page.keyboard.press("Enter");
  await shows(page, "#own-numbers-problem", "received before it is sent");
  await page.fill("[name=events]", "P1: >a, <b  P2: <a, >b");
  const link = await page.inputValue("#exercise-link");
  await page.keyboard.press("Enter");
  await page.getByLabel("P1.2, vector clock").waitFor();
  const other = await newPage(browser);
  await other.goto(link);
  assert.equal(await line(other), await line(page));
  await open(page, "?practice=replica");
  await shows(page, "#practice-problem", "choose among replicas");
});

test("mixed exercises are marked at the end, and lead to the weakest skill", async () => {
  const page = await opened("mixed");
  for (let number = 1; number <= 10; number += 1) {
    await shows(page, "#mixed-position", new RegExp(`^${number} of 10`));
    assert.equal(await page.locator(".exercise-score").count(), 0);
    await page.click(".give-up");
  }
  await shows(page, "#mixed-result", "0 of 10 right");
  await page.click("#mixed-3");
  await submit(page, "Show results");
  await page.click("#weakest-skill");
  await page.locator("#practice-level").waitFor();
  assert.deepEqual(page.complaints, []);
});

test("exercises pass axe in German and in the dark theme, and a phone shows the mistake with its picture", async () => {
  const page = await newPage(browser, { viewport: NARROW, colorScheme: "dark", reducedMotion: "reduce" });
  await open(page, "?practice&lang=de");
  await shows(page, ".skills", "Können Sie es selbst?");
  assert.deepEqual(await violations(page), []);
  for (const kind of ["replicas", "stamps", "history"]) {
    await page.click(`#skill-${kind}`);
    await page.locator(".exercise .board svg").waitFor();
    assert.deepEqual(await violations(page), [], kind);
    await page.click(".give-up");
    await inView(page, ".exercise .board svg", ".exercise-caption", ".exercise-correction", ".exercise [type=submit]");
    assert.deepEqual(await violations(page), [], kind);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), NARROW.width);
    await page.click("#all-skills");
  }
});

test("on a phone, each step of a large solution shows its event and its buttons", async () => {
  const page = await opened("stamps events='P:>a,.,<f,. Q:<a,>b,.,. R:.,<b,>c,. S:.,.,<c,>d T:.,<d,>e,. U:.,.,<e,>f'", { viewport: NARROW });
  const isOnTop = (element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return document.elementFromPoint(x + width / 2, y + height / 2) === element;
  };
  for (const mark of [0, 47, 2, 20]) {
    await (mark === 0 ? page.click(".give-up") : page.locator(".exercise-mark").nth(mark).click());
    await page.locator(".exercise-mark").nth(mark).and(page.locator("[aria-current]")).waitFor();
    for (const shown of [".exercise-target.is-current", ".exercise-steps button:last-child"]) {
      await page.waitForFunction(isOnTop, await page.$(shown));
    }
  }
});

test("a course page and a lesson show an exercise that keeps its given values", async () => {
  const page = await newPage(browser, { home: site.url, viewport: { width: 700, height: 800 } });
  const element = '<script src="ringscope/ring-scope.js" defer></script><ring-scope exercise="quorums n=7"></ring-scope>';
  await page.goto(await site.add("course.html", `<!doctype html><body style="margin: 0">${element}`));
  const lesson = await site.add("week.md", "# Week 3\nSource: notes\n\nTry it.\n\n```exercise\nquorums n=7\n```\n");
  for (const within of [page.frameLocator("ring-scope iframe"), page]) {
    if (within === page) await page.goto(`${site.url}ringscope/?lesson=${encodeURIComponent(lesson)}`);
    await within.locator(".give-up").click();
    const first = await within.locator(".exercise").getAttribute("data-line");
    await submit(within, "Another one");
    await within.locator(`.exercise[data-line^="quorums n=7 "]:not([data-line="${first}"])`).waitFor();
  }
  assert.deepEqual(page.complaints, []);
});
