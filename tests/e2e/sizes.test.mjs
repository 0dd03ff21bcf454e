// In a window or frame of any size, each text and button can be reached, and the picture has its least size.

import assert from "node:assert/strict";
import { pressOnward } from "./lesson.mjs";
import { PLACES, openLoaded, show } from "./page.mjs";
import { browser } from "./suite.mjs";
import { newPage, open, test } from "./support.mjs";

/** Each size with the least diameter of the ring. The last two are a laptop at 200% and 400%. */
const SIZES = [
  [1920, 1080, 360],
  [1280, 720, 360],
  [900, 640, 280],
  [700, 800, 280],
  [390, 844, 190],
  [390, 664, 160],
  [683, 330, 160],
  [320, 256, 160],
];
/** That in a game, and beside a wide panel. */
const SMALLEST = 160;
const WIDE_TABS = ["code", "compare"];

// In the page: returns the texts and controls that a reader cannot scroll into view, and the panels that are squeezed.
function outOfReach() {
  const root = document.documentElement;
  const found = root.scrollWidth > root.clientWidth ? ["the page scrolls sideways"] : [];
  const isOnlyAloud = (it) => it !== null && (getComputedStyle(it).clipPath === "inset(50%)" || isOnlyAloud(it.parentElement));
  const isShown = (it) => it.checkVisibility({ visibilityProperty: true, opacityProperty: true }) && !isOnlyAloud(it);
  for (const area of [...document.querySelectorAll(".panel, .lesson")].filter(isShown)) {
    if (area.scrollHeight > area.clientHeight + 1 && area.clientHeight < 150) found.push(`${area.className} has ${area.clientHeight} px`);
  }
  const all = document.querySelectorAll("#app :is(h1, h3, h4, p, legend, label, a, button, select, summary):not(svg *, .ring-room *)");
  for (const element of [...all].filter((it) => isShown(it) && it.getClientRects()[0]?.height > 1)) {
    element.scrollIntoView({ block: "center", inline: "center" });
    const { left, top, width, height } = element.getClientRects()[0];
    const hit = document.elementFromPoint(left + width / 2, top + height / 2);
    let isReached = element.contains(hit) || (hit?.contains(element) && element.matches(":disabled"));
    // A script can scroll what a reader cannot.
    for (let area = element.parentElement; area; area = area.parentElement) {
      const { overflowX, overflowY } = getComputedStyle(area);
      isReached &&= !(overflowY === "hidden" && area.scrollTop > 1) && !(overflowX === "hidden" && area.scrollLeft > 1);
    }
    if (!isReached) found.push(`${element.outerHTML.slice(0, 100)} is below ${hit?.outerHTML.slice(0, 60)}`);
  }
  return found;
}

/** Returns the diameter of the ring, or else the shorter side of the view or stage that is shown in its place. */
const pictureSize = (page) =>
  page.evaluate(async () => {
    for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
    await Promise.allSettled(document.getAnimations().map((animation) => animation.finished));
    const picture = [".is-first", ".ring .band", ".ring-room:not([hidden])", ".time-pane"].map((it) => document.querySelector(it));
    const { width, height } = picture.find((it) => it?.checkVisibility()).getBoundingClientRect();
    return Math.round(Math.min(width, height));
  });

async function flaws(page, screen, least) {
  const size = least ? await pictureSize(page) : 0;
  const found = [...(size < least ? [`the picture has ${size} px`] : []), ...(await page.evaluate(outOfReach))];
  return found.map((flaw) => `${screen}: ${flaw}`);
}

for (const [width, height, least] of SIZES) {
  const sized = () => newPage(browser, { viewport: { width, height } });
  const embed = [900, 700].includes(width) ? "&embed=true" : "";

  test(`at ${width} × ${height}, each step of a lesson has its picture and all its text`, async () => {
    const [page, found] = [await sized(), []];
    for (const name of ["03-replication", "13-hot-keys"]) {
      await open(page, `?lesson=${name}${embed}`);
      await page.waitForSelector("#lesson-step");
      do if (!(await page.isVisible("[data-does=skip]"))) found.push(...(await flaws(page, name, least)));
      while (await page.evaluate(pressOnward));
    }
    assert.deepEqual([found, page.complaints], [[], []]);
  });

  test(`at ${width} × ${height}, so have the door, the course, the game and the playground`, async () => {
    const [page, found] = [await sized(), []];
    for (const [rest, content, least] of [
      [`?challenge=yesterdays-news${embed}`, ".challenge-steps", SMALLEST],
      [`?challenge=find-the-replicas${embed}`, "#score", SMALLEST],
      [`?challenge=one-in-few-out${embed}`, "#challenge-token", SMALLEST],
      [`?challenge=even-it-out${embed}`, ".puzzle-values", SMALLEST],
      [`?challenge=hot-key${embed}`, ".puzzle-values", SMALLEST],
      ["#panel=challenges", ".challenge-map li", 0],
      [`?chapter=repair${embed}`, ".chapter li", 0],
      ["?seed=1#start", "#door-play", 0],
    ]) {
      await open(page, rest);
      await page.waitForSelector(content, { state: "attached" });
      found.push(...(await flaws(page, rest, least)));
    }
    await openLoaded(page, `?seed=7${embed}`);
    for (const tab of Object.keys(PLACES)) {
      await show(page, tab);
      found.push(...(await flaws(page, tab, WIDE_TABS.includes(tab) ? SMALLEST : least)));
    }
    await openLoaded(page, `?name=explore${embed}#explore`);
    found.push(...(await flaws(page, "Explore", least)));
    assert.deepEqual([found, page.complaints], [[], []]);
  });
}
