/* exported put, get, store */
function quorum(name, key, item) { return atLeast(2, replicas(key).map(n => ask(n, name, key, item))); }
const join = (a, b) => ({ live: { ...a.live, ...b.live }, dead: [...new Set([...a.dead, ...b.dead])] });
const put = (key, value, context) => quorum("store", key, { live: { [Math.random().toString(36)]: value }, dead: context ? context.split(" ") : [] });
const get = key => quorum("load", key).then(r => { const s = r.reduce(join);
  return { values: Object.keys(s.live).filter(i => !s.dead.includes(i)).map(i => s.live[i]), context: [...new Set([...Object.keys(s.live), ...s.dead])].join(" ") }; });
function store(key, s) { disk.set(key, join(load(key), s)); }
function load(key) { return disk.get(key) ?? { live: {}, dead: [] }; }
