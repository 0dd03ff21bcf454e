// The judge in a worker, which needs neither an origin nor the network:
//
//   page ── [judge.wasm, quickjs.wasm] ──▶ worker ── a first report of progress ──▶ page
//   page ── a job ──▶ worker ── reports ──▶ page

import { errorReport, openJudge } from "./judge.js";

/** @type {Awaited<ReturnType<typeof openJudge>>} */
let work;

onmessage = async ({ data }) => {
  try {
    if (typeof data === "string") return work(data, (json) => postMessage(json));
    work = await openJudge(data);
    postMessage(JSON.stringify({ Progress: { done: 0, all: 0 } }));
  } catch (error) {
    postMessage(errorReport(error));
  }
};
