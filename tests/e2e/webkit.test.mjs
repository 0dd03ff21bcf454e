// The smoke test in WebKit, the engine of Safari, and what differs there.

import assert from "node:assert/strict";
import { after, before } from "node:test";
import { address, test } from "./support.mjs";
import { launchWebKit } from "./webdriver.mjs";

let webkit;
before(async () => {
  webkit = await launchWebKit();
});
after(() => webkit?.close());

/** Opens the page, waits until it can be used, and from then on collects its errors. */
async function open(rest = "#panel=lessons") {
  await webkit.goto("about:blank");
  await webkit.goto(address(rest));
  await webkit.waitFor(() => {
    const { ready, failed } = document.documentElement.dataset;
    if (failed) throw new Error(document.body.innerText);
    return ready === "true";
  });
  await webkit.evaluate(() => {
    window.complaints = [];
    console.error = (...what) => window.complaints.push(what.join(" "));
    addEventListener("error", ({ message }) => window.complaints.push(message));
    addEventListener("unhandledrejection", ({ reason }) => window.complaints.push(String(reason)));
  });
}

const complaints = () => webkit.evaluate(() => window.complaints);
const textOf = (selector) => webkit.waitFor((selector) => document.querySelector(selector)?.textContent, selector);
const says = (start) => webkit.waitFor((start) => document.querySelector("#status .told").title.startsWith(start), start);

// The first test, because it needs a browser without the database.
test("in WebKit a page that is left while it creates the database does not block the next one", async () => {
  await open("#start");
  await webkit.evaluate(() => {
    // The creation never ends, in whichever window it runs.
    const prolong = ({ IDBDatabase: { prototype } }) => {
      const create = prototype.createObjectStore;
      prototype.createObjectStore = function (name) {
        const store = create.call(this, name);
        const count = () => (store.count().onsuccess = count);
        window.isCreating = Boolean(count());
        return store;
      };
    };
    prolong(window);
    document.addEventListener("load", ({ target }) => target.contentWindow && prolong(target.contentWindow), true);
  });
  await webkit.click("#door-explore");
  await webkit.waitFor(() => window.isCreating);
  await open("#start");
  await webkit.evaluate(() => void (indexedDB.deleteDatabase("ringscope").onsuccess = () => (window.isFree = true)));
  await webkit.waitFor(() => window.isFree);
});

test("in WebKit the door crashes a node, and leads to the playground", async () => {
  await open("#start");
  await webkit.click("#door-crash");
  assert.match(await textOf("#door-caption"), /^D is down/);
  await webkit.click("#door-explore");
  await textOf("#new-item");
  assert.deepEqual(await complaints(), []);
});

test("in WebKit the page loads with its parts, writes, reads with a crashed replica, and saves that", async () => {
  await open("?speed=16");
  await says("Write succeeded");
  await webkit.click('.steps [data-step="c"]');
  await says("Crashed");
  await webkit.click("#place-data");
  await textOf("#item-rows [aria-current]");
  await webkit.click("#item-rows [aria-current] .item-key");
  await textOf("#get");
  await webkit.click("#get");
  await says("Read succeeded");
  await webkit.waitFor(() => document.documentElement.dataset.parts === "loaded");
  assert.equal(await webkit.evaluate(() => document.querySelectorAll(".ring [aria-label*=', down']").length), 1);
  assert.equal(await webkit.evaluate(() => document.querySelector(".too-old")), null);
  assert.deepEqual(await complaints(), []);

  await textOf('#saved[data-state="saved"]');
  await open();
  await textOf(".ring [aria-label*=', down']");
  await webkit.click("#more > summary");
  await textOf("#more-reset");
  await webkit.click("#more-reset");
});

test("in WebKit a page that is left while it reads the saved clusters does not keep the next one from saving", async () => {
  await open("#explore");
  await webkit.click('.steps [data-step="w"]');
  await textOf('#saved[data-state="saved"]');
  await webkit.evaluate(() => {
    // No reading ends: neither this one, nor one that begins when the page is hidden.
    const { getAllKeys } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.getAllKeys = function () {
      const count = () => (this.count().onsuccess = count);
      window.isReading = Boolean(count());
      return getAllKeys.call(this);
    };
    document.dispatchEvent(new Event("visibilitychange"));
  });
  await webkit.waitFor(() => window.isReading);
  await open("?seed=7&speed=16");
  await webkit.click('.steps [data-step="c"]');
  await says("Crashed");
  await textOf('#saved[data-state="saved"]');
  await open();
  await webkit.click("#more > summary");
  await webkit.click("#more-reset");
});

test("in WebKit no part compiles in the background, from where it could reach the next page", async () => {
  await open();
  await webkit.evaluate(() => {
    WebAssembly.instantiate = WebAssembly.instantiateStreaming = () => Promise.reject(new Error("in the background"));
    window.compiled = 0;
    WebAssembly.Module = new Proxy(WebAssembly.Module, {
      construct(Module, given) {
        window.compiled += 1;
        return new Module(...given);
      },
    });
    location.hash = "#panel=compare";
  });
  await textOf("#both-protocols");
  assert.ok((await webkit.evaluate(() => window.compiled)) > 0);
  assert.deepEqual(await complaints(), []);
});

test("in WebKit a lesson opens, and runs its commands", async () => {
  await open("?lesson=08-read-repair");
  await webkit.click(".tries li > button");
  assert.match(await textOf(".tries li.is-done"), /put Flights 'Flight 47'/);
  assert.deepEqual(await complaints(), []);
});

test("in WebKit, which counts storage in bytes, the tab Snapshots shows that it is nearly full", async () => {
  await open();
  await webkit.evaluate(() => {
    // Like a snapshot, this text is not Latin-1, so WebKit counts two bytes for each character.
    const piece = "一".repeat(50_000);
    let count = 0;
    try {
      for (; ; count += 1) localStorage.setItem(`other/${count}`, piece);
    } catch {
      localStorage.removeItem(`other/${count - 1}`);
    }
  });
  try {
    await open("#panel=snapshots");
    await webkit.waitFor(() => document.querySelector("#panel-snapshots form") !== null);
    const room = await webkit.evaluate(() => document.getElementById("storage-room")?.textContent ?? "no use is shown");
    assert.ok(Number(/([\d.]+)%/.exec(room)?.[1]) > 90, room);
  } finally {
    await webkit.evaluate(() => localStorage.clear());
  }
});

test("in WebKit a question is inside its box, above its answers", async () => {
  await open("?lesson=15-tombstones");
  const margins = await webkit.waitFor(() => {
    const [box, question, answer] = [".question", ".question legend", ".answer"].map((it) => document.querySelector(it)?.getBoundingClientRect());
    return box && [question.top - box.top, question.left - box.left, box.right - question.right, answer.top - question.bottom];
  });
  assert.ok(margins.every((margin) => margin >= 0) && margins[3] >= 4, String(margins));
});

test("in WebKit a view has the colours of the theme", async () => {
  await open("?view=gossip&theme=light");
  const fill = await webkit.waitFor(() => {
    const disc = document.querySelector("#view-gossip circle");
    return disc && getComputedStyle(disc).fill;
  });
  assert.equal(fill, "rgb(40, 105, 217)");
});

test("in WebKit the first figure of the essay plays, in its colours", async () => {
  await webkit.goto(address("essay/#one"));
  // A frame or a message in its place says that the engine did not start.
  const drawn = await webkit.waitFor(() => document.querySelector("#one").shadowRoot?.querySelector(".embedded, iframe, [role=alert]")?.outerHTML);
  assert.match(drawn, /^<div[^>]* class="embedded"/);
  const [width, fill] = await webkit.waitFor(() => {
    const disc = document.querySelector("#one").shadowRoot?.querySelector("[data-plays=false] .node-rim");
    return disc && [disc.getBoundingClientRect().width, getComputedStyle(disc.parentElement.querySelector("rect[fill*=node-0]")).fill];
  });
  assert.ok(width > 30, String(width));
  assert.equal(fill, "rgb(40, 105, 217)");
});
