// Style: .then chains, own vote counting, and timestamps packed into strings.
/* exported put, get, store */
var WIDTH = 16;

function load(key) {
  return disk.get(key) || "";
}

function store(key, packed) {
  if (packed > load(key)) disk.set(key, packed);
}

function quorum(name, key, packed) {
  return new Promise(function (resolve, reject) {
    var votes = [], failures = 0;
    replicas(key).forEach(function (node) {
      ask(node, name, key, packed).then(
        function (vote) { if (votes.push(vote) === 2) resolve(votes.slice()); },
        function (error) { if (++failures === 2) reject(error); }
      );
    });
  });
}

function put(key, value) {
  return quorum("store", key, String(now()).padStart(WIDTH, "0") + JSON.stringify(value));
}

function get(key) {
  return quorum("load", key).then(function (votes) {
    var newest = votes.sort().pop();
    return newest ? JSON.parse(newest.slice(WIDTH)) : undefined;
  });
}
