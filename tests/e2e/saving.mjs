// The saved clusters, as a reader and as the browser have them.

import { chooseSpeed, closeDialog, command, commands, newest } from "./page.mjs";
import { PATIENCE, open, ready } from "./support.mjs";

export const isSaved = (page) => page.waitForSelector('#saved[data-state="saved"]', { state: "attached" });

/** Waits until a page that has just loaded can be used, and lets it play at full speed. */
export async function usable(page) {
  await ready(page);
  await page.locator('html[data-parts="loaded"]').waitFor({ state: "attached" });
  await chooseSpeed(page, "max");
  return page;
}

/** Opens another tab of the same browser. */
export async function newTab(context, rest = "#panel=item") {
  const tab = await context.newPage();
  tab.setDefaultTimeout(PATIENCE);
  await open(tab, rest);
  return usable(tab);
}

/** Clicks something that loads the page again. */
export async function follow(page, target) {
  await Promise.all([page.waitForEvent("load"), target.click()]);
  await usable(page);
}

/** Writes an item with this key, and creates its table if necessary. */
export const write = (page, table, key) => commands(page, `put ${table} ${key} '{}'`);

/** Whether the cluster on the screen has an item. Asking does not change the cluster. */
export async function has(page, table, key) {
  await command(page, `replicas ${table} ${key}`);
  return (await newest(page)).includes(`"id":"${key}"`);
}

/** Opens the list of saved clusters, and returns its rows. */
export async function savedClusters(page) {
  await closeDialog(page);
  await page.keyboard.press("Escape");
  await page.click("#saved > summary");
  await page.waitForSelector(".saved-list li");
  return page.locator(".saved-list li");
}

/** Stores a cluster as the reader's own. The page is any file of the site. */
export const store = (page, cluster) =>
  page.evaluate(async ({ id, summary, pieces }) => {
    const request = indexedDB.open("ringscope", 1);
    request.onupgradeneeded = () => ["summaries", "pieces"].forEach((name) => request.result.createObjectStore(name));
    await new Promise((resolve) => (request.onsuccess = resolve));
    const transaction = request.result.transaction(["summaries", "pieces"], "readwrite");
    transaction.objectStore("summaries").put(summary, id);
    for (const [offset, base64] of pieces) {
      transaction.objectStore("pieces").put(Uint8Array.from(atob(base64), (it) => it.charCodeAt(0)), [id, offset]);
    }
    await new Promise((resolve) => (transaction.oncomplete = resolve));
    request.result.close();
    localStorage.setItem("ringscope/cluster", id);
  }, cluster);

/** Lets both storages refuse all writes of this page, or take them again. */
export const setFull = (page, isFull) =>
  page.evaluate((isFull) => {
    const refuse = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
    window.writers ??= [IDBObjectStore.prototype.put, Storage.prototype.setItem];
    [IDBObjectStore.prototype.put, Storage.prototype.setItem] = isFull ? [refuse, refuse] : window.writers;
  }, isFull);

/** Whether the browser would ask before this page closes. */
export const asksBeforeClosing = (page) => page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));
