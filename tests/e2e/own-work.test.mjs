// A reader's work stays with its task, and nothing replaces it: docs/page.md, "The course".

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after } from "node:test";
import { codeOf, type } from "./build/screen.mjs";
import { fromMenu, predict } from "./lesson.mjs";
import { startSite } from "./site.mjs";
import { browser } from "./suite.mjs";
import { newPage, test } from "./support.mjs";

const site = await startSite({}, ["db", "ds"]);
after(site.close);

const LEVEL = readFileSync(new URL("../compatibility/0.6.0/page/prices.md", import.meta.url), "utf8");
const lesson = (title, answers = "(x) This.\n( ) That.") =>
  `# ${title}\nSource: notes\n\n\`\`\`setup\ncluster\n\`\`\`\n\n\`\`\`predict\nWhich?\n${answers}\nwhy: So.\n\`\`\`\n`;
const assignment = (...names) =>
  JSON.stringify({ kind: "ringscope-assignment", format: 1, content: { title: "Week 1", tasks: names.map((name) => ({ name, text: lesson(name) })) } });

const reader = () => newPage(browser, { home: site.url });
const go = (page, path) => page.goto(site.url + path);
const hasScore = (page, hasText) => page.locator("#homework-score", { hasText }).waitFor();
const isStored = (page, text) => page.waitForFunction((text) => Object.values(localStorage).some((it) => it.includes(text)), text);

async function isAnswered(page) {
  await page.locator(".answer input, .said").first().waitFor();
  return page.isVisible(".said");
}

async function write(page, code) {
  await type(page, code);
  await isStored(page, code);
}

test.main("two courses on one host have their own lab1.md, and share the bundled levels", async () => {
  const page = await reader();
  await page.route(/\/(db|ds)\/lab1\.md$/, (route) => route.fulfill({ body: LEVEL }));
  await page.route(/\/(db|ds)\/quiz\.md$/, (route) => route.fulfill({ body: lesson("Quiz") }));
  for (const course of ["db", "ds"]) {
    await go(page, `${course}/?build=lab1.md`);
    assert.match(await codeOf(page), /^const put/);
    await write(page, `// For ${course}`);
    await go(page, `${course}/?lesson=quiz.md`);
    assert.equal(await isAnswered(page), false);
    await predict(page);
  }
  await go(page, "db/?build=./lab1.md");
  assert.equal(await codeOf(page), "// For db");
  await go(page, "db/?build=disk");
  await write(page, "// For all");
  await go(page, "ds/?build=disk");
  assert.equal(await codeOf(page), "// For all");
  assert.deepEqual(page.complaints, []);
});

test.main("the points of a hosted assignment stay when it gets another task, and stay out of another course", async () => {
  const page = await reader();
  let tasks = ["first"];
  await page.route(/\/week\.json$/, (route) => route.fulfill({ body: assignment(...tasks) }));
  const begin = async () => {
    await page.fill("#student", "Ada");
    await page.click("#begin-homework");
  };
  await go(page, "db/?assignment=week.json");
  await begin();
  await page.click("#task-1");
  await predict(page);
  await page.click("#all-lessons");
  await hasScore(page, "1 of 1");
  tasks = ["second", "first"];
  await go(page, "db/?assignment=week.json");
  await page.locator("#student, #homework-score").waitFor();
  assert.deepEqual(await page.locator("#homework-score").allTextContents(), ["1 of 2 points"]);
  await go(page, "ds/?assignment=week.json");
  await begin();
  await hasScore(page, "0 of 2");
});

async function openEditor(page) {
  await go(page, "ringscope/");
  await page.click("#write-lesson");
  await page.waitForSelector("#dialog .prism-code-editor");
}

async function tryDraft(page, text) {
  await openEditor(page);
  await page.fill("#lesson-text", text);
  await page.locator("#lesson-preview", { hasText: /# (.*)/.exec(text)[1] }).waitFor();
  await page.click("#try-draft");
}

test.main("a new draft opens without the answers of the previous one", async () => {
  const page = await reader();
  await tryDraft(page, lesson("Quorums"));
  await predict(page);
  await tryDraft(page, lesson("Clocks", "( ) This.\n(x) That."));
  assert.equal(await isAnswered(page), false);
});

test.main("an edited copy of a lesson leaves the lecturer's own draft within reach", async () => {
  const page = await reader();
  await tryDraft(page, lesson("My own"));
  await go(page, "ringscope/?lesson=05-stale-read");
  await page.waitForSelector("html[data-ready]");
  await fromMenu(page, "#edit-lesson");
  await page.locator("#dialog .prism-code-editor #lesson-text").press("x");
  const copy = await page.inputValue("#lesson-text");
  await openEditor(page);
  assert.equal(await page.inputValue("#lesson-text"), copy);
  assert.equal(await page.locator("#own-draft").count(), 1);
  await page.getByRole("button", { name: "Back to my draft “My own”" }).click();
  assert.equal(await page.inputValue("#lesson-text"), lesson("My own"));
  await page.click("#own-draft");
  assert.equal(await page.inputValue("#lesson-text"), copy);

  await page.click("#new-draft");
  await page.getByRole("button", { name: /^Delete the draft/ }).first().click();
  await page.click("#restore-draft");
  await page.click("#own-draft");
  assert.equal(await page.inputValue("#lesson-text"), copy);
  assert.deepEqual(page.complaints, []);
});

test.main("loaded progress brings its code for a level that has a draft here", async () => {
  const [home, library] = [await reader(), await reader()];
  for (const [page, code] of [[home, "// At home"], [library, "// In the library"]]) {
    await go(page, "ringscope/?build=disk");
    await write(page, code);
    await go(page, "ringscope/#panel=course");
  }
  const [file] = await Promise.all([home.waitForEvent("download"), home.click("#save-progress")]);
  await library.setInputFiles("#load-progress", await file.path());
  await library.locator("#progress-outcome", { hasText: "was added" }).waitFor();
  await go(library, "ringscope/?build=disk");
  assert.equal(await codeOf(library), "// In the library");
  assert.equal(await library.locator("#other-code").count(), 1);
  for (const code of ["// At home", "// In the library"]) {
    await library.click("#other-code");
    assert.equal(await codeOf(library), code);
  }
  assert.deepEqual(library.complaints, []);
});
