/* exported put, get */
class Db { #m = new Map(); constructor() { for (const k of disk.keys().sort((a, b) => a - b)) this.#m.set(...disk.get(k)); }
  put(k, v) { disk.set(String(disk.keys().length), [k, v]); this.#m.set(k, v); } get(k) { return this.#m.get(k) ?? null; } }
const db = new Db(); var put = db.put.bind(db), get = db.get.bind(db);
