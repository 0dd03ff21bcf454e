// Style: replicas pull from all nodes with setInterval, and no hints are recorded.
/* exported put, get, start, cartsFor */
function live(items) {
  const replaced = new Set(items.flatMap(item => item.past));
  return [...new Map(items.map(item => [item.id, item])).values()].filter(item => !replaced.has(item.id));
}

function load(key) {
  return disk.get(key) ?? [];
}

function store(key, items) {
  disk.set(key, live([...load(key), ...items]));
}

function cartsFor(node) {
  return disk.keys().filter(key => replicas(key).includes(node)).map(key => [key, load(key)]);
}

async function collect(targets, ...call) {
  const results = await Promise.allSettled(targets.map(node => ask(node, ...call)));
  return results.filter(result => result.status === "fulfilled").map(result => result.value);
}

function start() {
  setInterval(async () => {
    const answers = await collect(nodes.filter(node => node !== me), "cartsFor", me);
    for (const [key, items] of answers.flat()) store(key, items);
  }, 1000);
}

async function put(key, value, past = []) {
  const items = [{ id: Math.random(), value, past }];
  const votes = await collect(replicas(key), "store", key, items);
  if (votes.length < 2) votes.push(...await collect(ring(key).slice(3), "store", key, items));
  if (votes.length < 2) throw new Error("Fewer than two copies");
}

async function get(key) {
  const items = live((await collect(replicas(key), "load", key)).flat());
  return {
    values: items.map(item => item.value),
    context: [...new Set(items.flatMap(item => [item.id, ...item.past]))],
  };
}
