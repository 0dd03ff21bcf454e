// Design: the program ignores `wiped`, and a node with an empty disk serves at once. All five nodes store each key,
// with W = 4 and R = 3. After each start, a node copies from all other nodes in the background.
// Why it is right: a value that was saved or read is on four disks, and on three after a wipe. 3 + 3 > 5, so each read
// meets it. All acknowledgements of one attempt arrive within 200 ms, so the copy, which begins after 400 ms, sees each
// successful write that the old disk acknowledged. The copy retries, begins again after a reboot, and ends within a
// rest, so four disks have the value before the next wipe. A record only moves forward. Four nodes respond while one
// is troubled. Two rounds, each with one retry, take at most 800 ms.
/* exported page, start, put, get, remove */

const EMPTY = { n: 0, tag: 0 };

function newer(a, b) {
  return a.n !== b.n ? a.n > b.n : a.tag > b.tag;
}

function newest(records) {
  return records.reduce((a, b) => (newer(b, a) ? b : a));
}

async function round(count, group, name, ...args) {
  const attempt = () => atLeast(count, group.map(node => ask(node, name, ...args)));
  return attempt().catch(attempt);
}

function read(key) {
  return disk.get(key) || EMPTY;
}

function write(key, record) {
  if (newer(record, read(key))) disk.set(key, record);
  return true;
}

// Returns the records after a key, in pages far below the limit for a message.
function page(cursor) {
  const records = [];
  let size = 0;
  for (const key of [...disk.keys()].sort()) {
    if (cursor !== null && key <= cursor) continue;
    const entry = [key, read(key)];
    size += JSON.stringify(entry).length;
    if (records.length > 0 && size > 20000) break;
    records.push(entry);
  }
  return records;
}

async function copyFrom(node) {
  let cursor = null;
  while (true) {
    const records = await ask(node, "page", cursor).catch(() => null);
    if (!records) {
      await sleep(400);
      continue;
    }
    if (records.length === 0) return;
    for (const [key, record] of records) {
      write(key, record);
      cursor = key;
    }
  }
}

async function start() {
  await sleep(400);
  await Promise.all(nodes.filter(node => node !== me).map(node => copyFrom(node)));
}

async function put(key, value) {
  const last = newest(await round(3, nodes, "read", key));
  await round(4, nodes, "write", key, { n: last.n + 1, tag: Math.random(), value });
}

async function get(key) {
  const last = newest(await round(3, nodes, "read", key));
  await round(4, nodes, "write", key, last);
  return last.value;
}

async function remove(key) {
  await put(key, null);
}
