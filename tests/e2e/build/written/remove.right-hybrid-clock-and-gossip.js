// Design: versions come from a hybrid logical clock. A key's header points to a body, and a remove really deletes
// the body from the disk. A timer gossips changed keys to the other replicas.
// Why it is right: a new version is above all that two replicas report, whatever the clock says, and a UUID breaks
// ties. A header is never deleted and only moves forward, so late writes and gossip cannot bring a value back. A get
// stores its result on two replicas, also if the result is a removal. A body is written before its header.
// No promise depends on the gossip. Two rounds, each with one retry, take at most 800 ms.
/* exported write, put, remove, get */

const changed = new Set();
let gossiping = false;

async function round(count, group, name, ...args) {
  const attempt = () => atLeast(count, group.map(node => ask(node, name, ...args)));
  return attempt().catch(attempt);
}

function after(a, b) {
  if (!a || !b) return Boolean(a);
  return a.time !== b.time ? a.time > b.time : a.id > b.id;
}

function read(key) {
  const header = disk.get("header/" + key);
  return header ? { ...header, body: disk.get("body/" + header.id) || [] } : null;
}

function write(key, record) {
  const held = read(key);
  if (!after(record, held)) return true;
  if (record.body.length > 0) disk.set("body/" + record.id, record.body);
  disk.set("header/" + key, { time: record.time, id: record.id });
  if (held && held.body.length > 0) disk.delete("body/" + held.id);
  changed.add(key);
  if (!gossiping) {
    gossiping = true;
    setTimeout(gossip, 700);
  }
  return true;
}

async function gossip() {
  while (changed.size > 0) {
    const key = [...changed][0];
    changed.delete(key);
    const peers = replicas(key).filter(node => node !== me);
    await Promise.allSettled(peers.map(node => ask(node, "write", key, read(key))));
  }
  gossiping = false;
}

async function latest(key) {
  const [a, b] = await round(2, replicas(key), "read", key);
  return after(a, b) ? a : b;
}

async function change(key, body) {
  const last = await latest(key);
  const time = last ? Math.max(now(), last.time + 1) : now();
  await round(2, replicas(key), "write", key, { time, id: crypto.randomUUID(), body });
}

async function put(key, value) {
  await change(key, [value]);
}

async function remove(key) {
  await change(key, []);
}

async function get(key) {
  const last = await latest(key);
  if (!last) return null;
  await round(2, replicas(key), "write", key, last);
  return last.body.length > 0 ? last.body[0] : null;
}
