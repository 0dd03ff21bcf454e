// Mistake: to keep records small, a replica forgets replaced versions that are more than 20 generations old.
// Run: all replicas hold "milk". Replica 3 is down while Ann gets and puts the cart 25 times, last with "eggs".
// Replica 3 restarts. A get hears from replicas 1 and 3, and returns "milk" beside "eggs".
// Broken promise: a value is never returned beside one that has replaced it.
/* exported write, put, get */

function quorum(key, name, ...args) {
  return atLeast(2, replicas(key).map(node => ask(node, name, key, ...args)));
}

function merge(carts) {
  const dead = new Set(carts.flatMap(cart => cart.dead));
  const live = {};
  for (const cart of carts) {
    for (const id of Object.keys(cart.live)) if (!dead.has(id)) live[id] = cart.live[id];
  }
  return { live, dead: [...dead] };
}

function answer(cart) {
  return { values: Object.values(cart.live), context: [...cart.dead, ...Object.keys(cart.live)] };
}

function read(key) {
  return disk.get(key) || { live: {}, dead: [] };
}

function generation(id) {
  return Number(id.split(":")[0]);
}

function write(key, cart) {
  const merged = merge([read(key), cart]);
  const top = Math.max(0, ...Object.keys(merged.live).map(generation));
  merged.dead = merged.dead.filter(id => generation(id) >= top - 20);
  disk.set(key, merged);
  return true;
}

async function put(key, value, context) {
  const dead = context || [];
  const id = Math.max(0, ...dead.map(generation)) + 1 + ":" + Math.random();
  await quorum(key, "write", { live: { [id]: value }, dead });
}

async function get(key) {
  return answer(merge(await quorum(key, "read")));
}
