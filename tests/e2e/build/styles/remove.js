// Style: a grow-only set of operations, with a per-key lock on the coordinator.
/* exported put, get, remove, merge */
const locks = new Map();

function withLock(key, action) {
  const result = (locks.get(key) ?? Promise.resolve()).then(action);
  locks.set(key, result.catch(() => {}));
  return result;
}

function merge(key, operations) {
  disk.set(key, { ...disk.get(key), ...operations });
  return disk.get(key);
}

async function exchange(key, operations) {
  const votes = await atLeast(2, replicas(key).map(node => ask(node, "merge", key, operations)));
  return Object.assign({}, ...votes);
}

function put(key, value) {
  return withLock(key, async () => {
    const known = await exchange(key, {});
    const rank = Math.max(0, ...Object.values(known).map(operation => operation.rank)) + 1;
    await exchange(key, { [Math.random()]: { rank, value } });
  });
}

function remove(key) {
  return put(key, undefined);
}

function get(key) {
  return withLock(key, async () => {
    const known = await exchange(key, {});
    await exchange(key, known);
    const last = Object.keys(known).sort((a, b) => known[a].rank - known[b].rank || a - b).pop();
    return known[last]?.value;
  });
}
