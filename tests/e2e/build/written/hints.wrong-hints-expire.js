// Mistake: a stand-in drops a hint that it could not deliver for three hours, after Cassandra's hint window.
// Run: all three replicas are down. The put of "milk" is saved on the two stand-ins. Four hours pass, and both
// stand-ins drop their hints. The replicas restart. After a rest, a get returns no value.
// Broken promises: a saved value is on two disks until it is replaced; after a rest, a get misses no saved value.
/* exported write, get, put, start */

const HINT_WINDOW = 3 * 60 * 60 * 1000;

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
  disk.set(key, { ...merge([read(key), cart]), time: now() });
  return true;
}

async function successes(asks) {
  const results = await Promise.allSettled(asks);
  return results.filter(result => result.status === "fulfilled").map(result => result.value);
}

async function get(key) {
  return answer(merge(await successes(nodes.map(node => ask(node, "read", key)))));
}

async function put(key, value, context) {
  const cart = { live: { [crypto.randomUUID()]: value }, dead: context || [] };
  const store = async group => (await successes(group.map(node => ask(node, "write", key, cart)))).length;
  let copies = await store(replicas(key));
  if (copies < 3) copies += await store(ring(key).slice(3));
  if (copies < 2) throw new Error("Fewer than two disks have the value");
}

async function handOff(key) {
  const hint = read(key);
  const acks = await successes(replicas(key).map(node => ask(node, "write", key, hint)));
  if (JSON.stringify(read(key)) !== JSON.stringify(hint)) return;
  if (acks.length === 3 || now() - hint.time > HINT_WINDOW) disk.delete(key);
}

async function start() {
  while (true) {
    await sleep(500);
    await Promise.all(disk.keys().filter(key => !replicas(key).includes(me)).map(key => handOff(key)));
  }
}
