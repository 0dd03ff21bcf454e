// What a lesson, a script and a link to a run show and request before the engine has loaded: www/entrance.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { browser } from "./suite.mjs";
import { NARROW, WIDE, address, fromXtask, newPage, open, test } from "./support.mjs";

const EMBED = { width: 800, height: 640 };
const MAIN_FILE = /_bg\.wasm(\.xz)?$/;
const built = (name) => readFile(join(fromXtask("RINGSCOPE_DIST"), name), "utf8");

/** Opens an address while the engine is held back. `page.deliver()` lets it load. */
async function enter(rest, { files = {}, headers, ...options } = {}) {
  const page = await newPage(browser, options);
  const delivered = new Promise((resolve) => (page.deliver = resolve));
  await page.route(MAIN_FILE, (route) => delivered.then(() => route.continue()));
  for (const [name, body] of Object.entries(files)) {
    const contentType = name.endsWith(".md") || name.endsWith(".txt") ? "text/plain; charset=utf-8" : "text/html";
    await page.route((url) => url.pathname === new URL(address(name)).pathname, (route) => route.fulfill({ body, contentType, headers }));
  }
  await page.goto(address(rest), { waitUntil: "commit" });
  return page;
}

/** Waits until the entrance is drawn with its style sheet. */
const drawn = (page, selector) =>
  page.waitForFunction((selector) => document.readyState !== "loading" && document.querySelector(`.entrance ${selector}`), selector);

async function commands(page) {
  await drawn(page, ".status");
  return page.locator(".entrance-commands li").allTextContents();
}

// In the page: returns the texts of the lesson's first step, each with its markup and its place.
function firstStep() {
  const texts = "h3:not(.aloud), .part :is(h4, p, code, em, strong)";
  const isInteractive = (element) => element.closest(".question, .tries, .goal, .lesson-end, details");
  return [...document.querySelectorAll(`.task-head h1, .lesson :is(${texts})`)].filter((it) => !isInteractive(it)).map((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    const { font, color } = getComputedStyle(element);
    return [element.localName, element.textContent, element.href, font, color, x, y, width, height];
  });
}

/** Checks that the engine shows the first step exactly as the entrance does, and returns it. */
async function staysInPlace(page) {
  await drawn(page, ".lesson");
  const early = await page.evaluate(firstStep);
  assert.equal(await page.locator("#app :is(button, input, select, .ring)").count(), 0, "no controls, and no other cluster");
  assert.ok(await page.locator("#loading-bar").isVisible());
  page.deliver();
  await page.locator("#lesson-step").waitFor();
  // A text that is split in other places can begin a fraction of a pixel later.
  const snapped = (late, before) => (typeof late === "number" && Math.abs(late - before) < 0.25 ? before : late);
  const late = await page.evaluate(firstStep);
  assert.deepEqual(early, late.map((text, row) => text.map((it, at) => snapped(it, early[row]?.[at]))));
  assert.deepEqual(page.complaints, []);
  await page.context().close();
  return early.map(([, text]) => text).join("\n");
}

test("a lesson's first step can be read before the engine has loaded, and does not move then", async () => {
  for (const [rest, viewport, expected] of [
    ["?lesson=01-ring", WIDE, /Consistent hashing.*An airline has more flights/s],
    ["?lesson=05-stale-read&embed=true&hide=trace", EMBED, /Stale reads.*Ann is about to/s],
    ["?lesson=05-stale-read&show=console", WIDE, /Stale reads.*Ann is about to/s],
    ["?lesson=07-hinted-handoff&lang=de", NARROW, /Hinted Handoff.*Replikat/s],
  ]) {
    assert.match(await staysInPlace(await enter(rest, { viewport })), expected);
  }
});

test("a lesson's start is shown under a strict content security policy", async () => {
  const manual = await readFile(new URL("../../docs/hosting.md", import.meta.url), "utf8");
  const headers = { "content-security-policy": /^Content-Security-Policy: (.*)$/m.exec(manual)[1] };
  assert.match(await staysInPlace(await enter("?lesson=03-replication", { files: { "": await built("index.html") }, headers })), /replica/);
});

test.full("each bundled lesson begins with the text that its entrance has shown", async () => {
  const starts = JSON.parse(await built("lessons/starts-en.txt"));
  assert.ok(Object.keys(starts).length > 30);
  const page = await newPage(browser);
  for (const [path, html] of Object.entries(starts)) {
    await open(page, `?lesson=${path.replace(".md", "")}`);
    const [early, late] = await page.evaluate((innerHTML) => {
      const texts = (elements) => [...elements].map((it) => it.textContent).join("\n");
      const start = Object.assign(document.createElement("div"), { innerHTML });
      return [texts(start.children), texts(document.querySelectorAll("#lesson-title, #lesson-step .part > *"))];
    }, html);
    assert.ok(early.includes("\n") && late.startsWith(early), `${early}\n\n${late}`);
  }
});

test("the lesson stays where the reader has scrolled it", async () => {
  const page = await enter("?lesson=13-hot-keys", { viewport: { ...NARROW, height: 600 } });
  await drawn(page, ".lesson");
  await page.locator(".lesson").evaluate((lesson) => {
    lesson.scrollTop = 20;
    return new Promise((scrolled) => (lesson.onscroll = () => scrolled()));
  });
  page.deliver();
  await page.locator("#lesson-step").waitFor();
  assert.equal(await page.locator(".lesson").evaluate((lesson) => lesson.scrollTop), 20);
});

test("for a lesson that cannot be read, the entrance names it and the engine says why", async () => {
  const page = await enter("?lesson=<b>nope");
  await drawn(page, ".hint");
  assert.equal(await page.locator(".entrance .hint").textContent(), "Loading <b>nope…");
  page.deliver();
  await page.locator("#lesson-problem").waitFor();
  assert.deepEqual(page.complaints, []);
});

const COMMANDS = ["cluster nodes=7", "table Notes id", `put Notes a '{"text":"<img src=x> é"}'`];
const SCRIPT = `# A comment\n${COMMANDS[0]}\n---\nits output\n\n${COMMANDS.slice(1).join("\n")}\n`;

test("a script's commands are shown as text, from the address and from a URL", async () => {
  for (const scenario of [SCRIPT, "course/week-3.txt"]) {
    const page = await enter(`?scenario=${encodeURIComponent(scenario)}`, { files: { "course/week-3.txt": SCRIPT } });
    assert.deepEqual(await commands(page), COMMANDS);
    assert.ok(await page.locator("#loading-bar").isVisible());
    assert.deepEqual(page.complaints, []);
  }
});

test("a link to a run says what it opens", async () => {
  const page = await enter("#run=AQ");
  assert.deepEqual(await commands(page), []);
  assert.equal(await page.locator(".entrance .told span").textContent(), "Opening the simulation in this link.");
  assert.deepEqual(page.complaints, []);
});

test("each entrance has the same text beside its progress bar", async () => {
  for (const [language, expected] of [["en", "Loading the simulation…"], ["de", "Die Simulation wird geladen …"]]) {
    for (const rest of ["&lesson=01-ring", "&scenario=crash+B", "#run=AQ", "&nodes=7"]) {
      const page = await enter(`?lang=${language}${rest}`);
      await page.waitForFunction(() => document.readyState !== "loading");
      assert.equal(await page.textContent("#loading-words"), expected, rest);
      await page.context().close();
    }
  }
});

test("each entrance requests its own parts before the engine has loaded", async () => {
  const parts = { lesson: ["scripts.wasm", "lessons.wasm"], run: ["scripts.wasm"] };
  const html = (await built("index.html")).replace(/(?<=id="entrance-data">)[^<]*/, (json) =>
    JSON.stringify({ ...JSON.parse(json), parts }).replaceAll("<", "\\u003c"),
  );
  const [lesson, run] = [["scripts.wasm.xz", "lessons.wasm.xz"], ["scripts.wasm.xz"]];
  const live = html.replace("<head>", '<head><meta name="ringscope-live" content="live">');
  const saveWork = () => sessionStorage.setItem(`ringscope/tab${location.pathname}`, "work");
  for (const [rest, expected, { prepare, index = html } = {}] of [
    ["", []],
    ["?lesson=01-ring", lesson],
    ["?lesson=01-ring&scenario=crash+B", lesson],
    ["?scenario=crash+B", run],
    ["#panel=item&run=AQ", run],
    ["", run, { prepare: saveWork }],
    ["", run, { prepare: () => localStorage.setItem("ringscope/cluster", "a/b") }],
    ["", run, { index: live }],
    ["?scenario=crash+B", run, { prepare: () => delete window.DecompressionStream }],
  ]) {
    const page = await newPage(browser);
    if (prepare) await page.addInitScript(prepare);
    await page.route(/\.wasm(\.xz)?$/, () => {});
    await page.route((url) => url.pathname.endsWith("/"), (route) => route.fulfill({ body: index, contentType: "text/html" }));
    const requested = Promise.all(expected.map((name) => page.waitForRequest(address(name))));
    await page.goto(address(rest), { waitUntil: "commit" });
    await requested;
    const preloaded = await page.locator("link[rel=preload]").evaluateAll((links) => links.map((it) => it.getAttribute("href")));
    assert.deepEqual(preloaded.filter((name) => name.includes(".wasm") && !MAIN_FILE.test(name)), expected, rest);
    await page.context().close();
  }
});

test("the engine gets the lesson without another request", async () => {
  const page = await enter("?lesson=01-ring&lang=de");
  await drawn(page, ".lesson");
  const fetched = () => performance.getEntriesByType("resource").filter(({ name }) => name.includes("/lessons/")).length;
  // The start for the entrance, and the lesson and the list for the engine.
  await page.waitForFunction(`(${fetched})() === 3`);
  await page.route("**/lessons/**/*.txt", (route) => route.abort());
  page.deliver();
  await page.locator("#lesson-step").waitFor();
  assert.deepEqual(page.complaints, []);
});

test("if the engine cannot be loaded, the entrance says so and keeps its text", async () => {
  const page = await newPage(browser);
  await page.route(MAIN_FILE, (route) => route.abort());
  await page.goto(address("?lesson=01-ring"));
  assert.match(await page.locator("#loading-words[role=alert]").textContent(), /could not be loaded/);
  assert.match(await page.locator("h1").textContent(), /Consistent hashing/);
});

test("the page in one file shows a lesson's first step too, and requests nothing", async () => {
  const page = await newPage(browser);
  const requests = [];
  page.on("request", (request) => requests.push(request.url()));
  await page.addInitScript(() => {
    new MutationObserver(() => {
      window.earlyTitle ||= document.querySelector(".task-head:has(+ .entrance) h1")?.textContent;
    }).observe(document, { childList: true, subtree: true });
  });
  await page.goto(address("ringscope.html?lesson=01-ring&lang=de"));
  assert.equal(await page.locator("#lesson-title").textContent(), await page.evaluate(() => window.earlyTitle));
  assert.deepEqual([requests.filter((url) => !/^data:|ringscope\.html/.test(url)), page.complaints], [[], []]);
});
