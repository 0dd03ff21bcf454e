// Design: the ring is not used. All five nodes store each key, with W = 2 and R = 4. This level has no limit on disks.
// Why it is right: 2 + 4 > 5, so a get meets each saved put, and four nodes respond while one is troubled. Clocks are
// right, and a put sleeps before it reads the clock, so its time is above the time of each earlier put, failed or not.
// A node keeps the highest time, so late and repeated writes do no harm. A get also writes its result to two nodes.
// A request has at most two rounds, each with one retry: 800 ms.
/* exported write, put, get */

async function round(count, group, name, ...args) {
  const attempt = () => atLeast(count, group.map(node => ask(node, name, ...args)));
  return attempt().catch(attempt);
}

function read(key) {
  return disk.get(key) || null;
}

function write(key, record) {
  const held = read(key);
  if (!held || record.time > held.time) disk.set(key, record);
  return true;
}

async function put(key, value) {
  await sleep(5);
  await round(2, nodes, "write", key, { time: now(), value });
}

async function get(key) {
  const records = (await round(4, nodes, "read", key)).filter(record => record);
  if (records.length === 0) return undefined;
  records.sort((a, b) => b.time - a.time);
  await round(2, nodes, "write", key, records[0]);
  return records[0].value;
}
