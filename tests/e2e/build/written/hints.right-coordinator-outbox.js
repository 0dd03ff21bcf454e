// Design: the coordinator's own disk is the first copy, and any other disk is the second. No value is ever deleted:
// a set of ids marks the replaced values. A node pushes each changed key to the replicas until all acknowledge it,
// and pushes all its keys again after a start.
// Why it is right: a put needs only one other node, which exists while three are troubled. It tries the stand-ins only
// after all other replicas have failed, within 200 ms. Without faults, a value thus reaches only the coordinator and
// the replicas, because pushes go only to replicas. A get waits for all five nodes, at most 200 ms, so without faults
// it meets each saved value. Pushes repeat every 600 ms, so all replicas know all values after a rest. A context holds
// the returned ids and all ids that these replaced, and always travels with its put. A put has one id, and a union
// does not depend on order or repeats.
/* exported start, put, get */

const pending = new Map(); // The keys that each replica may still lack
const pushing = new Set();

function union(carts) {
  return {
    puts: Object.assign({}, ...carts.map(cart => cart.puts)),
    replaced: [...new Set(carts.flatMap(cart => cart.replaced))],
  };
}

function size(cart) {
  return Object.keys(cart.puts).length + cart.replaced.length;
}

function read(key) {
  return disk.get(key) || { puts: {}, replaced: [] };
}

function add(key, cart) {
  const held = read(key);
  const merged = union([held, cart]);
  if (size(merged) > size(held)) {
    disk.set(key, merged);
    schedule(key);
  }
  return true;
}

function schedule(key) {
  for (const node of replicas(key)) {
    if (node === me) continue;
    if (!pending.has(node)) pending.set(node, new Set());
    pending.get(node).add(key);
    if (!pushing.has(node)) push(node);
  }
}

async function push(node) {
  pushing.add(node);
  const keys = pending.get(node);
  let pause = true;
  while (keys.size > 0) {
    if (pause) await sleep(400);
    pause = false;
    await Promise.all([...keys].slice(0, 10).map(async key => {
      keys.delete(key); // A change during the ask adds the key again.
      try {
        await ask(node, "add", key, read(key));
      } catch {
        keys.add(key);
        pause = true;
      }
    }));
  }
  pushing.delete(node);
}

async function start() {
  for (const key of disk.keys()) schedule(key);
}

async function put(key, value, context) {
  const cart = { puts: { [crypto.randomUUID()]: value }, replaced: context || [] };
  add(key, cart);
  for (const group of [replicas(key), nodes, nodes, nodes]) {
    try {
      await atLeast(1, group.filter(node => node !== me).map(node => ask(node, "add", key, cart)));
      return;
    } catch {
      continue;
    }
  }
  throw new Error("No second disk has the value");
}

async function get(key) {
  const carts = await Promise.all(nodes.map(node => ask(node, "read", key).catch(() => null)));
  const cart = union(carts.filter(found => found));
  const replaced = new Set(cart.replaced);
  const heads = Object.keys(cart.puts).filter(id => !replaced.has(id));
  return { values: heads.map(id => cart.puts[id]), context: [...cart.replaced, ...heads] };
}
