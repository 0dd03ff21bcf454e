// Learn → Challenges: each is played to three stars by clicks, and some also by keyboard and on a phone.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { openLoaded } from "./page.mjs";
import { browser } from "./suite.mjs";
import { newPage, open, sharedPage, test } from "./support.mjs";

const file = (name) => readFileSync(new URL(`../../lessons/challenges/${name}`, import.meta.url), "utf8");
const NAMES = file("list.txt").match(/^[\w-]+(?=\.md)/gm);

const choice = (page, id) => page.locator(`[data-choice="${id}"]`).first();
const status = (page, text) => page.locator("#status b", { hasText: text }).waitFor();
const stars = (page, count) => page.locator(`.challenge .stars[aria-label^="${count} "]`).waitFor();
const click = (button) => button.click();

/** Makes the moves of a challenge's solution, and delivers the messages of each turn. */
async function win(page, name, use = click) {
  const moves = /```solution\n(.*)/.exec(file(`${name}.md`))[1].split(", ");
  let turn = 1;
  for (const move of moves) {
    for (; turn < Number.parseInt(move, 10); turn += 1) await use(choice(page, "next"));
    await use(choice(page, move));
  }
  await use(choice(page, "run"));
  await status(page, `Broken in ${moves.length} move`);
  await stars(page, 2);
}

async function fix(page, name, use = click) {
  const holds = file(`${name}.md`).match(/^(holds|fails)(?=:)/gm).indexOf("holds");
  await use(page.locator(".challenge-fix").nth(holds));
  await page.getByText("Survived 2,000 runs, and theory agrees").waitFor();
  await stars(page, 3);
}

/** Places a token: by a click on the band, or by the keys of its slider. */
async function placeToken(page, degrees, use) {
  if (use === click) {
    const { x, y, width } = await page.locator(".ring .band").boundingBox();
    const [angle, radius] = [(degrees * Math.PI) / 180, width / 2];
    return page.mouse.click(x + radius * (1 + Math.sin(angle)), y + radius * (1 - Math.cos(angle)));
  }
  const slider = page.locator("#challenge-token");
  const left = async () => degrees - Number(await slider.inputValue());
  while ((await left()) > 0) await slider.press((await left()) >= 36 ? "PageUp" : "ArrowRight");
}

/** Solves both tasks of a puzzle. A move such as "v2 A B" takes a click for each word. */
async function solve(page, name, use) {
  const solutions = [...file(`${name}.md`).matchAll(/```solution\n([^`]*?)\nwrong:/g)];
  for (const [task, [, moves]] of solutions.entries()) {
    if (task > 0) await use(choice(page, "second"));
    await page.locator("#challenge-task h4", { hasText: `Task ${task + 1}` }).waitFor();
    for (const [first, ...words] of moves.split(/, |\n/).map((move) => move.split(" "))) {
      if (first === "token") await placeToken(page, Number(words[0]), use);
      else if (/^[A-Z]$/.test(first)) await use(page.locator(`.ring [aria-label^="Node ${first}"]`));
      else if (words.length === 0) await use(choice(page, first));
      else for (const word of words) await use(choice(page, `${first} ${word}`));
    }
    await status(page, "Solved in par");
    await stars(page, 2 + task);
  }
}

async function play(page, name, use = click) {
  if (file(`${name}.md`).includes("```task")) return solve(page, name, use);
  await win(page, name, use);
  await fix(page, name, use);
}

// A puzzle, and a game with a fix.
const MAIN = ["find-the-replicas", "yesterdays-news"];

for (const [at, name] of NAMES.entries()) {
  const sized = at % 7 === 0 ? test : test.long;
  (MAIN.includes(name) ? test.main : sized)(`${name} is played to three stars`, async () => {
    const page = await sharedPage(browser);
    await open(page, `?challenge=${name}&speed=4`);
    await play(page, name);
    assert.deepEqual(page.complaints, []);
  });
}

test.long("two groups are played by keyboard at 390 px, and their stars are kept and exported", async () => {
  const page = await newPage(browser, { viewport: { width: 390, height: 844 } });
  const press = (button) => button.press("Enter");
  await open(page, `?challenge=${NAMES[0]}&speed=4`);
  for (const name of NAMES.slice(0, 9)) {
    await play(page, name, press);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
    await press(page.locator("#next-challenge"));
    await stars(page, 0);
  }
  await page.reload();
  await page.click("#all-challenges");
  await page.getByText(`27 of ${3 * NAMES.length} stars`).waitFor();
  const [download] = await Promise.all([page.waitForEvent("download"), page.click("#export-stars")]);
  assert.match(readFileSync(await download.path(), "utf8"), /^challenge,broken,par,fixed\nfind-the-replicas,1,1,1\n/);
});

test("a node has its moves in a menu on the ring, and Back returns to the player's own cluster", async () => {
  const page = await newPage(browser);
  await openLoaded(page, "?nodes=7");
  await page.click("#open-challenges");
  await page.click("#play-two-is-enough");
  await status(page, "Turn 1");
  const canvas = await page.locator(".ring-messages").elementHandle();
  await page.locator('.ring [aria-label^="Node C"]').click();
  await page.locator(".message-menu").waitFor();
  assert.ok(await canvas.evaluate((element) => element.isConnected), "the messages stay visible");
  await page.click('.message-menu [data-choice="1 crash C"]');
  await page.locator('.ring [aria-label^="Node C"][aria-label*=", down"]').waitFor();
  await choice(page, "run").click();
  await status(page, "Goal not reached");
  await page.goBack();
  await page.locator("#cluster-chip > summary", { hasText: "7 nodes" }).waitFor();
  await page.locator("#all-stars").waitFor();
  assert.deepEqual(page.complaints, []);
});

test("the attack on a fix can be watched, own settings are judged, and a shared solution wins no star", async () => {
  const page = await newPage(browser);
  await open(page, "?challenge=yesterdays-news&speed=4");
  await win(page, "yesterdays-news");
  await page.getByRole("button", { name: "(R = 2)" }).click();
  await page.click("#watch-attack");
  await status(page, "The fix does not hold");
  await stars(page, 2);
  await page.click("#own-fix summary");
  for (const [name, value] of Object.entries({ r: "2", w: "2", timestamps: "quorum" })) {
    await page.selectOption(`#fix-${name}`, value);
  }
  await page.click("#test-settings");
  await page.getByText("Too slow").waitFor();
  await page.selectOption("#fix-timestamps", "hlc");
  await page.click("#test-settings");
  await stars(page, 3);
  const { search } = new URL(await page.inputValue("#solution-link"));
  assert.equal(search, "?challenge=yesterdays-news&moves=2.delay.write.A.C");

  const reader = await newPage(browser);
  await open(reader, `${search}&lang=de`);
  await status(reader, "Geknackt in 1 Zug");
  assert.equal(await reader.textContent("#challenge-title"), "Nachricht von gestern");
  await stars(reader, 0);
  assert.deepEqual([...page.complaints, ...reader.complaints], []);
});

test("a lecturer's file opens with its text as text, or its mistake is named", async () => {
  const page = await sharedPage(browser);
  await open(page, "?challenge=unknown");
  await page.getByText("There is no challenge “unknown”.").waitFor();
  const choose = (right, other) => {
    const buffer = Buffer.from(file("one-copy.md").replace(right, other));
    return page.setInputFiles("#choose-challenge", { name: "own.md", mimeType: "text/markdown", buffer });
  };
  await choose("limit: 5", "limit: many");
  await page.getByText(/^line \d+: give a number/).waitFor();
  await choose("her thesis", "<b>her thesis</b>");
  await page.getByText("<b>her thesis</b>").waitFor();
  await win(page, "one-copy");
});

test("a dropped file opens, and the editor checks what it claims", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page, "");
  const text = file("yesterdays-news.md").replace("set: r=2 w=2", "set: w=2");
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], "own.md"));
    return transfer;
  }, text);
  for (const event of ["dragenter", "drop"]) await page.dispatchEvent("body", event, { dataTransfer });
  await choice(page, "next").click();
  await status(page, "Turn 2");
  await page.click("#edit-challenge");
  await page.getByText("✓ par 1: no shorter run wins").waitFor();
  await page.getByText(/^✗ Two replicas for both.*broken by/).waitFor();
  await page.click("#try-draft");
  await status(page, "Turn 1");
  assert.deepEqual(page.complaints, []);
});
