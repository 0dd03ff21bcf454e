/* exported store, put, get */
function quorum(name, key, item) { return atLeast(2, replicas(key).map(n => ask(n, name, key, item))); }
async function newest(key) { const [a, b] = await quorum("load", key); return isNewer(b, a) ? b : a; }
function isNewer(a, b) { return a.version > b.version || (a.version === b.version && a.id > b.id); }
function store(key, item) { if (isNewer(item, load(key))) disk.set(key, item); }
function load(key) { return disk.get(key) ?? { version: 0 }; }
let tail = Promise.resolve(); const locked = f => { const p = tail.then(f); tail = p.catch(() => {}); return p; };
const put = (key, value) => locked(async () => { const version = (await newest(key)).version + 1; const n = (disk.get("#n") ?? 0) + 1; disk.set("#n", n);
  await quorum("store", key, { value, version, id: me + String(n).padStart(9, "0") }); });
const get = key => locked(async () => { const [a, b] = await quorum("load", key); const item = isNewer(b, a) ? b : a;
  if (a.version !== b.version || a.id !== b.id) await quorum("store", key, item); return item.value; });
