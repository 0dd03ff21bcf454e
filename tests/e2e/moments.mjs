// Stops the page at a moment of its animation. A click from outside arrives too late for that on a busy machine.

import { address } from "./support.mjs";

/** Opens the page at the start of virtual time, and lets `prepare` act on it before its first frame. */
export async function openAtStart(page, prepare) {
  await page.addInitScript(holdFrames);
  await page.goto(address());
  // Not by `ready`, which checks at each animation frame.
  await page.locator("[data-ready=true]").waitFor({ state: "attached" });
  await prepare();
  await page.evaluate(() => window.letFramesPass());
}

/** Opens the page, paused before its first write has been sent. */
export const openPaused = (page) => openAtStart(page, () => page.click("#play"));

/** Does `act`, and pauses in the frame in which the status above the ring first matches. */
export async function pauseWhen(page, pattern, act) {
  await page.evaluate((source) => {
    const observer = new MutationObserver(() => {
      if (!new RegExp(source).test(document.querySelector("#status .told")?.title ?? "")) return;
      observer.disconnect();
      document.getElementById("play").click();
      window.hasPaused = true;
    });
    window.hasPaused = false;
    observer.observe(document.body, { subtree: true, childList: true, attributeFilter: ["title"] });
  }, pattern.source);
  await act();
  await page.waitForFunction(() => window.hasPaused);
}

// In the page, before anything else: holds back all animation frames until `letFramesPass` is called.
function holdFrames() {
  const request = window.requestAnimationFrame.bind(window);
  let held = [];
  // It stays in place, because Playwright keeps the function that it first finds.
  window.requestAnimationFrame = (callback) => (held ? held.push(callback) : request(callback));
  window.letFramesPass = () => {
    held.forEach((callback) => request(callback));
    held = null;
  };
}
