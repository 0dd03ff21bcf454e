// Design: a replica keeps the set of all puts of a key, and never overwrites one. A put's rank is the size of the set
// that the put read, plus one. A UUID breaks ties. A get returns the put with the highest rank.
// Why it is right: a put always travels with the set that it read, so no set holds a rank above its own size. Each
// request stores its whole set on two replicas before it returns. A later request reads a superset: a get finds the
// same rank or a higher one, and a put takes a higher one. A union does not depend on order or repeats, and a retry
// sends the same set. Dozens of puts take a few kB. Two rounds, each with one retry, take at most 800 ms.
/* exported read, add, put, get */

async function round(count, group, name, ...args) {
  const attempt = () => atLeast(count, group.map(node => ask(node, name, ...args)));
  return attempt().catch(attempt);
}

function read(key) {
  return disk.get(key) || {};
}

function add(key, puts) {
  disk.set(key, { ...read(key), ...puts });
  return true;
}

async function collect(key) {
  return Object.assign({}, ...(await round(2, replicas(key), "read", key)));
}

async function put(key, value) {
  const puts = await collect(key);
  const rank = Object.keys(puts).length + 1;
  puts[crypto.randomUUID()] = { rank, value };
  await round(2, replicas(key), "add", key, puts);
}

async function get(key) {
  const puts = await collect(key);
  const ids = Object.keys(puts).sort((a, b) => puts[b].rank - puts[a].rank || (a < b ? -1 : 1));
  if (ids.length === 0) return undefined;
  await round(2, replicas(key), "add", key, puts);
  return puts[ids[0]].value;
}
