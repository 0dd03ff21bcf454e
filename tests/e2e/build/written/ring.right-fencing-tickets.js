// Design: no clock. A put draws a ticket from replica 1, which accepts a value only with a higher ticket than the
// stored value has.
// Why it is right: the ticket counter is on disk, so a later put always has a higher ticket, also after a reboot.
// A late write cannot overwrite a later put. A late call for a ticket only skips a number. A retry keeps its ticket.
// A put takes two round trips of at most 102 ms, and ends within 800 ms even with retries. Only replica 1 stores.
/* exported draw, write, put, get */

function draw() {
  const ticket = (disk.get("#") || 0) + 1;
  disk.set("#", ticket);
  return ticket;
}

function read(key) {
  return disk.get("/" + key) || { ticket: 0 };
}

function write(key, ticket, value) {
  if (ticket > read(key).ticket) disk.set("/" + key, { ticket, value });
  return true;
}

function call(key, name, ...args) {
  const attempt = () => ask(replicas(key)[0], name, ...args);
  return attempt().catch(attempt);
}

async function put(key, value) {
  await call(key, "write", key, await call(key, "draw"), value);
}

async function get(key) {
  return (await call(key, "read", key)).value;
}
