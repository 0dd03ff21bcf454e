/* exported put, get, store, load */
function quorum(name, key, item) { return atLeast(2, replicas(key).map(n => ask(n, name, key, item))); }
// waits out late messages; replicas overwrite blindly, and stamp with their own clock
async function put(key, value) { await sleep(60); await quorum("store", key, value); await sleep(60); }
async function get(key) { const [a, b] = await quorum("load", key); return (b.t > a.t ? b : a).value; }
function store(key, value) { disk.set(key, { value, t: now() }); }
function load(key) { return disk.get(key) ?? { t: 0 }; }
