// Style: classes and const arrows, majorities of all five nodes, and ids from a counter on disk.
/* exported put, get, store */
class Register {
  static compare = (a, b) => a.round - b.round || a.id.localeCompare(b.id);
  #key;
  constructor(key) {
    this.#key = `item/${key}`;
  }
  async read() {
    const votes = await atLeast(3, nodes.map(node => ask(node, "load", this.#key)));
    return votes.sort(Register.compare).at(-1);
  }
  async write(item) {
    await atLeast(3, nodes.map(node => ask(node, "store", this.#key, item)));
    return item.value;
  }
}

const nextId = () => {
  disk.set("counter", (disk.get("counter") ?? 0) + 1);
  return me + disk.get("counter");
};
const load = key => disk.get(key) ?? { round: 0, id: "" };
const store = (key, item) => {
  if (Register.compare(item, load(key)) > 0) disk.set(key, item);
};
const put = async (key, value) => {
  const register = new Register(key);
  const { round } = await register.read();
  await register.write({ round: round + 1, id: nextId(), value });
};
const get = async key => {
  const register = new Register(key);
  return register.write(await register.read());
};
