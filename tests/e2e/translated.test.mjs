// A page that the browser translates: its text follows the state, and keys, values and commands stay as they are.

import assert from "node:assert/strict";

import { LAPTOP } from "./in-view.mjs";
import { commands, endsWith, show } from "./page.mjs";
import { browser, loaded } from "./suite.mjs";
import { newPage, open, test } from "./support.mjs";

// In the page: two ways of translating, which both keep the words.
const TRANSLATORS = {
  "replaces each text": () => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const texts = [];
    while (walker.nextNode()) texts.push(walker.currentNode);
    for (const text of texts) {
      if (!text.parentElement.translate || text.parentElement.closest("script,style,textarea,option,font")) continue;
      text.replaceWith(Object.assign(document.createElement("font"), { textContent: text.data }));
    }
  },
  "joins the texts of a sentence": () => {
    for (const element of document.querySelectorAll("p, h1, h2, h3, li, button, label")) {
      if (element.translate && !element.querySelector("[translate=no]")) element.normalize();
    }
  },
};

/** Returns the text of an exercise after each of some clicks. */
async function practise(translate) {
  const page = await newPage(browser, { viewport: LAPTOP, reducedMotion: "reduce" });
  await open(page, `?practice=${encodeURIComponent("quorums n=9 r=1 w=1")}`);
  await page.locator(".give-up").waitFor();
  await page.evaluate(translate);
  await page.click(".give-up");
  await page.locator(".give-up").waitFor({ state: "detached" });
  await page.evaluate(translate);
  await page.click(".exercise [type=submit]");
  await page.locator(".give-up").waitFor();
  return page;
}

for (const [way, translate] of Object.entries(TRANSLATORS)) {
  test.main(`if a translator ${way}, the next exercise has its own question`, async () => {
    const page = await practise(translate);
    const n = /n=(\d+)/.exec(await page.getAttribute(".exercise", "data-line"))[1];
    const questions = (await page.innerText(".exercise")).match(/An item has[^?]*/g);
    assert.equal(questions.length, 1);
    assert.match(questions[0], new RegExp(`N\\s=\\s${n}\\s`));
    assert.deepEqual(page.complaints, []);
  });
}

/** Returns the texts of the status and the panel after each step of a visit to the playground. */
async function play(translate) {
  const page = await loaded({ viewport: LAPTOP, reducedMotion: "reduce" });
  const seen = [];
  for (const [lines, status] of [
    [["put Gates 14 '{\"gate\":16}'"], /^Write succeeded/],
    [["crash A B C", "get Gates 14 r=3"], /^Request failed/],
    [["restart A B C", "get Gates 14"], /^Read succeeded/],
  ]) {
    await show(page, "faults");
    await page.evaluate(translate);
    await commands(page, ...lines);
    await page.evaluate(translate);
    await endsWith(page, status);
    seen.push(await page.textContent("#status"), await page.textContent(".transcript"));
  }
  assert.deepEqual(page.complaints, []);
  return { page, seen };
}

test("a translated playground says what an untranslated one says, and keeps its commands", async () => {
  const plain = await play(() => {});
  for (const translate of Object.values(TRANSLATORS)) {
    const { page, seen } = await play(translate);
    assert.deepEqual(seen, plain.seen);
    assert.equal(await page.locator(":is(code, pre, #clock) font").count(), 0);
  }
});
