// Languages: how the page chooses one, whether all its texts are translated, and right-to-left layout.

import assert from "node:assert/strict";
import { PLACES, command, openCommands, show } from "./page.mjs";
import { browser } from "./suite.mjs";
import { NARROW, WIDE, address, newPage, open, ready, sharedPage, test } from "./support.mjs";

const language = (page) => page.evaluate(() => document.documentElement.lang);
const tabs = (page) => page.locator(".places [role=tab]").allTextContents();

test.main("choosing a language keeps the run, and the next visit uses the same language", async () => {
  const page = await sharedPage(browser);
  await open(page);
  await command(page, "mark 'before the change'");
  await page.click("#more > summary");
  await page.selectOption("#language", "de");
  await page.waitForFunction(() => document.documentElement.lang === "de");
  assert.ok((await tabs(page)).includes("Daten"));
  await openCommands(page);
  await page.waitForSelector(".transcript li :text(\"mark 'before the change'\")");
  await page.reload();
  await ready(page);
  assert.equal(await language(page), "de");
  assert.equal(await page.getAttribute("#step", "aria-label"), "Ein Ereignis vor");
  await page.goto(address("?lang=en"));
  await ready(page);
  assert.ok((await tabs(page)).includes("Data"), "the URL takes precedence");
  assert.deepEqual(page.complaints, []);
});

test("by default the page uses the browser's language, even before the engine has loaded", async () => {
  const page = await newPage(browser, { locale: "de-AT" });
  const engine = new Promise((asked) => page.route(/_bg\.wasm/, asked));
  await page.goto(address("?lang=nope"), { waitUntil: "commit" });
  await page.waitForFunction(() => /wird geladen/.test(document.querySelector("#loading-words")?.textContent));
  assert.doesNotMatch(await page.locator("#app").innerText(), /\b(the|is|of|Loading)\b/);
  await (await engine).continue();
  await ready(page);
  const mistakes = await page.locator("#address-mistakes").textContent();
  assert.match(mistakes, /lang=nope.*en, de/);
});

test.full("every text of the page is in the catalogues", async () => {
  const page = await sharedPage(browser);
  await open(page, "?lang=ar-XB");
  await command(page, "crash B");
  await command(page, "put Airports SEA '{\"runways\":3}'");
  const left = new Set();
  for (const panel of Object.keys(PLACES)) {
    await show(page, panel);
    for (const text of await page.evaluate(unmarked)) left.add(`${panel}: ${text}`);
  }
  assert.deepEqual([...left], []);
  assert.deepEqual(page.complaints, []);
});

// In the page: returns texts without the marks of the pseudo language, except those that are the same in
// every language: code and the words of the scenario language, names, units, the engine's output, and
// elements that are marked as being in another language.
function unmarked() {
  const asItIs =
    "#app [lang], [translate=no], h1, code, code-editor, kbd, pre, textarea, script, style, template, option, datalist, .transcript li, .stages li, " +
    ".trace, .ticks-list, .mark-name, #traffic th, #request-messages, " +
    ".json, #announcement";
  const names = /\b([\d.]*(ms|µs)|KB|MB|LAN|JSON|CSV|SVG|PNG|AWS CLI|Python|JavaScript|DEN|SEA|Airports\S*|client\d*|zone \d+|p\d\d|main)\b/g;
  const texts = [];
  const walker = document.createTreeWalker(document.getElementById("app"), NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const parent = walker.currentNode.parentElement;
    // The terms of the glossary divide a text into several nodes.
    const whole = [parent, parent.parentElement].find((it) => it.querySelector(":scope > .term") && (it === parent || parent.matches(".term")));
    if (!parent.closest(asItIs) && parent.getClientRects().length > 0) texts.push(whole?.textContent ?? walker.currentNode.nodeValue);
  }
  for (const element of document.querySelectorAll("#app [aria-label]")) {
    if (!element.closest(asItIs)) texts.push(element.getAttribute("aria-label"));
  }
  // An element within a sentence splits the sentence and its marks.
  const bare = (text) => {
    const inner = text.replace(/⟦[^⟦⟧]*⟧/g, "");
    return inner === text ? text.replace(/⟦.*$|^.*⟧/s, "") : bare(inner);
  };
  return texts.map((text) => bare(text).replace(names, "").trim()).filter((text) => /[a-z]{2}/i.test(text));
}

test.long("in a right-to-left language nothing scrolls sideways, and drawings are not mirrored", async () => {
  for (const viewport of [WIDE, NARROW]) {
    const page = await newPage(browser, { viewport });
    await open(page, "?lang=ar-XB");
    assert.equal(await page.evaluate(() => getComputedStyle(document.body).direction), "rtl");
    assert.equal(await page.locator(".ring").evaluate((ring) => getComputedStyle(ring).direction), "ltr");
    for (const panel of Object.keys(PLACES)) {
      await show(page, panel);
      const [needs, has] = await page.evaluate(() => {
        const { scrollWidth, clientWidth } = document.scrollingElement;
        return [scrollWidth, clientWidth];
      });
      assert.ok(needs <= has, `${panel} is ${needs} wide, the page ${has}`);
    }
  }
});
