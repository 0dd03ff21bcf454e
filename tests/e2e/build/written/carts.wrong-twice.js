/* exported store, load, put, get */
function quorum(name, key, item) { return atLeast(2, replicas(key).map(n => ask(n, name, key, item))); }
function merge(vs) { const d = [...new Map(vs.map(v => [v.id, v])).values()]; return d.filter(v => !d.some(o => o.seen.includes(v.id))); }
function store(key, vs) { disk.set(key, merge([...load(key), ...vs])); }
function load(key) { return disk.get(key) ?? []; }
async function put(key, value, context = []) { await quorum("store", key, [{ value, id: Math.random(), seen: context }]); }
// Mistake: returns each value twice
async function get(key) { const all = (await quorum("load", key)).flat(); const vs = all.filter(v => !all.some(o => o.seen.includes(v.id)));
  return { values: vs.map(v => v.value), context: [...new Set(vs.flatMap(v => [v.id, ...v.seen]))] }; }
