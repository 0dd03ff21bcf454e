// The whole walk of a user who has never seen the page, in one sitting, on a small laptop. After each step, a
// picture is saved in target/walk.

import assert from "node:assert/strict";
import { after, before } from "node:test";
import { fileURLToPath } from "node:url";
import { launch, newPage, test } from "./support.mjs";
import { openLoaded } from "./page.mjs";
import { STEPS } from "./stranger.mjs";

/** Limit on the number of clicks. */
const CLICKS = 20;

let browser;
before(async () => {
  browser = await launch();
});
after(() => browser?.close());

// In the page: counts clicks, and records what had to be scrolled for them.
function watch() {
  Object.assign(window, { clicks: 0, scrolled: [] });
  addEventListener("click", ({ isTrusted }) => (window.clicks += isTrusted ? 1 : 0), true);
  const tell = ({ target }) => {
    const element = target === document ? document.scrollingElement : target;
    if (element.scrollTop > 0) window.scrolled.push(element.id || element.className);
  };
  addEventListener("scroll", tell, true);
}

test.main("a new user writes, crashes a node, repairs it, goes back in time, branches, and restores", async (t) => {
  const page = await newPage(browser, { viewport: { width: 1280, height: 720 } });
  await page.addInitScript(watch);
  await openLoaded(page);
  for (const [number, { name, what, act }] of STEPS.entries()) {
    await t.test(what, async () => {
      await act(page);
      const picture = new URL(`../../target/walk/${number + 1}-${name}.png`, import.meta.url);
      await page.screenshot({ path: fileURLToPath(picture) });
    });
  }
  const { clicks, scrolled } = await page.evaluate(() => ({ clicks: window.clicks, scrolled: window.scrolled }));
  t.diagnostic(`${clicks} clicks`);
  assert.ok(clicks > STEPS.length && clicks <= CLICKS, `${clicks} clicks`);
  assert.deepEqual(scrolled, []);
  assert.deepEqual(page.complaints, []);
});
