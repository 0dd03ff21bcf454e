/* exported store, put, get */
function quorum(name, key, item) { return atLeast(2, replicas(key).map(n => ask(n, name, key, item))); }
async function newest(key) { const [a, b] = await quorum("load", key); return isNewer(b, a) ? b : a; }
function isNewer(a, b) { return a.version > b.version || (a.version === b.version && a.id > b.id); }
function store(key, item) { if (isNewer(item, load(key))) disk.set(key, item); }
function load(key) { return disk.get(key) ?? { version: 0 }; }
async function put(key, value) { const version = (await newest(key)).version + 1; await quorum("store", key, structuredClone({ value, version, id: crypto.randomUUID() })); }
async function get(key) { return (await newest(key)).value; }
