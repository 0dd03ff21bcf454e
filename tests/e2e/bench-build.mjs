// The rows of bench.mjs about Build. Times run from the click on "Attack my code" to the verdict, with a new worker.

import { megabytesOf } from "./bench-course.mjs";
import { LEVELS, solution, wrong } from "./build/programs.mjs";
import { type } from "./build/screen.mjs";
import { judgeInBrowser } from "./build/worker.mjs";
import { address, launch, newPage, open } from "./support.mjs";

export const ROWS_OF_BUILD = {
  "build.counterexample_ms": () => timeAll(wrong),
  "build.pass_ms": () => timeAll(LEVELS.map((level) => ({ level, code: solution(level) }))),
  "build.memory_mb": memory,
};

/** In the page: attacks the code, and returns the times of the click and of the verdict. */
export function timeAttack() {
  const [status, began] = [document.getElementById("build-status"), performance.now()];
  document.getElementById("attack").click();
  return new Promise((resolve) => {
    const look = () => status.matches(".is-good, .is-bad") && resolve([began, performance.now()]);
    new MutationObserver(look).observe(status, { attributes: true });
  });
}

async function timeAll(programs) {
  const [browser, times] = [await launch(), []];
  const page = await newPage(browser);
  for (const { level, code } of programs) {
    await Promise.all([page.waitForEvent("worker"), open(page, `?build=${level}`)]);
    await type(page, code);
    // A student reads the task while the worker starts.
    await page.waitForTimeout(1_000);
    const [began, ended] = await page.evaluate(timeAttack);
    times.push(Math.round(ended - began));
  }
  await browser.close();
  times.sort((a, b) => a - b);
  return { value: times[times.length >> 1], unit: "ms", spread: [times[0], times.at(-1)] };
}

/** The anonymous memory that a worker adds to an empty page, after a pass of the last level. */
async function memory() {
  const browser = await launch();
  const empty = await newPage(browser);
  await empty.goto(address("icon.svg"));
  const [before] = await megabytesOf(browser, empty);
  await empty.context().close();
  const judge = await judgeInBrowser(browser);
  await judge({ level: "hints", code: solution("hints") });
  const [after] = await megabytesOf(browser, judge.page);
  await browser.close();
  return { value: after - before, unit: "MB" };
}
