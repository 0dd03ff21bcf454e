// A lecturer's own ring: the form, its files and links, and the exercises of the guide in a course page.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after } from "node:test";
import axe from "axe-core";
import { LAPTOP } from "./in-view.mjs";
import { PLACES, chooseSpeed, commands, inspect, openDialog, openLoaded, rests, show } from "./page.mjs";
import { isSaved } from "./saving.mjs";
import { startSite } from "./site.mjs";
import { browser, loaded } from "./suite.mjs";
import { newPage, test } from "./support.mjs";
import { saved } from "./views.mjs";

const site = await startSite();
after(site.close);

const GUIDE = readFileSync(new URL("../../docs/for-lecturers.md", import.meta.url), "utf8").split("## Your own ring\n")[1];

const says = (within, words) => within.locator("#view-keys figcaption", { hasText: words }).waitFor();

async function coursePage(html, width = 700) {
  const page = await newPage(browser, { home: site.url, viewport: { width, height: 600 } });
  await page.goto(await site.add("course.html", `<!doctype html>${html.replace(/src=".*?ring-figure.js"/, 'src="/ringscope/ring-figure.js"')}`));
  return page;
}

async function withRing(fields = {}) {
  const page = await loaded({ viewport: LAPTOP }, "#panel=own-ring");
  await chooseSpeed(page, "max");
  for (const [name, value] of Object.entries(fields)) await page.fill(`#own-${name}`, value);
  await page.click("#create-ring");
  await says(page, / keys on | is on /);
  await rests(page);
  return page;
}

test.main("the form makes the exercise, its pictures, and its line for a course page", async () => {
  const page = await withRing();
  await page.fill("#own-position", "45");
  await page.click("#join-ring");
  await page.locator("#join-problem", { hasText: /position 45 is taken by B/i }).waitFor();
  await page.fill("#own-position", "55");
  await page.click("#join-ring");
  await says(page, "D takes the positions 46 to 55 from C.");
  await rests(page);
  assert.match(await saved(page, "answer"), /1 of 5 keys has moved/);
  assert.match(await saved(page, "exercise"), /Which keys move\?/);
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate(() => window.axe.run("#app"));
  assert.deepEqual([violations.map(({ id }) => id), page.complaints], [[], []]);

  const html = await page.inputValue("#own-html");
  assert.ok(html.endsWith(GUIDE.match(/<ring-figure.*/)[0]) && !html.includes("\n"), html);
  await page.check("#own-hidden");
  assert.match(await page.inputValue("#own-frame"), /^<iframe src=".*figure\.html#.*controls=answer/);
  const course = await coursePage(html);
  await says(course, "5 keys on 3 nodes");
  await course.getByRole("button", { name: "Add D at 55" }).click();
  await says(course, "1 of 5 keys has moved");
  await course.getByRole("button", { name: "Add D at 55", disabled: true }).waitFor();
  assert.match(await course.locator("#view-keys").ariaSnapshot(), /row "50 C D"/);
  await course.getByRole("button", { name: "Reset" }).click();
  await says(course, "5 keys on 3 nodes");
  await course.getByRole("button", { name: "Add D at 55", disabled: false }).waitFor();
  assert.deepEqual(course.complaints, []);
});

test("a wrong field is named, and a token goes to a whole position, also in a link", async () => {
  const page = await withRing({ positions: "16", tokens: "a=2, b=9", keys: "10, -1" });
  await page.fill("#own-tokens", "A:2 B:16");
  await page.click("#create-ring");
  await page.locator("#own-problem", { hasText: "the positions 0 to 15" }).waitFor();
  await page.locator(".ring .node").first().focus();
  for (const key of ["t", "ArrowRight", "ArrowRight", "Enter"]) await page.keyboard.press(key);
  await says(page, "A takes the positions 3 to 4 from B.");
  await rests(page);
  await openDialog(page, "share");
  const link = new URL(await page.locator("#share-link").inputValue());
  const other = await loaded({ viewport: LAPTOP }, link.hash);
  await says(other, "A takes the positions 3 to 4 from B.");
});

test("one click crashes a zone, and another restarts it", async () => {
  const page = await withRing({ tokens: "6", zones: "A,B C,D E,F", n: "3" });
  await page.click("#tab-nodes");
  await page.click("#zone-2");
  await says(page, "Down: C and D");
  await page.locator("#zone-2", { hasText: "Restart" }).click();
  await says(page, "5 keys on 6 nodes");
  assert.equal(await page.locator(".ring .node-box", { hasText: /zone 2|z2/ }).count(), 2);
});

test("the guide's exercises are whole in a course page, and on a phone", async () => {
  const exercises = [...GUIDE.matchAll(/\| `((?:positions|tokens)=.*)` \|/g)].map(([, attributes]) => attributes);
  assert.equal(exercises.length, 4);
  for (const [attributes, width] of exercises.flatMap((it) => [[it, 700], [it, 360]])) {
    const page = await coursePage(`<script src="ring-figure.js" defer></script><ring-figure ${attributes} controls="answer"></ring-figure>`, width);
    await says(page, /^Which nodes? stores? each key/);
    await page.getByRole("button", { name: "Show answer" }).click();
    await says(page, / keys on | is on B, C and D/);
    const hidden = await page.locator(".figure-room").evaluate((room) => room.scrollHeight - room.clientHeight);
    assert.ok(hidden <= 1, `${hidden} px of ${attributes} are out of view`);
    assert.deepEqual(page.complaints, []);
  }
});

test("the inspector, each tab and each view open on a numbered ring", async () => {
  const page = await withRing();
  await commands(page, "add D at=55 zone=2", "get Keys 50");
  await page.click("#close-drawer");
  await page.click('.ring [data-node="3"]');
  await page.locator("#inspector", { hasText: "55" }).waitFor();
  for (const tab of Object.keys(PLACES)) await show(page, tab);
  for (const name of await page.locator("#choose-view option").evaluateAll((all) => all.map((it) => it.value))) {
    await page.selectOption("#choose-view", name);
    await rests(page);
  }
  await openLoaded(page, "?lesson=01-ring#panel=inspect");
  await page.waitForSelector("#replica-search");
  assert.deepEqual(await page.locator("#replica-search td code").allTextContents(), ["20"]);
  assert.doesNotMatch(await page.textContent("#replica-search"), /md5sum/);
  assert.deepEqual(page.complaints, []);
});

test("given names are in the picture, the buttons, the file and the HTML, also after a reload", async () => {
  const page = await withRing({ tokens: "N1:10 N2:45 N3:72", zones: "r1:N1,N2 r2:N3", n: "2" });
  await page.emulateMedia({ colorScheme: "dark" });
  await page.fill("#own-position", "55");
  await page.click("#join-ring");
  await says(page, "N4 joins at 55.");
  await rests(page);
  const [download] = await Promise.all([page.waitForEvent("download"), page.click("#save-exercise")]);
  assert.match(readFileSync(await download.path(), "utf8"), /^<svg[^>]*><rect[^>]* fill="#fff"[^]*>r2<[^]*>N4</);
  await commands(page, "crash zone=2");
  await page.waitForFunction(() => document.getElementById("own-html").value.includes("crash zone=2"));
  const html = await page.inputValue("#own-html");
  await commands(page, "get Keys 5");
  await isSaved(page);
  await page.reload();
  await show(page, "own-ring");
  await page.locator("#panel-own-ring .node-letters", { hasText: "A means N1" }).waitFor();
  assert.deepEqual([await page.inputValue("#own-tokens"), await page.inputValue("#own-html")], ["N1:10 N2:45 N3:72", html]);

  const course = await coursePage(html);
  await course.getByRole("button", { name: "Add N4 at 55" }).click();
  await says(course, "N4 joins at 55.");
  await course.getByRole("button", { name: "Crash r2" }).waitFor();
  assert.match(await course.locator("#view-keys").ariaSnapshot(), /row "5 N1, N3 N1, N4"/);
});

/** Returns the names on the ring, in the order in which the nodes have joined. */
const namesOnRing = async (page) => (await page.locator(".ring .node").evaluateAll((all) => all.map((it) => it.ariaLabel.match(/^Node (.*?),/)[1]))).join(" ");

test.main("with the nodes A C E G, removing C removes C, and a link has the names", async () => {
  const page = await withRing({ tokens: "A:10 C:30 E:60 G:80" });
  await page.fill("#own-position", "55");
  await page.fill("#own-name", "e");
  await page.click("#join-ring");
  await page.locator("#join-problem", { hasText: "The name e is or was in use" }).waitFor();
  await page.fill("#own-name", "<b>x</b>");
  await page.click("#join-ring");
  await says(page, "<b>x</b> joins at 55.");
  await rests(page);
  await show(page, "nodes");
  await page.click(".elastic summary");
  await page.selectOption("#changed-node", { label: "C" });
  await page.click("#remove-chosen");
  await page.click("#do-change");
  await says(page, "C leaves.");
  await commands(page, "run 20s");
  assert.equal(await namesOnRing(page), "A E G <b>x</b>");
  await openDialog(page, "share");
  const link = await page.inputValue("#share-link");
  const other = await newPage(browser);
  await other.goto(link);
  await other.waitForSelector('.ring [aria-label^="Node G,"]');
  assert.equal(await namesOnRing(other), "A E G <b>x</b>");
  assert.deepEqual(page.complaints, []);
});

/** Returns the texts that have the letter of a node, apart from commands and events. "A" is also an article. */
function textsWithLetters() {
  const ofEngine = "code, pre, textarea, .node-letters, .life, .trace-list, #panel-events, #own-ring-form, [hidden]";
  const texts = [...document.querySelectorAll("#app *")]
    .filter((it) => !it.closest(ofEngine))
    .flatMap((it) => [it.ariaLabel ?? "", ...[...it.childNodes].filter((child) => child.nodeType === Node.TEXT_NODE).map((child) => child.data)]);
  const withoutCommands = texts.map((it) => it.replace(/ringscope\.act\(.*\)/, ""));
  return [...new Set(withoutCommands.filter((it) => /(?<![\p{L}\d])[B-E](?![\p{L}\d])/u.test(it)))];
}

test("no tab, view or inspector names a node by its letter", async () => {
  const page = await withRing({ tokens: "n1:0 n2:20 n3:40 n4:60 n5:80", n: "3" });
  const check = async (place) => assert.deepEqual(await page.evaluate(textsWithLetters), [], place);
  await commands(page, "crash C", "split E", `put Keys 5 '{"a":1}'`);
  for (const tab of Object.keys(PLACES).filter((it) => it !== "lessons")) {
    await show(page, tab);
    await page.locator(`#panel-${tab} > :not(h2, [role=status])`).first().waitFor();
    await check(tab);
  }
  for (const name of await page.locator("#choose-view option").evaluateAll((all) => all.map((it) => it.value).filter(Boolean))) {
    await page.selectOption("#choose-view", name);
    await rests(page);
    await check(name);
  }
  await inspect(page);
  await check("the inspector of an item");
  for (const [link, heading] of [["put Keys/5", "Request"], ["n2", "Node n2"]]) {
    await page.locator("#inspector .link", { hasText: link }).first().click();
    await page.locator("#inspector h3", { hasText: heading }).first().waitFor();
    await check(heading);
  }
});
