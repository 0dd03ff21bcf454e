/* exported put, get, store, load */
async function each(name, key, value) { const out = []; for (const n of replicas(key)) { try { out.push(await ask(n, name, key, value)); } catch { continue; } }
  if (out.length < 2) throw new Error("too few"); return out; }
async function put(key, value) { await each("store", key, value); }
async function get(key) { return (await each("load", key)).find(Boolean); }
function store(key, value) { disk.set(key, value); }
function load(key) { return disk.get(key); }
