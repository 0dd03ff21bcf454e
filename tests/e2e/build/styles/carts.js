// Style: version vectors with exceptions (a bit mask per node), and counters on disk.
/* exported put, get, store */
const mask = (vector, node) => BigInt(vector[node] ?? 0);
const join = (a, b) => Object.fromEntries(nodes.map(node => [node, String(mask(a, node) | mask(b, node))]));
const covers = (a, b) => nodes.every(node => (mask(b, node) & ~mask(a, node)) === 0n);

function addSibling(siblings, item) {
  if (siblings.some(other => covers(other.vector, item.vector))) return siblings;
  return [...siblings.filter(other => !covers(item.vector, other.vector)), item];
}

function load(key) {
  return disk.get(`cart/${key}`) ?? [];
}

function store(key, item) {
  disk.set(`cart/${key}`, addSibling(load(key), item));
}

async function put(key, value, context = {}) {
  const count = disk.get("counter") ?? 0;
  disk.set("counter", count + 1);
  const vector = join(context, { [me]: 1n << BigInt(count) });
  await atLeast(2, replicas(key).map(node => ask(node, "store", key, { value, vector })));
}

async function get(key) {
  const votes = await atLeast(2, replicas(key).map(node => ask(node, "load", key)));
  const siblings = votes.flat().reduce(addSibling, []);
  return {
    values: siblings.map(item => item.value),
    context: siblings.map(item => item.vector).reduce(join, {}),
  };
}
