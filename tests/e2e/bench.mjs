// Figures that only a browser can give: node bench.mjs ROW..., started by `cargo xtask bench`.
// Prints one JSON line per row: row, value, unit, and the spread as [lowest, highest].

import { readdirSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { ROWS_OF_BUILD, timeAttack } from "./bench-build.mjs";
import { ROWS_OF_COURSES } from "./bench-course.mjs";
import { ROWS_OF_PRACTICE } from "./bench-practice.mjs";
import { ROWS_AT_FULL_SPEED } from "./bench-speed.mjs";
import { ROWS_OF_OWN_TABLE } from "./bench-table.mjs";
import { REPEATS, framesPerSecond, rowsOf, summary, watchTraffic } from "./measure.mjs";
import {
  PLACES,
  chooseSpeed,
  command,
  commands,
  inspect,
  loadAirports,
  newTable,
  newest,
  openDialog,
  openLoaded,
  rests,
  says,
  show,
  showAllEvents,
} from "./page.mjs";
import { PATIENCE, address, fromXtask, launch, newPage } from "./support.mjs";

const SLOW_REPEATS = 5;

// A lecturer's script. Its seven nodes tell its cluster from the default one.
const SCRIPT = `cluster nodes=7 vnodes=8 seed=3
table Cities id
put Cities rome '{"hills":7}'
get Cities rome`;

// The ways into the page. `rest` returns the end of the address. `shows` runs in the page, and returns the time once
// the entrance's own text or picture is there. `nodes` is the size of its cluster, or 0, and `use` clicks until the click's
// result is visible.
const ENTRANCES = {
  bare: { rest: () => "", shows: moves, nodes: 5, use: (page) => crashReplica(page, "#door-crash") },
  scenario: { rest: () => `?scenario=${encodeURIComponent(SCRIPT)}`, shows: showsScript, nodes: 7, use: crashReplica },
  run: { rest: linkToRun, shows: showsRun, nodes: 7, use: crashReplica },
  lesson: { rest: () => "?lesson=01-ring", shows: showsLesson, nodes: 5, use: runLessonCommand },
  challenge: { rest: () => "?challenge=find-the-replicas", shows: showsChallenge, nodes: 6, use: nameReplica },
  exercise: { rest: () => "?practice=replicas", shows: showsExercise, nodes: 0, use: showSolution },
};

// The measurement of each row, by the row's name.
const ROWS = {
  ...Object.assign(...Object.keys(ENTRANCES).map(rowsOfEntrance)),
  ...ROWS_OF_COURSES,
  ...ROWS_AT_FULL_SPEED,
  ...ROWS_OF_BUILD,
  ...ROWS_OF_PRACTICE,
  ...ROWS_OF_OWN_TABLE,

  // As for an entrance, until the first counterexample of level 1.
  "build.bytes": async () => {
    const sizes = await onSlowLine(async (page, address) => {
      await Promise.all([page.waitForEvent("worker"), page.goto(`${address}?build=disk`, { waitUntil: "commit" })]);
      return page.evaluate(kilobytesUntil, (await page.evaluate(timeAttack))[1]);
    });
    return summary(sizes, "kB");
  },

  // Quorum puts in the engine alone, compiled as for the page: see benches/browser.rs. The address is that of
  // a page with nothing else.
  "engine.put.wasm": async () => {
    const puts = 50_000;
    const browser = await launch();
    const page = await newPage(browser);
    await page.goto(address());
    await page.waitForFunction(() => window.engine !== undefined);
    const rates = [];
    for (let repeat = 0; repeat < REPEATS; repeat += 1) {
      const took = await page.evaluate((count) => {
        window.engine.prepare(count);
        const begin = performance.now();
        window.engine.run();
        return performance.now() - begin;
      }, puts);
      rates.push((puts * 1000) / took);
    }
    await browser.close();
    return summary(rates, "puts/s");
  },

  // All files for the first motion, each compressed as a static host would, without headers. The engine and
  // all modules are held back: a message that moves all the same proves that it needs no more.
  "page.bytes": async () => {
    const browser = await launch();
    const page = await newPage(browser, { isNew: true });
    const later = await filesOfEngine();
    const sizes = weigh(page);
    await page.route((url) => later.includes(url.href), () => {});
    await page.goto(address(), { waitUntil: "commit" });
    await page.waitForFunction(moves, null, { polling: "raf" });
    const value = sum(await sizes());
    await browser.close();
    return { value, unit: "kB" };
  },

  // All responses until each panel has been open, without the sample data.
  "page.total": async () => {
    const browser = await launch();
    const page = await newPage(browser);
    const sizes = weigh(page, (url) => !url.includes("/data/"));
    await openPanels(page);
    const value = sum(await sizes());
    await browser.close();
    return { value, unit: "kB" };
  },

  // All modules of the engine, as the page fetches them.
  "page.modules": () => ({ value: sizesOfModules().length, unit: "modules" }),
  "page.modules.bytes": () => ({ value: sum(sizesOfModules()), unit: "kB" }),

  // PutItem through the JavaScript API, one after the other: items of 100 bytes with distinct keys into five
  // nodes, as for engine.put.wasm, here with everything that a request involves. The inputs are created in
  // advance, because that is the caller's work.
  "page.put.rate": () => putsThroughApi({ puts: 50_000, record: false }),

  // The same in a cluster that records its run, as the page's does.
  "page.put.rate.recorded": () => putsThroughApi({ puts: 10_000, record: true }),

  // A snapshot of 100,000 items of 100 bytes of English-like text, with three replicas each: the time to take
  // it and to restore it, and its size in localStorage, at 15 bits per UTF-16 unit.
  "snapshot.save_ms": async () => summary((await snapshots()).save, "ms"),
  "snapshot.load_ms": async () => summary((await snapshots()).load, "ms"),
  "snapshot.units": async () => {
    const units = Math.ceil(((await snapshots()).bytes * 8) / 15);
    return { value: units, unit: "units" };
  },

  // From the start of the navigation until the page says that it can be used, with a fresh profile each time.
  "page.usable_ms": async () => {
    const times = [];
    for (let repeat = 0; repeat < REPEATS; repeat += 1) {
      const browser = await launch();
      times.push(await usableAfter(await newPage(browser, { isNew: true }), address()));
      await browser.close();
    }
    return summary(times, "ms");
  },

  // Script per frame, 95th percentile, while gossip between 100 nodes of 256 vnodes keeps more than 2,000
  // messages in flight, and one write is in progress.
  "draw.frame_ms": async () => {
    const browser = await launch();
    const page = await newPage(browser);
    await openLoaded(page);
    await command(page, "cluster nodes=100 vnodes=256 network=wan data=airports");
    await command(page, "set gossip=10ms anti_entropy=off");
    await command(page, "link latency=100ms");
    await page.locator("#gossip").evaluate((box) => box.click());
    await page.selectOption("#speed", "1×");
    const values = [];
    let fewest = Infinity;
    for (let repeat = 0; repeat < 3; repeat += 1) {
      await command(page, "run 400ms");
      await command(page, "put Airports SEA '{}'");
      await says(page, /Write coordinated by/);
      values.push(percentile(await scriptPerFrame(browser, page, 3000), 0.95));
      await page.click("#play");
      await command(page, "messages");
      fewest = Math.min(fewest, (await newest(page)).split("\n").length);
      await page.click("#play");
      await rests(page);
    }
    await browser.close();
    if (fewest < 2000) throw new Error(`only ${fewest} messages were in flight`);
    return summary(values, "ms");
  },

  // Frames per second while a write is followed.
  "page.frames": async () => {
    const browser = await launch();
    const page = await newPage(browser);
    await openLoaded(page);
    const rates = [];
    for (let repeat = 0; repeat < REPEATS; repeat += 1) {
      await command(page, `put Airports SEA '{"visit": ${repeat}}'`);
      rates.push(await page.evaluate(framesPerSecond, 1500));
      await rests(page);
    }
    await browser.close();
    return summary(rates, "frames/s");
  },

  // The same while ten nodes get 1,000 requests a second, and the cluster's time in percent of real time.
  ...rowsOf(traffic, { "page.frames.traffic": ["frames", "frames/s"], "page.traffic_pace": ["pace", "%"] }),

  // Frames per second during an import of 30,000 rows.
  "page.frames.import": async () => {
    const browser = await launch();
    const page = await newPage(browser);
    await beginImport(page, 30_000);
    const rates = [];
    while (await page.locator("#importing progress").isVisible()) {
      rates.push(await page.evaluate(framesPerSecond, 1000));
    }
    await browser.close();
    return summary(rates, "frames/s");
  },

  // From the first to the last of 50,000 rows of a file.
  "page.import_ms": async () => {
    const times = [];
    for (let repeat = 0; repeat < 3; repeat += 1) {
      const browser = await launch();
      const page = await newPage(browser);
      await beginImport(page, 50_000);
      const begin = performance.now();
      await page.locator("#importing progress").waitFor({ state: "detached" });
      times.push(performance.now() - begin);
      await browser.close();
    }
    return summary(times, "ms");
  },

  // From the click until all 3,376 airports are in a table with two indexes, while the picture runs.
  "page.airports_ms": async () => {
    const times = [];
    for (let repeat = 0; repeat < 3; repeat += 1) {
      const browser = await launch();
      const page = await newPage(browser, { sample: "whole" });
      await openLoaded(page);
      await newTable(page);
      await page.waitForSelector("#load");
      const begin = performance.now();
      await loadAirports(page);
      times.push(performance.now() - begin);
      await browser.close();
    }
    return summary(times, "ms");
  },

  // From the slider's input event until the components show another time, in a run of more than 100,000
  // events with the airports loaded. The jumps go back and forth over the whole run; the value is the slowest
  // one.
  "travel.jump_ms": async () => {
    const browser = await launch();
    const page = await newPage(browser, { sample: "whole" });
    await openLoaded(page);
    await loadAirports(page);
    for (let number = 0; number < 12; number += 1) {
      await commands(page, `put Airports DEN '{"visit": ${number}}'`);
      await command(page, "run 60s");
    }
    await show(page, "branches");
    const words = await page.locator(".branch.is-present").textContent();
    const events = Number(/events: ([\d,]+)/.exec(words)[1].replaceAll(",", ""));
    if (events < 100_000) throw new Error(`the run has only ${events} events`);
    const times = await page.evaluate(async () => {
      const bar = document.getElementById("scrubber");
      const times = [];
      for (let jump = 0; jump < 60; jump += 1) {
        bar.value = String((jump * 2_477) % 4_001);
        const begin = performance.now();
        bar.dispatchEvent(new InputEvent("input", { bubbles: true }));
        // The components are rendered before the next task.
        await new Promise((resolve) => setTimeout(resolve));
        times.push(performance.now() - begin);
      }
      return times;
    });
    await browser.close();
    const { value: median } = summary(times, "ms");
    const slowest = Math.max(...times);
    return { value: slowest, unit: "ms", spread: [median, slowest] };
  },

  // From a click on Why? until the steps are shown, for a stale read after more than 200,000 events.
  "why.explain_ms": () => timeWhy(["workload 20s rate=1000", "run 21s", ...STALE_READ], "#why-steps li"),

  // The same until all three rows of What if have their outcome. Each replays about 100 commands.
  "why.replays_ms": () => {
    const others = Array.from({ length: 96 }, (_, at) => `put Airports K${at} '{}'`);
    return timeWhy([...STALE_READ.slice(0, 2), ...others, ...STALE_READ.slice(2)], "#what-if[aria-busy=false]");
  },
};

const STALE_READ = ["split B", "put Airports SEA '{}' w=1 via=B", "heal", "get Airports SEA r=1 via=C"];

/** Runs commands on a ring where B and C store SEA. Then times clicks on Why? until an element is there. */
async function timeWhy(lines, selector) {
  const browser = await launch();
  const page = await newPage(browser);
  await openLoaded(page);
  await chooseSpeed(page, "max");
  await commands(page, "cluster nodes=3 anti_entropy=off handoff=off", "put Airports SEA '{\"old\":1}'", ...lines);
  const times = [];
  for (let click = 0; click < 6; click += 1) {
    await page.click("#close-drawer");
    const time = await page.evaluate(async (selector) => {
      const begin = performance.now();
      document.getElementById("why").click();
      while (!document.querySelector(selector)) await new Promise((resolve) => setTimeout(resolve));
      return performance.now() - begin;
    }, selector);
    times.push(time);
  }
  await browser.close();
  // The first click also fetches the code.
  return summary(times.slice(1), "ms");
}

/** Returns the three rows of an entrance, which share their visits. */
function rowsOfEntrance(name) {
  return rowsOf(() => visitsThrough(ENTRANCES[name]), {
    [`entrance.${name}.bytes`]: ["kilobytes", "kB"],
    [`entrance.${name}.usable_ms`]: ["usableMs", "ms"],
    [`entrance.${name}.first_ms`]: ["firstMs", "ms"],
  });
}

async function visitsThrough({ rest, shows, nodes, use }) {
  const end = await rest();
  return onSlowLine(async (page, address) => {
    // Noted inside the page, so that the time of our own question does not count.
    await page.addInitScript(`(function look() { (window.firstMs = (${shows})()) || requestAnimationFrame(look); })()`);
    await page.goto(address + end, { waitUntil: "commit" });
    const firstMs = await (await page.waitForFunction(() => window.firstMs)).jsonValue();
    await page.waitForFunction(
      (nodes) =>
        document.documentElement.dataset.ready === "true" &&
        (nodes === 0 || document.querySelectorAll('.ring [aria-label^="Node "]').length === nodes),
      nodes,
    );
    const usableMs = await use(page);
    return { firstMs, usableMs, kilobytes: await page.evaluate(kilobytesUntil, usableMs) };
  });
}

/** Returns the fragment of the link that the page offers for the run of the script. */
async function linkToRun() {
  const browser = await launch();
  const page = await newPage(browser);
  await openLoaded(page, `?scenario=${encodeURIComponent(SCRIPT)}`);
  await openDialog(page, "share");
  const link = await page.locator("#share-link").inputValue();
  await browser.close();
  return new URL(link).hash;
}

/** Waits until an element exists, and returns the page's time. Playwright's own waiting looks only twice a second. */
async function appears(page, selector) {
  const found = await page.waitForFunction((selector) => document.querySelector(selector) && performance.now(), selector);
  return found.jsonValue();
}

/** Clicks with the mouse, as soon as an element exists. */
async function clickSoon(page, selector) {
  await appears(page, selector);
  await page.locator(selector).first().click();
}

async function crashReplica(page, button = '.steps [data-step="c"]') {
  await clickSoon(page, button);
  return appears(page, ".ring [aria-label*=', down']");
}

async function runLessonCommand(page) {
  for (const step of [2, 3, 4]) {
    await clickSoon(page, "#step-next");
    await page.locator("#lesson-navigation", { hasText: `Step ${step} of` }).waitFor({ state: "attached" });
  }
  await clickSoon(page, ".answer input");
  await clickSoon(page, "#step-next:enabled");
  return appears(page, ".tries li:is(.is-going, .is-done)");
}

async function nameReplica(page) {
  await clickSoon(page, '.ring [data-node="2"]');
  return appears(page, ".walk-key");
}

async function showSolution(page) {
  await clickSoon(page, ".give-up");
  return appears(page, ".exercise-steps");
}

// In the page: returns the time if an exercise has its picture.
function showsExercise() {
  return document.querySelector(".exercise svg") !== null && performance.now();
}

// In the page: returns the time if a challenge has its text.
function showsChallenge() {
  return document.querySelector("#challenge-task") !== null && performance.now();
}

// In the page: returns the size of all responses that had ended at a time, as they were sent.
function kilobytesUntil(ms) {
  const entries = ["navigation", "resource"].flatMap((type) => performance.getEntriesByType(type));
  return entries.filter((entry) => entry.responseEnd <= ms).reduce((sum, entry) => sum + entry.transferSize, 0) / 1000;
}

// In the page, once per frame: these three return the time if their text has been painted, else false.
function showsScript() {
  const isPainted = performance.getEntriesByName("first-contentful-paint").length > 0;
  return isPainted && /nodes=7/.test(document.querySelector(".entrance-commands")?.innerText) && performance.now();
}

function showsRun() {
  const isPainted = performance.getEntriesByName("first-contentful-paint").length > 0;
  return isPainted && document.querySelector(".entrance .told") !== null && performance.now();
}

function showsLesson() {
  const isPainted = performance.getEntriesByName("first-contentful-paint").length > 0;
  return isPainted && /An airline has more flights/.test(document.querySelector(".lesson")?.innerText) && performance.now();
}

/** Starts to import a CSV file with this many rows, and waits until the first have been written. */
async function beginImport(page, count) {
  await openLoaded(page);
  await openDialog(page, "import");
  const rows = Array.from({ length: count }, (_, number) => `k${number},${number}\n`).join("");
  const buffer = Buffer.from(`id,n\n${rows}`);
  await page.setInputFiles("#choose-file", { name: "Rows.csv", mimeType: "text/csv", buffer });
  await page.click("#import-form button[type=submit]");
  await page.waitForFunction(() => document.querySelector("#importing progress")?.value > 0);
}

let measured;

/** Measures snapshots once, for all rows about them. */
async function snapshots() {
  measured ??= await measureSnapshots();
  return measured;
}

async function measureSnapshots() {
  const browser = await launch();
  const page = await newPage(browser);
  await page.goto(address());
  const figures = await page.evaluate(
    async ({ api, repeats }) => {
      const { Cluster } = await import(api);
      const cluster = await Cluster.new({ record: false });
      await cluster.send("CreateTable", {
        TableName: "Bench",
        BillingMode: "PAY_PER_REQUEST",
        AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
        KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
      });
      // Words are about as frequent as in English: the k-th most frequent one is 1/k as frequent as the
      // first.
      const words = (
        "the of and to in a is that for it as was with be by on not he i this are or his from at which but " +
        "have an had they you were their one all we can her has there been if more when will would who so no " +
        "said what up its about into than them only other new some time could these two may then do first any " +
        "my now such like our over man me even most made after also did many before must through back years " +
        "where much your way well down should because each just those people how too little state good very " +
        "make world still own see men work long get here between both life being under never day same another " +
        "know while last might us great old year off come since against go came right used take three states " +
        "himself few house use during without again place American around however home small found thought went " +
        "say part once general high upon school every does got united left number course war until always away " +
        "something fact though water less public put think almost hand enough far took head yet government"
      ).split(" ");
      let state = 1;
      const draw = () => {
        state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
        return state / 2 ** 32;
      };
      const word = () => words[Math.floor(words.length ** draw()) - 1];
      for (let number = 0; number < 100_000; number += 1) {
        let text = "";
        while (text.length < 86) text += `${word()} `;
        const id = String(number).padStart(8, "0");
        cluster.sendSync("PutItem", {
          TableName: "Bench",
          Item: { id: { S: id }, text: { S: text.slice(0, 86) } },
        });
      }
      await cluster.advance(2_000);
      const save = [];
      const load = [];
      let bytes;
      for (let repeat = 0; repeat < repeats; repeat += 1) {
        let begin = performance.now();
        bytes = cluster.snapshot();
        save.push(performance.now() - begin);
        begin = performance.now();
        cluster.restore(bytes);
        load.push(performance.now() - begin);
      }
      return { save, load, bytes: bytes.length };
    },
    { api: address("api/ringscope.js"), repeats: REPEATS },
  );
  await browser.close();
  return figures;
}

async function putsThroughApi({ puts, record }) {
  const browser = await launch();
  const page = await newPage(browser);
  await page.goto(address());
  const rates = [];
  for (let repeat = 0; repeat < REPEATS; repeat += 1) {
    const took = await page.evaluate(
      async ({ api, puts, record }) => {
        const { Cluster } = await import(api);
        const cluster = await Cluster.new({ record });
        await cluster.send("CreateTable", {
          TableName: "Bench",
          BillingMode: "PAY_PER_REQUEST",
          AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
          KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
        });
        const text = { S: "x".repeat(86) };
        const inputs = Array.from({ length: puts }, (_, number) => ({
          TableName: "Bench",
          Item: { id: { S: String(number).padStart(8, "0") }, text },
        }));
        const begin = performance.now();
        for (const input of inputs) cluster.sendSync("PutItem", input);
        const took = performance.now() - begin;
        cluster.free();
        return took;
      },
      { api: address("api/ringscope.js"), puts, record },
    );
    rates.push((puts * 1000) / took);
  }
  await browser.close();
  return summary(rates, "puts/s");
}

/** Returns the milliseconds of script in each frame: the frame's own callbacks and everything else. */
async function scriptPerFrame(browser, page, ms) {
  const categories = ["devtools.timeline", "v8.execute"];
  await browser.startTracing(page, { categories });
  await page.waitForTimeout(ms);
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString());
  const scripts = ["FireAnimationFrame", "FunctionCall", "RunMicrotasks", "TimerFire", "EventDispatch"];
  const runs = traceEvents.filter(({ name, ph }) => ph === "X" && scripts.includes(name));
  const frame = runs.find(({ name }) => name === "FireAnimationFrame");
  const own = runs.filter(({ pid, tid }) => pid === frame.pid && tid === frame.tid);
  own.sort((a, b) => a.ts - b.ts);
  const frames = [];
  let end = 0;
  for (const { name, ts, dur } of own) {
    if (name === "FireAnimationFrame") frames.push(0);
    // An event inside another one has been counted with it.
    if (frames.length > 0 && ts >= end) {
      frames[frames.length - 1] += dur / 1000;
      end = ts + dur;
    }
  }
  return frames;
}

function percentile(values, share) {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length * share)];
}

// Returns a function for the compressed size, in kB, of all responses from now on that `counts` accepts.
function weigh(page, counts = () => true) {
  const answers = [];
  page.on("response", (answer) => {
    if (answer.url().startsWith("http") && counts(answer.url())) answers.push(answer);
  });
  return async () => {
    const bodies = await Promise.all(answers.map((answer) => answer.body()));
    return bodies.map((body) => Math.round(gzipSync(body, { level: 9 }).length / 100) / 10);
  };
}

const sum = (sizes) => Math.round(sizes.reduce((sum, size) => sum + size, 0) * 10) / 10;

/** Returns the size of each compressed module of the engine, in kB. */
function sizesOfModules() {
  const dist = fromXtask("RINGSCOPE_DIST");
  return readdirSync(dist).filter((name) => /^ringscope-.*\.wasm\.xz$/.test(name)).map((name) => statSync(join(dist, name)).size / 1000);
}

// Returns the addresses of the page's modules, and of what is loaded early for them: the engine.
async function filesOfEngine() {
  const html = await (await fetch(address())).text();
  const elements = html.match(/<(script type="module"|link rel="(modulepreload|preload)")[^>]*>/g);
  return elements.map((element) => address(/(?:src|href)="([^"]+)"/.exec(element)[1]));
}

// Opens every panel once, and waits until they have loaded.
async function openPanels(page) {
  await openLoaded(page);
  for (const tab of Object.keys(PLACES)) await show(page, tab);
  await inspect(page);
  await openDialog(page, "share");
  await page.click("#close-dialog");
  await showAllEvents(page);
  await page.waitForLoadState("networkidle");
}

// Returns the milliseconds until the page says that it can be used. The time is noted inside the page, so
// that the time of our own question does not count.
async function usableAfter(page, address) {
  await page.addInitScript(() => {
    const note = () => {
      if (document.documentElement?.dataset.ready !== "true") return;
      window.usableAt ??= performance.now();
    };
    new MutationObserver(note).observe(document, { attributes: true, childList: true, subtree: true });
  });
  await page.goto(address);
  const usable = await page.waitForFunction(() => window.usableAt);
  return usable.jsonValue();
}

// Measures on a connection with 1.6 Mbit/s and a latency of 150 ms, from a host that compresses, with a fresh
// profile each time. Returns the results.
async function onSlowLine(measure) {
  const host = await compressing();
  const results = [];
  for (let repeat = 0; repeat < SLOW_REPEATS; repeat += 1) {
    const browser = await launch();
    const context = await browser.newContext({ serviceWorkers: "block" });
    const page = await context.newPage();
    page.setDefaultTimeout(PATIENCE);
    const line = await context.newCDPSession(page);
    await line.send("Network.enable");
    await line.send("Network.emulateNetworkConditions", {
      offline: false,
      latency: 150,
      downloadThroughput: 1_600_000 / 8,
      uploadThroughput: 750_000 / 8,
    });
    results.push(await measure(page, host.address));
    await browser.close();
  }
  host.close();
  return results;
}

/** Plays traffic with the place Load open. */
async function traffic() {
  const browser = await launch();
  const page = await newPage(browser);
  await openLoaded(page);
  await commands(page, "cluster nodes=10 placement=equal capacity=500");
  await page.click("#send-traffic");
  const intervals = await watchTraffic(page);
  await browser.close();
  return intervals;
}

// In the page, once per frame: returns when a message was first seen to have moved, in milliseconds since the
// navigation began; false until then.
function moves() {
  const air = document.querySelector(".opening-air")?.innerHTML;
  if (!air) return false;
  window.seenBefore ??= air;
  return air !== window.seenBefore && performance.now();
}

// Serves the page again, as a host that compresses.
async function compressing() {
  const kept = new Map();
  const fetched = async (path) => {
    const answer = await fetch(new URL(path, address()));
    const body = gzipSync(Buffer.from(await answer.arrayBuffer()), { level: 9 });
    return { status: answer.status, kind: answer.headers.get("content-type"), body };
  };
  const server = createServer(async (request, response) => {
    if (!kept.has(request.url)) kept.set(request.url, fetched(request.url));
    const { status, kind, body } = await kept.get(request.url);
    response.writeHead(status, { "content-type": kind, "content-encoding": "gzip" });
    response.end(body);
  });
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  const { pathname } = new URL(address());
  return {
    address: `http://127.0.0.1:${server.address().port}${pathname}`,
    close: () => server.close(),
  };
}

for (const row of process.argv.slice(2)) {
  if (!(row in ROWS)) {
    console.error(`no measurement for ${row} here; there is one for ${Object.keys(ROWS).join(", ")}`);
    process.exit(1);
  }
  console.log(JSON.stringify({ row, ...(await ROWS[row]()) }));
}
