// Mistake: a put that has no quorum starts again with a new version, so one put can take effect twice.
// Run: Ann's put of "5" reaches only replica 1. While Ann's coordinator waits for its timeout, Bob gets "5",
// puts "6" and gets "6". The retry then writes "5" with a higher version. Bob's next get returns "5".
// Broken promise: no get returns an older value than one that was saved or read before.
/* exported write, put, get */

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

function read(key) {
  return disk.get(key) || EMPTY;
}

function write(key, record) {
  if (newer(record, read(key))) disk.set(key, record);
  return true;
}

async function attempt(key, value) {
  const last = newest(await quorum(key, "read"));
  await quorum(key, "write", { n: last.n + 1, tag: Math.random(), value });
}

async function put(key, value) {
  try {
    await attempt(key, value);
  } catch {
    await attempt(key, value);
  }
}

async function get(key) {
  const last = newest(await quorum(key, "read"));
  await quorum(key, "write", last);
  return last.value;
}
