// Takes the manual's pictures by the steps that its guides describe: node pictures.mjs FOLDER [NAME...], started by
// `cargo xtask shots manual`.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { DynamoDB } from "@aws-sdk/client-dynamodb";
import UPNG from "upng-js";
import { run, settings } from "../clients/server.mjs";
import { fix, win } from "./game.mjs";
import { LAPTOP } from "./in-view.mjs";
import { chooseSpeed, commands, endsWith, findItems, openLoaded, rests, show } from "./page.mjs";
import { STATES } from "./shots.mjs";
import { closePages, fromXtask, launch, newPage, open, ready } from "./support.mjs";
import { STALE_READ } from "./why.mjs";
import { openView } from "./views.mjs";

const COLOURS = 256;
const VIEWS = ["movement", "load", "index", "history", "merkle", "versions", "consensus", "transaction", "regions", "gossip"];

const browser = await launch();
const scratch = mkdtempSync(join(tmpdir(), "ringscope-pictures-"));
const guide = (name) => readFileSync(new URL(`../../docs/${name}.md`, import.meta.url), "utf8");
const ringscope = (...words) => spawnSync(fromXtask("RINGSCOPE"), words, { cwd: scratch, encoding: "utf8" });
const servers = [];
const pageFile = () => join(fromXtask("RINGSCOPE_DIST"), "ringscope.html");
const visit = (viewport = LAPTOP, more = {}) => newPage(browser, { viewport, colorScheme: "light", ...more });

/** Returns a picture of an element or of the window, without a tooltip or a focus ring. */
async function shot(page, selector) {
  await page.mouse.move(0, 0);
  await page.evaluate(() => document.activeElement?.blur());
  return (selector ? page.locator(selector) : page).screenshot({ animations: "disabled" });
}

/** Starts `ringscope play` or `serve`, which runs until all pictures are taken. */
async function start(...words) {
  servers.push(await run(fromXtask("RINGSCOPE"), [...words, "--port=0", "--page", pageFile()]));
  return servers.at(-1);
}

async function click(page, ...names) {
  for (const name of names) {
    await page.getByRole("button", { name }).first().click();
    await rests(page);
  }
}

async function explore() {
  const page = await visit();
  await openLoaded(page, "#explore");
  return page;
}

async function attackYesterdaysNews() {
  const page = await visit();
  await open(page, "?challenge=yesterdays-news&speed=16");
  await win(page, "yesterdays-news");
  return page;
}

/** Lets `shake` find the bug of the developers' guide, and opens its recording. */
async function openBug() {
  const blocks = [...guide("for-developers").matchAll(/```(?:yaml|python)\n(.*?)```/gs)];
  ["template.yaml", "shop.py", "test_shop.py"].forEach((name, at) => writeFileSync(join(scratch, name), blocks[at][1]));
  ringscope("shake", "--tables", "template.yaml", "--", fromXtask("PYTHON"), "-m", "pytest");
  const server = await start("play", join(scratch, "ringscope-shake", "1.ringscope"));
  const page = await visit(LAPTOP, { home: server.endpoint });
  await page.goto(server.endpoint);
  await page.locator("#status", { hasText: "Response lost" }).waitFor();
  return page;
}

/** Hands in the homework of the lecturers' guide. `answer` is 1 for right answers, or 0, and `stars` are those of the challenge. */
async function handIn(home, student, answer, stars) {
  const page = await visit(LAPTOP, { home });
  await page.goto(home);
  await page.fill("#student", student);
  await page.click("#begin-homework");
  await page.click("#task-2");
  await page.locator(".answer").nth(answer).click();
  await page.click("#step-next");
  await page.click("#all-lessons");
  await page.click("#task-3");
  const [n, r, w] = (await page.getAttribute(".exercise", "data-line")).match(/\d/g).map(Number);
  await page.getByRole("button", { name: r + w <= n ? "Yes" : "No", exact: true }).click();
  for (const [at, number] of [n - r, n - w, n - w + answer].entries()) await page.locator(".exercise input").nth(at).fill(String(number));
  await page.click(".exercise [type=submit]");
  await page.click("#leave-exercise");
  if (stars > 0) {
    await page.click("#task-1");
    await win(page, "yesterdays-news");
    if (stars > 2) await fix(page, "yesterdays-news");
    await page.click("#all-challenges");
  }
  const [download] = await Promise.all([page.waitForEvent("download"), page.click("#save-submission")]);
  const file = join(scratch, `${student}.json`);
  await download.saveAs(file);
  return file;
}

const PICTURES = {
  async ring() {
    const page = await explore();
    await click(page, "Change the gate");
    await page.getByRole("button", { name: "Cause a stale read" }).click();
    await endsWith(page, /^Read succeeded/);
    return shot(page);
  },

  async why() {
    const page = await visit();
    await openLoaded(page, "");
    await commands(page, ...STALE_READ);
    await page.click("#close-drawer");
    await page.click("#why");
    await page.waitForSelector("#what-if[aria-busy=false]");
    return shot(page);
  },

  async traffic() {
    const page = await visit();
    await STATES.workload(page);
    return shot(page);
  },

  async index() {
    const page = await explore();
    await chooseSpeed(page, "max");
    await commands(page, "index Flights by-to to", "run 2s");
    await page.click("#close-drawer");
    await show(page, "item");
    await findItems(page, ["to", "=", "Lyon"]);
    await rests(page);
    return shot(page);
  },

  async recovery() {
    const page = await explore();
    await chooseSpeed(page, "max");
    await commands(page, "pitr Flights on", "run 2s", `put Flights 'Flight 47' '{"to":"Lyon","gate":0}'`, "run 1s", "delete Flights 'Flight 12'", "run 1s");
    await page.click("#close-drawer");
    await show(page, "backups");
    await page.click("#pitr-before");
    await page.click("#pitr-before");
    await page.click("#pitr-restore");
    await page.waitForSelector("#show-restored");
    await rests(page);
    return shot(page);
  },

  async views() {
    let images = "";
    for (const name of VIEWS) {
      const page = await visit({ width: 1600, height: 720 });
      await openView(page, name);
      images += `<img width="378" src="data:image/png;base64,${(await shot(page, `#view-${name}`)).toString("base64")}">`;
      await page.context().close();
    }
    const page = await visit({ width: 2100, height: 1000 });
    await page.setContent(`<main style="display: inline-grid; grid-template-columns: repeat(5, auto); gap: 32px; padding: 16px">${images}</main>`);
    return shot(page, "main");
  },

  async build() {
    const page = await visit();
    await STATES.build(page);
    return page.screenshot({ animations: "disabled" });
  },

  async "side-by-side"() {
    const page = await visit({ width: 1440, height: 900 });
    await STATES["side-by-side"](page);
    await page.locator("dialog input[type=range]").evaluate((slider) => {
      slider.value = 0.3 * slider.max;
      slider.dispatchEvent(new Event("input", { bubbles: true }));
    });
    return shot(page);
  },

  async live() {
    const server = await start("serve");
    const home = `${server.endpoint}/ringscope/`;
    const page = await visit(LAPTOP, { home });
    const shop = new DynamoDB({ ...settings(server.endpoint), maxAttempts: 1 });
    const order = (id) => shop.putItem({ TableName: "Orders", Item: { id: { S: id }, total: { N: "12" } } });
    await server.tell("table Orders id");
    await page.goto(home);
    await ready(page);
    await chooseSpeed(page, "max");
    await show(page, "lessons");
    for (const id of ["o-1041", "o-1042"]) await order(id);
    const replicas = (await server.tell("replicas Orders o-1043")).match(/^[A-Z](?= replica)/gm);
    await server.tell(`crash ${replicas.slice(1).join(" ")}`);
    await assert.rejects(order("o-1043"));
    await page.locator("#status", { hasText: "Write failed" }).waitFor();
    await rests(page);
    return shot(page);
  },

  async "student-door"() {
    const page = await visit(LAPTOP, { isNew: true });
    await STATES.door(page);
    for (const name of ["Crash a node", "Write an item"]) {
      await page.getByRole("button", { name }).click();
      await page.locator('.door[data-plays="false"]').waitFor();
    }
    await page.getByText("D misses the write").waitFor();
    return shot(page);
  },

  "student-stale": async () => shot(await attackYesterdaysNews()),

  async "student-fixed"() {
    const page = await attackYesterdaysNews();
    await fix(page, "yesterdays-news");
    return shot(page);
  },

  async "lecturer-present"() {
    const page = await visit();
    await open(page, "?lesson=05-stale-read&projector=true");
    await page.waitForSelector("#lesson-step");
    while (!(await page.locator("#goal-1.is-reached").isVisible())) {
      await page.keyboard.press("PageDown");
      await page.waitForTimeout(2_000);
    }
    await page.getByText("Skip animation").waitFor({ state: "hidden" });
    return shot(page);
  },

  async "lecturer-ring"() {
    const page = await visit();
    await openLoaded(page, "#panel=own-ring");
    await chooseSpeed(page, "max");
    await click(page, "Create ring");
    await page.fill("#own-position", "55");
    await page.click("#join-ring");
    await page.getByText("1 of 5 keys has moved").first().waitFor();
    await rests(page);
    return shot(page);
  },

  async practice() {
    const page = await visit();
    await open(page, `?practice=${encodeURIComponent("replicas positions=64 tokens='A:4 B:21,50 C:38' n=2 keys='12 30 40 57'")}`);
    for (const name of "BCCBCBAB") await page.locator(".exercise-keypad").getByRole("button", { name }).click();
    await page.getByRole("button", { name: "Check answer" }).click();
    await page.getByText("passes 0").waitFor();
    return shot(page);
  },

  async "lecturer-grades"() {
    writeFileSync(join(scratch, "two-down.md"), /````markdown\n(# Two replicas.*?)````/s.exec(guide("for-lecturers"))[1]);
    ringscope("assign", "yesterdays-news", "two-down.md", "--exercise", "quorums", "--title", "Week 3", "--page", pageFile(), "--html", "week-3.html");
    const home = pathToFileURL(join(scratch, "week-3.html")).href;
    const files = [await handIn(home, "Ada Byron", 1, 3), await handIn(home, "Ben Okafor", 0, 2), await handIn(home, "Chen Wei", 0, 0)];
    const page = await visit({ width: 1280, height: 1100 }, { home });
    await page.goto(home);
    await page.getByText("For lecturers: grade submissions").click();
    await page.setInputFiles("#choose-submissions", files);
    await page.getByText("Most frequent wrong answers").waitFor();
    return shot(page, "#panel-grade");
  },

  async "lecturer-exam"() {
    ringscope("assign", "--exercise", "replicas", "--exercise", "clocks", "--title", "Week 3", "--seed", "1", "--variants", "3", "--paper", "exam.html");
    const home = pathToFileURL(join(scratch, "exam.html")).href;
    const page = await visit({ width: 1480, height: 940 }, { home });
    await page.goto(home);
    const beside = "body { display: flex; align-items: start; gap: 16mm; width: 372mm } .sheet { margin: 8mm 0 } .sheet:not(:nth-child(3n + 1)) { display: none }";
    await page.addStyleTag({ content: beside });
    return page.screenshot();
  },

  "developer-fault": async () => shot(await openBug()),

  async "developer-retry"() {
    const page = await openBug();
    await click(page, "Go to end", "View");
    await page.locator(".time-pane").getByText("Item", { exact: true }).click();
    await page.waitForSelector("#view-item .figure-pill");
    return shot(page);
  },
};

const [folder, ...named] = process.argv.slice(2);
try {
  for (const name of named.length > 0 ? named : Object.keys(PICTURES)) {
    if (!(name in PICTURES)) throw new Error(`there is no picture ${name}: the pictures are ${Object.keys(PICTURES).join(", ")}`);
    const image = UPNG.decode(await PICTURES[name]());
    const file = join(folder, `${name}.png`);
    writeFileSync(file, Buffer.from(UPNG.encode(UPNG.toRGBA8(image), image.width, image.height, COLOURS)));
    console.log(file);
    await closePages();
  }
} finally {
  await Promise.all([browser.close(), ...servers.map((server) => server.end())]);
  rmSync(scratch, { recursive: true });
}
