// no start(), no rebuild: 4 of 5
/* exported store, put, get, remove */
function quorum(name, key, item) { return atLeast(4, nodes.map(n => ask(n, name, key, item))); }
async function newest(key) { return (await quorum("load", key)).reduce((a, b) => isNewer(b, a) ? b : a); }
function isNewer(a, b) { return a.version > b.version || (a.version === b.version && a.id > b.id); }
function store(key, item) { if (isNewer(item, load(key))) disk.set(key, item); }
function load(key) { return disk.get(key) ?? { version: 0 }; }
async function put(key, value) { const version = (await newest(key)).version + 1; await quorum("store", key, { value, version, id: Math.random() }); }
async function get(key) { const item = await newest(key); await quorum("store", key, item); return item.value; }
async function remove(key) { await put(key, undefined); }
