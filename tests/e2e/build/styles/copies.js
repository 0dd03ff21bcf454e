// Style: sequential asks with retries, and an append-only log on disk.
/* exported put, get, append, scan */
function append(key, value) {
  disk.set("log", [...(disk.get("log") ?? []), [key, value]]);
}

function scan(key) {
  return (disk.get("log") ?? []).find(entry => entry[0] === key)?.[1];
}

async function askTwo(name, key, value) {
  const queue = replicas(key);
  const answers = [];
  for (let attempt = 0; attempt < 6; attempt++) {
    const node = queue.shift();
    try {
      answers.push(await ask(node, name, key, value));
      if (answers.length === 2) return answers;
    } catch {
      queue.push(node);
    }
  }
  throw new Error("No quorum");
}

async function put(key, value) {
  await askTwo("append", key, value);
}

async function get(key) {
  return (await askTwo("scan", key)).find(value => value !== undefined);
}
