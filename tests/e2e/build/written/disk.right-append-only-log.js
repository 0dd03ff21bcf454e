// Design: an append-only log on disk, and an index in memory that is rebuilt on first use after a start.
// Why it is right: a put is one disk write, made before the put returns. The log has no gaps, so a replay finds the
// last entry of each key. No function waits, so requests cannot interleave.
/* exported put, get */

let index = null;
let entries = 0;

function replay() {
  if (index) return;
  index = new Map();
  for (let entry = disk.get("log/0"); entry; entry = disk.get("log/" + entries)) {
    index.set(entry.key, entries++);
  }
}

async function put(key, value) {
  replay();
  disk.set("log/" + entries, { key, value });
  index.set(key, entries++);
}

async function get(key) {
  replay();
  return index.has(key) ? disk.get("log/" + index.get(key)).value : undefined;
}
