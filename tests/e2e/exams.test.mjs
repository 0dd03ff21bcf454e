// One list of exercises as homework, as an exam on paper and as a question bank. The tests use the files of those
// before them.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { after } from "node:test";
import { pathToFileURL } from "node:url";
import axe from "axe-core";
import { LAPTOP } from "./in-view.mjs";
import { startSite } from "./site.mjs";
import { browser } from "./suite.mjs";
import { NARROW, fromXtask, newPage, test } from "./support.mjs";

const site = await startSite();
after(site.close);

const read = (name) => readFileSync(site.path(name), "utf8");
const ringscope = (...words) => spawnSync(fromXtask("RINGSCOPE"), words, { cwd: site.path(""), encoding: "utf8" });
const shows = (page, selector, hasText) => page.locator(selector, { hasText }).waitFor();
const submit = (page, label) => page.locator(".exercise [type=submit]", { hasText: label }).click();

async function visit(path, options = { viewport: LAPTOP }) {
  const page = await newPage(browser, { home: site.url, ...options });
  await page.goto(new URL(path, site.url).href);
  return page;
}

async function download(page, button, name) {
  const [file] = await Promise.all([page.waitForEvent("download"), page.click(button)]);
  await file.saveAs(site.path(name));
}

async function violations(page) {
  await page.evaluate(axe.source);
  const found = await page.evaluate(() => window.axe.run());
  return found.violations.flatMap(({ id, nodes }) => nodes.map((it) => `${id}: ${it.html.slice(0, 100)}`));
}

/** Answers an exercise of the kind `quorums`, and returns its line. With `isRight` false, one number is wrong. */
async function answer(page, isRight) {
  const line = await page.getAttribute(".exercise", "data-line");
  const [n, r, w] = line.match(/\d/g).map(Number);
  await page.getByRole("button", { name: r + w <= n ? "Yes" : "No", exact: true }).click();
  for (const [at, number] of [n - r, n - w, n - w + Number(isRight)].entries()) {
    await page.locator(".exercise input").nth(at).fill(String(number));
  }
  await submit(page, "Check answer");
  return line;
}

test.main("a lecturer goes from Practice to homework, an exam and a bank, and the command line makes the same", async () => {
  const page = await visit("ringscope/?practice=quorums%20level=3");
  await page.click("#more summary");
  await page.click("#more-make-sheet");
  await page.fill("#assignment-title", "Week 3 <&>");
  await page.selectOption("#add-task", "exercise:replicas");
  const ring = page.locator(".numbers").nth(1);
  const question = await ring.locator(".board").textContent();
  await ring.getByRole("button", { name: "Other numbers" }).click();
  await ring.locator(".board", { hasNotText: question }).waitFor();
  await ring.locator("summary").click();
  await ring.locator("[name=n]").fill("99");
  await ring.locator("[name=n]").press("Enter");
  await ring.getByRole("alert").waitFor();
  await ring.locator("[name=n]").fill("2");
  await ring.locator("[name=points]").fill("6");
  await ring.locator("[name=points]").press("Enter");
  await shows(page, "#assigned li", "Points: 6 · Other numbers for each student");
  assert.deepEqual(await violations(page), []);
  await page.reload();
  for (const total of ["Tasks: 0. Points: 0.", "Tasks: 2. Points: 10."]) {
    await page.click("#clear-assignment");
    await shows(page, "#assignment-total", total);
  }
  await page.selectOption("#tries", "2");
  for (const form of ["json", "paper", "pictures", "moodle"]) await download(page, `#save-assignment-${form}`, `page.${form}`);

  const [quorums, replicas] = await page.locator(".numbers").evaluateAll((all) => all.map((it) => it.dataset.line));
  assert.match(`${quorums}, ${replicas}`, /^quorums level=3 seed=\d+, replicas n=2 seed=\d+$/);
  const list = ["assign", "--exercise", quorums, "--exercise", `${replicas} points=6`, "--title", "Week 3 <&>", "--tries", "2"];
  const { stdout, stderr } = ringscope(...list, "--variants", "3", "--paper", "exam.html", "--pictures", "own.zip");
  assert.equal(stdout.trim(), read("page.json"), stderr);
  ringscope(...list, "--variants", "30", "--moodle", "bank.xml");
  assert.ok(read("exam.html") === read("page.paper") && read("bank.xml") === read("page.moodle"));
  assert.ok(read("own.zip") === read("page.pictures"));
  assert.deepEqual(page.complaints, []);
});

test.main("a student gets partial credit and then other numbers, on a phone", async () => {
  const page = await visit("ringscope/?assignment=../page.json", { viewport: NARROW });
  await page.fill("#student", "Ada");
  await page.click("#begin-homework");
  await page.click("#task-1");
  const first = await answer(page, false);
  await shows(page, ".exercise-feedback", "This try: 3 of 4 points.");
  await submit(page, "Try with other numbers");
  await shows(page, "#exercise-standing", "Try 2 of 2 · 3 of 4 points");
  const second = await page.getAttribute(".exercise", "data-line");
  assert.notEqual(second, first);
  assert.deepEqual(await violations(page), []);
  await page.locator(".exercise input").first().fill("17");
  await page.reload();
  await page.click("#task-1");
  assert.equal(await page.locator(".exercise input").first().inputValue(), "17", "the unfinished answer stays");
  assert.equal(await answer(page, true), second);
  await submit(page, "Back to the tasks");
  await shows(page, "#homework-score", "4 of 10 points");
  await page.click("#task-2");
  await page.waitForSelector(".exercise");
  await page.goBack();
  await download(page, "#save-submission", "ada.json");
  assert.deepEqual(page.complaints, []);
});

test.main("an empty try ends only after a question, and a saved file and the browser keep the better try", async () => {
  const page = await visit("ringscope/?assignment=../page.json");
  await page.fill("#student", "Ada");
  await page.click("#begin-homework");
  await page.click("#task-1");
  await page.locator(".give-up").dblclick({ delay: 50 });
  await shows(page, ".exercise-feedback", "No part has an answer yet.");
  await page.locator(".give-up", { hasText: "End without an answer" }).click();
  await shows(page, ".exercise-feedback", "This try: 0 of 4 points.");
  await page.click("#leave-exercise");
  await download(page, "#save-submission", "empty.json");
  for (const file of ["ada.json", "empty.json"]) {
    await page.click("#leave-homework");
    await page.setInputFiles("#choose-work", site.path(file));
    await shows(page, "#homework-score", "4 of 10 points");
  }
  assert.deepEqual(page.complaints, []);
});

test.main("grading shows each try and names its mistake, and a copy earns nothing", async () => {
  await site.add("bob.json", read("ada.json").replace('"Ada"', '"Bob"'));
  const page = await visit("ringscope/?assignment=../page.json");
  await page.click("#to-grades");
  await page.setInputFiles("#choose-submissions", ["ada.json", "bob.json"].map(site.path));
  await shows(page, "#mistakes", "1 × Took R + W = N for enough");
  assert.deepEqual(await page.locator("#grades tbody td:first-of-type").allTextContents(), ["4\u00a0/\u00a010", "0\u00a0/\u00a010"]);
  await page.click("#tries-0-0");
  await shows(page, ".exercise-score", "3 of 4 right");
  assert.ok((await page.locator(".exercise").boundingBox()).width > 0.9 * LAPTOP.width, "the try has the whole page");
  await submit(page, "Next try");
  await submit(page, "Back to the grades");
  await page.waitForSelector("#tries-0-0:focus");
  assert.deepEqual(page.complaints, []);
});

test.main("each exercise on paper fits on a page of A4 and of Letter, within its margins", async () => {
  const kinds = ringscope("exercise").stdout.match(/(?<=^ {2})\w+/gm);
  ringscope("assign", ...kinds.flatMap((it) => ["--exercise", `${it} level=3`]), "--seed", "1", "--variants", "3", "--paper", "all.html");
  const page = await visit(pathToFileURL(site.path("all.html")).href);
  const sizes = await page.locator("section").evaluateAll((all) => all.map((it) => [it.scrollWidth - it.clientWidth, it.offsetHeight]));
  assert.equal(sizes.length, 2 * 3 * 12);
  assert.deepEqual(sizes.filter(([beyond, height]) => beyond > 0 || height > 850), []);
});
