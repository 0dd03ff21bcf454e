// Mistake: a recovering node refuses the reads of gets, but still reports its counter to puts.
// Run: replica 3 misses three puts, so only replicas 1 and 2 hold "5", with counter 3. Replica 1 is wiped. The put
// of "6" hears counter 0 from replicas 1 and 3, and is saved with counter 1. After a rest, a get returns "5".
// Broken promise: no get returns an older value than one that was saved or read before.
/* exported read, recordsFor, start, counter, put, get, remove */

const EMPTY = { n: 0, tag: 0 };

function newer(a, b) {
  return a.n !== b.n ? a.n > b.n : a.tag > b.tag;
}

function newest(records) {
  return records.reduce((a, b) => (newer(b, a) ? b : a));
}

function quorum(key, name, ...args) {
  return atLeast(2, replicas(key).map(node => ask(node, name, key, ...args)));
}

function load(key) {
  return disk.get("data:" + key) || EMPTY;
}

function read(key) {
  if (disk.get("recovering")) throw new Error("The node is recovering");
  return load(key);
}

function write(key, record) {
  if (newer(record, load(key))) disk.set("data:" + key, record);
  return true;
}

function recordsFor(node) {
  return disk.keys()
    .filter(name => name.startsWith("data:"))
    .map(name => name.slice(5))
    .filter(key => replicas(key).includes(node))
    .map(key => [key, load(key)]);
}

async function download(node) {
  while (true) {
    try {
      return await ask(node, "recordsFor", me);
    } catch {
      await sleep(100);
    }
  }
}

function downloadAll() {
  return Promise.all(nodes.filter(node => node !== me).map(node => download(node)));
}

async function start(wiped) {
  if (wiped) disk.set("recovering", true);
  if (!disk.get("recovering")) return;
  await sleep(300); // Writes that the old disk acknowledged end within 200 ms.
  for (const [key, record] of (await downloadAll()).flat()) write(key, record);
  disk.delete("recovering");
}

function counter(key) {
  return load(key).n;
}

async function put(key, value) {
  const n = Math.max(...(await quorum(key, "counter"))) + 1;
  await quorum(key, "write", { n, tag: Math.random(), value });
}

async function get(key) {
  const last = newest(await quorum(key, "read"));
  await quorum(key, "write", last);
  return last.value;
}

const remove = key => put(key, undefined);
