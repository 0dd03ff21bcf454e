// Mistake: a replica makes the version's id, and the coordinator tries the next replica after a timeout. One put
// can get two ids. A request id stops repeats on each replica, and get merges equal values, which hides most cases.
// Run: Ann puts "milk" through node 4 of the ring. The call to replica 1 is 5 s late, so replica 2 makes the id,
// and the put is saved. Ann gets "milk" and puts "eggs". The late call arrives, and replica 1 stores "milk" with
// a second id. A get hears from replica 1, and returns "milk" beside "eggs".
// Broken promise: a value is never returned beside one that has replaced it.
/* exported create, put, get */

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

function create(key, request, value, dead) {
  const cart = { live: { [me + ":" + request]: value }, dead };
  write(key, cart);
  return cart;
}

async function put(key, value, context) {
  const request = Math.random();
  const group = replicas(key);
  const order = [...group.filter(node => node === me), ...group.filter(node => node !== me)];
  for (const node of order) {
    const cart = await ask(node, "create", key, request, value, context || []).catch(() => null);
    if (cart) {
      await quorum(key, "write", cart);
      return;
    }
  }
  throw new Error("No replica responded");
}

async function get(key) {
  const result = answer(merge(await quorum(key, "read")));
  return { values: [...new Set(result.values)], context: result.context };
}
