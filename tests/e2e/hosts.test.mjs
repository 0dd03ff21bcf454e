// The page in every place where it may be put: unusual hosts, frames that forbid nearly everything, a disk,
// and no network at all. Each test has a small host of its own with that behaviour.

import assert from "node:assert/strict";
import { readFile, readdir } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { afterEach } from "node:test";
import { pathToFileURL } from "node:url";
import { crc32 } from "node:zlib";
import { newTable, openShareOptions, show } from "./page.mjs";
import { browser } from "./suite.mjs";
import { fromXtask, launchOwned, newPage, ready, test } from "./support.mjs";

const DIST = fromXtask("RINGSCOPE_DIST");

const TYPES = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".mjs": "text/javascript",
  ".css": "text/css",
  ".svg": "image/svg+xml",
  ".json": "application/json",
  ".wasm": "application/wasm",
};

const hosts = [];
afterEach(async () => {
  for (const { server } of hosts.splice(0)) {
    server.closeAllConnections();
    server.close();
  }
});

/**
 * A host of the built page. `headers` are sent with every response, `types` replaces the types of files, and
 * `files` are served in addition. With `known`, it serves only files with these endings. While `isDown`, it does not respond.
 */
async function host({ headers = {}, types = {}, files = {}, known } = {}) {
  const it = { files, isDown: false };
  it.server = createServer(async (request, response) => {
    if (it.isDown) return request.socket.destroy();
    const name = new URL(request.url, "http://host").pathname.replace(/\/$/, "/index.html").slice(1);
    if (known && !known.includes(extname(name))) return response.writeHead(404).end();
    const given = [request.url.slice(1), name].find((key) => key in it.files);
    const body = given ? it.files[given] : await readFile(join(DIST, name)).catch(() => null);
    const type = { ...TYPES, ...types }[extname(name)] ?? "text/plain";
    response.writeHead(body === null ? 404 : 200, { "content-type": type, ...headers }).end(body);
  });
  hosts.push(it);
  await new Promise((done) => it.server.listen(0, "127.0.0.1", done));
  it.address = `http://127.0.0.1:${it.server.address().port}/`;
  return it;
}

const course = (attributes) =>
  `<!doctype html><title>A course</title><link rel="icon" href="data:,">
  <iframe ${attributes} width="1400" height="880"></iframe>`;

/** Opens a page with a frame in it, and returns both. */
async function openFrame(address) {
  const page = await newPage(browser, { home: address });
  await page.goto(address + "course.html");
  return { page, frame: page.frames().find((it) => it !== page.mainFrame()) };
}

/** Opens a panel whose code is in a file of its own. */
async function opensFaults(page) {
  await show(page, "faults");
  await page.locator("#fault-node").waitFor();
}

/** Loads the sample data, which the page fetches only now. */
async function getsSample(page) {
  await newTable(page);
  await page.locator("#load").click();
  await page.locator(".sample", { hasText: "3,376" }).waitFor();
}

const built = (name) => readFile(join(DIST, name), "utf8");

const [, VERSION] = /VERSION = "(\w+)"/.exec(await built("sw.js"));

/** Returns the files in which a later version differs. Its page has the element `#later`. */
async function newVersion() {
  const later = "fedcba9876543210";
  const index = (await built("index.html")).replace(`version-${VERSION}`, `version-${later}`).replace(/<title>/, '<meta id="later">$&');
  const worker = (await built("sw.js")).replace(VERSION, later).replace(/"\.\/":\d+/, `"./":${crc32(index)}`);
  return { "index.html": index, "sw.js": worker };
}

/** Returns a page of another version: it names scripts and an engine that the host does not have. */
const pageOfOtherVersion = async () => (await built("index.html")).replace(/-[0-9a-f]{16}/g, "-0123456789abcdef");

/** Registers the worker, or looks for a newer one. Returns the state in which its installation ends. */
const install = (page) =>
  page.evaluate(async () => {
    const known = await navigator.serviceWorker.getRegistration();
    const registration = await (known?.update() ?? navigator.serviceWorker.register("sw.js"));
    const worker = registration.installing ?? registration.waiting ?? registration.active;
    while (worker.state === "installing") await new Promise((changed) => (worker.onstatechange = changed));
    return worker.state === "redundant" ? "failed" : "installed";
  });

const BLANK = '<!doctype html><title>Blank</title><link rel="icon" href="data:,">';

/** Opens an empty page of a host, which registers no worker by itself. */
async function openBlank(site) {
  site.files["blank.html"] = BLANK;
  const page = await newPage(browser, { home: site.address, serviceWorkers: "allow" });
  await page.goto(`${site.address}blank.html`);
  return page;
}

test.full("in a sandboxed frame the page works if its server allows such frames to load it", async () => {
  const files = { "course.html": course('sandbox="allow-scripts" src="./?theme=dark"') };
  const { address } = await host({ files, headers: { "access-control-allow-origin": "*" } });
  const { page, frame } = await openFrame(address);
  await ready(frame);
  await frame.waitForFunction(() => getComputedStyle(document.documentElement).colorScheme === "dark");
  await getsSample(frame);
  await show(frame, "snapshots");
  assert.match(await frame.locator("#storage-notice").textContent(), /cannot use browser storage/);
  assert.deepEqual(page.complaints, []);
});

test.full("in a sandboxed frame from any other server the page explains the problem, and links to the single-file page", async () => {
  const { address } = await host({ files: { "course.html": course('sandbox="allow-scripts" src="./"') } });
  const { page, frame } = await openFrame(address);
  const words = frame.locator("#loading-words[role=alert]");
  await words.waitFor();
  assert.match(await words.textContent(), /sandboxed.*Access-Control-Allow-Origin/);
  await words.locator("a").click();
  await frame.waitForURL(/ringscope\.html/);
  await ready(frame);
  // Browsers themselves complain about what they did not load before.
  page.complaints.length = 0;
  await getsSample(frame);
  assert.deepEqual(page.complaints, []);
});

test.full("opened from disk, the page links to the single-file page, which sends no requests", async () => {
  const home = pathToFileURL(DIST).href;
  const page = await newPage(browser, { home });
  await page.goto(`${home}/index.html?theme=dark`);
  await page.locator("#loading-words[role=alert] a").click();
  await page.waitForURL(/ringscope\.html\?theme=dark/);
  page.complaints.length = 0;
  const requests = [];
  page.on("request", (request) => requests.push(request.url()));
  await page.reload();
  await ready(page);
  await getsSample(page);
  await opensFaults(page);
  await page.goto(`${home}/ringscope.html?lang=de`);
  await ready(page);
  const others = requests.filter((url) => !/^data:|ringscope\.html/.test(url));
  assert.deepEqual([others, page.complaints], [[], []]);
});

test("everything works with the strictest Content-Security-Policy in the documentation", async () => {
  const manual = await readFile(new URL("../../docs/hosting.md", import.meta.url), "utf8");
  const [, policy] = /^Content-Security-Policy: (.*)$/m.exec(manual);
  assert.doesNotMatch(policy, /'unsafe-/);
  const { address } = await host({ headers: { "content-security-policy": policy } });
  const page = await newPage(browser, { home: address });
  await page.goto(address);
  await ready(page);
  await getsSample(page);
  // Nodes have their colours, and the picture can be saved, so the styles have been loaded.
  const colours = await page.evaluate(() => {
    return new Set([...document.querySelectorAll(".stems path")].map((stem) => getComputedStyle(stem).stroke)).size;
  });
  assert.ok(colours >= 5, `${colours} colours`);
  const download = page.waitForEvent("download");
  await openShareOptions(page);
  await page.locator("#save-png").click();
  assert.equal((await download).suggestedFilename(), "ringscope.png");
  assert.deepEqual(page.complaints, []);
  // Code runs only if the host allows it, and the panel says how.
  await show(page, "code");
  await page.locator("#code-run").click();
  await page.locator("#code-state", { hasText: "worker-src 'self' data:" }).waitFor();
});

test("the page works on a server without the MIME type of WebAssembly", async () => {
  const types = { ".wasm": "application/octet-stream" };
  const { address } = await host({ types, headers: { "x-content-type-options": "nosniff" } });
  const page = await newPage(browser, { home: address });
  await page.goto(address);
  await ready(page);
  await opensFaults(page);
  assert.deepEqual(page.complaints, []);
});

test("lessons, levels and German work on a host that serves only known types of files, as IIS does", async () => {
  const { address } = await host({ known: [".html", ".js", ".css", ".svg", ".png", ".json", ".txt", ".wasm"] });
  const page = await newPage(browser, { home: address });
  for (const [query, selector] of [["?lesson=05-stale-read", "#step-next"], ["?challenge=missing-eggs", ".stars"], ["?build=disk&lang=de", "#attack"]]) {
    await page.goto(address + query);
    await ready(page);
    await page.locator(`${selector}, [role=alert]:visible`).first().waitFor();
    assert.deepEqual(await page.locator("[role=alert]:visible").allTextContents(), [], query);
  }
  assert.doesNotMatch(await page.textContent("#attack"), /Attack my code/);
});

test("the page works on a host that refuses the compressed engine, and reports one that is cut off", async () => {
  const page = await newPage(browser);
  await page.route(/\.xz$/, (route) => route.fulfill({ status: 404 }));
  await page.goto(fromXtask("RINGSCOPE_URL"));
  await ready(page);
  await opensFaults(page);
  await page.route(/\.xz$/, async (route) => route.fulfill({ body: (await (await route.fetch()).body()).subarray(0, 100_000) }));
  await page.reload();
  await page.locator("#loading-words", { hasText: "could not be loaded" }).waitFor();
});

test.full("embedded in another site, the page explains that its snapshots are stored separately", async () => {
  const { address } = await host();
  const files = { "course.html": course(`src="${address}"`) };
  const other = (await host({ files })).address.replace("127.0.0.1", "localhost");
  // In a private window, the page would have no storage at all.
  const context = await launchOwned({ cookie_controls_mode: 0 });
  try {
    const page = await context.newPage();
    await page.goto(`${other}course.html`);
    const frame = page.frameLocator("iframe");
    await frame.locator("#place-history").click({ timeout: 120_000 });
    await frame.locator("#tab-snapshots").click();
    assert.match(await frame.locator("#storage-notice").textContent(), /another site/);
  } finally {
    await context.close();
  }
});

test.long("after one visit the page works offline, and a new version waits until the user accepts it", async () => {
  const site = await host();
  const page = await newPage(browser, { home: site.address, serviceWorkers: "allow" });
  await page.goto(site.address);
  await ready(page);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => true));
  site.isDown = true;
  await page.goto(`${site.address}?theme=dark`);
  await ready(page);
  await getsSample(page);
  await opensFaults(page);
  assert.deepEqual(page.complaints, []);

  Object.assign(site.files, await newVersion());
  site.isDown = false;
  await page.reload();
  await ready(page);
  await page.locator("#new-version").waitFor();
  assert.equal(await page.locator("#later").count(), 0, "the new version is not loaded by itself");
  await page.locator("#new-version button", { hasText: "Update" }).click();
  await page.waitForFunction(() => document.getElementById("later"));
  await ready(page);
  assert.equal(await page.evaluate(async () => (await caches.keys()).length), 1, "the old version's cache is deleted");

  // A picture of the manual is stored once it has been shown.
  const fetchesPicture = () => page.evaluate(() => fetch("manual/ring.png").then((it) => it.ok));
  assert.ok(await fetchesPicture());
  site.isDown = true;
  assert.ok(await fetchesPicture());
});

test.full("after a visit of the door alone, the door and the essay work offline", async () => {
  const site = await host();
  const page = await newPage(browser, { home: site.address, serviceWorkers: "allow", isNew: true });
  await page.goto(site.address);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => true));
  site.isDown = true;
  await page.reload();
  await ready(page);
  await page.click("#door-read");
  await page.locator("#one .embedded").waitFor();
  assert.deepEqual(page.complaints, []);
});

test("the service worker stores nothing while the host sends a file of another version", async () => {
  const site = await host();
  const page = await openBlank(site);
  for (const stale of [{ "index.html": await pageOfOtherVersion() }, { "lessons/01-ring.txt": "# An older lesson" }]) {
    site.files = stale;
    assert.equal(await install(page), "failed");
    assert.deepEqual(await page.evaluate(() => caches.keys()), []);
  }
  site.files = {};
  assert.equal(await install(page), "installed");
  const stored = await page.evaluate(async () => {
    const cache = await caches.open((await caches.keys())[0]);
    return (await cache.keys()).map(({ url }) => url);
  });
  assert.ok(stored.some((url) => url.endsWith("_bg.wasm.xz")));
  assert.deepEqual(stored.filter((url) => url.endsWith(".wasm")), [], "only the compressed copies are stored");
});

test("the service worker gets past an old index.html in a CDN", async () => {
  const files = { "index.html": await pageOfOtherVersion(), [`?version=${VERSION}`]: await built("index.html") };
  const site = await host({ files });
  const page = await openBlank(site);
  assert.equal(await install(page), "installed");
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => true));
  site.isDown = true;
  await page.goto(site.address);
  await ready(page);
});

/** Stores this version, deploys a later one with some changed files, and accepts it. */
async function updated(site, changes) {
  const page = await openBlank(site);
  await install(page);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => true));
  const files = await newVersion();
  Object.assign(site.files, files, changes(files));
  await page.goto(site.address);
  await ready(page);
  assert.equal(await page.locator("#later").count(), 0);
  assert.equal(await install(page), "installed");
  await page.locator("#new-version button", { hasText: "Update" }).click();
  await page.locator("#later").waitFor({ state: "attached" });
  await ready(page);
  return page;
}

test("behind a host that has begun to change HTML, a visitor gets the next version, and it works offline", async () => {
  const site = await host();
  const page = await updated(site, (files) => ({ "index.html": files["index.html"].replace("</body>", "<script>window.counted = 1</script>$&") }));
  site.isDown = true;
  await page.reload();
  await ready(page);
  assert.deepEqual([await page.locator("#later").count(), await page.evaluate(() => window.counted)], [1, 1]);
});

test("behind a host that changes another file, a visitor gets the next version, which is stored once it can be", async () => {
  const site = await host();
  const page = await updated(site, () => ({ "ring-scope.js": "// minified" }));
  const isStored = () => page.evaluate(async () => Boolean(await caches.match("./")));
  assert.equal(await isStored(), false);
  delete site.files["ring-scope.js"];
  await page.reload();
  for (let tries = 0; tries < 600 && !(await isStored()); tries += 1) await page.waitForTimeout(200);
  assert.ok(await isStored());
});

test("a tab never gets the judge of a later version, and offers that version instead", async () => {
  const site = await host();
  const page = await newPage(browser, { home: site.address });
  await page.goto(site.address);
  await ready(page);
  const names = await readdir(DIST, { recursive: true });
  assert.deepEqual(names.filter((name) => /^(judge|quickjs|editor|worker|judge\/worker|sdk\/code)\./.test(name)), []);
  Object.assign(site.files, await newVersion(), Object.fromEntries(names.filter((name) => name.includes(VERSION)).map((name) => [name, null])));
  await page.evaluate(() => (location.hash = "#panel=code"));
  await page.locator("#code-run").click();
  await page.locator("#new-version").waitFor();
});

test("in Safari, a frame of another site warns before homework or a program depends on its storage", async () => {
  const assignment = { kind: "ringscope-assignment", format: 1, content: { title: "Week 1", tasks: [{ name: "ring", text: await built("lessons/01-ring.txt") }] } };
  const { address } = await host({ files: { "week.json": JSON.stringify(assignment) } });
  const pages = ["?build=disk", "?assignment=week.json"].map((query, at) => [`${at}.html`, course(`src="${address}${query}"`), query]);
  const other = (await host({ files: Object.fromEntries(pages) })).address.replace("127.0.0.1", "localhost");
  const context = await launchOwned({ cookie_controls_mode: 0 });
  try {
    await context.addInitScript(() => Object.defineProperty(navigator, "userAgent", { value: "AppleWebKit/605.1.15 Version/18.0 Safari/605.1.15" }));
    const page = await context.newPage();
    for (const [name, , query] of pages) {
      await page.goto(other + name);
      const href = await page.frameLocator("iframe").locator("#forgotten a").getAttribute("href", { timeout: 120_000 });
      assert.ok(href.startsWith(address + query), href);
    }
    await page.goto(`${address}?assignment=week.json`);
    await page.locator("#student").waitFor({ timeout: 120_000 });
    assert.equal(await page.locator("#forgotten").count(), 0);
  } finally {
    await context.close();
  }
});

test("the first work that is stored asks the browser to keep it, but Firefox's prompt waits for a later visit", async () => {
  const { address } = await host();
  const page = await newPage(browser, { home: address });
  await page.addInitScript(() => {
    window.asked = 0;
    navigator.storage.persist = async () => (window.asked += 1);
    if (sessionStorage.isFirefox) Object.defineProperty(navigator, "userAgent", { value: "Gecko/20100101 Firefox/140.0" });
  });
  let edits = 0;
  const asksAfterEdit = async (before = () => {}) => {
    await page.evaluate(before);
    await page.goto(`${address}?build=disk`);
    // The editor replaces the plain text area, and "Saved" is still shown from the visit before.
    await page.locator(".prism-code-editor #build-code").focus();
    const edit = `// edit ${(edits += 1)} `;
    await page.keyboard.insertText(edit);
    await page.waitForFunction((edit) => Object.values(localStorage).some((text) => text.includes(edit)), edit);
    return page.evaluate(() => window.asked);
  };
  assert.equal(await asksAfterEdit(), 1);
  assert.equal(await asksAfterEdit(() => (sessionStorage.isFirefox = "yes")), 0);
  assert.equal(await asksAfterEdit(() => (localStorage["ringscope/stored-since"] -= 86_400_000)), 1);
  assert.equal(await asksAfterEdit(), 0);
});

test("a browser whose service worker has stored a broken page recovers by itself", async () => {
  // A worker that stores whatever the host sends.
  const careless = `
    const cacheName = "ringscope " + registration.scope + " old";
    oninstall = (event) => event.waitUntil(caches.open(cacheName).then((cache) => cache.add("./")));
    onfetch = (event) => event.respondWith(caches.match(event.request, { cacheName }).then((it) => it ?? fetch(event.request)));`;
  const site = await host({ files: { "index.html": await pageOfOtherVersion(), "sw.js": careless } });
  const page = await openBlank(site);
  await install(page);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => true));
  await page.goto(site.address);
  assert.ok(page.complaints.length > 0, "the stored page is broken");
  await page.evaluate(() => {
    navigator.serviceWorker.oncontrollerchange = () => (window.isReplaced = true);
  });
  site.files = {};
  await install(page);
  await page.waitForFunction(() => window.isReplaced);
  await page.reload();
  await ready(page);
});

test("the service worker is registered only when the page has loaded its parts", async () => {
  const site = await host();
  const page = await newPage(browser, { home: site.address, serviceWorkers: "allow" });
  await page.addInitScript(() => {
    const register = navigator.serviceWorker.register.bind(navigator.serviceWorker);
    navigator.serviceWorker.register = (script) => {
      window.partsAtRegistration = document.documentElement.dataset.parts ?? "none";
      return register(script);
    };
  });
  await page.goto(site.address);
  assert.equal(await (await page.waitForFunction(() => window.partsAtRegistration)).jsonValue(), "loaded");
});

for (const [where, attributes] of [["a tab"], ["a frame", 'src="./"'], ["a sandboxed frame", 'sandbox="allow-scripts" src="./"']]) {
  test(`${where} whose part fails offers to reload, but only after a deployment`, async () => {
    const site = await host({ files: { "course.html": course(attributes) }, headers: { "access-control-allow-origin": "*" } });
    const page = await newPage(browser, { home: site.address });
    await page.goto(site.address + (attributes ? "course.html" : ""));
    const frame = page.frames().at(-1);
    await ready(frame);
    const failPart = async () => {
      const checked = page.waitForEvent("requestfinished", (request) => request.url() === site.address);
      await frame.evaluate(() => dispatchEvent(new Event("part-failed")));
      await checked;
    };
    await frame.evaluate(() => {
      window.offers = 0;
      addEventListener("new-version", () => (window.offers += 1));
    });
    await failPart();
    site.files["index.html"] = await pageOfOtherVersion();
    await failPart();
    await frame.locator("#new-version").waitFor();
    assert.equal(await frame.evaluate(() => window.offers), 1);

    Object.assign(site.files, await newVersion());
    await frame.locator("#new-version button", { hasText: "Update" }).click();
    await frame.waitForFunction(() => document.getElementById("later"));
    await ready(frame);
  });
}

test("a browser that is too old is told which versions work", async () => {
  const manual = await readFile(new URL("../../docs/hosting.md", import.meta.url), "utf8");
  const [, browsers] = /^The page needs at least (.*?)\. /m.exec(manual);
  const site = await host();
  const page = await newPage(browser, { home: site.address });
  await page.goto(site.address);
  assert.equal(await page.locator(".too-old").count(), 0);
  await page.addInitScript(() => {
    const supports = CSS.supports;
    CSS.supports = (...query) => !query.join().includes(sessionStorage.missing) && supports(...query);
  });
  // What Chrome 124, Firefox 120 and Safari 17.1 lack.
  for (const missing of ["round(", ":has(", "linear("]) {
    await page.evaluate((missing) => (sessionStorage.missing = missing), missing);
    await page.reload();
    await ready(page);
    assert.deepEqual(await page.locator(".too-old").allTextContents(), [`This browser is too old for Ringscope, which needs at least ${browsers}.`]);
  }
  await page.goto(`${site.address}?lang=de`);
  assert.match(await page.locator(".too-old").textContent(), /zu alt.*Firefox \d+ oder Safari/);
});

test.full("a page from a temporary server removes the service worker at its address", async () => {
  const site = await host();
  const page = await newPage(browser, { home: site.address, serviceWorkers: "allow" });
  const workers = () => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length);
  await page.goto(site.address);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => true));
  assert.equal(await workers(), 1);
  site.files["sw.js"] = await readFile(new URL("../../www/sw-removed.js", import.meta.url));
  // The browser makes this check by itself some time after a visit, but it decides when, and after which one.
  await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
  for (let tries = 0; tries < 600 && (await workers()) > 0; tries += 1) await page.waitForTimeout(200);
  assert.equal(await workers(), 0);
  assert.equal(await page.evaluate(async () => (await caches.keys()).length), 0);
  assert.deepEqual(page.complaints, []);
});
