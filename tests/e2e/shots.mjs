// Pictures of named states: node shots.mjs FOLDER [STATE...], started by `cargo xtask shots`.
// Each state is taken in every variant, as FOLDER/STATE-VARIANT.png.

import path from "node:path";
import { fileURLToPath } from "node:url";
import {
  chooseSpeed,
  command,
  commands,
  disclose,
  editItem,
  endsWith,
  findItems,
  indexed,
  inspect,
  newTable,
  openCommands,
  openDialog,
  openLoaded,
  owners,
  put,
  rests,
  says,
  show,
} from "./page.mjs";
import { film } from "./film.mjs";
import { until } from "./lesson.mjs";
import { MECHANISMS, openView } from "./views.mjs";
import { NARROW, WIDE, launch, newPage, open } from "./support.mjs";

// How to bring a fresh page to each state. The tests of accessibility use some of them too.
export const STATES = {
  door: async (page) => {
    await open(page, "#start");
    await page.locator('.door[data-plays="false"]').waitFor();
  },
  build: async (page) => {
    await open(page, "?build=versions");
    await page.click("#attack");
    await page.locator("#build-story button", { hasText: "The network delays" }).click();
    await page.locator(".build-chip", { hasText: "delayed" }).hover();
  },
  // The playground's first motion: a write on its way to its replicas.
  start: async (page) => {
    await open(page);
    await says(page, /^Write coordinated by/);
    await page.click("#play");
  },
  // At rest.
  loaded: openLoaded,
  item: async (page) => {
    await openLoaded(page);
    await put(page, { key: "SEA", item: '{"city": "Seattle"}' });
    await endsWith(page, /^Write succeeded/);
  },
  // A replica is down: W=3 fails.
  failed: async (page) => {
    await openLoaded(page);
    const [, second] = await owners(page, "DEN");
    await command(page, `crash ${second}`);
    await put(page, { item: '{"try": 3}', votes: "3" });
    await endsWith(page, /^Request failed after/);
  },
  // A replica that was down is back, and stale.
  stale: async (page) => {
    await openLoaded(page);
    const [first, second] = await owners(page, "DEN");
    await command(page, `crash ${second}`);
    await put(page, { item: '{"city": "Denver", "visits": 2}' });
    await endsWith(page, /^Write succeeded/);
    await command(page, `restart ${second}`);
    await command(page, "get Airports DEN r=3");
    await endsWith(page, /^Read succeeded/);
    await inspect(page);
  },
  // The panels.
  cluster: async (page) => {
    await openLoaded(page);
    await command(page, "crash C");
    await show(page, "nodes");
  },
  settings: async (page) => {
    await openLoaded(page);
    await show(page, "settings");
  },
  commands: async (page) => {
    await openLoaded(page);
    await command(page, "crash C");
    await command(page, "nodes");
    await openCommands(page);
  },
  code: async (page) => {
    await openLoaded(page);
    await show(page, "code");
  },
  inspect: async (page) => {
    await openLoaded(page);
    await page.locator('[aria-label^="Node B"]').first().click();
  },
  request: async (page) => {
    await openLoaded(page);
    await put(page, { item: '{"city": "Denver"}' });
    await endsWith(page, /^Write succeeded/);
    await page.click("#inspect-result");
  },
  message: async (page) => {
    await open(page);
    await says(page, /^Write coordinated by/);
    await page.click("#play");
    await show(page, "item");
    await page.click("#new-item");
    await page.click("#inspect-result");
    await page.getByText(/^Messages \(\d+\)/).click();
    await page.locator("#request-messages tr", { hasText: "in progress" }).locator(".link").first().click();
  },
  charts: async (page) => {
    await openLoaded(page);
    await page.getByRole("button", { name: "Cause a stale read" }).click();
    await endsWith(page, /^Read succeeded/);
    await show(page, "results");
  },
  ...Object.fromEntries(
    [1, 4, 64].map((vnodes) => [
      `explore-${vnodes}`,
      async (page) => {
        await openLoaded(page, "#explore");
        if (vnodes === 1) return;
        await commands(page, `vnodes ${vnodes}`, `put Flights 'Flight 47' '{"to":"Lyon","gate":13}'`);
        await page.click("#close-drawer");
      },
    ]),
  ),
  projector: async (page) => {
    await openLoaded(page);
    await page.dispatchEvent("#more-present", "click");
  },
  // A table as it was before two mistakes.
  backups: async (page) => {
    await openLoaded(page);
    await show(page, "backups");
    await page.click("#pitr-on");
    await command(page, "run 2s");
    await commands(page, `put Airports SEA '{"city": "Oops"}'`, "run 1s", "delete Airports JFK", "run 1s");
    await show(page, "backups");
    await page.click("#back-up");
    await rests(page);
    await page.click("#pitr-before");
    await page.click("#pitr-before");
  },
  snapshots: async (page) => {
    await openLoaded(page);
    await command(page, "snapshot 'before the crash'");
    await command(page, "crash C");
    await command(page, "snapshot 'C is down'");
    await command(page, "cluster nodes=12 vnodes=4 data=airports");
    await command(page, "pause F");
    await command(page, "snapshot 'one of twelve hangs'");
    await command(page, "snapshot needless");
    await command(page, "snapshots every=10s keep=3");
    await show(page, "snapshots");
    await page.getByRole("button", { name: "Restore before the crash" }).click();
    await page.getByRole("button", { name: "Delete needless" }).click();
    await page.locator("#take").evaluate((button) => button.scrollIntoView({ block: "center" }));
  },
  // The storage is full, and the page shows what would have to be deleted.
  full: async (page) => {
    await openLoaded(page);
    for (const name of ["monday", "tuesday"]) await command(page, `snapshot ${name}`);
    await page.evaluate(() => {
      for (let size = 1 << 22; size >= 1; size >>= 1) {
        try {
          for (let i = 0; ; i += 1) localStorage.setItem(`filler-${size}-${i}`, "x".repeat(size));
        } catch {
          // This size no longer fits: try the next smaller one.
        }
      }
    });
    await show(page, "snapshots");
    await page.fill("#snapshot-name", "wednesday");
    await page.click("#take");
    await page.waitForSelector("#storage-full");
  },
  // In the past of a run, and two branches beside each other.
  past: async (page) => {
    await openLoaded(page);
    await put(page, { item: '{"price": 1}' });
    await endsWith(page, /^Write succeeded/);
    for (let step = 0; step < 9; step += 1) await page.click("#back");
  },
  branches: async (page) => {
    await openLoaded(page);
    await command(page, "crash C");
    await put(page, { item: '{"price": 1}' });
    await endsWith(page, /^Write succeeded/);
    await command(page, "undo");
    await command(page, "undo");
    await put(page, { item: '{"price": 2}' });
    await endsWith(page, /^Write succeeded/);
    await command(page, "compare main b2");
    await show(page, "branches");
  },
  // A lesson whose first goal is reached.
  lesson: async (page) => {
    await open(page, "?lesson=05-stale-read");
    await until(page, "#goal-1.is-reached");
  },
  course: async (page) => {
    await open(page, "?lesson=01-ring");
    await until(page, ".lesson-end");
    await page.click("#all-lessons");
    await page.waitForSelector("#course-next");
  },
  writing: async (page) => {
    await openLoaded(page);
    await show(page, "lessons");
    await page.click("#write-lesson");
    await page.waitForSelector("#draft-state.good");
    await page.waitForSelector("#lesson-editor .prism-code-editor");
  },
  keys: async (page) => {
    await openLoaded(page);
    await openDialog(page, "help");
  },
  share: async (page) => {
    await openLoaded(page);
    await openDialog(page, "share");
  },
  import: async (page) => {
    await openLoaded(page);
    await openDialog(page, "import");
    const buffer = Buffer.from("id,n\na,1\nb,2\n");
    await page.setInputFiles("#choose-file", { name: "Things.csv", mimeType: "", buffer });
    await page.waitForSelector("#import-form");
  },
  export: async (page) => {
    await openLoaded(page);
    await openDialog(page, "export");
  },
  mistake: async (page) => {
    await openLoaded(page);
    await put(page, { item: '{"city": Denver}' });
  },
  // Failure and repair: a sloppy write with a hint, a network partition, a paused node, a wrong clock.
  sloppy: async (page) => {
    await openLoaded(page);
    const [first, second, third] = await owners(page, "DEN");
    const other = [..."ABCDE"].find((node) => ![first, second, third].includes(node));
    await command(page, "set quorum=sloppy");
    await command(page, `crash ${second}`);
    await command(page, `clock ${first} skew=5s`);
    await command(page, `slow ${other} 2ms`);
    await command(page, "run 10s");
    await command(page, `split ${[..."ABCDE"].findLast((node) => ![first, second, third].includes(node))}`);
    await put(page, { item: '{"city": "Denver", "sloppy": true}', votes: "3" });
    await endsWith(page, /^Write succeeded/);
  },
  // A write during a network partition: a message is lost on its way.
  split: async (page) => {
    await openLoaded(page);
    const [, second, third] = await owners(page, "DEN");
    await command(page, `split ${second} ${third}`);
    await chooseSpeed(page, "¼×");
    await put(page, { item: '{"city": "Denver", "split": true}' });
    await says(page, /acknowledged by 1 of 2/);
    await page.waitForTimeout(1500);
    await page.click("#play");
  },
  siblings: async (page) => {
    await openLoaded(page);
    await command(page, "table Carts id resolve=siblings");
    await command(page, "crash C");
    await command(page, "run 10s");
    await command(page, "put Carts c1 '{\"items\":[\"milk\"]}'");
    await commands(page, "client2: put Carts c1 '{\"items\":[\"bread\"]}'");
    await command(page, "get Carts c1");
    await endsWith(page, /^2 siblings/);
    await inspect(page);
  },
  siblingform: async (page) => {
    await openLoaded(page);
    await command(page, "table Carts id resolve=siblings");
    await editItem(page);
    await disclose(page, "item-options");
  },
  faults: async (page) => {
    await openLoaded(page);
    await command(page, "split A B from='C D'");
    await command(page, "link A E latency=50ms loss=10 oneway=true");
    await command(page, "pause E");
    await command(page, "wipe D");
    await command(page, "in 5s 'crash A'");
    await show(page, "faults");
  },
  // Automatic requests, most of them for one item, while one of its owners is down.
  workload: async (page) => {
    await openLoaded(page, "#explore");
    await page.click("#send-traffic");
    await page.getByRole("button", { name: "3 times" }).click();
    await page.waitForTimeout(6_000);
    await page.click("#traffic-rush");
    await page.waitForTimeout(12_000);
    await page.click("#play");
  },
  // Two configurations side by side, on slow disks.
  compare: async (page) => {
    await openLoaded(page, "#panel=compare");
    for (const column of [1, 2]) await page.selectOption(`#compare-network-${column}`, "lnkd-disk");
    await page.click("#compare-run");
    await page.locator("#compare-summary").waitFor();
  },
  "side-by-side": async (page) => {
    await openLoaded(page, "#panel=compare");
    await page.click("#both-protocols");
    await page.locator(".sides svg").first().waitFor();
  },
  // The choice of an anomaly, a run that was found, and a search in vain.
  find: async (page) => {
    await openLoaded(page, "#panel=find");
    await page.locator("#find-run").waitFor();
  },
  found: async (page) => {
    await openLoaded(page, "?r=1&w=1#panel=find-stale-read");
    await page.click("#find-run");
    await page.locator("#find-incident").waitFor();
  },
  notfound: async (page) => {
    await openLoaded(page, "#panel=find-stale-read");
    await page.click("#find-run");
    await page.locator("#find-tried").waitFor();
  },
  // A node is joining, and receives its items.
  joins: async (page) => {
    await openLoaded(page);
    await show(page, "nodes");
    await page.click("#add-node");
    await page.click("#do-change");
    await page.waitForFunction(() =>
      /: [1-9]\d* of/.test(document.querySelector(".elastic-now")?.textContent ?? ""),
    );
    await page.click("#play");
  },
  // A plan for removing a node: how much would move.
  leaves: async (page) => {
    await openLoaded(page);
    await page.locator('[aria-label^="Node B"]').first().click();
    await page.click("#remove-node");
  },
  // Requests to tables: a query by an index, and its response.
  tables: async (page) => {
    await openLoaded(page);
    await show(page, "item");
    await findItems(page, ["state", "=", "NY"], ["latitude", ">", "40"]);
    await rests(page);
  },
  // The form for a new table.
  newtable: async (page) => {
    await openLoaded(page);
    await newTable(page);
  },
  // An item, and the positions of its entries in indexes.
  entries: async (page) => {
    await openLoaded(page);
    await indexed(page);
    await command(page, "get Airports SEA");
    await endsWith(page, /^Read succeeded/);
    await inspect(page);
  },
  // Other clusters.
  three: async (page) => {
    await openLoaded(page);
    await command(page, "cluster nodes=3 vnodes=1 n=3 data=airports");
    await command(page, "get Airports SEA");
    await endsWith(page, /^Read succeeded/);
  },
  wan: async (page) => {
    await openLoaded(page);
    await command(page, "cluster nodes=12 vnodes=16 n=3 r=2 w=2 network=wan data=airports");
    await chooseSpeed(page, "1×");
    await command(page, "put Airports SEA '{}'");
    await says(page, /acknowledged by 1 of 2/);
    await page.click("#play");
  },
  many: async (page) => {
    await openLoaded(page);
    await command(page, "cluster nodes=100 vnodes=256 n=3 data=airports");
    await command(page, "get Airports SEA");
    await endsWith(page, /^Read succeeded/);
  },
  ...Object.fromEntries(Object.keys(MECHANISMS).map((name) => [`view-${name}`, (page) => openView(page, name)])),
};

// Playwright's context options.
const VARIANTS = {
  light: { viewport: WIDE, colorScheme: "light" },
  dark: { viewport: WIDE, colorScheme: "dark" },
  laptop: { viewport: { width: 1280, height: 720 }, colorScheme: "light" },
  tablet: { viewport: { width: 768, height: 1024 }, colorScheme: "light", hasTouch: true },
  narrow: { viewport: NARROW, colorScheme: "light", deviceScaleFactor: 2, hasTouch: true },
};

async function main([folder, ...named]) {
  if (named.join() === "film") {
    const browser = await launch();
    await film(browser, path.join(folder, "door.png"));
    await browser.close();
    return 0;
  }
  if (named.join() === "preview") {
    // The picture for links in chats, `www/preview.png`: the ring and the request, about twice as wide as high.
    const browser = await launch();
    const page = await newPage(browser, { viewport: { width: 1600, height: 720 }, colorScheme: "light" });
    await openLoaded(page);
    await page.click('.steps [data-step="w"]');
    await rests(page);
    const [status, places] = await Promise.all(["#status", "#place-learn"].map((it) => page.locator(it).boundingBox()));
    const clip = { x: 0, y: status.y - 10, width: Math.floor(places.x) - 2, height: 580 };
    await page.screenshot({ path: path.join(folder, "preview.png"), clip, animations: "disabled" });
    await browser.close();
    return 0;
  }
  const unknown = named.filter((state) => !(state in STATES));
  if (!folder || unknown.length > 0) {
    console.error(`unknown: ${unknown.join(", ")}; the states are ${Object.keys(STATES).join(", ")}`);
    return 1;
  }
  let failures = 0;
  const browser = await launch();
  for (const state of named.length > 0 ? named : Object.keys(STATES)) {
    for (const [variant, options] of Object.entries(VARIANTS)) {
      const page = await newPage(browser, options);
      const file = path.join(folder, `${state}-${variant}.png`);
      try {
        await STATES[state](page);
        await page.screenshot({ path: file, animations: "disabled" });
        console.log(file);
      } catch (error) {
        failures += 1;
        console.error(`${state}, ${variant}: ${error.message}`);
      }
      for (const complaint of page.complaints) {
        console.error(`${state}, ${variant}: ${complaint}`);
      }
      await page.context().close();
    }
  }
  await browser.close();
  return failures > 0 ? 1 : 0;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  process.exitCode = await main(process.argv.slice(2));
}
