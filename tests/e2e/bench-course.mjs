// The rows of bench.mjs about figures and homework.

import { readFileSync } from "node:fs";
import { REPEATS, repeated, rowsOf, summary } from "./measure.mjs";
import { startSite } from "./site.mjs";
import { launch, newPage, open } from "./support.mjs";

const STUDENTS = 300;

const source = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");

export const ROWS_OF_COURSES = {
  ...rowsOf(() => repeated(3, readEssay), {
    "figures.bytes": ["kilobytes", "kB"],
    "figures.memory_mb": ["own", "MB"],
    "figures.memory_mb.all": ["all", "MB"],
  }),
  "homework.grade_ms": async () => summary(await repeated(REPEATS, grade), "ms"),
};

/** Plays the figures of the essay, without its playground. */
async function readEssay() {
  const [browser, site] = await Promise.all([launch(), startSite()]);
  const page = await newPage(browser, { home: site.url });
  const html = source("www/essay/index.html").replace("<head>", '<base href="ringscope/essay/">').replace(/.*ring-scope.*/g, "");
  await page.goto(await site.add("blank.html", "<!doctype html><p>Blank"));
  const blank = await megabytesOf(browser, page);
  await page.goto(await site.add("essay.html", html));
  for (const figure of await page.locator("ring-figure").all()) {
    await figure.scrollIntoViewIfNeeded();
    // A figure with a slider for traffic never ends.
    const runsOn = /traffic/.test(await figure.getAttribute("controls"));
    await figure.locator(`[data-plays=${runsOn}]`).waitFor();
  }
  const [own, all] = (await megabytesOf(browser, page)).map((size, at) => size - blank[at]);
  await Promise.all([browser.close(), site.close()]);
  return { own, all, kilobytes: site.bytes / 1_000 };
}

/**
 * The proportional set size of the processes that render pages, after a garbage collection: its anonymous part, and all of
 * it, with the browser's own code and its buffers of pixels.
 */
export async function megabytesOf(browser, page) {
  await page.requestGC();
  await page.waitForTimeout(5_000);
  const { processInfo } = await (await browser.newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
  const reports = processInfo.filter(({ type }) => type === "renderer").map(({ id }) => readFileSync(`/proc/${id}/smaps_rollup`, "utf8"));
  return [/^Pss_Anon:\s+(\d+)/m, /^Pss:\s+(\d+)/m].map((field) => reports.reduce((sum, it) => sum + field.exec(it)[1] * 1_024, 0) / 1e6);
}

/** Each student has another name, and so nearly each has another cluster. */
async function grade() {
  const browser = await launch();
  const page = await newPage(browser);
  const file = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
  const [assignment, submission] = ["assignment", "submission"].map((name) => source(`tests/compatibility/homework-1/${name}.json`));
  const files = Array.from({ length: STUDENTS }, (_, at) => file(`${at}.json`, submission.replace('"Ada"', `"Student ${at}"`)));
  await open(page, "?autoplay=false#panel=grade");
  await page.waitForSelector("#choose-submissions", { state: "attached" });
  const begin = performance.now();
  await page.setInputFiles("#choose-submissions", [file("assignment.json", assignment), ...files]);
  await page.locator("#grades tbody tr").nth(STUDENTS - 1).waitFor();
  const ms = performance.now() - begin;
  await browser.close();
  return ms;
}
