// Design: no clock, no random number and no node name. A record is one string, a padded counter followed by the
// value, and a replica keeps the greatest string.
// Why it is right: a put reads two replicas, so its counter is above the counter of each put that was saved before.
// The value orders puts with equal counters. If the values are equal too, the records are the same, and either will
// do. Once all puts are saved, two replicas hold the greatest record, and each get meets one of them. The maximum
// does not depend on order or repeats. A request has at most two rounds, each with one retry: 800 ms.
/* exported raise, put, get */

const DIGITS = 12;

async function round(count, group, name, ...args) {
  const attempt = () => atLeast(count, group.map(node => ask(node, name, ...args)));
  return attempt().catch(attempt);
}

function raise(key, record) {
  if (record > (disk.get(key) || "")) disk.set(key, record);
  return disk.get(key) || "";
}

async function greatest(key, record) {
  return (await round(2, replicas(key), "raise", key, record)).sort()[1];
}

async function put(key, value) {
  const counter = Number((await greatest(key, "")).slice(0, DIGITS)) + 1;
  await greatest(key, String(counter).padStart(DIGITS, "0") + JSON.stringify([value]));
}

async function get(key) {
  const record = await greatest(key, "");
  return record ? JSON.parse(record.slice(DIGITS))[0] : undefined;
}
