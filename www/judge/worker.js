// The judge in a worker, which needs neither an origin nor the network:
//
//   page ── [judge.wasm, quickjs.wasm] ──▶ worker      once
//   page ── a job ──▶ worker ── reports ──▶ page

import { errorReport, openJudge } from "./judge.js";

/** @type {ReturnType<typeof openJudge>} */
let opened;

onmessage = ({ data }) => {
  if (typeof data !== "string") opened = openJudge(data);
  else opened.then((work) => work(data, (json) => postMessage(json))).catch((error) => postMessage(errorReport(error)));
};
