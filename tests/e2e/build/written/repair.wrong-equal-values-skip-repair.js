// Mistake: a get skips read repair if its two responses have the same value, although their versions may differ.
// Run: all replicas hold "5". The put of "6" is saved on replicas 1 and 3. A second put of "5" reaches only
// replica 1, and fails. A get hears "5" from replicas 1 and 2, and returns "5" without a repair.
// The next get hears from replicas 2 and 3, and returns "6".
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

async function put(key, value) {
  const last = newest(await quorum(key, "read"));
  await quorum(key, "write", { n: last.n + 1, tag: Math.random(), value });
}

async function get(key) {
  const [a, b] = await quorum(key, "read");
  const last = newest([a, b]);
  if (a.value !== b.value) await quorum(key, "write", last);
  return last.value;
}
