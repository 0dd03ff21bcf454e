// Accessibility: what axe checks, in the main states, both themes and every panel; and what it cannot check
// of WCAG 2.2: size of targets, visible focus, zoom, narrow screens, reduced motion, forced colours. This
// includes every tab, the drawers and the dialogs.

import assert from "node:assert/strict";
import axe from "axe-core";
import { choice, choose, fix, win } from "./game.mjs";
import { STATES } from "./shots.mjs";
import { browser } from "./suite.mjs";
import { NARROW, newPage, open, test } from "./support.mjs";
import { PLACES, closeDialog, disclose, inspect, openCommands, openDialog, openLoaded, put, says, show } from "./page.mjs";

const CONTROLS =
  'a[href], button, input, select, textarea, summary, [role="button"], [role="tab"], [tabindex="0"]';

async function loaded(options) {
  const page = await newPage(browser, options);
  await openLoaded(page);
  return page;
}

/** Opens every tab in turn, then the drawers and the dialogs. */
async function inEveryPanel(page, look, hasDialogs = true) {
  for (const tab of Object.keys(PLACES)) {
    await show(page, tab);
    await look(tab);
  }
  await inspect(page);
  await look("inspector");
  await openCommands(page);
  await look("commands");
  for (const name of hasDialogs ? ["share", "import", "export", "help"] : []) {
    await openDialog(page, name);
    if (name === "share") await disclose(page, "share-more");
    await look(name);
  }
  await closeDialog(page);
}

/** Returns axe's findings, one line per element. */
async function findings(page) {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate(() =>
    window.axe.run({ resultTypes: ["violations"], rules: { "target-size": { enabled: true }, "label-content-name-mismatch": { enabled: true } } }),
  );
  const found = violations.flatMap(({ id, nodes }) => nodes.map((node) => ({ id, ...node })));
  return found.map((it) => `${it.id}: ${it.html.slice(0, 120)}: ${it.failureSummary}`);
}

/** Returns axe's findings in each theme, because reaching a state takes longer than checking it twice. */
async function findingsInBoth(page) {
  const found = [];
  for (const colorScheme of ["light", "dark"]) {
    await page.emulateMedia({ colorScheme });
    found.push(...(await findings(page)).map((finding) => `${colorScheme}: ${finding}`));
  }
  return found;
}

test.full("axe finds no problems at the door, which also fits 320 pixels", async () => {
  const page = await newPage(browser);
  await STATES.door(page);
  assert.deepEqual(await findingsInBoth(page), []);
  await page.setViewportSize({ width: 320, height: 640 });
  assert.deepEqual(await findings(page), []);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 320);
});

test.long("axe finds no problems in any panel", async () => {
  const page = await loaded();
  await inEveryPanel(page, async (panel) => {
    assert.deepEqual(await findingsInBoth(page), [], panel);
  });
});

test.long("axe finds no problems in homework and in the essay", async () => {
  const page = await loaded();
  const check = async (selector) => {
    await page.waitForSelector(selector);
    assert.deepEqual(await findingsInBoth(page), [], selector);
  };
  await page.click("#open-grade");
  const files = ["assignment.json", "submission.json", "link.txt"].map((name) => `tests/compatibility/homework-1/${name}`);
  await page.setInputFiles("#choose-submissions", files);
  await check("#grades");
  await page.click(".homework .back");
  await page.click("#open-assign");
  await page.setInputFiles("#add-task-files", "tests/compatibility/homework-1/quorum.md");
  await check("#try-assignment");
  await page.click("#try-assignment");
  await page.getByRole("button", { name: "Edit the assignment" }).click();
  await page.click("#try-assignment");
  await page.fill("#student", "Ada");
  await page.click("#begin-homework");
  await check("#task-1");
  await page.click("#task-1");
  await check("#lesson-step math");
  await page.goto(new URL("essay/#overlap", page.url()).href);
  await check("#repair .embedded");
});

for (const [sized, viewport] of [[test.full, NARROW], [test.long, { width: 1280, height: 720 }]]) {
  sized(`axe finds no problems in the challenges at ${viewport.width} px`, async () => {
    const page = await newPage(browser, { viewport, reducedMotion: "reduce" });
    const check = async (selector) => {
      await page.waitForSelector(selector);
      assert.deepEqual(await findingsInBoth(page), [], selector);
    };
    await open(page, "?challenge=yesterdays-news&speed=16");
    await choice(page, "next").click();
    await page.getByRole("button", { name: "write from A to C" }).click();
    await check(".message-menu");
    await choice(page, "restart").click();
    await win(page, "yesterdays-news");
    await fix(page, "yesterdays-news");
    await check("#challenge-reward");
    for (const name of ["two-leaders", "twenty-questions", "nine-replicas"]) {
      await page.click("#all-challenges");
      await choose(page, name);
      await check("#challenge-task");
    }
    await page.click("#all-challenges");
    await check(".challenge-map");
  });
}

for (const state of ["start", "failed", "stale", "split", "siblings", "snapshots", "full", "backups", "workload", "mistake", "tables", "lesson", "course", "writing"]) {
  test.long(`axe finds no problems when the page is ${state}`, async () => {
    const page = await newPage(browser);
    await STATES[state](page);
    assert.deepEqual(await findingsInBoth(page), []);
  });
}

test.full("axe finds no problems on a phone, and every button is large enough to touch", async () => {
  const page = await loaded({ viewport: NARROW, hasTouch: true });
  await inEveryPanel(page, async (panel) => {
    assert.deepEqual(await findings(page), [], panel);
    assert.deepEqual(await page.evaluate(small, CONTROLS), [], panel);
  });
});

// In the page: returns controls smaller than 24 × 24 pixels. A control with a label can be hit on the label
// too.
function small(controls) {
  const seen = [...document.querySelectorAll(controls)].filter((it) => it.checkVisibility());
  const sizes = seen.map((it) => {
    const boxes = [it, it.closest("label")].filter(Boolean).map((one) => one.getBoundingClientRect());
    const side = Math.max(...boxes.map(({ width, height }) => Math.min(width, height)));
    return { side, name: `${side.toFixed(1)} px: ${it.outerHTML.slice(0, 100)}` };
  });
  return sizes.filter(({ side }) => side > 1 && side < 23.99).map(({ name }) => name);
}

for (const [what, options] of [
  ["at 200% zoom", { viewport: { width: 640, height: 450 }, deviceScaleFactor: 2 }],
  ["on 320 pixels", { viewport: { width: 320, height: 640 }, deviceScaleFactor: 2 }],
]) {
  test(`${what} nothing scrolls sideways, and nothing is cut off`, async () => {
    const page = await loaded(options);
    await inEveryPanel(page, async (panel) => {
      assert.deepEqual(await page.evaluate(cutOff), [], panel);
    });
  });
}

// In the page: returns what extends beyond the right edge, except inside boxes that scroll themselves.
function cutOff() {
  const edge = document.documentElement.clientWidth;
  const scrolls = (it) => {
    for (let box = it.parentElement; box; box = box.parentElement) {
      if (/auto|scroll/.test(getComputedStyle(box).overflowX)) return true;
    }
    return false;
  };
  const isHtml = (it) => it instanceof HTMLElement && it.checkVisibility();
  const reaches = (it) => it.getBoundingClientRect().right > edge + 1;
  const beyond = [...document.body.querySelectorAll("*")].filter(
    (it) => isHtml(it) && reaches(it) && !scrolls(it),
  );
  const found = beyond.map((it) => it.outerHTML.slice(0, 100));
  const { scrollWidth } = document.documentElement;
  return scrollWidth > edge ? [`${scrollWidth} > ${edge}`, ...found] : found;
}

test.long("the focus is always visible, and never trapped", async () => {
  const page = await loaded();
  await inEveryPanel(page, async (panel) => {
    // A click beside a dialog would close it, and return the focus to its button.
    const isDialog = await page.locator("#dialog").isVisible();
    // Starts at the top of the page, where a click hits nothing.
    await page.evaluate(() => scrollTo(0, 0));
    await (isDialog ? page.focus("#close-dialog") : page.mouse.click(1, 1));
    const stops = [];
    for (;;) {
      await page.keyboard.press("Tab");
      const stop = await page.evaluate(focused);
      if (stop === null) break;
      assert.ok(stop.isShown, `${panel}: no sign of the focus on ${stop.name}`);
      assert.ok(stop.isInside, `${panel}: the focus is out of view on ${stop.name}`);
      stops.push(stop.name);
      assert.ok(stops.length < 200, `${panel}: no way out of ${stops.slice(-3).join(" ")}`);
    }
    assert.ok(stops.length > (isDialog ? 0 : 10), `${panel}: only ${stops.length} stops`);
  });
});

// In the page: returns what has the focus, and whether that is visible; null outside of the page's own
// elements.
function focused() {
  const it = document.activeElement;
  if (!it || it === document.body || it === document.documentElement) return null;
  const hasOutline = (one) => {
    const { outlineStyle, outlineWidth } = getComputedStyle(one);
    return outlineStyle !== "none" && parseFloat(outlineWidth) >= 2;
  };
  const strong = (one, property) =>
    parseFloat(getComputedStyle(one)[property]) >= 3 && getComputedStyle(one).opacity === "1";
  // Shapes have a halo or a thick rim instead. For a file field, the label has the outline; for code, the
  // editor's frame.
  const isShown =
    hasOutline(it) ||
    [...it.querySelectorAll('[class*="halo"], [class*="rim"]')].some((one) => strong(one, "strokeWidth")) ||
    [it.closest("label"), it.closest(".prism-code-editor")].some((around) => around !== null && hasOutline(around));
  const box = it.getBoundingClientRect();
  const isInside = box.bottom > 0 && box.top < innerHeight && box.right > 0 && box.left < innerWidth;
  return { isShown, isInside, name: it.outerHTML.slice(0, 100) };
}

test.long("with reduced motion messages move in steps", async () => {
  const pictures = async (reducedMotion) => {
    const page = await newPage(browser, { reducedMotion });
    await open(page);
    const count = await page.evaluate(countPictures, 2_000);
    const animated = await page.evaluate(() => document.getAnimations().length);
    await says(page, /^Write succeeded/);
    await page.context().close();
    return { count, animated };
  };
  const moving = await pictures("no-preference");
  const still = await pictures("reduce");
  assert.ok(moving.count > 15, `only ${moving.count} different pictures in motion`);
  assert.ok(still.count <= 4, `${still.count} different pictures in 2 s of reduced motion`);
  assert.equal(still.animated, 0);
});

// In the page: counts the different pictures that the canvas shows in a span of real time.
async function countPictures(milliseconds) {
  const seen = new Set();
  const end = performance.now() + milliseconds;
  while (performance.now() < end) {
    await new Promise(requestAnimationFrame);
    seen.add(document.querySelector("canvas.ring-messages").toDataURL());
  }
  return seen.size;
}

test.long("in forced colours no information depends on backgrounds or on the page's own colours", async () => {
  const page = await loaded({ forcedColors: "active" });
  await inEveryPanel(page, async (panel) => {
    assert.deepEqual(await findings(page), [], panel);
    const [chosen, other] = await page.evaluate(() =>
      ["true", "false"].map((selected) => {
        const tab = document.querySelector(`[role="tab"][aria-selected="${selected}"]`);
        return getComputedStyle(tab).outlineStyle;
      }),
    );
    assert.notEqual(chosen, other, `${panel}: the open tab looks like the others`);
  });
  await put(page);
  await says(page, /^Write succeeded/);
});

test("node colours contrast with the page, and letters with their nodes", async () => {
  for (const colorScheme of ["light", "dark"]) {
    const page = await newPage(browser, { colorScheme });
    await open(page);
    for (const { pair, contrast, least } of await page.evaluate(contrasts)) {
      assert.ok(contrast >= least, `${colorScheme}: ${pair} has ${contrast.toFixed(2)}`);
    }
    await page.context().close();
  }
});

// In the page: returns the contrasts of colours that axe does not check, because they are in pictures.
function contrasts() {
  const canvas = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true });
  const style = getComputedStyle(document.documentElement);
  const luminance = (name) => {
    canvas.fillStyle = style.getPropertyValue(name).trim();
    canvas.fillRect(0, 0, 1, 1);
    const [r, g, b] = [...canvas.getImageData(0, 0, 1, 1).data].map((level) => {
      const share = level / 255;
      return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
    });
    return 0.2126 * r + 0.7152 * g + 0.0722 * b;
  };
  const pair = (a, b, least) => {
    const [low, high] = [luminance(a), luminance(b)].sort((x, y) => x - y);
    return { pair: `${a} on ${b}`, contrast: (high + 0.05) / (low + 0.05), least };
  };
  const nodes = Array.from({ length: 8 }, (_, at) => `--node-${at}`);
  const states = ["--good", "--warn", "--bad", "--accent"];
  return [
    ...[...nodes, ...states, "--muted"].flatMap((text) => ["--bg", "--surface", "--on-fill"].map((ground) => pair(text, ground, 4.5))),
    ...states.flatMap((state) => [state, "--muted"].map((text) => pair(text, `${state}-soft`, 4.5))),
    ...["--edge", "--amber"].flatMap((shape) => ["--bg", "--surface"].map((ground) => pair(shape, ground, 3))),
  ];
}

test("a dialog returns the focus, and a menu closes when the focus leaves it", async () => {
  const page = await loaded();
  await page.press("#share", "Enter");
  await page.press("#close-dialog", "Escape");
  await page.waitForSelector("#share:focus");
  await page.press("#more > summary", "Enter");
  await page.waitForSelector("#more[open]");
  await page.keyboard.press("Shift+Tab");
  await page.waitForSelector("#more:not([open])");
});

test("single-key shortcuts can be switched off in Build, and stay off", async () => {
  const page = await newPage(browser);
  await open(page, "?build=disk");
  await page.click("#more > summary");
  await page.uncheck("#use-keys");
  await open(page);
  await page.keyboard.press("p");
  await openDialog(page, "help");
  assert.deepEqual([await page.isChecked("#use-keys"), await page.locator("html[data-projector]").count()], [false, 0]);
});
