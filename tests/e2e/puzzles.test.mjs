// Puzzles: each is won to three stars by clicks in its picture, and some also by keyboard on a phone.

import assert from "node:assert/strict";
import { CHALLENGES, click, file, node, press, stars, status } from "./game.mjs";
import { browser } from "./suite.mjs";
import { newPage, open, sharedPage, test } from "./support.mjs";

const NAMES = CHALLENGES.filter((name) => file(`${name}.md`).includes("```task"));
// The node in whose menu a move is, unless the move ends with it.
const LINK_ENDS = { bc: "C", bd: "B" };

// A click on the tree begins with the moves that open its parts.
const choice = (page, id) => page.locator(`[data-choice="${id}"], [data-choice$=", ${id}"]`).first();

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

/** Makes a move of a solution. One such as "v2 A B" takes a click for each counter. */
async function make(page, move, use = click) {
  const [first, ...words] = move.split(" ");
  if (first === "token") {
    await placeToken(page, Number(words[0]), use);
  } else if (/^v\d/.test(first)) {
    for (const word of words) await use(choice(page, `${first} ${word}`));
  } else if (first !== "open") {
    const subject = LINK_ENDS[move] ?? /\b[A-Z]$/.exec(move)?.[0];
    if (subject) await use(node(page, subject));
    if (subject !== move) await use(choice(page, move));
  }
}

async function solve(page, name, use) {
  await open(page, `?challenge=${name}&speed=16`);
  const solutions = [...file(`${name}.md`).matchAll(/```solution\n([^`]*?)\nwrong:/g)];
  for (const task of [0, 1]) {
    if (task > 0) await use(choice(page, "second"));
    await page.locator("#challenge-task", { hasText: `Task ${task + 1}` }).waitFor();
    for (const move of solutions[task][1].split(/, |\n/)) {
      await make(page, move, use);
      await choice(page, "skip-replay").waitFor({ state: "detached" });
    }
    await status(page, "Solved in par");
    await stars(page, 2 + task);
  }
  assert.deepEqual(page.complaints, []);
}

const SIZES = { "two-leaders": test.main, "find-the-replicas": test };

for (const name of NAMES) {
  (SIZES[name] ?? test.long)(`${name} is won to three stars`, async () => solve(await sharedPage(browser), name, click));
}

test.long("each kind of move is made by keyboard, at 390 px and with reduced motion", async () => {
  const page = await newPage(browser, { viewport: { width: 390, height: 844 }, reducedMotion: "reduce" });
  for (const name of ["two-leaders", "twenty-questions", "find-the-replicas", "one-in-few-out", "who-saw-what"]) {
    await solve(page, name, press);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  }
  await open(page, "?challenge=twenty-questions");
  await press(choice(page, "ask 2"));
  await page.locator(':focus[data-choice="open 3, ask 6"]').waitFor();
});

test("a move is played before its verdict, which names the missed goal, and can be skipped and replayed", async () => {
  const page = await sharedPage(browser);
  await open(page, "?challenge=no-leader&speed=0.25");
  await make(page, "crash C");
  await click(choice(page, "skip-replay"));
  await status(page, /The goal is “No write for 2000 ms”\. Longest pause: \d+ ms\./);
  await click(choice(page, "undo"));
  await make(page, "crash B");
  await status(page, "No heartbeats arrive");
  await stars(page, 0);
  await click(choice(page, "skip-replay"));
  await page.locator("#writes", { hasText: "Longest pause: 2041 ms" }).waitFor();
  await stars(page, 2);
  await click(choice(page, "play-again"));
  await status(page, "No heartbeats arrive");
  assert.deepEqual(page.complaints, []);
});

test("a shared solution names each move, and wins no star", async () => {
  const page = await sharedPage(browser);
  await open(page, "?challenge=two-leaders&moves=cut.B_via.B&speed=16");
  for (const words of ["Isolate B", "Read via B"]) {
    await status(page, `Next move: ${words}`);
    await click(choice(page, "next"));
  }
  await status(page, /Move 2 of 2: Read via B.*Play yourself/);
  await stars(page, 0);
});

test("a puzzle's ring has one tick for each node with a token, and none of its set-up", async () => {
  const page = await newPage(browser);
  await open(page, "?challenge=one-in-few-out");
  await page.getByText("F stores TUS (now stored by: D)").waitFor();
  const ticks = await page.locator(".ring-tokens path").evaluateAll((all) => all.map((it) => it.getAttribute("d").match(/M/g).length));
  assert.deepEqual(ticks, [1, 1, 1, 1, 1]);
});
