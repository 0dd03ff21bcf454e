// The screen of a lesson: one picture and one step, its terms, the way to the playground, and a course page around it.

import assert from "node:assert/strict";
import { readFile, readdir } from "node:fs/promises";
import { BETWEEN_BARS, LAPTOP, inView } from "./in-view.mjs";
import { LESSONS, choose, fromMenu, offers, openInPlayground, openMessage, predict, until, upgraded } from "./lesson.mjs";
import { chooseSpeed, commands, node, openLoaded, show } from "./page.mjs";
import { startSite } from "./site.mjs";
import { browser } from "./suite.mjs";
import { address, launchWithoutStorage, newPage, open, sharedPage, test } from "./support.mjs";

// In the page: returns the controls that are shown, apart from the picture, terms and the skip link.
function controls() {
  const all = document.querySelectorAll("#app :is(a[href], button, input, select, summary, textarea)");
  return [...all].filter((it) => it.checkVisibility({ visibilityProperty: true }) && !it.closest(".ring-room, .skip-link")).map((it) => it.outerHTML);
}

test.full("each bundled lesson begins with at most 12 controls, and one button leads to its end", async () => {
  const page = await sharedPage(browser);
  await open(page);
  assert.ok(LESSONS.length >= 31);
  for (const { name } of LESSONS) {
    await choose(page, name);
    await page.waitForSelector(".is-lesson #lesson-step");
    const shown = await page.evaluate(controls);
    assert.ok(shown.length <= 12, `${name}: ${shown.join("\n")}`);
    await until(page, ".lesson-end");
    assert.equal(await page.textContent("#lesson-goals"), "All goals reached.", name);
    await page.click("#all-lessons");
  }
  assert.deepEqual(page.complaints, []);
});

test.full("the lessons of earlier versions can be finished, with the playground if their goals need it", async () => {
  const folder = new URL("../compatibility/", import.meta.url);
  const names = (await readdir(folder, { recursive: true })).filter((name) => name.endsWith(".md"));
  const page = await sharedPage(browser);
  const screens = new Set();
  await open(page);
  for (const name of names) {
    const buffer = Buffer.from(upgraded(await readFile(new URL(name, folder), "utf8")));
    if (!buffer.includes("```goal") || name.includes("challenges")) continue;
    await page.setInputFiles("#choose-lesson", { name: name.replaceAll("/", "-"), mimeType: "", buffer });
    await until(page, ".lesson-end");
    const hasTools = await page.isVisible(".places");
    screens.add(hasTools);
    if (hasTools && !(await page.isVisible(".lesson-end.is-reached"))) {
      // The page has the solution with the reader's own values.
      await fromMenu(page, "#show-solution");
      await page.waitForSelector("#solution");
      const solution = await page.locator("#solution code").allTextContents();
      await fromMenu(page, "#begin-again");
      await until(page, ".lesson-end");
      await chooseSpeed(page, "max");
      await commands(page, ...solution);
      await page.click("#close-drawer");
    }
    await page.waitForSelector(".lesson-end.is-reached");
    await page.click("#all-lessons");
  }
  assert.equal(screens.size, 2);
  assert.deepEqual(page.complaints, []);
});

test.main("the verdict on a prediction comes after the picture has shown the result", async () => {
  const page = await newPage(browser, { viewport: LAPTOP });
  await open(page, "?lesson=03-replication&speed=0.25");
  await until(page, "#question-1");
  assert.deepEqual([await page.textContent("#step-next"), await page.isEnabled("#step-next")], ["Write gate 12, and see", false]);
  assert.equal(await page.locator(".time-pane, .tries, .goal").count(), 0);
  await predict(page);
  await offers(page, "skip");
  assert.equal(await page.locator(".why").count(), 0);
  await page.click("#step-next");
  assert.match(await page.textContent(".why"), /^Incorrect\. The right answer: Three replicas/);
  assert.match(await page.textContent("#status"), /Write succeeded/);

  // The goal has the clock of the timeline, which ends with the response.
  await page.click("#swap-pictures");
  assert.match(await page.locator("#goal-1 .event").first().textContent(), /^\d+\sµs into the request$/);
  await page.locator("#view-request text", { hasText: "1.08 ms" }).waitFor();
  assert.equal(await page.isVisible(".ring"), false);
  assert.deepEqual(page.complaints, []);
});

test("a step about other quorums draws them, and shows the read after the answer", async () => {
  const page = await newPage(browser);
  await open(page, "?lesson=04-overlap");
  while (!(await page.locator("#lesson-overlap").count())) {
    await page.locator(".lesson input[type=radio]").first().check({ timeout: 100, force: true }).catch(() => {});
    await page.locator("#step-next").click();
  }
  assert.deepEqual([await page.locator("#lesson-overlap circle").count(), await page.locator(".overlap-read").count()], [5, 0]);
  await page.locator(".question input").fill("4");
  await page.locator("#step-next").click();
  await page.locator("#lesson-overlap input[name=R]").fill("3");
  await page.locator("#lesson-overlap p", { hasText: "A read can miss the write" }).waitFor();
});

test("the ring takes only the step's turn, and the playground has all tools on the same cluster", async () => {
  const page = await sharedPage(browser);
  await open(page, "?lesson=04-overlap");
  await until(page, ".turn.is-next");
  await page.click('.ring [data-node="1"]');
  assert.match(await page.textContent("#node-menu"), /This step is about another node/);
  assert.equal(await page.locator("#node-menu .primary").count(), 0);
  await openInPlayground(page);
  await page.click('.ring [data-node="2"]');
  assert.match(await page.textContent("#inspector #lesson-reminder"), /Click C/);
  await page.locator("#inspector").getByRole("button", { name: "Crash" }).click();
  await page.waitForSelector(".turn.is-done");
  await show(page, "nodes");
  await page.click("#to-lesson");
  await page.waitForSelector(".is-lesson .turn.is-done");
  assert.match(await node(page, "C"), /down/);
  for (const rest of ["&show=console", "&hide=snapshots", "#panel=inspect"]) {
    await open(page, `?lesson=01-ring${rest}`);
    await page.waitForSelector(".page:not(.task) .places");
  }
  assert.deepEqual(page.complaints, []);
});

test("a turn on a message can be taken only on that message", async () => {
  const page = await sharedPage(browser);
  await open(page, "?lesson=08-read-repair");
  await until(page, ".turn.is-next");
  for (const [to, buttons] of [["B", 0], ["C", 1]]) {
    const menu = await openMessage(page, `A → ${to}`);
    assert.equal(await menu.getByRole("button", { name: "Drop" }).count(), buttons);
  }
  await page.keyboard.press("Enter");
  await page.waitForSelector(".turn.is-done");
});

test("a lesson begins at its own speed", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page);
  await chooseSpeed(page, "max");
  await choose(page, "03-replication");
  await page.waitForSelector(".is-lesson");
  assert.equal(await page.inputValue("#speed"), "1×");
});

test("each screen has its own title, and a link that skips to its task", async () => {
  const page = await sharedPage(browser);
  for (const [rest, title, target] of [
    ["?lesson=05-stale-read", "Stale reads", "#lesson-step"],
    ["?challenge=yesterdays-news", "Yesterday’s news", "#panel-challenges"],
    ["#panel=challenges", "Challenges", "#panel-challenges"],
    ["#panel=course", "Course", "#panel-course"],
    ["?seed=1#panel=nodes", "Playground", "#panel-nodes"],
  ]) {
    await open(page, rest);
    await page.waitForFunction((title) => document.title === title, `${title} · Ringscope`);
    assert.equal(await page.locator("#app :is(a, button, summary)").first().getAttribute("id"), "skip-link");
    await page.press("#skip-link", "Enter");
    await page.waitForSelector(`${target}:focus`);
  }
});

test("a term has the same meaning in a lesson, a challenge, the essay and the legend, in each language", async () => {
  const page = await sharedPage(browser);
  const meaningOf = async (name) => {
    const term = page.locator(`.term[data-name="${name}"]`).first();
    await term.click();
    const meaning = await page.textContent("#term-meaning");
    await page.keyboard.press("Escape");
    assert.equal(await page.textContent("#term-meaning"), "");
    await term.press("Enter");
    assert.equal(await page.textContent("#term-meaning"), meaning);
    return meaning;
  };
  const meanings = new Set();
  for (const rest of ["essay/", "ringscope.html?essay", "?challenge=yesterdays-news", "?lesson=03-replication"]) {
    await page.goto(address(rest));
    meanings.add(await meaningOf("Replica"));
  }
  await fromMenu(page, "#open-help");
  meanings.add(await page.locator(".glossary div", { has: page.getByText("Replica", { exact: true }) }).textContent());
  assert.equal(meanings.size, 1, [...meanings].join("\n"));
  await open(page, "?lesson=03-replication&lang=de");
  assert.match(await meaningOf("Replikat"), /^Replikat.*Knoten/);

  await open(page, "?lang=en");
  const text = "# Own\nSource: a\n\nA quorum, a [majority](term:quorum), and no [ring](term:).\n\n```predict\nHow many?\nnumber: 3\nwhy: So.\n```\n";
  await page.setInputFiles("#choose-lesson", { name: "own.md", mimeType: "", buffer: Buffer.from(text) });
  await meaningOf("Quorum");
  assert.deepEqual(await page.locator(".term").allTextContents(), ["quorum", "majority"]);
  assert.deepEqual(page.complaints, []);
});

/** Opens a course page with a column of 700 pixels, and returns the frame of its element. */
async function embed(page, site, attributes) {
  const element = `<script src="ringscope/ring-scope.js"></script><ring-scope ${attributes} loading="eager"></ring-scope>`;
  await page.goto(await site.add("week.html", `<!doctype html><title>Week</title><div style="width:700px">${element}</div>`));
  return page.frameLocator("ring-scope iframe");
}

test("an embed has Full screen, Open in a new tab and Start again, and continues after a reload", async (context) => {
  const site = await startSite();
  context.after(site.close);
  const page = await newPage(browser, { home: site.url });
  let frame = await embed(page, site, 'lesson="05-stale-read"');
  await until(frame, "#goal-1.is-reached");
  await page.reload();
  await frame.locator("#goal-1.is-reached").waitFor();
  await frame.locator("#full-screen").click();
  await page.waitForFunction(() => document.fullscreenElement !== null);
  await frame.getByRole("button", { name: "Exit full screen" }).click();
  await page.waitForFunction(() => document.fullscreenElement === null);

  await frame.locator("#more > summary").click();
  const [tab] = await Promise.all([page.context().waitForEvent("page"), frame.getByRole("link", { name: "Open in a new tab" }).click()]);
  await tab.locator(".is-lesson #goal-1.is-reached").waitFor();
  assert.equal(await tab.locator("html[data-embed]").count(), 0);
  await tab.close();
  await frame.locator("#begin-again").click();
  await frame.locator("#lesson-step", { hasText: "Ann is about to change the gate" }).waitFor();

  frame = await embed(page, site, 'scenario="cluster nodes=4" show="faults"');
  await frame.locator("#fault-crash").click();
  await frame.locator(".ring .node-down").waitFor();
  await frame.locator("#more > summary").click();
  await frame.locator("#full-screen").waitFor();
  await frame.locator("#begin-again").click();
  await frame.locator(".ring .node-down").waitFor({ state: "detached" });
  assert.equal(await frame.locator(".ring [data-node]").count(), 4);
  assert.deepEqual(page.complaints, []);
});

test("where storage is blocked, the reader is told before the first answer or star", async (context) => {
  const blocked = await launchWithoutStorage();
  context.after(blocked.close);
  const page = await blocked.newPage();
  for (const rest of ["?challenge=yesterdays-news", "#panel=challenges", "#panel=course", "?lesson=05-stale-read&embed=true"]) {
    await open(page, rest);
    assert.match(await page.textContent("#unsaved"), /blocks storage here, so your progress is lost/);
  }
  assert.match(await page.getAttribute("#unsaved a", "href"), /\?lesson=05-stale-read$/);
  await until(page, "#goal-1.is-reached");
});

test("on a phone, all answers are above their button, and the menu of each node is in view", async () => {
  const page = await newPage(browser, { viewport: BETWEEN_BARS });
  await open(page, "?lesson=01-ring");
  await until(page, ".answer");
  await page.locator("#step-next").scrollIntoViewIfNeeded();
  await inView(page, ".answer:first-of-type", ".answer:last-of-type");
  await page.evaluate(() => scrollTo(0, 0));
  await page.click(".answer:first-of-type");
  await inView(page, "#step-next");
  await open(page, "?lesson=04-overlap");
  await until(page, ".turn.is-next");
  for (const node of await page.locator(".ring .node").all()) {
    await node.click();
    await inView(page, "#node-menu");
    await page.keyboard.press("Escape");
  }
});
