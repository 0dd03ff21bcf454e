/* exported store, put, get, remove */
function quorum(name, key, item) { return atLeast(2, replicas(key).map(n => ask(n, name, key, item))); }
async function newest(key) { const [a, b] = await quorum("load", key); return isNewer(b, a) ? b : a; }
function isNewer(a, b) { return a.version > b.version || (a.version === b.version && a.id > b.id); }
function store(key, item) { if (isNewer(item, load(key))) disk.set(key, item); }
function load(key) { return disk.get(key) ?? { version: 0 }; }
async function put(key, value) { const version = (await newest(key)).version + 1; await quorum("store", key, { value, version, id: Math.random() }); }
async function get(key) { const item = await newest(key); await quorum("store", key, item); return item.value; }
// Mistake: the tombstone that it sees may be on one replica only
async function remove(key) { const item = await newest(key); if (item.value === undefined) return;
  await quorum("store", key, { version: item.version + 1, id: Math.random() }); }
