// Homework inside a course system's frame.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { after } from "node:test";
import { inView } from "./in-view.mjs";
import { predict } from "./lesson.mjs";
import { openShareOptions } from "./page.mjs";
import { startSite } from "./site.mjs";
import { browser } from "./suite.mjs";
import { fromXtask, newPage, ready, test } from "./support.mjs";

const site = await startSite();
after(site.close);

const source = (path) => readFileSync(new URL(path, import.meta.url), "utf8");
const ringscope = (...words) => spawnSync(fromXtask("RINGSCOPE"), words, { cwd: site.path(""), encoding: "utf8" });
await site.add("moodle.js", source("moodle.js"));
await site.add("quiz.md", "# Quiz\nSource: notes\n\n```setup\ncluster\n```\n\n```predict\nWhich?\n(x) This.\n( ) That.\nwhy: The reason.\n```\n");
await site.add("prices.md", source("../compatibility/0.6.0/page/prices.md"));
const assigned = ringscope("assign", "quiz.md", "prices.md", "--title", "Week 3", "--page", "ringscope/ringscope.html", "--html", "week.html");
await site.add("week.json", assigned.stdout);

async function framed(html, options) {
  const page = await newPage(browser, { home: site.url, ...options });
  await page.goto(await site.add("course.html", `<!doctype html><body style="margin: 0">${html}`));
  return [page, page.frames()[1]];
}

const player = (mode) =>
  `<script>sessionStorage.mode = "${mode}"</script><script src="moodle.js"></script><iframe src="week.html" width="650" height="666"></iframe>`;

test.main("the students' web page has no solution of the lecturer's level, and the lecturer's file has it", () => {
  const has = (name) => readFileSync(site.path(name), "utf8").includes("async function get(key) { return (await two(");
  assert.deepEqual([has("week.json"), has("week.html")], [true, false]);
});

test.main("in Moodle's frame for SCORM, the homework begins with its tasks", async () => {
  const [page, frame] = await framed(player("normal"));
  await frame.locator("#task-2").waitFor();
  assert.equal(await frame.locator(".ring:visible").count(), 0);
  await inView(frame, "#task-1", "#task-2", "#finish-homework");
  assert.deepEqual(page.complaints, []);
});

test.main("Moodle's preview reveals no answer", async () => {
  const [page, frame] = await framed(player("browse"));
  await frame.click("#task-1");
  await frame.locator(".question").waitFor();
  await frame.locator(".answer input").first().dispatchEvent("click");
  await frame.locator("#step-next").dispatchEvent("click");
  assert.doesNotMatch(await frame.textContent("body .page"), /The reason|Correct/);
  assert.deepEqual(page.complaints, []);
});

test.main("the page accepts the parameter that Moodle appends to a file", async () => {
  const page = await newPage(browser, { home: site.url });
  await page.goto(`${site.url}week.html?embed=1`);
  await page.locator("#student").waitFor();
  assert.deepEqual([await page.locator("[role=alert]:visible").allTextContents(), await page.locator("html[data-embed]").count()], [[], 1]);
});

test.main("where a frame can drop a download, the work is offered as a text that can be graded", async () => {
  for (const [sandbox, isOffered] of [["", true], ["allow-downloads", false]]) {
    const [page, frame] = await framed(`<iframe src="week.html" sandbox="allow-scripts allow-same-origin allow-forms ${sandbox}" width="900" height="700"></iframe>`);
    await frame.fill("#student", "Ada");
    await frame.click("#begin-homework");
    await frame.click("#task-1");
    await predict(frame);
    await frame.click("#all-lessons");
    await Promise.all([isOffered || page.waitForEvent("download"), frame.click("#save-submission")]);
    assert.equal(await frame.isVisible("#download-check"), isOffered);
    await site.add("ada.txt", await frame.inputValue(isOffered ? "#file-text" : "#submission-link"));
    await site.add("quiz.json", ringscope("assign", "quiz.md", "--title", "Week 3").stdout);
    assert.match(ringscope("grade", "quiz.json", "ada.txt", "--csv").stdout, /^Ada,1,1,1,ada.txt/m);
  }
});

test.main("Share leads Moodle's users from the element to the frame", async () => {
  const page = await newPage(browser, { home: site.url });
  await page.goto(`${site.url}ringscope/?lesson=05-stale-read`);
  await ready(page);
  await openShareOptions(page);
  assert.match(await page.textContent("#dialog"), /iframe with this lesson.*in Moodle.*Moodle’s editor removes it/s);
});
