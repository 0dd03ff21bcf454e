// The opening: its stored picture must be what the page draws, it must move before the engine has loaded, and
// the engine must take over without a jump. See crates/page/src/session/opening.rs.
//
// `cargo xtask opening` takes the pictures again: look at the page before committing them.

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { browser } from "./suite.mjs";
import { NARROW, WIDE, address, newPage, ready, test } from "./support.mjs";
import { openPaused } from "./moments.mjs";
import { command, says } from "./page.mjs";

const FOLDER = new URL("../../www/opening/", import.meta.url);

test("the stored picture equals what the page draws", async () => {
  const drawn = (await recorded("wide", WIDE)) + (await recorded("narrow", NARROW));
  const file = new URL("picture.html", FOLDER);
  if (process.env.UPDATE_GOLDENFILES) await writeFile(file, drawn);
  const message = "the opening has changed: see the head of this file";
  assert.ok((await readFile(file, "utf8")) === drawn, message);
});

/** Returns the page at its first instant, and its changes at the later ones, as elements to inline. */
async function recorded(layout, viewport) {
  const messages = await readFile(new URL("messages.html", FOLDER), "utf8");
  const { instants } = JSON.parse(messages.replace(/<[^>]*>/g, ""));
  const page = await newPage(browser, { viewport });
  await withoutOpening(page);
  await openPaused(page);
  const pictures = [];
  let now = 0;
  for (const at of instants) {
    if (at > now) await command(page, `run ${at - now}us`);
    now = at;
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    pictures.push(await page.evaluate(picture));
  }
  const changes = instants.map((at, step) => ({
    at,
    parts: step === 0 ? [] : differences(pictures[step - 1], pictures[step]),
  }));
  await page.context().close();
  const lines = changes.filter(({ parts }) => parts.length > 0).map((change) => JSON.stringify(change));
  return (
    `<template id="opening-${layout}">${pictures[0].html}</template>\n` +
    `<script type="application/json" id="opening-changes-${layout}">[\n` +
    `${lines.join(",\n").replaceAll("<", "\\u003c")}\n]</script>\n`
  );
}

// Makes the page begin without the opening, at the start of virtual time.
async function withoutOpening(page) {
  await page.route(address(), async (route) => {
    const answer = await route.fetch();
    const body = (await answer.text()).replaceAll("opening-messages", "no-messages");
    await route.fulfill({ response: answer, body });
  });
}

// In the page: returns its header and its ring, without what needs the engine, and the other panes as empty
// frames. The result is a tree of plain objects, each with its HTML.
function picture() {
  const app = document.getElementById("app").cloneNode(true);
  const ring = app.querySelector(".ring");
  for (const pane of app.querySelector("main").children) {
    if (!pane.contains(ring)) pane.replaceChildren();
    // Only this test needs the command bar to be open.
    pane.classList.remove("has-drawer");
  }
  for (const over of app.querySelectorAll(".notices, .sheet")) over.replaceChildren();
  for (const it of app.querySelectorAll("button, details, select, input")) it.inert = true;
  for (const it of app.querySelectorAll("svg [role], svg [tabindex], svg[role]")) {
    for (const name of ["role", "tabindex", "aria-pressed"]) it.removeAttribute(name);
  }
  ring.querySelector(".ring-scene").setAttribute("role", "img");
  ring.querySelector("canvas").replaceWith();
  app.normalize();
  const tree = (node) => {
    if (node.nodeType !== Node.ELEMENT_NODE) return { text: node.nodeValue, html: node.nodeValue };
    // The order of attributes has no meaning, and is not always the same.
    const attributes = [...node.attributes].map(({ name, value }) => [name, value]).sort();
    for (const [name] of attributes) node.removeAttribute(name);
    // The opening applies styles by script, because a host's strict policy forbids them in HTML.
    for (const [name, value] of attributes) node.setAttribute(name === "style" ? "data-style" : name, value);
    const children = [...node.childNodes].map(tree);
    const start = JSON.stringify([node.tagName, attributes]);
    return { start, children, html: node.outerHTML };
  };
  const whole = tree(app);
  return { ...whole, html: app.innerHTML };
}

/** Returns what to replace in one tree to get the other: paths of child numbers, and HTML. */
function differences(old, now, way = []) {
  if (old.html === now.html) return [];
  const [were, are] = [old.children ?? [], now.children ?? []];
  const isSame = old.start !== undefined && old.start === now.start && are.length >= were.length;
  if (!isSame) return [[way, now.html]];
  return are.flatMap((child, at) =>
    at < were.length ? differences(were[at], child, [...way, at]) : [[[...way, at], child.html]],
  );
}

test("the first message moves while the engine is still loading", async () => {
  const page = await newPage(browser);
  await page.route(/\.wasm(\.gz)?$/, () => {});
  await page.goto(address(), { waitUntil: "commit" });
  const moved = await page.waitForFunction(() => document.querySelector(".opening-air path") !== null);
  assert.ok(moved);
  await says(page, /^Write coordinated by E: acknowledged by 0 of 2/);
  await says(page, /^Write succeeded \(.*\)\. 2 of 2 votes/);
  assert.equal(await page.locator("#loading-bar").count(), 1);
});

/** Holds back the engine's main file, until the returned function is called. */
async function holdEngine(page) {
  let deliver;
  const delivered = new Promise((resolve) => (deliver = resolve));
  await page.route(/_bg\.wasm(\.gz)?$/, async (route) => {
    await delivered;
    await route.continue();
  });
  return deliver;
}

test("the engine continues at the time that the opening animation has reached", async () => {
  for (const viewport of [WIDE, NARROW]) {
    const page = await newPage(browser, { viewport });
    const deliver = await holdEngine(page);
    await page.goto(address(), { waitUntil: "commit" });
    await says(page, /^Write coordinated by E: acknowledged by 1 of 2/);
    const before = await page.evaluate(ringAndTime);
    deliver();
    await ready(page);
    const now = await page.evaluate(ringAndTime);
    assert.ok(now.us >= before.us, `${now.us} < ${before.us}`);
    assert.ok(Math.hypot(now.left - before.left, now.top - before.top) < 1, JSON.stringify([before, now]));
    assert.ok(Math.abs(now.width - before.width) < 1, JSON.stringify([before, now]));
    await says(page, /^Write succeeded \(.*\)\. 2 of 2 votes/);
    assert.deepEqual(page.complaints, []);
  }
});

// In the page: returns the position of the ring, and the virtual time in microseconds.
function ringAndTime() {
  const { left, top, width } = document.querySelector(".ring").getBoundingClientRect();
  return { left, top, width, us: Number(document.documentElement.dataset.opening) };
}

test("the opening animation can be paused, and the engine then starts paused at the same time", async () => {
  const page = await newPage(browser);
  const deliver = await holdEngine(page);
  await page.goto(address(), { waitUntil: "commit" });
  await says(page, /^Write coordinated by E/);
  await page.click("#opening-play");
  const { us } = await page.evaluate(ringAndTime);
  deliver();
  await ready(page);
  await page.waitForTimeout(300);
  assert.equal(await page.locator("#play").getAttribute("aria-label"), "Play");
  assert.equal((await page.evaluate(ringAndTime)).us, us);
  await page.click("#play");
  await says(page, /^Write succeeded \(.*\)\. 2 of 2 votes/);
});

test("with reduced motion the opening animation moves in steps", async () => {
  const page = await newPage(browser, { reducedMotion: "reduce" });
  await page.route(/\.wasm(\.gz)?$/, () => {});
  await page.goto(address(), { waitUntil: "commit" });
  const seen = await page.evaluate(async () => {
    const pictures = new Set();
    const end = performance.now() + 2_000;
    while (performance.now() < end) {
      await new Promise(requestAnimationFrame);
      pictures.add(document.querySelector(".opening-air")?.innerHTML);
    }
    return pictures.size;
  });
  assert.ok(seen >= 2 && seen <= 5, `${seen} different pictures in 2 s`);
  await says(page, /^Write succeeded \(.*\)\. 2 of 2 votes/);
});

test("if the engine cannot run, the page explains why, and still shows the first write", async () => {
  const page = await newPage(browser);
  await page.addInitScript(() => {
    delete window.WebAssembly;
  });
  await page.goto(address());
  await page.waitForFunction(() => document.documentElement.dataset.failed === "true");
  assert.match(await page.locator("#loading-words").textContent(), /cannot run WebAssembly/);
  await says(page, /^Write succeeded \(.*\)\. 2 of 2 votes/);
});
