// Design: a cart is a graph of commits, as in Git, with random ids. A context names only the heads that its get saw.
// A get returns the heads, and merges heads with equal values into one value.
// Why it is right: a get stores its graph on two replicas, so a later put finds the commits of its context, and sends
// them with its own commit. Each stored graph thus holds all ancestors of its commits, and a commit is a head exactly
// if no commit in the graph has replaced it. A saved commit is on two replicas, so each get meets it. A merged value
// stands for all its heads, and the context names them all. A put has one id, also in retries and repeated messages.
// Dozens of commits take a few kB. Two rounds, each with one retry, take at most 800 ms.
/* exported read, add, put, get */

async function round(count, group, name, ...args) {
  const attempt = () => atLeast(count, group.map(node => ask(node, name, ...args)));
  return attempt().catch(attempt);
}

function read(key) {
  return disk.get(key) || {};
}

function add(key, graph) {
  disk.set(key, { ...read(key), ...graph });
  return true;
}

async function collect(key) {
  return Object.assign({}, ...(await round(2, replicas(key), "read", key)));
}

async function put(key, value, context) {
  const graph = await collect(key);
  graph[String(Math.random())] = { value, parents: context || [] };
  await round(2, replicas(key), "add", key, graph);
}

async function get(key) {
  const graph = await collect(key);
  await round(2, replicas(key), "add", key, graph);
  const replaced = new Set(Object.values(graph).flatMap(commit => commit.parents));
  const heads = Object.keys(graph).filter(id => !replaced.has(id));
  const texts = new Set(heads.map(id => JSON.stringify(graph[id].value)));
  return { values: [...texts].sort().map(text => JSON.parse(text)), context: heads };
}
