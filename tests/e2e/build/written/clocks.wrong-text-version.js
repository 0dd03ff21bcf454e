/* exported put, get, store */
function quorum(name, key, item) { return atLeast(2, replicas(key).map(n => ask(n, name, key, item))); }
// Mistake: "10-..." < "9-..." as text: the 10th put of a key is lost
async function newest(key) { const [a, b] = await quorum("load", key); return b.stamp > a.stamp ? b : a; }
async function put(key, value) { const n = parseInt((await newest(key)).stamp) + 1; await quorum("store", key, { value, stamp: n + "-" + Math.random() }); }
async function get(key) { return (await newest(key)).value; }
function store(key, item) { if (item.stamp > load(key).stamp) disk.set(key, item); }
function load(key) { return disk.get(key) ?? { stamp: "0" }; }
