// Joins the judge (crates/judge) with the interpreter. A worker of the page and Node run the same files.

import { Judge, initSync } from "judge-bindings";
import xz from "xz-decompress";
import { Nodes } from "./nodes.js";

/** The time between two reports of progress. */
const REPORT_MS = 100;

/**
 * Returns the function that carries out a job. Jobs and reports are JSON: crates/judge/src/search.rs.
 * @param {Uint8Array<ArrayBuffer>[]} files judge.wasm and quickjs.wasm
 * @returns {Promise<(job: string, report: (json: string) => void) => void>}
 */
export async function openJudge(files) {
  initSync({ module: await unpacked(files[0]) });
  const quickJs = new WebAssembly.Module(await unpacked(files[1]));
  return (job, report) => {
    const judge = new Judge(job);
    const runs = judge.begin(new Nodes(quickJs, JSON.parse(job).code, (key) => judge.ring(key)));
    let latest;
    let reported = Date.now();
    while ((latest = runs.step()).startsWith('{"Progress"')) {
      if (Date.now() - reported < REPORT_MS) continue;
      report(latest);
      reported = Date.now();
    }
    runs.free();
    judge.free();
    report(latest);
  };
}

/** @param {unknown} error */
export function errorReport(error) {
  return JSON.stringify({ Error: error instanceof Error ? error.message : String(error) });
}

/**
 * The first byte tells plain WebAssembly from gzip, which the quick build has, and from xz.
 * @param {Uint8Array<ArrayBuffer>} bytes
 */
async function unpacked(bytes) {
  if (bytes[0] === 0) return bytes;
  const stream = /** @type {ReadableStream} */ (new Response(bytes).body);
  return new Response(bytes[0] === 0x1f ? stream.pipeThrough(new DecompressionStream("gzip")) : new xz.XzReadableStream(stream)).arrayBuffer();
}
