// A worker that runs a second copy of the page's engine (src/main.rs). It reads a file of items:
//
//   page ── { script, module, file, options } ──▶ worker     once
//   page ── "next" ──▶ worker ── a batch of rows, as bytes ──▶ page    whenever the page has room for more
//
// or it runs a long computation (src/ui/load/background.rs), until that is complete or the page terminates the worker:
//
//   page ── { script, module, task } ──▶ worker ── reports, as bytes ──▶ page

const PIECE_BYTES = 256 * 1024;
let reader;
let file;
let at = 0;

async function begin({ script, module, options, file: given, task }) {
  const engine = await import(script);
  await engine.default({ module_or_path: module });
  if (task) return runToEnd(await engine.openTask(task));
  reader = await engine.openRows(options);
  file = given;
}

function runToEnd(work) {
  do {
    const report = work.goOn();
    postMessage(report, [report.buffer]);
  } while (!work.isOver());
}

async function sendNextBatch() {
  while (reader.isHungry()) {
    const piece = await file.slice(at, at + PIECE_BYTES).arrayBuffer();
    at += piece.byteLength;
    if (piece.byteLength === 0) reader.end();
    else reader.feed(new Uint8Array(piece));
  }
  const batch = reader.batch();
  postMessage(batch, [batch.buffer]);
}

// Messages are handled one after the other. Those that arrive while the engine is loading wait for it.
let ready = Promise.resolve();
onmessage = ({ data }) => {
  ready = ready.then(() => (data === "next" ? sendNextBatch() : begin(data)));
  // An uncaught error reaches the page, which then does the work itself. A rejected promise would not.
  ready.catch((error) => setTimeout(() => { throw error; }));
};
