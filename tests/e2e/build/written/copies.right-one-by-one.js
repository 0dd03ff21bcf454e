// Design: no parallel asks. A put visits the replicas backwards until two have the value. A get visits them
// forwards until one has the value or two have none. A second pass retries the replicas that did not respond.
// Why it is right: a saved value is on two of three replicas, so two replicas cannot both lack it. A key has only one
// value, so late and repeated writes do no harm. Only replicas store. One troubled node costs 200 + 2 * 102 ms.
/* exported read, write, put, get */

function read(key) {
  return disk.get(key) || [];
}

function write(key, value) {
  disk.set(key, [value]);
  return true;
}

async function put(key, value) {
  const order = [...replicas(key)].reverse();
  const holders = new Set();
  for (const node of [...order, ...order]) {
    if (holders.has(node)) continue;
    if (await ask(node, "write", key, value).catch(() => false)) holders.add(node);
    if (holders.size === 2) return;
  }
  throw new Error("Fewer than two replicas responded");
}

async function get(key) {
  const empty = new Set();
  for (const node of [...replicas(key), ...replicas(key)]) {
    if (empty.has(node)) continue;
    const found = await ask(node, "read", key).catch(() => null);
    if (!found) continue;
    if (found.length > 0) return found[0];
    empty.add(node);
    if (empty.size === 2) return undefined;
  }
  throw new Error("Fewer than two replicas responded");
}
