// The benchmark's row for Practice.

import { launch, newPage, open } from "./support.mjs";

export const ROWS_OF_PRACTICE = {
  // From a click on Another one until the page has the next exercise: the median of the slowest kind, at level 3.
  "practice.another_ms": async () => {
    const medians = (await timeKinds()).map((times) => times.toSorted((one, other) => one - other)[times.length / 2]);
    return { value: Math.max(...medians), unit: "ms" };
  },
};

/** Returns the times of 100 exercises of each kind. */
async function timeKinds() {
  const browser = await launch();
  const page = await newPage(browser);
  await open(page, "?practice");
  const all = [];
  for (const id of await page.locator(".skills li button").evaluateAll((cards) => cards.map((it) => it.id))) {
    await page.click(`#${id}`);
    await page.selectOption("#practice-level", "3");
    all.push(await page.evaluate(timeAnother, 100));
    await page.click("#all-skills");
  }
  await browser.close();
  return all;
}

// In the page.
async function timeAnother(count) {
  const click = (selector) =>
    new Promise((resolve) => {
      new MutationObserver((_, observer) => resolve(observer.disconnect())).observe(document.querySelector(".exercise"), { childList: true, subtree: true });
      document.querySelector(selector).click();
    });
  const times = [];
  while (times.length < count) {
    await click(".give-up");
    const begin = performance.now();
    await click(".exercise [type=submit]");
    times.push(performance.now() - begin);
  }
  return times;
}
