// Mistake: a version's id is a hash of its value and its context, as in Git. Two different puts can share both.
// Run: Ann and Bob both get the empty cart. Ann puts "milk", gets it, and puts "eggs". Bob now puts "milk" with
// his old context. His put is saved, but its id counts as replaced. A get returns only "eggs", although no put
// has replaced Bob's "milk".
// Broken promise: a get returns each saved value, or one that has replaced it.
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

function write(key, cart) {
  disk.set(key, merge([read(key), cart]));
  return true;
}

function hash(text) {
  let a = 1;
  let b = 7;
  for (let i = 0; i < text.length; i++) {
    a = (a * 257 + text.charCodeAt(i)) % 2147483647;
    b = (b * 65599 + text.charCodeAt(i)) % 2147483629;
  }
  return a.toString(36) + "-" + b.toString(36);
}

async function put(key, value, context) {
  const dead = [...(context || [])].sort();
  await quorum(key, "write", { live: { [hash(JSON.stringify([value, dead]))]: value }, dead });
}

async function get(key) {
  return answer(merge(await quorum(key, "read")));
}
