/* exported put, get, remove, store */
function quorum(name, key, item) { return atLeast(2, replicas(key).map(n => ask(n, name, key, item))); }
async function newest(key) { const [a, b] = await quorum("load", key); return isNewer(b, a) ? b : a; }
function isNewer(a, b) { return a.version > b.version || (a.version === b.version && a.id > b.id); }
function load(key) { return disk.get(key) ?? { version: 0 }; }
async function put(key, value) { const version = (await newest(key)).version + 1; await quorum("store", key, { value, version, id: Math.random() }); }
async function get(key) { const item = await newest(key); await quorum("store", key, item); return item.value; }
async function remove(key) { await put(key, undefined); }
// Mistake: drops tombstones after 10 s, whether or not all replicas have them
function store(key, item) { if (!isNewer(item, load(key))) return; disk.set(key, item);
  if (item.value === undefined) setTimeout(() => { if (load(key).id === item.id) disk.delete(key); }, 10000); }
